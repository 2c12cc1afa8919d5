//! The steps of a history of three replicas, and their random choice.

use std::collections::BTreeSet;

use fencepost_fixtures::names::BrokerName;
use serde::{Deserialize, Serialize};

use crate::fuzz::dice::{Limits, rolls};
use crate::judges::{History, Named, Obstacle};
use crate::targets::{Feature, Hello};

/// The numbers of steps. Only a long history fills an epoch file, or needs many truncations in a row.
const LENGTHS: [usize; 6] = [15, 30, 30, 45, 60, LONGEST];
const LONGEST: usize = 120;
/// The steps of a history with restarts, before those are added.
const RESTARTING_LENGTH: usize = 20;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, strum::Display)]
pub(crate) enum Replica {
    A,
    B,
    C,
}

impl Replica {
    pub(crate) const ALL: [Self; 3] = [Self::A, Self::B, Self::C];

    /// The replicas that the target runs.
    pub(crate) fn declared(hello: &Hello) -> BTreeSet<Self> {
        Self::ALL.into_iter().take(hello.replicas.into()).collect()
    }

    /// The obstacle of every step with this replica, if the target does not run it.
    pub(in crate::judges) fn absence(self, replicas: &BTreeSet<Self>) -> Option<Obstacle> {
        (!replicas.contains(&self)).then(|| Obstacle::of_history(format!("the target does not run {self}")))
    }

    pub(crate) fn name(self) -> BrokerName {
        self.to_string().parse().expect("a valid name")
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub(crate) enum Step {
    /// Starts the next leader epoch. Only its leader learns of it.
    Elect {
        leader: Replica,
        /// These followers stay out of the ISR, even if they have every committed record.
        #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
        without: BTreeSet<Replica>,
    },
    /// The leader appends one batch of this many records.
    Produce(u8),
    /// This replica learns of the current leader, and catches up.
    Follow(Replica),
    /// This replica shuts down cleanly, and starts. A leader is then elected again, in a new epoch.
    Restart(Replica),
    /// The same, after a crash of the process.
    Crash(Replica),
}

impl Step {
    /// The same step with one record, or with the largest ISR.
    pub(super) fn plainer(&self) -> Vec<Self> {
        match *self {
            Self::Elect { leader, .. } => vec![Self::Elect { leader, without: BTreeSet::new() }],
            Self::Produce(_) => vec![Self::Produce(1)],
            Self::Follow(_) | Self::Restart(_) | Self::Crash(_) => Vec::new(),
        }
    }
}

/// Each history has its own mix of steps, because an even mix rarely lets the logs drift far apart.
pub(super) fn generate(seed: u64) -> Vec<Step> {
    let rolls = rolls(seed, LONGEST + 1);
    let mut limits = Limits::default();
    let mut dice = limits.dice(&rolls[0]);
    let (length, mut leader, shrinks_isr) = (dice.pick(&LENGTHS), dice.pick(&Replica::ALL), dice.one_in(2));
    let (elections, writes, follows) = (dice.pick(&[4, 8]), dice.pick(&[4, 8]), dice.pick(&[1, 4, 8, 12]));
    let (largest_batch, fills_epochs) = (dice.pick(&[1, 1, 3, 6]), dice.one_in(3));
    let followers = |leader| Replica::ALL.into_iter().filter(|it| *it != leader).collect::<Vec<_>>();
    let mut steps = vec![Step::Elect { leader, without: BTreeSet::new() }];
    for roll in &rolls[1..=length] {
        let mut dice = limits.dice(roll);
        let must_write = fills_epochs && matches!(steps.last(), Some(Step::Elect { .. }));
        let choice = if must_write { elections } else { dice.below(elections + writes + follows) };
        steps.push(if choice < elections {
            leader = dice.pick(&Replica::ALL);
            let without = followers(leader).into_iter().filter(|_| shrinks_isr && dice.one_in(3)).collect();
            Step::Elect { leader, without }
        } else if choice < elections + writes {
            Step::Produce(dice.pick(&[1, 1, 2, 3, 4, 7][..largest_batch]))
        } else {
            Step::Follow(dice.pick(&followers(leader)))
        });
    }
    steps.extend(followers(leader).into_iter().map(Step::Follow));
    steps
}

/// The start of another random history, with restarts in between. They are either all clean or all crashes.
pub(super) fn with_restarts(seed: u64) -> Vec<Step> {
    let rolls = rolls(seed ^ (1 << 63), RESTARTING_LENGTH + 1);
    let mut limits = Limits::default();
    let restart = if limits.dice(&rolls[0]).one_in(3) { Step::Restart } else { Step::Crash };
    let mut steps = Vec::new();
    for (step, roll) in generate(!seed).into_iter().zip(&rolls[1..]) {
        let mut dice = limits.dice(roll);
        steps.push(step);
        steps.extend(dice.one_in(4).then(|| restart(dice.pick(&Replica::ALL))));
    }
    steps.extend(Replica::ALL.map(Step::Follow));
    steps
}

/// KIP-101's first scenario: a follower restarts with a record above its high watermark, which its leader has too.
pub(super) fn of_kip_101() -> Vec<Named<Step>> {
    use Replica::{A, B, C};
    let history = |restart| {
        let elect = Step::Elect { leader: A, without: BTreeSet::new() };
        let steps = vec![elect, Step::Produce(1), Step::Follow(B), Step::Follow(C), restart, Step::Follow(B)];
        History::new([Feature::Restart], steps)
    };
    vec![
        ("kip-101-crash".to_owned(), history(Step::Crash(B))),
        ("kip-101-restart".to_owned(), history(Step::Restart(B))),
    ]
}
