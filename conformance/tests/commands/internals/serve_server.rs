//! Sends damaged frames to a server.

use std::io::{Read as _, Write as _};
use std::net::TcpStream;
use std::time::Duration;

use bytes::Bytes;
use fencepost_conformance::testing::codec::{CodecError, encode_request, read_frame};
use fencepost_conformance::testing::scenarios::Partition;
use fencepost_conformance::testing::serve::{
    APIS, Backend, Call, Cluster, FRAME_LIMIT, GROUP, Leader, Node, Reply, Response, Scripted, Server, TOPIC, TOPIC_ID,
    fetch, respond,
};
use fencepost_reference::client::message::{Answer, Question};
use fencepost_reference::client::names::Offset;
use kafka_protocol::messages::fetch_request::{FetchPartition, FetchTopic};
use kafka_protocol::messages::join_group_request::JoinGroupRequestProtocol;
use kafka_protocol::messages::list_offsets_request::{ListOffsetsPartition, ListOffsetsTopic};
use kafka_protocol::messages::offset_commit_request::{OffsetCommitRequestPartition, OffsetCommitRequestTopic};
use kafka_protocol::messages::offset_for_leader_epoch_request::{OffsetForLeaderPartition, OffsetForLeaderTopic};
use kafka_protocol::messages::*;
use kafka_protocol::protocol::{Decodable as _, Request};
use proptest::prelude::*;
use proptest::sample::{Index, select};
use proptest::test_runner::{Config, RngAlgorithm, TestRng, TestRunner, contextualize_config};

fn server() -> Server {
    let script = super::serve::script("s20/truncation-is-seen").unwrap();
    Server::start(Scripted::new(Cluster::new(&script)), 0).unwrap()
}

fn in_every_version<R: Request>(request: &R) -> Vec<Bytes> {
    let (_, versions) = APIS.into_iter().find(|(key, _)| *key as i16 == R::KEY).unwrap();
    versions.map(|version| encode_request(request, version, 1).unwrap()).collect()
}

fn valid_frames() -> Vec<Bytes> {
    let topic = || TopicName(TOPIC.into());
    let fetch = FetchTopic::default().with_topic(topic()).with_partitions(vec![FetchPartition::default()]);
    let list = ListOffsetsTopic::default().with_name(topic()).with_partitions(vec![ListOffsetsPartition::default()]);
    let epoch = OffsetForLeaderTopic::default().with_partitions(vec![OffsetForLeaderPartition::default()]);
    let commit = OffsetCommitRequestTopic::default().with_partitions(vec![OffsetCommitRequestPartition::default()]);
    let resource = describe_configs_request::DescribeConfigsResource::default()
        .with_resource_type(2)
        .with_resource_name(TOPIC.into());
    let consumer_join = ConsumerGroupHeartbeatRequest::default()
        .with_member_id("a".into())
        .with_rebalance_timeout_ms(1)
        .with_subscribed_topic_names(Some(vec![topic()]))
        .with_topic_partitions(Some(Vec::new()));
    [
        in_every_version(&ApiVersionsRequest::default()),
        in_every_version(&MetadataRequest::default().with_topics(None)),
        in_every_version(&FetchRequest::default().with_topics(vec![fetch])),
        in_every_version(&ListOffsetsRequest::default().with_topics(vec![list])),
        in_every_version(&OffsetForLeaderEpochRequest::default().with_topics(vec![epoch.with_topic(topic())])),
        in_every_version(&OffsetCommitRequest::default().with_topics(vec![commit.with_name(topic())])),
        in_every_version(&OffsetFetchRequest::default()),
        in_every_version(&FindCoordinatorRequest::default()),
        in_every_version(&JoinGroupRequest::default().with_protocols(vec![JoinGroupRequestProtocol::default()])),
        in_every_version(&SyncGroupRequest::default()),
        in_every_version(&HeartbeatRequest::default()),
        in_every_version(&LeaveGroupRequest::default()),
        in_every_version(&consumer_join),
        in_every_version(&InitProducerIdRequest::default().with_transactional_id(None)),
        in_every_version(&DescribeConfigsRequest::default().with_resources(vec![resource])),
    ]
    .concat()
}

#[test]
fn a_bad_frame_closes_only_its_own_connection() {
    let server = server();
    let mut healthy = TcpStream::connect(server.bootstrap()).unwrap();
    let huge_array = b"\0\0\0\x0e\0\x03\0\x01\0\0\0\0\0\0\x7f\xff\xff\xff";
    for frame in [&b"GET "[..], b"\xff\xff\xff\xff", b"\0\0\0\0", b"\0\0\0\x04\x7f\0\0\0", huge_array] {
        let mut stream = TcpStream::connect(server.bootstrap()).unwrap();
        stream.write_all(frame).unwrap();
        assert_eq!(stream.read(&mut [0]).unwrap(), 0, "{frame:?}");
        assert!(server.traffic().rejected.take().is_some());
    }
    for frame in valid_frames() {
        healthy.write_all(&frame).unwrap();
        assert!(read_frame(&mut healthy, FRAME_LIMIT).is_ok(), "{:?}", server.traffic());
    }
}

/// One broker that panics in every request.
struct Fragile;

impl Backend for Fragile {
    fn brokers(&self) -> usize {
        1
    }
    fn partitions(&self) -> i32 {
        panic!("planted")
    }
    fn max_wait(&self) -> Duration {
        panic!("planted")
    }
    fn deliver_metadata(&self) -> Leader {
        panic!("planted")
    }
    fn peek(&self, _: usize, _: Partition, _: &Question) -> Answer {
        panic!("planted")
    }
    fn respond(&self, _: usize, _: Partition, _: &Question) -> Response {
        panic!("planted")
    }
    fn high_watermark(&self, _: usize, _: Partition) -> Offset {
        panic!("planted")
    }
    fn call(&self, _: usize, _: &Call) -> Option<Reply> {
        panic!("planted")
    }
}

#[test]
fn a_panic_in_a_request_closes_its_connection_and_fails_the_play() {
    let server = Server::start(Fragile, 0).unwrap();
    let played = server.guard(|| {
        let mut stream = TcpStream::connect(server.bootstrap()).unwrap();
        stream.write_all(&encode_request(&MetadataRequest::default().with_topics(None), 9, 1).unwrap()).unwrap();
        stream.read(&mut [0]).unwrap()
    });
    assert_eq!(played.unwrap_err().message, "fencepost's reference panicked: planted");
}

#[test]
fn a_fuzzed_frame_is_rejected_or_gets_a_response_with_its_correlation_id() {
    let server = server();
    let byte = prop_oneof![any::<u8>(), select(vec![0, 1, 0x7f, 0x80, 0xff])];
    let edits = prop::collection::vec((any::<Index>(), byte, 1..6_usize), 1..4);
    let config = contextualize_config(Config { cases: 4000, failure_persistence: None, ..Config::default() });
    let mut runner = TestRunner::new_with_rng(config, TestRng::deterministic_rng(RngAlgorithm::XorShift));
    let result = runner.run(&(select(valid_frames()), edits), |(frame, edits)| {
        let mut bytes = frame.to_vec();
        for (index, byte, count) in edits {
            bytes.iter_mut().skip(index.index(frame.len())).take(count).for_each(|old| *old = byte);
        }
        match read_frame(&mut &bytes[..], FRAME_LIMIT).and_then(|frame| respond(&server.shared, 0, frame)) {
            Ok(response) => prop_assert_eq!(&response[4..8], &bytes[8..12]),
            Err(error) => prop_assert!(!matches!(error, CodecError::Unencodable(_)), "{error}"),
        }
        Ok(())
    });
    result.unwrap();
}

#[test]
fn a_fetch_with_a_diverging_epoch_gets_the_end_of_that_epoch() {
    let server = server();
    let script = super::serve::script("s20/truncation-is-seen").unwrap();
    server.cluster().lock().unwrap().enter(script.phases.last().unwrap());
    let leader = server.cluster().lock().unwrap().deliver_metadata().broker;
    for (offset, diverges_at) in [(3, -1), (4, 3), (99, 3)] {
        let partition = FetchPartition::default().with_fetch_offset(offset).with_last_fetched_epoch(1);
        let topic = FetchTopic::default().with_topic(TopicName(TOPIC.into())).with_partitions(vec![partition]);
        let node = Node { shared: &server.shared, broker: leader, version: 12 };
        let response = node.fetch(&FetchRequest::default().with_topics(vec![topic]));
        assert_eq!(response.responses[0].partitions[0].diverging_epoch.end_offset, diverges_at);
        assert_eq!(response.responses[0].partitions[0].high_watermark, 7);
    }
}

#[test]
fn a_fetch_session_leaves_out_a_partition_without_news() {
    let server = server();
    let broker = server.cluster().lock().unwrap().deliver_metadata().broker;
    let node = Node { shared: &server.shared, broker, version: 12 };
    let partition = FetchPartition::default().with_fetch_offset(5);
    let topic = FetchTopic::default().with_topic(TopicName(TOPIC.into())).with_partitions(vec![partition]);
    let full = fetch(&node, &FetchRequest::default().with_session_epoch(0).with_topics(vec![topic]));
    let next = FetchRequest::default().with_session_id(full.session_id).with_session_epoch(1);
    let incremental = fetch(&node, &next);
    assert_eq!((full.responses.len(), incremental.responses.len(), incremental.error_code), (1, 0, 0));
    assert_eq!(fetch(&node, &next).error_code, kafka_protocol::ResponseError::InvalidFetchSessionEpoch.code());
}

/// Kafka 4.4's consumer prefers version 10 of both requests, in which a topic has only its id.
#[test]
fn an_offset_is_committed_and_fetched_by_its_topics_id() {
    use kafka_protocol::messages::offset_fetch_request::{OffsetFetchRequestGroup, OffsetFetchRequestTopics};

    fn exchange<R: Request>(server: &Server, request: &R) -> R::Response {
        let sent = encode_request(request, 10, 1).unwrap();
        let response = respond(&server.shared, 0, sent.slice(4..)).unwrap();
        let mut body = Bytes::copy_from_slice(&response[4..]);
        ResponseHeader::decode(&mut body, 1).unwrap();
        R::Response::decode(&mut body, 10).unwrap()
    }

    let server = server();
    let id = uuid::Uuid::from_bytes(TOPIC_ID.0);
    let partition = OffsetCommitRequestPartition::default().with_committed_offset(2);
    let topic = OffsetCommitRequestTopic::default().with_topic_id(id).with_partitions(vec![partition]);
    let commit = OffsetCommitRequest::default().with_group_id(GroupId(GROUP.into())).with_topics(vec![topic]);
    let committed = exchange(&server, &commit).topics.remove(0);
    assert_eq!((committed.topic_id, committed.partitions[0].error_code), (id, 0));

    let topic = OffsetFetchRequestTopics::default().with_topic_id(id).with_partition_indexes(vec![0]);
    let group = OffsetFetchRequestGroup::default().with_group_id(GroupId(GROUP.into())).with_topics(Some(vec![topic]));
    let fetched =
        exchange(&server, &OffsetFetchRequest::default().with_groups(vec![group])).groups.remove(0).topics.remove(0);
    assert_eq!((fetched.topic_id, fetched.partitions[0].committed_offset), (id, 2));
}
