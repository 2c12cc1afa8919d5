//! What the unit tests of several models share. This package also runs those tests; see its manifest.

#![allow(missing_docs, reason = "only tests use this crate")]

pub mod corruption;
pub mod corruptions;
