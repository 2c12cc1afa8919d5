//! `fuzz --promises`: plays random histories on a target, and judges only what the protocol promises (docs/fuzzing.md).
//!
//! A history lists intentions, and never a response. A step that is impossible does nothing, so every part of a history
//! is a history, it runs on any implementation, and shrinking is deletion. Each protocol has a [`Judge`].

pub(crate) mod coordinator;
pub(crate) mod file;
pub(crate) mod replicas;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::report::diagnosis::KipResult;
use crate::targets::implementation::Implementation;
use crate::targets::{Fault, FaultKind, Hello, Settings};

pub(crate) struct Promise {
    /// The name in reports and for `--allow`.
    pub(crate) name: &'static str,
    /// What a history must contain to test the promise. It completes "it needs ...".
    pub(crate) needs: &'static str,
    /// True if a driver may leave out what the promise needs. Any other promise fails the run if it stays untested.
    pub(crate) is_optional: bool,
}

/// Generates and judges the histories of one protocol.
pub(crate) trait Judge {
    /// One entry of a saved history: a map with one key.
    type Step: Clone + Serialize + DeserializeOwned;

    /// The default of `--count`.
    const COUNT: u64;
    const PROMISES: &'static [Promise];

    fn generate(seed: u64, hello: &Hello) -> Vec<Self::Step>;
    /// Resets the target, and plays one history.
    fn play(history: &[Self::Step], stage: &mut Stage<'_>) -> Result<Played, Fault>;
    /// One result for each KIP of the protocol.
    fn kips(tally: &Tally<Self::Step>) -> Vec<KipResult>;

    /// Tries to show the breach of a shrunk history with fewer requests.
    fn abridge(_promise: &str, _example: &mut Example<Self::Step>, _stage: &mut Stage<'_>) -> Result<(), Fault> {
        Ok(())
    }
}

/// The target, and how it is judged.
pub(crate) struct Stage<'a> {
    pub(crate) target: &'a mut dyn Implementation,
    pub(crate) hello: &'a Hello,
    /// The settings for `reset`.
    pub(crate) settings: Settings<'a>,
    /// The rules of `--variant`, which decide the findings that are excused.
    pub(crate) design: &'a crate::replay::design::Played,
    /// The values of `--allow`.
    pub(crate) allowed: &'a [String],
    /// How long the target may take to converge. It is zero for a driver, which does nothing between two requests.
    pub(crate) patience: Duration,
    pub(crate) cancelled: &'a AtomicBool,
}

/// What one history has shown.
#[derive(Default)]
pub(crate) struct Played {
    pub(crate) operations: usize,
    /// How often each promise was tested. A judge may count other situations too.
    pub(crate) tested: BTreeMap<&'static str, u64>,
    /// The first breach of each promise.
    pub(crate) breaches: BTreeMap<&'static str, Breach>,
    /// The findings of Kafka's that occurred and were excused.
    pub(crate) excused: BTreeSet<&'static str>,
    /// What the target skipped, with its reason.
    pub(crate) skipped: BTreeSet<String>,
}

pub(crate) struct Breach {
    /// What went wrong, as a clause.
    pub(crate) message: String,
    /// The requests up to the breach, each with its response.
    pub(crate) requests: Vec<String>,
}

pub(crate) struct Example<S> {
    pub(crate) seed: u64,
    pub(crate) history: Vec<S>,
    pub(crate) breach: Breach,
}

/// What all histories of a run have shown.
pub(crate) struct Tally<S> {
    pub(crate) histories: u64,
    pub(crate) operations: usize,
    pub(crate) tested: BTreeMap<&'static str, u64>,
    /// For each broken promise, the number of histories that broke it, and the first of them.
    pub(crate) broken: BTreeMap<&'static str, (u64, Example<S>)>,
    /// The number of histories with each excused finding.
    pub(crate) excused: BTreeMap<&'static str, u64>,
    pub(crate) skipped: BTreeSet<String>,
    /// The history in which the target crashed or hung. That ends the run.
    pub(crate) fault: Option<Example<S>>,
}

impl<S> Tally<S> {
    pub(crate) fn count(&self, situation: &str) -> u64 {
        self.tested.get(situation).copied().unwrap_or_default()
    }
}

impl Stage<'_> {
    pub(crate) fn allows(&self, promise: &str) -> bool {
        self.allowed.iter().any(|name| name == promise)
    }

    /// Plays every history, also after a breach, because one bug must not hide another.
    pub(crate) fn run<J: Judge>(&mut self, histories: impl Iterator<Item = (u64, Vec<J::Step>)>) -> Tally<J::Step> {
        let mut tally = Tally {
            histories: 0,
            operations: 0,
            tested: BTreeMap::new(),
            broken: BTreeMap::new(),
            excused: BTreeMap::new(),
            skipped: BTreeSet::new(),
            fault: None,
        };
        for (seed, history) in histories {
            let played = match self.play::<J>(&history) {
                Ok(played) => played,
                Err(_) if self.cancelled.load(Ordering::Relaxed) => break,
                Err(fault) => {
                    let breach = Breach { message: fault.with_standard_error(), requests: Vec::new() };
                    tally.fault = Some(Example { seed, history, breach });
                    break;
                }
            };
            tally.histories += 1;
            tally.operations += played.operations;
            tally.skipped.extend(played.skipped);
            for (situation, count) in played.tested {
                *tally.tested.entry(situation).or_default() += count;
            }
            for finding in played.excused {
                *tally.excused.entry(finding).or_default() += 1;
            }
            for (promise, breach) in played.breaches {
                let first = || (0, Example { seed, history: history.clone(), breach });
                tally.broken.entry(promise).or_insert_with(first).0 += 1;
            }
        }
        tally
    }

    fn play<J: Judge>(&mut self, history: &[J::Step]) -> Result<Played, Fault> {
        if self.cancelled.load(Ordering::Relaxed) {
            return Err(Fault::new(FaultKind::Interrupted, "the run was interrupted"));
        }
        J::play(history, self)
    }

    /// Deletes steps while the history still breaks `promise`. A fault leaves the example valid.
    pub(crate) fn shrink<J: Judge>(&mut self, promise: &str, example: &mut Example<J::Step>) -> Result<(), Fault> {
        minimize(&mut example.history, &mut example.breach, |steps| Ok(self.play::<J>(steps)?.breaches.remove(promise)))
    }
}

/// Deletes ever shorter runs of items while `attempt` still finds a breach, and keeps the last one.
fn minimize<T: Clone>(
    items: &mut Vec<T>,
    breach: &mut Breach,
    mut attempt: impl FnMut(&[T]) -> Result<Option<Breach>, Fault>,
) -> Result<(), Fault> {
    let mut size = items.len().div_ceil(2);
    while size > 0 {
        let before = items.len();
        for start in (0..before).step_by(size).rev() {
            let mut shorter = items.clone();
            shorter.drain(start..shorter.len().min(start + size));
            if let Some(found) = attempt(&shorter)? {
                (*items, *breach) = (shorter, found);
            }
        }
        // One deletion can make another possible, also of two steps that undo each other.
        size = if size == 1 && items.len() < before { 2 } else { size / 2 };
    }
    Ok(())
}
