//! Builds a real partition with a given log and leader epoch, by producing records and moving the leader.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, OnceLock};

use fencepost_fixtures::names::{ProducerName, RecordName};
use fencepost_reference::storage::names::{Millis, Offset};
use fencepost_reference::storage::record::Record;
use kafka_protocol::ResponseError;
use kafka_protocol::messages::alter_partition_reassignments_request::{ReassignablePartition, ReassignableTopic};
use kafka_protocol::messages::elect_leaders_request::TopicPartitions;
use kafka_protocol::messages::{AlterPartitionReassignmentsRequest, BrokerId, ElectLeadersRequest};

use crate::bootstrap::client::error::{Error, Result, check, check_except, single, until};
use crate::bootstrap::client::text;
use crate::bootstrap::partition::{Partition, now_ms};
use crate::bootstrap::resources::{Namespace, Resources};
use crate::replay::runner::lock;

/// The ids that traces give to transaction markers.
pub(super) const COMMIT: &str = "commit";
pub(super) const ABORT: &str = "abort";
/// The highest leader epoch to which a partition is advanced. Each epoch needs one real leader election.
const EPOCH_LIMIT: i32 = 32;
/// Bounds the topics that a long stream of traces keeps on the cluster.
const CACHE_LIMIT: usize = 128;

#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct History {
    /// The index of an entry is its offset.
    pub(super) log: Vec<Entry>,
    pub(super) leader_epoch: i32,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Entry {
    pub(super) epoch: i32,
    pub(super) id: RecordName,
    pub(super) producer: Option<ProducerName>,
}

pub(super) struct Built {
    pub(super) partition: Partition,
    pub(super) resources: Resources,
}

type Slot = Arc<OnceLock<Result<Arc<Built>>>>;

/// A cache of real partitions, by log contents and leader epoch. Traces only read them, so they can share one.
pub(crate) struct Histories {
    namespace: Arc<Namespace>,
    built: Mutex<BTreeMap<History, Slot>>,
}

impl Histories {
    pub(in crate::bootstrap) fn new(namespace: &Arc<Namespace>) -> Self {
        Self { namespace: Arc::clone(namespace), built: Mutex::default() }
    }

    pub(super) fn get(&self, history: &History) -> Result<Arc<Built>> {
        let mut built = lock(&self.built);
        let evicted = if built.len() > CACHE_LIMIT { built.pop_last() } else { None };
        let slot = Arc::clone(built.entry(history.clone()).or_default());
        drop((built, evicted));
        slot.get_or_init(|| self.build(history).map(Arc::new)).clone()
    }

    fn build(&self, history: &History) -> Result<Built> {
        let client = &self.namespace.client;
        let brokers: Vec<_> = client.cluster()?.brokers.iter().map(|broker| broker.node_id).take(2).collect();
        if history.leader_epoch > 0 {
            if brokers.len() < 2 {
                return Err(Error::unsupported("a leader change needs two brokers"));
            }
            client.require::<AlterPartitionReassignmentsRequest>(0..=0)?;
            client.require::<ElectLeadersRequest>(0..=2)?;
        }
        let mut resources = Resources::new(&self.namespace);
        let mut partition = resources.topic(&brokers, &[("min.insync.replicas", "1")])?;
        for (entry, offset) in history.log.iter().zip(0..) {
            advance(&mut partition, entry.epoch, &brokers)?;
            let id = entry.id.as_str();
            match entry.producer.as_ref().map(|name| resources.producer(name)).transpose()? {
                Some(producer) if [COMMIT, ABORT].contains(&id) => {
                    producer.add_topic(&partition.topic)?;
                    producer.end(id == COMMIT)?;
                    // A leader change before the marker is acknowledged would write it twice.
                    producer.await_markers()?;
                }
                producer => {
                    let record = Record::new(Offset(0), Millis(now_ms()), None, Some(id.as_bytes()));
                    check("Produce", partition.produce(vec![record], producer)?.error_code)?;
                }
            }
            client.retry(|| until(partition.high_watermark()? > offset, "a record is committed"))?;
        }
        advance(&mut partition, history.leader_epoch, &brokers)?;
        Ok(Built { partition, resources })
    }
}

/// Moves the leader back and forth between `brokers` until the partition has this leader epoch.
fn advance(partition: &mut Partition, epoch: i32, brokers: &[BrokerId]) -> Result<()> {
    let client = partition.client.clone();
    while (0..epoch.min(EPOCH_LIMIT)).contains(&partition.leader_epoch) {
        let mut replicas = brokers.to_vec();
        replicas.sort_by_key(|id| partition.replicas.first() == Some(id));
        elect(partition, replicas)?;
        *partition = client.retry(|| {
            let moved = Partition::locate(&client, &partition.topic)?;
            until(moved.leader_epoch > partition.leader_epoch, "the leader changes").map(|()| moved)
        })?;
    }
    if partition.leader_epoch == epoch {
        Ok(())
    } else {
        Err(Error::unsupported("elections did not lead to the trace's leader epoch"))
    }
}

/// Makes the first of `replicas` the preferred leader, and elects it.
fn elect(partition: &Partition, replicas: Vec<BrokerId>) -> Result<()> {
    let client = &partition.client;
    let order = ReassignablePartition::default().with_replicas(Some(replicas));
    let topic = ReassignableTopic::default().with_name(text(&partition.topic)).with_partitions(vec![order]);
    let request = AlterPartitionReassignmentsRequest::default().with_topics(vec![topic]);
    client.retry(|| {
        let response = client.send(&client.controller()?, &request, 0..=0)?;
        check("AlterPartitionReassignments", response.error_code)?;
        check("AlterPartitionReassignments", single(single(response.responses)?.partitions)?.error_code)
    })?;
    let topic = TopicPartitions::default().with_topic(text(&partition.topic)).with_partitions(vec![0]);
    let request = ElectLeadersRequest::default().with_topic_partitions(Some(vec![topic]));
    client.retry(|| {
        let response = client.send(&client.controller()?, &request, 0..=2)?;
        check("ElectLeaders", response.error_code)?;
        let code = single(single(response.replica_election_results)?.partition_result)?.error_code;
        check_except("ElectLeaders", code, ResponseError::ElectionNotNeeded)
    })
}
