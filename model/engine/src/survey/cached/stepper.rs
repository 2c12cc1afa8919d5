//! The cached steps for a story's search, which takes one chosen step at a time and keeps every edge.

use foldhash::HashMap;
use stateright::Model;

use super::event::Event;
use super::memo::Memo;
use super::misses::{Compute, Misses, Step};
use super::{Events, NETWORK, Parts, Tables, VIOLATED};
use crate::effect::Pair;
use crate::flags::PropertyFlags;
use crate::limits::Limits;
use crate::path::walk;
use crate::plot::{self, Played, Plot, Stepper};
use crate::reads::{Forgetter, Piece, Reads};
use crate::survey::space::LabelSets;
use crate::timeline::words;
use crate::verbs::{Move, Obstacle, Verbs};
use crate::world::{Action, ActionOf, World, WorldState};

/// Searches the runs that tell a story, and verifies each violation in the full model, without the caches.
pub(crate) fn play<P: Reads>(protocol: &P, plot: &Plot<'_>, limits: &Limits) -> Played {
    let forgetter = Forgetter::for_story(protocol).filter(|one| one.has_function() && plot.sought.is_empty());
    let (tables, verbs) =
        (Tables::new(World::new(protocol.clone()), forgetter), P::VERBS.expect("the model has stories"));
    let baseline = plot.baseline.map(|other| Pair::new(protocol, other.downcast_ref().expect("the same model")));
    let is_compared = baseline.is_some();
    let mut stepper = Cached {
        baseline: baseline.filter(|pair| !pair.starts_apart()),
        tables: &tables,
        misses: Misses::new(&tables),
        unlimited: World::new((verbs.unlimited)(protocol)),
        verbs,
        parts: Parts::default(),
        state: tables.first_state(),
        actions: Vec::new(),
        unlimited_actions: Vec::new(),
        events: HashMap::default(),
        flags: Memo::default(),
        steps: Memo::default(),
        networks: Memo::default(),
        pruned: Memo::default(),
    };
    let played = plot::play(&mut stepper, plot, limits);
    for (property, run) in &played.violations {
        let states = walk(&tables.world, &run.path).expect("the search found this path");
        let holds = protocol.properties()[*property].holds;
        assert!(states.iter().any(|(state, _)| !holds(&tables.world, state)), "a cached violation is a real one");
    }
    Played { differs: is_compared && stepper.baseline.is_none(), ..played }
}

impl<P: Reads> Tables<P> {
    /// Forgets data in the messages from and to the actor that has taken the last step.
    fn forget_in_flight(&self, forgetter: &Forgetter<P>, state: &mut Parts, actor: usize) {
        let (messages, mut changed) = (self.networks.value(state[NETWORK]), None);
        for (at, old) in messages.iter().map(|event| self.envelope(*event)).enumerate() {
            if ![old.src, old.dst].map(usize::from).contains(&actor) {
                continue;
            }
            let (mut new, [sender, receiver]) = (*old, [old.src, old.dst].map(|id| self.local_state(state, id)));
            forgetter.forget(&self.world.protocol, Piece::InFlight { envelope: &mut new, sender, receiver });
            if new != *old {
                changed.get_or_insert_with(|| Events::from(&messages[..]))[at] = self.event(Action::Deliver(new));
            }
        }
        if let Some(messages) = changed {
            state[NETWORK] = self.network(&messages);
        }
    }
}

/// The caches have the keys that `expander` describes.
struct Cached<'a, P: Reads> {
    tables: &'a Tables<P>,
    misses: Misses<'a, P>,
    verbs: Verbs<P>,
    unlimited: World<P>,
    /// The design to compare with, until a state differs in it.
    baseline: Option<Pair<P>>,
    /// The entered state, in both forms. A step's name can depend on all of it.
    parts: Parts,
    state: WorldState<P>,
    actions: Vec<ActionOf<P>>,
    unlimited_actions: Vec<ActionOf<P>>,
    /// The tables have these numbers too, but behind a lock.
    events: HashMap<ActionOf<P>, Event>,
    flags: Memo<8, PropertyFlags>,
    steps: Memo<3, Step>,
    networks: Memo<3, u32>,
    pruned: Memo<2, u32>,
}

impl<P: Reads> Stepper for Cached<'_, P> {
    fn enter(&mut self, state: &Parts) {
        self.tables.rebuild(&mut self.state, &self.parts, state);
        self.parts = *state;
        self.baseline.take_if(|pair| pair.common_successors(&self.state).is_none());
    }

    fn moves(&mut self, each: &mut dyn FnMut(Option<usize>, &Move)) {
        let (world, name) = (&self.tables.world, self.verbs.name);
        self.actions.clear();
        world.actions(&self.state, &mut self.actions);
        self.unlimited.actions(&self.state, &mut self.unlimited_actions);
        // Both lists are in the same order.
        let mut enabled = self.actions.iter().enumerate().peekable();
        for action in self.unlimited_actions.drain(..) {
            let index = enabled.next_if(|(_, own)| **own == action);
            let step = name(world, &self.state, &action);
            each(index.filter(|_| !step.is_blocked).map(|(index, _)| index), &step);
        }
        assert!(enabled.next().is_none(), "a model without budgets has every step of the model");
    }

    fn take(&mut self, action: usize) -> Parts {
        let Self { tables, misses, parts, .. } = self;
        let event = *self.events.entry(self.actions[action]).or_insert_with_key(|action| tables.event(*action));
        let mut next = *parts;
        let step = self.steps.get(event.key(parts), || misses.step(parts, event, &mut LabelSets::default()));
        next[event.actor()] = step.local;
        next[VIOLATED] |= step.violated;
        if event.delivered() | step.output != 0 {
            let key = [parts[NETWORK], event.delivered(), step.output];
            next[NETWORK] ^= self.networks.get(key, || misses.network(key));
        }
        if let Some(forgetter) = &tables.forgetter {
            tables.forget_in_flight(forgetter, &mut next, event.actor());
        }
        if P::PRUNES {
            let last = tables.actors().end - 1;
            let unneeded = |id| P::unneeded(id, tables.local_state(&next, id), tables.local_state(&next, last));
            let key = [next[usize::from(last)], (0..last).map(unneeded).fold(u32::MAX, |all, one| all & one)];
            if key[1] != 0 {
                next[usize::from(last)] = self.pruned.get(key, || misses.pruned(key));
            }
        }
        next
    }

    fn words(&self, action: usize) -> Vec<String> {
        let world = &self.tables.world;
        let action = self.actions[action];
        let after = world.next_state(&self.state, action).expect("a listed action can be taken");
        words(&world.protocol, &self.state, action, &after)
    }

    fn flags(&mut self, wanted: PropertyFlags) -> PropertyFlags {
        let Self { tables, parts, .. } = self;
        let mut views = [*tables.networks.data(parts[NETWORK]), 0, 0, 0, 0, 0, 0, parts[VIOLATED]];
        for ((view, locals), part) in views[1..].iter_mut().zip(&tables.locals).zip(*parts) {
            *view = *locals.data(part);
        }
        self.flags.get(views, || wanted.of(&tables.world, &self.state))
    }

    fn obstacle(&self, verb: &str, arguments: &[&str]) -> Obstacle {
        self.verbs.why_not(&self.tables.world.protocol, &self.state, verb, arguments)
    }

    fn limit(&self, step: &Move) -> String {
        (self.verbs.limit)(&self.tables.world.protocol, &self.state, step)
    }
}
