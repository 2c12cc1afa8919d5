//! Tests of the `fencepost-conformance` commands and the files that they read and write.

mod command_line;
mod expectations;
mod schema;
mod verdicts;
mod verify_log;
