//! The brokers of a consumer trace, with a group that gives the client the only partition.

use std::sync::Mutex;
use std::time::Duration;

use fencepost_reference::client::message::{Answer, Question};
use fencepost_reference::client::names::Offset;
use fencepost_reference::client::reader::Place;
use fencepost_reference::coordinator::request::{
    CommitPartition, CommitResponse, FetchResponse, FetchedOffset, NamedPartition,
};
use fencepost_reference::coordinator::{ErrorCode, Rules};
use indexmap::IndexMap;

use super::Backend;
use crate::protocols::consumer::adapter::convert::known;
use crate::scenarios::Partition;
use crate::serve::batch::Response;
use crate::serve::cluster::Cluster;
use crate::serve::coordinator::{Call, GROUP, Group, Reply, TOPIC};
use crate::serve::phase::Leader;
use crate::serve::player::lock;

pub struct Scripted {
    pub(super) cluster: Mutex<Cluster>,
    group: Mutex<Group>,
    /// The committed offset of each group but `$GROUP`. The script knows only that one.
    other_offsets: Mutex<IndexMap<String, Place>>,
}

impl Scripted {
    pub fn new(cluster: Cluster) -> Self {
        let group = Group::new(Rules::kafka_4_4(), 1, Partition::all().take(1).collect());
        Self { cluster: Mutex::new(cluster), group: Mutex::new(group), other_offsets: Mutex::default() }
    }

    fn commit(&self, group: &str, commit: &CommitPartition) -> ErrorCode {
        if commit.topic != TOPIC.into() || commit.partition != 0 {
            return ErrorCode::UnknownTopicOrPartition;
        }
        let place = Place { offset: Offset(commit.offset), epoch: known(commit.leader_epoch) };
        if group == GROUP {
            lock(&self.cluster).commit(place);
        } else {
            lock(&self.other_offsets).insert(group.to_owned(), place);
        }
        ErrorCode::None
    }

    fn committed(&self, group: &str, partition: NamedPartition) -> FetchedOffset {
        let exists = partition == NamedPartition::new(TOPIC, 0);
        let committed = match group {
            _ if !exists => None,
            GROUP => lock(&self.cluster).deliver_committed(),
            other => lock(&self.other_offsets).get(other).copied(),
        };
        FetchedOffset {
            partition,
            offset: committed.map_or(-1, |place| place.offset.0),
            leader_epoch: committed.and_then(|place| place.epoch).map_or(-1, |epoch| epoch.0),
            metadata: String::new(),
            error: ErrorCode::None,
        }
    }
}

impl Backend for Scripted {
    fn brokers(&self) -> usize {
        lock(&self.cluster).phase.replicas.len()
    }

    fn partitions(&self) -> i32 {
        1
    }

    fn max_wait(&self) -> Duration {
        Duration::from_millis(50)
    }

    fn deliver_metadata(&self) -> Leader {
        lock(&self.cluster).deliver_metadata()
    }

    fn peek(&self, broker: usize, _: Partition, request: &Question) -> Answer {
        lock(&self.cluster).peek(broker, request)
    }

    fn respond(&self, broker: usize, _: Partition, request: &Question) -> Response {
        lock(&self.cluster).respond(broker, request)
    }

    fn high_watermark(&self, broker: usize, _: Partition) -> Offset {
        lock(&self.cluster).phase.replicas[broker].broker.view().high_watermark
    }

    /// The script decides the committed offset, and the client may assign itself the partition. So offsets bypass the
    /// coordinator.
    fn call(&self, _: usize, call: &Call) -> Option<Reply> {
        Some(match call {
            Call::Commit(request) => {
                let group = request.group_id.as_ref().map_or("", |id| id.as_str());
                let results =
                    request.partitions.iter().map(|one| (one.topic.clone(), one.partition, self.commit(group, one)));
                Reply::Committed(CommitResponse { partitions: results.collect() })
            }
            Call::OffsetFetch(request) => {
                let partitions = request.partitions.clone().unwrap_or_else(|| vec![NamedPartition::new(TOPIC, 0)]);
                Reply::Offsets(FetchResponse {
                    partitions: partitions
                        .into_iter()
                        .map(|one| self.committed(request.group_id.as_str(), one))
                        .collect(),
                })
            }
            _ => {
                let mut group = lock(&self.group);
                group.expire_predecessor(call);
                group.handle(call)
            }
        })
    }
}
