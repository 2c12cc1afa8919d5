//! Searches the columns of a bug's table that the check itself has not run, such as a finding's design with our fix.
//!
//! Only the summary and the Markdown report print them. They change no verdict, so a job's exit code and its other reports do
//! not depend on whether it runs on a terminal.

use indexmap::IndexSet;

use super::CliError;
use super::announcer::Display;
use super::limits::Watchdog;
use super::overrides::Overrides;
use crate::check::outcome::Outcome;
use crate::check::plan::Method;
use crate::check::{self, Options};
use crate::matrix::Matrix;
use crate::registry::Registry;
use crate::route::BugTable;

/// Returns `None` if no column is missing, or if the check has needed several machines.
pub(super) fn missing(
    tables: &[BugTable],
    outcome: &Outcome,
    (options, method): (&Options, Method<'_>),
    registry: &Registry,
) -> Result<Option<Outcome>, CliError> {
    let has_run = |name: &&str| outcome.runs.iter().any(|run| run.subject.name() == *name && run.file.is_none());
    let names = tables.iter().flat_map(BugTable::columns).map(|(_, name)| name.as_str()).filter(|name| !has_run(name));
    let names = Vec::from_iter(names.collect::<IndexSet<_>>());
    if names.is_empty() || options.spread.as_ref().is_some_and(|spread| spread.team.hosts.len() > 1) {
        return Ok(None);
    }
    let checks = Overrides::default().checks(&names, None, registry)?;
    let options = Options { globs: Vec::new(), bless: false, ..options.clone() };
    let watchdog = Watchdog::start(&options.limits, |_| {});
    let no_matrix = |_: &str| Ok(Matrix::default());
    let mut further = check::against(registry, &options, method, &checks, Display::start().watcher(), &no_matrix)?;
    drop(watchdog);
    further.attribute(registry, &|_, _| true);
    Ok(Some(further))
}
