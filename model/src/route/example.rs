//! The counterexample that the name of a bug in Kafka's history selects.
//!
//! Its design is a variant with this one bug, so that no other bug takes part. Its trace has the same steps in a whole
//! release, so that this release passes it.

use fencepost_fixtures::variants::KafkaRelease;
use fencepost_fixtures::variants::history::{Bug, history};

use super::{designs, in_release};
use crate::bugs::{counterexample, is_modelled, lines};
use crate::cause::{Case, Lab, Repair, repaired};
use crate::engine::path::Indices;
use crate::registry::custom::{Question, QuestionError};
use crate::registry::names::Name;
use crate::registry::release::Release;
use crate::registry::{Registry, Subject, variant_of_release};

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

    /// True if `subject` is the example's own configuration.
    pub(crate) fn is_in(&self, subject: &dyn Subject, registry: &Registry) -> bool {
        registry.resolve(&self.configuration).is_ok_and(|own| own.name() == subject.name())
    }

    /// The last release at which the design changes while it has the bug. `None` if no release's design has it.
    pub(crate) fn release(&self) -> Option<KafkaRelease> {
        let changes = history().bugs.iter().filter(|other| other.protocol == self.bug.protocol);
        let changes = changes.flat_map(|other| other.fixed.iter().copied().chain([other.since]));
        changes.chain(lines()).filter(|release| self.bug.is_played_in(*release)).max()
    }

    /// The steps of `path` under the rules and all the bugs of the release, if they show the violation there.
    pub(crate) fn moved_to(&self, release: KafkaRelease, path: &Indices, registry: &Registry) -> Option<Case> {
        let protocol = &self.bug.protocol;
        let (configuration, path) = match designs().exported.get(&self.bug.id) {
            Some([bounds, path]) => (format!("{protocol}/{release}/{bounds}"), path.parse().expect("a valid path")),
            None => (self.configuration.clone(), path.clone()),
        };
        let own = registry.resolve(&configuration).ok()?;
        // If the release's model lacks the bug, a later release without its newer fixes stands for it.
        let later = lines().into_iter().filter(|line| *line > release);
        let start =
            [release].into_iter().chain(later).find(|it| is_modelled(protocol, *it) && self.bug.is_modelled_in(*it))?;
        let mut question = in_release(&configuration, start, registry).ok()?;
        question.bounds.extend(Release::of(protocol, &start.to_string())?.missing_bounds());
        let newer = release.bugs().filter(|bug| bug.protocol == *protocol && !bug.affects(start));
        let newer = newer.filter(|bug| Repair::of_bug(bug).is_some() && !bug.is_withdrawn());
        question.rules.extend(newer.map(|bug| (bug.id.clone(), "undone".to_owned())));
        Lab::quick(registry).case(
            question,
            own.find_property(self.property).ok()?,
            &own.internal()?.stored_script(&path).ok()?,
        )
    }

    /// The full name of a configuration with the bug's fix.
    pub(crate) fn with_fix(&self, buggy: &str, registry: &Registry) -> Result<String, QuestionError> {
        Ok(registry.customize(&repaired(&Question::parse(buggy)?, [&self.fix]))?.subject.name().to_owned())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A bug that Kafka has not fixed is a known limit.
    #[test]
    fn the_example_of_a_fixed_bug_has_that_bug_as_its_cause() {
        let registry = Registry::shipped();
        let lab = Lab::quick(&registry);
        for example in history().bugs.iter().filter(|bug| !bug.fixed.is_empty()).filter_map(Example::of) {
            let subject = registry.resolve(&example.configuration).expect("a configuration");
            let property = subject.find_property(example.property).expect("a property");
            let question = Question::parse(subject.name()).expect("a name");
            let case = match &example.path {
                Some(path) => lab.case_at(subject.as_ref(), path, example.property),
                None => lab.searched(question, property, &crate::engine::limits::Limits::default()),
            };
            let named = lab.diagnose(&case.expect("a violation")).kafka_bug();
            assert_eq!(named.map(|bug| &bug.id), Some(&example.bug.id));
        }
    }
}
