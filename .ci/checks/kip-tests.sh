#!/usr/bin/env bash
# The README's last step for each KIP: its exported folder passes an example of the manual, and fails it with the bug.
set -euo pipefail
conformance=$PWD/conformance
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
export PYTHONDONTWRITEBYTECODE=1

# expect CODE TEXT ARGUMENT...
expect() {
  local code=0
  fencepost-conformance "${@:3}" >report 2>&1 || code=$?
  if [ "$code" != "$1" ] || ! grep -qF "$2" report; then
    cat report
    echo "Expected exit code $1 and \"$2\" from: ${*:3}"
    exit 1
  fi
}

# drivers KIP EXAMPLE EDIT: the sed script EDIT plants the bug.
drivers() {
  fencepost-model export "$1" --directory "$1.d" >/dev/null
  cp "$conformance/$2" right.py
  sed "$3" right.py >wrong.py
  expect 0 "$1 is kept" test "$1.d" --saved-only --count 5 --target 'python3 right.py'
  expect 1 "$1 is broken" test "$1.d" --saved-only --count 5 --target 'python3 wrong.py'
}

drivers KIP-101 drivers/python/two_replicas.py \
  's/^            follower.apply(record)$/&; follower.truncate(follower.high_watermark)/; s/if epoch < last_epoch or end </if len(leader.log) </; s/min(end, self.end_of(epoch)\[1\])/len(leader.log)/'
drivers KIP-279 drivers/python/two_replicas.py 's/epoch < last_epoch or //; s/min(end, self.end_of(epoch)\[1\])/end/'
drivers KIP-534 tests/data/own_log.py 's/"immortal" in TRAITS/True/'
drivers KIP-1251 drivers/python/coordinator.py 's/<= member.epoch:/== member.epoch:/'

fencepost-model export KIP-320 --directory KIP-320.d >/dev/null
expect 0 "KIP-320 is kept" serve KIP-320.d -- python3 "$conformance/clients/wrong/flaws.py" Reader truncation
expect 1 "KIP-320 is broken" serve KIP-320.d -- python3 "$conformance/clients/wrong/flaws.py" NeverValidates truncation
