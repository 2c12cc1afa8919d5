//! Serves counterexamples in Stateright's explorer.

pub mod address;
