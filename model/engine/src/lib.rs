//! The model checker: the `Protocol` trait, the `World` that runs its actors, and the searches.
//!
//! Nothing here knows a particular protocol. The modules form the groups below, and `fixtures/tests/format/layers.rs` checks
//! that none imports a later one.

#![allow(missing_docs, clippy::missing_panics_doc, reason = "`pub` only gives fencepost's other crates access")]
#![allow(rustdoc::private_intra_doc_links, reason = "its readers work on it, and document the private items too")]

// The floor: what a model implements and uses.
mod commands;
pub mod condition;
pub mod copying;
pub mod diagram;
pub mod events;
pub mod fairness;
pub mod keys;
pub mod nouns;
pub mod outcome;
pub mod protocol;
pub mod scene;
pub mod shortcuts;
pub mod verbs;
pub mod world;

// What several models share.
pub mod harness;
mod hasher;
pub mod parts;

// What the searches share.
pub mod actors;
pub mod assertion;
pub(crate) mod effect;
pub mod effort;
pub mod erased;
pub mod flags;
pub mod limits;
pub mod path;
pub mod reads;
pub mod repeat;
pub mod simulate;
pub mod timeline;

// Paths as pictures.
pub mod drawing;

// The searches.
pub mod comparison;
pub mod expand;
pub mod fair;
pub(crate) mod panic_search;
pub mod parity;
pub mod plot;
pub mod runs;
pub mod script;
pub mod survey;
pub mod swarm;
pub mod symbolic;
pub mod walks;

// The choice of a search, and its users.
pub mod compiled;
pub mod goals;
pub mod predicate;
pub mod search;
pub mod state_space;

#[cfg(test)]
mod counters;

/// The name of a program that runs other protocols than ours.
pub static OTHER_PROGRAM: std::sync::OnceLock<String> = std::sync::OnceLock::new();

/// The program's name, for messages and suggested commands.
pub fn program() -> &'static str {
    OTHER_PROGRAM.get().map_or("fencepost-model", String::as_str)
}
