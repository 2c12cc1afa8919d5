//! The known violations that a model has without a finding of its own, from `model/data/causes`.

use std::sync::LazyLock;

use fencepost_engine::keys::text;
use fencepost_fixtures::variants::bug_names::normalized;
use fencepost_fixtures::yaml;
use fencepost_registry::config::ResolvedConfig;
use fencepost_registry::findings::{FINDINGS, Finding};
use indexmap::IndexMap;
use serde::Deserialize;

use super::trigger::{Steps, Trigger};
use super::{Case, Repair};
use crate::embedded::{MODELS, Model, Record, records};

/// One protocol's file. `model/data/causes/README.md` describes the fields.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
#[expect(clippy::struct_field_names, reason = "the fields are the keys of the file")]
pub(super) struct Limits {
    /// The names of the properties by their kind of harm, the mildest first.
    #[serde(default)]
    pub(super) harms: IndexMap<String, Vec<String>>,
    /// The triggers of the violations that a Kafka bug does not explain, by its id.
    #[serde(default)]
    pub(super) unrelated: IndexMap<String, Vec<String>>,
    /// The trigger of the violations that no finding or limit explains.
    #[serde(default)]
    pub(super) except: Vec<String>,
    /// The released name of each deleted limit, with the causes that its violations have now. The first is a limit.
    #[serde(default)]
    pub(super) deleted: IndexMap<String, Vec<String>>,
    pub(super) limits: Vec<Limit>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Limit {
    /// A released name that no longer follows from the cause.
    name: Option<String>,
    pub(crate) cause: String,
    /// The worst kind of harm that it does.
    pub(super) harm: String,
    trigger: Vec<String>,
    pub(crate) fix: Option<Repair>,
    pub(super) with: Option<Repair>,
    /// The rule with which the same steps must still fail, for another limit.
    pub(super) remains_with: Option<Repair>,
    pub(super) finding: Option<String>,
    pub(crate) report: Option<Report>,
}

/// What `findings` tells an operator about a limit that harms data under ordinary faults.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Report {
    pub(crate) name: String,
    pub(crate) impact: String,
    pub(crate) harm: fencepost_fixtures::variants::Harm,
    pub(crate) advice: Option<String>,
    /// The ids of the features that it needs.
    #[serde(default)]
    pub(crate) features: Vec<String>,
}

impl Limits {
    /// Returns `None` for a protocol without a file.
    pub(super) fn of(protocol: &str) -> Option<&'static Self> {
        static FILES: LazyLock<Vec<Limits>> = LazyLock::new(|| {
            let read = |model: &Model| {
                yaml::from_str(model.limits).unwrap_or_else(|error| panic!("{}: {}", model.name(), error.message))
            };
            MODELS.iter().map(read).collect()
        });
        MODELS.iter().position(|model| model.name() == protocol).map(|index| &FILES[index])
    }

    /// True if the path has a step that Kafka never takes.
    pub(super) fn excepts(&self, events: &Steps) -> bool {
        Trigger(&self.except).is_on(events)
    }

    /// True if the property's kind of harm is worse than that of every limit. Such properties judge a single handler.
    pub(super) fn judges_a_handler(config: &ResolvedConfig, id: &'static str) -> bool {
        let name = config.instance.property_name(id);
        Self::of(config.model()).is_some_and(|file| !file.limits.is_empty() && file.violating(name).next().is_none())
    }

    /// True if the property judges a handler, and no finding lists a property of its kind.
    pub(super) fn is_beyond_known_harm(config: &ResolvedConfig, id: &'static str) -> bool {
        let Some(file) = Self::of(config.model()) else { return false };
        let kind = |id: &'static str| {
            let name = config.instance.property_name(id);
            file.harms.values().position(|properties| properties.iter().any(|own| own == name))
        };
        let findings = FINDINGS.iter().filter(|finding| finding.protocol == config.model());
        let own = kind(id);
        Self::judges_a_handler(config, id)
            && findings.flat_map(|finding| finding.properties).all(|listed| kind(listed) != own)
    }

    /// The limits that can violate the property with this name. Those whose worst harm is closest to it come first.
    pub(super) fn violating<'a>(&'a self, property: &str) -> impl Iterator<Item = &'a Limit> + use<'a> {
        let own = self.harms.values().position(|properties| properties.iter().any(|name| name == property));
        let harms = self.harms.keys().skip(own.unwrap_or(self.harms.len()));
        harms.flat_map(|harm| self.limits.iter().filter(move |limit| limit.harm == *harm))
    }
}

impl Limit {
    pub(crate) fn all(protocol: &str) -> &'static [Self] {
        Limits::of(protocol).map_or(&[], |file| &file.limits)
    }

    /// The limits that can do the case's harm, that have its rules, and whose events are on its path.
    pub(crate) fn fitting(case: &Case) -> impl Iterator<Item = &'static Self> {
        let (property, path) = (case.property_name(), case.events());
        let has = |wanted: &Repair| {
            case.config.rules.iter().any(|rule| *wanted == Repair::rule(&rule.name, &text(&rule.value)))
        };
        let file = Limits::of(case.config.model()).filter(|file| !file.excepts(&path));
        let limits = file.into_iter().flat_map(|file| file.violating(property));
        limits.filter(move |limit| limit.with.as_ref().is_none_or(has) && limit.trigger().is_on(&path))
    }

    /// The causes that have replaced the deleted limit with this name. Empty for any other name.
    pub(crate) fn successors(name: &str) -> &'static [String] {
        let mut deleted = MODELS.iter().filter_map(|model| Limits::of(model.name())).flat_map(|file| &file.deleted);
        deleted.find(|(own, _)| normalized(own) == normalized(name)).map_or(&[], |(_, causes)| causes)
    }

    pub(crate) fn trigger(&self) -> Trigger<'_, String> {
        Trigger(&self.trigger)
    }

    /// The finding that reports this bug, if one does.
    pub(crate) fn finding(&self) -> Option<&'static Finding> {
        let name = self.finding.as_ref()?;
        Finding::all().find(|finding| finding.name == name)
    }

    /// Its stored counterexamples.
    pub(crate) fn records(&self, protocol: &str) -> impl Iterator<Item = Record> + use<> {
        let name = self.name();
        Model::named(protocol).into_iter().flat_map(records).filter(move |record| record.about == name)
    }

    /// The counterexample that its name selects.
    pub(crate) fn steps(&self, protocol: &str) -> Option<Record> {
        self.records(protocol).next()
    }

    /// Its name in a hunt.
    pub(crate) fn name(&self) -> String {
        if let Some(name) = &self.name {
            return name.clone();
        }
        let words = self.cause.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
        ["limit"].into_iter().chain(words.take(6)).collect::<Vec<_>>().join("-").to_lowercase()
    }
}
