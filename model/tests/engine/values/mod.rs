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

use fencepost_model::testing::hunt::{Hunt, HuntResult, Label, Options, request_of};
use fencepost_registry::Registry;
use fencepost_registry::config::Question;

pub(crate) fn with_effort(seconds: f64) -> Options {
    Options { threads: 1, effort: Some(Duration::from_secs_f64(seconds)), replays_stored: true, ..Options::default() }
}

pub(crate) fn hunted(registry: &Registry, design: &Question, options: Options) -> HuntResult {
    let request = request_of(design.clone(), None, registry).unwrap_or_else(|error| panic!("{design}: {error}"));
    let hunt = Hunt::new(registry, &request, options).unwrap_or_else(|error| panic!("{design}: {error}"));
    hunt.run(Label::of(&design.to_string()), &mut |_, _| {})
}
