//! A path as numbered steps for a terminal.

use std::fmt::Write;

use fencepost_engine::path::{Indices, PathError};
use fencepost_engine::timeline::Timeline;
use fencepost_fixtures::program::wrap;
use fencepost_registry::ModelInstance;

use super::bug::fix_warning;
use crate::check::path::Judgement;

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
    judgement: &Judgement,
    headings: &[(usize, String)],
) -> Result<String, PathError> {
    let (property, is_shortest) = (claim.map(|claim| claim.id), claim.is_some_and(|claim| claim.is_shortest));
    let (steps, timeline) = (path.steps(), &judgement.timeline);
    let verdict = property.and_then(|property| timeline.verdict(property));
    let mut text = match verdict.map(|verdict| (verdict.id, verdict.statement)) {
        Some((id, statement)) => {
            let result = if is_shortest { "fails in" } else { "is violated in this run of" };
            format!("{} \"{statement}\" {result} {}:\n", instance.property_title(id), counted(steps))
        }
        None => format!("{} of {}:\n", counted(steps), instance.name()),
    };
    let mut lines = instance.narrate(path)?;
    match detail {
        Detail::Full => {
            let _ = writeln!(text, "      initial state:{}", indented(&timeline.frames[0].state, 8));
            for (line, frame) in lines.iter_mut().zip(&timeline.frames[1..]) {
                let _ = write!(line, "\n  state:{}", indented(&frame.state, 4));
            }
        }
        Detail::Changes if timeline.has_pictures() => {
            let _ = writeln!(text, "   0  {}", indented(&with_changes(timeline, 0), 6).trim_start());
            lines = (1..=steps).map(|step| with_changes(timeline, step)).collect();
        }
        Detail::Changes => {}
    }
    for step in 0..=steps {
        text.extend(
            headings.iter().filter(|(before, _)| *before == step).flat_map(|(_, heading)| [heading.as_str(), "\n"]),
        );
        text.extend(lines.get(step).map(|line| format!("{:>4}  {}\n", step + 1, indented(line, 6).trim_start())));
    }
    let others = judgement.violated.iter().filter(|one| Some(one.id) != property);
    let others: Vec<_> = others.map(|one| (one.id, one.step)).collect();
    let also = if verdict.is_some() { " also" } else { "" };
    let sentence = |group: &[(&str, usize)]| {
        let titles: Vec<_> = group.iter().map(|(id, _)| instance.property_title(id)).collect();
        let place = if group[0].1 == steps { "The last state".to_owned() } else { format!("Step {}", group[0].1) };
        format!("{place}{also} violates {}.", titles.join(", "))
    };
    if !others.is_empty() {
        text += &paragraph(&others.chunk_by(|a, b| a.1 == b.1).map(sentence).collect::<Vec<_>>().join(" "));
    }
    if let Some(violation) = verdict.or_else(|| timeline.violation(steps, property))
        && (timeline.has_pictures() || violation.harm.is_some())
    {
        let harm = timeline.explain(steps, violation);
        let mistake = judgement.blame.as_ref().map(|blame| &blame.mistake);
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
    if judgement.violated.is_empty() {
        text += &paragraph(&judgement.verdict_from(steps));
    }
    text.extend(judgement.caveats_at(steps).iter().map(|caveat| paragraph(caveat)));
    Ok(text)
}

pub(crate) fn counted(steps: impl std::fmt::Display) -> String {
    fencepost_fixtures::program::counted(steps, "step", "steps")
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
