//! Tests of `protocols::compaction`.

use std::collections::BTreeSet;

use fencepost_conformance::target::Unseen;
use fencepost_conformance::testing::protocols::Replayable as _;
use fencepost_fixtures::compaction::{Compaction, State};

fn state(text: &str) -> State {
    serde_json::from_str(text).expect("a state")
}

#[test]
fn every_field_of_a_state_is_compared() {
    let whole = r#"{"log":[{"first":0,"last":1,"horizon_ms":7,"producer":"p","transactional":true,
        "marker":"abort","records":[[0,"k",null]]}],"bytes":["00"],"segments":[0],
        "aborted":[{"producer":"p","first":0,"last":1,"last_stable":2}],
        "producers":{"p":{"epoch":1,"last_data":0,"last_sequence":3}},
        "log_start":0,"log_end":2,"last_stable":2,"first_dirty":1,"open_transactions":{"p":4},
        "recovery_point":5,"snapshots":[6],"offset_index":[7],"time_index":[[8,9]]}"#;
    let changes = [
        (r#""first":0,"last":1,"horizon_ms":7"#, r#""first":1,"last":1,"horizon_ms":7"#),
        (r#""last":1,"horizon_ms":7"#, r#""last":2,"horizon_ms":7"#),
        (r#""horizon_ms":7"#, r#""horizon_ms":8"#),
        (r#""horizon_ms":7,"producer":"p""#, r#""horizon_ms":7,"producer":"q""#),
        (r#""transactional":true"#, r#""transactional":false"#),
        (r#""marker":"abort""#, r#""marker":"commit""#),
        (r#""marker":"abort""#, r#""emptied_marker":true"#),
        (r#"[0,"k",null]"#, r#"[0,"k","null"]"#),
        (r#"[0,"k",null]"#, r"[0,null,null]"),
        (r#"[0,"k",null]"#, r#"[1,"k",null]"#),
        (r#""bytes":["00"]"#, r#""bytes":["01"]"#),
        (r#""segments":[0]"#, r#""segments":[0,1]"#),
        (r#""last_stable":2}]"#, r#""last_stable":3}]"#),
        (r#""epoch":1"#, r#""epoch":2"#),
        (r#""last_data":0"#, r#""last_data":1"#),
        (r#""last_sequence":3"#, r#""last_sequence":4"#),
        (r#""log_start":0"#, r#""log_start":1"#),
        (r#""log_end":2"#, r#""log_end":3"#),
        (r#""last_stable":2,"first_dirty""#, r#""last_stable":3,"first_dirty""#),
        (r#""first_dirty":1"#, r#""first_dirty":2"#),
        (r#""p":4"#, r#""p":5"#),
        (r#""recovery_point":5"#, r#""recovery_point":6"#),
        ("[6]", "[]"),
        ("[7]", "[8]"),
        ("[8,9]", "[9,9]"),
    ];
    super::assert_each_change_differs::<Compaction>(whole, &changes);
}

#[test]
fn omitted_and_unseen_fields_are_not_compared() {
    let (expected, got) = (state(r#"{"segments":[0]}"#), state(r#"{"segments":[0,1],"log_end":2}"#));
    assert_eq!(Compaction::differences(&expected, &got, &BTreeSet::new()).len(), 1);
    assert!(Compaction::differences(&expected, &got, &BTreeSet::from([Unseen::Segments])).is_empty());
}
