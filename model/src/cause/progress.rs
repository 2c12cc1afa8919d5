//! Recognises a change that removes a violation only because the protocol no longer makes progress.

use fencepost_bugs::Bug;
use fencepost_bugs::limits::KnownLimits;
use fencepost_engine::limits::Limits;
use fencepost_registry::release::FIXED;

use super::{Case, Diagnoser, Repair, repaired};

/// The limit of each search for a stall.
const STATES: u64 = 20_000;
/// The properties about progress that `fixtures/bugs/limits` lists under another harm than `stall`, by the start of their ids.
const PROGRESS_IDS: [&str; 2] = ["L", "P7"];

impl Diagnoser<'_> {
    /// True if the repair violates a property about progress that both the design and today's Kafka satisfy.
    pub(super) fn only_stalls(&self, case: &Case, repair: &Repair) -> bool {
        let to_kafka = Repair::towards_kafka(&case.config);
        let alone = std::slice::from_ref(repair);
        if matches!(repair, Repair::Mutant(_)) || to_kafka == alone {
            return false;
        }
        let mut stalls = self.stalls(case, alone);
        for baseline in [&[], &to_kafka[..]] {
            if !stalls.is_empty() {
                let usual = self.stalls(case, baseline);
                stalls.retain(|id| !usual.contains(id));
            }
        }
        !stalls.is_empty()
    }

    /// The ids of the properties about progress that fail after the repairs.
    fn stalls(&self, case: &Case, repairs: &[Repair]) -> Vec<&'static str> {
        let limits = Limits { states: Some(STATES), ..self.limits.clone() };
        // A release's planted bugs can stall by themselves, which would hide a repair's stall.
        let mut planted = Repair::all(&case.config);
        planted.retain(|fix| matches!(fix, Repair::Rule { value, .. } if value == FIXED));
        let violations = self.violations(&repaired(&case.question, planted.iter().chain(repairs)), &limits);
        violations.iter().map(Case::property_id).filter(|id| is_about_progress(case, id)).collect()
    }

    /// True if the case is a stall, and the finding neither stalls by itself nor has done its own harm on the path.
    /// Its fix then only avoids the state in which something else stalls.
    pub(super) fn is_foreign_stall(&self, case: &Case, finding: &Bug) -> bool {
        is_about_progress(case, case.property_id())
            && !finding.properties.iter().any(|id| is_about_progress(case, id))
            && self.earlier_violations(case, &|id| finding.properties.contains(&id)).is_empty()
    }
}

fn is_about_progress(case: &Case, id: &'static str) -> bool {
    let listed = KnownLimits::of(case.config.model()).and_then(|file| file.scope.harms.get("stall"));
    PROGRESS_IDS.iter().any(|start| id.starts_with(start))
        || listed.into_iter().flatten().any(|name| name == case.config.instance.property_name(id))
}
