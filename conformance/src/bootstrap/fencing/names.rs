//! Translates a trace's members, partitions and epochs to the broker's and back.

use std::collections::{BTreeMap, BTreeSet};

use fencepost_fixtures::names::{Epoch, InstanceName, MemberName, TopicPartition};
use indexmap::IndexMap;
use kafka_protocol::messages::TopicName;
use kafka_protocol::protocol::StrBytes;
use uuid::Uuid;

use super::plan::Identity;
use crate::bootstrap::client::error::{Error, Result};
use crate::bootstrap::client::text;
use crate::bootstrap::partition::Partition;

/// The member id and instance id of an extra member that is not in the trace. It takes the partitions that must stay
/// unassigned, so it sorts before all other members.
pub(super) const AUXILIARY: &str = "auxiliary";

pub(super) struct Names {
    pub(super) group: String,
    order: Vec<Identity>,
    pub(super) topics: BTreeMap<TopicPartition, Partition>,
    /// Maps each target assignment epoch in the trace to the broker's. The broker's are higher if our extra member
    /// (`AUXILIARY`) joined or left. In a classic group, these are the generations.
    target_epochs: BTreeMap<i32, i32>,
    /// The broker's value for each epoch that a member received. Before Kafka 4.2, it can lie between two target
    /// assignment epochs.
    member_epochs: IndexMap<(MemberName, Epoch), i32>,
    /// The ids that the broker gave to the members of a classic group.
    pub(super) given_ids: IndexMap<MemberName, StrBytes>,
    /// True if a topic has the same partitions on the broker. Otherwise each partition has a topic of its own.
    has_whole_topics: bool,
}

/// A partition on the broker.
pub(super) struct Location {
    pub(super) topic: TopicName,
    pub(super) topic_id: Uuid,
    pub(super) index: i32,
}

impl Names {
    pub(super) fn new(group: String, order: Vec<Identity>, topics: BTreeMap<TopicPartition, Partition>) -> Self {
        Self {
            group,
            order,
            topics,
            target_epochs: BTreeMap::new(),
            member_epochs: IndexMap::new(),
            given_ids: IndexMap::new(),
            has_whole_topics: false,
        }
    }

    pub(super) fn of_whole_topics(group: String, topics: BTreeMap<TopicPartition, Partition>) -> Self {
        Self { has_whole_topics: true, ..Self::new(group, Vec::new(), topics) }
    }

    pub(super) fn member(&self, name: &MemberName) -> StrBytes {
        let given = self.given_ids.get(name).cloned();
        given.unwrap_or_else(|| self.ranked(&Identity::Dynamic(name.clone()), name.as_str()))
    }

    pub(super) fn instance(&self, name: Option<&InstanceName>) -> Option<StrBytes> {
        name.map(|name| self.ranked(&Identity::Static(name.clone()), name.as_str()))
    }

    fn ranked(&self, identity: &Identity, name: &str) -> StrBytes {
        let rank = self.order.iter().take_while(|other| *other != identity).count();
        // An empty id has a special meaning in Kafka's protocol, so it gets no prefix.
        if name.is_empty() { StrBytes::default() } else { text(&format!("m{rank:04}-{name}")) }
    }

    pub(super) fn require_topic_ids(&self) -> Result<()> {
        let is_missing = self.topics.values().any(|topic| topic.topic_id.is_nil());
        if is_missing { Err(Error::unsupported("the broker's Metadata has no topic ids")) } else { Ok(()) }
    }

    /// A topic that does not exist.
    pub(super) fn absent_topic(&self, name: &str) -> TopicName {
        text(&format!("{}-{name}", self.group))
    }

    /// Returns the broker's partition for a trace's partition. One that does not exist in the trace does not exist on
    /// the broker either.
    pub(super) fn locate(&self, partition: &TopicPartition) -> Location {
        let index = if self.topics.contains_key(partition) { 0 } else { partition.partition.into() };
        match self.topics.get(partition).or_else(|| self.topics.get(&TopicPartition::new(&partition.topic, 0))) {
            Some(found) if self.has_whole_topics => {
                Location { topic: text(&found.topic), topic_id: found.topic_id, index: partition.partition.into() }
            }
            Some(found) => {
                // The broker may have given the topic more than one partition.
                let index = if index > 0 { found.count_in_topic.saturating_add(index - 1) } else { index };
                Location { topic: text(&found.topic), topic_id: found.topic_id, index }
            }
            None => Location { topic: self.absent_topic(&partition.topic), topic_id: Uuid::new_v4(), index },
        }
    }

    /// The broker's partition indexes that a member owns if it owns this partition of the trace.
    pub(super) fn indexes(&self, partition: &TopicPartition) -> Vec<i32> {
        let topic = self.topics.get(partition);
        topic.map_or_else(|| vec![self.locate(partition).index], |topic| (0..topic.count_in_topic).collect())
    }

    /// The trace's partition for one topic of an assignment.
    pub(super) fn assigned(&self, topic_id: Uuid, indexes: &[i32]) -> Result<Option<TopicPartition>> {
        match (self.topics.iter().find(|(_, topic)| topic.topic_id == topic_id), indexes) {
            (_, []) => Ok(None),
            (Some((partition, _)), _) if BTreeSet::from_iter(indexes).into_iter().eq(&self.indexes(partition)) => {
                Ok(Some(partition.clone()))
            }
            (Some((_, topic)), _) if topic.count_in_topic > 1 => {
                Err(Error::unsupported("the trace needs topics with one partition; set num.partitions=1"))
            }
            _ => Err(Error::malformed("an assignment with an unknown partition")),
        }
    }

    /// Records the broker's epoch for a target assignment. An epoch that did not rise is left out, so that it shows as
    /// a mismatch.
    pub(super) fn add_target(&mut self, in_trace: i32, on_broker: i32) {
        if self.target_epochs.values().all(|&earlier| earlier < on_broker) {
            self.target_epochs.insert(in_trace, on_broker);
        }
    }

    pub(super) fn broker_epoch(&self, member: &MemberName, epoch: Epoch) -> i32 {
        let received = self.member_epochs.get(&(member.clone(), epoch)).copied();
        received.unwrap_or_else(|| translate(epoch.0, self.target_epochs.iter()))
    }

    /// Lets a generation of the trace stand for one of the broker, which may start anywhere and skip numbers. With
    /// `may_move`, the broker may also have rebalanced where the trace keeps its generation.
    pub(super) fn add_generation(&mut self, in_trace: Epoch, on_broker: i32, may_move: bool) {
        if may_move || !self.target_epochs.contains_key(&in_trace.0) {
            self.add_target(in_trace.0, on_broker);
        }
    }

    pub(super) fn receive_epoch(&mut self, member: &MemberName, on_broker: i32) -> Epoch {
        let epoch = Epoch(translate(on_broker, self.target_epochs.iter().map(|(trace, broker)| (broker, trace))));
        self.member_epochs.insert((member.clone(), epoch), on_broker);
        epoch
    }
}

/// Maps `epoch` through the `known` pairs, keeping its distance to the nearest known epoch below. Epochs below all of
/// them, such as 0 and -1, stay the same.
fn translate<'a>(epoch: i32, mut known: impl DoubleEndedIterator<Item = (&'a i32, &'a i32)>) -> i32 {
    known.rfind(|(from, _)| **from <= epoch).map_or(epoch, |(from, to)| to.saturating_add(epoch.saturating_sub(*from)))
}
