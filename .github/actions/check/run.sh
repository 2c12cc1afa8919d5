#!/usr/bin/env bash
# Runs the checker. action.yml describes the INPUT_* variables.
set -euo pipefail
# shellcheck source=.github/actions/shared.sh
source "$(dirname "$0")/../shared.sh"

split_words questions "${INPUT_QUESTIONS:-}"
questions=()
for word in ${words[@]+"${words[@]}"}; do questions+=("--config=$word"); done
hunts=$(grep '[^[:space:]]' <<<"${INPUT_HUNTS:-}" || true)
if [ "${#questions[@]}" = 0 ] && [ -z "$hunts" ]; then
  echo "::error::Set at least one of the inputs questions and hunts."
  exit 2
fi
if [ "${#questions[@]}" = 0 ] && [ -n "${INPUT_HUNT_EFFORT:-}" ]; then
  echo "::error::The input hunt-effort takes its designs from the input questions."
  exit 2
fi
program=${INPUT_PROGRAM:-$(install_program model)}
out=${INPUT_OUT:?}
reports=()
status=0

# report NAME ARGUMENT...: a failure does not stop the later commands, because the report has it.
report() {
  local name=$out/$1 json='' previous='' word
  shift
  for word; do
    [[ "$previous=$word" =~ ^--(json|report)=(.+) || $word =~ ^--(json|report)=(.+) ]] && json=${BASH_REMATCH[2]}
    previous=$word
  done
  [ -n "$json" ] || { json=$name.json && set -- "$@" "--json=$json"; }
  quoted "$program" "$@" "--junit=$name.xml" "--markdown=$name.md" || status=$?
  # Only a rejected command line leaves no report.
  if [ -f "$json" ]; then reports+=("$json"); else rejected=$status; fi
  [ ! -f "$name.md" ] || cat "$name.md" >>"$GITHUB_STEP_SUMMARY"
}

# hunt NAME ARGUMENT...
hunt() { report "$1" hunt --fail-on=new "${@:2}" "--save=$out/$1" --only-failing; }

[ "${#questions[@]}" = 0 ] || report check check --format=summary "--time-limit=${INPUT_TIME_LIMIT:-1800}" "${questions[@]}"
[ -z "${INPUT_HUNT_EFFORT:-}" ] || hunt designs "${questions[@]}" "--effort=$INPUT_HUNT_EFFORT" --more-events
number=0
while IFS= read -r line && [ -n "$line" ]; do
  split_words hunts "$line"
  hunt "hunt-$((++number))" ${words[@]+"${words[@]}"}
done <<<"$hunts"

if [ "${#reports[@]}" != 0 ]; then
  rm -f "$out/gallery/annotations.txt"
  quoted "$program" gallery "--out=$out/gallery" --annotations --strict -- "${reports[@]}" || status=$?
  [ ! -f "$out/gallery/annotations.txt" ] || cat "$out/gallery/annotations.txt"
fi
status=${rejected:-$status}
echo "exit-code=$status" >>"$GITHUB_OUTPUT"
exit "$status"
