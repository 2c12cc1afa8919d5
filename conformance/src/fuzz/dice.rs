//! The random choices of one operation. Zeros make the simplest choices, which is where shrinking leads.

use std::ops::RangeInclusive;

pub(super) type Roll = [u8; 16];

pub(super) struct Dice<'a> {
    roll: &'a Roll,
    /// The number of alternatives of each choice so far.
    limits: &'a mut Vec<usize>,
}

/// For each roll of a sequence, the number of alternatives of each choice that it made.
#[derive(Default)]
pub(super) struct Limits(Vec<Vec<usize>>);

impl Limits {
    pub(super) fn dice<'a>(&'a mut self, roll: &'a Roll) -> Dice<'a> {
        self.0.push(Vec::new());
        Dice { roll, limits: self.0.last_mut().expect("one was just added") }
    }

    /// True if `other` makes the same choices as `recorded`, which these limits come from, and so gives the same trace.
    pub(super) fn choose_alike(&self, recorded: &[Roll], other: &[Roll]) -> bool {
        recorded.len() == other.len()
            && recorded.iter().zip(other).zip(&self.0).all(|((recorded, other), limits)| {
                limits.iter().enumerate().all(|(die, &limit)| choice(recorded[die], limit) == choice(other[die], limit))
            })
    }
}

fn choice(die: u8, limit: usize) -> usize {
    usize::from(die) * limit / 256
}

impl Dice<'_> {
    /// A number below `limit`.
    pub(super) fn below(&mut self, limit: usize) -> usize {
        let die = *self.roll.get(self.limits.len()).expect("a roll has a die for each choice");
        self.limits.push(limit);
        choice(die, limit)
    }

    pub(super) fn one_in(&mut self, cases: usize) -> bool {
        self.below(cases) == cases - 1
    }

    pub(super) fn pick<T: Clone>(&mut self, choices: &[T]) -> T {
        choices[self.below(choices.len())].clone()
    }

    /// An empty range gives its end.
    pub(super) fn within(&mut self, range: RangeInclusive<i64>) -> i64 {
        range.clone().nth(self.below(range.clone().count())).unwrap_or(*range.end())
    }
}
