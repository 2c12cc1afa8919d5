//! The values in the decision diagram, which has one level per actor or channel, and what a step does to each level.
//!
//! A value is an actor's state with the messages that its level stores, which no actor below it sends or receives. So a step changes its own
//! level, and applies an *operation* (one change per level) to the levels below. The last level holds the bits of
//! `WorldState::violated`.

use std::ops::Range;

use foldhash::HashMap;
use smallvec::SmallVec;

use super::actors::{Actors, Local, Parts};
use super::diagram::{Cache, UNKNOWN};
use super::memory::{list_growth, map_growth, numbered_growth};
use super::{Numbered, narrow, number};

/// The number 0, which stands for the empty message list, for a change with no effect, and for an operation with no
/// effect.
pub(super) const NOTHING: u32 = 0;

/// An actor's state at its decision diagram level, without the messages in flight. Many values share one.
struct Place {
    level: usize,
    local: Local,
    timers: Box<[u32]>,
    busy: bool,
    progress: u32,
}

#[derive(Clone, Copy)]
struct Value {
    place: u32,
    mail: u32,
    progress: u32,
    /// The range in `Values::moves` of the steps that need no message from a lower level. The start is [`UNKNOWN`]
    /// until they are computed.
    moves: (u32, u32),
}

/// The effect of a step on one level of the decision diagram, such as an actor below the acting one.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
struct Change {
    /// The message that the step delivers, and so removes from this level. [`UNKNOWN`] if there is none.
    taken: u32,
    added: u32,
    published: u32,
    violated: u32,
}

const NO_CHANGE: Change = Change { taken: UNKNOWN, added: NOTHING, published: UNKNOWN, violated: 0 };

/// A step's result: the acting actor's new value, and the number of its changes to the lower levels of the decision
/// diagram.
pub(super) type Move = (u32, u32);

pub(super) struct Values {
    pub(super) actors: Box<dyn Actors>,
    /// The levels that take steps, one bit each.
    actor_levels: u32,
    place_numbers: HashMap<(usize, Local), u32>,
    places: Vec<Place>,
    value_numbers: HashMap<(u32, u32), u32>,
    all: Vec<Value>,
    /// A Bloom filter of each value's messages. Most values lack the message that a step needs, and this table answers
    /// that from the processor's cache.
    filters: Vec<u32>,
    /// Sorted lists of messages.
    lists: Numbered<SmallVec<u32, 4>>,
    changes: Numbered<Change>,
    /// Linked lists of changes, one per level. Each entry is the change to one level, and the list for the levels below
    /// it.
    operations: Numbered<(u32, u32)>,
    moves: Vec<Move>,
    /// Caches steps by `Place` and event. The result is the new `Place`, the change to that level's messages, and the
    /// changes to the lower levels.
    steps: HashMap<(u32, u32), [u32; 3]>,
    learned: HashMap<(u32, u32), u32>,
    /// For a value and a list of messages, the range in `moves` of their deliveries.
    deliveries: HashMap<(u32, u32), (u32, u32)>,
    edited: Cache,
    changed: Cache,
}

impl Values {
    pub(super) fn new(actors: Box<dyn Actors>) -> Self {
        Self {
            actor_levels: (0..actors.levels()).map(|level| u32::from(actors.is_actor(level)) << level).sum(),
            actors,
            place_numbers: HashMap::default(),
            places: Vec::new(),
            value_numbers: HashMap::default(),
            all: Vec::new(),
            filters: Vec::new(),
            lists: Numbered::from_iter([SmallVec::new()]),
            changes: Numbered::from_iter([NO_CHANGE]),
            operations: Numbered::from_iter([(NOTHING, NOTHING)]),
            moves: Vec::new(),
            steps: HashMap::default(),
            learned: HashMap::default(),
            deliveries: HashMap::default(),
            edited: Cache::new(),
            changed: Cache::new(),
        }
    }

    pub(super) fn len(&self) -> usize {
        self.all.len()
    }

    pub(super) fn has_actor(&self, level: usize) -> bool {
        self.actor_levels >> level & 1 == 1
    }

    /// The bytes that the tables will soon allocate at once.
    pub(super) fn growth(&self) -> usize {
        let lists = list_growth(&self.places) + list_growth(&self.all) + list_growth(&self.filters);
        let maps = map_growth(&self.place_numbers) + map_growth(&self.value_numbers) + map_growth(&self.steps);
        let maps = maps + map_growth(&self.deliveries);
        let rest = list_growth(&self.moves) + map_growth(&self.learned) + numbered_growth(&self.lists);
        lists + maps + rest + numbered_growth(&self.changes) + numbered_growth(&self.operations) + self.actors.growth()
    }

    pub(super) fn caches(&mut self) -> [&mut Cache; 2] {
        [&mut self.edited, &mut self.changed]
    }

    fn place_of(&self, value: u32) -> &Place {
        &self.places[self.all[value as usize].place as usize]
    }

    pub(super) fn level(&self, value: u32) -> usize {
        self.place_of(value).level
    }

    /// Returns the actor state in `value`. The last level has no actor, and its `state` holds the bits of the violated
    /// properties.
    pub(super) fn local(&self, value: u32) -> Local {
        self.place_of(value).local
    }

    pub(super) fn timers(&self, value: u32) -> &[u32] {
        &self.place_of(value).timers
    }

    pub(super) fn is_busy(&self, value: u32) -> bool {
        self.place_of(value).busy
    }

    /// True if the properties may read more than the views in this state.
    pub(super) fn reads_everything(&self, tuple: &[u32]) -> bool {
        !tuple.iter().any(|value| self.is_busy(*value)) && self.actors.reads_everything(&self.decode(tuple).messages)
    }

    pub(super) fn progress(&self, value: u32) -> u32 {
        self.all[value as usize].progress
    }

    /// Returns the number that identifies the list of in-flight messages in `value`.
    pub(super) fn mail(&self, value: u32) -> u32 {
        self.all[value as usize].mail
    }

    /// True if the message `needed` is in flight in `value`, or if it is [`UNKNOWN`].
    #[inline]
    pub(super) fn has(&self, value: u32, needed: u32) -> bool {
        needed == UNKNOWN || self.list(self.mail(value)).contains(&needed)
    }

    /// A quick test that is true wherever [`Self::has`] is.
    #[inline]
    pub(super) fn may_have(&self, value: u32, needed: u32) -> bool {
        needed == UNKNOWN || self.filters[value as usize] >> (needed % 32) & 1 == 1
    }

    /// Adds those of the list's messages to the set `messages` that go to an actor above `level`.
    pub(super) fn add_upward(&self, list: u32, level: usize, messages: &mut SmallVec<u32, 4>) {
        if list != NOTHING {
            let events = self.actors.events();
            for event in self.list(list).iter().filter(|event| events[**event as usize].level < level) {
                if !messages.contains(event) {
                    messages.push(*event);
                }
            }
        }
    }

    /// Adds the steps in which the actor of `value`, at `level`, receives one of the list's messages.
    #[inline]
    pub(super) fn add_deliveries(&mut self, value: u32, level: usize, list: u32, moves: &mut Vec<Move>) {
        if list == NOTHING {
            return;
        }
        let (start, end) = match self.deliveries.get(&(value, list)) {
            Some(known) => *known,
            None => self.compute_deliveries(value, level, list),
        };
        moves.extend_from_slice(&self.moves[start as usize..end as usize]);
    }

    #[inline(never)]
    fn compute_deliveries(&mut self, value: u32, level: usize, list: u32) -> (u32, u32) {
        let (events, all) = (self.actors.events(), self.list(list).iter().copied());
        let own: SmallVec<u32, 16> = all.filter(|event| events[*event as usize].level == level).collect();
        let start = narrow(self.moves.len());
        for event in own {
            let next = self.take(value, event);
            self.moves.push(next);
        }
        *self.deliveries.entry((value, list)).or_insert((start, narrow(self.moves.len())))
    }

    pub(super) fn list(&self, list: u32) -> &[u32] {
        &self.lists[list as usize]
    }

    pub(super) fn number_list(&mut self, mut messages: SmallVec<u32, 4>) -> u32 {
        if messages.is_empty() {
            return NOTHING;
        }
        messages.sort_unstable();
        number(&mut self.lists, messages)
    }

    fn place(&mut self, level: usize, local: Local) -> u32 {
        *self.place_numbers.entry((level, local)).or_insert_with(|| {
            let is_actor = level < self.actors.levels();
            let (timers, busy) = if is_actor { self.actors.timers(level, local) } else { (Vec::new(), false) };
            let progress = if is_actor { self.actors.progress(local) } else { 0 };
            self.places.push(Place { level, local, timers: timers.into(), busy, progress });
            narrow(self.places.len() - 1)
        })
    }

    fn value(&mut self, place: u32, mail: u32) -> u32 {
        *self.value_numbers.entry((place, mail)).or_insert_with(|| {
            self.all.push(Value {
                place,
                mail,
                progress: self.places[place as usize].progress,
                moves: (UNKNOWN, UNKNOWN),
            });
            self.filters.push(self.lists[mail as usize].iter().fold(0, |bits, event| bits | 1 << (event % 32)));
            narrow(self.all.len() - 1)
        })
    }

    pub(super) fn encode(&mut self, state: &Parts) -> Vec<u32> {
        let locals = state.locals.iter().copied().chain([Local { state: state.violated, copy: UNKNOWN }]);
        let encode = |(level, local)| {
            let here = state.messages.iter().copied().filter(|event| self.actors.event(*event).home == Some(level));
            let mail = self.number_list(here.collect());
            let place = self.place(level, local);
            self.value(place, mail)
        };
        locals.enumerate().map(encode).collect()
    }

    pub(super) fn decode(&self, tuple: &[u32]) -> Parts {
        let (marks, values) = tuple.split_last().expect("a state has levels");
        let mut parts = Parts { violated: self.local(*marks).state, ..Parts::default() };
        for value in values {
            parts.locals.push(self.local(*value));
            // The lists are too short to pay for a call of `memcpy`.
            for message in self.list(self.mail(*value)) {
                parts.messages.push(*message);
            }
        }
        parts
    }

    /// Splits a step's list of changes into the change to the first level, and the list for the levels below it.
    pub(super) fn split(&self, operation: u32) -> (u32, u32) {
        self.operations[operation as usize]
    }

    /// Returns the message that must be in flight for `change` to apply, or [`UNKNOWN`] if there is none.
    pub(super) fn needs(&self, change: u32) -> u32 {
        self.changes[change as usize].taken
    }

    /// Applies `change` to `value`, and returns the new value. If the change delivers a message, `value` must contain
    /// it.
    #[inline]
    pub(super) fn change(&mut self, change: u32, value: u32) -> u32 {
        if change == NOTHING {
            return value;
        }
        self.changed.get(change, value).unwrap_or_else(|| self.compute_change(change, value))
    }

    #[inline(never)]
    fn compute_change(&mut self, change: u32, value: u32) -> u32 {
        let (Value { mut place, mail, .. }, Change { published, violated, .. }) =
            (self.all[value as usize], self.changes[change as usize]);
        let Place { level, local, .. } = self.places[place as usize];
        if violated != 0 {
            place = self.place(level, Local { state: local.state | violated, ..local });
        } else if published != UNKNOWN {
            place = self.learned.get(&(place, published)).copied().unwrap_or_else(|| {
                let learned = self.actors.learn(level, local, published);
                let new = self.place(level, learned);
                self.learned.insert((place, published), new);
                new
            });
        }
        let mail = self.edit(change, mail);
        let result = self.value(place, mail);
        self.changed.put(change, value, result)
    }

    fn edit(&mut self, change: u32, mail: u32) -> u32 {
        let Change { taken, added, .. } = self.changes[change as usize];
        if taken == UNKNOWN && added == NOTHING {
            return mail;
        }
        if let Some(known) = self.edited.get(change, mail) {
            return known;
        }
        let mut messages = SmallVec::from(self.list(mail));
        if taken != UNKNOWN {
            messages.remove(messages.binary_search(&taken).expect("the message is in flight"));
        }
        messages.extend_from_slice_copy(self.list(added));
        let result = self.number_list(messages);
        self.edited.put(change, mail, result)
    }

    /// Handles `event` at the actor in `value`. The event must be enabled in a reachable state with this value, because
    /// its handler may rely on that.
    pub(super) fn take(&mut self, value: u32, event: u32) -> Move {
        let Value { place, mail, .. } = self.all[value as usize];
        let [place, change, operation] = self.steps.get(&(place, event)).copied().unwrap_or_else(|| {
            let step = self.compute_step(place, event);
            self.steps.insert((place, event), step);
            step
        });
        let mail = self.edit(change, mail);
        (self.value(place, mail), operation)
    }

    fn compute_step(&mut self, place: u32, event: u32) -> [u32; 3] {
        let Place { level, local, .. } = self.places[place as usize];
        let (step, home, last) = (self.actors.step(local, event), self.actors.event(event).home, self.actors.levels());
        let (mut change, mut operation) = (NOTHING, NOTHING);
        for at in (level..=last).rev() {
            // A step leaves most levels alone.
            if (change, operation) != (NOTHING, NOTHING) {
                operation = number(&mut self.operations, (change, operation));
            }
            let added = step.sent.iter().copied().filter(|sent| self.actors.event(*sent).home == Some(at)).collect();
            let new = Change {
                taken: if home == Some(at) { event } else { UNKNOWN },
                added: self.number_list(added),
                published: if self.actors.source(at) == Some(level) { step.published } else { UNKNOWN },
                violated: if at == last { step.violated } else { 0 },
            };
            change = if new == NO_CHANGE { NOTHING } else { number(&mut self.changes, new) };
        }
        [self.place(level, step.local), change, operation]
    }

    /// Returns the range in `moves` of the steps that fire a timer of `value`, or deliver one of its messages to its
    /// own actor.
    pub(super) fn own_moves(&mut self, value: u32) -> Range<usize> {
        if self.all[value as usize].moves.0 == UNKNOWN {
            let (level, start) = (self.level(value), narrow(self.moves.len()));
            let incoming = self.list(self.mail(value)).iter().filter(|event| self.actors.event(**event).level == level);
            let mut events: SmallVec<u32, 16> = self.timers(value).iter().chain(incoming).copied().collect();
            events.dedup();
            for event in events {
                let next = self.take(value, event);
                self.moves.push(next);
            }
            self.all[value as usize].moves = (start, narrow(self.moves.len()));
        }
        let (start, end) = self.all[value as usize].moves;
        start as usize..end as usize
    }

    pub(super) fn moves_at(&self, positions: Range<usize>) -> &[Move] {
        &self.moves[positions]
    }

    /// Counts the actions that `value` enables: one per timer, and one per distinct message in flight.
    pub(super) fn actions(&self, value: u32) -> u64 {
        (self.timers(value).len() + self.list(self.mail(value)).chunk_by(u32::eq).count()) as u64
    }
}
