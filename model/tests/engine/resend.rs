//! Requests that reach the controller twice, in the replication and controller models.

use crate::program::Folder;
use crate::questions::expect;

const REPLICATION: &str = "replication/fixed/resent-proposal:fences=1:epochs=0:fenced=B:rule.watermark_check=at-once";
const CONTROLLER: &str = "controller/fixed/resent-proposal:stops=0";

#[test]
fn both_models_lose_a_record_only_with_a_resend_and_without_the_rule() {
    let folder = Folder::new();
    for name in [REPLICATION, CONTROLLER] {
        expect(&folder, &format!("check {name} --report r.json"), 1, &[]);
        let report = folder.report();
        let verdicts = report["verdicts"].as_array().expect("a list");
        assert!(verdicts.iter().any(|verdict| verdict["finding"] == "resent-proposal"), "{report}");
        expect(&folder, &format!("check {name} --set resends=0"), 0, &[]);
        expect(&folder, &format!("check {name} --rule rejection_raises_epoch=true"), 0, &[]);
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
