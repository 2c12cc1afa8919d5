//! The reports that CI systems display.

use std::time::Duration;

use fencepost_fixtures::program::escape_markdown;
use fencepost_run::junit::{Case, Status, Suite};

use super::answer::{Answer, Caveat};
use super::details;
use super::markdown::{code_block, page, row};
use super::summary::Summary;
use super::table::notices;

/// A longer description of the harm does not fit a table's cell.
const LONGEST_HARM: usize = 120;

/// One suite per protocol and one test per question.
pub(crate) fn junit(summary: &Summary<'_>) -> Vec<Suite> {
    let Summary { outcome, answers, .. } = summary;
    let assumptions = outcome.plan.assumptions.iter().map(|text| ("assumptions".to_owned(), text.clone()));
    let mut suites = Vec::new();
    for answers in answers.chunk_by(|a, b| a.run.job.protocol == b.run.job.protocol) {
        let cases = answers.iter().map(|answer| case(summary, answer)).collect();
        let properties = assumptions.clone().collect();
        suites.push(Suite { properties, ..Suite::new(answers[0].run.job.protocol, cases) });
    }
    // A stale matrix or an unreached label fails the check although every configuration may pass.
    let report = &outcome.report;
    let looks_green = outcome.conclusion().exit_code() != 0 && answers.iter().all(|one| one.failure().is_none());
    if looks_green || report.cut || !report.stale.is_empty() || !report.dead.is_empty() {
        suites.push(whole_run(Status::Failed, &result(summary), &notices(report)));
    }
    suites
}

fn case(summary: &Summary<'_>, answer: &Answer<'_>) -> Case {
    let run = answer.run;
    // An edit of a file changes its configuration's name, and a dashboard would then lose the test's history.
    let name = if run.file().is_some() { answer.name.as_str() } else { run.instance.name() };
    let case = Case {
        time: Duration::from_secs_f64(run.summary().seconds),
        properties: answer.caveats().into_iter().map(|(kind, text)| (kind.to_string(), text)).collect(),
        output: if run.passes() { summary.question(answer, true) } else { details::scope(run) },
        ..Case::new(name, Status::Passed)
    };
    let Some(failure) = answer.failure() else { return case };
    let is_decided = run.unviolated.is_some() && run.unexpected().next().is_some();
    let status = if is_decided { Status::Failed } else { Status::Error };
    Case { status, ..case }.because(failure, summary.question(answer, false))
}

pub(crate) fn whole_run(status: Status, message: &str, details: &str) -> Suite {
    Suite::new("check", vec![Case::new("the run as a whole", status).because(message, details)])
}

/// A table of the questions, then each failure, and then the details, folded.
pub(crate) fn markdown(summary: &Summary<'_>) -> String {
    let Summary { outcome, answers, .. } = summary;
    let has = |kind: Caveat| answers.iter().flat_map(Answer::caveats).any(|(own, _)| own == kind);
    let sampled = if outcome.runs().iter().all(|run| run.instance.walks().is_some()) {
        "only sampled: not violated on random walks"
    } else {
        "some configurations were only sampled"
    };
    let notes = [
        (Caveat::Sampled, sampled),
        (Caveat::Unchecked, "some properties were not checked in every state"),
        (Caveat::Warning, "see the warnings"),
    ];
    let notes = notes.into_iter().filter(|(kind, _)| outcome.conclusion().exit_code() == 0 && has(*kind));
    let title = notes.fold(format!("Model check: {}", result(summary)), |title, (_, note)| format!("{title}; {note}"));
    let alone = || answers.iter().filter(|one| summary.is_alone(one));
    let rows: String = alone().map(table_row).collect();
    let others =
        Some(summary.problems() + &summary.comparisons() + &summary.rest(false)).filter(|text| !text.is_empty());
    // A pass needs a section only for its comparison with the baseline.
    let is_told = |one: &&Answer<'_>| {
        one.run.counterexample.is_some()
            || summary.is_alone(one) && (!one.run.passes() || one.run.job.baseline.is_some())
    };
    let section = |one: &Answer<'_>| {
        format!("### {}\n\n{}\n", escape_markdown(&one.heading), code_block(&summary.question(one, false)))
    };
    let passes = alone().filter(|one| one.run.passes()).map(caveats);
    let passes = Some(passes.collect::<String>()).filter(|list| !list.is_empty());
    let sections =
        others.map(|text| code_block(&text) + "\n").into_iter().chain(answers.iter().filter(is_told).map(section));
    // A report is read later, when nobody can add --verbose.
    let details = answers.iter().filter(|one| one.run.job.config.is_some());
    let details: String = details.map(|one| one.heading.clone() + "\n" + &details::scope(one.run)).collect();
    let details = details + &super::scope::assumptions(&outcome.plan.assumptions);
    page(&title, &rows, sections.chain(passes.map(|list| list + "\n")), &details)
}

fn table_row(answer: &Answer<'_>) -> String {
    let harm = answer.run.counterexample.as_ref().map(|one| one.harm.clone());
    let harm = harm.filter(|harm| harm.len() <= LONGEST_HARM && !answer.is_stuck());
    let [tried, absent] = answer.coverage();
    let covered = match &answer.run.story_report {
        Some(story_report) => {
            format!("a story of {}", crate::render::steps::counted(story_report.story.lines().count()))
        }
        None if absent.is_empty() => tried,
        None => format!("{tried}; not covered: {absent}").trim_start_matches("; ").into(),
    };
    row(&answer.name, harm.or_else(|| answer.failure()).as_deref(), &covered)
}

/// A list of what qualifies an answer. The title already says that a run was sampled.
fn caveats(answer: &Answer<'_>) -> String {
    let listed = answer.caveats().into_iter().filter(|(kind, _)| *kind != Caveat::Sampled);
    listed
        .flat_map(|(_, text)| ["- ".to_owned(), escape_markdown(&format!("{}: {text}", answer.name)), "\n".to_owned()])
        .collect()
}

/// The Markdown of a run that has not ended, or has ended with an error.
pub(crate) fn failure(text: &str) -> String {
    page("Model check: FAILED, did not finish", "", [code_block(text)], "")
}

fn result(Summary { outcome, answers, .. }: &Summary<'_>) -> String {
    let failed = answers.iter().filter(|answer| !answer.run.passes()).count();
    match outcome.conclusion().exit_code() {
        0 => "passed".to_owned(),
        2 => "FAILED, a question tested nothing".to_owned(),
        3 => "FAILED, the matrix is stale".to_owned(),
        4 => "FAILED, cut short".to_owned(),
        _ if failed > 0 && answers.len() > 1 => format!("FAILED in {failed} of {} questions", answers.len()),
        _ => "FAILED".to_owned(),
    }
}
