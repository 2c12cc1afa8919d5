//! Quiescent states, and what must be true in them: P7a and P7c.

use smallvec::SmallVec;
use stateright::Model;

use super::State;
use super::logs::has_returned;
use crate::engine::protocol::Protocol;
use crate::engine::world::{Action, ActionOf, World};
use crate::protocols::replication::Replication;
use crate::protocols::replication::broker::Broker;
use crate::protocols::replication::controller::{bit, members};
use crate::protocols::replication::message::Timer;
use crate::protocols::replication::replica_state::Parked;

/// Whether nothing is in flight, no fault and no step of the environment is left, and each thing that recurs (a fetch, the
/// end of a fetch's wait, the lag time), taken and answered, leads back to the same state.
#[must_use]
pub fn is_quiescent(world: &World<Replication>, state: &State) -> bool {
    if !state.network.is_empty() || !state.actors.controller.log.is_empty() {
        return false;
    }
    let protocol = &world.protocol;
    let mut left = false;
    let mut recurs: SmallVec<[ActionOf<Replication>; 8]> = SmallVec::new();
    for id in 0..=state.actors.count {
        protocol.timers(&state.actors, id, &mut |timer| match timer {
            Timer::Poll => recurs.push(Action::Timeout(id, timer)),
            Timer::Expire { .. } | Timer::Checkpoint | Timer::ShrinkIsr => {}
            _ => left = true,
        });
    }
    for (id, broker) in state.actors.numbered() {
        let parked = (0..).zip(&broker.parked).filter(|(_, parked)| **parked != Parked::NONE);
        recurs.extend(parked.map(|(place, _)| Action::Timeout(id, Timer::Expire { place })));
        if broker.leads() {
            recurs.push(Action::Timeout(id, Timer::ShrinkIsr));
        }
    }
    !left
        && state.actors.numbered().all(|(id, _)| is_answered(state, id))
        && recurs.into_iter().all(|action| leads_back(world, state, action))
}

/// Whether each request that a broker waits for waits itself, at who was asked. One that was lost is given up in time.
fn is_answered(state: &State, id: u8) -> bool {
    let brokers = state.actors.brokers();
    brokers[usize::from(id)].outstanding.iter().zip(brokers).all(|(owed, peer)| {
        *owed == 0 || peer.parked.iter().any(|parked| parked.from == id && parked.sent.round + 1 == *owed)
    })
}

fn leads_back(world: &World<Replication>, state: &State, action: ActionOf<Replication>) -> bool {
    /// More answers than any exchange has.
    const ANSWERS: usize = 32;
    let Some(mut at) = world.next_state(state, action) else { return false };
    for _ in 0..ANSWERS {
        let Some(envelope) = at.network.first().copied() else { break };
        let Some(next) = world.next_state(&at, Action::Deliver(envelope)) else { return false };
        at = next;
    }
    // How often the lag time has passed is a matter of the bounds.
    for (broker, before) in at.actors.all.iter_mut().zip(&state.actors.all) {
        broker.lags = before.lags;
    }
    at.actors == state.actors && at.network.is_empty()
}

fn leader(state: &State) -> Option<&Broker> {
    let now = &state.actors.controller.now;
    let leader = state.actors.brokers().get(usize::from(now.leader))?;
    (leader.leads() && leader.leader_epoch == now.epoch).then_some(leader)
}

pub(super) fn is_led(state: &State) -> bool {
    leader(state).is_some()
}

pub(super) fn everybody_is_in_sync(state: &State) -> bool {
    let now = &state.actors.controller.now;
    state.actors.numbered().all(|(id, broker)| {
        let stays = broker.up && has_returned(state, id, broker) && now.is_active(id);
        !stays || now.isr & bit(id) != 0
    })
}

pub(super) fn may_commit(world: &World<Replication>, state: &State) -> bool {
    let now = &state.actors.controller.now;
    let alive = |member: u8| state.actors.brokers().get(usize::from(member)).is_some_and(|member| member.up);
    is_led(state)
        && now.isr.count_ones() >= world.protocol.setting.bounds.effective_min_isr()
        && members(now.isr).all(|member| alive(member) || !now.is_active(member))
}

pub(super) fn all_is_committed(state: &State) -> bool {
    leader(state).is_none_or(|leader| leader.high == leader.log.end)
}
