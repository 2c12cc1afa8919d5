#!/usr/bin/env bash
# Shows kfake's seven bugs through the GitHub Action's script. Needs Go 1.27.
set -euo pipefail
cd "$(dirname "$0")/../.."
kfake=conformance/drivers/kfake
action=.github/actions/replay/run.sh
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

[ -z "$(gofmt -l "$kfake")" ]

export INPUT_PROGRAM=${FENCEPOST_CONFORMANCE:?} INPUT_JUNIT=$work/junit.xml INPUT_COMMAND=replay
export GITHUB_STEP_SUMMARY=$work/summary.md GITHUB_OUTPUT=$work/output
on_kfake() { "$kfake/with-cluster" sh -c "INPUT_BOOTSTRAP=\$BOOTSTRAP INPUT_COMPATIBLE_WITH=latest bash $action"; }

# The run passes only if each listed trace fails with exactly the listed message.
INPUT_EXPECT=$kfake/bugs.yaml INPUT_ARGUMENTS=$(sed -n 's/^- trace: //p' "$kfake/bugs.yaml") on_kfake
[ "$(grep -c 'expected deviation' "$INPUT_JUNIT")" = 7 ]

# Without the list, the late commit fails the job.
if INPUT_ARGUMENTS=fencing/late-commit-after-second-revocation on_kfake; then exit 1; fi
grep -qx exit-code=1 "$GITHUB_OUTPUT"
grep -q '<failure' "$INPUT_JUNIT"
grep -q STALE_MEMBER_EPOCH "$GITHUB_STEP_SUMMARY"

INPUT_DRIVER='python3 conformance/drivers/python/fencing_functions.py' INPUT_COMPATIBLE_WITH=kafka-4.4 \
  INPUT_ARGUMENTS='fencing/epoch-check/*' bash "$action"

# The option fuzz decides the job too. A driver with only functions passes the replay, but can run no sequence.
export INPUT_FUZZ=2 INPUT_ARGUMENTS='fencing/epoch-check/newer-epoch --step-timeout 60'
INPUT_DRIVER=reference bash "$action" | grep '2 agreed'
if INPUT_DRIVER='python3 conformance/drivers/python/fencing_functions.py' bash "$action"; then exit 1; fi
grep -q 'fuzz run exited with 2' "$GITHUB_STEP_SUMMARY"

# The default command, test, saves a failure where the action uploads it, and a later run plays it.
unset INPUT_COMMAND INPUT_FUZZ
rm "$GITHUB_STEP_SUMMARY"
export INPUT_OUT=$work/saved
sed 's/<= member.epoch:/== member.epoch:/' conformance/drivers/python/coordinator.py >"$work/wrong.py"
if INPUT_ARGUMENTS='--count 1' INPUT_DRIVER="python3 $work/wrong.py" bash "$action"; then exit 1; fi
grep -q 'commit with that epoch is refused' "$GITHUB_STEP_SUMMARY"
INPUT_SAVED=$INPUT_OUT INPUT_ARGUMENTS=--saved-only INPUT_DRIVER='python3 conformance/drivers/python/coordinator.py' bash "$action"
grep -q 'fencing/saved/history-fencing-owner-accepted-0' "$INPUT_JUNIT"
