//! The designs that the KIPs rejected. Their rules identify them, so a user's own `--rule` gets the same explanation.

use std::sync::LazyLock;

use fencepost_engine::keys::text;
use fencepost_fixtures::yaml;
use fencepost_registry::config::ComparedConfig;
use indexmap::IndexMap;

/// The rejected designs in a configuration, each with its rules' keys or `+MUTANT`, and its explanation.
pub(crate) fn rejected_in(config: &ComparedConfig) -> Vec<(Vec<&'static str>, &'static str)> {
    static REJECTED: LazyLock<IndexMap<String, String>> = LazyLock::new(|| {
        yaml::from_str(include_str!("rejected.yaml")).unwrap_or_else(|error| panic!("{}", error.message))
    });
    let has = |rule: &str| match rule.strip_prefix('+') {
        Some(mutant) => config.question().parts().mutant == Some(mutant),
        None => config.rules.iter().any(|own| rule == format!("{}={}", own.name, text(&own.value))),
    };
    let present = REJECTED.iter().filter(|(design, _)| design.split(' ').all(has));
    present.map(|(design, why)| (design.split([' ', '=']).step_by(2).collect(), why.as_str())).collect()
}
