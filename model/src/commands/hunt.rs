//! `fencepost-model hunt`.

use std::io::{IsTerminal, Write};
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use clap::Args;
use fencepost_fixtures::program::ledger::Conclusion;
use fencepost_fixtures::program::{OutputFolder, Outputs};

use super::limits::{CUT_SHORT, LimitArgs, Watchdog, threads};
use super::overrides::warn_of_conflicts;
use super::reports::Reports;
use super::{CliError, config_file, print, warn};
use crate::cause::{Case, Lab};
use crate::check::causes::permitted_name;
use crate::check::own::{Expected, ExpectedVerdict};
use crate::engine::limits::Limits;
use crate::engine::program;
use crate::hunt::{FailOn, Hunt, Options, Outcome, report};
use crate::registry::Registry;
use crate::registry::custom::{Question, key_and_value};
use crate::registry::names::Name;
use crate::registry::release::Release;

/// The time after the limit in which the last violation may still be shrunk.
const SHRINKING: Duration = Duration::from_secs(60);
const PROGRESS_INTERVAL: Duration = Duration::from_secs(10);

#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  fencepost-model hunt replication/4.4 --set min.insync.replicas=3
  fencepost-model hunt fencing/fixed --rule unrevoked_exit=epoch-bumped --until new
  fencepost-model hunt replication/fixed --effort 60 --fail-on new --junit hunt.xml
  fencepost-model hunt compaction/kafka-4.4 --save questions")]
pub(super) struct Arguments {
    /// The variant to check
    #[arg(value_name = "PROTOCOL/VARIANT[+MUTANT]")]
    design: String,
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
    /// The causes for which the hunt exits with 1
    #[arg(long, value_enum, value_name = "CAUSES", default_value_t, help_heading = "Reports")]
    fail_on: FailOn,
    /// Write a question file for each cause into this directory; `check --config DIR` fails until the cause is fixed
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
    /// Stop after this many seconds; with --effort, that exits with 4 [default: 60, or 600 plus 20 times the effort]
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

impl Arguments {
    pub(super) fn run(&self, registry: &Registry) -> Result<Conclusion, CliError> {
        let paths = [&self.report, &self.junit, &self.markdown].map(Option::as_deref);
        let reports = Reports::claim(paths, &mut Outputs::default())?;
        let hunted = self.hunt(registry, &reports);
        let (outcome, folder) = hunted.inspect_err(|error| reports.fail(&error.to_string(), error.exit_code()))?;
        let printed = print(report::text(&outcome, program()));
        let written = reports.write_texts(&report::files(&outcome, program()));
        folder.zip(self.save.as_deref()).map_or(Ok(()), |(folder, root)| save(&outcome, folder, root, registry))?;
        written?;
        printed?;
        Ok(outcome.conclusion())
    }

    fn hunt(&self, registry: &Registry, reports: &Reports) -> Result<(Outcome, Option<OutputFolder<'_>>), CliError> {
        let mut question = Question::parse(&self.design)?;
        if question.walks.is_some() {
            return Err(CliError::Usage("hunt chooses its own walks; remove `walks=`"));
        }
        question.base = registry.least_bounds(&question.base)?;
        // The hunt must not switch on a feature that the release lacks.
        let Name { protocol, variant, .. } = Name::of(&question.base);
        question
            .bounds
            .splice(..0, Release::of(protocol, variant).as_ref().map(Release::missing_bounds).unwrap_or_default());
        question.bounds.extend_from_slice(&self.set);
        question.rules.extend_from_slice(&self.rule);
        question.unconditional |= self.unconditional;
        let effort = self.effort.map(u64::from);
        let time_limit = self.time_limit.unwrap_or(effort.map_or(60, |effort| 600 + 20 * effort));
        let limits =
            LimitArgs { time_limit: Some(time_limit), state_limit: None, memory_limit: self.memory_limit }.limits();
        let options = Options {
            seed: self.seed,
            threads: threads(self.threads),
            limits: limits.clone(),
            effort: effort.map(Duration::from_secs),
            replays_stored: !self.no_stored_paths,
            until: self.until.clone(),
            fail_on: self.fail_on,
        };
        let hunt = Hunt::new(registry, question, options)?;
        warn_of_conflicts(&self.set, &hunt.design);
        hunt.design.warnings.iter().for_each(|warning| warn(warning));
        let folder = self.save.as_deref().map(OutputFolder::open).transpose()?;

        let (reports, deadline) = (reports.clone(), limits.deadline.and_then(|end| end.checked_add(SHRINKING)));
        let limits = Limits { deadline, memory_bytes: None, ..limits };
        let so_far = reports.clone();
        let _watchdog = Watchdog::start(&limits, move |message| reports.fail(message, CUT_SHORT));
        let flags = [("set", &self.set), ("rule", &self.rule)]
            .into_iter()
            .flat_map(|(flag, changes)| changes.iter().map(move |(key, value)| format!(" --{flag} {key}={value}")));
        let design: String = std::iter::once(self.design.clone()).chain(flags).collect();
        let (terminal, mut last) = (std::io::stderr().is_terminal(), Instant::now());
        let bar = if terminal { indicatif::ProgressBar::new_spinner() } else { indicatif::ProgressBar::hidden() };
        let outcome = hunt.run(design, &mut |line, news| {
            for entry in news {
                let (sentence, verdict) = report::found(entry);
                so_far.add_violation(sentence, verdict);
                let _ = bar.suspend(|| write!(std::io::stderr(), "{}", report::entry_text(entry, program())));
            }
            bar.set_message(line.to_owned());
            if !terminal && last.elapsed() >= PROGRESS_INTERVAL {
                let _ = writeln!(std::io::stderr(), "{line}");
                last = Instant::now();
            }
        });
        bar.finish_and_clear();
        Ok((outcome, folder))
    }
}

fn save(outcome: &Outcome, mut folder: OutputFolder<'_>, root: &Path, registry: &Registry) -> Result<(), CliError> {
    let written = outcome.entries.iter().try_for_each(|entry| {
        if entry.case.is_stall() {
            return Ok(print(format!("Not saved: {}, because only a hunt looks for endless work\n", entry.name()))?);
        }
        let file = root.join(format!("{}.yaml", entry.name().replace(|c: char| !c.is_alphanumeric() && c != '_', "-")));
        // A loss that the settings permit is no failure of `check` either.
        let is_permitted = entry.cause.permitted().is_some() && !entry.is_new();
        let mut expected = if is_permitted { permitted_violations(&entry.case, registry) } else { Expected::default() };
        // After the fix, this property is the file's evidence. Its least bounds may have none of the model's work.
        expected.verdicts.entry(entry.case.property).or_insert(ExpectedVerdict::NotViolated);
        let change = folder.write(&file, &config_file::print(&entry.case.custom, &expected))?;
        change.iter().filter(|change| change.contains(".orig")).for_each(|change| warn(change));
        Ok(print(format!("Saved {}\n", file.display()))?)
    });
    folder.save_manifest()?;
    written
}

/// The properties that are violated within the case's bounds, and only where they are not claimed.
fn permitted_violations(case: &Case, registry: &Registry) -> Expected {
    let lab = Lab::quick(registry);
    let limits = Limits { states: None, deadline: Some(Instant::now() + SHRINKING / 6), ..Limits::default() };
    let violations = lab.violations(&case.question, &limits);
    let mut expected = Expected::default();
    for violation in std::iter::once(case).chain(&violations) {
        if let Some(when) = lab.permitted(violation) {
            expected.verdicts.insert(violation.property, ExpectedVerdict::Fails);
            expected.causes.insert(violation.property, vec![permitted_name(when)]);
        }
    }
    expected
}
