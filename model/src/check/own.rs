//! A check of a user's own configuration. It has no row in the matrix, so any violation that the user does not expect
//! fails it.

use std::collections::BTreeMap;
use std::fmt;
use std::path::PathBuf;

use fencepost_engine::limits::{Limits, StopReason};
use fencepost_engine::program;
use fencepost_registry::Registry;
use fencepost_registry::config::{Question, ResolvedConfig};

use super::causes::is_among;
use super::judge::Remark;
use super::outcome::Run;
use super::scope::{Standing, has_only_faults_to_test, idleness};
use crate::cause::{Case, Diagnoser, Diagnosis, Length};
use crate::compare::Causes;
use crate::story::{Story, is_given};

#[derive(Clone)]
pub(crate) struct OwnCheck {
    pub(crate) config: ResolvedConfig,
    pub(crate) expected: Expected,
    /// The question file that it comes from.
    pub(crate) file: Option<PathBuf>,
    /// That file's `title`.
    pub(crate) title: Option<String>,
    /// The name that the user typed and the keys that differ from it, unless the result's heading says the same.
    pub(crate) asked: Option<String>,
    /// The question as the user wrote it, with the flags.
    pub(crate) given: Question,
    /// Its design in the user's words, as in "Kafka 4.4 with KIP-279 undone". Without a file, it starts with the typed name.
    pub(crate) design: String,
    /// What its name stands for, if that is not obvious.
    pub(crate) note: Option<String>,
    pub(crate) story: Option<Story>,
    /// For a file, its name and the flags, as another command takes them. Otherwise empty.
    pub(crate) arguments: String,
}

#[derive(Clone, Default)]
pub(crate) struct Expected {
    pub(crate) states: Option<u64>,
    /// The number of the story's step that cannot happen.
    pub(crate) impossible: Option<usize>,
    /// True if the story's consumer does not read on after the last step.
    pub(crate) is_stuck: bool,
    /// The keys of the faults that need not occur, and of the rules that need not take effect.
    pub(crate) untested: Vec<String>,
    /// The result that the user expects for each property, keyed by the property's index.
    pub(crate) verdicts: BTreeMap<usize, ExpectedVerdict>,
    /// For an expected failure, the names of the only causes that it may have.
    pub(crate) causes: BTreeMap<usize, Vec<String>>,
    /// The further harms that a hunt of the design may find. The question's own bounds need not show them.
    pub(crate) accepted: Vec<Accepted>,
}

/// A harm that the user accepts, but only with this cause.
#[derive(Clone, PartialEq, Eq)]
pub struct Accepted {
    /// The name of a property, or of a harm that no property describes.
    pub(crate) harm: String,
    pub(crate) cause: String,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ExpectedVerdict {
    /// Exercised, and checked and true in every reachable state. A file can also spell it `holds unconditionally`.
    Holds,
    NotViolated,
    NotExercised,
    Fails,
    FailsIn(u64),
}

impl ExpectedVerdict {
    pub(crate) fn is_failure(self) -> bool {
        matches!(self, Self::Fails | Self::FailsIn(_))
    }

    pub(crate) fn parse(text: &str) -> Option<Self> {
        let text = text.to_ascii_lowercase();
        let text = if text == "holds unconditionally" { "holds" } else { &text };
        let plain = [Self::Holds, Self::NotViolated, Self::NotExercised, Self::Fails];
        let plain = plain.into_iter().find(|verdict| verdict.to_string() == text);
        plain.or_else(|| text.strip_prefix("fails in ")?.parse().ok().map(Self::FailsIn))
    }
}

impl fmt::Display for ExpectedVerdict {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Holds => formatter.write_str("holds"),
            Self::NotViolated => formatter.write_str("not violated"),
            Self::NotExercised => formatter.write_str("not exercised"),
            Self::Fails => formatter.write_str("fails"),
            Self::FailsIn(steps) => write!(formatter, "fails in {steps}"),
        }
    }
}

impl OwnCheck {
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
                    Remark::Difference(format!("{lead} {}", other_cause(other, self.story.is_some())))
                }
            })
        };
        run.paths().filter_map(objection).collect()
    }

    /// Says why the search tested nothing, and what to change. The evidence is a violation, the expected properties, or else
    /// the model's work. A question that expects `not exercised` states its own coverage.
    pub(super) fn missing_evidence(&self, run: &Run, registry: &Registry) -> Option<String> {
        let (verdicts, counted) = (&self.expected.verdicts, run.counted());
        let is_stopped = run
            .story_report
            .as_ref()
            .is_some_and(|one| one.impossible.is_some() || one.limit.is_some() || one.stall.is_some());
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

fn other_cause((diagnosis, violation): &(Diagnosis, Case), needs_path: bool) -> String {
    let (instance, steps) = (&violation.config.instance, violation.path.steps());
    let cause = diagnosis.name_in_file().or_else(|| diagnosis.words(Length::Short));
    let cause = cause.as_deref().unwrap_or("an unknown cause");
    let path = if needs_path { format!(" --path {}", violation.path) } else { String::new() };
    let show = format!("{} show {} --violates {}", program(), instance.name(), violation.property_name());
    format!("it fails in {steps} steps because of {cause}: {show}{path}")
}
