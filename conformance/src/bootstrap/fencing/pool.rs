//! The topics and group names that the fencing traces of a run share. Preparing them in batches saves most of the time.

use std::sync::Arc;
use std::time::Duration;

use kafka_protocol::messages::{ConsumerGroupDescribeRequest, ConsumerGroupHeartbeatRequest};

use crate::bootstrap::client::error::{Error, Result, check, single};
use crate::bootstrap::client::{Coordinator, address_of, text};
use crate::bootstrap::partition::Partition;
use crate::bootstrap::producer::Producer;
use crate::bootstrap::resources::{Namespace, Resources};

pub(super) const REBALANCE_TIMEOUT_MS: i32 = 300_000;
const GROUPS_PER_BATCH: usize = 128;
/// Group settings that make Kafka 4.3 and later compute a target assignment during the heartbeat that needs it, as
/// earlier releases do.
const GROUP_SETTINGS: [(&str, &str); 2] =
    [("consumer.assignment.interval.ms", "0"), ("consumer.assignor.offload.enable", "false")];

pub(crate) struct Pool {
    namespace: Arc<Namespace>,
    resources: Resources,
    topics: Vec<Partition>,
    groups: Vec<String>,
    profile: Option<Profile>,
}

/// Properties of the broker's group coordinator.
#[derive(Clone, Copy)]
pub(super) struct Profile {
    pub(super) session_timeout: Option<Duration>,
    /// The broker ignores a new subscription unless the heartbeat has all fields. One trace reports that bug. Working
    /// around it lets the other traces run.
    pub(super) needs_full_heartbeats: bool,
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

    /// An unused group name and `count` topics, all known to every broker.
    pub(super) fn take(&mut self, count: usize) -> Result<(String, Vec<Partition>, Profile)> {
        let profile = self.profile.map_or_else(|| self.probe(), Ok)?;
        self.profile = Some(profile);
        if self.topics.len() < count {
            let topics =
                (self.topics.len()..count).map(|_| self.resources.topic(&[], &[])).collect::<Result<Vec<_>>>()?;
            self.await_metadata()?;
            self.topics.extend(topics);
        }
        if self.groups.is_empty() {
            let groups: Vec<_> = (0..GROUPS_PER_BATCH).map(|_| self.namespace.new_name()).collect();
            for (key, value) in GROUP_SETTINGS {
                optional(self.resources.configure_groups(&groups, key, value))?;
            }
            self.await_metadata()?;
            self.groups = groups;
        }
        Ok((self.groups.pop().expect("a new batch"), self.topics[..count].to_vec(), profile))
    }

    /// Waits until every broker has passed the earlier changes on to its coordinator.
    ///
    /// A Kafka broker applies changes in order, and shows each batch in `Metadata` before it tells the coordinator. The
    /// first new topic may share a batch with the earlier changes. The second cannot.
    fn await_metadata(&mut self) -> Result<()> {
        let client = &self.namespace.client;
        let cluster = client.cluster()?;
        for _ in 0..2 {
            let marker = self.resources.topic(&[], &[])?.topic;
            for broker in &cluster.brokers {
                let address = address_of(&cluster, broker.node_id)?;
                client.retry(|| {
                    check("Metadata", single(client.metadata(&address, Some(&marker))?.topics)?.error_code)
                })?;
            }
        }
        Ok(())
    }

    fn probe(&self) -> Result<Profile> {
        let (client, group) = (&self.namespace.client, self.namespace.new_name());
        client.require::<ConsumerGroupHeartbeatRequest>(1..=1)?;
        client.require::<ConsumerGroupDescribeRequest>(0..=1)?;
        let mut resources = Resources::new(&self.namespace);
        resources.groups.push(group.clone());
        let send = |request: &ConsumerGroupHeartbeatRequest| {
            client.retry(|| {
                let response = client.send(&client.coordinator(Coordinator::Group, &group)?, request, 1..=1)?;
                check("ConsumerGroupHeartbeat", response.error_code).map(|()| response.member_epoch)
            })
        };
        let subscribe = || {
            ConsumerGroupHeartbeatRequest::default()
                .with_group_id(text(&group))
                .with_member_id(text("probe"))
                .with_subscribed_topic_names(Some(vec![text(&self.namespace.new_name())]))
        };
        let join = subscribe()
            .with_rebalance_timeout_ms(REBALANCE_TIMEOUT_MS)
            .with_topic_partitions(Some(Vec::new()))
            .with_server_assignor(Some(text("range")));
        let change = subscribe().with_member_epoch(send(&join)?);
        send(&change)?;
        let subscribed = single(client.describe_group(&group)?.members)?.subscribed_topic_names;

        // A new cluster loads its transaction coordinator on first use. Sessions must not expire meanwhile.
        optional(Producer::init(client, self.namespace.new_name()))?;
        let timeout = optional(client.broker_setting("group.consumer.session.timeout.ms"))?.flatten();
        Ok(Profile {
            session_timeout: timeout.and_then(|ms| ms.parse().ok()).map(Duration::from_millis),
            needs_full_heartbeats: Some(subscribed) != change.subscribed_topic_names,
        })
    }
}

/// Ignores a request that the broker lacks or refuses.
fn optional<T>(result: Result<T>) -> Result<Option<T>> {
    match result {
        Err(fault @ Error::Fault(_)) => Err(fault),
        other => Ok(other.ok()),
    }
}
