//! Searches the columns of a bug's table that the check itself has not run, such as a finding's design with our fix.
//!
//! Only the summary and the Markdown report print them. They change no verdict, so a job's exit code and its other reports do
//! not depend on whether it runs on a terminal.

use fencepost_core::registry::{Entry, Registry};
use indexmap::IndexSet;

use super::limits::Watchdog;
use super::overrides::Overrides;
use crate::check::outcome::{Outcome, Run};
use crate::check::plan::{Engine, Method};
use crate::check::rows::{Columns, Rows};
use crate::check::{self, Options};
use crate::error::CliError;
use crate::matrix::Matrix;
use crate::output::announcer::Display;
use crate::render::check::named;
use crate::render::check::summary::View;
use crate::route::BugTable;

/// Returns `None` if no column is missing. It also does so if the check was cut short or needed several machines, because
/// these searches are as large as its own.
pub(crate) fn missing(
    view: &View,
    outcome: &Outcome,
    options: &Options,
    engine: Engine,
    registry: &Registry,
) -> Result<Option<Outcome>, CliError> {
    let names = view.bugs.iter().flat_map(BugTable::columns).map(|(_, name)| name.as_str());
    let names = Vec::from_iter(names.filter(|name| run_of(outcome, name).is_none()).collect::<IndexSet<_>>());
    let has_hosts = options.spread.as_ref().is_some_and(|spread| spread.team.hosts.len() > 1);
    if names.is_empty() || outcome.report.cut || has_hosts {
        return Ok(None);
    }
    let checks = Overrides::default().checks(&names, None, registry)?;
    let options = Options { globs: Vec::new(), bless: false, ..options.clone() };
    let latest = rows_of_latest(&view.bugs, outcome)?;
    let method = Method { engine, columns: Some(&latest).filter(|_| !view.verbose) };
    let watchdog = Watchdog::start(&options.limits, |_| {});
    let no_matrix = |_: &Entry| Ok(Matrix::default());
    let mut further = check::against(registry, &options, method, &checks, Display::start().watcher(), &no_matrix)?;
    drop(watchdog);
    further.attribute(registry, &|_, _| true);
    Ok(Some(further))
}

fn run_of<'a>(outcome: &'a Outcome, configuration: &str) -> Option<&'a Run> {
    outcome.runs.iter().find(|run| run.subject.name() == configuration && run.file.is_none())
}

/// The search of the latest release can end when its rows have failed. That of a fix must also find what the fix breaks.
fn rows_of_latest(tables: &[BugTable], outcome: &Outcome) -> Result<Columns, CliError> {
    let mut all = Columns::new();
    for table in tables {
        let Some((latest, before)) = table.latest.as_ref().zip(run_of(outcome, &table.before)) else { continue };
        let rows = all.entry(latest.clone()).or_insert(Rows { is_latest: true, ..Rows::default() });
        for property in named::rows(&table.bug, before) {
            rows.shown |= 1 << before.subject.find_property(property)?;
        }
    }
    all.retain(|name, _| tables.iter().all(|table| table.with.as_ref() != Some(name)));
    Ok(all)
}
