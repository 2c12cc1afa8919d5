//! The parameters of a run: a variant's rules, a mutant and bounds.

pub(super) mod added;
pub mod bounds;
pub mod mutant;
pub mod rules;
