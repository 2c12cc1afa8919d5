//! Decides whether a design takes a known bug's faulty step, even if no harm follows there.

use fencepost_engine::timeline::Timeline;
use fencepost_registry::Registry;
use fencepost_registry::config::Question;

use crate::cause::{Case, Repair, repaired};

/// The faulty step is the one from which `fix` changes the case's run. `other` takes it too if the fix makes the same
/// difference at that step there.
pub(crate) fn takes_faulty_step(other: &Question, case: &Case, fix: &Repair, registry: &Registry) -> bool {
    let script = case.config.instance.script(&case.path);
    let runs = |question: &Question| -> Option<[Timeline; 2]> {
        let run = |question: &Question| Some(registry.compared(question).ok()?.instance.repeated(&script));
        Some([run(question)?, run(&repaired(question, [fix]))?])
    };
    let Some(([own, own_fixed], [there, there_fixed])) = runs(&case.question).zip(runs(other)) else { return false };
    let Some(step) = own.fork(&own_fixed, case.property_id()) else { return false };
    let difference = own.contrast(&own_fixed, "", step);
    difference.is_some() && difference == there.contrast(&there_fixed, "", step)
}
