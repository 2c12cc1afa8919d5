//! The classes by which findings are sorted and selected. A data file writes a case in lower case, with spaces.

use serde::Serialize;
use strum::Display;

/// Whether Kafka intends the behaviour.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Display)]
#[serde(into = "String")]
pub enum Kind {
    #[strum(to_string = "bug")]
    Bug,
    #[strum(to_string = "by design")]
    ByDesign,
    #[strum(to_string = "improvement")]
    Improvement,
}

/// How often a cluster that has the bug meets it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Likelihood {
    Common,
    Occasional,
    Rare,
    #[serde(rename = "very rare")]
    VeryRare,
}

/// Something that must happen before the bug shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Display)]
#[serde(into = "String")]
pub enum Takes {
    #[strum(to_string = "ordinary faults")]
    OrdinaryFaults,
    #[strum(to_string = "an option")]
    AnOption,
    #[strum(to_string = "an operator's step")]
    AnOperatorsStep,
    #[strum(to_string = "a narrow race")]
    ANarrowRace,
    #[strum(to_string = "an unclean election")]
    AnUncleanElection,
}

impl From<Kind> for String {
    fn from(kind: Kind) -> Self {
        kind.to_string()
    }
}

impl From<Takes> for String {
    fn from(takes: Takes) -> Self {
        takes.to_string()
    }
}
