//! The table that a KIP and a bug share: a row per property, a column per design, and a footnote for each other cause.

use std::fmt::Write;

use fencepost_core::registry::custom::Question;
use fencepost_fixtures::variants::KafkaRelease;
use indexmap::IndexMap;

use super::comparison::{self, holds, violation};
use crate::cause::{Diagnosis, Length};
use crate::check::outcome::{Outcome, Run};
use crate::render::scenario::quoted;
use crate::render::text::{COLUMNS, first_of, hanging};
use crate::route::{Column, inflected, label, not_tried};

/// The width of the column of properties.
const FIRST: usize = 45;

pub(super) struct Grid<'a> {
    /// The name with which `show` opens a cell.
    pub(super) name: &'a str,
    pub(super) designs: Vec<Design<'a>>,
    /// The names of the rows' properties.
    pub(super) properties: Vec<&'a str>,
    /// The user's bounds, conditions and walks, if they change this table.
    pub(super) changes: Option<&'a Question>,
}

/// One column.
pub(super) struct Design<'a> {
    pub(super) column: Column,
    pub(super) heading: String,
    pub(super) outcome: &'a Outcome,
    pub(super) run: &'a Run,
}

/// Each footnote's text, with the arguments of `show` for its first cell.
#[derive(Default)]
pub(super) struct Footnotes(IndexMap<String, String>);

impl Footnotes {
    fn number(&mut self, text: String, arguments: String) -> usize {
        let entry = self.0.entry(text);
        let number = entry.index() + 1;
        entry.or_insert(arguments);
        number
    }

    pub(super) fn text(&self, program: &str) -> String {
        let mut out = String::new();
        for ((cause, arguments), number) in self.0.iter().zip(1..) {
            let _ = writeln!(out, "{}      {program} show {arguments}", hanging(&format!("  [{number}] "), cause));
        }
        out
    }
}

impl<'a> Design<'a> {
    /// Returns `None` unless the configuration has run.
    pub(super) fn of(column: Column, heading: String, configuration: &str, outcome: &'a Outcome) -> Option<Self> {
        let run = outcome.runs.iter().find(|run| run.subject.name() == configuration && run.file.is_none())?;
        Some(Self { column, heading, outcome, run })
    }

    /// The names of the violated properties.
    pub(super) fn violated(&self) -> impl Iterator<Item = &'static str> {
        let violations = self.outcome.verdicts(self.run).iter().filter(|verdict| verdict.is_violation());
        violations.map(|verdict| self.run.property_name(&verdict.property))
    }
}

impl Grid<'_> {
    pub(super) fn runs(&self) -> Vec<&Run> {
        self.designs.iter().map(|design| design.run).collect()
    }

    /// What was checked and what was not, and then the table. `bounds` has the main bounds in words. A violation gets a
    /// footnote unless `is_own` accepts its cause.
    pub(super) fn text(
        &self,
        bounds: &str,
        is_own: &dyn Fn(&Diagnosis) -> bool,
        footnotes: &mut Footnotes,
        verbose: bool,
    ) -> String {
        let first = self.designs[0].run;
        let mut out = format!("\n{}", self.extent(bounds));
        out.extend(self.untried_faults());
        out.extend(verbose.then(|| comparison::title(first)));
        out += &row("", self.designs.iter().map(|design| design.heading.clone()));
        for name in &self.properties {
            let property = first.subject.properties()[first.subject.find_property(name).expect("a row has a property")];
            let cells = self.designs.iter().map(|design| self.cell(design, property.id, is_own, footnotes));
            out += &row(label(name), cells);
            out.extend(verbose.then(|| hanging("      ", &format!("{name}: {}", property.statement))));
        }
        let others = |design: &Design<'_>| match design.run.unviolated {
            Some(_) => design.violated().filter(|name| !self.properties.contains(name)).count().to_string(),
            None => "cut short".to_owned(),
        };
        out.extend(verbose.then(|| row("other violations", self.designs.iter().map(others))));
        out
    }

    /// The conditions and the warnings of the runs, unless the usual table already decides every cell.
    pub(super) fn left_open(&self, verbose: bool) -> Vec<String> {
        let is_decided = |Design { outcome, run, .. }: &Design<'_>| {
            let mut ids = self.properties.iter().map(|name| id_of(run, name));
            ids.all(|id| holds(outcome, run, id) || violation(outcome, run, id).is_some())
        };
        let is_wanted = verbose || self.changes.is_some() || !self.designs.iter().all(is_decided);
        if is_wanted { comparison::left_open(&self.runs()) } else { Vec::new() }
    }

    fn extent(&self, bounds: &str) -> String {
        let extent = match self.designs[0].run.subject.walks() {
            _ if self.designs.iter().any(|design| design.run.unviolated.is_none()) => "only some orders".to_owned(),
            Some(walks) => format!("only {} random orders", walks.number),
            None => "every order".to_owned(),
        };
        let changes = flags(self.changes).replace(" --set", "");
        let with = if changes.is_empty() { "" } else { ", with" };
        hanging("", &format!("Checked {extent} of events for {bounds}{with}{changes}."))
    }

    /// The faults that did not occur, according to the last column that has visited all its states.
    fn untried_faults(&self) -> Option<String> {
        let finished = || self.designs.iter().rev().filter_map(|design| design.run.unviolated.as_ref());
        let observed = finished().find_map(|rest| rest.observed.as_ref()).map(not_tried);
        let absent = observed.or_else(|| Some(finished().next()?.impossible.clone())).filter(|all| !all.is_empty())?;
        let line = |most| format!("Not tried: {}.\n", first_of(&absent, most, "other faults").join(", "));
        Some(if line(3).len() <= COLUMNS { line(3) } else { line(2) })
    }

    /// A property that holds in the latest release also gets a footnote if a finding breaks it there.
    fn cell(
        &self,
        Design { column, outcome, run, .. }: &Design<'_>,
        id: &str,
        is_own: &dyn Fn(&Diagnosis) -> bool,
        footnotes: &mut Footnotes,
    ) -> String {
        let (result, cause) = (comparison::cell(outcome, run, id), run.causes.get(id));
        let footnote = if violation(outcome, run, id).is_none() {
            broken_elsewhere(run, id).filter(|_| *column == Column::Latest)
        } else if cause.is_some_and(is_own) {
            None
        } else {
            let other = cause.and_then(|one| one.words(Length::Long));
            let other = other.map(|line| format!("Another cause. {}.", line.trim_end_matches('.')));
            let cell = format!("{} --violates {} --column {column}", self.name, run.property_name(id));
            Some((other.unwrap_or_else(|| "The cause was not identified.".to_owned()), cell + &flags(self.changes)))
        };
        let number = footnote.map(|(text, arguments)| format!(" [{}]", footnotes.number(text, arguments)));
        result + &number.unwrap_or_default()
    }
}

fn id_of(run: &Run, property: &str) -> &'static str {
    run.subject.properties()[run.subject.find_property(property).expect("a row has a property")].id
}

/// The heading of the latest release's column.
pub(super) fn today() -> String {
    format!("Kafka {}", KafkaRelease::latest())
}

/// The user's changes as the flags of `show`, each after a space.
pub(super) fn flags(changes: Option<&Question>) -> String {
    let bounds = changes.iter().flat_map(|all| &all.bounds);
    let bounds = bounds.map(|(key, value)| format!(" --set {}", quoted(&format!("{key}={value}"))));
    bounds.chain(changes.filter(|all| all.unconditional).map(|_| " --unconditional".to_owned())).collect()
}

/// The footnote to a property that holds in the latest release, and the finding to show.
fn broken_elsewhere(run: &Run, id: &str) -> Option<(String, String)> {
    let findings = run.findings_against(id, KafkaRelease::latest());
    let (first, others) = findings.split_first()?;
    let others = match others.len() {
        0 => String::new(),
        count => inflected(&format!(", and in {count} other(s)"), count > 1),
    };
    let text = format!("Only within these bounds. {} breaks this in our finding {first}{others}.", today());
    Some((text, (*first).to_owned()))
}

fn row(label: &str, cells: impl IntoIterator<Item = String>) -> String {
    let line = cells.into_iter().fold(format!("  {label:0$}", FIRST - 2), |line, cell| format!("{line}{cell:18}"));
    format!("{}\n", line.trim_end())
}
