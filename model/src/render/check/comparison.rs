//! Several designs within the same bounds, as a table of properties by design.

use fencepost_bugs::KafkaRelease;
use fencepost_engine::keys::text;
use fencepost_registry::config::Question;
use fencepost_registry::shipped::Shipped;
use indexmap::{IndexMap, IndexSet};

use super::grid::{self, Totals, cell, holds, violated};
use super::scope;
use crate::cause::{Length, rejected_in};
use crate::check::outcome::Run;
use crate::render::text::{hanging, paragraph};
use crate::route::design_in_words;

/// The protocol and the bounds, which the runs of one table share.
pub(super) fn scenario(run: &Run) -> String {
    let question = run.instance.question();
    let bounds = Question { base: question.parts().bounds.to_owned(), rules: Vec::new(), ..question.clone() };
    format!("{}, {bounds}", run.job.protocol)
}

/// The variant, and then its mutant and its changed rules.
fn design(run: &Run) -> Vec<String> {
    let name = run.instance.question().parts();
    let is_fixed = Shipped::named(run.instance.model())
        .is_some_and(|one| one.fixed == name.variant && !one.fixed.starts_with("kafka-"));
    let rules = run.instance.question().rules.iter().map(|(key, value)| format!("{key}={value}"));
    let variant = if is_fixed { "fixed" } else { name.variant };
    [variant.to_owned()].into_iter().chain(name.mutant.map(|mutant| format!("+{mutant}"))).chain(rules).collect()
}

/// A variant can have later fixes than the releases in its name, so only a version counts as a release.
fn kind(run: &Run) -> &'static str {
    match &design(run)[..] {
        [only] if KafkaRelease::named(only).is_some_and(|release| release.to_string() == *only) => "release",
        _ if run.job.config.as_ref().is_some_and(|config| !rejected_in(&config.compared()).is_empty()) => {
            "rejected design"
        }
        _ => "design",
    }
}

/// The resolved rules and bounds in which the runs differ. Each has its kind and name, and its value in every run.
pub(super) fn differences(runs: &[&Run]) -> IndexMap<(&'static str, String), Vec<String>> {
    let mut keys = IndexMap::<_, Vec<_>>::new();
    for (index, config) in runs.iter().enumerate().filter_map(|(index, run)| Some((index, run.job.config.as_ref()?))) {
        for (kind, key) in
            config.rules.iter().map(|key| ("rule", key)).chain(config.bounds.iter().map(|key| ("bound", key)))
        {
            keys.entry((kind, key.name.clone())).or_insert_with(|| vec!["-".to_owned(); runs.len()])[index] =
                text(&key.value);
        }
    }
    keys.retain(|_, values| values.iter().any(|value| *value != values[0]));
    keys
}

/// The protocol, the bounds and their purpose.
pub(super) fn title(run: &Run) -> String {
    hanging("", &format!("{}: {}", scenario(run), run.instance.reason()))
}

/// A row for each property that some run violates, and one that counts the others.
fn results(runs: &[&Run]) -> Vec<Vec<String>> {
    let row = |label: &str, cell: &dyn Fn(&Run) -> String| {
        [label.to_owned()].into_iter().chain(runs.iter().map(|run| cell(run))).collect()
    };
    let violated = violated(runs);
    let others = |run: &Run| {
        let others = run.instance.properties().into_iter().filter(|one| !violated.contains(one.id));
        match others.partition::<Vec<_>, _>(|one| holds(run, one.id)) {
            _ if run.unviolated.is_none() => "cut short".to_owned(),
            (hold, open) if open.is_empty() => format!("{} hold", hold.len()),
            (hold, open) => format!("{} hold, {} undecided", hold.len(), open.len()),
        }
    };
    let rows = violated.iter().map(|id| row(runs[0].instance.property_name(id), &|run| cell(run, id)));
    rows.chain([row(if violated.is_empty() { "properties" } else { "other properties" }, &others)]).collect()
}

/// Also has a row for each rule and bound that differs.
pub(super) fn table(runs: &[&Run]) -> String {
    let headings: Vec<_> = runs.iter().map(|run| [vec![kind(run).to_owned()], design(run)].concat()).collect();
    let line = |at: usize| {
        [String::new()].into_iter().chain(headings.iter().map(|all| all.get(at).cloned().unwrap_or_default())).collect()
    };
    let mut rows: Vec<Vec<_>> = (0..headings.iter().map(Vec::len).max().unwrap_or(0)).map(line).collect();
    rows.extend(
        differences(runs).into_iter().map(|((kind, name), values)| [vec![format!("{kind} {name}")], values].concat()),
    );
    rows.extend(results(runs));
    let mut notes = IndexSet::new();
    for run in runs {
        let mut causes = IndexMap::<_, Vec<_>>::new();
        for (id, cause) in run.causes.iter().filter_map(|(id, one)| Some((id, one.words(Length::Short)?))) {
            causes.entry(cause).or_default().push(run.property_name(id));
        }
        let design = design(run).join(" ");
        notes.extend(
            causes.iter().map(|(cause, names)| paragraph(&format!("{design}: {cause} ({})", names.join(", ")))),
        );
    }
    notes.extend(left_open(runs));
    format!("{}{}{}\n", title(runs[0]), grid::table(&rows), notes.into_iter().collect::<String>())
}

/// A question with a rule, beside its baseline.
pub(super) fn against(baseline: &Run, run: &Run) -> String {
    let name = design_in_words(baseline.instance.as_ref());
    format!("  {}\n{}", totals_against(baseline, run, &name), grid::table(&rows_against(baseline, run, &name)))
}

/// The cells of that table. `name` is the baseline's.
pub(super) fn rows_against(baseline: &Run, run: &Run, name: &str) -> Vec<Vec<String>> {
    [vec![["", name, "with the change"].map(str::to_owned).to_vec()], results(&[baseline, run])].concat()
}

/// The sentence above that table. `name` is the baseline's.
pub(super) fn totals_against(baseline: &Run, run: &Run, name: &str) -> String {
    let mut totals = Totals::default();
    violated(&[baseline, run]).iter().for_each(|id| totals.add(baseline, run, id));
    let caveat = if baseline.unviolated.is_none() { ", whose search was cut short" } else { "" };
    format!("Against {name}{caveat}: {}.", totals.text())
}

pub(super) fn left_open(runs: &[&Run]) -> Vec<String> {
    let mut notes = Vec::new();
    for run in runs {
        let left = run.unviolated.iter().flat_map(|rest| &rest.unchecked).filter(|one| !one.is_beyond_rows());
        notes.extend(left.map(|one| paragraph(&format!("Some properties were not checked {}.", one.when))));
        notes.extend(run.judged.warnings.chunks(1).map(scope::warnings));
    }
    notes
}
