//! One failure as text: the steps before it, what differs, and a replica's logs.

use fencepost_fixtures::TraceId;
use fencepost_fixtures::program::printable;

use crate::replay::verdict::Failure;

/// The number of steps that are shown before the wrong step.
pub(crate) const STEPS_BEFORE: usize = 4;
/// The number of setup operations that are shown before a replica's logs.
const SETUP_SHOWN: usize = 12;

/// A failure below its heading, for the tests of a Rust target and of the workspace.
#[must_use]
pub fn failure(id: &TraceId, failure: &Failure) -> String {
    let lines = lines(failure, STEPS_BEFORE).into_iter().map(|line| format!("  {}\n", printable(&line)));
    format!("FAIL {id}: {}\n{}", printable(&failure.headline()), lines.collect::<String>())
}

/// The last `shown` steps before the wrong one, and then that step with its expected and its actual results.
pub(crate) fn lines(failure: &Failure, shown: usize) -> Vec<String> {
    let mut lines = Vec::new();
    let omitted = failure.setup.len().saturating_sub(shown.max(SETUP_SHOWN));
    lines.extend((omitted > 0).then(|| "setup  ...".to_owned()));
    lines.extend(failure.setup[omitted..].iter().map(|operation| format!("setup  {operation}")));
    let before = &failure.before[failure.before.len().saturating_sub(shown)..];
    lines.extend(before.iter().map(|step| format!("{:>5}  {} -> {}", step.step, step.doing, step.answered)));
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
