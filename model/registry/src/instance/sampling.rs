//! The random walks and fair runs of a configuration, for `hunt` and `simulate`.

use fencepost_engine::assertion::within;
use fencepost_engine::fair::{self, Runs, Stall};
use fencepost_engine::flags::PropertyFlags;
use fencepost_engine::limits::Limits;
use fencepost_engine::path::Indices;
use fencepost_engine::protocol::Catalogue;
use fencepost_engine::simulate::Random;
use fencepost_engine::swarm::{Choice, Sample};

use super::Typed;

pub trait Sampling {
    /// Takes weighted walks; see `swarm::sample`. `unmet` has the bits of [`PropertyFlags::applied`] to look for.
    fn sample(&self, start: &Indices, random: &mut Random, steps: usize, unmet: u64, limits: &Limits) -> Sample;
    /// Takes weighted walks, and starts fair runs from their states.
    fn fair_runs(&self, random: &mut Random, steps: usize, limits: &Limits) -> Runs;
    /// The fair run after a path, if it does not meet a goal.
    fn stall(&self, path: &Indices) -> Option<Stall>;
}

impl<P: Catalogue> Sampling for Typed<P> {
    fn sample(&self, start: &Indices, random: &mut Random, steps: usize, unmet: u64, limits: &Limits) -> Sample {
        let wanted = PropertyFlags { failed: u64::MAX, applied: unmet };
        within(&self.0.name, || {
            (self.1.compiled.sample)(&self.world(), (start, Choice::Weighted), random, steps, wanted, limits)
        })
    }

    fn fair_runs(&self, random: &mut Random, steps: usize, limits: &Limits) -> Runs {
        let (world, start) = (self.world(), (&Indices(vec![0]), Choice::Weighted));
        within(&self.0.name, || {
            let walks = (self.1.compiled.sample)(&world, start, random, steps, PropertyFlags::default(), limits).paths;
            (self.1.compiled.fair_runs)(&world, &walks, random)
        })
    }

    fn stall(&self, path: &Indices) -> Option<Stall> {
        let world = self.world();
        fair::describe(&world, &(self.1.compiled.walk)(&world, path).ok()?[path.steps()].0)
    }
}

/// The paths of `simulate`.
pub trait Simulation {
    /// See `simulate::random_path`.
    fn random_path(&self, seed: u64, number: u64, depth: usize) -> Indices;
}

impl<P: Catalogue> Simulation for Typed<P> {
    fn random_path(&self, seed: u64, number: u64, depth: usize) -> Indices {
        (self.1.compiled.random_path)(&self.0.protocol, seed, number, depth)
    }
}
