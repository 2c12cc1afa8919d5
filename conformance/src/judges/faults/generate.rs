//! The random histories of replicas under faults.

use std::collections::BTreeSet;

use super::history::{InFlight, Replica, Step};
use crate::fuzz::dice::{Dice, Limits, rolls};

const LENGTHS: [usize; 4] = [15, 25, 25, LONGEST];
const LONGEST: usize = 40;

#[derive(Clone, Copy)]
enum Kind {
    Elect,
    Learn,
    Write,
    Exchange,
    Delay,
    CatchUp,
    InFlight,
    Isr,
    Restart,
}

/// What differs between histories. With an even mix, most faults would only keep the replicas from getting anywhere.
struct Mix {
    kinds: Vec<Kind>,
    largest_batch: usize,
    restarts: Restarts,
    loses_power: bool,
    /// One in so many writes and exchanges involves any replica in place of the leader.
    stray_odds: usize,
}

/// A driver may skip one kind, which ends the history. So most histories have only one.
#[derive(Clone, Copy)]
enum Restarts {
    Clean,
    Crashes,
    Both,
}

impl Restarts {
    fn is_clean(self, dice: &mut Dice<'_>) -> bool {
        match self {
            Self::Clean => true,
            Self::Crashes => false,
            Self::Both => dice.one_in(2),
        }
    }
}

impl Mix {
    fn new(dice: &mut Dice<'_>) -> Self {
        let weights = [
            (Kind::Elect, dice.pick(&[1, 3, 5])),
            (Kind::Learn, dice.pick(&[1, 4])),
            (Kind::Write, dice.pick(&[4, 6])),
            (Kind::Exchange, dice.pick(&[4, 10])),
            (Kind::Delay, dice.pick(&[2, 5])),
            (Kind::CatchUp, dice.pick(&[1, 4])),
            (Kind::InFlight, dice.pick(&[1, 4])),
            (Kind::Isr, dice.pick(&[0, 3])),
            (Kind::Restart, dice.pick(&[0, 0, 2, 4])),
        ];
        Self {
            kinds: weights.into_iter().flat_map(|(kind, weight)| std::iter::repeat_n(kind, weight)).collect(),
            largest_batch: dice.pick(&[1, 1, 3]),
            restarts: if dice.one_in(3) { Restarts::Clean } else { Restarts::Crashes },
            loses_power: dice.one_in(2),
            stray_odds: 6,
        }
    }
}

/// The first history of a seed.
pub(super) fn plain(seed: u64) -> Vec<Step> {
    history(seed ^ (1 << 62), |mix| mix)
}

/// Its restarts are of both kinds, so that a crash finds what a clean shutdown has left, and former leaders often write and
/// get messages.
pub(super) fn unruly(seed: u64) -> Vec<Step> {
    let change = |mix| Mix { restarts: Restarts::Both, stray_odds: 2, largest_batch: 3, ..mix };
    history(seed ^ (1 << 61), change)
}

fn history(seed: u64, change: fn(Mix) -> Mix) -> Vec<Step> {
    let rolls = rolls(seed, LONGEST + 1);
    let mut limits = Limits::default();
    let mut dice = limits.dice(&rolls[0]);
    let length = dice.pick(&LENGTHS);
    let mut leader = dice.pick(&Replica::ALL);
    let mix = change(Mix::new(&mut dice));
    let mut steps = vec![Step::elect(leader)];
    steps.extend(Replica::ALL.into_iter().filter(|it| *it != leader).map(Step::Learn));
    for roll in &rolls[1..=length] {
        steps.extend(next(&mix, &mut leader, &mut limits.dice(roll)));
    }
    steps
}

fn next(mix: &Mix, leader: &mut Replica, dice: &mut Dice<'_>) -> Vec<Step> {
    let any = dice.pick(&Replica::ALL);
    let followers: Vec<_> = Replica::ALL.into_iter().filter(|it| it != leader).collect();
    let follower = dice.pick(&followers);
    let with = dice.one_in(mix.stray_odds).then_some(any);
    match dice.pick(&mix.kinds) {
        Kind::Elect => {
            *leader = any;
            let without = BTreeSet::from_iter(dice.one_in(6).then_some(follower));
            let learners =
                Replica::ALL.into_iter().filter(|it| *it != any && dice.one_in(2)).map(Step::Learn).collect();
            [vec![Step::Elect { leader: any, without, late: dice.one_in(8) }], learners].concat()
        }
        Kind::Learn if dice.one_in(3) => vec![Step::LearnNext(any)],
        Kind::Learn => vec![Step::Learn(any)],
        Kind::Write => vec![Step::Write { at: with, records: dice.pick(&[1, 2, 4][..mix.largest_batch]) }],
        Kind::Exchange => vec![Step::Exchange { follower, with, delay: None, duplicate: dice.one_in(4) }],
        Kind::Delay => {
            vec![Step::Exchange { follower, with, delay: Some(dice.pick(&[follower, *leader])), duplicate: false }]
        }
        Kind::CatchUp => vec![Step::CatchUp(follower)],
        Kind::InFlight => {
            let message = InFlight { to: any, skip: dice.below(3) };
            let (deliver, repeat) = (Step::Deliver(message), Step::Repeat(message));
            vec![dice.pick(&[
                deliver.clone(),
                deliver,
                repeat.clone(),
                repeat,
                Step::Drop(message),
                Step::DeliverAll {},
            ])]
        }
        Kind::Isr if dice.one_in(2) => {
            // With a write in between, the follower joins at the high watermark, and not at the log end.
            let write = dice.one_in(2).then_some(Step::WRITE);
            [Step::CatchUp(follower)].into_iter().chain(write).chain([Step::Expand(follower)]).collect()
        }
        Kind::Isr => {
            [Step::Shrink(follower)].into_iter().chain(dice.one_in(2).then_some(Step::Learn(*leader))).collect()
        }
        Kind::Restart if mix.restarts.is_clean(dice) => vec![Step::Restart(any), Step::Learn(any)],
        Kind::Restart if mix.loses_power && dice.one_in(2) => {
            vec![Step::PowerLoss { replica: any, loses: dice.pick(&[1, 1, 2, 5]) }, Step::Learn(any)]
        }
        Kind::Restart => vec![Step::Crash(any), Step::Learn(any)],
    }
}
