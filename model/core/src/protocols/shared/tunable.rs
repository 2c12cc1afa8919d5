//! What a protocol provides so that users can combine its variants, mutants and bounds freely.

use std::fmt;

use fencepost_fixtures::trace::Protocol as TraceProtocol;
pub(crate) use fencepost_fixtures::variants::design::Variant;
use schemars::JsonSchema;
use serde::de::DeserializeOwned;

use crate::engine::events::Fault;
use crate::engine::keys::Key;
use crate::engine::protocol::{Configuration, Exported};

pub trait Tunable: Exported {
    type Bounds;
    type Mutant: Copy;
    /// The protocol's rules, as a struct of flags and enums. Its JSON schema defines the names that `--rule` accepts.
    type Rules: DeserializeOwned + JsonSchema;

    /// The fixed variant.
    const FIXED: &'static str;

    /// Returns the protocol's variants. By default, they are those that the trace format defines for the protocol of
    /// the same name.
    fn variants() -> Vec<Variant> {
        let protocol = TraceProtocol::ALL.into_iter().find(|protocol| protocol.name() == Self::NAME);
        Variant::of(protocol.expect("the protocol has traces"))
    }
    /// The configurations whose bounds a name can select.
    fn templates() -> Vec<Configuration<Self>> {
        Self::configurations()
    }
    /// Returns each planted bug (mutant) with its name and summary. The first entry stands for no bug.
    fn mutants() -> Vec<(Self::Mutant, String, &'static str)>;
    fn bounds(&self) -> Self::Bounds;
    /// Returns the fields of `bounds` that users can set by name. Each allows only values that fit the model's packed
    /// state.
    fn keys(bounds: &mut Self::Bounds) -> Vec<Key<'_>>;
    /// Checks the limits that involve several bounds at once.
    fn validate(_: &Self::Bounds, _: Self::Mutant) -> Result<(), String> {
        Ok(())
    }
    /// What a report must say if the model cannot see a known bug within these bounds.
    fn blind_spot(_: &Self::Bounds) -> Option<&'static str> {
        None
    }
    /// Returns a copy of this configuration with the given variant, rules, mutant and bounds.
    fn rebuilt(&self, variant: &'static str, rules: Self::Rules, mutant: Self::Mutant, bounds: Self::Bounds) -> Self;
    /// Plants all bugs of a design, given a configuration whose mutant is the first of them. A trace's header names that one.
    ///
    /// # Panics
    /// By default, if there are several.
    fn with_bugs(self, bugs: &[Self::Mutant]) -> Self {
        assert!(bugs.len() <= 1, "the model of {} holds one mutant", Self::NAME);
        self
    }
}

/// The planted bugs of a run. A released `Setting` holds only one mutant, but an old release has many.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Bugs(u64);

/// A mutant that can be in [`Bugs`].
pub(crate) trait Planted: Copy {
    /// A model's released mutants count up from the lowest bit, and its added ones down from the highest. `None` has no bit.
    fn bit(self) -> u64;
}

/// Implements [`Planted`] for a model's enum of mutants, and for its enum of added mutants.
macro_rules! planted {
    ($released:ty $(, $added:ty)?) => {
        const _: () = assert!(
            <$released as strum::VariantArray>::VARIANTS.len() $(+ <$added as strum::VariantArray>::VARIANTS.len())? <= 64
        );

        impl $crate::protocols::shared::tunable::Planted for $released {
            #[inline]
            fn bit(self) -> u64 {
                u64::from(self != Self::None) << self as u8
            }
        }

        $(impl $crate::protocols::shared::tunable::Planted for $added {
            #[inline]
            fn bit(self) -> u64 {
                1 << (63 - self as u8)
            }
        })?
    };
}
pub(crate) use planted;

impl<R: Planted, A: Planted> Planted for AnyMutant<R, A> {
    fn bit(self) -> u64 {
        match self {
            Self::Released(released) => released.bit(),
            Self::Added(added) => added.bit(),
        }
    }
}

impl Bugs {
    #[inline]
    pub(crate) fn of(mutants: impl IntoIterator<Item: Planted>) -> Self {
        mutants.into_iter().fold(Self::default(), Self::with)
    }

    #[inline]
    pub(crate) fn with(self, mutant: impl Planted) -> Self {
        Self(self.0 | mutant.bit())
    }

    pub(crate) fn without(self, mutant: impl Planted) -> Self {
        Self(self.0 & !mutant.bit())
    }

    #[inline]
    pub(crate) fn has(self, mutant: impl Planted) -> bool {
        self.0 & mutant.bit() != 0
    }

    /// The mutants of one enum that it has.
    pub(crate) fn each<M: Planted + strum::VariantArray>(self) -> impl Iterator<Item = M> {
        M::VARIANTS.iter().copied().filter(move |mutant| self.has(*mutant))
    }
}

/// The faults on a configuration's keys.
pub(crate) fn faults_of<P: Tunable>(model: &P) -> Vec<Fault> {
    P::keys(&mut model.bounds()).into_iter().flat_map(|key| key.about.faults).collect()
}

pub(crate) fn mutants<M: Copy + ToString + strum::VariantArray + strum::EnumMessage>() -> Vec<(M, String, &'static str)>
{
    M::VARIANTS.iter().map(|mutant| (*mutant, mutant.to_string(), mutant.get_documentation().unwrap_or(""))).collect()
}

/// A mutant from a protocol's released enum, or from its private enum of added mutants. The default is no mutant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AnyMutant<R, A> {
    Released(R),
    Added(A),
}

impl<R: Copy + Default, A: Copy> AnyMutant<R, A> {
    /// Returns the released mutant and the added one. At most one of them is a bug.
    pub(crate) fn split(self) -> (R, Option<A>) {
        match self {
            Self::Released(released) => (released, None),
            Self::Added(added) => (R::default(), Some(added)),
        }
    }
}

impl<R: Default, A> Default for AnyMutant<R, A> {
    fn default() -> Self {
        Self::Released(R::default())
    }
}

impl<R, A> From<R> for AnyMutant<R, A> {
    fn from(released: R) -> Self {
        Self::Released(released)
    }
}

impl<R: fmt::Display, A: fmt::Display> fmt::Display for AnyMutant<R, A> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Released(released) => released.fmt(formatter),
            Self::Added(added) => added.fmt(formatter),
        }
    }
}

/// Like [`mutants`], for a protocol that has added mutants. They follow the released ones.
pub(crate) fn any_mutants<R, A>() -> Vec<(AnyMutant<R, A>, String, &'static str)>
where
    R: Copy + ToString + strum::VariantArray + strum::EnumMessage,
    A: Copy + ToString + strum::VariantArray + strum::EnumMessage,
{
    let released = mutants().into_iter().map(|(mutant, name, summary)| (AnyMutant::Released(mutant), name, summary));
    let added = mutants().into_iter().map(|(mutant, name, summary)| (AnyMutant::Added(mutant), name, summary));
    released.chain(added).collect()
}
