//! What a check runs, and what it expects of each search. The arguments are resolved into this once.

use std::sync::Arc;

use fencepost_engine::protocol::Tier;
use fencepost_registry::config::{Question, ResolvedConfig};
use fencepost_registry::{ModelInstance, Registry, matches};

use super::CheckError;
use super::rows::{Columns, Rows};
use crate::question::change::is_changed;
use crate::question::{Policy, Request};
use crate::route::{Column, Comparison, Rejected, Table};

/// A check of more configurations than this lists them by protocol, except for those that the user named.
pub(crate) const FEW: usize = 12;

/// What makes a search pass.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Expects {
    /// The results of its row in the matrix.
    Matrix,
    /// Any violations, because it is a column of a bug's table.
    Anything,
    /// What its policy allows. It is one of the user's questions, or the user's column of a bug's table.
    Policy,
    /// Nothing. Only a table prints it, so it changes neither the exit code nor the other reports.
    Nothing,
}

/// The search of one configuration.
#[derive(Clone)]
pub(crate) struct Job {
    pub(crate) instance: Arc<dyn ModelInstance>,
    pub(crate) protocol: &'static str,
    pub(crate) expects: Expects,
    /// Its rules and bounds. `None` for one of many rows of the matrix, which get neither warnings nor a column.
    pub(crate) config: Option<ResolvedConfig>,
    /// The user's question. A baseline has it too, if that is a story.
    pub(crate) own: Option<Request>,
    /// The same bounds without the user's change, or without the KIP or the fix of its column.
    pub(crate) baseline: Option<ResolvedConfig>,
    /// Judges its violations, with [`Expects::Policy`].
    pub(crate) policy: Policy,
    /// True if an argument has its full name, or that of a bug which it is a column of.
    pub(crate) is_named: bool,
    /// False if it runs only for a bug's table.
    pub(crate) is_asked: bool,
    /// The properties whose causes a report prints even if their violations are expected, one bit each.
    pub(crate) explained: u64,
}

/// The searches that one `check` runs, and the tables that it prints from them.
///
/// The arguments are resolved into a plan once, before the first search. Each job says what its results are judged
/// against.
#[derive(Clone, Default)]
pub(crate) struct Plan {
    pub(crate) jobs: Vec<Job>,
    pub(crate) comparisons: Vec<Comparison>,
    /// True if no argument selects configurations, so that all of the matrix is checked.
    pub(crate) is_whole: bool,
    /// True if the searches of a KIP's columns go beyond the properties in its rows.
    pub(crate) has_alternatives: bool,
    /// The large configurations that match the arguments but need `--all`.
    pub(crate) not_run: Vec<String>,
    /// What the models of the named Kafka releases assume.
    pub(crate) assumptions: Vec<String>,
}

impl Job {
    fn new(config: &ResolvedConfig, expects: Expects) -> Self {
        Self { config: Some(config.clone()), is_named: true, ..Self::of(&config.instance, config.protocol, expects) }
    }

    fn of(instance: &Arc<dyn ModelInstance>, protocol: &'static str, expects: Expects) -> Self {
        Self {
            instance: Arc::clone(instance),
            protocol,
            expects,
            config: None,
            own: None,
            baseline: None,
            policy: Policy::default(),
            is_named: false,
            is_asked: false,
            explained: 0,
        }
    }

    pub(crate) fn is_judged(&self) -> bool {
        self.expects != Expects::Nothing
    }

    /// True for the user's column of a bug's table.
    pub(crate) fn is_changed_column(&self) -> bool {
        self.expects == Expects::Policy && self.own.is_none()
    }

    /// True if a table can print it in the column of `config`. A file or a change has expectations of its own.
    pub(crate) fn fills(&self, config: &ResolvedConfig) -> bool {
        let is_file = self.own.as_ref().is_some_and(|own| own.file.is_some());
        if is_file || self.is_changed_column() {
            Arc::ptr_eq(&self.instance, &config.instance)
        } else {
            self.instance.name() == config.instance.name()
        }
    }
}

impl Plan {
    /// Adds the rows of the matrix that match the globs, or all if there are none. The large ones need `all`, or their
    /// full name.
    pub(crate) fn add_rows(&mut self, globs: &[String], all: bool, registry: &Registry) -> Result<(), CheckError> {
        let selected = registry.select(globs)?;
        for entry in &registry.protocols {
            for instance in entry.instances.iter().filter(|one| selected.iter().any(|other| Arc::ptr_eq(one, other))) {
                let is_named = globs.iter().any(|glob| glob == instance.name());
                if all || is_named || instance.tier() == Tier::Smoke {
                    self.jobs.push(Job { is_named, is_asked: true, ..Job::of(instance, entry.name, Expects::Matrix) });
                } else {
                    self.not_run.push(instance.name().to_owned());
                }
            }
        }
        if let Some(glob) = globs.iter().find(|glob| !self.jobs.iter().any(|job| matches(glob, job.instance.name()))) {
            return Err(CheckError::OnlyFull(glob.clone()));
        }
        let count = self.jobs.len();
        for job in self.jobs.iter_mut().filter(|job| job.is_named || count <= FEW) {
            job.config = registry.configure(job.instance.question()).ok();
            job.is_named |= count == 1;
            job.explained = if job.is_named { u64::MAX } else { 0 };
        }
        self.is_whole = globs.is_empty();
        Ok(())
    }

    /// Adds a question, and the search for the column of its baseline if it has one.
    pub(crate) fn add_question(&mut self, own: Request, registry: &Registry) {
        let baseline = baseline(&own, registry);
        if let Some(config) = &baseline {
            let story = own.story.is_some().then(|| Request {
                config: config.clone(),
                expected: <_>::default(),
                ..own.clone()
            });
            self.jobs.push(Job { own: story, explained: u64::MAX, ..Job::new(config, Expects::Nothing) });
        }
        let job = Job { baseline, is_asked: true, explained: u64::MAX, ..Job::new(&own.config, Expects::Policy) };
        self.jobs.push(Job { policy: own.policy.clone(), own: Some(own), ..job });
        // The judged jobs come before the baselines.
        self.jobs.sort_by_key(|job| job.expects);
    }

    /// Adds the searches of a comparison, including those of the columns that decide nothing.
    pub(crate) fn add_comparison(&mut self, comparison: Comparison, registry: &Registry) {
        for config in comparison.alternatives.iter().flatten() {
            self.column(config, Expects::Anything, registry).explained = u64::MAX;
        }
        for Rejected { config, taken, .. } in &comparison.rejected {
            self.column(taken, Expects::Anything, registry).explained = u64::MAX;
            let job = self.column(config, Expects::Anything, registry);
            job.explained = u64::MAX;
            job.baseline = Some(taken.clone());
        }
        let is_kip = comparison.kip.is_some();
        let is_past = comparison.bugs.iter().any(|(bug, _)| bug.past().is_some());
        for table in &comparison.tables {
            let needs_only_rows = is_kip && !self.has_alternatives && table.column(Column::Change).is_none();
            for (column, config) in &table.columns {
                let expects = match column {
                    Column::Change => Expects::Policy,
                    Column::Before => Expects::Anything,
                    Column::With if is_past => Expects::Anything,
                    Column::With | Column::Latest if is_kip => Expects::Anything,
                    Column::With | Column::Latest => Expects::Nothing,
                };
                let job = self.column(config, expects, registry);
                job.explained |= if needs_only_rows { rows_of(table) } else { u64::MAX };
                match column {
                    Column::Change => {
                        job.baseline = table.column(Column::With).or(Some(table.before())).cloned();
                        job.policy = Policy::of_column(config.instance.as_ref());
                    }
                    Column::With if job.baseline.is_none() && job.own.is_none() => {
                        job.baseline = Some(table.before().clone());
                    }
                    _ => {}
                }
            }
        }
        // A KIP's table need not have the bounds in which one of its bugs appears.
        let explained = if self.has_alternatives { u64::MAX } else { 0 };
        for table in comparison.bugs.iter().flat_map(|(_, tables)| tables) {
            if self.jobs.iter().any(|job| job.fills(table.before())) {
                continue;
            }
            for (_, config) in table.columns.iter().filter(|(column, _)| *column != Column::Latest) {
                self.column(config, Expects::Anything, registry).explained |= explained;
            }
        }
        self.comparisons.push(comparison);
    }

    /// The job of a column. Designs with one name share it, and a row of the matrix keeps its pinned results.
    fn column(&mut self, config: &ResolvedConfig, expects: Expects, registry: &Registry) -> &mut Job {
        // The user's change can equal another column, and must still be judged against its baseline.
        let is_enough = |job: &Job| match expects {
            Expects::Nothing => true,
            Expects::Policy => false,
            _ => job.expects != Expects::Nothing,
        };
        let at = self.jobs.iter().position(|job| job.fills(config) && is_enough(job)).unwrap_or_else(|| {
            let row =
                registry.instances().find(|row| expects == Expects::Anything && row.name() == config.instance.name());
            let as_row =
                |row: &Arc<dyn ModelInstance>| Job { instance: Arc::clone(row), ..Job::new(config, Expects::Matrix) };
            self.jobs.push(row.map_or_else(|| Job::new(config, expects), as_row));
            self.jobs.len() - 1
        });
        let job = &mut self.jobs[at];
        (job.is_named, job.config) = (true, Some(config.clone()));
        job
    }

    /// The columns of the KIPs' tables within the user's own bounds. Their searches can end when all rows have failed.
    pub(crate) fn columns(&self) -> Columns {
        let mut all = Columns::new();
        if self.has_alternatives {
            return all;
        }
        let mut whole: Vec<_> = self.jobs.iter().filter(|job| job.is_asked).map(|job| job.instance.name()).collect();
        for table in self.comparisons.iter().flat_map(|comparison| &comparison.tables) {
            if table.changes.is_none() || table.wording.is_none() || table.column(Column::Change).is_some() {
                whole.extend(table.columns.iter().map(|(_, config)| config.instance.name()));
                continue;
            }
            for (column, config) in &table.columns {
                let rows: &mut Rows = all.entry(config.instance.name().to_owned()).or_default();
                rows.shown |= rows_of(table);
                rows.has_others |= *column == Column::Before;
            }
        }
        // Another argument can ask for all properties of the same configuration.
        all.retain(|name, _| !whole.contains(&name.as_str()));
        all
    }
}

/// The baseline of a question with a rule or a mutant, within the same bounds. It keeps the settings if the bounds need them.
///
/// Settings alone are only bounds here, so a known bug that they allow still fails the check.
fn baseline(request: &Request, registry: &Registry) -> Option<ResolvedConfig> {
    if !is_changed(&request.given, &request.config) {
        return None;
    }
    let without = request.baseline.clone()?;
    let with_settings = Question { bounds: [&without.bounds[..], &request.given.bounds].concat(), ..without.clone() };
    [without, with_settings].iter().find_map(|question| registry.configure(&request.in_story(question)).ok())
}

/// The rows of a KIP's table, one bit each.
fn rows_of(table: &Table) -> u64 {
    let names = table.wording.into_iter().flat_map(|wording| &wording.properties);
    names.map(|name| 1 << table.before().instance.find_property(name).expect("a row has a property")).sum()
}
