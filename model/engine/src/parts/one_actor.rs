//! For a model in which one actor holds all brokers. Each step is a timer of that actor.

use smallvec::SmallVec;

use crate::world::Action;

#[inline]
pub fn push_if<T, const N: usize>(steps: &mut SmallVec<T, N>, is_enabled: bool, step: T) {
    if is_enabled {
        steps.push(step);
    }
}

pub fn step_of<S: Copy>(action: &Action<(), S>) -> S {
    let Action::Timeout(_, step) = action else { unreachable!("the only actor sends no messages") };
    *step
}
