//! The `check` command. It runs a plan's searches, names their causes, and then decides each verdict once.
//!
//! | module | subject |
//! |---|---|
//! | [`plan`] | the searches of a check, and what each must show |
//! | [`schedule`] | runs the searches on this process's threads |
//! | `look` | the short search that precedes the long ones |
//! | `rows` | what a KIP's table needs from a search |
//! | `stored` | replays the stored counterexamples in a table's column |
//! | `reduced` | the counts of a row's reduced search, for `--bless` |
//! | `memory` | returns a finished search's memory |
//! | [`spread`] | runs each search across several workers |
//! | `confirmation` | whether the runs have shown a named bug |
//! | `experiments` | the further searches that a question's verdict needs |
//! | `compared` | compares a run with that of its baseline |
//! | `judge` | decides each run's verdict, and starts no search |
//! | [`verdict`] | the lines of the report, and the comparison with the matrix |
//! | `details` | the further keys of those lines in JSON |
//! | [`outcome`] | the judged runs |
//! | [`counterexample`] | a violation in short |
//! | `own` | what a question file expects of its own bounds |
//! | `causes` | the names of the causes in such a file |
//! | `story` | the check of a question file with `steps` |
//! | `effects` | the user's faults and changes that a pass must have tested |
//! | `idle_bounds` | the bounds that have no effect |
//! | `path` | judges one path, for `show`, the pages and the explorer |
//! | `scope` | what a run did and did not establish |
//! | `elsewhere` | the findings that break a property outside a run's bounds |
//! | [`progress`] | displays progress during the searches |

pub(crate) mod causes;
pub(crate) mod compared;
mod confirmation;
pub(crate) mod counterexample;
mod details;
pub(crate) mod effects;
pub(crate) mod elsewhere;
mod experiments;
pub(crate) mod idle_bounds;
mod judge;
pub(crate) mod length;
mod look;
mod memory;
pub(crate) mod outcome;
mod own;
pub(crate) mod path;
pub(crate) mod plan;
pub(crate) mod progress;
mod reduced;
pub(crate) mod rows;
pub(crate) mod schedule;
pub(crate) mod scope;
pub(crate) mod spread;
pub(crate) mod stored;
pub(crate) mod story;
pub(crate) mod verdict;

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::{Duration, Instant};

use fencepost_distributed::team::TeamError;
use fencepost_engine::limits::{Limits, peak_bytes};
use fencepost_registry::{Entry, ModelInstance, Registry, UnknownName};

use crate::matrix::{Matrix, MatrixError, Row};

use crate::search_choice::Engine;
use compared::Effects;
use confirmation::Confirmations;
use experiments::Experiments;
use judge::Judge;
use outcome::{CheckResult, Run};
use plan::{Expects, FEW, Job, Plan};
use progress::Watcher;
use rows::Columns;
use schedule::{Decider, Item, Method, Results, UNKNOWN_SIZE, execute, execute_with};
use spread::Spread;
use story::StoryReport;
use verdict::{Dead, Place, Report};

/// The default check collects coverage labels from this many states per configuration.
pub(crate) const SMOKE_LABEL_STATES: usize = 20_000;
/// `check --all` collects coverage labels from this many states per configuration.
pub(crate) const FULL_LABEL_STATES: usize = 1_000_000;
/// The time after `--time-limit` in which the violations that were found may still be explained.
const EXPLAINING: Duration = Duration::from_secs(5);

/// The options of a check.
#[derive(Clone, Debug)]
pub struct Options {
    /// True to include the large configurations.
    pub all: bool,
    /// The number of search threads.
    pub threads: usize,
    /// True to record the results in the matrix as the expected ones.
    pub bless: bool,
    /// The directory of the matrix files.
    pub matrix: PathBuf,
    /// The time, state and memory limits.
    pub limits: Limits,
    /// The workers that share each search, on one or more machines. `None` uses the local search.
    pub spread: Option<Spread>,
}

/// An error that prevents a check from giving a report.
#[derive(Debug, thiserror::Error)]
pub enum CheckError {
    /// The matrix could not be read or written.
    #[error(transparent)]
    Matrix(#[from] MatrixError),
    /// A glob matches no configuration.
    #[error("{0}. `{program} check --list` lists the configurations", program = fencepost_engine::program())]
    Unknown(#[from] UnknownName),
    /// A glob matches only large configurations, and `--all` was not given.
    #[error("`{0}` matches only large configurations; add --all, or give a full name")]
    OnlyFull(String),
    /// `--bless` was combined with a filter, but it must rewrite the whole matrix.
    #[error("--bless rewrites the whole matrix; remove the filter")]
    BlessFiltered,
    /// The results cannot be recorded, because a search was cut short or a handler ignored an event.
    #[error("the matrix was not rewritten: {0}")]
    BlessRefused(String),
    /// The distributed search could not start, or one of its processes failed.
    #[error(transparent)]
    Team(#[from] TeamError),
}

/// How a plan runs.
pub(crate) struct Checker<'a> {
    pub(crate) registry: &'a Registry,
    pub(crate) options: &'a Options,
    pub(crate) engine: Engine,
    pub(crate) matrix_of: &'a dyn Fn(&Entry) -> Result<Matrix, MatrixError>,
    /// Gives the watcher of these searches. It is dropped when they have ended.
    pub(crate) watcher: &'a dyn Fn(&[Job]) -> Box<dyn Watcher>,
    /// False if nobody reads the counterexamples, each of which takes further experiments.
    pub(crate) explains: bool,
    /// The start of the time that the report gives. Planning belongs to it, because it can search too.
    pub(crate) start: Instant,
}

impl Checker<'_> {
    pub(crate) fn run(&self, plan: Plan) -> Result<CheckResult, CheckError> {
        let Self { registry, options, start, .. } = self;
        if options.bless && !plan.is_whole {
            return Err(CheckError::BlessFiltered);
        }
        // Only a check of some rows reads the matrix.
        let entries = registry.protocols.iter().filter(|_| plan.jobs.iter().any(|job| job.expects == Expects::Matrix));
        let mut matrices = Vec::new();
        for entry in entries {
            let names = entry.instances.iter().map(|one| one.name());
            matrices.push((entry, (self.matrix_of)(entry)?.with_later_rows(entry.model(), names)));
            options.bless.then(|| Matrix::prepare_write(&options.matrix, entry.name)).transpose()?;
        }
        // Only the local search collects labels, so a distributed check cannot report unreached ones.
        let whole = plan.is_whole && options.spread.is_none();
        let (judged, others) = plan.jobs.split_at(plan.jobs.partition_point(Job::is_judged));
        let (mut runs, mut places) = self.search(judged, &matrices, whole, Some(&plan.columns()))?;
        let is_cut = |runs: &[Run]| runs.iter().any(|run| run.results.cut().is_some());
        let mut confirmations = Confirmations::of(&plan.comparisons, &runs, registry, &options.limits);
        if confirmations.needs_all_states && !is_cut(&runs) {
            (runs, places) = self.search(judged, &matrices, whole, None)?;
            confirmations = Confirmations::of(&plan.comparisons, &runs, registry, &options.limits);
        }
        let mut report = Report { places, blessing: options.bless, ..Report::default() };
        if !options.bless {
            report.stale = stale(&matrices);
        }
        for (entry, matrix) in matrices.iter().filter(|_| whole && !is_cut(&runs)) {
            let of_protocol = runs.iter().filter(|run| run.job.protocol == entry.name);
            let dead = Dead::judge(entry, matrix, of_protocol, options).into_iter();
            report.dead.extend(dead.filter(|dead| !(options.bless && dead.blessable)));
        }
        if options.bless {
            report.blessed = bless(&matrices, &runs, options)?;
        }
        let remarks = &confirmations.remarks;
        let judge = Judge { is_blessing: options.bless, remarks };
        // Only a run with a violation needs its baseline. The others' experiments come first, so that a column which is only
        // printed cannot use up the time of their verdict.
        let experiments_on = |run: &Run| Experiments::on(run, &judge, registry, &options.limits);
        let mut experiments: Vec<_> =
            runs.iter().map(|run| run.cases.is_empty().then(|| experiments_on(run))).collect();
        // Those columns are as large as the searches that a limit has ended, or that needed several machines.
        let has_hosts = options.spread.as_ref().is_some_and(|spread| spread.team.hosts.len() > 1);
        if !others.is_empty() && !is_cut(&runs) && !has_hosts {
            runs.extend(self.search(others, &[], false, None)?.0);
            experiments.resize_with(runs.len(), || None);
        }
        for index in 0..runs.len() {
            runs[index].effects = Effects::of(&runs[index], &runs, registry, &options.limits);
        }
        let mut judgements = Vec::new();
        for (run, made) in runs.iter().zip(experiments) {
            judgements.push(judge.judge(run, made.unwrap_or_else(|| experiments_on(run))));
        }
        for (run, judgement) in runs.iter_mut().zip(judgements) {
            run.judged = judgement;
        }
        self.explain(&mut runs);
        for run in runs.iter().filter(|run| run.job.is_judged()) {
            report.add(run, options.spread.as_ref());
        }
        (report.seconds, report.peak_memory_bytes) = (start.elapsed().as_secs_f64(), peak_bytes().unwrap_or(0));
        Ok(CheckResult { plan, report, runs, confirmed: confirmations.confirmed })
    }

    /// Adds what a report says beside the verdicts: the counterexamples, and the variations of a story that has passed.
    fn explain(&self, runs: &mut [Run]) {
        let mut failures = 0;
        for run in runs.iter_mut().filter(|run| run.job.is_judged()) {
            let start = Instant::now();
            // A rule that the story has not reached may take effect with another timing.
            if run.unexpected().next().is_none()
                && let Some(story_report) = &mut run.story_report
            {
                story_report.vary(self.registry, &self.options.limits);
            }
            if self.explains && !run.passes() && (failures < FEW || run.job.is_named) && !self.is_overdue() {
                failures += 1;
                run.explain(self.registry);
            }
            run.judged.verdicts[0].seconds += start.elapsed().as_secs_f64();
        }
    }

    /// True once the time for explanations is over too.
    fn is_overdue(&self) -> bool {
        self.options.limits.deadline.is_some_and(|deadline| deadline.elapsed() > EXPLAINING)
    }

    /// Searches the jobs, and names the causes of their violations. With `columns`, only the rows of those are wanted.
    fn search(
        &self,
        jobs: &[Job],
        matrices: &[(&Entry, Matrix)],
        whole: bool,
        columns: Option<&Columns>,
    ) -> Result<(Vec<Run>, Vec<Place>), CheckError> {
        let (options, watcher) = (self.options, (self.watcher)(jobs));
        let item = |job: &Job| {
            let matrix =
                matrices.iter().find(|(entry, _)| entry.name == job.protocol && job.expects == Expects::Matrix);
            let row = matrix.and_then(|(_, matrix)| matrix.row(job.instance.name()));
            // The stored state count estimates the run time, even if the matrix is about to be rewritten.
            let weight = matrix.map_or(UNKNOWN_SIZE, |_| row.map_or(0, |row| row.unique));
            Item {
                instance: Arc::clone(&job.instance),
                protocol: job.protocol,
                row: row.filter(|_| !options.bless).cloned(),
                weight,
            }
        };
        let (stories, mut jobs): (Vec<_>, Vec<_>) =
            jobs.iter().partition(|job| job.own.iter().any(|own| own.story.is_some()));
        // Random walks cannot be split across workers, so each process takes them itself afterwards.
        jobs.sort_by_key(|job| options.spread.is_some() && job.instance.walks().is_some());
        let items: Vec<_> = jobs.iter().map(|job| item(job)).collect();
        let short = look::options(options).filter(|_| jobs.len() + stories.len() > 1);
        let looks: Vec<_> = stories.iter().map(|job| Some(story::execute(job, &item(job), short.as_ref()?))).collect();
        let method = Method { engine: self.engine, columns, registry: Some(self.registry) };
        let ((results, deciders), places) = match &options.spread {
            Some(spread) => {
                let (exhaustive, sampled) =
                    items.split_at(items.partition_point(|item| item.instance.walks().is_none()));
                let (mut results, places) = spread::execute(exhaustive, options, spread, watcher.as_ref())?;
                results.extend(execute(sampled, options, false, &progress::Nothing));
                let deciders =
                    exhaustive.iter().map(|_| Decider::Workers).chain(sampled.iter().map(|_| Decider::Walks));
                ((results, deciders.collect()), places)
            }
            None => (execute_with(method, &items, options, whole, watcher.as_ref()), Vec::new()),
        };
        let mut runs = Vec::new();
        for ((job, item), (results, decider)) in jobs.into_iter().zip(items).zip(results.into_iter().zip(deciders)) {
            let rows = if decider.can_keep_to_rows() { method.rows_of(&item) } else { None };
            runs.push(Run::new(job, item.row, (results, decider, None), rows, &options.limits));
        }
        for (job, look) in stories.into_iter().zip(looks) {
            let (results, story_report) = told(job, &item(job), look, options);
            runs.push(Run::new(job, None, (results, Decider::Story, Some(story_report)), None, &options.limits));
        }
        // The searches for the causes have their own limit, and must not cost the result of a run that reached the user's.
        drop(watcher);
        let mut unnamed = 0;
        for run in runs.iter_mut().filter(|_| !options.bless) {
            // The verdict of a bug's column can depend on its causes. The others only print them.
            if run.job.is_asked && self.is_overdue() {
                continue;
            }
            let differing = run.differing_from_row();
            unnamed += usize::from(differing != 0);
            run.name_causes(run.job.explained | if unnamed <= FEW { differing } else { 0 }, self.registry);
        }
        Ok((runs, places))
    }
}

/// The results of a story, which `look` already has unless it was too short.
fn told(job: &Job, item: &Item, look: Option<(Results, StoryReport)>, options: &Options) -> (Results, StoryReport) {
    let Some((short, story_report)) = look else { return story::execute(job, item, options) };
    // A second search decides whether a step is impossible, and the short limit may have ended that one.
    if !short.is_open() && story_report.impossible.is_none() {
        return (short, story_report);
    }
    let (mut results, story_report) = story::execute(job, item, options);
    results.add_look(short);
    (results, story_report)
}

/// Lists the stale parts of the matrix: duplicate rows, rows without a configuration, configurations without a row, and
/// unknown properties.
fn stale(matrices: &[(&Entry, Matrix)]) -> Vec<String> {
    let mut stale = Vec::new();
    for (entry, matrix) in matrices {
        let mut rows = BTreeSet::new();
        for row in &matrix.rows {
            if !rows.insert(row.configuration.as_str()) {
                stale.push(format!("the matrix has two rows for {}", row.configuration));
            }
            let Some(instance) = entry.instances.iter().find(|instance| instance.name() == row.configuration) else {
                stale.push(format!("the matrix has a row for {}, which is not a configuration", row.configuration));
                continue;
            };
            let properties: Vec<_> = instance.properties().iter().map(|property| property.id).collect();
            for name in row.fails.keys().chain(&row.vacuous) {
                if !properties.contains(&name.as_str()) {
                    stale.push(format!("the row of {} names {name}, which is not a property", row.configuration));
                }
            }
        }
        for instance in &entry.instances {
            if !rows.contains(instance.name()) {
                stale.push(format!("{} has no row in the matrix", instance.name()));
            }
        }
    }
    stale
}

/// Records the results as the expected ones. Returns the files that have changed.
fn bless(matrices: &[(&Entry, Matrix)], runs: &[Run], options: &Options) -> Result<Vec<String>, CheckError> {
    if runs.iter().any(|run| run.results.cut().is_some()) {
        return Err(CheckError::BlessRefused("a run was cut short".to_owned()));
    }
    if let Some(run) = runs.iter().find(|run| run.counted().ignored.is_some()) {
        return Err(CheckError::BlessRefused(format!("a handler of {} ignores an event", run.instance.name())));
    }
    let mut changed = Vec::new();
    for (entry, old) in matrices {
        let of_protocol = runs.iter().filter(|run| run.job.protocol == entry.name);
        // A configuration that did not run keeps its stored row.
        let row = |instance: &Arc<dyn ModelInstance>| -> Option<Row> {
            let run = of_protocol.clone().find(|run| run.instance.name() == instance.name());
            run.map(verdict::row).or_else(|| old.row(instance.name()).cloned())
        };
        let new = Matrix {
            rows: entry.instances.iter().filter_map(row).collect(),
            labels_beyond_smoke: verdict::unmet_labels(of_protocol.clone(), false),
            antecedents_beyond_smoke: verdict::unmet_antecedents(of_protocol, false),
        };
        if new.write(&options.matrix, entry.name)? {
            changed.push(Matrix::file(&options.matrix, entry.name).display().to_string());
        }
    }
    Ok(changed)
}
