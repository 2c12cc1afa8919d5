#!/usr/bin/env bash
# Usage: fuzz-kafka.sh [COUNT [FIRST_SEED]]. Compares the newest Kafka's classes with the reference on seeded random operations.
set -euo pipefail
driver=conformance/drivers/kafka
version=$(conformance/drivers/newest-kafka)
jar=$driver/target-$version/fencepost-kafka-driver.jar
[ -f "$jar" ] || mvn -q -B -f "$driver" package -Dkafka.version="$version" -Dmaven.test.skip
target="java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -jar $jar"
# The traces of Kafka's own bugs must still show them. An ordinary replay checks only their fixed twins.
mapfile -t bugs < <(find fixtures/written/compaction/fuzz -name '*.yaml' ! -name '*-repaired.yaml'
  find fixtures/{written,generated}/replication/tiering -name '*.yaml' -exec grep -lx 'variant: kafka-4.4' {} +)
"$FENCEPOST_CONFORMANCE" replay --step-timeout 60 --target "$target" --hold-against all "${bugs[@]}"
count=${1:-200}
# A sequence of tiering starts brokers, which costs about ten times as much.
for run in "fencing $count" "compaction $count" "controller $count" "tiering $(((count + 9) / 10))"; do
  "$FENCEPOST_CONFORMANCE" fuzz --protocol "${run% *}" --seed "${2:-0}" --count "${run#* }" --out "$(dirname "$jar")" \
    --variant "$version" --step-timeout 60 --target "$target"
done
# Kafka must keep a coordinator's promises, apart from its findings, of which the run must meet the main one.
"$FENCEPOST_CONFORMANCE" test --protocol fencing --seed "${2:-0}" --count "$((10 + count / 20))" \
  --out "$(dirname "$jar")" --compatible-with "$version" --step-timeout 60 --target "$target" |
  awk '{ print } /^Found zombie-commit/ { found = 1 } END { exit !found }'
