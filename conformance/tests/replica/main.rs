//! Tests of the reference's replication (docs/protocols/replication.md): its decision tables, the scenarios that broke
//! each earlier protocol, and random schedules with faults.

mod administration;
mod cache;
mod cluster;
mod disk;
mod following;
mod future;
mod invariants;
mod isr;
mod leading;
mod mutants;
mod properties;
mod random;
mod scenarios;
mod serving;
mod tables;
mod truncating;
mod upgrade;
mod world;
