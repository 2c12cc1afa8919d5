//! Translates `OffsetCommit` and `OffsetFetch` between the wire and [`Call`]s. `None` means that the response is lost.

use fencepost_reference::coordinator::request::{self, CommitPartition, FetchedOffset, NamedPartition};
use fencepost_reference::coordinator::{Epoch, ErrorCode};
use kafka_protocol::ResponseError;
use kafka_protocol::messages::offset_commit_response::{OffsetCommitResponsePartition, OffsetCommitResponseTopic};
use kafka_protocol::messages::offset_fetch_response::{
    OffsetFetchResponseGroup, OffsetFetchResponsePartition, OffsetFetchResponsePartitions, OffsetFetchResponseTopic,
    OffsetFetchResponseTopics,
};
use kafka_protocol::messages::{
    OffsetCommitRequest, OffsetCommitResponse, OffsetFetchRequest, OffsetFetchResponse, TopicName,
};
use uuid::Uuid;

use super::Node;
use super::group::{code, instance, text};
use crate::serve::coordinator::{Call, Reply, TOPIC};

const FETCH_WITH_GROUP_ERROR: i16 = 2;
const BATCHED_FETCH: i16 = 8;
/// From this version on, both requests name a topic by its id.
const TOPIC_IDS: i16 = 10;

/// Builds the topics of an `OffsetFetch` response. Version 8 has new types with the same fields.
macro_rules! topics {
    ($offsets:expr, $topic:ident, $partition:ident) => {{
        let by_topic = $offsets.chunk_by(|one, next| one.partition.topic == next.partition.topic);
        let topics = by_topic.map(|offsets| {
            let partitions = offsets.iter().map(|offset| {
                $partition::default()
                    .with_partition_index(offset.partition.partition)
                    .with_committed_offset(offset.offset)
                    .with_committed_leader_epoch(offset.leader_epoch)
                    .with_metadata(Some(text(&offset.metadata)))
                    .with_error_code(offset.error.code())
            });
            let name = TopicName(text(offsets[0].partition.topic.as_str()));
            $topic::default().with_name(name).with_partitions(partitions.collect())
        });
        topics.collect()
    }};
}

fn named<'a>(topics: impl Iterator<Item = (TopicName, &'a Vec<i32>)>) -> Vec<NamedPartition> {
    topics.flat_map(|(name, indices)| indices.iter().map(move |&index| NamedPartition::new(&name, index))).collect()
}

impl Node<'_> {
    /// The topic that a request names. An unknown id stands for itself, because no topic has such a name.
    fn topic_name(&self, name: &TopicName, id: Uuid) -> TopicName {
        if self.version < TOPIC_IDS {
            return name.clone();
        }
        TopicName(text(&self.shared.names.by_id(id).map_or_else(|| id.to_string(), |topic| topic.name.clone())))
    }

    /// A partition's error code, which says how the request has named an unknown topic.
    fn code_for_topic(&self, id: Uuid, code: i16) -> i16 {
        let is_unknown = self.version >= TOPIC_IDS && self.shared.names.by_id(id).is_none();
        if is_unknown { ResponseError::UnknownTopicId.code() } else { code }
    }

    /// Replaces the name from [`Self::topic_name`] by the topic's id, in the versions that have one.
    fn with_id(&self, mut topic: OffsetFetchResponseTopics) -> OffsetFetchResponseTopics {
        if self.version >= TOPIC_IDS {
            let name = std::mem::take(&mut topic.name);
            let known = self.shared.names.by_name(&name);
            topic.topic_id = known.map_or_else(|| name.parse().expect("an unknown id"), |known| known.id);
            for partition in &mut topic.partitions {
                partition.error_code = self.code_for_topic(topic.topic_id, partition.error_code);
            }
        }
        topic
    }

    pub(super) fn commit(&self, request: &OffsetCommitRequest) -> Option<OffsetCommitResponse> {
        let names = &self.shared.names;
        let partitions = request.topics.iter().flat_map(|topic| {
            let name = self.topic_name(&topic.name, topic.topic_id);
            topic.partitions.iter().map(move |partition| CommitPartition {
                leader_epoch: partition.committed_leader_epoch,
                metadata: partition.committed_metadata.as_ref().map(ToString::to_string),
                ..CommitPartition::new(names.topic(&name), partition.partition_index, partition.committed_offset)
            })
        });
        self.note_group(&request.group_id);
        let epoch = request.generation_id_or_member_epoch;
        let reply = self.call(&Call::Commit(request::OffsetCommitRequest {
            api_version: self.version,
            instance_id: instance(request.group_instance_id.as_ref()),
            ..request::OffsetCommitRequest::new(
                names.group(&request.group_id),
                &request.member_id,
                epoch,
                partitions.collect(),
            )
        }))?;
        let results = if let Reply::Committed(response) = &reply { response.partitions.as_slice() } else { &[] };
        let mut codes = results.iter().map(|(.., error)| error.code());
        let topics = request.topics.iter().map(|topic| {
            let partitions = topic.partitions.iter().map(|partition| {
                OffsetCommitResponsePartition::default()
                    .with_partition_index(partition.partition_index)
                    .with_error_code(self.code_for_topic(topic.topic_id, codes.next().unwrap_or(code(&reply))))
            });
            OffsetCommitResponseTopic::default()
                .with_name(topic.name.clone())
                .with_topic_id(topic.topic_id)
                .with_partitions(partitions.collect())
        });
        Some(OffsetCommitResponse::default().with_topics(topics.collect()))
    }

    pub(super) fn fetch_offsets(&self, request: &OffsetFetchRequest) -> Option<OffsetFetchResponse> {
        let anonymous = |group: &str, partitions| request::OffsetFetchRequest {
            require_stable: request.require_stable,
            ..request::OffsetFetchRequest::anonymous(self.shared.names.group(group), partitions)
        };
        let response = OffsetFetchResponse::default();
        if self.version < BATCHED_FETCH {
            self.note_group(&request.group_id);
            let topics = request
                .topics
                .as_ref()
                .map(|all| named(all.iter().map(|one| (one.name.clone(), &one.partition_indexes))));
            let (code, offsets) = self.offsets(anonymous(&request.group_id, topics))?;
            let topics = topics!(offsets, OffsetFetchResponseTopic, OffsetFetchResponsePartition);
            return Some(response.with_error_code(code).with_topics(topics));
        }
        let groups = request.groups.iter().map(|group| {
            self.note_group(&group.group_id);
            let topics = group.topics.as_ref().map(|all| {
                named(all.iter().map(|one| (self.topic_name(&one.name, one.topic_id), &one.partition_indexes)))
            });
            let (code, offsets) = self.offsets(request::OffsetFetchRequest {
                member_id: group.member_id.as_ref().map(|id| id.as_str().into()),
                member_epoch: Epoch(group.member_epoch),
                ..anonymous(&group.group_id, topics)
            })?;
            let topics: Vec<_> = topics!(offsets, OffsetFetchResponseTopics, OffsetFetchResponsePartitions);
            let topics = topics.into_iter().map(|topic| self.with_id(topic)).collect();
            let response = OffsetFetchResponseGroup::default().with_group_id(group.group_id.clone());
            Some(response.with_error_code(code).with_topics(topics))
        });
        Some(response.with_groups(groups.collect::<Option<_>>()?))
    }

    /// Returns the group's error code and the offsets. Since version 2, Kafka sends a group's error without partitions
    /// (`OffsetFetchRequest#getErrorResponse`).
    fn offsets(&self, mut request: request::OffsetFetchRequest) -> Option<(i16, Vec<FetchedOffset>)> {
        let requested = request.partitions.clone().unwrap_or_default();
        let names = &self.shared.names;
        let used = requested.iter().find_map(|one| names.by_name(one.topic.as_str())).unwrap_or(names.subscribed());
        for partition in request.partitions.iter_mut().flatten() {
            names.note_subscription(partition.topic.as_str().as_bytes());
            partition.topic = names.topic(partition.topic.as_str()).into();
        }
        Some(match self.call(&Call::OffsetFetch(request))? {
            Reply::Offsets(mut response) => {
                for offset in response.partitions.iter_mut().filter(|it| it.partition.topic.as_str() == TOPIC) {
                    offset.partition.topic = used.name.as_str().into();
                }
                (0, response.partitions)
            }
            refused if self.version >= FETCH_WITH_GROUP_ERROR => (code(&refused), Vec::new()),
            refused => {
                let error = refused.error().unwrap_or(ErrorCode::UnknownServerError);
                let none = |partition| FetchedOffset {
                    partition,
                    offset: -1,
                    leader_epoch: -1,
                    metadata: String::new(),
                    error,
                };
                (0, requested.into_iter().map(none).collect())
            }
        })
    }
}
