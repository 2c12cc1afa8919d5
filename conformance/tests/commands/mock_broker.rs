//! A single broker in memory, with the quirks that `replay --bootstrap` must tolerate or report.

use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::io::{Read, Write};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::path::PathBuf;
use std::sync::{Arc, Mutex, MutexGuard};
use std::thread;

use bytes::Bytes;
use fencepost_reference::storage::batch_builder::{BatchBuilder, BatchHeader};
use fencepost_reference::storage::batch_reader::{BatchReader, LogBatch};
use fencepost_reference::storage::record::Record;
use kafka_protocol::ResponseError;
use kafka_protocol::messages::{self as m, ApiKey, RequestHeader, ResponseHeader};
use kafka_protocol::protocol::{Decodable, Encodable};

use crate::mock_group::Group;

/// The APIs and their highest versions, which are old on purpose.
const APIS: [(ApiKey, i16); 16] = [
    (ApiKey::JoinGroup, 2),
    (ApiKey::SyncGroup, 1),
    (ApiKey::Heartbeat, 1),
    (ApiKey::LeaveGroup, 1),
    (ApiKey::Metadata, 7),
    (ApiKey::CreateTopics, 4),
    (ApiKey::DeleteTopics, 1),
    (ApiKey::Produce, 8),
    (ApiKey::Fetch, 11),
    (ApiKey::ListOffsets, 4),
    (ApiKey::OffsetForLeaderEpoch, 2),
    (ApiKey::FindCoordinator, 0),
    (ApiKey::OffsetCommit, 6),
    (ApiKey::OffsetFetch, 5),
    (ApiKey::SaslHandshake, 1),
    (ApiKey::SaslAuthenticate, 1),
];

/// What the broker does instead of handling a request.
#[derive(Clone, Copy)]
pub(crate) enum Injected {
    Error(ResponseError),
    Throttle,
    Disconnect,
    Garbage,
}

#[derive(Default)]
#[expect(clippy::struct_excessive_bools, reason = "independent quirks")]
pub(crate) struct State {
    /// A file `moved-TOPIC` here has one byte per leader change. A file `compact-TOPIC` turns the cleaner on.
    pub(crate) directory: PathBuf,
    pub(crate) always_compacts: bool,
    /// It refuses a topic with a setting whose name contains this.
    pub(crate) unknown_setting: Option<&'static str>,
    /// The settings `message.timestamp.*` of each created topic, without that prefix.
    pub(crate) timestamp_settings: std::collections::BTreeSet<String>,
    /// Changes each record before it is stored.
    pub(crate) alters: Option<fn(&mut Record)>,
    pub(crate) loses_committed_epochs: bool,
    /// The cleaner removes a tombstone at once, instead of never.
    pub(crate) drops_tombstones: bool,
    /// It checks no request's leader epoch, and responds with its own instead of the one that ends.
    pub(crate) ignores_epochs: bool,
    /// It accepts `ConsumerGroupHeartbeat`, but describes every group as empty.
    pub(crate) forgets_members: bool,
    /// A commit beyond the log end is always rejected. This accepts all others.
    pub(crate) never_fences: bool,
    pub(crate) groups: BTreeMap<String, Group>,
    /// The number of records in each topic.
    pub(crate) records: BTreeMap<String, i64>,
    /// A fetch at this offset returns no records if it directly follows another fetch.
    pub(crate) stuck_at: Option<i64>,
    /// The port of a second broker, which follows every partition.
    pub(crate) follower: Option<i32>,
    /// The number of reads that the follower still serves as the leader of the previous epoch.
    pub(crate) follower_lag: usize,
    /// The API, its lowest affected version, the injected behaviour, and the number of requests that get it.
    pub(crate) injected: Option<(ApiKey, i16, Injected, usize)>,
    /// Each fetch response ends in the start of the next batch, as Kafka's does at its size limit.
    pub(crate) cuts_batches: bool,
    pub(crate) gateway: Option<Gateway>,
    /// The version of each `ApiVersions` request so far.
    pub(crate) greetings: Vec<i16>,
    /// The requests so far.
    pub(crate) requests: Vec<ApiKey>,
    /// The number of requests that arrived after their SASL session had ended.
    pub(crate) expired_requests: usize,
    /// The batches of each topic. Each has one record, and its index is its offset.
    pub(crate) topics: BTreeMap<String, Vec<Batch>>,
    pub(crate) committed: BTreeMap<String, (i64, i32)>,
}

/// A further address of the broker, which it does not advertise.
pub(crate) struct Gateway {
    port: u16,
    advertised_port: u16,
    /// After these, it closes every connection.
    pub(crate) requests_left: usize,
}

pub(crate) struct Batch {
    key: Option<Vec<u8>>,
    is_tombstone: bool,
    epoch: i32,
    bytes: Vec<u8>,
}

pub(crate) struct MockBroker {
    pub(crate) address: SocketAddr,
    state: Arc<Mutex<State>>,
}

impl MockBroker {
    pub(crate) fn start(state: State) -> Self {
        Self::listen(Arc::new(Mutex::new(state)))
    }

    pub(crate) fn add_follower(&self) {
        self.state().follower = Some(Self::listen(Arc::clone(&self.state)).address.port().into());
    }

    pub(crate) fn add_gateway(&self, requests_left: usize) -> SocketAddr {
        let address = Self::listen(Arc::clone(&self.state)).address;
        self.state().gateway =
            Some(Gateway { port: address.port(), advertised_port: self.address.port(), requests_left });
        address
    }

    fn listen(state: Arc<Mutex<State>>) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let broker = Self { address: listener.local_addr().unwrap(), state };
        let state = Arc::clone(&broker.state);
        thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let state = Arc::clone(&state);
                thread::spawn(move || serve(stream, &state));
            }
        });
        broker
    }

    pub(crate) fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap()
    }

    pub(crate) fn count(&self, api: ApiKey) -> usize {
        self.state().requests.iter().filter(|key| **key == api).count()
    }
}

fn serve(mut stream: TcpStream, state: &Mutex<State>) -> std::io::Result<()> {
    // A SASL session lasts for one request.
    let mut requests_in_session = None;
    loop {
        let mut size = [0; 4];
        stream.read_exact(&mut size)?;
        let mut frame = vec![0; u32::from_be_bytes(size) as usize];
        stream.read_exact(&mut frame)?;
        let (api, version) = (ApiKey::try_from(i16::from(frame[1])).unwrap(), i16::from(frame[3]));
        let mut body = Bytes::from(frame);
        let header = RequestHeader::decode(&mut body, api.request_header_version(version)).unwrap();
        let mut state = state.lock().unwrap();
        let mut port = stream.local_addr()?.port();
        if let Some(gateway) = state.gateway.as_mut().filter(|gateway| gateway.port == port) {
            let Some(left) = gateway.requests_left.checked_sub(1) else { return Ok(()) };
            gateway.requests_left = left;
            port = gateway.advertised_port;
        }
        state.requests.push(api);
        state.greetings.extend((api == ApiKey::ApiVersions).then_some(version));
        state.expired_requests += usize::from(requests_in_session > Some(0));
        requests_in_session =
            if api == ApiKey::SaslAuthenticate { Some(0) } else { requests_in_session.map(|n| n + 1) };
        let injected = match &mut state.injected {
            Some((key, oldest, injected, count @ 1..)) if *key == api && version >= *oldest => {
                *count -= 1;
                Some(*injected)
            }
            _ => None,
        };
        let mut response = Vec::new();
        ResponseHeader::default()
            .with_correlation_id(header.correlation_id)
            .encode(&mut response, api.response_header_version(version))
            .unwrap();
        let exchange = Exchange { body, version, port: port.into(), injected };
        match injected {
            Some(Injected::Disconnect) => return Ok(()),
            Some(Injected::Garbage) => response.push(0),
            _ => response.extend(state.respond(api, &exchange)),
        }
        stream.write_all(&[&u32::try_from(response.len()).unwrap().to_be_bytes()[..], &response].concat())?;
    }
}

struct Exchange {
    body: Bytes,
    version: i16,
    port: i32,
    injected: Option<Injected>,
}

impl Exchange {
    fn request<R: Decodable>(&self) -> R {
        R::decode(&mut self.body.clone(), self.version).unwrap()
    }

    fn respond(&self, response: &impl Encodable) -> Vec<u8> {
        let mut bytes = Vec::new();
        response.encode(&mut bytes, self.version).unwrap();
        bytes
    }

    fn error_code(&self) -> i16 {
        if let Some(Injected::Error(error)) = self.injected { error.code() } else { 0 }
    }
}

impl State {
    /// Like a Raft term, the leader epoch starts above 0 and can rise by more than 1.
    fn epoch(&self, topic: &str) -> i32 {
        let changes = std::fs::read(self.directory.join(format!("moved-{topic}"))).unwrap_or_default().len();
        4 + 3 * i32::try_from(changes).unwrap()
    }

    fn leader_error(&self, topic: &str, requested: i32) -> i16 {
        let is_checked = requested >= 0 && !self.ignores_epochs;
        match requested.cmp(&self.epoch(topic)) {
            Ordering::Less if is_checked => ResponseError::FencedLeaderEpoch.code(),
            Ordering::Greater if is_checked => ResponseError::UnknownLeaderEpoch.code(),
            _ => 0,
        }
    }

    /// The receiver's error for a read with this leader epoch.
    fn epoch_error(&mut self, exchange: &Exchange, topic: &str, requested: i32) -> i16 {
        if self.follower != Some(exchange.port) {
            return self.leader_error(topic, requested);
        }
        let lags = self.follower_lag > 0;
        self.follower_lag -= usize::from(lags);
        match requested.cmp(&(self.epoch(topic) - if lags { 3 } else { 0 })) {
            Ordering::Less => ResponseError::FencedLeaderEpoch.code(),
            Ordering::Greater => ResponseError::UnknownLeaderEpoch.code(),
            Ordering::Equal if lags => 0,
            Ordering::Equal => ResponseError::NotLeaderOrFollower.code(),
        }
    }

    fn group(&mut self, id: &str) -> &mut Group {
        self.groups.entry(id.to_owned()).or_default()
    }

    fn end(&self, topic: &str) -> i64 {
        self.topics[topic].len().try_into().unwrap()
    }

    fn respond(&mut self, api: ApiKey, exchange: &Exchange) -> Vec<u8> {
        match api {
            ApiKey::ApiVersions => api_versions(exchange.version, self.forgets_members),
            ApiKey::ConsumerGroupHeartbeat => exchange.respond(&m::ConsumerGroupHeartbeatResponse::default()),
            ApiKey::ConsumerGroupDescribe => {
                let group = m::consumer_group_describe_response::DescribedGroup::default();
                exchange.respond(&m::ConsumerGroupDescribeResponse::default().with_groups(vec![group]))
            }
            ApiKey::SaslHandshake => exchange.respond(&m::SaslHandshakeResponse::default()),
            ApiKey::SaslAuthenticate => {
                thread::sleep(std::time::Duration::from_millis(1));
                exchange.respond(&m::SaslAuthenticateResponse::default().with_session_lifetime_ms(1))
            }
            ApiKey::Metadata => exchange.respond(&self.metadata(exchange)),
            ApiKey::CreateTopics => {
                let topic = exchange.request::<m::CreateTopicsRequest>().topics.remove(0);
                // This broker has no default replication factor.
                let is_default = topic.replication_factor < 0 && topic.assignments.is_empty();
                let code =
                    if is_default { ResponseError::InvalidReplicationFactor.code() } else { exchange.error_code() };
                let is_unknown =
                    self.unknown_setting.is_some_and(|it| topic.configs.iter().any(|own| own.name.contains(it)));
                let (name, code) = (topic.name, if is_unknown { ResponseError::InvalidConfig.code() } else { code });
                if code == 0 {
                    let settings = topic.configs.iter().filter_map(|it| {
                        Some(format!("{}={}", it.name.strip_prefix("message.timestamp.")?, it.value.as_deref()?))
                    });
                    self.timestamp_settings.insert(settings.collect::<Vec<_>>().join(" "));
                    self.topics.entry(name.to_string()).or_default();
                }
                let result = m::create_topics_response::CreatableTopicResult::default()
                    .with_error_code(code)
                    .with_error_message(Some(format!("no room for {}", name.as_str()).into()));
                exchange.respond(&m::CreateTopicsResponse::default().with_topics(vec![result]))
            }
            ApiKey::DeleteTopics => {
                self.topics.remove(exchange.request::<m::DeleteTopicsRequest>().topic_names[0].as_str());
                let result = m::delete_topics_response::DeletableTopicResult::default();
                exchange.respond(&m::DeleteTopicsResponse::default().with_responses(vec![result]))
            }
            ApiKey::Produce => exchange.respond(&self.produce(exchange)),
            ApiKey::Fetch => exchange.respond(&self.fetch(exchange)),
            ApiKey::ListOffsets => {
                use m::list_offsets_response::{ListOffsetsPartitionResponse, ListOffsetsTopicResponse};
                let topic = exchange.request::<m::ListOffsetsRequest>().topics.remove(0);
                let error = self.epoch_error(exchange, &topic.name, topic.partitions[0].current_leader_epoch);
                let is_earliest = topic.partitions[0].timestamp == -2;
                let first = self.topics.get(topic.name.as_str()).and_then(|log| log.first()).filter(|_| is_earliest);
                let (offset, epoch) =
                    first.map_or((self.end(&topic.name), self.epoch(&topic.name)), |batch| (0, batch.epoch));
                let end = ListOffsetsPartitionResponse::default().with_offset(offset).with_leader_epoch(epoch);
                let partitions = vec![end.with_error_code(error)];
                let topic = ListOffsetsTopicResponse::default().with_partitions(partitions);
                exchange.respond(&m::ListOffsetsResponse::default().with_topics(vec![topic]))
            }
            ApiKey::OffsetForLeaderEpoch => exchange.respond(&self.epoch_end(exchange)),
            ApiKey::FindCoordinator => exchange
                .respond(&m::FindCoordinatorResponse::default().with_host("127.0.0.1".into()).with_port(exchange.port)),
            ApiKey::OffsetCommit => exchange.respond(&self.commit(exchange)),
            ApiKey::OffsetFetch => {
                use m::offset_fetch_response::{OffsetFetchResponsePartition, OffsetFetchResponseTopic};
                let m::OffsetFetchRequest { group_id: group, topics, .. } = exchange.request();
                let (offset, epoch) = self.committed.get(group.as_str()).copied().unwrap_or((-1, -1));
                let partition = OffsetFetchResponsePartition::default()
                    .with_committed_offset(offset)
                    .with_committed_leader_epoch(epoch);
                let topic = OffsetFetchResponseTopic::default().with_partitions(vec![partition]);
                let topic = topic.with_name(topics.unwrap().remove(0).name);
                exchange.respond(&m::OffsetFetchResponse::default().with_topics(vec![topic]))
            }
            ApiKey::JoinGroup => {
                let request: m::JoinGroupRequest = exchange.request();
                exchange.respond(&self.group(&request.group_id).join(&request))
            }
            ApiKey::SyncGroup => {
                let request: m::SyncGroupRequest = exchange.request();
                exchange.respond(&self.group(&request.group_id).sync(request))
            }
            ApiKey::Heartbeat => {
                let request: m::HeartbeatRequest = exchange.request();
                let code = self.group(&request.group_id).check(&request.member_id, request.generation_id);
                exchange.respond(&m::HeartbeatResponse::default().with_error_code(code))
            }
            ApiKey::LeaveGroup => {
                let request: m::LeaveGroupRequest = exchange.request();
                self.group(&request.group_id).leave(&request.member_id);
                exchange.respond(&m::LeaveGroupResponse::default())
            }
            other => panic!("{other:?} was not offered"),
        }
    }

    /// Every topic has two partitions, whatever its creator asked for.
    fn metadata(&mut self, exchange: &Exchange) -> m::MetadataResponse {
        use m::metadata_response::{MetadataResponseBroker, MetadataResponsePartition, MetadataResponseTopic};
        let request: m::MetadataRequest = exchange.request();
        let topics = request.topics.into_iter().flatten().filter_map(|topic| topic.name).map(|name| {
            if request.allow_auto_topic_creation {
                self.topics.entry(name.to_string()).or_default();
            }
            assert!(self.topics.contains_key(name.as_str()));
            let partition = MetadataResponsePartition::default()
                .with_leader_epoch(self.epoch(&name))
                .with_replica_nodes((0..=i32::from(self.follower.is_some())).map(Into::into).collect());
            MetadataResponseTopic::default().with_partitions(vec![partition.clone().with_partition_index(1), partition])
        });
        let topics = topics.collect();
        let brokers = (0..).zip([exchange.port].into_iter().chain(self.follower)).map(|(id, port)| {
            MetadataResponseBroker::default().with_node_id(id.into()).with_host("127.0.0.1".into()).with_port(port)
        });
        m::MetadataResponse::default().with_brokers(brokers.collect()).with_topics(topics)
    }

    fn produce(&mut self, exchange: &Exchange) -> m::ProduceResponse {
        use m::produce_response::{PartitionProduceResponse, TopicProduceResponse};
        let mut topic = exchange.request::<m::ProduceRequest>().topic_data.remove(0);
        let (offset, epoch) = (self.end(&topic.name), self.epoch(&topic.name));
        let mut bytes = topic.partition_data.remove(0).records.unwrap().to_vec();
        bytes[..8].copy_from_slice(&offset.to_be_bytes());
        let Some(Ok(LogBatch::V2(batch))) = BatchReader::new(&bytes).next() else { panic!("an invalid batch") };
        let mut records = batch.records().unwrap();
        *self.records.entry(topic.name.to_string()).or_default() += i64::try_from(records.len()).unwrap();
        if let Some(alter) = self.alters {
            records.iter_mut().for_each(alter);
        }
        let batches = records.into_iter().map(|record| {
            let mut bytes =
                BatchBuilder::new(BatchHeader::plain(record.offset)).records([record.clone()]).build().unwrap();
            bytes[12..16].copy_from_slice(&epoch.to_be_bytes());
            Batch { key: record.key, is_tombstone: record.value.is_none(), epoch, bytes }
        });
        let mut result = PartitionProduceResponse::default().with_error_code(exchange.error_code());
        if result.error_code == 0 {
            result.base_offset = offset;
            self.topics.get_mut(topic.name.as_str()).unwrap().extend(batches);
        } else {
            result.error_message = Some("the disk is full".into());
        }
        let topic = TopicProduceResponse::default().with_partition_responses(vec![result]);
        m::ProduceResponse::default().with_responses(vec![topic])
    }

    /// Returns one batch at a time, and nothing unless the client is prepared to wait.
    fn fetch(&self, exchange: &Exchange) -> m::FetchResponse {
        use m::fetch_response::{FetchableTopicResponse, PartitionData};
        let request: m::FetchRequest = exchange.request();
        if matches!(exchange.injected, Some(Injected::Throttle)) {
            return m::FetchResponse::default().with_throttle_time_ms(1);
        } else if request.max_wait_ms == 0 || request.min_bytes == 0 {
            return m::FetchResponse::default();
        }
        let (name, wanted) = (request.topics[0].topic.as_str(), &request.topics[0].partitions[0]);
        let compacts = self.always_compacts || self.directory.join(format!("compact-{name}")).exists();
        let log = &self.topics[name];
        let is_kept = |index: &usize| {
            let is_latest = log[index + 1..].iter().all(|later| later.key != log[*index].key);
            !compacts
                || log[*index].key.is_none()
                || (is_latest && !(self.drops_tombstones && log[*index].is_tombstone))
        };
        let mut data =
            PartitionData::default().with_high_watermark(self.end(name)).with_last_stable_offset(self.end(name));
        if exchange.error_code() != 0 {
            data.error_code = exchange.error_code();
        } else if let code @ 1.. = self.leader_error(name, wanted.current_leader_epoch) {
            data.error_code = code;
        } else if self.stuck_at != Some(wanted.fetch_offset) || !self.requests.ends_with(&[ApiKey::Fetch; 2]) {
            let next = (usize::try_from(wanted.fetch_offset).unwrap()..log.len()).find(is_kept);
            data.records = next.map(|index| {
                let following = log.get(index + 1).filter(|_| self.cuts_batches);
                let part = following.map_or(&[][..], |batch| &batch.bytes[..batch.bytes.len() / 2]);
                [&log[index].bytes, part].concat().into()
            });
        }
        m::FetchResponse::default().with_responses(vec![FetchableTopicResponse::default().with_partitions(vec![data])])
    }

    fn epoch_end(&mut self, exchange: &Exchange) -> m::OffsetForLeaderEpochResponse {
        use m::offset_for_leader_epoch_response::{EpochEndOffset, OffsetForLeaderTopicResult};
        let topic = exchange.request::<m::OffsetForLeaderEpochRequest>().topics.remove(0);
        let (wanted, mut end) = (topic.partitions[0].leader_epoch, EpochEndOffset::default());
        end.error_code = self.epoch_error(exchange, &topic.topic, topic.partitions[0].current_leader_epoch);
        if wanted <= self.epoch(&topic.topic) {
            let batches = self.topics[topic.topic.as_str()].iter().take_while(|batch| batch.epoch <= wanted);
            end.leader_epoch = batches.clone().last().map_or(wanted, |batch| batch.epoch);
            if self.ignores_epochs {
                end.leader_epoch = self.epoch(&topic.topic);
            }
            end.end_offset = batches.count().try_into().unwrap();
        }
        let topic = OffsetForLeaderTopicResult::default().with_partitions(vec![end]);
        m::OffsetForLeaderEpochResponse::default().with_topics(vec![topic])
    }

    fn commit(&mut self, exchange: &Exchange) -> m::OffsetCommitResponse {
        use m::offset_commit_response::{OffsetCommitResponsePartition, OffsetCommitResponseTopic};
        let request: m::OffsetCommitRequest = exchange.request();
        let offset = &request.topics[0].partitions[0];
        let epoch = if self.loses_committed_epochs { -1 } else { offset.committed_leader_epoch };
        let name = request.topics[0].name.clone();
        let is_beyond = offset.committed_offset > self.records.get(name.as_str()).copied().unwrap_or(0);
        let code = match exchange.error_code() {
            0 if is_beyond => ResponseError::OffsetOutOfRange.code(),
            0 if !self.never_fences => {
                self.group(&request.group_id).check(&request.member_id, request.generation_id_or_member_epoch)
            }
            code => code,
        };
        if code == 0 {
            self.committed.insert(request.group_id.to_string(), (offset.committed_offset, epoch));
        }
        let result = OffsetCommitResponsePartition::default().with_error_code(code);
        m::OffsetCommitResponse::default()
            .with_topics(vec![OffsetCommitResponseTopic::default().with_name(name).with_partitions(vec![result])])
    }
}

/// Like Kafka, rejects a newer version in the layout of version 0.
fn api_versions(version: i16, has_consumer_groups: bool) -> Vec<u8> {
    let api = |(key, max): (ApiKey, i16)| {
        m::api_versions_response::ApiVersion::default().with_api_key(key as i16).with_max_version(max)
    };
    let error_code = if version > 0 { ResponseError::UnsupportedVersion.code() } else { 0 };
    let newer = [(ApiKey::ConsumerGroupHeartbeat, 1), (ApiKey::ConsumerGroupDescribe, 0)];
    let apis = APIS.into_iter().chain(newer.into_iter().filter(|_| has_consumer_groups));
    let mut bytes = Vec::new();
    let response = m::ApiVersionsResponse::default().with_error_code(error_code).with_api_keys(apis.map(api).collect());
    response.encode(&mut bytes, 0).unwrap();
    bytes
}
