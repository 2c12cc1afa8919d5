//! Weighted random walks (swarm testing; Groce, Zhang, Eide, Chen and Regehr, 2012).
//!
//! A uniform walk spends its faults at once and delivers every message soon. Here each link and each kind of timer has a
//! random weight, so some messages are very late and some faults come only after the system has made progress.

use std::collections::BTreeMap;
use std::mem::{Discriminant, discriminant};

use smallvec::SmallVec;

use super::assertion::with_steps;
use super::flags::{PropertyFlags, ones};
use super::limits::Limits;
use super::path::{Indices, walk};
use super::protocol::Protocol;
use super::simulate::{Random, wander};
use super::world::{Action, ActionOf, World};

const WALK_STEPS: usize = 100;
const ROUTINE_COUNT: usize = 5;
/// A message or a routine timer is usually fast and sometimes very slow.
const ROUTINE_WEIGHTS: [usize; 4] = [1000, 1000, 1000, 10];
const FAULT_WEIGHTS: [usize; 5] = [300, 100, 30, 10, 3];

/// The result of some walks.
#[derive(Default, serde::Serialize, serde::Deserialize)]
pub struct Sample {
    pub walks: u64,
    /// The preconditions that some state met and the conditions that it left, among those that were asked for.
    pub applied: u64,
    /// The shortest violation that the walks found, by the property's index.
    pub violations: BTreeMap<usize, Indices>,
    pub paths: Vec<Indices>,
}

impl Sample {
    #[inline(never)]
    fn add_violations(&mut self, properties: u64, path: &Indices) {
        for property in ones(properties) {
            if self.violations.get(&property).is_none_or(|known| path.steps() < known.steps()) {
                self.violations.insert(property, path.clone());
            }
        }
    }
}

/// How a walk chooses its next action.
#[derive(Clone, Copy)]
pub enum Choice {
    Uniform,
    Weighted,
}

/// The actions that share a weight.
enum Kind<T> {
    Link([u8; 2]),
    Timer(u8, Discriminant<T>),
    Loss,
}

/// The weights of one walk.
struct Weights<T> {
    /// Each kind with its weight, and how often the walk has taken it.
    drawn: Vec<(Kind<T>, usize, usize)>,
    /// The kinds of timer that some actor has fired several times in one walk. Faults have smaller budgets than that.
    routine: Vec<Discriminant<T>>,
}

impl<T> Weights<T> {
    fn draw(&self, kind: &Kind<T>, random: &mut Random) -> usize {
        match kind {
            Kind::Link(_) => *random.pick(&ROUTINE_WEIGHTS),
            Kind::Timer(_, timer) if self.routine.contains(timer) => *random.pick(&ROUTINE_WEIGHTS),
            Kind::Timer(..) | Kind::Loss => *random.pick(&FAULT_WEIGHTS),
        }
    }

    /// Returns the position of the kind in `drawn`.
    fn position(&mut self, kind: Kind<T>, random: &mut Random) -> usize {
        let same = |other: &Kind<T>| match (&kind, other) {
            (Kind::Link(one), Kind::Link(other)) => one == other,
            (Kind::Timer(id, timer), Kind::Timer(other_id, other)) => id == other_id && timer == other,
            (one, other) => matches!((one, other), (Kind::Loss, Kind::Loss)),
        };
        self.drawn.iter().position(|(other, ..)| same(other)).unwrap_or_else(|| {
            let weight = self.draw(&kind, random);
            self.drawn.push((kind, weight, 0));
            self.drawn.len() - 1
        })
    }

    /// Returns the index of the action to take.
    fn choose(&mut self, kinds: impl Iterator<Item = Kind<T>>, random: &mut Random) -> Option<usize> {
        // Weights change during a walk, so that a slow link recovers and a late message does arrive.
        if let Some(at) = random.choose(self.drawn.len()) {
            self.drawn[at].1 = self.draw(&self.drawn[at].0, random);
        }
        let positions: SmallVec<usize, 32> = kinds.map(|kind| self.position(kind, random)).collect();
        let mut point = random.choose(positions.iter().map(|at| self.drawn[*at].1).sum())?;
        let index =
            positions.iter().position(|at| point.checked_sub(self.drawn[*at].1).map(|rest| point = rest).is_none())?;
        let (kind, _, taken) = &mut self.drawn[positions[index]];
        *taken += 1;
        if let (Kind::Timer(_, timer), ROUTINE_COUNT) = (kind, *taken)
            && !self.routine.contains(timer)
        {
            self.routine.push(*timer);
        }
        Some(index)
    }
}

fn kind<P: Protocol>(action: &ActionOf<P>) -> Kind<P::Timer> {
    match action {
        Action::Deliver(envelope) => Kind::Link([envelope.src, envelope.dst]),
        Action::Timeout(id, timer) => Kind::Timer(*id, discriminant(timer)),
        Action::Drop(_) => Kind::Loss,
    }
}

/// Takes walks until they have `steps` steps in all, or a limit stops them. Each walk begins with all or part of `start`.
/// `wanted` has the violations and the antecedents to look for.
pub(crate) fn sample<P: Protocol>(
    world: &World<P>,
    (start, choice): (&Indices, Choice),
    random: &mut Random,
    steps: usize,
    wanted: PropertyFlags,
    limits: &Limits,
) -> Sample {
    let (mut sample, mut taken, starts) = (Sample::default(), 0, walk(world, start).expect("the path fits"));
    let mut weights = Weights { drawn: Vec::new(), routine: Vec::new() };
    let length = if start.steps() == 0 { WALK_STEPS } else { WALK_STEPS / 4 };
    while taken < steps && limits.stopped().is_none() {
        let kept = random.choose(2 * starts.len()).unwrap_or(0).min(start.steps());
        weights.drawn.clear();
        let path = with_steps(&world.protocol, |so_far| {
            so_far.extend(starts[..kept].iter().filter_map(|(_, action)| *action));
            wander(world, starts[kept].0.clone(), Indices(start.0[..=kept].to_vec()), |state, path, actions| {
                let flags = PropertyFlags { applied: wanted.applied & !sample.applied, ..wanted }.of(world, state);
                sample.applied |= flags.applied;
                if flags.failed != 0 {
                    sample.add_violations(flags.failed, path);
                }
                let index = match choice {
                    Choice::Uniform => random.choose(actions.len()),
                    Choice::Weighted => weights.choose(actions.iter().map(kind::<P>), random),
                }?;
                if path.steps() >= kept + length {
                    return None;
                }
                so_far.push(actions[index]);
                Some(index)
            })
        });
        taken += path.0.len() - kept;
        sample.walks += 1;
        sample.paths.push(path);
    }
    super::effort::spend(taken as u64, |prices| prices.step_ns);
    sample
}
