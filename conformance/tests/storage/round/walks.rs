//! Random walks over an in-memory log. After each round, the log is checked against the full history of appended
//! records (docs/protocols/compaction.md 7.1).
//!
//! With the fixes for docs/findings/early-stamp.md and docs/findings/stale-abort-entry.md, all properties hold. Under
//! the rules of Kafka 4.4.0, they hold if the offset map fits all keys. With a small map and no transactions, only
//! `no-early-horizon` fails, because a tombstone gets its delete horizon before it is in the offset map.

use std::collections::BTreeSet;

use fencepost_reference::storage::mutant::Mutant;
use fencepost_reference::storage::rules::{LastOfRound, Rules, Stamping};
use proptest::prelude::*;

use super::history::{Setting, Step, Walk, steps};

fn walk(setting: Setting, steps: &[Step]) -> Result<(), String> {
    let mut walk = Walk::new(setting);
    for step in steps {
        walk.step(step)?;
    }
    walk.end_of_walk()
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 500, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn all_properties_hold_for_the_fixed_variant(steps in steps(), map in 1..4_usize, raises_epoch in any::<bool>()) {
        let setting = Setting { rules: Rules::repaired(), map, raises_epoch, transactions: true };
        prop_assert_eq!(walk(setting, &steps), Ok(()));
    }

    #[test]
    fn all_properties_hold_for_kafka_if_the_map_fits_all_keys(steps in steps(), raises_epoch in any::<bool>()) {
        let setting = Setting { rules: Rules::kafka_4_4(), map: 100, raises_epoch, transactions: true };
        prop_assert_eq!(walk(setting, &steps), Ok(()));
    }

    #[test]
    fn without_transactions_kafka_violates_only_the_stamping_property(steps in steps(), map in 1..4_usize) {
        let setting = Setting { rules: Rules::kafka_4_4(), map, raises_epoch: false, transactions: false };
        let broken = walk(setting, &steps).err();
        prop_assert!(broken.as_ref().is_none_or(|broken| broken.starts_with("S6")), "{broken:?}");
    }
}

/// Returns the properties violated in `walks` random walks with a one-key offset map. It runs Kafka's rules with and
/// without the fix for early delete horizons (docs/findings/early-stamp.md).
fn broken(walks: u32, transactions: bool) -> BTreeSet<String> {
    use proptest::strategy::ValueTree;
    use proptest::test_runner::TestRunner;
    let mut runner = TestRunner::deterministic();
    let mut broken = BTreeSet::new();
    let rules = Rules { stamping: Rules::repaired().stamping, ..Rules::kafka_4_4() };
    for index in 0..walks {
        let steps = steps().new_tree(&mut runner).unwrap().current();
        for rules in [Rules::kafka_4_4(), rules] {
            let setting = Setting { rules, map: 1, raises_epoch: index % 2 == 0, transactions };
            if let Err(error) = walk(setting, &steps) {
                broken.extend(error.split(':').next().map(str::to_owned));
            }
        }
    }
    broken
}

#[test]
#[ignore = "runs in the release pass"]
fn the_walks_find_n1_and_with_transactions_n2() {
    assert!(broken(300, false).contains("S6"));
    let with_transactions = broken(1500, true);
    assert!(with_transactions.contains("S6") && with_transactions.contains("S13"), "{with_transactions:?}");
}

/// Each mutant must violate the listed property first in some walk. A check that can never fail would prove nothing.
#[test]
fn some_mutant_violates_each_of_these_properties() {
    use proptest::strategy::ValueTree;
    use proptest::test_runner::TestRunner;
    for (mutant, property) in [
        (Mutant::AbortedRecordsMapped, "S1"),
        (Mutant::HorizonLostInRebuild, "S5"),
        (Mutant::AbortedDataStamped, "S6"),
        (Mutant::MarkerNotStamped, "S7"),
        (Mutant::UnstampedTombstoneDropped, "S7"),
        (Mutant::TrackerPerGroup, "S8"),
        (Mutant::EmptyBatchesAreNoData, "S8"),
        (Mutant::AbortedEntryDropped, "S8"),
        (Mutant::AbortedListEndsAtMapped, "S9"),
        (Mutant::ChunkFilteredTwice, "S11"),
        (Mutant::TombstonesNotMapped, "S13"),
        (Mutant::FullMapCoversItsBatch, "S13"),
        (Mutant::LastDataOfProducerDropped, "S16"),
        (Mutant::AbortedRecordsKept, "L3"),
        (Mutant::ControlRecordsKeyed, "L1, L2, L4"),
        (Mutant::EmptyHeadersNotCounted, "the round fails"),
    ] {
        let mut runner = TestRunner::deterministic();
        let seen = (0..400).any(|index| {
            let steps = steps().new_tree(&mut runner).unwrap().current();
            let rules = Rules::repaired().with(mutant);
            let setting = Setting { rules, map: 2, raises_epoch: index % 2 == 0, transactions: true };
            walk(setting, &steps).is_err_and(|broken| broken.split(':').next() == Some(property))
        });
        assert!(seen, "{mutant} does not break {property}");
    }
    // Without an empty batch at its end, the log loses its end offset (KAFKA-17076). Set the delete horizon as soon as
    // the tombstone is in the offset map, because the fixed variant would need one more cleaning round.
    let stamping = Stamping::OnlyIfMapped;
    let forgets = Rules { last_of_round: LastOfRound::Off, stamping, ..Rules::repaired() };
    let setting = Setting { rules: forgets, map: 100, raises_epoch: false, transactions: false };
    let steps = [Step::Append(vec![(0, false)]), Step::Roll, Step::Clean, Step::Tick(100)];
    let mut log = Walk::new(setting);
    steps.iter().try_for_each(|step| log.step(step)).expect("a tombstone is kept once");
    log.log.first_dirty.0 = 0;
    assert!(log.clean(None).is_err_and(|broken| broken.starts_with("S17")));
}
