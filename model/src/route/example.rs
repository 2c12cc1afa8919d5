//! The counterexample that the name of a bug in Kafka's history selects.
//!
//! Its design is a variant with this one bug, and not a whole release, so that its trace replays and its fix can be
//! applied alone.

use fencepost_fixtures::variants::history::Bug;

use crate::bugs::counterexample;
use crate::cause::{Cause, Repair, repaired};
use crate::engine::path::Indices;
use crate::registry::custom::{Question, QuestionError};
use crate::registry::names::Name;
use crate::registry::{Registry, variant_of_release};

#[derive(Debug)]
pub(crate) struct Example {
    pub(crate) bug: &'static Bug,
    pub(crate) configuration: String,
    /// The id of the violated property.
    pub(crate) property: &'static str,
    /// `None` stands for the shortest path.
    pub(crate) path: Option<Indices>,
    pub(crate) fix: Repair,
}

impl Example {
    /// Returns `None` if no model has a counterexample for the bug.
    pub(crate) fn of(bug: &'static Bug) -> Option<Self> {
        let (configuration, property) = if let [design, property, ..] = &bug.example[..] {
            (format!("{}/{design}", bug.protocol), property.as_str())
        } else {
            let (of_release, property) = counterexample(bug, None)?;
            let name = Name::of(&of_release);
            (Name { variant: variant_of_release(name.protocol, name.variant)?, ..name }.to_string(), property)
        };
        let path = bug.example.get(2).map(|path| path.parse().expect("the history has valid paths"));
        Some(Self { bug, configuration, property, path, fix: Repair::of_bug(bug)? })
    }

    pub(crate) fn cause(&self) -> Cause {
        Cause::FixedInKafka(self.bug, self.fix.clone())
    }

    /// The full names of the configuration with the bug and with its fix.
    pub(crate) fn pair(&self, registry: &Registry) -> Result<[String; 2], QuestionError> {
        let buggy = registry.customize(&Question::parse(&self.configuration)?)?;
        let fixed = registry.customize(&repaired(&Question::parse(&self.configuration)?, [&self.fix]))?;
        Ok([buggy, fixed].map(|custom| custom.subject.name().to_owned()))
    }
}
