//! Tests of the checker's rules on values, through its module `testing`. Inline tests would compile the library twice.

mod advice;
mod bugs;
mod causes;
mod clusters;
mod commands;
mod embedded;
mod equal_events;
mod hunt_reports;
mod ladder;
mod losses;
mod plans;
mod records;
mod route;
mod stored_paths;
mod stories;
mod traces;

use std::time::Duration;

use fencepost_model::testing::hunt::Options;

pub(crate) fn with_effort(seconds: u64) -> Options {
    Options { threads: 1, effort: Some(Duration::from_secs(seconds)), replays_stored: true, ..Options::default() }
}
