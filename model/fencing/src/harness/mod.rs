//! Checks and shows the model [`fencing`](crate).

#![allow(
    clippy::trivially_copy_pass_by_ref,
    reason = "states and messages grow and shrink with the model; a signature should not change with their size"
)]
#![allow(clippy::doc_markdown, reason = "a label's text is its documentation, and says Kafka's names as people do")]
#![allow(clippy::zero_sized_map_values, reason = "this protocol sends no messages in a trace: their type is empty")]
#![allow(clippy::many_single_char_names, reason = "t and u are the topics' names")]
#![allow(clippy::struct_excessive_bools, reason = "a client's state is independent facts, packed for the hash")]

pub mod configurations;
#[cfg(test)]
mod corruptions;
pub mod display;
pub(crate) mod events;
pub mod goals;
mod outputs;
mod protocol;
pub(crate) mod speed;
pub(crate) mod verbs;

use fencepost_engine::compiled::Compiled;
use fencepost_engine::state_space::StateSpace;

use crate::Fencing;

/// The searches, which this crate optimises.
pub static COMPILED: Compiled<Fencing> = Compiled::with_stories(StateSpace::cached);

/// The titles of the generated traces.
pub const TITLES: &str = include_str!("titles.txt");
