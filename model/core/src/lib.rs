//! The part of `fencepost-model` that needs full optimisation: the searches, the actors, and the registry that compiles
//! each search for each protocol.
//!
//! This crate has no public API. Depend on `fencepost-model`, which re-exports the names that the manual shows.

#![allow(missing_docs, clippy::missing_panics_doc, reason = "`pub` only gives `fencepost-model` and the tests access")]
#![allow(rustdoc::private_intra_doc_links, reason = "its readers work on it, and document the private items too")]

pub mod drawing;
pub mod engine;
pub mod findings;
pub mod harness;
pub mod protocols;
pub mod registry;
