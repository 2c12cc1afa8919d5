#!/usr/bin/env bash
# Runs the checker. action.yml describes the INPUT_* variables.
set -euo pipefail
# shellcheck source=.github/actions/shared.sh
source "$(dirname "$0")/../shared.sh"

split_words questions "${INPUT_QUESTIONS:-}"
questions=("${words[@]/#/--config=}")
mapfile -t hunts < <(grep '[^[:space:]]' <<<"${INPUT_HUNTS:-}")
if [ "${#questions[@]}" = 0 ] && [ "${#hunts[@]}" = 0 ]; then
  echo "::error::Set at least one of the inputs questions and hunts."
  exit 2
fi
if [ "${#questions[@]}" = 0 ] && [ -n "${INPUT_HUNT_EFFORT:-}" ]; then
  echo "::error::The input hunt-effort takes its designs from the input questions."
  exit 2
fi
program=${INPUT_PROGRAM:-$(install_program model)}
out=${INPUT_OUT:?}
codes=()
with_costs=()

# report NAME ARGUMENT...: a failure does not stop the later commands.
report() {
  local files=("--junit=$out/$1.xml" "--markdown=$out/$1.md") json=$out/$1.json
  [[ " $* " =~ \ --(json|report)[\ =] ]] || files+=("--json=$json")
  quoted "$program" "${@:2}" "${files[@]}" || codes+=($?)
  # A cost has no question file, so its page comes from the report.
  ! grep -qs '"cost": {' "$json" || with_costs+=("$json")
  [ ! -f "$out/$1.md" ] || cat "$out/$1.md" >>"$GITHUB_STEP_SUMMARY"
}

# add_saved FOLDER: the gallery also gets the question files that a hunt has saved.
add_saved() {
  [ -z "$(find "$1" -name '*.yaml' -print -quit 2>/dev/null)" ] || questions+=("--config=$1")
}

[ "${#questions[@]}" = 0 ] || report check check --format=summary "${questions[@]}"
if [ -n "${INPUT_HUNT_EFFORT:-}" ]; then
  report designs hunt "${questions[@]}" "--effort=$INPUT_HUNT_EFFORT" --more-events --fail-on=new "--save=$out/designs"
  add_saved "$out/designs"
fi
for number in "${!hunts[@]}"; do
  split_words hunts "${hunts[number]}"
  saved=$out/hunt-$((number + 1))
  [[ " ${words[*]}" == *" --fail-on"[\ =]* ]] || words+=(--fail-on=new)
  report "${saved##*/}" hunt "${words[@]}" "--save=$saved"
  add_saved "$saved"
done
questions+=("${with_costs[@]}")
if [ "${#questions[@]}" != 0 ]; then
  quoted "$program" gallery "${questions[@]}" "--out=$out/gallery" || echo "::warning::The gallery is missing or incomplete."
fi

# Of several exit codes, fencepost returns the first of 2, 4, 3 and 1. Any other code comes from a crash.
status=${codes[0]:-0}
for code in 1 3 4 2; do [[ " ${codes[*]} " != *" $code "* ]] || status=$code; done
echo "exit-code=$status" >>"$GITHUB_OUTPUT"
exit "$status"
