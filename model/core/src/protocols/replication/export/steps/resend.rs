//! Adds resent `AlterPartition` requests to a trace. The timeout is a `fail` step, which sends the request under a new name.
//!
//! The copies of a request are equal in the plain model, so this module remembers the connection of each by its name.

use std::collections::BTreeMap;

use fencepost_fixtures::names::MessageName;
use fencepost_fixtures::replication::Operation;

use super::{Choice, Rendering};
use crate::engine::world::{Action, ActionOf, Envelope};
use crate::protocols::replication::Replication;
use crate::protocols::replication::broker::Effect;
use crate::protocols::replication::log::MAX_BROKERS;
use crate::protocols::replication::message::Msg;

/// A [`Rendering`] that also knows the brokers' connections to the controller.
pub(in crate::protocols::replication) struct Resending<'a> {
    pub(in crate::protocols::replication) rendering: Rendering<'a>,
    /// The number of each broker's open connection.
    open: [u8; MAX_BROKERS],
    /// The connection of each `AlterPartition` request and response.
    connections: BTreeMap<MessageName, u8>,
    /// Each broker's request that waits for its response.
    waiting: BTreeMap<u8, (Envelope<Msg>, MessageName)>,
}

impl<'a> Resending<'a> {
    pub(in crate::protocols::replication) fn new(rendering: Rendering<'a>) -> Self {
        Self { rendering, open: [0; MAX_BROKERS], connections: BTreeMap::new(), waiting: BTreeMap::new() }
    }

    /// Takes an action, whose message is on this connection.
    pub(in crate::protocols::replication) fn take(
        &mut self,
        action: &ActionOf<Replication>,
        connection: u8,
    ) -> Result<(), String> {
        if let Action::Deliver(envelope) = action {
            self.put_first(envelope, connection);
        }
        if self.rendering.world.protocol.is_resend(action) {
            self.resend(action)?;
        } else if let Action::Deliver(response @ Envelope { dst, msg: Msg::AlterPartitionReply { .. }, .. }) = action {
            if connection == self.open[usize::from(*dst)] {
                self.waiting.retain(|_, (request, _)| !answers(response, request));
                self.rendering.take(action)?;
            } else {
                self.ignore(response)?;
            }
        } else {
            self.rendering.take(action)?;
        }
        self.note_sent(connection);
        Ok(())
    }

    /// Repeats a choice that was made under another variant. Returns false if it does not exist under this one.
    pub(in crate::protocols::replication) fn repeat(&mut self, choice: &Choice) -> Result<bool, String> {
        let action = if let Choice::Timer(id, timer) = *choice
            && self.rendering.world.protocol.is_resend(&Action::Timeout(id, timer))
        {
            self.waiting.contains_key(&id).then_some(Action::Timeout(id, timer))
        } else {
            self.rendering.action(choice)
        };
        let Some(action) = action else { return Ok(false) };
        let connection = if let Choice::Deliver(name, _) = choice { self.connection_of(name) } else { 0 };
        self.take(&action, connection)?;
        Ok(true)
    }

    fn connection_of(&self, name: &MessageName) -> u8 {
        self.connections.get(name).copied().unwrap_or(0)
    }

    /// Of several equal messages, the rendering delivers the first.
    fn put_first(&mut self, envelope: &Envelope<Msg>, connection: u8) {
        let in_flight = &self.rendering.messages.in_flight;
        let first = in_flight.iter().position(|(sent, _)| sent == envelope);
        let wanted =
            in_flight.iter().position(|(sent, name)| sent == envelope && self.connection_of(name) == connection);
        let (first, wanted) = first.zip(wanted).expect("the message is in flight");
        self.rendering.messages.in_flight.swap(first, wanted);
    }

    fn resend(&mut self, action: &ActionOf<Replication>) -> Result<(), String> {
        let (id, rendering) = (action.actor(), &mut self.rendering);
        let (request, name) = self.waiting.remove(&id).expect("only a request that waits can time out");
        self.open[usize::from(id)] += 1;
        rendering.choices.push(rendering.choice(action)?);
        let before = rendering.state.clone();
        rendering.state.send(request);
        let effect = Effect { sends: [(request.dst, request.msg)].into_iter().collect(), ..Effect::default() };
        rendering.at_broker(&before, id, None, Operation::Fail(name), &effect);
        Ok(())
    }

    /// The trace delivers a response on a closed connection, and expects it to have no effect.
    fn ignore(&mut self, response: &Envelope<Msg>) -> Result<(), String> {
        let (action, rendering) = (Action::Deliver(*response), &mut self.rendering);
        let name = rendering.messages.name_of(response)?;
        rendering.choices.push(rendering.choice(&action)?);
        let before = rendering.state.clone();
        assert!(rendering.state.consume(&action), "the response is in flight");
        rendering.messages.remove(response);
        if rendering.broker(response.dst).up {
            rendering.at_broker(&before, response.dst, None, Operation::Deliver(name), &Effect::default());
        }
        Ok(())
    }

    /// Notes the connections of the messages that the last step has sent. It delivered a message on `connection`, if any.
    fn note_sent(&mut self, connection: u8) {
        for (envelope, name) in &self.rendering.messages.in_flight {
            if self.connections.contains_key(name) {
                continue;
            }
            if matches!(envelope.msg, Msg::AlterPartition { .. }) {
                self.connections.insert(name.clone(), self.open[usize::from(envelope.src)]);
                self.waiting.insert(envelope.src, (*envelope, name.clone()));
            } else if matches!(envelope.msg, Msg::AlterPartitionReply { .. }) {
                self.connections.insert(name.clone(), connection);
            }
        }
        self.waiting.retain(|id, _| self.rendering.broker(*id).up);
    }
}

/// True if the response goes to the process that has sent the request.
fn answers(response: &Envelope<Msg>, request: &Envelope<Msg>) -> bool {
    let (Msg::AlterPartitionReply { broker_epoch: receiver, .. }, Msg::AlterPartition { broker_epoch: sender, .. }) =
        (response.msg, request.msg)
    else {
        unreachable!("only AlterPartition is resent")
    };
    (response.dst, receiver) == (request.src, sender)
}
