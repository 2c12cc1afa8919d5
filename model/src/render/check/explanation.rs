//! What one configuration's result means, and what to run next.

use std::fmt::Write;

use super::table::grouped;
use super::{paragraph, wrapped};
use crate::cause::Cause;
use crate::check::outcome::{Outcome, Run};
use crate::check::plan::Decider;
use crate::check::verdict::{Answer, Verdict};
use crate::engine::keys::text;
use crate::engine::limits::Cut;
use crate::matrix::Matrix;
use crate::registry::custom::Question;
use crate::registry::names::Name;
use crate::registry::shipped::Shipped;
use crate::render::show;

/// Explains an unexpected verdict. A new violation comes with its counterexample.
pub(super) fn unexpected(run: &Run, verdict: &Verdict, program: &str) -> String {
    let (subject, configuration) = (run.subject.as_ref(), &verdict.configuration);
    let mut out = String::new();
    for difference in &verdict.differences {
        let _ = writeln!(out, "  {difference}");
    }
    match (verdict.found, &verdict.path) {
        (Answer::FailsIn(_), Some(path)) => {
            if verdict.steps.is_empty() {
                let _ = writeln!(out, "  {}", headline(run, verdict));
            } else {
                let shown = path.parse().and_then(|path| show::text(subject, &path, Some(&verdict.property)));
                out.push_str(&shown.expect("the search found this path"));
            }
            out.push_str(&commands(run, verdict, program));
        }
        // Give advice on a search that hit a limit only if it got beyond the initial state.
        (Answer::Cut(cut), _) if verdict.is_summary() && verdict.unique > 1 => {
            let _ = writeln!(out, "  {}", headline(run, verdict));
            if cut != Cut::Panicked && verdict.simulated.is_none() {
                let _ =
                    writeln!(out, "  To sample deeper states: {program} check {configuration} --walks 10000 --seed 1");
            }
        }
        _ => {}
    }
    if out.is_empty() { out } else { format!("{configuration}:\n{out}") }
}

/// The commands that open and save a counterexample.
pub(super) fn commands(run: &Run, verdict: &Verdict, program: &str) -> String {
    let name = run.property_name(&verdict.property);
    let arguments = format!("{} --violates {name}", verdict.configuration);
    let mut out = match run.causes.get(verdict.property.as_str()) {
        Some(Cause::Finding(finding)) => format!("Finding {}: {}\n", finding.name, finding.title),
        Some(Cause::Limit(reason, _)) => format!("Known limit:  {reason}\n"),
        _ => String::new(),
    };
    let _ = writeln!(out, "Explore it:   {program} explore {arguments}");
    let path = verdict.path.as_ref().and_then(|path| path.parse().ok());
    if path.is_some_and(|path| {
        Shipped::named(run.protocol).is_some() || show::yaml(run.subject.as_ref(), &path, &verdict.property).is_ok()
    }) {
        let _ = writeln!(out, "Save it:      {program} show {arguments} --format yaml > {}.yaml", name.to_lowercase());
    }
    out
}

/// An unexpected verdict in one line.
pub(super) fn headline(run: &Run, verdict: &Verdict) -> String {
    if !verdict.is_summary() {
        return format!(
            "{} {}; expected: {}",
            run.subject.property_title(&verdict.property),
            verdict.found,
            verdict.expected
        );
    }
    match (verdict.found, verdict.differences.first()) {
        (Answer::Cut(cut), _) => {
            let depth = run.complete_depth.map(|depth| format!("; complete up to depth {depth}")).unwrap_or_default();
            format!("cut short ({cut}) after {} states{depth}", grouped(verdict.unique))
        }
        (_, Some(difference)) => difference.clone(),
        (_, None) => "no row in the matrix".to_owned(),
    }
}

/// Says what was established about each property of one configuration, and within which bounds.
pub(super) fn established(outcome: &Outcome, run: &Run) -> String {
    if run.unviolated.is_none() {
        return String::new();
    }
    let violation = |verdict: &Verdict| {
        let expected = if verdict.as_expected { " (expected)" } else { "" };
        format!("{} {} steps{expected}", run.property_name(&verdict.property), verdict.found)
    };
    let violated = list("Violated", outcome.verdicts(run)[1..].iter().map(violation));
    format!("{}\n{}{violated}{}", run.subject.name(), verdict_line(outcome, run), scope(outcome, run))
}

/// The result of one configuration in a sentence.
pub(super) fn verdict_line(outcome: &Outcome, run: &Run) -> String {
    let summary = &outcome.verdicts(run)[0];
    let states = grouped(summary.unique);
    let searched = match (summary.found, summary.simulated) {
        (Answer::Cut(_), _) => format!("the first {states} states"),
        (_, Some(walks)) => format!("{} random walks through {states} states", grouped(walks.number)),
        (_, None) if matches!(run.decider, Decider::Symbolic { .. }) => {
            format!("all {states} states (symbolic search)")
        }
        (_, None) if matches!(run.decider, Decider::Lean { .. }) => {
            format!("all {states} reduced states (lean symbolic search)")
        }
        (_, None) => format!("all {states} states"),
    };
    let partly = run.unviolated.as_ref().is_some_and(|rest| !rest.unchecked.is_empty());
    let violations = outcome.verdicts(run).iter().filter(|verdict| matches!(verdict.found, Answer::FailsIn(_)));
    paragraph(&match violations.count() {
        0 if summary.simulated.is_some() => format!("No violation in {searched}. They prove nothing."),
        0 if partly => format!("No violation in {searched}, but some properties were not checked in all of them."),
        0 => format!("No violation in {searched}."),
        1 => format!("1 property is violated. Checked {searched}."),
        count => format!("{count} properties are violated. Checked {searched}."),
    })
}

fn list(title: &str, items: impl IntoIterator<Item = String>) -> String {
    let mut items = items.into_iter().peekable();
    if items.peek().is_none() { String::new() } else { wrapped(&format!("  {:14}", format!("{title}:")), 17, items) }
}

/// The bounds of a finished run, the properties that it did not violate, and what it left out.
pub(super) fn scope(outcome: &Outcome, run: &Run) -> String {
    let Some(unviolated) = &run.unviolated else { return String::new() };
    let (summary, violations) = outcome.verdicts(run).split_first().expect("every run has a summary");
    let name = |id: &str| run.property_name(id).to_owned();
    let bounds = run.bounds.iter().map(|key| (&key.name, text(&key.value)));
    let bounds = bounds.filter(|(_, value)| !value.split(',').all(|part| matches!(part, "0" | "false" | "none")));
    let rest = (!run.bounds.is_empty()).then(|| "all others 0, false or none".to_owned());
    let mut out = list("Bounds", bounds.map(|(name, value)| format!("{name}={value}")).chain(rest));
    if violations.is_empty() {
        out += &list("Impossible", run.subject.impossible_faults().into_iter().map(str::to_owned));
    }
    out += &list(if unviolated.sampled { "Not violated" } else { "Holds" }, unviolated.throughout().map(name));
    out += &list("Not exercised", unviolated.not_exercised.iter().map(|id| name(id)));
    out += &unchecked(run);
    if !unviolated.unchecked.is_empty() {
        out +=
            &paragraph("The run reached states outside these properties' conditions. --unconditional checks them too.");
    }
    if run.decider == (Decider::Symbolic { other_count: true }) {
        out +=
            &paragraph("A step that reads two actors violates a property, so --engine fencepost counts more states.");
    }
    out.extend(run.warnings.iter().map(|warning| paragraph(&format!("Warning: {warning}"))));
    if violations.is_empty() && adds_no_states(run, summary) {
        out += &paragraph("The state count equals that of the unchanged bounds. Another bound may block your change.");
    }
    out
}

/// Lists each event in the run, such as an unclean election, that stopped some properties from being checked, with
/// those properties.
pub(super) fn unchecked(run: &Run) -> String {
    let mut out = String::new();
    for left in run.unviolated.iter().flat_map(|rest| &rest.unchecked) {
        let names = left.properties.iter().map(|id| run.property_name(id).to_owned());
        out += &wrapped(&format!("  Not checked {}:", left.when), 17, names);
    }
    out
}

fn adds_no_states(run: &Run, summary: &Verdict) -> bool {
    let changed = Question::parse(&summary.configuration).ok().filter(|question| !question.bounds.is_empty());
    changed.is_some_and(|question| {
        Matrix::embedded(run.protocol).rows.iter().any(|row| {
            Name::of(&row.configuration).bounds == Name::of(&question.base).bounds
                && (row.unique, row.generated) == (summary.unique, summary.generated)
        })
    })
}
