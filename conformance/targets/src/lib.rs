//! The [`Target`] trait, through which the replayer reaches every implementation.
//!
//! A target is the reference, a Rust type, a driver process or a broker's address. It never sees an expected response.
//!
//! This is a crate of its own so that it is optimised: a run spends about half its time on a driver's lines. Use it through
//! `fencepost_conformance::target`, which has its public API.

#![allow(
    missing_docs,
    clippy::missing_panics_doc,
    clippy::must_use_candidate,
    clippy::return_self_not_must_use,
    reason = "most exported items serve only the replayer; the modules of the public API require their comments again"
)]

mod abilities;
#[warn(missing_docs)]
mod calls;
pub mod driver;
#[warn(missing_docs)]
mod fault;
mod free_text;
#[warn(missing_docs)]
mod hello;
#[warn(missing_docs)]
pub mod implementation;
#[warn(missing_docs)]
mod place;
pub mod sync;

use fencepost_fixtures::trace::Vocabulary;

pub use abilities::{Abilities, Live, TargetKind};
pub use calls::{Action, Answered, Decision, Delivery, Input, Prepared, Question, Ready, Reply, Reset, Settings};
pub use fault::{Fault, FaultKind};
pub use free_text::FreeText;
pub use hello::{CommitRule, Feature, Hello, Kind, PROTOCOL_VERSION, Unseen};
pub use place::Place;

/// An implementation of one protocol, as the replayer calls it.
///
/// The replayer calls `hello` first and `bye` last. For each trace, it calls `reset` and then `step` repeatedly, or
/// `call` once for a function trace.
///
/// Return a [`Fault`] only if the target itself fails. The trace then fails, and the report blames the target. Return
/// [`Answered::Skipped`] for an operation that the target does not support.
#[warn(missing_docs)]
pub trait Target<V: Vocabulary> {
    /// Returns the target's name and capabilities.
    fn hello(&mut self) -> Result<Hello, Fault>;

    /// Discards all state and creates an empty system.
    fn reset(&mut self, reset: &Reset<'_, V>) -> Result<Ready, Fault>;

    /// Applies one operation, or only reports the state.
    fn step(&mut self, input: &Input<'_, V>) -> Result<Reply<V>, Fault>;

    /// Evaluates one decision as a pure function. Called only if the target has the kind [`Kind::Function`].
    fn call(&mut self, question: &Question<'_, V>) -> Result<Decision<V>, Fault> {
        let _ = question;
        Ok(Decision::Skipped("this target has no functions to call".to_owned()))
    }

    /// True for a compacted log whose cleaner is not Kafka's. Such a log is judged by what a client can see, and `clean`
    /// needs no response (docs/guide/test-a-log.md). It has the same effect as [`Unseen::Cleaner`] in `hello`.
    fn has_own_cleaner(&self) -> bool {
        false
    }

    /// Shuts down after the last trace. An error here does not fail any trace.
    fn bye(&mut self) -> Result<(), Fault> {
        Ok(())
    }
}

impl<V: Vocabulary, T: Target<V> + ?Sized> Target<V> for &mut T {
    fn hello(&mut self) -> Result<Hello, Fault> {
        (**self).hello()
    }

    fn reset(&mut self, reset: &Reset<'_, V>) -> Result<Ready, Fault> {
        (**self).reset(reset)
    }

    fn step(&mut self, input: &Input<'_, V>) -> Result<Reply<V>, Fault> {
        (**self).step(input)
    }

    fn call(&mut self, question: &Question<'_, V>) -> Result<Decision<V>, Fault> {
        (**self).call(question)
    }

    fn has_own_cleaner(&self) -> bool {
        (**self).has_own_cleaner()
    }

    fn bye(&mut self) -> Result<(), Fault> {
        (**self).bye()
    }
}
