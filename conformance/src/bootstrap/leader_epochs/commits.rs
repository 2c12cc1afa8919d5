//! Checks that the coordinator returns a committed position unchanged. A consumer needs its leader epoch to detect a
//! truncation after a restart (KIP-320).

use fencepost_fixtures::consumer::Position;
use kafka_protocol::messages::offset_commit_request::{OffsetCommitRequestPartition, OffsetCommitRequestTopic};
use kafka_protocol::messages::{OffsetCommitRequest, OffsetFetchRequest};

use crate::bootstrap::client::error::{Result, compared, single};
use crate::bootstrap::client::text;
use crate::bootstrap::offset_fetch::first_partition;
use crate::bootstrap::partition::Partition;

/// Commits `position` as a consumer with manual assignment does, and fetches it again.
pub(super) fn round_trip(partition: &Partition, group: &str, position: Position) -> Result<Position> {
    let client = &partition.client;
    // Earlier versions have no leader epoch.
    let (commit_versions, fetch_versions) = if position.epoch.is_some() { (6..=9, 5..=9) } else { (2..=9, 1..=9) };
    client.require::<OffsetFetchRequest>(fetch_versions.clone())?;
    let coordinator = client.await_coordinator(group, &partition.topic)?;
    let offset = OffsetCommitRequestPartition::default()
        .with_committed_offset(position.offset)
        .with_committed_leader_epoch(position.epoch.unwrap_or(-1));
    let topic = OffsetCommitRequestTopic::default().with_name(text(&partition.topic)).with_partitions(vec![offset]);
    let request = OffsetCommitRequest::default().with_group_id(text(group)).with_topics(vec![topic]);
    compared(single(single(client.send(&coordinator, &request, commit_versions)?.topics)?.partitions)?.error_code)?;

    let response =
        client.fetch_offsets(&coordinator, first_partition(group, &partition.topic), false, fetch_versions)?;
    compared(response.error_code)?;
    let fetched = single(single(response.topics)?.partitions)?;
    compared(fetched.error_code)?;
    let epoch = Some(fetched.committed_leader_epoch).filter(|epoch| *epoch != -1);
    Ok(Position { offset: fetched.committed_offset, epoch })
}
