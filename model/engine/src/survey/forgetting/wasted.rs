//! Tests the steps that a model calls wasted.
//!
//! A seeded walk takes such steps in the full model. A second run follows it as a search does, and so leaves them out. That
//! run must be able to take every other step of the walk, by the same branches, and must reach each of the walk's results.

use super::audit::{forget_the_rest, is_same_step};
use super::{actions_of, flags_of, peek};
use crate::effort;
use crate::flags::{PropertyFlags, ones};
use crate::protocol::Protocol;
use crate::reads::{Before, Forgetter, flags_for};
use crate::simulate::Random;
use crate::world::{ActionOf, World, WorldState};

/// The most steps of one walk.
const WALK_STEPS: usize = 40;

/// Takes walks of about `steps` steps in all, and returns the first difference.
pub(super) fn run<P: Protocol>(world: &World<P>, forgetter: &Forgetter<P>, steps: usize) -> Result<(), String> {
    if forgetter.has_wasted_steps() {
        for number in 0..steps.div_ceil(WALK_STEPS) {
            walk(world, forgetter, Random::new(0, number as u64))?;
        }
    }
    Ok(())
}

fn walk<P: Protocol>(world: &World<P>, forgetter: &Forgetter<P>, mut random: Random) -> Result<(), String> {
    let protocol = &world.protocol;
    let open = flags_for(protocol, forgetter.needs.properties);
    let mut full = world.initial();
    let mut follower = Follower { world, forgetter, state: forgetter.initial(world), omitted: Vec::new() };
    for _ in 0..WALK_STEPS {
        effort::spend(2, |prices| prices.step_ns);
        let actions = actions_of(world, &full);
        let Some(index) = random.choose(actions.len()) else { break };
        let action = &actions[index];
        let after = peek(world, &full, action);
        let Some(own) = follower.counterpart(&actions, index) else {
            return Err(follower.difference(&format!("the step `{}`", protocol.describe_action(action)), &full));
        };
        if forgetter.skips(protocol, Before::Whole(&follower.state), &own) {
            follower.omitted.push(own);
        } else {
            let next = follower.after(&follower.state, &own);
            if !follower.omitted.is_empty() && follower.takes_other_branch((&own, &next), &full, (action, &after)) {
                return Err(
                    follower.difference(&format!("the effect of `{}`", protocol.describe_action(action)), &full)
                );
            }
            follower.state = next;
        }
        full = after;
        if follower.omitted.is_empty() {
            continue;
        }
        let missing = follower.missing(flags_of(open, world, &full));
        if let Some(index) = ones(missing.failed | missing.applied).next() {
            let name = protocol.properties().get(index).map_or("a condition", |claim| claim.name());
            return Err(follower.difference(&format!("the result of {name}"), &full));
        }
    }
    Ok(())
}

/// An action, and the state after it.
type Step<'a, P> = (&'a ActionOf<P>, &'a WorldState<P>);

/// The run that leaves the wasted steps out.
struct Follower<'a, P: Protocol> {
    world: &'a World<P>,
    forgetter: &'a Forgetter<P>,
    state: WorldState<P>,
    omitted: Vec<ActionOf<P>>,
}

impl<P: Protocol> Follower<'_, P> {
    /// Its own form of the walk's action with this index. It has more budget left, so it can have further actions.
    fn counterpart(&self, actions: &[ActionOf<P>], index: usize) -> Option<ActionOf<P>> {
        let is_alike = |other: &ActionOf<P>| is_same_step(&actions[index], other, true);
        let earlier = actions[..index].iter().filter(|other| is_alike(other)).count();
        actions_of(self.world, &self.state).into_iter().filter(is_alike).nth(earlier)
    }

    #[inline(never)]
    fn after(&self, state: &WorldState<P>, action: &ActionOf<P>) -> WorldState<P> {
        let mut next = self.forgetter.step(self.world, state, action);
        forget_the_rest(self.forgetter, &self.world.protocol, &mut next);
        next
    }

    /// True if its step has other labels than the walk's step from `full`. A label may read forgotten data, which is no
    /// difference.
    fn takes_other_branch(&self, (own, next): Step<'_, P>, full: &WorldState<P>, (action, after): Step<'_, P>) -> bool {
        let protocol = &self.world.protocol;
        let labels = protocol.labels(&self.state, own, next);
        if labels == protocol.labels(full, action, after) {
            return false;
        }
        let mut forgotten = self.forgetter.in_actors(protocol, full.clone());
        forget_the_rest(self.forgetter, protocol, &mut forgotten);
        labels != protocol.labels(&forgotten, action, after)
    }

    /// The `wanted` results that it does not have, even if it now takes the omitted steps that are no longer wasted.
    fn missing(&self, wanted: PropertyFlags) -> PropertyFlags {
        let mut state = self.state.clone();
        let mut missing = wanted.without(flags_of(wanted, self.world, &state));
        for action in &self.omitted {
            if missing == PropertyFlags::default() || !actions_of(self.world, &state).contains(action) {
                break;
            }
            state = self.after(&state, action);
            missing = missing.without(flags_of(missing, self.world, &state));
        }
        missing
    }

    #[cold]
    fn difference(&self, what: &str, full: &WorldState<P>) -> String {
        format!(
            "{what} depends on a step that the model calls wasted; correct `Forgetting::is_wasted`:\n{full:?}\nbecomes\n{:?}",
            self.state
        )
    }
}
