//! Tests of `protocols::replication`.

use std::collections::BTreeSet;

use fencepost_conformance::target::Unseen;
use fencepost_conformance::testing::protocols::Replayable as _;
use fencepost_fixtures::replication::{Replication, State};

fn state(text: &str) -> State {
    serde_json::from_str(text).expect("a state")
}

const WHOLE: &str = r#"{"A":{"role":"leader","leader_epoch":1,"log":[[0,1,"r0"]],"high_watermark":1,"isr":["A","B"],
    "remote":{"B":1},"pending_isr":["A"],"epochs":[[1,0]],"log_end":2,"log_start":0,"partition_epoch":4,"failed":false,
    "future":{"log":[],"high_watermark":0}},"B":null,
    "controller":{"leader":"A","leader_epoch":1,"partition_epoch":5,"isr":["A"],"elr":["B"],"recovering":true}}"#;

#[test]
fn every_field_of_a_state_is_compared() {
    let changes = [
        (r#""leader_epoch":1,"log""#, r#""leader_epoch":2,"log""#),
        (r#"[[0,1,"r0"]]"#, r#"[[1,1,"r0"]]"#),
        (r#"[[0,1,"r0"]]"#, r#"[[0,2,"r0"]]"#),
        (r#"[[0,1,"r0"]]"#, r#"[[0,1,"r1"]]"#),
        (r#""high_watermark":1"#, r#""high_watermark":0"#),
        (r#""isr":["A","B"]"#, r#""isr":["A"]"#),
        (r#""remote":{"B":1}"#, r#""remote":{"B":0}"#),
        (r#""pending_isr":["A"]"#, r#""pending_isr":["B"]"#),
        (r#""epochs":[[1,0]]"#, r#""epochs":[[1,1]]"#),
        (r#""log_end":2"#, r#""log_end":3"#),
        (r#""log_start":0"#, r#""log_start":1"#),
        (r#""partition_epoch":4"#, r#""partition_epoch":3"#),
        (r#""failed":false"#, r#""failed":true"#),
        (r#""future":{"log":[],"high_watermark":0}"#, r#""future":{"log":[],"high_watermark":1}"#),
        (r#""B":null"#, r#""B":{"role":"none","leader_epoch":-1,"log":[],"high_watermark":0}"#),
        (r#""leader":"A""#, r#""leader":null"#),
        (r#""partition_epoch":5"#, r#""partition_epoch":6"#),
        (r#""elr":["B"]"#, r#""elr":[]"#),
        (r#""recovering":true"#, r#""recovering":false"#),
    ];
    super::assert_each_change_differs::<Replication>(WHOLE, &changes);
}

#[test]
fn each_written_field_of_tiered_storage_is_compared() {
    let whole = r#"{"tiered storage":{"A":{"log_start":0,"local_start":1,"log_end":5,"high_watermark":4,
        "last_stable_offset":3,"highest_remote_offset":2,"segments":[1,3],"epochs":[[6,0]],"producers":[[7,8]],
        "open_transactions":[[7,3]],"remote_segments":[[0,2,"copied"]]}}}"#;
    let none = BTreeSet::new();
    let part = state(r#"{"tiered storage":{"A":{"log_end":5}}}"#);
    assert!(Replication::differences(&part, &state(whole), &none).is_empty());
    assert_eq!(Replication::differences(&part, &State::default(), &none).len(), 1);
    for (at, _) in whole.match_indices(|character: char| character.is_ascii_digit()) {
        let other = state(&format!("{}9{}", &whole[..at], &whole[at + 1..]));
        let differences = Replication::differences(&state(whole), &other, &none);
        assert!(differences.len() == 1 && differences[0].expected != differences[0].got, "{}", &whole[..=at]);
    }
}

#[test]
fn omitted_and_unseen_fields_are_not_compared() {
    let expected = r#"{"A":{"role":"leader","leader_epoch":1,"log":[[0,1,"r0"]],"high_watermark":1,"isr":["A","B"],
        "remote":{"B":0},"epochs":[]}}"#;
    let unseen = BTreeSet::from([Unseen::Remote, Unseen::Epochs]);
    assert_eq!(Replication::differences(&state(expected), &state(WHOLE), &BTreeSet::new()).len(), 1);
    assert!(Replication::differences(&state(expected), &state(WHOLE), &unseen).is_empty());
}

#[test]
fn an_undriven_broker_or_controller_is_not_compared() {
    let whole = state(WHOLE);
    assert_eq!(*Replication::state_at(&whole, &|place| place.as_str() == "B"), state(r#"{"B":null}"#));
    let brokers = Replication::state_at(&whole, &|place| Replication::place_needs(place).is_none());
    assert!(brokers.controller.is_none() && brokers.brokers.len() == 2);
}
