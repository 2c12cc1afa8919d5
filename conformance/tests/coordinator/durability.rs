//! Tests of durability (docs/protocols/fencing.md 3.8, 4.2 and 4.3): responses that wait for the high watermark,
//! failover, upgrade and rollback, and loading compacted logs.

use crate::group::{Group, T, U, at, g, named};
use fencepost_reference::coordinator::log::{Entry, Log};
use fencepost_reference::coordinator::reconciliation::MemberState;
use fencepost_reference::coordinator::records::{
    ConsumerGroupCurrentMemberAssignmentValue, ConsumerGroupMemberMetadataValue, ConsumerGroupMetadataValue,
    CurrentTopicPartitions, MemberKey, OffsetCommitKey, OffsetCommitValue, Record,
};
use fencepost_reference::coordinator::request::{
    CommitPartition, HeartbeatRequest, OffsetCommitRequest, OffsetFetchRequest, TxnOutcome,
};
use fencepost_reference::coordinator::{
    Activity, Answer, Config, Coordinator, Epoch, ErrorCode, LoadError, Replication, Reply, Request, Rules, Survives,
    Ticket,
};

fn held() -> Coordinator {
    let config = Config { replication: Replication::Held, ..Config::default() };
    let mut coordinator = Coordinator::new(Rules::kafka_4_4(), config);
    coordinator.create_topic("t", T, 4);
    coordinator
}

fn waits(coordinator: &mut Coordinator, request: &Request) -> Ticket {
    match coordinator.handle(request).reply {
        Reply::Waits(ticket) => ticket,
        Reply::Answered(answer) => panic!("answered at once: {answer:?}"),
    }
}

fn answered(coordinator: &mut Coordinator, request: &Request) -> Answer {
    match coordinator.handle(request).reply {
        Reply::Answered(answer) => answer,
        Reply::Waits(_) => panic!("it waits"),
    }
}

fn join(member: &str) -> Request {
    Request::Heartbeat(HeartbeatRequest::join("g", member, &["t"]))
}

fn beat(member: &str, epoch: i32) -> Request {
    Request::Heartbeat(HeartbeatRequest::new("g", member, epoch))
}

fn commit(member: &str, epoch: i32, offset: i64) -> Request {
    let partitions = vec![CommitPartition::new("t", 0, offset)];
    Request::OffsetCommit(OffsetCommitRequest::new("g", member, epoch, partitions))
}

#[test]
fn writes_are_acknowledged_in_order_when_the_high_watermark_passes_them() {
    let mut coordinator = held();
    let joined = waits(&mut coordinator, &join("a"));
    let committed = waits(&mut coordinator, &commit("a", 2, 5));
    assert_eq!(coordinator.log().high_watermark(), 0);
    let released = coordinator.replicate(Some(joined));
    assert_eq!(released.iter().map(|(ticket, answer)| (*ticket, answer.is_ok())).collect::<Vec<_>>(), [(joined, true)]);
    assert_eq!(coordinator.replicate(Some(joined)), [], "it does not wait any more");
    assert_eq!(coordinator.replicate(None).first().map(|(ticket, _)| *ticket), Some(committed));
    assert_eq!(coordinator.log().high_watermark(), coordinator.log().end_offset());
}

#[test]
fn a_request_without_records_waits_only_for_earlier_writes() {
    let mut coordinator = held();
    waits(&mut coordinator, &join("a"));
    let heartbeat = waits(&mut coordinator, &beat("a", 2));
    let fetch = OffsetFetchRequest::new("g", "a", 2, vec![named("t-0")]);
    let fetched = waits(&mut coordinator, &Request::OffsetFetch(fetch.clone()));
    let released: Vec<Ticket> = coordinator.replicate(None).into_iter().map(|(ticket, _)| ticket).collect();
    assert_eq!(released[1..], [heartbeat, fetched]);
    assert!(answered(&mut coordinator, &beat("a", 2)).is_ok());
    assert!(answered(&mut coordinator, &Request::OffsetFetch(fetch)).is_ok());
}

#[test]
fn an_error_is_immediate_and_can_reflect_state_that_a_failover_loses() {
    let mut coordinator = held();
    let script = std::collections::BTreeMap::from([("a".into(), vec![("t".into(), 0)])]);
    coordinator.set_target(&g(), fencepost_reference::coordinator::ScriptedTarget::Assign(script));
    waits(&mut coordinator, &join("a"));
    coordinator.replicate(None);
    waits(&mut coordinator, &join("b"));
    waits(&mut coordinator, &beat("a", 2));
    // Member a is now at epoch 3, but that write is not replicated and its response is still waiting.
    let fetch = Request::OffsetFetch(OffsetFetchRequest::new("g", "a", 2, vec![named("t-0")]));
    assert_eq!(answered(&mut coordinator, &fetch), Err(ErrorCode::StaleMemberEpoch));
    coordinator.fail_over(Rules::kafka_4_4(), Survives::HighWatermark).expect("the log loads");
    assert!(answered(&mut coordinator, &fetch).is_ok());
}

#[test]
fn a_failover_can_lose_only_records_above_the_high_watermark() {
    for (survives, expected) in [(Survives::HighWatermark, 5), (Survives::All, 6)] {
        let mut coordinator = held();
        waits(&mut coordinator, &join("a"));
        waits(&mut coordinator, &commit("a", 2, 5));
        coordinator.replicate(None);
        let ticket = waits(&mut coordinator, &commit("a", 2, 6));
        let failed = coordinator.fail_over(Rules::kafka_4_4(), survives).expect("the log loads");
        assert_eq!(failed, [(ticket, Err(ErrorCode::NotCoordinator))]);
        let description = coordinator.describe(&g()).expect("the group is there");
        assert_eq!(description.offsets[&named("t-0")].offset, expected);
        assert_eq!(description.members["a"].member_epoch, Epoch(2));
    }
}

#[test]
fn a_request_that_timed_out_may_have_been_written() {
    let mut coordinator = held();
    let ticket = waits(&mut coordinator, &commit("", -1, 5));
    assert_eq!(coordinator.time_out(ticket), Some(Err(ErrorCode::CoordinatorNotAvailable)));
    assert_eq!(coordinator.replicate(None), []);
    assert_eq!(coordinator.describe(&g()).expect("a simple group").offsets[&named("t-0")].offset, 5);
}

#[test]
fn each_inactive_state_has_its_own_error() {
    let mut coordinator = held();
    for (activity, error) in [
        (Activity::Loading, ErrorCode::CoordinatorLoadInProgress),
        (Activity::Inactive, ErrorCode::CoordinatorNotAvailable),
        (Activity::Resigned, ErrorCode::NotCoordinator),
    ] {
        coordinator.set_activity(activity);
        assert_eq!(answered(&mut coordinator, &join("a")), Err(error));
    }
}

#[test]
fn an_epoch_bump_lost_in_a_failover_is_repeated() {
    let mut coordinator = held();
    waits(&mut coordinator, &join("a"));
    coordinator.replicate(None);
    let script = std::collections::BTreeMap::from([("a".into(), vec![("t".into(), 0)])]);
    coordinator.set_target(&g(), fencepost_reference::coordinator::ScriptedTarget::Assign(script));
    waits(&mut coordinator, &beat("a", 2));
    coordinator.fail_over(Rules::kafka_4_4(), Survives::HighWatermark).expect("the log loads");
    assert_eq!(coordinator.describe(&g()).expect("the group is there").group_epoch, Epoch(2));
    waits(&mut coordinator, &beat("a", 2));
    let description = coordinator.describe(&g()).expect("the group is there");
    assert_eq!((description.group_epoch, description.assignment_epoch), (Epoch(3), Epoch(3)));
}

#[test]
fn a_failover_restarts_the_timers() {
    let mut group = Group::two(Rules::kafka_4_4());
    group.coordinator.advance(40_000);
    group.fail_over();
    assert_eq!(group.coordinator.advance(60_000), []);
    assert_eq!(group.coordinator.advance(85_000).len(), 2);
}

#[test]
fn pending_transactional_offsets_survive_a_failover() {
    let mut group = Group::two(Rules::kafka_4_4());
    group.txn_commit(9, "a", 2, &[("t-0", 10)]).expect("the offset is staged");
    group.fail_over();
    assert_eq!(group.fetch("a", 2, "t-0"), Err(ErrorCode::UnstableOffsetCommit));
    group.end_txn(9, TxnOutcome::Commit).expect("the marker is written");
    group.fail_over();
    assert_eq!(group.fetch("a", 2, "t-0"), Ok(10));
}

#[test]
fn an_older_coordinator_ignores_assignment_epochs_and_drops_only_those_that_it_rewrites() {
    let older = || Rules { first_group_epoch: Epoch(1), ..Rules::kafka_4_2() };
    let mut group = Group::two(Rules::kafka_4_4());
    group.target(&[("a", &["t-0", "t-1"])]);
    group.beat("a", 2).expect("a moves to 3");
    group.fail_over_to(older());
    assert_eq!(group.member("a").assigned.values().flatten().count(), 0, "it does not know them");
    assert_eq!(group.commit("a", 2, &[("t-0", 5)]), Err(ErrorCode::StaleMemberEpoch), "it is strict");
    group.fail_over_to(Rules::kafka_4_4());
    assert_eq!(group.assigned("a"), at(&[("t-0", 2), ("t-1", 2)]), "nothing was rewritten");
    assert_eq!(group.commit("a", 2, &[("t-0", 5)]), Ok(()));

    group.fail_over_to(older());
    group.target(&[("a", &["t-0", "t-1"])]);
    group.beat("a", 3).expect("a moves to 4");
    group.fail_over_to(Rules::kafka_4_4());
    assert_eq!(group.assigned("a"), at(&[("t-0", 4), ("t-1", 4)]), "the member epoch stands for what was lost");
    assert_eq!(group.commit("a", 3, &[("t-0", 6)]), Err(ErrorCode::StaleMemberEpoch));
    group.target(&[("a", &["t-0", "t-1"])]);
    group.beat("a", 4).expect("a moves to 5");
    assert_eq!(group.commit("a", 4, &[("t-0", 6)]), Ok(()), "the gain is back with the next bump");
}

fn key(member: &str) -> MemberKey {
    MemberKey { group_id: "g".to_owned(), member_id: member.to_owned() }
}

fn has(member: &str, epoch: i32, partitions: &[i32]) -> Record {
    let entry = CurrentTopicPartitions { topic_id: T, partitions: partitions.to_vec(), ..Default::default() };
    Record::ConsumerGroupCurrentMemberAssignment {
        key: key(member),
        value: Some(ConsumerGroupCurrentMemberAssignmentValue {
            member_epoch: epoch,
            previous_member_epoch: epoch - 1,
            assigned_partitions: if partitions.is_empty() { Vec::new() } else { vec![entry] },
            ..Default::default()
        }),
    }
}

fn load(rules: Rules, records: Vec<Record>) -> Result<Group, LoadError> {
    let entries = records.into_iter().map(|record| Entry::Record { record, producer: None });
    Coordinator::load(rules, Config::default(), &Log::from_entries((0..).zip(entries)))
        .map(|coordinator| Group { coordinator })
}

#[test]
fn only_the_fixed_variant_loads_an_absent_static_member_over_a_compacted_release() {
    // Member b released t-0, a received it, and then a left temporarily. Compaction removed the records in between.
    let log = || vec![has("b", 4, &[0]), has("a", -2, &[0]), has("b", 5, &[])];
    assert!(matches!(load(Rules::kafka_4_4(), log()), Err(LoadError::Replay { offset: 1, .. })));
    let group = load(Rules::assignment_epoch_owned(), log()).expect("the later record wins");
    assert_eq!(group.member("a").assigned.len(), 1);
    assert!(group.member("b").assigned.is_empty());
}

/// The second case in KAFKA-17306.
#[test]
fn kafka_17306_any_record_of_a_group_creates_it() {
    let metadata =
        Record::ConsumerGroupMemberMetadata { key: key("a"), value: Some(ConsumerGroupMemberMetadataValue::default()) };
    let epoch = Record::ConsumerGroupMetadata {
        group_id: "g".to_owned(),
        value: Some(ConsumerGroupMetadataValue { epoch: 7, metadata_hash: 0 }),
    };
    for log in [vec![epoch.clone(), has("a", 7, &[0]), metadata.clone()], vec![has("a", 7, &[0]), metadata, epoch]] {
        let description = load(Rules::kafka_4_4(), log).expect("the log loads").describe().expect("the group is there");
        assert_eq!((description.group_epoch, description.members.len()), (Epoch(7), 1));
    }
}

/// The third case in KAFKA-17306.
#[test]
fn kafka_17306_a_simple_group_becomes_a_consumer_group_and_keeps_its_offsets() {
    let offset = Record::OffsetCommit {
        key: OffsetCommitKey { group_id: "g".to_owned(), topic: "t".to_owned(), partition: 0, legacy: false },
        value: Some(OffsetCommitValue { offset: 5, ..Default::default() }),
    };
    let group = load(Rules::kafka_4_4(), vec![offset, has("a", 7, &[0])]).expect("the log loads");
    assert_eq!((group.stored("t-0"), group.has_member("a")), (5, true));
}

/// Redpanda lost the leader epoch of a committed offset (Redpanda issue 17260).
#[test]
fn a_committed_leader_epoch_survives_a_failover_and_defaults_to_minus_one() {
    let mut group = Group::two(Rules::kafka_4_4());
    let partitions =
        vec![CommitPartition { leader_epoch: 7, ..CommitPartition::new("t", 0, 5) }, CommitPartition::new("t", 1, 6)];
    group.commit_request(OffsetCommitRequest::new("g", "a", 2, partitions)).expect("a commits");
    group.fail_over();
    let fetch = OffsetFetchRequest::new("g", "a", 2, vec![named("t-0"), named("t-1"), named("t-2")]);
    let fetched = group.fetch_request(fetch).expect("a fetches");
    let pairs: Vec<(i64, i32)> = fetched.iter().map(|fetched| (fetched.offset, fetched.leader_epoch)).collect();
    assert_eq!(pairs, [(5, 7), (6, -1), (-1, -1)]);
}

#[test]
fn a_recreated_topic_inherits_neither_offsets_nor_ownership() {
    let mut group = Group::two(Rules::kafka_4_4());
    group.commit("a", 2, &[("t-0", 5)]).expect("a commits");
    group.coordinator.delete_topic("t").expect("there is a topic t");
    assert_eq!(group.stored("t-0"), -1);
    group.coordinator.create_topic("t", U, 4);
    group.target(&[("a", &[])]);
    group.beat("a", 2).expect("a is asked for the partitions of the old topic");
    assert_eq!(group.state("a"), MemberState::Unrevoked);
    assert_eq!(group.owning("a", 2, &[]).map(|(epoch, _)| epoch), Ok(3));
    // The commit check compares topic ids, so owning the old topic's partition does not count.
    assert_eq!(group.commit("a", 2, &[("t-0", 6)]), Err(ErrorCode::StaleMemberEpoch));
}
