//! The planted bugs of a run.

use enumset::{EnumSet, EnumSetType};

/// A set of a model's mutants. A release has several, and the default value of `M` stands for none.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bugs<M: EnumSetType> {
    all: EnumSet<M>,
    first: Option<M>,
}

impl<M: EnumSetType> Default for Bugs<M> {
    fn default() -> Self {
        Self { all: EnumSet::new(), first: None }
    }
}

impl<M: EnumSetType + Default> Bugs<M> {
    /// The set of these mutants.
    pub fn of(mutants: &[M]) -> Self {
        let planted = || mutants.iter().copied().filter(|mutant| *mutant != M::default());
        Self { all: planted().collect(), first: planted().next() }
    }

    /// True if `mutant` is planted.
    #[inline]
    pub fn has(self, mutant: M) -> bool {
        self.all.contains(mutant)
    }

    /// True if no mutant is planted.
    #[inline]
    pub fn is_empty(self) -> bool {
        self.all.is_empty()
    }

    /// The mutant that a trace's header names. A handler must ask [`Self::has`] instead.
    pub fn first(self) -> Option<M> {
        self.first
    }

    pub fn iter(self) -> impl Iterator<Item = M> {
        self.all.iter()
    }

    /// The same set with `new` in place of `old`. With the default value as `new`, it only removes `old`.
    #[must_use]
    pub fn replacing(self, old: M, new: M) -> Self {
        let all = self.first.into_iter().chain(self.all).map(|mutant| if mutant == old { new } else { mutant });
        Self::of(&all.collect::<Vec<_>>())
    }
}
