//! Quiescent states, and what must be true in them: `replicas-catch-up` (P7a) and `watermark-reaches-end` (P7c).
//!
//! In Kafka, delayed fetches expire, lost requests time out and the lag time passes without end. The bounds limit these
//! timers, so a run can stop before they have done their work. The properties therefore judge a quiescent state only
//! after the timers have run a few more times.

use smallvec::SmallVec;

use super::State;
use super::logs::has_returned;
use crate::Replication;
use crate::broker::Broker;
use crate::controller::{bit, members};
use crate::future_replica::Disk;
use crate::log::UNDEFINED;
use crate::message::Timer;
use crate::replica_state::Parked;
use fencepost_engine::events::Steps;
use fencepost_engine::protocol::Protocol;
use fencepost_engine::world::{Action, ActionOf, World};

/// The limit on steps in `exchange`. It exceeds the length of any message exchange that terminates.
const EXCHANGE_STEPS: usize = 64;
/// The number of times that `at_rest` runs the periodic timers. It is enough for a follower to time out, back off,
/// catch up and join the ISR, and for the leader to shrink the ISR.
const TIMER_ROUNDS: usize = 6;

type Actions = SmallVec<ActionOf<Replication>, 8>;

/// True if nothing is in flight, no fault or write is left, and each periodic step leads back to the same state.
#[must_use]
pub fn is_quiescent(world: &World<Replication>, state: &State) -> bool {
    if !state.network.is_empty() {
        return false;
    }
    let leads_back = |action| observable(exchange(world, state, action, &mut |_, _| {})) == observable(state.clone());
    let settles = world.protocol.setting.bounds.settles;
    enabled(world, state, |timer| if settles { is_owed(timer) } else { !is_periodic(timer) }).is_empty()
        && enabled(world, state, |timer| is_periodic(timer) && timer != Timer::Checkpoint).into_iter().all(leads_back)
}

/// True for a timer that must fire before the system rests, even if no further fault or write occurs.
pub(crate) fn is_owed(timer: Timer) -> bool {
    matches!(timer, Timer::Apply(_) | Timer::DiskOnline | Timer::RecordFetch(_))
}

/// True for a timer that recurs in Kafka without an outside event.
pub(crate) fn is_periodic(timer: Timer) -> bool {
    matches!(timer, Timer::Poll | Timer::Copy | Timer::Expire { .. } | Timer::ShrinkIsr | Timer::Checkpoint)
}

/// If `state` is quiescent, returns what becomes of it once the timers that the bounds leave out have run too.
pub(crate) fn at_rest(world: &World<Replication>, state: &State) -> Option<State> {
    is_quiescent(world, state).then(|| run_timers(world, state, &mut |_, _| {}))
}

/// The steps that [`at_rest`] takes.
pub(crate) fn steps_to_rest(world: &World<Replication>, state: &State) -> Steps<Replication> {
    let mut steps = Vec::new();
    if is_quiescent(world, state) {
        run_timers(world, state, &mut |action, next| steps.push((action, next.clone())));
    }
    steps
}

fn run_timers(
    world: &World<Replication>,
    state: &State,
    each: &mut impl FnMut(ActionOf<Replication>, &State),
) -> State {
    let mut rest = state.clone();
    for _ in 0..TIMER_ROUNDS {
        let before = observable(rest.clone());
        for action in enabled(world, &rest, |timer| matches!(timer, Timer::Poll | Timer::Copy)) {
            if enabled(world, &rest, |_| true).contains(&action) {
                rest = exchange(world, &rest, action, each);
            }
        }
        let pairs = (0..rest.actors.count).flat_map(|id| (0..state.actors.count).map(move |peer| (id, peer)));
        for (id, peer) in pairs {
            if let Some(action) = timeout(&rest, id, peer) {
                rest = exchange(world, &rest, action, each);
            }
        }
        for id in 0..rest.actors.count {
            if rest.actors.brokers()[usize::from(id)].leads() {
                rest = exchange(world, &rest, Action::Timeout(id, Timer::ShrinkIsr), each);
            }
        }
        if observable(rest.clone()) == before {
            break;
        }
    }
    rest
}

fn enabled(world: &World<Replication>, state: &State, wanted: impl Fn(Timer) -> bool) -> Actions {
    let mut actions = Actions::new();
    for id in 0..=state.actors.count {
        world.protocol.timers(&state.actors, id, &mut |timer| {
            actions.extend(wanted(timer).then_some(Action::Timeout(id, timer)));
        });
    }
    actions
}

/// The timeout that ends the wait of broker `id` for `peer`: its delayed fetch expires, or it gives up a lost request.
fn timeout(state: &State, id: u8, peer: u8) -> Option<ActionOf<Replication>> {
    let brokers = state.actors.brokers();
    let round = brokers[usize::from(id)].outstanding[usize::from(peer)].checked_sub(1)?;
    let is_request = |parked: &Parked| parked.from == id && parked.sent.round == round;
    let delayed = (0..).zip(&brokers[usize::from(peer)].parked).find(|(_, parked)| is_request(parked));
    Some(match delayed {
        Some((place, _)) => Action::Timeout(peer, Timer::Expire { place }),
        None => Action::Timeout(id, Timer::Fail { peer }),
    })
}

/// Takes a step, and then delivers messages and applies metadata until neither is left. `each` receives every step.
fn exchange(
    world: &World<Replication>,
    state: &State,
    action: ActionOf<Replication>,
    each: &mut impl FnMut(ActionOf<Replication>, &State),
) -> State {
    let mut at = whole_step(world, state, action);
    each(action, &at);
    for _ in 0..EXCHANGE_STEPS {
        let apply = || enabled(world, &at, |timer| matches!(timer, Timer::Apply(_))).pop();
        let Some(next) = at.network.first().copied().map(Action::Deliver).or_else(apply) else { break };
        at = whole_step(world, &at, next);
        each(next, &at);
    }
    at
}

/// Takes a step. If it starts a fetch that has two steps, it also takes the second.
fn whole_step(world: &World<Replication>, state: &State, action: ActionOf<Replication>) -> State {
    let (next, id) = (world.peek(state, action).expect("the step is possible"), action.actor());
    if next.actors.brokers().get(usize::from(id)).is_none_or(|broker| broker.fetches.is_empty()) {
        return next;
    }
    world.peek(&next, Action::Timeout(id, Timer::RecordFetch(0))).expect("a timer can always run out")
}

/// Returns the state without the leader's record of which followers have caught up. The lag timer clears that record
/// and the next fetch sets it, so it never stops changing.
fn observable(mut state: State) -> State {
    for broker in &mut state.actors.all {
        broker.lags = 0;
        for remote in &mut broker.remotes {
            (remote.caught_up, remote.end_at_fetch) = (false, UNDEFINED);
        }
    }
    state
}

fn leader(state: &State) -> Option<&Broker> {
    let now = &state.actors.controller.now;
    let leader = state.actors.brokers().get(usize::from(now.lasting_leader()))?;
    (leader.leads() && leader.leader_epoch == now.epoch).then_some(leader)
}

pub(super) fn is_led(state: &State) -> bool {
    leader(state).is_some()
}

/// The followers that are running, registered and unfenced.
pub(super) fn live_followers(state: &State) -> impl Iterator<Item = u8> {
    let now = &state.actors.controller.now;
    let is_live = |id: u8, broker: &Broker| broker.up && has_returned(state, id, broker) && now.is_active(id);
    state.actors.numbered().filter(move |(id, broker)| *id != now.leader && is_live(*id, broker)).map(|(id, _)| id)
}

/// The ISR is only what the leader has told the controller, so each follower must also have reached the leader's log end.
pub(super) fn everybody_is_in_sync(state: &State) -> bool {
    let has_caught_up =
        |id: u8| leader(state).is_none_or(|leader| state.actors.brokers()[usize::from(id)].log.end >= leader.log.end);
    live_followers(state).all(|id| state.actors.controller.now.isr & bit(id) != 0 && has_caught_up(id))
}

/// A broker whose move between disks has not ended, although nothing keeps its fetcher from running. After a failed
/// append the fetcher waits for the next leader epoch, which only `work-ends` judges.
pub(crate) fn unfinished_move(state: &State) -> Option<(u8, &Broker)> {
    state.actors.numbered().find(|(_, one)| one.up && one.future.disk == Disk::Here && !one.future.has_failed())
}

pub(super) fn has_records(state: &State) -> bool {
    leader(state).is_some_and(|leader| leader.log.end > leader.log.start)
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
        && state.actors.brokers().iter().all(|broker| broker.waiting == 0)
}
