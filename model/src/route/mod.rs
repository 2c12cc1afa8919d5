//! What the name of a bug selects: its counterexample, its fix, and the designs to compare.
//!
//! | module | subject |
//! |---|---|
//! | `named` | one bug's title, fix and runs |
//! | `traced` | the run that its traces record |
//! | `designs` | the overview and the KIPs' comparisons, from `model/data/designs.yaml` |
//! | `comparison` | the tables of a KIP or a bug |
//! | `proposal` | the names of the designs that the KIPs discussed |
//! | `run_code` | the short form of a run |
//! | `nouns` | the words for the bounds |

mod comparison;
pub(crate) mod designs;
pub(crate) mod named;
pub(crate) mod nouns;
pub(crate) mod proposal;
pub(crate) mod run_code;
mod traced;

use fencepost_bugs::Bug;
use fencepost_bugs::KafkaRelease;
use fencepost_engine::keys::text;
use fencepost_engine::timeline::Timeline;
use fencepost_registry::ComparedInstance;
use fencepost_registry::config::{Question, QuestionError};
use fencepost_registry::names::Name;
use fencepost_registry::shipped::Shipped;
use fencepost_registry::{Registry, variant_of_release};

pub(crate) use self::comparison::{Column, Comparison, Rejected, Table};
pub(crate) use self::designs::{Design, designs, releases_and_fix};
use self::named::past_bug_of;
pub(crate) use self::named::{BugRun, NamedBug, Violation};
pub(crate) use self::nouns::{inflected, not_tried, total, tried, with_meant_keys};
pub(crate) use self::proposal::Proposal;
use crate::cause::{Diagnosis, Mistake, ViolatingPath};

/// The bugs that a name selects. A program without Kafka's protocols knows none.
pub(crate) fn bugs_named(name: &str, registry: &Registry) -> Vec<&'static Bug> {
    if Bug::modelled_findings().all(|finding| registry.finding(finding.name).is_none()) {
        return Vec::new();
    }
    kafka_bugs_named(name)
}

/// Like `bugs_named`, for a caller that has run Kafka's protocols.
pub fn kafka_bugs_named(name: &str) -> Vec<&'static Bug> {
    let resolved = Bug::among(Bug::of_kafka(), name).into_iter();
    // A name can mean one bug above its others, as `KIP-320` means the brokers' bug. `KIP-534` does not.
    let lead = Bug::named(name);
    lead.into_iter().chain(resolved.filter(|bug| lead != Some(*bug))).collect()
}

/// Parses a configuration's name. A bug's name at its start stands for the configuration of that bug's counterexample.
pub(crate) fn question_named(name: &str, registry: &Registry) -> Result<Question, QuestionError> {
    let (base, changes) = name.split_at(name.find(':').unwrap_or(name.len()));
    let bugs = if base.contains('/') { Vec::new() } else { bugs_named(base, registry) };
    let configuration = bugs.iter().copied().find_map(NamedBug::of).map(|bug| bug.shortest.configuration);
    match configuration.or_else(|| Some(Proposal::named(base)?.1.configuration.clone())) {
        Some(configuration) => Question::parse(&(configuration + changes)),
        None if bugs.is_empty() => Question::parse(name),
        None => Err(QuestionError::Invalid(format!("no model has a configuration that shows {base}"))),
    }
}

/// Explains a violation, for every command and page. On a bug's own steps, its description is about the first step that
/// differs with its fix, so that step is called the bug.
pub(crate) fn mistake_in(registry: &Registry, violating: ViolatingPath<'_>, diagnosis: Option<&Diagnosis>) -> Mistake {
    let (mistake, ViolatingPath { instance, path, property, .. }) =
        (Mistake::of(registry, violating, diagnosis), violating);
    let has_no_spare_step = || {
        instance.find_property(property).is_ok_and(|index| {
            instance.replayed(&instance.shortened(&instance.script(path), index)).steps() >= path.steps()
        })
    };
    let is_run_of = |bug: &NamedBug, run: &BugRun| {
        // A finding's steps can violate several of its properties.
        (run.property == property || bug.finding().is_some())
            && run.is_in(instance, registry)
            && run.path.as_ref().map_or_else(has_no_spare_step, |own| own == path)
    };
    let causes = [mistake.cause.finding(), past_bug_of(&mistake.cause)];
    for bug in causes.into_iter().flatten().filter_map(NamedBug::of) {
        if is_run_of(&bug, &bug.shortest) {
            return mistake.established();
        }
        if is_run_of(&bug, bug.shown()) {
            let mistake = mistake.established();
            return if bug.past().is_some() { at_first_decision(mistake, violating.timeline) } else { mistake };
        }
    }
    mistake
}

/// The runs can first differ in what would happen to a message. The bug is then the step that decides on that message.
fn at_first_decision(mistake: Mistake, timeline: &Timeline) -> Mistake {
    let Some(fixed) = mistake.fix.as_ref().map(|fix| &fix.timeline) else { return mistake };
    let decides = |step: &usize| timeline.frames[*step].scene.events != fixed.frames[*step].scene.events;
    let step = (mistake.step..timeline.frames.len()).find(decides).unwrap_or(mistake.step);
    let (instead, mut mistake) = (timeline.instead(fixed, step), mistake);
    (mistake.step, mistake.instead) = (step, instead);
    mistake
}

/// The release within the bounds of `own`, even if their name means other bounds for that release.
fn in_release(own: &Question, release: KafkaRelease, registry: &Registry) -> Result<Question, QuestionError> {
    let wanted = registry.configure(own)?.bounds;
    let base = Name { variant: &release.to_string(), mutant: None, ..own.parts() }.to_string();
    let mut question = Question { base, rules: Vec::new(), ..own.clone() };
    let named = registry.configure(&question)?;
    let differing = wanted.iter().filter(|key| named.bound(&key.name).as_ref() != Some(&key.value));
    question.bounds.extend(differing.map(|key| (key.name.clone(), text(&key.value))));
    Ok(question)
}

/// The release that a configuration stands for, unless it has a mutant or changed rules.
pub(crate) fn release_of(instance: &dyn ComparedInstance) -> Option<KafkaRelease> {
    let question = instance.question();
    let name = question.parts();
    if name.mutant.is_some() || !question.rules.is_empty() {
        return None;
    }
    let version = KafkaRelease::named(name.variant).filter(|release| release.to_string() == name.variant);
    let latest = KafkaRelease::latest();
    version
        .or_else(|| (variant_of_release(instance.model(), &latest.to_string()) == Some(name.variant)).then_some(latest))
}

/// A design without changes, as in "Kafka 4.4.0" or "the fixed variant".
pub(crate) fn design_in_words(design: &dyn ComparedInstance) -> String {
    let variant = design.question().parts().variant;
    match release_of(design) {
        Some(release) => format!("Kafka {release}"),
        None if Shipped::named(design.model()).is_some_and(|one| one.fixed == variant) => {
            "the fixed variant".to_owned()
        }
        None => format!("the variant {variant}"),
    }
}

/// Why no trace passes with the bug and fails with its fix, if a model has it.
pub(crate) fn why_untraced(name: &str) -> Option<String> {
    let mut lines = include_str!("../../data/untraced.txt").lines().filter_map(|line| line.split_once(' '));
    lines
        .find(|(own, _)| *own == name)
        .map(|(_, why)| format!("No trace tells {name} from its fix, because {}", why.trim()))
}
