//! What a search may forget of the fencing model. `engine/reads/forgetting.rs` has the contract.

use crate::Fencing;
use crate::actors::ActorState;
use crate::coordinator::{Coordinator, Phase};
use crate::setting::Setting;
use fencepost_engine::reads::{Needs, Piece};

/// The properties that may read a member's rebalance timer, or a waiting member's previous epoch.
/// Those about commits in flight do not.
pub(super) const READERS: &[&str] =
    &["S1 S2 S4' S5 S6 S7 S8 S9 S10 S12 S13 L1 L2 L3 L4 L5 L6 S14 S15 S16 S17 S18 S19 S22 S23"];
const MEMBERSHIP: usize = 0;

#[expect(clippy::needless_pass_by_value, reason = "every model's function has this signature")]
pub(in crate::harness) fn forget(model: &Fencing, needs: Needs, piece: Piece<'_, Fencing>) {
    match piece {
        // The assignor reads its last target only to choose another. A story also reads it, to name a step that it cannot take.
        Piece::Actor(_, ActorState::Assignor(assignor))
            if assignor.moves >= model.setting.bounds.targets && !needs.tells_story =>
        {
            assignor.target = 0;
        }
        Piece::Actor(_, ActorState::Broker(broker)) if !needs.tells_story => {
            in_members(&model.setting, needs, &mut broker.now);
        }
        _ => {}
    }
}

fn in_members(setting: &Setting, needs: Needs, group: &mut Coordinator) {
    let bounds = &setting.bounds;
    // A fail-over compares the members with their replicated copies.
    if bounds.fail_overs > 0 || bounds.other.is_some() {
        return;
    }
    // Only a heartbeat changes a member's epoch, and a client waits for its response. So a heartbeat carries an older epoch
    // only after its client has given up, left or restarted.
    let is_in_step = [bounds.give_ups, bounds.leaves, bounds.restarts] == [0; 3];
    // The conditions are always judged. They ask for quiescence once a client has crashed, is stuck or was refused.
    let needs_quiescence = needs.reads(MEMBERSHIP) || bounds.crashes > 0 || bounds.stuck || bounds.max_size > 0;
    for member in group.members.iter_mut().filter(|member| member.epoch > 0) {
        // Only a rebalance timeout reads its timer, and a heartbeat that changes it delays quiescence.
        if !needs_quiescence && bounds.rebalances == 0 {
            (member.armed, member.heard) = (0, false);
        }
        // A waiting member's heartbeat can change nothing but this field, and the group is quiescent only afterwards.
        if is_in_step && !(needs_quiescence && member.phase == Phase::Unreleased) {
            member.previous = member.epoch;
        }
    }
}
