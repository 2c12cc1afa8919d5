#!/usr/bin/env bash
# Replays replication traces on a running broker. With --all: every trace, an older release, and the findings' fixes.
set -euo pipefail
replay=conformance/drivers/kafka-replica/replay
lost_ack=replication/acknowledged-record-lost-after-skipped-epoch
proposal_dropped=replication/finding-known-record-drops-proposal

if [ "${1:-}" != --all ]; then
  exec "$replay" 4.4.0 --at B "$lost_ack" "$proposal_dropped" 'replication/follower-fetch/*-epoch'
fi

reports=$(mktemp -d)
trap 'rm -rf "$reports"' EXIT
for broker in A B C; do
  "$replay" 4.4.0 --at "$broker" --compatible-with kafka-4.4 --json "$reports/$broker.json"
done
# A driver that skips its steps fails no trace.
python3 - "$reports"/*.json <<'COUNT'
import json, sys
passed = {trace["id"] for path in sys.argv[1:] for trace in json.load(open(path))["traces"] if trace["verdict"] == "passed"}
print(len(passed), "traces pass on a running broker")
sys.exit(len(passed) < FLOOR)
COUNT

"$replay" 3.9.1 --at B "$lost_ack" 'replication/follower-fetch/*' 'replication/restart/*'

# check_fix FIX BROKER BUG FIXED: the release passes the bug's trace. With the fix, that fails and the fixed one passes.
check_fix() {
  local version classes status=0
  version=$(conformance/drivers/kafka/fix --kafka-version)
  classes=$(conformance/drivers/kafka/fix --compile "$1")
  "$replay" "$version" --at "$2" "$3"
  KAFKA_CLASSPATH=$classes "$replay" "$version" --at "$2" "$3" || status=$?
  [ "$status" = 1 ] || { echo "$3 gave the exit code $status with the fix $1, and should fail" >&2; exit 1; }
  KAFKA_CLASSPATH=$classes "$replay" "$version" --at "$2" "$4"
}
check_fix lost-ack B "$lost_ack" "$lost_ack-twin"
check_fix proposal-dropped A "$proposal_dropped" replication/finding-known-record-keeps-proposal
