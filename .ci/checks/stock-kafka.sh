#!/usr/bin/env bash
# stock-kafka.sh CASE...: one Kafka node with default settings must pass `replay --bootstrap` against its own release.
# A case is a release such as 3.9.1, or one of `test`, `names`, `promises`, `quota`, `reauthentication` and `old-transactions`. They run side by side.
set -euo pipefail
program=${FENCEPOST_CONFORMANCE:?}
script=$(realpath "$0")
with_broker=$(dirname "$script")/../../conformance/brokers/with_broker.py
newest=$("$(dirname "$script")/../../conformance/drivers/newest-kafka")

# replay RELEASE [OPTION...]
replay() {
  "$program" replay --bootstrap "$BOOTSTRAP" --compatible-with "$1" --jobs 32 --step-timeout 60 --start-timeout 180 \
    --clean-timeout 180 --json report.json "${@:2}" || [[ $? == 4 && -n ${OVER_QUOTA:-} ]]
  python3 "$(dirname "$script")/bootstrap_report.py" node report.json --over-quota "${OVER_QUOTA:-}"
}

# names EXIT: the names that an address can decide. EXIT is the exit code for KIP-1251.
names() {
  local status=0 replay=("$program" replay --bootstrap "$BOOTSTRAP" --compatible-with latest --jobs 32 --step-timeout 60 --clean-timeout 180)
  "${replay[@]}" KAFKA-8522
  "${replay[@]}" KIP-1251 || status=$?
  [ "$status" = "$1" ]
}

# The coordinator keeps its promises with and without its assignment delay. Without it, zombie-commit must show.
promises() {
  local test=("$program" test --protocol fencing --bootstrap "$BOOTSTRAP" --compatible-with "$newest" --step-timeout 30)
  "${test[@]}" --count 100 | tee report.txt
  grep -q '^Found zombie-commit' report.txt
  "${test[@]}" --count 12 --max-version IncrementalAlterConfigs=off
}

# passes_test RELEASE TEXT...: every judge passes the release under its own name, and the report has each TEXT.
passes_test() {
  local text
  "$program" test --bootstrap "$BOOTSTRAP" --compatible-with "$1" --step-timeout 60 --start-timeout 180 --clean-timeout 180 | tee report.txt
  for text in "${@:2}"; do grep -qF "$text" report.txt; done
}

run_case() {
  local password jaas
  case $1 in
  quota) "$with_broker" "kafka-$newest" -- bash "$script" --with-quota ;;
  promises) "$with_broker" "kafka-$newest" group.consumer.assignors=uniform -- bash "$script" --promises ;;
  test)
    "$with_broker" kafka-4.1.2 -- bash "$script" --test 4.1.2 'Found KAFKA-19233' 'bug of KIP-1251 is present'
    "$with_broker" "kafka-$newest" -- bash "$script" --test "$newest" 'Found zombie-commit' 'bug of KIP-1251 is absent'
    ;;
  old-transactions) "$with_broker" "kafka-$newest" transaction.version=0 -- bash "$script" --replay "$newest" ;;
  names)
    "$with_broker" kafka-4.1.2 -- bash "$script" --names 1
    "$with_broker" "kafka-$newest" -- bash "$script" --names 0
    ;;
  reauthentication)
    password=$(openssl rand -hex 12)
    jaas="org.apache.kafka.common.security.plain.PlainLoginModule required username=\"u\" password=\"$password\""
    printf '%s\n' security.protocol=SASL_PLAINTEXT sasl.mechanism=PLAIN "sasl.jaas.config=$jaas;" >client.properties
    "$with_broker" "kafka-$newest" connections.max.reauth.ms=5000 sasl.enabled.mechanisms=PLAIN \
      sasl.mechanism.inter.broker.protocol=PLAIN \
      "listener.name.sasl_plaintext.plain.sasl.jaas.config=$jaas user_u=\"$password\";" \
      -- bash "$script" --replay "$newest" --command-config client.properties
    ;;
  *) "$with_broker" "kafka-$1" -- bash "$script" --replay "$1" ;;
  esac
}

case ${1:?name at least one case} in
--replay) replay "${@:2}" ;;
--names) names "$2" ;;
--promises) promises ;;
--test) passes_test "${@:2}" ;;
--with-quota)
  java -cp "${KAFKA_JARS:?}/*" -Dorg.slf4j.simpleLogger.defaultLogLevel=error "$(dirname "$script")/FetchQuota.java"
  # These two fetch a batch of 600 KiB, which 1 KiB/s does not allow in time. The run must report them as lost.
  OVER_QUOTA="large-batch batch-above-a-lowered-limit" replay "$newest"
  ;;
*)
  work=$(mktemp -d)
  trap 'rm -rf "$work"' EXIT
  declare -A jobs
  for name; do
    mkdir "$work/$name"
    (cd "$work/$name" && run_case "$name") >"$work/$name/output" 2>&1 &
    jobs[$name]=$!
  done
  status=0
  for name; do
    wait "${jobs[$name]}" || status=1
    echo "-- $name"
    cat "$work/$name/output"
  done
  exit "$status"
  ;;
esac
