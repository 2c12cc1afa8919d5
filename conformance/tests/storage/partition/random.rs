//! Random operations on a partition: appends, transactions, rounds that complete, abort or lose their checkpoint, and
//! crashes at any point. After each step, the log is checked against the full history of appended records.
//!
//! Under Kafka's rules, the tests avoid two known bugs: docs/findings/early-stamp.md and
//! docs/findings/stale-abort-entry.md. The offset map is large, because a small one causes both. Under transaction
//! protocol 1, every round writes its checkpoint, because a lost one also causes the second. The fixed variant has no
//! such restrictions.

use fencepost_reference::storage::memory_fs::Loss;
use fencepost_reference::storage::mutant::Mutant;
use fencepost_reference::storage::producer_append::TransactionProtocol;
use fencepost_reference::storage::rules::{Rules, Stamping};
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::{RngAlgorithm, TestRng, TestRunner};

use super::files::Files;
use super::life::{Life, Mode, Op, REOPENED, live, live_on};

fn loss() -> impl Strategy<Value = Loss> {
    prop_oneof![Just(Loss::Nothing), Just(Loss::Everything), any::<u64>().prop_map(|seed| Loss::Some { seed })]
}

fn op() -> impl Strategy<Value = Op> {
    let map = 1_usize..5;
    prop_oneof![
        6 => (0_u8..3, any::<bool>()).prop_map(|(key, tombstone)| Op::Put { key, tombstone }),
        6 => (0_u8..2, 0_u8..3, any::<bool>())
            .prop_map(|(producer, key, tombstone)| Op::PutInTransaction { producer, key, tombstone }),
        6 => (0_u8..2, any::<bool>()).prop_map(|(producer, commit)| Op::End { producer, commit }),
        5 => Just(Op::Roll),
        3 => (1_i64..80).prop_map(|add| Op::Clock { add }),
        2 => map.clone().prop_map(|map| Op::Clean { map }),
        8 => map.clone().prop_map(|map| Op::RollAndClean { map }),
        2 => map.clone().prop_map(|map| Op::CleanWithoutCheckpoint { map }),
        2 => (map.clone(), 0_u32..6).prop_map(|(map, at)| Op::CleanAborted { map, at }),
        2 => (prop::collection::vec((0_u8..3, any::<bool>()), 1..3), map.clone())
            .prop_map(|(keys, map)| Op::CleanBehind { keys, map }),
        2 => map.clone().prop_map(|map| Op::CleanTwice { map }),
        1 => Just(Op::ConsumerBegins),
        4 => (1_usize..200).prop_map(|bytes| Op::ConsumerReads { bytes }),
        1 => Just(Op::ReplayProducers),
        1 => Just(Op::Expire),
        1 => Just(Op::Checkpoint),
        1 => Just(Op::Close),
        1 => loss().prop_map(|loss| Op::Stop { loss }),
        3 => (0_u64..60, loss()).prop_map(|(after, loss)| Op::PowerOff { after, loss }),
    ]
}

fn protocol() -> impl Strategy<Value = TransactionProtocol> {
    prop_oneof![Just(TransactionProtocol::One), Just(TransactionProtocol::Two)]
}

/// Checks the result of a random case under Kafka's rules. A case that hits the known bug [`REOPENED`] is replaced by
/// another.
fn holds_for_kafka(result: &Result<(), String>) -> Result<(), TestCaseError> {
    prop_assume!(!result.as_ref().is_err_and(|error| error.ends_with(REOPENED)));
    prop_assert_eq!(result, &Ok(()));
    Ok(())
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 32, max_shrink_iters: 20_000, ..ProptestConfig::default() })]

    #[test]
        fn kafkas_rules_hold_with_an_ample_map_under_protocol_2(ops in prop::collection::vec(op(), 1..60)) {
        let mode = Mode { rules: Rules::kafka_4_4(), protocol: TransactionProtocol::Two, ample_map: true };
        holds_for_kafka(&live(mode, &ops))?;
    }

    /// Cleaning rounds must complete here. Under transaction protocol 1, a round that swaps segments but loses its
    /// checkpoint causes the stale abort entry bug (docs/findings/stale-abort-entry.md).
    #[test]
        fn kafkas_rules_hold_with_an_ample_map_if_every_round_completes(
        ops in prop::collection::vec(op().prop_filter("ends early", |op| !op.may_end_a_round_early()), 1..60),
        protocol in protocol(),
    ) {
        let mode = Mode { rules: Rules::kafka_4_4(), protocol, ample_map: true };
        holds_for_kafka(&live(mode, &ops))?;
    }

    #[test]
    fn the_fixed_variant_holds_with_a_small_map(ops in prop::collection::vec(op(), 1..60), protocol in protocol()) {
        let mode = Mode { rules: Rules::repaired(), protocol, ample_map: false };
        prop_assert_eq!(live(mode, &ops), Ok(()));
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 4, max_shrink_iters: 2_000, ..ProptestConfig::default() })]

    #[test]
        fn the_fixed_variant_holds_on_real_files(ops in prop::collection::vec(op(), 1..60), protocol in protocol()) {
        let mode = Mode { rules: Rules::repaired(), protocol, ample_map: false };
        prop_assert_eq!(live_on(mode, Files::of_this_machine(), &ops), Ok(()));
    }

    #[test]
    fn kafkas_rules_hold_on_real_files(ops in prop::collection::vec(op(), 1..60)) {
        let mode = Mode { rules: Rules::kafka_4_4(), protocol: TransactionProtocol::Two, ample_map: true };
        holds_for_kafka(&live_on(mode, Files::of_this_machine(), &ops))?;
    }
}

/// Runs up to `cases` random sequences of operations, and returns the first property violation.
fn first_breach(rules: Rules, ample_map: bool, cases: u32) -> Option<String> {
    let config = ProptestConfig { cases, max_shrink_iters: 0, failure_persistence: None, ..ProptestConfig::default() };
    let mut runner = TestRunner::new_with_rng(config, TestRng::deterministic_rng(RngAlgorithm::ChaCha));
    let breach = std::cell::RefCell::new(None);
    let lives = (prop::collection::vec(op(), 1..80), protocol());
    let _ = runner.run(&lives, |(ops, protocol)| {
        live(Mode { rules, protocol, ample_map }, &ops).map_err(|e| {
            breach.replace(Some(e.clone()));
            TestCaseError::fail(e)
        })
    });
    breach.into_inner()
}

/// The random tests are useful only if they can find the known bugs.
#[test]
fn random_operations_with_a_small_map_find_n1_and_n2() {
    let n1 = first_breach(Rules::kafka_4_4(), false, 2000).expect("N1 is found");
    assert!(n1.contains("S6"), "{n1}");
    let mut without_n1 = Rules::kafka_4_4();
    without_n1.stamping = Stamping::OnlyIfMapped;
    let n2 = first_breach(without_n1, false, 20_000).expect("N2 is found");
    assert!(n2.contains("S13") || n2.contains("S1, S2"), "{n2}");
}

/// True if any of 400 random sequences of operations violates `property`. A sequence continues after violating another
/// property.
fn breaks(rules: Rules, ample_map: bool, property: &str) -> bool {
    let mut runner =
        TestRunner::new_with_rng(ProptestConfig::default(), TestRng::deterministic_rng(RngAlgorithm::ChaCha));
    let lives = (prop::collection::vec(op(), 1..80), protocol());
    let tells = |told: Result<(), String>| told.is_err_and(|told| told.contains(property));
    (0..400).any(|_| {
        let (ops, protocol) = lives.new_tree(&mut runner).expect("a life").current();
        let mut life = Life::new(Mode { rules, protocol, ample_map });
        ops.iter().any(|op| tells(life.run(op))) || tells(life.end())
    })
}

#[test]
fn some_mutant_or_known_bug_violates_each_of_these_properties() {
    let planted = |mutant| Rules::repaired().with(mutant);
    let files = Rules::kafka_3_0();
    for (rules, ample_map, property) in [
        (planted(Mutant::CleansAboveHighWatermark), false, "S12:"),
        (Rules::kafka_4_4(), false, "S14:"),
        (planted(Mutant::LastDataOfProducerDropped), false, "S16:"),
        // Plant this mutant in Kafka's rules. The fixed variant sets delete horizons only in the clean part of the log,
        // which is empty after a lost checkpoint, so it would hide the mutant.
        (Rules::kafka_4_4().with(Mutant::HorizonRenewed), true, "S18:"),
        (files, true, "L1, L2, L4:"),
        (planted(Mutant::AbortedRecordsKept), false, "L3:"),
        (planted(Mutant::GapHoldsFirstDirtyBack), false, "L5:"),
    ] {
        assert!(breaks(rules, ample_map, property), "{property} {rules:?}");
    }
}

/// A consumer reads a value, and one cleaning round then removes both the value and its tombstone
/// (docs/findings/early-stamp.md).
#[test]
fn a_lagging_consumer_misses_a_deletion_only_under_kafkas_rules() {
    let put = |key, tombstone| Op::Put { key, tombstone };
    let life = [
        put(0, false),
        put(0, true),
        put(1, false),
        Op::RollAndClean { map: 1 },
        Op::Clock { add: 100 },
        Op::ConsumerBegins,
        Op::ConsumerReads { bytes: 1 },
        Op::RollAndClean { map: 3 },
        Op::ConsumerReads { bytes: 1000 },
    ];
    let protocol = TransactionProtocol::Two;
    for (rules, missed) in [(Rules::kafka_4_4(), true), (Rules::repaired(), false)] {
        let mut lived = Life::new(Mode { rules, protocol, ample_map: false });
        let told: Vec<_> = life.iter().filter_map(|op| lived.run(op).err()).collect();
        assert_eq!(told.iter().any(|told| told.contains("S3:")), missed, "{told:?}");
    }
}

/// Recovery starts from the producer snapshot at offset 4, in which a transaction is open. The cleaner has already
/// emptied that transaction's marker at offset 6.
#[test]
fn recovery_from_an_old_recovery_point_reopens_a_cleaned_transaction_only_in_kafka() {
    let abort = |producer| Op::End { producer, commit: false };
    let life = [
        abort(0),
        Op::Put { key: 0, tombstone: false },
        Op::PutInTransaction { producer: 1, key: 0, tombstone: false },
        Op::CleanBehind { keys: vec![(0, false)], map: 1 },
        abort(0),
        abort(0),
        Op::Checkpoint,
        abort(1),
        Op::CleanBehind { keys: vec![(1, false)], map: 1 },
        Op::Clean { map: 1 },
        Op::Clock { add: 100 },
        abort(0),
        Op::RollAndClean { map: 1 },
    ];
    let under = |rules| live(Mode { rules, protocol: TransactionProtocol::Two, ample_map: true }, &life);
    assert_eq!(under(Rules::kafka_4_4()), Err(format!("at the end: {REOPENED}")));
    assert_eq!(under(Rules::repaired()), Ok(()));
}

#[test]
fn an_idle_round_may_remove_the_emptied_marker_of_a_forgotten_epoch() {
    let life = [
        Op::End { producer: 0, commit: false },
        Op::RollAndClean { map: 1 },
        Op::Clock { add: 99 },
        Op::Put { key: 0, tombstone: false },
        Op::CleanTwice { map: 1 },
        Op::Stop { loss: Loss::Nothing },
        Op::CleanTwice { map: 1 },
    ];
    let mode = Mode { rules: Rules::kafka_4_4(), protocol: TransactionProtocol::Two, ample_map: true };
    assert_eq!(live(mode, &life), Ok(()));
}

/// When the last record is an expired tombstone, removing its batch loses the log end offset (KAFKA-17076).
#[test]
fn the_log_end_offset_is_lost_if_the_last_batch_leaves_no_header() {
    let life = [
        Op::Put { key: 0, tombstone: true },
        Op::RollAndClean { map: 1 },
        Op::Clock { add: 100 },
        // Nothing is dirty, so only a lost checkpoint triggers another round.
        Op::CleanTwice { map: 1 },
    ];
    let mutant = Rules::kafka_4_4().with(Mutant::LastBatchNotKept);
    for (rules, lost) in [(mutant, true), (Rules::kafka_4_4(), false)] {
        let mut lived = Life::new(Mode { rules, protocol: TransactionProtocol::Two, ample_map: true });
        let told: Vec<_> = life.iter().filter_map(|op| lived.run(op).err()).collect();
        assert_eq!(told.iter().any(|told| told.contains("S17:")), lost, "{told:?}");
    }
}
