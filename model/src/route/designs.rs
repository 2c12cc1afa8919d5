//! The designs that `check` and the explorer's index present first. The file names them, and a run judges them.

use std::sync::LazyLock;

use fencepost_fixtures::variants::KafkaRelease;
use fencepost_fixtures::yaml;
use indexmap::IndexMap;
use serde::Deserialize;

use crate::bugs::in_words;
use crate::registry::names::Name;
use crate::registry::shipped::Shipped;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Designs {
    /// Each protocol's question, with the designs that Kafka has released for it.
    pub(crate) overview: IndexMap<String, Vec<Design>>,
    /// For each KIP and each `PROTOCOL/BOUNDS`, the variants to compare.
    pub(crate) comparisons: IndexMap<String, IndexMap<String, Vec<String>>>,
}

/// A row of the overview.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Design {
    pub(crate) label: String,
    /// A configuration of the default check, and the id of a property.
    pub(crate) evidence: [String; 2],
    /// What a violation of that property means.
    pub(crate) harm: String,
    /// The name of the bug.
    pub(crate) show: String,
}

pub(crate) fn designs() -> &'static Designs {
    static DESIGNS: LazyLock<Designs> = LazyLock::new(|| {
        yaml::from_str(include_str!("../../designs.yaml")).unwrap_or_else(|error| panic!("{}", error.message))
    });
    &DESIGNS
}

/// The releases that have a configuration's variant, as in "0.11 to 1.1", or else what became of the proposal.
pub(crate) fn releases_of(configuration: &str) -> Option<String> {
    let name = Name::of(configuration);
    let variant = (Shipped::named(name.protocol)?.variants)().into_iter().find(|one| one.name == name.variant)?;
    let releases: Vec<_> = variant.kafka.iter().filter_map(|release| KafkaRelease::named(release)).collect();
    let fate = ["Rejected", "Withdrawn", "Proposed"].into_iter().find(|fate| variant.summary.starts_with(fate));
    Some(if releases.is_empty() { fate.unwrap_or_default().to_lowercase() } else { in_words(&releases) })
}
