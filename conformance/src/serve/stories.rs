//! The traces of seeded random stories. `conformance/stories/write.py` draws the stories, and the checker tells them.

use std::path::Path;

use fencepost_fixtures::Fixture;
use fencepost_fixtures::program::pattern;
use fencepost_fixtures::reader::Reader;

pub(super) const ALL: &str = "consumer/stories/*";
const FOLDER: &str = "consumer/stories/";
const TRACES: &str = include_str!("../../stories/traces.yaml");

/// The traces whose ids `argument` matches. An existing path takes precedence.
pub(super) fn select(argument: &str) -> Vec<Fixture> {
    if !argument.starts_with(FOLDER) || Path::new(argument).exists() {
        return Vec::new();
    }
    let mut reader = Reader::new();
    let all = reader.stream(ALL, TRACES.as_bytes()).map(|fixture| fixture.expect("the stories' traces are valid"));
    all.filter(|fixture| pattern::matches(argument, fixture.id().as_str())).collect()
}
