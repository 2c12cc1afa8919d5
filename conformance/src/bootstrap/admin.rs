//! Administrative requests for topics, groups and their settings.

use std::ops::RangeInclusive;
use std::time::Duration;

use kafka_protocol::ResponseError;
use kafka_protocol::messages::consumer_group_describe_response::DescribedGroup;
use kafka_protocol::messages::create_topics_request::{
    CreatableReplicaAssignment, CreatableTopic, CreatableTopicConfig,
};
use kafka_protocol::messages::describe_configs_request::DescribeConfigsResource;
use kafka_protocol::messages::incremental_alter_configs_request::{AlterConfigsResource, AlterableConfig};
use kafka_protocol::messages::metadata_request::MetadataRequestTopic;
use kafka_protocol::messages::{
    BrokerId, ConsumerGroupDescribeRequest, ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse,
    CreateTopicsRequest, DeleteGroupsRequest, DeleteTopicsRequest, DescribeConfigsRequest,
    IncrementalAlterConfigsRequest, MetadataRequest,
};

use super::client::error::{Error, Result, check, check_except, optional, single};
use super::client::{Client, Coordinator, address_of, text};

const TOPIC_RESOURCE: i8 = 2;
const BROKER_RESOURCE: i8 = 4;
const GROUP_RESOURCE: i8 = 32;
const SET: i8 = 0;
const DELETE: i8 = 1;
const LEAVE_EPOCH: i32 = -1;
/// How long a topic may take to appear after a `Metadata` request has asked for it.
const AUTO_CREATION_TIMEOUT: Duration = Duration::from_secs(10);

/// The replicas of a new topic.
#[derive(Clone, Copy)]
pub(super) enum Replicas<'a> {
    /// The cluster's default replication factor.
    Default,
    Count(i16),
    /// The usual replication factor, for this many partitions instead of one.
    OfPartitions(i32),
    On(&'a [BrokerId]),
}

impl Client {
    /// Asks for a topic, by default with one partition.
    pub(super) fn create_topic(&self, name: &str, replicas: Replicas<'_>, settings: &[(&str, &str)]) -> Result<()> {
        let version = self.require::<CreateTopicsRequest>(2..=7)?;
        let configs = settings
            .iter()
            .map(|(key, value)| CreatableTopicConfig::default().with_name(text(key)).with_value(Some(text(value))));
        let topic =
            CreatableTopic::default().with_name(text(name)).with_num_partitions(1).with_configs(configs.collect());
        let topic = match replicas {
            // A request can leave the replication factor to the cluster only since version 4.
            Replicas::Default => topic.with_replication_factor(if version < 4 { self.replica_limit()? } else { -1 }),
            Replicas::Count(count) => topic.with_replication_factor(count),
            Replicas::OfPartitions(count) => {
                topic.with_num_partitions(count).with_replication_factor(self.replica_limit()?)
            }
            Replicas::On(brokers) => {
                let assignment = CreatableReplicaAssignment::default().with_broker_ids(brokers.to_vec());
                topic.with_num_partitions(-1).with_replication_factor(-1).with_assignments(vec![assignment])
            }
        };
        let request = CreateTopicsRequest::default().with_topics(vec![topic]).with_timeout_ms(self.timeout_ms());
        let created = self.retry(|| {
            let code = single(self.send(&self.controller()?, &request, 2..=version)?.topics)?.error_code;
            check_except(code, ResponseError::TopicAlreadyExists)
        });
        match (created, replicas) {
            // Some brokers have no default replication factor.
            (
                Err(Error::Setup {
                    error: ResponseError::InvalidReplicationFactor | ResponseError::InvalidRequest,
                    ..
                }),
                Replicas::Default,
            ) if version >= 4 => self.create_topic(name, Replicas::Count(self.replica_limit()?), settings),
            (created, _) => created,
        }
    }

    /// The usual replication factor of 3, or the number of brokers if that is lower.
    pub(super) fn replica_limit(&self) -> Result<i16> {
        Ok(self.cluster()?.brokers.len().min(3).try_into().expect("at most 3"))
    }

    /// Creates a topic as a producer does, by asking for its metadata.
    pub(super) fn auto_create_topic(&self, name: &str) -> Result<()> {
        let topic = MetadataRequestTopic::default().with_name(Some(text(name)));
        let request = MetadataRequest::default().with_topics(Some(vec![topic])).with_allow_auto_topic_creation(true);
        self.retry_for(AUTO_CREATION_TIMEOUT, || {
            let topics = self.at_any_broker(|broker| self.send(broker, &request, 1..=13))?.topics;
            check(topics.first().ok_or(Error::Pending("the topic exists"))?.error_code)
        })
    }

    pub(super) fn configure_topic(&self, name: &str, settings: &[(&str, &str)]) -> Result<()> {
        let settings: Vec<_> = settings.iter().map(|(key, value)| (*key, Some(*value))).collect();
        self.configure(TOPIC_RESOURCE, &[name.to_owned()], &settings)
    }

    pub(super) fn delete_topic(&self, name: &str) -> Result<()> {
        let request =
            DeleteTopicsRequest::default().with_topic_names(vec![text(name)]).with_timeout_ms(self.timeout_ms());
        self.retry(|| {
            let code = single(self.send(&self.controller()?, &request, 1..=5)?.responses)?.error_code;
            check_except(code, ResponseError::UnknownTopicOrPartition)
        })
    }

    /// Sends `ConsumerGroupDescribe`. A group that does not exist is returned as a group without members.
    pub(super) fn describe_group(&self, group: &str) -> Result<DescribedGroup> {
        let request = ConsumerGroupDescribeRequest::default().with_group_ids(vec![text(group)]);
        self.retry(|| {
            let found = single(self.send(&self.coordinator(Coordinator::Group, group)?, &request, 0..=1)?.groups)?;
            check_except(found.error_code, ResponseError::GroupIdNotFound).map(|()| found)
        })
    }

    /// Sends a heartbeat. Like librdkafka, it adds an empty regular expression to a list of topics.
    pub(super) fn heartbeat(
        &self,
        coordinator: &str,
        request: &ConsumerGroupHeartbeatRequest,
        versions: RangeInclusive<i16>,
    ) -> Result<ConsumerGroupHeartbeatResponse> {
        let version = self.require::<ConsumerGroupHeartbeatRequest>(versions)?;
        let regex = (version >= 1 && request.subscribed_topic_names.is_some()).then(|| text(""));
        self.send(coordinator, &request.clone().with_subscribed_topic_regex(regex), version..=version)
    }

    pub(super) fn remove_member(&self, group: &str, member: &str, instance: Option<&str>) -> Result<()> {
        let request = ConsumerGroupHeartbeatRequest::default()
            .with_group_id(text(group))
            .with_member_id(text(member))
            .with_instance_id(instance.map(text))
            .with_member_epoch(LEAVE_EPOCH);
        self.retry(|| {
            let code = self.send(&self.coordinator(Coordinator::Group, group)?, &request, 0..=1)?.error_code;
            check_except(code, ResponseError::UnknownMemberId)
        })
    }

    pub(super) fn delete_group(&self, group: &str) -> Result<()> {
        for member in optional(self.describe_group(group))?.into_iter().flat_map(|group| group.members) {
            self.remove_member(group, &member.member_id, member.instance_id.as_deref())?;
        }
        let request = DeleteGroupsRequest::default().with_groups_names(vec![text(group)]);
        self.retry(|| {
            let response = self.send(&self.coordinator(Coordinator::Group, group)?, &request, 0..=2)?;
            check_except(single(response.results)?.error_code, ResponseError::GroupIdNotFound)
        })
    }

    /// Sets one setting of each group, or removes it if `value` is `None`.
    pub(super) fn configure_groups(&self, groups: &[String], key: &str, value: Option<&str>) -> Result<()> {
        self.configure(GROUP_RESOURCE, groups, &[(key, value)])
    }

    fn configure(&self, resource_type: i8, names: &[String], settings: &[(&str, Option<&str>)]) -> Result<()> {
        let configs = settings.iter().map(|(key, value)| {
            AlterableConfig::default()
                .with_name(text(key))
                .with_config_operation(if value.is_some() { SET } else { DELETE })
                .with_value(value.map(text))
        });
        let resource =
            AlterConfigsResource::default().with_resource_type(resource_type).with_configs(configs.collect());
        let resources = names.iter().map(|name| resource.clone().with_resource_name(text(name)));
        let request = IncrementalAlterConfigsRequest::default().with_resources(resources.collect());
        self.retry(|| {
            let responses = self.send(&self.controller()?, &request, 0..=1)?.responses;
            responses.iter().try_for_each(|response| check(response.error_code))
        })
    }

    /// Reads a setting from one of the brokers.
    pub(super) fn broker_setting(&self, key: &str) -> Result<Option<String>> {
        let cluster = self.cluster()?;
        let Some(broker) = cluster.brokers.first() else { return Ok(None) };
        let resource = DescribeConfigsResource::default()
            .with_resource_type(BROKER_RESOURCE)
            .with_resource_name(text(&broker.node_id.to_string()))
            .with_configuration_keys(Some(vec![text(key)]));
        let request = DescribeConfigsRequest::default().with_resources(vec![resource]);
        let result = single(self.send(&address_of(&cluster, broker.node_id)?, &request, 1..=4)?.results)?;
        check(result.error_code)?;
        let setting = result.configs.into_iter().find(|config| config.name.as_str() == key);
        Ok(setting.and_then(|config| config.value).map(|value| value.to_string()))
    }
}
