//! Finds endless work: from a given state, the faults stop, a fair schedule runs, and the model's goals must be met.
//!
//! The searches judge progress only in quiescent states, which a retry loop never reaches. A *fair run* has rounds. In
//! each, every message in flight arrives, and every routine timer fires. After each `PERIOD`, the timeouts expire too.

use indexmap::IndexSet;

use super::assertion::with_steps;
use super::effort;
use super::events::Steps;
use super::path::{Indices, walk};
use super::protocol::Protocol;
use super::simulate::Random;
use super::world::{Action, ActionOf, World, WorldState, timers_of};

/// Stands for the goals where the index of a property is expected. No search knows it.
pub const PROPERTY: usize = 63;
pub const NAME: &str = "work-ends";
pub const STATEMENT: &str = "once the faults stop, a fair schedule meets every goal of the model, and they stay met";

/// The number of rounds between two timeouts. The goals must stay met for longer than that.
const PERIOD: usize = 8;

enum End {
    Met,
    Undecided,
    Unmet(&'static str),
}

/// Receives each step's round, its action and the state after it.
type Watcher<'a, P> = &'a mut dyn FnMut(usize, ActionOf<P>, &WorldState<P>);

fn run<P: Protocol>(world: &World<P>, start: &WorldState<P>, watch: Watcher<'_, P>) -> End {
    let Some(fair) = P::FAIRNESS else { return End::Undecided };
    let (model, mut state, mut last_unmet) = (&world.protocol, start.clone(), (0, ""));
    let routine = |state: &WorldState<P>, id| {
        let mut timers = timers_of(model, &state.actors, id);
        timers.retain(|timer| (fair.is_routine)(*timer));
        timers
    };
    let end = with_steps(model, |taken| {
        for round in 1..=fair.rounds {
            let mut take = |state: &WorldState<P>, action| {
                (fair.has_room)(&state.actors).then(|| {
                    // No property is checked, which is about half of a walk's step.
                    effort::spend(1, |prices| prices.step_ns / 2);
                    taken.push(action);
                    let next = world.peek(state, action).expect("the message is in flight");
                    watch(round, action, &next);
                    next
                })
            };
            for sent in state.network.clone() {
                state = take(&state, Action::Deliver(sent))?;
            }
            for id in (0..=u8::MAX).take(model.actors().len()) {
                // Of several alternatives, the last one has no fault: a restart keeps the whole log.
                for timer in routine(&state, id).into_iter().rev() {
                    if routine(&state, id).contains(&timer) {
                        state = take(&state, Action::Timeout(id, timer))?;
                    }
                }
            }
            if round.is_multiple_of(PERIOD) {
                for (id, timer) in (fair.timeouts)(model, &state) {
                    state = take(&state, Action::Timeout(id, timer))?;
                }
            }
            match (fair.unmet)(model, &state.actors) {
                Some(goal) => last_unmet = (round, goal),
                None if round > last_unmet.0 + PERIOD => return Some(End::Met),
                None => {}
            }
        }
        Some(End::Unmet(last_unmet.1))
    });
    end.unwrap_or(End::Undecided)
}

pub(crate) fn stalls<P: Protocol>(world: &World<P>, start: &WorldState<P>) -> bool {
    matches!(run(world, start, &mut |_, _, _| {}), End::Unmet(_))
}

pub fn steps<P: Protocol>(world: &World<P>, start: &WorldState<P>) -> Steps<P> {
    let mut steps = Vec::new();
    run(world, start, &mut |_, action, next| steps.push((action, next.clone())));
    steps
}

/// The result of some fair runs.
#[derive(Default, serde::Serialize, serde::Deserialize)]
pub struct Runs {
    pub decided: u64,
    /// For each goal that a run did not meet, the shortest path to the start of such a run.
    pub stalls: Vec<Indices>,
}

/// Starts a fair run at the end of each walk, and another at a random state of it.
pub(crate) fn sample<P: Protocol>(world: &World<P>, walks: &[Indices], random: &mut Random) -> Runs {
    let (mut decided, mut stalls) = (0, Vec::new());
    for path in walks {
        let states = walk(world, path).expect("the path comes from this configuration");
        for length in random.choose(path.steps()).into_iter().chain([path.steps()]) {
            let end = with_steps(&world.protocol, |taken| {
                taken.extend(states[..length].iter().filter_map(|(_, action)| *action));
                run(world, &states[length].0, &mut |_, _, _| {})
            });
            decided += u64::from(!matches!(end, End::Undecided));
            if let End::Unmet(goal) = end {
                stalls.push((goal, length, Indices(path.0[..=length].to_vec())));
            }
        }
    }
    Runs { decided, stalls: shortest_per_goal(stalls) }
}

#[inline(never)]
fn shortest_per_goal(mut stalls: Vec<(&str, usize, Indices)>) -> Vec<Indices> {
    stalls.sort();
    stalls.dedup_by_key(|(goal, ..)| *goal);
    stalls.into_iter().map(|(.., path)| path).collect()
}

/// A fair run that does not meet a goal.
#[derive(Clone, Debug, serde::Serialize, serde::Deserialize, schemars::JsonSchema)]
pub struct Stall {
    pub goal: String,
    pub rounds: usize,
    /// The different steps of the last two periods, in the order of their first occurrence.
    pub repeated_steps: Vec<String>,
    pub last_state: String,
}

pub fn describe<P: Protocol>(world: &World<P>, start: &WorldState<P>) -> Option<Stall> {
    let (rounds, mut state, mut repeated) = (P::FAIRNESS?.rounds, start.clone(), IndexSet::new());
    let end = run(world, start, &mut |round, action, next| {
        if round + 2 * PERIOD > rounds {
            repeated.insert(world.protocol.describe_step(&state, &action, next));
        }
        state.clone_from(next);
    });
    let End::Unmet(goal) = end else { return None };
    Some(Stall {
        goal: goal.to_owned(),
        rounds,
        repeated_steps: repeated.into_iter().collect(),
        last_state: format!("{state:#?}"),
    })
}
