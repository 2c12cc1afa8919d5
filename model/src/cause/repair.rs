//! The single changes that bring a design closer to the fixed variant.

use std::fmt;

use serde::Deserialize;

use fencepost_fixtures::variants::KafkaRelease;
use fencepost_fixtures::variants::history::{Bug, history};

use super::Limit;
use crate::engine::keys::text;
use crate::findings::{FINDINGS, Finding};
use crate::registry::custom::{Custom, Question, key_and_value};
use crate::registry::names::Name;
use crate::registry::release::{FIXED, closest, key_of};
use crate::registry::shipped::Shipped;

#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(try_from = "String")]
pub(crate) enum Repair {
    /// Removes the planted bug with this name.
    Mutant(String),
    Rule {
        key: String,
        value: String,
    },
}

impl TryFrom<String> for Repair {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        key_and_value(&text).map(|(key, value)| Self::Rule { key, value })
    }
}

impl Repair {
    pub(crate) fn of(finding: &Finding) -> Option<Self> {
        finding.notes.rule.map(|(key, value)| Self::Rule { key: key.to_owned(), value: value.to_owned() })
    }

    /// The findings that this change fixes.
    pub(crate) fn findings(&self, protocol: &str) -> impl Iterator<Item = &'static Finding> {
        FINDINGS
            .iter()
            .filter(move |finding| finding.notes.protocol == protocol && Self::of(finding).as_ref() == Some(self))
    }

    /// True if the repair removes a mutant, or changes a rule in which the design follows neither Kafka nor a fix.
    pub(super) fn undoes_a_change(&self, custom: &Custom) -> bool {
        let Some(rule) = custom.rules.iter().find(|rule| self.changes(&rule.name)) else { return true };
        let own = Self::Rule { key: rule.name.clone(), value: text(&rule.value) };
        let is_standard =
            kafka_and_fixed(custom).is_some_and(|all| all.iter().any(|rules| rules[&rule.name] == rule.value));
        !is_standard && own.findings(custom.protocol).next().is_none()
    }

    /// The bugs that this change fixes, if the design is a Kafka release that has them.
    pub(crate) fn kafka_bugs(&self, custom: &Custom) -> Vec<&'static Bug> {
        let Some(rule) = custom.rules.iter().find(|rule| self.changes(&rule.name)) else { return Vec::new() };
        let (Ok(question), Some(shipped)) = (Question::parse(custom.subject.name()), Shipped::named(custom.protocol))
        else {
            return Vec::new();
        };
        let is_unreleased =
            (shipped.variants)().iter().any(|one| one.name == Name::of(&question.base).variant && one.kafka.is_empty());
        if is_unreleased || question.rules.iter().any(|(key, _)| *key == rule.name) {
            return Vec::new();
        }
        let own = text(&rule.value);
        let has_it = |bug: &&Bug| {
            key_of(bug) == rule.name
                || bug.rules.iter().any(|[key, buggy, _]| *key == rule.name && *buggy == own)
                || bug.fixed_by.iter().any(|[key, fixed]| *key == rule.name && *fixed != own)
        };
        history()
            .bugs
            .iter()
            .filter(|bug| bug.protocol == custom.protocol && !bug.fixed.is_empty())
            .filter(has_it)
            .collect()
    }

    fn changes(&self, rule: &str) -> bool {
        matches!(self, Self::Rule { key, .. } if key == rule)
    }
}

/// Completes "It disappears".
impl fmt::Display for Repair {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Mutant(name) => write!(formatter, "without the mutant {name}"),
            Self::Rule { key, value } => write!(formatter, "with --rule {key}={value}"),
        }
    }
}

/// Applies repairs. Of two that change the same rule, the later one wins.
pub(crate) fn repaired<'a>(question: &Question, repairs: impl IntoIterator<Item = &'a Repair>) -> Question {
    let mut question = question.clone();
    for repair in repairs {
        match repair {
            Repair::Mutant(_) => question.base = Name { mutant: None, ..Name::of(&question.base) }.to_string(),
            Repair::Rule { key, value } => question.rules.push((key.clone(), value.clone())),
        }
    }
    question
}

/// The rules of the latest Kafka release, and those of the fixed variant.
fn kafka_and_fixed(custom: &Custom) -> Option<[serde_json::Value; 2]> {
    let shipped = Shipped::named(custom.protocol)?;
    let variants = (shipped.variants)();
    let fixed = variants.iter().find(|variant| variant.name == shipped.fixed).expect("the fixed variant exists");
    let kafka = closest(shipped.name, &variants, KafkaRelease::latest()).unwrap_or(fixed);
    Some([kafka.rules.clone(), fixed.rules.clone()])
}

impl Repair {
    /// The repairs of a design, in the order in which they are tried: its mutant, its differences from Kafka, the
    /// findings' fixes, and the fixed variant's other rules.
    pub(crate) fn all(custom: &Custom) -> Vec<Self> {
        let Some([kafka, fixed]) = kafka_and_fixed(custom) else { return Vec::new() };
        let name = Name::of(custom.subject.name().split(':').next().unwrap_or_default());
        // A model can also show a finding of another model, and have its rule.
        let is_shared = |finding: &Finding| {
            Limit::all(custom.protocol).iter().any(|limit| limit.finding.as_deref() == Some(finding.name))
        };
        let known: Vec<_> = FINDINGS
            .iter()
            .filter(|finding| finding.notes.protocol == custom.protocol || is_shared(finding))
            .filter_map(Repair::of)
            .collect();
        let [mut first, mut second, mut third] = [(); 3].map(|()| Vec::new());
        first.extend(name.mutant.filter(|_| !super::keeps_mutant()).map(|mutant| Repair::Mutant(mutant.to_owned())));
        // The rules that no variant has are the bugs of a release.
        let (bugs, rules): (Vec<_>, Vec<_>) = custom.rules.iter().partition(|rule| kafka.get(&rule.name).is_none());
        let present = bugs.into_iter().filter(|bug| bug.value != FIXED);
        first.extend(present.map(|bug| Repair::Rule { key: bug.name.clone(), value: FIXED.to_owned() }));
        for rule in rules {
            let to = |value| Repair::Rule { key: rule.name.clone(), value: text(value) };
            let [own, kafka, fixed] = [&rule.value, &kafka[&rule.name], &fixed[&rule.name]].map(to);
            let known: Vec<_> = known.iter().filter(|fix| fix.changes(&rule.name)).collect();
            if own != kafka && own != fixed && !known.contains(&&own) {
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
