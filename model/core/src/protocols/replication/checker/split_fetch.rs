//! The model with `split_fetches=true`: a leader handles a follower's fetch in two steps
//! (`docs/protocols/replication.md` 4.4).
//!
//! `Partition#fetchRecords` checks the leader epoch and reads the log under a lock. It then releases the lock, and takes it
//! again to record the follower's position in the `Replica` object that it found first. Any other event can happen in between.
//!
//! The released states cannot gain a field, so this model wraps [`Replication`] and adds the fetches in progress. It has
//! the same actions, so a path can be repeated in either model. [`Timer::Expire`] with a slot beyond the delayed fetches'
//! finishes a fetch in progress.

use std::borrow::Cow;
use std::fmt;
use std::sync::{Arc, LazyLock};

use fencepost_fixtures::Document;
use fencepost_fixtures::trace::TraceId;
use serde::{Deserialize, Serialize};
use stateright::actor::{Actor, Id, Out};

use super::View;
use super::events::Event;
use super::labels::Label;
use crate::engine::condition::Condition;
use crate::engine::events::{Eventful, Events, Fault, Marks, Steps};
use crate::engine::path::States;
use crate::engine::protocol::{Catalogue, Claim, Configuration, Exported, Goal, Protocol, Walk};
use crate::engine::scene::{Harm, Scene, last_step};
use crate::engine::survey::{Hints, Reads, Scope};
use crate::engine::world::{Action, ActionOf, Envelope, World, WorldState, index_of, to};
use crate::protocols::replication::actors::{ActorState, Actors};
use crate::protocols::replication::broker::{Broker, Effect, Handler};
use crate::protocols::replication::display::{scene, text};
use crate::protocols::replication::leader::ReadFetch;
use crate::protocols::replication::log::MAX_BROKERS;
use crate::protocols::replication::message::{Fetched, Msg, Timer};
use crate::protocols::replication::properties::{CLAIMS, CONDITIONS, is_periodic};
use crate::protocols::replication::{Done, Replication, configurations};

/// The slot of a broker's first fetch in progress.
#[expect(clippy::cast_possible_truncation, reason = "there are four brokers")]
const FIRST_SLOT: u8 = MAX_BROKERS as u8;
const NO_TRACES: &str = "a trace delivers a fetch in one step, so split_fetches has no traces";

#[derive(Clone)]
pub(crate) struct SplitFetch {
    whole: Arc<World<Replication>>,
    nodes: Vec<Node>,
    events: Events<Self>,
}

impl fmt::Debug for SplitFetch {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.whole.protocol.fmt(formatter)
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Node(Replication);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Local {
    actor: ActorState,
    /// The fetches that the broker has read but not yet recorded, sorted.
    fetches: Vec<ReadFetch>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) struct Packed {
    actors: Actors,
    /// Indexed by actor.
    fetches: Vec<Vec<ReadFetch>>,
}

/// The index of the fetch in progress that this timer finishes.
fn finished_by(timer: Timer) -> Option<usize> {
    let Timer::Expire { place } = timer else { return None };
    place.checked_sub(FIRST_SLOT).map(usize::from)
}

fn broker_step(
    model: &Replication,
    broker: &mut Broker,
    fetches: &mut Vec<ReadFetch>,
    action: &ActionOf<Replication>,
) -> Effect {
    let (setting, added, me, before) = (&model.setting, &model.added, action.actor(), broker.clone());
    let mut handler = Handler { setting, added, me, broker, effect: Effect::default() };
    match *action {
        Action::Deliver(Envelope { src, msg: Msg::Fetch { sent, broker_epoch, log }, .. }) if before.up => {
            let fetch = handler.read_fetch(src, sent, broker_epoch, &log);
            if matches!(fetch.answer, Fetched::Records { .. }) {
                fetches.push(fetch);
            } else {
                handler.finish_fetch(fetch);
            }
        }
        Action::Timeout(_, timer) => match finished_by(timer) {
            Some(index) => {
                handler.finish_fetch(fetches.remove(index));
                // A fetch that is delayed first reads again, so it sees what has changed since its first step.
                handler.complete_parked();
            }
            None => handler.effect = handler.broker.time_out_with(setting, added, me, timer),
        },
        Action::Deliver(Envelope { src, msg, .. }) => {
            handler.effect = handler.broker.receive_with(setting, added, me, src, msg);
        }
        Action::Drop(_) => unreachable!("no actor handles a lost message"),
    }
    if !handler.broker.up {
        fetches.clear();
    } else if handler.has_discarded_followers(&before) {
        for fetch in fetches.iter_mut() {
            fetch.is_orphan = true;
        }
    }
    fetches.sort_unstable();
    handler.effect
}

impl Local {
    fn step(&mut self, model: &Replication, action: &ActionOf<Replication>) -> Done {
        match (&mut self.actor, *action) {
            (ActorState::Broker(broker), _) => Done::Broker(broker_step(model, broker, &mut self.fetches, action)),
            (ActorState::Controller(controller), Action::Timeout(_, timer)) => {
                Done::Controller(controller.time_out(&model.setting, timer))
            }
            (ActorState::Controller(controller), Action::Deliver(sent) | Action::Drop(sent)) => {
                Done::Controller(controller.receive_with(&model.setting, &model.added, sent.src, sent.msg))
            }
        }
    }
}

impl Node {
    fn react(&self, state: &mut Cow<'_, Local>, action: &ActionOf<Replication>, out: &mut Out<Self>) {
        let sends = match state.to_mut().step(&self.0, action) {
            Done::Broker(effect) => effect.sends.to_vec(),
            Done::Controller(ruling) => ruling.sends.to_vec(),
        };
        for (dst, msg) in sends {
            out.send(to(dst), msg);
        }
    }
}

impl Actor for Node {
    type Msg = Msg;
    type Timer = Timer;
    type State = Local;
    type Random = ();
    type Storage = ();

    fn on_start(&self, id: Id, storage: &Option<()>, _: &mut Out<Self>) -> Local {
        Local { actor: self.0.actors()[usize::from(id)].on_start(id, storage, &mut Out::new()), fetches: Vec::new() }
    }

    fn on_msg(&self, id: Id, state: &mut Cow<'_, Local>, src: Id, msg: Msg, out: &mut Out<Self>) {
        self.react(state, &Action::Deliver(Envelope { src: index_of(src), dst: index_of(id), msg }), out);
    }

    fn on_timeout(&self, id: Id, state: &mut Cow<'_, Local>, timer: &Timer, out: &mut Out<Self>) {
        self.react(state, &Action::Timeout(index_of(id), *timer), out);
    }
}

/// The state without the fetches in progress.
fn whole(state: &WorldState<SplitFetch>) -> WorldState<Replication> {
    WorldState { actors: state.actors.actors.clone(), network: state.network.clone(), violated: state.violated }
}

fn whole_walk(walk: &Walk<SplitFetch>) -> States<Replication> {
    walk.iter().map(|(state, action)| (whole(state), *action)).collect()
}

/// True for a property about quiescent states while a fetch is in progress.
fn is_too_early(claim: &Claim<Replication>, state: &WorldState<SplitFetch>) -> bool {
    matches!(claim.id, "P7a" | "P7c") && state.actors.fetches.iter().any(|fetches| !fetches.is_empty())
}

fn claim<const INDEX: usize>() -> Claim<SplitFetch> {
    let Claim { id, statement, assumption, .. } = CLAIMS[INDEX];
    Claim {
        id,
        statement,
        assumption,
        holds: |world, state| {
            is_too_early(&CLAIMS[INDEX], state) || (CLAIMS[INDEX].holds)(&world.protocol.whole, &whole(state))
        },
        applies: |world, state| {
            !is_too_early(&CLAIMS[INDEX], state) && (CLAIMS[INDEX].applies)(&world.protocol.whole, &whole(state))
        },
    }
}

fn condition<const INDEX: usize>() -> Condition<SplitFetch> {
    let is_left =
        |world: &World<SplitFetch>, state: &_| (CONDITIONS[INDEX].is_left)(&world.protocol.whole, &whole(state));
    Condition { scope: CONDITIONS[INDEX].scope, is_left }
}

/// Lifts each entry of a table. The entries hold function pointers, so each needs its own instance of `$lift`.
macro_rules! lifted {
    ($lift:ident, $table:ident, $($index:literal)*) => {
        LazyLock::new(|| {
            let all = vec![$($lift::<$index>()),*];
            assert_eq!(all.len(), $table.len(), "each entry has an index here");
            all
        })
    };
}

static SPLIT_CLAIMS: LazyLock<Vec<Claim<SplitFetch>>> =
    lifted!(claim, CLAIMS, 0 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18);
static SPLIT_CONDITIONS: LazyLock<Vec<Condition<SplitFetch>>> = lifted!(condition, CONDITIONS, 0 1 2);

impl SplitFetch {
    pub(crate) fn around(model: Replication) -> Self {
        Self {
            nodes: vec![Node(model.clone()); model.actors().len()],
            whole: Arc::new(World::new(model)),
            events: Events::new(),
        }
    }

    fn model(&self) -> &Replication {
        &self.whole.protocol
    }

    fn done(&self, before: &WorldState<Self>, action: &ActionOf<Self>) -> Done {
        self.actor_state(&before.actors, action.actor()).step(self.model(), action)
    }
}

fn describe(fetch: &ReadFetch) -> String {
    let orphan = if fetch.is_orphan { ", for a discarded Replica object" } else { "" };
    format!("{} at offset {} in epoch {}{orphan}", text::broker(fetch.from), fetch.sent.offset, fetch.sent.epoch)
}

impl Protocol for SplitFetch {
    type Msg = Msg;
    type Timer = Timer;
    type ActorState = Local;
    type Actor = Node;
    type Actors = Packed;

    const NAME: &'static str = Replication::NAME;
    const PROPERTY_NAMES: &'static [(&'static str, &'static str)] = Replication::PROPERTY_NAMES;

    fn actors(&self) -> &[Node] {
        &self.nodes
    }

    fn pack(&self, states: Vec<Local>) -> Packed {
        let (actors, fetches) = states.into_iter().map(|local| (local.actor, local.fetches)).unzip();
        Packed { actors: self.model().pack(actors), fetches }
    }

    fn actor_state(&self, packed: &Packed, id: u8) -> Local {
        Local { actor: self.model().actor_state(&packed.actors, id), fetches: packed.fetches[usize::from(id)].clone() }
    }

    fn set_actor_state(&self, packed: &mut Packed, id: u8, state: Local) {
        self.model().set_actor_state(&mut packed.actors, id, state.actor);
        packed.fetches[usize::from(id)] = state.fetches;
    }

    fn timers(&self, packed: &Packed, id: u8, each: &mut dyn FnMut(Timer)) {
        let slots = (FIRST_SLOT..).zip(&packed.fetches[usize::from(id)]);
        let mut timers: Vec<_> = slots.map(|(place, _)| Timer::Expire { place }).collect();
        self.model().timers(&packed.actors, id, &mut |timer| timers.push(timer));
        timers.sort_unstable();
        timers.into_iter().for_each(each);
    }

    fn properties(&self) -> &'static [Claim<Self>] {
        &SPLIT_CLAIMS
    }

    fn conditions(&self) -> &'static [Condition<Self>] {
        &SPLIT_CONDITIONS[..self.model().conditions().len()]
    }

    fn without_conditions(&self) -> Self {
        Self::around(self.model().without_conditions())
    }

    fn events(&self) -> Option<&Events<Self>> {
        Some(&self.events)
    }

    fn step_violations(&self, before: &WorldState<Self>, action: &ActionOf<Self>, after: &WorldState<Self>) -> u32 {
        self.model().step_violations(&whole(before), action, &whole(after))
    }

    fn is_quiescent(world: &World<Self>, state: &WorldState<Self>) -> bool {
        state.actors.fetches.iter().all(Vec::is_empty)
            && Replication::is_quiescent(&world.protocol.whole, &whole(state))
    }

    fn label_names(&self) -> &'static [&'static str] {
        self.model().label_names()
    }

    fn labels(&self, before: &WorldState<Self>, action: &ActionOf<Self>, _: &WorldState<Self>) -> Vec<u16> {
        self.done(before, action).trail().iter().collect()
    }

    fn describe_state(state: &WorldState<Self>, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        text::state(&whole(state), formatter)?;
        for (id, fetches) in (0..).zip(&state.actors.fetches) {
            for fetch in fetches {
                write!(formatter, "\n{} has read the fetch of {}", text::broker(id), describe(fetch))?;
            }
        }
        Ok(())
    }

    fn describe_action(&self, action: &ActionOf<Self>) -> String {
        match *action {
            Action::Timeout(id, timer) if finished_by(timer).is_some() => {
                format!("{} records the position of a fetch that it has read", text::broker(id))
            }
            _ => self.model().describe_action(action),
        }
    }

    fn describe_step(&self, before: &WorldState<Self>, action: &ActionOf<Self>, after: &WorldState<Self>) -> String {
        let effects = text::effects(self.model(), action.actor(), self.done(before, action), &whole(after));
        self.describe_action(action) + &effects
    }

    fn actor_name(&self, id: u8) -> String {
        self.model().actor_name(id)
    }

    fn describe_message(&self, msg: &Msg) -> String {
        self.model().describe_message(msg)
    }

    fn scene(&self, walk: &Walk<Self>) -> Scene {
        let done = last_step(walk).map(|(before, action, _)| self.done(before, action));
        let mut scene = scene::scene_after(self.model(), &whole_walk(walk), done);
        for (id, fetches) in (0..).zip(&walk[walk.len() - 1].0.actors.fetches) {
            if let Some(row) = scene.rows.iter_mut().find(|row| row.name == text::broker(id)) {
                let all: Vec<_> = fetches.iter().map(describe).collect();
                row.fact_if(!all.is_empty(), "fetch in progress", all.join(" and "));
            }
        }
        scene
    }

    fn harm(&self, walk: &Walk<Self>, property: &str) -> Option<Harm> {
        self.model().harm(&whole_walk(walk), property)
    }
}

impl Eventful for SplitFetch {
    type Event = Event;
    type Label = Label;

    const WORK: &'static [(Event, &'static str)] = Replication::WORK;

    fn faults(&self) -> Vec<Fault> {
        self.model().faults()
    }

    fn in_step(&self, before: &Local, action: &ActionOf<Self>, after: &Local, marks: &mut Marks<Event>) {
        // Finishing a fetch is no timeout, so the other model sees it as a timer without an event of its own.
        let action = match *action {
            Action::Timeout(id, timer) if finished_by(timer).is_some() => Action::Timeout(id, Timer::Poll),
            other => other,
        };
        self.model().in_step(&before.actor, &action, &after.actor, marks);
    }

    fn on_path(&self, walk: &Walk<Self>, marks: &mut Marks<Event>) {
        self.model().on_path(&whole_walk(walk), marks);
    }

    /// These steps handle each fetch at once, so the wrapper's own state stays as it is.
    fn look_ahead(&self, walk: &Walk<Self>, property: &str) -> Steps<Self> {
        let wrapped = |(action, WorldState { actors, network, violated })| {
            let mut state = walk[walk.len() - 1].0.clone();
            (state.actors.actors, state.network, state.violated) = (actors, network, violated);
            (action, state)
        };
        self.model().look_ahead(&whole_walk(walk), property).into_iter().map(wrapped).collect()
    }
}

impl Reads for SplitFetch {
    /// The flag of a broker's view is true if it has a fetch in progress.
    type View = (View, bool);

    fn timers_read(&self, id: u8) -> Option<u8> {
        self.model().timers_read(id)
    }

    fn timer_is_local(&self, timer: &Timer) -> bool {
        self.model().timer_is_local(timer)
    }

    fn step_reads(&self, action: &ActionOf<Self>) -> Scope {
        self.model().step_reads(action)
    }

    fn actor_view(&self, state: &Local) -> Option<Self::View> {
        Some((self.model().actor_view(&state.actor)?, !state.fetches.is_empty()))
    }

    fn network_view(&self, network: &[Envelope<Msg>]) -> Option<Self::View> {
        Some((self.model().network_view(network)?, false))
    }

    fn hints(&self) -> Hints<Self> {
        Hints {
            network_views_combine: true,
            is_busy: |timer| finished_by(*timer).is_some() || !is_periodic(*timer),
            progress: |state| super::progress(&state.actor),
            merge_entries: Some(|to, from| super::merge_entries(&mut to.actor, &from.actor)),
            lean: None,
        }
    }

    const PRUNES: bool = true;

    fn unneeded(id: u8, state: &Local, last_actor: &Local) -> u32 {
        Replication::unneeded(id, &state.actor, &last_actor.actor)
    }

    fn prune(last_actor: &mut Local, entries: u32) {
        Replication::prune(&mut last_actor.actor, entries);
    }
}

impl Catalogue for SplitFetch {
    fn configurations() -> Vec<Configuration<Self>> {
        configurations::with_split_fetches().into_iter().map(|configuration| configuration.map(Self::around)).collect()
    }

    fn goals() -> Vec<Goal> {
        Vec::new()
    }
}

impl Exported for SplitFetch {
    fn trace(_: &Goal, _: &World<Self>, _: &Walk<Self>) -> Result<Document, String> {
        Err(NO_TRACES.to_owned())
    }

    fn behaviour(_: TraceId, _: &str, _: u64, _: u64, _: &World<Self>, _: &Walk<Self>) -> Result<Document, String> {
        Err(NO_TRACES.to_owned())
    }

    fn fixed(&self) -> Option<(&'static str, Self)> {
        self.model().fixed().map(|(name, fixed)| (name, Self::around(fixed)))
    }

    fn same_choice(one: &ActionOf<Self>, other: &ActionOf<Self>) -> bool {
        Replication::same_choice(one, other)
    }
}
