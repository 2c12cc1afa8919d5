//! `fencepost-model hunt`.

use std::io::{IsTerminal, Write};
use std::path::PathBuf;
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};

use clap::Args;
use fencepost_engine::limits::{Limits, StopReason};
use fencepost_registry::Registry;
use fencepost_registry::config::key_and_value;
use fencepost_run::ledger::{Cause, Conclusion};
use fencepost_run::{OutputFolder, Outputs};

use crate::error::CliError;
use crate::hunt::{FailOn, Hunt, HuntResult, Label, Options, conclusion, ledger_of, report};
use crate::output::reports::Reports;
use crate::output::saving::{Checker, save};
use crate::request::hunted::Hunted;
use crate::request::limits::{CUT_SHORT, LimitArgs, Watchdog, threads};
use crate::request::overrides::warn_of_conflicts;
use crate::request::question_files;
use crate::route::with_meant_keys;
use crate::terminal::{print, warn};

/// The time after the limit in which the last violation may still be shrunk.
const SHRINKING: Duration = Duration::from_secs(60);
/// Without an effort, the search leaves half of the time limit for the checks of `--save`, and at most this.
const SAVING: Duration = Duration::from_secs(60);
const PROGRESS_INTERVAL: Duration = Duration::from_secs(10);

#[derive(Debug, Args)]
#[expect(clippy::struct_excessive_bools, reason = "flags of a command line")]
#[command(after_help = "\
Examples:
  fencepost-model hunt fencing/4.4 --rule current_epoch=checked-while-behind
  fencepost-model hunt questions --more-events --fail-on new
  fencepost-model hunt replication/4.4 --set min.insync.replicas=3
  fencepost-model hunt fencing/fixed --rule KIP-1251=undone --until new
  fencepost-model hunt replication/fixed --effort 60 --fail-on new --junit hunt.xml
  fencepost-model hunt compaction/kafka-4.4 --save questions")]
pub(super) struct Arguments {
    /// PROTOCOL/VARIANT[+MUTANT], or question files or folders; a file gives its variant, its rules and its keys with Kafka's names
    #[arg(value_name = "DESIGN|FILE", required_unless_present = "files")]
    designs: Vec<String>,
    /// Read a design from this question file, or from each one in this folder
    #[arg(long = "config", value_name = "FILE", help_heading = "Question")]
    files: Vec<PathBuf>,
    /// Hunt each design again with the events that are otherwise off, such as unclean elections, and half the effort
    #[arg(long, help_heading = "Question")]
    more_events: bool,
    /// Pin a bound; the hunt chooses all others
    #[arg(long, value_name = "KEY=VALUE", value_parser = key_and_value, help_heading = "Question")]
    set: Vec<(String, String)>,
    /// Change one of the variant's rules, or a fix, as in KIP-279=undone
    #[arg(long, value_name = "KEY=VALUE", value_parser = key_and_value, help_heading = "Question")]
    rule: Vec<(String, String)>,
    /// Check every property in every state, even after an event that it excludes, such as an unclean election
    #[arg(long, help_heading = "Question")]
    unconditional: bool,
    /// The seed of the random bounds and walks
    #[arg(long, value_name = "S", default_value_t = 0, help_heading = "Question")]
    seed: u64,
    /// Do not replay the stored counterexamples, to measure what the searches find by themselves
    #[arg(long, help_heading = "Question")]
    no_stored_paths: bool,
    /// Also list the unchanged causes, all that was not covered, and what the model assumes
    #[arg(short, long, help_heading = "Reports")]
    verbose: bool,
    /// The causes for which the hunt exits with 1 [default: new if the design has a change, and otherwise any]
    #[arg(long, value_enum, value_name = "CAUSES", help_heading = "Reports")]
    fail_on: Option<FailOn>,
    /// Write a question file for each cause into this directory; it fails with the bug, and passes with the fix that it names
    #[arg(long, value_name = "DIR", help_heading = "Reports")]
    save: Option<PathBuf>,
    /// Write the report as JSON to this file
    #[arg(long, visible_alias = "json", value_name = "FILE", help_heading = "Reports")]
    report: Option<PathBuf>,
    /// Write a report for test dashboards to this file
    #[arg(long, value_name = "FILE", help_heading = "Reports")]
    junit: Option<PathBuf>,
    /// Write a Markdown summary to this file
    #[arg(long, value_name = "FILE", help_heading = "Reports")]
    markdown: Option<PathBuf>,
    /// Stop after about N CPU-seconds of counted work; one seed then gives the same report on any machine
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..), help_heading = "Limits")]
    effort: Option<u32>,
    /// Stop after this many seconds, also in --save; with --effort, that exits with 4 [default: 60, 120 with --save, or 600 plus 20 times the effort]
    #[arg(long, value_name = "SECONDS", value_parser = clap::value_parser!(u64).range(1..), help_heading = "Limits")]
    time_limit: Option<u64>,
    /// Stop as soon as this cause is found: `new` for any new one, or the name of a bug, a mutant or a property
    #[arg(long, value_name = "CAUSE", help_heading = "Limits")]
    until: Option<String>,
    /// Number of threads [default: one per core]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=1024), help_heading = "Limits")]
    threads: Option<u16>,
    /// Stop when the process uses more memory than this (Linux only)
    #[arg(long, value_name = "MB", default_value_t = LimitArgs::DEFAULT.memory_limit, help_heading = "Limits")]
    memory_limit: u64,
}

/// Each hunt's outcome, what each has left of its time limit, and the folder of `--save`.
type Finished<'a> = (Vec<HuntResult>, Vec<Duration>, Option<OutputFolder<'a>>);

impl Arguments {
    pub(super) fn run(mut self, registry: &Registry) -> Result<Conclusion, CliError> {
        let files: Vec<_> = self.designs.extract_if(.., |one| question_files::is_question(one)).collect();
        self.files.extend(files.into_iter().map(PathBuf::from));
        let paths = [&self.report, &self.junit, &self.markdown].map(Option::as_deref);
        let files = self.files.iter().flat_map(|path| question_files::files_in(path).unwrap_or_default());
        let reports = Reports::claim(paths, &mut Outputs::reading(files))?;
        let mut printed = Ok(());
        let hunted = self.hunt_all(registry, &reports, &mut |text| {
            printed = std::mem::replace(&mut printed, Ok(())).and(print(text));
        });
        let (outcomes, times, folder) =
            hunted.inspect_err(|error| reports.fail(&error.to_string(), error.exit_code()))?;
        let written =
            reports.write([&|| report::json(&outcomes), &|| report::junit(&outcomes), &|| report::markdown(&outcomes)]);
        let mut cut = None;
        if let Some(folder) = folder.zip(self.save.as_deref()) {
            let limits = LimitArgs { memory_limit: self.memory_limit, ..LimitArgs::DEFAULT }.limits();
            cut = save(&outcomes, &times, folder, &Checker::new(registry, threads(self.threads), limits))?;
        }
        written?;
        printed?;
        print(report::result(&outcomes))?;
        let mut ledger = ledger_of(&outcomes);
        // Without an effort, the time limit is the hunt's normal end.
        if let Some(cut) = cut.filter(|cut| *cut != StopReason::Time || self.effort.is_some()) {
            warn(&format!("the checks of --save were cut short ({cut})"));
            ledger.mark(Cause::Lost);
        }
        Ok(ledger.close())
    }

    /// Prints each hunt's result as soon as it ends. Also returns what each has left of its time limit.
    fn hunt_all(
        &self,
        registry: &Registry,
        reports: &Reports,
        print: &mut dyn FnMut(String),
    ) -> Result<Finished<'_>, CliError> {
        let (mut hunts, effort) = (Vec::new(), self.effort.map(u64::from));
        for mut hunted in Hunted::all(&self.designs, &self.files, [&self.set, &self.rule], registry)? {
            let more = if self.more_events { hunted.with_more_events(registry)? } else { None };
            // A model without such events gets the second hunt's effort in its only one.
            let rest = effort.map(|effort| effort.div_ceil(2)).filter(|_| self.more_events);
            hunts.push((hunted, effort.map(|effort| effort + rest.filter(|_| more.is_none()).unwrap_or(0))));
            hunts.extend(more.map(|more| (more, rest)));
        }
        // A wrong key must not cost the hunts before it.
        hunts.iter().try_for_each(|(hunted, effort)| self.prepare(hunted, *effort, registry).map(drop))?;
        let (mut outcomes, folder) = (Vec::new(), self.save.as_deref().map(OutputFolder::open).transpose()?);
        let mut times = Vec::new();
        for (hunted, effort) in hunts {
            let start = Instant::now();
            let (hunt, limits) = self.prepare(&hunted, effort, registry)?;
            warn_of_conflicts(&self.set, &hunt.design);
            let outcome = watch(hunt, hunted.label, limits.clone(), reports);
            print(format!("{}{}", if outcomes.is_empty() { "" } else { "\n" }, report::text(&outcome, self.verbose)));
            // A pass needs every hunt, even after the cause of --until.
            let has_failed = conclusion(std::slice::from_ref(&outcome)).exit_code() != 0;
            let is_over = has_failed && (outcome.has_found_wanted || limits.interrupted.load(Ordering::Relaxed));
            outcomes.push(outcome);
            times.push(self.time_limit(effort).saturating_sub(start.elapsed()));
            if is_over {
                break;
            }
        }
        Ok((outcomes, times, folder))
    }

    /// The time for one hunt and the checks of its files.
    fn time_limit(&self, effort: Option<u64>) -> Duration {
        let default =
            effort.map_or(60 + self.save.as_ref().map_or(0, |_| SAVING.as_secs()), |effort| 600 + 20 * effort);
        Duration::from_secs(self.time_limit.unwrap_or(default))
    }

    /// The time limit starts now.
    fn prepare<'a>(
        &self,
        hunted: &Hunted,
        effort: Option<u64>,
        registry: &'a Registry,
    ) -> Result<(Hunt<'a>, Limits), CliError> {
        let mut question = hunted.question.clone();
        question.unconditional |= self.unconditional;
        let time = self.time_limit(effort);
        let reserved = if self.save.is_some() && effort.is_none() { SAVING.min(time / 2) } else { Duration::ZERO };
        let limits = LimitArgs { memory_limit: self.memory_limit, ..LimitArgs::DEFAULT }.limits();
        let limits = Limits { deadline: Instant::now().checked_add(time.saturating_sub(reserved)), ..limits };
        let options = Options {
            seed: self.seed,
            threads: threads(self.threads),
            limits: limits.clone(),
            effort: effort.map(Duration::from_secs),
            replays_stored: !self.no_stored_paths,
            until: self.until.clone(),
            fail_on: self.fail_on,
            accepted: hunted.accepted.clone(),
            refuses_losses: hunted.refuses_losses,
            untested: hunted.untested.clone(),
            further_events: hunted.further_events.clone(),
        };
        let hunt = Hunt::new(registry, question, options)
            .map_err(|error| with_meant_keys(error, &hunted.question, registry))?;
        Ok((hunt, limits))
    }
}

/// Runs a hunt, and shows its progress.
fn watch(hunt: Hunt<'_>, label: Label, limits: Limits, reports: &Reports) -> HuntResult {
    hunt.design.warnings.iter().for_each(|warning| warn(warning));
    let (on_exit, deadline) = (reports.clone(), limits.deadline.and_then(|end| end.checked_add(SHRINKING)));
    let limits = Limits { deadline, memory_bytes: None, ..limits };
    let _watchdog = Watchdog::start(&limits, move |message| on_exit.fail(message, CUT_SHORT));
    let (terminal, mut last) = (std::io::stderr().is_terminal(), Instant::now());
    let bar = if terminal { indicatif::ProgressBar::new_spinner() } else { indicatif::ProgressBar::hidden() };
    let outcome = hunt.run(label, &mut |line, news| {
        for entry in news {
            let (sentence, verdict) = report::found(entry);
            reports.add_violation(sentence, verdict);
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
