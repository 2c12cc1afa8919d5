//! Tests of the group coordinator.

mod assignor;
mod classic_groups;
mod durability;
mod group;
mod invariants;
mod members;
mod mutants;
mod properties;
mod records_kafka_bytes;
mod records_properties;
mod records_refused;
mod tables;
mod traces;
