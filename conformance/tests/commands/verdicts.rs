//! A target passes a trace only if it shows the behaviour that the trace tests.

use fencepost_conformance::implementation::{Implementation, Reference, replay_document};
use fencepost_conformance::replayer::Verdict;
use fencepost_conformance::target::Settings;
use fencepost_fixtures::reader;

const REFUSAL_AFTER_FOLLOWER_STEP: &str = "
schema: 0
id: compaction/refusal-after-follower-step
title: The leader refuses a request while the follower's log is still empty
protocol: compaction
variant: kafka-4.4
holds_for: [kafka-4.4]
origin: {written: {source: this test}}
rests_on: []
decisive: 1
configure:
  {now_ms: 5000, delete_retention_ms: 100, map_entries: 1, index_interval_bytes: 0, transaction_protocol: 2, replicas: [a, b]}
setup:
- append: {records: [{key: k, value: v}]}
start: {log_end: 1}
steps:
- at: b
  do: {roll: {}}
  state: {log_end: 0}
  refuse:
  - do: {append: {records: [{key: null, value: v}]}}
    error: INVALID_RECORD
";

#[test]
fn the_state_after_refusals_is_read_from_the_replica_of_the_step() {
    let trace = reader::document(REFUSAL_AFTER_FOLLOWER_STEP).expect("a valid trace");
    let mut reference = Reference::default();
    let hello = reference.hello().expect("the reference starts");
    let replay = replay_document(&trace, &hello, &mut reference, Settings::default());
    assert_eq!(replay.verdict, Verdict::Passed);
    assert_eq!((replay.compared.refusals, replay.compared.states), (1, 3));
}
