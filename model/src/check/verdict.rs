//! The lines of a report, and what the matrix says about a run.

use std::collections::BTreeSet;
use std::fmt;

use fencepost_engine::limits::StopReason;
use fencepost_engine::protocol::{Tier, Walks};
use fencepost_registry::Entry;
use fencepost_run::ledger::{Cause, Ledger};
use indexmap::IndexMap;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::matrix::{Matrix, Row};

use super::Options;
use super::details::{OfRun, OfViolation};
use super::outcome::Run;
use super::schedule::Decider;
use super::spread::Spread;

/// The expected or actual result of a property in one configuration.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum Answer {
    /// The property holds in every state.
    Holds,
    /// The property is violated, and the shortest counterexample has this many steps.
    FailsIn(u64),
    /// The search stopped early, so the result is not known.
    Cut(StopReason),
    /// The matrix has no row for the configuration.
    #[default]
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
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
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
    /// The wall-clock time in seconds: of a violation's search, or in a summary of all searches and experiments.
    pub seconds: f64,
    /// The resident memory of the process at the end of the search, in bytes.
    pub memory_bytes: u64,
    #[serde(flatten)]
    pub(crate) of_run: OfRun,
    #[serde(flatten)]
    pub(crate) of_violation: OfViolation,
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
}

/// A coverage problem: a label or property antecedent that is never reached, or whose coverage differs from the matrix.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Dead {
    /// The protocol's name.
    pub protocol: String,
    /// A one-sentence description of the problem.
    pub message: String,
    /// True if `--bless` resolves the problem by recording it in the matrix.
    pub blessable: bool,
}

/// The statistics of one process in a distributed check.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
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
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
#[schemars(rename = "Check")]
pub struct Report {
    /// The verdicts, in the order of the configurations.
    pub verdicts: Vec<Verdict>,
    /// The violations of a baseline that the user's change fixes within these bounds, or for which that is undecided.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub fixed: Vec<Verdict>,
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
    /// The large configurations that match the arguments but need `--all`.
    pub not_run: Vec<String>,
    /// What the models of the named Kafka releases assume.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub assumptions: Vec<String>,
}

impl Report {
    pub(super) fn add(&mut self, run: &Run, spread: Option<&Spread>) {
        let unique = run.counted().progress.unique;
        self.unique += unique;
        self.expected_collisions += match (spread, run.decider) {
            (Some(spread), _) => spread.width.expected_collisions(unique),
            // The symbolic searches compare whole states.
            (None, Decider::Symbolic { .. } | Decider::Lean { .. }) => 0.0,
            (None, _) => expected_collisions(unique),
        };
        self.cut |= run.results.cut().is_some() || matches!(run.summary().found, Answer::Cut(_));
        self.verdicts.extend_from_slice(&run.judged.verdicts);
    }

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
fn expected_collisions(states: u64) -> f64 {
    #[expect(clippy::cast_precision_loss, reason = "an estimate")]
    let states = states as f64;
    states * states / 2_f64.powi(65)
}

/// One sentence for each way in which a run differs from its row, besides its violations.
pub(super) fn differences(run: &Run, row: &Row) -> Vec<String> {
    let (counted, mut differences) = (run.counted(), Vec::new());
    if row.simulated != run.instance.walks() {
        differences.push("the matrix has other walks".to_owned());
    }
    if counted.cut.is_some() {
        return differences;
    }
    let counts =
        [("unique", row.unique, counted.progress.unique), ("generated", row.generated, counted.progress.generated)];
    for (what, expected, found) in counts.into_iter().filter(|(_, expected, found)| expected != found) {
        differences.push(format!("{found} {what} states instead of {expected}"));
    }
    for (index, property) in run.instance.properties().iter().enumerate() {
        let (id, title) = (property.id, run.instance.property_title(property.id));
        if row.fails.contains_key(id) && counted.failed >> index & 1 == 0 {
            differences.push(format!("{title} is expected to fail, but no state violates it"));
        }
        match (row.vacuous.iter().any(|name| name == id), counted.applied >> index & 1 == 1) {
            (false, false) => {
                differences.push(format!("{title} is not exercised: no state has the situation that it describes"));
            }
            (true, true) => differences.push(format!("{title} is exercised, but the matrix says that it is not")),
            _ => {}
        }
    }
    differences
}

/// Converts a configuration's results into a row of the matrix.
pub(super) fn row(run: &Run) -> Row {
    let (counted, properties) = (run.counted(), run.instance.properties());
    let vacuous = properties.iter().enumerate().filter(|(index, _)| counted.applied & (1 << index) == 0);
    Row {
        configuration: run.instance.name().to_owned(),
        simulated: run.instance.walks(),
        unique: counted.progress.unique,
        generated: counted.progress.generated,
        reduced: run.results.reduced,
        fails: run.paths().map(|(_, id, path)| (id.to_owned(), path.steps() as u64)).collect(),
        vacuous: vacuous.map(|(_, property)| property.id.to_owned()).collect(),
    }
}

/// The names that no configuration has reached, in the order in which they first appear.
fn unmet(names: impl Iterator<Item = (&'static str, bool)>) -> Vec<String> {
    let mut met = IndexMap::<_, bool>::new();
    names.for_each(|(name, is_reached)| *met.entry(name).or_default() |= is_reached);
    met.into_iter().filter(|(_, is_met)| !is_met).map(|(name, _)| name.to_owned()).collect()
}

/// The labels that the default check does not reach, or with `full`, those that `check --all` does not.
pub(super) fn unmet_labels<'a>(runs: impl Iterator<Item = &'a Run>, full: bool) -> Vec<String> {
    unmet(runs.flat_map(|run| {
        let labels = if full { &run.results.full_labels } else { &run.results.smoke_labels };
        let is_met = |index: usize| labels.as_ref().is_some_and(|labels| labels.met.get(index) == Some(&true));
        run.instance.label_names().iter().enumerate().map(move |(index, name)| (*name, is_met(index)))
    }))
}

/// The properties that no smoke configuration exercises, or with `full`, none at all.
pub(super) fn unmet_antecedents<'a>(runs: impl Iterator<Item = &'a Run>, full: bool) -> Vec<String> {
    // The smoke list must not depend on `--all`, which can add configurations with an optional property.
    unmet(runs.filter(|run| full || run.instance.tier() == Tier::Smoke).flat_map(|run| {
        let properties = run.instance.properties().into_iter().enumerate();
        properties.map(|(index, property)| (property.id, run.counted().applied >> index & 1 == 1))
    }))
}

impl Dead {
    /// Finds the coverage labels and property preconditions of one protocol that no search reached.
    ///
    /// `check --all` must reach all of them. The default check may miss exactly those that the matrix file lists.
    pub(super) fn judge<'a>(
        entry: &Entry,
        matrix: &Matrix,
        of_protocol: impl Iterator<Item = &'a Run> + Clone,
        options: &Options,
    ) -> Vec<Self> {
        let mut dead = Vec::new();
        let mut tell = |message: String, blessable: bool| {
            dead.push(Self {
                protocol: entry.name.to_owned(),
                message: format!("{}: {message}", entry.name),
                blessable,
            });
        };
        if options.all {
            for label in unmet_labels(of_protocol.clone(), true) {
                tell(format!("no step of any configuration has the label `{label}`"), false);
            }
            for id in unmet_antecedents(of_protocol.clone(), true) {
                tell(format!("no configuration exercises {id}"), false);
            }
        }
        // A reduced search gets further within the same number of states, so it can reach more labels.
        let is_reduced = of_protocol.clone().any(|run| run.decider == Decider::Forgetting);
        let mut compare = |what: &str, expected: &[String], found: Vec<String>, allows_more: bool| {
            let expected: BTreeSet<&String> = expected.iter().collect();
            let found: BTreeSet<&String> = found.iter().collect();
            for name in found.difference(&expected) {
                tell(format!("the default run no longer reaches the {what} `{name}`"), true);
            }
            for name in expected.difference(&found).filter(|_| !allows_more) {
                tell(
                    format!("the default run reaches the {what} `{name}`, but the matrix says that it does not"),
                    true,
                );
            }
        };
        compare("label", &matrix.labels_beyond_smoke, unmet_labels(of_protocol.clone(), false), is_reduced);
        compare("situation of", &matrix.antecedents_beyond_smoke, unmet_antecedents(of_protocol, false), false);
        dead
    }
}
