//! Administrative requests for topics, groups and their settings.

use kafka_protocol::ResponseError;
use kafka_protocol::messages::consumer_group_describe_response::DescribedGroup;
use kafka_protocol::messages::create_topics_request::{
    CreatableReplicaAssignment, CreatableTopic, CreatableTopicConfig,
};
use kafka_protocol::messages::describe_configs_request::DescribeConfigsResource;
use kafka_protocol::messages::incremental_alter_configs_request::{AlterConfigsResource, AlterableConfig};
use kafka_protocol::messages::{
    BrokerId, ConsumerGroupDescribeRequest, ConsumerGroupHeartbeatRequest, CreateTopicsRequest, DeleteGroupsRequest,
    DeleteTopicsRequest, DescribeConfigsRequest, IncrementalAlterConfigsRequest,
};

use super::client::error::{Result, check, check_except, single};
use super::client::{Client, Coordinator, address_of, text};

const BROKER_RESOURCE: i8 = 4;
const GROUP_RESOURCE: i8 = 32;
const SET: i8 = 0;
const DELETE: i8 = 1;
const LEAVE_EPOCH: i32 = -1;

impl Client {
    /// Creates a topic with one partition. Without `replicas`, it has the cluster's default replication factor.
    pub(super) fn create_topic(&self, name: &str, replicas: &[BrokerId], settings: &[(&str, &str)]) -> Result<()> {
        let configs = settings
            .iter()
            .map(|(key, value)| CreatableTopicConfig::default().with_name(text(key)).with_value(Some(text(value))));
        let topic =
            CreatableTopic::default().with_name(text(name)).with_replication_factor(-1).with_configs(configs.collect());
        let topic = if replicas.is_empty() {
            topic.with_num_partitions(1)
        } else {
            let assignment = CreatableReplicaAssignment::default().with_broker_ids(replicas.to_vec());
            topic.with_num_partitions(-1).with_assignments(vec![assignment])
        };
        let request = CreateTopicsRequest::default().with_topics(vec![topic]).with_timeout_ms(self.timeout_ms());
        self.retry(|| {
            let code = single(self.send(&self.controller()?, &request, 4..=7)?.topics)?.error_code;
            check_except("CreateTopics", code, ResponseError::TopicAlreadyExists)
        })
    }

    pub(super) fn delete_topic(&self, name: &str) -> Result<()> {
        let request =
            DeleteTopicsRequest::default().with_topic_names(vec![text(name)]).with_timeout_ms(self.timeout_ms());
        self.retry(|| {
            let code = single(self.send(&self.controller()?, &request, 1..=5)?.responses)?.error_code;
            check_except("DeleteTopics", code, ResponseError::UnknownTopicOrPartition)
        })
    }

    /// Sends `ConsumerGroupDescribe`. A group that does not exist is returned as a group without members.
    pub(super) fn describe_group(&self, group: &str) -> Result<DescribedGroup> {
        let request = ConsumerGroupDescribeRequest::default().with_group_ids(vec![text(group)]);
        self.retry(|| {
            let found = single(self.send(&self.coordinator(Coordinator::Group, group)?, &request, 0..=1)?.groups)?;
            check_except("ConsumerGroupDescribe", found.error_code, ResponseError::GroupIdNotFound).map(|()| found)
        })
    }

    pub(super) fn remove_member(&self, group: &str, member: &str, instance: Option<&str>) -> Result<()> {
        let request = ConsumerGroupHeartbeatRequest::default()
            .with_group_id(text(group))
            .with_member_id(text(member))
            .with_instance_id(instance.map(text))
            .with_member_epoch(LEAVE_EPOCH);
        self.retry(|| {
            let code = self.send(&self.coordinator(Coordinator::Group, group)?, &request, 0..=1)?.error_code;
            check_except("ConsumerGroupHeartbeat", code, ResponseError::UnknownMemberId)
        })
    }

    pub(super) fn delete_group(&self, group: &str) -> Result<()> {
        for member in self.describe_group(group)?.members {
            self.remove_member(group, &member.member_id, member.instance_id.as_deref())?;
        }
        let request = DeleteGroupsRequest::default().with_groups_names(vec![text(group)]);
        self.retry(|| {
            let response = self.send(&self.coordinator(Coordinator::Group, group)?, &request, 0..=2)?;
            check_except("DeleteGroups", single(response.results)?.error_code, ResponseError::GroupIdNotFound)
        })
    }

    /// Sets one setting of each group, or removes it if `value` is `None`.
    pub(super) fn configure_groups(&self, groups: &[String], key: &str, value: Option<&str>) -> Result<()> {
        let operation = if value.is_some() { SET } else { DELETE };
        let config = AlterableConfig::default()
            .with_name(text(key))
            .with_config_operation(operation)
            .with_value(value.map(text));
        let resource = AlterConfigsResource::default().with_resource_type(GROUP_RESOURCE).with_configs(vec![config]);
        let resources = groups.iter().map(|group| resource.clone().with_resource_name(text(group)));
        let request = IncrementalAlterConfigsRequest::default().with_resources(resources.collect());
        self.retry(|| {
            let responses = self.send(&self.controller()?, &request, 0..=1)?.responses;
            responses.iter().try_for_each(|response| check("IncrementalAlterConfigs", response.error_code))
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
        check("DescribeConfigs", result.error_code)?;
        let setting = result.configs.into_iter().find(|config| config.name.as_str() == key);
        Ok(setting.and_then(|config| config.value).map(|value| value.to_string()))
    }
}
