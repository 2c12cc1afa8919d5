//! Describes the protocol's states and steps for a reader.

pub(super) mod harm;
mod inputs;
pub(super) mod scene;
pub mod text;
