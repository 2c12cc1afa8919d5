//! Tests of the reference consumer (docs/protocols/consumers.md): its decision tables, and random schedules with
//! faults.

mod properties;
mod tables;
mod world;
