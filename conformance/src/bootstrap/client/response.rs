//! The fields that many responses share, and the record of the last request that error messages name.

use std::cell::RefCell;
use std::fmt;

use kafka_protocol::messages::{self, ApiKey};
use kafka_protocol::protocol::StrBytes;

/// The most characters of a broker's error message that a report shows.
const MESSAGE_LIMIT: usize = 300;

/// A request that was sent. It is displayed as in `Fetch v13`.
#[derive(Clone, Debug, Default)]
pub struct Exchange {
    key: i16,
    version: i16,
    /// The `error_message` of the response.
    message: Option<String>,
}

thread_local! {
    /// A trace runs on one thread and has one request in flight, so an error concerns that thread's last request.
    static LAST: RefCell<Option<Exchange>> = const { RefCell::new(None) };
}

impl Exchange {
    /// The calling thread's last request since [`Self::forget`].
    pub(crate) fn last() -> Option<Self> {
        LAST.with_borrow(Clone::clone)
    }

    /// The broker's error message after a colon, or nothing.
    pub(crate) fn message_suffix(&self) -> String {
        self.message.as_ref().map_or_default(|text| format!(": {text}"))
    }

    /// Makes another thread's request the calling thread's last one.
    pub(crate) fn adopt(exchange: Option<Self>) {
        LAST.set(exchange);
    }

    pub(crate) fn forget() {
        LAST.set(None);
    }

    pub(super) fn record(key: i16, version: i16, message: Option<&str>) {
        let message = message.filter(|text| !text.is_empty()).map(|text| text.chars().take(MESSAGE_LIMIT).collect());
        LAST.set(Some(Self { key, version, message }));
    }
}

impl fmt::Display for Exchange {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{} v{}", api_name(self.key), self.version)
    }
}

pub(super) fn api_name(key: i16) -> String {
    format!("{:?}", ApiKey::try_from(key).expect("the key of a request type"))
}

pub(crate) trait Response {
    /// How long the client must wait before its next request (KIP-219).
    fn throttle_time_ms(&self) -> i32 {
        0
    }

    fn error_message(&self) -> Option<&StrBytes> {
        None
    }
}

// The message of a SASL response is left out, because it may repeat the credentials.
impl Response for messages::SaslHandshakeResponse {}
impl Response for messages::SaslAuthenticateResponse {}

macro_rules! throttled_responses {
    ($($name:ident $(: |$response:ident| $message:expr)?,)*) => {$(
        impl Response for messages::$name {
            fn throttle_time_ms(&self) -> i32 {
                self.throttle_time_ms
            }

            $(fn error_message(&self) -> Option<&StrBytes> {
                let $response = self;
                $message.as_ref()
            })?
        }
    )*};
}

throttled_responses! {
    AddOffsetsToTxnResponse,
    AddPartitionsToTxnResponse,
    AlterPartitionReassignmentsResponse: |all| all.responses.first().and_then(|topic| topic.partitions.first())
        .map_or(&all.error_message, |partition| &partition.error_message),
    ApiVersionsResponse,
    ConsumerGroupDescribeResponse: |all| all.groups.first()?.error_message,
    ConsumerGroupHeartbeatResponse: |all| all.error_message,
    CreateTopicsResponse: |all| all.topics.first()?.error_message,
    DeleteGroupsResponse,
    DeleteTopicsResponse: |all| all.responses.first()?.error_message,
    DescribeConfigsResponse: |all| all.results.first()?.error_message,
    DescribeGroupsResponse,
    DescribeTransactionsResponse,
    ElectLeadersResponse: |all| all.replica_election_results.first()?.partition_result.first()?.error_message,
    EndTxnResponse,
    FetchResponse,
    FindCoordinatorResponse: |all| all.error_message,
    HeartbeatResponse,
    IncrementalAlterConfigsResponse: |all| all.responses.iter().find(|one| one.error_code != 0)?.error_message,
    InitProducerIdResponse,
    JoinGroupResponse,
    LeaveGroupResponse,
    ListOffsetsResponse,
    MetadataResponse,
    OffsetCommitResponse,
    OffsetFetchResponse,
    OffsetForLeaderEpochResponse,
    ProduceResponse: |all| all.responses.first()?.partition_responses.first()?.error_message,
    SyncGroupResponse,
    TxnOffsetCommitResponse,
}
