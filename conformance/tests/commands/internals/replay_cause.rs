//! Tests of `replay::cause`.

use fencepost_conformance::target::Unseen;
use fencepost_conformance::testing::replay::{Cause, Mismatch, changes};
use fencepost_fixtures::fencing::Fencing;
use serde_json::{Value, json};

fn of(operation: &str, expected: Result<Value, &str>, got: Value) -> Cause {
    let mismatch = Mismatch::of_results::<Fencing, _>(expected.map_err(str::to_owned), Ok(got));
    Cause::new::<Fencing>(&json!({ operation: {} }), mismatch).kind()
}

#[test]
fn a_cause_ignores_names_and_numbers_but_not_operations_or_errors() {
    let stale = of("commit", Err("STALE"), json!({ "committed": ["t-0"] }));
    assert_eq!(stale, of("commit", Err("STALE"), json!({ "committed": ["t-1", "u-1"] })));
    assert_ne!(stale, of("commit", Err("FENCED"), json!({ "committed": ["t-0"] })));
    assert_ne!(stale, of("txn_commit", Err("STALE"), json!({ "committed": ["t-0"] })));
}

#[test]
fn equal_mismatches_have_the_same_wrong_value_whatever_the_first_epoch() {
    let of = |expected, got| changes::<Fencing>(&json!({ "epoch": expected }), &json!({ "epoch": got }));
    assert_eq!(of(2, 3), of(3, 4));
    assert_ne!(of(2, 3), of(2, 4));
}

#[test]
fn an_accepted_commit_is_worse_than_another_error_code() {
    let other_error = Mismatch::Error { expected: Some("STALE".to_owned()), got: Some("FENCED".to_owned()) };
    let other_error = Cause::new::<Fencing>(&json!({ "commit": {} }), other_error).severity();
    let accepted = |operation| of(operation, Err("STALE"), json!({})).severity();
    assert_eq!(accepted("commit"), accepted("txn_commit"));
    assert!(accepted("commit") < accepted("heartbeat") && accepted("heartbeat") < other_error);
}

#[test]
fn a_cause_depends_only_on_the_fields_that_differ() {
    let answer = |epoch: i32, assigned: Option<&str>| json!({ "epoch": epoch, "assigned": assigned.map(|one| [one]) });
    let epoch = of("heartbeat", Ok(answer(2, Some("t-0"))), answer(1, Some("t-0")));
    assert_eq!(epoch, of("heartbeat", Ok(answer(5, None)), answer(4, None)));
    assert_ne!(epoch, of("heartbeat", Ok(answer(2, Some("t-0"))), answer(2, Some("t-1"))));
}

#[test]
fn the_cause_of_a_wrong_state_ignores_names_and_what_is_not_compared() {
    let member = |epoch, since| json!({ "epoch": epoch, "state": "stable", "assigned": { "t-0": since }, "pending_revocation": {} });
    let of = |expected: Value, got: Value| {
        let [expected, got] = [expected, got].map(|state| serde_json::from_value(state).expect("a state"));
        let mismatch = Mismatch::of_states::<Fencing>(&expected, &got, &[Unseen::AssignmentEpochs].into());
        Cause::from(mismatch).kind()
    };
    let epoch = of(json!({ "a": member(2, 2) }), json!({ "a": member(1, 2) }));
    assert_eq!(epoch, of(json!({ "b": member(4, 3) }), json!({ "a": null, "b": member(3, 0), "offsets": {} })));
    assert_ne!(epoch, of(json!({ "a": member(2, 2) }), json!({ "a": null })));
}
