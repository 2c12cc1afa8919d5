//! The parts from which several specifications are built. They have no rule of any protocol.

pub mod breaches;
pub mod bugs;
pub mod label_set;
pub mod list;
pub mod one_actor;
pub mod partitions;
pub mod steps;
