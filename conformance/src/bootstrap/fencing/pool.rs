//! The topics and group names that the fencing traces of a run share. Preparing them in batches saves most of the time.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use fencepost_fixtures::names::{TopicName, TopicPartition};
use fencepost_reference::storage::names::{Millis, Offset};
use fencepost_reference::storage::record::Record;
use kafka_protocol::messages::{ConsumerGroupDescribeRequest, ConsumerGroupHeartbeatRequest};

use crate::bootstrap::admin::Replicas;
use crate::bootstrap::client::error::{Error, Result, check, is_supported, optional, single};
use crate::bootstrap::client::{Coordinator, address_of, text};
use crate::bootstrap::partition::{Partition, now_ms};
use crate::bootstrap::producer::Producer;
use crate::bootstrap::resources::{Namespace, Resources};

pub(super) const REBALANCE_TIMEOUT_MS: i32 = 300_000;
const GROUPS_PER_BATCH: usize = 128;
/// Records are written in batches of this size, until a topic has the offsets that a trace commits.
const RECORDS_PER_BATCH: i64 = 128;
/// The most records in a topic.
const RECORD_LIMIT: i64 = 16_384;
/// Group settings that make Kafka 4.3 and later compute a target assignment during the heartbeat that needs it, as
/// earlier releases do.
const GROUP_SETTINGS: [(&str, &str); 2] =
    [("consumer.assignment.interval.ms", "0"), ("consumer.assignor.offload.enable", "false")];

pub(crate) struct Pool {
    namespace: Arc<Namespace>,
    resources: Resources,
    /// Each topic with the number of records that were sent to it.
    topics: Vec<(Partition, i64)>,
    groups: Vec<String>,
    profile: Option<Result<Profile>>,
}

/// Properties of the broker's group coordinator.
#[derive(Clone, Copy)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub(super) struct Profile {
    pub(super) session_timeout: Option<Duration>,
    /// The broker ignores a new subscription unless the heartbeat has all fields. One trace reports that bug. Working
    /// around it lets the other traces run.
    pub(super) needs_full_heartbeats: bool,
    pub(super) can_describe: bool,
    /// The traces need the `range` assignor, and the histories none.
    pub(super) has_range: bool,
    /// False if the broker has no transaction coordinator, for example because it has too few nodes for that topic.
    pub(super) has_transactions: bool,
    /// How long the broker may delay a new assignment, unless a group's own setting turns that off.
    pub(super) assignment_interval: Duration,
}

impl Pool {
    pub(in crate::bootstrap) fn new(namespace: &Arc<Namespace>) -> Self {
        Self {
            namespace: Arc::clone(namespace),
            resources: Resources::new(namespace),
            topics: Vec::new(),
            groups: Vec::new(),
            profile: None,
        }
    }

    /// True if members can use `ConsumerGroupHeartbeat` (KIP-848).
    pub(crate) fn has_consumer_protocol(&mut self) -> bool {
        self.profile().is_ok()
    }

    pub(super) fn profile(&mut self) -> Result<Profile> {
        let profile = self.profile.take().unwrap_or_else(|| self.probe());
        // The next trace probes again after a fault, which says nothing about the broker's features.
        self.profile = Some(profile.clone()).filter(|profile| !matches!(profile, Err(Error::Fault(_))));
        profile
    }

    /// An unused group name and `count` topics, all known to every broker. Their logs reach `highest_offset`, because
    /// some brokers reject a commit beyond the log end.
    pub(super) fn take(&mut self, count: usize, highest_offset: i64) -> Result<(String, Vec<Partition>)> {
        let has_consumer_protocol = self.has_consumer_protocol();
        if self.topics.len() < count {
            let topics = (self.topics.len()..count).map(|_| self.new_topic()).collect::<Result<Vec<_>>>()?;
            if has_consumer_protocol {
                self.await_metadata()?;
            }
            self.topics.extend(topics.into_iter().map(|topic| (topic, 0)));
        }
        for (topic, written) in &mut self.topics[..count] {
            while *written < highest_offset.min(RECORD_LIMIT) {
                let record = Record::new(Offset(0), Millis(now_ms()), None, Some(b"-"));
                let write =
                    || check(topic.produce((0..RECORDS_PER_BATCH).map(|_| record.clone()).collect(), None)?.error_code);
                // No fencing trace is about this request. If the broker needs the records, the controls show that.
                *written = if topic.client.retry(write).is_ok() { *written + RECORDS_PER_BATCH } else { RECORD_LIMIT };
            }
        }
        if self.groups.is_empty() {
            let groups: Vec<_> = (0..GROUPS_PER_BATCH).map(|_| self.namespace.new_name()).collect();
            let mut is_configured = false;
            if has_consumer_protocol {
                for (key, value) in GROUP_SETTINGS {
                    is_configured |= optional(self.resources.configure_groups(&groups, key, value))?.is_some();
                }
            }
            if is_configured {
                self.await_metadata()?;
            }
            self.groups = groups;
        }
        Ok((
            self.groups.pop().expect("a new batch"),
            self.topics[..count].iter().map(|(topic, _)| topic.clone()).collect(),
        ))
    }

    /// Creates these topics with all their partitions, and with records as [`Self::take`] does.
    pub(super) fn whole_topics(
        &mut self,
        topics: &BTreeMap<TopicName, u16>,
    ) -> Result<BTreeMap<TopicPartition, Partition>> {
        let mut all = BTreeMap::new();
        let records: Vec<_> =
            (0..RECORD_LIMIT).map(|_| Record::new(Offset(0), Millis(now_ms()), None, Some(b"-"))).collect();
        for (name, &count) in topics {
            let topic = self.resources.topic(Replicas::OfPartitions(count.into()), &[])?;
            if topic.count_in_topic != i32::from(count) {
                return Err(Error::unsupported("the broker does not create a topic with the requested partitions"));
            }
            for index in 0..count {
                optional(topic.client.retry(|| topic.produce_to_sibling(index.into(), records.clone())))?;
                all.insert(TopicPartition::new(name.as_str(), index), topic.clone());
            }
        }
        self.await_metadata().map(|()| all)
    }

    /// Creates a topic, and waits until every broker shows it in `Metadata`.
    fn new_topic(&mut self) -> Result<Partition> {
        let partition = self.resources.topic(Replicas::Default, &[])?;
        let client = &self.namespace.client;
        let cluster = client.cluster()?;
        for broker in &cluster.brokers {
            let address = address_of(&cluster, broker.node_id)?;
            client.retry(|| check(single(client.metadata(&address, Some(&partition.topic))?.topics)?.error_code))?;
        }
        Ok(partition)
    }

    /// Waits until every broker has passed the earlier changes on to its coordinator.
    ///
    /// A Kafka broker applies changes in order, and shows each batch in `Metadata` before it tells the coordinator. The
    /// first new topic may share a batch with the earlier changes. The second cannot.
    fn await_metadata(&mut self) -> Result<()> {
        (0..2).try_for_each(|_| self.new_topic().map(drop))
    }

    fn probe(&self) -> Result<Profile> {
        let (client, group) = (&self.namespace.client, self.namespace.new_name());
        client.require::<ConsumerGroupHeartbeatRequest>(0..=1)?;
        let send = |request: &ConsumerGroupHeartbeatRequest| {
            client.retry(|| {
                let response = client.heartbeat(&client.coordinator(Coordinator::Group, &group)?, request, 0..=1)?;
                check(response.error_code).map(|()| response)
            })
        };
        let subscribe = || {
            ConsumerGroupHeartbeatRequest::default()
                .with_group_id(text(&group))
                .with_member_id(text("probe"))
                .with_subscribed_topic_names(Some(vec![text(&self.namespace.new_name())]))
        };
        let join = subscribe().with_rebalance_timeout_ms(REBALANCE_TIMEOUT_MS).with_topic_partitions(Some(Vec::new()));
        let joined = send(&join)?;
        let member = joined.member_id.filter(|id| !id.is_empty()).unwrap_or_else(|| join.member_id.clone());
        let mut resources = Resources::new(&self.namespace);
        resources.groups.push(group.clone());
        resources.members.insert((group.clone(), member.to_string(), None));
        if member != join.member_id {
            return Err(Error::unsupported("the broker does not let a member choose its id (KIP-1082)"));
        }
        let change = subscribe().with_member_epoch(joined.member_epoch);
        send(&change)?;
        let can_describe = client.supports::<ConsumerGroupDescribeRequest>(0..=1)?;
        let members = can_describe.then(|| client.describe_group(&group)).transpose()?.map(|group| group.members);
        if members.as_ref().is_some_and(Vec::is_empty) {
            return Err(Error::malformed("the group has no members, although one has just joined"));
        }
        let described = members.map(single).transpose()?;

        let with_range = join.with_member_id(text("range-probe")).with_server_assignor(Some(text("range")));
        let has_range = is_supported(send(&with_range))?;
        resources.members.extend(has_range.then(|| (group.clone(), with_range.member_id.to_string(), None)));

        // A new cluster loads its transaction coordinator on first use. Sessions must not expire meanwhile.
        let has_transactions = optional(Producer::init(client, Some(self.namespace.new_name())))?.is_some();
        let duration = |key| -> Result<_> {
            Ok(optional(client.broker_setting(key))?
                .flatten()
                .and_then(|ms| ms.parse().ok())
                .map(Duration::from_millis))
        };
        Ok(Profile {
            session_timeout: duration("group.consumer.session.timeout.ms")?,
            assignment_interval: duration("group.consumer.assignment.interval.ms")?.unwrap_or_default(),
            has_range,
            has_transactions,
            needs_full_heartbeats: described
                .is_some_and(|member| Some(member.subscribed_topic_names) != change.subscribed_topic_names),
            can_describe,
        })
    }
}
