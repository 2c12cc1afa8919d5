#!/usr/bin/env bash
# Checks docs/clients.md against a run of `serve`. By default it runs two clients; `--real-cluster` runs all eight, and
# also repeats two scenarios on a Kafka cluster.
set -euo pipefail
[ $# -gt 0 ] || set -- java librdkafka
exec conformance/clients/survey.py --check "$@"
