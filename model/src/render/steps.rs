//! A path as numbered steps for a terminal.

use std::fmt::Write;

use fencepost_engine::path::{Indices, PathError};
use fencepost_engine::timeline::Timeline;
use fencepost_fixtures::program::wrap;
use fencepost_registry::ModelInstance;
use indexmap::IndexMap;

use super::bug::fix_warning;
use crate::cause::Mistake;

const COLUMNS: usize = 100;

/// How much is printed per step.
#[derive(Clone, Copy)]
pub(crate) enum Detail {
    Changes,
    /// The whole state, and the rows of the manual's rule tables that applied.
    Full,
}

/// The property that a path is meant to violate.
#[derive(Clone, Copy)]
pub(crate) struct Claim<'a> {
    pub(crate) id: &'a str,
    /// True if no shorter path violates it in this configuration. Only then does the text say that it "fails in" that many steps.
    pub(crate) is_shortest: bool,
}

impl<'a> Claim<'a> {
    pub(crate) fn shortest(id: &'a str) -> Self {
        Self { id, is_shortest: true }
    }
}

/// Each of the `headings` follows its number of steps.
pub(crate) fn text(
    instance: &dyn ModelInstance,
    path: &Indices,
    claim: Option<Claim<'_>>,
    detail: Detail,
    mistake: Option<&Mistake>,
    headings: &[(usize, String)],
) -> Result<String, PathError> {
    let (property, is_shortest) = (claim.map(|claim| claim.id), claim.is_some_and(|claim| claim.is_shortest));
    let (steps, violated, timeline) = (path.steps(), instance.violated(path)?, instance.timeline(path));
    let verdict = timeline.as_ref().zip(property).and_then(|(timeline, property)| timeline.verdict(property));
    let claim = violated.iter().find(|claim| property == Some(claim.id)).map(|claim| (claim.id, claim.statement));
    let mut text = match claim.or(verdict.map(|verdict| (verdict.id, verdict.statement))) {
        Some((id, statement)) => {
            let result = if is_shortest { "fails in" } else { "is violated in this run of" };
            format!("{} \"{statement}\" {result} {}:\n", instance.property_title(id), counted(steps))
        }
        None => format!("{} of {}:\n", counted(steps), instance.name()),
    };
    let mut lines = instance.narrate(path)?;
    match (&timeline, detail) {
        (Some(timeline), Detail::Full) => {
            let _ = writeln!(text, "      initial state:{}", indented(&timeline.frames[0].state, 8));
            for (line, frame) in lines.iter_mut().zip(&timeline.frames[1..]) {
                let _ = write!(line, "\n  state:{}", indented(&frame.state, 4));
            }
        }
        (Some(timeline), Detail::Changes) if timeline.has_pictures() => {
            let _ = writeln!(text, "   0  {}", indented(&with_changes(timeline, 0), 6).trim_start());
            lines = (1..=steps).map(|step| with_changes(timeline, step)).collect();
        }
        _ => {}
    }
    for step in 0..=steps {
        text.extend(
            headings.iter().filter(|(before, _)| *before == step).flat_map(|(_, heading)| [heading.as_str(), "\n"]),
        );
        text.extend(lines.get(step).map(|line| format!("{:>4}  {}\n", step + 1, indented(line, 6).trim_start())));
    }
    let mut others =
        timeline.as_ref().map_or_else(|| violated.iter().map(|claim| (claim.id, steps)).collect(), first_violations);
    let also = if property.and_then(|id| others.shift_remove(id)).is_some() { " also" } else { "" };
    let sentence = |group: &[(&str, usize)]| {
        let titles: Vec<_> = group.iter().map(|(id, _)| instance.property_title(id)).collect();
        let place = if group[0].1 == steps { "The last state".to_owned() } else { format!("Step {}", group[0].1) };
        format!("{place}{also} violates {}.", titles.join(", "))
    };
    if !others.is_empty() {
        text +=
            &paragraph(&Vec::from_iter(others).chunk_by(|a, b| a.1 == b.1).map(sentence).collect::<Vec<_>>().join(" "));
    }
    if let Some(timeline) = &timeline
        && let Some(violation) = verdict.or_else(|| timeline.violation(steps, property))
        && (timeline.has_pictures() || violation.harm.is_some())
    {
        let harm = timeline.explain(steps, violation);
        text.extend(
            mistake.and_then(|mistake| mistake.name.as_ref()).map(|name| paragraph(&format!("Cause: {name}."))),
        );
        if let Some(mistake) = mistake.filter(|mistake| mistake.why != harm) {
            text += &paragraph(&format!("{} {}", mistake.heading(), mistake.why));
            text.extend(mistake.instead.as_deref().map(paragraph));
            text.extend(mistake.cause.reported_finding().and_then(fix_warning).as_deref().map(paragraph));
        }
        text += &paragraph(&harm);
    }
    Ok(text)
}

pub(crate) fn counted(steps: impl std::fmt::Display) -> String {
    fencepost_fixtures::program::counted(steps, "step", "steps")
}

/// The id of each property that the path violates, with the first step that does.
pub(crate) fn first_violations(timeline: &Timeline) -> IndexMap<&'static str, usize> {
    let mut first = IndexMap::new();
    for violation in timeline.frames.iter().flat_map(|frame| &frame.violations) {
        first.entry(violation.id).or_insert(violation.since);
    }
    first
}

fn with_changes(timeline: &Timeline, step: usize) -> String {
    let frame = &timeline.frames[step];
    let mut text = wrap_clauses(&timeline.headline(step), COLUMNS - 8).join("\n");
    let events = frame.scene.events.iter().map(|event| format!("=> {}", event.text));
    for line in timeline.requests(step).into_iter().chain(timeline.changes(step)).chain(events) {
        // The step's number and the indentation take 11 columns.
        let _ = write!(text, "\n  {}", wrap_clauses(&line, COLUMNS - 11).join("\n     "));
    }
    text
}

/// Wraps at semicolons where possible, so that a value stays with its name.
fn wrap_clauses(text: &str, columns: usize) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for clause in text.split_inclusive(';') {
        match lines.last_mut() {
            Some(line) if line.len() + clause.len() <= columns => *line += clause,
            _ => lines.extend(wrap(clause, columns)),
        }
    }
    lines
}

pub(crate) fn paragraph(text: &str) -> String {
    format!("\n{}\n", wrap(text, COLUMNS).join("\n"))
}

fn indented(text: &str, by: usize) -> String {
    format!("\n{}", text.trim_end()).replace('\n', &format!("\n{:by$}", ""))
}
