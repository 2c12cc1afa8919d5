//! Which known limits can explain a violation. `fixtures/bugs/limits/README.md` has the rules.

use fencepost_bugs::Bug;
use fencepost_bugs::limits::KnownLimits;
use fencepost_engine::keys::text;
use fencepost_registry::config::ComparedConfig;

use super::trigger::{Steps, Trigger};
use super::{Case, trigger_of};
use crate::embedded::{Model, Record, records};

/// True if the path has a step that Kafka never takes.
pub(super) fn is_excepted(model: &str, events: &Steps) -> bool {
    KnownLimits::of(model).is_some_and(|file| Trigger(&file.scope.except).is_on(events))
}

/// True if the property's kind of harm is worse than that of every limit. Such properties judge a single handler.
pub(super) fn judges_a_handler(config: &ComparedConfig, id: &'static str) -> bool {
    let name = config.instance.property_name(id);
    KnownLimits::of(config.model()).is_some_and(|file| !file.limits.is_empty() && file.violating(name).next().is_none())
}

/// True if the property judges a handler, and no finding lists a property of its kind.
pub(super) fn is_beyond_known_harm(config: &ComparedConfig, id: &'static str) -> bool {
    let Some(file) = KnownLimits::of(config.model()) else { return false };
    let kind = |id: &'static str| file.harm_of(config.instance.property_name(id));
    let findings = Bug::modelled_findings().filter(|finding| finding.protocol == config.model());
    let own = kind(id);
    judges_a_handler(config, id) && findings.flat_map(|finding| &finding.properties).all(|listed| kind(listed) != own)
}

/// The limits that can do the case's harm, that have its rules, and whose events are on its path.
pub fn fitting_limits(case: &Case) -> impl Iterator<Item = &'static Bug> {
    let property = case.property_name();
    let path = case.events();
    let has = |(key, value): (&str, &str)| {
        case.config.rules.iter().any(|rule| rule.name == key && text(&rule.value) == value)
    };
    let file = KnownLimits::of(case.config.model()).filter(|file| !is_excepted(file.model, &path));
    let limits = file.into_iter().flat_map(|file| file.violating(property));
    limits.filter(move |bug| bug.attribution.with.is_none_or(has) && trigger_of(bug).is_on(&path))
}

/// A limit's stored counterexamples. Its name selects the first.
pub(crate) fn stored_runs(limit: &Bug) -> impl Iterator<Item = Record> + use<> {
    let name = limit.cause_name();
    Model::named(limit.protocol).into_iter().flat_map(records).filter(move |record| record.about == name)
}
