//! The bugs among the arguments of `check`: which configurations they select, and what those must show.

use strum::VariantArray;

use super::CliError;
use super::selection::{mention_others, modelled};
use crate::bugs::Known;
use crate::cause::{Case, Lab};
use crate::check::outcome::{Outcome, Run};
use crate::check::rows::Columns;
use crate::check::verdict::{Answer, Verdict};
use crate::registry::custom::Question;
use crate::registry::names::Name;
use crate::registry::{Registry, matches};
use crate::render::check::summary::View;
use crate::route::{Column, Comparison, Example, Rejected, bugs_named, changed};

/// What the flags ask of a bug's name.
pub(super) struct Wanted {
    /// The user's rules, bounds, conditions and walks.
    pub(super) changes: Question,
    /// True if the name must stand for one configuration.
    pub(super) is_single: bool,
    /// True if only the KIP's own tables are printed, and no report is written.
    pub(super) is_brief: bool,
    pub(super) alternatives: bool,
}

/// A bug of Kafka's history, and the full names of the configurations of which one must show it.
#[derive(Debug)]
struct Evidence {
    example: Example,
    buggy: Vec<String>,
    /// True if those have the user's own bounds, which may be too small.
    is_changed: bool,
}

#[derive(Debug, Default)]
pub(super) struct NamedBugs {
    evidence: Vec<Evidence>,
    /// The full names of the configurations to compare, in the order of the tables. They have the user's changes.
    pub(super) compared: Vec<String>,
    kips: Vec<Comparison>,
    /// The names that stand only for the design with their bug.
    pub(super) single: Vec<String>,
    /// The other arguments.
    others: Vec<String>,
    is_brief: bool,
}

impl NamedBugs {
    /// Takes the bugs' names out of the arguments. With a changed rule, a name is only the design with the bug.
    pub(super) fn expand(arguments: &mut Vec<String>, wanted: &Wanted, registry: &Registry) -> Result<Self, CliError> {
        let mut named = Self { is_brief: wanted.is_brief, ..Self::default() };
        for argument in std::mem::take(arguments) {
            let name = argument.split(':').next().unwrap_or_default();
            let mut bugs = modelled(name, bugs_named(name, registry), registry)?;
            if bugs.is_empty() || registry.finding(name).is_some() {
                let rejected = Rejected::named(&argument).map(|design| design.configuration);
                named.others.push(rejected.unwrap_or(argument));
                continue;
            }
            let mut changes = Question::parse(&argument)?;
            changes.bounds.extend_from_slice(&wanted.changes.bounds);
            changes.walks = wanted.changes.walks.or(changes.walks);
            changes.unconditional |= wanted.changes.unconditional;
            let has_rules = !changes.rules.is_empty() || !wanted.changes.rules.is_empty();
            let is_historic = matches!(bugs[0], Known::Fixed(_));
            if is_historic && (wanted.is_single || has_rules) || !is_historic && name != argument {
                mention_others(name, &bugs.split_off(1), "check");
                named.single.push(argument);
                continue;
            }
            // The designs that a KIP rejected also belong to its ticket and its pull request.
            let of_bugs =
                bugs.iter().filter_map(|bug| if let Known::Fixed(bug) = bug { Some(&bug.names) } else { None });
            let mut kips =
                [name].into_iter().chain(of_bugs.flatten().map(String::as_str).filter(|_| wanted.alternatives));
            let kip = kips.find_map(|kip| Comparison::of(kip, &changes, wanted.alternatives, registry).transpose());
            let kip = kip.transpose()?;
            if let Some(kip) = &kip {
                named.add_tables(kip);
            }
            bugs.into_iter().try_for_each(|bug| named.add(bug, (name, &changes), kip.as_ref(), registry))?;
        }
        arguments.clone_from(&named.others);
        Ok(named)
    }

    fn add_tables(&mut self, kip: &Comparison) {
        if self.kips.iter().all(|known| known.kip != kip.kip || known.promises[0].columns != kip.promises[0].columns) {
            let is_brief = self.is_brief;
            for name in kip.configurations().filter(|name| !is_brief || kip.shows(name, None)) {
                self.compare(name);
            }
            self.kips.push(kip.clone());
        }
    }

    fn add(
        &mut self,
        bug: Known,
        (name, changes): (&str, &Question),
        kip: Option<&Comparison>,
        registry: &Registry,
    ) -> Result<(), CliError> {
        if let Known::Limit(limit, protocol) = bug {
            self.others.extend(limit.steps(protocol).map(|steps| steps.configuration));
            return Ok(());
        }
        let Some(example) = (if let Known::Fixed(bug) = bug { Example::of(bug) } else { None }) else {
            self.others.push(bug.name());
            return Ok(());
        };
        // Within the user's bounds, the KIP's tables themselves must show the bug.
        let tables = kip.iter().flat_map(|kip| &kip.promises);
        let tables: Vec<_> = tables.filter(|one| Name::of(&one.columns[0]).protocol == example.bug.protocol).collect();
        if tables.iter().any(|table| table.changes.is_some()) {
            let buggy = tables.iter().map(|table| table.columns[0].clone()).collect();
            self.evidence.push(Evidence { example, buggy, is_changed: true });
            return Ok(());
        }
        let changes = if tables.is_empty() { changes } else { &Question::default() };
        let (buggy, changes) = changed(&example.configuration, name, changes, registry)?;
        if self.compare(&buggy) && !self.is_of_kip(&buggy) {
            self.compare(&example.with_fix(&buggy, registry)?);
        }
        self.evidence.push(Evidence { example, buggy: vec![buggy], is_changed: changes.is_some() });
        Ok(())
    }

    fn is_of_kip(&self, configuration: &str) -> bool {
        self.kips.iter().flat_map(Comparison::configurations).any(|name| name == configuration)
    }

    /// False if nothing will print the cause of this property's violation.
    pub(super) fn shows_cause(&self, configuration: &str, property: &str) -> bool {
        let is_named_itself = !self.others.is_empty() || !self.is_of_kip(configuration);
        !self.is_brief || is_named_itself || self.kips.iter().any(|kip| kip.shows(configuration, Some(property)))
    }

    /// The columns of the KIPs' tables within the user's own bounds.
    pub(super) fn columns(&self, registry: &Registry) -> Result<Columns, CliError> {
        let mut all = Columns::new();
        for promise in self.kips.iter().flat_map(|kip| &kip.promises).filter(|promise| promise.changes.is_some()) {
            for (name, column) in promise.columns.iter().zip(Column::VARIANTS) {
                let (subject, rows) = (registry.resolve(name)?, all.entry(name.clone()).or_default());
                for property in promise.wording.properties.keys() {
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
    pub(super) fn prints_only_rows(&self) -> bool {
        self.is_brief && self.others.is_empty() && self.single.is_empty()
    }

    /// Returns false if the configuration is already compared.
    fn compare(&mut self, name: &str) -> bool {
        let is_new = self.compared.iter().all(|known| known != name);
        self.compared.extend(is_new.then(|| name.to_owned()));
        is_new
    }

    pub(super) fn is_empty(&self) -> bool {
        self.evidence.is_empty()
    }

    /// Requires that each bug appears, and that its fix removes its steps. The other violations of a compared design are
    /// reported, and fail the check only if the matrix has other results.
    pub(super) fn judge(&self, outcome: &mut Outcome, registry: &Registry) -> View {
        let own: Vec<_> = self
            .others
            .iter()
            .filter(|_| !self.kips.is_empty())
            .map(|other| registry.resolve(other).map_or_else(|_| other.clone(), |subject| subject.name().to_owned()))
            .collect();
        let of_kips = self.kips.iter().flat_map(Comparison::configurations);
        let covered = of_kips.filter(|name| !own.iter().any(|other| matches(other, name))).cloned().collect();
        let mut view = View { order: self.compared.clone(), kips: self.kips.clone(), covered, ..View::default() };
        view.named = self.evidence.iter().map(|one| one.example.bug).collect();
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
        for Evidence { example, buggy, is_changed } in &self.evidence {
            let places: Vec<_> = buggy.iter().filter_map(|name| place(outcome, name)).collect();
            let runs = || places.iter().map(|at| &outcome.runs[*at]).filter(|run| run.unviolated.is_some());
            let show = if *is_changed { within_own_bounds } else { on_own_steps };
            let mut results: Vec<_> = runs().map(|run| show(example, run, outcome.verdicts(run), registry)).collect();
            results.sort_by_key(Result::is_err);
            match results.first() {
                Some(Ok(case)) => view.confirmed.push((example.bug, confirmation(case))),
                Some(Err(problem)) if results.len() == places.len() && *is_changed => {
                    // Of a KIP's tables, the one with the bug's usual bounds was meant to show it.
                    let bounds = |name: &str| Name::of(name.split(':').next().unwrap_or(name)).bounds.to_owned();
                    let is_other =
                        |at: &&usize| bounds(outcome.runs[**at].subject.name()) != bounds(&example.configuration);
                    let at = places.iter().min_by_key(|at| (!outcome.runs[**at].own, is_other(at)));
                    let at = at.expect("each result has a run");
                    let advice = &mut outcome.runs[*at].missing_evidence;
                    let sentence = format!("{problem} {}, so they do not test its fix.", example.bug.id);
                    *advice = Some(advice.take().map_or(sentence.clone(), |first| format!("{first} {sentence}")));
                }
                Some(Err(problem)) if !is_changed => {
                    let summary = &mut outcome.report.verdicts[outcome.runs[places[0]].verdicts.start];
                    summary.differences.push(format!("{} {problem}", example.bug.id));
                    summary.as_expected = false;
                }
                _ => {}
            }
        }
        view
    }
}

fn confirmation(case: &Case) -> String {
    let (property, steps) = (case.custom.subject.property_name(case.property_id()), case.path.steps());
    format!("It violates {property} in {steps} steps. With its fix alone, the same steps do not.")
}

/// The bug's counterexample, if its fix stops that.
fn on_own_steps(example: &Example, run: &Run, verdicts: &[Verdict], registry: &Registry) -> Result<Case, &'static str> {
    let (lab, subject) = (Lab::quick(registry), &run.subject);
    let violation = || {
        let shortest = verdicts.iter().find(|one| one.property == example.property)?.path.as_ref()?.parse().ok()?;
        let script = subject.internal()?.stored_script(example.path.as_ref().unwrap_or(&shortest)).ok()?;
        lab.case(Question::parse(subject.name()).ok()?, subject.find_property(example.property).ok()?, &script)
    };
    let case = violation().ok_or("does not appear")?;
    if lab.survives(&case, [&example.fix]) { Err("remains with its fix") } else { Ok(case) }
}

/// A violation of the run that has the bug as its cause, and that its fix stops.
fn within_own_bounds(
    example: &Example,
    run: &Run,
    verdicts: &[Verdict],
    registry: &Registry,
) -> Result<Case, &'static str> {
    let (lab, subject) = (Lab::quick(registry), run.subject.as_ref());
    let found =
        verdicts.iter().filter_map(|one| lab.case_at(subject, &one.path.as_ref()?.parse().ok()?, &one.property));
    let mut found: Vec<_> = found.collect();
    found.sort_by_key(|case| case.property_id() != example.property);
    let has_the_bug = |case: &&Case| {
        // A brief table names only the causes of its rows.
        let diagnosis = run.causes.get(case.property_id()).cloned().unwrap_or_else(|| lab.diagnose(case));
        // The caller has seen the bug's fix stop these steps. For the bug's own property, that is enough unless they are
        // known to have another cause.
        diagnosis.known().map_or(case.property_id() == example.property, |cause| cause.kafka_bug() == Some(example.bug))
    };
    // A shorter violation with another cause can hide the bug's own steps.
    let hidden = || {
        let hiding = found.first().filter(|case| case.property_id() == example.property)?;
        let usual = match &example.path {
            Some(path) => lab.case_at(registry.resolve(&example.configuration).ok()?.as_ref(), path, example.property),
            None => lab.shortest(&Question::parse(&example.configuration).ok()?, hiding.property, &lab.limits).ok()?,
        };
        lab.moved(&usual?, hiding.question.clone())
    };
    let is_fixed = |case: &Case| !lab.survives(case, [&example.fix]);
    let shown =
        found.iter().filter(|case| is_fixed(case)).find(has_the_bug).cloned().or_else(|| hidden().filter(is_fixed));
    shown.ok_or(match found.iter().any(|case| case.property_id() == example.property) {
        _ if subject.walks().is_some() => "These random walks do not show the bug",
        true => "These bounds show another cause, and not the bug",
        false => "These bounds are too small to show the bug",
    })
}
