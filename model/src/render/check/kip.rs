//! A KIP on one screen: the answer, and then its promises before it, with it, and in Kafka today.

use std::fmt::Write;

use fencepost_fixtures::variants::history::Bug;
use indexmap::IndexSet;
use strum::VariantArray;

use super::comparison::{self, violation};
use super::grid::{Design, Footnotes, Grid, flags, today};
use super::summary::View;
use crate::bugs::Known;
use crate::cause::{Diagnosis, rejected_in};
use crate::check::outcome::{Outcome, Run};
use crate::render::bug::run_or_read;
use crate::render::text::{hanging, paragraph};
use crate::route::{Column, Comparison, Promise, Rejected, inflected, kafka_bugs_named, total};

/// The bugs that the KIP is meant to fix.
fn bugs(kip: &Comparison) -> Vec<&'static Bug> {
    let all = kafka_bugs_named(kip.kip).into_iter();
    all.filter_map(|known| if let Known::Fixed(bug) = known { Some(bug) } else { None }).collect()
}

pub(super) fn text(outcome: &Outcome, kip: &Comparison, view: &View, program: &str) -> String {
    let runs_of = |names: &[String]| -> Option<Vec<&Run>> {
        names.iter().map(|name| outcome.runs.iter().find(|run| run.subject.name() == name)).collect()
    };
    let bugs = bugs(kip);
    let is_own = |cause: &Diagnosis| cause.kafka_bug().is_some_and(|bug| bugs.contains(&bug));
    let mut out: String = bugs.iter().map(|bug| answer(kip.kip, bug, view)).collect();
    let (mut footnotes, mut notes) = (Footnotes::default(), IndexSet::new());
    for promise in &kip.promises {
        let Some(grid) = grid(outcome, kip.kip, promise) else { continue };
        out += &grid.text(&bounds(promise, grid.designs[0].run), &is_own, &mut footnotes, view.verbose);
        out.extend(promise.changes.is_some().then(|| shown_before(&grid, program)));
        notes.extend(view.verbose.then(|| changes(&grid.runs(), [kip.kip, &today()])));
        notes.extend(grid.left_open(view.verbose));
    }
    let footnotes = footnotes.text(program);
    out.extend((!footnotes.is_empty() || !view.alternatives).then_some('\n'));
    out += &footnotes;
    if view.verbose {
        out += &paragraph(
            "The first two columns are designs, which can have the fixes for other bugs, including our proposed ones.",
        );
    }
    out.extend(notes);
    if view.alternatives {
        out += &rejected(outcome, kip, program);
        let tables = kip.alternatives.iter().filter(|_| view.verbose).filter_map(|names| runs_of(names));
        out.extend(tables.map(|runs| comparison::table(outcome, &runs)));
    }
    out
}

/// Returns `None` unless all three columns have run.
fn grid<'a>(outcome: &'a Outcome, kip: &'a str, promise: &'a Promise) -> Option<Grid<'a>> {
    let headings = ["before".to_owned(), format!("with {kip}"), today()];
    let columns = Column::VARIANTS.iter().zip(headings).zip(&promise.columns);
    let designs = columns.map(|((column, heading), name)| Design::of(*column, heading, name, outcome));
    let properties = promise.wording.properties.iter().map(String::as_str).collect();
    Some(Grid { name: kip, designs: designs.collect::<Option<_>>()?, properties, changes: promise.changes.as_ref() })
}

/// Says what fails before the KIP within the user's own bounds.
fn shown_before(grid: &Grid<'_>, program: &str) -> String {
    let (kip, before) = (grid.name, &grid.designs[0]);
    let violated: Vec<_> = before.violated().collect();
    let command = |name| format!("  To see one: {program} show {kip} --violates {name}{}\n", flags(grid.changes));
    match (grid.properties.iter().find(|name| violated.contains(name)), violated.first()) {
        (Some(row), _) => command(row),
        (None, Some(other)) => {
            paragraph(&format!("Before {kip}, only other properties fail: {}.", violated.join(", "))) + &command(other)
        }
        _ if before.run.unviolated.is_none() => String::new(),
        _ => format!("  Nothing failed before {kip}, so this table does not test it.\n"),
    }
}

fn answer(kip: &str, bug: &Bug, view: &View) -> String {
    let is_confirmed = view.confirmed.iter().any(|(other, _)| *other == bug.id);
    let doubt = if is_confirmed { "" } else { "This run did not confirm that " };
    let name = if bug.id == kip { "this bug" } else { &bug.id };
    hanging("", &format!("{doubt}{kip} fixes {name}: {}.", bug.title.trim_end_matches(&format!(" ({kip})"))))
        + &paragraph(&run_or_read(bug))
}

fn bounds(promise: &Promise, run: &Run) -> String {
    let counted = |part: &str| match part.split_once('}').zip(run.resolved.as_ref()) {
        Some(((key, words), custom)) => {
            // The user can lower another budget that elections need.
            let at_most = if key == "epochs" && promise.changes.is_some() { "at most " } else { "" };
            format!("{at_most}{}{}", total(custom, key), inflected(words, total(custom, key) != 1))
        }
        None => part.to_owned(),
    };
    promise.wording.bounds.split('{').map(counted).collect()
}

/// Each other design with our result, the reason of the KIP or its discussion if we know one, and the flaw in our model.
fn rejected(outcome: &Outcome, kip: &Comparison, program: &str) -> String {
    if kip.rejected.is_empty() {
        return format!("\nThe models have no design that {} rejected.\n", kip.kip);
    }
    let (mut out, mut first) = (format!("\nDesigns that {} did not take:\n", kip.kip), None);
    let width = kip.rejected.iter().map(|one| one.name.len()).max().unwrap_or(0);
    for Rejected { name, configuration, proposal, changes } in &kip.rejected {
        let Some(run) = outcome.runs.iter().find(|run| run.subject.name() == configuration) else { continue };
        let property = proposal.property.as_deref().expect("a rejected design has a property");
        let result = comparison::cell(outcome, run, property);
        // A design can build on an earlier one, which has a row of its own.
        let (_, flaw) = run.resolved.iter().flat_map(rejected_in).next_back().expect("a rejected design has a flaw");
        let _ = writeln!(out, "  {name:width$}  {} {result}", run.property_name(property));
        out.extend(proposal.reason().map(|reason| hanging("      ", &reason)));
        out += &hanging("      ", &format!("Our analysis: {flaw}"));
        first =
            first.or_else(|| violation(outcome, run, property).map(|_| format!("{name}{}", flags(changes.as_ref()))));
    }
    out + &first.map(|name| format!("To see one: {program} show {name}\n")).unwrap_or_default()
}

/// How the second and the third column differ from the one before.
fn changes(runs: &[&Run], [kip, today]: [&str; 2]) -> String {
    let [by_kip, later] = [&runs[..2], &runs[1..]].map(|pair| {
        let keys = comparison::differences(pair).into_iter();
        keys.map(|((_, name), values)| format!("{name}={}", values[1])).collect::<Vec<_>>().join(", ")
    });
    let later = if later.is_empty() { "the same rules".to_owned() } else { later };
    paragraph(&format!("{kip} sets {by_kip}. {today} then has {later}."))
}
