//! Several designs on the same bounds, as a table of properties by design.

use std::fmt::Write;

use fencepost_core::engine::keys::text;
use fencepost_core::registry::Property;
use fencepost_core::registry::names::Name;
use fencepost_core::registry::shipped::Shipped;
use fencepost_fixtures::program::wrap;
use fencepost_fixtures::variants::KafkaRelease;
use indexmap::{IndexMap, IndexSet};

use super::scope;
use crate::cause::Length;
use crate::cause::rejected_in;
use crate::check::outcome::{Outcome, Run};
use crate::check::scope::Standing;
use crate::check::verdict::Verdict;
use crate::render::text::{COLUMNS, hanging, paragraph};

/// The width of the column of properties.
const FIRST: usize = 35;

/// Groups the runs by their protocol and bounds.
pub(super) fn by_bounds<'a>(runs: impl IntoIterator<Item = &'a Run>) -> IndexMap<String, Vec<&'a Run>> {
    let mut groups = IndexMap::<_, Vec<_>>::new();
    for run in runs {
        groups.entry(scenario(run)).or_default().push(run);
    }
    groups
}

fn scenario(run: &Run) -> String {
    let parts = Name::of(run.subject.name()).bounds.split(':').filter(|part| !part.starts_with("rule."));
    format!("{}, {}", run.protocol, parts.collect::<Vec<_>>().join(":"))
}

/// The variant, and then its mutant and its changed rules.
fn design(run: &Run) -> Vec<String> {
    let name = Name::of(run.subject.name());
    let is_fixed = Shipped::named(run.subject.model())
        .is_some_and(|one| one.fixed == name.variant && !one.fixed.starts_with("kafka-"));
    let rules = name.bounds.split(':').filter_map(|part| part.strip_prefix("rule.")).map(str::to_owned);
    let variant = if is_fixed { "fixed" } else { name.variant };
    [variant.to_owned()].into_iter().chain(name.mutant.map(|mutant| format!("+{mutant}"))).chain(rules).collect()
}

/// A variant can have later fixes than the releases in its name, so only a version counts as a release.
fn kind(run: &Run) -> &'static str {
    match &design(run)[..] {
        [only] if KafkaRelease::named(only).is_some_and(|release| release.to_string() == *only) => "release",
        _ if run.resolved.as_ref().is_some_and(|custom| !rejected_in(custom).is_empty()) => "rejected design",
        _ => "design",
    }
}

/// The resolved rules and bounds in which the runs differ. Each has its kind and name, and its value in every run.
pub(super) fn differences(runs: &[&Run]) -> IndexMap<(&'static str, String), Vec<String>> {
    let mut keys = IndexMap::<_, Vec<_>>::new();
    for (index, run) in runs.iter().enumerate() {
        let Some(custom) = &run.resolved else { continue };
        for (kind, all) in [("rule", &custom.rules), ("bound", &custom.bounds)] {
            for key in all {
                keys.entry((kind, key.name.clone())).or_insert_with(|| vec!["-".to_owned(); runs.len()])[index] =
                    text(&key.value);
            }
        }
    }
    keys.retain(|_, values| values.iter().any(|value| *value != values[0]));
    keys
}

/// The protocol, the bounds and their purpose.
pub(super) fn title(run: &Run) -> String {
    hanging("", &format!("{}: {}", scenario(run), run.subject.reason()))
}

pub(super) fn violation<'a>(outcome: &'a Outcome, run: &Run, id: &str) -> Option<&'a Verdict> {
    outcome.verdicts(run).iter().find(|one| one.property == id && one.is_violation())
}

pub(super) fn holds(outcome: &Outcome, run: &Run, id: &str) -> bool {
    violation(outcome, run, id).is_none()
        && run.unviolated.as_ref().is_some_and(|rest| rest.standing(id) == Standing::Holds)
}

pub(super) fn cell(outcome: &Outcome, run: &Run, id: &str) -> String {
    if let Some(verdict) = violation(outcome, run, id) {
        // The length of a random walk may not be the shortest.
        let is_shortest = verdict.path.is_some() && run.length_caveat(id).is_empty() && verdict.simulated.is_none();
        return if is_shortest { verdict.found.to_string() } else { "fails".to_owned() };
    }
    let word = match run.unviolated.as_ref().map(|rest| rest.standing(id)) {
        None => "cut short",
        Some(Standing::Holds) => "holds",
        Some(Standing::Sampled) => "only sampled",
        Some(Standing::Conditional(_)) => "partly checked",
        Some(Standing::NotChecked(_)) => "not checked",
        Some(Standing::NotExercised) => "not exercised",
    };
    word.to_owned()
}

struct Column {
    heading: Vec<String>,
    cells: Vec<String>,
}

impl Column {
    fn width(&self) -> usize {
        2 + self.heading.iter().chain(&self.cells).map(String::len).max().unwrap_or(0)
    }
}

/// Has a row for each rule and bound that differs, and for each property that some design violates.
pub(super) fn table(outcome: &Outcome, runs: &[&Run]) -> String {
    let mut violated = IndexMap::<_, (Property, &Run)>::new();
    for run in runs {
        let fails =
            |one: &Property| outcome.verdicts(run).iter().any(|own| own.property == one.id && own.is_violation());
        violated.extend(run.subject.properties().into_iter().filter(fails).map(|one| (one.id, (one, *run))));
    }
    let differences = differences(runs);
    let keys: Vec<_> = differences.keys().map(|(kind, name)| format!("{kind} {name}")).collect();
    let mut labels: Vec<_> = keys.iter().map(|key| (key.as_str(), "")).collect();
    labels.extend(violated.values().map(|(one, run)| (run.property_name(one.id), one.statement)));
    labels.extend([(if violated.is_empty() { "properties" } else { "other properties" }, ""), ("", "")]);
    let mut blocks = Vec::<Vec<Column>>::new();
    for (index, run) in runs.iter().enumerate() {
        let values = differences.values().map(|values| values[index].clone());
        let cells = values.chain(violated.keys().map(|id| cell(outcome, run, id))).collect();
        let mut column = Column { heading: design(run), cells };
        column.heading.insert(0, kind(run).to_owned());
        let others = run.subject.properties().into_iter().filter(|one| !violated.contains_key(one.id));
        let (hold, open): (Vec<_>, Vec<_>) = others.partition(|one| holds(outcome, run, one.id));
        column.cells.push(format!("{} hold", hold.len()));
        column.cells.extend((!open.is_empty()).then(|| format!("{} undecided", open.len())));
        match blocks.last_mut() {
            Some(block) if FIRST + block.iter().chain([&column]).map(Column::width).sum::<usize>() <= COLUMNS + 2 => {
                block.push(column);
            }
            _ => blocks.push(vec![column]),
        }
    }
    let blocks: Vec<_> = blocks.iter().map(|columns| block(&labels, columns)).collect();
    format!("{}{}{}\n", title(runs[0]), blocks.join("\n"), notes(outcome, runs))
}

/// `labels` has each row's name and statement.
fn block(labels: &[(&str, &str)], columns: &[Column]) -> String {
    let mut out = String::new();
    let mut line = |first: &str, text: &dyn Fn(&Column) -> Option<&String>| {
        let mut line = format!("{first:FIRST$}");
        for column in columns {
            let _ = write!(line, "{:1$}", text(column).map_or("", String::as_str), column.width());
        }
        if !line.trim().is_empty() {
            let _ = writeln!(out, "{}", line.trim_end());
        }
    };
    for index in 0..columns.iter().map(|column| column.heading.len()).max().unwrap_or(0) {
        line("", &|column| column.heading.get(index));
    }
    for (index, (name, statement)) in labels.iter().enumerate() {
        line(&format!("  {name}"), &|column| column.cells.get(index));
        for words in wrap(statement, COLUMNS - 6) {
            line(&format!("      {words}"), &|_| None);
        }
    }
    out
}

/// The known causes in each design, and what the runs left open.
fn notes(outcome: &Outcome, runs: &[&Run]) -> String {
    let mut notes = IndexSet::new();
    for run in runs {
        let mut causes = IndexMap::<_, Vec<_>>::new();
        for verdict in outcome.verdicts(run) {
            if let Some(cause) = run.causes.get(verdict.property.as_str()).and_then(|one| one.words(Length::Short)) {
                causes.entry(cause).or_default().push(run.property_name(&verdict.property));
            }
        }
        let design = design(run).join(" ");
        notes.extend(
            causes.iter().map(|(cause, names)| paragraph(&format!("{design}: {cause} ({})", names.join(", ")))),
        );
    }
    notes.extend(runs.iter().filter_map(|run| footnote(run)));
    notes.extend(left_open(runs));
    notes.into_iter().collect()
}

/// Says that some properties hold in a release only within the table's bounds.
fn footnote(run: &Run) -> Option<String> {
    let all = run.broken_elsewhere();
    let names: Vec<_> =
        all.iter().map(|(id, findings)| format!("{} ({})", run.property_name(id), findings[0])).collect();
    let design = design(run).join(" ");
    (!names.is_empty())
        .then(|| paragraph(&format!("{design}: outside these bounds, our findings break {}", names.join(", "))))
}

pub(super) fn left_open(runs: &[&Run]) -> Vec<String> {
    let mut notes = Vec::new();
    for run in runs {
        let left = run.unviolated.iter().flat_map(|rest| &rest.unchecked);
        notes.extend(left.map(|one| paragraph(&format!("Some properties were not checked {}.", one.when))));
        notes.extend(run.warnings.chunks(1).map(scope::warnings));
    }
    notes
}
