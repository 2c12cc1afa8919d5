//! What one configuration's result means, and what to run next.

use std::fmt::Write;

use super::table::grouped;
use super::wrapped;
use crate::check::outcome::{Outcome, Run};
use crate::check::verdict::{Answer, Verdict};
use crate::engine::limits::Cut;
use crate::matrix::Matrix;
use crate::protocols::keys::text;
use crate::registry::custom::Question;
use crate::registry::names::Name;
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
            let name = run.property_name(&verdict.property);
            let _ = writeln!(out, "Explore it:   {program} explore {configuration} --violates {name}");
            let _ = writeln!(
                out,
                "Save it:      {program} show {configuration} --violates {name} --format yaml > {}.yaml",
                name.to_lowercase()
            );
        }
        // A run that never started needs no advice.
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
    let Some(unviolated) = &run.unviolated else { return String::new() };
    let (summary, violations) = outcome.verdicts(run).split_first().expect("every run has a summary");
    let states = grouped(summary.unique);
    let (searched, holds) = match summary.simulated {
        Some(walks) => (
            format!("{} random walks, which visited {states} states and prove nothing", grouped(walks.number)),
            "Not violated",
        ),
        None => (format!("all {states} states"), "Holds"),
    };
    let result = if violations.is_empty() { "No violation in" } else { "Checked" };
    let mut out = format!("{}\n  {result} {searched}.\n", summary.configuration);
    let mut list = |title: &str, items: Vec<String>| {
        if !items.is_empty() {
            out.push_str(&wrapped(&format!("  {:14}", format!("{title}:")), 17, items));
        }
    };
    let bounds = run.bounds.iter().map(|key| (&key.name, text(&key.value)));
    let bounds = bounds.filter(|(_, value)| !value.split(',').all(|part| matches!(part, "0" | "false" | "none")));
    let rest = (!run.bounds.is_empty()).then(|| "all others 0, false or none".to_owned());
    list("Bounds", bounds.map(|(name, value)| format!("{name}={value}")).chain(rest).collect());
    let violation = |verdict: &Verdict| {
        let expected = if verdict.as_expected { " (expected)" } else { "" };
        format!("{} {} steps{expected}", run.property_name(&verdict.property), verdict.found)
    };
    list("Violated", violations.iter().map(violation).collect());
    let properties = run.subject.properties();
    let conditional =
        |id: &&str| properties.iter().any(|property| property.id == *id && !property.assumption.is_empty());
    let marked = |id: &&str| format!("{}{}", run.property_name(id), if conditional(id) { "*" } else { "" });
    list(holds, unviolated.exercised.iter().map(marked).collect());
    list("Not exercised", unviolated.not_exercised.iter().map(|id| run.property_name(id).to_owned()).collect());
    if unviolated.exercised.iter().any(conditional) {
        let _ = writeln!(out, "  * Only under a condition, which `properties {}` states.", run.protocol);
    }
    if adds_no_states(run, summary) {
        out.push_str("  The state count equals that of the unchanged bounds. Another bound may block your change.\n");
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
