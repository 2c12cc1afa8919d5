//! The summary of one configuration: the verdict, the most harmful counterexample in short, and one line for each other.

use std::fmt::Write;

use fencepost_fixtures::program::printable;

use super::explanation::{caveats, commands, headline, scope, title, unexpected, verdict_line};
use super::{COLUMNS, paragraph};
use crate::cause::{Cause, harm_rank};
use crate::check::outcome::{Outcome, Run};
use crate::check::scope::Unviolated;
use crate::check::verdict::{Answer, Verdict};
use crate::drawing::canvas::wrap;
use crate::engine::story::Story;
use crate::render::bug::kafka_bug;

/// A counterexample keeps at least this many of its last steps, even if the summary then exceeds its lines.
const LEAST_STEPS: usize = 5;

/// Uses at most `lines` lines where it can, by leaving out the first steps of a long counterexample.
pub(super) fn text(outcome: &Outcome, run: &Run, program: &str, lines: usize, verbose: bool) -> String {
    let (summary, violations) = outcome.verdicts(run).split_first().expect("every run has a summary");
    let mut violations: Vec<_> = violations.iter().collect();
    violations.sort_by_key(|verdict| (verdict.as_expected, harm_rank(run.protocol, &verdict.property)));
    let problems = unexpected(run, summary, program);
    if run.unviolated.is_none() && violations.is_empty() {
        return problems;
    }
    let mut head =
        if verbose { format!("{}\n{}", title(run), verdict_line(outcome, run)) } else { brief(outcome, run) };
    head.extend(run.asked.iter().map(|asked| paragraph(&format!("Checked {}.", printable(asked)))));
    head.extend(problems.split_inclusive('\n').skip(1));
    for verdict in &violations {
        let line = match verdict.found {
            Answer::FailsIn(steps) if verdict.as_expected || verdict.expected == Answer::Holds => {
                let expected = if verdict.as_expected { " (expected)" } else { "" };
                let caveat = run.length_caveat(&verdict.property);
                format!("{} fails in {steps} steps{caveat}{expected}", run.subject.property_title(&verdict.property))
            }
            _ => headline(run, verdict),
        };
        let line = line + &cause(run, verdict).map(|cause| format!(": {cause}")).unwrap_or_default();
        let _ = writeln!(head, "    {}", wrap(&line, COLUMNS - 6).join("\n      "));
    }
    head += &if verbose { scope(outcome, run) } else { caveats(outcome, run) };
    match violations.into_iter().find(|verdict| !verdict.as_expected && verdict.path.is_some()) {
        Some(worst) => {
            let tail = commands(run, worst, program);
            let room = lines.saturating_sub(head.lines().count() + tail.lines().count());
            head + &counterexample(run, worst, room) + &tail
        }
        None => head,
    }
}

/// The result in two lines.
fn brief(outcome: &Outcome, run: &Run) -> String {
    let passes = outcome.unexpected(run).next().is_none() && run.missing_evidence.is_none();
    let counts = run.unviolated.as_ref().map(Unviolated::caveat).filter(|counts| !counts.is_empty());
    let counts = counts.map(|counts| format!("Properties: {counts}.")).unwrap_or_default();
    let name = run.file.as_ref().map_or_else(|| title(run), |file| printable(&file.display().to_string()));
    format!("{:6}{name}\n{}", if passes { "ok" } else { "FAIL" }, paragraph(&(verdict_line(outcome, run) + &counts)))
}

/// A violation's known cause in a few words.
pub(super) fn cause(run: &Run, verdict: &Verdict) -> Option<String> {
    let cause = run.causes.get(verdict.property.as_str())?;
    match (cause, cause.reported_finding()) {
        (_, Some(finding)) => Some(format!("finding {}", finding.name)),
        (Cause::FixedInKafka(bug, _), _) => Some(kafka_bug(bug)),
        (Cause::Limit(limit), _) => Some(format!("a known limit. {}", limit.cause)),
        (Cause::Permitted(_), _) => Some("permitted by the settings".to_owned()),
        _ => None,
    }
}

/// Formats a counterexample as its steps with their effects, followed by a description of the violation.
fn counterexample(run: &Run, verdict: &Verdict, lines: usize) -> String {
    let path = verdict.path.as_ref().and_then(|path| path.parse().ok()).expect("a violation has a path");
    let (steps, harm) = match run.subject.story(&path) {
        Some(story) => {
            let violation = story.verdict(&verdict.property);
            let harm = violation.filter(|violation| violation.harm.is_some());
            let harm = harm.map(|violation| paragraph(&story.explain(story.steps(), violation)));
            ((1..=story.steps()).map(|step| with_effects(&story, step)).collect::<Vec<_>>(), harm.unwrap_or_default())
        }
        None => (run.subject.narrate(&path).expect("the search found this path"), String::new()),
    };
    let mut out = paragraph(&format!("{} \"{}\":", run.property_name(&verdict.property), verdict.statement));
    let room = lines.saturating_sub(2 + out.lines().count() + harm.lines().count()).max(LEAST_STEPS);
    let height = |from: usize| steps[from..].iter().map(|step| step.lines().count()).sum::<usize>();
    let most = steps.len().saturating_sub(LEAST_STEPS);
    let hidden = if height(0) > room + 1 { (1..most).find(|from| height(*from) <= room).unwrap_or(most) } else { 0 };
    if hidden > 0 {
        let _ = writeln!(out, "      ({hidden} earlier steps; --format table shows them)");
    }
    for (number, step) in (1..).zip(&steps).skip(hidden) {
        let _ = writeln!(out, "{number:>4}  {}", step.replace('\n', "\n      "));
    }
    format!("\n{out}{harm}")
}

fn with_effects(story: &Story, step: usize) -> String {
    let frame = &story.frames[step];
    let action = format!("{:.1$}", frame.action.lines().next().unwrap_or_default(), COLUMNS - 6);
    let effects = frame.scene.events.iter().map(|event| event.text.as_str()).collect::<Vec<_>>().join("; ");
    if effects.is_empty() {
        action
    } else if action.len() + effects.len() + 11 <= COLUMNS {
        format!("{action}  => {effects}")
    } else {
        format!("{action}\n  => {}", wrap(&effects, COLUMNS - 11).join("\n     "))
    }
}
