//! The flags and steps that all commands with a verdict per trace share: the expectation list, reports and exit code.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::atomic::Ordering;

use clap::{Args, ValueEnum};
use fencepost_run::ledger::Conclusion;
use fencepost_run::{
    Outputs, earlier_reports, interruption_flag, lock_folder_of, with_checksum, write_interim_report, write_report,
};

use super::output::{cannot_write, color, fail, print, print_standard_error, refuse_text};
use crate::assessment::{Assessment, TargetKind, some_ids};
use crate::exit::Exit;
use crate::replay::expectations::{Expectations, TargetRecord};
use crate::report::terminal::Style;
use crate::report::{json, junit, markdown, terminal};

/// How many ids a note names.
pub(super) const IDS_SHOWN: usize = 10;

#[derive(Debug, Default, Args)]
pub(super) struct ReportArgs {
    /// The expectation list: the target's known failures, and the traces that it must compare
    #[arg(long, value_name = "FILE", help_heading = "Reports")]
    expect: Option<PathBuf>,
    /// Update the expectation list after a complete run; you then add a reason to each new entry
    #[arg(long, requires = "expect", help_heading = "Reports")]
    update_expect: bool,
    /// Format of the report on standard output
    #[arg(long, value_name = "FORMAT", default_value = "terminal", help_heading = "Reports")]
    format: Format,
    /// Also write the results as JUnit XML
    #[arg(long, value_name = "FILE", help_heading = "Reports")]
    junit: Option<PathBuf>,
    /// Also write the results as Markdown, for the summary of a CI run
    #[arg(long, value_name = "FILE", help_heading = "Reports")]
    markdown: Option<PathBuf>,
    /// Also write the results as JSON
    #[arg(long, value_name = "FILE", help_heading = "Reports")]
    json: Option<PathBuf>,
    /// Also list each trace, the failures that you have accepted, and whole states
    #[arg(long, short, help_heading = "Reports")]
    verbose: bool,
}

impl ReportArgs {
    pub(super) fn has_list(&self) -> bool {
        self.expect.is_some()
    }

    pub(super) fn list_file(&self) -> Option<&Path> {
        self.expect.as_deref()
    }

    /// The list, whose errors [`run_and_report`] has reported before the run.
    pub(super) fn list(&self) -> Option<Expectations> {
        Expectations::read(self.expect.as_ref()?).ok()
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
enum Format {
    /// Plain text
    #[default]
    Terminal,
    /// JSON with all details
    Json,
    /// JUnit XML
    Junit,
    /// Markdown for a CI job summary
    Markdown,
}

/// Checks the output paths, calls `run`, compares its results with the expectation list, and writes the reports.
///
/// `inputs` are the files that the command may read. Reports call the target `name` if `run` fails.
pub(super) fn run_and_report<'a>(
    arguments: &'a ReportArgs,
    name: &str,
    inputs: impl IntoIterator<Item = &'a Path>,
    run: impl FnOnce() -> Result<Assessment, Vec<String>>,
) -> Conclusion {
    let (files, mut errors) = claim_outputs(arguments, inputs.into_iter());
    if errors.is_empty() {
        // A run that is killed must not leave the report of an earlier one.
        let unfinished = Assessment { is_unfinished: true, ..Assessment::empty(name) };
        for (path, format) in &files {
            let written = write_interim_report(path, &render(*format, &unfinished, false));
            errors.extend(written.map_err(|error| cannot_write(path, &error)).err());
        }
    }
    let result = if errors.is_empty() { run_with_list(arguments, run) } else { Err(errors) };
    // A run that has failed writes its reports too, so that CI does not publish those of an earlier run.
    let assessment = result.unwrap_or_else(|errors| {
        let mut assessment = Assessment::empty(name);
        // The signal also ends the driver, so an error may be only its effect.
        assessment.run.interrupted = interruption_flag().load(Ordering::Relaxed);
        Assessment { errors: if assessment.run.interrupted { Vec::new() } else { errors }, ..assessment }
    });
    report(arguments, &files, assessment)
}

/// Replaces the earlier reports that this process's command line names, because the parser has rejected it.
pub(super) fn reject_command_line(error: &clap::Error) {
    let arguments: Vec<_> = std::env::args_os().collect();
    // The parser's message may quote an argument, which may be a password.
    let message = format!("invalid command line: {}", error.kind());
    let assessment = Assessment { errors: vec![message.clone()], ..Assessment::empty("no target") };
    for (flag, path) in earlier_reports(&arguments, &["--junit", "--markdown", "--json"]) {
        let text = match [Format::Junit, Format::Markdown, Format::Json][flag] {
            Format::Json if arguments.get(1).is_some_and(|command| command == "verify-log") => {
                super::verify_log::without_result(Path::new(""), &message, Exit::Broken)
            }
            format => render(format, &assessment, false),
        };
        if let Err(error) = write_interim_report(&path, &text) {
            fail(cannot_write(&path, &error));
        }
    }
}

/// Returns the reports that may be written, and an error for each output that may not.
fn claim_outputs<'a>(
    arguments: &'a ReportArgs,
    inputs: impl Iterator<Item = &'a Path>,
) -> (Vec<(&'a Path, Format)>, Vec<String>) {
    let list = arguments.expect.as_deref();
    let read_only = if arguments.update_expect { None } else { list };
    let mut outputs = Outputs::reading(inputs.chain(read_only));
    let (mut files, mut errors) = (Vec::new(), Vec::new());
    if arguments.update_expect
        && let Some(list) = list
    {
        errors.extend(outputs.claim_update(list).map_err(|error| cannot_write(list, &error)).err());
    }
    let reports =
        [(&arguments.junit, Format::Junit), (&arguments.markdown, Format::Markdown), (&arguments.json, Format::Json)];
    for (path, format) in reports.into_iter().filter_map(|(path, format)| Some((path.as_deref()?, format))) {
        match outputs.claim_report(path) {
            Ok(()) => files.push((path, format)),
            Err(error) => errors.push(cannot_write(path, &error)),
        }
    }
    (files, errors)
}

fn read_list(path: &Path, may_be_new: bool) -> Result<Expectations, String> {
    if may_be_new && !path.exists() {
        return Ok(Expectations::empty(path));
    }
    refuse_text("--expect", path)?;
    Expectations::read(path).map_err(|error| error.to_string())
}

/// Only a driver declares anything itself.
fn record_of_target(assessment: &Assessment) -> TargetRecord {
    match assessment.target {
        TargetKind::Driver => TargetRecord::new(&assessment.run.hello, assessment.skipped.clone()),
        TargetKind::Broker | TargetKind::Client => TargetRecord::default(),
    }
}

/// Returns the updated list, and adds a note for everything that the update removed.
fn update_list(path: &Path, assessment: &Assessment, notes: &mut Vec<String>) -> Result<Expectations, String> {
    let _lock = lock_folder_of(path);
    // The user or another run may have changed the file since this run started.
    let old = read_list(path, true).map_err(|error| format!("the list was not updated: {error}"))?;
    let (planned, all): (Vec<_>, Vec<_>) = (assessment.planned().collect(), assessment.run.results.iter().collect());
    let updated = old.with_entries_for(&planned, assessment.is_filtered).with_pins_for(&all);
    let updated = updated.with_target(record_of_target(assessment), !assessment.is_filtered);
    updated.write().map_err(|error| format!("cannot write {error}"))?;
    for entry in old.entries_removed_by(&updated) {
        let link = entry.link.as_ref().map_or_default(|link| format!(" ({link})"));
        notes.push(format!(
            "Removed from the list, because it no longer fails in that way: {}. Its reason was: {}{link}",
            entry.trace, entry.reason
        ));
    }
    let ids = all.iter().map(|result| &result.id);
    let unpinned: Vec<_> = ids.filter(|id| old.requires(id) && !updated.requires(id)).collect();
    if !unpinned.is_empty() {
        notes.push(format!(
            "No longer pinned, because they were not compared: {}.",
            some_ids(unpinned.into_iter(), IDS_SHOWN)
        ));
    }
    Ok(updated)
}

fn run_with_list(
    arguments: &ReportArgs,
    run: impl FnOnce() -> Result<Assessment, Vec<String>>,
) -> Result<Assessment, Vec<String>> {
    let list = arguments.expect.as_deref().map(|path| read_list(path, arguments.update_expect));
    let (list, mut notes) = (list.transpose().map_err(|error| [error])?, Vec::new());
    let mut assessment = run()?;
    let Some(mut list) = list else { return Ok(assessment) };
    if arguments.update_expect && assessment.is_incomplete() {
        notes.push(format!("{} was not updated, because the run was incomplete.", list.path().display()));
    } else if arguments.update_expect {
        match update_list(list.path(), &assessment, &mut notes) {
            Ok(updated) => list = updated,
            Err(error) => assessment.errors.push(error),
        }
    }
    let mut checked = list.check(&assessment.planned().collect::<Vec<_>>(), assessment.is_filtered);
    let is_whole = !assessment.is_filtered && !assessment.is_incomplete();
    checked.stale.extend(list.check_target(&record_of_target(&assessment), is_whole));
    assessment.notes.extend(notes.into_iter().chain(checked.new_harms.clone()));
    Ok(Assessment { checked: Some(checked), ..assessment })
}

fn render(format: Format, assessment: &Assessment, verbose: bool) -> String {
    match format {
        Format::Terminal => terminal::render(assessment, Style { color: color(), verbose }),
        Format::Json => json::render(assessment),
        Format::Junit => junit::render(assessment),
        Format::Markdown => markdown::render(assessment),
    }
}

fn report(arguments: &ReportArgs, files: &[(&Path, Format)], mut assessment: Assessment) -> Conclusion {
    let render = |format, assessment: &Assessment| render(format, assessment, arguments.verbose);
    let breakdowns = assessment.run.results.iter().filter_map(|result| result.verdict().breakdown());
    let texts: BTreeSet<_> = breakdowns.map(|breakdown| breakdown.fault.standard_error.as_str()).collect();
    texts.into_iter().for_each(print_standard_error);
    let known_errors = assessment.errors.len();
    let mut written = Vec::new();
    for &(path, format) in files {
        match write_report(path, &render(format, &assessment)).map_err(|error| cannot_write(path, &error)) {
            Ok(()) => written.push((path, format)),
            Err(error) => assessment.errors.push(error),
        }
    }
    let has_only_errors = known_errors > 0 && assessment.run.results.is_empty();
    if !(has_only_errors && arguments.format == Format::Terminal) {
        let text = render(arguments.format, &assessment);
        // The user may redirect the report to a file, and name that file in a later run.
        let printed = print(&if arguments.format == Format::Terminal { text } else { with_checksum(&text) });
        assessment.errors.extend(printed.err());
    }
    if assessment.errors.len() > known_errors {
        // A failed write changes the exit code, which the finished reports must show. Streams cannot be rewritten.
        for (path, format) in written {
            if path.symlink_metadata().is_ok_and(|found| found.is_file())
                && let Err(error) = write_report(path, &render(format, &assessment))
            {
                assessment.errors.push(cannot_write(path, &error));
            }
        }
    }
    for error in &assessment.errors {
        fail(error);
    }
    assessment.conclusion()
}
