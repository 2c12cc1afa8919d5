//! Different states have different hashes, because a search by fingerprint would otherwise merge them.

use std::collections::HashMap;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};

use fencepost_engine::protocol::{Catalogue, Protocol};
use fencepost_engine::world::{Action, World};
use stateright::Model;
use {
    fencepost_compaction as compaction, fencepost_consumer as consumer, fencepost_fencing as fencing,
    fencepost_replication as replication,
};

use crate::models;

const HASHER: BuildHasherDefault<DefaultHasher> = BuildHasherDefault::new();

#[test]
fn the_same_timer_at_two_actors_leads_to_two_states() {
    fn check<P: Protocol>(protocol: P, timer: P::Timer, actors: [u8; 2]) {
        let world = World::new(protocol);
        let start = world.init_states().remove(0);
        let [a, b] = actors.map(|actor| world.next_state(&start, Action::Timeout(actor, timer)).expect("a step"));
        assert_ne!(a, b);
        assert_ne!(HASHER.hash_one(&a), HASHER.hash_one(&b), "{}", P::NAME);
    }
    let bounds = fencing::bounds::Bounds::BASE;
    check(
        models::fencing(fencepost_fencing::harness::configurations::FIXED, bounds),
        fencing::message::Timer::Heartbeat,
        [1, 2],
    );
    let bounds = compaction::bounds::Bounds { replicas: 2, follower_cleans: true, ..compaction::bounds::Bounds::BASE };
    check(
        models::compaction(fencepost_compaction::harness::configurations::FIXED, bounds),
        compaction::message::Timer::Tick,
        [0, 1],
    );
    let bounds = replication::bounds::Bounds::THREE;
    check(
        models::replication(fencepost_replication::harness::configurations::FIXED, bounds),
        replication::message::Timer::Poll,
        [1, 2],
    );
}

fn assert_distinct_hashes<P: Protocol>(protocol: P, depth: usize) {
    let world = World::new(protocol);
    let (mut seen, mut level) = (HashMap::new(), world.init_states());
    for _ in 0..depth {
        for next in std::mem::take(&mut level).iter().flat_map(|state| world.next_states(state)) {
            let first = seen.entry(HASHER.hash_one(&next)).or_insert_with(|| {
                level.push(next.clone());
                next.clone()
            });
            assert_eq!(*first, next);
        }
    }
    assert!(seen.len() > 1_000);
}

#[test]
fn replication_states_hash_differently() {
    use replication::bounds::Bounds;
    let bounds = Bounds { chosen: 1, crashes: [1; 4], fails: [1; 4], shrinks: 1, ..Bounds::BASE };
    assert_distinct_hashes(models::replication(fencepost_replication::harness::configurations::FIXED, bounds), 7);
}

#[test]
fn consumer_states_hash_differently() {
    use consumer::{bounds::Bounds, message::Target};
    let bounds = Bounds {
        reset: None,
        unclean: 2,
        clean: 1,
        follows: [1, 1, 0],
        appends: [2, 2, 0],
        metadata: 3,
        stale: 2,
        fails: 1,
        seeks: 2,
        targets: &[Target::Offset(0), Target::Divergence, Target::End],
        commits: 1,
        restarts: 1,
        recreations: 1,
        counts: true,
        ..Bounds::BASE
    };
    assert_distinct_hashes(models::consumer("history-kept", bounds), 6);
}

#[test]
fn no_configuration_exceeds_the_epochs_that_a_packed_state_can_hold() {
    for configuration in consumer::Consumer::configurations() {
        let bounds = configuration.protocol.setting.bounds;
        let last = bounds.start.epoch + (bounds.clean + bounds.unclean).cast_signed();
        // A packed state has a fixed number of bits for the records read in each leader epoch. A recreated topic takes
        // half of them, so fewer epochs fit.
        let limit = if bounds.recreations > 0 { 3 } else { 6 };
        assert!(last <= limit, "{}", configuration.name);
    }
    for configuration in replication::Replication::configurations() {
        let bounds = configuration.protocol.setting.bounds;
        let comebacks: u8 = bounds.crashes[..usize::from(bounds.brokers)].iter().sum();
        let comebacks = if bounds.restarts { comebacks } else { 0 };
        assert!(bounds.epochs + comebacks <= 6, "{}", configuration.name);
    }
}
