//! The steps of a group's history, as a saved file has them, and their generator.

use std::collections::{BTreeMap, BTreeSet};

use fencepost_fixtures::names::TopicPartition;
use proptest::strategy::{Strategy, ValueTree};
use proptest::test_runner::{Config, RngSeed, TestRunner};
use serde::{Deserialize, Serialize};
use strum::{Display, VariantArray};

use crate::fuzz::dice::{Dice, Limits, Roll};
use crate::targets::Feature;

const LENGTH: usize = 50;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, Display, VariantArray)]
#[serde(rename_all = "lowercase")]
#[strum(serialize_all = "lowercase")]
pub(crate) enum Name {
    A,
    B,
    C,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Topic {
    T,
    U,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, VariantArray)]
pub(crate) enum Partition {
    #[serde(rename = "t-0")]
    T0,
    #[serde(rename = "t-1")]
    T1,
    #[serde(rename = "t-2")]
    T2,
    #[serde(rename = "u-0")]
    U0,
}

pub(super) type Partitions = BTreeSet<Partition>;
pub(super) type Assignment = BTreeMap<Name, Partitions>;

impl Partition {
    pub(super) fn topic(self) -> Topic {
        if self == Self::U0 { Topic::U } else { Topic::T }
    }

    pub(super) fn name(self) -> TopicPartition {
        match self {
            Self::T0 => TopicPartition::new("t", 0),
            Self::T1 => TopicPartition::new("t", 1),
            Self::T2 => TopicPartition::new("t", 2),
            Self::U0 => TopicPartition::new("u", 0),
        }
    }
}

/// Users keep their histories, so no step may change its meaning. docs/testing-a-coordinator.md describes each.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Step {
    Join(Name),
    Heartbeat(Name),
    FullHeartbeat(Name),
    TimeOut(Name),
    Reconcile(Name),
    Subscribe(Subscription),
    Leave(Name),
    Expire(Name),
    Commit(Name),
    TxnCommit(Name),
    Target(BTreeMap<Partition, Name>),
    FailOver(Nothing),
    Settle(Nothing),
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields, expecting = "a map with `member` and `topics`")]
pub(crate) struct Subscription {
    pub(super) member: Name,
    pub(super) topics: BTreeSet<Topic>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields, expecting = "an empty map")]
pub(crate) struct Nothing {}

/// One kind of random step.
struct Choice {
    weight: usize,
    /// True if only half of the histories have it, so that a frequent bug leaves room for the others.
    is_rare: bool,
    needs: Option<Feature>,
    step: fn(Name, &mut Dice<'_>) -> Step,
}

fn choices(has_targets: bool) -> [Choice; 13] {
    let common = |weight, step: fn(Name, &mut Dice<'_>) -> Step| Choice { weight, is_rare: false, needs: None, step };
    let rare = |weight, step: fn(Name, &mut Dice<'_>) -> Step| Choice { is_rare: true, ..common(weight, step) };
    // Without a scripted assignor, only a change of the members or their subscriptions moves a partition.
    let churn = if has_targets { 1 } else { 2 };
    [
        common(28, |member, _| Step::Heartbeat(member)),
        common(7, |member, _| Step::FullHeartbeat(member)),
        common(20, |member, _| Step::Reconcile(member)),
        Choice {
            needs: Some(Feature::Targets),
            ..common(18, |member, dice| Step::Target([(dice.pick(Partition::VARIANTS), member)].into()))
        },
        rare(5 * churn, |member, dice| {
            let topics = dice.pick(&[[Topic::T, Topic::U], [Topic::T; 2], [Topic::U; 2]]);
            Step::Subscribe(Subscription { member, topics: topics.into() })
        }),
        rare(3 * churn, |member, _| Step::Leave(member)),
        rare(6, |member, _| Step::TimeOut(member)),
        rare(2, |member, _| Step::Join(member)),
        rare(1, |member, _| Step::Commit(member)),
        rare(5, |_, _| Step::FailOver(Nothing {})),
        rare(3, |_, _| Step::Settle(Nothing {})),
        Choice { needs: Some(Feature::Timers), ..rare(2, |member, _| Step::Expire(member)) },
        Choice { needs: Some(Feature::Transactions), ..rare(3, |member, _| Step::TxnCommit(member)) },
    ]
}

pub(super) fn generate(seed: u64, features: &BTreeSet<Feature>) -> Vec<Step> {
    let mut runner = TestRunner::new(Config { rng_seed: RngSeed::Fixed(seed), ..Config::default() });
    let strategy = proptest::collection::vec(proptest::arbitrary::any::<Roll>(), 1 + LENGTH);
    let rolls = strategy.new_tree(&mut runner).expect("the strategy rejects nothing").current();
    let mut limits = Limits::default();
    let mut dice = limits.dice(&rolls[0]);
    let members = &Name::VARIANTS[..dice.pick(&[2, 3, 3])];
    let kinds: Vec<_> = (choices(features.contains(&Feature::Targets)).into_iter())
        .filter(|it| (!it.is_rare || dice.one_in(2)) && it.needs.is_none_or(|feature| features.contains(&feature)))
        .flat_map(|it| std::iter::repeat_n(it.step, it.weight))
        .collect();
    let step = |roll| {
        let mut dice = limits.dice(roll);
        let (kind, member) = (dice.pick(&kinds), dice.pick(members));
        kind(member, &mut dice)
    };
    rolls[1..].iter().map(step).collect()
}
