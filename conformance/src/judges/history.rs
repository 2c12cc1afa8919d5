//! A history, and the progress of one play of it.

use std::collections::{BTreeMap, BTreeSet};

use super::swarm::Random;
use crate::targets::{Feature, Hello};

/// The steps of a written or saved history are all there from the start. A swarm adds its steps while they are played.
#[derive(Clone)]
pub(crate) struct History<S> {
    /// The optional features that it uses. What else the target declares changes nothing in it.
    pub(super) features: BTreeSet<Feature>,
    pub(super) steps: Vec<S>,
    /// The source of the swarm's choices, until a play takes it.
    random: Option<Random>,
    /// The number of steps that the play has begun.
    begun: usize,
    /// The steps that could not run, by their index.
    pub(super) idle: BTreeMap<usize, Obstacle>,
}

/// The reason why a step cannot run.
#[derive(Clone)]
pub(super) struct Obstacle {
    /// It completes "the step could not run, because ...".
    pub(super) reason: String,
    /// True if other responses of the target would have let the step run.
    pub(super) depends_on_target: bool,
}

impl Obstacle {
    /// The earlier steps or the greeting rule the step out.
    pub(super) fn of_history(reason: impl Into<String>) -> Self {
        Self { reason: reason.into(), depends_on_target: false }
    }

    /// The target's responses have not led to the situation that the step needs.
    pub(super) fn of_responses(reason: impl Into<String>) -> Self {
        Self { reason: reason.into(), depends_on_target: true }
    }
}

impl<S: Clone> History<S> {
    pub(super) fn new(features: impl IntoIterator<Item = Feature>, steps: Vec<S>) -> Self {
        Self { features: features.into_iter().collect(), steps, random: None, begun: 0, idle: BTreeMap::new() }
    }

    /// A history in which a swarm chooses the steps after the `first` ones.
    pub(super) fn of_swarm(features: BTreeSet<Feature>, first: Vec<S>, random: Random) -> Self {
        Self { random: Some(random), ..Self::new(features, first) }
    }

    /// Other steps, with the same features.
    pub(super) fn with_steps(&self, steps: Vec<S>) -> Self {
        Self::new(self.features.clone(), steps)
    }

    /// The same history before its play.
    pub(super) fn rewound(&self) -> Self {
        self.with_steps(self.steps.clone())
    }

    /// The history without the steps that could not run.
    pub(super) fn as_played(&self) -> Self {
        let ran = self.steps.iter().enumerate().filter(|(index, _)| !self.idle.contains_key(index));
        self.with_steps(ran.map(|(_, step)| step.clone()).collect())
    }

    /// A feature that the history uses, and that the target does not declare.
    pub(super) fn lacking_feature(&self, hello: &Hello) -> Option<Feature> {
        self.features.difference(&hello.features).next().copied()
    }

    pub(super) fn take_random(&mut self) -> Option<Random> {
        self.random.take()
    }

    /// Begins the next step.
    pub(super) fn begin_step(&mut self) -> Option<S> {
        self.begin_step_or(|| None)
    }

    /// Begins the next step. After the last one, `choose` may add another.
    pub(super) fn begin_step_or(&mut self, choose: impl FnOnce() -> Option<S>) -> Option<S> {
        if self.begun == self.steps.len() {
            self.steps.push(choose()?);
        }
        self.begun += 1;
        Some(self.steps[self.begun - 1].clone())
    }

    /// Notes that the step that was begun last cannot run.
    pub(super) fn note_idle(&mut self, obstacle: Obstacle) {
        self.idle.insert(self.begun - 1, obstacle);
    }

    pub(super) fn steps_left(&self) -> usize {
        self.steps.len() - self.begun
    }
}
