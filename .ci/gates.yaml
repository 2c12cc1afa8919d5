# The gates of every commit: a list of stages, each with lanes that run side by side. The first failure stops the run.
#
#   guards    what is true if the gate passes
#   needs     the functions need_NAME of tools.sh; `programs` also sets $bin, $FENCEPOST_MODEL and $FENCEPOST_CONFORMANCE
#   run       a Bash script, which starts in the repository's root and stops at its first failure
#   optional  a missing tool skips the gate, even in CI
#
# The first stage builds the programs that the second uses. If a gate runs only a sample, suites.yaml has the whole check.

- tests:
    test:
      guards: The README's test command passes.
      # One test uses a browser if there is one.
      run: |
        (need_chromium >/dev/null) || echo "The browser test will not run."
        time cargo test --release --workspace
  sources:
    format:
      guards: The Rust sources are formatted.
      run: cargo fmt --all --check
    one-build:
      guards: The README's commands share one build, and so do the installations of both programs.
      run: python3 .ci/checks/one_build.py
    locks:
      guards: Every lock file fits its manifests.
      needs: [go]
      run: |
        for lock in $(git ls-files '*Cargo.lock'); do
          cargo metadata --quiet --locked --format-version 1 --manifest-path "${lock%lock}toml" >/dev/null
        done
        for lock in $(git ls-files '*go.sum'); do go list -C "${lock%/*}" -mod=readonly -deps -test ./... >/dev/null; done
    scripts:
      guards: Python, shell and JavaScript pass their linters, and .ci/run passes its tests.
      needs: [linters, node]
      run: |
        lint python shell javascript
        python3 .ci/runner/test_runner.py
    workflows:
      guards: The GitHub workflows pass actionlint.
      needs: [actionlint]
      run: actionlint
    deny:
      guards: The dependencies have permitted licences and sources.
      needs: [deny]
      run: cargo deny check bans licenses sources
    advisories:
      guards: No dependency has a security advisory.
      needs: [deny, advisories]
      optional: true
      run: cargo deny check advisories
    histories:
      guards: 300 seeded histories on Kafka's group coordinator show no new bug.
      needs: [java]
      run: $drivers/kafka/histories --seed 1 --count 300
    lint:
      guards: The Rust sources pass clippy.
      run: lint rust
    linted:
      guards: Java and Go pass their linters, and no new source file escapes a linter.
      needs: [java, go, linters]
      run: lint all

- models:
    released:
      guards: The latest release's stored files open, and its rules keep their verdicts.
      needs: [programs]
      run: python3 .ci/released/check.py "${releases[-1]}"
    lists:
      guards: The expectation lists that the gates use know every built-in trace.
      needs: [programs]
      run: |
        python3 .ci/checks/lists.py "$FENCEPOST_CONFORMANCE" "$drivers/kafka/expect/kafka-$($drivers/newest-kafka)*" "$drivers/franz-go/*.yaml"
    check:
      guards: The README's check matches the matrix, and the other engines agree on its small configurations.
      needs: [programs]
      run: python3 .ci/checks/engines.py "$FENCEPOST_MODEL" --states 10000
    check-action:
      guards: The script of the checker's GitHub Action passes and fails when it should.
      needs: [programs]
      run: bash .ci/checks/check-action.sh
    route:
      guards: Each modelled bug resolves by name, appears, disappears with its fix, and has a trace that tells the two apart.
      needs: [programs]
      run: python3 .ci/checks/route.py --bin-dir "$bin"
    kip-tests:
      guards: The exported folder of each KIP passes the manual's examples, and fails them with that KIP's bug.
      needs: [programs]
      run: bash .ci/checks/kip-tests.sh
    twins-sample:
      guards: The exported tests of the five KIPs agree with their names, and catch the mutants with the same mistake.
      needs: [programs]
      run: |
        python3 .ci/checks/twins.py --bin-dir "$bin" \
          --bug KAFKA-1211 KAFKA-6361 KIP-320 KAFKA-7747 KAFKA-4545 KAFKA-8522 KIP-1251 counted-in-both-tiers
    release-laws-sample:
      guards: A sample of releases and bugs means the same in the checker, in its traces and in the replayer.
      needs: [programs]
      run: python3 .ci/checks/release_laws.py --bin-dir "$bin" --sample 2 --count 2
    story-laws-sample:
      guards: Every verb of a story happens, and a few random stories keep the laws of the manual.
      needs: [programs]
      run: python3 .ci/checks/story_laws.py --bin-dir "$bin" --count 2
    audit:
      guards: The searches' caches and hints are right in the first states of each default configuration.
      needs: [programs]
      run: fencepost-model audit --states 500
    fixtures:
      guards: The generated traces match the models.
      needs: [programs]
      run: fencepost-model export --check
    agreement:
      guards: The models and the reference agree on random traces of a sample of configurations, and where two forms of a mutant can easily differ.
      needs: [programs]
      run: |
        python3 .ci/checks/agreement.py --bin-dir "$bin" --seed 1798154055 --every 11
        xargs python3 .ci/checks/agreement.py --bin-dir "$bin" --seed 2 --count 20 --depth 60 <.ci/checks/mutant-corners.txt
        grep -v '^#' .ci/checks/rare-paths.txt | while read -ra export; do
          fencepost-model "${export[@]}" | fencepost-conformance replay -
        done
    questions:
      guards: 16 seeded random questions get consistent answers.
      needs: [programs]
      run: python3 .ci/checks/questions.py --model "$FENCEPOST_MODEL" --conformance "$FENCEPOST_CONFORMANCE" --seed 1 --count 16
    proofs:
      guards: The theorems about tombstones hold, and match the model.
      needs: [programs]
      run: model/proofs/run --links tombstones
  brokers:
    documented:
      guards: The commands in the latest release's manual keep their exit codes, and its Rust examples compile.
      needs: [programs]
      run: python3 .ci/released/documented.py "${releases[-1]}"
    bootstrap:
      guards: A Kafka cluster passes `replay --bootstrap`, also with TLS and SASL.
      needs: [java, programs]
      run: bash .ci/checks/bootstrap-kafka.sh
    stock-kafka:
      guards: One Kafka 3.9 node with default settings passes a few traces by address.
      needs: [java, programs]
      run: |
        conformance/brokers/with_broker.py kafka-3.9.1 -- bash -c 'fencepost-conformance replay --bootstrap "$BOOTSTRAP" "$@"' - \
          --compatible-with 3.9.1 --jobs 32 --step-timeout 60 --start-timeout 180 --clean-timeout 180 \
          'fencing/classic-group/transaction/*' 'consumer/transactions/*'
    kfake:
      guards: franz-go's fake broker gives its recorded results by address.
      needs: [go, programs]
      run: bash .ci/checks/bootstrap-kfake.sh
    franz-go:
      guards: franz-go matches its expectation list.
      needs: [go, programs]
      run: bash $drivers/franz-go/replay
    replica:
      guards: One running broker passes a few replication traces beside scripted peers.
      needs: [java, programs]
      run: python3 .ci/checks/kafka_replica.py short
  drivers:
    manual:
      guards: The manual's links work, and its commands print what it shows.
      needs: [programs]
      run: |
        python3 docs/tools/check_links.py
        python3 docs/tools/finding_pages.py
        python3 docs/tools/check_commands.py --bin-dir "$bin"
    just:
      guards: The users' recipes in the justfile work.
      needs: [just, programs]
      run: python3 .ci/checks/just_recipes.py
    python:
      guards: The example driver in Python passes.
      needs: [programs]
      run: |
        fencepost-conformance test --target "python3 $drivers/python/fencing_functions.py"
        fencepost-conformance replay --target "python3 $drivers/python/fencing_functions.py"
    kafka:
      guards: The classes of the newest Kafka match their expectation lists, and the drivers' scripts pass their tests.
      needs: [java, programs]
      run: |
        for script in replay replay-at replay-consumer; do bash "$drivers/kafka/$script"; done
        $drivers/kafka/finding lost-ack
        fencepost-conformance replay $evidence/patches/traces/truncated-commit.yaml
        python3 $drivers/kafka-broker/test_survey.py
        python3 $drivers/kafka-releases/test_kips.py
        python3 $drivers/kafka/test_origins.py
        python3 $evidence/patches/test_commit.py DataTest
    fuzz-kafka:
      guards: Kafka's classes and the reference agree on 30 seeded sequences.
      needs: [java, programs]
      run: bash .ci/checks/fuzz-kafka.sh 30
    kafka-paths-sample:
      guards: Kafka's classes and the reference pass a few seeded random paths of each model.
      needs: [classes, programs]
      run: |
        kafka="java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -jar $drivers/kafka/target-$($drivers/newest-kafka)/fencepost-kafka-driver.jar"
        python3 .ci/checks/questions.py --model "$FENCEPOST_MODEL" --conformance "$FENCEPOST_CONFORMANCE" --target "$kafka" --seed 1 --paths 32
        # Few paths restart a leader while another broker is fenced.
        trace=conformance/tests/data/restart-forgets-fenced-broker.yaml
        fencepost-conformance replay $trace
        fencepost-conformance replay $trace --target "$kafka"
    routes-sample:
      guards: Kafka's log still shows each known difference between its routes, and no other in those histories.
      needs: [java]
      run: $drivers/kafka/routes --count 0
    clients:
      guards: librdkafka gives its documented results under `serve`.
      needs: [programs]
      run: conformance/clients/survey.py --check librdkafka
    rebalances:
      guards: Wrong members fail `serve --group`, and two libraries give their documented results.
      needs: [java, programs]
      run: bash .ci/checks/rebalances.sh
    explorer:
      guards: The explorer and a page of the gallery work in Chromium, also with wrong links, restarts and searches, and the gallery has no dead link.
      needs: [chromium, node, programs]
      run: bash .ci/checks/explorer.sh --test-name-pattern='^(replication:|KIP-279:|lost-ack:|every link|every page|the index|the address|the search|a page keeps|a linked step is readable (at 640|in a dark))'
