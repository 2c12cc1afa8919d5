//! The properties that compare the states before and after a step, such as `release-before-handover` and
//! `group-epochs-monotonic`.

use super::in_flight::{accepts, probe};
use super::{State, bit, clients, now};
use crate::Fencing;
use crate::actors::COORDINATOR;
use crate::consumer::Life;
use crate::coordinator::{AWAY, Coordinator};
use crate::fail_over::MISSING;
use crate::message::{Heartbeat, Msg, Timer};
use crate::monitor;
use fencepost_engine::world::{Action, ActionOf};

/// Returns the properties that a step violates, as a mask of [`bit`] values.
#[must_use]
pub fn step_violations(protocol: &Fencing, before: &State, action: &ActionOf<Fencing>, after: &State) -> u32 {
    monitor::judge(protocol, &before.actors, action, &after.network).bits() | changes(protocol, before, action, after)
}

fn changes(protocol: &Fencing, before: &State, action: &ActionOf<Fencing>, after: &State) -> u32 {
    let (old, new) = (&before.actors.broker, &after.actors.broker);
    match action {
        Action::Deliver(envelope) if envelope.dst == COORDINATOR => {
            let mut violated = 0;
            if old.now.members != new.now.members {
                violated |= hand_over(protocol, &old.now, &new.now, Some(envelope.msg), None);
            }
            violated |= monotonic(&old.now, &new.now, matches!(envelope.msg, Msg::Leave { .. }));
            if matches!(envelope.msg, Msg::Leave { .. }) {
                violated |= removal(&old.now, &new.now);
            }
            match envelope.msg {
                Msg::EndTransaction { commit: true } => {
                    for partition in old.now.newer.iter() {
                        let index = usize::from(partition);
                        if old.now.committed[index] != new.now.committed[index] {
                            violated |= bit::S12;
                        }
                    }
                }
                Msg::Fetch(fetch) if new.now.fetched != old.now.fetched => {
                    // The owner has just fetched the offset. The fetch itself must not change the committed offsets.
                    if new.now.committed != old.now.committed {
                        violated |= bit::S9;
                    }
                    if new.now.member(fetch.slot).epoch != fetch.epoch {
                        violated |= bit::S22;
                    }
                }
                _ => {}
            }
            violated
        }
        Action::Timeout(
            COORDINATOR,
            timer @ (Timer::FailOver { .. } | Timer::FailOverWithLog { .. } | Timer::FailWrite),
        ) => survived(protocol, before, *timer, after),
        Action::Timeout(COORDINATOR, timer) => {
            hand_over(protocol, &old.now, &new.now, None, Some(*timer))
                | monotonic(&old.now, &new.now, false)
                | removal(&old.now, &new.now)
        }
        _ => 0,
    }
}

/// Checks `release-before-handover` (S2) and `no-implicit-release` (S13).
fn hand_over(protocol: &Fencing, old: &Coordinator, new: &Coordinator, msg: Option<Msg>, timer: Option<Timer>) -> u32 {
    let bounds = &protocol.setting.bounds;
    let mut violated = 0;
    let heartbeat: Option<Heartbeat> = match msg {
        Some(Msg::Heartbeat(heartbeat)) => Some(heartbeat),
        _ => None,
    };
    for slot in 0..bounds.slots() {
        let (before, after) = (old.member(slot), new.member(slot));
        if before.assigned == after.assigned && before.pending == after.pending {
            continue;
        }
        // The partitions that the coordinator released, including any that it assigned back in the same step.
        let lost = before.owned().minus(after.owned()) | (before.pending & after.assigned);
        if !lost.is_empty() {
            let given_up = match (msg, timer) {
                (Some(Msg::Heartbeat(heartbeat)), _) if heartbeat.slot == slot => {
                    heartbeat.owned.is_some_and(|owned| !owned.meets(lost))
                }
                (Some(Msg::Heartbeat(heartbeat)), _) => {
                    bounds.consumer(heartbeat.slot) == bounds.consumer(slot) && heartbeat.epoch == 0
                }
                (Some(Msg::Leave { slot: left, .. }), _) => left == slot,
                (_, Some(Timer::Session(expired) | Timer::Rebalance(expired))) => expired == slot,
                _ => false,
            };
            if !given_up {
                violated |= bit::S2;
            }
            if heartbeat.is_some_and(|heartbeat| heartbeat.slot == slot && heartbeat.owned.is_none()) {
                violated |= bit::S13;
            }
        }
        let gained = after.assigned.minus(before.owned());
        for other in (0..bounds.slots()).filter(|other| *other != slot) {
            let handed_on = bounds.consumer(other) == bounds.consumer(slot) && !new.member(other).exists();
            if !handed_on && old.member(other).owned().meets(gained) {
                violated |= bit::S2;
            }
        }
    }
    violated
}

/// Checks a part of `heartbeat-takes-effect` (S16): a removal must raise the group epoch, or no new target
/// reassigns the member's partitions.
fn removal(old: &Coordinator, new: &Coordinator) -> u32 {
    let removed = old.slots().any(|slot| !new.member(slot).exists());
    if removed && new.group_epoch == old.group_epoch { bit::S16 } else { 0 }
}

/// Checks `group-epochs-monotonic` (S6).
fn monotonic(old: &Coordinator, new: &Coordinator, leave: bool) -> u32 {
    if old.members == new.members && old.group_epoch == new.group_epoch && old.assignment_epoch == new.assignment_epoch
    {
        return 0;
    }
    let mut holds = new.group_epoch >= old.group_epoch && new.assignment_epoch >= old.assignment_epoch;
    for (before, after) in old.members.iter().zip(&new.members) {
        // A static member that returns takes over the assignment epochs of its predecessor.
        let takes_over = after.instance != 0
            && old.static_member(after.instance).is_some_and(|resident| old.member(resident).epoch == AWAY);
        if !takes_over {
            for partition in after.owned().minus(before.owned()).iter() {
                holds &= [after.epoch, MISSING].contains(&after.since[usize::from(partition)]);
            }
        }
        if leave || !before.exists() || !after.exists() || before.epoch == AWAY || after.epoch == AWAY {
            continue;
        }
        holds &= after.epoch >= before.epoch;
        for partition in (before.owned() & after.owned()).iter() {
            let index = usize::from(partition);
            let (from, to) = (before.since[index], after.since[index]);
            if from == MISSING || to == MISSING {
                continue;
            }
            let again = before.pending.contains(partition) && after.assigned.contains(partition);
            holds &= if again { to > from } else { to == from };
        }
    }
    if holds { 0 } else { bit::S6 }
}

/// Checks `commits-survive-fail-over` (S10) on a fail-over step.
fn survived(protocol: &Fencing, before: &State, fail_over: Timer, after: &State) -> u32 {
    let setting = &protocol.setting;
    let (old, new) = (now(before), now(after));
    let log = &monitor::surviving(&before.actors.broker, fail_over);
    // If the whole log survives, a later commit can have replaced the acknowledged one.
    let required = if matches!(fail_over, Timer::FailOverWithLog { .. }) { old.committed } else { old.acknowledged };
    let mut holds = required.iter().zip(&new.committed).all(|(id, stored)| *id == 0 || id == stored);
    for (_, client) in clients(before) {
        let (from, to) = (old.member(client.slot), new.member(client.slot));
        if client.life == Life::Active && client.epoch > 0 && from.epoch != AWAY && to.epoch != AWAY {
            // A member epoch that the client knows was acknowledged, so it must survive the fail-over. The exception is
            // a later removal of the member that was replicated. A late join may have created the member again since,
            // at another epoch unless the assignment interval has outlasted a late leave.
            let was_removed = || {
                let has_timed_out = old.sessions + old.rebalances > 0 && from.epoch != client.epoch;
                !from.exists() || (has_timed_out || client.leaves > 0) && log.group_epoch > client.epoch
            };
            holds &=
                if to.exists() { to.epoch >= client.epoch } else { !log.member(client.slot).exists() && was_removed() };
        }
    }
    // The new coordinator must accept no commit that the replicated state would have rejected.
    for slot in new.slots() {
        for partition in 0..setting.bounds.topics.count() {
            for epoch in 1..=new.member(slot).epoch {
                let member = log.member(slot);
                let since = member.since[usize::from(partition)];
                let allowed = epoch == member.epoch
                    || (since != MISSING && since <= epoch)
                    || !member.owned().contains(partition);
                holds &= allowed || !accepts(protocol, new, probe(slot, epoch, partition));
            }
        }
    }
    if holds { 0 } else { bit::S10 }
}
