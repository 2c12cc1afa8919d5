//! The bugs among the arguments of `check`: which configurations they select, and what those must show.

use fencepost_core::registry::custom::Question;
use fencepost_core::registry::names::Name;
use fencepost_core::registry::{Registry, matches};
use strum::VariantArray;

use super::confirmation::{confirmation, on_own_steps, within_own_bounds};
use super::selection::{mention_others, modelled};
use crate::bugs::Known;
use crate::check::outcome::Outcome;
use crate::check::rows::Columns;
use crate::check::verdict::Answer;
use crate::error::CliError;
use crate::render::check::summary::View;
use crate::route::{BugTable, Column, Comparison, NamedBug, Proposal, bugs_named, changed};

/// What the flags ask of a bug's name.
pub(crate) struct Wanted {
    /// The user's rules, bounds, conditions and walks.
    pub(crate) changes: Question,
    /// True if the name must stand for one configuration.
    pub(crate) is_single: bool,
    /// True if only the KIP's own tables are printed, and no report is written.
    pub(crate) is_brief: bool,
    pub(crate) alternatives: bool,
}

/// A bug, and the full names of the configurations of which one should show it. A bug of Kafka's history or a known limit
/// must appear. For a finding, the matrix or the user's expectations decide the check.
#[derive(Debug)]
struct Evidence {
    bug: NamedBug,
    buggy: Vec<String>,
    /// True if those have the user's own bounds, which may be too small.
    is_changed: bool,
}

#[derive(Debug, Default)]
pub(crate) struct NamedBugs {
    evidence: Vec<Evidence>,
    /// The full names of the configurations to compare, in the order of the tables. They have the user's changes.
    pub(crate) compared: Vec<String>,
    kips: Vec<Comparison>,
    /// The bugs that no KIP's table shows.
    tables: Vec<BugTable>,
    /// The names that stand only for the design with their bug.
    pub(crate) single: Vec<String>,
    /// The other arguments.
    others: Vec<String>,
    is_brief: bool,
}

impl NamedBugs {
    /// Takes the bugs' names out of the arguments. With a changed rule, a name is only the design with the bug.
    pub(crate) fn expand(arguments: &mut Vec<String>, wanted: &Wanted, registry: &Registry) -> Result<Self, CliError> {
        let mut named = Self { is_brief: wanted.is_brief, ..Self::default() };
        for argument in std::mem::take(arguments) {
            let name = argument.split(':').next().unwrap_or_default();
            let finding = registry.finding(name).map(|finding| vec![Known::Finding(finding)]);
            let is_finding = finding.is_some();
            let mut bugs = modelled(name, finding.unwrap_or_else(|| bugs_named(name, registry)), registry)?;
            if bugs.is_empty() {
                let proposed = Proposal::named(&argument).map(|(_, design)| design.configuration.clone());
                named.others.push(proposed.unwrap_or(argument));
                continue;
            }
            let mut changes = Question::parse(&argument)?;
            changes.bounds.extend_from_slice(&wanted.changes.bounds);
            changes.walks = wanted.changes.walks.or(changes.walks);
            changes.unconditional |= wanted.changes.unconditional;
            let has_rules = !changes.rules.is_empty() || !wanted.changes.rules.is_empty();
            if bugs[0].past().is_none() {
                if name != argument {
                    mention_others(name, bugs.drain(1..).map(|bug| bug.known), "check");
                }
                for bug in bugs {
                    if matches!(bug.known, Known::Limit(..)) && !has_rules && !wanted.is_single {
                        let table = BugTable::of(bug, name, &changes, registry)?;
                        named.compare(&table.before);
                        named.add_table(table);
                        continue;
                    }
                    match bug.known {
                        _ if is_finding => named.others.push(argument.clone()),
                        _ if name != argument => named.single.push(argument.clone()),
                        Known::Limit(..) => named.others.push(bug.shortest.configuration.clone()),
                        _ => named.others.push(bug.name()),
                    }
                    // The check itself reports a bound that does not fit.
                    if let Some(table) = BugTable::of(bug, name, &changes, registry).ok().filter(|_| !has_rules) {
                        named.add_table(table);
                    }
                }
                continue;
            }
            if wanted.is_single || has_rules {
                mention_others(name, bugs.drain(1..).map(|bug| bug.known), "check");
                named.single.push(argument);
                continue;
            }
            // The designs that a KIP rejected also belong to its ticket and its pull request.
            let of_bugs = bugs.iter().filter_map(NamedBug::past).flat_map(|bug| &bug.names);
            let mut kips = [name].into_iter().chain(of_bugs.map(String::as_str).filter(|_| wanted.alternatives));
            let kip = kips.find_map(|kip| Comparison::of(kip, &changes, wanted.alternatives, registry).transpose());
            let kip = kip.transpose()?;
            if let Some(kip) = &kip {
                named.add_kip(kip);
            }
            bugs.into_iter().try_for_each(|bug| named.add(bug, (name, &changes), kip.as_ref(), registry))?;
        }
        arguments.clone_from(&named.others);
        Ok(named)
    }

    fn add_kip(&mut self, kip: &Comparison) {
        if self.kips.iter().all(|known| known.kip != kip.kip || known.promises[0].columns != kip.promises[0].columns) {
            let is_brief = self.is_brief;
            for name in kip.configurations().filter(|name| !is_brief || kip.shows(name, None)) {
                self.compare(name);
            }
            self.kips.push(kip.clone());
        }
    }

    fn add_table(&mut self, table: BugTable) {
        if self.tables.iter().all(|known| known.bug.name() != table.bug.name() || known.before != table.before) {
            let (bug, buggy) = (table.bug.clone(), vec![table.before.clone()]);
            self.evidence.push(Evidence { bug, buggy, is_changed: table.changes.is_some() });
            self.tables.push(table);
        }
    }

    /// Adds a bug of Kafka's history, which runs with and without its fix.
    fn add(
        &mut self,
        bug: NamedBug,
        (name, changes): (&str, &Question),
        kip: Option<&Comparison>,
        registry: &Registry,
    ) -> Result<(), CliError> {
        let Some(kip) = kip else {
            let table = BugTable::of(bug, name, changes, registry)?;
            if self.compare(&table.before) && !self.is_of_kip(&table.before) {
                table.with.iter().for_each(|with| _ = self.compare(with));
            }
            self.add_table(table);
            return Ok(());
        };
        // Within the user's bounds, the KIP's tables themselves must show the bug.
        let protocol = Name::of(&bug.shortest.configuration).protocol;
        let tables: Vec<_> = kip.promises.iter().filter(|one| Name::of(&one.columns[0]).protocol == protocol).collect();
        if tables.iter().any(|table| table.changes.is_some()) {
            let buggy = tables.iter().map(|table| table.columns[0].clone()).collect();
            self.evidence.push(Evidence { bug, buggy, is_changed: true });
            return Ok(());
        }
        let changes = if tables.is_empty() { changes } else { &Question::default() };
        let (buggy, changes) = changed(&bug.shortest.configuration, name, changes, registry)?;
        if self.compare(&buggy) && !self.is_of_kip(&buggy) {
            bug.with_fix(&buggy, registry)?.iter().for_each(|with| _ = self.compare(with));
        }
        self.evidence.push(Evidence { bug, buggy: vec![buggy], is_changed: changes.is_some() });
        Ok(())
    }

    fn is_of_kip(&self, configuration: &str) -> bool {
        self.kips.iter().flat_map(Comparison::configurations).any(|name| name == configuration)
    }

    /// False if nothing will print the cause of this property's violation.
    pub(crate) fn shows_cause(&self, configuration: &str, property: &str) -> bool {
        let is_named_itself = !self.others.is_empty() || !self.is_of_kip(configuration);
        !self.is_brief || is_named_itself || self.kips.iter().any(|kip| kip.shows(configuration, Some(property)))
    }

    /// The columns of the KIPs' tables within the user's own bounds.
    pub(crate) fn columns(&self, registry: &Registry) -> Result<Columns, CliError> {
        let mut all = Columns::new();
        for promise in self.kips.iter().flat_map(|kip| &kip.promises).filter(|promise| promise.changes.is_some()) {
            for (name, column) in promise.columns.iter().zip(Column::VARIANTS) {
                let (subject, rows) = (registry.resolve(name)?, all.entry(name.clone()).or_default());
                for property in &promise.wording.properties {
                    rows.shown |= 1 << subject.find_property(property)?;
                }
                rows.has_others |= self.evidence.iter().any(|evidence| evidence.buggy.contains(name));
                rows.is_latest |= *column == Column::Latest;
            }
        }
        // A rejected design has a row of its own.
        all.retain(|name, _| self.kips.iter().flat_map(|kip| &kip.rejected).all(|one| one.configuration != *name));
        Ok(all)
    }

    /// True if nothing but the rows of those columns is printed.
    pub(crate) fn prints_only_rows(&self) -> bool {
        self.is_brief && self.others.is_empty() && self.single.is_empty()
    }

    /// Returns false if the configuration is already compared.
    fn compare(&mut self, name: &str) -> bool {
        let is_new = self.compared.iter().all(|known| known != name);
        self.compared.extend(is_new.then(|| name.to_owned()));
        is_new
    }

    /// True if an argument names a bug of Kafka's history.
    pub(crate) fn has_past_bug(&self) -> bool {
        self.evidence.iter().any(|evidence| evidence.bug.past().is_some())
    }

    /// Requires that each bug appears, and that its fix removes its steps. The other violations of a compared design are
    /// reported, and fail the check only if the matrix has other results.
    pub(crate) fn judge(&self, outcome: &mut Outcome, registry: &Registry) -> View {
        let own: Vec<_> = self
            .others
            .iter()
            .filter(|_| !self.kips.is_empty())
            .map(|other| registry.resolve(other).map_or_else(|_| other.clone(), |subject| subject.name().to_owned()))
            .collect();
        let of_kips = self.kips.iter().flat_map(Comparison::configurations);
        let covered = of_kips.filter(|name| !own.iter().any(|other| matches(other, name))).cloned().collect();
        let mut view = View { order: self.compared.clone(), kips: self.kips.clone(), covered, ..View::default() };
        view.bugs.clone_from(&self.tables);
        // A question of the user's own comes later, and keeps its expectations.
        let place = |outcome: &Outcome, name: &String| outcome.runs.iter().position(|run| run.subject.name() == name);
        for name in &self.compared {
            let Some(run) = place(outcome, name).map(|at| &mut outcome.runs[at]) else { continue };
            run.missing_evidence = None;
            let verdicts = outcome.report.verdicts[run.verdicts.clone()].iter_mut();
            for verdict in verdicts.filter(|one| run.own && matches!(one.found, Answer::FailsIn(_))) {
                (verdict.expected, verdict.as_expected) = (verdict.found, true);
                verdict.steps.clear();
            }
        }
        for Evidence { bug, buggy, is_changed } in &self.evidence {
            let places: Vec<_> = buggy.iter().filter_map(|name| place(outcome, name)).collect();
            let runs = || places.iter().map(|at| &outcome.runs[*at]).filter(|run| run.unviolated.is_some());
            let show = if *is_changed { within_own_bounds } else { on_own_steps };
            let mut results: Vec<_> = runs().map(|run| show(bug, run, outcome.verdicts(run), registry)).collect();
            results.sort_by_key(Result::is_err);
            match results.first() {
                Some(Ok(case)) => view.confirmed.push((bug.name(), confirmation(bug, case))),
                _ if bug.finding().is_some() => {}
                Some(Err(problem)) if results.len() == places.len() && *is_changed => {
                    // Of a KIP's tables, the one with the bug's usual bounds was meant to show it.
                    let bounds = |name: &str| Name::of(name.split(':').next().unwrap_or(name)).bounds.to_owned();
                    let is_other =
                        |at: &&usize| bounds(outcome.runs[**at].subject.name()) != bounds(&bug.shortest.configuration);
                    let at = places.iter().min_by_key(|at| (!outcome.runs[**at].own, is_other(at)));
                    let at = at.expect("each result has a run");
                    let advice = &mut outcome.runs[*at].missing_evidence;
                    let sentence = format!("{problem} {}, so they do not test its fix.", bug.name());
                    *advice = Some(advice.take().map_or(sentence.clone(), |first| format!("{first} {sentence}")));
                }
                Some(Err(problem)) if !is_changed => {
                    let summary = &mut outcome.report.verdicts[outcome.runs[places[0]].verdicts.start];
                    summary.differences.push(format!("{} {problem}", bug.name()));
                    summary.as_expected = false;
                }
                _ => {}
            }
        }
        view.covered.extend(self.covered_by_tables(outcome, registry));
        view
    }

    /// The columns of the bugs' tables that need no answer of their own. A finding's configuration keeps its answer if it
    /// has an unexpected result, because that has the counterexample.
    fn covered_by_tables(&self, outcome: &Outcome, registry: &Registry) -> Vec<String> {
        let is_asked = |name: &str| {
            let is_configuration = |other: &&String| registry.finding(other).is_none();
            self.others.iter().filter(is_configuration).any(|other| matches(other, name))
        };
        let is_covered = |table: &BugTable, name: &str| match table.bug.finding() {
            None => !is_asked(name),
            Some(_) => outcome.runs.iter().filter(|run| run.subject.name() == name).all(|run| {
                name == table.before && run.missing_evidence.is_none() && outcome.unexpected(run).next().is_none()
            }),
        };
        let columns = self.tables.iter().flat_map(|table| table.columns().map(move |(_, name)| (table, name)));
        columns.filter(|(table, name)| is_covered(table, name)).map(|(_, name)| name.clone()).collect()
    }
}
