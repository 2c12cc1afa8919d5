//! Decides whether the runs have shown each named bug, whether its fix stops the same steps, and whether the user's changes
//! to its tables had an effect.

use std::sync::Arc;

use fencepost_engine::keys::About;
use fencepost_engine::limits::Limits;
use fencepost_registry::config::Question;
use fencepost_registry::{ModelInstance, Registry};

use super::effects::remark_unless_effective;
use super::judge::Remark;
use super::outcome::{Run, run_of};
use crate::cause::{Case, Diagnoser, Diagnosis};
use crate::compare::Wanted;
use crate::question::change::{OwnChange, Reach};
use crate::route::{BugRun, Column, Comparison, NamedBug, Table};

#[derive(Default)]
pub(super) struct Confirmations {
    /// The names of the bugs that appeared, each with a sentence about its fix.
    pub(super) confirmed: Vec<(String, String)>,
    pub(super) remarks: Vec<(Arc<dyn ModelInstance>, Remark)>,
    /// True if a search has ended at its table's rows without the bug, which another property could still show.
    pub(super) needs_all_states: bool,
}

impl Confirmations {
    pub(super) fn of(comparisons: &[Comparison], runs: &[Run], registry: &Registry, limits: &Limits) -> Self {
        let mut all = Self::default();
        for comparison in comparisons {
            comparison.bugs.iter().for_each(|(bug, tables)| all.add_bug(bug, tables, runs, registry));
            // A finding is the user's own question, which requires these effects itself.
            if comparison.bugs.iter().all(|(bug, _)| bug.finding().is_none()) {
                all.remarks.extend(absent_faults(&comparison.tables, runs));
                all.remarks.extend(idle_change(&comparison.tables, runs, limits));
            }
        }
        all
    }

    /// A past bug or a known limit must appear. For a finding, the matrix or the user's expectations decide the check.
    fn add_bug(&mut self, bug: &NamedBug, tables: &[Table], runs: &[Run], registry: &Registry) {
        let buggy: Vec<_> = tables.iter().filter_map(|table| run_of(runs, table.before())).collect();
        let is_changed = tables.iter().any(|table| table.changes.is_some());
        let finished = buggy.iter().filter(|run| run.unviolated.is_some());
        let results: Vec<_> = finished.map(|run| shown(bug, run, is_changed, registry)).collect();
        let remark = match results.iter().min_by_key(|result| result.is_err()) {
            Some(Ok(case)) => {
                let fix = if bug.safe_fix().is_some() { " With its fix alone, the same steps do not." } else { "" };
                let sentence = format!(
                    "Its counterexample violates {} in {} steps.{fix}",
                    case.property_name(),
                    case.path.steps()
                );
                return self.confirmed.push((bug.name(), sentence));
            }
            _ if bug.finding().is_some() || results.len() < buggy.len() => return,
            _ if buggy.iter().any(|run| run.ended_at_rows) => return self.needs_all_states = true,
            Some(Err(problem)) if is_changed => {
                Remark::Untested(None, format!("{problem} {}, so they do not test its fix.", bug.name()))
            }
            Some(Err(problem)) => Remark::Difference(format!("{} {problem}", bug.name())),
            None => return,
        };
        // Of a KIP's tables, the remark names the one that has the bug's property as a row.
        let has_row = |table: &&Table| {
            let find = |name| table.before().instance.find_property(name).ok();
            table.wording.is_some_and(|one| one.properties.iter().any(|row| find(row) == find(&bug.shortest.property)))
        };
        let own = tables.iter().find(has_row).and_then(|table| run_of(runs, table.before()));
        self.remarks.push((Arc::clone(&own.unwrap_or(buggy[0]).instance), remark));
    }
}

/// Each fault that the user has switched on must occur in some column, unless a limit has ended a search.
fn absent_faults(tables: &[Table], runs: &[Run]) -> Vec<(Arc<dyn ModelInstance>, Remark)> {
    let changed = tables.iter().filter_map(|table| Some((table, table.changes.as_ref()?)));
    let columns: Vec<_> =
        changed.clone().flat_map(|(table, _)| &table.columns).filter_map(|(_, config)| run_of(runs, config)).collect();
    let whole =
        columns.iter().find(|run| !run.ended_at_rows).filter(|_| columns.iter().all(|run| run.unviolated.is_some()));
    let Some((run, rest)) = whole.and_then(|run| Some((run, run.unviolated.as_ref()?))) else { return Vec::new() };
    let has_occurred = |key: &str| {
        let mut observed = columns.iter().filter_map(|run| run.instance.observed());
        observed.any(|seen| seen.faults.iter().any(|fault| fault.key == key && seen.has(fault)))
    };
    let keys = run.job.config.iter().flat_map(|config| &config.bounds).filter(|key| {
        changed.clone().flat_map(|(_, changes)| &changes.bounds).any(|(name, _)| key.is_named(name))
            && !has_occurred(&key.name)
    });
    let remarks = keys.flat_map(|key| {
        let absent = rest.absent_faults(&|other| other == key.name).into_iter();
        absent.map(|sentence| (Arc::clone(&run.instance), Remark::Untested(Some(key.name.clone()), sentence)))
    });
    remarks.collect()
}

/// The user's rules must take effect in some table, unless they only repeat the fix.
fn idle_change(tables: &[Table], runs: &[Run], limits: &Limits) -> Option<(Arc<dyn ModelInstance>, Remark)> {
    let changed = tables.iter().filter_map(|table| run_of(runs, table.column(Column::Change)?));
    let pairs = changed.filter_map(|run| Some((run, run.job.config.as_ref()?, run.job.baseline.as_ref()?)));
    let remarks = pairs.filter(|(_, with, without)| with.instance.name() != without.instance.name()).map(
        |(run, with, without)| {
            let is_own =
                |rule: &&About| !without.rules.iter().any(|other| other.name == rule.name && other.value == rule.value);
            let keys: Vec<_> = with.rules.iter().filter(is_own).map(|rule| rule.name.as_str()).collect();
            run.unviolated.as_ref()?;
            let key = keys.join(", ");
            let change = OwnChange { words: format!("the rule `{key}`"), key, without: without.question().clone() };
            Some((Arc::clone(&run.instance), remark_unless_effective(&change, [with, without], Reach::Bounds, limits)?))
        },
    );
    remarks.collect::<Option<Vec<_>>>()?.into_iter().next()
}

/// True if the steps no longer violate their property with the fix, or if the bug has no fix to try.
fn is_stopped(bug: &NamedBug, case: &Case, diagnoser: &Diagnoser<'_>) -> bool {
    bug.fix.as_ref().is_none_or(|fix| !diagnoser.survives(case, [fix]))
}

/// A violation of the run that is the bug, and that its fix stops. In the user's own bounds, any of its properties counts.
fn shown(bug: &NamedBug, run: &Run, is_changed: bool, registry: &Registry) -> Result<Case, &'static str> {
    let diagnoser = Diagnoser::quick(registry);
    let instance = run.instance.as_ref();
    let BugRun { configuration, property, path } = &bug.shortest;
    // For the bug's own property, its fix is enough, unless the steps are known to have another cause.
    let is_same = |diagnosis: &Diagnosis, case: &Case| {
        let has_cause =
            if diagnosis.known().is_some() { bug.is_cause(diagnosis) } else { case.property_id() == property };
        has_cause && is_stopped(bug, case, &diagnoser)
    };
    let mut found: Vec<_> = run.paths().filter_map(|(_, id, path)| diagnoser.case_at(instance, path, id)).collect();
    found.sort_by_key(|case| case.property_id() != property);
    // A brief table names only the causes of its rows.
    let diagnosis =
        |case: &Case| run.causes.get(case.property_id()).cloned().unwrap_or_else(|| diagnoser.diagnose(case));
    if is_changed
        && let Some(case) =
            found.iter().find(|case| is_stopped(bug, case, &diagnoser) && is_same(&diagnosis(case), case))
    {
        return Ok(case.clone());
    }
    // A shorter violation with another cause can hide the bug.
    let first = found.first().filter(|case| case.property_id() == property);
    let behind = |first: &Case| {
        let example = match path {
            Some(path) => diagnoser.case_at(registry.resolve(configuration).ok()?.as_ref(), path, property)?,
            None if is_changed => {
                diagnoser.searched(Question::parse(configuration).ok()?, first.property, &diagnoser.limits)?
            }
            None => first.clone(),
        };
        let search = |question: &Question| {
            if *question == first.question {
                Ok(Some(first.clone()))
            } else {
                diagnoser.decided(question, first.property, &diagnoser.limits)
            }
        };
        let wanted = Wanted { known: &example, is_same: &is_same, may_apply: &|fix| Some(fix) != bug.fix.as_ref() };
        wanted.find(&diagnoser, std::slice::from_ref(&first.question), &search).ok()?
    };
    match first.and_then(behind) {
        Some(case) if is_stopped(bug, &case, &diagnoser) => Ok(case),
        Some(_) if !is_changed => Err("remains with its fix"),
        _ if !is_changed => Err("does not appear"),
        _ if instance.walks().is_some() => Err("These random walks do not show the bug"),
        _ if first.is_some() => Err("These bounds show another cause, and not the bug"),
        _ => Err("These bounds are too small to show the bug"),
    }
}
