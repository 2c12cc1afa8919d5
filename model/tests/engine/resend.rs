//! Requests that reach the controller twice, in the replication and controller models.

use crate::program::Folder;
use crate::questions::expect;

const REPLICATION: &str = "replication/fixed/resent-proposal:fences=1:epochs=0:fenced=B:rule.watermark_check=at-once";
const CONTROLLER: &str = "controller/fixed/resent-proposal:stops=0";

#[test]
fn both_models_lose_a_record_only_with_a_resend_and_without_the_rule() {
    let folder = Folder::new();
    for name in [REPLICATION, CONTROLLER] {
        expect(&folder, &format!("check {name} --json r.json"), 1, &[]);
        let report = folder.report();
        let verdicts = report["verdicts"].as_array().expect("a list");
        assert!(verdicts.iter().any(|verdict| verdict["finding"] == "resent-proposal"), "{report}");
        // The rules have losses of their own, so a check can fail without a violation.
        for flag in ["--set resends=0", "--rule rejection_raises_epoch=true"] {
            let (_, text) = folder.run(&format!("check {name} {flag}"));
            assert!(text.contains("No violation in all"), "{text}");
        }
    }
}

#[test]
fn a_trace_resends_a_proposal_with_a_fail_step() {
    let trace = expect(&Folder::new(), "show resent-proposal --format yaml", 0, &["fail: a1", "INELIGIBLE_REPLICA"]);
    let position = |step: &str| trace.find(step).expect("a step");
    assert!(position("deliver: a2") < position("deliver: a1"), "{trace}");
}

#[test]
fn a_late_copy_restarts_a_cancelled_reassignment() {
    let (folder, check) =
        (Folder::new(), "check controller/fixed/resent-reassignment --set replicas=1 --set min_isr=1");
    expect(&folder, check, 1, &["A late copy of a reassignment"]);
    expect(&folder, &format!("{check} --set resends=0"), 0, &[]);
}

/// The steps of the shortest counterexample to `property`, as a trace.
fn saved_steps(question: &str, property: &str) -> String {
    let trace =
        expect(&Folder::new(), &format!("show {question} --violates {property} --format yaml 2>/dev/null"), 0, &[]);
    trace.split_once("\nsteps:").expect("a trace has steps").1.to_owned()
}

#[test]
fn a_key_that_a_path_does_not_use_leaves_its_trace_alone() {
    let question = "replication/proposal-kept+latest-at-once/visible-end";
    let plain = saved_steps(question, "P4d");
    assert!(plain.contains("list_offsets"), "only this step shows the mutant: {plain}");
    for key in ["resends=1", "clean_starts=true", "unnoticed=B"] {
        assert_eq!(saved_steps(&format!("{question}:{key}"), "P4d"), plain, "{key}");
    }
}

#[test]
fn a_saved_resend_repeats_with_an_idle_third_broker() {
    let folder = Folder::new();
    expect(&folder, "show replication/kafka-4.4/resent-proposal --violates P1d --format yaml >resend.yaml", 0, &[]);
    expect(&folder, "show resend.yaml --set brokers=3", 0, &["resends its AlterPartition request"]);
}

/// The matrix has no row with `unnoticed` or `clean_starts`, and none that combines these keys.
#[test]
fn the_rare_keys_keep_their_state_counts() {
    let folder = Folder::new();
    for (keys, unique, generated) in [
        ("writes=1,1:chosen=2:split_fetches=true", 3536, 9079),
        ("writes=1,0:start.isr=A:fences=1:fenced=A,B:resends=2", 19867, 90352),
        ("writes=1,1:chosen=1:crashes=0,1:unnoticed=B", 8428, 25421),
        (
            "writes=1,0:start.isr=A:crashes=1,0:stops=A:resends=1:split_fetches=true:clean_starts=true:settles=true",
            5843,
            21320,
        ),
    ] {
        folder.run(&format!("check replication/kafka-4.4/general:{keys} --engine fencepost --json r.json"));
        let report = folder.report();
        let run = &report["verdicts"][0];
        assert_eq!([&run["unique"], &run["generated"]], [unique, generated], "{keys}");
    }
}
