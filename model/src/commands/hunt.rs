//! `fencepost-model hunt`.

use std::io::{IsTerminal, Write};
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::path::PathBuf;
use std::time::{Duration, Instant};

use clap::Args;
use fencepost_engine::OTHER_PROGRAM;
use fencepost_engine::limits::{Limits, StopReason};
use fencepost_registry::Registry;
use fencepost_registry::baseline::{Program, SERVING_FLAG, serve};
use fencepost_run::ledger::Conclusion;
use fencepost_run::{Outputs, TestFolder};

use crate::error::CliError;
use crate::hunt::json::HuntVerdict;
use crate::hunt::{Hunt, HuntResult, Label, Options, ci_reports, conclusion, report};
use crate::output::exporting;
use crate::output::reports::{Rendered, Reports};
use crate::output::saving::{Checker, save};
use crate::question::{FailOn, Request};
use crate::render::scenario::quoted;
use crate::report::{Found, Report};
use crate::request::hunts::{AskedHunts, with_more_events};
use crate::request::limits::{LimitArgs, threads};
use crate::request::overrides::{Overrides, warn_of_conflicts};
use crate::request::question_files;
use crate::request::watchdog::{self, Stage};
use crate::route::with_meant_keys;
use crate::terminal::{print, warn};

const LEAST_EFFORT: f64 = 0.01;
/// The default time of one hunt without an effort.
const HUNTING: Duration = Duration::from_secs(60);
/// Without an effort, the searches leave half of the time limit for the checks of `--save`, and at most this per hunt.
const SAVING: Duration = Duration::from_secs(60);
const PROGRESS_INTERVAL: Duration = Duration::from_secs(10);

#[derive(Debug, Args)]
#[expect(clippy::struct_excessive_bools, reason = "flags of a command line")]
#[command(after_help = "\
Examples:
  fencepost-model hunt fencing/4.4 --rule current_epoch=checked-while-behind
  fencepost-model hunt replication/4.4 --against ../main/target/release/fencepost-model
  fencepost-model hunt questions --more-events --fail-on new
  fencepost-model hunt replication/4.4 --set min.insync.replicas=3
  fencepost-model hunt fencing/fixed --rule KIP-1251=undone --until new
  fencepost-model hunt replication/fixed --effort 60 --fail-on new --junit hunt.xml
  fencepost-model hunt compaction/kafka-4.4 --save questions")]
#[command(
    mut_arg("files", |arg| arg.help("Read a design from this question file, or from each one in this folder")),
    mut_arg("set", |arg| arg.help("Pin a bound; the hunt chooses all others")),
    mut_arg("unconditional", |arg| arg.help("Fail for a loss that your settings permit, such as one after an unclean election"))
)]
pub(super) struct Arguments {
    /// PROTOCOL/VARIANT[+MUTANT], or question files or folders; a file gives its variant, its rules and its keys with Kafka's names
    #[arg(value_name = "DESIGN|FILE", required_unless_present_any = ["files", "as_baseline"], help_heading = None)]
    designs: Vec<String>,
    #[command(flatten, next_help_heading = "Question")]
    overrides: Overrides,
    /// Hunt each design again with the events that are otherwise off, such as unclean elections, and half the effort
    #[arg(long, help_heading = "Question")]
    more_events: bool,
    /// Review this program as a patch to another fencepost-model, which is then the baseline
    #[arg(long, value_name = "PROGRAM", help_heading = "Question")]
    against: Option<PathBuf>,
    /// Serve as the PROGRAM of --against
    #[arg(long = SERVING_FLAG, hide = true, exclusive = true)]
    as_baseline: bool,
    /// The seed of the random bounds and walks
    #[arg(long, value_name = "S", default_value_t = 0, help_heading = "Question")]
    seed: u64,
    /// Do not replay the stored counterexamples, to measure what the searches find by themselves
    #[arg(long, help_heading = "Question")]
    no_stored_paths: bool,
    /// Also print each bug in full, what clients see differently, all that was not covered, and what the model assumes
    #[arg(short, long, help_heading = "Reports")]
    verbose: bool,
    /// The causes for which the hunt exits with 1 [default: new if the design has a change, and otherwise any]
    #[arg(long, value_enum, value_name = "CAUSES", overrides_with = "fail_on", help_heading = "Reports")]
    fail_on: Option<FailOn>,
    /// Write a question file for each cause into this directory; it fails with the bug, and passes with the fix that it names
    #[arg(long, value_name = "DIR", help_heading = "Reports")]
    save: Option<PathBuf>,
    /// Save only the causes that fail the hunt, and spend about a tenth of its work on checking their files
    #[arg(long, requires = "save", help_heading = "Reports")]
    only_failing: bool,
    /// Write a trace for each added harm into this directory; the baseline passes it, and the change fails it
    #[arg(long, value_name = "DIR", help_heading = "Reports")]
    export: Option<PathBuf>,
    /// Write the report as JSON to this file
    #[arg(long, value_name = "FILE", help_heading = "Reports")]
    json: Option<PathBuf>,
    /// Write a report for test dashboards to this file
    #[arg(long, value_name = "FILE", help_heading = "Reports")]
    junit: Option<PathBuf>,
    /// Write a Markdown summary to this file
    #[arg(long, value_name = "FILE", help_heading = "Reports")]
    markdown: Option<PathBuf>,
    /// Search the design for N seconds of counted work, such as 0.2 or 10; with a change, the whole hunt counts 4 to 9 times N. The stored counterexamples and the naming of causes add a few CPU-seconds. One seed gives the same report on any machine
    #[arg(long, value_name = "N", value_parser = effort, help_heading = "Limits")]
    effort: Option<Duration>,
    /// Stop the whole run after this many seconds, including --save; with --effort, that exits with 4 [default: for every design 60, 120 with --save, or 600 plus 40 times the effort]
    #[arg(long, value_name = "SECONDS", value_parser = clap::value_parser!(u64).range(1..), help_heading = "Limits")]
    time_limit: Option<u64>,
    /// Stop as soon as this cause is found: `new` for any new one, or the name of a bug, a mutant or a property
    #[arg(long, value_name = "CAUSE", help_heading = "Limits")]
    until: Option<String>,
    /// Number of threads [default: one per core]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=1024), help_heading = "Limits")]
    threads: Option<u16>,
    /// Stop when the process uses more memory than this
    #[arg(long, value_name = "MB", default_value_t = LimitArgs::DEFAULT.memory_limit, help_heading = "Limits")]
    memory_limit: u64,
}

/// A request, and the effort that its hunt gets.
struct Task {
    request: Request,
    label: Label,
    effort: Option<Duration>,
}

/// The ends of the process's one time limit. `None` is too far away to reach.
struct Deadlines {
    searches: Option<Instant>,
    /// Later than that if `--save` needs time.
    run: Option<Instant>,
}

/// What the searches leave to the rest of the command.
struct Finished<'a> {
    outcomes: Vec<HuntResult>,
    /// The folder of `--save`.
    folder: Option<TestFolder<'a>>,
    /// That of `--export`.
    traces: Option<TestFolder<'a>>,
    /// The first failed write to standard output. The reports still get the results.
    print_error: Option<CliError>,
}

impl Arguments {
    pub(super) fn run(mut self, registry: &Registry) -> Result<Conclusion, CliError> {
        let start = Instant::now();
        let files: Vec<_> = self.designs.extract_if(.., |one| question_files::is_question(one)).collect();
        self.overrides.files.extend(files.into_iter().map(PathBuf::from));
        let paths = [&self.json, &self.junit, &self.markdown].map(Option::as_deref);
        let files = self.overrides.files.iter().flat_map(|path| question_files::files_in(path).unwrap_or_default());
        let reports = Reports::claim(paths, &mut Outputs::reading(files))?;
        let fail = |error: CliError| {
            reports.fail(&error.to_string(), error.exit_code());
            error
        };
        let tasks = self.tasks(registry).map_err(fail)?;
        let deadlines = self.deadlines(start, &tasks);
        watchdog::set_deadline(deadlines.run);
        let Some(path) = &self.against else { return self.report(&tasks, &deadlines, registry, &reports) };
        let program = Program::start(path, self.limits(None).memory_bytes);
        let registry = registry.against(program.map_err(|why| fail(CliError::Invalid(why)))?);
        // The printed commands need this very program, which is seldom the installed one.
        OTHER_PROGRAM.get_or_init(|| quoted(&std::env::args_os().next().unwrap_or_default().to_string_lossy()));
        let result = catch_unwind(AssertUnwindSafe(|| self.report(&tasks, &deadlines, &registry, &reports)));
        if let Some(failure) = registry.baseline().and_then(Program::failure) {
            return Err(fail(CliError::Invalid(failure.to_owned())));
        }
        result.unwrap_or_else(|panic| resume_unwind(panic))
    }

    /// True if the command line only makes this program the baseline of another.
    pub(super) fn serves(&self) -> bool {
        self.as_baseline
    }

    pub(super) fn serve(registry: &Registry) -> Result<(), CliError> {
        // The patched program has the user's limits, and watches this one.
        watchdog::enter(Stage::Waiting);
        serve(registry, &exporting::yaml)
            .map_err(|error| CliError::Invalid(format!("the patched program has gone: {error}")))
    }

    fn report(
        &self,
        tasks: &[Task],
        deadlines: &Deadlines,
        registry: &Registry,
        reports: &Reports,
    ) -> Result<Conclusion, CliError> {
        let finished = self.hunt_all(tasks, deadlines, registry, reports);
        let Finished { mut outcomes, folder, traces, print_error } =
            finished.inspect_err(|error| reports.fail(&error.to_string(), error.exit_code()))?;
        let mut saved = folder.map_or(Ok(()), |folder| self.save_files(&mut outcomes, folder, deadlines.run, registry));
        if let Some(folder) = traces {
            saved = saved.and(exporting::export(&outcomes, folder));
        }
        reports.publish(&report::result(&outcomes), print_error.or(saved.err()), || Rendered {
            json: Report::of_hunts(&outcomes),
            junit: ci_reports::junit(&outcomes),
            markdown: ci_reports::markdown(&outcomes),
        })?;
        Ok(conclusion(&outcomes))
    }

    fn tasks(&self, registry: &Registry) -> Result<Vec<Task>, CliError> {
        let asked = AskedHunts {
            names: &self.designs,
            overrides: &self.overrides,
            // Every patch is a change.
            fail_on: self.fail_on.or(self.against.as_ref().map(|_| FailOn::New)),
            limits: &self.limits(watchdog::deadline()),
            registry,
        };
        let mut tasks = Vec::new();
        for (request, label) in asked.requests()? {
            let mut first = Task { request, label, effort: self.effort };
            if !self.more_events {
                tasks.push(first);
                continue;
            }
            let half =
                self.effort.map(|effort| Duration::from_secs_f64((effort.as_secs_f64() / 2.0).ceil()).min(effort));
            let second = with_more_events(&first.request, &first.label, registry)?;
            // A model without such events gets the second hunt's effort in its only one.
            if second.is_none() {
                first.effort = self.effort.zip(half).map(|(effort, half)| effort + half);
            }
            tasks.push(first);
            tasks.extend(second.map(|(request, label)| Task { request, label, effort: half }));
        }
        Ok(tasks)
    }

    /// Prints each hunt's result as soon as it ends.
    fn hunt_all(
        &self,
        tasks: &[Task],
        deadlines: &Deadlines,
        registry: &Registry,
        reports: &Reports,
    ) -> Result<Finished<'_>, CliError> {
        // A wrong key must not cost the hunts before it.
        for task in tasks {
            self.prepare(task, None, registry)?;
        }
        let folder = self.save.as_deref().map(TestFolder::open).transpose()?;
        let traces = self.export.as_deref().map(TestFolder::open).transpose()?;
        let mut finished = Finished { outcomes: Vec::new(), folder, traces, print_error: None };
        // A hunt shrinks and compares its last violation even after a limit.
        watchdog::enter(Stage::Finishing);
        for (index, task) in tasks.iter().enumerate() {
            // A hunt with an effort ends by itself. Any other takes its share of the time that is left.
            let sharing = if task.effort.is_some() { 1 } else { tasks.len() - index };
            let hunt = self.prepare(task, deadlines.searches.map(|end| share(end, sharing)), registry)?;
            warn_of_conflicts(&self.overrides.set, hunt.config());
            let outcome = watch(&hunt, task.label.clone(), reports);
            if let Some(failure) = registry.baseline().and_then(Program::failure) {
                return Err(CliError::Invalid(failure.to_owned()));
            }
            let gap = if index == 0 { "" } else { "\n" };
            if let Err(error) = print(format!("{gap}{}", report::text(&outcome, self.verbose))) {
                finished.print_error.get_or_insert(error.into());
            }
            // A pass needs every hunt, even after the cause of --until.
            let has_failed = outcome.conclusion().exit_code() != 0;
            let is_over = has_failed && (outcome.has_found_wanted || self.limits(None).stopped().is_some());
            finished.outcomes.push(outcome);
            if is_over {
                break;
            }
        }
        Ok(finished)
    }

    fn deadlines(&self, start: Instant, tasks: &[Task]) -> Deadlines {
        let saving = if self.save.is_some() && self.effort.is_none() { SAVING } else { Duration::ZERO };
        let default = |task: &Task| match task.effort {
            Some(effort) => Duration::from_secs(600) + 40 * effort,
            None => HUNTING + saving,
        };
        let time = self.time_limit.map_or_else(|| tasks.iter().map(default).sum(), Duration::from_secs);
        let reserved = tasks.iter().map(|_| saving).sum::<Duration>().min(time / 2);
        Deadlines { searches: start.checked_add(time.saturating_sub(reserved)), run: start.checked_add(time) }
    }

    /// A hunt whose files could not all be checked is cut short.
    fn save_files(
        &self,
        outcomes: &mut [HuntResult],
        folder: TestFolder<'_>,
        deadline: Option<Instant>,
        registry: &Registry,
    ) -> Result<(), CliError> {
        let checker = Checker::new(registry, threads(self.threads), self.limits(deadline));
        let cuts = save(outcomes, folder, &checker, self.only_failing)?;
        for (outcome, cut) in outcomes.iter_mut().zip(cuts) {
            // Without an effort, the time limit is the hunt's normal end.
            if let Some(cut) = cut
                && (cut != StopReason::Time || self.effort.is_some())
            {
                outcome.cut.get_or_insert(format!("the checks of --save were cut short ({cut})"));
            }
        }
        Ok(())
    }

    fn limits(&self, deadline: Option<Instant>) -> Limits {
        Limits { deadline, ..LimitArgs { memory_limit: self.memory_limit, ..LimitArgs::DEFAULT }.limits() }
    }

    fn prepare<'a>(
        &self,
        task: &Task,
        deadline: Option<Instant>,
        registry: &'a Registry,
    ) -> Result<Hunt<'a>, CliError> {
        let options = Options {
            seed: self.seed,
            threads: threads(self.threads),
            limits: self.limits(deadline),
            effort: task.effort,
            replays_stored: !self.no_stored_paths,
            until: self.until.clone(),
            more_events: self.more_events,
        };
        Ok(Hunt::new(registry, &task.request, options)
            .map_err(|error| with_meant_keys(error, &task.request.given, registry))?)
    }
}

/// Reads the value of `--effort`.
fn effort(text: &str) -> Result<Duration, String> {
    match text.parse::<f64>() {
        Ok(seconds) if (LEAST_EFFORT..=f64::from(u32::MAX)).contains(&seconds) => Ok(Duration::from_secs_f64(seconds)),
        _ => Err(format!("it must be a number from {LEAST_EFFORT} to {}", u32::MAX)),
    }
}

/// The end of the first of `parts` equal parts of the time until `end`.
fn share(end: Instant, parts: usize) -> Instant {
    let now = Instant::now();
    now + end.saturating_duration_since(now) / u32::try_from(parts).unwrap_or(u32::MAX)
}

/// Runs a hunt, and shows its progress.
fn watch(hunt: &Hunt<'_>, label: Label, reports: &Reports) -> HuntResult {
    hunt.warnings().iter().for_each(|warning| warn(warning));
    let (terminal, mut last) = (std::io::stderr().is_terminal(), Instant::now());
    let bar = if terminal { indicatif::ProgressBar::new_spinner() } else { indicatif::ProgressBar::hidden() };
    let outcome = hunt.run(label, &mut |line, news| {
        for entry in news {
            reports.add_violation(report::found(entry), Found::ByHunt(HuntVerdict::of(entry, true).into()));
            let _ = bar.suspend(|| write!(std::io::stderr(), "{}", report::news(entry)));
        }
        bar.set_message(line.to_owned());
        if !terminal && last.elapsed() >= PROGRESS_INTERVAL {
            let _ = writeln!(std::io::stderr(), "{line}");
            last = Instant::now();
        }
    });
    bar.finish_and_clear();
    outcome
}
