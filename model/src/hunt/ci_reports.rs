//! The result of a hunt as `JUnit` and as Markdown.

use std::fmt::Write;
use std::time::Duration;

use fencepost_fixtures::program::escape_markdown;
use fencepost_run::junit::{self, Status, Suite};

use super::details::{
    UNMET, cost_details, cost_title, details, recorded_details, recorded_title, title, unmet_details,
};
use super::patch::Unshared;
use super::report::{coverage, entries_in_full, heading, headline, text, totals, unjudged};
use super::{HuntResult, brief, conclusion, differences};
use crate::compare::Effect;
use crate::render::check::markdown::{code_block, page, row};

/// One suite per hunt, and one test per cause.
pub(crate) fn junit(outcomes: &[HuntResult]) -> Vec<Suite> {
    outcomes.iter().map(suite).collect()
}

fn suite(outcome: &HuntResult) -> Suite {
    let mut cases = Vec::new();
    for entry in &outcome.entries {
        // A cause that does not fail the hunt is not a pass either.
        let status = if entry.ruling.fails { Status::Failed } else { Status::Skipped };
        cases.push(junit::Case::new(entry.entry.name(), status).because(title(entry), details(outcome, entry)));
    }
    for cost in &outcome.costs {
        let status = if cost.fails() { Status::Failed } else { Status::Skipped };
        cases.push(junit::Case::new(cost.name(), status).because(cost_title(cost), cost_details(outcome, cost)));
    }
    for harm in &outcome.recorded {
        let status = if harm.ruling.fails { Status::Failed } else { Status::Skipped };
        cases.push(
            junit::Case::new(harm.pair.to_string(), status).because(recorded_title(harm), recorded_details(harm)),
        );
    }
    if !outcome.label.unmet.is_empty() {
        cases.push(junit::Case::new("expect", Status::Failed).because(UNMET.to_owned(), unmet_details(outcome)));
    }
    for entry in &outcome.fixed {
        let status = if entry.entry.effect() == Some(Effect::Fixed) { Status::Passed } else { Status::Skipped };
        let output = format!("{}\n{}", title(entry), details(outcome, entry));
        cases.push(junit::Case { output, ..junit::Case::new(entry.entry.name(), status) });
    }
    for difference in &outcome.differences {
        let name = format!("Also differs: {}", differences::title(difference, &outcome.variant));
        let output = differences::details(difference, &outcome.variant);
        cases.push(junit::Case { output, ..junit::Case::new(name, Status::Passed) });
    }
    // With exit code 1, an entry shows the failure.
    let status = if outcome.conclusion().exit_code() > 1 { Status::Error } else { Status::Passed };
    let assertion = outcome.failed_assertion.as_ref().map_or_default(ToString::to_string);
    let warnings = outcome.coverage.warnings.iter().map(|warning| ("warning".to_owned(), warning.clone()));
    let notes = outcome.label.ignored.iter().cloned().chain(outcome.unshared.iter().flat_map(Unshared::sentences));
    let notes = notes.map(|sentence| ("note".to_owned(), sentence));
    cases.push(junit::Case {
        time: Duration::from_secs_f64(outcome.seconds),
        output: format!("{}\n{}", headline(outcome), coverage(outcome)),
        properties: warnings.chain(notes).collect(),
        ..junit::Case::new("the run as a whole", status).because(totals(outcome), assertion)
    });
    Suite::new(&outcome.label.name, cases)
}

/// A table of the hunts, then what each fixes, adds or fails for, and then all causes and the coverage, folded.
pub(crate) fn markdown(outcomes: &[HuntResult]) -> String {
    let entries = || outcomes.iter().flat_map(|outcome| &outcome.entries);
    let result = match conclusion(outcomes).exit_code() {
        0 if entries().next().is_none() => "no violation found",
        0 if entries().all(|one| one.entry.cause().permitted().is_some()) => "only losses that the settings permit",
        0 => "no new cause found",
        2 => "FAILED, nothing was tested",
        4 if outcomes.iter().all(|outcome| outcome.cut.is_none()) => "FAILED, undecided",
        4 => "FAILED, cut short",
        _ => "FAILED",
    };
    let warned = if outcomes.iter().all(|one| one.coverage.warnings.is_empty()) { "" } else { "; see the warnings" };
    let (mut rows, mut sections, mut folded) = (String::new(), Vec::new(), String::new());
    for outcome @ HuntResult { label, coverage: covered, .. } in outcomes {
        let [tried, absent] = covered.brief();
        let failure = (outcome.conclusion().exit_code() != 0).then(|| totals(outcome));
        let absent = if absent.is_empty() { absent } else { format!(" Not covered: {absent}.") };
        rows += &row(&label.name, failure.as_deref(), &format!("{} Covered: {tried}.{absent}", headline(outcome)));
        sections.extend(outcome.failed_assertion.iter().map(|failed| code_block(&failed.to_string()) + "\n"));
        let mut told = if outcome.is_changed {
            brief::text(outcome)
        } else {
            entries_in_full(outcome, &|entry| entry.ruling.fails || entry.is_expected())
        };
        told += &unjudged(outcome);
        let section = format!(
            "### {}\n\n{}\n{}\n",
            escape_markdown(&heading(label)),
            escape_markdown(&headline(outcome)),
            code_block(&told)
        );
        sections.extend((!told.is_empty()).then_some(section));
        sections.extend(
            covered
                .warnings
                .iter()
                .map(|one| format!("- {}: {}\n\n", escape_markdown(&label.name), escape_markdown(one))),
        );
        let _ = writeln!(folded, "{}", text(outcome, true));
    }
    page(&format!("Hunt: {result}{warned}"), &rows, sections, &folded)
}
