//! `fencepost-model check`.

use std::cell::LazyCell;
use std::io::IsTerminal;
use std::path::{Path, PathBuf};
use std::time::Duration;

use clap::Args;
use fencepost_core::engine::distributed::fingerprint::Width;
use fencepost_core::engine::distributed::hosts;
use fencepost_core::engine::distributed::team::Team;
use fencepost_core::engine::distributed::watch::ENGINE_QUEUE;
use fencepost_core::engine::program;
use fencepost_core::engine::protocol::{Tier, Walks};
use fencepost_core::engine::state_space::StateSpace;
use fencepost_core::registry::custom::{MAX_WALK_STEPS, Question};
use fencepost_core::registry::{Entry, Registry, Subject, matches};
use fencepost_fixtures::program::Outputs;
use fencepost_fixtures::program::ledger::Conclusion;
use indexmap::IndexSet;

use super::checkout;
use crate::check::outcome::{Outcome, Run};
use crate::check::own::{Expected, ExpectedVerdict, OwnCheck};
use crate::check::plan::{Engine, Method};
use crate::check::spread::Spread;
use crate::check::{self, CheckError, Options};
use crate::embedded::Starter;
use crate::error::CliError;
use crate::matrix::Matrix;
use crate::output::announcer::Announcer;
use crate::output::reports::Reports;
use crate::question_file;
use crate::render::check::summary::{Summary, View};
use crate::render::check::{ci, table};
use crate::request::expectations::with_causes;
use crate::request::limits::{CUT_SHORT, LimitArgs, Watchdog, threads};
use crate::request::named_bugs::{NamedBugs, Wanted};
use crate::request::overrides::Overrides;
use crate::request::{columns, question_files};
use crate::terminal::{print, warn};

/// Arguments of `check`.
#[derive(Debug, Args)]
#[expect(clippy::struct_excessive_bools, reason = "flags of a command line")]
#[command(after_help = "\
Examples:
  fencepost-model check KIP-279                                    # before the KIP, with it, and in Kafka today
  fencepost-model check KIP-279 --set preferred=1                  # the same within your own bounds
  fencepost-model check stories/kip-279                            # a story
  fencepost-model check                                            # the default configurations
  fencepost-model check --all                                      # the large ones too
  fencepost-model check 'consumer/*/lost-suffix'                   # one scenario, all its variants
  fencepost-model check consumer/kip-320/lost-suffix --workers 4   # four workers share the search
  fencepost-model check consumer/fixed/lost-suffix --set fails=1   # your own bounds
  fencepost-model check --config questions --json report.json      # a folder of question files
  fencepost-model check --all --bless --matrix expected            # record the results as expected")]
// The help lists its headings in the order of their first options. `mut_arg` moves an option to the end.
#[command(mut_arg("engine", |arg| arg), mut_arg("print_schema", |arg| arg))]
pub(super) struct Arguments {
    #[command(flatten, next_help_heading = "Question")]
    overrides: Overrides,
    /// Print the configuration as a file for --config, with each key explained
    #[arg(long, conflicts_with_all = ["list", "bless"], help_heading = "Question")]
    print_config: bool,
    /// Print the JSON Schema of question files
    #[arg(long, exclusive = true, help_heading = "Advanced", hide_short_help = true)]
    print_schema: bool,
    /// Take N random walks instead of visiting every state; 0 exhausts a configuration that is normally sampled
    #[arg(long, value_name = "N", help_heading = "Question")]
    walks: Option<u64>,
    /// The seed of the walks
    #[arg(long, value_name = "S", requires = "walks", default_value_t = 0, help_heading = "Question")]
    seed: u64,
    /// Maximum steps per walk
    #[arg(long, value_name = "N", requires = "walks", default_value_t = 100, value_parser = clap::value_parser!(u64).range(1..=MAX_WALK_STEPS), help_heading = "Question")]
    depth: u64,
    /// The search to use
    #[arg(long, value_enum, default_value_t, conflicts_with_all = ["workers", "hosts"], help_heading = "Advanced", hide_short_help = true)]
    engine: Engine,
    /// Output format [default: summary on a terminal and for a KIP, a Jira id or a story, otherwise table]
    #[arg(long, value_enum, help_heading = "Reports")]
    format: Option<Format>,
    /// In the summary, also list the bounds, the properties that hold, all absent faults and the assumptions
    #[arg(short, long, help_heading = "Reports")]
    verbose: bool,
    /// In a KIP's summary, also check the designs that it did not take, each with its source's reason and our analysis
    #[arg(long, help_heading = "Reports")]
    alternatives: bool,
    #[arg(skip)]
    bugs: NamedBugs,
    /// Write a report for test dashboards to this file
    #[arg(long, value_name = "FILE", help_heading = "Reports")]
    junit: Option<PathBuf>,
    /// Write a Markdown summary to this file
    #[arg(long, value_name = "FILE", help_heading = "Reports")]
    markdown: Option<PathBuf>,
    /// A KIP, a Jira id, a finding, a story or question file, a configuration, a prefix that ends at a `/`, or a glob with `*` and `?`
    #[arg(value_name = "GLOB", help_heading = None)]
    globs: Vec<String>,
    /// Also run the large configurations
    #[arg(long, help_heading = "Question")]
    all: bool,
    /// Resource limits.
    #[command(flatten, next_help_heading = "Limits")]
    limits: LimitArgs,
    /// Number of threads [default: one per core]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=1024), help_heading = "Limits")]
    threads: Option<u16>,
    /// Split each search across N workers in this process
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=256), conflicts_with_all = ["threads", "bless"], help_heading = "Advanced", hide_short_help = true)]
    workers: Option<u16>,
    /// Split each search across the processes in FILE, one HOST:PORT per line; see docs/internals/searches.md
    #[arg(long, value_name = "FILE", requires = "process", conflicts_with_all = ["threads", "bless"], help_heading = "Advanced", hide_short_help = true)]
    hosts: Option<PathBuf>,
    /// Index of this process in the hosts file, starting at 0
    #[arg(long, value_name = "I", requires = "hosts", help_heading = "Advanced", hide_short_help = true)]
    process: Option<usize>,
    /// How long to wait for the other processes at the start
    #[arg(
        long,
        value_name = "SECONDS",
        requires = "hosts",
        default_value_t = 60,
        help_heading = "Advanced",
        hide_short_help = true
    )]
    wait: u64,
    /// Use 128-bit state fingerprints instead of 64-bit ones; requires --workers or --hosts
    #[arg(long, help_heading = "Advanced", hide_short_help = true)]
    exact: bool,
    /// Write the report as JSON to this file
    #[arg(long, visible_alias = "json", value_name = "FILE", help_heading = "Reports")]
    report: Option<PathBuf>,
    /// Record the results in the matrix as the expected verdicts
    #[arg(long, help_heading = "Advanced", hide_short_help = true)]
    bless: bool,
    /// List the configurations without running them
    #[arg(long, help_heading = "Question")]
    list: bool,
    /// Directory of the matrix [default: model/matrix inside a checkout, otherwise the built-in matrix]
    #[arg(long, value_name = "DIR", help_heading = "Advanced", hide_short_help = true)]
    matrix: Option<PathBuf>,
}

#[derive(Clone, Copy, Debug, clap::ValueEnum)]
enum Format {
    /// What was found, in words
    Summary,
    /// One line per verdict
    Table,
}

impl Arguments {
    pub(super) fn run(mut self, registry: &Registry) -> Result<Option<Conclusion>, CliError> {
        let is_file = |argument: &mut String| question_files::is_question(argument, registry);
        let files: Vec<_> = self.globs.extract_if(.., is_file).map(PathBuf::from).collect();
        self.overrides.files.extend(files);
        let Self { verbose, alternatives, format, junit, markdown, overrides, .. } = &self;
        let has_report = self.report.is_some() || junit.is_some() || markdown.is_some();
        let shows_more = *verbose || self.list || matches!(format, Some(Format::Table));
        let is_brief = !has_report && !shows_more && overrides.files.is_empty();
        let changes = overrides.applied_to(Question::default(), self.walks());
        let wanted = Wanted { changes, is_single: self.print_config, is_brief, alternatives: *alternatives };
        self.bugs = NamedBugs::expand(&mut self.globs, &wanted, registry)
            .inspect_err(|error| Reports::replace_earlier(&error.to_string()))?;
        run(&self, registry)
    }

    fn changes_question(&self) -> bool {
        self.overrides.change_keys() || self.walks.is_some() || self.print_config
    }

    fn walks(&self) -> Option<Walks> {
        self.walks.map(|number| Walks { seed: self.seed, number, steps: self.depth })
    }

    fn prints_summary(&self) -> bool {
        let usual = std::io::stdout().is_terminal() || self.bugs.has_past_bug();
        self.format.map_or(usual, |format| matches!(format, Format::Summary))
    }

    /// Splits the arguments into globs over the registered configurations and the user's own configurations.
    fn select(&self, registry: &Registry) -> Result<Selected, CliError> {
        let changed = self.changes_question();
        let (rows, compared): (Vec<_>, Vec<_>) = self.bugs.compared.iter().partition(|name| is_row(name, registry));
        let mut globs: Vec<_> = rows.into_iter().cloned().collect();
        let mut names: Vec<_> = self.bugs.single.iter().map(String::as_str).collect();
        let arguments = self.globs.iter().map(|argument| registry.unaliased(argument));
        let is_name = |text: &str| (text.matches('/').count() >= 2 || text.contains(':')) && !text.contains(['*', '?']);
        let mut assumptions = IndexSet::new();
        let expand = |argument: &str| {
            if is_name(argument) {
                return vec![argument.to_owned()];
            }
            let expanded = registry.expand_releases(argument, self.all);
            assumptions.extend(expanded.assumptions);
            [expanded.globs, expanded.names].concat()
        };
        let arguments: Vec<_> = arguments.flat_map(expand).collect();
        for argument in &arguments {
            // `select` would look for similar names, which takes longer than many a check.
            if is_name(argument) && !registry.subjects().any(|subject| matches(argument, subject.name())) {
                names.push(argument.as_str());
                continue;
            }
            registry.select(std::slice::from_ref(argument)).map_err(CheckError::from)?;
            // A flag that changes nothing leaves a configuration its expected verdicts.
            let is_idle = || is_row(argument, registry) && !self.overrides.change(argument, self.walks(), registry);
            if !changed || !self.print_config && is_idle() {
                globs.push(argument.clone());
            } else if is_row(argument, registry) {
                names.push(argument.as_str());
            } else {
                return Err(CliError::Usage(NEEDS_NAME));
            }
        }
        let compared: Vec<_> = compared.into_iter().map(String::as_str).collect();
        let mut own = Overrides::default().checks(&compared, None, registry)?;
        own.extend(self.overrides.checks(&names, self.walks(), registry).map_err(|error| match error {
            CliError::Unknown(unknown) => CheckError::from(unknown).into(),
            other => other,
        })?);
        if changed && own.is_empty() && globs.is_empty() {
            return Err(CliError::Usage(NEEDS_NAME));
        }
        assumptions.extend(own.iter().filter_map(|check| check.custom.assumptions.clone()));
        Ok(Selected { globs, own, assumptions: assumptions.into_iter().collect() })
    }
}

fn is_row(name: &str, registry: &Registry) -> bool {
    registry.subjects().any(|subject| subject.name() == name)
}

struct Selected {
    globs: Vec<String>,
    own: Vec<OwnCheck>,
    /// What the models of the named releases assume.
    assumptions: Vec<String>,
}

const NEEDS_NAME: &str =
    "--set, --rule, --unconditional, --walks and --print-config need a configuration's full name, or --config FILE";

/// Returns `None` if the flags ask for a listing instead of a check.
fn run(args: &Arguments, registry: &Registry) -> Result<Option<Conclusion>, CliError> {
    if args.print_schema {
        print(format!("{:#}\n", question_file::schema(registry)?))?;
        return Ok(None);
    }
    let directory = args.matrix.clone().or_else(|| Some(checkout(registry)?.join("model/matrix")));
    let matrices =
        directory.iter().flat_map(|dir| registry.protocols.iter().map(|entry| Matrix::file(dir, entry.name)));
    let questions = args.overrides.files.iter().flat_map(|path| question_files::files_in(path).unwrap_or_default());
    let mut outputs = Outputs::reading(questions.chain(args.hosts.clone()).chain(matrices));
    let runs = !args.list && !args.print_config;
    let paths = [&args.report, &args.junit, &args.markdown].map(|path| if runs { path.as_deref() } else { None });
    let reports = Reports::claim(paths, &mut outputs)?;
    let outcome = check(args, registry, directory.as_deref(), &reports);
    let Some((outcome, view)) = outcome.inspect_err(|error| reports.fail(&error.to_string(), error.exit_code()))?
    else {
        return Ok(None);
    };
    let are_stories = args.format.is_none() && outcome.runs.iter().all(|run| run.telling.is_some());
    // Only a summary explains its counterexamples, which takes further experiments.
    let summary = LazyCell::new(|| Summary::new(&outcome, &view, registry, program()));
    let printed = print(if args.prints_summary() || are_stories {
        summary.text()
    } else {
        let names_files = outcome.conclusion().exit_code() != 0 && outcome.runs.iter().any(|run| run.file.is_some());
        table::of_outcome(&outcome, program()) + &if names_files { summary.failed_files() } else { String::new() }
    });
    let saved = reports.write([&|| outcome.json(), &|| ci::junit(&summary), &|| ci::markdown(&summary)]);
    if !args.globs.is_empty() && !outcome.not_run.is_empty() {
        warn(&format!("large configurations that match but were not run: {}; add --all", outcome.not_run.len()));
    }
    saved?;
    printed?;
    Ok(Some(outcome.conclusion()))
}

/// Returns `None` if the flags ask for a listing instead of a check.
fn check(
    args: &Arguments,
    registry: &Registry,
    directory: Option<&Path>,
    reports: &Reports,
) -> Result<Option<(Outcome, View)>, CliError> {
    let Selected { globs, own, assumptions } = args.select(registry)?;
    if args.list {
        return list(&globs, &own, registry).map(|()| None);
    }
    if args.print_config {
        let [check] = own.as_slice() else { return Err(CliError::Usage("--print-config takes one configuration")) };
        let (expected, _) = with_causes(check, registry, &args.limits.without_signals());
        // A story keeps its comments if it is built in, or if there is nothing to fill in.
        let is_final = |file: &Path| !file.exists() || file.is_file() && expected.causes == check.expected.causes;
        print(match (&check.story, &check.file) {
            (Some(_), Some(file)) if !args.overrides.change_keys() && is_final(file) => question_files::contents(file)?,
            (Some(story), _) => question_file::print_story(story, &check.custom, &expected),
            (None, Some(_)) => question_file::print(&check.given, &expected, registry)?,
            (None, None) => new_file(check, expected, registry)?,
        })?;
        return Ok(None);
    }
    if args.alternatives && !args.bugs.has_past_bug() {
        warn("--alternatives has an effect only with the name of a KIP, and without --rule");
    }
    if args.all && globs.is_empty() && !own.is_empty() {
        warn("--all has no effect on your own configurations; add '*' to run the registered ones too");
    }
    let is_spread = args.workers.is_some() || args.hosts.is_some();
    if is_spread || args.engine != Engine::Auto {
        if own.iter().any(|check| check.story.is_some()) {
            warn("a story has a search of its own, which runs on one thread");
        }
        for check in own.iter().filter(|check| check.story.is_none()) {
            check_engine(check.custom.subject.as_ref(), args.engine, is_spread)?;
        }
    }
    if args.bless && matches!(args.engine, Engine::Symbolic | Engine::Lean) {
        return Err(CliError::Usage("--bless pins the counts of the default search; remove --engine"));
    }
    if args.bless && directory.is_none() {
        return Err(CliError::Usage("outside a fencepost checkout, --bless requires --matrix DIR"));
    }
    let options = Options {
        globs,
        all: args.all,
        threads: threads(args.threads),
        bless: args.bless,
        matrix: directory.map(PathBuf::from).unwrap_or_default(),
        limits: args.limits.limits(),
        spread: spread(args)?,
    };
    let (mut outcome, mut view) = search(args, &options, &own, registry, directory, reports)?;
    (view.verbose, view.alternatives) = (args.verbose, args.alternatives);
    if args.prints_summary() || args.markdown.is_some() {
        view.further = columns::missing(&view, &outcome, &options, args.engine, registry)?;
    }
    outcome.assumptions = assumptions;
    Ok(Some((outcome, view)))
}

/// Unlike a user's file, a new one gets its release in full, and shows how to expect something.
fn new_file(check: &OwnCheck, mut expected: Expected, registry: &Registry) -> Result<String, CliError> {
    let starter = Starter::of(&check.custom).filter(|_| expected.verdicts.is_empty());
    let example = starter.and_then(|starter| check.custom.subject.find_property(starter.property).ok());
    let is_complete = check.custom.subject.walks().is_none() && check.custom.subject.conditions().is_empty();
    let verdict = if is_complete { ExpectedVerdict::Holds } else { ExpectedVerdict::NotViolated };
    expected.verdicts.extend(example.map(|property| (property, verdict)));
    let base = Question::parse(registry.resolve(&check.given.base)?.name())?.base;
    Ok(question_file::print(&Question { base, ..check.given.clone() }, &expected, registry)?)
}

/// Runs the searches, and judges their causes.
fn search(
    args: &Arguments,
    options: &Options,
    own: &[OwnCheck],
    registry: &Registry,
    directory: Option<&Path>,
    reports: &Reports,
) -> Result<(Outcome, View), CliError> {
    let Arguments { bugs, engine, verbose, .. } = args;
    let columns = bugs.columns(registry)?;
    let matrix = |entry: &Entry| match directory {
        Some(directory) => Ok(Matrix::read(directory, entry.name)?.with_later_properties(entry.model())),
        None => Ok(Matrix::embedded(entry.model())),
    };
    let search = |only_rows: bool| {
        let is_brief = args.prints_summary() && !verbose;
        let watcher = Announcer::new(reports.clone(), options.bless, is_brief, bugs.compared.clone(), columns.clone());
        let reports = reports.clone();
        let watchdog = Watchdog::start(&options.limits, move |message| reports.fail(message, CUT_SHORT));
        let method = Method { engine: *engine, columns: only_rows.then_some(&columns) };
        let mut outcome = check::against(registry, options, method, own, &watcher, &matrix)?;
        // The searches for the causes have their own limit, and must not cost the result of a run that reached the user's.
        drop(watchdog);
        outcome.attribute(registry, &|configuration, property| bugs.shows_cause(configuration, property));
        for check in own {
            check.judge_causes(&mut outcome, registry, &options.limits);
            // The columns of a bug's table have the program's own rules, and the bug is their evidence.
            if check.file.is_some() || bugs.compared.iter().all(|name| name != check.custom.subject.name()) {
                check.require_effects(&mut outcome, registry, &options.limits);
            }
        }
        let view = bugs.judge(&mut outcome, registry);
        Ok::<_, CliError>((outcome, view))
    };
    let (mut outcome, view) = search(bugs.prints_only_rows())?;
    // If the rows fail for other causes, a longer violation of another property can still show the bug.
    let may_hide_bug = |run: &Run| {
        run.ended_at_rows
            && columns[run.subject.name()].has_others
            && outcome.runs.iter().any(|other| other.protocol == run.protocol && other.missing_evidence.is_some())
    };
    if outcome.runs.iter().any(may_hide_bug) {
        if !outcome.report.cut {
            return search(false);
        }
        // The limit leaves it open whether these bounds show the bug.
        let tables = outcome.runs.iter_mut().filter(|run| columns.contains_key(run.subject.name()));
        tables.for_each(|run| run.missing_evidence = None);
    }
    Ok((outcome, view))
}

/// Warns if another search than the chosen one will run.
fn check_engine(subject: &dyn Subject, engine: Engine, is_spread: bool) -> Result<(), CliError> {
    let (space, name) = (subject.state_space(), subject.name());
    if space.as_ref().is_some_and(StateSpace::is_unlimited) {
        if is_spread {
            return Err(CliError::Usage(
                "a budget of `any` needs the lean search; use --threads, not --workers or --hosts",
            ));
        }
        if engine != Engine::Lean {
            warn(&format!("only the lean search can finish with a budget of `any`, so {name} uses it"));
        }
        return Ok(());
    }
    if !matches!(engine, Engine::Symbolic | Engine::Lean) {
        return Ok(());
    }
    if let Some(reason) = space.as_ref().map_or(Some("it takes random walks"), StateSpace::symbolic_obstacle) {
        warn(&format!("the symbolic search does not apply to {name}, because {reason}"));
    } else if engine == Engine::Lean && !space.is_some_and(|space| space.can_be_lean()) {
        warn(&format!(
            "--engine lean needs the controller, or replication with batch=255, no moves and no mutant that reads what it drops, so {name} keeps all its states"
        ));
    }
    Ok(())
}

/// Builds the settings of a distributed check. Returns `None` without `--workers` or `--hosts`.
fn spread(args: &Arguments) -> Result<Option<Spread>, CliError> {
    let (hosts, process) = match (&args.hosts, args.process) {
        (Some(file), Some(process)) => (hosts::read(file, process)?, process),
        _ => (Vec::new(), 0),
    };
    if args.workers.is_none() && hosts.is_empty() {
        return if args.exact { Err(CliError::Usage("--exact requires --workers or --hosts")) } else { Ok(None) };
    }
    if hosts.len() > 1 {
        quiet_connections();
    }
    let team =
        Team { workers: usize::from(args.workers.unwrap_or(1)), hosts, process, wait: Duration::from_secs(args.wait) };
    Ok(Some(Spread { team, width: if args.exact { Width::Exact } else { Width::Short } }))
}

/// Hides the panics with which `timely` reports a lost connection. The check prints a clearer error afterwards.
fn quiet_connections() {
    let usual = std::panic::take_hook();
    std::panic::set_hook(Box::new(move |panic| {
        let thread = std::thread::current();
        let connection = |name: &str| name.starts_with("timely:send") || name.starts_with("timely:recv");
        let queue = panic.payload().downcast_ref::<&str>().is_some_and(|said| said.starts_with(ENGINE_QUEUE));
        if !queue && !thread.name().is_some_and(connection) {
            usual(panic);
        }
    }));
}

fn list(globs: &[String], own: &[OwnCheck], registry: &Registry) -> Result<(), CliError> {
    let only_own = globs.is_empty() && !own.is_empty();
    let registered = if only_own { Vec::new() } else { registry.select(globs).map_err(CheckError::from)? };
    for subject in registered.iter().chain(own.iter().map(|check| &check.custom.subject)) {
        let tier = match subject.tier() {
            Tier::Smoke => "smoke",
            Tier::Full => "full",
        };
        let how = if subject.walks().is_some() { "; simulated" } else { "" };
        print(super::listings::row(&format!("{tier:5}  {}  ", subject.name()), &format!("{}{how}", subject.reason())))?;
    }
    Ok(())
}
