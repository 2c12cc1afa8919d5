//! Tells a patch that changes what a model does from one that only changes what its properties say.
//!
//! The two programs share no type of state, so their runs are compared as they are shown.

use fencepost_engine::limits::Limits;
use fencepost_engine::path::Indices;
use fencepost_engine::simulate::Random;
use fencepost_registry::config::ComparedConfig;

/// The walks on each side have this many steps in all.
const STEPS: usize = 600;
/// Each is compared up to this many steps beyond the length of its start.
const FURTHER_STEPS: usize = 30;

/// True if the designs differ in the steps of `start`, which is a path of `one`, or on some random walks from those steps.
pub(crate) fn differs_near(one: &ComparedConfig, other: &ComparedConfig, start: &Indices, limits: &Limits) -> bool {
    let repetition = other.instance.replayed(&one.instance.script(start));
    differs_on(one, other, start)
        || differs_on_walks(one, other, start, limits)
        || differs_on_walks(other, one, &repetition, limits)
}

fn differs_on_walks(one: &ComparedConfig, other: &ComparedConfig, start: &Indices, limits: &Limits) -> bool {
    let walks = one.instance.sample(start, &mut Random::new(0, 0), STEPS, 0, limits).paths;
    walks.into_iter().any(|mut path| {
        path.0.truncate(start.0.len() + FURTHER_STEPS);
        differs_on(one, other, &path)
    })
}

fn differs_on(one: &ComparedConfig, other: &ComparedConfig, path: &Indices) -> bool {
    let timeline = one.instance.timeline(path).expect("the path comes from this configuration");
    !timeline.is_like(&other.instance.repeated(&one.instance.script(path)))
}
