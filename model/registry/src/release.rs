//! What a model adds to a [`Design`]: the bounds of the features that a release lacks, the mutants that have an effect
//! within the bounds, and the assumptions that a report must state.

use fencepost_bugs::Bug;
use fencepost_bugs::KafkaRelease;
use fencepost_bugs::design::{Design, Family, PRESENT};
pub use fencepost_bugs::design::{FIXED, closest};

use super::GENERAL;
use super::config::Question;
use super::shipped::Shipped;
use crate::terms;
use fencepost_engine::keys::{About, Key, text};

/// The design of a variant or a release, with the mutants that the model has. `mutant` replaces those.
pub(super) fn start(family: &Family<'_>, name: &str, mutant: Option<&str>) -> Option<Design> {
    let mut design = family.design(name)?;
    design.planted.retain(|bug| bug.mutant.is_some());
    if mutant.is_some() {
        design.planted = family.own_fixes().filter_map(Bug::planted).filter(|bug| bug.mutant == mutant).collect();
    }
    Some(design)
}

/// Rejects the bugs that the model cannot plant, or cannot plant together with `mutant`.
pub(super) fn check_planted(bugs: &[&Bug], mutant: Option<&str>) -> Result<(), String> {
    for Bug { name: id, mutant: own, .. } in bugs {
        if own.is_none() {
            return Err(format!("no model has {id}; only `fencepost-conformance replay` can undo its fix"));
        }
        if mutant.is_some() {
            return Err(format!("the model cannot combine {id} with the design's other mutants"));
        }
    }
    Ok(())
}

/// True if the bug's mutant can have an effect within `bounds`.
pub(super) fn has_effect(bug: &Bug, bounds: &[About]) -> bool {
    terms::meet(bug.only_with, &|name| bounds.iter().find(|key| key.name == name).map(|key| text(&key.value)))
}

/// A fix that a question applies or undoes, and that may have no effect.
pub(super) struct IdleFix {
    /// As in "applying KIP-101".
    change: String,
    /// Its bug, if that has an effect only within some bounds.
    bug: Option<&'static Bug>,
    /// Why it has no effect within any bounds.
    reason: Option<&'static str>,
}

impl IdleFix {
    /// `None` if the change has an effect within `bounds`.
    pub(super) fn warning(&self, bounds: &[About]) -> Option<String> {
        match self.bug.filter(|bug| !has_effect(bug, bounds)) {
            Some(bug) => Some(format!("{} has an effect only in bounds with `{}`", self.change, bug.only_with)),
            None => Some(format!("{} has no effect, because {}", self.change, self.reason?)),
        }
    }
}

/// The fixes that `rules` apply or undo. The designs are those before and after the rules.
pub(super) fn idle_fixes(
    family: &Family<'_>,
    rules: &[(String, String)],
    [start, design]: [&Design; 2],
) -> Vec<IdleFix> {
    let is_moved = |fix: &Bug| start.has(fix) != design.has(fix);
    let mut repeated = Vec::new();
    for (index, (name, value)) in rules.iter().enumerate() {
        // A printed file has every mutant's key, with another pair of words.
        let is_named = ["applied", "undone"].iter().any(|word| value.eq_ignore_ascii_case(word));
        let fixes = if is_named { Bug::among(family.fixes, name) } else { continue };
        let without = || family.changed(start, &[&rules[..index], &rules[index + 1..]].concat());
        if !fixes.iter().any(|fix| is_moved(fix)) && without().is_ok_and(|other| other.design == *design) {
            repeated.extend(fixes.iter().map(|fix| fix.name));
        }
    }
    let idle = |fix: &'static Bug| {
        let is_left_out = |bug: &Bug| start.release.is_some_and(|release| !bug.is_modelled_in(release));
        let (bug, reason) = match fix.planted() {
            Some(bug) if is_left_out(bug) => (None, Some("the model of this release leaves that bug out")),
            bug if is_moved(fix) => (bug, None),
            bug if design.has(fix) => (bug, Some("the design already has that fix")),
            bug => (bug, Some("the design lacks that fix")),
        };
        IdleFix {
            change: format!("{} {}", if design.has(fix) { "applying" } else { "undoing" }, fix.name),
            bug,
            reason,
        }
    };
    let is_asked = |fix: &&Bug| !rules.is_empty() && (repeated.contains(&fix.name) || is_moved(fix));
    family.own_fixes().filter(is_asked).map(idle).collect()
}

/// The rule that switches the bug's mutant.
pub(super) fn key_of(bug: &Bug, mut is_present: bool) -> About {
    Key::choice(&bug.key(), &mut is_present, [(PRESENT, true), (FIXED, false)], &format!("{}: {}", bug.name, bug.title))
        .about
}

/// A bug whose fix needs a feature that the question switches off.
pub(super) struct Returned {
    pub(super) bug: &'static Bug,
    /// The bound that switches the feature.
    pub(super) switch: &'static str,
    /// True if the other bounds let the bug show.
    pub(super) shows: bool,
}

impl Returned {
    /// `bounds` have the question's values. A bound that is off by default only leaves the feature out of the model.
    pub(super) fn in_question(question: &Question, bounds: &[About]) -> Option<Self> {
        let value_of = |name: &str| bounds.iter().find(|key| key.name == name).map(|key| text(&key.value));
        Bug::past().find_map(|bug| {
            let [switch, terms] = bug.returns_without.as_ref()?;
            let key = bounds.iter().find(|key| key.name == *switch && key.value == false)?;
            let is_given = question.bounds.iter().any(|(name, _)| key.is_named(name));
            is_given.then(|| Self { bug, switch, shows: terms::meet(terms, &value_of) })
        })
    }

    /// What a report must say. `is_checked` is true if a violation is then attributed to the bug.
    pub(super) fn note(&self, is_checked: bool) -> String {
        let Self { bug: Bug { name: id, title, protocol, shown_by, .. }, switch, .. } = self;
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
    /// The release's bugs that mutants model.
    bugs: Vec<&'static Bug>,
}

impl Release {
    pub(super) fn new(protocol: &'static str, design: &Design) -> Option<Self> {
        Some(Self { version: design.release?, protocol, variant: design.variant, bugs: design.planted.clone() })
    }

    /// Returns `None` if `name` is a variant's name, or no release that the protocol has a variant for.
    #[must_use]
    pub fn of(protocol: &str, name: &str) -> Option<Self> {
        let shipped = Shipped::named(protocol)?;
        let family = Family {
            models: &[protocol],
            variants: (shipped.variants)(),
            fixed: shipped.fixed,
            fixes: Bug::of_kafka(),
        };
        Self::new(shipped.name, &start(&family, name, None)?)
    }

    /// The bounds that switch off the features that the release lacks.
    #[must_use]
    pub fn missing_bounds(&self) -> Vec<(String, String)> {
        let changes = self.version.missing_features().flat_map(|feature| feature.without(self.protocol));
        changes
            .filter(|(key, _)| !key.starts_with("rule."))
            .map(|(key, value)| (key.to_owned(), value.to_owned()))
            .collect()
    }

    /// The rules that remove all bugs that mutants model.
    #[must_use]
    pub fn fixes(&self) -> Vec<(String, String)> {
        self.bugs.iter().map(|bug| (bug.key(), FIXED.to_owned())).collect()
    }

    /// `None` if the variant models the release faithfully.
    /// The question has applied the fixes of the bugs in `removed`.
    pub(super) fn assumptions(&self, removed: &[&Bug]) -> Option<Assumptions> {
        let (version, protocol) = (self.version, self.protocol);
        let bugs = || version.bugs().filter(|bug| bug.protocol == protocol && !bug.fixed_in.is_empty());
        let is_modelled = |bug: &Bug| !bug.rules.is_empty() || self.bugs.contains(&bug) && bug.is_modelled_in(version);
        let ids = |modelled: bool| {
            let ids = bugs().filter(|bug| is_modelled(bug) == modelled && !removed.contains(bug));
            let ids = ids.map(|bug| bug.name);
            Some(ids.collect::<Vec<_>>().join(", ")).filter(|ids| !ids.is_empty())
        };
        let mut first =
            vec![format!("The {protocol} model of Kafka {version} starts from the variant {}.", self.variant)];
        first.extend(ids(true).map(|ids| format!("It has these bugs that Kafka fixed later: {ids}.")));
        first.extend(ids(false).map(|ids| format!("This run leaves out: {ids}.")));
        let missing = version.missing_features().filter_map(|feature| {
            let (key, off) = feature.without(protocol).next()?;
            Some([format!("It lacks {} ({})", feature.title, feature.id), key.to_owned(), off.to_owned()])
        });
        let missing: Vec<_> = missing.collect();
        let mut last: Vec<_> = version.assumptions(protocol).map(str::to_owned).collect();
        last.extend(version.unseen_after().map(|known| {
            format!(
                "The last known release of this line is {known}, so the model can have bugs that {version} has fixed."
            )
        }));
        (first.len() + missing.len() + last.len() > 1).then(|| Assumptions { first: first.join(" "), missing, last })
    }
}

/// What a report must say about a release.
pub(super) struct Assumptions {
    first: String,
    /// For each feature that it lacks: the start of a sentence, the feature's key, and the value that switches it off.
    missing: Vec<[String; 3]>,
    last: Vec<String>,
}

impl Assumptions {
    /// The paragraph for a question with these bounds.
    pub(super) fn within(&self, bounds: &[About]) -> String {
        let mut sentences = vec![self.first.clone()];
        for [lacks, key, off] in &self.missing {
            sentences.push(match bounds.iter().find(|bound| bound.name == *key).map(|bound| text(&bound.value)) {
                Some(value) if value != *off => format!("{lacks}, although you set {key}={value}."),
                Some(_) => format!("{lacks}, so {key}={off}."),
                None => format!("{lacks}."),
            });
        }
        self.last.iter().fold(sentences.join(" "), |all, one| all + " " + one)
    }
}

/// For a key whose values are releases, returns the value that stands for the release `name`.
pub(super) fn among_values(key: &About, name: &str) -> Option<String> {
    // Parsing a release is slow, and each starts with a digit.
    let values = key.options().iter().filter_map(serde_json::Value::as_str);
    let values = values.filter(|value| value.starts_with(|first: char| first.is_ascii_digit()));
    let mut releases = values.filter_map(|value| Some((value, KafkaRelease::named(value)?))).peekable();
    let release = releases.peek().and_then(|_| KafkaRelease::named(name))?;
    releases.rfind(|(_, known)| *known <= release).map(|(value, _)| value.to_owned())
}
