//! Every protocol has the same state counts and the same action order under [`World`] and Stateright's `ActorModel`.

use std::borrow::Cow;
use std::collections::HashSet;
use std::time::Duration;

use fencepost_model::engine::protocol::Protocol;
use fencepost_model::engine::simulate::random_path;
use fencepost_model::engine::world::{Action, ActionOf, Envelope, World};
use fencepost_model::protocols::replication::Replication;
use fencepost_model::protocols::replication::actors::Actors;
use fencepost_model::protocols::replication::bounds::{Bounds, Metadata};
use fencepost_model::protocols::replication::message::Msg;
use fencepost_model::protocols::replication::rules::KAFKA;
use fencepost_model::protocols::{compaction, consumer, fencing};
use stateright::actor::{Actor, ActorModel, ActorModelAction, Command, Id, Network, Out};
use stateright::{Checker, Expectation, Model, Property};

/// Lists an actor's timers from its own state alone.
type Timers<P> = fn(&<P as Protocol>::Actor, &<P as Protocol>::ActorState, &mut dyn FnMut(<P as Protocol>::Timer));

/// An actor that sets and cancels its timers, as `ActorModel` requires. [`World`] derives them from the state instead.
#[derive(Clone)]
struct WithTimers<P: Protocol> {
    actor: P::Actor,
    timers: Timers<P>,
}

impl<P: Protocol> WithTimers<P> {
    fn timers(&self, state: &P::ActorState) -> Vec<P::Timer> {
        let mut timers = Vec::new();
        (self.timers)(&self.actor, state, &mut |timer| timers.push(timer));
        timers
    }

    fn forward(&self, before: &[P::Timer], state: &P::ActorState, inner: Out<P::Actor>, out: &mut Out<Self>) {
        for command in inner {
            if let Command::Send(dst, msg) = command {
                out.send(dst, msg);
            }
        }
        let after = self.timers(state);
        for timer in after.iter().filter(|timer| !before.contains(timer)) {
            out.set_timer(*timer, Duration::ZERO..Duration::ZERO);
        }
        for timer in before.iter().filter(|timer| !after.contains(timer)) {
            out.cancel_timer(*timer);
        }
    }
}

impl<P: Protocol> Actor for WithTimers<P> {
    type Msg = P::Msg;
    type State = P::ActorState;
    type Timer = P::Timer;
    type Random = ();
    type Storage = ();

    fn on_start(&self, id: Id, storage: &Option<()>, out: &mut Out<Self>) -> Self::State {
        let mut inner = Out::new();
        let state = self.actor.on_start(id, storage, &mut inner);
        self.forward(&[], &state, inner, out);
        state
    }

    fn on_msg(&self, id: Id, state: &mut Cow<'_, Self::State>, src: Id, msg: P::Msg, out: &mut Out<Self>) {
        let (before, mut inner) = (self.timers(state), Out::new());
        self.actor.on_msg(id, state, src, msg, &mut inner);
        self.forward(&before, state, inner, out);
    }

    fn on_timeout(&self, id: Id, state: &mut Cow<'_, Self::State>, timer: &P::Timer, out: &mut Out<Self>) {
        let (mut before, mut inner) = (self.timers(state), Out::new());
        before.retain(|other| other != timer);
        self.actor.on_timeout(id, state, timer, &mut inner);
        self.forward(&before, state, inner, out);
    }
}

fn translate<P: Protocol>(action: &ActionOf<P>) -> ActorModelAction<P::Msg, P::Timer, ()> {
    let id = |index: u8| Id::from(usize::from(index));
    match *action {
        Action::Deliver(Envelope { src, dst, msg }) => ActorModelAction::Deliver { src: id(src), dst: id(dst), msg },
        Action::Timeout(actor, timer) => ActorModelAction::Timeout(id(actor), timer),
        Action::Drop(_) => panic!("no protocol has a lossy network"),
    }
}

fn counts<M: Model>(checker: &impl Checker<M>) -> [usize; 3] {
    [checker.unique_state_count(), checker.state_count(), checker.max_depth()]
}

/// Exhausts the `small` configurations under both models, and follows random paths of the `large` one in both.
fn compare<P: Protocol<ActorState: Send + Sync>>(small: &[P], large: &P, timers: Timers<P>) {
    let models = |protocol: &P| {
        let theirs = ActorModel::new((), ())
            .actors(protocol.actors().iter().map(|actor| WithTimers::<P> { actor: actor.clone(), timers }))
            .init_network(Network::new_unordered_nonduplicating([]))
            .property(Expectation::Sometimes, "never", |_, _| false);
        let properties = vec![Property::sometimes("never", |_, _| false)];
        // `ActorModel` does not record violations of step properties in its states.
        (World { properties, marks: false, ..World::new(protocol.clone()) }, theirs)
    };
    for (ours, theirs) in small.iter().map(models) {
        let expected = counts(&theirs.checker().spawn_bfs().join());
        assert_eq!(counts(&ours.checker().spawn_bfs().join()), expected);
        assert!(expected[0] > 100);
    }
    let (ours, theirs) = models(large);
    for seed in 0..40 {
        let (mut state, mut their_state) = (ours.init_states().remove(0), theirs.init_states().remove(0));
        for &index in &random_path(large, seed, 0, 40).0[1..] {
            let (mut actions, mut their_actions) = (Vec::new(), Vec::new());
            ours.actions(&state, &mut actions);
            theirs.actions(&their_state, &mut their_actions);
            assert_eq!(actions.iter().map(translate::<P>).collect::<Vec<_>>(), their_actions);
            state = ours.next_state(&state, actions[index]).expect("a successor");
            their_state = theirs.next_state(&their_state, their_actions.swap_remove(index)).expect("a successor");
        }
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
    compare(&small.map(new), &new(large), |actor, state, each| state.timers(&actor.setting, actor.role, each));
}

#[test]
#[ignore = "runs in the regression run"]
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
    compare(&small.map(new), &new(large), |actor, state, each| state.timers(&actor.setting, actor.part, each));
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
    compare(&small.map(new), &new(large), |actor, state, each| state.timers(&actor.setting, each));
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
    compare(&small, &replication(large), |actor, state, each| state.timers(&actor.setting, actor.part, each));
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
