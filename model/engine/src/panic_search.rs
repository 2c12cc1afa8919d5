//! Finds the steps that lead to a failed assertion. A search knows no path when it panics, so this looks for the failure again.

use std::collections::VecDeque;
use std::panic::{AssertUnwindSafe, catch_unwind};

use foldhash::HashSet;
use stateright::Model;

use super::assertion::{FailedAssertion, with_steps, within};
use super::flags::PropertyFlags;
use super::limits::Limits;
use super::path::Indices;
use super::protocol::Protocol;
use super::simulate::Random;
use super::swarm::{self, Choice};
use super::world::{ActionOf, World};

/// [`find`] searches this many states, and then takes this many random steps.
const MOST_STATES: usize = 500_000;
const STATES_BETWEEN_LIMITS: usize = 4096;
const EVERYTHING: PropertyFlags = PropertyFlags { failed: u64::MAX, applied: u64::MAX };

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
    let (hasher, mut seen) = (super::world::STATE_HASHER, HashSet::default());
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
