//! Describes the protocol's states and steps for a reader.

pub(super) mod harm;
pub(super) mod messages;
pub(super) mod scene;
pub mod text;
