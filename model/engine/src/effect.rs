//! Decides whether a rule takes effect: some state that a run reaches must have other successors without it.
//! Other results of its properties count too, because a property can judge a response that no step delivers.
//!
//! Equal counts of states prove nothing, so the successors themselves are compared. Each search here ends at the first
//! difference. Up to that, both designs have the same states, so neither is asked about a state that it cannot reach.

use std::hash::BuildHasher;
use std::panic::{AssertUnwindSafe, catch_unwind};

use foldhash::HashSet;
use foldhash::quality::FixedState;
use stateright::Model;

use super::flags::PropertyFlags;
use super::limits::{Limits, StopReason};
use super::protocol::{Protocol, Walks};
use super::simulate::{Random, uniform_walk};
use super::world::{World, WorldState};

/// These walks precede a search, because they reach a deep effect sooner.
const FIRST_WALKS: Walks = Walks { seed: 0, number: 50, steps: 100 };
/// The clock and the memory are checked once per this many states.
const WATCH_STATES: u64 = 1024;

/// A design, and the same design without one rule.
pub(crate) struct Pair<P: Protocol> {
    with: World<P>,
    without: World<P>,
}

impl<P: Protocol> Pair<P> {
    pub(crate) fn new(with: &P, without: &P) -> Self {
        Self { with: World::new(with.clone()), without: World::new(without.clone()) }
    }

    pub(crate) fn starts_apart(&self) -> bool {
        self.with.initial() != self.without.initial()
    }

    /// The successors of a state in the order of its actions, or `None` if the two designs differ in that state.
    pub(crate) fn common_successors(&self, state: &WorldState<P>) -> Option<Vec<WorldState<P>>> {
        let all = PropertyFlags { failed: u64::MAX, applied: u64::MAX };
        if all.of(&self.with, state) != all.of(&self.without, state) {
            return None;
        }
        let [with, without] = [&self.with, &self.without].map(|world| {
            let mut actions = Vec::new();
            world.actions(state, &mut actions);
            actions.into_iter().filter_map(|action| world.peek(state, action)).collect::<Vec<_>>()
        });
        let is_within = |some: &[WorldState<P>], all: &[WorldState<P>]| some.iter().all(|one| all.contains(one));
        (with == without || is_within(&with, &without) && is_within(&without, &with)).then_some(with)
    }

    /// True if the designs differ in a state of these walks, or without walks, in any reachable state.
    pub(crate) fn differs(&self, walks: Option<Walks>, limits: &Limits) -> Result<bool, StopReason> {
        let search = || {
            Ok(self.starts_apart()
                || self.differs_on(walks.unwrap_or(FIRST_WALKS), limits)?
                || walks.is_none() && self.differs_anywhere(limits)?)
        };
        catch_unwind(AssertUnwindSafe(search)).unwrap_or(Err(StopReason::Panicked))
    }

    /// Makes the same choices as [`walks`](super::walks).
    fn differs_on(&self, walks: Walks, limits: &Limits) -> Result<bool, StopReason> {
        for number in 0..walks.number {
            limits.stopped().map_or(Ok(()), Err)?;
            let mut differs = false;
            uniform_walk(&self.with, Random::new(walks.seed, number), |state, path| {
                if path.steps() as u64 >= walks.steps {
                    return false;
                }
                differs = self.common_successors(state).is_none();
                !differs
            });
            if differs {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// A depth-first search, which keeps only a fingerprint of most states.
    fn differs_anywhere(&self, limits: &Limits) -> Result<bool, StopReason> {
        let fingerprint = |state: &WorldState<P>| FixedState::default().hash_one(state);
        let mut open = vec![self.with.initial()];
        let (mut seen, mut expanded) = (open.iter().map(fingerprint).collect::<HashSet<_>>(), 0);
        while let Some(state) = open.pop() {
            let Some(next) = self.common_successors(&state) else { return Ok(true) };
            open.extend(next.into_iter().filter(|state| seen.insert(fingerprint(state))));
            expanded += 1;
            let cut = if expanded % WATCH_STATES == 0 { limits.reached(expanded) } else { limits.exceeded(expanded) };
            cut.map_or(Ok(()), Err)?;
        }
        Ok(false)
    }
}
