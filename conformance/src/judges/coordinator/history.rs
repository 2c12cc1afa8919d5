//! The steps of a group's history, as a saved file has them.

use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZeroU8;

use fencepost_fixtures::names::{MemberName, TopicName, TopicPartition};
use serde::{Deserialize, Serialize};
use strum::{Display, EnumString, IntoStaticStr, VariantArray};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, Display, VariantArray)]
#[serde(rename_all = "lowercase")]
#[strum(serialize_all = "lowercase")]
pub(crate) enum Name {
    A,
    B,
    C,
}

#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, IntoStaticStr, EnumString, VariantArray,
)]
#[serde(rename_all = "lowercase")]
#[strum(serialize_all = "lowercase")]
pub enum Topic {
    T,
    U,
    V,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Partition {
    pub topic: Topic,
    pub index: u8,
}

pub(super) type Partitions = BTreeSet<Partition>;
pub(super) type Assignment = BTreeMap<Name, Partitions>;
/// The number of partitions of each topic.
pub(super) type Topics = BTreeMap<Topic, NonZeroU8>;

impl Name {
    pub(super) fn in_requests(self) -> MemberName {
        self.to_string().parse().expect("a valid name")
    }
}

impl Topic {
    pub(super) fn in_requests(self) -> TopicName {
        <&str>::from(self).parse().expect("a valid name")
    }
}

impl Partition {
    /// `None` if no history can have it.
    pub(super) fn named(name: &TopicPartition) -> Option<Self> {
        Some(Self { topic: name.topic.parse().ok()?, index: name.partition.try_into().ok()? })
    }

    pub(super) fn name(self) -> TopicPartition {
        TopicPartition::new(self.topic.into(), self.index.into())
    }
}

impl From<Partition> for String {
    fn from(partition: Partition) -> Self {
        partition.name().to_string()
    }
}

impl TryFrom<String> for Partition {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        let parse =
            |(topic, index): (&str, &str)| Some(Self { topic: topic.parse().ok()?, index: index.parse().ok()? });
        text.split_once('-')
            .and_then(parse)
            .ok_or(format!("`{text}` is no partition of the topics t, u and v, such as t-0"))
    }
}

/// The topics `t`, `u` and `v` with these numbers of partitions. A topic with none does not exist.
pub(super) fn topics(counts: [u8; 3]) -> Topics {
    let all = [Topic::T, Topic::U, Topic::V].into_iter().zip(counts);
    all.filter_map(|(topic, count)| Some((topic, NonZeroU8::new(count)?))).collect()
}

/// The topics of a history: those of its first `topics` step, or else `t` with three partitions and `u` with one.
pub(super) fn topics_of(history: &[Step]) -> Topics {
    let mut given = history.iter().filter_map(|step| if let Step::Topics(it) = step { Some(it) } else { None });
    given.find(|it| !it.is_empty()).cloned().unwrap_or_else(|| topics([3, 1, 0]))
}

pub(super) fn partitions(topics: &Topics) -> Vec<Partition> {
    topics.iter().flat_map(|(&topic, count)| (0..count.get()).map(move |index| Partition { topic, index })).collect()
}

/// Users keep their histories, so no step may change its meaning. docs/reference/promises.md describes each.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Step {
    Join(Name),
    Heartbeat(Name),
    FullHeartbeat(Name),
    TimeOut(Name),
    Reconcile(Name),
    Subscribe(Subscription),
    Leave(Name),
    Expire(Name),
    Commit(Name),
    TxnCommit(Name),
    Target(BTreeMap<Partition, Name>),
    FailOver(Nothing),
    Settle(Nothing),
    Topics(Topics),
    Unsubscribe(Name),
    Release(Selection),
    LateHeartbeat(Selection),
    LateReport(Name),
    CommitOffset(ChosenOffset),
    AdminCommit(Nothing),
    HoldCommits(Nothing),
    DeliverCommits(Nothing),
    AddPartition(Topic),
    SubscribeAll(Name),
}

/// One of a member's revoked partitions or old heartbeats. The count wraps around.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, expecting = "a map with `member` and `skip`")]
pub(crate) struct Selection {
    pub(super) member: Name,
    #[serde(default)]
    pub(super) skip: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, expecting = "a map with `member` and `offset`")]
pub(crate) struct ChosenOffset {
    pub(super) member: Name,
    pub(super) offset: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, expecting = "a map with `member` and `topics`")]
pub(crate) struct Subscription {
    pub(super) member: Name,
    pub(super) topics: BTreeSet<Topic>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, expecting = "an empty map")]
pub(crate) struct Nothing {}
