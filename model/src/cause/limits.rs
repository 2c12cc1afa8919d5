//! The known violations without a finding, from `model/causes`.

use std::sync::LazyLock;

use fencepost_fixtures::yaml;
use serde::Deserialize;

use super::trigger::Trigger;
use super::{Case, Repair};
use crate::embedded::{MODELS, Model};
use crate::engine::keys::text;

/// `model/causes/README.md` describes the fields.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Limit {
    pub(crate) cause: String,
    pub(super) properties: Vec<String>,
    trigger: Vec<String>,
    pub(crate) fix: Option<Repair>,
    pub(super) with: Option<Repair>,
}

impl Limit {
    pub(crate) fn all(protocol: &str) -> &'static [Self] {
        static LIMITS: LazyLock<Vec<Vec<Limit>>> = LazyLock::new(|| {
            let read = |model: &Model| {
                yaml::from_str(model.limits).unwrap_or_else(|error| panic!("{}: {}", model.name(), error.message))
            };
            MODELS.iter().map(read).collect()
        });
        MODELS.iter().position(|model| model.name() == protocol).map_or(&[], |index| &LIMITS[index])
    }

    /// The limits that have the case's property and rules, and whose events are on its path.
    pub(super) fn fitting(case: &Case) -> impl Iterator<Item = &'static Self> {
        let (property, path) = (case.custom.subject.property_name(case.property_id()), case.events());
        let has = |wanted: &Repair| {
            case.custom
                .rules
                .iter()
                .any(|rule| *wanted == Repair::Rule { key: rule.name.clone(), value: text(&rule.value) })
        };
        Self::all(case.custom.protocol).iter().filter(move |limit| {
            limit.properties.iter().any(|name| name == property)
                && limit.with.as_ref().is_none_or(has)
                && limit.trigger().is_on(&path)
        })
    }

    pub(crate) fn trigger(&self) -> Trigger<'_, String> {
        Trigger(&self.trigger)
    }

    /// Its name in a hunt.
    pub(crate) fn name(&self) -> String {
        let words = self.cause.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
        ["limit"].into_iter().chain(words.take(6)).collect::<Vec<_>>().join("-").to_lowercase()
    }
}
