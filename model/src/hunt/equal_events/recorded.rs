//! The harms of `fixtures/bugs/costs.yaml` that a model shows. Every comparison repeats them, whatever its budget.

use fencepost_bugs::Cost;
use fencepost_engine::path::Indices;
use fencepost_registry::config::{ComparedConfig, Question};

use crate::hunt::design::PinnedDesign;

/// Where a rule does its harm.
pub(super) struct Witness {
    /// The latest release with that rule, within the harm's bounds.
    pub(super) config: ComparedConfig,
    /// `None` if only a comparison of all events shows the harm.
    pub(super) path: Option<Indices>,
}

/// The witnesses of the design's own rules come first. Those of other rules are there because a patch or another rule can
/// do the same harm, but only if they have a path, which is quick to compare.
pub(super) fn witnesses(design: &PinnedDesign<'_>) -> Vec<Witness> {
    let is_own = |cost: &Cost| {
        let mut rules = design.config.changed_rules.iter();
        rules.any(|(key, value)| cost.rule.split_once('=') == Some((key, value)))
    };
    let mut costs: Vec<_> = Cost::all().iter().filter(|cost| cost.model == design.config.model()).collect();
    costs.sort_by_key(|cost| !is_own(cost));
    let mut all = Vec::new();
    for cost in costs {
        let Some(bounds) = &cost.bounds else { continue };
        let name = format!("{}/latest/{bounds}:rule.{}", cost.model, cost.rule);
        let question = Question::parse(&name).expect("a built-in name is valid");
        // A patch can have removed the rule, or changed what the indices mean.
        let Ok(config) = design.diagnoser.registry.compared(&question) else { continue };
        let path = path_in(&name).filter(|path| config.instance.stored_script(path).is_ok());
        if path.is_some() || is_own(cost) {
            all.push(Witness { config, path });
        }
    }
    all
}

fn path_in(name: &str) -> Option<Indices> {
    let mut lines = include_str!("../../../data/hunt/cost-paths.txt").lines();
    let path = lines.find_map(|line| line.strip_prefix(name)?.strip_prefix(' '))?;
    Some(path.parse().expect("a stored path is valid"))
}
