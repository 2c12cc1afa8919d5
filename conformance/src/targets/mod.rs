//! The [`Target`] trait, through which the replayer reaches every implementation.
//!
//! A target is the reference, a Rust type, a driver process or a broker's address. It never sees an expected response.

mod calls;
pub mod driver;
mod fault;
mod hello;
pub(crate) mod implementation;
mod place;

use fencepost_fixtures::trace::Vocabulary;

pub use calls::{Action, Answered, Decision, Delivery, Input, Prepared, Question, Ready, Reply, Reset, Settings};
pub use fault::{Fault, FaultKind};
pub use hello::{Feature, Hello, Kind, PROTOCOL_VERSION, Unseen};
pub use place::Place;

/// One implementation of one protocol.
///
/// The calls come in the order hello, then for each trace reset and its steps (or one call), then bye. A [`Fault`] is
/// for what is no answer of the protocol: it fails the trace and is reported as the target's own fault. An operation
/// that the target can't do is [`Answered::Skipped`].
pub trait Target<V: Vocabulary> {
    /// Who this is, and what can be seen of it.
    fn hello(&mut self) -> Result<Hello, Fault>;

    /// Makes an empty system, whatever was there before.
    fn reset(&mut self, reset: &Reset<'_, V>) -> Result<Ready, Fault>;

    /// Does one operation, or only observes.
    fn step(&mut self, input: &Input<'_, V>) -> Result<Reply<V>, Fault>;

    /// Makes one pure decision. Only for targets with the kind [`Kind::Function`].
    fn call(&mut self, question: &Question<'_, V>) -> Result<Decision<V>, Fault> {
        let _ = question;
        Ok(Decision::Skipped("this target has no functions to call".to_owned()))
    }

    /// No more will be asked. A fault here costs no trace.
    fn bye(&mut self) -> Result<(), Fault> {
        Ok(())
    }
}
