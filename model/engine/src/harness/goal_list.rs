//! Builds the exporter's goals from a protocol's tables. A goal is a property violation or a labelled branch for which
//! `export` writes a trace. An invalid id in those tables panics.
//!
//! Trace ids are never renamed, so there are two schemes for the ids of coverage traces.

use std::collections::HashMap;
use std::str::FromStr;

use fencepost_terms::TraceId;

use super::scenario::Violation;
use crate::protocol::{Aim, Goal};

/// A configuration without its protocol, and the labels to reach in it.
pub type Coverage<Label> = [(&'static str, &'static [Label])];

/// A configuration, the violated properties, and the sources to cite.
pub type Broken = (&'static str, &'static [&'static str], &'static [&'static str]);

/// The violations and labelled branches (goals) for which one protocol exports traces. Ids and configurations omit the
/// protocol's name.
pub struct GoalList {
    protocol: &'static str,
    titles: HashMap<&'static str, &'static str>,
    pub goals: Vec<Goal>,
}

impl GoalList {
    #[must_use]
    pub fn new(protocol: &'static str, title_file: &'static str) -> Self {
        Self { protocol, titles: titles(title_file).collect(), goals: Vec::new() }
    }

    /// Requests a trace that reaches `aim`. If `twin` is given, a second trace shows the fixed variant's responses, and
    /// its id is `id` with that suffix.
    pub fn add(&mut self, id: &str, configuration: &str, aim: Aim, rests_on: &[&str], twin: Option<&str>) {
        let protocol = self.protocol;
        let trace_id = |suffix| -> TraceId {
            format!("{protocol}/{id}{suffix}").parse().unwrap_or_else(|error| panic!("invalid goal {id}: {error}"))
        };
        self.goals.push(Goal {
            id: trace_id(""),
            title: self.titles.get(id).map_or_else(|| default_title(&aim, configuration), ToString::to_string),
            configuration: format!("{protocol}/{configuration}"),
            aim,
            rests_on: rests_on.iter().map(ToString::to_string).collect(),
            twin: twin.map(trace_id),
        });
    }

    /// Requests a trace `BOUNDS/VARIANT/violates-PROPERTY` for each violation. Unless `unrepaired`, each gets a second
    /// trace with the fixed variant's responses.
    pub fn scenario_violations<M>(&mut self, repaired: &[Broken], unrepaired: &[Broken], mutants: &[Violation<M>]) {
        let mutants: Vec<_> = mutants.iter().map(|one| (&*one.configuration, one.properties, one.sources)).collect();
        for (table, twin) in [(&mutants[..], Some("-twin")), (repaired, Some("-twin")), (unrepaired, None)] {
            for (configuration, properties, sources) in table {
                for property in *properties {
                    let name = property.to_lowercase().replace('\'', "-exactly");
                    let id = format!("{}/violates-{name}", folder(configuration));
                    self.add(&id, configuration, Aim::Violation(property), sources, twin);
                }
            }
        }
    }

    /// Requests a trace with the id `row/LABEL` for each labelled branch of the model.
    pub fn cover_rows<L: Copy + Into<&'static str>>(&mut self, configuration: &str, labels: &[L], rests_on: &[&str]) {
        for label in labels.iter().map(|label| (*label).into()) {
            let id = format!("row/{}", slug(label, &['\'']));
            self.add(&id, configuration, Aim::Label(vec![label]), rests_on, None);
        }
    }

    /// Requests a trace with the id `BOUNDS/VARIANT/LABEL` for each labelled branch of the model. The trace cites the
    /// label's section, on the page that `page` returns for it.
    pub fn cover_scenarios<L: Copy + Into<&'static str>>(&mut self, table: &Coverage<L>, page: fn(&str) -> &str) {
        for (configuration, labels) in table {
            for label in labels.iter().map(|label| (*label).into()) {
                let (section, _) = label.split_once(' ').expect("a label starts with its section");
                let id = format!("{}/{}", folder(configuration), slug(label, &['\'', '-']));
                self.add(&id, configuration, Aim::Label(vec![label]), &[&format!("{} {section}", page(section))], None);
            }
        }
    }
}

/// Reads a protocol's `titles.txt`, which has one `ID TITLE` per line. The ids omit the protocol's name.
pub fn titles(file: &str) -> impl Iterator<Item = (&str, &str)> {
    file.lines().filter_map(|line| line.split_once(' '))
}

/// Returns a generated title for a trace that `titles.txt` does not list. That happens if another trace already covers
/// the same goal.
fn default_title(aim: &Aim, configuration: &str) -> String {
    match aim {
        Aim::Violation(property) => format!("Counterexample to {property} in {configuration}"),
        Aim::Label(labels) => format!("Reaches the rule {}", labels.join(" + ")),
    }
}

/// Turns `VARIANT/BOUNDS` into `BOUNDS/VARIANT`, and `VARIANT+MUTANT/BOUNDS` into `BOUNDS/MUTANT`.
fn folder(configuration: &str) -> String {
    let (rules, bounds) = configuration.split_once('/').expect("VARIANT/BOUNDS");
    format!("{bounds}/{}", rules.split_once('+').map_or(rules, |(_, mutant)| mutant))
}

/// Joins a label's words with hyphens, after deleting the `ignored` characters.
fn slug(label: &str, ignored: &[char]) -> String {
    let text = label.to_lowercase().replace(ignored, "");
    let words = text.split(|c: char| !c.is_ascii_alphanumeric() && c != '.').filter(|word| !word.is_empty());
    words.collect::<Vec<_>>().join("-")
}

/// Parses a name that the model made up. An invalid one is a bug.
#[must_use]
pub fn parsed<T: FromStr<Err = String>>(name: &str) -> T {
    name.parse().expect("the model's names are valid")
}
