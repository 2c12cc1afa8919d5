//! One failure as text: the steps before it, what differs, and a replica's logs.

use fencepost_fixtures::TraceId;
use fencepost_fixtures::program::printable;

use crate::replay::verdict::{Failure, PastStep};

/// A failure below its heading, for the tests of a Rust target and of the workspace.
#[must_use]
pub fn failure(id: &TraceId, failure: &Failure) -> String {
    let lines = lines(failure).into_iter().map(|line| format!("  {}\n", printable(&line)));
    format!("FAIL {id}: {}\n{}", printable(&failure.headline()), lines.collect::<String>())
}

/// Every step up to the first wrong one, and then one wrong step for each harm, with its expected and its actual results.
pub(crate) fn lines(failure: &Failure) -> Vec<String> {
    let mut lines = Vec::new();
    for alike in failure.setup.chunk_by(PartialEq::eq) {
        let times = if alike.len() > 1 { format!(" ({} times)", alike.len()) } else { String::new() };
        lines.push(format!("setup  {}{times}", alike[0]));
    }
    let mut shown = 0;
    for (index, wrong) in failure.each_harm().enumerate() {
        if index > 0 {
            lines.push(format!("The play went on, and found another harm: {}", wrong.harm()));
        }
        // Each harm has all steps before it.
        lines.extend(steps(wrong.before.get(shown..).unwrap_or_default()));
        shown = shown.max(wrong.before.len());
        lines.extend(wrong_step(wrong));
    }
    lines
}

/// One line per step. A step that repeats, such as a cleaning, gets one line for all its repetitions.
fn steps(steps: &[PastStep]) -> impl Iterator<Item = String> {
    steps.chunk_by(|one, next| one.doing == next.doing && one.answered == next.answered).map(|alike| {
        let PastStep { step, doing, answered } = &alike[0];
        let number = if *step == 0 { "setup".to_owned() } else { step.to_string() };
        match alike {
            [_, .., last] => {
                format!("{number:>5}  {doing} -> {answered} ({} times, up to step {})", alike.len(), last.step)
            }
            _ => format!("{number:>5}  {doing} -> {answered}"),
        }
    })
}

fn wrong_step(failure: &Failure) -> Vec<String> {
    let mut lines = Vec::new();
    let state = match failure.state_at {
        None => "given".to_owned(),
        Some(0) => "state at the start".to_owned(),
        Some(step) => format!("state after step {step}"),
    };
    lines.extend(failure.state_before.iter().map(|line| format!("{state}: {line}")));
    let steps = failure.steps;
    let place = match (steps, failure.at.step, failure.at.within) {
        (0, ..) => "the call".to_owned(),
        (_, 0, Some(operation)) => format!("setup operation {operation}"),
        (_, 0, None) => "the start".to_owned(),
        (_, step, None) => format!("step {step} of {steps}"),
        (_, step, Some(request)) => format!("after step {step} of {steps}, request {request} that must be rejected"),
    };
    lines.push(format!("{place}: {}", failure.doing));
    for difference in &failure.differences {
        lines.extend((!["answer", "outcome"].contains(&&*difference.part)).then(|| format!("  {}", difference.part)));
        lines.extend([format!("  expected  {}", difference.expected), format!("  got       {}", difference.got)]);
    }
    if !failure.logs.is_empty() {
        lines.extend([&[String::new()][..], &failure.logs, &[String::new()]].concat());
    }
    lines
}
