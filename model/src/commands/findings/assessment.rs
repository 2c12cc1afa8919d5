//! Which bugs one release has, and which of them the user's settings rule out.

use fencepost_fixtures::variants::KafkaRelease;
use fencepost_fixtures::variants::history::Bug;

use crate::cause::{Lab, Repair};
use crate::embedded::{MODELS, Model};
use crate::engine::limits::Limits;
use crate::findings::{Finding, terms};
use crate::registry::custom::Question;
use crate::registry::names::Name;
use crate::registry::release::Release;
use crate::registry::{Registry, variant_of_release};
use crate::settings::{Check, Effect, Settings};

/// A search for a finding's counterexample under another release's rules gives up after this many states.
const EVIDENCE_STATES: u64 = 40_000;

/// What the user has said, apart from the release.
#[derive(Default)]
pub(super) struct Given {
    pub(super) settings: Settings,
    pub(super) bounds: Vec<Bound>,
    /// True if the user gave no setting at all.
    pub(super) is_empty: bool,
}

/// A model's bound from `--set`.
pub(super) struct Bound {
    pub(super) protocol: &'static str,
    pub(super) key: String,
    pub(super) value: String,
}

#[derive(Clone, Copy)]
pub(super) enum Source {
    /// fencepost found it, and Kafka has not fixed it.
    Finding(&'static Finding),
    /// Kafka fixed it in a later release.
    Fixed(&'static Bug),
}

/// A bug in code that the release has.
pub(super) struct Entry {
    pub(super) source: Source,
    pub(super) name: &'static str,
    pub(super) title: &'static str,
    pub(super) impact: &'static str,
    /// What shows the bug in this release. Empty if nothing does.
    pub(super) evidence: Vec<String>,
    pub(super) checks: Vec<Check>,
    /// The user's settings that rule it out, in words.
    pub(super) ruled_out: Option<String>,
}

impl Entry {
    /// True if the user may meet the bug.
    pub(super) fn applies(&self) -> bool {
        self.ruled_out.is_none() && !self.evidence.is_empty()
    }

    pub(super) fn is_finding(&self) -> bool {
        matches!(self.source, Source::Finding(_))
    }
}

pub(super) struct Assessment {
    pub(super) release: KafkaRelease,
    /// The findings, and then the bugs that Kafka fixed later, each most harmful first.
    pub(super) entries: Vec<Entry>,
}

impl Assessment {
    pub(super) fn new(release: KafkaRelease, given: &Given, registry: &Registry) -> Self {
        let is_modelled = |protocol| variant_of_release(protocol, &release.to_string()).is_some();
        let checks = |conditions: &[&'static str], effect| -> Vec<Check> {
            conditions.iter().filter_map(|condition| given.settings.check(condition, effect, release)).collect()
        };
        let mut entries = Vec::new();
        for finding in Finding::all().filter(|one| one.can_be_in(release) && is_modelled(one.notes.protocol)) {
            let (Finding { name, title, impact, notes, .. }, source) = (finding, Source::Finding(finding));
            let lists = [
                (notes.ruled_out_by, Effect::RulesOut),
                (notes.rarer_with, Effect::MakesRarer),
                (notes.despite, Effect::None),
            ];
            let checks: Vec<_> =
                lists.into_iter().flat_map(|(conditions, effect)| checks(conditions, effect)).collect();
            let bound = |key: &str| {
                let bound = given.bounds.iter().rfind(|bound| bound.key == key && bound.protocol == notes.protocol);
                bound.map(|bound| bound.value.clone())
            };
            let by_bounds = (!terms::meet(notes.needs, &bound)).then(|| "the bounds of --set".to_owned());
            let (ruled_out, evidence) = (reason(&checks).or(by_bounds), evidence(finding, release, registry));
            entries.push(Entry { source, name, title, impact, evidence, checks, ruled_out });
        }
        for bug in release.bugs().filter(|bug| bug.shown_by.is_some() && is_modelled(&bug.protocol)) {
            let of_protocol = Model::named(&bug.protocol).into_iter().flat_map(|model| model.off_if.iter().copied());
            let conditions: Vec<_> = of_protocol.chain(bug.ruled_out_by.iter().map(String::as_str)).collect();
            let (checks, evidence) = (checks(&conditions, Effect::RulesOut), vec!["model".to_owned()]);
            let (Bug { id: name, title, impact, .. }, ruled_out) = (bug, reason(&checks));
            entries.push(Entry { source: Source::Fixed(bug), name, title, impact, evidence, checks, ruled_out });
        }
        Self { release, entries }
    }

    pub(super) fn entry(&self, name: &str) -> Option<&Entry> {
        self.entries.iter().find(|entry| entry.name == name)
    }

    /// The bugs that the user may meet in this release, and whose code the other release lacks or has fixed.
    pub(super) fn only_here<'a>(&'a self, other: &'a Self) -> impl Iterator<Item = &'a Entry> {
        self.entries
            .iter()
            .filter(|entry| entry.applies() && other.entry(entry.name).is_none_or(|there| there.ruled_out.is_some()))
    }

    /// The subjects for which the models do not cover this release.
    pub(super) fn not_modelled(&self) -> Vec<&'static str> {
        let version = self.release.to_string();
        let missing = MODELS.iter().filter(|model| variant_of_release(model.name(), &version).is_none());
        missing.map(|model| model.subject).collect()
    }

    /// Where the models are not faithful to this release: each protocol with its sentences.
    pub(super) fn assumptions(&self) -> Vec<(&'static str, String)> {
        let version = self.release.to_string();
        let modelled = MODELS.iter().filter(|model| variant_of_release(model.name(), &version).is_some());
        let all =
            modelled.map(|model| (model.name(), self.release.assumptions(model.name()).collect::<Vec<_>>().join(" ")));
        all.filter(|(_, text)| !text.is_empty()).collect()
    }

    /// The arguments of `show` for a bug that Kafka fixed later.
    pub(super) fn counterexample(&self, bug: &Bug) -> String {
        let [bounds, property] = bug.shown_by.as_ref().expect("a listed bug has a counterexample");
        let version = self.release.to_string();
        // A mutant in the name replaces the release's other mutants, which could have shorter counterexamples.
        let mutant = bug.mutant.as_deref();
        format!("{} --violates {property}", Name { protocol: &bug.protocol, variant: &version, mutant, bounds })
    }
}

fn reason(checks: &[Check]) -> Option<String> {
    let values: Vec<_> = Check::ruling_out(checks).into_iter().flat_map(|check| check.values.clone()).collect();
    (!values.is_empty()).then(|| values.join(", "))
}

fn evidence(finding: &Finding, release: KafkaRelease, registry: &Registry) -> Vec<String> {
    let mut evidence = Vec::from_iter(model_shows(finding, release, registry).map(|()| "model".to_owned()));
    let notes = &finding.notes;
    for (kind, releases) in
        [("classes", notes.classes), ("cluster", notes.cluster), ("scripted controller", notes.scripted)]
    {
        let same = releases.iter().filter(|other| release.is_in(&[other]));
        evidence.extend(same.map(|other| format!("{kind} ({other})")));
    }
    evidence
}

/// Returns `Some` if the release's rules have a counterexample in the finding's bounds that its fix removes.
fn model_shows(finding: &Finding, release: KafkaRelease, registry: &Registry) -> Option<()> {
    let (subject, lab, version) =
        (registry.find(finding.configuration).ok()?, Lab::quick(registry), release.to_string());
    let base = Name { variant: &version, ..Name::of(finding.configuration) }.to_string();
    let property = subject.find_property(finding.properties[0]).ok()?;
    let script = subject.internal()?.script(&finding.path.parse().expect("a finding has a valid path"));
    // Another bug of the release could hide this one, or cause the same violation.
    let rules = Release::of(finding.notes.protocol, &version)?.fixes();
    let question = Question { base, rules, ..Question::default() };
    let limits = Limits { states: Some(EVIDENCE_STATES), ..Limits::default() };
    let case = lab.case(question.clone(), property, &script).or_else(|| lab.searched(question, property, &limits))?;
    Repair::of(finding).is_none_or(|fix| !lab.survives(&case, [&fix])).then_some(())
}
