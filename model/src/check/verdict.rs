//! Compares the results of the searches with the matrix, and builds the report.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use fencepost_core::engine::limits::Cut;
use fencepost_core::engine::protocol::Walks;
use fencepost_core::registry::Entry;
use fencepost_fixtures::program::ledger::{Cause, Ledger};
use serde::Serialize;

use crate::matrix::{Matrix, Row};

use super::Options;
use super::plan::{Item, Results};
use super::scope::Unviolated;

/// The expected or actual result of a property in one configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Answer {
    /// The property holds in every state.
    Holds,
    /// The property is violated, and the shortest counterexample has this many steps.
    FailsIn(u64),
    /// The search stopped early, so the result is not known.
    Cut(Cut),
    /// The matrix has no row for the configuration.
    Unknown,
}

impl fmt::Display for Answer {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Holds => formatter.write_str("holds"),
            Self::FailsIn(steps) => write!(formatter, "fails in {steps}"),
            Self::Cut(cut) => write!(formatter, "cut short: {cut}"),
            Self::Unknown => formatter.write_str("no row"),
        }
    }
}

/// One line of the report. It covers either one failing property or all remaining properties of a configuration.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Verdict {
    /// The configuration's name.
    pub configuration: String,
    /// The property's id. A summary line has `all`, or `others` if some properties fail or are expected to.
    pub property: String,
    /// The property's statement. On a summary line (`all` or `others`), it says how many properties were not exercised,
    /// if any.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub statement: String,
    /// The result that the matrix expects.
    pub expected: Answer,
    /// The result of the search.
    pub found: Answer,
    /// True if the result, the state counts and the exercised properties all match the matrix.
    pub as_expected: bool,
    /// One sentence for each other mismatch with the matrix, such as a different state count.
    pub differences: Vec<String>,
    /// The description of an event whose handler neither changed state nor sent a message.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ignored: Option<String>,
    /// The path to the violation as action indices, such as `0/0/3`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub path: Option<String>,
    /// The step descriptions of an unexpected violation.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub steps: Vec<String>,
    /// The number of distinct states that the search visited.
    pub unique: u64,
    /// The number of states that the search generated, including duplicates.
    pub generated: u64,
    /// The depth in steps that the search for a violation reached. `None` for summary lines and random walks.
    pub depth: Option<u64>,
    /// The random walks that gave this result, if the search was not exhaustive.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub simulated: Option<Walks>,
    /// The wall-clock time of the search, in seconds.
    pub seconds: f64,
    /// The resident memory of the process at the end of the search, in bytes.
    pub memory_bytes: u64,
}

impl Verdict {
    /// True for the line that covers all properties without a violation.
    pub(crate) fn is_summary(&self) -> bool {
        matches!(self.property.as_str(), "all" | "others")
    }

    /// True if the search has found a violation of this property, even without its counterexample.
    pub(crate) fn is_violation(&self) -> bool {
        matches!(self.found, Answer::FailsIn(_)) || !self.is_summary() && !self.differences.is_empty()
    }

    /// Makes the actual result the expected one, for `--bless`.
    pub(super) fn accept(&mut self) {
        self.expected = self.found;
        self.as_expected = true;
        self.differences.clear();
    }
}

/// A coverage problem: a label or property antecedent that is never reached, or whose coverage differs from the matrix.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Dead {
    /// The protocol's name.
    pub protocol: &'static str,
    /// A one-sentence description of the problem.
    pub message: String,
    /// True if `--bless` resolves the problem by recording it in the matrix.
    pub blessable: bool,
}

/// The statistics of one process in a distributed check.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Place {
    /// The process's index in the hosts file.
    pub process: usize,
    /// The process's address. Empty if there is no hosts file.
    pub address: String,
    /// The number of states that each of its workers owned, summed over all configurations.
    pub workers: Vec<u64>,
    /// The number of states that its workers generated, summed over all configurations.
    pub generated: u64,
    /// Its highest resident memory at the end of any search, in bytes.
    pub memory_bytes: u64,
}

/// The complete result of `check`.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Report {
    /// The verdicts, in the order of the configurations.
    pub verdicts: Vec<Verdict>,
    /// Labels and antecedents that are never reached, or whose coverage differs from the matrix.
    pub dead: Vec<Dead>,
    /// One sentence for each missing, duplicate or obsolete entry of the matrix.
    pub stale: Vec<String>,
    /// True if any search was cut short.
    pub cut: bool,
    /// The number of distinct states, summed over all configurations.
    pub unique: u64,
    /// The expected number of fingerprint collisions, summed over all configurations.
    pub expected_collisions: f64,
    /// The wall-clock time of the whole check, in seconds.
    pub seconds: f64,
    /// The peak resident memory of the process, in bytes.
    pub peak_memory_bytes: u64,
    /// The statistics of each process, for a distributed check.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub places: Vec<Place>,
    /// True if these results were recorded in the matrix (`--bless`).
    pub blessing: bool,
    /// The matrix files that `--bless` changed.
    pub blessed: Vec<String>,
}

impl Report {
    /// A row of the matrix pins what its search covers, so its verdict is evidence enough.
    pub(crate) fn ledger(&self) -> Ledger {
        let mut ledger = Ledger::default();
        ledger.require("the check", !self.verdicts.is_empty(), || "No configuration was checked.".to_owned());
        let is_unexpected = !self.dead.is_empty() || self.verdicts.iter().any(|verdict| !verdict.as_expected);
        // A limit costs only the configurations that it has reached, so the others still need their evidence.
        let cut = if self.verdicts.is_empty() { Cause::CutShort } else { Cause::Lost };
        let causes = [(self.cut, cut), (!self.stale.is_empty(), Cause::Stale), (is_unexpected, Cause::Unexpected)];
        causes.into_iter().filter(|(applies, _)| *applies).for_each(|(_, cause)| ledger.mark(cause));
        ledger
    }
}

/// Returns the expected number of collisions among n = `states` 64-bit fingerprints, which is n²/2⁶⁵.
#[must_use]
pub(crate) fn expected_collisions(states: u64) -> f64 {
    #[expect(clippy::cast_precision_loss, reason = "an estimate")]
    let states = states as f64;
    states * states / 2_f64.powi(65)
}

/// Compares each configuration's results with its row of the matrix.
#[must_use]
pub(crate) fn judge(items: &[Item], results: &[Results]) -> Report {
    let mut report = Report::default();
    for (item, results) in items.iter().zip(results) {
        let unique = results.counted.as_ref().map_or(0, |counted| counted.progress.unique);
        report.unique += unique;
        report.expected_collisions += expected_collisions(unique);
        report.verdicts.extend(count_verdict(item, results));
        report.verdicts.extend(failure_verdicts(item, results));
    }
    report
}

fn count_verdict(item: &Item, results: &Results) -> Option<Verdict> {
    let counted = results.counted.as_ref()?;
    let properties = item.subject.properties();
    let mut differences = Vec::new();
    if item.row.as_ref().is_some_and(|row| row.simulated != item.subject.walks()) {
        differences.push("the matrix has other walks".to_owned());
    }
    if let (Some(row), None) = (&item.row, counted.cut) {
        let mut compare = |what: &str, expected: u64, found: u64| {
            if expected != found {
                differences.push(format!("{found} {what} instead of {expected}"));
            }
        };
        compare("unique states", row.unique, counted.progress.unique);
        compare("generated states", row.generated, counted.progress.generated);
        for (index, property) in properties.iter().enumerate() {
            let (id, title) = (property.id, item.subject.property_title(property.id));
            let failed = counted.failed & (1 << index) != 0;
            let applied = counted.applied & (1 << index) != 0;
            if row.fails.contains_key(id) && !failed {
                differences.push(format!("{title} is expected to fail, but no state violates it"));
            }
            match (row.vacuous.iter().any(|name| name == id), applied) {
                (false, false) => {
                    differences.push(format!("{title} is not exercised: no state has the situation that it describes"));
                }
                (true, true) => differences.push(format!("{title} is exercised, but the matrix says that it is not")),
                _ => {}
            }
        }
    }
    if let Some(event) = &counted.ignored {
        differences.push(format!("a handler neither changes state nor sends a message: {event}"));
    }
    let some_fail = counted.failed != 0 || item.row.as_ref().is_some_and(|row| !row.fails.is_empty());
    let found = counted.cut.map_or(Answer::Holds, Answer::Cut);
    Some(Verdict {
        configuration: item.subject.name().to_owned(),
        property: if some_fail { "others" } else { "all" }.to_owned(),
        statement: Unviolated::of(item.subject.as_ref(), counted).map(|rest| rest.caveat()).unwrap_or_default(),
        expected: if item.row.is_some() { Answer::Holds } else { Answer::Unknown },
        found,
        as_expected: item.row.is_some() && found == Answer::Holds && differences.is_empty(),
        differences,
        ignored: counted.ignored.clone(),
        path: None,
        steps: Vec::new(),
        unique: counted.progress.unique,
        generated: counted.progress.generated,
        depth: None,
        simulated: item.subject.walks(),
        seconds: counted.cost.seconds,
        memory_bytes: counted.cost.memory_bytes,
    })
}

fn failure_verdicts(item: &Item, results: &Results) -> Vec<Verdict> {
    let properties = item.subject.properties();
    let verdicts = results.shortest.iter().map(|(index, shortest)| {
        let property = properties[*index];
        let expected = match &item.row {
            None => Answer::Unknown,
            Some(row) => row.fails.get(property.id).map_or(Answer::Holds, |steps| Answer::FailsIn(*steps)),
        };
        let found = match (&shortest.path, shortest.cut) {
            (Some(path), _) => Answer::FailsIn(path.steps() as u64),
            (None, Some(cut)) => Answer::Cut(cut),
            (None, None) => Answer::Holds,
        };
        let is_proven = results.counted.as_ref().is_some_and(|counted| counted.failed >> index & 1 == 1);
        let differences = (is_proven && shortest.path.is_none()).then(|| {
            let title = item.subject.property_title(property.id);
            format!("{title} is violated, but the search was cut short before it had the counterexample")
        });
        Verdict {
            configuration: item.subject.name().to_owned(),
            property: property.id.to_owned(),
            statement: property.statement.to_owned(),
            expected,
            found,
            as_expected: expected == found,
            differences: differences.into_iter().collect(),
            ignored: None,
            path: shortest.path.as_ref().map(ToString::to_string),
            steps: results.narrated.get(index).cloned().unwrap_or_default(),
            unique: shortest.progress.unique,
            generated: shortest.progress.generated,
            // The search measures depth in states, including the initial one. The report uses steps.
            depth: item.subject.walks().is_none().then(|| shortest.progress.depth.saturating_sub(1)),
            simulated: item.subject.walks(),
            seconds: shortest.cost.seconds,
            memory_bytes: shortest.cost.memory_bytes,
        }
    });
    verdicts.collect()
}

/// Converts a configuration's results into a row of the matrix.
#[must_use]
pub(crate) fn row(item: &Item, results: &Results) -> Option<Row> {
    let counted = results.counted.as_ref()?;
    let properties = item.subject.properties();
    let fails = results.shortest.iter().filter_map(|(index, shortest)| {
        let path = shortest.path.as_ref()?;
        Some((properties[*index].id.to_owned(), path.steps() as u64))
    });
    let vacuous = properties.iter().enumerate().filter(|(index, _)| counted.applied & (1 << index) == 0);
    Some(Row {
        configuration: item.subject.name().to_owned(),
        simulated: item.subject.walks(),
        unique: counted.progress.unique,
        generated: counted.progress.generated,
        fails: fails.collect(),
        vacuous: vacuous.map(|(_, property)| property.id.to_owned()).collect(),
    })
}

/// Merges the coverage of all configurations. Returns each name in first-seen order, with true if any configuration
/// reached it.
fn reached<'a>(
    of_protocol: impl Iterator<Item = (&'a Item, &'a Results)>,
    names_of: impl Fn(&Item, &Results) -> Vec<(&'static str, bool)>,
) -> Vec<(&'static str, bool)> {
    let mut order = Vec::new();
    let mut met = BTreeMap::<&'static str, bool>::new();
    for (item, results) in of_protocol {
        for (name, reached) in names_of(item, results) {
            if !met.contains_key(name) {
                order.push(name);
            }
            *met.entry(name).or_default() |= reached;
        }
    }
    order.into_iter().map(|name| (name, met[name])).collect()
}

fn labels_met(item: &Item, results: &Results, full: bool) -> Vec<(&'static str, bool)> {
    let labels = if full { &results.full_labels } else { &results.smoke_labels };
    let names = item.subject.label_names().iter().enumerate();
    names
        .map(|(index, name)| {
            let met = labels.as_ref().and_then(|labels| labels.met.get(index)).copied();
            (*name, met.unwrap_or(false))
        })
        .collect()
}

fn antecedents_met(item: &Item, results: &Results, full: bool) -> Vec<(&'static str, bool)> {
    let counts = full || item.subject.tier() == fencepost_core::engine::protocol::Tier::Smoke;
    let applied = if counts { results.counted.as_ref().map_or(0, |counted| counted.applied) } else { 0 };
    let properties = item.subject.properties();
    properties.iter().enumerate().map(|(index, property)| (property.id, applied & (1 << index) != 0)).collect()
}

fn unmet(reached: Vec<(&'static str, bool)>) -> Vec<String> {
    reached.into_iter().filter(|(_, met)| !met).map(|(name, _)| name.to_owned()).collect()
}

/// Returns the labels that the default check does not reach.
pub(super) fn labels_beyond_smoke<'a>(of_protocol: impl Iterator<Item = (&'a Item, &'a Results)>) -> Vec<String> {
    unmet(reached(of_protocol, |item, results| labels_met(item, results, false)))
}

/// Returns the properties that no smoke configuration exercises.
pub(super) fn antecedents_beyond_smoke<'a>(of_protocol: impl Iterator<Item = (&'a Item, &'a Results)>) -> Vec<String> {
    // The list must not depend on `--all`, which can add configurations with an optional property.
    let smoke = of_protocol.filter(|(item, _)| item.subject.tier() == fencepost_core::engine::protocol::Tier::Smoke);
    unmet(reached(smoke, |item, results| antecedents_met(item, results, false)))
}

impl Dead {
    /// Finds the coverage labels and property preconditions of one protocol that no search reached.
    ///
    /// `check --all` must reach all of them. The default check may miss exactly those that the matrix file lists.
    pub(super) fn judge<'a>(
        entry: &Entry,
        matrix: &Matrix,
        of_protocol: impl Iterator<Item = (&'a Item, &'a Results)> + Clone,
        options: &Options,
    ) -> Vec<Self> {
        let mut dead = Vec::new();
        let mut tell = |message: String, blessable: bool| {
            dead.push(Self { protocol: entry.name, message: format!("{}: {message}", entry.name), blessable });
        };
        if options.all {
            for label in unmet(reached(of_protocol.clone(), |item, results| labels_met(item, results, true))) {
                tell(format!("no step of any configuration has the label `{label}`"), false);
            }
            for id in unmet(reached(of_protocol.clone(), |item, results| antecedents_met(item, results, true))) {
                tell(format!("no configuration exercises {id}"), false);
            }
        }
        let mut compare = |what: &str, expected: &[String], found: Vec<String>| {
            let expected: BTreeSet<&String> = expected.iter().collect();
            let found: BTreeSet<&String> = found.iter().collect();
            for name in found.difference(&expected) {
                tell(format!("the default run no longer reaches the {what} `{name}`"), true);
            }
            for name in expected.difference(&found) {
                tell(
                    format!("the default run reaches the {what} `{name}`, but the matrix says that it does not"),
                    true,
                );
            }
        };
        compare("label", &matrix.labels_beyond_smoke, labels_beyond_smoke(of_protocol.clone()));
        compare("situation of", &matrix.antecedents_beyond_smoke, antecedents_beyond_smoke(of_protocol));
        dead
    }
}
