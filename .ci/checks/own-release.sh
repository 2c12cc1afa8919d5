#!/usr/bin/env bash
# Usage: own-release.sh VERSION. The classes of an unchanged Kafka must match the design of their own release.
set -euo pipefail
# shellcheck source=conformance/drivers/kafka/common.sh
source conformance/drivers/kafka/common.sh
version=$1
use_class_driver
status=0
conformance replay --target "$target" --step-timeout 60 --compatible-with "$version" || status=$?
conformance fuzz --target "$target" --step-timeout 60 --variant "$version" --count 100 --out "$drivers/kafka/target-$version"
exit "$status"
