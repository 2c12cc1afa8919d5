//! Tests combinations of consumer bounds that no registered configuration has. Each scripted run of the model must give
//! the steps of a trace in `fixtures/written`, which fencepost's reference implementation also replays.

use fencepost_consumer::bounds::{Bounds, Commits, Start};
use fencepost_consumer::message::{CLUSTER, CONSUMER, Heard, Spec, Target, Timer};
use fencepost_engine::world::World;
use fencepost_fixtures::trace::Trace;
use fencepost_fixtures::trace::{Header, Origin};
use fencepost_fixtures::{Document, corpus};
use fencepost_model::traces::consumer::Traces;
use fencepost_model::traces::consumer::steps::{Choice, Rendering};
use fencepost_registry::traces::Exported;
use stateright::Model;

/// Broker A has two records, which the consumer has read. Brokers B and C have only the first.
const START: Start = Start { epoch: 0, ends: [2, 1, 1], alone: true, high: 1, read: 2, committed: None, stored: None };
const BOUNDS: Bounds = Bounds {
    brokers: 3,
    start: START,
    clean: 1,
    unclean: 3,
    follows: [3; 3],
    appends: [3; 3],
    metadata: 9,
    stale: 9,
    fails: 1,
    seeks: 2,
    targets: &[Target::Offset(0), Target::Offset(3), Target::Pair(2, 0), Target::End, Target::Stored, Target::Nearest],
    commits: 1,
    restarts: 1,
    ..Bounds::BASE
};
const NO_POLICY: Bounds = Bounds { reset: None, ..BOUNDS };
const PREFERRED: Bounds = Bounds { preferred: 1, ..BOUNDS };
/// All brokers have both records and are in sync.
const SYNCED: Start = Start { ends: [2, 2, 2], alone: false, high: 2, ..START };

/// Parses one step, such as `elect B`, `metadata B 1` or `f1 >`. A request goes `>` to its broker, and a response `<` back.
fn choice(step: &str) -> Choice {
    let broker = |name: &str| name.as_bytes()[0] - b'A';
    let number = |text: &str| text.parse().expect("a number");
    let (cluster, client) = (|timer| Choice::Timer(CLUSTER, timer), |timer| Choice::Timer(CONSUMER, timer));
    let metadata =
        |topic, leader, epoch| Timer::Metadata(Heard { topic, epoch: number(epoch), leader: broker(leader) });
    match step.split_whitespace().collect::<Vec<_>>()[..] {
        [message, ">"] => Choice::Deliver(message.parse().expect("a name"), CLUSTER),
        [message, "<"] => Choice::Deliver(message.parse().expect("a name"), CONSUMER),
        ["elect", name] => cluster(Timer::Elect(broker(name))),
        ["follow", name] => cluster(Timer::Follow(broker(name))),
        ["append", name] => cluster(Timer::Append(broker(name))),
        ["transaction", name] => cluster(Timer::AppendTransactional(broker(name))),
        ["recreate", name] => cluster(Timer::Recreate(broker(name))),
        ["metadata", leader, epoch] => client(metadata(0, leader, epoch)),
        ["recreated", leader, epoch] => client(metadata(1, leader, epoch)),
        ["fail", name] => client(Timer::Fail(broker(name))),
        ["seek", "end"] => client(Timer::Seek(Target::End)),
        ["seek", "stored"] => client(Timer::Seek(Target::Stored)),
        ["seek", "nearest"] => client(Timer::Seek(Target::Nearest)),
        ["seek", offset] => client(Timer::Seek(Target::Offset(number(offset)))),
        ["seek", offset, epoch] => client(Timer::Seek(Target::Pair(number(offset), number(epoch)))),
        ["poll"] => client(Timer::Poll),
        ["elapse"] => client(Timer::Elapse),
        ["find"] => client(Timer::Find),
        ["commit"] => client(Timer::Commit),
        ["restart"] => client(Timer::Restart),
        _ => panic!("unknown step `{step}`"),
    }
}

#[track_caller]
fn assert_gives(id: &str, variant: &'static str, bounds: Bounds, script: &str) {
    let world = World::new(crate::models::consumer(variant, bounds));
    let mut rendering = Rendering::new(&world).expect("an initial state");
    let (mut walk, mut state) = (Vec::new(), world.init_states().remove(0));
    for step in script.split(',') {
        let action = rendering.action(&choice(step)).unwrap_or_else(|| panic!("{id}: `{step}` is not enabled"));
        rendering.take(&action).expect("a step");
        let next = world.next_state(&state, action).expect("a step");
        walk.push((std::mem::replace(&mut state, next), Some(action)));
    }
    walk.push((state, None));
    let id = format!("consumer/{id}");
    let written = corpus::find(&id).expect("a written trace");
    let configuration = format!("consumer/{variant}/script");
    let origin = Origin::Simulation { configuration, seed: 0, behaviour: 0, path: String::new() };
    let made = Traces::trace(Header { origin, ..written.header().clone() }, None, &world, &walk).expect("a trace");
    let body = |document| match document {
        Document::Consumer(Trace { body, .. }) => body,
        _ => panic!("not a consumer trace"),
    };
    assert_eq!(body(made), body(written));
}

#[test]
fn a_restarted_consumer_without_an_offset_throws_before_it_has_metadata() {
    assert_gives("reset/none-before-any-metadata", "kip-320", NO_POLICY, "restart");
}

#[test]
fn an_error_shortens_the_wait_for_another_reset_request() {
    let script = "elect B, follow A, seek end, seek end, l1 >, l3 <, elapse";
    assert_gives("reset/error-while-another-request-is-in-flight", "kip-320", BOUNDS, script);
}

#[test]
fn a_seek_goes_to_the_stored_position_although_the_group_has_a_commit() {
    let start = Start { read: 0, committed: Some((1, 0)), stored: Some((2, 0)), ..START };
    let bounds = Bounds { start, targets: &[Target::Stored], ..BOUNDS };
    assert_gives("seek/stored-after-committed", "kip-320", bounds, "poll, seek stored");
}

#[test]
fn a_leader_checks_the_offset_before_it_names_a_replica() {
    assert_gives("follower-fetch/out-of-range-at-the-leader", "kip-320", PREFERRED, "seek 3, f1 >, f2 <");
}

#[test]
fn a_new_leader_names_a_replica_with_its_own_high_watermark() {
    let script = "elect C, append C, append C, seek 0, metadata C 1, f2 >, f3 <";
    assert_gives("follower-fetch/new-leader-names-the-replica", "kip-320", PREFERRED, script);
}

#[test]
fn a_failed_fetch_clears_the_preferred_replica() {
    assert_gives("follower-fetch/connection-lost", "kip-320", PREFERRED, "poll, f1 >, f2 <, fail B");
}

#[test]
fn a_fetch_error_during_validation_keeps_the_preferred_replica() {
    let script = "poll, f1 >, f2 <, elect C, follow B, f3 >, seek 2 0, f4 <, v1 >, v2 <";
    assert_gives("follower-fetch/error-during-validation", "kip-320", PREFERRED, script);
}

#[test]
fn a_late_out_of_range_from_a_former_replica_resets_the_java_client() {
    let bounds = Bounds { start: Start { ends: [2, 1, 2], ..SYNCED }, ..PREFERRED };
    let script = "poll, f1 >, f2 <, f3 >, elect C, metadata C 1, v1 >, v2 <, f4 <";
    assert_gives("follower-fetch/late-out-of-range-from-a-former-replica", "kip-320", bounds, script);
}

#[test]
fn the_latest_offset_depends_on_the_leader_epoch_in_the_old_format_too() {
    let bounds = Bounds { start: Start { high: 1, read: 1, ..SYNCED }, old_format: true, ..BOUNDS };
    let script = "seek end, l1 >, elect B, metadata B 1, l2 <, seek end, l3 >, l4 <";
    assert_gives("old-message-format/latest-offset", "kip-320", bounds, script);
}

#[test]
fn old_brokers_get_no_epoch_to_check() {
    let bounds = Bounds { old_brokers: true, ..BOUNDS };
    assert_gives("old-brokers/no-epoch-in-a-fetch", "leader-detects", bounds, "commit, restart, metadata A 0");
}

#[test]
fn a_seek_keeps_the_epoch_of_a_committed_position_for_the_leader_to_check() {
    let script = "commit, restart, metadata A 0, seek 3, f1 >, f2 <";
    assert_gives("leader-detects/seek-after-a-restart", "leader-detects", BOUNDS, script);
}

#[test]
fn a_recreated_topic_throws_until_the_application_seeks() {
    let bounds = Bounds { recreations: 1, unclean: 0, ..NO_POLICY };
    let script = "recreate A, recreated A 0, elapse, seek 0";
    assert_gives("history/recreated-topic", "history-kept", bounds, script);
}

#[test]
fn a_committed_offset_has_no_topic_id() {
    let bounds = Bounds { recreations: 1, unclean: 0, committed: Commits::OffsetAlone, ..BOUNDS };
    let script = "commit, recreate A, restart, recreated A 0";
    assert_gives("topic/commit-has-no-topic-id", "strict", bounds, script);
}

/// A script after which broker C has two more records from leader epoch 1, and broker B has one from epoch 2. The
/// consumer then learns that B is the leader.
const THREE_EPOCHS: &str = "elect C, append C, append C, elect B, append B, metadata B 2";

#[test]
fn without_a_policy_the_search_through_the_history_keeps_the_position() {
    let bounds = Bounds { start: Start { read: 1, ..START }, ..NO_POLICY };
    let script = format!("{THREE_EPOCHS}, v1 >, v2 <, f1 >, f2 <, elect C, metadata C 3, v3 >, v4 <, v5 >, v6 <");
    assert_gives("history/search-without-a-policy", "history-kept", bounds, &script);
}

#[test]
fn a_look_up_searches_the_history() {
    let bounds = Bounds { start: Start { read: 1, ..START }, ..NO_POLICY };
    let script = format!(
        "{THREE_EPOCHS}, f1 >, f2 <, append B, append B, f3 >, f4 <, elect C, metadata C 3, f6 >, f7 <, v1 >, v2 <, v3 >, \
         v4 <, find, v5 >, v6 <, v7 >, v8 <"
    );
    assert_gives("find-offset/search-through-the-history", "find-offsets-and-cache", bounds, &script);
}

#[test]
fn a_rejected_look_up_returns_nothing() {
    let script = "elect B, metadata B 1, f1 >, f2 <, v1 >, v2 <, find, elect C, follow B, v3 >, v4 <";
    assert_gives("find-offset/rejected", "find-offsets", NO_POLICY, script);
}

#[test]
fn a_seek_to_the_nearest_offset_ignores_the_reset_policy() {
    let bounds = Bounds { start: Start { read: 1, ..START }, reset: Some(Spec::Latest), ..BOUNDS };
    let script = "elect B, append B, metadata B 1, v1 >, v2 <, f1 >, f2 <, commit, elect A, metadata A 2, seek nearest, \
                  v4 >, v5 <";
    assert_gives("seek/to-nearest-with-a-policy", "seek-to-nearest", bounds, script);
}

#[test]
fn a_reset_by_timestamp_stops_at_the_last_stable_offset() {
    let bounds = Bounds { start: Start { read: 1, ..START }, read_committed: true, transactions: 1, ..BOUNDS };
    let script = "elect C, transaction C, elect B, append B, metadata B 2, v1 >, v2 <, f1 >, f2 <, elect C, append C, \
                  metadata C 3, v3 >, v4 <, l1 >, l2 <";
    assert_gives("one-pair/timestamp-in-an-open-transaction", "pair-timestamp", bounds, script);
}

#[test]
fn reading_a_record_again_keeps_the_later_epochs() {
    let bounds = Bounds { start: Start { read: 1, ..START }, ..BOUNDS };
    let script = "elect B, append B, metadata B 1, v1 >, v2 <, f1 >, f2 <, elect C, metadata C 2, seek 0, f4 >, f5 <";
    assert_gives("history/read-again", "history-kept", bounds, script);
}
