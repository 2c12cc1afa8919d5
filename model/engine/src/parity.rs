//! Checks that a protocol behaves the same under [`World`] and under Stateright's `ActorModel`.
//!
//! [`compare`] requires actors that set their own timers, and small bounds. It steps both models through every
//! reachable state. They must agree on the initial state, the order of the actions, and the result of each action. A
//! path of indices then means the same in both, and their state counts are equal.
//!
//! `ActorModel` silently drops a step that has no effect. Here such a step is an error that names the event.

use std::collections::{BTreeMap, HashSet, VecDeque};
use std::fmt::{Debug, Display};

use stateright::actor::{
    Actor, ActorModel, ActorModelAction, ActorModelState, Envelope as ActorEnvelope, LossyNetwork, Network,
};
use stateright::{Checker, Expectation, Model, Property};

use crate::actors::actor_model;
use crate::path::Indices;
use crate::protocol::Protocol;
use crate::world::{Action, ActionOf, Envelope, World, WorldState, index_of};

type Reference<P> = ActorModel<<P as Protocol>::Actor, (), ()>;
type ReferenceAction<P> = ActorModelAction<<P as Protocol>::Msg, <P as Protocol>::Timer, ()>;

/// The state counts on which both models agree.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Counts {
    /// The number of distinct states.
    pub unique: usize,
    /// The number of states generated, including duplicates and the initial state.
    pub generated: usize,
    /// The number of states on a shortest path to the deepest state.
    pub depth: usize,
}

/// Builds a Stateright `ActorModel` from [`Protocol::actors`]. For a built-in protocol, use [`actor_model`].
pub fn reference<P: Protocol>(protocol: &P) -> Reference<P> {
    ActorModel::new((), ())
        .actors(protocol.actors().iter().cloned())
        .init_network(Network::new_unordered_nonduplicating([]))
        .lossy_network(if protocol.lossy() { LossyNetwork::Yes } else { LossyNetwork::No })
        .property(Expectation::Sometimes, "exhausted", |_, _| false)
}

/// Compares both models in every reachable state, then compares Stateright's state counts for them.
///
/// The error describes the first difference.
pub fn compare<P>(protocol: &P) -> Result<Counts, String>
where
    P: Protocol,
    P::ActorState: Send + Sync,
{
    let reference = reference(protocol);
    let mut world = World::new(protocol.clone());
    world.marks = false;
    side_by_side(&world, &reference)?;
    if let Some(event) = world.control.ignored.get() {
        return Err(format!("a handler ignores an event, which ActorModel takes for no step: {event}"));
    }
    world.properties = vec![Property::sometimes("exhausted", |_, _| false)];
    let ours = world.checker().threads(1).spawn_bfs().join();
    let theirs = reference.checker().threads(1).spawn_bfs().join();
    let ours = Counts { unique: ours.unique_state_count(), generated: ours.state_count(), depth: ours.max_depth() };
    let theirs =
        Counts { unique: theirs.unique_state_count(), generated: theirs.state_count(), depth: theirs.max_depth() };
    if ours == theirs { Ok(ours) } else { Err(format!("World counts {ours:?}, ActorModel {theirs:?}")) }
}

fn side_by_side<P: Protocol>(world: &World<P>, reference: &Reference<P>) -> Result<(), String> {
    let mut seen = HashSet::new();
    let mut pending = VecDeque::new();
    let starts = (world.init_states(), reference.init_states());
    equal("the number of initial states", &starts.0.len(), &starts.1.len())?;
    for pair in starts.0.into_iter().zip(starts.1) {
        pending.push_back((pair.0, pair.1, String::new()));
    }
    while let Some((ours, theirs, path)) = pending.pop_front() {
        same_state(world, &ours, &theirs).map_err(|difference| format!("after {path}: {difference}"))?;
        if !seen.insert(ours.clone()) {
            continue;
        }
        let (mut our_actions, mut their_actions) = (Vec::new(), Vec::new());
        world.actions(&ours, &mut our_actions);
        reference.actions(&theirs, &mut their_actions);
        let translated: Vec<_> = their_actions.iter().map(translate::<P>).collect();
        let listed: Vec<_> = our_actions.iter().copied().map(Some).collect();
        equal(format_args!("the actions after {path}"), &listed, &translated)?;
        for (index, (our_action, their_action)) in our_actions.into_iter().zip(their_actions).enumerate() {
            let described = world.protocol.describe_action(&our_action);
            let path = format!("{path}/{index}");
            match (world.next_state(&ours, our_action), reference.next_state(&theirs, their_action)) {
                (Some(our_next), Some(their_next)) => pending.push_back((our_next, their_next, path)),
                (None, None) => {}
                (Some(_), None) => {
                    return Err(format!("after {path}: ActorModel takes this for no step, so it ignores: {described}"));
                }
                (None, Some(_)) => return Err(format!("after {path}: World takes this for no step: {described}")),
            }
        }
    }
    Ok(())
}

/// Follows a path in the checker's model and in [`actor_model`]. The error describes the first difference.
pub fn compare_path<P: Protocol>(protocol: &P, path: &Indices) -> Result<(), String> {
    let (world, model) = (World::new(protocol.clone()), actor_model(protocol).map_err(|error| error.to_string())?);
    let (mut ours, mut theirs) = (world.initial(), model.init_states().remove(0));
    for &index in &path.0[1..] {
        same_state(&world, &ours, &theirs)?;
        let (mut our_actions, mut their_actions) = (Vec::new(), Vec::new());
        world.actions(&ours, &mut our_actions);
        model.actions(&theirs, &mut their_actions);
        let action = our_actions[index];
        equal("the number of actions", &our_actions.len(), &their_actions.len())?;
        let same = their_actions.into_iter().find(|other| translate::<P>(other) == Some(action));
        ours = world.next_state(&ours, action).ok_or("World takes no step")?;
        theirs = same.and_then(|same| model.next_state(&theirs, same)).ok_or("ActorModel takes no step")?;
    }
    same_state(&world, &ours, &theirs)
}

fn equal<T: PartialEq + Debug>(what: impl Display, ours: &T, theirs: &T) -> Result<(), String> {
    if ours == theirs { Ok(()) } else { Err(format!("{what}: World has {ours:?}, ActorModel {theirs:?}")) }
}

/// Converts an `ActorModel` action. Returns `None` for crashes, recoveries and random choices, which [`World`] does not
/// have.
fn translate<P: Protocol>(action: &ReferenceAction<P>) -> Option<ActionOf<P>> {
    match action {
        ActorModelAction::Drop(ActorEnvelope { src, dst, msg }) => {
            Some(Action::Drop(Envelope { src: index_of(*src), dst: index_of(*dst), msg: *msg }))
        }
        ActorModelAction::Deliver { src, dst, msg } => {
            Some(Action::Deliver(Envelope { src: index_of(*src), dst: index_of(*dst), msg: *msg }))
        }
        ActorModelAction::Timeout(id, timer) => Some(Action::Timeout(index_of(*id), *timer)),
        ActorModelAction::Crash(_) | ActorModelAction::Recover(_) | ActorModelAction::SelectRandom { .. } => None,
    }
}

fn same_state<P, A>(world: &World<P>, ours: &WorldState<P>, theirs: &ActorModelState<A>) -> Result<(), String>
where
    P: Protocol,
    A: Actor<Msg = P::Msg, Timer = P::Timer, State = P::ActorState>,
{
    equal("the number of actors", &world.protocol.actors().len(), &theirs.actor_states.len())?;
    for (index, their_state) in theirs.actor_states.iter().enumerate() {
        let id = u8::try_from(index).unwrap_or(u8::MAX);
        equal(format_args!("the state of actor {index}"), &world.protocol.actor_state(&ours.actors, id), their_state)?;
        let mut our_timers = Vec::new();
        world.protocol.timers(&ours.actors, id, &mut |timer| our_timers.push(timer));
        let mut their_timers: Vec<_> = theirs.timers_set[index].iter().copied().collect();
        our_timers.sort_unstable();
        their_timers.sort_unstable();
        equal(format_args!("the timers of actor {index}"), &our_timers, &their_timers)?;
    }
    let mut in_flight = BTreeMap::new();
    for envelope in &ours.network {
        *in_flight.entry(*envelope).or_insert(0_usize) += 1;
    }
    // Avoid `iter_all`: in Stateright 0.31 it yields an extra copy of a message that is in flight more than once.
    let Network::UnorderedNonDuplicating(multiset) = &theirs.network else {
        return Err("ActorModel has another kind of network".to_owned());
    };
    let theirs_in_flight = multiset.iter().map(|(envelope, number)| {
        let ActorEnvelope { src, dst, msg } = envelope;
        (Envelope { src: index_of(*src), dst: index_of(*dst), msg: *msg }, *number)
    });
    let theirs_in_flight = theirs_in_flight.collect();
    equal("the messages in flight", &in_flight, &theirs_in_flight)
}
