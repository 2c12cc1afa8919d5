//! The parameters of a run: a variant's rules, a mutant and bounds.

pub mod bounds;
pub mod mutant;
