//! Describes the protocol's states and steps for a reader.

pub mod text;
