#!/usr/bin/env bash
# The action's only step. action.yml describes the INPUT_* variables.
set -euo pipefail

if [ "${INPUT_BOOTSTRAP:+set}" = "${INPUT_DRIVER:+set}" ]; then
  echo "::error::Set exactly one of the inputs bootstrap and driver."
  exit 2
fi

program=${INPUT_PROGRAM:-}
if [ -z "$program" ]; then
  program=$RUNNER_TEMP/fencepost-${INPUT_REVISION:-build}/bin/fencepost-conformance
  # rustup chooses the toolchain by the working directory. The caller's may be too old for fencepost.
  [ -x "$program" ] || (
    cd "$(dirname "$0")/../../.."
    unset RUSTUP_TOOLCHAIN
    ! command -v rustup >/dev/null || rustup show active-toolchain >/dev/null 2>&1 || rustup toolchain install
    cargo install --locked --quiet --root "${program%/bin/*}" --path conformance
  )
fi

# xargs removes quotes as a shell does, but expands and runs nothing.
words=$(mktemp)
trap 'rm -f "$words"' EXIT
if ! xargs printf '%s\0' >"$words" <<<"${INPUT_ARGUMENTS:-}"; then
  echo "::error::The input arguments has an unmatched quote."
  exit 2
fi
arguments=()
while IFS= read -r -d '' word; do [ -z "$word" ] || arguments+=("$word"); done <"$words"
option() { [ -z "$2" ] || arguments+=("$1=$2"); }
option --bootstrap "${INPUT_BOOTSTRAP:-}"
option --target "${INPUT_DRIVER:-}"
option --command-config "${INPUT_COMMAND_CONFIG:-}"
option --compatible-with "${INPUT_COMPATIBLE_WITH:-}"
option --expect "${INPUT_EXPECT:-}"
option --junit "${INPUT_JUNIT:-}"
option --markdown "$GITHUB_STEP_SUMMARY"

status=0
# The report quotes the target, whose lines the runner must not take for workflow commands.
token=$(od -An -N16 -tx1 /dev/urandom | tr -d ' \n')
echo "::stop-commands::$token"
"$program" replay "${arguments[@]}" 2>&1 || status=$?
echo "::$token::"
echo "exit-code=$status" >>"$GITHUB_OUTPUT"
exit "$status"
