//! A run as Markdown, for the summary of a CI job. Failures come first, and the size is bounded.

use std::fmt::{self, Write as _};

use fencepost_fixtures::program::escape_markdown;

use super::causes::Cause;
use super::{Summary, Tested, some_ids};
use crate::exit::Exit;
use crate::replay::annotation::Source;
use crate::replay::replayer::Verdict;

/// The most bytes in each of the sections. GitHub drops a summary of more than 1 MiB.
const SECTION_LIMIT: usize = 128 << 10;
/// The most characters in a table cell or list item.
const CELL_LIMIT: usize = 600;

/// Renders a run as Markdown.
pub(crate) fn render(summary: &Summary<'_>) -> String {
    let mut text = String::new();
    // Writing to a string does not fail.
    let _ = write(&mut text, summary);
    text
}

fn write(out: &mut String, summary: &Summary<'_>) -> fmt::Result {
    let assessment = summary.assessment;
    let totals = assessment.totals();
    let compared = assessment.run.compared();
    writeln!(out, "### {}\n", cell(&assessment.run.hello.title()))?;
    match summary.exit() {
        Exit::AsExpected => writeln!(out, "**Passed** (exit 0)")?,
        exit => writeln!(out, "**Failed** (exit {}): {}", exit.number(), summary.reasons_for_exit())?,
    }
    section(out, "", summary.harms().iter().map(|harm| format!("- {}", cell(harm))))?;
    section(out, "", summary.problems().iter().map(|problem| format!("- {}", cell(problem))))?;
    section(out, "", summary.coverage().iter().map(|sentence| format!("- {}", cell(sentence))))?;
    writeln!(out, "\n| planned | passed | failed | inconclusive | not run |")?;
    writeln!(out, "| ---: | ---: | ---: | ---: | ---: |")?;
    writeln!(
        out,
        "| {} | {} | {} | {} | {} |\n",
        totals.planned, totals.passed, totals.failed, totals.inconclusive, totals.not_run
    )?;
    writeln!(
        out,
        "{} responses, {} rejections, {} states and {} functions compared.",
        compared.answers, compared.refusals, compared.states, compared.functions
    )?;
    section(out, "", summary.subjects.diagnosis.lines().map(|line| format!("- {}", cell(&line))))?;
    write_failures(out, summary)?;
    summary.subjects.tested.iter().try_for_each(|tested| write_promises(out, tested))?;
    if let Some((sentence, traces)) = summary.describe_known_bugs() {
        writeln!(out, "\n{sentence}")?;
        section(out, "", traces.iter().map(|result| format!("- `{}`: {}", result.id, cell(&result.title))))?;
    }
    let advice = [summary.next_feature(), summary.compatibility_advice()];
    section(out, "", summary.notes.iter().chain(advice.iter().flatten()).map(|note| format!("- {}", cell(note))))?;
    let groups = summary.inconclusive().into_iter().map(|(reason, ids)| {
        format!("| {} | {} | {} |", ids.len(), cell(&reason), cell(&some_ids(ids.iter().copied(), 2)))
    });
    section(out, "| inconclusive | reason | traces |\n| ---: | --- | --- |\n", groups)
}

fn write_failures(out: &mut String, summary: &Summary<'_>) -> fmt::Result {
    let listed = |result| if summary.assessment.is_listed(result) { "yes" } else { "" };
    let broken = summary.breakdowns().into_iter().filter_map(|group| {
        let result = group[0];
        let Some(Verdict::Broken(breakdown)) = &result.verdict else { return None };
        let place = breakdown.at.map(|at| at.to_string()).unwrap_or_default();
        let message = cell(&breakdown.fault.with_standard_error());
        Some(format!("| `{}` | broken | {place} | {message} | {} | {} | |", result.id, listed(result), group.len()))
    });
    let failed = summary.causes().into_iter().map(|Cause { shortest, failure, traces, rule, harm, .. }| {
        let is_promise = summary.source(shortest) == Source::Promise;
        let details =
            if is_promise { Vec::new() } else { [vec![failure.message()], summary.remarks(shortest)].concat() };
        let message = cell(&[Vec::from_iter(harm), details].concat().join("; "));
        let (id, at, count) = (&shortest.id, failure.at, traces.len());
        let at = match (at.step, at.within) {
            _ if summary.source(shortest) != Source::Trace => String::new(),
            (step @ 1.., Some(request)) => format!("after step {step}, request {request} that must be rejected"),
            _ => at.to_string(),
        };
        format!("| `{id}` | failed | {at} | {message} | {} | {count} | {} |", listed(shortest), cell(&rule))
    });
    let heading = "| trace | verdict | where | what | listed | traces with this cause | rule |\n\
                   | --- | --- | --- | --- | --- | ---: | --- |\n";
    section(out, heading, broken.chain(failed))
}

fn write_promises(out: &mut String, Tested { judged, excuse, left_out, .. }: &Tested) -> fmt::Result {
    let results = || judged.iter().flat_map(|judged| judged.promises.iter().map(move |result| (judged, result)));
    let rows = results().map(|(judged, result)| {
        format!("| {} | `{}` | {} |", cell(judged.title()), result.promise.name, cell(&result.phrase()))
    });
    section(out, "| histories | promise | result |\n| --- | --- | --- |\n", rows)?;
    let examples = results().filter_map(|(_, result)| {
        let breach = result.failure()?;
        let saved = breach.saved.as_ref().map(|path| format!(" It is saved as {}.", cell(path))).unwrap_or_default();
        let head = format!("- `{}`: {}.{saved}", result.promise.name, cell(&breach.message));
        Some(breach.requests.iter().fold(head, |text, request| text + "\n  - " + &cell(request.trim())))
    });
    section(out, "", examples)?;
    section(out, "", judged.iter().flat_map(|it| it.remarks(excuse)).map(|remark| format!("- {}", cell(&remark))))?;
    section(out, "Not tested:\n\n", left_out.iter().map(|sentence| format!("- {}", cell(sentence))))
}

/// Writes as many rows as fit. Writes nothing if there are none.
fn section(out: &mut String, heading: &str, rows: impl Iterator<Item = String>) -> fmt::Result {
    let mut rows = rows.peekable();
    if rows.peek().is_some() {
        write!(out, "\n{heading}")?;
    }
    let limit = out.len() + SECTION_LIMIT;
    while let Some(row) = rows.next_if(|row| out.len() + row.len() < limit) {
        writeln!(out, "{row}")?;
    }
    match rows.count() {
        0 => Ok(()),
        omitted => writeln!(out, "\n{omitted} more are not shown. The JSON report has all of them."),
    }
}

/// Shortens and escapes text, so that Markdown shows it literally on one line.
fn cell(text: &str) -> String {
    match text.char_indices().nth(CELL_LIMIT) {
        Some((end, _)) => escape_markdown(&text[..end]) + "...",
        None => escape_markdown(text),
    }
}
