//! Runs the brokers' side of a consumer trace: `Fetch`, `ListOffsets` and `OffsetsForLeaderEpoch`.
//!
//! A client cannot make replicas diverge. So the session only tracks the log and leader epoch that the inputs give each
//! of the trace's brokers, and sends each request to a real partition with that history.

mod history;
mod requests;

use std::collections::BTreeMap;

use fencepost_fixtures::consumer::{CONSUMER, Configure, Consumer, Content, Message, Operation, Setup};
use fencepost_fixtures::names::BrokerName;
use kafka_protocol::messages::FetchRequest;
use uuid::Uuid;

use super::client::error::{Error, Result};
use super::target::Session;
use crate::targets::{Action, Answered, Input, Reply};
pub(super) use history::Histories;
use history::{ABORT, COMMIT, Entry, History};

pub(super) struct Brokers<'a> {
    histories: &'a Histories,
    replicas: BTreeMap<BrokerName, Replica>,
    read_committed: bool,
}

#[derive(Default)]
struct Replica {
    history: History,
    is_leader: bool,
    /// `None` while the high watermark follows the log end.
    high_watermark: Option<i64>,
    /// The trace's id for the topic, if it was recreated.
    topic_id: Option<u16>,
}

impl Replica {
    fn log_end(&self) -> i64 {
        self.history.log.len().try_into().expect("a trace has a size limit")
    }

    fn apply(&mut self, operation: &Operation) {
        let epoch = self.history.leader_epoch;
        match operation {
            Operation::Lead(lead) => {
                self.high_watermark = (!lead.alone).then(|| self.high_watermark.unwrap_or(self.log_end()));
                (self.is_leader, self.history.leader_epoch) = (true, lead.leader_epoch);
            }
            Operation::Follow(follow) => {
                self.history.log.truncate(follow.truncate_to.try_into().unwrap_or_default());
                let entries = follow.records.iter().cloned().map(|record| Entry {
                    epoch: record.epoch,
                    id: record.id,
                    producer: record.producer,
                });
                self.history.log.extend(entries);
                self.high_watermark = Some(follow.high_watermark.min(self.log_end()));
                (self.is_leader, self.history.leader_epoch) = (false, follow.leader_epoch);
            }
            Operation::Append(append) if self.is_leader => {
                let entries =
                    append.records.iter().map(|id| Entry { epoch, id: id.clone(), producer: append.producer.clone() });
                self.history.log.extend(entries);
            }
            Operation::EndTransaction(end) if self.is_leader => {
                let id = if end.commit { COMMIT } else { ABORT }.parse().expect("a valid name");
                self.history.log.push(Entry { epoch, id, producer: Some(end.producer.clone()) });
            }
            Operation::HighWatermark(offset) => self.high_watermark = Some(self.log_end().min(*offset)),
            Operation::Recreate(recreate) => *self = Self { topic_id: Some(recreate.topic_id), ..Self::default() },
            _ => {}
        }
    }
}

impl<'a> Brokers<'a> {
    pub(super) fn start(histories: &'a Histories, configure: &Configure) -> Result<Self> {
        if configure.preferred_replica.is_some() {
            return Err(Error::unsupported("--bootstrap cannot set a preferred read replica"));
        }
        Ok(Self { histories, replicas: BTreeMap::new(), read_committed: configure.read_committed })
    }

    fn respond(&self, broker: &BrokerName, request: &Content) -> Result<Content> {
        let replica = self.replicas.get(broker).filter(|replica| replica.is_leader);
        let replica = replica.ok_or_else(|| Error::unsupported("--bootstrap sends requests only to leaders"))?;
        if replica.high_watermark.is_some_and(|offset| offset < replica.log_end())
            && !matches!(request, Content::OffsetForLeaderEpoch(_))
        {
            return Err(Error::unsupported("--bootstrap cannot hold back the high watermark"));
        }
        let built = self.histories.get(&replica.history)?;
        let mut partition = built.partition.clone();
        match request {
            Content::Fetch(fetch) => {
                if fetch.topic_id != replica.topic_id.unwrap_or(1) {
                    partition.client.require::<FetchRequest>(13..=13)?;
                    partition.topic_id = Uuid::new_v4();
                }
                requests::fetch(&partition, &built.resources, fetch, self.read_committed)
            }
            Content::OffsetForLeaderEpoch(request) => requests::epoch_end(&partition, *request),
            Content::ListOffsets(request) => requests::list_offsets(&partition, request, self.read_committed),
            _ => Err(Error::unsupported("the trace delivers a response to a broker")),
        }
    }
}

impl Session<Consumer> for Brokers<'_> {
    fn step(&mut self, input: &Input<'_, Consumer>) -> Result<Reply<Consumer>> {
        let mut reply = Reply::new(Answered::Nothing);
        match (&input.action, input.broker, &input.message) {
            (Action::Setup(Setup::Do { at, operation }), ..) => {
                for broker in at {
                    self.replicas.entry(broker.clone()).or_default().apply(operation);
                }
            }
            (Action::Operation(Operation::Deliver(name)), Some(broker), Some(request)) => {
                let content = self.respond(broker, &request.content.content)?;
                reply.sends.insert(name.clone(), Message { to: CONSUMER.parse().expect("a valid name"), content });
            }
            (Action::Operation(operation), Some(broker), _) => {
                self.replicas.entry(broker.clone()).or_default().apply(operation);
            }
            _ => {}
        }
        Ok(reply)
    }
}
