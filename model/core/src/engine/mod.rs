//! The model checker: the `Protocol` trait, the `World` that runs its actors, and the searches.
//!
//! Nothing here knows a particular protocol.

pub mod actors;
pub mod assertion;
pub mod comparison;
pub mod condition;
pub(crate) mod copying;
pub mod distributed;
pub mod effort;
pub mod events;
pub mod fair;
pub mod goals;
pub mod keys;
pub mod limits;
pub mod parity;
pub mod path;
pub mod plot;
pub mod protocol;
pub(crate) mod repeat;
pub mod runs;
pub mod scene;
pub mod script;
pub mod search;
pub mod simulate;
pub mod story;
pub mod survey;
pub(crate) mod swarm;
pub mod symbolic;
pub mod walks;
pub mod world;

/// The name of a program that runs other protocols than ours.
pub static OTHER_PROGRAM: std::sync::OnceLock<String> = std::sync::OnceLock::new();

/// The program's name, for messages and suggested commands.
pub fn program() -> &'static str {
    OTHER_PROGRAM.get().map_or("fencepost-model", String::as_str)
}
