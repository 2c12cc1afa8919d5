//! A run as `JUnit` XML: one suite per protocol and one case per trace. Problems of the whole run form the suite `run`.

use fencepost_fixtures::Protocol;
use fencepost_fixtures::program::printable;
use quick_junit::{NonSuccessKind, Report, TestCase, TestCaseStatus, TestSuite};

use super::printable_lines;
use crate::assessment::Assessment;
use crate::replay::result::{Source, TraceResult};
use crate::replay::verdict::Verdict;

/// Renders a run as a `JUnit` XML document.
pub(crate) fn render(assessment: &Assessment) -> String {
    let run = &assessment.run;
    let mut report = Report::new(format!("fencepost-conformance: {}", printable(&run.hello.title())));
    report.set_time(run.elapsed);
    report.add_test_suites(run_suite(assessment));
    let mut notes = assessment.notes.clone();
    notes.extend(run.results.iter().filter_map(TraceResult::outcome_line));
    if let Some(tested) = &assessment.tested {
        notes.extend(tested.judged.iter().flat_map(|judged| judged.table(&tested.excuse)));
        notes.extend(tested.left_out.iter().map(|sentence| format!("Not tested: {sentence}")));
    }
    notes.extend(assessment.diagnosis.lines());
    for protocol in Protocol::ALL {
        let mut suite = TestSuite::new(protocol.name());
        let cases = assessment.reported().filter(|result| result.protocol == protocol);
        suite.add_test_cases(cases.map(|result| case(assessment, result)));
        if !notes.is_empty() {
            suite.set_system_out(printable_lines(&notes.join("\n")));
        }
        if suite.tests > 0 {
            report.add_test_suite(suite);
        }
    }
    report.to_string().expect("writing XML to a string does not fail")
}

fn run_suite(assessment: &Assessment) -> Option<TestSuite> {
    let problems = assessment.problems();
    let mut status = TestCaseStatus::non_success(NonSuccessKind::Error);
    status.set_message(printable(problems.first()?)).set_description(printable_lines(&problems.join("\n")));
    let mut case = TestCase::new(if assessment.tested.is_some() { "test" } else { "replay" }, status);
    case.set_classname("run");
    let mut suite = TestSuite::new("run");
    suite.add_test_case(case);
    Some(suite)
}

fn case(assessment: &Assessment, result: &TraceResult) -> TestCase {
    let skipped = |message: &str| {
        let mut status = TestCaseStatus::skipped();
        status.set_message(printable(message));
        status
    };
    let failed = |kind, message: &str, description: &str| {
        if assessment.is_listed(result) {
            return skipped(&format!("expected deviation at {message}"));
        }
        let mut status = TestCaseStatus::non_success(kind);
        status.set_message(printable(message)).set_description(printable_lines(description));
        status
    };
    let status = match result.verdict() {
        Verdict::Passed | Verdict::KnownBug { .. } => TestCaseStatus::success(),
        Verdict::Failed(failure) => {
            let is_check = matches!(result.source, Source::Smoke | Source::Promise { .. });
            let message = if is_check { failure.headline() } else { format!("{}: {}", failure.at, failure.message()) };
            let steps = super::failure::lines(failure, usize::MAX).into_iter().filter(|_| !is_check);
            let lines = steps.chain(assessment.remarks(result)).chain(assessment.repetition(result));
            let lines: Vec<_> = lines.map(|line| printable(&line)).collect();
            failed(NonSuccessKind::Failure, &message, &lines.join("\n"))
        }
        Verdict::Broken(breakdown) => {
            failed(NonSuccessKind::Error, &breakdown.fault.message, &breakdown.fault.standard_error)
        }
        Verdict::Inconclusive(reason) if result.verdict().loss().is_some() => {
            failed(NonSuccessKind::Error, &reason.to_string(), "")
        }
        Verdict::Inconclusive(reason) => skipped(&format!("inconclusive: {reason}")),
        Verdict::NotRun => skipped("not run"),
    };
    let mut case = TestCase::new(result.id.as_str(), status);
    case.set_classname(result.protocol.name());
    case.set_time(result.elapsed);
    case
}
