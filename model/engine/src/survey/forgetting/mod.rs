//! The explicit searches that forget data, as a model's `Forgetting` declares it.

mod audit;

use stateright::Model;

use super::Searchable;
use crate::protocol::Protocol;
use crate::reads::{Forgetter, Reads, declares_all};
use crate::world::{ActionOf, World, WorldState};

/// The explicit searches of one configuration that forget data.
pub(crate) trait Forgetful {
    fn space(&self, properties: u64) -> Box<dyn Searchable>;
    /// Sets of properties that need different data, each as large as possible.
    fn selections(&self) -> Vec<u64>;
    /// True if forgetting for these properties changes nothing in up to `states` states.
    fn is_sound(&self, properties: u64, states: usize) -> bool;
    /// Compares up to `states` states with those of the full model, and returns the first difference.
    fn audit(&self, states: usize) -> Result<(), String>;
}

type Build<P> = fn(World<P>, Forgetter<P>) -> Box<dyn Searchable>;

struct Spaces<P: Protocol> {
    world: World<P>,
    build: Build<P>,
}

/// `None` if the model has a property for which its declarations were not written.
pub(super) fn spaces<P: Reads>(protocol: &P, build: Build<P>) -> Option<Box<dyn Forgetful>> {
    declares_all(protocol).then(|| Box::new(Spaces { world: World::new(protocol.clone()), build }) as _)
}

impl<P: Reads> Spaces<P> {
    fn forgetter(&self, properties: u64) -> Forgetter<P> {
        Forgetter::new(&self.world.protocol, properties).expect("the declarations cover every property")
    }
}

impl<P: Reads> Forgetful for Spaces<P> {
    fn space(&self, properties: u64) -> Box<dyn Searchable> {
        (self.build)(World::new(self.world.protocol.clone()), self.forgetter(properties))
    }

    fn selections(&self) -> Vec<u64> {
        let properties = 0..self.world.protocol.properties().len();
        let data: Vec<_> = properties.map(|index| self.forgetter(1 << index).needs.data).collect();
        let within = |kept: u8| (0..).zip(&data).map(|(index, own)| u64::from(own & !kept == 0) << index).sum();
        let mut all: Vec<u64> = data.iter().copied().chain([u8::MAX]).map(within).collect();
        all.sort_unstable();
        all.dedup();
        all
    }

    fn is_sound(&self, properties: u64, states: usize) -> bool {
        let forgetter = self.forgetter(properties);
        !forgetter.has_function() || audit::run(&self.world, &forgetter, states).is_ok()
    }

    fn audit(&self, states: usize) -> Result<(), String> {
        Forgetter::for_story(&self.world.protocol).iter().try_for_each(|all| audit::run(&self.world, all, states))?;
        let (mut selections, states) = (self.selections().into_iter(), states.min(audit::STATES_PER_SELECTION));
        selections.try_for_each(|properties| audit::run(&self.world, &self.forgetter(properties), states))
    }
}

fn actions_of<P: Protocol>(world: &World<P>, state: &WorldState<P>) -> Vec<ActionOf<P>> {
    let mut actions = Vec::new();
    world.actions(state, &mut actions);
    actions
}
