//! The progress counters and the stop flag that the workers of one process share.

use std::sync::Arc;
use std::sync::Mutex;
use std::sync::MutexGuard;
use std::sync::PoisonError;
use std::sync::atomic::{AtomicBool, AtomicU32, AtomicU64, Ordering};

use timely::worker::Worker;

use fencepost_engine::limits::Progress;

/// A worker ended early because the stop flag was set. The code that set the flag records the reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stopped;

/// The progress of one worker.
#[derive(Debug, Default)]
pub struct Counters {
    unique: AtomicU64,
    generated: AtomicU64,
    depth: AtomicU32,
    /// For each of the worker's searches so far, the properties that it found violated, one bit each.
    violated: Mutex<Vec<u64>>,
}

impl Counters {
    /// Publishes the worker's current state counts and depth.
    pub fn set(&self, unique: u64, generated: u64, depth: u32) {
        self.unique.store(unique, Ordering::Relaxed);
        self.generated.store(generated, Ordering::Relaxed);
        self.depth.store(depth, Ordering::Relaxed);
    }

    pub(crate) fn violated(&self) -> MutexGuard<'_, Vec<u64>> {
        self.violated.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// The counters, stop flag and first error that the workers of one process share.
#[derive(Debug)]
pub struct Live {
    workers: Vec<Arc<Counters>>,
    stop: AtomicBool,
    broken: Mutex<Option<String>>,
}

impl Live {
    /// Creates the shared state for a process with `workers` workers.
    #[must_use]
    pub fn new(workers: usize) -> Self {
        let workers = (0..workers).map(|_| Arc::default()).collect();
        Self { workers, stop: AtomicBool::new(false), broken: Mutex::new(None) }
    }

    /// Returns the counters of one of this process's workers.
    pub(crate) fn counters(&self, worker: &Worker) -> Arc<Counters> {
        self.workers.get(worker.index() % self.workers.len().max(1)).cloned().unwrap_or_default()
    }

    /// Returns the index of a worker's process. All processes have the same number of workers.
    pub(crate) fn process_of(&self, worker: &Worker) -> usize {
        worker.index() / self.workers.len().max(1)
    }

    /// Returns the combined progress of this process's workers.
    #[must_use]
    pub fn progress(&self) -> Progress {
        let mut sum = Progress::default();
        for worker in &self.workers {
            sum.unique += worker.unique.load(Ordering::Relaxed);
            sum.generated += worker.generated.load(Ordering::Relaxed);
            sum.depth = sum.depth.max(u64::from(worker.depth.load(Ordering::Relaxed)) + 1);
        }
        sum
    }

    /// Returns the properties that this process's workers found violated in the search with this index.
    pub(crate) fn violated(&self, search: usize) -> u64 {
        self.workers.iter().fold(0, |bits, worker| bits | worker.violated().get(search).unwrap_or(&0))
    }

    /// Sets the stop flag for all workers of this process.
    pub fn stop(&self) {
        self.stop.store(true, Ordering::Relaxed);
    }

    /// Returns an error if the stop flag is set.
    pub(crate) fn check(&self) -> Result<(), Stopped> {
        if self.stop.load(Ordering::Relaxed) { Err(Stopped) } else { Ok(()) }
    }

    /// Records a worker's error, unless an earlier one exists, and stops all workers.
    pub(crate) fn broken(&self, why: String) -> Stopped {
        self.broken.lock().unwrap_or_else(PoisonError::into_inner).get_or_insert(why);
        self.stop();
        Stopped
    }

    /// Returns the first error that a worker recorded.
    pub(crate) fn why_broken(&self) -> Option<String> {
        self.broken.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }
}
