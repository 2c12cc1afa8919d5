//! The part of `fencepost-model` that needs full optimisation: the searches, the actors, and the registry that compiles
//! each search for each protocol.
//!
//! Depend on `fencepost-model`, which re-exports these modules. Only its paths are stable. Hidden items exist for its
//! commands, and may change at any time.

pub mod drawing;
pub mod engine;
pub mod findings;
pub mod protocols;
pub mod registry;
