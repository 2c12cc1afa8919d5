//! A check of a user's own configuration. It has no row in the matrix, so any violation that the user does not expect
//! fails it.

use std::collections::BTreeMap;
use std::fmt;

use super::plan::Results;
use super::verdict::{Answer, Verdict};
use crate::registry::custom::Custom;

pub(crate) struct OwnCheck {
    pub(crate) custom: Custom,
    pub(crate) expected: Expected,
}

#[derive(Default)]
pub(crate) struct Expected {
    pub(crate) states: Option<u64>,
    /// By the property's index.
    pub(crate) verdicts: BTreeMap<usize, ExpectedVerdict>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ExpectedVerdict {
    Holds,
    NotExercised,
    Fails,
    FailsIn(u64),
}

impl ExpectedVerdict {
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let text = text.to_ascii_lowercase();
        let plain =
            [Self::Holds, Self::NotExercised, Self::Fails].into_iter().find(|verdict| verdict.to_string() == text);
        plain.or_else(|| text.strip_prefix("fails in ")?.parse().ok().map(Self::FailsIn))
    }
}

impl fmt::Display for ExpectedVerdict {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Holds => formatter.write_str("holds"),
            Self::NotExercised => formatter.write_str("not exercised"),
            Self::Fails => formatter.write_str("fails"),
            Self::FailsIn(steps) => write!(formatter, "fails in {steps}"),
        }
    }
}

impl OwnCheck {
    /// Fills in what the user expects, in verdicts that were made without a matrix row.
    pub(super) fn judge(&self, results: &Results, verdicts: &mut [Verdict]) {
        let (summary, violations) = verdicts.split_first_mut().expect("every run has a summary");
        summary.expected = Answer::Holds;
        summary.differences.extend(self.differences(results));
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

    fn differences(&self, results: &Results) -> Vec<String> {
        let Some(counted) = results.counted.as_ref().filter(|counted| counted.cut.is_none()) else { return Vec::new() };
        let (subject, unique) = (&self.custom.subject, counted.progress.unique);
        let mut differences = Vec::new();
        if let Some(expected) = self.expected.states.filter(|expected| *expected != unique) {
            differences.push(format!("{unique} unique states instead of {expected}"));
        }
        for (index, expected) in self.expected.verdicts.iter().filter(|(index, _)| counted.failed >> *index & 1 == 0) {
            let found =
                if counted.applied >> index & 1 == 1 { ExpectedVerdict::Holds } else { ExpectedVerdict::NotExercised };
            if found != *expected {
                let title = subject.property_title(subject.properties()[*index].id);
                differences.push(format!("{title}: expected \"{expected}\", found \"{found}\""));
            }
        }
        differences
    }
}
