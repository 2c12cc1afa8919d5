//! What the fixed consumer and fencing variants violate on small bounds that no registered configuration has.

use std::collections::{BTreeSet, HashSet};

use fencepost_consumer::Consumer;
use fencepost_consumer::bounds::{Bounds as ConsumerBounds, Start};
use fencepost_consumer::message::{Fetched, Msg as ConsumerMsg, Refusal, Spec, Target};
use fencepost_engine::parts::partitions::Topics;
use fencepost_engine::protocol::Protocol;
use fencepost_engine::world::{Action, Envelope, World, WorldState};
use fencepost_fencing::Fencing;
use fencepost_fencing::bounds::Bounds as FencingBounds;
use fencepost_fencing::coordinator::Member;
use fencepost_fencing::message::Timer;
use stateright::Model;

use crate::models;

const NONE: [&str; 0] = [];

fn states<P: Protocol>(world: &World<P>) -> HashSet<WorldState<P>> {
    let (mut seen, mut open) = (HashSet::new(), world.init_states());
    while let Some(state) = open.pop() {
        if seen.insert(state.clone()) {
            open.extend(world.next_states(&state));
        }
    }
    seen
}

fn violated<P: Protocol>(protocol: P) -> Vec<&'static str> {
    let world = World::new(protocol);
    let states = states(&world);
    let ids: BTreeSet<_> = states.iter().flat_map(|state| world.violations(state)).map(|claim| claim.id).collect();
    ids.into_iter().collect()
}

/// Broker A has two records, and the consumer has read neither.
const UNREAD: ConsumerBounds = ConsumerBounds {
    start: Start { ends: [2, 1, 0], high: 2, read: 0, ..ConsumerBounds::BASE.start },
    ..ConsumerBounds::BASE
};

#[test]
fn a_jump_to_the_log_end_excuses_the_records_below_it() {
    let reset = ConsumerBounds { reset: Some(Spec::Latest), unclean: 0, appends: [2, 0, 0], ..UNREAD };
    assert_eq!(violated(models::consumer("strict", reset).without_conditions()), NONE);
    let start = Start { read: 1, ..UNREAD.start };
    let seek = ConsumerBounds { reset: Some(Spec::Earliest), start, seeks: 1, targets: &[Target::End], ..reset };
    assert_eq!(violated(models::consumer("strict", seek).without_conditions()), NONE);
}

/// The log starts empty, so the reset skips nothing. A consumer without epochs then misses a replaced record
/// (`docs/protocols/consumers.md`, the first example).
#[test]
fn a_jump_to_the_log_end_excuses_no_later_skip() {
    let start = Start { ends: [0; 3], high: 0, ..UNREAD.start };
    for reset in [Spec::Earliest, Spec::Latest] {
        let bounds = ConsumerBounds { reset: Some(reset), start, appends: [1, 2, 0], ..UNREAD };
        assert!(violated(models::consumer("no-epoch", bounds)).contains(&"P5-ALO"), "{reset:?}");
    }
}

#[test]
fn the_leaders_out_of_range_error_is_false_while_it_has_every_consumed_record() {
    let bounds = ConsumerBounds { start: Start { read: 2, ..UNREAD.start }, ..UNREAD };
    let world = World::new(models::consumer("strict", bounds));
    let fetched = |state: &WorldState<Consumer>| {
        let is_first = state.actors.cluster.spent == [0; 3];
        state.network.iter().find_map(|envelope| match envelope.msg {
            ConsumerMsg::Fetch(way, fetch) if is_first && fetch.offset == 2 => Some((*envelope, way, fetch)),
            _ => None,
        })
    };
    let (mut state, (request, way, fetch)) =
        states(&world).into_iter().find_map(|state| fetched(&state).map(|found| (state, found))).expect("a fetch");
    let msg = ConsumerMsg::FetchReply(way, fetch, Fetched::Error(Refusal::OffsetOutOfRange));
    let response = Envelope { src: request.dst, dst: request.src, msg };
    state.network = [response].into_iter().collect();
    let after = world.next_state(&state, Action::Deliver(response)).expect("it is in flight");
    assert!(world.violations(&after).any(|claim| claim.id == "P5-range"));
}

#[test]
fn a_seek_beyond_the_consumed_records_leaves_a_condition() {
    let bounds = ConsumerBounds { unclean: 0, seeks: 1, targets: &[Target::Offset(1)], ..UNREAD };
    let consumer = models::consumer("strict", bounds);
    assert_eq!(violated(consumer.without_conditions()), ["P5-ALO"]);
    assert_eq!(violated(consumer), NONE);
}

#[test]
fn a_position_from_before_a_restart_is_rightly_out_of_range_after_a_truncation() {
    let start = Start { read: 2, ..UNREAD.start };
    let targets = &[Target::Offset(2)];
    let bounds = ConsumerBounds { start, appends: [0, 2, 0], restarts: 1, seeks: 1, targets, ..UNREAD };
    let violated = violated(models::consumer("strict", bounds));
    assert!(violated.contains(&"P5-told") && !violated.contains(&"P5-range"), "{violated:?}");
}

#[test]
fn a_position_from_a_deleted_topic_is_rightly_reported_as_truncated() {
    let start = Start { read: 2, ..UNREAD.start };
    let bounds =
        ConsumerBounds { start, appends: [0; 3], recreations: 1, metadata: 2, commits: 1, restarts: 1, ..UNREAD };
    assert_eq!(violated(models::consumer("strict", bounds)), NONE);
}

#[test]
fn a_read_uncommitted_consumer_may_read_an_open_transaction() {
    let bounds = ConsumerBounds { unclean: 0, transactions: 1, ..ConsumerBounds::BASE };
    assert_eq!(violated(models::consumer("strict", bounds)), NONE);
}

#[test]
fn a_former_leader_commits_nothing_that_its_clean_successor_lacks() {
    let start = Start { ends: [1, 1, 1], alone: false, ..ConsumerBounds::BASE.start };
    let (follows, appends) = ([0, 0, 1], [1, 0, 0]);
    let bounds = ConsumerBounds { brokers: 3, start, clean: 1, unclean: 0, follows, appends, ..ConsumerBounds::BASE };
    assert_eq!(violated(models::consumer("strict", bounds)), NONE);
}

const ONE_PARTITION: FencingBounds =
    FencingBounds { topics: Topics { t: 1, u: 0 }, targets: 0, commits: 0, ..FencingBounds::BASE };

fn fixed(bounds: FencingBounds) -> Fencing {
    models::fencing("assignment-epoch-owned", bounds)
}

#[test]
fn a_marker_that_a_fail_over_loses_is_written_again() {
    let world = World::new(fixed(FencingBounds { members: 1, transactions: 1, fail_overs: 1, ..ONE_PARTITION }));
    let states = states(&world);
    let ended = |state: &&WorldState<Fencing>| {
        state.actors.consumers[0].transactions == 1 && !state.actors.consumers[0].transaction
    };
    let staged: BTreeSet<_> = states.iter().filter(ended).map(|state| state.actors.broker.now.staged).collect();
    assert_eq!(staged, BTreeSet::from([[0; 4]]));
}

#[test]
fn a_client_acknowledges_the_revocation_of_a_partition_that_it_has_not_taken() {
    assert_eq!(violated(fixed(FencingBounds { targets: 2, assign_step: true, ..ONE_PARTITION })), NONE);
}

#[test]
fn a_fail_over_may_lose_the_unacknowledged_return_of_a_removed_member() {
    let bounds = FencingBounds { members: 1, give_ups: 1, fail_overs: 1, outside: 1, sessions: 1, ..ONE_PARTITION };
    assert_eq!(violated(fixed(bounds)), NONE);
}

#[test]
fn a_fetch_after_a_lost_marker_does_not_count_as_answered() {
    let bounds = FencingBounds { targets: 1, transactions: 1, fetches: 1, fail_overs: 1, ..ONE_PARTITION };
    assert_eq!(violated(fixed(bounds)), NONE);
}

#[test]
fn a_fail_over_may_not_lose_a_member_that_was_never_removed() {
    let world = World::new(fixed(FencingBounds { fail_overs: 1, ..ONE_PARTITION }));
    // The first member joined at an earlier epoch than the second.
    let mut state = world.init_states().remove(0);
    let held = state.actors.broker.held.as_mut().expect("a replicated state");
    held.replicated.members[0] = Member::NONE;
    held.replicated.group_epoch += 1;
    let after = world.next_state(&state, Action::Timeout(0, Timer::FailOver { other: false })).expect("a step");
    assert!(world.violations(&after).any(|claim| claim.id == "S10"));
}

/// A static leave resets the assignment epochs to 0 (`docs/protocols/fencing.md` 2.6).
#[test]
fn a_static_members_return_revives_a_commit_from_an_earlier_ownership() {
    let bounds = FencingBounds { targets: 2, commits: 1, statics: 1, leaves: 1, returns: 1, ..ONE_PARTITION };
    let world = World::new(fixed(bounds));
    // Member a commits, loses the partition and regains it. Then it sends its leave and its join.
    let state = [0, 1, 4, 2, 0, 0, 2, 1, 4, 2, 0, 0, 2, 2, 2]
        .into_iter()
        .fold(world.init_states().remove(0), |state, index| world.next_states(&state).swap_remove(index));
    assert!(world.violations(&state).any(|claim| claim.id == "S7"));
    assert!(!violated(fixed(FencingBounds { targets: 0, ..bounds })).contains(&"S7"), "it never lost the partition");
}

#[test]
fn a_group_has_not_converged_while_the_coordinator_keeps_an_old_subscription() {
    let topics = Topics { t: 1, u: 1 };
    let world = World::new(fixed(FencingBounds { members: 1, topics, give_ups: 1, subscriptions: 2, ..ONE_PARTITION }));
    let is_stale = |state: &&WorldState<Fencing>| {
        let (member, client) = (state.actors.broker.now.members[0], state.actors.consumers[0]);
        member.topics != client.topics && member.pending.is_empty() && Fencing::is_quiescent(&world, state)
    };
    let states = states(&world);
    let mut stale = states.iter().filter(is_stale).peekable();
    assert!(stale.peek().is_some());
    assert!(stale.all(|state| world.violations(state).any(|claim| claim.id == "L1")));
}
