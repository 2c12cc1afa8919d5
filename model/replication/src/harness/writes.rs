//! Tries a write with `acks=all`, which decides for a comparison whether the partition has an outage.
//!
//! The routine steps run as they do in Kafka, whatever the bounds have left: requests time out, the controller fences a
//! broker that is down, and the leader removes a follower that lags. No broker returns, because that would end the fault.

use fencepost_engine::outcome::{Compared, Role};
use fencepost_engine::protocol::Protocol;
use fencepost_engine::world::{Action, ActionOf, World, WorldState};

use super::display::text::{broker, set};
use crate::Replication;
use crate::broker::Broker;
use crate::controller::{NOBODY, members};
use crate::message::Timer;
use crate::properties::FAIRNESS;
use crate::replica_state::Phase;

type State = WorldState<Replication>;

/// The number of times that every time-out expires. A lagging follower takes two, and an election one more.
const PERIODS: usize = 4;
/// The most rounds between two time-outs. A follower that loops never comes to rest.
const ROUNDS: usize = 12;
/// A record's id has room for this many writes per broker.
const MOST_WRITES: u8 = 4;

/// True if the state is ready for writes, or is at rest and then acknowledges one. Any other state leaves that to its successors.
pub(super) fn succeeds(world: &World<Replication>, state: &State) -> bool {
    let (now, bounds) = (&state.actors.controller.now, &world.protocol.setting.bounds);
    if is_ready(world, state) {
        return true;
    }
    let running = state.actors.numbered().filter(|(id, one)| one.up && now.is_active(*id)).count();
    let may_recover = now.leader != NOBODY && running >= bounds.effective_min_isr() as usize;
    may_recover && is_at_rest(world, state) && tried(world, state).is_ok()
}

/// Why the write fails in a state at rest.
pub(super) fn obstacle(world: &World<Replication>, state: &State) -> Option<String> {
    let end = tried(world, state).err()?;
    let minimum = world.protocol.setting.bounds.effective_min_isr();
    let reason = match leader(&end) {
        None if end.actors.controller.now.leader == NOBODY => "the partition has no leader".to_owned(),
        None => format!("the elected broker {} does not lead", broker(end.actors.controller.now.leader)),
        Some(one) if one.isr.count_ones() < minimum => {
            let fenced = end.actors.controller.now.fenced;
            let cause = if fenced == 0 { String::new() } else { format!(" while {} is fenced", set(fenced)) };
            format!("the ISR {} stays below the minimum of {minimum}{cause}", set(one.isr))
        }
        Some(one) => match members(one.maximal_isr()).find(|id| !keeps_up(&end, one, *id)) {
            Some(id) => format!("the leader keeps waiting for {}, which does not reach its log end", broker(id)),
            None => format!("the high watermark stays at {}, below the log end {}", one.high, one.log.end),
        },
    };
    Some(format!("A write with acks=all fails, because {reason}."))
}

/// Why the controller elects nobody.
pub(super) fn without_leader(state: &State) -> String {
    let now = &state.actors.controller.now;
    format!(
        "Every request fails, because the controller elects no leader: the ISR is {}, the ELR is {}, and {} is fenced.",
        set(now.isr),
        set(now.elr),
        set(now.fenced)
    )
}

/// The controller's leader, once it has applied its election.
fn leader(state: &State) -> Option<&Broker> {
    let now = &state.actors.controller.now;
    state.actors.brokers().get(usize::from(now.leader)).filter(|one| one.leads() && one.leader_epoch == now.epoch)
}

fn keeps_up(state: &State, leader: &Broker, id: u8) -> bool {
    let one = &state.actors.all[usize::from(id)];
    let is_in_step = one.up && one.leader_epoch == leader.leader_epoch && one.log.end == leader.log.end;
    is_in_step && (one.leads() || one.entry.phase == Phase::Fetching)
}

/// True if the leader has committed its whole log, and has enough followers that all fetch from its end.
fn is_ready(world: &World<Replication>, state: &State) -> bool {
    let Some(one) = leader(state) else { return false };
    one.high == one.log.end
        && !one.is_below_minimum(&world.protocol.setting.bounds)
        && members(one.maximal_isr()).all(|id| keeps_up(state, one, id))
}

/// True if nothing is due but fetches that change nothing.
fn is_at_rest(world: &World<Replication>, state: &State) -> bool {
    let is_fetch = |action: &ActionOf<Replication>| matches!(action, Action::Timeout(_, Timer::Poll));
    state.network.is_empty() && due(world, state).iter().all(is_fetch) && round(world, state).actors == state.actors
}

/// Sends a write as soon as a leader takes it. The error is the last state of a write that was not acknowledged.
fn tried(world: &World<Replication>, start: &State) -> Result<(), Box<State>> {
    let mut state = start.clone();
    let mut is_sent = false;
    for _ in 0..PERIODS {
        if let Some(one) =
            leader(&state).filter(|one| !is_sent && !one.is_below_minimum(&world.protocol.setting.bounds))
        {
            is_sent = true;
            // In a full log, the last record stands for the write.
            if one.log.has_room_for(1) && one.written < MOST_WRITES {
                state = after(world, &state, Action::Timeout(state.actors.controller.now.leader, Timer::Produce));
            }
        }
        state = settled(world, state);
        if is_sent && is_ready(world, &state) {
            return Ok(());
        }
        for (id, timer) in (FAIRNESS.timeouts)(&world.protocol, &state) {
            if !matches!(timer, Timer::Unfence(_)) && (FAIRNESS.has_room)(&state.actors) {
                state = after(world, &state, Action::Timeout(id, timer));
            }
        }
        state = settled(world, state);
    }
    if is_ready(world, &state) { Ok(()) } else { Err(Box::new(state)) }
}

fn settled(world: &World<Replication>, mut state: State) -> State {
    for _ in 0..ROUNDS {
        let next = round(world, &state);
        if next.actors == state.actors && next.network == state.network {
            break;
        }
        state = next;
    }
    state
}

/// Fires every due timer, and then delivers every request and its response.
fn round(world: &World<Replication>, start: &State) -> State {
    let mut state = start.clone();
    for action in due(world, start) {
        if due(world, &state).contains(&action) {
            state = after(world, &state, action);
        }
    }
    for _ in 0..2 {
        for sent in state.network.clone() {
            state = after(world, &state, Action::Deliver(sent));
        }
    }
    state
}

/// The timers of the brokers that fire sooner or later.
fn due(world: &World<Replication>, state: &State) -> Vec<ActionOf<Replication>> {
    let model = &world.protocol;
    let mut actions = Vec::new();
    for (id, _) in state.actors.numbered() {
        model.timers(&state.actors, id, &mut |timer| {
            if model.role(&timer) == Role::Due {
                actions.push(Action::Timeout(id, timer));
            }
        });
    }
    actions
}

fn after(world: &World<Replication>, state: &State, action: ActionOf<Replication>) -> State {
    world.peek(state, action).expect("the message is in flight")
}

#[cfg(test)]
mod tests {
    use fencepost_engine::simulate::Random;
    use fencepost_registry::config::{Question, configure};
    use stateright::Model;

    use super::{Replication, World, is_at_rest, is_ready, settled, tried};

    #[test]
    fn a_state_that_is_ready_at_rest_acknowledges_a_write_or_its_retry() {
        let bounds = "general:brokers=3:min_isr=2:writes=1,1,0:chosen=2:crashes=1,1,0:fences=1:fenced=B:unfences=1";
        let mut ready = 0;
        for (seed, variant) in (0..).zip(["fixed", "kip-101", "kip-320", "high-watermark"].repeat(25)) {
            let question = Question::parse(&format!("replication/{variant}/{bounds}")).expect("a name");
            let world = World::new(configure::<Replication>(&question).expect("a configuration").instance.protocol);
            let mut random = Random::new(seed, 0);
            let mut state = world.initial();
            for _ in 0..40 {
                let rest = settled(&world, state.clone());
                if is_ready(&world, &rest) && is_at_rest(&world, &rest) {
                    // The high watermark waits for a stopped follower outside the ISR while it counts as caught up.
                    // The leader checks it again only after an append, so that write needs the producer's retry.
                    let written = tried(&world, &rest).or_else(|end| tried(&world, &end));
                    assert!(written.is_ok(), "{variant}, seed {seed}");
                    ready += 1;
                }
                let mut actions = Vec::new();
                world.actions(&state, &mut actions);
                let Some(index) = random.choose(actions.len()) else { break };
                state = world.next_state(&state, actions[index]).expect("an enabled action has a successor");
            }
        }
        assert!(ready > 20, "{ready}");
    }
}
