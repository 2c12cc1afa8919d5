//! The model checker: the `Protocol` trait, the `World` that runs its actors, and the searches.
//!
//! Nothing here knows a particular protocol.

pub mod actors;
#[doc(hidden)]
pub mod assertion;
#[doc(hidden)]
pub mod comparison;
pub mod condition;
pub(crate) mod copying;
pub mod distributed;
#[doc(hidden)]
pub mod effort;
#[doc(hidden)]
pub mod events;
#[doc(hidden)]
pub mod fair;
pub mod goals;
pub mod keys;
pub mod limits;
pub mod parity;
pub mod path;
#[doc(hidden)]
pub mod plot;
pub mod protocol;
pub(crate) mod repeat;
pub mod runs;
pub mod scene;
#[doc(hidden)]
pub mod script;
pub mod search;
pub mod simulate;
pub mod story;
pub mod survey;
pub(crate) mod swarm;
#[doc(hidden)]
pub mod symbolic;
pub mod walks;
pub mod world;

/// The name of a program that runs other protocols than ours.
#[doc(hidden)]
pub static OTHER_PROGRAM: std::sync::OnceLock<String> = std::sync::OnceLock::new();

/// The program's name, for messages and suggested commands.
#[doc(hidden)]
pub fn program() -> &'static str {
    OTHER_PROGRAM.get().map_or("fencepost-model", String::as_str)
}
