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

use crate::bootstrap::admin::Replicas;
use crate::bootstrap::client::error::{Error, Result, check, check_except, single, until};
use crate::bootstrap::client::text;
use crate::bootstrap::hook::Hook;
use crate::bootstrap::partition::{Partition, now_ms};
use crate::bootstrap::produced;
use crate::bootstrap::resources::{Namespace, Resources};
pub(super) use crate::protocols::consumer::adapter::convert::{ABORT, COMMIT};
use crate::targets::FaultKind;
use crate::targets::sync::lock;

/// The most leader changes of one partition.
const LEADER_CHANGE_LIMIT: usize = 32;
/// Bounds the topics that a long stream of traces keeps on the cluster.
const CACHE_LIMIT: usize = 128;

#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Recipe {
    /// The index of an entry is its offset.
    pub(super) log: Vec<Entry>,
    pub(super) leader_epoch: i32,
    /// True if the partition must have a follower even if its leader never changes.
    pub(super) needs_follower: bool,
}

impl Recipe {
    /// The same history with all epochs lowered by `first`, which a new partition's epoch then stands for.
    pub(super) fn relative_to(&self, first: i32) -> Self {
        let log = self.log.iter().map(|entry| Entry { epoch: entry.epoch.saturating_sub(first), ..entry.clone() });
        Self { log: log.collect(), leader_epoch: self.leader_epoch.saturating_sub(first), ..*self }
    }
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
    /// The broker's value for each epoch of the history.
    pub(super) epochs: Vec<i32>,
    /// True if the broker has stamped a record with its own clock.
    pub(super) has_append_time: bool,
    /// The time that stands for a timestamp of 0.
    pub(super) time_origin_ms: i64,
}

impl Built {
    /// False if the leader has changed since the partition was built.
    fn is_current(&self) -> bool {
        let Partition { client, topic, broker, leader_epoch, .. } = &self.partition;
        let now = client.retry(|| Partition::locate(client, topic));
        now.is_ok_and(|now| (&now.broker, now.leader_epoch) == (broker, *leader_epoch))
    }
}

/// A trace gives each record the timestamp `EPOCH_MS * epoch + offset`.
pub(super) const EPOCH_MS: i64 = 10;

type Slot = Arc<OnceLock<Result<Arc<Built>>>>;

/// A cache of real partitions, by log contents and leader epoch. Traces only read them, so they can share one.
pub(crate) struct Histories {
    pub(super) namespace: Arc<Namespace>,
    pub(in crate::bootstrap) move_leader: Option<Hook>,
    built: Mutex<BTreeMap<Recipe, Slot>>,
}

impl Histories {
    pub(in crate::bootstrap) fn new(namespace: &Arc<Namespace>, move_leader: Option<String>) -> Self {
        let move_leader = move_leader.map(|line| Hook::new("--move-leader", line));
        Self { namespace: Arc::clone(namespace), move_leader, built: Mutex::default() }
    }

    /// With `verify`, a cached partition is replaced if its leader has changed.
    pub(super) fn get(&self, history: &Recipe, verify: bool) -> Result<Arc<Built>> {
        let mut built = lock(&self.built);
        let evicted = if built.len() > CACHE_LIMIT { built.pop_last() } else { None };
        let slot = Arc::clone(built.entry(history.clone()).or_default());
        drop((built, evicted));
        let result = slot.get_or_init(|| self.build(history).map(Arc::new)).clone();
        let is_outdated = verify && result.as_ref().is_ok_and(|built| !built.is_current());
        // After an invalid response, the next attempt may use an older version of the request.
        let is_invalid = matches!(&result, Err(Error::Fault(fault)) if fault.kind == FaultKind::Garbage);
        if is_outdated || is_invalid || result.as_ref().is_err_and(Error::is_transient) {
            lock(&self.built).retain(|_, other| !Arc::ptr_eq(other, &slot));
        }
        if is_outdated { self.get(history, false) } else { result }
    }

    fn build(&self, history: &Recipe) -> Result<Built> {
        let client = &self.namespace.client;
        let mut resources = Resources::new(&self.namespace);
        let partition = resources.timed_topic(self.replicas(history)?, &[])?;
        let (epochs, time_origin_ms) = (vec![partition.leader_epoch], now_ms());
        let mut built = Built { partition, resources, epochs, time_origin_ms, has_append_time: false };
        for (entry, offset) in history.log.iter().zip(0..) {
            self.advance(&mut built, entry.epoch)?;
            let (id, partition) = (entry.id.as_str(), &built.partition);
            match entry.producer.as_ref().map(|name| built.resources.producer(name)).transpose()? {
                Some(producer) if [COMMIT, ABORT].contains(&id) => {
                    producer.add_topic(&partition.topic)?;
                    producer.end(id == COMMIT)?;
                    // A leader change before the marker is acknowledged would write it twice.
                    producer.await_markers()?;
                }
                producer => {
                    let timestamp = Millis(time_origin_ms + EPOCH_MS * i64::from(entry.epoch) + offset);
                    let mut record =
                        Record::new(Offset(0), timestamp, Some(&produced::key(offset)), Some(id.as_bytes()));
                    record.headers = produced::headers(id.as_bytes());
                    let response = partition.produce(vec![record], producer)?;
                    check(response.error_code)?;
                    built.has_append_time |= response.log_append_time_ms > 0;
                }
            }
            let end = client.retry(|| {
                let end = partition.high_watermark()?;
                until(end > offset, "a record or marker is committed").map(|()| end)
            })?;
            if end != offset + 1 {
                return Err(Error::unsupported("the broker leaves gaps between offsets"));
            }
        }
        self.advance(&mut built, history.leader_epoch)?;
        Ok(built)
    }

    /// Fails before a topic is created if the cluster cannot give it this history.
    fn replicas(&self, history: &Recipe) -> Result<Replicas<'static>> {
        let client = &self.namespace.client;
        let needs_election = history.leader_epoch > 0 && self.move_leader.is_none();
        if history.leader_epoch == 0 && !history.needs_follower {
            return Ok(Replicas::Default);
        }
        let count = client.replica_limit()?;
        if count < 2 && (needs_election || history.needs_follower) {
            return Err(Error::unsupported("a leader change or a follower needs two brokers"));
        }
        if needs_election {
            let apis = client.require::<AlterPartitionReassignmentsRequest>(0..=0);
            match apis.and_then(|_| client.require::<ElectLeadersRequest>(0..=2)) {
                Err(Error::MissingApi(missing)) => {
                    return Err(Error::Unsupported(format!("{missing}, so a leader change needs --move-leader")));
                }
                result => result?,
            };
        }
        Ok(Replicas::Count(count))
    }

    /// Moves the leader until the partition has reached this epoch of its history.
    fn advance(&self, built: &mut Built, epoch: i32) -> Result<()> {
        let changes = usize::try_from(epoch).ok();
        let changes = changes.filter(|changes| (built.epochs.len() - 1..=LEADER_CHANGE_LIMIT).contains(changes));
        let changes = changes.ok_or_else(|| Error::unsupported("leader changes cannot produce the trace's epochs"))?;
        while built.epochs.len() <= changes {
            built.partition = self.change_leader(&built.partition)?;
            built.epochs.push(built.partition.leader_epoch);
        }
        Ok(())
    }

    fn change_leader(&self, partition: &Partition) -> Result<Partition> {
        let client = &partition.client;
        partition.require_leader_epoch()?;
        let mut replicas = partition.replicas.clone();
        replicas.rotate_left(partition.replicas.len().min(1));
        match &self.move_leader {
            Some(command) => command.run(partition, replicas.first().copied(), client.retry_timeout())?,
            None if replicas.len() < 2 => return Err(Error::unsupported("the broker gave a topic only one replica")),
            None => elect(partition, replicas)?,
        }
        let moved = client.retry(|| {
            let moved = Partition::locate(client, &partition.topic)?;
            // A reassignment may raise the epoch before the election does.
            let is_elected = self.move_leader.is_some() || moved.broker != partition.broker;
            until(is_elected && moved.leader_epoch > partition.leader_epoch, "the leader epoch rises").map(|()| moved)
        });
        match (&self.move_leader, moved) {
            (Some(command), Err(Error::Lost(_))) => Err(command.problem("did not raise the leader epoch")),
            (command, moved) => moved.inspect(|_| command.iter().for_each(Hook::confirm)),
        }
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
        check(response.error_code)?;
        check(single(single(response.responses)?.partitions)?.error_code)
    })?;
    let topic = TopicPartitions::default().with_topic(text(&partition.topic)).with_partitions(vec![0]);
    let request = ElectLeadersRequest::default().with_topic_partitions(Some(vec![topic]));
    client.retry(|| {
        let response = client.send(&client.controller()?, &request, 0..=2)?;
        check(response.error_code)?;
        let code = single(single(response.replica_election_results)?.partition_result)?.error_code;
        check_except(code, ResponseError::ElectionNotNeeded)
    })
}
