//! The terms on which histories are played and judged, and the stage on which one of them is played.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, OnceLock};
use std::time::Duration;

use super::{End, History, Judge, Observed};
use crate::assessment::promises::BugTest;
use crate::replay::harms::Harms;
use crate::subjects::Instances;
use crate::targets::implementation::Implementation;
use crate::targets::sync::lock;
use crate::targets::{Fault, FaultKind, Hello, Live, Settings};

/// After one stall, a group gets this many times the longest time in which the broker has converged.
const STALL_FACTOR: u32 = 3;
const SHORTEST_PATIENCE: Duration = Duration::from_millis(100);

/// What all histories of one judge share.
pub(crate) struct Venue<'a> {
    /// The number of histories that run at once.
    pub(crate) jobs: usize,
    pub(crate) hello: &'a Hello,
    /// The settings for `reset`.
    pub(crate) settings: Settings<'a>,
    pub(crate) excuses: Excuses,
    /// The bugs that the user has named. If there are any, only their promises are judged.
    pub(crate) named: Vec<&'static BugTest>,
    /// The values of `--allow`.
    pub(crate) allowed: &'a [String],
    pub(crate) live: Option<Live>,
    pub(crate) cancelled: &'a AtomicBool,
    pub(crate) pace: Mutex<Pace>,
    /// Whether a coordinator with the feature `targets` assigns partitions without them, once a history has needed that.
    pub(crate) has_own_assignor: OnceLock<bool>,
    /// Whether a replica's first request after a power loss fetches records, once a history has needed that.
    pub(crate) fetches_at_once: OnceLock<bool>,
}

/// The breaches that do not fail a run.
#[derive(Default)]
pub(crate) struct Excuses {
    /// The Kafka bugs that the target may have.
    pub(crate) bugs: BTreeSet<&'static str>,
    /// No breach of this promise is excused. Related bugs share a cause, and its name can depend on the release.
    pub(crate) except: Option<&'static str>,
    /// The Kafka bugs that a run for other bugs does not judge.
    pub(crate) unnamed: BTreeSet<&'static str>,
    /// The harms of each promise in the user's list.
    pub(crate) listed: BTreeMap<&'static str, Harms>,
}

/// How fast a live subject's groups have converged so far.
#[derive(Default)]
pub(crate) struct Pace {
    /// True once a group has used all its time without converging.
    has_stalled: bool,
    /// The longest time in which a group has converged.
    slowest: Duration,
}

/// One instance of the subject, while it plays a history or shrinks it.
pub(crate) struct Stage<'a> {
    pub(super) target: &'a mut dyn Implementation,
    pub(super) venue: &'a Venue<'a>,
    pub(super) progress: Progress,
}

/// Why a history is being played.
#[derive(Clone, Copy, Default)]
pub(super) struct Progress {
    /// The promise for which the history is shrunk, or was saved.
    pub(super) focus: Option<&'static str>,
    /// True if the history comes from a file.
    pub(super) is_saved: bool,
    /// The number of this repetition. On a live subject, each has its own topics.
    pub(super) repetition: usize,
    /// True if the play confirms a stall, and so gets the full time.
    pub(super) confirms_stall: bool,
}

impl Venue<'_> {
    pub(super) fn allows(&self, promise: &str) -> bool {
        self.allowed.iter().any(|name| name == promise)
    }

    pub(super) fn is_cancelled(&self) -> bool {
        self.cancelled.load(Ordering::Relaxed)
    }

    pub(super) fn has_stalled(&self) -> bool {
        lock(&self.pace).has_stalled
    }

    /// Lends one of the `instances` to `act`. After a fault, that instance is not used again.
    pub(super) fn on_stage<T>(
        &self,
        instances: &Instances<'_>,
        progress: Progress,
        act: impl FnOnce(&mut Stage<'_>) -> Result<T, Fault>,
    ) -> Result<T, Fault> {
        let mut instance = instances.take()?;
        let result = act(&mut Stage { target: instance.target.as_mut(), venue: self, progress })?;
        instances.put_back(instance);
        Ok(result)
    }
}

impl Stage<'_> {
    /// A run waits out only its first stalls.
    pub(super) fn patience(&self) -> Duration {
        let full = self.venue.live.map_or(Duration::ZERO, |live| live.patience);
        let pace = lock(&self.venue.pace);
        if !pace.has_stalled || self.progress.confirms_stall {
            return full;
        }
        full.min(SHORTEST_PATIENCE.max(pace.slowest * STALL_FACTOR))
    }

    pub(super) fn play<J: Judge>(&mut self, history: &mut History<J::Step>) -> Result<Observed, Fault> {
        if self.venue.is_cancelled() {
            return Err(Fault::new(FaultKind::Interrupted, "the run was interrupted"));
        }
        let played = J::play(history, self)?;
        let mut pace = lock(&self.venue.pace);
        pace.slowest = pace.slowest.max(played.slowest);
        pace.has_stalled |= matches!(played.end, End::Stalled(_));
        Ok(played)
    }
}
