//! The random choices of one operation. Zeros make the simplest choices, which is where shrinking leads.

use std::ops::RangeInclusive;

pub(super) type Roll = [u8; 16];

pub(super) struct Dice<'a>(pub(super) std::slice::Iter<'a, u8>);

impl Dice<'_> {
    /// A number below `limit`.
    pub(super) fn below(&mut self, limit: usize) -> usize {
        usize::from(*self.0.next().expect("a roll has a die for each choice")) * limit / 256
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
