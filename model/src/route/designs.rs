//! The designs that `check` and the explorer's index present first. The file names them, and a run judges them.

use std::sync::LazyLock;

use fencepost_fixtures::yaml;
use indexmap::IndexMap;
use serde::Deserialize;

use super::Proposal;
use crate::bugs::{Setup, in_words, lines};
use fencepost_bugs::{Bug, Status};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Designs {
    /// Each protocol's question, with the bugs that Kafka has released.
    pub(crate) overview: IndexMap<String, Vec<Design>>,
    pub kips: IndexMap<String, Kip>,
    /// The designs that the KIPs discussed, by our names for them.
    pub proposals: IndexMap<String, Proposal>,
    /// The bounds and the path of a bug's trace, if the steps of its example do not show it in its release.
    pub(super) exported: IndexMap<String, [String; 2]>,
    /// The configuration, the property and the path of a bug's text and page, if its example stops before the harm.
    pub(super) told: IndexMap<String, [String; 3]>,
}

/// What `check KIP-N` runs. Several rules are separated by spaces.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Kip {
    /// What it achieves, as the words after its name.
    pub(crate) achieves: String,
    /// Configurations of the design before the KIP, each with what it shows.
    pub promises: IndexMap<String, Wording>,
    /// Base configurations, each with the rules that its alternatives change.
    #[serde(default)]
    pub(super) alternatives: IndexMap<String, Vec<String>>,
    /// The names of the proposals that it did not take.
    #[serde(default)]
    pub(crate) rejected: Vec<String>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Wording {
    /// The main bounds in words. `{key}` stands for that bound's value, summed over the brokers, and `(s)`
    /// for the plural ending of the noun after it.
    pub bounds: String,
    /// The names of the properties that the KIP is about.
    pub(crate) properties: Vec<String>,
}

/// A row of the overview.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Design {
    /// A configuration of the default check, and the id of a property.
    pub(crate) evidence: [String; 2],
    /// What a violation of that property means.
    pub(crate) harm: String,
    /// The name of the bug.
    pub(crate) show: String,
}

pub fn designs() -> &'static Designs {
    static DESIGNS: LazyLock<Designs> = LazyLock::new(|| {
        yaml::from_str(include_str!("../../data/designs.yaml")).unwrap_or_else(|error| panic!("{}", error.message))
    });
    &DESIGNS
}

/// A bug's releases, and what fixed it. A finding has the releases on which a run of Kafka showed it.
pub(crate) fn releases_and_fix(bug: &'static Bug) -> (String, String) {
    let releases: Vec<_> = match bug.status {
        Status::Past => lines().into_iter().filter(|line| bug.affects(*line)).collect(),
        Status::Finding => Setup::showing(bug).into_iter().flat_map(|(_, all)| all).collect(),
        Status::Limit => Vec::new(),
    };
    let fix = match (bug.status, bug.fixed_in.first()) {
        (_, None) => "not fixed".to_owned(),
        (Status::Past, _) => bug.other_names().find(|name| name.starts_with("KIP-")).unwrap_or(bug.name).to_owned(),
        (_, Some(release)) => bug.tickets().next().map_or_else(|| release.to_string(), str::to_owned),
    };
    (in_words(&releases), fix)
}
