#!/usr/bin/env bash
# The action's only step. action.yml describes the INPUT_* variables.
set -euo pipefail

if [ "${INPUT_BOOTSTRAP:+set}" = "${INPUT_DRIVER:+set}" ]; then
  echo "::error::Set exactly one of the inputs bootstrap and driver."
  exit 2
fi

program=${INPUT_PROGRAM:-}
if [ -z "$program" ]; then
  cargo install --locked --quiet --root "$RUNNER_TEMP/fencepost" --path "$(dirname "$0")/../../../conformance"
  program=$RUNNER_TEMP/fencepost/bin/fencepost-conformance
fi

# `read` splits the words without expanding patterns such as fencing/*.
extra=${INPUT_ARGUMENTS:-}
read -r -a arguments <<<"${extra//$'\n'/ }"
option() { [ -z "$2" ] || arguments+=("$1=$2"); }
option --bootstrap "${INPUT_BOOTSTRAP:-}"
option --target "${INPUT_DRIVER:-}"
option --command-config "${INPUT_COMMAND_CONFIG:-}"
option --compatible-with "${INPUT_COMPATIBLE_WITH:-}"
option --expect "${INPUT_EXPECT:-}"
option --junit "${INPUT_JUNIT:-}"
option --markdown "$GITHUB_STEP_SUMMARY"

status=0
"$program" replay "${arguments[@]}" || status=$?
echo "exit-code=$status" >>"$GITHUB_OUTPUT"
exit "$status"
