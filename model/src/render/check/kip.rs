//! A KIP on one screen: the answer, and then its promises before it, with it, and in Kafka today.

use std::fmt::Write;

use fencepost_fixtures::variants::KafkaRelease;
use fencepost_fixtures::variants::history::Bug;
use indexmap::{IndexMap, IndexSet};
use strum::VariantArray;

use super::comparison::{self, holds, violation};
use super::summary::View;
use super::{COLUMNS, first_of, hanging, paragraph};
use crate::bugs::Known;
use crate::cause::{Diagnosis, Length, rejected_in};
use crate::check::outcome::{Outcome, Run};
use crate::registry::custom::Question;
use crate::render::bug::run_or_read;
use crate::render::scenario::quoted;
use crate::route::{Column, Comparison, Promise, Rejected, inflected, kafka_bugs_named, not_tried, total};

/// The width of the column of properties.
const FIRST: usize = 45;

/// The bugs that the KIP is meant to fix.
pub(super) fn bugs(kip: &Comparison) -> Vec<&'static Bug> {
    let all = kafka_bugs_named(kip.kip).into_iter();
    all.filter_map(|known| if let Known::Fixed(bug) = known { Some(bug) } else { None }).collect()
}

pub(super) fn text(outcome: &Outcome, kip: &Comparison, view: &View, program: &str) -> String {
    let runs_of = |names: &[String]| -> Option<Vec<&Run>> {
        names.iter().map(|name| outcome.runs.iter().find(|run| run.subject.name() == name)).collect()
    };
    let (bugs, today) = (bugs(kip), format!("Kafka {}", KafkaRelease::latest()));
    let mut out: String = bugs.iter().map(|bug| answer(kip.kip, bug, view)).collect();
    let (mut causes, mut notes) = (IndexMap::new(), IndexSet::new());
    for promise in &kip.promises {
        let Some(runs) = runs_of(&promise.columns) else { continue };
        out += &bounds(promise, &runs);
        out.extend(untried_faults(&runs));
        out.extend(view.verbose.then(|| comparison::title(runs[0])));
        out += &row("", ["before".to_owned(), format!("with {}", kip.kip), today.clone()]);
        out += &rows(outcome, (kip.kip, promise), &runs, &bugs, &mut causes, view.verbose);
        let fails = |name: &&String| violation(outcome, runs[0], id_of(runs[0], name)).is_some();
        let violations = outcome.verdicts(runs[0]).iter().filter(|verdict| verdict.is_violation());
        let others: Vec<_> = violations.map(|one| runs[0].property_name(&one.property)).collect();
        let in_row = promise.wording.properties.keys().find(fails).map(String::as_str);
        if let Some((name, changes)) = in_row.or(others.first().copied()).zip(promise.changes.as_ref()) {
            if in_row.is_none() {
                out += &paragraph(&format!("Before {}, only other properties fail: {}.", kip.kip, others.join(", ")));
            }
            let _ = writeln!(out, "  To see one: {program} show {} --violates {name}{}", kip.kip, flags(Some(changes)));
        } else if promise.changes.is_some() && runs[0].unviolated.is_some() {
            let _ = writeln!(out, "  Nothing failed before {}, so this table does not test it.", kip.kip);
        }
        notes.extend(view.verbose.then(|| changes(&runs, [kip.kip, &today])));
        let is_decided = |run: &&Run| {
            let mut ids = promise.wording.properties.keys().map(|name| id_of(run, name));
            ids.all(|id| holds(outcome, run, id) || violation(outcome, run, id).is_some())
        };
        if view.verbose || promise.changes.is_some() || !runs.iter().all(is_decided) {
            notes.extend(comparison::left_open(&runs));
        }
    }
    out.extend((!causes.is_empty() || !view.alternatives).then_some('\n'));
    for ((cause, arguments), number) in causes.iter().zip(1..) {
        let _ = writeln!(out, "{}      {program} show {arguments}", hanging(&format!("  [{number}] "), cause));
    }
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

fn id_of(run: &Run, property: &str) -> &'static str {
    let index = run.subject.find_property(property).expect("a promise names a property");
    run.subject.properties()[index].id
}

fn answer(kip: &str, bug: &Bug, view: &View) -> String {
    let is_confirmed = view.confirmed.iter().any(|(other, _)| other.id == bug.id);
    let doubt = if is_confirmed { "" } else { "This run did not confirm that " };
    let name = if bug.id == kip { "this bug" } else { &bug.id };
    hanging("", &format!("{doubt}{kip} fixes {name}: {}.", bug.title.trim_end_matches(&format!(" ({kip})"))))
        + &paragraph(&run_or_read(bug))
}

/// The user's changes as the flags of `show`, each after a space.
fn flags(changes: Option<&Question>) -> String {
    let bounds = changes.iter().flat_map(|all| &all.bounds);
    let bounds = bounds.map(|(key, value)| format!(" --set {}", quoted(&format!("{key}={value}"))));
    bounds.chain(changes.filter(|all| all.unconditional).map(|_| " --unconditional".to_owned())).collect()
}

fn bounds(promise: &Promise, runs: &[&Run]) -> String {
    let counted = |part: &str| match part.split_once('}').zip(runs[0].resolved.as_ref()) {
        Some(((key, words), custom)) => {
            // The user can lower another budget that elections need.
            let at_most = if key == "epochs" && promise.changes.is_some() { "at most " } else { "" };
            format!("{at_most}{}{}", total(custom, key), inflected(words, total(custom, key) != 1))
        }
        None => part.to_owned(),
    };
    let words: String = promise.wording.bounds.split('{').map(counted).collect();
    let extent = match runs[0].subject.walks() {
        _ if runs.iter().any(|run| run.unviolated.is_none()) => "only some orders".to_owned(),
        Some(walks) => format!("only {} random orders", walks.number),
        None => "every order".to_owned(),
    };
    let changes = flags(promise.changes.as_ref()).replace(" --set", "");
    let with = if changes.is_empty() { "" } else { ", with" };
    format!("\n{}", hanging("", &format!("Checked {extent} of events for {words}{with}{changes}.")))
}

/// The faults that did not occur, according to the last column that has visited all its states.
fn untried_faults(runs: &[&Run]) -> Option<String> {
    let finished = || runs.iter().rev().filter_map(|run| run.unviolated.as_ref());
    let observed = finished().find_map(|rest| rest.observed.as_ref()).map(not_tried);
    let absent = observed.or_else(|| Some(finished().next()?.impossible.clone())).filter(|all| !all.is_empty())?;
    let line = |most| format!("Not tried: {}.\n", first_of(&absent, most, "other faults").join(", "));
    Some(if line(3).len() <= COLUMNS { line(3) } else { line(2) })
}

/// Each rejected design with its result and its flaw.
fn rejected(outcome: &Outcome, kip: &Comparison, program: &str) -> String {
    if kip.rejected.is_empty() {
        return format!("\nThe models have no design that {} rejected.\n", kip.kip);
    }
    let (mut out, mut first) = (format!("\nDesigns that {} rejected:\n", kip.kip), None);
    let width = kip.rejected.iter().map(|one| one.name.len()).max().unwrap_or(0);
    for Rejected { name, configuration, property, changes } in &kip.rejected {
        let Some(run) = outcome.runs.iter().find(|run| run.subject.name() == configuration) else { continue };
        let result = comparison::cell(outcome, run, property);
        // A design can build on an earlier one, which has a row of its own.
        let (_, flaw) = run.resolved.iter().flat_map(rejected_in).next_back().expect("a rejected design has a flaw");
        out += &hanging(&format!("  {name:width$}  {result:11}  "), flaw);
        first =
            first.or_else(|| violation(outcome, run, property).map(|_| format!("{name}{}", flags(changes.as_ref()))));
    }
    out + &first.map(|name| format!("To see one: {program} show {name}\n")).unwrap_or_default()
}

/// The footnote to a property that holds in the latest release, and the finding to show.
fn broken_elsewhere(run: &Run, id: &str) -> Option<(String, String)> {
    let release = KafkaRelease::latest();
    let findings = run.findings_against(id, release);
    let (first, others) = findings.split_first()?;
    let others = match others.len() {
        0 => String::new(),
        count => inflected(&format!(", and in {count} other(s)"), count > 1),
    };
    let text = format!("Only within these bounds. Kafka {release} breaks this in our finding {first}{others}.");
    Some((text, (*first).to_owned()))
}

fn row(label: &str, cells: impl IntoIterator<Item = String>) -> String {
    let line = cells.into_iter().fold(format!("  {label:0$}", FIRST - 2), |line, cell| format!("{line}{cell:18}"));
    format!("{}\n", line.trim_end())
}

/// A violation that none of the KIP's `bugs` explains gets the number of its entry in `causes`, and so does a property of
/// the latest release that a finding breaks. Each entry has the arguments of `show` for its first cell.
fn rows(
    outcome: &Outcome,
    (kip, promise): (&str, &Promise),
    runs: &[&Run],
    bugs: &[&Bug],
    causes: &mut IndexMap<String, String>,
    verbose: bool,
) -> String {
    let violations = |run: &Run| outcome.verdicts(run).iter().filter(|verdict| verdict.is_violation());
    let (mut out, subject) = (String::new(), &runs[0].subject);
    for (name, label) in &promise.wording.properties {
        let property = &subject.properties()[subject.find_property(name).expect("a promise names a property")];
        let cell = |(run, column): (&&Run, &Column)| {
            let result = comparison::cell(outcome, run, property.id);
            let cause = run.causes.get(property.id);
            let is_own = cause.and_then(Diagnosis::kafka_bug).is_some_and(|bug| bugs.contains(&bug));
            let footnote = if violation(outcome, run, property.id).is_some() {
                let arguments = format!("{kip} --violates {name} --column {column}{}", flags(promise.changes.as_ref()));
                let other = cause.and_then(|one| one.words(Length::Long));
                let other = other.map(|line| format!("Another cause. {}.", line.trim_end_matches('.')));
                (!is_own).then(|| (other.unwrap_or_else(|| "The cause was not identified.".to_owned()), arguments))
            } else {
                broken_elsewhere(run, property.id).filter(|_| *column == Column::Latest)
            };
            let Some((text, arguments)) = footnote else { return result };
            let entry = causes.entry(text);
            let number = entry.index() + 1;
            entry.or_insert(arguments);
            format!("{result} [{number}]")
        };
        out += &row(label, runs.iter().zip(Column::VARIANTS).map(cell));
        out.extend(verbose.then(|| hanging("      ", &format!("{name}: {}", property.statement))));
    }
    if !verbose {
        return out;
    }
    let others = |run: &&Run| {
        let names = violations(run).map(|one| run.property_name(&one.property));
        let count = names.filter(|name| !promise.wording.properties.contains_key(*name)).count();
        if run.unviolated.is_some() { count.to_string() } else { "cut short".to_owned() }
    };
    out + &row("other violations", runs.iter().map(others))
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
