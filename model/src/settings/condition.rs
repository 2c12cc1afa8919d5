//! Decides what the user's settings mean for a bug. `fixtures/bugs/findings/README.md` gives the syntax of a condition.

use std::mem::discriminant;

use fencepost_bugs::KafkaRelease;
use indexmap::{IndexMap, IndexSet};
use schemars::JsonSchema;
use serde::Serialize;

use super::precedence::{Certainty, Possible};
use super::table::{Scope, Setting, version};
use super::{Settings, Value};

/// A report names at most this many places that have one value.
const NAMED_SOURCES: usize = 3;

/// What each claim that a setting rules a bug out assumes. A file has only today's value, but eligible leader replicas,
/// groups, compacted logs and remote segments outlive their switches.
pub const ASSUMPTION: &str = "the setting has never had another value";

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum Effect {
    RulesOut,
    MakesRarer,
    /// People expect the setting to help, but it does not.
    None,
    /// The setting permits a loss, or brings a fixed bug back.
    Permits,
}

/// One condition, compared with the user's settings.
#[derive(Debug, Serialize, JsonSchema)]
pub struct Check {
    pub(crate) setting: &'static str,
    /// Such as `replication.factor is 1`. If the effect is `none`, only the setting's name.
    condition: &'static str,
    /// The whole condition, for any effect.
    pub(crate) claim: &'static str,
    /// The lines of Kafka on which a run has checked the claim.
    pub(crate) checked_on: Vec<String>,
    /// What an operator can do by command although the condition is met.
    pub(crate) unless: Option<&'static str>,
    /// What the claim assumes, if the condition rules the bug out.
    assumes: Option<&'static str>,
    pub(crate) effect: Effect,
    /// True if all the user's topics, brokers or clients meet it, false if one does not, and otherwise unknown.
    pub(crate) met: Option<bool>,
    /// The user's values, each with where it is set.
    pub(crate) values: Vec<String>,
    /// Those of the values that meet it.
    #[serde(skip)]
    pub(super) meeting: Vec<String>,
    #[serde(skip)]
    pub(super) is_partly_unknown: bool,
    /// True if the brokers' dynamic values would decide it.
    #[serde(skip)]
    pub(crate) needs_dynamic_values: bool,
    /// Kafka's default, if that meets it and may be the user's value.
    #[serde(skip)]
    pub(super) unsafe_default: Option<String>,
    /// True if the user's value is unknown, and Kafka's default meets it.
    #[serde(skip)]
    pub(crate) is_met_by_default: bool,
    #[serde(skip)]
    scope: Scope,
    /// Whether each topic or client meets it.
    #[serde(skip)]
    each: Vec<Option<bool>>,
}

/// The command that can bring a bug back although this condition rules it out. It completes "unless ...".
pub(crate) fn exception(condition: &str, effect: Effect) -> Option<&'static str> {
    ((condition, effect) == ("replication.factor is 1", Effect::RulesOut))
        .then_some("a reassignment adds a replica, even for a while")
}

impl Settings {
    /// Returns `None` if the release does not have the setting.
    ///
    /// # Panics
    /// If the condition is not valid. A test checks all built-in ones.
    pub fn check(&self, condition: &'static str, effect: Effect, release: KafkaRelease) -> Option<Check> {
        let (name, test) = condition.split_once(' ').unwrap_or((condition, ""));
        let setting = Setting::named(name).unwrap_or_else(|| panic!("`{condition}` names no known setting"));
        let default = setting.default(release)?;
        let order = |value: &str, other: &str| value.parse::<u64>().ok().cmp(&other.parse().ok());
        let other = test.strip_prefix("is below ").and_then(Setting::named);
        let before = test.strip_prefix("is before ").and_then(|first| version(first, 0));
        let meets = |value: &str, limit: &str| match (test, test.split_once(' ')) {
            ("is below all", _) => matches!(value, "0" | "1"),
            // Kafka reads `2.1` as the last internal version of 2.1. An unset version is the release's own.
            _ if before.is_some() => version(value, u8::MAX).is_some_and(|own| Some(own) < before),
            ("is unset", _) => value.is_empty(),
            ("has one entry", _) => !value.contains(','),
            ("is above its default", _) => order(value, default).is_gt(),
            ("is below its default", _) => order(value, default).is_lt(),
            _ if other.is_some_and(|other| other.scope == setting.scope) => order(value, limit).is_lt(),
            (_, Some(("is", wanted))) if setting.parse(wanted).is_ok() => value == wanted,
            (_, Some(("lacks", item))) if setting.parse(item).is_ok() => value.split(',').all(|own| own != item),
            _ => panic!("`{condition}` is not a condition"),
        };
        // This rejects an invalid condition even if the user has no value.
        let default_meets = meets(default, other.and_then(|other| other.default(release)).unwrap_or(default));
        let all = self.applying(setting, release);
        let other_limits = other.map(|other| self.applying(other, release));
        let limits = other_limits.as_ref().unwrap_or(&all);
        let known = |value: &Value| value.text.clone().expect("a possible value is known");
        let needed = if effect == Effect::RulesOut { Certainty::Certain } else { Certainty::Assumed };
        let decide = |(own, limits): (&Possible, &Possible)| {
            let limit = known(limits.values.first()?);
            let is_met = own.values.iter().all(|value| meets(&known(value), &limit));
            (!is_met || own.certainty >= needed).then_some(is_met)
        };
        let each: Vec<_> = all.iter().zip(limits).map(decide).collect();
        let met =
            if each.contains(&Some(false)) { Some(false) } else { each.iter().all(Option::is_some).then_some(true) };
        let own = || all.iter().flat_map(|one| &one.values);
        let of_limits = other_limits.iter().flatten().flat_map(|one| &one.values);
        let certainty = all.iter().map(|one| one.certainty).min().expect("there is a topic, a client or the nodes");
        // Nobody leaves the replication factor to Kafka's default.
        let is_usual = default_meets && setting.name != "replication.factor";
        let in_words = || format!("{} (Kafka's default; yours is unknown)", setting.describe(setting.name, default));
        Some(Check {
            setting: setting.name,
            condition: if effect == Effect::None { setting.name } else { condition },
            claim: condition,
            checked_on: Vec::new(),
            unless: exception(condition, effect),
            assumes: (effect == Effect::RulesOut).then_some(ASSUMPTION),
            effect,
            met: if effect == Effect::None { None } else { met },
            values: described(setting, own().chain(of_limits)),
            meeting: described(setting, own().filter(|value| meets(&known(value), default))),
            is_partly_unknown: certainty < Certainty::Assumed,
            needs_dynamic_values: met.is_none() && certainty != Certainty::Unknown && self.unread.is_empty(),
            unsafe_default: (is_usual && certainty == Certainty::Unknown).then(in_words),
            is_met_by_default: is_usual && met.is_none(),
            scope: setting.scope,
            each,
        })
    }
}

/// Each different value, with the places that have it.
fn described<'a>(setting: &Setting, values: impl Iterator<Item = &'a Value>) -> Vec<String> {
    let mut sources: IndexMap<String, IndexSet<&str>> = IndexMap::new();
    for Value { name, text, source, .. } in values {
        sources.entry(setting.describe(name, text.as_deref().unwrap_or_default())).or_default().insert(source);
    }
    let describe = |(value, sources): (&String, &IndexSet<&str>)| {
        let named: Vec<_> = sources.iter().take(NAMED_SOURCES).copied().collect();
        let more = sources.len() - named.len();
        let more = if more > 0 { format!(" and {more} more") } else { String::new() };
        format!("{value} ({}{more})", named.join(", "))
    };
    sources.iter().map(describe).collect()
}

impl Check {
    /// The checks that together rule a bug out, if any do. Each topic or client may meet another one.
    pub fn ruling_out(checks: &[Self]) -> Vec<&Self> {
        let ruling = || checks.iter().filter(|check| check.effect == Effect::RulesOut);
        if let Some(alone) = ruling().find(|check| check.met == Some(true)) {
            return vec![alone];
        }
        let together = ruling().map(|first| {
            let group: Vec<_> = ruling()
                .filter(|other| {
                    discriminant(&other.scope) == discriminant(&first.scope) && other.each.contains(&Some(true))
                })
                .collect();
            let covers = (0..first.each.len()).all(|at| group.iter().any(|check| check.each[at] == Some(true)));
            if covers { group } else { Vec::new() }
        });
        together.into_iter().find(|group| !group.is_empty()).unwrap_or_default()
    }

    /// True if some topic, node or client meets it, or has an unknown value while Kafka's default meets it.
    pub(crate) fn is_possible(&self) -> bool {
        !self.meeting.is_empty() || self.unsafe_default.is_some()
    }

    /// True if a topic can have its own value, so that the brokers' files do not settle it.
    pub(crate) fn is_of_topics(&self) -> bool {
        matches!(self.scope, Scope::Topic(_))
    }
}
