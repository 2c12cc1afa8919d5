#!/usr/bin/env bash
# Checks docs/rebalances.md against a run of `serve --group`, and that the wrong members are caught. By default it plays a
# few scenarios to Java and librdkafka; `--all` plays every scenario to every program.
set -euo pipefail
if [ $# -gt 0 ]; then
  conformance/clients/wrong/catch.py --all
  exec conformance/clients/rebalances.py --check
fi
# Both mostly wait.
conformance/clients/wrong/catch.py &
status=0
conformance/clients/rebalances.py --check 'java consumer manual' 'librdkafka cooperative' --jobs 6 \
  --scenarios busy-revoke commit-fails-regrant removed coordinator-moves lost-revocation static-restart fenced || status=$?
wait $!
exit "$status"
