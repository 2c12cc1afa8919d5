//! Tests of the group coordinator.

mod classic_groups;
mod durability;
mod group;
mod members;
mod mutants;
mod properties;
mod records_kafka_bytes;
mod records_properties;
mod records_refused;
mod tables;
mod traces;
