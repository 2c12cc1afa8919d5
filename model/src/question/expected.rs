//! What a question file says under `expect`.

use std::collections::BTreeMap;
use std::fmt;

use fencepost_engine::comparison::Harm;
use fencepost_fixtures::service::Service;

/// The names of the harms that no property describes.
pub(crate) const COST_NAMES: [&str; 6] =
    ["record-lost", "no-leader", "no-writes", "no-deletion-response", "no-reassignment", OLD_BUG];
/// The design has a bug of Kafka's history whose harm its model does not show.
pub(crate) const OLD_BUG: &str = "old-bug";

/// The name with which a file accepts a harm.
pub(crate) fn harm_name(harm: Harm) -> &'static str {
    let [loss, leader, writes, deletion, reassignment, _] = COST_NAMES;
    match harm {
        Harm::Loses => loss,
        Harm::Lacks(Service::Leader) => leader,
        Harm::Lacks(Service::Writes) => writes,
        Harm::Lacks(Service::Deletion) => deletion,
        Harm::Lacks(Service::Reassignment) => reassignment,
        Harm::Violates(property) => property,
    }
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
    /// The harms that the design may add. The question's own bounds need not show them.
    pub(crate) accepted: Vec<Accepted>,
}

/// A harm that the user accepts, but only with this cause.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct Accepted {
    /// The name of a property, or of a harm that no property describes.
    pub(crate) harm: String,
    pub(crate) cause: String,
}

impl Expected {
    /// True if it says anything about the question's own bounds.
    pub(crate) fn has_results(&self) -> bool {
        !self.verdicts.is_empty() || self.states.is_some() || self.impossible.is_some() || self.is_stuck
    }
}

impl Accepted {
    /// The cause of a check of the mechanism that a file accepts by its name alone.
    pub(crate) const ANY_CAUSE: &str = "";

    pub(crate) fn accepts_any_cause(&self) -> bool {
        self.cause == Self::ANY_CAUSE
    }

    /// The sentence that says how a file accepts these harms.
    pub(crate) fn advice(pairs: &[Self]) -> String {
        let pairs: Vec<_> = pairs.iter().map(ToString::to_string).collect();
        format!("A file accepts it with `expect: {{accepted: [{}]}}`.", pairs.join(", "))
    }
}

impl fmt::Display for Accepted {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.accepts_any_cause() {
            return formatter.write_str(&self.harm);
        }
        write!(formatter, "{} because {}", self.harm, self.cause)
    }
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
