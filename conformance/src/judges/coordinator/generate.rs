//! The random histories of a group.

use std::collections::BTreeSet;

use strum::VariantArray as _;

use super::history::{
    ChosenOffset, Name, Nothing, Selection, Step, Subscription, Topic, partitions, topics, topics_of,
};
use crate::fuzz::dice::{Dice, Limits, rolls};
use crate::targets::Feature;

const LENGTH: usize = 50;
/// A roll of the second history makes up to ten steps.
const VARIED_LENGTH: usize = 20;
const TRANSACTIONAL_LENGTH: usize = 12;
/// The partitions of `t`, `u` and `v`: several topics with the same numbers, a number with two digits, and fewer
/// partitions than members.
const LAYOUTS: [[u8; 3]; 8] = [[3, 3, 0], [3, 3, 0], [2, 2, 2], [2, 2, 2], [2, 2, 2], [1, 1, 0], [1, 1, 0], [11, 1, 0]];
/// The largest is the last integer that a driver in JavaScript can read.
const OFFSETS: [u64; 8] = [0, 0, 0, 1, 2, 1 << 31, (1 << 32) + 1, (1 << 53) - 1];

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
            ..common(18, |member, dice| Step::Target([(dice.pick(&partitions(&topics_of(&[]))), member)].into()))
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

/// The first history of a seed. Users store seeds, so nothing here may change.
pub(super) fn plain(seed: u64, features: &BTreeSet<Feature>) -> Vec<Step> {
    let rolls = rolls(seed, 1 + LENGTH);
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

/// The second history of a seed. It has other topics and offsets, partial releases, empty subscriptions and old heartbeats.
pub(super) fn varied(seed: u64, features: &BTreeSet<Feature>) -> Vec<Step> {
    let (rolls, mut limits) = (rolls(!seed, 1 + VARIED_LENGTH), Limits::default());
    let mut dice = limits.dice(&rolls[0]);
    let (topics, members) = (topics(dice.pick(&LAYOUTS)), &Name::VARIANTS[..dice.pick(&[2, 3, 3])]);
    // A driver may skip a new input, which ends the history. So each is only in some histories.
    let [unsubscribes, chooses_offsets, is_late] = [2, 2, 2].map(|cases| dice.one_in(cases));
    let has = |feature| features.contains(&feature);
    let mut steps = vec![Step::Topics(topics.clone())];
    for roll in &rolls[1..] {
        let mut dice = limits.dice(roll);
        let (kind, member) = (dice.below(34), dice.pick(members));
        let others = members.iter().filter(|other| **other != member).map(|other| Step::Heartbeat(*other));
        let (heartbeat, selection) = (Step::Heartbeat(member), Selection { member, skip: dice.pick(&[0, 0, 1, 2]) });
        match kind {
            0..4 => steps.extend([heartbeat.clone(), Step::Release(selection), heartbeat].into_iter().chain(others)),
            4..8 => steps.extend([Step::Reconcile(member), heartbeat]),
            8..12 => {
                let topics = topics.keys().copied().filter(|_| !dice.one_in(3)).collect();
                steps.extend([Step::Subscribe(Subscription { member, topics }), heartbeat]);
            }
            12..14 => steps.push(Step::Leave(member)),
            14..16 => steps.push(Step::Settle(Nothing {})),
            16..17 if unsubscribes => steps.extend([Step::Unsubscribe(member), heartbeat]),
            17..19 if chooses_offsets => {
                steps.push(Step::CommitOffset(ChosenOffset { member, offset: dice.pick(&OFFSETS) }));
            }
            19..21 if is_late => {
                // The member takes the other's partitions, and is asked to give them back, when its old report arrives.
                let other = members[usize::from(member == Name::A)];
                let (joins, settle) = (Step::Heartbeat(other), Step::Settle(Nothing {}));
                steps.extend([heartbeat.clone(), joins.clone(), settle, Step::Leave(other), heartbeat.clone(), joins]);
                steps.extend([heartbeat, Step::LateHeartbeat(selection)].into_iter().chain(others));
            }
            21..24 if is_late => steps.extend([heartbeat, Step::LateHeartbeat(selection)].into_iter().chain(others)),
            24..27 if has(Feature::Targets) => {
                let moves = [(); 3].map(|()| (dice.pick(&partitions(&topics)), member));
                steps.push(Step::Target(moves.into()));
            }
            27 => steps.extend([Step::Reconcile(member), Step::TimeOut(member), Step::FailOver(Nothing {}), heartbeat]),
            29 if has(Feature::Timers) => steps.extend([Step::Expire(member), Step::Settle(Nothing {})]),
            30 => steps.extend(members.iter().map(|it| Step::Leave(*it)).chain([heartbeat]).chain(others)),
            28 if has(Feature::Transactions) && chooses_offsets => steps.push(Step::TxnCommit(member)),
            _ => steps.push(heartbeat),
        }
    }
    steps
}

/// The third history of a seed. Its members commit in transactions, so most of its steps happen while one is open.
pub(super) fn transactional(seed: u64, features: &BTreeSet<Feature>) -> Vec<Step> {
    let (rolls, mut limits) = (rolls(seed ^ (1 << 63), 1 + TRANSACTIONAL_LENGTH), Limits::default());
    let members = &Name::VARIANTS[..limits.dice(&rolls[0]).pick(&[2, 2, 3])];
    let mut steps: Vec<_> = members.iter().flat_map(|&it| [Step::Join(it), Step::TxnCommit(it)]).collect();
    for roll in &rolls[1..] {
        let mut dice = limits.dice(roll);
        let (kind, member) = (dice.below(16), dice.pick(members));
        match kind {
            0..2 => steps.push(Step::FailOver(Nothing {})),
            2 => steps.extend([Step::Commit(member), Step::TxnCommit(member)]),
            3 => steps.push(Step::CommitOffset(ChosenOffset { member, offset: dice.pick(&OFFSETS) })),
            4 => steps.push(Step::Leave(member)),
            5 if features.contains(&Feature::Timers) => steps.push(Step::Expire(member)),
            6 | 7 if features.contains(&Feature::Targets) => {
                steps.push(Step::Target([(dice.pick(&partitions(&topics_of(&[]))), member)].into()));
            }
            8 => steps.push(Step::Settle(Nothing {})),
            _ => steps.extend([Step::Heartbeat(member), Step::Reconcile(member), Step::Heartbeat(member)]),
        }
    }
    steps
}
