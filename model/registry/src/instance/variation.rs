//! Follows a path loosely, in bounds in which its own steps no longer lead to its violation.
//!
//! Each attempt varies the arguments of a step that has no exact counterpart, inserts a few other steps, and goes on after
//! the last one.

use fencepost_engine::limits::Limits;
use fencepost_engine::path::Indices;
use fencepost_engine::script::{Likeness, Steering};
use fencepost_engine::simulate::Random;

/// The number of steps in all attempts for one path under one question.
const STEPS: u32 = 60_000;
/// An attempt inserts a step before one in this many of the path's steps, or never.
const INTERVALS: [usize; 5] = [0, 20, 10, 4, 2];
/// The number of steps that an attempt takes after the path's last one.
const TAILS: [usize; 3] = [0, 12, 80];

/// The first path that `steer` finds, for a script with this many steps.
pub(super) fn first(
    length: usize,
    limits: &Limits,
    steer: &dyn Fn(&mut Steering<'_>) -> Option<Indices>,
) -> Option<Indices> {
    let mut left = STEPS;
    for number in 0..STEPS {
        if left == 0 || limits.stopped().is_some() {
            break;
        }
        let mut attempt = Attempt::new(number.into(), length);
        let path = steer(&mut |enabled, likeness| {
            left = left.checked_sub(1)?;
            attempt.choose(enabled, likeness)
        });
        if path.is_some() {
            return path;
        }
    }
    None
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
