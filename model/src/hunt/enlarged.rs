//! Carries a violation into larger bounds, in which its own steps no longer lead there.
//!
//! A further partition changes the assignor's choices, a further broker must fetch too, and a larger budget must be spent
//! before the system is at rest. So each attempt follows the path loosely. It varies the arguments of a step that has no
//! exact counterpart, inserts a few other steps, and goes on after the last one.

use std::cell::Cell;

use fencepost_engine::keys::{About, text};
use fencepost_engine::script::Likeness;
use fencepost_engine::simulate::Random;
use fencepost_registry::config::{Question, ResolvedConfig};

use crate::cause::{Case, Diagnoser};

/// The number of steps in all attempts for one path under one question.
const STEPS: u32 = 60_000;
/// An attempt inserts a step before one in this many of the path's steps, or never.
const INTERVALS: [usize; 5] = [0, 20, 10, 4, 2];
/// The number of steps that an attempt takes after the path's last one.
const TAILS: [usize; 3] = [0, 12, 80];
/// The amounts by which a budget may rise. The first valid one is taken.
const MORE_ROOM: [u8; 3] = [6, 2, 1];
/// The key with which a model checks convergence although a budget is left. Spending that could end the violation.
const SETTLES: &str = "settles";

/// The same violation under `question`, if that lowers none of its bounds and a variation of its steps leads there.
///
/// It may raise the budgets that are not pinned: a longer retention needs more time, and a further replica more outages.
pub(super) fn enlarged(diagnoser: &Diagnoser<'_>, small: &Case, question: &Question) -> Option<Case> {
    let large = diagnoser.registry.configure(question).ok()?;
    let is_lower =
        |(old, new): (&About, &About)| numbers(old).into_iter().zip(numbers(new)).any(|(old, new)| new < old);
    if small.config.bounds.iter().zip(&large.bounds).any(is_lower) {
        return None;
    }
    varied(diagnoser, small, question)
        .or_else(|| varied(diagnoser, small, &with_more_room(diagnoser, small, question, &large)))
}

/// The numbers in a key's value. A key of another kind has none.
fn numbers(key: &About) -> Vec<u8> {
    text(&key.value).split(',').map_while(|part| part.parse().ok()).collect()
}

/// Raises each key that the path uses, if it is no setting of Kafka, and the path's own violation does not depend on it.
fn with_more_room(diagnoser: &Diagnoser<'_>, small: &Case, question: &Question, large: &ResolvedConfig) -> Question {
    let mut roomy = question.clone();
    for (key, now) in small.config.bounds.iter().zip(&large.bounds) {
        let is_free = key.value == now.value && key.kafka_name.is_none() && !diagnoser.pinned.contains(&key.name);
        if !is_free || numbers(key).iter().all(|number| *number == 0) {
            continue;
        }
        let raised = |question: &Question, more: u8| {
            let parts: Vec<_> = numbers(key).iter().map(|number| number.saturating_add(more).to_string()).collect();
            let bounds = [&question.bounds[..], &[(key.name.clone(), parts.join(","))]].concat();
            Question { bounds, ..question.clone() }
        };
        let is_harmless = |more: &u8| {
            diagnoser.registry.configure(&raised(&roomy, *more)).is_ok()
                && diagnoser.moved(small, raised(&small.question, *more)).is_some()
        };
        if let Some(more) = MORE_ROOM.into_iter().find(is_harmless) {
            roomy = raised(&roomy, more);
        }
    }
    roomy
}

fn varied(diagnoser: &Diagnoser<'_>, small: &Case, question: &Question) -> Option<Case> {
    let mut settled = question.clone();
    if small.config.bound(SETTLES).is_some() && diagnoser.pinned.iter().all(|key| key != SETTLES) {
        settled.bounds.push((SETTLES.to_owned(), true.to_string()));
    }
    let config = diagnoser.registry.configure(&settled).ok()?;
    let (model, property) = (&config.instance, config.instance.find_property(small.property_id()).ok()?);
    let (script, left) = (small.config.instance.script(&small.path), Cell::new(STEPS));
    let mut attempts = (0..STEPS).take_while(|_| left.get() > 0 && diagnoser.limits.stopped().is_none());
    let path = attempts.find_map(|number| {
        let mut attempt = Attempt::new(number.into(), small.path.steps());
        model.steer(&script, property, &mut |enabled, likeness| {
            left.set(left.get().checked_sub(1)?);
            attempt.choose(enabled, likeness)
        })
    })?;
    let script = model.shortened(&model.script(&path), property);
    diagnoser.case(question.clone(), property, &script).or_else(|| diagnoser.case(settled, property, &script))
}

/// The kinds of step that an attempt inserts.
#[derive(Clone, Copy)]
enum Inserts {
    /// Those that the path has, and so no other fault.
    Known,
    /// Those that the path lacks, such as the fetches of a log's first follower.
    Unknown,
    Any,
}

/// One variation of a path.
struct Attempt {
    random: Random,
    /// The index of the path's next step, and the number of its steps.
    next: usize,
    length: usize,
    interval: usize,
    /// The steps that may still follow the path's last one.
    tail: usize,
    inserts: Inserts,
    /// True if it tends to repeat a step, also at another broker or member.
    echoes: bool,
}

impl Attempt {
    fn new(number: u64, length: usize) -> Self {
        let mut random = Random::new(0, number);
        let (interval, tail) = (*random.pick(&INTERVALS), *random.pick(&TAILS));
        let inserts = *random.pick(&[Inserts::Known, Inserts::Unknown, Inserts::Any]);
        Self { inserts, echoes: number % 2 == 1, random, next: 0, length, interval, tail }
    }

    fn choose(&mut self, enabled: usize, likeness: &dyn Fn(usize, usize) -> Likeness) -> Option<usize> {
        if let Some(last) = self.next.checked_sub(1).filter(|_| self.echoes && self.random.choose(3) == Some(0))
            && let Some(action) = self.any(enabled, |action| likeness(action, last) < Likeness::Unlike)
        {
            return Some(action);
        }
        while self.next < self.length {
            let closest = (0..enabled).map(|action| likeness(action, self.next)).min()?;
            let is_enabled = closest <= Likeness::Similar;
            // A step that is not enabled may wait for others, or be unnecessary here.
            let inserts = if is_enabled {
                self.random.choose(self.interval) == Some(0)
            } else {
                self.random.choose(4) != Some(0)
            };
            if inserts && let Some(action) = self.inserted(enabled, likeness) {
                return Some(action);
            }
            let step = self.next;
            self.next += 1;
            if is_enabled {
                return self.any(enabled, |action| likeness(action, step) == closest);
            }
        }
        self.tail = self.tail.checked_sub(1)?;
        self.inserted(enabled, likeness).or_else(|| self.random.choose(enabled))
    }

    /// An action that is not the path's next step.
    fn inserted(&mut self, enabled: usize, likeness: &dyn Fn(usize, usize) -> Likeness) -> Option<usize> {
        let Self { next, length, inserts, .. } = *self;
        self.any(enabled, |action| {
            let is_known = || (0..length).any(|step| likeness(action, step) < Likeness::Unlike);
            let is_wanted = match inserts {
                Inserts::Known => is_known(),
                Inserts::Unknown => !is_known(),
                Inserts::Any => true,
            };
            is_wanted && (next == length || likeness(action, next) != Likeness::Same)
        })
    }

    fn any(&mut self, enabled: usize, is_wanted: impl Fn(usize) -> bool) -> Option<usize> {
        let wanted: Vec<_> = (0..enabled).filter(|action| is_wanted(*action)).collect();
        self.random.choose(wanted.len()).map(|index| wanted[index])
    }
}
