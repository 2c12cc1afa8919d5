#!/usr/bin/env bash
# Runs verify-log 500 times on a busy, healthy broker. Any finding is a false alarm.
set -euo pipefail
module=conformance/drivers/kafka-broker
mvn -q -B -f "$module" package -Dmaven.test.skip
exec java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "$module/target/kafka-broker-driver.jar" \
  dev.fencepost.broker.demo.DemoLiveLogs "$FENCEPOST_CONFORMANCE" 500
