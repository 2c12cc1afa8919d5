//! `test` with a name, and the commands that a report prints. `.ci/checks/kip-tests.sh` tries freshly exported folders.

use serde_json::{Value, json};

use crate::reference_driver::target;
use crate::sandbox::{Sandbox, assert_contains};
use crate::test_command::{COORDINATOR, REPLICAS, RIGHT, TEST, WRONG, with_mistake};

const EXPORTED: &str = "\"$CRATE\"/tests/data/exported-by-0.1.4";
const STRICT: (&str, &str) = ("<= member.epoch:", "== member.epoch:");
const BY_OFFSET: (&str, &str) = (
    "epoch < last_epoch or end < len(self.log):\n            self.truncate(min(end, self.end_of(epoch)[1]))",
    "end < len(self.log):\n            self.truncate(end)",
);

#[test]
fn histories_decide_a_bug_whose_traces_a_coordinator_cannot_play() {
    let sandbox = with_mistake(COORDINATOR, STRICT);
    assert_contains(&sandbox.run(&format!("{TEST} kip-1251 --count 1 {RIGHT}"), 0), "KIP-1251 is absent");
    assert_contains(&sandbox.run(&format!("{TEST} kip-1251 --count 1 {WRONG}"), 1), "KIP-1251 is present");
}

#[test]
fn a_name_judges_a_coordinator_by_that_bug_alone() {
    let (sandbox, wire) =
        (Sandbox::new(), json!({ "protocols": ["fencing"], "kinds": ["wire"], "features": ["targets"] }));
    let kafka = target("kafka-4.4", &wire);
    assert_contains(&sandbox.run(&format!("{TEST} KIP-1251 --count 4 {kafka}"), 0), "KIP-1251 is absent");
    assert_contains(&sandbox.run(&format!("{TEST} zombie-commit --count 4 {kafka}"), 1), "revocation is present");
    let fixed = target("assignment-epoch-owned", &wire);
    assert_contains(&sandbox.run(&format!("{TEST} zombie-commit --count 4 {fixed}"), 0), "revocation is absent");
}

#[test]
fn a_bug_that_no_test_has_exercised_does_not_pass() {
    let sandbox = with_mistake(COORDINATOR, STRICT);
    assert_contains(&sandbox.run(&format!("{TEST} KIP-279 {RIGHT}"), 2), "did not decide KIP-279");
    sandbox.run(&format!("{TEST} KAFKA-19431 {RIGHT}"), 2);
    assert_contains(
        &sandbox.run(&format!("{TEST} no-such-thing {RIGHT}"), 2),
        "no file, folder, bug or built-in trace",
    );
}

#[test]
fn an_id_selects_only_its_trace_and_the_failure_shows_the_logs() {
    let (sandbox, id) = (with_mistake(REPLICAS, BY_OFFSET), "replication/convergence/clean/leader-0-follower-1-hw-0");
    assert!(
        sandbox.run(&format!("{TEST} {id} {RIGHT}"), 0).ends_with("PASS  1 passed, 0 failed, 0 known, 0 skipped\n")
    );
    // Without snapshots, the log before the step comes from the trace.
    sandbox.write("hidden.py", &sandbox.read("wrong.py").replace(", \"snapshots\": snapshots", ""));
    for driver in [WRONG, "--target 'python3 hidden.py'"] {
        let report = sandbox.run(&format!("{TEST} {id} {driver}"), 1);
        for row in
            ["B before       b0 (epoch 1)\n", "a0 (epoch 0)  truncated to offset 0", "b0 (epoch 1)  not truncated"]
        {
            assert_contains(&report, row);
        }
    }
}

/// The law: with the target in place of its placeholder, each printed command fails again in the same way.
#[test]
#[ignore = "runs in the release pass"]
fn each_printed_command_repeats_its_failure() {
    let sandbox = with_mistake(REPLICAS, BY_OFFSET);
    let old = target("kafka-4.2", &json!({ "protocols": ["fencing"] }));
    let mutant = target("kafka-4.4+granted-at-once", &json!({ "protocols": ["fencing"] }));
    let copy = "consumer/fetch/position-inside-a-batch.yaml";
    let trace = include_str!("../../../fixtures/written/consumer/fetch/position-inside-a-batch.yaml");
    std::fs::create_dir_all(sandbox.path("consumer/fetch")).expect("a folder");
    sandbox.write(copy, &trace.replace("answer: {records: [[", "answer: {records: [[9, 1, other], ["));
    for (arguments, target) in [
        (&*format!("replay {copy}"), ""),
        ("test --count 2 --out 'saved here' --json r.json", WRONG),
        ("replay 'replication/convergence/longer/*'", WRONG),
        ("replay KIP-1251", &old),
        (&format!("test {EXPORTED}/fencing --saved-only"), &old),
        ("replay 'fencing/epoch-check/*' 'fencing/commit-check/*' --compatible-with 4.4", &old),
        ("replay KIP-1251 --variant 4.2", ""),
        ("fuzz --variant 4.4 --protocol fencing --count 20", &mutant),
    ] {
        let report = sandbox.run(&format!("fencepost-conformance {arguments} {target}"), 1);
        let paragraphs: Vec<_> = report.split("\nFAIL ").skip(1).filter(|it| !it.starts_with(' ')).take(3).collect();
        assert!(!paragraphs.is_empty() && !report.contains("python3"), "{report}");
        for paragraph in paragraphs {
            let command = paragraph.lines().find(|line| line.starts_with("  fencepost-conformance")).expect(paragraph);
            let headline = paragraph.lines().next().and_then(|line| line.split_once(": ")).expect("a headline").1;
            assert_contains(&sandbox.run(&command.replace("--target COMMAND", target), 1), headline);
        }
    }
    let json: Value = serde_json::from_str(&sandbox.read("r.json")).expect("JSON");
    assert_contains(json["conclusion"].as_str().expect("a sentence"), "has the bug that KIP-279 fixed");
    assert_contains(json["causes"][0]["command"].as_str().expect("a command"), "--saved-only --target COMMAND");
}

#[test]
fn an_expectation_list_cannot_pass_an_undecided_bug() {
    let refuses_revoking =
        ("if partition not in member.granted or", "if partition not in self.share(member) & set(member.granted) or");
    let sandbox = with_mistake(COORDINATOR, refuses_revoking);
    let line = format!("{TEST} KIP-1251 --count 3 {WRONG}");
    assert_contains(&sandbox.run(&line, 1), "KIP-1251 is undecided");
    let report = sandbox.run(&format!("{line} --expect list.yaml --update-expect"), 2);
    assert_contains(&report, "The run did not decide KIP-1251.");
}
