//! The observer. It sees an actor's state before a step, the input, the real output and the state afterwards.
//!
//! It has two tasks. [`history`] writes the ghost fields, which no handler reads or writes. [`judge`] checks the promises
//! to clients (`docs/protocols/fencing.md` 8.1).

mod clients;
mod history;
mod membership;
mod offsets;
mod responses;

pub(super) use self::history::{observe_broker, observe_consumer, omit_untracked};
use super::actors::{Actors, Broker, COORDINATOR, Effect, Input, Role};
use super::coordinator::{Coordinator, Member};
use super::message::{Heartbeat, Msg, Timer};
use super::properties::bit::{S17, S19};
use super::words;
use super::{Fencing, Setting, next};
use fencepost_engine::parts::breaches::{Breaches, require};
use fencepost_engine::world::{Action, ActionOf, Envelope};

/// One step of the coordinator.
struct Step<'a> {
    setting: &'a Setting,
    before: &'a Broker,
    input: Input,
    effect: &'a Effect,
    after: &'a Broker,
}

impl Step<'_> {
    /// The request, if the coordinator has accepted one.
    fn accepted(&self) -> Option<Msg> {
        let Input::Message(_, request) = self.input else { return None };
        (!self.effect.refused).then_some(request)
    }

    fn name(&self, slot: u8) -> String {
        words::member(self.setting.bounds.members, slot)
    }

    fn words(&self, msg: Msg) -> String {
        words::message(self.setting, &msg)
    }
}

/// The responses that wait for the high watermark.
fn waiting(broker: &Broker) -> &[(u8, Msg)] {
    broker.held.as_ref().map_or(&[], |held| &held.answers)
}

/// The state in the log that the next coordinator has after this fail-over.
pub(crate) fn surviving(broker: &Broker, fail_over: Timer) -> Coordinator {
    match (&broker.held, fail_over) {
        (Some(held), Timer::FailOver { .. } | Timer::FailWrite) => held.replicated,
        _ => broker.now,
    }
}

/// The response to the request that `after` has just handled. It may still wait for the high watermark.
fn response(effect: &Effect, after: &Broker) -> Option<Msg> {
    effect.sends.first().or(waiting(after).last()).map(|(_, response)| *response)
}

/// The member id under which the consumer that uses `slot` is in the group. It differs after a static member's restart.
fn resident(setting: &Setting, group: &Coordinator, slot: u8) -> Option<u8> {
    group.slots().find(|other| setting.bounds.consumer(*other) == setting.bounds.consumer(slot))
}

/// The group's record of that consumer.
fn record<'a>(setting: &Setting, group: &'a Coordinator, slot: u8) -> &'a Member {
    resident(setting, group, slot).map_or(&Member::NONE, |slot| group.member(slot))
}

/// True if the heartbeat has the member epoch, or its client has only missed the last response and holds no foreign
/// partition (KIP-848).
fn is_in_step(member: &Member, Heartbeat { epoch, owned, .. }: Heartbeat) -> bool {
    let missed_one = (1..member.epoch).contains(&epoch) && epoch == member.previous;
    epoch == member.epoch || missed_one && owned.is_some_and(|owned| owned.within(member.assigned))
}

/// Repeats a step on a copy of its actor, and returns the promises that it breaks. `network` is the one after the step.
pub(crate) fn judge(
    protocol: &Fencing,
    actors: &Actors,
    action: &ActionOf<Fencing>,
    network: &[Envelope<Msg>],
) -> Breaches {
    let (setting, mut found) = (&protocol.setting, Breaches::default());
    let input = match *action {
        Action::Deliver(envelope) => Input::Message(envelope.src, envelope.msg),
        Action::Timeout(_, timer) => Input::Timer(timer),
        Action::Drop(_) => return found,
    };
    let is_sent = |dst, msg| network.contains(&Envelope { src: action.actor(), dst, msg });
    let sent = match protocol.role(action.actor()) {
        Role::Coordinator => {
            let mut after = actors.broker.clone();
            let effect = after.step(setting, input);
            let step = Step { setting, before: &actors.broker, input, effect: &effect, after: &after };
            step.check_responses(&mut found);
            step.check_offsets(&mut found);
            step.check_outsider(protocol, &mut found);
            step.check_removed_reader(&mut found);
            step.check_membership(&mut found);
            for &(dst, msg) in &effect.sends {
                let is_omitted = matches!(msg, Msg::CommitAnswer { .. }) && !setting.bounds.answers;
                require!(found, S17, is_omitted || is_sent(dst, msg), "The coordinator's response is not sent.");
            }
            None
        }
        Role::Consumer(consumer) => {
            let before = &actors.consumers[usize::from(consumer)];
            let mut after = *before;
            let sent = after.step(setting, consumer, input);
            clients::check_consumer(setting, before, input, sent, &after, &mut found);
            sent
        }
        Role::Producer => {
            let mut after = actors.producer;
            let sent = match input {
                Input::Message(_, msg) => after.receive(msg),
                Input::Timer(timer) => Some(next::producer_starts(&mut after, timer)),
            };
            clients::check_producer(actors.producer, input, sent, after, &mut found);
            sent
        }
        Role::Assignor => None,
    };
    if let Some(msg) = sent {
        let recipient = match msg {
            Msg::Hand(_) => setting.producer(),
            Msg::Handed { .. } => 1,
            _ => COORDINATOR,
        };
        require!(found, S19, is_sent(recipient, msg), "The client's message is not sent to its recipient.");
    }
    found
}
