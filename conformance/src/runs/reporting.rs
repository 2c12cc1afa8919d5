//! The steps that all commands with a verdict per trace share: the expectation list, reports and exit code.

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::atomic::Ordering;

use clap::ValueEnum;
use fencepost_run::ledger::Conclusion;
use fencepost_run::{Outputs, interruption_flag, lock_folder_of, with_checksum, write_interim_report, write_report};

use super::output::{cannot_write, color, fail, print, refuse_text};
use crate::assessment::{Assessment, some_ids};
use crate::replay::expectations::{Entry, Expectations, TargetRecord};
use crate::report::terminal::Style;
use crate::report::{json, junit, markdown, terminal};

/// How many ids a note names.
pub(super) const IDS_SHOWN: usize = 10;

/// The reports that a run must write, and its expectation list.
pub(crate) struct Reports<'a> {
    pub(crate) list: Option<&'a Path>,
    pub(crate) updates_list: bool,
    /// The format on standard output.
    pub(crate) format: Format,
    pub(crate) files: Vec<(&'a Path, Format)>,
    pub(crate) verbose: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
#[expect(clippy::doc_markdown, reason = "these comments are help texts")]
pub(crate) enum Format {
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
pub(crate) fn run_and_report<'a>(
    reports: &Reports<'a>,
    name: &str,
    inputs: impl IntoIterator<Item = &'a Path>,
    run: impl FnOnce() -> Result<Assessment, Vec<String>>,
) -> Conclusion {
    let (files, mut errors) = claim_outputs(reports, inputs.into_iter());
    if errors.is_empty() {
        // A run that is killed must not leave the report of an earlier one.
        let unfinished = Assessment { is_unfinished: true, ..Assessment::empty(name) };
        for (path, format) in &files {
            let written = write_interim_report(path, &render(*format, &unfinished, false));
            errors.extend(written.map_err(|error| cannot_write(path, &error)).err());
        }
    }
    let result = if errors.is_empty() { run_with_list(reports, run) } else { Err(errors) };
    // A run that has failed writes its reports too, so that CI does not publish those of an earlier run.
    let assessment = result.unwrap_or_else(|errors| {
        let mut assessment = Assessment::empty(name);
        // The signal also ends the driver, so an error may be only its effect.
        assessment.run.interrupted = interruption_flag().load(Ordering::Relaxed);
        Assessment { errors: if assessment.run.interrupted { Vec::new() } else { errors }, ..assessment }
    });
    report(reports, &files, assessment)
}

/// Returns the reports that may be written, and an error for each output that may not.
fn claim_outputs<'a>(
    reports: &Reports<'a>,
    inputs: impl Iterator<Item = &'a Path>,
) -> (Vec<(&'a Path, Format)>, Vec<String>) {
    let list = reports.list;
    let read_only = if reports.updates_list { None } else { list };
    let mut outputs = Outputs::reading(inputs.chain(read_only));
    let (mut files, mut errors) = (Vec::new(), Vec::new());
    if reports.updates_list
        && let Some(list) = list
    {
        errors.extend(outputs.claim_update(list).map_err(|error| cannot_write(list, &error)).err());
    }
    for &(path, format) in &reports.files {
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
    if assessment.target.is_driven {
        TargetRecord::new(&assessment.run.hello, assessment.skipped.clone())
    } else {
        TargetRecord::default()
    }
}

/// Returns the updated list, and adds a note for everything that the update removed.
fn update_list(path: &Path, assessment: &Assessment, notes: &mut Vec<String>) -> Result<Expectations, String> {
    let _lock = lock_folder_of(path);
    // The user or another run may have changed the file since this run started.
    let old = read_list(path, true).map_err(|error| format!("the list was not updated: {error}"))?;
    let (planned, all): (Vec<_>, Vec<_>) = (assessment.planned().collect(), assessment.run.results.iter().collect());
    let required = if assessment.is_filtered {
        old.clone()
    } else {
        old.without_entries_for(&assessment.faults().collect::<Vec<_>>(), &planned)
    };
    let updated = required.with_entries_for(&planned, assessment.is_filtered).with_pins_for(&all);
    let updated = updated.with_target(record_of_target(assessment), !assessment.is_filtered);
    updated.write().map_err(|error| format!("cannot write {error}"))?;
    let removals = [
        ("it records a bug, and no target has to pass it", old.entries_removed_by(&required)),
        ("it no longer fails in that way", required.entries_removed_by(&updated)),
    ];
    for (cause, entries) in removals {
        for entry in entries {
            let link = entry.link.as_ref().map_or_default(|link| format!(" ({link})"));
            let Entry { trace, reason, .. } = entry;
            notes.push(format!("Removed from the list, because {cause}: {trace}. Its reason was: {reason}{link}"));
        }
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
    reports: &Reports<'_>,
    run: impl FnOnce() -> Result<Assessment, Vec<String>>,
) -> Result<Assessment, Vec<String>> {
    let list = reports.list.map(|path| read_list(path, reports.updates_list));
    let (list, mut notes) = (list.transpose().map_err(|error| [error])?, Vec::new());
    let mut assessment = run()?;
    let Some(mut list) = list else { return Ok(assessment) };
    if reports.updates_list && assessment.is_incomplete() {
        notes.push(format!("{} was not updated, because the run was incomplete.", list.path().display()));
    } else if reports.updates_list {
        match update_list(list.path(), &assessment, &mut notes) {
            Ok(updated) => list = updated,
            Err(error) => assessment.errors.push(error),
        }
    }
    let planned: Vec<_> = assessment.planned().collect();
    let apart: Vec<_> = assessment.faults().collect();
    let mut checked = list.check(&planned, &apart, assessment.is_filtered);
    let is_whole = !assessment.is_filtered && !assessment.is_incomplete();
    checked.stale.extend(list.check_target(&record_of_target(&assessment), is_whole));
    assessment.notes.extend(notes.into_iter().chain(checked.new_harms.clone()));
    Ok(Assessment { checked: Some(checked), ..assessment })
}

pub(crate) fn render(format: Format, assessment: &Assessment, verbose: bool) -> String {
    match format {
        Format::Terminal => terminal::render(assessment, Style { color: color(), verbose }),
        Format::Json => json::render(assessment),
        Format::Junit => junit::render(assessment),
        Format::Markdown => markdown::render(assessment),
    }
}

fn report(reports: &Reports<'_>, files: &[(&Path, Format)], mut assessment: Assessment) -> Conclusion {
    let render = |format, assessment: &Assessment| render(format, assessment, reports.verbose);
    let breakdowns = assessment.run.results.iter().filter_map(|result| result.verdict().breakdown());
    let texts: BTreeSet<_> = breakdowns.map(|breakdown| &breakdown.fault.free_text).collect();
    for text in texts {
        text.print();
    }
    let known_errors = assessment.errors.len();
    let mut written = Vec::new();
    for &(path, format) in files {
        match write_report(path, &render(format, &assessment)).map_err(|error| cannot_write(path, &error)) {
            Ok(()) => written.push((path, format)),
            Err(error) => assessment.errors.push(error),
        }
    }
    let has_only_errors = known_errors > 0 && assessment.run.results.is_empty();
    if !(has_only_errors && reports.format == Format::Terminal) {
        let text = render(reports.format, &assessment);
        // The user may redirect the report to a file, and name that file in a later run.
        let printed = print(&if reports.format == Format::Terminal { text } else { with_checksum(&text) });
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
