//! A run as `JUnit` XML: one suite per protocol and one case per trace. Problems of the whole run form the suite `run`.

use fencepost_fixtures::Protocol;
use fencepost_fixtures::program::printable;
use fencepost_run::junit::{self, Case, Status, Suite};

use crate::assessment::Assessment;
use crate::replay::result::{Source, TraceResult};
use crate::replay::verdict::Verdict;

/// Renders a run as a `JUnit` XML document.
pub(crate) fn render(assessment: &Assessment) -> String {
    let run = &assessment.run;
    let mut suites = Vec::from_iter(run_suite(assessment));
    let mut notes = assessment.notes.clone();
    notes.extend(run.results.iter().filter_map(TraceResult::outcome_line));
    if let Some(tested) = &assessment.tested {
        notes.extend(tested.judged.iter().flat_map(|judged| judged.table(&tested.excuse)));
        notes.extend(tested.left_out.iter().map(|sentence| format!("Not tested: {sentence}")));
    }
    notes.extend(assessment.describe_unjudged_steps().map(|steps| format!("Not judged: {steps}")));
    notes.extend(assessment.diagnosis.lines());
    for protocol in Protocol::ALL {
        let results = assessment.reported().filter(|result| result.protocol == protocol);
        let cases = results.map(|result| case(assessment, result)).collect();
        suites.push(Suite { output: notes.join("\n"), ..Suite::new(protocol.name(), cases) });
    }
    junit::render(&format!("fencepost-conformance: {}", run.hello.title()), run.elapsed, &suites)
}

fn run_suite(assessment: &Assessment) -> Option<Suite> {
    let problems = assessment.problems();
    let name = if assessment.tested.is_some() { "test" } else { "replay" };
    let case = Case::new(name, Status::Error).because(problems.first()?, problems.join("\n"));
    Some(Suite::new("run", vec![case]))
}

fn case(assessment: &Assessment, result: &TraceResult) -> Case {
    let with = |status| Case { time: result.elapsed, ..Case::new(result.id.as_str(), status) };
    let failed = |status, message: &str, details: &str| {
        if assessment.is_listed(result) {
            return with(Status::Skipped).because(format!("expected deviation at {message}"), "");
        }
        with(status).because(message, details)
    };
    match result.verdict() {
        Verdict::Passed | Verdict::KnownBug { .. } => with(Status::Passed),
        Verdict::Failed(failure) => {
            let is_check = matches!(result.source, Source::Smoke | Source::Promise { .. });
            let message = if is_check { failure.headline() } else { format!("{}: {}", failure.at, failure.message()) };
            let mut lines = if is_check { Vec::new() } else { super::failure::lines(failure) };
            lines.extend(assessment.remarks(result));
            lines.extend(assessment.repetition(result));
            let lines: Vec<_> = lines.iter().map(|line| printable(line)).collect();
            failed(Status::Failed, &message, &lines.join("\n"))
        }
        Verdict::Broken(breakdown) => failed(Status::Error, &breakdown.fault.message, ""),
        Verdict::Inconclusive(reason) if result.verdict().loss().is_some() => {
            failed(Status::Error, &reason.to_string(), "")
        }
        Verdict::Inconclusive(reason) => with(Status::Skipped).because(format!("inconclusive: {reason}"), ""),
        Verdict::NotRun => with(Status::Skipped).because("not run", ""),
    }
}
