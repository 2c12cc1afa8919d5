//! `OffsetFetch` for one group, in the layouts before and since version 8.

use std::ops::RangeInclusive;

use kafka_protocol::messages::offset_fetch_request::{
    OffsetFetchRequestGroup, OffsetFetchRequestTopic, OffsetFetchRequestTopics,
};
use kafka_protocol::messages::offset_fetch_response::{
    OffsetFetchResponseGroup, OffsetFetchResponsePartitions, OffsetFetchResponseTopics,
};
use kafka_protocol::messages::{OffsetFetchRequest, OffsetFetchResponse};

use super::client::error::{Error, Result, check, single};
use super::client::{Address, Client, Coordinator, text};

/// The first version that names several groups.
const BATCHED: i16 = 8;
const STABLE_SINCE: i16 = 7;

impl Client {
    pub(super) fn fetch_offsets(
        &self,
        coordinator: &str,
        group: OffsetFetchRequestGroup,
        require_stable: bool,
        versions: RangeInclusive<i16>,
    ) -> Result<OffsetFetchResponseGroup> {
        let version = self.require::<OffsetFetchRequest>(versions)?;
        let request = OffsetFetchRequest::default().with_require_stable(require_stable && version >= STABLE_SINCE);
        if version >= BATCHED {
            return single(self.send(coordinator, &request.with_groups(vec![group]), version..=version)?.groups);
        }
        let old_layout = |topic: OffsetFetchRequestTopics| {
            OffsetFetchRequestTopic::default().with_name(topic.name).with_partition_indexes(topic.partition_indexes)
        };
        let topics = group.topics.map(|topics| topics.into_iter().map(old_layout).collect());
        let request = request.with_group_id(group.group_id).with_topics(topics);
        self.send(coordinator, &request, version..=version).map(as_group)
    }

    /// Finds a group's coordinator, and waits until it has loaded its groups.
    pub(super) fn await_coordinator(&self, group: &str, topic: &str) -> Result<Address> {
        self.retry(|| {
            let coordinator = self.coordinator(Coordinator::Group, group)?;
            let response = self.fetch_offsets(&coordinator, first_partition(group, topic), false, 1..=9);
            match response.and_then(|response| check(response.error_code)) {
                // Any other response shows that the coordinator is ready.
                Err(error) if error.is_transient() || matches!(error, Error::Fault(_)) => Err(error),
                _ => Ok(coordinator),
            }
        })
    }
}

/// Asks for the group's offset in partition 0 of `topic`.
pub(super) fn first_partition(group: &str, topic: &str) -> OffsetFetchRequestGroup {
    let topic = OffsetFetchRequestTopics::default().with_name(text(topic)).with_partition_indexes(vec![0]);
    OffsetFetchRequestGroup::default().with_group_id(text(group)).with_topics(Some(vec![topic]))
}

fn as_group(response: OffsetFetchResponse) -> OffsetFetchResponseGroup {
    let topics = response.topics.into_iter().map(|topic| {
        let partitions = topic.partitions.into_iter().map(|partition| {
            OffsetFetchResponsePartitions::default()
                .with_partition_index(partition.partition_index)
                .with_committed_offset(partition.committed_offset)
                .with_committed_leader_epoch(partition.committed_leader_epoch)
                .with_metadata(partition.metadata)
                .with_error_code(partition.error_code)
        });
        OffsetFetchResponseTopics::default().with_name(topic.name).with_partitions(partitions.collect())
    });
    OffsetFetchResponseGroup::default().with_error_code(response.error_code).with_topics(topics.collect())
}
