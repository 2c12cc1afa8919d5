//! A run as Markdown, for the summary of a CI job. Failures come first, and the size is bounded.

use std::fmt::{self, Write as _};

use fencepost_fixtures::program::escape_markdown;

use crate::assessment::causes::Cause;
use crate::assessment::diagnosis::KipResult;
use crate::assessment::{Assessment, Tested, some_ids};
use crate::exit::Exit;
use crate::replay::result::{Source, Totals, TraceResult};
use crate::replay::verdict::Counts;

/// The most bytes in each of the sections. GitHub drops a summary of more than 1 MiB.
const SECTION_LIMIT: usize = 128 << 10;
/// The most characters in a table cell or list item.
const CELL_LIMIT: usize = 600;

/// Renders a run as Markdown.
pub(crate) fn render(assessment: &Assessment) -> String {
    let mut text = String::new();
    // Writing to a string does not fail.
    let _ = write(&mut text, assessment);
    text
}

fn write(out: &mut String, assessment: &Assessment) -> fmt::Result {
    let Totals { planned, passed, failed, inconclusive, not_run, .. } = assessment.totals();
    let Counts { answers, refusals, states, functions, .. } = assessment.run.sum(|it| it.compared);
    writeln!(out, "### {}\n", cell(&assessment.run.hello.title()))?;
    match assessment.exit() {
        Exit::AsExpected if failed > 0 => writeln!(out, "**Passed** (exit 0), because each failure is accepted")?,
        Exit::AsExpected => writeln!(out, "**Passed** (exit 0)")?,
        exit => writeln!(out, "**Failed** (exit {}): {}", exit.number(), assessment.reasons_for_exit())?,
    }
    bullets(out, "", assessment.sentences())?;
    bullets(out, "", assessment.problems())?;
    bullets(out, "", assessment.coverage())?;
    writeln!(out, "\n| planned | passed | failed | inconclusive | not run |\n| ---: | ---: | ---: | ---: | ---: |")?;
    writeln!(out, "| {planned} | {passed} | {failed} | {inconclusive} | {not_run} |")?;
    // Histories have no expected responses.
    if answers + refusals + states + functions > 0 {
        write!(out, "\n{answers} responses, {refusals} rejections, ")?;
        writeln!(out, "{states} states and {functions} functions compared.")?;
    }
    write_failures(out, assessment)?;
    bullets(out, "", assessment.diagnosis.kips.iter().map(KipResult::sentence))?;
    assessment.tested.iter().try_for_each(|tested| write_promises(out, tested))?;
    if let Some((sentence, traces)) = assessment.describe_known_bugs() {
        writeln!(out, "\n{sentence}")?;
        section(out, "", traces.iter().map(|result| format!("- `{}`: {}", result.id, cell(&result.title))))?;
    }
    let outcomes = assessment.run.results.iter().filter_map(TraceResult::outcome_line);
    let notes = outcomes.chain(assessment.notes.clone()).chain(assessment.advice());
    bullets(out, "", notes)?;
    bullets(out, "Not judged:\n\n", assessment.describe_unjudged_steps())?;
    let groups = assessment.inconclusive(|_| true).into_iter().map(|(reason, ids)| {
        format!("| {} | {} | {} |", ids.len(), cell(&reason), cell(&some_ids(ids.iter().copied(), 2)))
    });
    section(out, "| inconclusive | reason | traces |\n| ---: | --- | --- |\n", groups)
}

fn write_failures(out: &mut String, assessment: &Assessment) -> fmt::Result {
    let listed = |result| if assessment.is_listed(result) { "yes" } else { "" };
    let broken = assessment.breakdowns().into_iter().filter_map(|group| {
        let result = group[0];
        let breakdown = result.verdict().breakdown()?;
        let place = breakdown.at.map_or_default(|at| at.to_string());
        let message = cell(&breakdown.fault.message);
        Some(format!("| `{}` | broken | {place} | {message} | {} | {} | |", result.id, listed(result), group.len()))
    });
    let failed = assessment.causes().into_iter().map(|Cause { shortest, failure, traces, rule, .. }| {
        let is_promise = matches!(shortest.source, Source::Promise { .. });
        let harm = failure.cause.headline().map(str::to_owned);
        let details =
            if is_promise { Vec::new() } else { [vec![failure.message()], assessment.remarks(shortest)].concat() };
        let message = cell(&[Vec::from_iter(harm), details].concat().join("; "));
        let (id, at, count) = (&shortest.id, failure.at, traces.len());
        let at = match (at.step, at.within) {
            _ if is_promise || shortest.source == Source::Smoke => String::new(),
            (step @ 1.., Some(request)) => format!("after step {step}, request {request} that must be rejected"),
            _ => at.to_string(),
        };
        format!("| `{id}` | failed | {at} | {message} | {} | {count} | {} |", listed(shortest), cell(&rule))
    });
    let heading = "| trace | verdict | where | what | listed | traces with this cause | rule |\n\
                   | --- | --- | --- | --- | --- | ---: | --- |\n";
    section(out, heading, broken.chain(failed))?;
    let causes = assessment.causes();
    let new = causes.iter().map(|cause| cause.shortest).filter(|result| !assessment.is_listed(result));
    let commands = new.filter_map(|result| assessment.repetition(result));
    section(
        out,
        "These commands repeat the new failures:\n\n",
        commands.map(|it| format!("    {}", super::printable_lines(&it).replace('\n', " "))),
    )
}

fn write_promises(out: &mut String, Tested { judged, excuse, left_out, .. }: &Tested) -> fmt::Result {
    let results = || judged.iter().flat_map(|judged| judged.promises.iter().map(move |result| (judged, result)));
    let rows = results().map(|(judged, result)| {
        format!("| {} | `{}` | {} |", cell(judged.title()), result.promise.name, cell(&result.phrase()))
    });
    section(out, "| histories | promise | result |\n| --- | --- | --- |\n", rows)?;
    let examples = results().filter_map(|(_, result)| {
        let breach = result.failure()?;
        let saved = breach.saved.as_ref().map_or_default(|path| format!(" It is saved as {}.", cell(path)));
        let head = format!("- `{}`: {}.{saved}", result.promise.name, cell(&breach.message));
        Some(breach.requests.iter().fold(head, |text, request| text + "\n  - " + &cell(request.trim())))
    });
    section(out, "", examples)?;
    bullets(out, "", judged.iter().flat_map(|it| it.remarks(excuse)))?;
    bullets(out, "Not tested:\n\n", left_out)
}

fn bullets(out: &mut String, heading: &str, items: impl IntoIterator<Item: AsRef<str>>) -> fmt::Result {
    section(out, heading, items.into_iter().map(|item| format!("- {}", cell(item.as_ref()))))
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
