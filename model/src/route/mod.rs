//! What the name of a bug selects: its counterexample, its fix, and the designs to compare.
//!
//! | module | subject |
//! |---|---|
//! | `example` | the counterexample of a bug in Kafka's history |
//! | `designs` | the overview and the KIPs' comparisons, from `model/designs.yaml` |
//! | `kip` | the configurations of one KIP's comparison |

mod designs;
mod example;
mod kip;

use fencepost_fixtures::variants::KafkaRelease;
use fencepost_fixtures::variants::design::Fix;
use fencepost_fixtures::variants::history::history;

pub(crate) use self::designs::{Design, designs, releases_and_fix};
pub(crate) use self::example::Example;
pub(crate) use self::kip::{Comparison, Promise};
use crate::bugs::Known;
use crate::cause::{Cause, Lab, known_cause, stored_cause};
use crate::engine::keys::text;
use crate::engine::path::Indices;
use crate::findings::FINDINGS;
use crate::registry::custom::{Question, QuestionError};
use crate::registry::names::Name;
use crate::registry::release::fixes;
use crate::registry::{Registry, Subject};

/// The bugs that a name selects. A program without Kafka's protocols knows none.
pub(crate) fn bugs_named(name: &str, registry: &Registry) -> Vec<Known> {
    if FINDINGS.iter().all(|finding| registry.finding(finding.name).is_none()) {
        return Vec::new();
    }
    kafka_bugs_named(name)
}

/// Like [`bugs_named`], for a caller that has run Kafka's protocols.
pub(crate) fn kafka_bugs_named(name: &str) -> Vec<Known> {
    let resolved = Fix::named(fixes(), name).into_iter().filter_map(|fix| Known::named(fix.name));
    let lead = lead_named(name);
    lead.into_iter().chain(resolved.filter(|bug| lead.is_none_or(|lead| lead.name() != bug.name()))).collect()
}

/// The one bug that a name means above its others, as `KIP-320` means the brokers' bug. `KIP-534` has none.
pub(crate) fn lead_named(name: &str) -> Option<Known> {
    Known::named(name)
}

/// Parses a configuration's name. A bug's name at its start stands for the configuration of that bug's counterexample.
pub(crate) fn question_named(name: &str, registry: &Registry) -> Result<Question, QuestionError> {
    let (base, changes) = name.split_at(name.find(':').unwrap_or(name.len()));
    let bugs = if base.contains('/') { Vec::new() } else { bugs_named(base, registry) };
    let configuration = bugs.iter().find_map(|bug| match bug {
        Known::Finding(finding) if !finding.configuration.is_empty() => Some(finding.configuration.to_owned()),
        Known::Fixed(bug) => Some(Example::of(bug)?.configuration),
        Known::Limit(limit, protocol) => Some(limit.steps(protocol)?.configuration),
        Known::Finding(_) => None,
    });
    match configuration {
        Some(configuration) => Question::parse(&(configuration + changes)),
        None if bugs.is_empty() => Question::parse(name),
        None => Err(QuestionError::Invalid(format!("no model has a configuration that shows {base}"))),
    }
}

/// The known cause of a path's violation, however the user has arrived at that path. A bug's own steps have that bug.
pub(crate) fn cause_of(registry: &Registry, subject: &dyn Subject, path: &Indices, property: &str) -> Option<Cause> {
    let (lab, index) = (Lab::quick(registry), subject.find_property(property).ok()?);
    let case = lab.case(Question::parse(subject.name()).ok()?, index, &subject.internal()?.script(path))?;
    let steps = (subject.name(), path.to_string());
    let steps = (steps.0, steps.1.as_str());
    let finding = FINDINGS.iter().find(|one| {
        one.properties.contains(&property) && [(one.configuration, one.path), one.story()].contains(&steps)
    });
    let example = || {
        let mut all = history().bugs.iter().filter(|bug| bug.protocol == case.custom.protocol).filter_map(Example::of);
        let is_here =
            |one: &Example| registry.resolve(&one.configuration).is_ok_and(|own| own.name() == subject.name());
        all.find(|one| one.path.as_ref() == Some(path) && is_here(one) && !lab.survives(&case, [&one.fix]))
            .map(|one| one.cause())
    };
    let stored = || stored_cause(subject.name(), property).filter(|cause| cause.fits(&case));
    finding.map(Cause::Finding).or_else(example).or_else(stored).or_else(|| known_cause(registry, subject, index, path))
}

/// The release within the bounds of `configuration`, even if their name means other bounds for that release.
fn in_release(configuration: &str, release: KafkaRelease, registry: &Registry) -> Result<Question, QuestionError> {
    let own = Question::parse(configuration)?;
    let wanted = registry.customize(&own)?.bounds;
    let base = Name { variant: &release.to_string(), mutant: None, ..Name::of(&own.base) }.to_string();
    let mut question = Question { base, rules: Vec::new(), ..own };
    let named = registry.customize(&question)?;
    let differing = wanted.iter().filter(|key| named.bound(&key.name).as_ref() != Some(&key.value));
    question.bounds.extend(differing.map(|key| (key.name.clone(), text(&key.value))));
    Ok(question)
}

/// Why no trace passes with the bug and fails with its fix, if a model has it.
pub(crate) fn why_untraced(name: &str) -> Option<String> {
    let mut lines = include_str!("../../untraced.txt").lines().filter_map(|line| line.split_once(' '));
    lines
        .find(|(own, _)| *own == name)
        .map(|(_, why)| format!("No trace tells {name} from its fix, because {}", why.trim()))
}
