//! Runs random schedules, with power failures between any two file operations. The safety properties must hold after
//! every step, and the replicas must converge after the last fault. The same schedules must detect some mutants.

use fencepost_reference::replica::mutant::Mutant;
use fencepost_reference::replica::rules::ReplicationRules;
use fencepost_reference::storage::memory_fs::Loss;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::{RngAlgorithm, TestRng, TestRunner};

use crate::cluster::fixed;
use crate::world::{Assumption, Op, Setting, World};

fn loss() -> impl Strategy<Value = Loss> {
    prop_oneof![Just(Loss::Nothing), Just(Loss::Everything), any::<u64>().prop_map(|seed| Loss::Some { seed })]
}

fn op() -> impl Strategy<Value = Op> {
    let n = any::<u8>;
    prop_oneof![
        30 => n().prop_map(Op::Deliver),
        1 => n().prop_map(Op::Lose),
        2 => n().prop_map(Op::GiveUp),
        3 => n().prop_map(Op::Poll),
        8 => (n(), n()).prop_map(|(at, count)| Op::Apply(at, count)),
        8 => (n(), any::<bool>()).prop_map(|(at, all)| Op::Produce(at, all)),
        3 => n().prop_map(Op::Expire),
        2 => n().prop_map(Op::ShrinkIsr),
        1 => n().prop_map(Op::Checkpoint),
        3 => n().prop_map(Op::Elect),
        1 => n().prop_map(Op::Fence),
        2 => n().prop_map(Op::Unfence),
        1 => n().prop_map(Op::Stop),
        1 => n().prop_map(Op::Crash),
        1 => (n(), 0..30_u8).prop_map(|(at, after)| Op::PowerOff(at, after)),
        3 => (n(), loss()).prop_map(|(at, loss)| Op::Start(at, loss)),
    ]
}

fn schedule() -> impl Strategy<Value = (i32, usize, Vec<Op>)> {
    (2..4_i32, 1..3_usize, vec(op(), 1..120))
}

fn run(setting: &Setting<'_>, ops: &[Op]) -> Result<(), String> {
    let mut world = World::new(setting);
    for op in ops {
        world.step(op)?;
    }
    world.heal()
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 100, max_shrink_iters: 4000, ..ProptestConfig::default() })]

    #[test]
    fn replicas_keep_committed_records_and_converge((brokers, min_isr, ops) in schedule()) {
        prop_assert_eq!(run(&Setting::new(brokers, min_isr, fixed()), &ops), Ok(()));
    }

    #[test]
        fn replicas_keep_committed_records_and_converge_under_kip_320((brokers, min_isr, ops) in schedule()) {
        let rules = ReplicationRules::Kip320.rules();
        prop_assert_eq!(run(&Setting::new(brokers, min_isr, rules), &ops), Ok(()));
    }

    #[test]
        fn logs_match_despite_unclean_elections_and_disk_loss((brokers, min_isr, ops) in schedule()) {
        let setting = Setting { assumption: Assumption::Any, ..Setting::new(brokers, min_isr, fixed()) };
        prop_assert_eq!(run(&setting, &ops), Ok(()));
    }
}

/// The leader's last file operation succeeds, it acknowledges the record, and then nobody can read its state.
#[test]
fn a_record_that_is_acknowledged_just_before_a_power_cut_survives() {
    let ops =
        [Op::Apply(0, 0), Op::Elect(215), Op::PowerOff(0, 6), Op::Produce(0, true), Op::Fence(1), Op::Apply(0, 1)];
    assert_eq!(run(&Setting::new(2, 1, fixed()), &ops), Ok(()));
}

#[test]
fn a_fetch_that_is_served_just_before_a_power_cut_is_no_violation() {
    let [write, deliver] = [Op::Produce(0, false), Op::Deliver(0)];
    let start = [Op::Stop(103), Op::Apply(8, 0), Op::PowerOff(62, 10), write, write, write];
    let fetches = [Op::Start(43, Loss::Nothing), write, Op::Poll(0), deliver, deliver, deliver, write, deliver];
    let ops = [&start[..], &fetches, &[Op::Checkpoint(216), deliver]].concat();
    assert_eq!(run(&Setting::new(2, 1, fixed()), &ops), Ok(()));
}

#[test]
fn replicas_keep_committed_records_and_converge_on_a_real_file_system() {
    let mut runner =
        TestRunner::new_with_rng(ProptestConfig::default(), TestRng::deterministic_rng(RngAlgorithm::ChaCha));
    for _ in 0..6 {
        let (brokers, min_isr, ops) = schedule().new_tree(&mut runner).expect("a schedule").current();
        let directory = tempfile::tempdir().expect("a directory");
        let setting = Setting { directory: Some(directory.path()), ..Setting::new(brokers, min_isr, fixed()) };
        assert_eq!(run(&setting, &ops), Ok(()));
    }
}

/// Tries up to `cases` schedules from a fixed seed. Returns the index and violation of the first that fails.
fn search(setting: &Setting<'_>, cases: usize) -> Option<(usize, String)> {
    let mut runner =
        TestRunner::new_with_rng(ProptestConfig::default(), TestRng::deterministic_rng(RngAlgorithm::ChaCha));
    (0..cases).find_map(|nth| {
        let (brokers, min_isr, ops) = schedule().new_tree(&mut runner).expect("a schedule").current();
        run(&Setting { brokers, min_isr, ..setting.clone() }, &ops).err().map(|broken| (nth, broken))
    })
}

/// The mutants that random schedules detect. The others need a specific scenario.
const FOUND_BY_CHANCE: &[Mutant] =
    &[Mutant::FollowsOnlyNewLeader, Mutant::DivergingHighWatermarkUsed, Mutant::EmptyEpochKept];

#[test]
fn random_schedules_detect_mutants() {
    for mutant in FOUND_BY_CHANCE {
        assert!(search(&Setting::new(2, 1, fixed().with(*mutant)), 600).is_some(), "{mutant}");
    }
}

#[test]
fn the_schedules_find_the_bug_of_truncating_to_the_high_watermark() {
    assert!(search(&Setting::new(2, 1, ReplicationRules::HighWatermark.rules()), 600).is_some());
}
