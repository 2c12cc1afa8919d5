//! With `resends=N`, a leader's `AlterPartition` request can time out (`docs/protocols/replication-leader.md` 4.5; Kafka's
//! `NodeToControllerRequestThread#handleResponse`).
//!
//! The leader then closes its connection, and sends the same request on a new one. The earlier copy can still reach the
//! controller, before or after the new one, but its response is lost.
//!
//! The timeout is [`Timer::Fail`] with the controller as its peer.

use serde::{Deserialize, Serialize};

use super::Detailed;
use crate::engine::world::{Action, ActionOf, Envelope};
use crate::protocols::replication::Replication;
use crate::protocols::replication::broker::{Broker, Effect};
use crate::protocols::replication::message::{Msg, Timer};

/// A message on its connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub(crate) struct Packet {
    pub(super) msg: Msg,
    /// For an `AlterPartition` request or response, the number of the leader's connection. Otherwise 0.
    pub(super) connection: u8,
    /// True for a registration after a clean shutdown. It needs the key `clean_starts`.
    pub(super) claims_clean_start: bool,
}

impl Packet {
    /// The message as the plain model sends it.
    pub(super) fn plain(msg: Msg) -> Self {
        Self { msg, connection: 0, claims_clean_start: false }
    }
}

/// A broker's channel for `AlterPartition` requests.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(super) struct Channel {
    /// The number of the open connection, which is also the number of timeouts so far.
    connection: u8,
    /// The request that waits for its response, as long as the budget allows another timeout.
    request: Option<Msg>,
}

impl Replication {
    /// True if the action is the timeout of a request to the controller.
    pub(in crate::protocols::replication) fn is_resend(&self, action: &ActionOf<Self>) -> bool {
        matches!(action, Action::Timeout(_, Timer::Fail { peer }) if *peer == self.setting.bounds.brokers)
    }
}

impl Channel {
    pub(super) fn timer(&self, model: &Replication) -> Option<Timer> {
        self.request.map(|_| Timer::Fail { peer: model.setting.bounds.brokers })
    }

    /// Kafka resends the request even if metadata has made it obsolete, because the channel knows nothing of partitions.
    pub(super) fn resend(&mut self, model: &Replication) -> Effect {
        let request = self.request.take().expect("only a request that waits can time out");
        self.connection += 1;
        assert!(self.connection <= model.added.details.resends, "the timeouts stay within their budget");
        Effect { sends: [(model.setting.bounds.brokers, request)].into_iter().collect(), ..Effect::default() }
    }

    /// True for the delivery of a response that the broker never receives.
    pub(super) fn is_on_closed_connection(&self, action: &ActionOf<Detailed>) -> bool {
        let Action::Deliver(Envelope { msg: Packet { msg, connection, .. }, .. }) = action else { return false };
        matches!(msg, Msg::AlterPartitionReply { .. }) && *connection != self.connection
    }

    /// Updates the waiting request after a step of the broker.
    pub(super) fn track(&mut self, model: &Replication, broker: &Broker, action: &ActionOf<Detailed>, effect: &Effect) {
        // A crash ends the wait.
        if !broker.up {
            self.request = None;
        }
        // So does a response, unless it is on a closed connection or for the broker's previous process.
        if let Action::Deliver(Envelope { msg: Msg::AlterPartitionReply { broker_epoch, .. }, .. }) = plain(action)
            && broker_epoch == broker.broker_epoch
            && !self.is_on_closed_connection(action)
        {
            self.request = None;
        }
        // A request that cannot time out is not stored, because it would only distinguish equivalent states.
        let sent = effect.sends.iter().find(|(_, msg)| matches!(msg, Msg::AlterPartition { .. }));
        if self.connection < model.added.details.resends
            && let Some((_, request)) = sent
        {
            assert!(self.request.is_none(), "a broker has one AlterPartition request in flight");
            self.request = Some(*request);
        }
    }

    /// Puts a message that `cause` made the actor send on its connection.
    pub(super) fn packet(&self, cause: &ActionOf<Detailed>, msg: Msg) -> Packet {
        let connection = if matches!(msg, Msg::AlterPartition { .. }) {
            self.connection
        } else if matches!(msg, Msg::AlterPartitionReply { .. }) {
            // A response returns on the connection of its request.
            connection_of(cause)
        } else {
            0
        };
        Packet { connection, ..Packet::plain(msg) }
    }
}

/// The connection of the action's message, or 0 for a timer.
pub(super) fn connection_of(action: &ActionOf<Detailed>) -> u8 {
    match action {
        Action::Deliver(sent) | Action::Drop(sent) => sent.msg.connection,
        Action::Timeout(..) => 0,
    }
}

fn with_message<M: Copy, N>(action: &Action<M, Timer>, convert: impl Fn(M) -> N) -> Action<N, Timer> {
    match *action {
        Action::Deliver(Envelope { src, dst, msg }) => Action::Deliver(Envelope { src, dst, msg: convert(msg) }),
        Action::Drop(Envelope { src, dst, msg }) => Action::Drop(Envelope { src, dst, msg: convert(msg) }),
        Action::Timeout(id, timer) => Action::Timeout(id, timer),
    }
}

/// The action without its connection.
pub(in crate::protocols::replication) fn plain(action: &ActionOf<Detailed>) -> ActionOf<Replication> {
    with_message(action, |packet| packet.msg)
}

pub(in crate::protocols::replication) fn on_first_connection(action: &ActionOf<Replication>) -> ActionOf<Detailed> {
    with_message(action, Packet::plain)
}
