//! The requests that a framework sends when it starts: `DescribeConfigs`, and its producer's `InitProducerId`.

use kafka_protocol::ResponseError;
use kafka_protocol::messages::describe_configs_response::{DescribeConfigsResourceResult, DescribeConfigsResult};
use kafka_protocol::messages::{
    DescribeConfigsRequest, DescribeConfigsResponse, InitProducerIdRequest, InitProducerIdResponse,
};

use super::Node;
use super::group::text;
use super::names::Names;
use crate::serve::player::lock;

pub(super) const NO_TRANSACTIONS: &str = "the program has a transactional producer; transactions are not supported";
const TOPIC_RESOURCE: i8 = 2;
const DEFAULT_CONFIG: i8 = 5;
/// Above the ids of a trace's producers. Nothing is ever written with it.
const PRODUCER_ID: i64 = 1000;
/// Kafka's defaults.
const TOPIC_SETTINGS: [(&str, &str); 6] = [
    ("cleanup.policy", "delete"),
    ("max.message.bytes", "1048588"),
    ("message.timestamp.type", "CreateTime"),
    ("min.insync.replicas", "1"),
    ("retention.bytes", "-1"),
    ("retention.ms", "604800000"),
];

/// Only the topic has settings.
pub(super) fn describe_configs(names: &Names, request: &DescribeConfigsRequest) -> DescribeConfigsResponse {
    let results = request.resources.iter().map(|resource| {
        let result = DescribeConfigsResult::default()
            .with_resource_type(resource.resource_type)
            .with_resource_name(resource.resource_name.clone());
        if resource.resource_type != TOPIC_RESOURCE {
            return result;
        } else if names.by_name(&resource.resource_name).is_none() {
            return result.with_error_code(ResponseError::UnknownTopicOrPartition.code());
        }
        let keys = resource.configuration_keys.as_deref().unwrap_or_default();
        let wanted = TOPIC_SETTINGS.iter().filter(|(name, _)| keys.is_empty() || keys.contains(&text(name)));
        let configs = wanted.map(|(name, value)| {
            DescribeConfigsResourceResult::default()
                .with_name(text(name))
                .with_value(Some(text(value)))
                .with_config_source(DEFAULT_CONFIG)
        });
        result.with_configs(configs.collect())
    });
    DescribeConfigsResponse::default().with_results(results.collect())
}

impl Node<'_> {
    pub(super) fn init_producer_id(&self, request: &InitProducerIdRequest) -> InitProducerIdResponse {
        if request.transactional_id.is_none() {
            return InitProducerIdResponse::default().with_producer_id(PRODUCER_ID.into());
        }
        lock(&self.shared.traffic).unsupported = Some(NO_TRANSACTIONS);
        InitProducerIdResponse::default().with_error_code(ResponseError::TransactionalIdAuthorizationFailed.code())
    }
}
