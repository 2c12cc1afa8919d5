//! The properties that compare the states before and after a step: `truncation-is-minimal`, `watermark-monotonic` and
//! `broker-epochs-monotonic`.

use super::{State, bit_of};
use crate::Replication;
use crate::broker::Broker;
use crate::message::{Fetched, Msg};
use fencepost_engine::world::{Action, ActionOf};

/// Returns the properties that this change of state violates, as bits indexed by position in [`CLAIMS`](super::CLAIMS).
/// The model's `Protocol::step_violations` also judges the step's responses.
#[must_use]
pub fn step_violations(before: &State, action: &ActionOf<Replication>, after: &State) -> u32 {
    let id = match action {
        Action::Deliver(envelope) => envelope.dst,
        Action::Timeout(id, _) => *id,
        Action::Drop(_) => return 0,
    };
    let place = usize::from(id);
    let (Some(old), Some(new)) = (before.actors.brokers().get(place), after.actors.brokers().get(place)) else {
        return 0;
    };
    let mut violated = 0;
    if old.leads() && new.leads() && old.leader_epoch == new.leader_epoch && new.high < old.high {
        violated |= bit_of::P4A;
    }
    if old.up && new.up {
        let falls = new.leader_epoch < old.leader_epoch
            || new.partition_epoch < old.partition_epoch
            || new.broker_epoch < old.broker_epoch;
        let alone = new.leader_epoch > old.leader_epoch && new.partition_epoch <= old.partition_epoch;
        if falls || alone {
            violated |= bit_of::P6C;
        }
    }
    if let Action::Deliver(envelope) = action
        && new.log.end < old.log.end
        && cuts_too_deep(after, new, old, envelope.src, &envelope.msg)
    {
        violated |= bit_of::P3_EXACT;
    }
    violated
}

fn cuts_too_deep(after: &State, new: &Broker, old: &Broker, leader: u8, msg: &Msg) -> bool {
    let by_epochs = match msg {
        Msg::FetchReply { answer: Fetched::Diverging { .. }, .. } => true,
        Msg::EpochEndReply { answer: Ok(end), .. } => end.end >= 0,
        _ => false,
    };
    let Some(leader) = after.actors.brokers().get(usize::from(leader)) else { return false };
    let same = leader.leads() && leader.leader_epoch == new.leader_epoch;
    by_epochs && same && new.log.end < old.log.common_end(&leader.log)
}

/// True for a response that can make a follower truncate by leader epoch.
pub(crate) fn may_truncate(msg: &Msg) -> bool {
    matches!(msg, Msg::FetchReply { answer: Fetched::Diverging { .. }, .. } | Msg::EpochEndReply { answer: Ok(_), .. })
}
