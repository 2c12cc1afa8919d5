//! Checks the consumer's properties under random schedules (docs/protocols/consumers.md 6), and shows that known bugs
//! violate them.

use fencepost_reference::client::rules::{ResetPolicy, Rules};
use proptest::prelude::*;

use crate::world::{Elections, Op, World};

pub(crate) fn ops() -> impl Strategy<Value = Vec<Op>> {
    let op = prop_oneof![
        2 => any::<u8>().prop_map(Op::Elect),
        3 => any::<u8>().prop_map(Op::Follow),
        4 => any::<u8>().prop_map(Op::Append),
        2 => any::<u8>().prop_map(Op::RaiseHighWatermark),
        2 => any::<u8>().prop_map(Op::Hear),
        4 => Just(Op::HearNow),
        8 => any::<u8>().prop_map(Op::Exchange),
        4 => any::<u8>().prop_map(Op::Serve),
        4 => any::<u8>().prop_map(Op::Answer),
        1 => any::<u8>().prop_map(Op::Lose),
        2 => Just(Op::Poll),
        2 => Just(Op::Elapse),
        1 => Just(Op::Restart),
    ];
    prop::collection::vec(op, 0..120)
}

pub(crate) fn policies() -> impl Strategy<Value = ResetPolicy> {
    prop_oneof![Just(ResetPolicy::None), Just(ResetPolicy::Earliest), Just(ResetPolicy::Latest)]
}

fn run(mut world: World, ops: &[Op]) -> Result<World, String> {
    for op in ops {
        world.step(op)?;
    }
    Ok(world)
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 500, ..ProptestConfig::default() })]

    /// The fixed variant satisfies `truncation-reported` and `no-false-truncation`, even with unclean elections.
    #[test]
    fn truncation_is_reported_exactly_when_consumed_records_are_lost(policy in policies(), ops in ops()) {
        let world = World::new(Rules::STRICT, policy, Elections::Any);
        prop_assert!(run(world, &ops).is_ok_and(|mut world| world.settle() == Ok(true)));
    }

    /// With clean elections, both variants satisfy `consumed-record-kept` and report no truncation.
    #[test]
    fn under_clean_elections_nothing_is_replaced(policy in policies(), ops in ops(), strict in any::<bool>()) {
        let rules = if strict { Rules::STRICT } else { Rules::KIP_320 };
        let world = World::new(rules, policy, Elections::Clean);
        let told = run(world, &ops);
        prop_assert!(told.is_ok(), "{:?}", told.err());
    }
}

/// Broker 0 writes two records in epoch 0, and broker 1 copies one. Broker 1 wins an unclean election and writes a
/// second record. The client then reads both of its records.
fn replaced() -> Vec<Op> {
    vec![
        Op::Append(0),
        Op::Follow(1),
        Op::Append(0),
        Op::Elect(1),
        Op::Append(1),
        Op::Hear(1),
        Op::Serve(0),
        Op::Answer(0),
    ]
}

#[test]
fn kip_320_misses_a_replaced_record_that_the_fixed_variant_reports() {
    let mut ops = replaced();
    // The next fetch to broker 1 is lost. Broker 0 never followed it, and leads again with a log that is long enough.
    ops.extend([Op::Elect(0), Op::Append(0), Op::Hear(2)]);
    ops.extend((0..4).flat_map(|_| [Op::Serve(1), Op::Answer(1), Op::Serve(0), Op::Answer(0)]));
    let found = run(World::new(Rules::KIP_320, ResetPolicy::None, Elections::Any), &ops);
    assert!(found.err().is_some_and(|found| found.starts_with("P5-told")));
    let strict = run(World::new(Rules::STRICT, ResetPolicy::None, Elections::Any), &ops).expect("nothing is broken");
    assert_eq!((strict.told, strict.setup().policy), (1, ResetPolicy::None));
}

/// A commit has the last record's epoch, but not the current leader epoch. After a restart, stale metadata can
/// therefore name an earlier leader that never had the record. That leader reports a truncation, even with clean
/// elections.
#[test]
fn a_restarted_client_with_stale_metadata_reports_a_false_truncation() {
    let ops = [
        Op::Append(0),
        Op::Follow(1),
        // Broker 2 leads with an empty log while nothing is committed. Then broker 1 leads, and commits the record from
        // epoch 0.
        Op::Elect(2),
        Op::Elect(1),
        Op::Follow(0),
        Op::RaiseHighWatermark(0),
        Op::HearNow,
        Op::Exchange(0),
        Op::Restart,
        Op::HearOld(1),
        // Request 0 was sent before the restart, so skip it.
        Op::Exchange(1),
    ];
    for rules in [Rules::KIP_320, Rules::STRICT] {
        let found = run(World::new(rules, ResetPolicy::None, Elections::Clean), &ops);
        assert!(found.err().is_some_and(|found| found.contains("P5-calm")), "{rules:?}");
    }
}

/// Kafka ignores a committed epoch that arrives before the first metadata. The fixed variant waits for a leader with
/// that epoch or a later one.
#[test]
fn only_a_client_that_keeps_an_early_epoch_rejects_metadata_older_than_the_committed_epoch() {
    let ops = [
        Op::Elect(1),
        Op::Append(1),
        Op::Follow(2),
        Op::RaiseHighWatermark(2),
        Op::HearNow,
        Op::Exchange(0),
        Op::Restart,
        // This metadata names broker 0, which still acts as the leader of epoch 0.
        Op::HearOld(0),
        Op::Exchange(1),
    ];
    let kafka = run(World::new(Rules::KIP_320, ResetPolicy::None, Elections::Clean), &ops);
    assert!(kafka.err().is_some_and(|found| found.contains("P5-calm")));
    let rules = Rules { keeps_early_epoch: true, ..Rules::STRICT };
    let kept = run(World::new(rules, ResetPolicy::None, Elections::Clean), &ops).expect("nothing is broken");
    assert_eq!((kept.handed_out, kept.told), (1, 0));
}

#[test]
fn a_client_without_epochs_misses_a_truncation() {
    let mut ops = replaced();
    ops.extend([Op::Elect(0), Op::Append(0), Op::Hear(2)]);
    ops.extend((0..4).flat_map(|_| [Op::Serve(1), Op::Answer(1), Op::Serve(0), Op::Answer(0)]));
    let found = run(World::new(Rules::NO_EPOCH, ResetPolicy::None, Elections::Any), &ops);
    assert!(found.err().is_some_and(|found| found.starts_with("P5-told")));
}

#[test]
fn the_shared_schedule_returns_records_without_a_truncation() {
    let mut world = World::new(Rules::STRICT, ResetPolicy::None, Elections::Any);
    for op in replaced() {
        world.step(&op).expect("nothing is broken");
    }
    assert_eq!((world.handed_out, world.told), (2, 0));
    assert_eq!(world.settle(), Ok(true));
}
