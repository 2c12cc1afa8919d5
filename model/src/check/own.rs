//! Compares the check of a user's own configuration with what its file expects. It has no row in the matrix.

use fencepost_engine::limits::{Limits, StopReason};
use fencepost_engine::program;
use fencepost_registry::Registry;
use fencepost_registry::config::{Question, ResolvedConfig};

use super::judge::Remark;
use super::outcome::Run;
use super::scope::{Standing, has_only_faults_to_test, idleness};
use crate::cause::{Case, Diagnoser, Diagnosis, Length};
use crate::compare::Causes;
use crate::question::{ExpectedVerdict, Request, is_among};
use crate::story::{Story, is_given};

impl Request {
    /// True if the user has given this bound another value than the configuration has.
    pub(crate) fn changes(&self, key: &str) -> bool {
        self.config.question().bounds.iter().any(|(changed, _)| changed == key)
            && self.story.as_ref().is_none_or(|story| is_given(&story.given, &self.config, key))
    }

    /// The first violation of a property under other rules. A story keeps to its steps.
    pub(crate) fn violation(
        &self,
        diagnoser: &Diagnoser<'_>,
        question: &Question,
        property: usize,
        limits: &Limits,
    ) -> Result<Option<Case>, StopReason> {
        let Some(story) = &self.story else { return diagnoser.shortest(question, property, limits) };
        let Ok(ResolvedConfig { instance, .. }) = diagnoser.registry.configure(question) else { return Ok(None) };
        let played = story.play(instance.as_ref(), limits);
        match played.violations.get(&property) {
            Some(run) => Ok(diagnoser.case(question.clone(), property, &instance.script(&run.path))),
            None => played.counted.cut.map_or(Ok(None), Err),
        }
    }

    /// Objects to each expected violation that has another cause than the named ones, and adds that cause to `refused`.
    pub(super) fn other_causes(
        &self,
        run: &Run,
        refused: &mut Vec<Diagnosis>,
        registry: &Registry,
        limits: &Limits,
    ) -> Vec<Remark> {
        let diagnoser = Story::diagnoser(self.story.as_ref(), registry);
        // A stored file can name what the experiments find on a bug's own example.
        let experiments = Diagnoser { uses_record: false, ..Story::diagnoser(self.story.as_ref(), registry) };
        let objection = |(property, id, path)| {
            let (names, first) =
                (self.expected.causes.get(&property)?, diagnoser.case_at(run.instance.as_ref(), path, id));
            let is_expected = |one: &Diagnosis, violation: &Case| is_among(names, &one.cause, violation);
            let search = |question: &Question| self.violation(&diagnoser, question, property, limits);
            let are_expected = |causes: &Causes| causes.found.iter().all(|(one, case)| is_expected(one, case));
            let causes = |diagnoser| Some(Causes::behind(first.clone()?, diagnoser, &search, &is_expected));
            let accepted =
                |own| if are_expected(&own) { own } else { causes(&experiments).filter(are_expected).unwrap_or(own) };
            let lead =
                format!("{} may only fail because of {}, but", run.instance.property_title(id), names.join(" and "));
            Some(match causes(&diagnoser).map(accepted) {
                None => Remark::Difference(format!("{lead} this protocol cannot name causes")),
                Some(Causes { cut: Some(cut), .. }) => {
                    Remark::Cut(cut, format!("{lead} the search for other causes was cut short ({cut})"))
                }
                Some(Causes { found, .. }) => {
                    let other = found.iter().find(|(cause, one)| !is_expected(cause, one))?;
                    refused.push(other.0.clone());
                    Remark::Difference(format!("{lead} {}", other_cause(&other.0, &other.1, self.story.is_some())))
                }
            })
        };
        run.paths().filter_map(objection).collect()
    }

    /// Says why the search tested nothing, and what to change. The evidence is a violation, the expected properties, or else
    /// the model's work. A question that expects `not exercised` states its own coverage.
    pub(super) fn missing_evidence(&self, run: &Run, registry: &Registry) -> Option<String> {
        let (verdicts, counted) = (&self.expected.verdicts, run.counted());
        let is_stopped = run.story_report.as_ref().is_some_and(|one| {
            one.impossible.is_some() || one.limit.is_some() || one.stall.is_some() || one.has_decisive_event()
        });
        let states_coverage = verdicts.values().any(|one| *one == ExpectedVerdict::NotExercised);
        let are_exercised = !verdicts.is_empty() && verdicts.keys().all(|index| counted.applied >> index & 1 == 1);
        if counted.failed != 0 || is_stopped || states_coverage || are_exercised {
            return None;
        }
        let instance = self.config.instance.as_ref();
        let idleness = idleness(instance, counted).filter(|_| !has_only_faults_to_test(&self.config, registry))?;
        if self.story.is_some() {
            return Some(format!(
                "{idleness}. Add that work to `steps`, or `expect` the properties that the story is about."
            ));
        }
        let change = if instance.walks().is_some() { "Take more or longer walks, or set" } else { "Set" };
        Some(format!(
            "{idleness}. {change} bounds that allow that work, or `expect` the properties that the question is about; --print-config lists the keys."
        ))
    }

    /// Compares the number of states and the unviolated properties with what is expected.
    pub(super) fn differences(&self, run: &Run) -> Vec<String> {
        let (instance, counted, mut differences) = (run.instance.as_ref(), run.counted(), Vec::new());
        let Some(rest) = &run.unviolated else { return differences };
        let unique = counted.progress.unique;
        if let Some(expected) = self.expected.states.filter(|expected| *expected != unique) {
            differences.push(format!("{unique} unique states instead of {expected}"));
        }
        for (index, expected) in self.expected.verdicts.iter().filter(|(index, _)| counted.failed >> *index & 1 == 0) {
            let id = instance.properties()[*index].id;
            let (title, found) = (instance.property_title(id), rest.standing(id));
            let mismatch = format!("{title}: expected \"{expected}\", found \"{found}\"");
            match expected {
                ExpectedVerdict::NotViolated => {}
                ExpectedVerdict::NotExercised if !found.is_exercised() => {}
                ExpectedVerdict::Holds if found == Standing::Holds => {}
                ExpectedVerdict::Holds if found.is_exercised() => {
                    let more = if rest.sampled { "search without `walks`" } else { "set `unconditional: true`" };
                    differences.push(format!("{mismatch}. Expect `not violated`, or {more} to check every state."));
                }
                _ => differences.push(mismatch),
            }
        }
        differences
    }
}

pub(super) fn other_cause(diagnosis: &Diagnosis, violation: &Case, needs_path: bool) -> String {
    let (instance, steps) = (&violation.config.instance, violation.path.steps());
    let cause = diagnosis.name_in_file().or_else(|| diagnosis.words(Length::Short));
    let cause = cause.as_deref().unwrap_or("an unknown cause");
    let path = if needs_path { format!(" --path {}", violation.path) } else { String::new() };
    let show = format!("{} show {} --violates {}", program(), instance.name(), violation.property_name());
    format!("it fails in {steps} steps because of {cause}: {show}{path}")
}
