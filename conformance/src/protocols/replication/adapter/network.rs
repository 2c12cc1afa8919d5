//! The operations `send`, `receive` and `inspect`, in which the replayer carries messages that it does not read.

use fencepost_fixtures::names::BrokerName;
use fencepost_fixtures::replication::{Answer, Receive, Replication};
use fencepost_reference::replica::effects::Input;
use fencepost_reference::replica::message::{Content, Message};
use fencepost_reference::replica::names::{BrokerId, Node};
use fencepost_reference::replica::observe::ReplicaRole;

use super::Cluster;
use super::cluster::broken;
use crate::targets::{Answered, Fault, Reply};

impl Cluster {
    /// The broker's fetcher runs. If it follows this peer, its earlier request times out first.
    pub(super) fn send(&mut self, id: BrokerId, peer: &BrokerName) -> Result<Reply<Replication>, Fault> {
        let peer = Node::Broker(self.names.id(peer)?);
        let broker = self.broker(id)?;
        let seen = broker.observe().map_err(|error| Fault::broken(error.to_string()))?;
        let is_leader = seen.is_some_and(|seen| seen.role == ReplicaRole::Leader);
        for (to, correlation) in broker.outstanding() {
            if to == peer && !is_leader {
                broker.handle(Input::Fail(correlation)).map_err(|error| broken(&error))?;
            }
        }
        let sent = broker.handle(Input::Poll).map_err(|error| broken(&error))?.sends;
        self.inspect(id, sent.into_iter().find(|message| message.to == peer))
    }

    /// A leader responds at once, even if it has no new record. A follower's next request waits for `send`.
    pub(super) fn receive(&mut self, id: BrokerId, receive: &Receive) -> Result<Reply<Replication>, Fault> {
        let index = receive.message.as_u64().and_then(|index| usize::try_from(index).ok());
        let message = index.and_then(|index| self.network.get(index)).cloned();
        let message = message.ok_or_else(|| Fault::broken(format!("no broker has sent {}", receive.message)))?;
        let Message { from, correlation, .. } = message;
        let is_request =
            matches!(message.content, Content::Fetch(_) | Content::OffsetForLeaderEpoch(_) | Content::ListOffsets(_));
        let mut sent = self.relay(message)?;
        let broker = self.broker(id)?;
        if broker.parked_fetches().contains(&(from, correlation)) {
            let expired = broker.handle(Input::ExpireFetch { from, correlation }).map_err(|error| broken(&error))?;
            sent.extend(expired.completed_fetches);
        }
        self.inspect(id, sent.into_iter().find(|message| message.to == from && is_request))
    }

    pub(super) fn inspect(&mut self, id: BrokerId, sent: Option<Message>) -> Result<Reply<Replication>, Fault> {
        let seen = self.broker(id)?.observe().map_err(|error| Fault::broken(error.to_string()))?;
        let state = self.names.told_replica(&seen.ok_or_else(|| Fault::broken("the broker is down"))?)?;
        let message = sent.map(|message| {
            self.network.push(message);
            (self.network.len() - 1).into()
        });
        let answer = Answer {
            records: Some(state.log),
            high_watermark: Some(state.high_watermark),
            message,
            ..Answer::default()
        };
        Ok(Reply::new(Answered::Answer(answer)))
    }
}
