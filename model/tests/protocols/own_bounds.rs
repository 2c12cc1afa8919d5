//! What the fixed consumer and fencing variants violate on small bounds that no registered configuration has.

use std::collections::{BTreeSet, HashSet};

use fencepost_model::engine::protocol::Protocol;
use fencepost_model::engine::world::{World, WorldState};
use fencepost_model::protocols::consumer::bounds::{Bounds as ConsumerBounds, Start};
use fencepost_model::protocols::consumer::message::{Spec, Target};
use fencepost_model::protocols::fencing::Fencing;
use fencepost_model::protocols::fencing::bounds::Bounds as FencingBounds;
use fencepost_model::protocols::fencing::partitions::Topics;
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
fn a_reset_to_the_log_end_leaves_the_condition_of_two_properties() {
    let consumer = models::consumer("strict", ConsumerBounds { reset: Some(Spec::Latest), ..UNREAD });
    assert_eq!(violated(consumer.without_conditions()), ["P5-ALO", "P5-CL", "P5-range"]);
    assert_eq!(violated(consumer), NONE);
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
