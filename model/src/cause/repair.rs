//! The single changes that bring a design closer to the fixed variant.

use std::fmt;

use fencepost_bugs::design::is_part_of;
use fencepost_bugs::{Bug, Cost};
use fencepost_engine::keys::text;
use fencepost_registry::config::{ComparedConfig, Question};
use fencepost_registry::names::Name;
use fencepost_registry::release::{FIXED, closest};
use fencepost_registry::shipped::Shipped;
use indexmap::IndexMap;

use fencepost_bugs::KafkaRelease;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Repair {
    /// Removes the planted bug with this name.
    Mutant(String),
    /// Runs the baseline program instead of this one.
    Patch,
    Rule {
        key: String,
        value: String,
        /// The other rules that one of Kafka's fixes changed together with it.
        with: Vec<(String, String)>,
    },
}

impl Repair {
    pub fn rule(key: &str, value: &str) -> Self {
        Self::Rule { key: key.to_owned(), value: value.to_owned(), with: Vec::new() }
    }

    fn of_rules<'a>(rules: impl Iterator<Item = (&'a str, &'a str)>) -> Option<Self> {
        let mut rules = rules.map(|(key, value)| (key.to_owned(), value.to_owned()));
        let (key, value) = rules.next()?;
        Some(Self::Rule { key, value, with: rules.collect() })
    }

    /// The whole change that fixes the bug. `None` if no model has one.
    pub fn of(bug: &Bug) -> Option<Self> {
        bug.mutant.map(|mutant| Self::Mutant(mutant.to_owned())).or_else(|| Self::of_rules(bug.fixed_rules()))
    }

    /// The rules of Kafka's fix that the design lacks, if its rules have the bug.
    pub(crate) fn within(bug: &'static Bug, config: &ComparedConfig) -> Option<Self> {
        let has =
            |key: &str, value: &str| config.rules.iter().any(|rule| rule.name == key && text(&rule.value) == value);
        if has(&bug.key(), "present") {
            return Some(Self::rule(&bug.key(), FIXED));
        }
        // A rule may still have the value of an earlier bug. A later value must stay.
        let is_buggy = |key: &str| {
            fixed_bugs(config).flat_map(|any| &any.rules).any(|[other, buggy, _]| *other == key && has(key, buggy))
        };
        let has_bug = bug.rules.iter().any(|[key, buggy, _]| has(key, buggy));
        let earlier = fixed_bugs(config).filter(|other| bug.builds_on.as_ref() == Some(&other.name));
        Self::of_rules(
            bug.fixed_rules().chain(earlier.flat_map(Bug::fixed_rules)).filter(|(key, _)| has_bug && is_buggy(key)),
        )
    }

    /// The fixes of Kafka that `config` lacks, if it has changed only rules of `release`, which lacks them too.
    pub(super) fn of_kafka(config: &ComparedConfig, release: &ComparedConfig) -> Vec<(&'static Bug, Self)> {
        let is_in_release =
            |bug: &&'static Bug| Self::within(bug, release).is_some_and(|fix| fix.kafka_bugs(release).contains(bug));
        fixed_bugs(config).filter(is_in_release).filter_map(|bug| Some((bug, Self::within(bug, config)?))).collect()
    }

    /// One change that sets the rules of all `repairs`.
    pub(super) fn together(repairs: &[Self]) -> Option<Self> {
        let rules: IndexMap<_, _> = repaired(&Question::default(), repairs).rules.into_iter().collect();
        Self::of_rules(rules.iter().map(|(key, value)| (key.as_str(), value.as_str())))
    }

    /// True if `whole` is this change, or sets all its rules in the same way.
    pub(crate) fn is_part_of(&self, whole: &Self) -> bool {
        let Self::Rule { key, value, with } = self else { return self == whole };
        whole.includes(&Self::rule(key, value))
            && with.iter().all(|(key, value)| whole.includes(&Self::rule(key, value)))
    }

    /// The bugs of Kafka's history whose fix is exactly this change, even if a user has put them into the design.
    pub(super) fn historic_bugs(&self, config: &ComparedConfig) -> impl Iterator<Item = &'static Bug> {
        fixed_bugs(config).filter(|bug| {
            Self::of(bug).as_ref() == Some(self) && (bug.mutant.is_some() || Self::within(bug, config).is_some())
        })
    }

    /// True if the design has the bug's mutant or one of its rules, and this change replaces that.
    pub(super) fn removes(&self, bug: &'static Bug, config: &ComparedConfig) -> bool {
        match self {
            Self::Mutant(mutant) => bug.mutant == Some(mutant.as_str()),
            Self::Patch => false,
            Self::Rule { key, .. } => Self::within(bug, config).is_some_and(|fix| fix.changes(key)),
        }
    }

    /// The findings that this change fixes.
    pub(crate) fn findings(&self, protocol: &str) -> impl Iterator<Item = &'static Bug> {
        Bug::modelled_findings()
            .filter(move |finding| finding.protocol == protocol && Self::of(finding).as_ref() == Some(self))
    }

    /// True if the repair removes a patch or a mutant, or changes a rule in which the design follows neither Kafka nor a fix.
    pub(super) fn undoes_a_change(&self, config: &ComparedConfig) -> bool {
        let Some(rule) = config.rules.iter().find(|rule| self.changes(&rule.name)) else { return true };
        let own = Self::rule(&rule.name, &text(&rule.value));
        let is_standard =
            kafka_and_fixed(config).is_some_and(|all| all.iter().any(|rules| rules[&rule.name] == rule.value));
        !is_standard && own.findings(config.model()).next().is_none()
    }

    /// The bugs that this change fixes, if the design is a Kafka release that has them.
    pub(crate) fn kafka_bugs(&self, config: &ComparedConfig) -> Vec<&'static Bug> {
        let bugs: Vec<_> = fixed_bugs(config).filter(|bug| Self::within(bug, config).as_ref() == Some(self)).collect();
        if bugs.is_empty() {
            return bugs;
        }
        let Some(shipped) = Shipped::named(config.model()) else { return Vec::new() };
        let question = config.question();
        let is_unreleased =
            (shipped.variants)().iter().any(|one| one.name == question.parts().variant && one.kafka.is_empty());
        let sets = |key: &str| self.changes(key) || matches!(self, Self::Rule { key: own, .. } if is_part_of(own, key));
        if is_unreleased || question.rules.iter().any(|(key, _)| sets(key)) { Vec::new() } else { bugs }
    }

    /// True if this change makes the other one too. A part of one of Kafka's fixes is no repair by itself.
    fn includes(&self, other: &Self) -> bool {
        let Self::Rule { key, value, with } = self else { return false };
        *other == Self::rule(key, value) || with.iter().any(|(key, value)| *other == Self::rule(key, value))
    }

    /// True if the design has a bug in this rule, and the change goes beyond Kafka's fix for it.
    pub(super) fn skips_a_fix(&self, config: &ComparedConfig) -> bool {
        let Self::Rule { key, .. } = self else { return false };
        Self::all(config).iter().any(|fix| fix != self && fix.changes(key) && !fix.kafka_bugs(config).is_empty())
    }

    /// False if it undoes a rule, the mutant or the patch of the user's design. It can name a cause, but no search applies it.
    pub(crate) fn keeps_change(&self, design: &ComparedConfig) -> bool {
        let mut rules = design.changed_rules.iter();
        matches!(self, Self::Rule { .. }) && rules.all(|(key, _)| !self.changes(key) && !self.implies(key))
    }

    /// True if this change also sets that rule, which was once a part of it.
    pub(crate) fn implies(&self, rule: &str) -> bool {
        matches!(self, Self::Rule { key, .. } if is_part_of(rule, key))
    }

    /// The worse bug that the change adds, if it is no safe fix. It then only serves to recognise a cause.
    pub(crate) fn harm(&self) -> Option<&'static Cost> {
        if let Self::Rule { key, value, .. } = self { Cost::forbidding(key, value) } else { None }
    }

    pub(crate) fn changes(&self, rule: &str) -> bool {
        matches!(self, Self::Rule { key, with, .. } if key == rule || with.iter().any(|(other, _)| other == rule))
    }
}

pub(super) fn fixed_bugs(config: &ComparedConfig) -> impl Iterator<Item = &'static Bug> {
    Bug::past().filter(|bug| bug.protocol == config.model() && !bug.fixed_in.is_empty())
}

/// Completes "It disappears".
impl fmt::Display for Repair {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Mutant(name) => write!(formatter, "without the mutant {name}"),
            Self::Patch => formatter.write_str("without the patch"),
            Self::Rule { key, value, with } => {
                write!(formatter, "with --rule {key}={value}")?;
                with.iter().try_for_each(|(key, value)| write!(formatter, " --rule {key}={value}"))
            }
        }
    }
}

/// Applies repairs. Of two that change the same rule, the later one wins.
pub fn repaired<'a>(question: &Question, repairs: impl IntoIterator<Item = &'a Repair>) -> Question {
    let mut question = question.clone();
    for repair in repairs {
        match repair {
            Repair::Mutant(mutant) => {
                let name = question.parts();
                // Without the mutant, the name can select other bounds. Kafka's fix keeps them.
                match Bug::past().find(|bug| bug.protocol == name.protocol && bug.mutant == Some(mutant.as_str())) {
                    Some(bug) => question.rules.push((bug.key(), FIXED.to_owned())),
                    None => question.base = Name { mutant: None, ..name }.to_string(),
                }
            }
            Repair::Patch => question.is_unpatched = true,
            Repair::Rule { key, value, with } => {
                question.rules.push((key.clone(), value.clone()));
                question.rules.extend_from_slice(with);
            }
        }
    }
    question
}

/// The rules of the latest Kafka release, and those of the fixed variant.
fn kafka_and_fixed(config: &ComparedConfig) -> Option<[&'static serde_json::Value; 2]> {
    let shipped = Shipped::named(config.model())?;
    let variants = (shipped.variants)();
    let fixed = variants.iter().find(|variant| variant.name == shipped.fixed).expect("the fixed variant exists");
    let kafka = closest(shipped.name, variants, KafkaRelease::latest()).unwrap_or(fixed);
    Some([&kafka.rules, &fixed.rules])
}

impl Repair {
    /// The repairs that together give the design the rules of today's Kafka.
    pub(super) fn towards_kafka(config: &ComparedConfig) -> Vec<Self> {
        Self::all(config).into_iter().filter(|repair| repair.undoes_a_change(config)).collect()
    }

    /// The repairs of a design, in the order in which they are tried: its patch, its mutant, Kafka's later fixes, its other
    /// differences from Kafka, the findings' fixes, and the fixed variant's other rules.
    pub(crate) fn all(config: &ComparedConfig) -> Vec<Self> {
        let Some([kafka, fixed]) = kafka_and_fixed(config) else {
            return Vec::from_iter(config.is_patched.then_some(Repair::Patch));
        };
        let name = config.question().parts();
        // A model can also show a finding of another model, and have its rule.
        let is_shared = |finding: &Bug| {
            Bug::limits_of(config.model()).iter().any(|limit| limit.attribution.finding == Some(finding.name))
        };
        let known: Vec<_> = Bug::modelled_findings()
            .filter(|finding| finding.protocol == config.model() || is_shared(finding))
            .filter_map(Repair::of)
            .collect();
        let [mut first, mut second, mut third] = [(); 3].map(|()| Vec::new());
        first.extend(config.is_patched.then_some(Repair::Patch));
        first.extend(name.mutant.filter(|_| !super::keeps_mutant()).map(|mutant| Repair::Mutant(mutant.to_owned())));
        // The rules that no variant has are the bugs of a release.
        let (bugs, rules): (Vec<_>, Vec<_>) = config.rules.iter().partition(|rule| kafka.get(&rule.name).is_none());
        let present = bugs.into_iter().filter(|bug| bug.value != FIXED);
        first.extend(present.map(|bug| Repair::rule(&bug.name, FIXED)));
        for fix in fixed_bugs(config).filter_map(|bug| Self::within(bug, config)) {
            // One rule that a user has changed goes back to today's value instead.
            let has_several = matches!(&fix, Self::Rule { with, .. } if !with.is_empty());
            if !first.contains(&fix) && (has_several || !fix.kafka_bugs(config).is_empty()) {
                first.push(fix);
            }
        }
        for rule in rules {
            let to = |value| Repair::rule(&rule.name, &text(value));
            let [own, kafka, fixed] = [&rule.value, &kafka[&rule.name], &fixed[&rule.name]].map(to);
            let known: Vec<_> = known.iter().filter(|fix| fix.changes(&rule.name)).collect();
            if own != kafka && own != fixed && !known.contains(&&own) && !first.iter().any(|fix| fix.includes(&kafka)) {
                first.push(kafka.clone());
            }
            // Where several findings change one rule, each fix includes those before it.
            let reached = |value: &Repair| known.iter().rposition(|fix| *fix == value);
            if own != fixed || fixed == kafka || reached(&own).is_some() {
                second.extend(known[reached(&own).map_or(0, |at| at + 1)..].iter().copied().cloned());
            }
            if own != fixed && fixed != kafka && reached(&fixed).is_none() {
                third.push(fixed);
            }
        }
        second.dedup();
        [first, second, third].concat()
    }
}
