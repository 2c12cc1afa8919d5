//! A KIP on one screen: the answer, and then its promises before it, with it, and in Kafka today.

use fencepost_fixtures::variants::KafkaRelease;
use fencepost_fixtures::variants::history::Bug;
use indexmap::IndexSet;

use super::comparison;
use super::summary::View;
use super::{hanging, paragraph};
use crate::bugs::Known;
use crate::cause::Cause;
use crate::check::outcome::{Outcome, Run};
use crate::engine::keys;
use crate::route::{Comparison, Promise, kafka_bugs_named};

/// The width of the column of properties.
const FIRST: usize = 45;

/// The bugs that the KIP is meant to fix.
pub(super) fn bugs(kip: &Comparison) -> Vec<&'static Bug> {
    let all = kafka_bugs_named(kip.kip).into_iter();
    all.filter_map(|known| if let Known::Fixed(bug) = known { Some(bug) } else { None }).collect()
}

pub(super) fn text(outcome: &Outcome, kip: &Comparison, view: &View) -> String {
    let runs_of = |names: &[String]| -> Option<Vec<&Run>> {
        names.iter().map(|name| outcome.runs.iter().find(|run| run.subject.name() == name)).collect()
    };
    let (bugs, today) = (bugs(kip), format!("Kafka {}", KafkaRelease::latest()));
    let mut out: String = bugs.iter().map(|bug| answer(kip.kip, bug, view)).collect();
    let (mut causes, mut notes) = (IndexSet::new(), IndexSet::new());
    for promise in &kip.promises {
        let Some(runs) = runs_of(&promise.columns) else { continue };
        out += &bounds(promise, &runs);
        out.extend(view.verbose.then(|| comparison::title(runs[0])));
        out += &row("", ["before".to_owned(), format!("with {}", kip.kip), today.clone()]);
        out += &rows(outcome, promise, &runs, &bugs, &mut causes, view.verbose);
        notes.extend(view.verbose.then(|| changes(&runs, [kip.kip, &today])));
        let is_decided = |run: &&Run| {
            let rows = promise.wording.properties.keys().filter_map(|name| run.subject.find_property(name).ok());
            rows.map(|index| comparison::cell(outcome, run, run.subject.properties()[index].id))
                .all(|cell| cell == "holds" || cell.starts_with("fails"))
        };
        if view.verbose || !runs.iter().all(is_decided) {
            notes.extend(comparison::left_open(&runs));
        }
    }
    out.push('\n');
    out.extend(causes.iter().zip(1..).map(|(cause, number)| hanging(&format!("  [{number}] "), cause)));
    if view.verbose {
        out += &paragraph(
            "The first two columns are designs, which can have the fixes for other bugs, including our proposed ones.",
        );
    }
    out.extend(notes);
    if view.alternatives {
        out.push('\n');
        let tables = kip.alternatives.iter().filter_map(|names| runs_of(names));
        out.extend(tables.map(|runs| comparison::table(outcome, &runs)));
    }
    out
}

fn answer(kip: &str, bug: &Bug, view: &View) -> String {
    let is_confirmed = view.confirmed.iter().any(|(other, _)| other.id == bug.id);
    let doubt = if is_confirmed { "" } else { "This run did not confirm that " };
    let name = if bug.id == kip { "this bug" } else { &bug.id };
    hanging("", &format!("{doubt}{kip} fixes {name}: {}.", bug.title.trim_end_matches(&format!(" ({kip})"))))
}

fn bounds(promise: &Promise, runs: &[&Run]) -> String {
    let words =
        runs[0].resolved.iter().flat_map(|custom| &custom.bounds).fold(promise.wording.bounds.clone(), |words, key| {
            let sum: u64 = keys::text(&key.value).split(',').filter_map(|part| part.parse::<u64>().ok()).sum();
            words.replace(&format!("{{{}}}", key.name), &sum.to_string())
        });
    let extent = if runs.iter().all(|run| run.unviolated.is_some()) { "every order" } else { "only some orders" };
    format!("\n{}", hanging("", &format!("Checked {extent} of events for {words}.")))
}

fn other_cause(cause: Option<&Cause>) -> String {
    match (cause, cause.and_then(Cause::reported_finding)) {
        (_, Some(finding)) => format!("Another bug, our finding {}: {}.", finding.name, finding.title),
        (Some(Cause::FixedInKafka(bug, _)), _) => format!("Another bug ({}): {}.", bug.label(), bug.title),
        (Some(Cause::Limit(limit)), _) => format!("A known limit: {}", limit.summary()),
        (Some(Cause::Permitted(when)), _) => format!("The property is not claimed {when}."),
        _ => "The cause was not identified.".to_owned(),
    }
}

fn row(label: &str, cells: impl IntoIterator<Item = String>) -> String {
    let line = cells.into_iter().fold(format!("  {label:0$}", FIRST - 2), |line, cell| format!("{line}{cell:18}"));
    format!("{}\n", line.trim_end())
}

/// A violation that none of the KIP's `bugs` explains gets the number of its entry in `causes`.
fn rows(
    outcome: &Outcome,
    promise: &Promise,
    runs: &[&Run],
    bugs: &[&Bug],
    causes: &mut IndexSet<String>,
    verbose: bool,
) -> String {
    let violations = |run: &Run| outcome.verdicts(run).iter().filter(|verdict| verdict.is_violation());
    let (mut out, subject) = (String::new(), &runs[0].subject);
    for (name, label) in &promise.wording.properties {
        let property = &subject.properties()[subject.find_property(name).expect("a promise names a property")];
        let cell = |run: &&Run| {
            let result = comparison::cell(outcome, run, property.id);
            let is_own = run.causes.get(property.id).and_then(Cause::kafka_bug).is_some_and(|bug| bugs.contains(&bug));
            if is_own || violations(run).all(|one| one.property != property.id) {
                return result;
            }
            let cause = other_cause(run.causes.get(property.id));
            format!("{result} [{}]", causes.insert_full(cause).0 + 1)
        };
        out += &row(label, runs.iter().map(cell));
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
