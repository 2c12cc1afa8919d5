# shellcheck shell=bash
# One function per gate of gates.txt. Sourced by .ci/run, after tools.sh.

drivers=conformance/drivers

gate_format() { cargo fmt --all --check; }

# lint LANGUAGE...: the linters record their files for the gate `linted`.
lint() { LINTED=${work:?}/linted PATH=${tools:?}/python/bin:$PATH bash .ci/lint/run.sh "$@"; }

gate_scripts() {
  install_linters
  lint python shell javascript
  bash .ci/checks/skipped-gates.sh
}

gate_workflows() {
  needs "Go 1.26" have_go || return 0
  go run github.com/rhysd/actionlint/cmd/actionlint@v1.7.12
}

gate_one-build() { bash .ci/checks/one-build.sh; }

gate_lint() { lint rust; }

gate_linted() {
  needs_java && needs "Go 1.26" have_go || return 0
  install_linters
  lint all
}

gate_deny() {
  install_deny
  cargo deny check bans licenses sources
}

gate_advisories() {
  install_deny
  needs "the advisory database" cargo deny fetch db || return 0
  cargo deny check advisories
}

# semver RELEASE...: the same run of rustdoc also checks the documentation comments.
semver() {
  install_semver_checks
  bash .ci/checks/semver.sh "$tools" "$@"
}

gate_semver() { semver "${releases[-1]:?}"; }
gate_older-semver() { semver "${releases[@]:0:${#releases[@]}-1}"; }
gate_released() { python3 -B .ci/released/check.py "${releases[-1]}"; }
gate_older-released() { python3 -B .ci/released/check.py "${releases[@]:0:${#releases[@]}-1}"; }

# The README's test command.
gate_test() {
  needs "Chromium for the browser test" install_chromium || true
  time cargo test --workspace
}

gate_slow-tests() { cargo test --workspace -- --ignored --skip children::; }

gate_manual() {
  python3 docs/tools/check_links.py
  python3 docs/tools/finding_pages.py
  # The guides also run an example, which only the tests' build has.
  cargo test --workspace --no-run --quiet
  python3 docs/tools/check_commands.py
}

gate_rust-example() { (cd "$drivers/rust-example" && CARGO_PROFILE_DEV_DEBUG=false cargo test --locked --quiet); }

# The libraries must build from their packages alone; `installed-package` covers the programs. Cargo assumes that a
# package never changes, so each run needs its own folder and must remove what it unpacked.
gate_package() {
  local target
  target=$(mktemp -d)
  CARGO_TARGET_DIR=$target CARGO_PROFILE_DEV_DEBUG=false cargo package --allow-dirty --quiet \
    -p fencepost-fixtures -p fencepost-reference
  rm -rf "$target" "${CARGO_HOME:-$HOME/.cargo}"/registry/src/-*/fencepost-*
}

gate_installed() { bash .ci/checks/installed.sh git; }

# The README's main command, with each engine.
gate_check() {
  use_programs
  python3 .ci/checks/engines.py "$FENCEPOST_MODEL"
}

gate_audit() {
  use_programs
  "$FENCEPOST_MODEL" audit --states 10000
}

# Compares workers and processes on all default configurations. The tests do so on the smallest.
gate_spread() {
  use_programs
  FENCEPOST_SPREAD_STATES=1000000000 cargo test --workspace --test distributed protocols:: -- --ignored
}

gate_fixtures() {
  use_programs
  "$FENCEPOST_MODEL" export --check
}

gate_lists() {
  use_programs
  python3 .ci/checks/lists.py "$FENCEPOST_CONFORMANCE"
}

gate_agreement() {
  use_programs
  python3 .ci/checks/agreement.py --bin-dir "${bin:?}" --seed 1798154055
  # Mutants in bounds where the two implementations of the planted bug can easily differ.
  xargs python3 .ci/checks/agreement.py --bin-dir "$bin" --seed 2 --count 20 --depth 60 <.ci/checks/mutant-corners.txt
}

# questions ARGUMENT...: asks the checker random questions.
questions() {
  use_programs
  python3 .ci/checks/questions.py --model "$FENCEPOST_MODEL" --conformance "$FENCEPOST_CONFORMANCE" "$@"
}

gate_questions() { questions --seed 1 --count 70; }
gate_all-questions() { questions --seed 1 --count 300 --pinned .ci/checks/questions.json; }
gate_questions-fresh() { questions --count 5000; }

# proofs ARGUMENT...: checks the theorems, and their links to the models.
proofs() {
  use_programs
  model/proofs/run "$@"
}

gate_proofs() { proofs --links; }
gate_all-links() { proofs --all --states 2000 --walks 100 --questions 100; }
gate_links-fresh() { proofs --walks 50 --questions 300 --seed fresh; }

gate_python() {
  use_programs
  "$FENCEPOST_CONFORMANCE" smoke --target "python3 $drivers/python/fencing_functions.py"
  "$FENCEPOST_CONFORMANCE" replay --target "python3 $drivers/python/fencing_functions.py"
}

gate_franz-go() {
  needs "Go 1.26" have_go || return 0
  use_programs
  bash "$drivers/franz-go/replay"
}

gate_kafka() {
  needs_java || return 0
  use_programs
  for script in replay replay-at replay-consumer; do bash "$drivers/kafka/$script" 4.4.0; done
  "$drivers/kafka/finding" lost-ack
  python3 -B "$drivers/kafka/test_origins.py"
  python3 -B "$drivers/kafka/fixes/test_commit.py"
}

gate_broker() {
  needs_java || return 0
  mvn -q -B -f "$drivers/kafka-broker" package
  for demo in zombie-commit deleted-key lost-ack; do "$drivers/kafka-broker/demo" "$demo"; done
}

# with_java SCRIPT [ARGUMENT...]: runs a check that needs Java and the release programs.
with_java() {
  needs_java || return 0
  use_programs
  bash ".ci/checks/$1" "${@:2}"
}

gate_broker-driver() {
  needs_java || return 0
  use_programs
  "$drivers/kafka-broker/replay"
}

replica() {
  needs_java || return 0
  use_programs
  python3 -B .ci/checks/kafka_replica.py "$@"
}

gate_replica() { replica short; }
gate_all-replica() { replica all old fixes; }

gate_bootstrap() { with_java bootstrap-kafka.sh; }
gate_stock-kafka() { with_java stock-kafka.sh 3.9.1; }
gate_older-stock-kafka() { with_java stock-kafka.sh 4.0.2 4.1.2 4.4.0; }
gate_configured-kafka() { with_java stock-kafka.sh quota reauthentication old-transactions; }
gate_clients() { with_java clients.sh; }
gate_all-clients() { with_java clients.sh --real-cluster; }
gate_rebalances() { with_java rebalances.sh; }
gate_all-rebalances() {
  needs "Go 1.26" have_go && needs "Node.js 22" install_node_22 || return 0
  PATH=$tools/node/bin:$PATH with_java rebalances.sh --all
}
gate_live-logs() { with_java live-logs.sh; }
gate_fuzz-kafka() { with_java fuzz-kafka.sh; }
gate_fuzz-kafka-long() { with_java fuzz-kafka.sh 10000; }

histories() {
  needs_java || return 0
  "$drivers/kafka/histories" "$@"
}

gate_histories() { histories --seed 1 --count 300; }
gate_histories-fresh() { histories --count 20000; }

gate_histories-strength() {
  needs_java || return 0
  "$drivers/kafka/strength/plant.py"
}

gate_strength() {
  needs_java || return 0
  use_programs
  "$drivers/kafka/strength/measure.py" --no-survivors
}

gate_kfake() {
  needs "Go 1.26" have_go || return 0
  use_programs
  bash .ci/checks/bootstrap-kfake.sh
}

gate_other-brokers() {
  needs_java && needs "Go 1.26" have_go || return 0
  use_programs
  conformance/brokers/survey_brokers.py --check kafka-4.4.0 librdkafka-mock kfake nisshi
}

gate_explorer() {
  needs "Chromium" install_chromium && needs "Node.js" have npm || return 0
  use_programs
  bash .ci/checks/explorer.sh
}

gate_check-action() {
  use_programs
  bash .ci/checks/check-action.sh
}

gate_archive() {
  use_programs
  FENCEPOST_BIN=$bin bash .ci/checks/archive.sh
}

gate_oldest-rust() {
  local version
  version=$(sed -n 's/^rust-version = "\(.*\)"/\1/p' Cargo.toml)
  needs "Rust $version" rustup toolchain install "$version" --profile minimal || return 0
  cargo "+$version" check --workspace --locked --quiet --target-dir target/oldest-rust
}

gate_installed-package() { bash .ci/checks/installed.sh package; }

gate_check-all() {
  use_programs
  "$FENCEPOST_MODEL" check --all
  "$FENCEPOST_MODEL" check --all --engine symbolic --memory-limit 16000
  "$FENCEPOST_MODEL" check --all replication --engine lean --memory-limit 16000
  "$FENCEPOST_MODEL" audit
  "$FENCEPOST_MODEL" export --check --prove-all
}

gate_hunts() {
  use_programs
  python3 .ci/checks/hunts.py --model "$FENCEPOST_MODEL"
}

gate_fault-pairs() {
  use_programs
  for protocol in replication controller tiering; do python3 .ci/checks/fault_pairs.py "$protocol" --model "$FENCEPOST_MODEL"; done
}

gate_any-faults() {
  use_programs
  python3 .ci/checks/unlimited.py --model "$FENCEPOST_MODEL"
}

gate_agreement-fresh() {
  use_programs
  python3 .ci/checks/agreement.py --bin-dir "$bin" --count 1000
}

# The property-based tests, with a fresh seed unless one is set.
gate_random-tests() {
  local seed=${PROPTEST_RNG_SEED:-$SRANDOM}
  echo "PROPTEST_RNG_SEED=$seed"
  # The tests on real files wait for the disk, so they keep their own number of cases.
  PROPTEST_RNG_SEED=$seed cargo test --workspace --test storage _on_real_files -- --include-ignored
  PROPTEST_RNG_SEED=$seed PROPTEST_CASES=${PROPTEST_CASES:-5000} cargo test --workspace --no-fail-fast -- \
    --include-ignored --skip children:: --skip tla_parity:: --skip _on_real_files
}

gate_older-kafka() {
  needs_java || return 0
  use_programs
  for version in 4.3.2 4.3.1 4.2.1 4.1.2; do
    bash "$drivers/kafka/replay" "$version"
    bash "$drivers/kafka/replay-at" "$version"
  done
}

# each JOBS COMMAND NAME...: runs COMMAND for every name, JOBS at a time, even after a failure.
each() {
  # shellcheck disable=SC2016 # The inner shell expands them.
  printf '%s\n' "${@:3}" | xargs -P "$1" -n 1 bash -c '
    output=$("$0" "$1" 2>&1) && result=passed || result=FAILED
    printf -- "-- %s %s (%ss)\n%s\n" "$1" "$result" "$SECONDS" "$output"
    [ "$result" = passed ]' "$2"
}

# Sets `quick` and `on_a_cluster` to the findings, and `shown` to the scenarios that `finding` runs for them. It stops at the
# first experiment that shows the bug.
sort_findings() {
  local name first catalogue=(python3 -B "$drivers/kafka/fixes/catalogue.py")
  quick=() on_a_cluster=() shown=" "
  for name in $("${catalogue[@]}" names); do
    read -ra first <<<"$("${catalogue[@]}" reproduce "$name")"
    if [ "${first[0]}" = scenario ]; then on_a_cluster+=("$name") shown+="${first[1]} "; else quick+=("$name"); fi
  done
}

# prepare_kafka VERSION FUNCTION...: runs these functions of common.sh, before several scripts would do so at once.
prepare_kafka() {
  bash -ec 'source "$0"; version=${1:-$default_version}; for step in "${@:2}"; do "$step"; done' "$drivers/kafka/common.sh" "$@"
}

# A cluster mostly waits, so several run side by side.
on_clusters() {
  prepare_kafka "" use_release_jars
  each 3 "$@"
}

gate_findings() {
  needs_java || return 0
  use_programs
  sort_findings
  each 1 "$drivers/kafka/finding" "${quick[@]}" franz-go
  on_clusters "$drivers/kafka/finding" "${on_a_cluster[@]}"
}

gate_fixes() {
  needs_java || return 0
  use_programs
  local names
  mapfile -t names < <(basename -a "$drivers"/kafka/fixes/*.edits | cut -d . -f 1 | uniq)
  # The checks run side by side, so they must find their tools in place.
  "$drivers/kafka/fix" all >/dev/null
  "$drivers/kafka/fix" --compile all >/dev/null
  prepare_kafka "$("$drivers/kafka/fix" --kafka-version)" use_class_driver use_release_jars use_broker_driver
  each 3 "$drivers/kafka/check-fixes" all "${names[@]}"
}

gate_kafkas-tests() {
  needs_java || return 0
  "$drivers/kafka/check-fixes" --junit-only --kafka-tests all
}

# Runs the cluster scenarios, except those that the `findings` gate has run.
gate_scenarios() {
  needs_java || return 0
  local file name names=()
  sort_findings
  for file in "$drivers"/kafka-broker/scenarios/*.java; do
    name=$(basename "$file" .java | sed -E 's/(.)([A-Z])/\1-\2/g' | tr '[:upper:]' '[:lower:]')
    [[ $shown = *" $name "* ]] || names+=("$name")
  done
  on_clusters "$drivers/kafka-broker/demo" "${names[@]}"
}

gate_survey() {
  needs_java || return 0
  "$drivers/kafka-broker/survey_demos.py" --sample 12
}

# Covers the drivers that earlier gates have built.
gate_tables() {
  gate_franz-go
  use_programs
  FENCEPOST_TABLES=1 cargo test --workspace --test mutants
  python3 docs/matrix.py --bin-dir "$bin"
}

gate_fuzz() {
  needs "a nightly Rust toolchain" cargo +nightly --version || return 0
  have cargo-fuzz || cargo install --locked --quiet --root "$tools" cargo-fuzz
  for target in reader record_batch index_files; do
    # The fuzzer saves new inputs in the first directory. The reader also starts from the examples.
    local corpora=("corpus/$target")
    [ "$target" != reader ] || corpora+=(../tests/examples)
    mkdir -p "fixtures/fuzz/corpus/$target"
    (cd fixtures/fuzz && cargo +nightly fuzz run "$target" "${corpora[@]}" -- \
      -timeout=10 -max_total_time="${FUZZ_SECONDS:-60}" -rss_limit_mb=2048)
  done
}
