//! Defines the quiescent states, in which nothing is left to happen, and checks the liveness properties there, such as
//! `group-converges`.

use fencepost_terms::variants::Release;

use super::in_flight::{accepted, probe};
use super::{NO_TIMEOUT, State, clients, member_of, now};
use crate::actors::{COORDINATOR, Input};
use crate::consumer::{Consumer, Life};
use crate::coordinator::{AWAY, Phase};
use crate::fail_over::rules_of;
use crate::message::Timer;
use crate::{Fencing, next};
use fencepost_engine::parts::partitions::Partitions;
use fencepost_engine::world::World;

/// True for a timer that must fire before the group is quiescent. A session timeout depends on its member.
pub(crate) fn is_owed(timer: Timer, settles: bool) -> bool {
    match timer {
        Timer::Heartbeat | Timer::Commit(_) | Timer::Fetch(_) | Timer::Transaction(_) | Timer::Session(_) => false,
        Timer::Leave(_)
        | Timer::Return
        | Timer::Restart
        | Timer::Crash
        | Timer::Subscribe(_)
        | Timer::Move(_)
        | Timer::FailOver { .. }
        | Timer::FailOverWithLog { .. }
        | Timer::FailWrite => !settles,
        _ => true,
    }
}

/// True if a fault has left this member id without a client that can reconcile, and the timeout that would remove it is
/// used up. It reads only the faults and the bounds, so a coordinator that wrongly keeps a member has no excuse.
fn lost_cause(world: &World<Fencing>, state: &State, slot: u8) -> bool {
    let bounds = &world.protocol.setting.bounds;
    let consumer = bounds.consumer(slot);
    let client = &state.actors.consumers[usize::from(consumer)];
    let stuck = bounds.stuck && consumer == 0 && now(state).rebalances >= bounds.rebalances;
    // A dynamic member's leave removes it, unless a fail-over or a heartbeat that timed out undoes that.
    let may_stay = bounds.is_static(consumer) || client.seq > 0 || now(state).fail_overs > 0;
    let cannot_expire = now(state).sessions >= bounds.sessions;
    stuck
        || match client.life {
            // `crashed-client-removed` checks the session timeout of a crashed client.
            Life::Crashed => true,
            Life::Failed => cannot_expire,
            Life::Left => may_stay && cannot_expire,
            Life::Active | Life::Outside | Life::Unused => client.slot != slot && cannot_expire,
        }
}

/// True if an UNREVOKED member is exempt from `revocation-ends` (L2), because its client will never acknowledge the
/// revocation. A static member that left temporarily is exempt only if its pending partitions were freed.
fn given_up(world: &World<Fencing>, state: &State, slot: u8) -> bool {
    let member = now(state).member(slot);
    lost_cause(world, state, slot) && (member.epoch != AWAY || member.pending.is_empty())
}

/// Returns the first running consumer that is not in the group at its own epoch. In a quiescent state, it violates
/// `fenced-client-rejoins` (L5).
#[must_use]
pub fn outsider(state: &State) -> Option<u8> {
    let outside = |client: &Consumer| {
        client.life == Life::Active && (client.epoch <= 0 || member_of(state, client.slot).epoch != client.epoch)
    };
    clients(state).find(|(_, client)| outside(client)).map(|(consumer, _)| consumer)
}

/// Returns the member id of a crashed client that is still in the group, for `crashed-client-removed` (L6).
#[must_use]
pub fn departed(state: &State) -> Option<u8> {
    let crashed = |client: &Consumer| client.life == Life::Crashed && member_of(state, client.slot).exists();
    clients(state).find(|(_, client)| crashed(client)).map(|(_, client)| client.slot)
}

/// True if some member can never finish reconciling, so the group cannot be expected to converge.
pub(super) fn hopeless(world: &World<Fencing>, state: &State) -> bool {
    now(state).slots().any(|slot| lost_cause(world, state, slot))
}

/// True if the group is expected to have converged.
pub(super) fn is_judged(world: &World<Fencing>, state: &State) -> bool {
    is_quiescent(world, state) && !NO_TIMEOUT.excuses(world, state)
}

/// True if the group epoch has risen since the initial members joined.
pub(super) fn has_rebalanced(world: &World<Fencing>, state: &State) -> bool {
    let bounds = &world.protocol.setting.bounds;
    now(state).group_epoch.cast_unsigned() > bounds.members - bounds.outside
}

/// True if member a, which starts with every partition, has lost one, or if a revocation has timed out.
pub(super) fn has_revoked(world: &World<Fencing>, state: &State) -> bool {
    let (first, all) = (member_of(state, 0), Partitions::first(world.protocol.setting.bounds.topics.count()));
    first.exists() && first.assigned != all || now(state).rebalances > 0
}

/// True if a partition has moved away from member a while a stayed in the group, so that the new owner could have waited.
pub(super) fn has_handed_over(state: &State) -> bool {
    member_of(state, 0).exists() && now(state).members[1..].iter().any(|other| !other.owned().is_empty())
}

/// True if a timeout has removed a member, or a client has timed out, returned or restarted.
pub(super) fn has_rejoined(state: &State) -> bool {
    let removed = now(state).sessions + now(state).rebalances > 0;
    clients(state).any(|(_, client)| client.life == Life::Active && (removed || client.seq > 0 || client.returns > 0))
}

pub(super) fn revocations_end(world: &World<Fencing>, state: &State) -> bool {
    let is_excused = |slot| given_up(world, state, slot) && NO_TIMEOUT.excuses(world, state);
    now(state).slots().all(|slot| member_of(state, slot).phase != Phase::Unrevoked || is_excused(slot))
}

pub(super) fn is_waiting(state: &State) -> bool {
    now(state).slots().any(|slot| member_of(state, slot).phase == Phase::Unreleased)
}

pub(super) fn clients_are_members(state: &State) -> bool {
    outsider(state).is_none() && clients(state).all(|(_, client)| client.life != Life::Failed)
}

/// True if a crashed client is still a member although its session could have timed out.
pub(super) fn keeps_crashed(world: &World<Fencing>, state: &State) -> bool {
    let can_expire = now(state).sessions < world.protocol.setting.bounds.sessions;
    departed(state).is_some() && (can_expire || !NO_TIMEOUT.excuses(world, state))
}

/// True if every member has reached the current target. Each side may be content with its own view, so the client must have
/// the same subscription and partitions.
pub(super) fn converged(world: &World<Fencing>, state: &State) -> bool {
    let coordinator = now(state);
    let setting = &world.protocol.setting;
    // Unsubscribed topics leave the target at once since KAFKA-19431.
    let filters = rules_of(setting, coordinator).release >= Release::V4_2;
    coordinator.assignment_epoch == coordinator.group_epoch
        && coordinator.slots().all(|slot| {
            let member = coordinator.member(slot);
            let client = &state.actors.consumers[usize::from(setting.bounds.consumer(slot))];
            let target = coordinator.target[usize::from(slot)];
            let target = if filters { target & setting.bounds.topics.of(client.topics) } else { target };
            let is_stable = member.phase == Phase::Stable && member.epoch == coordinator.assignment_epoch;
            is_stable && member.assigned == target && member.topics == client.topics && client.owned == target
        })
}

pub(super) fn owners_get_through(world: &World<Fencing>, state: &State) -> bool {
    clients(state).all(|(_, client)| {
        client.life != Life::Active
            || client.epoch <= 0
            || client.owned.iter().all(|partition| accepted(world, state, probe(client.slot, client.epoch, partition)))
    })
}

/// True if the only remaining actions are commits, offset fetches and heartbeats that change nothing.
#[must_use]
pub fn is_quiescent(world: &World<Fencing>, state: &State) -> bool {
    let (setting, settles) = (&world.protocol.setting, world.protocol.setting.bounds.settles);
    if !state.network.is_empty() || !settles && state.actors.assignor.moves < setting.bounds.targets {
        return false;
    }
    let is_working = |client: &Consumer| {
        client.life == Life::Outside
            || client.waiting && client.life == Life::Active
            || client.open != 0
            || client.transaction
    };
    if clients(state).any(|(_, client)| is_working(client)) {
        return false;
    }
    let mut busy = false;
    next::at_coordinator(setting, &state.actors.broker, &mut |timer| {
        // A live member's session timeout is an optional fault.
        busy |=
            if let Timer::Session(slot) = timer { !heartbeats(world, state, slot) } else { is_owed(timer, settles) };
    });
    next::at_producer(state.actors.producer, &mut |_| busy = true);
    for (index, client) in clients(state) {
        next::at_consumer(setting, index, client, &mut |timer| {
            busy |= is_owed(timer, settles);
        });
    }
    !busy && clients(state).all(|(index, client)| client.life != Life::Active || heartbeat_is_idle(world, state, index))
}

/// True if a running client sends heartbeats with this member id.
fn heartbeats(world: &World<Fencing>, state: &State, slot: u8) -> bool {
    let client = &state.actors.consumers[usize::from(world.protocol.setting.bounds.consumer(slot))];
    client.slot == slot && client.life == Life::Active
}

/// True if a heartbeat round trip changes neither the coordinator nor the consumer.
fn heartbeat_is_idle(world: &World<Fencing>, state: &State, consumer: u8) -> bool {
    let setting = &world.protocol.setting;
    let mut client = state.actors.consumers[usize::from(consumer)];
    let before = client;
    let Some(msg) = client.step(setting, consumer, Input::Timer(Timer::Heartbeat)) else { return true };
    let mut broker = state.actors.broker.clone();
    let effect = broker.receive(setting, consumer + 1, msg);
    if broker != state.actors.broker {
        return false;
    }
    for (_, answer) in effect.sends {
        client.step(setting, consumer, Input::Message(COORDINATOR, answer));
    }
    client == before
}
