//! Finds the steps that lead to a failed assertion of a model.
//!
//! Code that takes one path runs under `with_steps`, so its panic carries that path. A search knows no path when it
//! panics, so `find` looks for the failure again.

use std::any::Any;
use std::collections::VecDeque;
use std::fmt;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};

use foldhash::HashSet;
use serde::Serialize;
use stateright::Model;

use super::limits::Limits;
use super::path::Indices;
use super::protocol::Protocol;
use super::simulate::Random;
use super::survey::Facts;
use super::swarm::{self, Choice};
use super::world::{ActionOf, World};

/// [`find`] searches this many states, and then takes this many random steps.
const MOST_STATES: usize = 500_000;
const STATES_BETWEEN_LIMITS: usize = 4096;
const EVERYTHING: Facts = Facts { failed: u64::MAX, applied: u64::MAX };

#[derive(Clone, Debug, Serialize)]
pub struct FailedAssertion {
    /// Empty if the panic did not come from a path.
    pub configuration: String,
    pub message: String,
    /// The assertion fails in the last step, or while the state after it is judged.
    pub steps: Vec<String>,
}

impl FailedAssertion {
    /// Reads the payload of a panic.
    #[must_use]
    pub fn of(panic: &(dyn Any + Send)) -> Self {
        panic.downcast_ref().cloned().unwrap_or_else(|| {
            let text = panic.downcast_ref::<&str>().copied().or_else(|| panic.downcast_ref().map(String::as_str));
            Self { configuration: String::new(), message: text.unwrap_or("no message").to_owned(), steps: Vec::new() }
        })
    }

    #[must_use]
    pub fn headline(&self) -> String {
        let plural = if self.steps.len() == 1 { "" } else { "s" };
        format!("the assertion \"{}\" fails in {} step{plural}", self.message, self.steps.len())
    }
}

/// The headline and the numbered steps.
impl fmt::Display for FailedAssertion {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(formatter, "  {}:", self.headline())?;
        (1..).zip(&self.steps).try_for_each(|(number, step)| writeln!(formatter, "  {number:>4}  {step}"))
    }
}

/// Runs `work`, which must add each action to the list before it takes it. A panic continues with those steps.
pub(crate) fn with_steps<P: Protocol, T>(model: &P, work: impl FnOnce(&mut Vec<ActionOf<P>>) -> T) -> T {
    let mut taken = Vec::new();
    catch_unwind(AssertUnwindSafe(|| work(&mut taken))).unwrap_or_else(|panic| {
        let mut failed = FailedAssertion::of(&*panic);
        failed.steps = [taken.iter().map(|action| model.describe_action(action)).collect(), failed.steps].concat();
        resume_unwind(Box::new(failed))
    })
}

/// Runs `work`. A panic continues with the name of the configuration.
pub(crate) fn within<T>(configuration: &str, work: impl FnOnce() -> T) -> T {
    catch_unwind(AssertUnwindSafe(work)).unwrap_or_else(|panic| {
        let configuration = configuration.to_owned();
        resume_unwind(Box::new(FailedAssertion { configuration, ..FailedAssertion::of(&*panic) }))
    })
}

/// Returns a shortest failure among the first states, or else one on a random walk.
pub(crate) fn find<P: Protocol>(world: &World<P>, configuration: &str, limits: &Limits) -> Option<FailedAssertion> {
    let look = || {
        with_steps(&world.protocol, |taken| visit_first_states(world, limits, taken));
        let start = (&Indices(vec![0]), Choice::Weighted);
        swarm::sample(world, start, &mut Random::new(0, 0), MOST_STATES, EVERYTHING, limits);
    };
    catch_unwind(AssertUnwindSafe(|| within(configuration, look))).err().map(|panic| FailedAssertion::of(&*panic))
}

fn visit_first_states<P: Protocol>(world: &World<P>, limits: &Limits, taken: &mut Vec<ActionOf<P>>) {
    let (hasher, mut seen) = (ahash::RandomState::with_seeds(1, 2, 3, 4), HashSet::default());
    let mut queue = VecDeque::from([(world.initial(), Vec::new())]);
    for expanded in 0_usize.. {
        let is_over = expanded.is_multiple_of(STATES_BETWEEN_LIMITS) && limits.reached(0).is_some();
        let Some((state, path)) = queue.pop_front().filter(|_| !is_over && seen.len() < MOST_STATES) else { return };
        *taken = path;
        let _ = EVERYTHING.of(world, &state);
        let mut actions = Vec::new();
        world.actions(&state, &mut actions);
        for action in actions {
            taken.push(action);
            let next = world.next_state(&state, action).expect("a listed action can be taken");
            if seen.insert(hasher.hash_one(&next)) {
                queue.push_back((next, taken.clone()));
            }
            taken.pop();
        }
    }
}
