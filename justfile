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

# Fuzz the readers of traces, record batches and index files.
[group('maintenance')]
fuzz SECONDS="60":
    FUZZ_SECONDS={{SECONDS}} bash .ci/run fuzz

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

# Count the mutants in Kafka's own code that the traces kill.
[group('measurements')]
strength:
    conformance/evidence/mutation/measure.py

# Test the eight example consumers and rewrite docs/findings/clients.md.
[group('measurements')]
clients:
    conformance/clients/survey.py --real-cluster

# Write every trace's result on every driver to target/tables/matrix.md.
[group('measurements')]
matrix: kafka-all franz-go
    python3 docs/tools/matrix.py
