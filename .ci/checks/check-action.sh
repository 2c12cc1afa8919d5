#!/usr/bin/env bash
# Runs the script of the checker's GitHub Action, with a question that holds and with one that fails.
set -euo pipefail
action=$PWD/.github/actions/check/run.sh
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
export INPUT_PROGRAM=${FENCEPOST_MODEL:?} INPUT_OUT=out GITHUB_STEP_SUMMARY=summary.md GITHUB_OUTPUT=output
late_commit=late-commit-after-second-revocation

# expect CODE: runs the action.
expect() {
  rm -rf out summary.md output
  bash "$action" >log || true
  grep -qx "exit-code=$1" output || { cat log; echo "expected the exit code $1" >&2; exit 1; }
}

mkdir 'my questions'
echo 'configuration: fencing/kafka-4.4/general:partitions=2:targets=1:commits=1' >'my questions/holds.yaml'
# A known cause does not fail the job, and is in the gallery.
INPUT_QUESTIONS="'my questions'" INPUT_HUNTS="fencing/kafka-4.4 --until $late_commit" expect 0
grep -q "$late_commit" summary.md
grep -q 'Model check' summary.md
grep -rq no-zombie-commit out/gallery
# Only a failure is saved and marked.
! compgen -G "out/hunt-1/$late_commit*" && ! grep -q '^::error' log || exit 1

INPUT_HUNTS="fencing/kafka-4.4 --until $late_commit --fail-on any --json own.json" expect 1
grep -rq no-zombie-commit own.json out/gallery/index.html
cp "out/hunt-1/$late_commit"-*.yaml "my questions/$late_commit.yaml"
INPUT_QUESTIONS="'my questions'" expect 1
grep -q '<failure' out/check.xml
grep -q "^::error .*file=my questions/$late_commit.yaml::no-zombie-commit" log
grep -rq no-zombie-commit out/gallery
INPUT_QUESTIONS="'my questions'" INPUT_HUNTS=no/such-design expect 2
INPUT_QUESTIONS="'my questions'" INPUT_HUNTS=--no-such-flag expect 2

# This question does not test its rule, because its bounds have no target change. Only a hunt finds the undone fix.
printf 'configuration: fencing/kafka-4.4/general:commits=1\nrules: {KIP-1251: undone}\n' >undone.yaml
INPUT_QUESTIONS=undone.yaml expect 2
echo 'expect: {untested: [KIP-1251]}' >>undone.yaml
INPUT_QUESTIONS=undone.yaml expect 0
INPUT_QUESTIONS=undone.yaml INPUT_HUNT_EFFORT=1 expect 1
grep -q 'lacks the fix of KIP-1251' summary.md
grep -q 'fixes 0 bugs and introduces' summary.md
grep -q 'more events' out/designs.xml
grep -q '^::error .*file=undone.yaml::Against' log
grep -rq owner-commit-accepted out/gallery
echo "the action's script passes, fails and writes its gallery"
