//! Tests of `protocols::fencing`.

use std::collections::BTreeSet;

use fencepost_conformance::target::Unseen;
use fencepost_conformance::testing::protocols::Replayable as _;
use fencepost_fixtures::fencing::{Fencing, Outcome};

fn outcome(assigned: &str) -> Outcome {
    let text = format!(
        r#"{{"member":{{"epoch":5,"previous_epoch":4,"state":"stable","assigned":{assigned},"pending_revocation":{{}}}}}}"#
    );
    serde_json::from_str(&text).expect("an outcome")
}

#[test]
fn partitions_are_still_compared_when_assignment_epochs_are_unseen() {
    let hidden = BTreeSet::from([Unseen::AssignmentEpochs]);
    let equal = |left: &Outcome, right: &Outcome, unseen: &BTreeSet<Unseen>| {
        Fencing::visible_outcome(left, unseen) == Fencing::visible_outcome(right, unseen)
    };
    let (with, without, other) = (outcome(r#"{"t-0":3}"#), outcome(r#"{"t-0":0}"#), outcome(r#"{"t-1":0}"#));
    assert!(equal(&with, &without, &hidden));
    assert!(!equal(&with, &other, &hidden));
    assert!(!equal(&with, &without, &BTreeSet::new()), "visible assignment epochs must be compared");
}
