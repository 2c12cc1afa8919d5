#!/usr/bin/env bash
# Checks docs/rebalances.md against a run of `serve --group`. By default it plays a few scenarios to Java and librdkafka;
# `--all` plays every scenario to every program.
set -euo pipefail
[ $# = 0 ] || exec conformance/clients/rebalances.py --check
exec conformance/clients/rebalances.py --check 'java consumer manual' 'librdkafka cooperative' --jobs 6 \
  --scenarios busy-revoke commit-fails-regrant removed coordinator-moves lost-revocation static-restart fenced
