//! What the name of a bug selects: its counterexample, its fix, and the designs to compare.
//!
//! | module | subject |
//! |---|---|
//! | `example` | the counterexample of a bug in Kafka's history |
//! | `designs` | the overview and the KIPs' comparisons, from `model/designs.yaml` |
//! | `kip` | the configurations of one KIP's comparison |
//! | `nouns` | the words for the bounds |

mod designs;
mod example;
mod kip;
mod nouns;

use fencepost_fixtures::variants::KafkaRelease;
use fencepost_fixtures::variants::design::Fix;
use fencepost_fixtures::variants::history::history;

pub(crate) use self::designs::{Design, designs, releases_and_fix};
pub(crate) use self::example::Example;
pub(crate) use self::kip::{Column, Comparison, Promise, Rejected, changed};
pub(crate) use self::nouns::{inflected, not_tried, total, tried, with_meant_keys};
use crate::bugs::Known;
use crate::cause::{Diagnosis, Mistake, Repair, Told};
use crate::engine::keys::text;
use crate::engine::path::Indices;
use crate::engine::story::Story;
use crate::findings::{FINDINGS, Finding};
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
    // A name can mean one bug above its others, as `KIP-320` means the brokers' bug. `KIP-534` does not.
    let lead = Known::named(name);
    lead.into_iter().chain(resolved.filter(|bug| lead.is_none_or(|lead| lead.name() != bug.name()))).collect()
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
    match configuration.or_else(|| Some(Rejected::named(base)?.configuration)) {
        Some(configuration) => Question::parse(&(configuration + changes)),
        None if bugs.is_empty() => Question::parse(name),
        None => Err(QuestionError::Invalid(format!("no model has a configuration that shows {base}"))),
    }
}

fn is_own(finding: &Finding, subject: &dyn Subject, path: &Indices) -> bool {
    [(finding.configuration, finding.path), finding.story()].contains(&(subject.name(), &path.to_string()))
}

/// Explains a violation, for every command and page. On a bug's own steps, its description is about the first step that
/// differs with its fix, so that step is called the bug.
pub(crate) fn mistake_in(registry: &Registry, told: Told<'_>, diagnosis: Option<&Diagnosis>) -> Mistake {
    let (mistake, Told { subject, path, property, .. }) = (Mistake::of(registry, told, diagnosis), told);
    let has_no_spare_step = || {
        subject.internal().zip(subject.find_property(property).ok()).is_some_and(|(model, index)| {
            model.replayed(&model.shortened(&model.script(path), index)).steps() >= path.steps()
        })
    };
    let is_example = |one: Example| {
        one.property == property
            && one.is_in(subject, registry)
            && one.path.as_ref().map_or_else(has_no_spare_step, |own| own == path)
    };
    let is_told = |[configuration, id, steps]: [&str; 3]| {
        id == property
            && steps == path.to_string()
            && registry.resolve(configuration).is_ok_and(|own| own.name() == subject.name())
    };
    if mistake.cause.kafka_bug().and_then(|bug| told_steps(&bug.id)).is_some_and(is_told) {
        return at_first_decision(mistake.established(), told.story);
    }
    // A bug that Kafka has not fixed is a known limit with the same fix.
    let unfixed =
        || history().bugs.iter().find(|bug| bug.fixed.is_empty() && Repair::of_bug(bug) == mistake.cause.repair());
    let has_own_steps = mistake.cause.finding().is_some_and(|finding| is_own(finding, subject, path))
        || mistake.cause.kafka_bug().or_else(unfixed).and_then(Example::of).is_some_and(is_example);
    if has_own_steps { mistake.established() } else { mistake }
}

/// The configuration, the id of the property and the path that the text and the page of the bug with this id show, if
/// those are not its example's.
pub(crate) fn told_steps(id: &str) -> Option<[&'static str; 3]> {
    Some(designs().told.get(id)?.each_ref().map(String::as_str))
}

/// The runs can first differ in what would happen to a message. The bug is then the step that decides on that message.
fn at_first_decision(mistake: Mistake, story: &Story) -> Mistake {
    let Some(fixed) = mistake.fix.as_ref().map(|fix| &fix.story) else { return mistake };
    let decides = |step: &usize| story.frames[*step].scene.events != fixed.frames[*step].scene.events;
    let step = (mistake.step..story.frames.len()).find(decides).unwrap_or(mistake.step);
    let (instead, mut mistake) = (story.instead(fixed, step), mistake);
    (mistake.step, mistake.instead) = (step, instead);
    mistake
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
