# Every check of the project. There are three tiers, and each includes the one before:
#
#   tests     cargo test --release --workspace
#   gates     .ci/run, which also plays the first `cases` of each law with a fixed seed
#   release   .ci/run release, which also plays each law with a new seed, as NAME/new
#
# A check has these keys:
#
#   guards    what is true if it passes
#   run       a Bash script, which starts in the repository's root and stops at its first failure
#   needs     the functions need_NAME of tools.sh; `programs` also sets $bin, $FENCEPOST_MODEL, $FENCEPOST_CONFORMANCE and the PATH
#   budget    its CPU seconds with empty caches, on two busy cores of an AMD EPYC at 2.45 GHz; no check fails for its time
#   lane      checks of one lane never overlap, and get the cores before the others, because they have time limits
#   optional  a missing tool skips it, even in CI
#   cases     the number of cases that a law plays at least; its script gets the variables of checks/law.py
#   share     the seconds for which a law plays new cases in a release
#
# Checks start in the order of their tiers and of this file. A check of the release gets its seed as $LAW_SEED.

tests:
  test:
    guards: The README's test command passes.
    # One test uses a browser.
    needs: [chromium, tests]
    lane: cargo
    budget: 1310
    run: cargo test --release --workspace

gates:
  format:
    guards: The Rust sources are formatted.
    lane: sources
    budget: 5
    run: cargo fmt --all --check
  scripts:
    guards: Python, shell and JavaScript pass their linters, and .ci/run passes its tests.
    needs: [linters, node]
    lane: sources
    budget: 70
    run: |
      lint python shell javascript
      python3 .ci/runner/test_runner.py
  workflows:
    guards: The GitHub workflows pass actionlint.
    needs: [actionlint]
    lane: sources
    budget: 2
    run: actionlint
  one-build:
    guards: The README's commands share one build, and so do the installations of both programs.
    lane: sources
    budget: 2
    run: python3 .ci/checks/one_build.py
  locks:
    guards: Every lock file fits its manifests.
    needs: [go]
    lane: sources
    budget: 10
    run: |
      for lock in $(git ls-files '*Cargo.lock'); do
        cargo metadata --quiet --locked --format-version 1 --manifest-path "${lock%lock}toml" >/dev/null
      done
      for lock in $(git ls-files '*go.sum'); do go list -C "${lock%/*}" -mod=readonly -deps -test ./... >/dev/null; done
  deny:
    guards: The dependencies have permitted licences and sources.
    needs: [deny]
    lane: sources
    budget: 2
    run: cargo deny check bans licenses sources
  advisories:
    guards: No dependency has a security advisory.
    needs: [deny, advisories]
    lane: sources
    optional: true
    budget: 3
    run: cargo deny check advisories
  lint:
    guards: The Rust sources pass clippy.
    lane: cargo
    budget: 320
    run: lint rust
  documented:
    guards: The commands in the latest release's manual keep their exit codes, and its Rust examples compile.
    needs: [programs]
    lane: cargo
    budget: 150
    run: python3 .ci/released/documented.py

  kafka:
    guards: The classes of the newest Kafka match their expectation lists and still show Kafka's bugs, and the drivers' scripts pass their tests.
    needs: [classes, kafka, programs]
    lane: kafka
    budget: 170
    run: |
      for script in replay replay-at replay-consumer; do bash "$drivers/kafka/$script"; done
      bash .ci/checks/kafka-bugs.sh
      $drivers/kafka/finding lost-ack
      fencepost-conformance replay $evidence/patches/traces/truncated-commit.yaml
      python3 $drivers/kafka-broker/test_survey.py
      python3 $drivers/kafka-releases/test_kips.py
      python3 $drivers/kafka/test_origins.py
      python3 $evidence/patches/test_commit.py DataTest
  bootstrap:
    guards: A Kafka cluster passes `replay --bootstrap`, also with TLS and SASL.
    needs: [kafka, programs]
    lane: kafka
    budget: 100
    run: bash .ci/checks/bootstrap-kafka.sh
  linted:
    guards: Java and Go pass their linters, and no new source file escapes a linter.
    needs: [java, go, linters]
    lane: kafka
    budget: 280
    run: lint java go all
  franz-go:
    guards: franz-go matches its expectation list.
    needs: [go, programs]
    lane: clients
    budget: 105
    run: bash $drivers/franz-go/replay
  explorer:
    guards: The explorer and a page of the gallery work in Chromium, also with wrong links, restarts and searches, and the gallery has no dead link.
    needs: [chromium, node, programs]
    lane: clients
    budget: 110
    run: bash .ci/checks/explorer.sh --test-name-pattern='^(replication:|KIP-279:|lost-ack:|every link|every page|the index|the address|the search|a page keeps|a linked step is readable (at 640|in a dark))'
  manual:
    guards: The manual's links work, its tables have the stored results, and its commands print what it shows.
    needs: [programs]
    lane: clients
    budget: 190
    run: |
      python3 docs/tools/check_links.py
      python3 docs/tools/finding_pages.py
      python3 docs/tools/figures.py
      python3 docs/tools/check_commands.py --bin-dir "$bin"

  check:
    guards: The README's check matches the matrix, and its summary fits one screen.
    needs: [programs]
    budget: 20
    run: python3 .ci/checks/default_check.py
  audit:
    guards: The searches' caches and hints are right in the first states of each default configuration.
    needs: [programs]
    budget: 20
    run: fencepost-model audit --states 500
  fixtures:
    guards: The generated traces match the models.
    needs: [programs]
    budget: 20
    run: fencepost-model export --check
  claims:
    guards: The models confirm the recorded releases of each finding, the claims about Kafka's settings, and the errors that the search finds.
    needs: [programs]
    budget: 35
    run: $bin/examples/record --check presence claims identifiers
  failing-traces:
    guards: The stored list of each bug's failing traces is current.
    needs: [tests]
    budget: 75
    run: cargo test --release --workspace --test commands the_failing_traces -- --include-ignored
  route:
    guards: Each modelled bug appears, disappears with its fix, and has a trace that tells the two apart. The KIPs' tests catch the mutants with the same mistake.
    needs: [programs]
    budget: 75
    run: |
      python3 .ci/checks/route.py
      python3 .ci/checks/twins.py --bin-dir "$bin" \
        --bug KAFKA-1211 KAFKA-6361 KIP-320 KAFKA-7747 KAFKA-4545 KAFKA-8522 KIP-1251 counted-in-both-tiers
  rare-paths:
    guards: The models and the reference agree on the stored paths that few seeds reach.
    needs: [programs]
    budget: 15
    run: |
      grep -v '^#' .ci/checks/rare-paths.txt | while read -ra export; do
        echo "${export[*]}"
        fencepost-model "${export[@]}" | fencepost-conformance replay - | tee /dev/stderr | grep -x 'PASS .* 0 skipped'
      done
  schemas:
    guards: The schemas of traces accept every valid trace, and reject invalid ones.
    needs: [linters, tests]
    budget: 5
    run: $tools/python/bin/python3 .ci/checks/schemas.py
  experiments:
    guards: Each observation names its versions, no demo has changed since it ran, and the edits of the experiment `patches` still apply.
    budget: 2
    run: |
      python3 $evidence/check_observations.py
      python3 model/benches/experiments/patches.py edits
  lists:
    guards: Our expectation lists know every built-in trace.
    needs: [programs]
    budget: 20
    run: python3 .ci/checks/lists.py "$FENCEPOST_CONFORMANCE"
  released:
    guards: The latest release's stored files open, and its rules keep their verdicts.
    needs: [programs]
    budget: 110
    run: python3 .ci/released/check.py latest
  kip-tests:
    guards: The exported folder of each KIP passes the manual's examples, and fails them with that KIP's bug.
    needs: [programs]
    budget: 30
    run: bash .ci/checks/kip-tests.sh
  check-action:
    guards: The script of the checker's GitHub Action passes and fails when it should.
    needs: [programs]
    budget: 25
    run: bash .ci/checks/check-action.sh
  just:
    guards: The users' recipes in the justfile work.
    needs: [just, programs]
    budget: 10
    run: python3 .ci/checks/just_recipes.py
  proofs:
    guards: The theorems about tombstones hold, and match the model.
    needs: [programs]
    budget: 15
    run: model/proofs/run --links tombstones

laws:
  kafka-paths:
    guards: Kafka's classes agree with the models on random paths, with the reference on random operations, and with the judges.
    needs: [classes, programs]
    lane: kafka
    cases: 4
    budget: 60
    share: 150
    run: python3 .ci/checks/law_kafka_paths.py
  changes:
    guards: A hunt, and the CI job that the manual recommends, fail a harmful change and pass a harmless one.
    needs: [programs]
    cases: 8
    budget: 65
    share: 360
    run: python3 .ci/checks/law_changes.py
  paths:
    guards: The models' random paths and counterexamples pass on the reference, and each violation of a fixed variant has a cause.
    needs: [programs]
    cases: 72
    budget: 40
    share: 120
    run: python3 .ci/checks/law_paths.py
  stories:
    guards: Every verb of a story happens, and random stories keep the rules of the manual.
    needs: [programs]
    cases: 4
    budget: 20
    share: 120
    run: python3 .ci/checks/law_stories.py
  expectations:
    guards: A story's events are judged as `show` prints them, and accepting the checks of the mechanism hides no broken promise.
    needs: [tests]
    cases: 10
    budget: 10
    share: 30
    # Its three tests divide the share.
    run: LAW_SECONDS=$((LAW_SECONDS / 3)) cargo test --release --workspace --test engine -- --nocapture story_events::law_ kinds::law_
  causes:
    guards: All outputs name the same cause for the same path, and printed and saved files keep their meaning.
    needs: [programs]
    cases: 4
    budget: 40
    share: 90
    run: python3 .ci/checks/law_causes.py
  views:
    guards: The terminal, the pages and the explorer give a path the same verdict, caveat and faulty step, and a review the same rows.
    needs: [programs]
    cases: 5
    budget: 25
    share: 60
    run: python3 .ci/checks/law_views.py
  releases:
    guards: A release means the same in the checker, in its traces and in the replayer, and has only its known bugs.
    needs: [programs]
    cases: 16
    budget: 15
    share: 60
    run: python3 .ci/checks/law_releases.py
  bugs:
    guards: A bug's name means the same in `check`, `export` and `replay`.
    needs: [programs]
    cases: 12
    budget: 20
    share: 60
    run: python3 .ci/checks/law_bugs.py
  engines:
    guards: All engines give the same verdicts, paths and counts, and their shortcuts pass the audit.
    needs: [programs]
    cases: 16
    budget: 30
    share: 60
    run: python3 .ci/checks/law_engines.py
  pinned-hunts:
    guards: No hunt finds a bug under a setting that is said to rule it out.
    needs: [tests]
    cases: 2
    budget: 20
    share: 90
    run: cargo test --release --workspace --test engine laws::pinned_hunts::no_hunt -- --nocapture
  forgetting:
    guards: A search that forgets, or omits wasted steps, has the full search's verdicts and paths.
    needs: [tests]
    cases: 32
    budget: 15
    share: 40
    # Its four tests divide the share.
    run: LAW_SECONDS=$((LAW_SECONDS / 4)) cargo test --release --workspace --test protocols forgetting::laws -- --nocapture
  fixes-and-advice:
    guards: A fix moves a design only in its own direction, in any order, and the reports of `findings` keep their rules for any settings.
    needs: [tests]
    cases: 60
    budget: 20
    share: 40
    run: LAW_SECONDS=$((LAW_SECONDS / 4)) cargo test --release --workspace --test engine -- --nocapture laws::assessments laws::a_fix_moves laws::the_order_of_fixes
  reviews:
    guards: A design equals itself, and undoing a fix adds what applying it fixes.
    needs: [tests]
    cases: 2
    budget: 40
    share: 30
    run: cargo test --release --workspace --test engine laws::reviews -- --nocapture
  shipped-fixes:
    guards: The review of a fix that Kafka has shipped credits it, blames it for no older bug, and fits one screen.
    needs: [tests]
    cases: 2
    budget: 20
    share: 60
    run: cargo test --release --workspace --test engine laws::shipped_fixes -- --nocapture
  policy:
    guards: All spellings of a question agree, `check` finds no added harm where a hunt has passed, and each recorded harm fails its review.
    needs: [tests]
    cases: 4
    budget: 40
    share: 60
    # Its three tests divide the share.
    run: LAW_SECONDS=$((LAW_SECONDS / 3)) cargo test --release --workspace --test engine laws::policy -- --nocapture

release:
  slow-tests:
    guards: The tests that the README's command ignores pass, and so do the property-based tests with the release's seed.
    needs: [tests]
    lane: cargo
    budget: 1890
    run: |
      export PROPTEST_RNG_SEED=$LAW_SEED
      cargo test --release --workspace --no-fail-fast --tests -- --ignored --skip the_failing_traces
      cargo test --release --workspace --no-fail-fast --test={client,coordinator,format,replica,storage}
  rustdoc:
    guards: The documentation of the Rust libraries has no warning.
    lane: cargo
    budget: 40
    run: RUSTDOCFLAGS=-Dwarnings cargo doc --release --workspace --lib --no-deps --document-private-items --locked --quiet
  archive:
    guards: Both programs install, and run from the release archive without their sources.
    needs: [programs]
    lane: cargo
    budget: 20
    run: bash .ci/checks/archive.sh
  rust-example:
    guards: The example of a target in Rust passes as a crate of its own.
    budget: 140
    run: CARGO_PROFILE_DEV_DEBUG=false cargo test --locked --quiet --manifest-path $drivers/rust-example/Cargo.toml
  check-all:
    guards: All configurations match the matrix.
    needs: [programs]
    budget: 350
    run: fencepost-model check --all --format summary
  goals:
    guards: A search confirms the path of every generated trace.
    needs: [programs]
    budget: 30
    run: fencepost-model export --check --prove-all
  older-released:
    guards: The stored files of all older releases open.
    needs: [programs]
    budget: 140
    run: python3 .ci/released/check.py older
  all-proofs:
    guards: All theorems hold, and match the models.
    needs: [programs]
    budget: 25
    run: model/proofs/run --links --seed "$LAW_SEED"
  all-commits:
    guards: Git applies each of our patches and tests to Kafka's sources.
    needs: [java]
    budget: 100
    run: python3 $evidence/patches/test_commit.py
  all-pages:
    guards: The explorer and the gallery work in Chromium, for every model and finding.
    needs: [chromium, node, programs]
    lane: clients
    budget: 260
    run: bash .ci/checks/explorer.sh
  kfake:
    guards: franz-go's fake broker gives its recorded results by address.
    needs: [go, programs]
    lane: clients
    budget: 10
    run: bash .ci/checks/bootstrap-kfake.sh
  clients:
    guards: librdkafka gives its documented results under `serve`.
    needs: [programs]
    lane: clients
    budget: 20
    run: conformance/clients/survey.py --check librdkafka
  rebalances:
    guards: Wrong members fail `serve --group`, and two libraries give their documented results.
    needs: [java, programs]
    lane: clients
    budget: 120
    run: bash .ci/checks/rebalances.sh
  older-kafka:
    guards: The classes of each older Kafka with an expectation list match that list.
    needs: [java, programs]
    lane: kafka
    budget: 420
    run: |
      source $drivers/kafka/common.sh
      for version in $(basename -as .yaml $drivers/kafka/expect/kafka-*[0-9].yaml | cut -d- -f2 | grep -vx "$default_version"); do
        use_class_driver
        conformance replay --target "$target" --step-timeout 60 --expect "$(expectation_list)"
      done
  stock-kafka:
    guards: One Kafka node with default settings passes by address, and KIP-1251 fails on a release without it.
    needs: [java, programs]
    lane: brokers
    budget: 120
    run: |
      bash .ci/checks/stock-kafka.sh "$($drivers/newest-kafka)"
      bash .ci/checks/stock-kafka.sh names
      conformance/brokers/with_broker.py kafka-3.9.1 -- bash -c 'fencepost-conformance replay --bootstrap "$BOOTSTRAP" "$@"' - \
        --compatible-with 3.9.1 --jobs 32 --step-timeout 60 --start-timeout 180 --clean-timeout 180 \
        'fencing/classic-group/transaction/*' 'consumer/transactions/*'
  replica:
    guards: One running broker passes a few replication traces beside scripted peers.
    needs: [kafka, programs]
    lane: brokers
    budget: 25
    run: python3 .ci/checks/kafka_replica.py short
  kips:
    guards: The steps of `show` give a KIP's bug on the last Kafka release before it, and not on the first with it.
    needs: [java, programs]
    lane: brokers
    budget: 140
    run: $drivers/kafka-releases/kips.py --check
