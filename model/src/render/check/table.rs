//! The table of verdicts, and the notices and totals that both formats print.

use std::fmt::Write;

use anstyle::{AnsiColor, Style};
use fencepost_engine::program;

use crate::check::outcome::CheckResult;
use crate::check::progress::short;
use crate::check::schedule::Decider;
use crate::check::verdict::{Answer, Place, Report};
use crate::render::text::{grouped, paragraph};

const BAD: Style = AnsiColor::Red.on_default().bold();
const HEAD: Style = Style::new().bold();
/// Fewer expected fingerprint collisions than this are not worth a note. One search reaches it at 190 million states.
pub(super) const NOTABLE_COLLISIONS: f64 = 0.001;

/// Formats the problems that concern no single configuration, such as stale matrix entries and unreached coverage
/// labels.
pub(super) fn notices(report: &Report) -> String {
    let mut text = String::new();
    for stale in &report.stale {
        let _ = writeln!(text, "\nstale: {}", fencepost_fixtures::program::printable(stale));
    }
    if !report.stale.is_empty() {
        let _ = writeln!(text, "`{} check --all --bless` rewrites the matrix.", program());
    }
    if !report.dead.is_empty() {
        text.push('\n');
    }
    for dead in &report.dead {
        let _ = writeln!(text, "dead: {}", dead.message);
    }
    for file in &report.blessed {
        let _ = writeln!(text, "\nrewritten: {file}");
    }
    if report.blessing && report.blessed.is_empty() {
        let _ = writeln!(text, "\nThe matrix is already up to date.");
    }
    text
}

/// One line of statistics per process of a distributed check.
pub(super) fn places(places: &[Place]) -> String {
    let mut text = String::new();
    for place in places {
        let here = if place.address.is_empty() { String::new() } else { format!(" at {}", place.address) };
        let workers: Vec<String> = place.workers.iter().map(|unique| grouped(*unique)).collect();
        let _ = writeln!(
            text,
            "process {}{here}: {} states on {} {} ({}), {} generated, {}",
            place.process,
            grouped(place.workers.iter().sum()),
            place.workers.len(),
            if place.workers.len() == 1 { "worker" } else { "workers" },
            workers.join(" + "),
            grouped(place.generated),
            memory(place.memory_bytes)
        );
    }
    text
}

/// Splits a configuration's name into the protocol, variant and bounds columns.
fn parts(name: &str) -> [&str; 3] {
    let mut parts = name.splitn(3, '/');
    std::array::from_fn(|_| parts.next().unwrap_or(""))
}

/// The output stream strips the ANSI colours if necessary.
pub(super) fn table(outcome: &CheckResult) -> String {
    const HEADER: [&str; 10] =
        ["PROTOCOL", "VARIANT", "BOUNDS", "PROPERTY", "EXPECTED", "FOUND", "STATES", "DEPTH", "SECONDS", "MEMORY"];
    let rows: Vec<([String; 10], bool)> = outcome
        .runs()
        .iter()
        .flat_map(|run| std::iter::repeat_n(run, run.judged.verdicts.len()))
        .zip(&outcome.report.verdicts)
        .map(|(run, verdict)| {
            let [protocol, variant, bounds] = parts(&verdict.configuration).map(str::to_owned);
            let word = |answer: Answer| match (answer, verdict.simulated) {
                (Answer::Holds, Some(_)) => "not violated".to_owned(),
                _ => answer.to_string(),
            };
            let mut found = word(verdict.found);
            if !verdict.as_expected {
                found = match verdict.found {
                    Answer::FailsIn(steps) => format!("FAILS in {steps}"),
                    Answer::Holds if !verdict.differences.is_empty() => "DIFFERS".to_owned(),
                    Answer::Holds | Answer::Cut(_) | Answer::Unknown => found.to_uppercase(),
                };
            }
            if verdict.is_summary() && verdict.differences.is_empty() && !verdict.statement.is_empty() {
                found.clone_from(&verdict.statement);
            }
            if verdict.is_summary() && matches!(run.decider, Decider::Symbolic { .. }) {
                found.push_str(", symbolic");
            }
            if let Some(walks) = verdict.simulated {
                let _ = write!(found, ", simulated: {} walks, seed {}", grouped(walks.number), walks.seed);
            }
            let depth = verdict.depth.map_or_else(|| "-".to_owned(), |depth| depth.to_string());
            let cells = [
                protocol,
                variant,
                bounds,
                run.instance.property_title(&verdict.property),
                word(verdict.expected),
                found,
                grouped(verdict.unique),
                depth,
                format!("{:.1}", verdict.seconds),
                memory(verdict.memory_bytes),
            ];
            (cells, verdict.as_expected)
        })
        .collect();
    let mut widths = HEADER.map(str::len);
    for (cells, _) in &rows {
        for (width, cell) in widths.iter_mut().zip(cells) {
            *width = (*width).max(cell.chars().count());
        }
    }
    let mut text = String::new();
    line(&mut text, &HEADER.map(str::to_owned), &widths, HEAD);
    for (cells, as_expected) in &rows {
        line(&mut text, cells, &widths, if *as_expected { Style::new() } else { BAD });
    }
    text
}

fn line(text: &mut String, cells: &[String; 10], widths: &[usize; 10], style: Style) {
    let mut line = String::new();
    for (column, (cell, width)) in cells.iter().zip(widths).enumerate() {
        if column > 0 {
            line.push_str("  ");
        }
        // Text columns are left-aligned, and numeric columns are right-aligned.
        if column < 6 {
            let _ = write!(line, "{cell:<width$}");
        } else {
            let _ = write!(line, "{cell:>width$}");
        }
    }
    let _ = writeln!(text, "{style}{}{style:#}", line.trim_end());
}

fn memory(bytes: u64) -> String {
    if bytes == 0 { "-".to_owned() } else { format!("{} MB", bytes.div_ceil(1_000_000)) }
}

/// The questions that tested nothing, each with what to change.
pub(super) fn untested(outcome: &CheckResult) -> String {
    let mut text = String::new();
    for problem in outcome.conclusion().problems() {
        let instance = problem.requirement.as_deref().unwrap_or_default();
        let is_partial = outcome.runs().iter().any(|run| !run.judged.idle_keys.is_empty() && run.heading() == instance);
        let lead = if is_partial { "A CHANGE WAS NOT TESTED" } else { "NOTHING TESTED" };
        let _ = write!(text, "{lead} by {instance}\n{}", paragraph(&problem.message));
    }
    text
}

/// The result of the whole check, and its cost.
pub(super) fn totals(outcome: &CheckResult) -> String {
    let (report, conclusion, mut text) = (&outcome.report, outcome.conclusion(), String::new());
    let all = report.verdicts.len();
    let failures = report.verdicts.iter().filter(|verdict| matches!(verdict.expected, Answer::FailsIn(_))).count();
    let wrong = report.verdicts.iter().filter(|verdict| !verdict.as_expected).count();
    let verdicts = if all == 1 { "verdict" } else { "verdicts" };
    let _ = write!(text, "{all} {verdicts}, {failures} of them expected violations. ");
    let found = report.verdicts.iter().any(|verdict| matches!(verdict.found, Answer::FailsIn(_)));
    let _ = match (report.cut, wrong) {
        (true, _) if found => writeln!(text, "CUT SHORT: the violations are real; the rest is undecided."),
        (true, _) => writeln!(text, "CUT SHORT: the check is incomplete and gives no verdict."),
        (false, 0) if conclusion.exit_code() == 0 => writeln!(text, "All as expected."),
        (false, 0) => writeln!(text, "The verdicts match, but the check FAILED for the reasons above."),
        (false, 1) => writeln!(text, "1 of them is not as expected."),
        (false, wrong) => writeln!(text, "{wrong} of them are not as expected."),
    };
    let memory = memory(report.peak_memory_bytes);
    let _ = write!(text, "{} states in {:.1} s, peak memory {memory}.", short(report.unique), report.seconds);
    if report.expected_collisions >= NOTABLE_COLLISIONS {
        let _ = write!(text, " Expected number of fingerprint collisions: {:.1e}.", report.expected_collisions);
    }
    text.push('\n');
    text
}
