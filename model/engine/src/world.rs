//! The Stateright [`Model`] that runs the actors of every protocol.
//!
//! A protocol is a set of Stateright [`Actor`]s. Stateright's `ActorModel` can also run them, unless one reads
//! another's state; see [`actors`](super::actors). But `ActorModel` is about 2.5 times as expensive,
//! its states cannot be sent to another process, and it has pitfalls (see `docs/internals/architecture.md`).
//! [`World`] has the same semantics, and lists actions in the same order:
//!
//! 1. dropping each message in flight, if the network is lossy;
//! 2. delivering each message in flight, sorted by sender, receiver and content;
//! 3. firing each timer that is set, sorted by actor and timer.
//!
//! The network is a sorted multiset of envelopes. It reorders messages, but does not duplicate them. [`World`]
//! deliberately differs from `ActorModel` in two ways:
//!
//! - Timers are computed from an actor's state ([`Protocol::timers`]), so they are neither stored nor hashed.
//!   A timer that an actor sets or cancels must agree with them.
//! - A step can violate a property ([`Protocol::step_violations`]), and the next state records that in a bit. All these
//!   bits stay zero in a correct protocol.

use std::borrow::Cow;
use std::fmt::{self, Write as _};
use std::hash::{Hash, Hasher};
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, OnceLock};

use serde::{Deserialize, Serialize};
use smallvec::SmallVec;
use stateright::actor::{Actor, Command, Id, Out};
use stateright::{Model, Path, Property};

use crate::commands::{self, TimerCommand};
use crate::condition::observation;
use crate::copying::copied;
use crate::copying::overwrite;
use crate::protocol::{Claim, Protocol, Walk};
use crate::shortcuts::Shortcuts;

/// Fingerprints states within one process. Its seeds are fixed, so that a run can be repeated.
pub(super) const STATE_HASHER: ahash::RandomState =
    ahash::RandomState::with_seeds(0x6665_6e63, 0x6570_6f73, 0x745f_6d6f, 0x6465_6c73);

/// Stateright's id for the actor with this index.
#[inline]
#[must_use]
pub fn to(index: u8) -> Id {
    Id::from(usize::from(index))
}

#[inline]
#[must_use]
pub fn index_of(id: Id) -> u8 {
    u8::try_from(usize::from(id)).expect("an actor's index fits a byte")
}

/// A message in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Envelope<M> {
    /// The index of the sending actor.
    pub src: u8,
    /// The index of the receiving actor.
    pub dst: u8,
    /// The payload.
    pub msg: M,
}

/// The messages in flight. They are sorted, so equal messages are adjacent.
pub type Network<M> = SmallVec<Envelope<M>, 6>;

/// The state of the whole system: all actors and the network.
#[derive(Serialize, Deserialize)]
#[serde(bound = "")]
pub struct WorldState<P: Protocol> {
    /// The local states of the actors, packed by the protocol.
    pub actors: P::Actors,
    /// The messages in flight.
    pub network: Network<P::Msg>,
    /// The step properties violated on the path to this state, one bit each. See [`Protocol::step_violations`].
    pub violated: u32,
}

impl<P: Protocol> Clone for WorldState<P> {
    fn clone(&self) -> Self {
        Self { actors: self.actors.clone(), network: copied(&self.network), violated: self.violated }
    }

    #[inline]
    fn clone_from(&mut self, source: &Self) {
        self.actors.clone_from(&source.actors);
        overwrite(&mut self.network, &source.network);
        self.violated = source.violated;
    }
}

impl<P: Protocol> PartialEq for WorldState<P> {
    fn eq(&self, other: &Self) -> bool {
        self.actors == other.actors && self.network == other.network && self.violated == other.violated
    }
}

impl<P: Protocol> Eq for WorldState<P> {}

#[deny(unused_variables)]
impl<P: Protocol> Hash for WorldState<P> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let Self { actors, network, violated } = self;
        actors.hash(hasher);
        // A slice hashes its length first, so a message cannot be confused with the next field.
        network.hash(hasher);
        violated.hash(hasher);
    }
}

impl<P: Protocol> fmt::Debug for WorldState<P> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        P::describe_state(self, formatter)
    }
}

/// One step of the system.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Action<M, T> {
    /// The network drops a message.
    Drop(Envelope<M>),
    /// The network delivers a message.
    Deliver(Envelope<M>),
    /// A timer fires at the actor with this index. Timers also model actions that an actor starts by itself.
    Timeout(u8, T),
}

impl<M, T> Action<M, T> {
    /// The actor that receives the message or owns the timer.
    pub fn actor(&self) -> u8 {
        let (Self::Drop(Envelope { dst: id, .. }) | Self::Deliver(Envelope { dst: id, .. }) | Self::Timeout(id, _)) =
            self;
        *id
    }
}

/// A step of the protocol `P`.
pub type ActionOf<P> = Action<<P as Protocol>::Msg, <P as Protocol>::Timer>;

/// The stop flag and the results of a search, shared with the thread that enforces its limits.
#[derive(Debug, Default)]
pub struct Control {
    /// Stops the search: once it is set, no state is expanded. The search is then reported as cut short.
    pub stop: AtomicBool,
    /// The properties that at least one state violated, one bit each. [`World::observe`] sets them.
    pub failed: AtomicU64,
    /// The properties whose antecedent at least one state met, one bit each. [`World::observe`] sets them.
    pub applied: AtomicU64,
    /// The first event whose handler neither changed state nor sent a message.
    ///
    /// `ActorModel` silently drops such a step, so a protocol must not have one.
    pub ignored: OnceLock<String>,
}

/// A protocol's actors and their network, as a Stateright model.
///
/// The protocol supplies the handlers, and the world adds the network and lists the actions. It lists a state's actions
/// in a fixed order, because a stored path is a list of indices into those lists. Every search must find the same
/// successors.
#[derive(Clone)]
pub struct World<P: Protocol> {
    /// The protocol with its variant, mutant and bounds.
    pub protocol: P,
    /// The properties that Stateright checks in this search.
    pub properties: Vec<Property<World<P>>>,
    /// True if states record violated step properties. It is false only in comparisons with `ActorModel`, which cannot
    /// record them.
    pub marks: bool,
    /// The stop flag and the results, shared with the thread that watches the search.
    pub control: Arc<Control>,
    /// Draws a path as SVG, for Stateright's explorer.
    pub draw: fn(&P, &Walk<P>) -> Option<String>,
}

impl<P: Protocol> World<P> {
    /// Creates a model of `protocol` with an empty list of properties.
    #[inline(never)]
    pub fn new(protocol: P) -> Self {
        Self { protocol, properties: Vec::new(), marks: true, control: Arc::default(), draw: |_, _| None }
    }

    /// Records in [`Control`] which properties a state violates and which antecedents it meets.
    ///
    /// A check is skipped if an earlier state has already set its bit.
    pub fn observe(&self, state: &WorldState<P>) {
        let failed = self.control.failed.load(Ordering::Relaxed);
        let applied = self.control.applied.load(Ordering::Relaxed);
        for (index, claim) in self.protocol.properties().iter().enumerate() {
            let bit = 1 << index;
            if failed & bit == 0 && !(claim.holds)(self, state) {
                self.control.failed.fetch_or(bit, Ordering::Relaxed);
            }
        }
        for (index, test) in (0..).map_while(|index| Some((index, observation(&self.protocol, index)?))) {
            if applied >> index & 1 == 0 && test(self, state) {
                self.control.applied.fetch_or(1 << index, Ordering::Relaxed);
            }
        }
    }

    /// Returns the properties that a state violates.
    pub fn violations<'a>(&'a self, state: &'a WorldState<P>) -> impl Iterator<Item = &'static Claim<P>> + 'a {
        self.protocol.properties().iter().filter(|claim| !(claim.holds)(self, state))
    }

    #[inline(never)]
    pub fn initial(&self) -> WorldState<P> {
        self.init_states().remove(0)
    }

    /// Like [`Model::next_state`], for a step that a property only supposes. Its events are not recorded.
    pub fn peek(&self, state: &WorldState<P>, action: ActionOf<P>) -> Option<WorldState<P>> {
        self.step(state, action, false)
    }

    #[inline(never)]
    fn step(&self, state: &WorldState<P>, action: ActionOf<P>, happens: bool) -> Option<WorldState<P>> {
        let mut next = state.clone();
        if !next.consume(&action) {
            return None;
        }
        self.run_actor(state, &action, &mut next, happens);
        self.mark(state, &action, &mut next);
        Some(next)
    }

    /// Like [`Model::next_state`] for one of the state's actions, but overwrites `next` and reuses its memory.
    #[inline]
    pub(crate) fn step_into(&self, state: &WorldState<P>, action: &ActionOf<P>, next: &mut WorldState<P>) {
        next.clone_from(state);
        assert!(next.consume(action), "a listed action can be taken");
        if !self.protocol.shortcuts().step_in_place(&state.actors, action, next) {
            self.run_actor(state, action, next, true);
        }
        self.mark(state, action, next);
    }

    #[inline]
    fn run_actor(&self, state: &WorldState<P>, action: &ActionOf<P>, next: &mut WorldState<P>, happens: bool) {
        if matches!(action, Action::Drop(_)) {
            return;
        }
        let local = self.protocol.actor_state(&state.actors, action.actor());
        let mut timers = Vec::new();
        let new = self.handle(&local, action, |envelope| next.send(envelope), &mut timers);
        if happens {
            self.record(&local, action, &new);
        }
        if let Cow::Owned(changed) = new {
            self.protocol.set_actor_state(&mut next.actors, action.actor(), changed);
        }
        if !timers.is_empty() {
            commands::require_timers(&self.protocol, &next.actors, action.actor(), &timers);
        }
    }

    #[inline]
    fn mark(&self, state: &WorldState<P>, action: &ActionOf<P>, next: &mut WorldState<P>) {
        if self.marks {
            next.violated |= self.protocol.step_violations(state, action, next);
        }
    }

    /// Runs the handler for a reachable step, and records the step's events. The handler sees only its actor's state and
    /// the action, so its result can be cached.
    #[inline]
    pub(crate) fn react<'a>(
        &self,
        local: &'a P::ActorState,
        action: &ActionOf<P>,
        send: impl FnMut(Envelope<P::Msg>),
    ) -> Cow<'a, P::ActorState> {
        let mut timers = Vec::new();
        let new = self.handle(local, action, send, &mut timers);
        self.record(local, action, &new);
        if !timers.is_empty() {
            // An actor's timers depend only on its own state, so the initial states can stand for the others.
            let mut actors = self.initial().actors;
            self.protocol.set_actor_state(&mut actors, action.actor(), new.as_ref().clone());
            commands::require_timers(&self.protocol, &actors, action.actor(), &timers);
        }
        new
    }

    #[inline]
    fn record(&self, before: &P::ActorState, action: &ActionOf<P>, after: &P::ActorState) {
        if let Some(events) = self.protocol.events() {
            events.record(&self.protocol, before, action, after);
        }
    }

    #[inline]
    fn handle<'a>(
        &self,
        local: &'a P::ActorState,
        action: &ActionOf<P>,
        mut send: impl FnMut(Envelope<P::Msg>),
        timers: &mut Vec<TimerCommand<P::Timer>>,
    ) -> Cow<'a, P::ActorState> {
        let me = action.actor();
        let actor = &self.protocol.actors()[usize::from(me)];
        let (mut local, mut out) = (Cow::Borrowed(local), Out::new());
        match action {
            Action::Deliver(Envelope { src, msg, .. }) => {
                actor.on_msg(to(me), &mut local, to(*src), *msg, &mut out);
            }
            Action::Timeout(_, timer) => actor.on_timeout(to(me), &mut local, timer, &mut out),
            Action::Drop(_) => unreachable!("no actor handles a lost message"),
        }
        let mut ignored = matches!(local, Cow::Borrowed(_));
        for command in out.iter() {
            if let Command::Send(dst, msg) = command {
                send(Envelope { src: me, dst: u8::try_from(usize::from(*dst)).unwrap_or(u8::MAX), msg: *msg });
                ignored = false;
            } else {
                commands::note(&self.protocol, me, command, timers);
            }
        }
        if ignored {
            self.control.ignored.get_or_init(|| self.protocol.describe_action(action));
        }
        local
    }
}

impl<P: Protocol> WorldState<P> {
    pub fn send(&mut self, envelope: Envelope<P::Msg>) {
        insert(&mut self.network, envelope);
    }

    /// Takes the action's message, if it has one, out of the network. Returns false if that message is not in flight.
    pub(crate) fn consume(&mut self, action: &ActionOf<P>) -> bool {
        let (Action::Deliver(envelope) | Action::Drop(envelope)) = action else { return true };
        self.place_of(envelope).map(|at| self.network.remove(at)).is_some()
    }

    /// Few messages are in flight, and testing for equality is cheaper than ordering them.
    pub(crate) fn place_of(&self, envelope: &Envelope<P::Msg>) -> Option<usize> {
        self.network.iter().position(|other| other == envelope)
    }
}

/// The timers that are set at the actor `id`. The compiler copies all guards into each caller of [`Protocol::timers`], so
/// the callers that do not run for every state share this one.
#[inline(never)]
pub(crate) fn timers_of<P: Protocol>(protocol: &P, actors: &P::Actors, id: u8) -> SmallVec<P::Timer, 8> {
    let mut timers = SmallVec::new();
    protocol.timers(actors, id, &mut |timer| timers.push(timer));
    timers
}

/// Puts a message in flight.
pub fn insert<M: Copy + Ord>(network: &mut Network<M>, envelope: Envelope<M>) {
    let at = network.partition_point(|other| *other <= envelope);
    network.insert(at, envelope);
}

impl<P: Protocol> Model for World<P> {
    type State = WorldState<P>;
    type Action = ActionOf<P>;

    #[inline(never)]
    fn init_states(&self) -> Vec<Self::State> {
        let mut network = Network::new();
        let mut states = Vec::new();
        let mut timers_by_actor = Vec::new();
        for (src, actor) in (0..).zip(self.protocol.actors()) {
            let mut out = Out::new();
            let mut timers = Vec::new();
            states.push(actor.on_start(to(src), &None, &mut out));
            for command in out.iter() {
                if let Command::Send(dst, msg) = command {
                    let dst = u8::try_from(usize::from(*dst)).unwrap_or(u8::MAX);
                    insert(&mut network, Envelope { src, dst, msg: *msg });
                } else {
                    commands::note(&self.protocol, src, command, &mut timers);
                }
            }
            if !timers.is_empty() {
                timers_by_actor.push((src, timers));
            }
        }
        let actors = self.protocol.pack(states);
        for (id, timers) in timers_by_actor {
            commands::require_timers(&self.protocol, &actors, id, &timers);
        }
        vec![WorldState { actors, network, violated: 0 }]
    }

    #[inline(never)]
    fn actions(&self, state: &Self::State, actions: &mut Vec<Self::Action>) {
        if self.control.stop.load(Ordering::Relaxed) {
            return;
        }
        if self.protocol.lossy() {
            distinct(&state.network, |envelope| actions.push(Action::Drop(envelope)));
        }
        distinct(&state.network, |envelope| actions.push(Action::Deliver(envelope)));
        for id in 0..u8::try_from(self.protocol.actors().len()).unwrap_or(u8::MAX) {
            self.protocol.timers(&state.actors, id, &mut |timer| actions.push(Action::Timeout(id, timer)));
        }
    }

    fn next_state(&self, state: &Self::State, action: Self::Action) -> Option<Self::State> {
        self.step(state, action, true)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        self.properties.clone()
    }

    fn within_boundary(&self, _: &Self::State) -> bool {
        !self.control.stop.load(Ordering::Relaxed)
    }

    fn format_action(&self, action: &Self::Action) -> String {
        self.protocol.describe_action(action)
    }

    fn format_step(&self, before: &Self::State, action: Self::Action) -> Option<String> {
        let after = self.next_state(before, action)?;
        let mut text = self.protocol.describe_step(before, &action, &after);
        for claim in self.violations(&after) {
            let _ = write!(text, "\n\nVIOLATES {} \"{}\"", claim.name(), claim.statement);
        }
        Some(format!("{text}\n\n{after:#?}"))
    }

    fn as_svg(&self, path: Path<Self::State, Self::Action>) -> Option<String> {
        (self.draw)(&self.protocol, &path.into_vec())
    }
}

fn distinct<M: Copy + Eq>(network: &Network<M>, mut each: impl FnMut(Envelope<M>)) {
    let mut previous = None;
    for envelope in network {
        if previous != Some(envelope) {
            each(*envelope);
        }
        previous = Some(envelope);
    }
}
