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
//! | `cached` | interned local states and cached handlers, for a protocol that implements `Reads` |
//! | `forgetting` | drops the data that no later step and no wanted property reads |
//! | `reduced` | one state for all those with the same future, for a protocol that implements `Reducible` |
//! | `searchable` | hides a representation's type, and builds each of them |
//! | `audit` | compares a representation with `World` |
//! | `rest` | checks that every run can reach a quiescent state |

mod audit;
mod cached;
mod encoded;
mod forgetting;
mod pass;
mod reduced;
mod replayed;
mod rest;
pub(super) mod searchable;
mod single;
mod space;
mod tree;
mod uncached;
mod visited;

use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::atomic::AtomicUsize;

pub(super) use self::audit::{compare_lean, compare_paths};
pub(crate) use self::cached::stepper::play;
pub use self::encoded::{Encodable, Reader, Writer};
pub(super) use self::forgetting::Forgetful;
pub use self::reduced::Reducible;
pub(super) use self::searchable::Searchable;
use self::space::StepAt;
use super::flags::ones;
use super::limits::{Limits, Observer, Progress, StopReason};
use super::path::Indices;
use super::runs::{Cost, Counted, Shortest};
use super::symbolic::Findings;
pub use crate::hasher::Collector;

/// Which search decides.
#[derive(Clone, Copy, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum Strategy {
    Explicit,
    /// Falls back to the explicit search only where the symbolic one does not apply.
    Symbolic,
    /// Switches to the symbolic search after this many states, if that search is expected to be faster for the model.
    Beyond(u64),
}

/// The settings of one breadth-first search.
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent")]
pub struct Request<'a> {
    /// The properties to check, one bit each.
    pub properties: u64,
    /// Labels are collected at least until this many states are known.
    pub label_states: usize,
    /// Returns true if the results so far are sufficient, which ends the search early.
    pub enough: &'a dyn Fn(&SearchResult) -> bool,
    /// The properties whose verdicts the caller wants, if it needs no exact count of the states. The search ends when all
    /// of them have a counterexample.
    pub stops_at: u64,
    /// True if those properties are likely to fail. The search for counterexamples then gets half of the work.
    pub expects_violations: bool,
    /// Gets the properties of `stops_at` that have not failed when the symbolic search starts. Returns those that the caller
    /// can show to fail, by any path. If that is all of them, only their shortest counterexamples are looked for.
    pub known_to_fail: &'a dyn Fn(u64) -> u64,
    /// The number of states that the explicit search is expected to visit, or 0. Its table then need not grow.
    pub expected_states: u64,
    /// The number of idle threads. The pass borrows them for one batch at a time.
    pub spare_threads: Option<&'a AtomicUsize>,
    pub strategy: Strategy,
    /// True if the search may merge states that differ only in data that no later step reads.
    pub lean: bool,
    /// True if the caller wants only the results of `properties` and of the conditions, and not the full count. The search
    /// then forgets all data that those do not need and omits wasted steps. It still finds the counterexamples of the full one.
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
            known_to_fail: &|_| 0,
            expected_states: 0,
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
///
/// The explicit search, the symbolic search and the random walks all enter their violations here. A counterexample is a
/// shortest one unless it is only in `sampled`. If `cut` is set, a property without a violation is undecided.
#[derive(Default)]
pub struct SearchResult {
    /// The state counts. Its `depth` counts only the depths at which all states were checked.
    pub(crate) progress: Progress,
    pub cut: Option<StopReason>,
    pub(super) tree: tree::Tree,
    /// The first state that violates each property.
    pub(super) violations: BTreeMap<usize, u32>,
    /// The counterexamples that are not in `tree`, because an earlier or a symbolic search found them. Each comes with the
    /// number of states within its length.
    pub(super) kept: BTreeMap<usize, (Indices, u64)>,
    /// The violations that only the random walks have found. Shorter paths may exist.
    pub(super) sampled: BTreeMap<usize, Indices>,
    /// The properties that the symbolic search has proven to fail, even if it has not found their counterexamples.
    pub(super) proven: u64,
    /// The properties whose counterexample the observer has received.
    pub(super) announced: u64,
    pub(super) applied: u64,
    /// The first step with each set of labels.
    pub(super) steps: BTreeMap<Vec<u16>, StepAt>,
    pub(super) ignored: Option<String>,
    pub(super) cost: Cost,
    /// True if the explicit search has visited every state.
    pub(super) complete: bool,
    /// True if the explicit search was lean.
    pub is_reduced: bool,
    /// The results of the symbolic (decision diagram) search, if it took over from the state-by-state search.
    pub symbolic: Option<Findings>,
}

impl SearchResult {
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
    pub(super) fn with_paths(&self) -> u64 {
        self.violations.keys().chain(self.kept.keys()).fold(0, |failed, property| failed | 1 << property)
    }

    /// Verifies the new counterexamples, and passes them to the observer.
    pub(super) fn announce(&mut self, space: &dyn Searchable, observer: &dyn Observer) {
        for property in ones(self.with_paths() & !self.announced) {
            let path = self.violation(property).expect("it has a path");
            space.verify(property, &path);
            observer.violation(property, &path);
            self.announced |= 1 << property;
        }
    }

    /// After a panic, keeps only the counterexamples that pass their verification.
    pub(super) fn drop_unverified(&mut self, space: &dyn Searchable) {
        self.keep_violations();
        self.kept
            .retain(|property, (path, _)| catch_unwind(AssertUnwindSafe(|| space.verify(*property, path))).is_ok());
        self.proven &= self.with_paths();
    }

    /// Moves the counterexamples out of the search tree, so that they outlive it.
    pub(super) fn keep_violations(&mut self) {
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
