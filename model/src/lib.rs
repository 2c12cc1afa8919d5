//! Stateright actor models of Kafka's epoch protocols, with a model checker and a trace exporter.
//!
//! This example finds a shortest path on which a running broker's high watermark falls under the rules of KIP-101:
//!
//! ```
//! use fencepost_model::engine::{limits::Limits, world::WorldState};
//! use fencepost_model::{protocols::replication::Replication, registry::Registry, render::show};
//!
//! let falls = |before: &WorldState<Replication>, after: &WorldState<Replication>| {
//!     before.actors.brokers().iter().zip(after.actors.brokers()).any(|(old, new)| new.up && new.high < old.high)
//! };
//! let name = "replication/kip-101/fast-fail-over";
//! let (instance, found) = Registry::shipped().shortest_path(name, &Limits::default(), falls)?;
//! if let Some(path) = found.path {
//!     println!("{}", show::text(instance.as_ref(), &path, None)?);
//! }
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! `docs/guide/change-a-model.md` explains such questions, and `docs/guide/own-protocol.md` shows how to check a
//! protocol of your own.

#![allow(
    missing_docs,
    clippy::missing_panics_doc,
    clippy::must_use_candidate,
    clippy::return_self_not_must_use,
    reason = "in the private modules, an item is `pub` only so that `testing` can export it"
)]

mod assessment;
mod bugs;
mod cause;
mod check;
mod commands;
mod compare;
mod demos;
mod embedded;
mod error;
mod explorer;
mod export;
mod hunt;
mod matrix;
mod output;
mod question;
mod question_file;
mod record;
#[warn(missing_docs, clippy::missing_panics_doc, clippy::must_use_candidate)]
pub mod render;
mod report;
mod request;
mod route;
mod search_choice;
mod settings;
mod story;
mod terminal;
#[doc(hidden)]
pub mod testing;
mod text_search;
#[doc(hidden)]
pub mod traces;

/// The command line of `fencepost-model`, for programs that run it with their own protocols.
pub mod cli {
    pub use crate::commands::main;
}

/// What a protocol implements and uses.
pub mod engine {
    /// Events after which some properties are no longer claimed.
    pub mod condition {
        pub use fencepost_engine::condition::Condition;
    }

    /// The bounds that `--set` can change.
    pub mod keys {
        pub use fencepost_engine::keys::Key;
    }

    /// The limits of a search.
    pub mod limits {
        pub use fencepost_engine::limits::{Limits, StopReason};
    }

    /// The traits of a protocol, its properties and its configurations.
    pub mod protocol {
        pub use fencepost_engine::protocol::{Catalogue, Claim, Configuration, Goal, Protocol, Tier, Walk, Walks};
        pub use fencepost_registry::traces::Exported;
    }

    /// A state as a table of named values.
    pub mod scene {
        pub use fencepost_engine::scene::{Harm, Row, Scene};
    }

    /// What a protocol declares to get a faster search.
    pub mod survey {
        pub use fencepost_engine::reads::{Hints, Reads, Scope};
    }

    /// The actors and their network, as a Stateright model.
    pub mod world {
        pub use fencepost_engine::world::{Action, ActionOf, Envelope, World, WorldState};
    }
}

/// The models whose states a program can read.
pub mod protocols {
    pub use {
        fencepost_compaction as compaction, fencepost_consumer as consumer, fencepost_fencing as fencing,
        fencepost_replication as replication,
    };
}

/// The protocols that the commands can run.
pub mod registry {
    pub use fencepost_registry::{ModelInstance, Registry};
}
