#!/usr/bin/env bash
# Replays fencing traces on a running Kafka broker through the kafka-broker driver. Needs JDK 17 and Maven.
# Arguments go to `replay`, for example --update-expect. The list pins the traces, so a skipped one fails the check.
set -euo pipefail
cd "$(dirname "$0")/../.."
module=conformance/drivers/kafka-broker
mvn -q -B -f "$module" package -Dmaven.test.skip
# These take about a minute. All fencing traces take more than twice as long.
traces=(fencing/{classic,commit,fail-over,fetch,handover,heartbeat,interval,leave,static,subscription,transaction}/'*'
  'fencing/late-*commit*')
exec "${FENCEPOST_CONFORMANCE:?}" replay "${traces[@]}" --compatible-with kafka-4.4 --expect "$module/expect.yaml" \
  --start-timeout 180 --step-timeout 60 "$@" \
  --target "java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -jar $module/target/kafka-broker-driver.jar"
