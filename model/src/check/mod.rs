//! The `check` command: runs configurations and compares their results with the matrix of expected results.
//!
//! | module | subject |
//! |---|---|
//! | [`plan`] | schedules the searches on this process's threads |
//! | `look` | the short search that precedes the long ones |
//! | `rows` | what a KIP's table needs from a search |
//! | `memory` | returns a finished search's memory |
//! | [`spread`] | runs each search across several workers |
//! | [`verdict`] | compares the results with the matrix |
//! | `causes` | the causes that a question file expects |
//! | `story` | the check of a question file with `steps` |
//! | `effects` | the user's faults and rules that a pass must have tested |
//! | `idle_bounds` | the bounds that have no effect |
//! | `scope` | what a run did and did not establish |
//! | `elsewhere` | the findings that break a property outside a run's bounds |
//! | [`progress`] | displays progress during the searches |

pub(crate) mod causes;
pub(crate) mod counterexample;
pub(crate) mod effects;
pub(crate) mod elsewhere;
pub(crate) mod idle_bounds;
mod look;
mod memory;
pub(crate) mod outcome;
pub(crate) mod own;
pub(crate) mod plan;
pub(crate) mod progress;
pub(crate) mod rows;
pub(crate) mod scope;
pub(crate) mod spread;
pub(crate) mod story;
pub(crate) mod verdict;

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Instant;

use fencepost_core::engine::distributed::team::TeamError;
use fencepost_core::engine::limits::{Cut, Limits, peak_bytes};
use fencepost_core::engine::protocol::Tier;
use fencepost_core::engine::runs::Shortest;
use fencepost_core::registry::{Entry, Registry, Subject, UnknownName, matches};

use crate::matrix::{Matrix, MatrixError, Row};

use outcome::{Outcome, Run};
use own::OwnCheck;
use plan::{Decider, Item, Method, Results, execute, execute_with};
use progress::Watcher;
use scope::Unviolated;
use spread::Spread;
use story::Telling;
use verdict::{Dead, Report, judge};

/// The default check collects coverage labels from this many states per configuration.
pub(crate) const SMOKE_LABEL_STATES: usize = 20_000;
/// `check --all` collects coverage labels from this many states per configuration.
pub(crate) const FULL_LABEL_STATES: usize = 1_000_000;

/// The options of a check.
#[derive(Clone, Debug)]
pub struct Options {
    /// Globs that select the configurations. An empty list selects all.
    pub globs: Vec<String>,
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
    #[error("{0}. `{program} check --list` lists the configurations", program = fencepost_core::engine::program())]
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

/// Checks the configurations that `options` selects against the results in `matrix_of`. `own` lists user-defined
/// configurations. If there are any and no globs, only those run, and the matrix is not read.
pub(crate) fn against(
    registry: &Registry,
    options: &Options,
    method: Method<'_>,
    own: &[OwnCheck],
    watcher: &dyn Watcher,
    matrix_of: &dyn Fn(&Entry) -> Result<Matrix, MatrixError>,
) -> Result<Outcome, CheckError> {
    let start = Instant::now();
    let unfiltered = options.globs.is_empty() && own.is_empty();
    let (known, none) = (registry, Registry::default());
    let registry = if options.globs.is_empty() && !own.is_empty() { &none } else { registry };
    if options.bless && !unfiltered {
        return Err(CheckError::BlessFiltered);
    }
    let matrices = matrices(registry, matrix_of)?;
    if options.bless {
        registry.protocols.iter().try_for_each(|entry| Matrix::prepare_write(&options.matrix, entry.name))?;
    }
    let (chosen, not_run) = choose(registry, options)?;
    let mut items = Vec::new();
    for (entry, matrix) in registry.protocols.iter().zip(&matrices) {
        for subject in &entry.subjects {
            if chosen.contains(subject.name()) {
                let row = if options.bless { None } else { matrix.row(subject.name()).cloned() };
                // The stored state count estimates the run time, even if the matrix is about to be rewritten.
                let weight = matrix.row(subject.name()).map_or(0, |row| row.unique);
                items.push(Item { subject: Arc::clone(subject), protocol: entry.name, row, weight });
            }
        }
    }
    items.extend(own.iter().filter(|check| check.story.is_none()).map(OwnCheck::item));
    // Only the local search collects labels, so a distributed check cannot report unreached ones.
    let whole = unfiltered && options.spread.is_none();
    let short = look::options(options).filter(|_| !items.is_empty() || own.len() > 1);
    let looks: Vec<_> = own.iter().map(|check| story::execute(check, short.as_ref()?)).collect();
    let ((mut results, mut deciders), places) = match &options.spread {
        Some(spread) => {
            // Random walks cannot be split across workers, so each process takes them itself afterwards.
            items.sort_by_key(|item| item.subject.walks().is_some());
            let (exhaustive, sampled) = items.split_at(items.partition_point(|item| item.subject.walks().is_none()));
            let (mut results, places) = spread::execute(exhaustive, options, spread, watcher)?;
            results.extend(execute(sampled, options, false, &progress::Nothing));
            let deciders = exhaustive.iter().map(|_| Decider::Workers).chain(sampled.iter().map(|_| Decider::Walks));
            ((results, deciders.collect()), places)
        }
        None => (execute_with(method, &items, options, whole, watcher), Vec::new()),
    };
    for ((item, results), decider) in items.iter_mut().zip(&results).zip(&deciders) {
        if let (Some(row), Some(counted)) = (&mut item.row, &results.counted) {
            decider.adapt(row, item.subject.as_ref(), counted);
        }
    }
    let mut tellings = BTreeMap::new();
    for (item, result, telling) in own.iter().zip(looks).filter_map(|(check, look)| told(check, look, options)) {
        tellings.insert(items.len(), telling);
        items.push(item);
        results.push(result);
        deciders.push(Decider::Story);
    }
    let mut report = judge(&items, &results);
    if let Some(spread) = &options.spread {
        let counts = results.iter().filter_map(|results| Some(results.counted.as_ref()?.progress.unique));
        report.expected_collisions = counts.map(|unique| spread.width.expected_collisions(unique)).sum();
        report.places = places;
    } else {
        // The symbolic searches compare whole states.
        let hashed = results
            .iter()
            .zip(&deciders)
            .filter(|(_, by)| !matches!(by, Decider::Symbolic { .. } | Decider::Lean { .. }));
        let counts = hashed.filter_map(|(results, _)| Some(results.counted.as_ref()?.progress.unique));
        report.expected_collisions = counts.map(verdict::expected_collisions).fold(0.0, |sum, one| sum + one);
    }
    report.cut |= results.iter().any(|result| result.cut().is_some());
    report.stale = stale(registry, &matrices);
    if whole && !report.cut {
        for (entry, matrix) in registry.protocols.iter().zip(&matrices) {
            let of_protocol = || items.iter().zip(&results).filter(|(item, _)| item.protocol == entry.name);
            report.dead.extend(Dead::judge(entry, matrix, of_protocol(), options));
        }
    }
    report.seconds = start.elapsed().as_secs_f64();
    report.peak_memory_bytes = peak_bytes().unwrap_or(0);
    if options.bless {
        bless(registry, &matrices, &items, &results, &mut report, options)?;
    }
    let mut runs = Vec::<Run>::new();
    for ((item, results), decider) in items.iter().zip(&results).zip(deciders) {
        let own = own.iter().find(|own| Arc::ptr_eq(&own.custom.subject, &item.subject));
        let named = items.len() == 1 || options.globs.iter().any(|glob| glob == item.subject.name());
        let first = runs.last().map_or(0, |run| run.verdicts.end);
        let panicked = results.cut() == Some(Cut::Panicked);
        let failed_assertion = panicked.then(|| item.subject.failed_assertion(&options.limits)).flatten();
        let search = (item, results, decider, tellings.remove(&runs.len()));
        let mut run = Run { failed_assertion, ..run_of(search, own, named, first, known, &mut report) };
        if method.rows_of(item).is_some_and(|rows| results.cut().is_none() && rows.have_failed(results.failed())) {
            run.end_at_rows();
        }
        let passes =
            run.missing_evidence.is_none() && report.verdicts[run.verdicts.clone()].iter().all(|one| one.as_expected);
        run.telling.iter_mut().filter(|_| passes).for_each(|telling| telling.vary(known, &options.limits));
        runs.push(run);
    }
    Ok(Outcome { report, runs, not_run, assumptions: Vec::new() })
}

/// The results of a story, which `look` already has unless it was too short. `None` for any other question.
fn told(
    check: &OwnCheck,
    look: Option<(Item, Results, Telling)>,
    options: &Options,
) -> Option<(Item, Results, Telling)> {
    let Some((item, short, telling)) = look else { return story::execute(check, options) };
    // A second search decides whether a step is impossible, and the short limit may have ended that one.
    if !short.is_open() && telling.impossible.is_none() {
        return Some((item, short, telling));
    }
    let (item, mut results, telling) = story::execute(check, options)?;
    results.add_look(short);
    Some((item, results, telling))
}

fn matrices(
    registry: &Registry,
    matrix_of: &dyn Fn(&Entry) -> Result<Matrix, MatrixError>,
) -> Result<Vec<Matrix>, MatrixError> {
    let complete = |entry: &Entry| {
        Ok(matrix_of(entry)?.with_later_rows(entry.model(), entry.subjects.iter().map(|one| one.name())))
    };
    registry.protocols.iter().map(complete).collect()
}

/// Describes a configuration whose verdicts start at the index `first`, and compares them with the user's expectations.
fn run_of(
    (item, results, decider, telling): (&Item, &Results, Decider, Option<Telling>),
    own: Option<&OwnCheck>,
    named: bool,
    first: usize,
    registry: &Registry,
    report: &mut Report,
) -> Run {
    let counted = results.counted.as_ref().expect("every configuration is counted");
    let (verdicts, named) = (first..first + 1 + results.shortest.len(), named || own.is_some());
    let mut unviolated = Unviolated::of(item.subject.as_ref(), counted);
    if let (Some(rest), Decider::Lean { unchecked }) = (&mut unviolated, decider) {
        rest.skip(item.subject.as_ref(), unchecked & !counted.failed);
        report.verdicts[first].statement = rest.caveat();
    }
    let mut warnings = Vec::new();
    if named && let Some(rest) = &unviolated {
        // A story can be about work that is refused. If it tests nothing, it lacks evidence.
        warnings.extend(rest.missing_work().filter(|_| telling.is_none()));
        warnings.extend(rest.absent_faults(&|key| own.is_none_or(|own| own.story.is_none() || own.changes(key))));
    }
    if let Some(own) = own {
        warnings.extend_from_slice(&own.custom.warnings);
        own.judge(results, unviolated.as_ref(), &mut report.verdicts[verdicts.clone()]);
        if let Some(telling) = &telling {
            telling.judge(&own.expected, counted.cut.is_some(), &mut report.verdicts[verdicts.clone()]);
            warnings.extend_from_slice(&telling.warnings);
        }
    }
    // A distributed search also counts the depth that it is expanding and the next one, which are both incomplete.
    let open_levels = if decider == Decider::Workers { 2 } else { 0 };
    let by_levels = counted.cut.is_some() && !matches!(decider, Decider::Stateright | Decider::Walks);
    let is_sampled = |found: &Shortest| found.path.is_some() && found.cut.is_some() && decider != Decider::Walks;
    let sampled = results.shortest.iter().filter(|(_, found)| is_sampled(found));
    let notes = own.into_iter().flat_map(|own| own.custom.notes.clone());
    Run {
        sampled: sampled.map(|(property, _)| item.subject.properties()[*property].id).collect(),
        subject: Arc::clone(&item.subject),
        protocol: item.protocol,
        decider,
        verdicts,
        unviolated,
        complete_depth: if by_levels { counted.progress.depth.checked_sub(1 + open_levels) } else { None },
        ended_at_rows: false,
        own: own.is_some(),
        bounds: own.map(|own| own.custom.bounds.clone()).unwrap_or_default(),
        file: own.and_then(|own| own.file.clone()),
        asked: own.and_then(|own| own.asked.clone()),
        design: own.map(|own| own.design.clone()),
        note: own.and_then(|own| own.note.clone()),
        assumed: notes.chain(telling.as_ref().and_then(Telling::unknown_bugs)).collect(),
        file_arguments: own.map(|own| own.arguments.clone()).filter(|arguments| !arguments.is_empty()),
        missing_evidence: own
            .filter(|_| {
                telling
                    .as_ref()
                    .is_none_or(|one| one.impossible.is_none() && one.limit.is_none() && one.stall.is_none())
            })
            .and_then(|own| own.missing_evidence(results, registry)),
        idle_keys: Vec::new(),
        telling,
        named,
        resolved: None,
        failed_assertion: None,
        warnings,
        causes: BTreeMap::new(),
        refused_causes: Vec::new(),
    }
}

/// Splits the matching configurations into those to run and the large ones that need `--all`.
fn choose(registry: &Registry, options: &Options) -> Result<(BTreeSet<String>, Vec<String>), CheckError> {
    let (mut chosen, mut not_run) = (BTreeSet::new(), Vec::new());
    for subject in registry.select(&options.globs)? {
        let name = subject.name().to_owned();
        // A configuration given by its full name runs even without `--all`.
        if options.all || subject.tier() == Tier::Smoke || options.globs.contains(&name) {
            chosen.insert(name);
        } else {
            not_run.push(name);
        }
    }
    match options.globs.iter().find(|glob| !chosen.iter().any(|name| matches(glob, name))) {
        Some(glob) => Err(CheckError::OnlyFull(glob.clone())),
        None => Ok((chosen, not_run)),
    }
}

/// Lists the stale parts of the matrix: duplicate rows, rows without a configuration, configurations without a row, and
/// unknown properties.
fn stale(registry: &Registry, matrices: &[Matrix]) -> Vec<String> {
    let mut stale = Vec::new();
    for (entry, matrix) in registry.protocols.iter().zip(matrices) {
        let mut rows = BTreeSet::new();
        for row in &matrix.rows {
            if !rows.insert(row.configuration.as_str()) {
                stale.push(format!("the matrix has two rows for {}", row.configuration));
            }
            let Some(subject) = entry.subjects.iter().find(|subject| subject.name() == row.configuration) else {
                stale.push(format!("the matrix has a row for {}, which is not a configuration", row.configuration));
                continue;
            };
            let properties: Vec<_> = subject.properties().iter().map(|property| property.id).collect();
            for name in row.fails.keys().chain(&row.vacuous) {
                if !properties.contains(&name.as_str()) {
                    stale.push(format!("the row of {} names {name}, which is not a property", row.configuration));
                }
            }
        }
        for subject in &entry.subjects {
            if !rows.contains(subject.name()) {
                stale.push(format!("{} has no row in the matrix", subject.name()));
            }
        }
    }
    stale
}

fn bless(
    registry: &Registry,
    matrices: &[Matrix],
    items: &[Item],
    results: &[Results],
    report: &mut Report,
    options: &Options,
) -> Result<(), CheckError> {
    if report.cut {
        return Err(CheckError::BlessRefused("a run was cut short".to_owned()));
    }
    if let Some(verdict) = report.verdicts.iter().find(|verdict| verdict.ignored.is_some()) {
        return Err(CheckError::BlessRefused(format!("a handler of {} ignores an event", verdict.configuration)));
    }
    for (entry, old) in registry.protocols.iter().zip(matrices) {
        let new_row = |subject: &Arc<dyn Subject>| -> Option<Row> {
            let at = items.iter().position(|item| item.subject.name() == subject.name())?;
            verdict::row(&items[at], &results[at])
        };
        let rows = entry.subjects.iter().filter_map(|subject| {
            // Keep the stored row of a configuration that did not run.
            new_row(subject).or_else(|| old.row(subject.name()).cloned())
        });
        let of_protocol = || items.iter().zip(results).filter(|(item, _)| item.protocol == entry.name);
        let new = Matrix {
            rows: rows.collect(),
            labels_beyond_smoke: verdict::labels_beyond_smoke(of_protocol()),
            antecedents_beyond_smoke: verdict::antecedents_beyond_smoke(of_protocol()),
        };
        if new.write(&options.matrix, entry.name)? {
            report.blessed.push(Matrix::file(&options.matrix, entry.name).display().to_string());
        }
        report.dead.retain(|dead| dead.protocol != entry.name || !dead.blessable);
    }
    report.blessing = true;
    report.stale.clear();
    for verdict in &mut report.verdicts {
        verdict.accept();
    }
    Ok(())
}
