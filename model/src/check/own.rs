//! A check of a user's own configuration. It has no row in the matrix, so any violation that the user does not expect
//! fails it.

use std::collections::BTreeMap;
use std::fmt;
use std::path::PathBuf;

use super::plan::Results;
use super::scope::{Standing, Unviolated, idleness};
use super::verdict::{Answer, Verdict};
use crate::registry::custom::Custom;

pub(crate) struct OwnCheck {
    pub(crate) custom: Custom,
    pub(crate) expected: Expected,
    /// The question file that it comes from.
    pub(crate) file: Option<PathBuf>,
}

#[derive(Default)]
pub(crate) struct Expected {
    pub(crate) states: Option<u64>,
    /// The result that the user expects for each property, keyed by the property's index.
    pub(crate) verdicts: BTreeMap<usize, ExpectedVerdict>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ExpectedVerdict {
    /// The property is exercised and not violated. This is also accepted, with a warning, if the run only took random
    /// walks, or stopped checking the property after an event such as an unclean election.
    Holds,
    /// Exercised, and true in every reachable state.
    HoldsUnconditionally,
    NotViolated,
    NotExercised,
    Fails,
    FailsIn(u64),
}

impl ExpectedVerdict {
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let text = text.to_ascii_lowercase();
        let plain = [Self::Holds, Self::HoldsUnconditionally, Self::NotViolated, Self::NotExercised, Self::Fails];
        let plain = plain.into_iter().find(|verdict| verdict.to_string() == text);
        plain.or_else(|| text.strip_prefix("fails in ")?.parse().ok().map(Self::FailsIn))
    }
}

impl fmt::Display for ExpectedVerdict {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Holds => formatter.write_str("holds"),
            Self::HoldsUnconditionally => formatter.write_str("holds unconditionally"),
            Self::NotViolated => formatter.write_str("not violated"),
            Self::NotExercised => formatter.write_str("not exercised"),
            Self::Fails => formatter.write_str("fails"),
            Self::FailsIn(steps) => write!(formatter, "fails in {steps}"),
        }
    }
}

impl OwnCheck {
    /// Sets the expected results in `verdicts` to the user's, because no matrix row supplied them. Returns the
    /// warnings.
    pub(super) fn judge(&self, results: &Results, rest: Option<&Unviolated>, verdicts: &mut [Verdict]) -> Vec<String> {
        let (summary, violations) = verdicts.split_first_mut().expect("every run has a summary");
        summary.expected = Answer::Holds;
        let warnings = rest.map(|rest| self.compare(results, rest, &mut summary.differences)).unwrap_or_default();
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
        warnings
    }

    /// Says why the search tested nothing, and what to change. A question that expects `not exercised` states its own coverage.
    pub(super) fn missing_evidence(&self, results: &Results) -> Option<String> {
        let (subject, counted) = (self.custom.subject.as_ref(), results.counted.as_ref()?);
        let states_coverage = self.expected.verdicts.values().any(|one| *one == ExpectedVerdict::NotExercised);
        if counted.failed != 0 || states_coverage {
            return None;
        }
        let idleness = idleness(subject, counted)?;
        let change = if subject.walks().is_some() { "Take more or longer walks, or set" } else { "Set" };
        Some(format!("{idleness}. {change} bounds that allow work or a fault; --print-config lists the keys."))
    }

    /// Compares the number of states and the unviolated properties with what is expected. Returns the warnings.
    fn compare(&self, results: &Results, rest: &Unviolated, differences: &mut Vec<String>) -> Vec<String> {
        let (subject, mut warnings) = (self.custom.subject.as_ref(), Vec::new());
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
                ExpectedVerdict::Holds | ExpectedVerdict::HoldsUnconditionally if found == Standing::Holds => {}
                ExpectedVerdict::Holds if found.is_exercised() => warnings.push(format!(
                    "{mismatch}. Expect `not violated` to accept that, or `holds unconditionally` to fail."
                )),
                _ => differences.push(mismatch),
            }
        }
        warnings
    }
}
