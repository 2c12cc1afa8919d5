//! The random choices of one operation. Zeros make the simplest choices, which is where shrinking leads.

use std::ops::RangeInclusive;

use proptest::strategy::{Strategy, ValueTree};
use proptest::test_runner::{Config, RngSeed, TestRunner};

pub(crate) type Roll = [u8; 16];

/// The random bytes of a history.
pub(crate) fn rolls(seed: u64, count: usize) -> Vec<Roll> {
    let mut runner = TestRunner::new(Config { rng_seed: RngSeed::Fixed(seed), ..Config::default() });
    let strategy = proptest::collection::vec(proptest::arbitrary::any::<Roll>(), count);
    strategy.new_tree(&mut runner).expect("the strategy rejects nothing").current()
}

pub(crate) struct Dice<'a> {
    roll: &'a Roll,
    /// For each random choice made so far, the number of alternatives that it had.
    limits: &'a mut Vec<usize>,
}

/// The number of alternatives of every random choice in a sequence, grouped by `Roll` (the random bytes of one
/// operation).
#[derive(Default)]
pub(crate) struct Limits(Vec<Vec<usize>>);

impl Limits {
    pub(crate) fn dice<'a>(&'a mut self, roll: &'a Roll) -> Dice<'a> {
        self.0.push(Vec::new());
        Dice { roll, limits: self.0.last_mut().expect("one was just added") }
    }

    /// True if the random bytes `other` lead to the same choices, and so the same trace, as `recorded`. `self` must
    /// come from `recorded`.
    pub(crate) fn choose_alike(&self, recorded: &[Roll], other: &[Roll]) -> bool {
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
    pub(crate) fn below(&mut self, limit: usize) -> usize {
        let die = *self.roll.get(self.limits.len()).expect("a roll has a die for each choice");
        self.limits.push(limit);
        choice(die, limit)
    }

    pub(crate) fn one_in(&mut self, cases: usize) -> bool {
        self.below(cases) == cases - 1
    }

    pub(crate) fn pick<T: Clone>(&mut self, choices: &[T]) -> T {
        choices[self.below(choices.len())].clone()
    }

    /// A random number in `range`, or the range's end if it is empty.
    pub(crate) fn within(&mut self, range: RangeInclusive<i64>) -> i64 {
        range.clone().nth(self.below(range.clone().count())).unwrap_or(*range.end())
    }
}
