//! What a group must achieve once the faults stop (`work-ends`).

use super::State;
use crate::Fencing;
use crate::actors::{Actors, COORDINATOR};
use crate::consumer::{Consumer, Life};
use crate::coordinator::Phase;
use crate::message::Timer;
use fencepost_engine::fairness::{Fairness, Timers, first_unmet};

pub(crate) const FAIRNESS: Fairness<Fencing> = Fairness { rounds: 96, is_routine, timeouts, has_room: |_| true, unmet };

fn is_routine(timer: Timer) -> bool {
    matches!(
        timer,
        Timer::Heartbeat
            | Timer::Reconcile
            | Timer::Interval
            | Timer::Install
            | Timer::Replicate
            | Timer::Retry
            | Timer::End { .. }
    )
}

/// Only a member without a client, or with a stuck one, times out. Removing any other would hide its stall.
fn timeouts(model: &Fencing, state: &State) -> Timers<Fencing> {
    let (group, bounds) = (&state.actors.broker.now, &model.setting.bounds);
    let timeout = |slot| {
        let (member, consumer) = (group.member(slot), bounds.consumer(slot));
        let client = &state.actors.consumers[usize::from(consumer)];
        if client.life != Life::Active || client.slot != slot {
            return member.timed.then_some(Timer::Session(slot));
        }
        (bounds.stuck && consumer == 0 && member.armed != 0).then_some(Timer::Rebalance(slot))
    };
    group.slots().filter_map(timeout).map(|timer| (COORDINATOR, timer)).collect()
}

fn unmet(model: &Fencing, actors: &Actors) -> Option<&'static str> {
    let (group, topics) = (&actors.broker.now, model.setting.bounds.topics);
    let live = || actors.consumers.iter().filter(|client| client.life == Life::Active);
    let member = |client: &Consumer| group.member(client.slot);
    let share = |client: &Consumer| group.script[usize::from(client.slot)] & topics.of(client.topics);
    let is_reconciled = |one: &Consumer| member(one).phase == Phase::Stable && one.epoch == group.group_epoch;
    first_unmet(&[
        ("every running client is a member", live().all(|one| one.epoch > 0 && one.epoch == member(one).epoch)),
        ("every member without a client is removed", group.slots().count() <= live().count()),
        ("every revocation ends", live().all(|one| member(one).pending.is_empty())),
        ("every member becomes stable in the group epoch", live().all(is_reconciled)),
        ("every client gets its partitions", live().all(|one| share(one).within(one.owned))),
        ("every commit ends", live().all(|one| one.open == 0)),
        ("every transaction ends", live().all(|one| !one.transaction) && group.staged.iter().all(|id| *id == 0)),
    ])
}
