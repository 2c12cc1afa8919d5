//! Makes a [`Subject`] of any protocol's configuration.

use std::net::SocketAddr;
use std::sync::Arc;

use fencepost_fixtures::Document;
use fencepost_fixtures::trace::Origin;
use stateright::{Model, Property as Always};
use timely::worker::Worker;

use super::internal::Handle;
use super::subject::{Property, RenderError, Subject};
use super::traces::origin;
use crate::drawing::diagram;
use crate::engine::condition::ConditionScope;
use crate::engine::distributed;
use crate::engine::distributed::fingerprint::{Encoder, Fingerprint, Width};
use crate::engine::distributed::live::{Live, Stopped};
use crate::engine::distributed::settle::{Explored, united};
use crate::engine::goals::{self, AimError, MissError, Sought};
use crate::engine::limits::{Limits, Observer};
use crate::engine::path::{Indices, PathError, States, walk};
use crate::engine::protocol::{Aim, Claim, Configuration, Exported, Goal, Protocol, Tier, Walks};
use crate::engine::runs::{self, Counted, Order, Shortest};
use crate::engine::search::{self, Labels, Number, Visit};
use crate::engine::simulate::random_path;
use crate::engine::story::{FixedStory, Story};
use crate::engine::survey::{Request, StateSpace, Survey};
use crate::engine::walks;
use crate::engine::world::{World, WorldState};

/// The number of states that [`Subject::identity`] hashes.
const FIRST_STATES: usize = 300;

/// A configuration with the representation of states that its protocol allows.
pub(super) struct Typed<P>(pub(super) Configuration<P>, pub(super) fn(&P) -> StateSpace);

impl<P: Protocol> Typed<P> {
    fn walked(&self, path: &Indices) -> Result<(World<P>, States<P>), PathError> {
        let world = World::new(self.0.protocol.clone());
        let states = walk(&world, path)?;
        Ok((world, states))
    }

    /// Has each property as `always`, and then each precondition and each condition as `sometimes`. Callers rely on this
    /// order.
    pub(super) fn observing_world(&self) -> World<P> {
        let claims = || self.0.protocol.properties().iter();
        let hold = claims().map(|claim| Always::always(claim.id, claim.holds));
        let apply = claims().map(|claim| Always::sometimes(claim.id, claim.applies));
        let leave = self.0.protocol.conditions().iter().map(|one| Always::sometimes(one.scope.outside, one.is_left));
        World { properties: hold.chain(apply).chain(leave).collect(), ..World::new(self.0.protocol.clone()) }
    }
}

impl<P: Exported> Subject for Typed<P> {
    fn name(&self) -> &str {
        &self.0.name
    }

    fn tier(&self) -> Tier {
        self.0.tier
    }

    fn reason(&self) -> &'static str {
        self.0.reason
    }

    fn walks(&self) -> Option<Walks> {
        self.0.walks
    }

    fn properties(&self) -> Vec<Property> {
        self.0.protocol.properties().iter().map(Property::of).collect()
    }

    fn label_names(&self) -> &'static [&'static str] {
        self.0.protocol.label_names()
    }

    fn count(&self, order: Order, threads: usize, limits: &Limits, observer: &dyn Observer) -> Counted {
        match self.0.walks {
            Some(taken) => walks::count(&self.0.protocol, taken, limits, observer),
            None => runs::count(&self.0.protocol, order, threads, limits, observer),
        }
    }

    fn property_name(&self, id: &'static str) -> &'static str {
        self.0.protocol.properties().iter().find(|claim| claim.id == id).map_or(id, Claim::name)
    }

    fn state_space(&self) -> Option<StateSpace> {
        self.0.walks.is_none().then(|| self.1(&self.0.protocol).with_walker(&self.0.protocol))
    }

    fn with_walks(&self, name: String, walks: Option<Walks>) -> Option<Arc<dyn Subject>> {
        Some(Arc::new(Self(Configuration { name, walks, ..self.0.clone() }, self.1)))
    }

    fn conditions(&self) -> Vec<ConditionScope> {
        self.0.protocol.conditions().iter().map(|condition| condition.scope).collect()
    }

    fn without_conditions(&self, name: String) -> Option<Arc<dyn Subject>> {
        let protocol = self.0.protocol.without_conditions();
        let dropped = protocol.conditions().is_empty();
        dropped.then(|| Arc::new(Self(Configuration { name, protocol, ..self.0.clone() }, self.1)) as _)
    }

    fn handle(&self) -> Option<Handle<'_>> {
        Some(Handle(self))
    }

    fn impossible_faults(&self) -> Vec<&'static str> {
        self.0.protocol.impossible_faults()
    }

    fn shortest(&self, property: usize, limits: &Limits, observer: &dyn Observer) -> Shortest {
        let Some(space) = self.state_space() else { return self.shortest_by_stateright(property, limits, observer) };
        let enough = |survey: &Survey| survey.violation(property).is_some();
        let request = Request { properties: 1 << property, enough: &enough, ..Request::new(limits, observer) };
        space.survey(&request).shortest(property)
    }

    fn shortest_by_stateright(&self, property: usize, limits: &Limits, observer: &dyn Observer) -> Shortest {
        let claim = &self.0.protocol.properties()[property];
        match self.0.walks {
            Some(taken) => walks::shortest(&self.0.protocol, taken, claim, limits, observer),
            None => runs::shortest(&self.0.protocol, claim, limits, observer),
        }
    }

    fn labels(&self, bound: usize, limits: &Limits) -> Labels {
        let search = || search::labels_in(self.1(&self.0.protocol), self.label_names().len(), bound, limits);
        // In a sampled configuration, this search takes steps that the walks never checked.
        self.0.protocol.events().map_or_else(search, |events| events.unrecorded(search))
    }

    fn narrate(&self, path: &Indices) -> Result<Vec<String>, PathError> {
        let (world, states) = self.walked(path)?;
        let steps = states.windows(2).filter_map(|pair| {
            let (before, action) = &pair[0];
            Some(world.protocol.describe_step(before, action.as_ref()?, &pair[1].0))
        });
        Ok(steps.collect())
    }

    fn violated(&self, path: &Indices) -> Result<Vec<Property>, PathError> {
        let (world, states) = self.walked(path)?;
        let last = states.last().map(|(state, _)| state);
        Ok(last.map_or_else(Vec::new, |state| world.violations(state).map(Property::of).collect()))
    }

    fn svg(&self, path: &Indices) -> Result<Option<String>, PathError> {
        let (world, states) = self.walked(path)?;
        Ok(world.protocol.diagram(&states))
    }

    fn story(&self, path: &Indices) -> Option<Story> {
        Some(Story::new(&self.0.protocol, &self.walked(path).ok()?.1))
    }

    fn fixed_story(&self, path: &Indices) -> Option<FixedStory> {
        FixedStory::new(&self.0.protocol, &self.walked(path).ok()?.1)
    }

    fn mermaid(&self, path: &Indices) -> Result<String, PathError> {
        let (world, states) = self.walked(path)?;
        Ok(diagram::mermaid(&world.protocol, &states))
    }

    fn seek(&self, aims: &[&Aim], limits: &Limits) -> Result<Sought, AimError> {
        goals::seek_in(self.1(&self.0.protocol), &self.0.protocol, aims, limits)
    }

    fn met_at(&self, aim: &Aim, path: &Indices) -> Result<Option<usize>, MissError> {
        goals::met_at(&self.0.protocol, aim, path)
    }

    fn labels_on(&self, path: &Indices) -> Result<Vec<&'static str>, PathError> {
        let names = self.0.protocol.label_names();
        let labels = goals::labels_on(&self.0.protocol, path)?;
        Ok(labels.into_iter().filter_map(|label| names.get(usize::from(label)).copied()).collect())
    }

    fn trace(&self, goal: &Goal, path: &Indices) -> Result<Document, RenderError> {
        let (world, states) = self.walked(path)?;
        let mut document = P::trace(goal, &world, &states).map_err(RenderError::Trace)?;
        let header = document.header_mut();
        header.twin.clone_from(&goal.twin);
        header.origin = origin(goal, &self.0.name, path);
        document.header_mut().holds_for = P::holds_for(&document);
        Ok(document)
    }

    fn twin(&self, goal: &Goal, path: &Indices) -> Result<Document, RenderError> {
        let (world, states) = self.walked(path)?;
        let mut document = P::twin(goal, &world, &states).map_err(RenderError::Trace)?;
        document.header_mut().holds_for = P::holds_for(&document);
        Ok(document)
    }

    fn simulated(&self, seed: u64, number: u64, depth: usize) -> Result<Document, RenderError> {
        let path = random_path(&self.0.protocol, seed, number, depth);
        let (world, states) = self.walked(&path)?;
        let id = (self as &dyn Subject).behaviour_id(seed, number)?;
        let mut document = P::behaviour(id, &self.0.name, seed, number, &world, &states).map_err(RenderError::Trace)?;
        document.header_mut().origin =
            Origin::Simulation { configuration: self.0.name.clone(), seed, behaviour: number, path: path.to_string() };
        document.header_mut().holds_for = P::holds_for(&document);
        Ok(document)
    }

    fn spread(&self, worker: &mut Worker, width: Width, live: &Live) -> Result<Explored, Stopped> {
        let world = self.observing_world();
        let control = Arc::clone(&world.control);
        let explored = distributed::explore(worker, &world, width, live, || control.ignored.get().cloned())?;
        // Each process has recorded only the steps of its own workers.
        if let Some(events) = self.0.protocol.events() {
            events.add_bits(united(worker, events.bits(), live)?);
        }
        Ok(explored)
    }

    fn identity(&self) -> u64 {
        struct First(Vec<u8>, Encoder);
        impl<P: Protocol> Visit<P> for First {
            fn state(&mut self, _: &World<P>, state: &WorldState<P>, _: Number) {
                // Ignore an encoding error here, because the search itself reports it.
                self.0.extend_from_slice(self.1.encode(state).unwrap_or_default());
            }
            fn done(&self) -> bool {
                false
            }
        }
        let ids = self.0.protocol.properties().iter().map(|claim| claim.id).collect::<Vec<_>>();
        let mut first =
            First(format!("{} {:?} {ids:?}", self.0.name, self.0.protocol).into_bytes(), Encoder::default());
        search::search(&World::new(self.0.protocol.clone()), FIRST_STATES, &Limits::default(), &mut first);
        <u64 as Fingerprint>::of(&first.0)
    }

    fn serve(&self, address: SocketAddr) {
        let mut world = World::new(self.0.protocol.clone());
        let claims = self.0.protocol.properties().iter();
        world.properties = claims.map(|claim| Always::always(claim.id, claim.holds)).collect();
        world.checker().serve(address);
    }
}
