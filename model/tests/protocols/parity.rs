//! A protocol has the same state counts and the same steps under [`World`] and Stateright's `ActorModel`.

use std::collections::HashSet;

use fencepost_engine::actors::actor_model;
use fencepost_engine::parity::compare_path;
use fencepost_engine::protocol::{Catalogue, Protocol};
use fencepost_engine::simulate::random_path;
use fencepost_engine::world::{Envelope, World};
use fencepost_replication::Replication;
use fencepost_replication::actors::Actors;
use fencepost_replication::bounds::{Bounds, Metadata};
use fencepost_replication::harness::configurations::KAFKA;
use fencepost_replication::message::Msg;
use stateright::{Checker, Expectation, Model, Property};
use {fencepost_compaction as compaction, fencepost_consumer as consumer, fencepost_fencing as fencing};

fn counts<M: Model>(checker: &impl Checker<M>) -> [usize; 3] {
    [checker.unique_state_count(), checker.state_count(), checker.max_depth()]
}

/// Exhausts the `small` configurations under both models, and follows random paths of the `large` one in both.
fn compare<P: Protocol<ActorState: Send + Sync>>(small: &[P], large: &P) {
    for protocol in small {
        let theirs =
            actor_model(protocol).expect("no shared state").property(Expectation::Sometimes, "never", |_, _| false);
        let properties = vec![Property::sometimes("never", |_, _| false)];
        // `ActorModel` does not record violations of step properties in its states.
        let ours = World { properties, marks: false, ..World::new(protocol.clone()) };
        let expected = counts(&theirs.checker().spawn_bfs().join());
        assert_eq!(counts(&ours.checker().spawn_bfs().join()), expected);
        assert!(expected[0] > 100);
    }
    compare_walks(large, 40);
}

fn compare_walks<P: Protocol>(protocol: &P, walks: u64) {
    for seed in 0..walks {
        assert_eq!(compare_path(protocol, &random_path(protocol, seed, 0, 40)), Ok(()), "{protocol:?}");
    }
}

#[test]
fn replication_and_consumers_step_alike_if_metadata_travels_in_messages() {
    for configuration in Replication::configurations() {
        compare_walks(&configuration.protocol.with_metadata_messages(), 3);
    }
    for configuration in consumer::Consumer::configurations() {
        compare_walks(&configuration.protocol.with_metadata_messages(), 3);
    }
}

#[test]
fn fencing_is_the_same_under_both_models() {
    use fencing::bounds::Bounds;
    let new = |bounds| crate::models::fencing("kafka-4.3", bounds);
    let small = [
        Bounds { targets: 1, ..Bounds::BASE },
        Bounds { targets: 0, commits: 0, sessions: 1, leaves: 1, returns: 1, ..Bounds::BASE },
    ];
    let large = Bounds { give_ups: 1, sessions: 1, ..Bounds::BASE };
    compare(&small.map(new), &new(large));
}

#[test]
#[ignore = "runs in the release pass"]
fn compaction_is_the_same_under_both_models() {
    use compaction::bounds::{Bounds, Grain, Isolation};
    let new = |bounds| crate::models::compaction("kafka-4.4", bounds);
    let small = [
        Bounds { reader: Some(Isolation::ReadCommitted), offsets: 2, clock: 3, ..Bounds::PARTIAL },
        Bounds { replicas: 2, offsets: 3, clock: 2, rolls: 1, elects: true, ..Bounds::TRANSACTION },
    ];
    let large = Bounds {
        grain: Grain::Steps,
        aborts: true,
        crashes: true,
        replays: true,
        replicas: 2,
        follower_cleans: true,
        elects: true,
        reader: Some(Isolation::ReadUncommitted),
        ..Bounds::TRANSACTION
    };
    compare(&small.map(new), &new(large));
}

#[test]
fn consumer_is_the_same_under_both_models() {
    use consumer::bounds::Bounds;
    use consumer::message::Target;
    let new = |bounds| crate::models::consumer("kip-320", bounds);
    let elects = Bounds { told_by_message: true, metadata: 2, ..Bounds::BASE };
    let acts = Bounds {
        reset: None,
        fails: 1,
        seeks: 1,
        targets: &[Target::Offset(0), Target::Divergence],
        commits: 1,
        restarts: 1,
        elapses: 1,
        appends: [0; 3],
        ..elects
    };
    let small = [elects, acts, Bounds { brokers: 3, unclean: 2, ..elects }];
    let large = Bounds { unclean: 3, appends: [2, 2, 0], metadata: 3, stale: 1, ..acts };
    compare(&small.map(new), &new(large));
}

#[test]
fn replication_is_the_same_under_both_models() {
    let three =
        Bounds { preferred: 1, chosen: 1, epochs: 2, writes: [0; 4], metadata: Metadata::Messages, ..Bounds::THREE };
    let small = [ELECTS, CRASHES, three].map(replication);
    let large = Bounds {
        brokers: 3,
        shrinks: 1,
        expires: true,
        checkpoints: true,
        fails: [1; 4],
        writes: [1, 1, 1, 0],
        unclean: 1,
        ..SMALL
    };
    compare(&small, &replication(large));
}

fn replication(bounds: Bounds) -> Replication {
    crate::models::replication(KAFKA, bounds)
}

/// Two brokers, two elections, a crash and a failed request. The controller sends its metadata records as messages.
const SMALL: Bounds = Bounds {
    chosen: 1,
    fences: 1,
    fenced: 0b10,
    unfences: 1,
    crashes: [0, 1, 0, 0],
    lossy: 0b10,
    fails: [1, 0, 0, 0],
    epochs: 2,
    metadata: Metadata::Messages,
    ..Bounds::BASE
};

/// One election and one failed request.
const ELECTS: Bounds = Bounds { crashes: [0; 4], fences: 0, unfences: 0, epochs: 1, ..SMALL };

/// A crash that may lose records.
const CRASHES: Bounds = Bounds { chosen: 0, fails: [0; 4], unfences: 0, epochs: 1, ..SMALL };

/// Returns the reachable states without the metadata messages and the controller's log, so that both ways of
/// propagating metadata can be compared.
fn reached(bounds: Bounds) -> HashSet<(Actors, Vec<Envelope<Msg>>)> {
    let world = World::new(replication(bounds));
    let mut pending = world.init_states();
    let mut seen: HashSet<_> = pending.iter().cloned().collect();
    let mut reached = HashSet::new();
    let mut actions = Vec::new();
    while let Some(state) = pending.pop() {
        let mut actors = state.actors.clone();
        actors.controller.log.clear();
        let others = state.network.iter().filter(|envelope| !matches!(envelope.msg, Msg::Metadata { .. }));
        reached.insert((actors, others.copied().collect()));
        world.actions(&state, &mut actions);
        for action in actions.drain(..) {
            if let Some(next) = world.next_state(&state, action)
                && seen.insert(next.clone())
            {
                pending.push(next);
            }
        }
    }
    reached
}

#[test]
fn reading_the_metadata_log_reaches_the_same_states_as_metadata_messages() {
    for bounds in [ELECTS, CRASHES] {
        let by_messages = reached(bounds);
        let by_log = reached(Bounds { metadata: Metadata::Log, ..bounds });
        assert!(by_messages == by_log, "{} by messages, {} by the log", by_messages.len(), by_log.len());
    }
}
