#!/usr/bin/env bash
# Runs the replayer. action.yml describes the INPUT_* variables.
set -euo pipefail
# shellcheck source=.github/actions/shared.sh
source "$(dirname "$0")/../shared.sh"

if [ "${INPUT_BOOTSTRAP:+set}" = "${INPUT_DRIVER:+set}" ]; then
  echo "::error::Set exactly one of the inputs bootstrap and driver."
  exit 2
fi
if [[ ${INPUT_COMMAND:=test} != test && ($INPUT_COMMAND != replay || -n ${INPUT_SAVED:-}) ]]; then
  echo "::error::The input command must be test or replay, and the input saved needs test."
  exit 2
fi
if [[ $INPUT_COMMAND = test && (-n ${INPUT_FUZZ:-} || ${INPUT_TRACES:-true} != true) ]]; then
  echo "::error::The command test chooses its own judges. Remove the inputs fuzz and traces, or set command to replay."
  exit 2
fi
if [[ -n ${INPUT_FUZZ:-} && (-z ${INPUT_DRIVER:-} || ! $INPUT_FUZZ =~ ^[1-9][0-9]*$) ]]; then
  echo "::error::The input fuzz needs the input driver, and must be a positive number of sequences."
  exit 2
fi
if [[ ${INPUT_TRACES:=true} != true && ($INPUT_TRACES != false || -z ${INPUT_FUZZ:-}) ]]; then
  echo "::error::The input traces must be true, or false together with the input fuzz."
  exit 2
fi

program=${INPUT_PROGRAM:-$(install_program conformance)}
split_words saved "${INPUT_SAVED:-}"
arguments=(${words[@]+"${words[@]}"})
split_words arguments "${INPUT_ARGUMENTS:-}"
arguments+=(${words[@]+"${words[@]}"})
# The upload accepts no path with `.` or `..` in it.
out=$(mkdir -p -- "${INPUT_OUT:-.}" && cd -- "${INPUT_OUT:-.}" && pwd -P)
echo "out=$out" >>"$GITHUB_OUTPUT"
option() { [ -z "$2" ] || arguments+=("$1=$2"); }
default_option() { [[ " ${arguments[*]-}" =~ \ $1[\ =] ]] || option "$1" "$2"; }
target_options() {
  option --bootstrap "${INPUT_BOOTSTRAP:-}"
  option --target "${INPUT_DRIVER:-}"
  option --command-config "${INPUT_COMMAND_CONFIG:-}"
}

# fuzz TITLE ARGUMENT...: takes the target, the release and the time limits from the replay.
fuzz() {
  local arguments=("${@:2}") timeout code=0
  default_option --variant "${INPUT_COMPATIBLE_WITH:-}"
  default_option --out "$out"
  for timeout in --start-timeout --step-timeout; do
    [[ ! " ${words[*]-}" =~ \ ${timeout}[\ =]([^ ]+) ]] || default_option "$timeout" "${BASH_REMATCH[1]}"
  done
  target_options
  quoted "$program" fuzz "${arguments[@]}" || code=$?
  printf '\n%s exited with %s. Its report is in the log.\n' "$1" "$code" >>"$GITHUB_STEP_SUMMARY"
  [ "$status" != 0 ] || status=$code
}

target_options
option --compatible-with "${INPUT_COMPATIBLE_WITH:-}"
option --expect "${INPUT_EXPECT:-}"
option --junit "${INPUT_JUNIT:-}"
option --markdown "$GITHUB_STEP_SUMMARY"
[ "$INPUT_COMMAND" != test ] || default_option --out "$out"

status=0
[ "$INPUT_TRACES" = false ] || quoted "$program" "$INPUT_COMMAND" "${arguments[@]}" || status=$?
[ -z "${INPUT_FUZZ:-}" ] || fuzz "The seeded fuzz run" --seed=0 "--count=$INPUT_FUZZ"
echo "exit-code=$status" >>"$GITHUB_OUTPUT"
exit "$status"
