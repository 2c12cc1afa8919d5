//! Makes a [`ModelInstance`] of any protocol's configuration.

use std::any::Any;
use std::net::SocketAddr;
use std::sync::Arc;

use stateright::{Model, Property as Always};
use timely::worker::Worker;

use super::changes::{about, append_changes, apply_bounds, apply_rules};
use super::config::{Question, QuestionError, ResolvedConfig};
use super::instance::{ModelInstance, Property};
use super::registration::Registration;
use super::traces::Exporter;
use fencepost_engine::assertion::{FailedAssertion, within};
use fencepost_engine::comparison::Graph;
use fencepost_engine::condition::ConditionScope;
use fencepost_engine::distributed;
use fencepost_engine::distributed::fingerprint::{Encoder, Fingerprint, Width};
use fencepost_engine::distributed::live::{Live, Stopped};
use fencepost_engine::distributed::settle::{Explored, united};
use fencepost_engine::drawing::diagram;
use fencepost_engine::events::Observed;
use fencepost_engine::fair::{self, Runs, Stall};
use fencepost_engine::flags::PropertyFlags;
use fencepost_engine::goals::{self, AimError, MissError, Sought};
use fencepost_engine::limits::{Limits, Observer, StopReason};
use fencepost_engine::path::{Indices, PathError, States};
use fencepost_engine::plot::{Played, Plot};
use fencepost_engine::predicate::Wanted;
use fencepost_engine::protocol::{Aim, Catalogue, Claim, Configuration, Protocol, Tier, Walks};
use fencepost_engine::runs::{Counted, Order, Shortest};
use fencepost_engine::script::{Script, Steering};
use fencepost_engine::search::{self, Labels, Number, Visit};
use fencepost_engine::simulate::Random;
use fencepost_engine::state_space::StateSpace;
use fencepost_engine::survey::{Request, SearchResult};
use fencepost_engine::swarm::{Choice, Sample};
use fencepost_engine::timeline::Timeline;
use fencepost_engine::verbs::{Move, Obstacle, Undone};
use fencepost_engine::world::{World, WorldState};

/// The number of states that [`ModelInstance::identity`] hashes.
const FIRST_STATES: usize = 300;

/// A configuration with the registration of its protocol.
pub(super) struct Typed<P: Catalogue>(pub(super) Configuration<P>, pub(super) Registration<P>);

impl<P: Catalogue> Typed<P> {
    fn world(&self) -> World<P> {
        World::new(self.0.protocol.clone())
    }

    fn space(&self) -> StateSpace {
        (self.1.compiled.space)(&self.0.protocol)
    }

    fn aligned(&self, world: &World<P>, script: &Script) -> States<P> {
        (self.1.compiled.aligned)(world, &script.actions(&self.0.protocol))
    }

    fn walked(&self, path: &Indices) -> Result<(World<P>, States<P>), PathError> {
        let world = self.world();
        let states = (self.1.compiled.walk)(&world, path)?;
        Ok((world, states))
    }

    /// Has each property as `always`, and then each precondition and each condition as `sometimes`. Callers rely on this
    /// order.
    fn observing_world(&self) -> World<P> {
        let claims = || self.0.protocol.properties().iter();
        let hold = claims().map(|claim| Always::always(claim.id, claim.holds));
        let apply = claims().map(|claim| Always::sometimes(claim.id, claim.applies));
        let leave = self.0.protocol.conditions().iter().map(|one| Always::sometimes(one.scope.outside, one.is_left));
        World { properties: hold.chain(apply).chain(leave).collect(), ..self.world() }
    }
}

impl<P: Catalogue> ModelInstance for Typed<P> {
    fn name(&self) -> &str {
        &self.0.name
    }

    fn model(&self) -> &'static str {
        self.1.model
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
            Some(taken) => (self.1.compiled.count_on_walks)(&self.0.protocol, taken, limits, observer),
            None => (self.1.compiled.count)(&self.0.protocol, order, threads, limits, observer),
        }
    }

    fn property_name(&self, id: &'static str) -> &'static str {
        self.0.protocol.properties().iter().find(|claim| claim.id == id).map_or(id, Claim::name)
    }

    fn state_space(&self) -> Option<StateSpace> {
        self.0.walks.is_none().then(|| (self.1.compiled.with_walker)(self.space(), &self.0.protocol))
    }

    fn with_walks(&self, name: String, walks: Option<Walks>) -> Arc<dyn ModelInstance> {
        Arc::new(Self(Configuration { name, walks, ..self.0.clone() }, self.1.clone()))
    }

    fn conditions(&self) -> Vec<ConditionScope> {
        self.0.protocol.conditions().iter().map(|condition| condition.scope).collect()
    }

    fn without_conditions(&self, name: String) -> Option<Arc<dyn ModelInstance>> {
        let protocol = self.0.protocol.without_conditions();
        let dropped = protocol.conditions().is_empty();
        dropped.then(|| Arc::new(Self(Configuration { name, protocol, ..self.0.clone() }, self.1.clone())) as _)
    }

    fn impossible_faults(&self) -> Vec<&'static str> {
        self.0.protocol.impossible_faults()
    }

    fn shortest(&self, property: usize, limits: &Limits, observer: &dyn Observer) -> Shortest {
        let Some(space) = self.state_space() else { return self.shortest_by_stateright(property, limits, observer) };
        let enough = |survey: &SearchResult| survey.violation(property).is_some();
        let request = Request { properties: 1 << property, enough: &enough, ..Request::new(limits, observer) };
        space.survey(&request).shortest(property)
    }

    fn shortest_by_stateright(&self, property: usize, limits: &Limits, observer: &dyn Observer) -> Shortest {
        let claim = &self.0.protocol.properties()[property];
        match self.0.walks {
            Some(taken) => (self.1.compiled.shortest_on_walks)(&self.0.protocol, taken, claim, limits, observer),
            None => (self.1.compiled.shortest)(&self.0.protocol, claim, limits, observer),
        }
    }

    fn labels(&self, bound: usize, limits: &Limits) -> Labels {
        let search = || search::labels_in(self.space(), self.label_names().len(), bound, limits);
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

    fn timeline(&self, path: &Indices) -> Option<Timeline> {
        Some(Timeline::new(&self.0.protocol, &self.walked(path).ok()?.1))
    }

    fn fixed_timeline(&self, path: &Indices) -> Option<Timeline> {
        Timeline::with_fix(&self.0.protocol, &self.walked(path).ok()?.1)
    }

    fn mermaid(&self, path: &Indices) -> Result<String, PathError> {
        let (world, states) = self.walked(path)?;
        Ok(diagram::mermaid(&world.protocol, &states))
    }

    fn seek(&self, aims: &[&Aim], limits: &Limits) -> Result<Sought, AimError> {
        goals::seek_in(self.space(), &self.0.protocol, aims, limits)
    }

    fn met_at(&self, aim: &Aim, path: &Indices) -> Result<Option<usize>, MissError> {
        goals::met_at(&self.0.protocol, aim, path)
    }

    fn labels_on(&self, path: &Indices) -> Result<Vec<&'static str>, PathError> {
        let names = self.0.protocol.label_names();
        let labels = goals::labels_on(&self.0.protocol, path)?;
        Ok(labels.into_iter().filter_map(|label| names.get(usize::from(label)).copied()).collect())
    }

    fn own_exporter(&self) -> Option<Box<dyn Exporter + '_>> {
        self.1.exporter.map(|exporter| exporter(self))
    }

    fn spread(&self, worker: &mut Worker, width: Width, live: &Live) -> Result<Explored, Stopped> {
        let world = self.observing_world();
        let control = Arc::clone(&world.control);
        let explored = distributed::explore(worker, (self.1.compiled.expander)(world), width, live, || {
            control.ignored.get().cloned()
        })?;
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
        search::search(&self.world(), FIRST_STATES, &Limits::default(), &mut first);
        <u64 as Fingerprint>::of(&first.0)
    }

    fn stored_script(&self, path: &Indices) -> Result<Script, PathError> {
        (self.1.compiled.script)(&self.world(), path)
    }

    fn next_actions(&self, path: &Indices) -> Result<Vec<String>, PathError> {
        let (world, mut actions) = (self.world(), Vec::new());
        world.actions(&(self.1.compiled.walk)(&world, path)?[path.steps()].0, &mut actions);
        Ok(actions.iter().map(|action| world.format_action(action)).collect())
    }

    fn next_moves(&self, path: &Indices) -> Vec<Move> {
        let Some(verbs) = P::VERBS else { return Vec::new() };
        let (world, mut actions) = (self.world(), Vec::new());
        let state =
            &(self.1.compiled.walk)(&world, path).expect("the path comes from this configuration")[path.steps()].0;
        world.actions(state, &mut actions);
        actions.iter().map(|action| (verbs.name)(&world, state, action)).filter(|step| !step.is_blocked).collect()
    }

    fn moves_on(&self, path: &Indices) -> Vec<Move> {
        let (Some(verbs), world) = (P::VERBS, self.world()) else { return Vec::new() };
        let states = (self.1.compiled.walk)(&world, path).expect("the path comes from this configuration");
        states.iter().filter_map(|(state, action)| Some((verbs.name)(&world, state, action.as_ref()?))).collect()
    }

    fn why_not(&self, path: &Indices, verb: &str, arguments: &[&str]) -> Option<Obstacle> {
        Some(P::VERBS?.why_not(
            &self.0.protocol,
            &(self.1.compiled.walk)(&self.world(), path).ok()?[path.steps()].0,
            verb,
            arguments,
        ))
    }

    fn limit_after(&self, path: &Indices) -> Option<String> {
        let obstacle = (P::VERBS?.obstacle)(
            &self.0.protocol,
            &(self.1.compiled.walk)(&self.world(), path).ok()?[path.steps()].0,
            "",
            &[],
        );
        obstacle.map(|obstacle| obstacle.reason)
    }

    fn left_undone(&self, path: &Indices) -> Option<Undone> {
        self.0.protocol.left_undone(&(self.1.compiled.walk)(&self.world(), path).ok()?[path.steps()].0.actors)
    }

    fn play(&self, plot: &Plot<'_>, limits: &Limits) -> Option<Played> {
        Some(self.1.compiled.play?(&self.0.protocol, plot, limits))
    }

    fn replayed(&self, script: &Script) -> Indices {
        let world = self.world();
        let index = |(state, action): (_, Option<_>)| {
            let mut enabled = Vec::new();
            world.actions(&state, &mut enabled);
            enabled.iter().position(|other| Some(*other) == action)
        };
        let states = self.aligned(&world, script);
        Indices([0].into_iter().chain(states.into_iter().map_while(index)).collect())
    }

    fn shortest_path(&self, limits: &Limits, wanted: Wanted<'_>) -> Shortest {
        (self.1.compiled.shortest_wanted)(&self.world(), limits, wanted)
    }

    fn follow(&self, script: &Script, property: usize) -> Option<Indices> {
        within(&self.0.name, || (self.1.compiled.follow)(script, &self.world(), property))
    }

    fn steer(&self, script: &Script, property: usize, steering: &mut Steering<'_>) -> Option<Indices> {
        within(&self.0.name, || (self.1.compiled.steer)(script, &self.world(), property, steering))
    }

    fn shortened(&self, script: &Script, property: usize) -> Script {
        within(&self.0.name, || (self.1.compiled.shortened)(script, &self.world(), property))
    }

    fn repeated(&self, script: &Script) -> Timeline {
        Timeline::new(&self.0.protocol, &self.aligned(&self.world(), script))
    }

    fn sample(&self, start: &Indices, random: &mut Random, steps: usize, unmet: u64, limits: &Limits) -> Sample {
        let wanted = PropertyFlags { failed: u64::MAX, applied: unmet };
        within(&self.0.name, || {
            (self.1.compiled.sample)(&self.world(), (start, Choice::Weighted), random, steps, wanted, limits)
        })
    }

    fn has_goals(&self) -> bool {
        P::FAIRNESS.is_some()
    }

    fn fair_runs(&self, random: &mut Random, steps: usize, limits: &Limits) -> Runs {
        let (world, start) = (self.world(), (&Indices(vec![0]), Choice::Weighted));
        within(&self.0.name, || {
            let walks = (self.1.compiled.sample)(&world, start, random, steps, PropertyFlags::default(), limits).paths;
            (self.1.compiled.fair_runs)(&world, &walks, random)
        })
    }

    fn stall(&self, path: &Indices) -> Option<Stall> {
        let world = self.world();
        (self.1.compiled.stall)(&world, &(self.1.compiled.walk)(&world, path).ok()?[path.steps()].0)
    }

    fn failed_assertion(&self, limits: &Limits) -> Option<FailedAssertion> {
        (self.1.compiled.failed_assertion)(&self.world(), &self.0.name, limits)
    }

    fn observed(&self) -> Option<Observed> {
        self.0.protocol.events().map(|events| events.observed(&self.0.protocol))
    }

    fn event_names(&self) -> Vec<String> {
        self.0.protocol.events().map_or_default(|events| events.names(&self.0.protocol))
    }

    fn events_on(&self, path: &Indices, property: usize) -> Vec<Vec<String>> {
        let states = (self.1.compiled.walk)(&self.world(), path).expect("the path comes from this configuration");
        let model = &self.0.protocol;
        let Some(events) = model.events() else { return Vec::new() };
        let ahead = if property == fair::PROPERTY {
            (self.1.compiled.fair_steps)(&self.world(), &states[states.len() - 1].0)
        } else {
            (self.1.compiled.look_ahead)(events, model, &states, model.properties()[property].id)
        };
        events.of_path(model, &states, ahead)
    }

    fn flags_after(&self, script: &Script) -> PropertyFlags {
        let world = self.world();
        let states = self.aligned(&world, script);
        PropertyFlags { failed: u64::MAX, applied: u64::MAX }.of(&world, &states[states.len() - 1].0)
    }

    fn serve(&self, address: SocketAddr) {
        let mut world = World { draw: diagram::svg, ..self.observing_world() };
        world.properties.truncate(self.0.protocol.properties().len());
        (self.1.compiled.erased)(world).serve(address);
    }

    fn random_path(&self, seed: u64, number: u64, depth: usize) -> Indices {
        (self.1.compiled.random_path)(&self.0.protocol, seed, number, depth)
    }

    fn protocol(&self) -> &dyn Any {
        &self.0.protocol
    }

    fn graph(&self, most: usize) -> Option<Graph> {
        (self.1.compiled.graph)(&self.0.protocol, most)
    }

    fn differs_from(&self, other: &dyn ModelInstance, limits: &Limits) -> Result<bool, StopReason> {
        let other = other.protocol().downcast_ref().expect("both have the same model");
        (self.1.compiled.differs)(&self.0.protocol, other, self.0.walks, limits)
    }

    fn adjusted(&self, question: &Question) -> Result<ResolvedConfig, QuestionError> {
        let (mut protocol, mut name) = (self.0.protocol.clone(), self.0.name.clone());
        let before = about(protocol.adjustable());
        apply_bounds(&question.base, &question.bounds, &mut protocol.adjustable(), &[])?;
        apply_rules(&question.base, &question.rules, &mut [], &before)?;
        let bounds = about(protocol.adjustable());
        append_changes(&mut name, &before, &bounds);
        let protocol = protocol.adjusted().map_err(QuestionError::Invalid)?;
        let tier = if name == self.0.name { self.0.tier } else { Tier::Full };
        let instance = Arc::new(Self(Configuration { name, tier, protocol, ..self.0.clone() }, self.1.clone()));
        Ok(ResolvedConfig::without_rules(instance, P::NAME, bounds))
    }
}
