#!/usr/bin/env bash
# The newest Kafka's classes must still show Kafka's own bugs. An ordinary replay checks only the fixed twins.
set -euo pipefail
version=$(conformance/drivers/newest-kafka)
folder=conformance/drivers/kafka/target-$version
kafka=(--step-timeout 60 --target "java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -jar $folder/fencepost-kafka-driver.jar")
mapfile -t bugs < <(find fixtures/written/compaction/fuzz -name '*.yaml' ! -name '*-repaired.yaml'
  find fixtures/{written,generated}/replication/tiering -name '*.yaml' -exec grep -l '^design: .*variant: kafka-4.4[,}]' {} +)
fencepost-conformance replay "${kafka[@]}" --hold-against all "${bugs[@]}"

# Few random paths restart a leader while another broker is fenced.
trace=conformance/tests/data/restart-forgets-fenced-broker.yaml
fencepost-conformance replay $trace
fencepost-conformance replay "${kafka[@]}" $trace

# Kafka must keep a coordinator's promises, apart from its findings, of which the run must meet the main one.
fencepost-conformance test "${kafka[@]}" --protocol fencing --seed 0 --count 11 --out "$folder" --compatible-with "$version" |
  awk '{ print } /^Found zombie-commit/ { found = 1 } END { exit !found }'
