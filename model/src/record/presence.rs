//! The releases whose model shows each finding, and each known limit that `findings` reports.

use std::collections::{BTreeMap, BTreeSet};

use fencepost_bugs::Bug;
use fencepost_bugs::KafkaRelease;
use fencepost_bugs::Status;
use fencepost_bugs::history::release_table;
use fencepost_engine::limits::Limits;
use fencepost_registry::config::Question;
use fencepost_registry::names::Name;
use fencepost_registry::release::Release;
use fencepost_registry::{ModelInstance, Registry};

use crate::bugs::{is_modelled, lines};
use crate::cause::{Case, Diagnoser, Repair};
use crate::cause::{fitting_limits, stored_runs};
use crate::compare::Wanted;
use crate::embedded::Record;

/// A search for a finding's counterexample under another release's rules gives up after this many states.
const EVIDENCE_STATES: u64 = 40_000;

/// By a bug's name, the releases at which its model starts and stops to show it, in turn.
pub(super) fn results(registry: &Registry) -> BTreeMap<&'static str, Vec<String>> {
    let mut all = BTreeMap::new();
    for finding in Bug::modelled_findings() {
        let mut releases = distinct_releases(finding.protocol);
        releases.extend(finding.stated_since);
        releases.extend(finding.fixed_in.iter().copied());
        all.insert(finding.name, changes(releases, |release| shown(finding, release, registry).is_some()));
    }
    for bug in Bug::all() {
        if bug.status == Status::Limit && bug.is_reported() {
            let is_shown =
                |release| stored_runs(bug).any(|steps| limit_shown(bug, &steps, release, registry).is_some());
            all.insert(bug.name, changes(distinct_releases(bug.protocol), is_shown));
        }
    }
    all
}

fn changes(releases: BTreeSet<KafkaRelease>, is_shown: impl Fn(KafkaRelease) -> bool) -> Vec<String> {
    let mut changes = Vec::new();
    for release in releases {
        if is_shown(release) == (changes.len() % 2 == 0) {
            changes.push(release.to_string());
        }
    }
    changes
}

/// Any other release has the same history as the one before it.
fn distinct_releases(protocol: &str) -> BTreeSet<KafkaRelease> {
    let bugs = Bug::past().filter(|bug| bug.protocol == protocol);
    let mut all: BTreeSet<_> = bugs.flat_map(|bug| bug.fixed_in.iter().copied().chain([bug.since])).collect();
    all.extend(release_table().features.iter().map(|feature| feature.since));
    all.extend(release_table().changes.iter().filter(|change| change.protocol == protocol).map(|change| change.since));
    all.extend(lines());
    all
}

/// The counterexample that the release's rules have in these stored bounds, if it has the limit's events.
fn limit_shown(limit: &Bug, steps: &Record, release: KafkaRelease, registry: &Registry) -> Option<Case> {
    let (protocol, diagnoser, version) =
        (Name::of(&steps.configuration).protocol, Diagnoser::quick(registry), release.to_string());
    let (instance, stored) =
        (registry.resolve(&steps.configuration).ok()?, Question::parse(&steps.configuration).ok()?);
    let base = Name { variant: &version, ..stored.parts() }.to_string();
    let question = Question { base, rules: Release::of(protocol, &version)?.fixes(), ..stored };
    let case = in_release(&diagnoser, instance.as_ref(), [&steps.path, &steps.property], question)?;
    let fits = fitting_limits(&case).any(|other| other == limit);
    (fits && Repair::of(limit).as_ref().is_none_or(|fix| !diagnoser.survives(&case, [fix]))).then_some(case)
}

/// The counterexample that the release's rules have in the finding's bounds, if the finding's fix removes it.
pub fn shown(finding: &Bug, release: KafkaRelease, registry: &Registry) -> Option<Case> {
    // The model of an older release can have code that came later.
    if !finding.affects(release) || !is_modelled(finding.protocol, release) {
        return None;
    }
    let (instance, diagnoser, version) =
        (registry.find(finding.configuration).ok()?, Diagnoser::quick(registry), release.to_string());
    let base = Name { variant: &version, ..Name::of(finding.configuration) }.to_string();
    // Another bug of the release could hide this one, or cause the same violation.
    let rules = Release::of(finding.protocol, &version)?.fixes();
    let question = Question { base, rules, ..Question::default() };
    let case = in_release(&diagnoser, instance.as_ref(), [finding.path, finding.properties[0]], question)?;
    Repair::of(finding).is_none_or(|fix| !diagnoser.survives(&case, [&fix])).then_some(case)
}

/// A stored violation of `instance` under a release's question. The caller tests its cause.
fn in_release(
    diagnoser: &Diagnoser<'_>,
    instance: &dyn ModelInstance,
    [path, property]: [&str; 2],
    question: Question,
) -> Option<Case> {
    let known = diagnoser.case_at(instance, &path.parse().expect("a stored path is valid"), property)?;
    let limits = Limits { states: Some(EVIDENCE_STATES), ..Limits::default() };
    let search = |question: &Question| Ok(diagnoser.searched(question.clone(), known.property, &limits));
    Wanted { known: &known, is_same: &|_, _| true, may_apply: &|_| false }.find(diagnoser, &[question], &search).ok()?
}
