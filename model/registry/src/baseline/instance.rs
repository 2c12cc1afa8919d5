//! A configuration that the baseline program runs.
//!
//! It describes itself with its *twin*, which is this program's configuration of the same name. So every index of a property
//! is the twin's, and is translated for each call. A property that the baseline lacks never fails there.

use std::any::Any;
use std::sync::{Arc, OnceLock};

use fencepost_engine::assertion::FailedAssertion;
use fencepost_engine::comparison::{Graph, Scope};
use fencepost_engine::condition::ConditionScope;
use fencepost_engine::effort;
use fencepost_engine::events::Observed;
use fencepost_engine::fair::{self, Runs, Stall};
use fencepost_engine::flags::{PropertyFlags, ones};
use fencepost_engine::limits::{Limits, StopReason};
use fencepost_engine::path::{Indices, PathError};
use fencepost_engine::protocol::{Tier, Walks};
use fencepost_engine::runs::Counted;
use fencepost_engine::script::{ForeignScript, NamedScript, Script};
use fencepost_engine::simulate::Random;
use fencepost_engine::swarm::Sample;
use fencepost_engine::timeline::Timeline;
use serde::Deserialize;
use serde::de::DeserializeOwned;

use super::program::Program;
use super::wire::{Keys, Method, Steps, digest};
use crate::config::Question;
use crate::{
    Claims, ComparedInstance, Describe, Found, ModelInstance, Paths, Property, Query, Sampling, Search, Until,
};

#[derive(Clone)]
pub struct Unpatched {
    program: Arc<Program>,
    twin: Arc<dyn ModelInstance>,
    question: Question,
    name: String,
    keys: Arc<Keys>,
    /// For each of the baseline's properties, and then each of its conditions, the twin's index.
    places: Vec<Option<usize>>,
}

/// A graph that the baseline has built, and that is still in its program.
pub struct Digested<'a> {
    instance: &'a Unpatched,
    scope: &'a Scope<'a>,
    digest: u128,
}

impl Digested<'_> {
    #[must_use]
    pub fn is_equal_to(&self, graph: &Graph) -> bool {
        self.digest == digest(&graph.to_bytes())
    }

    /// The digest has paid for the graph, so this counts no work.
    pub fn fetch(&self) -> Result<Graph, StopReason> {
        let method = Method::DigestedGraph(self.scope.timing, self.instance.steps_of(self.scope));
        effort::uncounted(|| self.instance.get_graph(method, self.scope.limits))
    }
}

/// A path of the baseline as a script.
struct ForeignPath {
    instance: Unpatched,
    path: Indices,
    translated: OnceLock<Script>,
}

impl ForeignScript for ForeignPath {
    fn translated(&self) -> &Script {
        self.translated.get_or_init(|| {
            let named: Result<NamedScript, PathError> = self.instance.get(Method::Named(self.path.clone()));
            self.instance.twin.read(&named.expect("the path comes from this configuration"))
        })
    }
}

impl Unpatched {
    pub(super) fn new(program: Arc<Program>, twin: Arc<dyn ModelInstance>, keys: Arc<Keys>) -> Self {
        let properties = twin.properties().into_iter().map(|one| twin.property_name(one.id));
        let names: Vec<_> = properties.chain(twin.conditions().iter().map(|one| one.outside)).collect();
        let places =
            keys.properties.iter().chain(&keys.conditions).map(|name| names.iter().position(|own| own == name));
        let question = Question { is_unpatched: true, ..twin.question().clone() };
        Self { places: places.collect(), name: question.to_string(), program, twin, question, keys }
    }

    /// The instance as one of the baseline, if it is.
    #[must_use]
    pub fn of(instance: &dyn ComparedInstance) -> Option<&Self> {
        instance.protocol().downcast_ref()
    }

    /// The program that runs it, and its name there.
    #[must_use]
    pub fn address(&self) -> (String, &str) {
        (self.program.name(), self.twin.name())
    }

    /// The names of the baseline's own bounds.
    #[must_use]
    pub fn own_bounds(&self) -> &[String] {
        &self.keys.bounds
    }

    /// The names of the baseline's own properties.
    #[must_use]
    pub fn own_properties(&self) -> &[String] {
        &self.keys.properties
    }

    /// The path as a trace in YAML, or why it has none.
    pub fn trace(&self, path: &Indices) -> Result<String, String> {
        self.get(Method::Trace(path.clone()))
    }

    fn get<T: DeserializeOwned>(&self, method: Method) -> T {
        self.get_within(method, &Limits::default())
    }

    fn get_within<T: DeserializeOwned>(&self, method: Method, limits: &Limits) -> T {
        self.program.decoded(&self.program.call(self.twin.question(), method, limits))
    }

    /// For a result with static names. Its bytes then stay until the process ends.
    fn get_static<T: Deserialize<'static>>(&self, method: Method) -> T {
        self.program.decoded(self.program.call(self.twin.question(), method, &Limits::default()).leak())
    }

    /// Has the baseline build its graph, without fetching it. `None` if a digest cannot show that two graphs are equal.
    #[must_use]
    pub fn digested<'a>(&'a self, scope: &'a Scope<'a>) -> Option<Result<Digested<'a>, StopReason>> {
        let has_same_properties = self.places.iter().enumerate().all(|(index, place)| *place == Some(index));
        if !self.program.has_digests || !has_same_properties {
            return None;
        }
        let digest: Result<u128, _> = self.get_within(Method::Digest(scope.timing, self.steps_of(scope)), scope.limits);
        Some(digest.map(|digest| Digested { instance: self, scope, digest }))
    }

    fn get_graph(&self, method: Method, limits: &Limits) -> Result<Graph, StopReason> {
        let bytes = self.program.call(self.twin.question(), method, limits);
        let (cut, graph) =
            postcard::take_from_bytes::<Option<StopReason>>(&bytes).unwrap_or_else(|_| self.program.garbled());
        if let Some(cut) = cut {
            return Err(cut);
        }
        let mut graph = Graph::from_bytes(graph).unwrap_or_else(|| self.program.garbled());
        graph.renumber_properties(&self.places);
        Ok(graph)
    }

    fn steps_of(&self, scope: &Scope<'_>) -> Option<Steps> {
        scope.along.map(|script| self.steps(script))
    }

    fn steps(&self, script: &Script) -> Steps {
        let Script::Foreign(foreign) = script else { return Steps::Named(self.twin.named(script)) };
        let foreign: &dyn Any = foreign.as_ref();
        let ForeignPath { instance, path, .. } = foreign.downcast_ref().expect("a review has one baseline");
        Steps::Path(instance.twin.question().clone(), path.clone())
    }

    /// The baseline's index of one of the twin's properties or conditions.
    fn there(&self, index: usize) -> Option<usize> {
        if index == fair::PROPERTY { Some(index) } else { self.places.iter().position(|place| *place == Some(index)) }
    }

    fn here(&self, index: usize) -> Option<usize> {
        *self.places.get(index)?
    }

    fn bits_there(&self, bits: u64) -> u64 {
        ones(bits)
            .filter_map(|index| self.places.iter().position(|place| *place == Some(index)))
            .map(|index| 1 << index)
            .sum()
    }

    fn bits_here(&self, bits: u64) -> u64 {
        ones(bits).filter_map(|index| self.here(index)).map(|index| 1 << index).sum()
    }
}

impl Claims for Unpatched {
    fn properties(&self) -> Vec<Property> {
        self.twin.properties()
    }

    fn property_name(&self, id: &'static str) -> &'static str {
        self.twin.property_name(id)
    }

    fn conditions(&self) -> Vec<ConditionScope> {
        self.twin.conditions()
    }

    fn label_names(&self) -> &'static [&'static str] {
        self.twin.label_names()
    }

    fn impossible_faults(&self) -> Vec<&'static str> {
        self.twin.impossible_faults()
    }

    /// It has only what the bounds allow, because no report has the baseline's coverage.
    fn observed(&self) -> Option<Observed> {
        self.twin.observed()
    }

    fn event_names(&self) -> Vec<String> {
        self.twin.event_names()
    }

    fn has_goals(&self) -> bool {
        self.twin.has_goals()
    }
}

impl Search for Unpatched {
    fn find(&self, query: Query, limits: &Limits) -> Option<Found> {
        let until = if let Until::AnyFails(wanted) = query.until {
            Until::AnyFails(self.bits_there(wanted))
        } else {
            query.until
        };
        let query = Query { properties: self.bits_there(query.properties), until, ..query };
        let Found { counted, paths, skipped } = self.get_within::<Option<Found>>(Method::Find(query), limits)?;
        Some(Found {
            counted: Counted {
                failed: self.bits_here(counted.failed),
                applied: self.bits_here(counted.applied),
                ..counted
            },
            paths: paths.into_iter().filter_map(|(property, path)| Some((self.here(property)?, path))).collect(),
            skipped: self.bits_here(skipped),
        })
    }

    fn failed_assertion(&self, limits: &Limits) -> Option<FailedAssertion> {
        self.get_within(Method::FailedAssertion, limits)
    }

    fn graph(&self, scope: &Scope<'_>) -> Result<Graph, StopReason> {
        self.get_graph(Method::Graph(scope.timing, self.steps_of(scope)), scope.limits)
    }
}

impl Sampling for Unpatched {
    fn sample(&self, start: &Indices, random: &mut Random, steps: usize, unmet: u64, limits: &Limits) -> Sample {
        let method =
            Method::Sample { start: start.clone(), random: random.clone(), steps, unmet: self.bits_there(unmet) };
        let sample: Sample;
        (sample, *random) = self.get_within(method, limits);
        let violations =
            sample.violations.into_iter().filter_map(|(property, path)| Some((self.here(property)?, path)));
        Sample { applied: self.bits_here(sample.applied), violations: violations.collect(), ..sample }
    }

    fn fair_runs(&self, random: &mut Random, steps: usize, limits: &Limits) -> Runs {
        let runs;
        (runs, *random) = self.get_within(Method::FairRuns { random: random.clone(), steps }, limits);
        runs
    }

    fn stall(&self, path: &Indices) -> Option<Stall> {
        self.get(Method::Stall(path.clone()))
    }
}

impl Paths for Unpatched {
    fn violated(&self, path: &Indices) -> Result<Vec<Property>, PathError> {
        let ids = self.get::<Result<Vec<String>, PathError>>(Method::Violated(path.clone()))?;
        Ok(self.properties().into_iter().filter(|one| ids.iter().any(|id| id == one.id)).collect())
    }

    fn events_on(&self, path: &Indices, property: usize) -> Vec<Vec<String>> {
        self.get(Method::EventsOn(path.clone(), self.there(property).expect("the path violates that property")))
    }

    fn stored_script(&self, path: &Indices) -> Result<Script, PathError> {
        self.get::<Result<NamedScript, PathError>>(Method::Named(path.clone()))?;
        Ok(self.script(path))
    }

    fn script(&self, path: &Indices) -> Script {
        Script::Foreign(Arc::new(ForeignPath {
            instance: self.clone(),
            path: path.clone(),
            translated: OnceLock::new(),
        }))
    }

    fn replayed(&self, script: &Script) -> Indices {
        self.get(Method::Replayed(self.steps(script)))
    }

    fn settled(&self, script: &Script) -> Indices {
        self.get(Method::Settled(self.steps(script)))
    }

    fn follow(&self, script: &Script, property: usize) -> Option<Indices> {
        self.get(Method::Follow(self.steps(script), self.there(property)?))
    }

    fn varied(&self, script: &Script, property: usize, limits: &Limits) -> Option<Indices> {
        self.get_within(Method::Varied(self.steps(script), self.there(property)?), limits)
    }

    fn shortened(&self, script: &Script, property: usize) -> Script {
        let property = self.there(property).expect("the script violates that property");
        self.script(&self.get(Method::Shortened(self.steps(script), property)))
    }

    fn flags_after(&self, script: &Script) -> PropertyFlags {
        let PropertyFlags { failed, applied } = self.get(Method::FlagsAfter(self.steps(script)));
        PropertyFlags { failed: self.bits_here(failed), applied: self.bits_here(applied) }
    }
}

impl Describe for Unpatched {
    fn narrate(&self, path: &Indices) -> Result<Vec<String>, PathError> {
        self.get(Method::Narrate(path.clone()))
    }

    fn timeline(&self, path: &Indices) -> Option<Timeline> {
        self.get_static(Method::Timeline(path.clone()))
    }

    fn fixed_timeline(&self, path: &Indices) -> Option<Timeline> {
        self.get_static(Method::FixedTimeline(path.clone()))
    }

    fn repeated(&self, script: &Script) -> Timeline {
        self.get_static(Method::Repeated(self.steps(script)))
    }

    fn next_actions(&self, path: &Indices) -> Result<Vec<String>, PathError> {
        self.get(Method::NextActions(path.clone()))
    }
}

impl ComparedInstance for Unpatched {
    fn name(&self) -> &str {
        &self.name
    }

    fn question(&self) -> &Question {
        &self.question
    }

    fn model(&self) -> &'static str {
        self.twin.model()
    }

    fn tier(&self) -> Tier {
        self.twin.tier()
    }

    fn reason(&self) -> &'static str {
        self.twin.reason()
    }

    fn walks(&self) -> Option<Walks> {
        self.twin.walks()
    }

    fn local(&self) -> Option<&dyn ModelInstance> {
        None
    }

    /// Its model has no type in this program.
    fn protocol(&self) -> &dyn Any {
        self
    }
}
