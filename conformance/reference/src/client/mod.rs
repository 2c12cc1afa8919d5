//! A consumer of one partition, and simplified brokers for it, as specified in docs/protocols/consumers.md. It
//! implements KIP-320, the alternatives from that KIP's discussion, and a fixed variant.
//!
//! The decisions are pure functions, with one module per subject:
//!
//! | Section | Module |
//! | --- | --- |
//! | 1 fetch states and positions | [`state`] |
//! | 2, 8 leaders and topic ids | [`metadata`] |
//! | 2, 3 position validation | [`validation`] |
//! | 4, 9 fetch responses | [`fetching`] |
//! | 5, 7 offset resets | [`reset`] |
//! | 7c the client's epoch cache | [`history`] |
//!
//! [`reader`] holds the client's state and handles its inputs, `positions` changes its position, and `requests` sends
//! requests and applies responses. [`message`] defines those messages, and [`leader`] is the broker.
//!
//! The client has no clock, randomness or threads. [`rules`] holds the differences between variants, and [`mutant`] lists
//! the mutants.

pub mod fetching;
pub mod history;
pub mod leader;
pub mod message;
pub mod metadata;
pub mod mutant;
pub mod names;
mod positions;
pub mod reader;
pub mod record;
mod requests;
pub mod reset;
pub mod rules;
pub mod state;
pub mod validation;
