//! Combinations of bounds that no named configuration has.

use fencepost_compaction::Compaction;
use fencepost_compaction::Setting;
use fencepost_compaction::bounds::{Bounds, Isolation};
use fencepost_compaction::harness::configurations::{FIXED, rules};
use fencepost_compaction::labels::Labels;
use fencepost_compaction::message::{Msg, Timer};
use fencepost_compaction::mutant::Mutant;
use fencepost_compaction::recovery::Moment;
use fencepost_engine::parts::bugs::Bugs;
use fencepost_engine::protocol::Protocol as _;
use fencepost_engine::world::{Action, ActionOf, World, WorldState};
use fencepost_fixtures::trace::{Body, Trace};
use fencepost_fixtures::{Document, corpus};
use fencepost_model::traces;
use fencepost_registry::traces::Exported as _;
use stateright::Model as _;

const VALUE: Timer = Timer::Write { producer: 0, key: 0, tombstone: false };
const TOMBSTONE: Timer = Timer::Write { producer: 0, key: 0, tombstone: true };
const OTHER_KEY: Timer = Timer::Write { producer: 0, key: 1, tombstone: false };
const IN_TRANSACTION: Timer = Timer::Write { producer: 1, key: 0, tombstone: false };
const ABORT: Timer = Timer::End { producer: 1, commit: false };
const COMMIT: Timer = Timer::End { producer: 1, commit: true };
const CLEAN: Timer = Timer::Clean { entries: 3 };

/// An execution of the compaction model with the fixed variant's rules.
struct Run {
    world: World<Compaction>,
    walk: Vec<(WorldState<Compaction>, Option<ActionOf<Compaction>>)>,
}

impl Run {
    fn new(bounds: Bounds, timers: &[Timer]) -> Self {
        Self::of(crate::models::compaction(FIXED, bounds), timers)
    }

    fn of(model: Compaction, timers: &[Timer]) -> Self {
        let world = World::new(model);
        let mut run = Self { walk: vec![(world.init_states().remove(0), None)], world };
        for &timer in timers {
            assert!(run.offers(timer), "{timer:?} is not enabled");
            let next = run.world.next_state(run.state(), Action::Timeout(0, timer)).unwrap();
            run.walk.last_mut().unwrap().1 = Some(Action::Timeout(0, timer));
            run.walk.push((next, None));
        }
        run
    }

    fn state(&self) -> &WorldState<Compaction> {
        &self.walk.last().unwrap().0
    }

    fn offers(&self, timer: Timer) -> bool {
        let mut actions = Vec::new();
        self.world.actions(self.state(), &mut actions);
        actions.contains(&Action::Timeout(0, timer))
    }

    fn exercises(&self, id: &str) -> bool {
        let claim = self.world.protocol.properties().iter().find(|claim| claim.id == id).unwrap();
        self.walk.iter().any(|(state, _)| (claim.applies)(&self.world, state))
    }

    fn violated(&self, protocol: Compaction) -> Vec<&'static str> {
        let world = World::new(protocol);
        let claims = world.protocol.properties().iter();
        claims.filter(|claim| !(claim.holds)(&world, self.state())).map(|claim| claim.id).collect()
    }

    fn trace(&self) -> traces::compaction::Behaved {
        let any = fencepost_fixtures::corpus::find("compaction/checkpoint-above-a-lost-end").unwrap();
        match traces::compaction::Traces::trace(any.header().clone(), None, &self.world, &self.walk).unwrap() {
            Document::Compaction(Trace { body: Body::Behaviour(behaviour), .. }) => behaviour,
            other => panic!("not a compaction behaviour: {other:?}"),
        }
    }
}

#[test]
fn a_truncated_marker_is_written_again_with_the_same_result() {
    for (marker, opposite) in [(ABORT, COMMIT), (COMMIT, ABORT)] {
        let bounds = Bounds { truncations: 1, ..Bounds::TRANSACTION };
        let run = Run::new(bounds, &[IN_TRANSACTION, marker, Timer::Truncate { to: 1 }]);
        assert_eq!([marker, opposite, IN_TRANSACTION].map(|timer| run.offers(timer)), [true, false, false]);
    }
}

#[test]
fn a_consumer_reads_the_second_record_of_a_cleaned_batch_at_its_own_offset() {
    let pair = Timer::WritePair { first: false, second: false };
    let run = Run::new(Bounds { keys: 2, pairs: true, ..Bounds::BASE }, &[pair, VALUE, Timer::Roll, CLEAN]);
    let read = run.state().actors.broker.read(
        &run.world.protocol.setting,
        Isolation::ReadCommitted,
        0,
        &mut Labels::default(),
    );
    let Msg::Fetched { batch: Some(batch), .. } = read else { panic!("nothing was read") };
    assert_eq!(batch.keyed().map(|(offset, record)| (offset, record.key)).collect::<Vec<_>>(), [(1, 1)]);
}

#[test]
fn a_leader_deletes_no_record_that_its_follower_lacks() {
    for (replicas, deletes) in [(1, true), (2, false)] {
        let run = Run::new(Bounds { replicas, deletes: true, ..Bounds::BASE }, &[VALUE, Timer::Roll]);
        assert_eq!(run.offers(Timer::DeleteOldest), deletes);
    }
}

#[test]
fn a_retention_beyond_the_clock_is_not_exercised() {
    let round = [OTHER_KEY, Timer::Roll, CLEAN];
    let timers = [&[TOMBSTONE, Timer::Roll, CLEAN][..], &round, &[Timer::Tick], &round].concat();
    for (retention, exercised) in [(1, true), (60, false)] {
        let run = Run::new(Bounds { keys: 2, rolls: 3, retention, ..Bounds::BASE }, &timers);
        assert_eq!(run.exercises("S7"), exercised);
    }
}

#[test]
fn a_reopened_transaction_below_the_checkpoint_leaves_a_condition() {
    let timers = [IN_TRANSACTION, Timer::Roll, COMMIT, Timer::Roll, CLEAN, Timer::Truncate { to: 1 }];
    let run = Run::new(Bounds { truncations: 1, ..Bounds::TRANSACTION }, &timers);
    assert_eq!(run.violated(run.world.protocol.clone()), [""; 0]);
    assert_eq!(run.violated(run.world.protocol.without_conditions()), ["S12"]);
}

#[test]
fn a_trace_has_the_dirty_ratio() {
    let trace = Run::new(Bounds { dirty_percent: 50, ..Bounds::BASE }, &[VALUE, Timer::Roll, CLEAN]).trace();
    assert_eq!(trace.configure.min_cleanable_dirty_percent, Some(50));
    assert_eq!(trace.steps.last().unwrap().answer.as_ref().unwrap().cleaned_to, Some(1));
}

#[test]
fn a_trace_restores_the_delete_policy_that_delete_records_needs() {
    use fencepost_fixtures::compaction::{CleanupPolicy, Operation};
    let bounds = Bounds { deletes_records: true, unkeyed: true, ..Bounds::BASE };
    let trace = Run::new(bounds, &[Timer::WriteUnkeyed]).trace();
    let Operation::Alter(alter) = &trace.steps.last().unwrap().operation else { panic!("the policy is not restored") };
    assert_eq!(alter.cleanup_policy, Some(vec![CleanupPolicy::Compact, CleanupPolicy::Delete]));
}

#[test]
fn the_model_passes_the_traces_of_truncations_restarts_and_deleted_records() {
    for name in [
        "aborted-data-below-the-log-start",
        "checkpoint-list-forgets-truncated-rounds",
        "cleared-horizon-adds-no-byte",
        "follower-uses-the-changed-policy",
        "loss-below-the-log-start",
        "minimum-lag-after-a-truncation",
        "open-transaction-below-the-log-start",
        "passed-horizon-spares-the-active-segment",
        "read-at-the-last-stable-offset-inside-a-batch",
        "record-header-waits-for-the-whole-batch",
        "restart-closes-a-gap-at-the-log-end",
        "restart-expires-producers",
        "snapshot-at-the-log-start-is-not-loaded",
        "truncation-inside-a-batch",
    ] {
        let id = format!("compaction/regression/{name}");
        let Document::Compaction(Trace { header, body: Body::Behaviour(behaviour) }) = corpus::find(&id).unwrap()
        else {
            panic!("{name} is not a compaction behaviour");
        };
        assert_eq!(
            traces::compaction::meets(&behaviour, rules(header.design.base.name()).unwrap(), Bugs::default()),
            Ok(true),
            "{name}"
        );
    }
}

#[test]
fn a_failed_round_stops_cleaning_and_retention_until_a_restart() {
    let bounds = Bounds { map_least: 1, map_most: 1, deletes: true, crashes: true, ..Bounds::BASE };
    let setting = Setting { rules: rules(FIXED).unwrap(), bugs: Bugs::of(&[Mutant::SegmentMustFit]), bounds };
    let (clean, restart) = (Timer::Clean { entries: 1 }, Timer::Crash { moment: Moment::Between, replays: false });
    let timers = [VALUE, TOMBSTONE, Timer::Roll, clean, restart];
    for (steps, offered) in [(3, true), (4, false), (5, true)] {
        let run = Run::of(Compaction::new(setting), &timers[..steps]);
        assert_eq!([run.offers(clean), run.offers(Timer::DeleteOldest)], [offered; 2], "after {steps} steps");
    }
}
