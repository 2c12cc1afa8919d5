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

# drivers KIP BUG EXAMPLE EDIT: the sed script EDIT plants the bug.
drivers() {
  fencepost-model export "$1" --directory "$1.d" >/dev/null
  cp "$conformance/$3" right.py
  sed "$4" right.py >wrong.py
  for command in replay "test --saved-only"; do
    read -ra words <<<"$command"
    expect 0 "$2 is absent" "${words[@]}" "$1.d" --target 'python3 right.py'
    expect 1 "$2 is present" "${words[@]}" "$1.d" --target 'python3 wrong.py'
  done
}

drivers KIP-101 KAFKA-1211 drivers/python/two_replicas.py 's/self.truncate(keep)/self.truncate(min(keep, self.high_watermark))/'
drivers KIP-279 KAFKA-6361 drivers/python/two_replicas.py 's/epoch < last_epoch or //; s/min(end, self.end_of(epoch)\[1\])/end/'
drivers KIP-320 KIP-320 drivers/python/two_replicas.py 's/if message\["epoch"\] != self.epoch:/if False:/'
drivers KIP-534 KAFKA-8522 tests/data/own_log.py 's/"immortal" in TRAITS/True/'
drivers KIP-1251 KIP-1251 drivers/python/coordinator.py 's/<= member.epoch:/== member.epoch:/'

expect 0 "bug of KIP-320 is absent" serve KIP-320.d -- python3 "$conformance/clients/wrong/flaws.py" Reader truncation
expect 1 "bug of KIP-320 is present" serve KIP-320.d -- python3 "$conformance/clients/wrong/flaws.py" NeverValidates truncation
