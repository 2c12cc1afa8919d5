//! Reads the built-in traces, and recognises their copies.

use fencepost_fixtures::{Document, Fixture, corpus};

use crate::pool;

/// Parses the built-in traces whose id is `wanted`, on all cores.
pub(crate) fn built_in(wanted: impl Fn(&str) -> bool) -> impl Iterator<Item = Fixture> {
    let files: Vec<_> = corpus::files().iter().filter(|file| wanted(file.id)).collect();
    let parsed = pool::map_on_all_cores(&files, |file| file.read());
    parsed.into_iter().flatten().map(|fixture| fixture.expect("the built-in traces are valid"))
}

/// True if the trace tests what the built-in one with its id does. The words that only describe it do not count.
pub(crate) fn is_built_in(trace: &Document) -> bool {
    let own = trace.header();
    let Some(mut ours) = corpus::find(own.id.as_str()) else { return false };
    let header = ours.header_mut();
    header.title.clone_from(&own.title);
    header.origin.clone_from(&own.origin);
    header.rests_on.clone_from(&own.rests_on);
    header.holds_for.clone_from(&own.holds_for);
    ours == *trace
}
