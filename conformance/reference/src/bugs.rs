//! A set of planted bugs. A test plants one mutant, and an old Kafka release has many bugs at once.

use std::marker::PhantomData;

/// An enum of mutants.
pub trait Numbered: Copy {
    /// Its position in the enum.
    fn number(self) -> u8;
}

/// Implements [`Numbered`] for an enum without fields.
macro_rules! impl_mutant {
    ($mutant:ty) => {
        const _: () = assert!(<$mutant as strum::VariantArray>::VARIANTS.len() <= u128::BITS as usize);

        impl $crate::bugs::Numbered for $mutant {
            fn number(self) -> u8 {
                self as u8
            }
        }
    };
}
pub(crate) use impl_mutant;

/// A set of mutants.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Bugs<M>(u128, PhantomData<M>);

impl<M: Numbered> Bugs<M> {
    /// The empty set.
    pub const NONE: Self = Self(0, PhantomData);

    /// The set of these mutants.
    pub fn of(mutants: impl IntoIterator<Item = M>) -> Self {
        Self::NONE.with(mutants)
    }

    /// This set with further mutants.
    #[must_use]
    pub(crate) fn with(self, mutants: impl IntoIterator<Item = M>) -> Self {
        Self(mutants.into_iter().fold(self.0, |bits, mutant| bits | 1 << mutant.number()), PhantomData)
    }

    /// True if the bug is present.
    pub fn has(self, mutant: M) -> bool {
        self.0 >> mutant.number() & 1 == 1
    }

    /// True if no bug is present.
    #[must_use]
    pub const fn is_empty(self) -> bool {
        self.0 == 0
    }
}

impl<M: Numbered> Default for Bugs<M> {
    fn default() -> Self {
        Self::NONE
    }
}
