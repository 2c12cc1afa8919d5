//! A check of a user's own configuration. It has no row in the matrix, so any violation that the user does not expect
//! fails it.

use std::collections::BTreeMap;
use std::fmt;
use std::path::PathBuf;
use std::sync::Arc;

use fencepost_core::engine::limits::{Cut, Limits};
use fencepost_core::engine::program;
use fencepost_core::registry::Registry;
use fencepost_core::registry::custom::{Custom, Question};

use super::causes::{Causes, is_among};
use super::outcome::Outcome;
use super::plan::{Item, Results, UNKNOWN_SIZE};
use super::scope::{Standing, Unviolated, has_only_faults_to_test, idleness};
use super::verdict::{Answer, Verdict};
use crate::cause::{Case, Diagnosis, Lab, Length};
use crate::story::{Storyline, is_given};

pub(crate) struct OwnCheck {
    pub(crate) custom: Custom,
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
    pub(crate) story: Option<Storyline>,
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
    pub(super) fn item(&self) -> Item {
        Item {
            subject: Arc::clone(&self.custom.subject),
            protocol: self.custom.protocol,
            row: None,
            weight: UNKNOWN_SIZE,
        }
    }

    /// True if the user has given this bound another value than the configuration has.
    pub(crate) fn changes(&self, key: &str) -> bool {
        let resolved = Question::parse(self.custom.subject.name()).unwrap_or_default();
        resolved.bounds.iter().any(|(changed, _)| changed == key)
            && self.story.as_ref().is_none_or(|story| is_given(&story.given, &self.custom, key))
    }

    /// The first violation of a property under other rules. A story keeps to its steps.
    pub(crate) fn violation(
        &self,
        lab: &Lab<'_>,
        question: &Question,
        property: usize,
        limits: &Limits,
    ) -> Result<Option<Case>, Cut> {
        let Some(story) = &self.story else { return lab.shortest(question, property, limits) };
        let Ok(Custom { subject, .. }) = lab.registry.customize(question) else { return Ok(None) };
        let played = story.play(subject.as_ref(), limits);
        match played.violations.get(&property) {
            Some(run) => Ok(lab.case(question.clone(), property, &subject.script(&run.path))),
            None => played.counted.cut.map_or(Ok(None), Err),
        }
    }

    /// Sets the expected results in `verdicts` to the user's, because no matrix row supplied them.
    pub(super) fn judge(&self, results: &Results, rest: Option<&Unviolated>, verdicts: &mut [Verdict]) {
        let (summary, violations) = verdicts.split_first_mut().expect("every run has a summary");
        summary.expected = Answer::Holds;
        if let Some(rest) = rest {
            self.compare(results, rest, &mut summary.differences);
        }
        summary.as_expected = summary.found == Answer::Holds && summary.differences.is_empty();
        for (verdict, property) in violations.iter_mut().zip(results.shortest.keys()) {
            verdict.expected = match (self.expected.verdicts.get(property), verdict.found) {
                (Some(&ExpectedVerdict::FailsIn(steps)), _)
                | (Some(ExpectedVerdict::Fails), Answer::FailsIn(steps)) => Answer::FailsIn(steps),
                _ => Answer::Holds,
            };
            verdict.as_expected = verdict.expected == verdict.found;
            if verdict.expected != Answer::Holds {
                verdict.steps.clear();
            }
        }
    }

    /// Fails each expected violation that has another cause than the named ones.
    pub(crate) fn judge_causes(&self, outcome: &mut Outcome, registry: &Registry, limits: &Limits) {
        let subject = &self.custom.subject;
        let lab = Storyline::lab(self.story.as_ref(), registry);
        // A stored file can name what the experiments find on a bug's own example.
        let experiments = Lab { uses_record: false, ..Storyline::lab(self.story.as_ref(), registry) };
        let Some(run) = outcome.runs.iter_mut().find(|run| Arc::ptr_eq(&run.subject, subject)) else { return };
        let verdicts = &mut outcome.report.verdicts[run.verdicts.clone()];
        let (summary, violations) = verdicts.split_first_mut().expect("every run has a summary");
        for (property, names) in &self.expected.causes {
            let id = subject.properties()[*property].id;
            let Some(verdict) = violations.iter().find(|verdict| verdict.property == id) else { continue };
            let Some(path) = verdict.path.as_ref().and_then(|path| path.parse().ok()) else { continue };
            let first = lab.case_at(subject.as_ref(), &path, id);
            let is_expected = |one: &Diagnosis, violation: &Case| is_among(names, &one.cause, violation);
            let search = |question: &Question| self.violation(&lab, question, *property, limits);
            let are_expected = |causes: &Causes| causes.found.iter().all(|(one, case)| is_expected(one, case));
            let causes = |lab| Some(Causes::behind(first.clone()?, lab, &search, &is_expected));
            let accepted =
                |own| if are_expected(&own) { own } else { causes(&experiments).filter(are_expected).unwrap_or(own) };
            let problem = match causes(&lab).map(accepted) {
                None => Some("this protocol cannot name causes".to_owned()),
                Some(Causes { cut: Some(cut), .. }) => {
                    (outcome.report.cut, summary.found) = (true, Answer::Cut(cut));
                    Some(format!("the search for other causes was cut short ({cut})"))
                }
                Some(Causes { found, .. }) => found.iter().find(|(cause, one)| !is_expected(cause, one)).map(|other| {
                    run.refused_causes.push(other.0.clone());
                    other_cause(other, self.story.is_some())
                }),
            };
            if let Some(problem) = problem {
                let (title, names) = (subject.property_title(id), names.join(" and "));
                summary.differences.push(format!("{title} may only fail because of {names}, but {problem}"));
                summary.as_expected = false;
            }
        }
    }

    /// Says why the search tested nothing, and what to change. The evidence is a violation, the expected properties, or else
    /// the model's work. A question that expects `not exercised` states its own coverage.
    pub(super) fn missing_evidence(&self, results: &Results, registry: &Registry) -> Option<String> {
        let (verdicts, counted) = (&self.expected.verdicts, results.counted.as_ref()?);
        let states_coverage = verdicts.values().any(|one| *one == ExpectedVerdict::NotExercised);
        let are_exercised = !verdicts.is_empty() && verdicts.keys().all(|index| counted.applied >> index & 1 == 1);
        if counted.failed != 0 || states_coverage || are_exercised {
            return None;
        }
        let subject = self.custom.subject.as_ref();
        let idleness = idleness(subject, counted).filter(|_| !has_only_faults_to_test(&self.custom, registry))?;
        if self.story.is_some() {
            return Some(format!(
                "{idleness}. Add that work to `steps`, or `expect` the properties that the story is about."
            ));
        }
        let change = if subject.walks().is_some() { "Take more or longer walks, or set" } else { "Set" };
        Some(format!(
            "{idleness}. {change} bounds that allow that work, or `expect` the properties that the question is about; --print-config lists the keys."
        ))
    }

    /// Compares the number of states and the unviolated properties with what is expected.
    fn compare(&self, results: &Results, rest: &Unviolated, differences: &mut Vec<String>) {
        let subject = self.custom.subject.as_ref();
        let counted = results.counted.as_ref().expect("every configuration is counted");
        let unique = counted.progress.unique;
        if let Some(expected) = self.expected.states.filter(|expected| *expected != unique) {
            differences.push(format!("{unique} unique states instead of {expected}"));
        }
        for (index, expected) in self.expected.verdicts.iter().filter(|(index, _)| counted.failed >> *index & 1 == 0) {
            let id = subject.properties()[*index].id;
            let (title, found) = (subject.property_title(id), rest.standing(id));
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
    }
}

fn other_cause((diagnosis, violation): &(Diagnosis, Case), needs_path: bool) -> String {
    let (subject, steps) = (&violation.custom.subject, violation.path.steps());
    let cause = diagnosis.name_in_file().or_else(|| diagnosis.words(Length::Short));
    let cause = cause.as_deref().unwrap_or("an unknown cause");
    let path = if needs_path { format!(" --path {}", violation.path) } else { String::new() };
    let show = format!("{} show {} --violates {}", program(), subject.name(), violation.property_name());
    format!("it fails in {steps} steps because of {cause}: {show}{path}")
}
