//! The paths on which a fix compares two offsets or epochs at its boundary (`model/data/hunt/paths/boundaries.yaml`).
//!
//! Such a path violates nothing in the right model, which may not even offer its last steps. So it names its steps in the
//! explorer's words, and not by their indices.

use fencepost_engine::path::Indices;
use fencepost_fixtures::yaml;
use fencepost_registry::config::ComparedConfig;
use fencepost_registry::names::Name;
use serde::Deserialize;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Boundary {
    /// The rule, and the comparison that is at its boundary.
    pub about: String,
    pub configuration: String,
    /// The property that fails if the comparison is off by one.
    pub property: String,
    /// The steps that the right model can take, which include the comparison.
    pub steps: Vec<String>,
    /// The further steps that only the mistake makes possible.
    #[serde(default)]
    then: Vec<String>,
}

impl Boundary {
    pub fn all(protocol: &str) -> Vec<Self> {
        let mut all: Vec<Self> = yaml::from_checked_str(include_str!("../../data/hunt/paths/boundaries.yaml"))
            .expect("the built-in boundaries are valid");
        all.retain(|one| Name::of(&one.configuration).protocol == protocol);
        all
    }

    /// The path in its own configuration, as far as the model offers its steps. Is `None` if it ends within `steps`.
    pub fn path(&self, config: &ComparedConfig) -> Option<Indices> {
        let mut path = Indices(vec![0]);
        for step in self.steps.iter().chain(&self.then) {
            let offered = config.instance.next_actions(&path).ok()?;
            let Some(index) = offered.iter().position(|action| action == step) else { break };
            path.0.push(index);
        }
        (path.steps() >= self.steps.len()).then_some(path)
    }
}
