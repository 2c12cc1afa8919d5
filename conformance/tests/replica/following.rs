//! Tests how a follower handles responses (docs/protocols/replication.md 2.5 to 2.8 and 3.6). The functions that return
//! `bool` are claims, which `mutants.rs` runs with and without a mutant.

use fencepost_reference::replica::effects::Input;
use fencepost_reference::replica::epoch_cache::{EpochCache, EpochEnd, EpochEntry};
use fencepost_reference::replica::error::ErrorCode;
use fencepost_reference::replica::message::{Content, FetchReply, Fetched};
use fencepost_reference::replica::names::Node;
use fencepost_reference::replica::produce::Acks;
use fencepost_reference::replica::records::{LogRecord, encode};
use fencepost_reference::replica::rules::{ReplicationRules, Rules};
use fencepost_reference::replica::truncation::{OwnLog, truncation_target};

use crate::cluster::{A, B, C, Cluster, epoch, offset, record};
use crate::truncating::reconnect;

/// Returns the truncation offset for a log with ten records, a high watermark of 3 and the given epoch cache.
fn cut_by(rules: Rules, entries: &[(i32, i64)], answer: (i32, i64)) -> i64 {
    let entry = |(of, at): &(i32, i64)| EpochEntry { epoch: epoch(*of), start_offset: offset(*at) };
    let epochs = EpochCache::from_entries(entries.iter().map(entry)).expect("entries");
    let own = OwnLog { epochs: &epochs, log_end: offset(10), entry_offset: offset(3) };
    let answer = EpochEnd { epoch: epoch(answer.0), end_offset: offset(answer.1) };
    truncation_target(own, answer, rules.truncation, rules.epoch_mark, rules.bugs).offset.0
}

/// Kafka PR 4882: a follower with an empty cache truncates to the leader's offset, not to its high watermark.
pub(crate) fn a_follower_without_epochs_uses_the_leaders_offset(rules: Rules) -> bool {
    cut_by(rules, &[], (2, 6)) == 6
}

/// Kafka PR 4882: an intermediate truncation is limited by the log end offset.
pub(crate) fn no_truncation_is_above_the_log_end(rules: Rules) -> bool {
    cut_by(rules, &[(1, 0), (3, 4), (5, 8)], (4, 60)) <= 10
}

/// Kafka PR 4882: the leader is old, and the follower runs new code with the old inter-broker protocol.
pub(crate) fn a_new_follower_gets_past_truncation_at_an_old_leader(rules: Rules) -> bool {
    let mut cluster = Cluster::new(2, 1, rules);
    cluster.stop(A);
    cluster.upgrade(A, ReplicationRules::Kip101.rules());
    cluster.start(A);
    cluster.lead(&[A, B], A, 0, &[A, B]);
    cluster.write(A, &["r0"]);
    cluster.settle(&[A, B]);
    // B now has an epoch, so after the restart it must ask where that epoch ends.
    cluster.crash(B);
    cluster.start(B);
    cluster.metadata(B, vec![record(Some(A), 0, &[A, B])]);
    cluster.write(A, &["r1"]);
    for _ in 0..3 {
        cluster.settle(&[A, B]);
        cluster.input(B, Input::Poll);
    }
    cluster.log(B) == ["r0/0", "r1/0"]
}

/// KAFKA-15510: an empty response does not change the last fetched epoch.
pub(crate) fn an_empty_reply_leaves_the_last_epoch(rules: Rules) -> bool {
    let mut cluster = Cluster::new(2, 1, rules);
    cluster.lead(&[A, B], A, 3, &[A, B]);
    cluster.write(A, &["r0"]);
    cluster.settle(&[A, B]);
    cluster.refetch(A, B);
    assert!(cluster.deliver(A, B), "nothing, but the high watermark");
    match &cluster.in_flight(B, A)[..] {
        [Content::Fetch(request)] => request.last_fetched_epoch == Some(epoch(3)),
        other => panic!("{other:?}"),
    }
}

/// A record is committed only when the leader's high watermark has passed it.
pub(crate) fn a_fetched_record_is_not_yet_committed(rules: Rules) -> bool {
    let mut cluster = Cluster::new(3, 1, rules);
    cluster.lead(&[A, B], A, 1, &[A, B, C]);
    cluster.write(A, &["r0"]);
    cluster.settle(&[A, B]);
    (cluster.end(B), cluster.high_watermark(B)) == (1, 0)
}

/// A record has the epoch of the leader that appended it (KIP-101).
pub(crate) fn a_new_leader_writes_in_its_own_epoch(rules: Rules) -> bool {
    let mut cluster = Cluster::new(2, 1, rules);
    for (leader_epoch, value) in [(1, "r0"), (3, "r1")] {
        cluster.lead(&[A], A, leader_epoch, &[A]);
        cluster.write(A, &[value]);
    }
    cluster.epochs(A) == [(1, 0), (3, 1)]
}

/// KAFKA-18723: a follower does not append batches from a later epoch than its own.
pub(crate) fn batches_of_a_later_epoch_wait_for_metadata(rules: Rules) -> bool {
    let mut cluster = Cluster::new(2, 1, rules);
    cluster.lead(&[B], A, 1, &[A, B]);
    let fetch = cluster.take(B, A);
    let of = |at: i64, of: i32, value: &str| LogRecord {
        offset: offset(at),
        epoch: epoch(of),
        value: value.as_bytes().to_vec(),
    };
    let records = encode(&[of(0, 1, "r0"), of(1, 2, "s1")]).expect("encoded");
    let reply = FetchReply { found: Fetched::Records(records), high_watermark: offset(0), log_start: offset(0) };
    cluster.deliver_message(fetch.reply(Content::FetchReply(Ok(reply))));
    assert!(!cluster.state(B).failed);
    cluster.log(B) == ["r0/1"]
}

/// KAFKA-9491: when a follower restarts its log at the leader's log start, the high watermark moves there too.
pub(crate) fn resetting_the_log_moves_the_high_watermark_into_it(rules: Rules) -> bool {
    let mut cluster = Cluster::new(2, 1, rules);
    cluster.lead(&[A, B], A, 0, &[A, B]);
    cluster.write(A, &["r0", "r1", "r2"]);
    cluster.replicate(A, &[B]);
    cluster.metadata(A, vec![record(Some(A), 0, &[A])]);
    cluster.mail.clear();
    // B stops counting as caught up, so the high watermark no longer waits for it.
    cluster.input(A, Input::ShrinkIsr);
    cluster.write(A, &["r3", "r4", "r5", "r6", "r7"]);
    cluster.input(A, Input::DeleteRecords(offset(7)));
    reconnect(&mut cluster, B, A);
    // B sends a fetch, then requests the log end offset, then the log start offset.
    for _ in 0..3 {
        cluster.exchange(B, A);
    }
    let state = cluster.state(B);
    assert_eq!((state.log_start.0, state.log_end.0), (7, 7));
    state.log_start <= state.high_watermark && state.high_watermark <= state.log_end
}

/// KAFKA-6975: the leader's log start is inside a batch, which the follower then receives whole.
pub(crate) fn an_empty_follower_takes_the_batch_around_the_log_start(rules: Rules) -> bool {
    let mut cluster = Cluster::new(2, 1, rules);
    cluster.lead(&[A], A, 0, &[A]);
    cluster.produce(A, &["r0", "r1"], Acks::Leader);
    cluster.input(A, Input::DeleteRecords(offset(1)));
    cluster.lead(&[B], A, 0, &[A]);
    cluster.settles_within(&[A, B], 20);
    !cluster.state(B).failed && cluster.end(B) == 2
}

pub(crate) fn a_follower_adopts_the_leaders_log_start(rules: Rules) -> bool {
    let mut cluster = Cluster::new(2, 1, rules);
    cluster.lead(&[B], A, 0, &[A, B]);
    let fetch = cluster.take(B, A);
    let records = [0, 1].map(|at| LogRecord { offset: offset(at), epoch: epoch(0), value: b"r".to_vec() });
    let found = Fetched::Records(encode(&records).expect("encoded"));
    let reply = FetchReply { found, high_watermark: offset(2), log_start: offset(1) };
    cluster.deliver_message(fetch.reply(Content::FetchReply(Ok(reply))));
    cluster.state(B).log_start == offset(1)
}

/// Without epochs, a follower that is ahead truncates to the leader's log end (docs/protocols/replication.md 2.7).
pub(crate) fn a_follower_ahead_of_its_leader_truncates(rules: Rules) -> bool {
    let mut cluster = Cluster::new(2, 1, rules);
    cluster.lead(&[A, B], A, 0, &[A, B]);
    cluster.write(A, &["r0", "r1", "r2"]);
    cluster.replicate(A, &[B]);
    cluster.crash(A);
    cluster.restart_as(A, 2, Some(1));
    cluster.metadata(A, vec![record(Some(A), 1, &[A])]);
    reconnect(&mut cluster, B, A);
    cluster.settles_within(&[A, B], 20) && cluster.log(A) == cluster.log(B)
}

/// After `FENCED_LEADER_EPOCH`, a follower sends nothing until metadata arrives (docs/protocols/replication.md 3.6).
pub(crate) fn a_fenced_follower_waits_for_metadata(rules: Rules) -> bool {
    let mut cluster = Cluster::new(2, 1, rules);
    cluster.lead(&[A, B], A, 0, &[A, B]);
    cluster.settle(&[A, B]);
    cluster.metadata(A, vec![record(Some(A), 1, &[A, B])]);
    assert!(cluster.in_flight(A, B).is_empty(), "the fetch waits");
    cluster.refetch(A, B);
    let told = cluster.in_flight(A, B);
    assert_eq!(told, [Content::FetchReply(Err(ErrorCode::FencedLeaderEpoch))]);
    cluster.settle(&[A, B]);
    cluster.input(B, Input::Poll);
    let waits = cluster.in_flight(B, A).is_empty();
    // New metadata restarts the fetcher.
    cluster.metadata(B, vec![record(Some(A), 1, &[A, B])]);
    waits && !cluster.in_flight(B, A).is_empty() && !cluster.state(B).failed
}

#[test]
fn a_new_epoch_clears_the_failed_mark_even_without_a_leader() {
    let mut cluster = Cluster::new(2, 1, crate::cluster::fixed());
    cluster.lead(&[A, B], A, 0, &[A, B]);
    cluster.settle(&[A, B]);
    cluster.metadata(A, vec![record(Some(A), 1, &[A, B])]);
    cluster.refetch(A, B);
    cluster.settle(&[A, B]);
    assert!(cluster.state(B).failed);
    cluster.metadata(B, vec![record(None, 2, &[A, B])]);
    assert!(!cluster.state(B).failed);
    assert!(cluster.in_flight(B, A).is_empty(), "and there is nobody to fetch from");
}

/// `AbstractFetcherThread#maybeTruncateToEpochEndOffsets`: only fencing stops the fetcher.
#[test]
fn a_fenced_epoch_request_waits_for_metadata_and_other_errors_are_retried() {
    for (error, fenced) in [(ErrorCode::FencedLeaderEpoch, true), (ErrorCode::UnknownLeaderEpoch, false)] {
        let mut cluster = Cluster::new(2, 1, ReplicationRules::Kip320.rules());
        cluster.lead(&[A], A, 0, &[A]);
        cluster.write(A, &["r0"]);
        cluster.lead(&[A], B, 1, &[B]);
        let request = cluster.take(A, B);
        assert!(matches!(request.content, Content::OffsetForLeaderEpoch(_)));
        cluster.deliver_message(request.reply(Content::OffsetForLeaderEpochReply(Err(error))));
        cluster.input(A, Input::Poll);
        assert_eq!((cluster.state(A).failed, cluster.in_flight(A, B).is_empty()), (fenced, fenced), "{error}");
        assert_eq!(cluster.end(A), 1, "an error truncates nothing");
        cluster.lead(&[A], B, 2, &[B]);
        assert_eq!((cluster.state(A).failed, cluster.in_flight(A, B).len()), (false, 1), "{error}");
    }
}

fn one_follower() -> Cluster {
    let mut cluster = Cluster::new(2, 1, crate::cluster::fixed());
    cluster.lead(&[A, B], A, 0, &[A, B]);
    cluster
}

#[test]
fn a_follower_backs_off_after_an_error_until_it_is_polled() {
    for error in [
        ErrorCode::UnknownLeaderEpoch,
        ErrorCode::NotLeaderOrFollower,
        ErrorCode::UnknownTopicOrPartition,
        ErrorCode::KafkaStorageError,
    ] {
        let mut cluster = one_follower();
        let fetch = cluster.take(B, A);
        cluster.deliver_message(fetch.reply(Content::FetchReply(Err(error))));
        assert!(cluster.in_flight(B, A).is_empty(), "{error}");
        cluster.input(B, Input::Poll);
        assert_eq!(cluster.in_flight(B, A), std::slice::from_ref(&fetch.content));
        cluster.input(B, Input::Poll);
        assert_eq!(cluster.in_flight(B, A).len(), 1, "one request at a time");
    }
}

#[test]
fn a_response_to_a_failed_request_is_dropped() {
    let mut cluster = one_follower();
    cluster.write(A, &["r0"]);
    let fetch = cluster.take(B, A);
    let effects = cluster.input(A, Input::Deliver(fetch.clone()));
    assert_eq!(effects.sends.len(), 1);
    cluster.input(B, Input::Fail(fetch.correlation));
    assert!(cluster.in_flight(B, A).is_empty());
    cluster.settle(&[A, B]);
    assert_eq!(cluster.end(B), 0);
    cluster.input(B, Input::Poll);
    cluster.settle(&[A, B]);
    assert_eq!(cluster.end(B), 1);
}

#[test]
fn a_follower_has_one_fetch_in_flight_per_leader() {
    let mut cluster = Cluster::new(3, 1, crate::cluster::fixed());
    let all = [A, B, C];
    cluster.lead(&all, A, 0, &all);
    cluster.metadata(B, vec![record(Some(C), 1, &all)]);
    assert_eq!(cluster.in_flight(B, C).len(), 1);
    // A leads again, but the first fetch to it is still in flight.
    cluster.metadata(B, vec![record(Some(A), 2, &all)]);
    assert_eq!(cluster.in_flight(B, A).len(), 1);
    let first = cluster.take(B, A);
    cluster.deliver_message(first.reply(Content::FetchReply(Err(ErrorCode::UnknownLeaderEpoch))));
    let asked = cluster.in_flight(B, A);
    assert!(matches!(&asked[..], [Content::Fetch(fetch)] if fetch.current_leader_epoch == Some(epoch(2))), "{asked:?}");
}

#[test]
fn a_fetch_with_corrupt_records_is_retried() {
    let mut cluster = one_follower();
    let fetch = cluster.take(B, A);
    let found = Fetched::Records(vec![0xff; 70]);
    let reply = FetchReply { found, high_watermark: offset(0), log_start: offset(0) };
    cluster.deliver_message(fetch.reply(Content::FetchReply(Ok(reply))));
    assert!(!cluster.state(B).failed);
    cluster.input(B, Input::Poll);
    assert_eq!(cluster.in_flight(B, A), [fetch.content]);
}

#[test]
fn a_batch_below_the_log_end_fails_the_partition() {
    let mut cluster = one_follower();
    cluster.write(A, &["r0"]);
    cluster.settle(&[A, B]);
    cluster.refetch(A, B);
    let reply = cluster.take(A, B);
    let again = LogRecord { offset: offset(0), epoch: epoch(0), value: b"r0".to_vec() };
    let found = Fetched::Records(encode(&[again]).expect("encoded"));
    let content = FetchReply { found, high_watermark: offset(0), log_start: offset(0) };
    cluster.deliver_message(fencepost_reference::replica::message::Message {
        content: Content::FetchReply(Ok(content)),
        ..reply
    });
    assert!(cluster.state(B).failed);
    cluster.input(B, Input::Poll);
    assert!(cluster.in_flight(B, A).is_empty());
}

#[test]
fn a_response_from_the_wrong_sender_is_dropped() {
    let mut cluster = one_follower();
    let fetch = cluster.take(B, A);
    let mut reply = fetch.reply(Content::FetchReply(Err(ErrorCode::NotLeaderOrFollower)));
    reply.from = Node::Controller;
    cluster.deliver_message(reply);
    assert_eq!(cluster.broker(B).outstanding().len(), 1);
}
