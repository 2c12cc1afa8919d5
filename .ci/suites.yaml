# The long suites. The weekly workflow runs them all, and release.yaml lists the entries that a release must pass.
# An entry has the keys of a gate in gates.yaml, and these:
#
#   each      one item per value; it is a list, a number of parts, or the name of a list in runner/values.py
#   inputs    the files whose edit concerns it, as patterns or as names from inputs.yaml; the files that `run` names count too
#   bless     the script that records its results again, if it compares with recorded ones
#   pages     patterns of the Markdown pages that the script reads; the release pass repeats the item after their edit
#
# `{}` stands for the value. An item is named SUITE/ENTRY/VALUE, and should take at most ten minutes.
# A random check takes $SEED, which is derived from the version. "$@" stands for the entry's arguments in release.yaml.

release:
  installed:
    guards: Both programs install from git, and work without their sources.
    inputs: [MANIFESTS, model/src/embedded.rs]
    run: bash .ci/checks/installed.sh git
  installed-package:
    guards: Both programs install from their packages.
    inputs: [MANIFESTS, model/src/embedded.rs]
    run: bash .ci/checks/installed.sh package
  package:
    guards: The libraries build from their packages alone.
    inputs: [MANIFESTS]
    # Cargo assumes that a package never changes, so each run needs its own folder, and must remove what it unpacked.
    run: |
      trap 'rm -rf "${CARGO_HOME:-$HOME/.cargo}"/registry/src/-*/fencepost-*' EXIT
      CARGO_TARGET_DIR=$RUN_FOLDER/package CARGO_PROFILE_DEV_DEBUG=false \
        cargo package --allow-dirty --quiet -p fencepost-outline -p fencepost-fixtures -p fencepost-reference
  archive:
    guards: The release archive is complete, and its programs run.
    inputs: [MANIFESTS, .ci/archive]
    needs: [programs]
    run: FENCEPOST_BIN=$bin bash .ci/checks/archive.sh
  rustdoc:
    guards: The documentation of the Rust libraries has no warning.
    inputs: [RUST]
    run: RUSTDOCFLAGS=-Dwarnings cargo doc --release --workspace --lib --no-deps --document-private-items --locked --quiet
  rust-example:
    guards: The example of a target in Rust passes.
    inputs: [conformance/drivers/rust-example, conformance/src/lib.rs, conformance/src/targets, fixtures/src]
    run: CARGO_PROFILE_DEV_DEBUG=false cargo test --locked --quiet --manifest-path $drivers/rust-example/Cargo.toml
  older-released:
    guards: An older release's stored files open.
    inputs: [.ci/released, CHECKER, MODELS, REPLAYER]
    each: older_releases
    needs: [programs]
    run: python3 .ci/released/check.py {}

models:
  overflow:
    guards: The tests pass in the profile `dev`, which checks for overflow.
    inputs: [ENGINE, MODELS, EXPORTERS, REFERENCE]
    run: cargo test --workspace --no-fail-fast
  recipe-sample:
    guards: The recommended CI job fails for one change of each kind in each model.
    inputs: [CHECKER, MODELS]
    needs: [programs]
    run: python3 .ci/checks/recipe.py --model "$FENCEPOST_MODEL" --sample
  slow-tests:
    guards: The tests that the README's command ignores pass.
    inputs: [RUST]
    needs: [tests]
    run: |
      PROPTEST_RNG_SEED=$SEED cargo test --release --workspace --no-fail-fast -- --ignored \
        --skip children:: --skip refutation:: --skip within_large_bounds --skip named_targets:: --skip planted_bugs::
  named-targets:
    guards: Every kind of driver gets the right verdict for a KIP's name.
    inputs: [REPLAYER]
    needs: [tests]
    run: |
      cargo test --release --workspace --test commands named_targets:: -- --ignored
  planted-bugs:
    guards: With each bug alone in the reference, only that bug is present. No name passes a target that skips its operation.
    inputs: [REPLAYER]
    needs: [tests]
    run: |
      cargo test --release --workspace --test commands planted_bugs:: -- --ignored
  claims:
    guards: The models confirm the recorded releases of each finding, and the claims about Kafka's settings.
    inputs: [CHECKER, MODELS, model/data/results]
    needs: [tests]
    run: cargo run --release --example record -- --check presence claims
  pinned-hunts:
    guards: No hunt finds a bug under a setting that is said to rule it out.
    inputs: [CHECKER, MODELS, model/data/hunt]
    needs: [tests]
    run: |
      SEED=$SEED cargo test --release --workspace --lib refutation:: -- --ignored --nocapture
  compared-rules:
    guards: Within the large bounds, each proposed rule has an effect, and no cost that is not listed.
    inputs: [model/engine/src/comparison, ITS_MODEL, model/tests/fixes]
    each: models
    needs: [tests]
    run: cargo test --release --workspace --test fixes {}::within_large_bounds -- --ignored
  check-all:
    guards: All configurations match the matrix.
    inputs: [ENGINE, ITS_MODEL]
    each: models
    needs: [programs]
    run: fencepost-model check --all --format summary '{}/*'
    bless: fencepost-model check --all --format summary --bless --matrix model/matrix
  full-audit:
    guards: The searches' caches and hints are right in every state of the default configurations.
    inputs: [ENGINE, MODELS]
    each: 2
    needs: [programs]
    run: fencepost-model check --list | awk '$1 == "smoke" { print $2 }' | split -n r/{} | xargs fencepost-model audit
  symbolic:
    guards: All configurations match the matrix with the symbolic engine.
    inputs: [ENGINE, ITS_MODEL]
    each: models
    needs: [programs]
    run: fencepost-model check --all --format summary '{}/*' --engine symbolic --memory-limit 12000
  lean:
    guards: All configurations of replication match the matrix with the lean engine.
    inputs: [ENGINE, model/replication, model/epoch-cache]
    needs: [programs]
    run: fencepost-model check --all --format summary replication --engine lean --memory-limit 12000
  goals:
    guards: A search confirms the path of every generated trace.
    inputs: [ENGINE, ITS_MODEL, EXPORTERS]
    each: [fencing, compaction, replication, consumer]
    needs: [programs]
    run: fencepost-model export --check --prove-all '{}/*'
  fault-pairs:
    guards: Every pair of kinds of fault gives its recorded result.
    inputs: [ITS_MODEL, 'model/data/results/{}-*']
    each: [tiering 1/1, controller 1/2, controller 2/2, replication 1/3, replication 2/3, replication 3/3]
    needs: [programs]
    run: python3 .ci/checks/fault_pairs.py {} --model "$FENCEPOST_MODEL"
    bless: python3 .ci/checks/fault_pairs.py {} --model "$FENCEPOST_MODEL" --bless
  any-faults:
    guards: The fixed controller gives its recorded results for every three kinds of event, each any number of times.
    inputs: [model/controller, model/data/results/controller-unlimited.txt]
    each: 6
    needs: [programs]
    run: python3 .ci/checks/unlimited.py {} --model "$FENCEPOST_MODEL"
    bless: python3 .ci/checks/unlimited.py {} --model "$FENCEPOST_MODEL" --bless
  spread:
    guards: Workers and processes give the same results on the default configurations.
    inputs: [model/engine, model/tests/distributed]
    each: models
    needs: [tests]
    run: |
      FENCEPOST_SPREAD_MODEL={} cargo test --release --workspace --test distributed protocols:: -- --ignored
  hunts:
    guards: A hunt finds the mutants and the findings without their bounds or paths, except for the listed misses.
    inputs: [HUNTS, model/data/results/hunts.yaml]
    each: models
    needs: [programs]
    run: python3 .ci/checks/hunts.py --model "$FENCEPOST_MODEL" {}
    bless: python3 .ci/checks/hunts.py --model "$FENCEPOST_MODEL" --bless {}
  recipe:
    guards: The CI job that the manual recommends fails for each regression, except for the listed misses.
    inputs: [HUNTS, model/data/results/recipe.yaml, model/data/starters.yaml]
    each: models
    needs: [programs]
    pages: [docs/guide/ci.md]
    run: python3 .ci/checks/recipe.py --model "$FENCEPOST_MODEL" {}
    bless: python3 .ci/checks/recipe.py --model "$FENCEPOST_MODEL" --bless {}
  recipe-settings:
    guards: That job also fails for each regression with three brokers, three members or a follower.
    inputs: [CHECKER, MODELS, model/data/hunt]
    needs: [programs]
    pages: [docs/guide/ci.md]
    run: python3 .ci/checks/recipe.py --model "$FENCEPOST_MODEL" --settings --effort 1
  comparisons:
    guards: A hunt adds the flaw of each rejected design and withdrawn patch, credits each of our fixes, and blames no finding on them.
    inputs: [HUNTS]
    each: models
    needs: [programs]
    run: python3 .ci/checks/comparisons.py --model "$FENCEPOST_MODEL" {}
  sampled-changes:
    guards: A hunt fails each mutant and rule of a seeded sample that breaks a property in the bounds of the matrix.
    inputs: [HUNTS]
    each: models
    needs: [programs]
    run: python3 .ci/checks/sampled_changes.py --model "$FENCEPOST_MODEL" --seed "$SEED" --count 8 {}
  release-hunts:
    guards: A hunt of an unchanged release finds no new cause.
    inputs: [HUNTS]
    each: models
    needs: [programs]
    run: python3 .ci/checks/release_hunts.py --model "$FENCEPOST_MODEL" --seed "$SEED" {}
  proposal:
    guards: The edits in the guide "Change a model" apply, compile and give its results.
    inputs: [model/replication, fixtures/src/variants/replication.rs, model/src/render, Cargo.toml]
    pages: [docs/guide/change-a-model.md]
    needs: [just]
    run: python3 docs/tools/check_proposal.py
  patches:
    guards: A review of a patched program has the entries of the same rule, finds planted mistakes, and finds nothing in a refactoring.
    inputs: [CHECKER, MODELS, .ci/checks/patches.yaml]
    each: [wired, structure, tables, mistakes]
    needs: [programs]
    run: python3 .ci/checks/patches.py --bin-dir "$bin" {}
  starters:
    guards: The header of a starter names the historic bugs that it misses.
    inputs: [CHECKER, ITS_MODEL, model/data/starters.yaml]
    each: models
    needs: [programs]
    run: python3 .ci/checks/starters.py --model "$FENCEPOST_MODEL" {}
  searched-route:
    guards: A search by each bug's name finds it, and its traces tell the releases with it from those with its fix.
    inputs: [CHECKER, MODELS, REPLAYER]
    needs: [programs]
    run: python3 .ci/checks/route.py --bin-dir "$bin" --search
  twins:
    guards: No exported test contradicts its bug's name on the reference, with the bug or without it.
    inputs: [BUGS, MODELS, EXPORTERS, REPLAYER]
    needs: [programs]
    run: python3 .ci/checks/twins.py --bin-dir "$bin"
  release-laws:
    guards: Every release and every bug of Kafka's history means the same in the checker, in its traces and in the replayer.
    inputs: [CHECKER, ITS_MODEL, REPLAYER]
    each: models
    needs: [programs]
    run: python3 .ci/checks/release_laws.py --bin-dir "$bin" --seed "$SEED" {}
  cause-laws:
    guards: All outputs name the same cause for the same path, and printed and saved files keep their meaning.
    inputs: [CHECKER, ITS_MODEL]
    each: [replication, gaps, controller, tiering, compaction, consumer, fencing, classic, replication/1.1, consumer/2.2]
    needs: [programs]
    run: python3 .ci/checks/cause_laws.py --model "$FENCEPOST_MODEL" --seed "$SEED" --count 5 "$@" {}
  mutant-causes:
    guards: A violation that a mutant adds to Kafka 4.4 fails the hunt, and has a known cause only if Kafka 4.4 has that bug too.
    inputs: [model/src/cause, BUGS, ITS_MODEL]
    each: [replication, gaps, controller, tiering, compaction, consumer, fencing, classic]
    needs: [programs]
    run: python3 .ci/checks/cause_laws.py --model "$FENCEPOST_MODEL" --seed "$SEED" --law mutants {}
  story-laws:
    guards: Random stories, short and long, keep the laws of the manual.
    inputs: [CHECKER, ITS_MODEL, model/stories]
    each: [replication, consumer, compaction, fencing]
    needs: [programs]
    run: python3 .ci/checks/story_laws.py --bin-dir "$bin" --seed "$SEED" "$@" {}
  rule-agreement:
    guards: The models and the reference agree when one rule of a historic variant changes.
    inputs: [MODELS, EXPORTERS, REFERENCE]
    needs: [programs]
    run: python3 .ci/checks/rule_agreement.py --bin-dir "$bin" --seed "$SEED"

# Gates run samples of these checks.
sweeps:
  all-engines:
    guards: All engines give the same counts, verdicts and paths on the default configurations.
    inputs: [ENGINE]
    needs: [programs]
    run: python3 .ci/checks/engines.py "$FENCEPOST_MODEL"
  all-lists:
    guards: All our expectation lists know every built-in trace.
    inputs: [TRACES, conformance/drivers/*/expect, conformance/drivers/franz-go]
    needs: [programs]
    run: python3 .ci/checks/lists.py "$FENCEPOST_CONFORMANCE"
  all-agreement:
    guards: The models and the reference agree on seeded random traces of every configuration.
    inputs: [MODELS, EXPORTERS, REFERENCE]
    needs: [programs]
    run: python3 .ci/checks/agreement.py --bin-dir "$bin" --seed "$SEED"
  all-questions:
    guards: 300 seeded random questions get consistent answers.
    inputs: [CHECKER, MODELS]
    needs: [programs]
    run: python3 .ci/checks/questions.py --model "$FENCEPOST_MODEL" --conformance "$FENCEPOST_CONFORMANCE" --seed "$SEED" --count 300
  all-proofs:
    guards: All theorems hold, and match the models.
    inputs: [model/proofs, model/compaction, model/fencing]
    needs: [programs]
    pages: [docs/protocols/proofs.md]
    run: model/proofs/run --links --seed "$SEED"
  all-commits:
    guards: Git applies each of our patches and tests to Kafka's sources.
    inputs: [PATCHES]
    needs: [java]
    run: python3 $evidence/patches/test_commit.py
  all-pages:
    guards: The explorer and the gallery work in Chromium, for every model and finding.
    inputs: [model/src/explorer, model/engine/src/drawing, model/engine/src/timeline, model/*/src/harness/display*, model/tests/browser]
    needs: [chromium, node, programs]
    pages: [docs/findings/*.md]
    run: bash .ci/checks/explorer.sh
  firefox:
    guards: The same tests pass in Firefox.
    inputs: [model/src/explorer/web, model/tests/browser]
    needs: [firefox, node, programs]
    run: FIREFOX=$(command -v firefox-esr || command -v firefox) bash .ci/checks/explorer.sh

demos:
  latest:
    guards: A demo gives its recorded results on the latest Kafka.
    inputs: [BROKER_DRIVER]
    each: latest_demos
    run: $drivers/kafka-broker/survey_demos.py --check {}
    bless: $drivers/kafka-broker/survey_demos.py --again {}
  older:
    guards: A demo gives its recorded results on an older Kafka.
    inputs: []
    each: older_demos
    run: $drivers/kafka-broker/survey_demos.py --check {}
    bless: $drivers/kafka-broker/survey_demos.py --again {}
  scenarios:
    guards: A scenario without a finding shows its bug.
    inputs: [BROKER_DRIVER]
    each: other_scenarios
    needs: [kafka]
    run: $drivers/kafka-broker/demo {}
  findings:
    guards: A finding reproduces on Kafka's classes.
    inputs: [CLASS_DRIVER, TRACES, 'fixtures/bugs/findings/{}.json']
    each: findings_on_classes
    needs: [classes, programs]
    run: $drivers/kafka/finding {}
  kips:
    guards: The steps of `show` give a KIP's bug on the last Kafka release before it, and not on the first with it.
    inputs: [conformance/drivers/kafka-releases, model/stories]
    each: [KIP-101, KIP-279, KIP-320, KIP-534, KIP-1251]
    needs: [java, programs]
    run: $drivers/kafka-releases/kips.py --check {}
  overridden:
    guards: A demo whose feature is switched off has no result.
    inputs: [BROKER_DRIVER]
    needs: [kafka]
    run: |
      has_no_result() {
        status=0
        output=$(FENCEPOST_KAFKA_SETTINGS=$2 $drivers/kafka-broker/demo "$1" --expect-fixed) || status=$?
        echo "$output"
        [[ $status = 1 && $output = *"No result: the bug did not appear with $2"* ]]
      }
      has_no_result new-disk-clears-elr eligible.leader.replicas.version=0
      has_no_result commit-after-rejoin group.consumer.assignment.interval.ms=0
      has_no_result deleted-key log.cleaner.dedupe.buffer.size=8000000
  franz-go-findings:
    guards: The findings in franz-go reproduce.
    inputs: [conformance/drivers/franz-go]
    needs: [go]
    run: $drivers/kafka/finding franz-go
  broker:
    guards: The module that starts brokers passes its tests.
    inputs: [BROKER_DRIVER]
    needs: [java]
    run: mvn -q -B -f $drivers/kafka-broker test

patches:
  fixes:
    guards: A bug's test fails on Kafka, and its patch, if it has one, passes the checks of check-fixes.
    inputs: ['conformance/evidence/patches/{}.*', 'conformance/evidence/patches/*.py']
    each: patches
    needs: [patches, programs]
    run: $drivers/kafka/check-fixes {}
  together:
    guards: Each patch still removes its bug when all are applied.
    inputs: [PATCHES]
    each: 4
    needs: [patches, programs]
    run: $drivers/kafka/check-fixes all --part {}
  kafkas-tests:
    guards: Kafka's own unit tests pass with all patches.
    inputs: [PATCHES]
    needs: [patches]
    run: $drivers/kafka/check-fixes --junit-only --kafka-tests all

targets:
  older-kafka:
    guards: The classes of an older Kafka match their expectation lists.
    inputs: [REPLAYER, CLASS_DRIVER]
    each: [4.3.2, 4.3.1, 4.2.1, 4.1.2]
    needs: ['classes {}', programs]
    run: |
      bash $drivers/kafka/replay {}
      bash $drivers/kafka/replay-at {}
  own-release:
    guards: Kafka's classes pass every judge of `test` under their own version.
    inputs: [REPLAYER, CLASS_DRIVER]
    each: [4.4.0, 4.3.2, 4.3.1, 4.2.1, 4.1.2]
    needs: ['classes {}', programs]
    run: bash .ci/checks/own-release.sh {} --seed "$SEED"
  all-stock-kafka: &stock
    guards: Kafka with default settings passes by address.
    inputs: [BOOTSTRAP, TRACES]
    each: replayed_releases
    needs: [java, programs]
    run: bash .ci/checks/stock-kafka.sh {}
  configured-kafka:
    <<: *stock
    guards: Kafka passes by address with a quota, reauthentication or old transactions, and its coordinator keeps its promises.
    each: [quota, reauthentication, old-transactions, promises, test]
  kafka-twins:
    guards: No exported test contradicts its bug's name on Kafka's classes, or on a running Kafka.
    inputs: [REPLAYER, CLASS_DRIVER, EXPORTERS]
    needs: [classes, programs]
    run: |
      version=$($drivers/newest-kafka)
      python3 .ci/checks/twins.py --bin-dir "$bin" \
        --target "java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -jar $drivers/kafka/target-$version/fencepost-kafka-driver.jar"
      conformance/brokers/with_broker.py "kafka-$version" -- \
        sh -c 'python3 .ci/checks/twins.py --bin-dir "$0" --bootstrap "$BOOTSTRAP"' "$bin"
  named-bugs:
    <<: *stock
    guards: By address, KIP-1251 fails on a Kafka without it, and passes on one with it.
    each: [names]
  other-brokers:
    guards: A broker gives its documented results by address.
    inputs: [BOOTSTRAP, TRACES, model/data/results/brokers.json]
    each: [kafka-4.4.0, librdkafka-mock, kfake, nisshi]
    needs: [java, go, programs]
    run: conformance/brokers/survey_brokers.py --check {}
    bless: conformance/brokers/survey_brokers.py {}
  krabka:
    guards: An independent log passes with its own cleaner, and fails with each bug of KIP-534.
    inputs: [REPLAYER, conformance/drivers/krabka]
    needs: [programs]
    run: $drivers/krabka/check
  broker-driver:
    guards: A running broker passes through its driver.
    inputs: [BROKER_DRIVER, TRACES]
    needs: [kafka, programs]
    run: $drivers/kafka-broker/replay
  all-replica:
    guards: One running broker passes the replication traces beside scripted peers.
    inputs: [BROKER_DRIVER, BOOTSTRAP, TRACES]
    each: [all, old, fixes, convergence, toy, compression]
    needs: [kafka, programs]
    run: python3 .ci/checks/kafka_replica.py {}
  replica-histories:
    guards: Kafka's classes keep the promises of replication in random histories.
    inputs: [REPLAYER, CLASS_DRIVER]
    needs: [java, programs]
    run: bash .ci/checks/own-release.sh "$($drivers/newest-kafka)" --protocol replication --seed "$SEED"
  live-logs:
    guards: The files of a cluster that elects, truncates, moves replicas and restarts pass `verify-log`, and planted damage does not.
    inputs: [conformance/src/verify_log, conformance/reference/src/storage]
    needs: [kafka, programs]
    run: SEED=$SEED $drivers/kafka-broker/demo $evidence/demos/checks/LiveLogs.java --expect-fixed
  precedence:
    guards: Kafka takes each setting from the place that `findings` assumes.
    inputs: [model/src/settings]
    needs: [kafka]
    run: $drivers/kafka-broker/demo $evidence/demos/checks/Precedence.java --expect-fixed
  all-clients:
    guards: A consumer library gives its documented results, also on a real cluster.
    inputs: [SERVE, model/data/results/clients.json]
    each: [java, librdkafka, franz-go, kafka-python, sarama, kafka-go, kafkajs, aiokafka]
    needs: [kafka, go, node, programs]
    run: conformance/clients/survey.py --check --real-cluster {}
    bless: conformance/clients/survey.py {}
  all-rebalances:
    guards: A group member gives its documented results in every scenario.
    inputs: [SERVE, model/data/results/rebalances.json]
    each: group_members
    needs: [java, go, node, programs]
    run: conformance/clients/rebalances.py --check '{}'
    bless: conformance/clients/rebalances.py '{}'
  planted-mistakes:
    guards: The default `test` passes independent implementations, and catches each harmful mistake in them.
    inputs: [conformance/mistakes, conformance/src/judges, conformance/src/replay]
    each: [1, 2, 3, 4, 5]
    needs: [programs]
    run: conformance/mistakes/play_round.py conformance/mistakes/round-{}.toml
  wrong-members:
    guards: Every wrong member is caught, and the correct one passes every scenario.
    inputs: [SERVE]
    needs: [programs]
    run: conformance/clients/wrong/catch.py --all
  listed-members:
    guards: A list that accepts one flaw of a client never accepts a second flaw with another harm.
    inputs: [SERVE, conformance/src/replay]
    needs: [programs]
    run: conformance/clients/wrong/listed.py --seed "$SEED"

seeds:
  questions-fresh:
    guards: Fresh random questions get consistent answers.
    inputs: [CHECKER, ITS_MODEL]
    each: models
    needs: [programs]
    run: python3 .ci/checks/questions.py --model "$FENCEPOST_MODEL" --conformance "$FENCEPOST_CONFORMANCE" --seed "$SEED" "$@" {}
  kafka-paths-fresh:
    guards: Kafka's classes and the reference pass 5,000 fresh random paths of the models, in bounds that are drawn uniformly.
    inputs: [MODELS, EXPORTERS, REFERENCE, CLASS_DRIVER]
    needs: [classes, programs]
    run: |
      python3 .ci/checks/questions.py --model "$FENCEPOST_MODEL" --conformance "$FENCEPOST_CONFORMANCE" \
        --target "java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -jar $drivers/kafka/target-$($drivers/newest-kafka)/fencepost-kafka-driver.jar" \
        --seed "$SEED" --paths 5000 --depth 50
  links-fresh:
    guards: The proofs match the models on fresh walks and questions.
    inputs: [model/proofs, model/compaction, model/fencing]
    needs: [programs]
    run: model/proofs/run --walks 50 --questions 300 --seed "$SEED"
  agreement-fresh:
    guards: A model and the reference agree on fresh random traces.
    inputs: [ITS_MODEL, EXPORTERS, REFERENCE]
    each: models
    needs: [programs]
    run: python3 .ci/checks/agreement.py --bin-dir "$bin" --seed "$SEED" --count 200 "$@" '{}/*'
  histories-fresh:
    guards: Fresh histories on Kafka's group coordinator show no new bug.
    inputs: [CLASS_DRIVER]
    needs: [classes]
    run: $drivers/kafka/histories --seed "$SEED" --count 3000
  routes-fresh:
    guards: Kafka's log gives the same responses by every route in fresh histories, apart from the known differences.
    inputs: [CLASS_DRIVER]
    needs: [classes]
    run: $drivers/kafka/routes --seed "$SEED" --count 150
  fuzz-kafka-long:
    guards: Kafka's classes and the reference agree on 2,000 sequences, whose seeds start at this distance from $SEED.
    inputs: [REFERENCE, CLASS_DRIVER, conformance/src/fuzz]
    each: [0, 2000, 4000, 6000, 8000]
    needs: [classes, programs]
    run: bash .ci/checks/fuzz-kafka.sh 2000 "$(($SEED + {}))"
  random-tests:
    guards: A program's property-based tests pass with a fresh seed.
    inputs: [RUST]
    each: property_tests
    needs: [tests]
    # The tests on real files wait for the disk, so they keep their own number of cases.
    run: |
      PROPTEST_RNG_SEED=$SEED cargo test --release --workspace {} _on_real_files -- --include-ignored
      PROPTEST_RNG_SEED=$SEED PROPTEST_CASES=${PROPTEST_CASES:-2000} cargo test --release --workspace {} -- \
        --include-ignored --skip children:: --skip refutation:: --skip tla_parity:: --skip _on_real_files
  fuzz:
    guards: A reader of traces, batches or indexes survives libFuzzer.
    inputs: [fixtures/fuzz, fixtures/src, fixtures/outline, conformance/reference/src/storage]
    each: [reader, record_batch, index_files]
    needs: [fuzzer]
    # Our code has no `unsafe`, so the fuzzer needs no sanitizer, and runs on the stable compiler.
    # It saves new inputs in the first folder, and also starts from the examples and the written traces.
    run: |
      mkdir -p fixtures/fuzz/corpus/{}
      cd fixtures/fuzz
      examples=(../tests/examples)
      [ {} != reader ] || examples+=(../written)
      cargo fuzz run --sanitizer none {} corpus/{} "${examples[@]}" -- -seed="$SEED" -timeout=10 \
        -max_total_time="${FUZZ_SECONDS:-60}" -rss_limit_mb=2048

# The measurements behind the manual's figures.
figures:
  strength:
    guards: The traces catch the bugs planted in Kafka's classes.
    inputs: [TRACES, CLASS_DRIVER, conformance/evidence/mutation]
    each: 4
    needs: [classes 4.4.0, programs]
    run: $evidence/mutation/measure.py --part {}
    bless: $evidence/mutation/measure.py --bless
  address-strength:
    guards: A replay by address catches the bugs planted in a running broker.
    inputs: [TRACES, BOOTSTRAP, conformance/evidence/mutation]
    each: 5
    needs: [classes 4.4.0, programs]
    run: $evidence/mutation/by_address.py --part {}
    bless: $evidence/mutation/by_address.py --bless
  histories-strength:
    guards: The histories catch the bugs planted in Kafka's group coordinator.
    inputs: [CLASS_DRIVER, conformance/evidence/mutation]
    needs: [java]
    run: $evidence/mutation/plant.py
  tables:
    guards: The tables of mutants, and of results on each driver that is built, can be written.
    inputs: [REPLAYER, conformance/drivers/franz-go]
    needs: [go, programs, tests]
    run: |
      bash $drivers/franz-go/replay
      FENCEPOST_TABLES=1 cargo test --release --workspace --test mutants
      python3 docs/tools/matrix.py --bin-dir "$bin"
