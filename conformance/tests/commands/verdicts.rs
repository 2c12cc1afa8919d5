//! A target passes a trace only if it shows the behaviour that the trace tests.

use fencepost_conformance::implementation::{
    CompactionOnly, ConsumerOnly, FencingOnly, Implementation, ReplicationOnly, replay_document,
};
use fencepost_conformance::replayer::Verdict;
use fencepost_conformance::target::{
    Answered, Fault, FaultKind, Hello, Input, Kind, Prepared, Ready, Reply, Reset, Settings, Target, Unseen,
};
use fencepost_conformance::testing::Reference;
use fencepost_fixtures::trace::Vocabulary;
use fencepost_fixtures::{Document, corpus, reader};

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

fn hello(kinds: &[Kind]) -> Hello {
    Hello { kinds: kinds.iter().copied().collect(), ..Reference::default().hello().expect("the reference starts") }
}

fn built_in(id: &str) -> Document {
    corpus::find(id).expect("a built-in trace")
}

/// A target that does nothing, and gives this response to `reset`.
#[derive(Default)]
struct Useless(Prepared);

impl<V: Vocabulary<State: Default>> Target<V> for Useless {
    fn hello(&mut self) -> Result<Hello, Fault> {
        Ok(hello(&[Kind::Wire]))
    }

    fn reset(&mut self, _: &Reset<'_, V>) -> Result<Ready, Fault> {
        Ok(Ready::Ok(self.0.clone()))
    }

    fn step(&mut self, input: &Input<'_, V>) -> Result<Reply<V>, Fault> {
        Ok(Reply { state: input.observe.then(Default::default), ..Reply::new(Answered::Nothing) })
    }
}

#[test]
fn a_target_that_does_nothing_passes_no_trace() {
    let unseen =
        [Unseen::Group, Unseen::Offsets, Unseen::Staged, Unseen::Segments, Unseen::Producers, Unseen::FirstDirty];
    let hellos = [&[Kind::Wire][..], &[Kind::State], &[Kind::Wire, Kind::State]]
        .map(|kinds| Hello { unseen: unseen.into(), ..hello(kinds) });
    let places = ["A", "B", "consumer"].map(|name| name.parse().expect("a name"));
    for fixture in corpus::all() {
        let target: &mut dyn Implementation = match fixture.document {
            Document::Fencing(_) => &mut FencingOnly(Useless::default()),
            Document::Compaction(_) => &mut CompactionOnly(Useless::default()),
            Document::Replication(_) => &mut ReplicationOnly(Useless::default()),
            Document::Consumer(_) => &mut ConsumerOnly(Useless::default()),
        };
        let has_places = matches!(fixture.document, Document::Replication(_) | Document::Consumer(_));
        for hello in &hellos {
            for only in places.iter().filter(|_| has_places).map(Some).chain([None]) {
                let settings = Settings { only, ..Settings::default() };
                let replay = replay_document(&fixture.document, hello, target, settings);
                assert_ne!(replay.verdict, Verdict::Passed, "{} with {:?} at {only:?}", fixture.id(), hello.kinds);
            }
        }
    }
}

#[test]
fn a_wire_only_target_passes_a_silent_decisive_step_if_the_result_is_on_the_wire() {
    let verdict = |id| {
        replay_document(&built_in(id), &hello(&[Kind::Wire]), &mut Reference::default(), Settings::default()).verdict
    };
    // The next poll shows that the response was dropped.
    assert_eq!(verdict("consumer/s16/late-answer-not-taken"), Verdict::Passed);
    // The trace expects only that the cleaner does nothing.
    assert_eq!(verdict("compaction/regression/kafka-9826-nothing-left-to-clean"), Verdict::Passed);
    // The counterexample with the same inputs returns records at this step, so returning none is evidence.
    assert_eq!(verdict("consumer/clean-elections/kip-320/violates-p5-zombie-twin"), Verdict::Passed);
    // Here the counterexample with the same inputs has no output either, so the lack of output proves nothing.
    assert!(matches!(
        verdict("consumer/answer-after-a-seek/reply-after-seek/violates-p5-calm-twin"),
        Verdict::Inconclusive(_)
    ));
    // Only the state shows the high watermark.
    assert!(matches!(verdict("replication/restart/high-watermark-of-the-checkpoint"), Verdict::Inconclusive(_)));
}

#[test]
fn only_hello_can_say_that_the_cleaner_is_unseen() {
    let trace = built_in("compaction/black-box/latest-value-survives");
    for unseen in [[Unseen::Cleaner].into(), [].into()] {
        let mut target = CompactionOnly(Useless(Prepared { unseen: [Unseen::Cleaner].into(), first_epoch: None }));
        let hello = Hello { unseen, ..hello(&[Kind::Wire]) };
        let verdict = replay_document(&trace, &hello, &mut target, Settings::default()).verdict;
        let Verdict::Broken(breakdown) = verdict else { panic!("{verdict:?}") };
        assert_eq!((breakdown.at, breakdown.fault.kind), (None, FaultKind::Garbage));
    }
}
