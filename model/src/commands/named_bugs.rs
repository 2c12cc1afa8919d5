//! The bugs among the arguments of `check`: which configurations they select, and what those must show.

use super::CliError;
use super::selection::{mention_others, modelled};
use crate::bugs::Known;
use crate::cause::Lab;
use crate::check::outcome::{Outcome, Run};
use crate::check::verdict::{Answer, Verdict};
use crate::registry::custom::Question;
use crate::registry::{Registry, matches};
use crate::render::check::summary::View;
use crate::route::{Comparison, Example, bugs_named};

#[derive(Debug, Default)]
pub(super) struct NamedBugs {
    /// The bugs of Kafka's history, each with its configuration's full name.
    examples: Vec<(Example, String)>,
    /// The full names of the configurations to compare, in the order of the tables.
    compared: Vec<String>,
    kips: Vec<Comparison>,
    /// The other arguments.
    others: Vec<String>,
    /// True if only the first table of each KIP is printed, and no report is written.
    is_brief: bool,
}

impl NamedBugs {
    /// Replaces each bug's name by its configurations. If flags change the question, that is only the one with the bug.
    pub(super) fn expand(
        arguments: &mut Vec<String>,
        is_changed: bool,
        is_brief: bool,
        registry: &Registry,
    ) -> Result<Self, CliError> {
        let mut named = Self { is_brief, ..Self::default() };
        for argument in std::mem::take(arguments) {
            let mut bugs = modelled(&argument, bugs_named(&argument, registry), registry)?;
            if bugs.is_empty() || registry.finding(&argument).is_some() {
                named.others.push(argument);
                continue;
            }
            if is_changed {
                mention_others(&argument, &bugs.split_off(1), "check");
            } else {
                named.add_comparisons(&argument, registry)?;
            }
            bugs.into_iter().try_for_each(|bug| named.add(bug, is_changed, registry))?;
        }
        *arguments = [&named.compared[..], &named.others].concat();
        Ok(named)
    }

    fn add_comparisons(&mut self, kip: &str, registry: &Registry) -> Result<(), CliError> {
        let is_new = |new: &Comparison| self.kips.iter().all(|known| known.kip != new.kip);
        if let Some(comparison) = Comparison::of(kip, registry)?.filter(is_new) {
            let is_brief = self.is_brief;
            for name in comparison.configurations().filter(|name| !is_brief || comparison.shows(name, None)) {
                self.compare(name);
            }
            self.kips.push(comparison);
        }
        Ok(())
    }

    fn add(&mut self, bug: Known, is_changed: bool, registry: &Registry) -> Result<(), CliError> {
        if let Known::Limit(limit, protocol) = bug {
            self.others.extend(limit.steps(protocol).map(|steps| steps.configuration));
            return Ok(());
        }
        let example = if let Known::Fixed(bug) = bug { Example::of(bug) } else { None };
        match example {
            None => self.others.push(bug.name()),
            Some(example) if is_changed => self.others.push(example.configuration),
            Some(example) => {
                let [buggy, fixed] = example.pair(registry)?;
                if self.compare(&buggy) && !self.is_of_kip(&buggy) {
                    self.compare(&fixed);
                }
                self.examples.push((example, buggy));
            }
        }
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

    /// The configurations whose violations are all expected, because they only fill a comparison.
    pub(super) fn compared(&self) -> Vec<String> {
        self.compared.clone()
    }

    /// Returns false if the configuration is already compared.
    fn compare(&mut self, name: &str) -> bool {
        let is_new = self.compared.iter().all(|known| known != name);
        self.compared.extend(is_new.then(|| name.to_owned()));
        is_new
    }

    pub(super) fn is_empty(&self) -> bool {
        self.examples.is_empty()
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
        for name in &self.compared {
            // A question of the user's own comes later, and keeps its expectations.
            let Some(run) = outcome.runs.iter_mut().find(|run| run.subject.name() == name) else { continue };
            let verdicts = &mut outcome.report.verdicts[run.verdicts.clone()];
            run.missing_evidence = None;
            for verdict in verdicts.iter_mut().filter(|one| run.own && matches!(one.found, Answer::FailsIn(_))) {
                (verdict.expected, verdict.as_expected) = (verdict.found, true);
                verdict.steps.clear();
            }
            for (example, _) in self.examples.iter().filter(|(_, buggy)| buggy == name && run.unviolated.is_some()) {
                match confirm(example, run, verdicts, registry) {
                    Ok(sentence) => view.confirmed.push((example.bug, sentence)),
                    Err(problem) => {
                        verdicts[0].differences.push(format!("{} {problem}", example.bug.id));
                        verdicts[0].as_expected = false;
                    }
                }
            }
        }
        view
    }
}

/// Repeats the bug's counterexample with its fix, and describes the result.
fn confirm(example: &Example, run: &Run, verdicts: &[Verdict], registry: &Registry) -> Result<String, &'static str> {
    let (lab, subject) = (Lab::quick(registry), &run.subject);
    let violation = || {
        let shortest = verdicts.iter().find(|one| one.property == example.property)?.path.as_ref()?.parse().ok()?;
        let script = subject.internal()?.stored_script(example.path.as_ref().unwrap_or(&shortest)).ok()?;
        lab.case(Question::parse(subject.name()).ok()?, subject.find_property(example.property).ok()?, &script)
    };
    let case = violation().ok_or("does not appear")?;
    if lab.survives(&case, [&example.fix]) {
        return Err("remains with its fix");
    }
    let (property, steps) = (run.property_name(example.property), case.path.steps());
    Ok(format!("It violates {property} in {steps} steps. With its fix alone, the same steps do not."))
}
