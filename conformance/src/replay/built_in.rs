//! Reads the built-in traces, on all cores.

use fencepost_fixtures::{Fixture, corpus};

use crate::pool;

/// Parses the built-in traces whose id is `wanted`.
pub(crate) fn built_in(wanted: impl Fn(&str) -> bool) -> impl Iterator<Item = Fixture> {
    let files: Vec<_> = corpus::files().iter().filter(|file| wanted(file.id)).collect();
    let parsed = pool::map_on_all_cores(&files, |file| file.read());
    parsed.into_iter().flatten().map(|fixture| fixture.expect("the built-in traces are valid"))
}
