//! A test fixture: brokers and a controller in one process. The test delivers each message explicitly.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;

use fencepost_reference::replica::broker::{Broker, BrokerSetup, Start};
use fencepost_reference::replica::controller::{Controller, ControllerEffects, ControllerInput, ControllerSetup};
use fencepost_reference::replica::effects::{Answer, Effects, Input, TruncatedBelow};
use fencepost_reference::replica::error::ErrorCode;
use fencepost_reference::replica::message::{Content, Message};
use fencepost_reference::replica::metadata::{MetadataRecord, PartitionRecord};
use fencepost_reference::replica::names::{
    BrokerEpoch, BrokerId, LeaderEpoch, Node, Offset, PartitionEpoch, ProduceId,
};
use fencepost_reference::replica::observe::BrokerState;
use fencepost_reference::replica::produce::Acks;
use fencepost_reference::replica::rules::{ReplicationRules, Rules};
use fencepost_reference::storage::memory_fs::MemoryFs;

pub(crate) const A: BrokerId = BrokerId(0);
pub(crate) const B: BrokerId = BrokerId(1);
pub(crate) const C: BrokerId = BrokerId(2);

/// Returns the fixed variant's rules.
pub(crate) fn fixed() -> Rules {
    ReplicationRules::ProposalKept.rules()
}

pub(crate) const fn offset(offset: i64) -> Offset {
    Offset(offset)
}

pub(crate) const fn epoch(epoch: i32) -> LeaderEpoch {
    LeaderEpoch(epoch)
}

/// Creates a partition record whose partition epoch follows the receiver's.
pub(crate) fn record(leader: Option<BrokerId>, leader_epoch: i32, isr: &[BrokerId]) -> MetadataRecord {
    MetadataRecord::Partition(PartitionRecord {
        leader,
        leader_epoch: LeaderEpoch(leader_epoch),
        isr: isr.to_vec(),
        partition_epoch: None,
        elr: Vec::new(),
        recovering: false,
    })
}

/// Creates a partition record with an explicit partition epoch.
pub(crate) fn record_at(
    partition_epoch: i32,
    leader: Option<BrokerId>,
    leader_epoch: i32,
    isr: &[BrokerId],
) -> MetadataRecord {
    match record(leader, leader_epoch, isr) {
        MetadataRecord::Partition(partition) => MetadataRecord::Partition(PartitionRecord {
            partition_epoch: Some(PartitionEpoch(partition_epoch)),
            ..partition
        }),
        other @ MetadataRecord::Broker(_) => other,
    }
}

pub(crate) struct Cluster {
    pub(crate) brokers: BTreeMap<BrokerId, Broker>,
    pub(crate) controller: Controller,
    pub(crate) mail: Vec<Message>,
    /// The responses to produce requests, in order.
    pub(crate) answers: Vec<(u64, Result<i64, ErrorCode>)>,
    pub(crate) truncated_below: Vec<(BrokerId, TruncatedBelow)>,
    next_produce: u64,
}

impl Cluster {
    /// Starts `count` brokers, named `A`, `B` and so on, with the same rules.
    pub(crate) fn new(count: i32, min_isr: usize, rules: Rules) -> Self {
        Self::with_setup(count, min_isr, rules, |_| {})
    }

    /// Gives a broker that is down other rules.
    pub(crate) fn upgrade(&mut self, id: BrokerId, rules: Rules) {
        let broker = self.broker(id);
        *broker = broker.upgraded(rules).expect("the broker is down");
    }

    pub(crate) fn with_setup(count: i32, min_isr: usize, rules: Rules, change: impl Fn(&mut BrokerSetup)) -> Self {
        let replicas: Vec<_> = (0..count).map(BrokerId).collect();
        let start = |id: &BrokerId| {
            let mut setup = BrokerSetup::new(*id, &replicas, min_isr, rules, Path::new("/logs"));
            change(&mut setup);
            let mut broker = Broker::new(setup, Arc::new(MemoryFs::new()));
            broker.start(&Start::default()).expect("a fresh disk");
            (*id, broker)
        };
        let brokers = replicas.iter().map(start).collect();
        let setup = ControllerSetup { replicas: replicas.clone(), min_isr, elr: false, unclean_election: false, rules };
        Self {
            brokers,
            controller: Controller::new(setup),
            mail: Vec::new(),
            answers: Vec::new(),
            truncated_below: Vec::new(),
            next_produce: 0,
        }
    }

    pub(crate) fn broker(&mut self, id: BrokerId) -> &mut Broker {
        self.brokers.get_mut(&id).expect("a broker")
    }

    /// Passes an input to a broker, and collects its messages and produce responses.
    pub(crate) fn input(&mut self, at: BrokerId, input: Input) -> Effects {
        let effects = self.broker(at).handle(input).expect("handled");
        self.mail.extend(effects.sends.iter().cloned());
        self.mail.extend(effects.completed_fetches.iter().cloned());
        let told = effects.completed_produces.iter().map(|(id, answer)| (id.0, answer.map(|offset| offset.0)));
        self.answers.extend(told);
        self.truncated_below.extend(effects.truncated_below_high_watermark.iter().map(|below| (at, *below)));
        effects
    }

    pub(crate) fn metadata(&mut self, at: BrokerId, records: Vec<MetadataRecord>) -> Effects {
        self.input(at, Input::Metadata(records))
    }

    /// Announces a new leader to each broker in `hearers`.
    pub(crate) fn lead(&mut self, hearers: &[BrokerId], leader: BrokerId, leader_epoch: i32, isr: &[BrokerId]) {
        for hearer in hearers {
            self.metadata(*hearer, vec![record(Some(leader), leader_epoch, isr)]);
        }
    }

    /// Produces the values as one batch. Returns the request's id for `answer`.
    pub(crate) fn produce(&mut self, at: BrokerId, values: &[&str], acks: Acks) -> u64 {
        let id = self.next_produce;
        self.next_produce += 1;
        let records = values.iter().map(|value| value.as_bytes().to_vec()).collect();
        let effects = self.input(at, Input::Produce { id: ProduceId(id), records, acks });
        match effects.answer {
            Some(Answer::Produced(offset)) => self.answers.push((id, Ok(offset.0))),
            Some(Answer::Refused(error)) => self.answers.push((id, Err(error))),
            _ => {}
        }
        id
    }

    /// Produces each value as its own batch, with `acks=1`.
    pub(crate) fn write(&mut self, at: BrokerId, values: &[&str]) {
        for value in values {
            self.produce(at, &[value], Acks::Leader);
        }
    }

    pub(crate) fn answer(&self, id: u64) -> Option<Result<i64, ErrorCode>> {
        self.answers.iter().find(|(of, _)| *of == id).map(|(_, answer)| *answer)
    }

    /// Delivers the oldest message from one node to another. Returns false if there is none.
    pub(crate) fn deliver(&mut self, from: impl Into<Party>, to: impl Into<Party>) -> bool {
        let (from, to) = (from.into().0, to.into().0);
        let found = self.mail.iter().position(|message| message.from == from && message.to == to);
        match found {
            None => false,
            Some(at) => {
                let message = self.mail.remove(at);
                self.deliver_message(message);
                true
            }
        }
    }

    pub(crate) fn deliver_message(&mut self, message: Message) {
        match message.to {
            Node::Broker(to) if self.broker(to).is_up() => {
                self.input(to, Input::Deliver(message));
            }
            Node::Broker(_) => {}
            Node::Controller => {
                self.control(ControllerInput::Deliver(message));
            }
        }
    }

    pub(crate) fn control(&mut self, input: ControllerInput) -> ControllerEffects {
        let effects = self.controller.handle(input);
        self.mail.extend(effects.sends.iter().cloned());
        effects
    }

    /// Delivers a follower's request and then the leader's response.
    pub(crate) fn exchange(&mut self, follower: BrokerId, leader: BrokerId) {
        assert!(self.deliver(follower, leader), "{follower} asks {leader}");
        assert!(self.deliver(leader, follower), "{leader} answers {follower}");
    }

    /// Delivers a leader's response and then the follower's next request.
    pub(crate) fn exchange_reply(&mut self, leader: BrokerId, follower: BrokerId) {
        assert!(self.deliver(leader, follower), "{leader} answers {follower}");
        assert!(self.deliver(follower, leader), "{follower} asks {leader} again");
    }

    /// Delivers messages between these brokers until none remain.
    pub(crate) fn settle(&mut self, among: &[BrokerId]) {
        assert!(self.settles_within(among, 1000), "the exchange does not end: {:#?}", self.mail);
    }

    /// Like `settle`, but returns false if that takes `limit` or more deliveries.
    pub(crate) fn settles_within(&mut self, among: &[BrokerId], limit: usize) -> bool {
        let is_among = |node: Node| matches!(node, Node::Broker(broker) if among.contains(&broker));
        for _ in 0..limit {
            let found = self.mail.iter().position(|message| is_among(message.from) && is_among(message.to));
            let Some(at) = found else { return true };
            let message = self.mail.remove(at);
            self.deliver_message(message);
        }
        false
    }

    /// Lets the followers catch up, and then expires their parked fetches so that they learn the high watermark.
    pub(crate) fn replicate(&mut self, leader: BrokerId, followers: &[BrokerId]) {
        let mut all = followers.to_vec();
        all.push(leader);
        self.settle(&all);
        for follower in followers {
            self.refetch(leader, *follower);
        }
        self.settle(&all);
    }

    /// Expires this follower's parked fetch, so that the leader sends it the high watermark.
    pub(crate) fn refetch(&mut self, leader: BrokerId, follower: BrokerId) {
        let last = self.last_fetch(leader, follower);
        if let Some(correlation) = last {
            self.input(leader, Input::ExpireFetch { from: Node::Broker(follower), correlation });
        }
    }

    /// Expires this follower's parked fetch, and takes the response with its high watermark replaced.
    pub(crate) fn take_parked_reply(&mut self, leader: BrokerId, follower: BrokerId, high_watermark: i64) -> Message {
        self.refetch(leader, follower);
        let mut message = self.take(leader, follower);
        if let Content::FetchReply(Ok(reply)) = &mut message.content {
            reply.high_watermark = Offset(high_watermark);
        }
        message
    }

    fn last_fetch(
        &mut self,
        leader: BrokerId,
        follower: BrokerId,
    ) -> Option<fencepost_reference::replica::names::Correlation> {
        let parked = self.broker(leader).parked_fetches();
        parked.into_iter().rev().find(|(from, _)| *from == Node::Broker(follower)).map(|(_, number)| number)
    }

    pub(crate) fn crash(&mut self, at: BrokerId) {
        self.broker(at).crash().expect("it was up");
        self.mail.retain(|message| message.to != Node::Broker(at));
    }

    pub(crate) fn stop(&mut self, at: BrokerId) {
        self.broker(at).stop().expect("it was up");
        self.mail.retain(|message| message.to != Node::Broker(at));
    }

    pub(crate) fn start(&mut self, at: BrokerId) {
        self.start_with(at, &Start::default());
    }

    pub(crate) fn start_with(&mut self, at: BrokerId, start: &Start) {
        self.broker(at).start(start).expect("its disk is sound");
    }

    pub(crate) fn restart_as(&mut self, at: BrokerId, broker_epoch: i64, keep: Option<i64>) {
        let start = Start { broker_epoch: BrokerEpoch(broker_epoch), keep: keep.map(Offset), epoch_file: None };
        self.start_with(at, &start);
    }

    pub(crate) fn state(&self, at: BrokerId) -> BrokerState {
        self.brokers[&at].observe().expect("readable").expect("it is up")
    }

    /// Returns each record as `value/epoch`.
    pub(crate) fn log(&self, at: BrokerId) -> Vec<String> {
        let text = |record: &fencepost_reference::replica::records::LogRecord| {
            format!("{}/{}", String::from_utf8_lossy(&record.value), record.epoch)
        };
        self.state(at).log.iter().map(text).collect()
    }

    pub(crate) fn high_watermark(&self, at: BrokerId) -> i64 {
        self.state(at).high_watermark.0
    }

    pub(crate) fn end(&self, at: BrokerId) -> i64 {
        self.state(at).log_end.0
    }

    pub(crate) fn epochs(&self, at: BrokerId) -> Vec<(i32, i64)> {
        self.state(at).epochs.iter().map(|entry| (entry.epoch.0, entry.start_offset.0)).collect()
    }

    /// Returns the undelivered messages from one node to another.
    pub(crate) fn in_flight(&self, from: impl Into<Party>, to: impl Into<Party>) -> Vec<Content> {
        let (from, to) = (from.into().0, to.into().0);
        let between = self.mail.iter().filter(|message| message.from == from && message.to == to);
        between.map(|message| message.content.clone()).collect()
    }

    /// Removes and returns the oldest message from one node to another.
    pub(crate) fn take(&mut self, from: impl Into<Party>, to: impl Into<Party>) -> Message {
        let (from, to) = (from.into().0, to.into().0);
        let found = self.mail.iter().position(|message| message.from == from && message.to == to);
        self.mail.remove(found.expect("a message"))
    }
}

/// A broker or the controller.
pub(crate) struct Party(Node);

impl From<BrokerId> for Party {
    fn from(broker: BrokerId) -> Self {
        Self(Node::Broker(broker))
    }
}

impl From<Node> for Party {
    fn from(node: Node) -> Self {
        Self(node)
    }
}
