//! One bug on one screen: its title, and then its properties without its fix, with it, and in Kafka today.

use indexmap::IndexSet;

use super::grid::{Design, Footnotes, Grid, today};
use super::summary::View;
use crate::bugs::Known;
use crate::check::outcome::{Outcome, Run};
use crate::render::bug::{run_or_read, withdrawal};
use crate::render::text::{first_of, hanging, paragraph};
use crate::route::{BugTable, Column, NamedBug, releases_and_fix, tried};

/// Empty if the design with the bug has not run.
pub(super) fn text(outcome: &Outcome, table: &BugTable, view: &View, program: &str) -> String {
    let (bug, name) = (&table.bug, table.bug.name());
    let design = |(column, configuration): (Column, &String)| {
        let mut outcomes = [outcome].into_iter().chain(&view.further);
        outcomes.find_map(|outcome| Design::of(column, heading(table, column), configuration, outcome))
    };
    let designs: Vec<_> = table.columns().filter_map(design).collect();
    let Some(before) = designs.first().filter(|first| first.column == Column::Before) else { return String::new() };
    let grid = Grid { name: &name, properties: rows(bug, before.run), changes: table.changes.as_ref(), designs };
    let mut footnotes = Footnotes::default();
    let mut out = title(bug) + &grid.text(&bounds(&grid), &|cause| bug.is_cause(cause), &mut footnotes, view.verbose);
    out.extend(Some(footnotes.text(program)).filter(|text| !text.is_empty()).map(|text| format!("\n{text}")));
    out.push('\n');
    let confirmed = view.confirmed.iter().find(|(own, _)| *own == name).map(|(_, result)| result.as_str());
    out += &paragraph(confirmed.unwrap_or("This run did not confirm the bug and its fix."));
    out += &fix(bug, &grid);
    out.extend(grid.left_open(view.verbose).into_iter().collect::<IndexSet<_>>());
    out + "\n"
}

fn title(bug: &NamedBug) -> String {
    let (lead, evidence) = match (bug.known, releases_and_fix(bug.known)) {
        (Known::Fixed(past), _) => (past.label(), run_or_read(past)),
        (Known::Limit(_, protocol), _) => {
            (bug.name(), format!("It is a known limit, which the {protocol} model shows."))
        }
        (Known::Finding(finding), (releases, _)) => {
            let fixed = match finding.fixed_in {
                [] => "Kafka has not fixed it.".to_owned(),
                releases => format!("Kafka has fixed it in {}.", releases.join(", ")),
            };
            let reproduced = format!("{fixed} We reproduced it on {releases}.");
            (bug.name(), if releases.is_empty() { format!("{fixed} Only the model shows it.") } else { reproduced })
        }
    };
    hanging("", &format!("{lead}: {}", bug.known.title())) + &paragraph(&evidence)
}

fn heading(table: &BugTable, column: Column) -> String {
    let is_fixed_in_kafka = table.bug.past().is_some_and(|bug| !bug.fixed.is_empty());
    match column {
        Column::Before if table.latest.as_ref() == Some(&table.before) => today(),
        Column::Before if is_fixed_in_kafka => "before".to_owned(),
        Column::Before => "without a fix".to_owned(),
        Column::With if is_fixed_in_kafka => "with its fix".to_owned(),
        Column::With => "with our fix".to_owned(),
        Column::Latest => today(),
    }
}

/// The names of the properties in the table: that of the bug's run, and then each other one whose shortest violation in
/// `run` has this bug as its cause.
pub(crate) fn rows(bug: &NamedBug, run: &Run) -> Vec<&'static str> {
    let has_cause = |id: &&str| run.causes.get(id).is_some_and(|cause| bug.is_cause(cause));
    let others = run.subject.properties().into_iter().map(|property| property.id).filter(has_cause);
    let names = [run.property_name(&bug.shortest.property)].into_iter().chain(others.map(|id| run.property_name(id)));
    names.collect::<IndexSet<_>>().into_iter().collect()
}

/// The sizes of the design with the bug, and the faults that occurred in it.
fn bounds(grid: &Grid<'_>) -> String {
    let run = grid.designs[0].run;
    let seen = run.unviolated.as_ref().and_then(|rest| rest.observed.clone()).or_else(|| run.subject.observed());
    let words = run.resolved.as_ref().zip(seen).map(|(custom, seen)| tried(custom, &seen)).unwrap_or_default();
    match &first_of(&words, 6, "other faults")[..] {
        [] => "its bounds".to_owned(),
        [only] => only.clone(),
        [first @ .., last] => format!("{} and {last}", first.join(", ")),
    }
}

/// What the second column changes, and what that costs.
fn fix(bug: &NamedBug, grid: &Grid<'_>) -> String {
    let Some(fix) = &bug.fix else { return paragraph("No rule of its model fixes it.") };
    if bug.safe_fix().is_none() {
        return paragraph(&format!("No safe fix is known. It disappears {fix}.{}", fix.warning()));
    }
    let text = match &grid.designs[..] {
        [before, with, ..] if with.column == Column::With => {
            // A search that was cut short may have missed a violation that the design had all along.
            let is_new = |name: &&str| before.run.unviolated.is_some() && before.violated().all(|old| old != *name);
            let new: Vec<_> = with.violated().filter(is_new).collect();
            let cost = (!new.is_empty()).then(|| format!(" Only that design violates {}.", new.join(", ")));
            format!("The second column is the first one {fix}.{}", cost.unwrap_or_default())
        }
        _ => format!("The same design {fix} has the fix, but this run has not searched it."),
    };
    paragraph(&text) + &bug.finding().and_then(withdrawal).as_deref().map(paragraph).unwrap_or_default()
}
