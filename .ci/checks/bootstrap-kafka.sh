#!/usr/bin/env bash
# Tests `replay --bootstrap` on two unmodified Kafka brokers. RUNS repeats the full run. Needs JDK 25, Maven and OpenSSL.
# The launcher fails the check if a run leaves a topic, group, group setting or open transaction behind.
set -euo pipefail
program=${FENCEPOST_CONFORMANCE:?}
script=$(realpath "$0")

# certificate NAME [OPTION...]: writes NAME.key, NAME.crt, and both as NAME.pem.
certificate() {
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj "/CN=$1" \
    -keyout "$1.key" -out "$1.crt" "${@:2}" 2>/dev/null
  cat "$1.key" "$1.crt" >"$1.pem"
}

if [ "${1:-}" != --on-cluster ]; then
  work=$(mktemp -d)
  trap 'rm -rf "$work"' EXIT
  cd "$work"
  certificate ca
  certificate other-ca
  for name in broker client; do
    certificate "$name" -CA ca.crt -CAkey ca.key -addext basicConstraints=CA:FALSE -addext subjectAltName=IP:127.0.0.1
  done
  CERTIFICATES=$work SASL_PASSWORD=$(openssl rand -hex 12) \
    "$(dirname "$script")/../../conformance/drivers/kafka-broker/with-cluster" bash "$script" --on-cluster
  exit
fi

for _ in $(seq "${RUNS:-1}"); do
  "$program" replay --bootstrap "$BOOTSTRAP" --compatible-with latest --step-timeout 60 --json report.json
  python3 "$(dirname "$script")/bootstrap_report.py" cluster report.json
done

# A client without the newest versions and the describe APIs decides fewer traces, and fails none.
"$program" replay 'fencing/transaction/*' 'consumer/transactions/*' --bootstrap "$BOOTSTRAP" --compatible-with latest --step-timeout 60 \
  --max-version TxnOffsetCommit=3,Fetch=11,Metadata=10,CreateTopics=3,DescribeTransactions=off | tee output
grep -q '^  fencing: [1-9]' output
grep -q '^  consumer: [1-9]' output
# A pattern without a compared trace gives exit code 2.
"$program" replay 'fencing/transaction/*' 'consumer/commit/*' --bootstrap "$BOOTSTRAP" --compatible-with latest --step-timeout 60 --max-version Metadata=9 >output || [ $? = 2 ]
grep 'Metadata has no topic ids' output
grep -q ' passed, 0 failed, ' output

# passes_with LIMITS TRACE: no step of the trace needs a newer version.
passes_with() { "$program" replay "$2" --bootstrap "$BOOTSTRAP" --compatible-with latest --step-timeout 60 --max-version "$1" | grep '^PASS  1 passed'; }
passes_with TxnOffsetCommit=3 fencing/transaction/errors-of-version-5
passes_with Metadata=9,OffsetFetch=1 fencing/classic-group/transaction/owner
passes_with OffsetCommit=2 fencing/commit/simple-group

# secure TEXT [PROPERTY...]: the output must contain TEXT and no password. Later properties override earlier ones.
secure() {
  printf '%s\n' security.protocol=SASL_SSL ssl.truststore.location=ca.crt ssl.keystore.location=client.pem \
    sasl.mechanism=PLAIN "$(jaas "$SASL_PASSWORD")" "${@:2}" >client.properties
  "$program" replay fencing/transaction/commit-marker --bootstrap-server "$SECURE_BOOTSTRAP" --step-timeout 60 \
    --command-config client.properties --json report.json >output 2>&1 || true
  if ! grep -m1 "$1" output || grep -q "$SASL_PASSWORD" output report.json; then
    echo "expected '$1' and no password in:" && cat output && exit 1
  fi
}
jaas() { echo "sasl.jaas.config=LoginModule required username=\"tester\" password=\"$1\";"; }

for mechanism in PLAIN SCRAM-SHA-256 SCRAM-SHA-512; do
  secure '1 passed' "sasl.mechanism=$mechanism"
  secure SASL_AUTHENTICATION_FAILED "sasl.mechanism=$mechanism" "$(jaas "wrong$SASL_PASSWORD")"
done
secure '1 passed' ssl.truststore.location= "ssl.truststore.certificates=$(tr '\n' ' ' <ca.crt)"
secure 'TLS and SASL settings' security.protocol=PLAINTEXT
secure 'TLS and SASL settings' security.protocol=SSL
secure 'TLS and SASL settings' ssl.keystore.location=
SECURE_BOOTSTRAP=localhost:${SECURE_BOOTSTRAP#*:}
secure 'not valid for name'
secure '1 passed' ssl.endpoint.identification.algorithm=
secure UnknownIssuer ssl.endpoint.identification.algorithm= ssl.truststore.location=other-ca.crt

# Ctrl-C. The traces do not fit into the pipe, so the run is under way when the last one is written.
mkfifo traces
"$program" replay - --bootstrap "$BOOTSTRAP" --compatible-with latest --step-timeout 60 <traces &
exec 3>traces
for pattern in 'compaction/black-box/open-*' fencing/static/session-expires-while-away 'fencing/row/*'; do
  echo ---
  "$program" show "$pattern" --format yaml
done >&3
kill -INT $!
status=0
wait $! || status=$?
[ "$status" = 4 ]
