//! A run as `JUnit` XML: one suite per protocol and one case per trace. Problems of the whole run form the suite `run`.

use fencepost_fixtures::Protocol;
use fencepost_fixtures::program::printable;
use quick_junit::{NonSuccessKind, Report, TestCase, TestCaseStatus, TestSuite};

use super::{Summary, printable_lines};
use crate::replay::annotation::Source;
use crate::replay::replayer::Verdict;
use crate::replay::runner::TraceResult;

/// Renders a run as a `JUnit` XML document.
pub(crate) fn render(summary: &Summary<'_>) -> String {
    let run = &summary.assessment.run;
    let mut report = Report::new(format!("fencepost-conformance: {}", printable(&run.hello.title())));
    report.set_time(run.elapsed);
    report.add_test_suites(run_suite(summary));
    let mut notes = summary.notes.clone();
    if let Some(tested) = &summary.subjects.tested {
        notes.extend(tested.judged.iter().flat_map(|judged| judged.table(&tested.excuse)));
        notes.extend(tested.left_out.iter().map(|sentence| format!("Not tested: {sentence}")));
    }
    notes.extend(summary.subjects.diagnosis.lines());
    for protocol in Protocol::ALL {
        let mut suite = TestSuite::new(protocol.name());
        let cases = summary.reported().filter(|result| result.protocol == protocol);
        suite.add_test_cases(cases.map(|result| case(summary, result)));
        if !notes.is_empty() {
            suite.set_system_out(printable_lines(&notes.join("\n")));
        }
        if suite.tests > 0 {
            report.add_test_suite(suite);
        }
    }
    report.to_string().expect("writing XML to a string does not fail")
}

fn run_suite(summary: &Summary<'_>) -> Option<TestSuite> {
    let problems = summary.problems();
    let mut status = TestCaseStatus::non_success(NonSuccessKind::Error);
    status.set_message(printable(problems.first()?)).set_description(printable_lines(&problems.join("\n")));
    let mut case = TestCase::new(if summary.subjects.tested.is_some() { "test" } else { "replay" }, status);
    case.set_classname("run");
    let mut suite = TestSuite::new("run");
    suite.add_test_case(case);
    Some(suite)
}

fn case(summary: &Summary<'_>, result: &TraceResult) -> TestCase {
    let skipped = |message: &str| {
        let mut status = TestCaseStatus::skipped();
        status.set_message(printable(message));
        status
    };
    let failed = |kind, message: &str, description: &str| {
        if summary.assessment.is_listed(result) {
            return skipped(&format!("expected deviation at {message}"));
        }
        let mut status = TestCaseStatus::non_success(kind);
        status.set_message(printable(message)).set_description(printable_lines(description));
        status
    };
    let status = match &result.verdict {
        Some(Verdict::Passed) => TestCaseStatus::success(),
        Some(Verdict::Failed(failure)) if summary.source(result) != Source::Trace => {
            failed(NonSuccessKind::Failure, &failure.doing, &summary.remarks(result).join("\n"))
        }
        Some(Verdict::Failed(failure)) => {
            let before = failure.before.iter().map(|step| format!("{} {} -> {}", step.step, step.doing, step.answered));
            let lines: Vec<String> =
                before.chain([format!("{}: {}", failure.at, failure.doing)]).chain(summary.remarks(result)).collect();
            failed(NonSuccessKind::Failure, &format!("{}: {}", failure.at, failure.message()), &lines.join("\n"))
        }
        Some(Verdict::Broken(breakdown)) => {
            failed(NonSuccessKind::Error, &breakdown.fault.message, &breakdown.fault.standard_error)
        }
        Some(Verdict::Inconclusive(reason)) if summary.is_lost(result) => failed(NonSuccessKind::Error, reason, ""),
        Some(Verdict::Inconclusive(reason)) => skipped(&format!("inconclusive: {reason}")),
        None => skipped("not run"),
    };
    let mut case = TestCase::new(result.id.as_str(), status);
    case.set_classname(result.protocol.name());
    case.set_time(result.elapsed);
    case
}
