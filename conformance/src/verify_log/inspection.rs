//! The result of checking one partition directory, as text and as JSON.

use std::collections::BTreeSet;
use std::fmt::{self, Write};
use std::path::PathBuf;

use fencepost_fixtures::program::{counted, printable};

use super::VerifyError;
use super::problems::{Advice, Check, Problems};
use super::report::{CheckResult, Inspected, Verdict, name_of};
use crate::exit::Exit;
use crate::report::printable_path;

/// How many problems of each check the text shows.
const SHOWN: usize = 10;
const INDENT: &str = "            ";
pub(crate) const NEVER_CHECKED: &str = "Not checked: producer snapshots, and segments before the first local one.";

/// The amount of data that was read.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, serde::Serialize, schemars::JsonSchema)]
pub struct Counts {
    /// The number of segments.
    pub segments: u64,
    /// The number of batches in message format 2.
    pub batches: u64,
    /// The number of batches in message formats 0 and 1.
    pub(super) old_batches: u64,
    /// The number of records.
    pub records: u64,
    /// The number of distinct keys below the first dirty offset.
    pub keys: u64,
}

#[derive(Debug)]
pub struct Inspection {
    pub(super) directory: PathBuf,
    /// The cleaner's checkpoint. Without it, [`Check::S13`] and [`Check::N2`] are not checked.
    pub first_dirty: Option<i64>,
    /// The checkpointed high watermark.
    pub(super) high_watermark: Option<i64>,
    /// The offset after the last batch.
    pub log_end: i64,
    /// The first offset of the oldest open transaction.
    pub first_open: Option<i64>,
    /// The files left by an unfinished segment swap.
    pub(super) unfinished: Vec<PathBuf>,
    pub counts: Counts,
    pub(super) log_start: i64,
    pub problems: Problems,
    /// The files that could not be read.
    pub errors: Vec<VerifyError>,
    /// True if an interruption or a running broker left part of the log unread.
    pub cut_short: bool,
}

impl Inspection {
    pub(crate) fn exit(&self) -> Exit {
        if !self.errors.is_empty() {
            Exit::Broken
        } else if self.cut_short {
            Exit::CutShort
        } else if self.problems.has_faults() {
            Exit::NotAsExpected
        } else {
            Exit::AsExpected
        }
    }

    /// One line, if there is nothing to report.
    pub(crate) fn brief(&self) -> Option<String> {
        let unchecked = Check::all().filter(|check| !self.problems.unchecked(*check).is_empty());
        let names: Vec<_> = unchecked.map(|check| check.name_and_statement().0).collect();
        let remark = if names.is_empty() { String::new() } else { format!(" (not checked: {})", names.join(", ")) };
        let is_clean = self.exit() == Exit::AsExpected && self.problems.kept.is_empty();
        is_clean.then(|| format!("{}: no findings{remark}\n", printable_path(&self.directory)))
    }

    pub(crate) fn report(&self) -> Inspected {
        let checks = Check::all().map(|rule| CheckResult {
            rule,
            verdict: verdict(&self.problems, rule),
            found: self.problems.count(rule),
            not_checked: self.problems.unchecked(rule).iter().map(ToString::to_string).collect(),
        });
        let mut findings = self.problems.kept.clone();
        for problem in &mut findings {
            problem.file = name_of(&problem.file).into();
        }
        Inspected {
            directory: name_of(&self.directory),
            first_dirty: self.first_dirty,
            high_watermark: self.high_watermark,
            log_start: self.log_start,
            log_end: self.log_end,
            first_open: self.first_open,
            unfinished: self.unfinished.iter().map(|path| name_of(path)).collect(),
            counts: self.counts,
            findings,
            checks: checks.collect(),
            errors: self.errors.iter().map(ToString::to_string).collect(),
            comparison: None,
        }
    }
}

impl fmt::Display for Inspection {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write_facts(out, self)?;
        if self.log_start > 0 {
            writeln!(out, "the local log starts at {}", self.log_start)?;
        }
        write_checks(out, self)?;
        if self.cut_short {
            writeln!(out, "The check is incomplete. Run it again, or on a stopped broker.")?;
        }
        Ok(())
    }
}

fn write_facts(out: &mut dyn Write, inspection: &Inspection) -> fmt::Result {
    let Counts { segments, batches, old_batches, records, .. } = inspection.counts;
    let known = |offset: Option<i64>| offset.map_or_else(|| "unknown".to_owned(), |offset| offset.to_string());
    writeln!(out, "{}", printable_path(&inspection.directory))?;
    writeln!(
        out,
        "{}, {}, {}; the log ends at {}",
        counted(segments, "segment", "segments"),
        counted(batches + old_batches, "batch", "batches"),
        counted(records, "record", "records"),
        inspection.log_end
    )?;
    writeln!(
        out,
        "cleaner checkpoint {}, high watermark {}, first open transaction {}",
        known(inspection.first_dirty),
        known(inspection.high_watermark),
        inspection.first_open.map_or_else(|| "none".to_owned(), |offset| format!("at {offset}"))
    )?;
    for path in &inspection.unfinished {
        writeln!(
            out,
            "{} was not checked: it belongs to a cleaning that the broker will finish or undo",
            printable_path(path)
        )?;
    }
    Ok(())
}

fn verdict(problems: &Problems, check: Check) -> Verdict {
    match problems.count(check) {
        0 if problems.unchecked(check).is_empty() => Verdict::Holds,
        0 => Verdict::NotChecked,
        _ if check.is_fault() => Verdict::Violated,
        _ => Verdict::Warning,
    }
}

fn write_checks(out: &mut dyn Write, inspection: &Inspection) -> fmt::Result {
    let problems = &inspection.problems;
    writeln!(out)?;
    for check in Check::all() {
        let (name, statement) = check.name_and_statement();
        let count = problems.count(check);
        let detail = match problems.unchecked(check).first() {
            _ if count > 0 => format!(" ({count} found)"),
            Some(reason) => format!(": {reason}"),
            None if check == Check::S13 => format!(" for {}", counted(inspection.counts.keys, "key", "keys")),
            None => String::new(),
        };
        writeln!(out, "{name:<11} {statement:<57} {}{detail}", verdict(problems, check))?;
        let shown = problems.kept.iter().filter(|problem| problem.check == check).take(SHOWN);
        for problem in shown.clone() {
            let is_in_a_file = problem.position > 0 || check.has_positions();
            let byte = if is_in_a_file { format!(", byte {}", problem.position) } else { String::new() };
            writeln!(out, "{INDENT}{}{byte}: {}", printable_path(&problem.file), printable(&problem.text))?;
        }
        if count > SHOWN as u64 {
            writeln!(out, "{INDENT}and {} more", count - SHOWN as u64)?;
        }
        for Advice { impact, action } in shown.map(|problem| problem.advice).collect::<BTreeSet<_>>() {
            writeln!(out, "{INDENT}Impact: {impact}\n{INDENT}Action: {action}")?;
        }
    }
    Ok(())
}
