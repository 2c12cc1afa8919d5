//! The coordinator's view of the cluster's topics.

use std::collections::BTreeMap;

use crate::coordinator::names::{TopicName, TopicPartition};
use crate::coordinator::records::Uuid;

/// The name, id and partition count of each topic. The caller chooses the ids.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Topics {
    by_name: BTreeMap<TopicName, (Uuid, i32)>,
}

impl Topics {
    /// Returns the id of the topic with this name.
    #[must_use]
    pub fn id(&self, name: &str) -> Option<Uuid> {
        self.by_name.get(name).map(|&(id, _)| id)
    }

    /// Returns the name of the topic with this id.
    #[must_use]
    pub(crate) fn name(&self, id: Uuid) -> Option<&TopicName> {
        self.by_name.iter().find(|(_, (other, _))| *other == id).map(|(name, _)| name)
    }

    /// Returns the partition count of the topic with this name.
    #[must_use]
    pub(crate) fn partition_count(&self, name: &str) -> Option<i32> {
        self.by_name.get(name).map(|&(_, count)| count)
    }

    /// Identifies a partition by topic id. Returns `None` for an unknown topic. The partition index is not checked.
    #[must_use]
    pub(crate) fn partition(&self, name: &str, partition: i32) -> Option<TopicPartition> {
        self.id(name).map(|topic_id| TopicPartition { topic_id, partition })
    }

    /// Returns each topic's name, id and partition count, sorted by name.
    pub fn iter(&self) -> impl Iterator<Item = (&TopicName, Uuid, i32)> {
        self.by_name.iter().map(|(name, &(id, count))| (name, id, count))
    }

    /// Adds a topic, replacing any with the same name.
    pub(crate) fn insert(&mut self, name: TopicName, id: Uuid, partitions: i32) {
        self.by_name.insert(name, (id, partitions));
    }

    /// Removes a topic and returns its id.
    pub(crate) fn remove(&mut self, name: &str) -> Option<Uuid> {
        self.by_name.remove(name).map(|(id, _)| id)
    }
}
