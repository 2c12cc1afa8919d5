#!/usr/bin/env bash
# Usage: own-release.sh VERSION [OPTION...]. The classes of an unchanged Kafka must pass every judge as their own release.
set -euo pipefail
# shellcheck source=conformance/drivers/kafka/common.sh
source conformance/drivers/kafka/common.sh
version=$1
use_class_driver
conformance test --target "$target" --step-timeout 60 --compatible-with "$version" --out "$drivers/kafka/target-$version" "${@:2}"
