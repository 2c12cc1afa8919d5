//! A broker's coordinator for `fuzz --promises`. Requests go out as they are: the broker's own assignor decides, and no
//! epoch is translated.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Instant;

use fencepost_fixtures::Protocol;
use fencepost_fixtures::names::{Epoch, MemberName, TopicPartition};
use fencepost_fixtures::open::fencing::{Answer, Configure, Expire, Fencing, Heartbeat, Leave, Operation, TxnCommit};
use kafka_protocol::messages::TxnOffsetCommitRequest;
use kafka_protocol::messages::consumer_group_heartbeat_request::TopicPartitions;
use kafka_protocol::messages::consumer_group_heartbeat_response::Assignment;

use super::names::Names;
use super::offsets::{TXN_MEMBER_SINCE, V1_TXN_COMMIT_VERSION};
use super::{Group, Plan};
use crate::bootstrap::Cluster;
use crate::bootstrap::client::error::{Error, Result, check, error_named, is_retriable};
use crate::bootstrap::partition::Partition;
use crate::replay::runner::lock;
use crate::targets::implementation::{Implementation, OpenTarget};
use crate::targets::{Action, Answered, Fault, Feature, Hello, Input, Prepared, Ready, Reply, Reset, Target, v0};

pub(crate) struct Direct<'a> {
    cluster: &'a Cluster,
    /// An empty plan, because nothing steers the assignor.
    plan: Plan,
    /// The topics of all histories, by the history's name for each partition.
    topics: Option<Result<BTreeMap<TopicPartition, Partition>>>,
}

impl<'a> Direct<'a> {
    pub(crate) fn new(cluster: &'a Cluster) -> Self {
        Self { cluster, plan: Plan::default(), topics: None }
    }
}

fn hello(cluster: &Cluster) -> Hello {
    let features = [Feature::Timers, Feature::Transactions].into();
    Hello { protocols: [Protocol::Fencing].into(), features, ..cluster.hello.clone() }
}

impl Implementation for Direct<'_> {
    fn hello(&mut self) -> std::result::Result<v0::Hello, Fault> {
        Ok(hello(self.cluster).released())
    }

    fn open_fencing(&mut self) -> OpenTarget<'_, Fencing> {
        let Self { cluster, plan, topics } = self;
        Some(Box::new(History { cluster, plan, topics, group: None, heartbeats: BTreeMap::new() }))
    }
}

/// The group of one history.
struct History<'a> {
    cluster: &'a Cluster,
    plan: &'a Plan,
    topics: &'a mut Option<Result<BTreeMap<TopicPartition, Partition>>>,
    group: Option<Group<'a>>,
    /// The time at which each member sent its last accepted heartbeat.
    heartbeats: BTreeMap<MemberName, Instant>,
}

impl History<'_> {
    fn start(&mut self, configure: &Configure) -> Result<()> {
        let Cluster { namespace, pool, .. } = self.cluster;
        lock(pool).profile()?;
        let topics = self.topics.get_or_insert_with(|| lock(pool).whole_topics(&configure.topics)).clone()?;
        let without_topics = Configure { topics: BTreeMap::new(), ..configure.clone() };
        let mut group = Group::start(namespace, pool, self.plan, &without_topics)?;
        group.names = Names::of_whole_topics(group.names.group.clone(), topics);
        self.group.insert(group).names.require_topic_ids()
    }

    fn apply(&mut self, input: &Input<'_, Fencing>) -> Result<Answered<Fencing>> {
        let (&Action::Operation(operation), Some(group)) = (&input.action, &mut self.group) else {
            unreachable!("the judge sends only operations, after a reset")
        };
        let (now, oldest) = (Instant::now(), self.heartbeats.values().min().copied());
        let result = group.client.clone().retry(|| {
            let result = group.send_directly(operation, input);
            let Err(Error::Response(name)) = &result else { return result };
            let Some(error) = error_named(name).filter(|error| is_retriable(*error)) else { return result };
            if matches!(operation, Operation::Heartbeat(_) | Operation::Leave(_) | Operation::Expire(_)) {
                return Err(Error::Lost(format!("the broker returned {name}, so the heartbeat's effect is unknown")));
            }
            check(error.code()).and(result)
        });
        if oldest.zip(group.session_timeout()).is_some_and(|(oldest, timeout)| oldest.elapsed() > timeout) {
            return Err(Error::Lost("the history took longer than the broker's session timeout".to_owned()));
        }
        match operation {
            Operation::Heartbeat(it) if result.is_ok() => self.heartbeats.insert(it.member.clone(), now),
            Operation::Leave(Leave { member, .. }) | Operation::Expire(Expire { member: Some(member), .. }) => {
                self.heartbeats.remove(member)
            }
            _ => None,
        };
        result
    }

    /// The reason to skip a request that the broker lacks. A time-out is a fault, because it must not end in a pass.
    fn reason(&self, error: Error) -> std::result::Result<String, Fault> {
        match error {
            Error::Fault(fault) => Err(fault),
            lost if lost.loses_the_trace() => Err(Fault::broken(lost.to_string())),
            other => Ok(self.cluster.namespace.anonymize(&other.to_string())),
        }
    }
}

impl Target<Fencing> for History<'_> {
    fn hello(&mut self) -> std::result::Result<v0::Hello, Fault> {
        Ok(hello(self.cluster).released())
    }

    fn reset(&mut self, reset: &Reset<'_, Fencing>) -> std::result::Result<Ready, Fault> {
        match self.start(reset.configure) {
            Ok(()) => Ok(Ready::Ok(Prepared::default())),
            Err(error) => self.reason(error).map(Ready::Skipped),
        }
    }

    fn step(&mut self, input: &Input<'_, Fencing>) -> std::result::Result<Reply<Fencing>, Fault> {
        Ok(Reply::new(match self.apply(input) {
            Ok(answered) => answered,
            Err(Error::Response(name)) => Answered::Error(name),
            Err(other) => Answered::Skipped(self.reason(other)?),
        }))
    }
}

impl Group<'_> {
    fn send_directly(&mut self, operation: &Operation, input: &Input<'_, Fencing>) -> Result<Answered<Fencing>> {
        match operation {
            Operation::Heartbeat(heartbeat) => self.direct_heartbeat(heartbeat).map(Answered::Answer),
            // Waiting for the timeout would expire the other members too, so a leave request stands in for it.
            Operation::Expire(Expire { member: Some(member), .. }) => {
                let removed = self.client.remove_member(&self.names.group, &self.names.member(member), None);
                removed.map(|()| Answered::Nothing)
            }
            Operation::TxnCommit(commit) => {
                let newest = V1_TXN_COMMIT_VERSION + i16::from(self.client.has_transaction_protocol_2()?);
                let version = Some(self.client.require::<TxnOffsetCommitRequest>(TXN_MEMBER_SINCE..=newest)?);
                self.txn_commit(&TxnCommit { version, ..commit.clone() }).map(Answered::Answer)
            }
            other => self.apply(other, input),
        }
    }

    fn direct_heartbeat(&mut self, heartbeat: &Heartbeat) -> Result<Answer> {
        let topics = heartbeat.topics.as_ref().map(|topics| {
            topics.iter().map(|topic| self.names.locate(&TopicPartition::new(topic.as_str(), 0)).topic).collect()
        });
        let owned = heartbeat.owned.as_ref().map(|owned| {
            let mut by_topic: BTreeMap<_, Vec<_>> = BTreeMap::new();
            for at in owned.iter().map(|partition| self.names.locate(partition)) {
                by_topic.entry(at.topic_id).or_default().push(at.index);
            }
            let topic = |(id, indexes)| TopicPartitions::default().with_topic_id(id).with_partitions(indexes);
            by_topic.into_iter().map(topic).collect()
        });
        let request = (self.request(&heartbeat.member, heartbeat.epoch, None))
            .with_rebalance_timeout_ms(heartbeat.rebalance_timeout_ms.unwrap_or(-1))
            .with_subscribed_topic_names(topics)
            .with_topic_partitions(owned);
        let response = self.send_heartbeat(&request, None)?;
        self.resources.members.insert((self.names.group.clone(), request.member_id.to_string(), None));
        let assigned = response.assignment.map(|assignment| self.partitions_of(&assignment)).transpose()?;
        Ok(Answer { epoch: Some(Epoch(response.member_epoch)), assigned: Some(assigned), ..Answer::default() })
    }

    fn partitions_of(&self, assignment: &Assignment) -> Result<BTreeSet<TopicPartition>> {
        let name = |id, index: i32| {
            let mut all = self.names.topics.iter();
            let found = all.find(|(name, topic)| topic.topic_id == id && i32::from(name.partition) == index);
            found
                .map(|(name, _)| name.clone())
                .ok_or_else(|| Error::malformed("an assignment with an unknown partition"))
        };
        let topics = assignment.topic_partitions.iter();
        topics.flat_map(|topic| topic.partitions.iter().map(move |index| name(topic.topic_id, *index))).collect()
    }
}
