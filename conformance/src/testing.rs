//! The internals that this crate's test binaries use. They are not part of the public API.

pub use crate::commands::Cli;
pub use crate::protocols::reference::Reference;
pub use crate::replay::bugs::fixed_variant;
pub use crate::replay::planted::{PlantedBug, failing_traces, planted_bugs};
pub use crate::report::failure::failure;
