//! Numbers a protocol's local states and events, and calls its functions. The rest of the search sees only the numbers, so
//! it is compiled once for all protocols.
//!
//! Each actor is one level of the decision diagram. If an actor's timers read another actor, each of its steps would
//! depend on two levels, so it keeps a copy of that actor's state instead. With `Reads::PRUNES`, the copy has only the
//! entries that the reader still needs, and the last actor itself has none.

use std::cell::{RefCell, RefMut};

use smallvec::SmallVec;
use stateright::Model;

use super::diagram::UNKNOWN;
use super::levels::{Level, read_by};
use super::memory::numbered_growth;
use super::{Numbered, narrow, number};
use crate::flags::PropertyFlags;
use crate::reads::{Forget, Forgetter, Hints, Needs, Piece, Reads, Scope};
use crate::world::{Action, ActionOf, Envelope, Network, World, WorldState, timers_of};

/// An actor's state, and its copy of the actor that its timers read ([`UNKNOWN`] if there is none).
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct Local {
    pub(super) state: u32,
    pub(super) copy: u32,
}

impl Local {
    const NONE: Self = Self { state: UNKNOWN, copy: UNKNOWN };
}

/// A state of the whole system, with its actor states and messages replaced by their numbers.
#[derive(Default)]
pub(super) struct Parts {
    /// Each actor's state, indexed by the actor's level in the decision diagram. A channel has [`Local::NONE`].
    pub(super) locals: SmallVec<Local, 8>,
    /// The messages in flight, each as the number of the event that delivers it.
    pub(super) messages: SmallVec<u32, 16>,
    pub(super) violated: u32,
}

#[derive(Clone, Copy)]
pub(super) struct Event {
    /// The decision diagram level of the actor that handles the event.
    pub(super) level: usize,
    /// For a message, the level that stores it: its channel's, or else the lower one of its sender's and its receiver's.
    pub(super) home: Option<usize>,
    /// The other levels that decide whether this step violates a property, one bit each.
    pub(super) reads: u16,
}

pub(super) struct Step {
    pub(super) local: Local,
    pub(super) sent: Vec<u32>,
    /// The acting actor's new state, for the actors that keep a copy of it. [`UNKNOWN`] if there is nothing to update.
    pub(super) published: u32,
    /// The properties that the step violates, one bit each. Always 0 if that depends on another actor: `judge` checks
    /// such steps later.
    pub(super) violated: u32,
}

pub(super) trait Actors {
    /// The number of actors and channels.
    fn levels(&self) -> usize;
    /// False for a channel, and for the level below the last.
    fn is_actor(&self, level: usize) -> bool;
    /// Returns the level of the actor whose state the actor at `level` keeps a copy of, if any.
    fn source(&self, level: usize) -> Option<usize>;
    /// The events so far, by their numbers.
    fn events(&self) -> &[Event];
    fn event(&self, event: u32) -> Event {
        self.events()[event as usize]
    }
    /// The timers that are set, and true if one of them rules out quiescence.
    fn timers(&mut self, level: usize, local: Local) -> (Vec<u32>, bool);
    fn step(&mut self, local: Local, event: u32) -> Step;
    /// Returns `local` with its copy of another actor's state updated from `published`.
    fn learn(&mut self, level: usize, local: Local, published: u32) -> Local;
    fn progress(&self, local: Local) -> u32;
    /// Returns a number for what the properties read of this actor. `None` means that they may read its whole state.
    fn actor_view(&mut self, local: Local) -> Option<u32>;
    /// Returns a number for what the properties read of these messages. `None` means that they may read the messages in
    /// full.
    fn mail_view(&mut self, messages: &[u32]) -> Option<u32>;
    /// True if the properties may read the whole state while these messages are in flight, unless a set timer rules out
    /// quiescence (`Hints::is_busy`).
    fn reads_everything(&self, messages: &[u32]) -> bool;
    fn flags(&self, state: &Parts, open: PropertyFlags) -> PropertyFlags;
    /// Takes `event` in `state`. Returns the bits that it sets in `WorldState::violated`, and those of these properties
    /// that then fail.
    fn violations(&self, state: &Parts, event: u32) -> (u32, u64);
    /// The state after the actions with these indices.
    fn parts_after(&mut self, path: &[usize]) -> Parts;
    /// The number of actions after a path, and those of `properties` that fail there.
    fn after(&self, path: &[usize], properties: u64) -> (usize, u64);
    fn describe(&self, state: &Parts) -> String;
    fn ignored(&self) -> Option<String>;
    /// The bytes that the tables will soon allocate at once.
    fn growth(&self) -> usize;
}

pub(super) struct Typed<P: Reads> {
    world: World<P>,
    hints: Hints<P>,
    initial: WorldState<P>,
    levels: Vec<Level>,
    forgetter: Option<Forgetter<P>>,
    /// The model's function, if it also gets each `Piece::Backlog`.
    lean: Option<Forget<P>>,
    states: Numbered<P::ActorState>,
    actions: Numbered<ActionOf<P>>,
    events: Vec<Event>,
    views: Numbered<P::View>,
    /// The last actor's initial state without entries. Copies and published entries are built on it.
    blank: P::ActorState,
    /// The last state that was assembled, with each level's part. The next one usually differs in a single actor.
    assembled: RefCell<(WorldState<P>, Vec<Local>)>,
}

impl<P: Reads> Typed<P> {
    pub(super) fn new(world: World<P>, levels: Vec<Level>, forgetter: Option<Forgetter<P>>, lean: bool) -> Self {
        let hints = world.protocol.hints();
        let lean = hints.forgetting.forget.filter(|_| lean);
        let initial = forgetter.as_ref().map_or_else(|| world.initial(), |forgetter| forgetter.initial(&world));
        let mut blank = world.protocol.actor_state(&initial.actors, levels[0].actor().expect("an actor is on top"));
        P::prune(&mut blank, u32::MAX);
        let (states, actions, views) = (Numbered::default(), Numbered::default(), Numbered::default());
        let (assembled, events) = (RefCell::new((initial.clone(), vec![Local::NONE; levels.len()])), Vec::new());
        Self { world, hints, initial, levels, forgetter, lean, states, actions, events, views, blank, assembled }
    }

    fn level(&self, id: u8) -> usize {
        self.position(Level::Actor(id)).expect("a message goes to an actor")
    }

    fn position(&self, level: Level) -> Option<usize> {
        self.levels.iter().position(|other| *other == level)
    }

    fn id(&self, level: usize) -> u8 {
        self.levels[level].actor().expect("a channel has no state and takes no step")
    }

    /// The step properties that this search records, one bit each.
    fn marks(&self) -> u32 {
        self.forgetter.as_ref().map_or(u32::MAX, |forgetter| forgetter.marks)
    }

    fn state(&self, number: u32) -> &P::ActorState {
        &self.states[number as usize]
    }

    fn number_event(&mut self, action: ActionOf<P>) -> u32 {
        let event = number(&mut self.actions, action);
        if event == narrow(self.events.len()) {
            let level = self.level(action.actor());
            let home = if let Action::Deliver(Envelope { src, dst, .. }) = action {
                self.position(Level::channel(src, dst)).or(Some(level.max(self.level(src))))
            } else {
                None
            };
            let reads = match self.world.protocol.step_reads(&action) {
                Scope::Own => 0,
                Scope::Actor(other) => 1 << self.level(other),
                Scope::Everything => (1 << self.levels.len()) - 1,
            };
            self.events.push(Event { level, home, reads: reads & !(1 << level) });
        }
        event
    }

    fn network(&self, messages: &[u32]) -> Network<P::Msg> {
        let envelope = |event: &u32| -> Envelope<P::Msg> {
            let Action::Deliver(envelope) = self.actions[*event as usize] else { unreachable!("it is a message") };
            envelope
        };
        let mut network: Network<_> = messages.iter().map(envelope).collect();
        network.sort_unstable();
        network
    }

    fn merged(&self, mut state: P::ActorState, entries: &P::ActorState) -> P::ActorState {
        self.hints.merge_entries.expect("`order` has checked it")(&mut state, entries);
        state
    }

    /// Returns the number of the copy of `source`, another actor's state, that the actor at `level` keeps while it is
    /// in `state`.
    fn copy(&mut self, level: usize, state: u32, mut source: P::ActorState) -> u32 {
        if P::PRUNES {
            let unneeded = P::unneeded(self.id(level), self.state(state), &source);
            P::prune(&mut source, unneeded);
        }
        number(&mut self.states, source)
    }

    /// In a lean search, clears the data that no later step reads.
    fn cleared(&mut self, level: usize, local: Local) -> Local {
        let Some(forget) = self.lean else { return local };
        if local.copy == UNKNOWN {
            return local;
        }
        let (mut state, mut copy) = (self.state(local.state).clone(), self.state(local.copy).clone());
        forget(&self.world.protocol, Needs::ALL, Piece::Backlog(self.id(level), &mut state, &mut copy));
        Local { state: number(&mut self.states, state), copy: number(&mut self.states, copy) }
    }

    /// The initial state with one actor replaced. It serves for functions that read only that actor.
    fn alone(&self, level: usize, state: &P::ActorState) -> WorldState<P> {
        let mut whole = WorldState { actors: self.initial.actors.clone(), network: Network::new(), violated: 0 };
        self.world.protocol.set_actor_state(&mut whole.actors, self.id(level), state.clone());
        whole
    }

    fn assemble(&self, parts: &Parts) -> RefMut<'_, WorldState<P>> {
        let mut assembled = self.assembled.borrow_mut();
        let (whole, locals) = &mut *assembled;
        // The top actor comes last, because setting it drops the entries that the others do not need.
        for (level, local) in parts.locals.iter().enumerate().rev().filter(|(_, local)| **local != Local::NONE) {
            let has_entries = P::PRUNES && level == 0;
            if std::mem::replace(&mut locals[level], *local).state == local.state && !has_entries {
                continue;
            }
            let mut state = self.state(local.state).clone();
            if has_entries {
                let readers = parts.locals[1..].iter().filter(|other| **other != Local::NONE);
                state = readers.fold(state, |state, other| self.merged(state, self.state(other.copy)));
            }
            self.world.protocol.set_actor_state(&mut whole.actors, self.id(level), state);
        }
        (whole.network, whole.violated) = (self.network(&parts.messages), parts.violated);
        RefMut::map(assembled, |(whole, _)| whole)
    }

    fn walk(&self, path: &[usize]) -> WorldState<P> {
        path.iter().fold(self.initial.clone(), |state, index| {
            let mut actions = Vec::new();
            self.world.actions(&state, &mut actions);
            match &self.forgetter {
                Some(forgetter) => forgetter.step(&self.world, &state, &actions[*index]),
                None => self.world.next_state(&state, actions[*index]).expect("a listed action can be taken"),
            }
        })
    }
}

impl<P: Reads> Actors for Typed<P> {
    fn levels(&self) -> usize {
        self.levels.len()
    }

    fn is_actor(&self, level: usize) -> bool {
        self.levels.get(level).is_some_and(|level| level.actor().is_some())
    }

    fn source(&self, level: usize) -> Option<usize> {
        read_by(&self.world.protocol, self.levels.get(level)?.actor()?).map(|id| self.level(id))
    }

    fn events(&self) -> &[Event] {
        &self.events
    }

    fn timers(&mut self, level: usize, local: Local) -> (Vec<u32>, bool) {
        let Some(id) = self.levels[level].actor() else { return (Vec::new(), false) };
        let mut whole = self.alone(level, self.state(local.state));
        if let Some(source) = self.source(level) {
            self.world.protocol.set_actor_state(&mut whole.actors, self.id(source), self.state(local.copy).clone());
        }
        let timers = timers_of(&self.world.protocol, &whole.actors, id);
        let busy = timers.iter().any(self.hints.is_busy);
        (timers.into_iter().map(|timer| self.number_event(Action::Timeout(id, timer))).collect(), busy)
    }

    fn step(&mut self, local: Local, event: u32) -> Step {
        let (action, Event { level, reads, .. }) = (self.actions[event as usize], self.event(event));
        let (old, mut sent) = (self.state(local.state), Network::new());
        let mut new = match &self.forgetter {
            Some(forgetter) => forgetter.react(&self.world, old, &action, &mut |envelope| sent.push(envelope)),
            None => self.world.react(old, &action, |envelope| sent.push(envelope)).into_owned(),
        };
        let mut violated = 0;
        if reads == 0 && self.marks() != 0 && self.world.protocol.may_violate(old, &action) {
            let (mut before, mut after) = (self.alone(level, old), self.alone(level, &new));
            before.network.extend(if let Action::Deliver(envelope) = action { Some(envelope) } else { None });
            sent.iter().for_each(|envelope| after.send(*envelope));
            violated = self.world.protocol.step_violations(&before, &action, &after) & self.marks();
        }
        let mut published = UNKNOWN;
        if P::PRUNES && level == 0 {
            let entries = self.merged(self.blank.clone(), &new);
            if entries != self.blank {
                published = number(&mut self.states, entries);
            }
            P::prune(&mut new, u32::MAX);
        }
        let state = number(&mut self.states, new);
        if !P::PRUNES && state != local.state {
            published = state;
        }
        let outdated = P::PRUNES && level > 0 && state != local.state;
        let copy = if outdated { self.copy(level, state, self.state(local.copy).clone()) } else { local.copy };
        let sent = sent.into_iter().map(|envelope| self.number_event(Action::Deliver(envelope))).collect();
        Step { local: self.cleared(level, Local { state, copy }), sent, published, violated }
    }

    fn learn(&mut self, level: usize, local: Local, published: u32) -> Local {
        if !P::PRUNES {
            return Local { copy: published, ..local };
        }
        let entries = self.merged(self.state(local.copy).clone(), self.state(published));
        let copy = self.copy(level, local.state, entries);
        self.cleared(level, Local { copy, ..local })
    }

    fn progress(&self, local: Local) -> u32 {
        if local == Local::NONE { 0 } else { (self.hints.progress)(self.state(local.state)) }
    }

    fn actor_view(&mut self, local: Local) -> Option<u32> {
        let view = self.world.protocol.actor_view(self.states.get_index(local.state as usize)?)?;
        Some(number(&mut self.views, view))
    }

    fn mail_view(&mut self, messages: &[u32]) -> Option<u32> {
        if !self.hints.network_views_combine {
            return None;
        }
        let view = self.world.protocol.network_view(&self.network(messages))?;
        Some(number(&mut self.views, view))
    }

    fn reads_everything(&self, messages: &[u32]) -> bool {
        self.world.protocol.network_view(&self.network(messages)).is_none()
    }

    fn flags(&self, state: &Parts, open: PropertyFlags) -> PropertyFlags {
        open.of(&self.world, &self.assemble(state))
    }

    fn violations(&self, state: &Parts, event: u32) -> (u32, u64) {
        let own = self.state(state.locals[self.event(event).level].state);
        if !self.world.protocol.may_violate(own, &self.actions[event as usize]) {
            return (0, 0);
        }
        let mut before = self.assemble(state);
        before.violated = 0;
        let after = self.world.next_state(&before, self.actions[event as usize]).expect("the event is enabled");
        let marks = after.violated & self.marks();
        (marks, PropertyFlags { failed: marks.into(), applied: 0 }.of(&self.world, &after).failed)
    }

    fn parts_after(&mut self, path: &[usize]) -> Parts {
        let whole = self.walk(path);
        let mut parts = Parts { violated: whole.violated, ..Parts::default() };
        for level in 0..self.levels.len() {
            let Some(id) = self.levels[level].actor() else {
                parts.locals.push(Local::NONE);
                continue;
            };
            let mut own = self.world.protocol.actor_state(&whole.actors, id);
            if P::PRUNES && level == 0 {
                P::prune(&mut own, u32::MAX);
            }
            let state = number(&mut self.states, own);
            let copy = self.source(level).map_or(UNKNOWN, |source| {
                let source = self.world.protocol.actor_state(&whole.actors, self.id(source));
                let source = if P::PRUNES { self.merged(self.blank.clone(), &source) } else { source };
                self.copy(level, state, source)
            });
            parts.locals.push(self.cleared(level, Local { state, copy }));
        }
        parts.messages = whole.network.iter().map(|envelope| self.number_event(Action::Deliver(*envelope))).collect();
        parts
    }

    fn after(&self, path: &[usize], properties: u64) -> (usize, u64) {
        let (state, mut actions) = (self.walk(path), Vec::new());
        self.world.actions(&state, &mut actions);
        (actions.len(), PropertyFlags { failed: properties, applied: 0 }.of(&self.world, &state).failed)
    }

    fn describe(&self, state: &Parts) -> String {
        format!("{:?}", self.assemble(state))
    }

    fn ignored(&self) -> Option<String> {
        self.world.control.ignored.get().cloned()
    }

    fn growth(&self) -> usize {
        numbered_growth(&self.states) + numbered_growth(&self.actions) + numbered_growth(&self.views)
    }
}
