//! The causes that a question file expects, as in `fails because lost-ack`.

use fencepost_bugs::Bug;
use fencepost_bugs::Status;
use fencepost_bugs::limits::KnownLimits;
use fencepost_registry::config::ComparedConfig;
use fencepost_registry::config::ResolvedConfig;
use fencepost_registry::{Registry, UnknownName};

use crate::cause::{Cause, Repair};

/// The own names of the model's findings, fixed bugs and known limits that `given` selects.
pub(crate) fn bugs_of_model(given: &str, config: &ComparedConfig) -> Vec<String> {
    if let Some(limit) = Bug::named(given)
        && limit.status == Status::Limit
        && limit.protocol == config.model()
    {
        return vec![limit.cause_name().to_owned()];
    }
    Bug::among(Bug::of_kafka(), given)
        .iter()
        .filter(|fix| fix.protocol == config.model())
        .map(|fix| fix.name.to_owned())
        .collect()
}

/// Checks a name that a user has written, and returns the causes that it selects. The design need not have them.
pub(crate) fn resolve(given: &str, config: &ResolvedConfig, registry: &Registry) -> Result<Vec<String>, UnknownName> {
    let successors = KnownLimits::successors(given);
    let own = if successors.is_empty() { bugs_of_model(given, &config.compared()) } else { successors.to_vec() };
    if !own.is_empty() {
        return Ok(own);
    }
    let mut names: Vec<_> = Bug::all().map(|bug| bug.cause_name().to_owned()).collect();
    names.extend(config.rules.iter().map(|rule| format!("rule-{}", rule.name)));
    names.extend(
        Repair::all(&config.compared()).into_iter().chain([Repair::Patch]).map(|repair| Cause::Design(repair).name("")),
    );
    for instance in registry.instances().filter(|instance| instance.question().parts().protocol == config.protocol) {
        names.extend(instance.question().parts().mutant.map(str::to_owned));
        names.extend(instance.conditions().iter().map(|condition| Cause::Permitted(condition.outside).name("")));
    }
    let exact = names.iter().find(|name| name.eq_ignore_ascii_case(given)).cloned();
    exact
        .or_else(|| Bug::named(given).map(|bug| bug.cause_name().to_owned()))
        .map(|name| vec![name])
        .ok_or_else(|| UnknownName::new("cause", given, names.into_iter()))
}
