#!/usr/bin/env bash
# Checks that the wrong members are caught, and a few cells of docs/findings/rebalances.md against a run of `serve --group`.
set -euo pipefail
# Both mostly wait.
conformance/clients/wrong/catch.py &
status=0
conformance/clients/rebalances.py --check 'java consumer manual' 'librdkafka cooperative' --jobs 6 \
  --scenarios busy-revoke commit-fails-regrant removed coordinator-moves lost-revocation static-restart fenced || status=$?
wait $!
exit "$status"
