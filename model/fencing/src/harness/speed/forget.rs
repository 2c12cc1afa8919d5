//! What a search may forget of the fencing model. `engine/survey/forgetting` has the contract.

use crate::Fencing;
use crate::actors::ActorState;
use fencepost_engine::reads::{Needs, Piece};

#[expect(clippy::needless_pass_by_value, reason = "every model's function has this signature")]
pub(in crate::harness) fn forget(model: &Fencing, needs: Needs, piece: Piece<'_, Fencing>) {
    // The assignor reads its last target only to choose another. A story also reads it, to name a step that it cannot take.
    if let Piece::Actor(_, ActorState::Assignor(assignor)) = piece
        && assignor.moves >= model.setting.bounds.targets
        && !needs.tells_story
    {
        assignor.target = 0;
    }
}
