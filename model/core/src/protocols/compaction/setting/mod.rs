//! The parameters of a run: a variant's rules, a mutant and bounds.

pub(in crate::protocols) mod added;
pub mod bounds;
pub mod mutant;
