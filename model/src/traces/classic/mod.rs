//! Exports paths as fencing traces of format version 1. Each input to the coordinator becomes a step.

mod steps;

use fencepost_classic::harness::configurations::KAFKA;
use fencepost_classic::setting::{Mutant, Setting};
use fencepost_classic::{Classic, input_of};
use fencepost_engine::parts::bugs::Bugs;
use fencepost_engine::protocol::{Goal, Walk};
use fencepost_engine::world::World;
use fencepost_fixtures::trace::{Body, Header, Protocol, Trace};
use fencepost_fixtures::{Document, variants};
use fencepost_registry::traces::Exported;

/// The reference's name for a mutant of the coordinator.
fn name_in_traces(mutant: Mutant) -> Option<String> {
    match mutant {
        Mutant::None | Mutant::RevocationSkipped => None,
        // Both kinds of group share the code for offsets.
        Mutant::UnstableOffsetAnswered | Mutant::MarkerWins => Some(mutant.to_string()),
        _ => Some(format!("classic-{mutant}")),
    }
}

/// The exporter of this model.
pub(super) struct Traces;

impl Exported<Classic> for Traces {
    const TRACES: Protocol = Protocol::Fencing;

    fn trace(
        mut header: Header,
        _: Option<&Goal>,
        world: &World<Classic>,
        walk: &Walk<Classic>,
    ) -> Result<Document, String> {
        let inputs: Vec<_> = walk.iter().filter_map(|(_, action)| input_of(action.as_ref()?)).collect();
        let correct = Setting { bugs: Bugs::default(), ..world.protocol.setting };
        let setting = if header.counterexample().is_some() { correct } else { world.protocol.setting };
        let (behaviour, decisive) = steps::behaviour(&setting, &inputs);
        // All fencing variants have the same classic group.
        if behaviour == steps::behaviour(&correct, &inputs).0 {
            header.holds_for = variants::of(Protocol::Fencing).map(|variant| variant.name.to_owned()).collect();
        }
        header.design.rename(KAFKA, setting.bugs.first().and_then(name_in_traces).as_deref());
        header.decisive = Some(decisive);
        Ok(Document::Fencing(Trace { header, body: Body::Behaviour(behaviour) }))
    }
}
