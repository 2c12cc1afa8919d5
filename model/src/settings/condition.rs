//! Decides what the user's settings mean for a bug. `model/core/findings/README.md` gives the syntax of a condition.

use std::mem::discriminant;

use fencepost_fixtures::variants::KafkaRelease;
use indexmap::{IndexMap, IndexSet};
use serde::Serialize;

use super::table::{Scope, Setting};
use super::{Settings, Value};

/// A report names at most this many places that have one value.
const NAMED_SOURCES: usize = 3;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Effect {
    RulesOut,
    MakesRarer,
    /// People expect the setting to help, but it does not.
    None,
}

/// One condition, compared with the user's settings.
#[derive(Debug, Serialize)]
pub(crate) struct Check {
    pub(crate) setting: &'static str,
    /// Such as `replication.factor is 1`. For [`Effect::None`], only the setting's name.
    pub(crate) condition: &'static str,
    pub(crate) effect: Effect,
    /// True if all the user's topics, brokers or clients meet it, false if one does not, and otherwise `None`.
    pub(crate) met: Option<bool>,
    /// The user's values, each with where it is set.
    pub(crate) values: Vec<String>,
    #[serde(skip)]
    scope: Scope,
    /// Whether each topic or client meets it.
    #[serde(skip)]
    each: Vec<Option<bool>>,
}

impl Settings {
    /// Returns `None` if the release does not have the setting.
    ///
    /// # Panics
    /// If the condition is not valid. A test checks all built-in ones.
    pub(crate) fn check(&self, condition: &'static str, effect: Effect, release: KafkaRelease) -> Option<Check> {
        let (name, test) = condition.split_once(' ').unwrap_or((condition, ""));
        let setting = Setting::named(name).unwrap_or_else(|| panic!("`{condition}` names no known setting"));
        let default = setting.default(release)?;
        let order = |value: &str, other: &str| value.parse::<u64>().ok().cmp(&other.parse().ok());
        let other = test.strip_prefix("is below ").and_then(Setting::named);
        let meets = |value: &str, limit: &str| match (test, test.split_once(' ')) {
            ("", _) => false,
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
        meets(default, default);
        let all = self.values(setting, release);
        let limits = self.values(other.unwrap_or(setting), release);
        let decide = |(values, limits): (&Vec<Value>, &Vec<Value>)| {
            let limit = &limits.first()?.text;
            (!values.is_empty()).then(|| values.iter().all(|value| meets(&value.text, limit)))
        };
        let each: Vec<_> = all.iter().zip(&limits).map(decide).collect();
        let met =
            if each.contains(&Some(false)) { Some(false) } else { each.iter().all(Option::is_some).then_some(true) };
        let mut sources: IndexMap<String, IndexSet<&str>> = IndexMap::new();
        for value in all.iter().chain(limits.iter().filter(|_| other.is_some())).flatten() {
            sources.entry(setting.describe(value.name, &value.text)).or_default().insert(&value.source);
        }
        let values = sources.iter().map(|(value, sources)| {
            let named: Vec<_> = sources.iter().take(NAMED_SOURCES).copied().collect();
            let more = sources.len() - named.len();
            format!(
                "{value} ({}{})",
                named.join(", "),
                if more > 0 { format!(" and {more} more") } else { String::new() }
            )
        });
        let met = met.filter(|_| effect != Effect::None);
        Some(Check {
            setting: setting.name,
            condition,
            effect,
            met,
            values: values.collect(),
            scope: setting.scope,
            each,
        })
    }
}

impl Check {
    /// The checks that together rule a bug out, if any do. Each topic or client may meet another one.
    pub(crate) fn ruling_out(checks: &[Self]) -> Vec<&Self> {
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

    /// True if a topic can have its own value, so that the brokers' files do not settle it.
    pub(crate) fn is_of_topics(&self) -> bool {
        matches!(self.scope, Scope::Topic(_))
    }
}
