# Shortcuts for the project's commands. They need `just` 1.27 or later. Each recipe is a command that you can also type.

# With "$@", an argument keeps its spaces, quotes and wildcards.
set positional-arguments

[private]
default:
    @{{quote(just_executable())}} --list

# Check the models, or one KIP: `just check KIP-279`.
check *ARGS:
    cargo run --release -p fencepost-model -- check "$@"

# Browse the counterexamples, or open one: `just explore KIP-279`.
explore *ARGS:
    #!/usr/bin/env bash
    # `just explore CONFIG PROPERTY` is short for `just explore CONFIG --violates PROPERTY`.
    if [[ $# -ge 2 && $1 != -* && $2 != -* ]]; then set -- "$1" --violates "${@:2}"; fi
    exec cargo run --release -p fencepost-model -- explore "$@"

# Replay the traces on the reference, or on your `--target`.
replay *ARGS:
    cargo run --release -p fencepost-conformance -- replay "$@"

# Review your edit of a model against HEAD, or against `--revision REVISION`.
review *ARGS:
    @model/review "$@"

# Run the tests.
test:
    cargo test --release --workspace

# Reproduce a finding from docs/findings, such as lost-ack.
[group('bugs in Kafka')]
finding NAME VERSION="":
    bash conformance/drivers/kafka/finding {{NAME}} {{VERSION}}

# Write the counterexamples as static pages.
[group('bugs in Kafka')]
gallery:
    cargo run --release -p fencepost-model -- gallery --out target/gallery

# Show a bug on real brokers, such as zombie-commit, deleted-key, missed-deletion or lost-ack.
[group('bugs in Kafka')]
demo *ARGS:
    conformance/drivers/kafka-broker/demo "$@"

# Replay the traces on Kafka's classes, against their expectation list.
[group('drivers')]
kafka VERSION="":
    bash conformance/drivers/kafka/replay {{VERSION}}
    bash conformance/drivers/kafka/replay-at {{VERSION}}

# Replay the consumer traces on Kafka's newer consumer.
[group('drivers')]
kafka-consumer VERSION="":
    bash conformance/drivers/kafka/replay-consumer {{VERSION}}

# Run `kafka` on every release with an expectation list.
[group('drivers')]
kafka-all: kafka (kafka "4.3.2") (kafka "4.3.1") (kafka "4.2.1") (kafka "4.1.2")

# Build the driver with a real broker behind it, and run its tests.
[group('drivers')]
broker:
    mvn -q -B -f conformance/drivers/kafka-broker package

# Test the example driver in Python.
[group('drivers')]
python:
    cargo run --release -p fencepost-conformance -- test --target 'python3 conformance/drivers/python/fencing_functions.py'

# Replay the traces on franz-go, against its expectation list.
[group('drivers')]
franz-go:
    bash conformance/drivers/franz-go/replay

# Run the CI gates of every commit.
[group('maintenance')]
ci:
    bash .ci/run

# Check the formatting, the lints and the dependencies.
[group('maintenance')]
lint:
    bash .ci/run format scripts lint deny

# Regenerate the traces. Read the diff before you commit it.
[group('maintenance')]
export *ARGS:
    cargo run --release -p fencepost-model -- export "$@"

# Time every command with `just bench commands`, or compare the checker with Spin and Stateright (needs spin, gnuplot and cc).
[group('measurements')]
bench *ARGS="default models compaction printing spin threads plot":
    cargo build --release --workspace --bins
    python3 model/benches/compare.py {{ARGS}}

# Compare the checker with TLC (needs a JVM, TLA_JAR=tla2tools.jar and TLA_DIR=kafka-specification).
[group('measurements')]
bench-tla *CONFIGS:
    cargo build --release -p fencepost-model
    python3 model/benches/tla.py {{CONFIGS}}

# Compare the local search with that of several workers.
[group('measurements')]
bench-spread *CONFIGS:
    cargo build --release -p fencepost-model
    python3 model/benches/spread.py {{CONFIGS}}

# docs/internals/experiments.md describes the other recipes.

# Selecting the examples shares the build with the README's test command.
[private]
programs:
    cargo build --release --workspace --bins --examples

# Run the demos whose recorded results are missing or outdated, or repeat them with `--check`.
[group('experiments: Kafka')]
demos *ARGS:
    conformance/drivers/kafka-broker/survey_demos.py "$@"

# Run the scenarios that have no finding.
[group('experiments: Kafka')]
scenarios:
    conformance/drivers/kafka-broker/survey_demos.py --others | xargs -t -d '\n' -n 1 conformance/drivers/kafka-broker/demo

# Show that a demo whose feature is switched off has no result.
[group('experiments: Kafka')]
overridden: (no-result "new-disk-clears-elr" "eligible.leader.replicas.version=0") (no-result "commit-after-rejoin" "group.consumer.assignment.interval.ms=0") (no-result "deleted-key" "log.cleaner.dedupe.buffer.size=8000000")

[private]
no-result DEMO SETTING:
    output=$(FENCEPOST_KAFKA_SETTINGS=$2 conformance/drivers/kafka-broker/demo "$1" --expect-fixed); \
        [ $? = 1 ] && echo "$output" | grep -F "No result: the bug did not appear with $2"

# Reproduce each finding that has an experiment on Kafka's classes, and those of franz-go.
[group('experiments: Kafka')]
findings: && (finding "franz-go")
    python3 conformance/evidence/patches/catalogue.py on_classes | xargs -t -n 1 conformance/drivers/kafka/finding

# Test our patches for Kafka: one by its name, `all` together, or by default both.
[group('experiments: Kafka')]
fixes *ARGS:
    conformance/drivers/kafka/check-fixes "$@"

# Play random histories on Kafka's group coordinator.
[group('experiments: Kafka')]
histories *ARGS:
    conformance/drivers/kafka/histories "$@"

# Compare the responses of Kafka's log by different routes.
[group('experiments: Kafka')]
routes *ARGS:
    conformance/drivers/kafka/routes "$@"

# Show from which place Kafka takes each setting.
[group('experiments: Kafka')]
precedence: (demo "conformance/evidence/demos/checks/Precedence.java" "--expect-fixed")

# Test brokers by address, and rewrite docs/findings/brokers.md.
[group('experiments: brokers and clients')]
brokers *ARGS:
    conformance/brokers/survey_brokers.py "$@"

# Test the example consumers, and rewrite docs/findings/clients.md.
[group('experiments: brokers and clients')]
clients *ARGS:
    conformance/clients/survey.py --real-cluster "$@"

# Test the example group members, and rewrite docs/findings/rebalances.md.
[group('experiments: brokers and clients')]
rebalances *ARGS:
    conformance/clients/rebalances.py "$@"

# Test one Kafka node by address: a release, quota, reauthentication, old-transactions, promises or test.
[group('experiments: brokers and clients')]
kafka-node +CASES: programs
    FENCEPOST_CONFORMANCE=$PWD/target/release/fencepost-conformance bash .ci/checks/stock-kafka.sh "$@"

# Play each bug's exported test on Kafka's classes, and on a running Kafka.
[group('experiments: brokers and clients')]
kafka-twins: programs
    #!/usr/bin/env bash
    set -eu
    source conformance/drivers/kafka/common.sh
    version=$default_version
    use_class_driver
    python3 .ci/checks/twins.py --bin-dir "$PWD/target/release" --target "$target"
    conformance/brokers/with_broker.py "kafka-$version" -- \
        sh -c 'python3 .ci/checks/twins.py --bin-dir "$PWD/target/release" --bootstrap "$BOOTSTRAP"'

# Replay the traces on a running broker through its driver.
[group('experiments: brokers and clients')]
broker-replay:
    conformance/drivers/kafka-broker/replay

# Replay the replication traces on one running broker beside scripted peers.
[group('experiments: brokers and clients')]
replica *CHECKS="all old fixes convergence toy compression":
    python3 .ci/checks/kafka_replica.py {{CHECKS}}

# Run `verify-log` on the files of a busy cluster.
[group('experiments: brokers and clients')]
live-logs $SEED="1": programs
    FENCEPOST_CONFORMANCE=$PWD/target/release/fencepost-conformance \
        conformance/drivers/kafka-broker/demo conformance/evidence/demos/checks/LiveLogs.java --expect-fixed

# Test krabka's log, also with each bug of KIP-534.
[group('experiments: brokers and clients')]
krabka:
    conformance/drivers/krabka/check

# Count the mutants in Kafka's own code that the traces kill.
[group('experiments: rates')]
strength *ARGS:
    conformance/evidence/mutation/measure.py "$@"

# Count the mutants in a running broker that a replay by address catches.
[group('experiments: rates')]
address-strength *ARGS:
    conformance/evidence/mutation/by_address.py "$@"

# Count the bugs planted in Kafka's group coordinator that the histories find.
[group('experiments: rates')]
histories-strength *ARGS:
    conformance/evidence/mutation/plant.py "$@"

# Count the mutants and findings that a hunt finds without their paths.
[group('experiments: rates')]
hunts *ARGS: programs
    python3 model/benches/experiments/hunts.py "$@"

# Review patched models: wired, structure, tables or mistakes.
[group('experiments: rates')]
patches +ARGS: programs
    python3 model/benches/experiments/patches.py "$@"

# Count the mistakes of a round, from 1 to 6, that `test` catches.
[group('experiments: rates')]
mistakes ROUND *ARGS:
    shift; conformance/mistakes/play_round.py conformance/mistakes/round-{{ROUND}}.toml "$@"

# Show that `serve` catches each wrong client, also beside a flaw that a list accepts.
[group('experiments: rates')]
members SEED="1":
    conformance/clients/wrong/catch.py --all
    conformance/clients/wrong/listed.py --seed "$1"

# Write every trace's result on every driver, and the shortest trace for each mutant, to target/tables.
[group('experiments: rates')]
matrix: programs kafka-all franz-go
    FENCEPOST_TABLES=1 cargo test --release --workspace --test mutants
    python3 docs/tools/matrix.py

# Fuzz the readers of traces, record batches and index files (needs cargo-fuzz).
[group('experiments: our programs')]
fuzz SECONDS="60" SEED="1": (fuzz-target "reader" SECONDS SEED "../written") (fuzz-target "record_batch" SECONDS SEED) (fuzz-target "index_files" SECONDS SEED)

# Our code has no `unsafe`, so the fuzzer needs no sanitizer, and runs on the stable compiler. It saves new inputs in the first folder.
[private]
fuzz-target NAME SECONDS SEED *FOLDERS:
    cd fixtures/fuzz && mkdir -p "corpus/$1" && cargo fuzz run --sanitizer none "$1" "corpus/$1" ../tests/examples {{FOLDERS}} -- \
        -seed="$3" -timeout=10 -max_total_time="$2" -rss_limit_mb=2048

# Compare the proofs with the models on new walks and questions.
[group('experiments: our programs')]
proof-links SEED:
    model/proofs/run --walks 50 --questions 300 --seed "$1"

# Run the tests of the pages in Firefox.
[group('experiments: our programs')]
firefox: programs
    FIREFOX=$(command -v firefox-esr || command -v firefox) && FIREFOX=$FIREFOX bash .ci/checks/explorer.sh

# Follow docs/guide/change-a-model.md in a copy of the repository.
[group('experiments: our programs')]
proposal:
    python3 docs/tools/check_proposal.py

# Build the libraries from their packages, and install both programs from theirs.
[group('experiments: our programs')]
packages:
    #!/usr/bin/env bash
    set -eu
    # Cargo assumes that a package never changes, so each run needs its own folder, and must remove what it unpacked.
    folder=$(mktemp -d)
    trap 'rm -rf "$folder" "${CARGO_HOME:-$HOME/.cargo}"/registry/src/-*/fencepost-*' EXIT
    CARGO_TARGET_DIR=$folder CARGO_PROFILE_DEV_DEBUG=false \
        cargo package --allow-dirty --quiet -p fencepost-outline -p fencepost-terms -p fencepost-fixtures -p fencepost-reference
    bash .ci/checks/installed.sh package
