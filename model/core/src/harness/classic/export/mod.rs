//! Exports paths as fencing traces of format version 1. Each input to the coordinator becomes a step.

mod goals;
mod steps;

use fencepost_fixtures::trace::{Body, Header, Origin, Protocol, Trace};
use fencepost_fixtures::{Document, variants};

pub(super) use self::goals::goals;
use super::configurations::{KAFKA, KAFKA_RULES};
use crate::engine::protocol::{Exported, Goal, Walk};
use crate::engine::repeat::same_kind;
use crate::engine::world::{ActionOf, World};
use crate::protocols::classic::setting::{Mutant, Setting};
use crate::protocols::classic::{Classic, input_of};
use crate::protocols::shared::bugs::Bugs;

/// The reference's name for a mutant of the coordinator.
fn name_in_traces(mutant: Mutant) -> Option<String> {
    match mutant {
        Mutant::None | Mutant::RevocationSkipped => None,
        // Both kinds of group share the code for offsets.
        Mutant::UnstableOffsetAnswered | Mutant::MarkerWins => Some(mutant.to_string()),
        _ => Some(format!("classic-{mutant}")),
    }
}

impl Exported for Classic {
    const TRACES: Protocol = Protocol::Fencing;

    fn fixed(&self) -> Option<(&'static str, Self)> {
        Some((KAFKA, Self::new(Setting { rules: KAFKA_RULES, bugs: Bugs::default(), ..self.setting })))
    }

    fn same_choice(one: &ActionOf<Self>, other: &ActionOf<Self>) -> bool {
        same_kind(one, other) && input_of(one).map(steps::kind) == input_of(other).map(steps::kind)
    }

    fn trace(mut header: Header, _: Option<&Goal>, world: &World<Self>, walk: &Walk<Self>) -> Result<Document, String> {
        let inputs: Vec<_> = walk.iter().filter_map(|(_, action)| input_of(action.as_ref()?)).collect();
        let correct = Setting { bugs: Bugs::default(), ..world.protocol.setting };
        let setting = if matches!(header.origin, Origin::Twin { .. }) { correct } else { world.protocol.setting };
        let (behaviour, decisive) = steps::behaviour(&setting, &inputs);
        // All fencing variants have the same classic group.
        if behaviour == steps::behaviour(&correct, &inputs).0 {
            header.holds_for = variants::of(Protocol::Fencing).map(|variant| variant.name.to_owned()).collect();
        }
        (header.variant, header.mutant) = (KAFKA.to_owned(), setting.bugs.first().and_then(name_in_traces));
        header.decisive = Some(decisive);
        Ok(Document::Fencing(Trace { header, body: Body::Behaviour(behaviour) }))
    }
}
