//! A KIP or a bug on one screen: what its fix achieves, its properties in each design, and what the check covered.

use std::fmt::Write;

use fencepost_bugs::{Cost, KafkaRelease, Status};
use fencepost_engine::program;
use indexmap::{IndexMap, IndexSet};

use super::comparison;
use super::grid::{self, Totals, cell, holds, violated};
use super::rejected;
use crate::cause::{Diagnosis, Length};
use crate::check::outcome::{CheckResult, Run};
use crate::check::progress::short;
use crate::render::bug::{run_or_read, withdrawal};
use crate::render::scenario::{flags, quoted};
use crate::render::text::{covered, first_of, hanging, paragraph};
use crate::route::{Column, Comparison, NamedBug, Table, inflected, not_tried, releases_and_fix, total, tried};

/// A longer name of a cause does not fit a cell, and is replaced by the number of its note.
const LONGEST_CAUSE: usize = 12;

/// A comparison with the runs of its columns.
pub(super) struct Compared<'a> {
    outcome: &'a CheckResult,
    comparison: &'a Comparison,
    tables: Vec<Filled<'a>>,
}

struct Filled<'a> {
    table: &'a Table,
    /// The first is that of [`Column::Before`].
    runs: Vec<(Column, &'a Run)>,
    /// The ids of the rows' properties.
    rows: IndexSet<&'static str>,
}

impl<'a> Filled<'a> {
    /// The rows are a KIP's promises, or the properties that the bug violates and those that only its fix does. The
    /// user's change adds those that it fixes or breaks.
    fn new(table: &'a Table, bug: &NamedBug, outcome: &'a CheckResult) -> Option<Self> {
        let runs = table.columns.iter().filter_map(|(column, config)| Some((*column, outcome.column(config)?)));
        let mut filled = Self { table, runs: runs.collect(), rows: IndexSet::new() };
        let (before, with, change) =
            (filled.run(Column::Before)?, filled.run(Column::With), filled.run(Column::Change));
        let names = table.wording.map_or(std::slice::from_ref(&bug.shortest.property), |wording| &wording.properties);
        let id =
            |name: &String| before.instance.properties()[before.instance.find_property(name).expect("a property")].id;
        filled.rows.extend(names.iter().map(id));
        if table.wording.is_none() {
            filled.rows.extend(before.causes.iter().filter(|(_, cause)| bug.is_cause(cause)).map(|(id, _)| id));
            let is_new = |id: &&str| before.unviolated.is_some() && before.violation(id).is_none();
            filled.rows.extend(violated(with.as_slice()).into_iter().filter(is_new));
        }
        if let Some((with, change)) = with.zip(change) {
            let differs = |id: &&str| change.effects.adds(id) || change.violation(id).is_none();
            filled.rows.extend(violated(&[with, change]).into_iter().filter(differs));
        }
        Some(filled)
    }

    fn run(&self, wanted: Column) -> Option<&'a Run> {
        self.runs.iter().find(|(column, _)| *column == wanted).map(|(_, run)| *run)
    }

    fn all(&self) -> Vec<&'a Run> {
        self.runs.iter().map(|(_, run)| *run).collect()
    }

    /// What the searches have tried, and the main faults that the last whole one did not have.
    fn coverage(&self) -> (String, Vec<&'static str>) {
        let (runs, config) = (self.all(), self.table.before());
        let extent = match runs[0].instance.walks() {
            _ if runs.iter().any(|run| run.unviolated.is_none()) => "only some orders".to_owned(),
            Some(walks) => format!("only {} random orders", walks.number),
            None => "every order".to_owned(),
        };
        let counted = |part: &str| match part.split_once('}') {
            // The user can lower another budget that elections need.
            Some((key, words)) => {
                let at_most = if key == "epochs" && self.table.changes.is_some() { "at most " } else { "" };
                format!("{at_most}{}{}", total(config, key), inflected(words, total(config, key) != 1))
            }
            None => part.to_owned(),
        };
        let sizes =
            || first_of(&runs[0].instance.observed().map_or_default(|seen| tried(config, &seen)), 6, "other faults");
        let bounds =
            self.table.wording.map_or_else(|| sizes().join(", "), |one| one.bounds.split('{').map(counted).collect());
        let changes = flags(self.table.changes.as_ref()).replace(" --set", "");
        let (with, states) =
            (if changes.is_empty() { "" } else { ", with" }, runs.iter().map(|run| run.summary().unique).sum());
        let absent = runs.iter().rev().find_map(|run| run.unviolated.as_ref()?.observed.as_ref()).map(not_tried);
        (
            format!("{extent} of events for {bounds}{with}{changes} ({} states)", short(states)),
            absent.unwrap_or_default(),
        )
    }
}

impl<'a> Compared<'a> {
    pub(super) fn new(comparison: &'a Comparison, outcome: &'a CheckResult) -> Self {
        let tables = comparison.tables.iter().filter_map(|table| Filled::new(table, &comparison.bugs[0].0, outcome));
        Self { outcome, comparison, tables: tables.collect() }
    }

    fn bugs(&self) -> impl Iterator<Item = &NamedBug> {
        self.comparison.bugs.iter().map(|(bug, _)| bug)
    }

    fn confirmation(&self, bug: &NamedBug) -> Option<&String> {
        self.outcome.confirmed.iter().find(|(name, _)| *name == bug.name()).map(|(_, sentence)| sentence)
    }

    /// What the fix does to the rows, and then what the user's change does to the fixed design.
    pub(super) fn totals(&self) -> Option<String> {
        let of_change = self.totals_between(Column::With, Column::Change);
        let of_change = of_change.map_or_default(|text| format!("; with the change, {text}"));
        Some(self.totals_between(Column::Before, Column::With)? + &of_change)
    }

    fn totals_between(&self, earlier: Column, later: Column) -> Option<String> {
        let pairs = self.tables.iter().filter_map(|table| Some((table, table.run(earlier)?, table.run(later)?)));
        let mut totals = None::<Totals>;
        for (table, before, after) in pairs {
            table.rows.iter().for_each(|id| totals.get_or_insert_default().add(before, after, id));
        }
        totals.map(|totals| totals.text())
    }

    pub(super) fn text(&self, verbose: bool, alternatives: bool) -> String {
        let (table, notes) = self.table();
        let word = if self.comparison.kip.is_some() { format!("{}  ", self.word()) } else { String::new() };
        let mut out = format!("{}\n{table}\n", hanging(&word, &self.headline()));
        out.extend(self.bugs().map(|bug| self.explanation(bug)));
        out.extend(notes);
        out.extend(self.tables.iter().filter_map(|table| self.other_failures(table)).collect::<IndexSet<_>>());
        let (mut tried, mut absent, mut open) = (Vec::new(), IndexSet::new(), IndexSet::new());
        for filled in &self.tables {
            let (own, faults) = filled.coverage();
            tried.push(own);
            absent.extend(faults);
            let is_decided = |run: &&Run| filled.rows.iter().all(|id| holds(run, id) || run.violation(id).is_some());
            if verbose || filled.table.changes.is_some() || !filled.all().iter().all(is_decided) {
                open.extend(comparison::left_open(&filled.all()));
            }
            open.extend(verbose.then(|| self.differences(filled)));
        }
        // One table can have a fault that another lacks.
        let seen =
            self.tables.iter().flat_map(Filled::all).filter_map(|run| run.unviolated.as_ref()?.observed.as_ref());
        for seen in seen {
            absent.retain(|words| !seen.faults.iter().any(|fault| fault.words == *words && seen.has(fault)));
        }
        let absent = first_of(&Vec::from_iter(absent), 3, "other faults").join(", ");
        let _ = write!(out, "\n{}{}", covered(&[tried.join("; "), absent]), self.broken_elsewhere());
        out.extend(open);
        let repeats = |table: &Filled<'_>| {
            let name = |column| table.run(column).map(|run| run.instance.name());
            name(Column::Change).is_some() && name(Column::Change) == name(Column::With)
        };
        if self.tables.iter().any(repeats) {
            let with = self.heading(Column::With);
            out += &paragraph(&format!("Warning: the column \"{with}\" already has your rule, so it changes nothing."));
        }
        if alternatives && self.comparison.kip.is_some() {
            out += &rejected::text(self.comparison, self.outcome);
            let tables = self.comparison.alternatives.iter().filter(|_| verbose);
            let tables =
                tables.filter_map(|all| all.iter().map(|one| self.outcome.column(one)).collect::<Option<Vec<_>>>());
            out.extend(tables.map(|runs| comparison::table(&runs)));
        }
        out + "\n"
    }

    /// The word for the exit code, unless only something else that the user has named is to blame for that.
    fn word(&self) -> &'static str {
        let is_confirmed = self.bugs().all(|bug| self.confirmation(bug).is_some());
        let passes = is_confirmed && self.tables.iter().flat_map(Filled::all).all(Run::passes);
        match self.outcome.conclusion().exit_code() {
            0 => "PASS",
            1 if passes && self.outcome.runs().iter().any(|run| run.job.is_asked && !run.passes()) => "PASS",
            1 => "FAIL",
            _ => "ERROR",
        }
    }

    /// What the table shows besides the KIP's own bug, in sentences that each start with a space.
    fn remainder(&self) -> String {
        let mut others = IndexSet::new();
        for table in &self.tables {
            let Some(run) = table.run(Column::With) else { continue };
            let causes = table.rows.iter().filter_map(|id| run.causes.get(id));
            others.extend(causes.filter(|cause| !self.bugs().any(|bug| bug.is_cause(cause))).map(Diagnosis::name));
        }
        let mut text = match others.len() {
            0 => String::new(),
            1 => " One other bug remains.".to_owned(),
            number => format!(" {number} other bugs remain."),
        };
        text.extend(
            self.totals_between(Column::With, Column::Change).map(|totals| format!(" With the change: {totals}.")),
        );
        text
    }

    fn headline(&self) -> String {
        let label = |bug: &NamedBug| bug.past().map_or_else(|| bug.name(), fencepost_bugs::Bug::label);
        let (name, first) = (&self.comparison.name, &self.comparison.bugs[0].0);
        let Some(kip) = self.comparison.kip else { return format!("{}: {}", label(first), first.known.title) };
        let doubt =
            if self.bugs().all(|bug| self.confirmation(bug).is_some()) { "" } else { "This run did not confirm that " };
        let bugs: Vec<_> =
            self.bugs().map(|bug| label(bug).trim_start_matches(&format!("{name}, ")).to_owned()).collect();
        format!("{doubt}{name} {} ({}).{}", kip.achieves, bugs.join("; "), self.remainder())
    }

    /// The name of the first column that has this run, after that of the KIP or the bug.
    pub(super) fn column_of(&self, run: &Run) -> Option<String> {
        let mut runs = self.tables.iter().flat_map(|table| &table.runs);
        let (column, _) = runs.find(|(_, own)| std::ptr::eq(*own, run))?;
        let heading = self.heading(*column);
        let name = &self.comparison.name;
        Some(if heading.contains(name.as_str()) { heading } else { format!("{name}, {heading}") })
    }

    fn heading(&self, column: Column) -> String {
        let (name, bug) = (&self.comparison.name, &self.comparison.bugs[0].0);
        let is_fixed_in_kafka = bug.past().is_some_and(|bug| !bug.fixed_in.is_empty());
        let is_latest =
            |table: &Table| table.column(Column::Latest).is_some_and(|one| std::ptr::eq(one, table.before()));
        match (column, self.comparison.kip) {
            (Column::Before, Some(_)) => format!("before {name}"),
            (Column::With, Some(_)) => format!("with {name}"),
            (Column::Before, _) if is_fixed_in_kafka => "before".to_owned(),
            (Column::With, _) => if is_fixed_in_kafka { "with its fix" } else { "with our fix" }.to_owned(),
            (Column::Change, _) => "with the change".to_owned(),
            (Column::Before, _) if !is_latest(&self.comparison.tables[0]) => "without a fix".to_owned(),
            (Column::Before | Column::Latest, _) => format!("Kafka {}", KafkaRelease::latest()),
        }
    }

    /// The table, and a note on each other cause in it.
    fn table(&self) -> (String, Vec<String>) {
        let mut columns = vec![Column::Before, Column::With, Column::Change, Column::Latest];
        columns.retain(|column| self.tables.iter().any(|table| table.run(*column).is_some()));
        let mut rows =
            vec![[String::new()].into_iter().chain(columns.iter().map(|column| self.heading(*column))).collect()];
        let mut notes = IndexMap::<String, (String, String)>::new();
        for (filled, id) in self.tables.iter().flat_map(|filled| filled.rows.iter().map(move |id| (filled, *id))) {
            let name = filled.runs[0].1.property_name(id);
            let cell = |column: &Column| {
                let Some(run) = filled.run(*column) else { return String::new() };
                let is_users = *column == Column::Change && run.effects.adds(id);
                let is_other = |cause: &&_| !is_users && !self.bugs().any(|bug| bug.is_cause(cause));
                // A shorter violation with another cause can hide the bug that the run has confirmed.
                let has_bug = *column == Column::Before
                    && self.bugs().any(|bug| bug.shortest.property == id && self.confirmation(bug).is_some())
                    && filled.table.wording.is_none();
                let other = run.causes.get(id).filter(|cause| !has_bug && is_other(cause));
                let Some((label, words)) = other.and_then(|one| one.label().zip(one.words(Length::Long))) else {
                    return cell(run, id);
                };
                let show = match column {
                    Column::Change => format!("{} --violates {name}", quoted(run.instance.name())),
                    _ => format!(
                        "{} --violates {name} --column {column}{}",
                        self.comparison.name,
                        flags(filled.table.changes.as_ref())
                    ),
                };
                let mark = if label.len() > LONGEST_CAUSE { format!("[{}]", notes.len() + 1) } else { label };
                format!("FAIL, other bug: {}", notes.entry(words).or_insert((mark, show)).0)
            };
            rows.push([name.to_owned()].into_iter().chain(columns.iter().map(cell)).collect());
        }
        let note = |(words, (mark, show)): (&String, &(String, String))| {
            let words = match words.find(&format!("{mark}: ")) {
                Some(start) => words[start..].to_owned(),
                None if mark.starts_with('[') => format!("{mark} {words}"),
                None => format!("Another cause: {words}"),
            };
            format!("{}  {} show {show}\n", hanging("", &format!("{}.", words.trim_end_matches('.'))), program())
        };
        (grid::table(&rows), notes.iter().map(note).collect())
    }

    /// What goes wrong, the evidence for it, and the command that shows it.
    fn explanation(&self, bug: &NamedBug) -> String {
        let known = bug.known;
        let evidence = match known.status {
            Status::Past => run_or_read(known),
            Status::Limit => format!("It is a known limit, which the {} model shows.", known.protocol),
            Status::Finding => {
                let fixed = match &known.changes[..] {
                    _ if !known.fixed_in.is_empty() => format!("Kafka has fixed it in {}.", known.fixed_releases()),
                    [] => "Kafka has not fixed it.".to_owned(),
                    _ => format!("No Kafka release that we know has fixed it. {}", known.at_apache()),
                };
                let (releases, _) = releases_and_fix(known);
                let shown = if releases.is_empty() {
                    "Only the model shows it.".to_owned()
                } else {
                    format!("We reproduced it on {releases}.")
                };
                format!("{fixed} {shown}")
            }
        };
        let lead = if self.comparison.bugs.len() > 1 { bug.name() } else { "The bug".to_owned() };
        let mut sentences: Vec<_> =
            known.mistake.map(|text| format!("{lead}: {text}")).into_iter().chain([evidence]).collect();
        if self.comparison.kip.is_none() {
            sentences.push(
                self.confirmation(bug)
                    .cloned()
                    .unwrap_or_else(|| "This run did not confirm the bug and its fix.".to_owned()),
            );
            sentences.push(match (&bug.fix, bug.safe_fix()) {
                (None, _) => "No rule of its model fixes it.".to_owned(),
                (_, None) => "No safe fix is known.".to_owned(),
                (_, Some(fix)) => format!("Its fix is the same design {fix}."),
            });
            let costs = known.fixed_rules().flat_map(|(key, value)| Cost::of(key, value));
            sentences.extend(costs.map(|cost| format!("The rule {cost}.")));
            sentences.extend(bug.finding().and_then(withdrawal));
        }
        // With several bugs, the command must show this one.
        let mut tables = self.tables.iter().filter(|one| one.table.changes.is_some());
        let row = tables.find_map(|one| {
            let before = one.runs[0].1;
            let is_own = |id: &&str| {
                self.comparison.bugs.len() == 1 || before.causes.get(id).is_some_and(|cause| bug.is_cause(cause))
            };
            Some((one, violated(&[before]).into_iter().filter(is_own).min_by_key(|id| !one.rows.contains(id))?))
        });
        let arguments = match row {
            Some((one, id)) => format!(
                "{} --violates {}{}",
                self.comparison.name,
                one.runs[0].1.property_name(id),
                flags(one.table.changes.as_ref())
            ),
            None if self.comparison.bugs.len() == 1 => self.comparison.name.clone(),
            None => bug.name(),
        };
        format!("{}  {} show {arguments}\n", hanging("", &sentences.join(" ")), program())
    }

    /// In the user's bounds, the design before the fix can break none of the rows, but other properties.
    fn other_failures(&self, filled: &Filled<'_>) -> Option<String> {
        let (before, changes) = (filled.runs[0].1, filled.table.changes.as_ref()?);
        let failed = violated(&[before]);
        if failed.iter().any(|id| filled.rows.contains(id)) {
            return None;
        }
        let names: Vec<_> = failed.iter().map(|id| before.property_name(id)).collect();
        let (name, first) = (&self.comparison.name, names.first()?);
        let sentence = format!("Without the fix, only other properties fail: {}.", names.join(", "));
        Some(format!(
            "{}  {} show {name} --violates {first}{}\n",
            hanging("", &sentence),
            program(),
            flags(Some(changes))
        ))
    }

    /// A row that holds in the latest release only within these bounds.
    fn broken_elsewhere(&self) -> String {
        let latest = self.tables.iter().filter_map(|table| Some((table, table.run(Column::Latest)?)));
        let rows = latest.flat_map(|(table, run)| table.rows.iter().map(move |id| (run, id)));
        let lines = rows.filter_map(|(run, id)| {
            let finding = *run.findings_against(id, KafkaRelease::latest()).first()?;
            Some((finding, run.property_name(id)))
        });
        let line = |(finding, name)| {
            let release = KafkaRelease::latest();
            format!(
                "{:13}In other bounds, Kafka {release} still breaks {name}:\n{:15}{} show {finding}\n",
                "",
                "",
                program()
            )
        };
        lines.collect::<IndexMap<_, _>>().into_iter().map(line).collect()
    }

    /// The bounds, and how each column differs from the one before.
    fn differences(&self, filled: &Filled<'_>) -> String {
        let of_pair = |pair: &[(Column, &Run)]| {
            let keys = comparison::differences(&[pair[0].1, pair[1].1]).into_iter();
            let keys = keys
                .map(|((_, name), values)| format!("{name}={}", values[1]))
                .reduce(|all, one| format!("{all}, {one}"));
            paragraph(&format!(
                "The column \"{}\" has {}.",
                self.heading(pair[1].0),
                keys.as_deref().unwrap_or("the same rules")
            ))
        };
        comparison::title(filled.runs[0].1) + &filled.runs.windows(2).map(of_pair).collect::<String>()
    }
}
