//! Tests of `protocols::consumer`.

use fencepost_conformance::testing::protocols::Replayable as _;
use fencepost_fixtures::consumer::{CONSUMER, Consumer, State};

fn state(text: &str) -> State {
    serde_json::from_str(text).expect("a state")
}

const WHOLE: &str = r#"{"consumer":{"fetch_state":"fetching","offset":5,"offset_epoch":3,"leader":"A","leader_epoch":4,
    "history":[[3,0]]},"A":{"role":"leader","leader_epoch":4,"log":[[0,3,"r0"],[1,4,"r1","p"]],"high_watermark":1,
    "epochs":[[3,0]],"topic_id":2}}"#;

#[test]
fn every_field_of_a_state_is_compared() {
    let changes = [
        (r#""fetch_state":"fetching""#, r#""fetch_state":"await_validation""#),
        (r#""offset":5"#, r#""offset":4"#),
        (r#""offset_epoch":3,"#, ""),
        (r#""leader":"A""#, r#""leader":"B""#),
        (
            r#""leader_epoch":4,
    "history""#,
            r#""leader_epoch":3,"history""#,
        ),
        (r#""history":[[3,0]]"#, r#""history":[]"#),
        (r#""role":"leader""#, r#""role":"follower""#),
        (r#""leader_epoch":4,"log""#, r#""leader_epoch":3,"log""#),
        (r#"[1,4,"r1","p"]"#, r#"[1,4,"r1"]"#),
        (r#"[0,3,"r0"]"#, r#"[0,2,"r0"]"#),
        (r#""high_watermark":1"#, r#""high_watermark":2"#),
        (r#""epochs":[[3,0]]"#, r#""epochs":[[4,0]]"#),
        (r#""topic_id":2"#, r#""topic_id":1"#),
    ];
    super::assert_each_change_differs::<Consumer>(WHOLE, &changes);
}

#[test]
fn an_undriven_broker_or_consumer_is_not_compared() {
    let alone = Consumer::state_at(&state(WHOLE), &|place| place.as_str() == CONSUMER).into_owned();
    assert!(alone.brokers.is_empty() && alone.consumer.is_some());
    let broker = Consumer::state_at(&state(WHOLE), &|place| place.as_str() == "A").into_owned();
    assert!(broker.consumer.is_none() && broker.brokers.len() == 1);
}
