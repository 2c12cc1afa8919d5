//! One breadth-first pass that gives the counts, every shortest violation, the labels and the exercised properties.
//!
//! States are numbered in the order in which a sequential breadth-first search finds them, however many threads take
//! part. So the paths are those of Stateright's checker on one thread.
//!
//! | module | subject |
//! |---|---|
//! | `pass` | the search, in batches that several threads can share |
//! | `visited`, `tree` | the set of state keys, and the path to each state |
//! | `hasher` | the fingerprints |
//! | `space` | what the search needs from a representation of states |
//! | `uncached` | small states, whole |
//! | `encoded` | states in a model's own encoding |
//! | `replayed` | large states, as an ancestor and the steps from it |
//! | `single` | the state of the only actor, if it is a few words |
//! | `cached` | interned local states and cached handlers, for a protocol that implements [`Reads`] |
//! | `forgetting` | drops the data that no later step and no wanted property reads |
//! | `reduced` | one state for all those with the same future, for a protocol that implements `Reducible` |
//! | `scout` | random walks beside a large search |
//! | `strategy` | hands a large search over to the symbolic engine |
//! | `audit` | compares a representation with [`World`] |
//! | `rest` | checks that every run can reach a quiescent state |

mod audit;
mod cached;
mod encoded;
mod forgetting;
mod hasher;
mod pass;
mod reduced;
mod replayed;
mod rest;
mod scout;
mod single;
mod space;
mod strategy;
mod tree;
mod uncached;
mod visited;

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::atomic::AtomicUsize;
use std::time::Instant;

pub use cached::reads::{Reads, Scope};
pub use space::Facts;
pub use strategy::Strategy;
pub use tree::ones;

pub use super::symbolic::Hints;
pub(crate) use cached::stepper::play;
pub(crate) use encoded::{Encodable, Reader, Writer};
pub(crate) use forgetting::{Forget, Forgetter, Forgetting, Needs, Piece, bits_of, facts_for};
pub(crate) use hasher::Collector;
pub(crate) use reduced::Reducible;

use super::limits::{Cut, Limits, Observer, Progress, Silent};
use super::path::Indices;
use super::protocol::{Exported, Protocol};
use super::runs::{Cost, Counted, Shortest};
use super::symbolic::{Findings, Symbolic};
use super::world::{World, WorldState};
use cached::reads::{UNDECLARED, declares_all};
use forgetting::Forgetful;
use reduced::Reduction;
use replayed::Replayed;
use scout::{Scout, Walker};
use space::{Space, StepAt};

/// With a budget of `any`, the full search never ends. `audit` then compares this many states, unless the user sets a number.
const UNLIMITED_AUDIT_STATES: usize = 100_000;

/// A small state is always queued whole.
const fn is_small<P: Protocol>() -> bool {
    !std::mem::needs_drop::<P::Actors>() && size_of::<WorldState<P>>() <= 128
}

/// Larger states are queued whole until they fill this much, if a step is about as cheap as a copy.
const SHORT_QUEUE_BYTES: usize = 1 << 20;
/// The same for steps of a higher or unknown cost.
const LONG_QUEUE_BYTES: usize = 16 << 20;

const ONE_ACTOR: &str = "it has only one actor";

/// The reachable states of a configuration, in the representation that the search uses.
pub struct StateSpace {
    explicit: Box<dyn Searchable>,
    /// The error says why the symbolic search does not apply.
    symbolic: Result<Symbolic, &'static str>,
    /// The explicit search for a [`Request`] that forgets.
    forgetful: Option<Box<dyn Forgetful>>,
    /// The lean search of a [`Reducible`] protocol.
    reduced: Option<Box<dyn Searchable>>,
    /// True if a budget never runs out, so that every search uses `reduced`.
    is_unlimited: bool,
    walker: Option<Box<dyn Walker>>,
}

trait Searchable {
    fn search(&self, request: &Request<'_>, survey: &mut Survey);
    fn audit(&self, states: usize, rest: bool) -> Result<usize, String>;
    /// Takes a counterexample's steps without any cache, and panics unless they violate the property with this index.
    fn verify(&self, property: usize, path: &Indices);
}

impl<S: Space> Searchable for S {
    fn search(&self, request: &Request<'_>, survey: &mut Survey) {
        let open = match *request {
            Request { properties, forgets: true, .. } => facts_for(&self.world().protocol, properties),
            Request { properties, stops_at: 0, .. } => Facts { failed: properties, applied: properties },
            // A verdict also needs the conditions that the run has left.
            Request { properties, .. } => Facts { failed: properties, applied: u64::MAX },
        };
        pass::run(self.initial(), self, self.has_budgets(), &|| Box::new(self.expander()), open, request, survey);
        survey.ignored = self.world().control.ignored.get().cloned();
    }

    fn audit(&self, states: usize, rest: bool) -> Result<usize, String> {
        audit::run(self, states, rest)
    }

    fn verify(&self, property: usize, path: &Indices) {
        audit::verify(self.world(), property, path);
    }
}

impl StateSpace {
    fn new(explicit: Box<dyn Searchable>, symbolic: Result<Symbolic, &'static str>) -> Self {
        Self { explicit, symbolic, forgetful: None, reduced: None, is_unlimited: false, walker: None }
    }

    /// States are identified by 64-bit fingerprints, and every handler runs at every step.
    pub fn uncached<P: Protocol>(protocol: &P) -> Self {
        let explicit: Box<dyn Searchable> = if const { is_small::<P>() } {
            Box::new(uncached::Uncached(World::new(protocol.clone())))
        } else {
            Box::new(Replayed::new(protocol, None, LONG_QUEUE_BYTES))
        };
        Self::new(explicit, Err("its protocol does not implement `Reads`"))
    }

    /// For one actor with a large state and cheap steps.
    pub(crate) fn replayed<P: Protocol>(protocol: &P) -> Self {
        Self::new(Box::new(Replayed::new(protocol, None, SHORT_QUEUE_BYTES)), Err(ONE_ACTOR))
    }

    /// For one actor whose steps cost more than decoding its state.
    pub(crate) fn encoded<P: Encodable + Reads>(protocol: &P) -> Self {
        Self {
            forgetful: forgetting::spaces(protocol, |world, forgetter| {
                Box::new(encoded::Encoded(world, Some(forgetter)))
            }),
            ..Self::new(Box::new(encoded::Encoded(World::new(protocol.clone()), None)), Err(ONE_ACTOR))
        }
    }

    /// Interned local states with exact keys. Handlers and properties are cached as far as [`Reads`] allows.
    ///
    /// # Panics
    /// If the protocol has a lossy network or more than six actors.
    pub fn cached<P: Reads>(protocol: &P) -> Self {
        let symbolic = if declares_all(protocol) { Symbolic::new(protocol) } else { Err(UNDECLARED) };
        Self {
            forgetful: forgetting::spaces(protocol, |world, forgetter| {
                Box::new(cached::Tables::new(world, Some(forgetter)))
            }),
            ..Self::new(Box::new(cached::Tables::new(World::new(protocol.clone()), None)), symbolic)
        }
    }

    /// Like [`Self::replayed`], with the symbolic search and a lean explicit one. It suits actors whose states rarely repeat.
    pub(crate) fn reducible<P: Reads + Reducible>(protocol: &P) -> Self {
        let Some(forgetter) = Forgetter::new(protocol, u64::MAX) else {
            assert!(!protocol.is_unlimited(), "a budget of `any` needs the lean search, but {UNDECLARED}");
            return Self { symbolic: Err(UNDECLARED), ..Self::replayed(protocol) };
        };
        let reduced = Some(Box::new(Replayed::new(protocol, Some(Reduction::new(forgetter)), LONG_QUEUE_BYTES)) as _);
        Self {
            reduced,
            is_unlimited: protocol.is_unlimited(),
            symbolic: Symbolic::new(protocol),
            ..Self::replayed(protocol)
        }
    }

    /// Lets a [`Request`] ask for random walks beside the search.
    pub(crate) fn with_walker<P: Exported>(self, protocol: &P) -> Self {
        Self { walker: Some(Box::new(World::new(protocol.clone()))), ..self }
    }

    /// For a configuration with one actor, no messages and no step violations, which lists its own successors.
    pub(crate) fn single<P: Protocol<ActorState: Copy + Send>>(protocol: &P) -> Self {
        assert_eq!(protocol.actors().len(), 1, "the configuration has one actor");
        Self::new(Box::new(single::Single(World::new(protocol.clone()))), Err(ONE_ACTOR))
    }

    /// Compares the successors, labels and property results of the first `states` states with the uncached ones, and
    /// tests the protocol's [`Hints`] on as many. Returns the number of states compared, or the first difference.
    pub fn audit(self, states: usize) -> Result<usize, String> {
        self.audit_both(states, false)
    }

    /// Like [`Self::audit`], and also checks that each of those states can reach a quiescent one.
    pub fn audit_with_quiescence(self, states: usize) -> Result<usize, String> {
        self.audit_both(states, true)
    }

    fn audit_both(&self, states: usize, rest: bool) -> Result<usize, String> {
        let states = if self.is_unlimited && states == usize::MAX { UNLIMITED_AUDIT_STATES } else { states };
        let compared = self.explicit.audit(states, rest)?;
        self.forgetful.iter().try_for_each(|forgetful| forgetful.audit(compared))?;
        let Ok(symbolic) = &self.symbolic else { return Ok(compared) };
        let (limits, within) = (Limits::default(), RefCell::new(Vec::new()));
        let enough = |survey: &Survey| {
            let (Progress { unique, depth, .. }, mut within) = (survey.progress, within.borrow_mut());
            if depth == within.len() as u64 && unique <= compared as u64 {
                within.push(unique);
            }
            unique > compared as u64
        };
        let mut explicit = Survey::default();
        self.explicit.search(&Request { enough: &enough, ..Request::new(&limits, &Silent) }, &mut explicit);
        symbolic.audit(&within.borrow())?;
        if let Some(reduced) = &self.reduced {
            audit::compare_lean(self.explicit.as_ref(), reduced.as_ref(), &explicit)?;
        }
        if let Some(unchecked) = symbolic.lean
            && explicit.complete
        {
            let symbolic = Request { strategy: Strategy::Symbolic, ..Request::new(&limits, &Silent) };
            self.compare_results(&explicit, &Request { lean: true, ..symbolic }, !unchecked)?;
            let selections = self.forgetful.iter().flat_map(|forgetful| forgetful.selections());
            for properties in selections.filter(|properties| properties & unchecked == 0) {
                self.compare_results(&explicit, &Request { properties, forgets: true, ..symbolic }, properties)?;
            }
        }
        Ok(compared)
    }

    /// Checks that a search which drops data has the results of the `full` one for these properties.
    fn compare_results(&self, full: &Survey, request: &Request<'_>, properties: u64) -> Result<(), String> {
        let mut lean = Survey::default();
        self.run(request, None, &mut lean);
        let [full, lean] = [full, &lean].map(Survey::counted);
        if ((full.failed ^ lean.failed) | (full.applied ^ lean.applied)) & properties != 0 {
            return Err("the lean search has other property results; it drops data that a step reads".to_owned());
        }
        Ok(())
    }

    /// Why the symbolic search cannot explore this configuration.
    #[must_use]
    pub fn symbolic_obstacle(&self) -> Option<&'static str> {
        self.symbolic.as_ref().err().copied()
    }

    /// True if a budget is `any`, so that only the lean search can end.
    #[must_use]
    pub fn is_unlimited(&self) -> bool {
        self.is_unlimited
    }

    /// True if a lean search finds the same counterexamples as the full one, for every property.
    #[must_use]
    pub fn has_lean_paths(&self) -> bool {
        self.reduced.is_some()
    }

    #[must_use]
    pub fn can_be_lean(&self) -> bool {
        self.reduced.is_some() || self.symbolic.as_ref().is_ok_and(|symbolic| symbolic.lean.is_some())
    }

    #[must_use]
    pub fn survey(self, request: &Request<'_>) -> Survey {
        let start = Instant::now();
        let mut survey = Survey::default();
        let walker = if request.walks { self.walker.as_deref() } else { None };
        let scout = walker.map(|walker| Scout::new(walker, request.properties, request.limits, request.observer));
        let observer = scout.as_ref().map_or(request.observer, |scout| scout as _);
        let has_all = |survey: &Survey| request.stops_at != 0 && request.stops_at & !survey.with_paths() == 0;
        let enough = |survey: &Survey| has_all(survey) || (request.enough)(survey);
        let run = || self.run(&Request { observer, enough: &enough, ..*request }, scout.as_ref(), &mut survey);
        if catch_unwind(AssertUnwindSafe(run)).is_err() {
            survey.cut = Some(Cut::Panicked);
            survey.drop_unverified(self.explicit.as_ref());
        }
        // A search that has enough must not report more on a machine whose walks got further.
        if let Some(scout) = scout
            && !enough(&survey)
        {
            survey.sampled = scout.finish();
        }
        survey.cost = Cost::since(start);
        request.observer.progress(survey.progress);
        survey
    }
}

/// The settings of one breadth-first search.
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent")]
pub struct Request<'a> {
    /// The properties to check, one bit each.
    pub properties: u64,
    /// Labels are collected at least until this many states are known.
    pub label_states: usize,
    /// Returns true if the results so far are sufficient, which ends the search early.
    pub enough: &'a dyn Fn(&Survey) -> bool,
    /// The properties whose verdicts the caller wants, if it needs no exact count of the states. The search ends when all
    /// of them have a counterexample.
    pub stops_at: u64,
    /// True if those properties are likely to fail. The search for counterexamples then gets half of the work.
    pub expects_violations: bool,
    /// The number of idle threads. The pass borrows them for one batch at a time.
    pub spare_threads: Option<&'a AtomicUsize>,
    pub strategy: Strategy,
    /// True if the search may merge states that differ only in data that no later step reads.
    pub lean: bool,
    /// True if the caller wants only the results of `properties` and of the conditions, and no count or label. The search
    /// then forgets all data that those do not need, and still finds the counterexamples of the full one.
    pub forgets: bool,
    /// True to take random walks beside a large search. Their violations count only if a limit ends it.
    pub walks: bool,
    pub limits: &'a Limits,
    pub observer: &'a dyn Observer,
}

impl<'a> Request<'a> {
    /// All states and all properties, without labels, on one thread.
    pub fn new(limits: &'a Limits, observer: &'a dyn Observer) -> Self {
        Self {
            properties: u64::MAX,
            label_states: 0,
            enough: &|_| false,
            stops_at: 0,
            expects_violations: false,
            spare_threads: None,
            strategy: Strategy::Explicit,
            lean: false,
            forgets: false,
            walks: false,
            limits,
            observer,
        }
    }
}

/// The results of one breadth-first search.
#[derive(Default)]
pub struct Survey {
    /// The state counts. Its `depth` counts only the depths at which all states were checked.
    pub(crate) progress: Progress,
    pub cut: Option<Cut>,
    tree: tree::Tree,
    /// The first state that violates each property.
    violations: BTreeMap<usize, u32>,
    /// The counterexamples that are not in `tree`, because an earlier or a symbolic search found them. Each comes with the
    /// number of states within its length.
    kept: BTreeMap<usize, (Indices, u64)>,
    /// The violations that only the random walks have found. Shorter paths may exist.
    sampled: BTreeMap<usize, Indices>,
    /// The properties that the symbolic search has proven to fail, even if it has not found their counterexamples.
    proven: u64,
    /// The properties whose counterexample the observer has received.
    announced: u64,
    applied: u64,
    /// The first step with each set of labels.
    steps: BTreeMap<Vec<u16>, StepAt>,
    ignored: Option<String>,
    cost: Cost,
    /// True if the explicit search has visited every state.
    complete: bool,
    /// True if the explicit search was lean.
    pub is_reduced: bool,
    /// The results of the symbolic (decision diagram) search, if it took over from the state-by-state search.
    pub symbolic: Option<Findings>,
}

impl Survey {
    /// Returns the shortest path to a violation of the property with this index, if one was found.
    #[must_use]
    pub fn violation(&self, property: usize) -> Option<Indices> {
        self.shortest(property).path
    }

    /// The shortest path whose last step has all these labels.
    pub(crate) fn step_with(&self, wanted: &[u16]) -> Option<Indices> {
        let matching = self.steps.iter().filter(|(labels, _)| wanted.iter().all(|label| labels.contains(label)));
        let step = matching.map(|(_, step)| step).min()?;
        let mut path = self.tree.path(step.state);
        path.0.push(step.action);
        Some(path)
    }

    /// For each of `count` labels, whether a step had it before `bound` states were known. This does not depend on how
    /// far the last batch went beyond the bound.
    #[must_use]
    pub fn labels(&self, count: usize, bound: usize) -> Vec<bool> {
        let last = self.tree.step_to(bound.saturating_sub(1)).map_or(u32::MAX, |step| step.state);
        let early = || self.steps.iter().filter(|(_, step)| bound > 1 && step.state <= last);
        (0..).take(count).map(|label| early().any(|(labels, _)| labels.contains(&label))).collect()
    }

    #[must_use]
    pub fn counted(&self) -> Counted {
        Counted {
            progress: self.progress,
            failed: self
                .sampled
                .keys()
                .fold(self.proven | self.with_paths(), |failed, property| failed | 1 << property),
            applied: self.applied,
            ignored: self.ignored.clone(),
            cut: self.cut,
            cost: self.cost,
        }
    }

    /// The properties that have a counterexample.
    fn with_paths(&self) -> u64 {
        self.violations.keys().chain(self.kept.keys()).fold(0, |failed, property| failed | 1 << property)
    }

    /// Verifies the new counterexamples, and passes them to the observer.
    fn announce(&mut self, space: &dyn Searchable, observer: &dyn Observer) {
        for property in ones(self.with_paths() & !self.announced) {
            let path = self.violation(property).expect("it has a path");
            space.verify(property, &path);
            observer.violation(property, &path);
            self.announced |= 1 << property;
        }
    }

    /// After a panic, keeps only the counterexamples that pass their verification.
    fn drop_unverified(&mut self, space: &dyn Searchable) {
        self.keep_violations();
        self.kept
            .retain(|property, (path, _)| catch_unwind(AssertUnwindSafe(|| space.verify(*property, path))).is_ok());
        self.proven &= self.with_paths();
    }

    /// Moves the counterexamples out of the search tree, so that they outlive it.
    fn keep_violations(&mut self) {
        for (property, state) in std::mem::take(&mut self.violations) {
            self.kept.insert(property, (self.tree.path(state), u64::from(state) + 1));
        }
    }

    /// A path that comes with a cut is from a random walk, and may not be the shortest.
    #[must_use]
    pub fn shortest(&self, property: usize) -> Shortest {
        let explicit = self.violations.get(&property).map(|state| (self.tree.path(*state), u64::from(*state) + 1));
        let Some((path, unique)) = explicit.or_else(|| self.kept.get(&property).cloned()) else {
            let path = self.sampled.get(&property).cloned();
            return Shortest { path, progress: self.progress, cut: self.cut, cost: self.cost };
        };
        // A violation that was found before a limit is still the shortest.
        let progress = Progress { unique, depth: path.0.len() as u64, ..self.progress };
        Shortest { path: Some(path), progress, cut: None, cost: self.cost }
    }
}
