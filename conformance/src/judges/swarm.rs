//! Chooses the steps of a random history among those that are possible now.
//!
//! With an even mix, most faults only keep an implementation from getting anywhere. So each history has its own kinds of
//! step, with their own weights (Groce et al., "Swarm Testing", ISSTA 2012). The swarm knows no protocol.

use std::collections::BTreeSet;

use proptest::prelude::RngExt as _;
use proptest::test_runner::{RngAlgorithm, TestRng};

use crate::targets::Feature;

const LENGTHS: [usize; 4] = [10, 20, 40, 80];
const PROGRESS_WEIGHTS: [usize; 4] = [2, 4, 8, 16];
const OTHER_WEIGHTS: [usize; 4] = [1, 2, 4, 8];
/// The share of the optional kinds that a history has, in tenths.
const SHARES: [usize; 3] = [2, 4, 7];
/// A history ends if so many proposals in a row are impossible.
const ATTEMPTS: usize = 64;
/// The first histories of each seed need no feature, so that every seed tests every driver.
const PLAIN_HISTORIES: u8 = 2;

/// The random choices of one history.
#[derive(Clone)]
pub(super) struct Random(TestRng);

impl Random {
    /// `index` tells the histories of one seed apart.
    pub(super) fn new(seed: u64, index: u8) -> Self {
        let mut bytes = [index; 32];
        bytes[..8].copy_from_slice(&seed.to_le_bytes());
        Self(TestRng::from_seed(RngAlgorithm::ChaCha, &bytes))
    }

    pub(super) fn below(&mut self, limit: usize) -> usize {
        self.0.random_range(0..limit)
    }

    pub(super) fn one_in(&mut self, cases: usize) -> bool {
        self.below(cases) == 0
    }

    pub(super) fn pick<T: Clone>(&mut self, choices: &[T]) -> T {
        choices[self.below(choices.len())].clone()
    }

    /// `None` if there are no choices.
    pub(super) fn pick_any<T>(&mut self, choices: impl IntoIterator<Item = T>) -> Option<T> {
        let mut all: Vec<_> = choices.into_iter().collect();
        (!all.is_empty()).then(|| all.swap_remove(self.below(all.len())))
    }

    /// The features of a seed's history with this `index`. Each is in one of so many histories.
    pub(super) fn features(&mut self, index: u8, odds: &[(Feature, usize)]) -> BTreeSet<Feature> {
        if index < PLAIN_HISTORIES {
            return BTreeSet::new();
        }
        odds.iter().filter(|(_, cases)| self.one_in(*cases)).map(|(feature, _)| *feature).collect()
    }
}

/// The histories that have a kind of step.
#[derive(Clone, Copy)]
pub(super) enum Occurs {
    /// All of them, because nothing happens without it.
    Always,
    Sometimes,
    /// All that use this feature.
    With(Feature),
    SometimesWith(Feature),
}

pub(super) struct Swarm<K> {
    random: Random,
    /// Each kind of this history, as often as its weight.
    kinds: Vec<K>,
    steps_left: usize,
}

impl<K: Copy> Swarm<K> {
    pub(super) fn new(mut random: Random, all: &[(K, Occurs)], features: &BTreeSet<Feature>) -> Self {
        let share = random.pick(&SHARES);
        let mut kinds = Vec::new();
        for &(kind, occurs) in all {
            let is_drawn = random.below(10) < share;
            let weight = match occurs {
                Occurs::Always => random.pick(&PROGRESS_WEIGHTS),
                Occurs::Sometimes if is_drawn => random.pick(&OTHER_WEIGHTS),
                Occurs::With(feature) if features.contains(&feature) => random.pick(&OTHER_WEIGHTS),
                Occurs::SometimesWith(feature) if is_drawn && features.contains(&feature) => {
                    random.pick(&OTHER_WEIGHTS)
                }
                _ => 0,
            };
            kinds.extend(std::iter::repeat_n(kind, weight));
        }
        let steps_left = random.pick(&LENGTHS);
        Self { random, kinds, steps_left }
    }

    /// Returns the next step, or `None` at the end. `propose` returns a step of a kind, if one is possible now.
    pub(super) fn choose<S>(&mut self, mut propose: impl FnMut(K, &mut Random) -> Option<S>) -> Option<S> {
        self.steps_left = self.steps_left.checked_sub(1)?;
        (0..ATTEMPTS).find_map(|_| {
            let kind = self.random.pick(&self.kinds);
            propose(kind, &mut self.random)
        })
    }
}
