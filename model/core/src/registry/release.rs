//! What the name of a Kafka release selects in a model: the closest variant, with the release's bugs and without the
//! features that it lacks. `fixtures/history.yaml` has the facts.

use fencepost_fixtures::trace::Protocol;
use fencepost_fixtures::variants::KafkaRelease;
use fencepost_fixtures::variants::bug_names::{is_id, resolve};
use fencepost_fixtures::variants::history::{Bug, history};

use super::GENERAL;
use super::custom::Question;
use super::shipped::Shipped;
use crate::engine::keys::{About, Key, text};
use crate::findings::{FINDINGS, terms};
use crate::protocols::tunable::Variant;

/// The value of a bug's key that removes the bug.
pub const FIXED: &str = "fixed";

/// The values of a rule that is named after a bug. Each state has a word for the bug and one for its fix.
const STATES: [[&str; 2]; 2] = [["present", "undone"], [FIXED, "applied"]];

/// The variant that is closest to the release, among those of `protocol`.
#[must_use]
pub fn closest<'a>(protocol: &str, variants: &'a [Variant], release: KafkaRelease) -> Option<&'a Variant> {
    // Classic groups have no table in the trace format.
    let traced = Protocol::ALL.into_iter().find(|known| known.name() == protocol);
    match traced.and_then(|protocol| release.variant(protocol)) {
        Some(closest) => variants.iter().find(|variant| variant.name == closest.name),
        None => variants.iter().find(|variant| release.is_in(variant.kafka)),
    }
}

/// The key of `--rule` for a bug that a mutant models, such as `kip_903`.
#[must_use]
pub fn key_of(bug: &Bug) -> String {
    bug.id.to_ascii_lowercase().replace('-', "_")
}

/// Replaces a rule such as `KIP-279=undone` or `KIP-279=applied` by the rules that Kafka changed for that bug.
pub(super) fn with_rules_of_bugs(protocol: &str, question: &Question) -> Question {
    let mut rules = Vec::new();
    for (name, value) in &question.rules {
        let place = STATES.iter().position(|words| words.contains(&value.as_str())).filter(|_| is_id(name));
        let ids = place.map_or_else(Vec::new, |_| resolve(name, []));
        let bugs = history().bugs.iter().filter(|bug| bug.protocol == protocol && ids.contains(&bug.id.as_str()));
        let own = bugs.flat_map(|bug| &bug.rules).filter_map(|[key, values @ ..]| Some((key, &values[place?])));
        let own: Vec<_> = own.map(|(key, value)| (key.clone(), value.clone())).collect();
        let value = place.map_or(value.as_str(), |place| STATES[place][0]);
        rules.extend(if own.is_empty() { vec![(name.clone(), value.to_owned())] } else { own });
    }
    Question { rules, ..question.clone() }
}

/// If `name` is a bug's name, says why `name=value` selects no rule in `protocol`, and what to use instead.
pub(super) fn why_no_rule(protocol: &str, name: &str, value: &str) -> Option<String> {
    let ids = resolve(name, []);
    let bugs = history().bugs.iter().filter(|bug| ids.contains(&bug.id.as_str()));
    let bug = bugs.min_by_key(|bug| bug.protocol != protocol)?;
    let Bug { id, protocol: own, since, .. } = bug;
    Some(if !STATES.as_flattened().contains(&value) {
        format!("{name}={value} is not allowed; a fix is `undone` or `applied`")
    } else if own != protocol {
        format!("{name} belongs to the model `{own}`")
    } else if let Some(mutant) = &bug.mutant {
        format!("{id} is a rule only in the releases that have it. To plant it, use {own}/VARIANT+{mutant}.")
    } else {
        format!("{id} has no rule of its own. Choose a release that has the bug, such as {since}.")
    })
}

/// A bug whose fix needs a feature that the question switches off.
pub(super) struct Returned {
    bug: &'static Bug,
    /// The bound that switches the feature.
    pub(super) switch: &'static str,
    /// True if the other bounds let the bug show.
    pub(super) shows: bool,
}

impl Returned {
    /// `bounds` have the question's values. A bound that is off by default only leaves the feature out of the model.
    pub(super) fn in_question(question: &Question, bounds: &[About]) -> Option<Self> {
        let value_of = |name: &str| bounds.iter().find(|key| key.name == name).map(|key| text(&key.value));
        history().bugs.iter().find_map(|bug| {
            let [switch, terms] = bug.returns_without.as_ref()?;
            let key = bounds.iter().find(|key| key.name == *switch && key.value == false)?;
            let is_given = question.bounds.iter().any(|(name, _)| key.is_named(name));
            is_given.then(|| Self { bug, switch, shows: terms::meet(terms, &value_of) })
        })
    }

    /// What a report must say. `is_checked` is true if a violation is then attributed to the bug.
    pub(super) fn note(&self, is_checked: bool) -> String {
        let Self { bug: Bug { id, title, protocol, shown_by, .. }, switch, .. } = self;
        let bounds = shown_by.as_ref().map_or(GENERAL, |[bounds, _]| bounds);
        let excused = format!(
            " This run may excuse that loss. `check {protocol}/latest/{bounds} --set {switch}=false` shows it."
        );
        format!(
            "With {switch}=false, every release has the bug of {id}: {title}.{}",
            if is_checked { "" } else { &excused }
        )
    }
}

/// One protocol in one release.
pub struct Release {
    pub(crate) version: KafkaRelease,
    protocol: &'static str,
    pub(super) variant: &'static str,
    /// The bounds and rules in which the release differs from the variant.
    pub(super) changes: Question,
    /// The release's bugs that mutants model. The flag is false once the user has fixed one.
    bugs: Vec<(&'static Bug, bool)>,
}

impl Release {
    /// Returns `None` if `name` is a variant's name, or no release that the protocol has a variant for.
    pub(crate) fn named(protocol: &'static str, variants: &[Variant], name: &str) -> Option<Self> {
        if variants.iter().any(|variant| variant.name == name) {
            return None;
        }
        let version = KafkaRelease::named(name)?;
        let variant = closest(protocol, variants, version)?;
        let latest = closest(protocol, variants, KafkaRelease::latest()).unwrap_or(variant);
        let has = |key: &str, value: &str| text(&variant.rules[key]) == value;
        let mut changes = Question::default();
        // An older design has the fixes of our findings, so that it shows only its own bug. The release has none.
        let findings = FINDINGS.iter().filter(|one| one.notes.protocol == protocol && one.can_be_in(version));
        for (key, _) in findings.filter_map(|finding| finding.notes.rule).filter(|(key, fix)| has(key, fix)) {
            changes.rules.push((key.to_owned(), text(&latest.rules[key])));
        }
        for bug in history().bugs.iter().filter(|bug| bug.protocol == protocol) {
            for [key, buggy, fixed] in &bug.rules {
                if bug.affects(version) {
                    changes.rules.push((key.clone(), buggy.clone()));
                } else if bug.is_fixed_in(version) && has(key, buggy) {
                    changes.rules.push((key.clone(), fixed.clone()));
                }
            }
        }
        for (key, value) in version.missing_features().flat_map(|feature| feature.without(protocol)) {
            let (list, key) =
                key.strip_prefix("rule.").map_or((&mut changes.bounds, key), |key| (&mut changes.rules, key));
            list.push((key.to_owned(), value.to_owned()));
        }
        let planted = version.bugs().filter(|bug| bug.protocol == protocol && bug.mutant.is_some() && !bug.alone);
        Some(Self { version, protocol, variant: variant.name, changes, bugs: planted.map(|bug| (bug, true)).collect() })
    }

    /// Like `Self::named`, for a protocol that is given by its name.
    #[must_use]
    pub fn of(protocol: &str, name: &str) -> Option<Self> {
        let shipped = Shipped::named(protocol)?;
        Self::named(shipped.name, &(shipped.variants)(), name)
    }

    /// The bounds that switch off the features that the release lacks.
    #[must_use]
    pub fn missing_bounds(self) -> Vec<(String, String)> {
        self.changes.bounds
    }

    /// The rules that remove all bugs that mutants model.
    #[must_use]
    pub fn fixes(&self) -> Vec<(String, String)> {
        self.bugs.iter().map(|(bug, _)| (key_of(bug), FIXED.to_owned())).collect()
    }

    /// Adds the bug, if it belongs to this protocol. Returns false if it does not.
    pub(super) fn add(&mut self, returned: &Returned) -> bool {
        let is_own = returned.bug.protocol == self.protocol;
        if is_own && self.bugs.iter().all(|(bug, _)| bug.id != returned.bug.id) {
            self.bugs.push((returned.bug, true));
        }
        is_own
    }

    /// Makes room for a mutant that the user has named.
    pub(super) fn without_mutants(self) -> Self {
        Self { bugs: Vec::new(), ..self }
    }

    pub(super) fn keys(&mut self) -> Vec<Key<'_>> {
        let keys = self.bugs.iter_mut().map(|(bug, is_present)| {
            Key::choice(
                &key_of(bug),
                is_present,
                [("present", true), (FIXED, false)],
                &format!("{}: {}", bug.id, bug.title),
            )
        });
        keys.collect()
    }

    /// The names of the mutants that the user has not fixed, and that can have an effect within `bounds`.
    pub(super) fn mutants(&self, bounds: &[About]) -> Vec<&'static str> {
        let value_of = |name: &str| bounds.iter().find(|key| key.name == name).map(|key| text(&key.value));
        let present =
            self.bugs.iter().filter(|(bug, is_present)| *is_present && terms::meet(&bug.only_with, &value_of));
        present.filter_map(|(bug, _)| bug.mutant.as_deref()).collect()
    }

    /// What a report must say about this release, in one paragraph. `None` if the variant models it faithfully.
    pub(super) fn assumptions(&self, bounds: &[About]) -> Option<String> {
        let (version, protocol) = (self.version, self.protocol);
        let bugs = || version.bugs().filter(|bug| bug.protocol == protocol && !bug.fixed.is_empty());
        let is_modelled = |bug: &Bug| {
            !bug.rules.is_empty() || bug.fixed_by.is_some() || self.bugs.iter().any(|(planted, _)| planted.id == bug.id)
        };
        let ids = |modelled: bool| {
            let ids = bugs().filter(|bug| is_modelled(bug) == modelled).map(|bug| bug.id.as_str());
            Some(ids.collect::<Vec<_>>().join(", ")).filter(|ids| !ids.is_empty())
        };
        let mut sentences =
            Vec::from_iter(ids(true).map(|ids| format!("It has these bugs that Kafka fixed later: {ids}.")));
        sentences.extend(ids(false).map(|ids| format!("This run leaves out: {ids}.")));
        for feature in version.missing_features() {
            let Some((key, off)) = feature.without(protocol).next() else { continue };
            let (title, id) = (&feature.title, &feature.id);
            sentences.push(match bounds.iter().find(|bound| bound.name == key).map(|bound| text(&bound.value)) {
                Some(value) if value != off => format!("It lacks {title} ({id}), although you set {key}={value}."),
                Some(_) => format!("It lacks {title} ({id}), so {key}={off}."),
                None => format!("It lacks {title} ({id})."),
            });
        }
        sentences.extend(version.assumptions(protocol).map(str::to_owned));
        let start = format!("The {protocol} model of Kafka {version} starts from the variant {}.", self.variant);
        (!sentences.is_empty()).then(|| format!("{start} {}", sentences.join(" ")))
    }
}

/// For a key whose values are releases, returns the value that stands for the release `name`.
pub(super) fn among_values(key: &About, name: &str) -> Option<String> {
    let release = KafkaRelease::named(name)?;
    let mut values = key.schema["enum"].as_array()?.iter().filter_map(serde_json::Value::as_str);
    values.rfind(|value| KafkaRelease::named(value).is_some_and(|known| known <= release)).map(str::to_owned)
}
