//! Why a story's event has no step in a state of a model.
//!
//! Only a named check in Kafka's code or a contradiction within the story lets a report say "cannot happen". The good
//! behaviour of a modelled client is neither, and nor is an event that the model lacks.

use fencepost_fixtures::variants::KafkaRelease;

/// What prevents a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum By {
    /// This method of Kafka refuses the step.
    Check(&'static str),
    /// The step contradicts the story, as the crash of a broker that is down does.
    Story,
    /// The model has no room for the step, or leaves it out. That says nothing about Kafka.
    Limit,
    /// Nothing prevents it. The model has no step because the state would stay the same, so the story goes on.
    NoEffect,
}

/// A behaviour that the model has in every release, but Kafka only from a certain one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Since {
    pub release: &'static str,
    /// What the earlier releases did.
    pub before: &'static str,
}

impl Since {
    pub(super) fn is_after(self, release: Option<KafkaRelease>) -> bool {
        release.is_some_and(|release| release < KafkaRelease::named(self.release).expect("a known release"))
    }
}

/// Why a step does not happen in a state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Obstacle {
    pub by: By,
    pub reason: String,
    /// The first release for which the reason holds.
    since: Option<Since>,
    /// True if the reason may not hold after a step in which old releases did something else.
    depends_on_deviation: bool,
}

impl Obstacle {
    pub(crate) fn new(by: By, reason: &str) -> Self {
        Self { by, reason: reason.to_owned(), since: None, depends_on_deviation: false }
    }

    pub(crate) fn only(by: By, reason: &str) -> Option<Self> {
        Self::first(&[(true, by, reason)])
    }

    /// The first reason whose condition is true.
    pub(crate) fn first(reasons: &[(bool, By, &str)]) -> Option<Self> {
        reasons.iter().find(|(applies, ..)| *applies).map(|&(_, by, reason)| Self::new(by, reason))
    }

    /// Makes `node` the subject of the reason.
    pub(crate) fn of(self, node: &str) -> Self {
        Self { reason: format!("{node} {}", self.reason), ..self }
    }

    /// Makes it a limit of the model in the releases before `release`. `before` says what those did.
    pub(crate) fn since(self, release: &'static str, before: &'static str) -> Self {
        Self { since: Some(Since { release, before }), ..self }
    }

    /// Makes it a limit of the model while a [`super::Deviation`] lasts in some run.
    pub(crate) fn unless_deviated(self) -> Self {
        Self { depends_on_deviation: true, ..self }
    }

    pub(super) fn in_release(self, release: Option<KafkaRelease>, deviation: Option<Since>) -> Self {
        let mut reasons = self.since.into_iter().chain(deviation.filter(|_| self.depends_on_deviation));
        let Some(Since { release: first, before }) = reasons.find(|since| since.is_after(release)) else { return self };
        let reason = self.reason.split_once("; see ").map_or(&*self.reason, |(reason, _)| reason);
        Self::new(By::Limit, &format!("{reason} in the model, but before Kafka {first}, {before}"))
    }
}
