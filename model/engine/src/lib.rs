//! The model checker: the `Protocol` trait, the `World` that runs its actors, and the searches.
//!
//! Nothing here knows a particular protocol. The modules form the groups below, and `fixtures/tests/format/layers.rs` checks
//! that none imports a later one.

// The floor: what a model implements and uses.
pub mod condition;
pub(crate) mod copying;
pub mod events;
pub mod fairness;
pub mod keys;
pub mod outcome;
pub mod protocol;
pub mod scene;
pub mod verbs;
pub mod world;

// What the searches share.
pub mod actors;
pub mod assertion;
pub(crate) mod effect;
pub mod effort;
pub(crate) mod erased;
pub mod flags;
pub mod limits;
pub mod path;
pub mod reads;
pub mod repeat;
pub mod simulate;
pub mod timeline;

// The searches.
pub mod comparison;
pub mod distributed;
pub mod fair;
pub(crate) mod panic_search;
pub mod parity;
pub mod plot;
pub mod runs;
pub mod script;
pub mod survey;
pub(crate) mod swarm;
pub mod symbolic;
pub mod walks;

// The choice of a search, and its users.
pub mod goals;
pub mod search;
pub mod state_space;

/// The name of a program that runs other protocols than ours.
pub static OTHER_PROGRAM: std::sync::OnceLock<String> = std::sync::OnceLock::new();

/// The program's name, for messages and suggested commands.
pub fn program() -> &'static str {
    OTHER_PROGRAM.get().map_or("fencepost-model", String::as_str)
}
