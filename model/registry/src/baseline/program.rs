//! A baseline and its calls. Each thread that calls it has one of its processes to itself for that time.

use std::panic::resume_unwind;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use std::thread::{self, ThreadId};
use std::time::{Duration, Instant};

use fencepost_engine::effort;
use fencepost_engine::limits::Limits;
use fencepost_fixtures::program::printable;
use serde::Deserialize;

use super::instance::Unpatched;
use super::kept::Kept;
use super::process::Process;
use super::wire::{Call, Keys, Method, Outcome, encoded};
use crate::ComparedInstance;
use crate::config::{ComparedConfig, Question, QuestionError, ResolvedConfig};
use crate::tables::{Cache, cached};

/// An unpatched `fencepost-model`.
pub struct Program {
    path: PathBuf,
    /// Each with the thread that has called it last.
    idle: Mutex<Vec<(ThreadId, Process)>>,
    /// By the name of their configuration.
    keys: Cache<String, Keys>,
    failure: OnceLock<String>,
    kept: Option<Kept>,
    /// The size of the longest response.
    most_bytes: u64,
    pub(super) has_digests: bool,
}

impl Program {
    /// Starts its first process. The error says why it cannot serve.
    pub fn start(path: &Path, memory_bytes: Option<u64>) -> Result<Self, String> {
        // An existing file wins over a program of that name on the `PATH`.
        let path =
            if path.is_file() && path.parent() == Some(Path::new("")) { &Path::new(".").join(path) } else { path };
        let name = printable(&path.display().to_string());
        let process = Process::start(path).map_err(|why| format!("{name} cannot serve as the baseline: {why}"))?;
        Ok(Self {
            path: path.to_owned(),
            has_digests: process.has_digests,
            idle: Mutex::new(vec![(thread::current().id(), process)]),
            keys: Cache::default(),
            failure: OnceLock::new(),
            kept: Kept::of(path),
            most_bytes: memory_bytes.unwrap_or(u64::MAX),
        })
    }

    /// Its path as the user wrote it.
    #[must_use]
    pub fn name(&self) -> String {
        printable(&self.path.display().to_string())
    }

    /// Set once a process has died. Each call then unwinds, and no result that needs the baseline counts.
    #[must_use]
    pub fn failure(&self) -> Option<&str> {
        self.failure.get().map(String::as_str)
    }

    /// The baseline's form of one of this program's configurations.
    pub(crate) fn configure(self: &Arc<Self>, mut config: ResolvedConfig) -> Result<ComparedConfig, QuestionError> {
        let keys = cached(&self.keys, config.instance.name().to_owned(), &|| {
            let keys: Result<Keys, String> =
                self.decoded(&self.call(config.question(), Method::Configure, &Limits::default()));
            keys.map_err(|why| QuestionError::Invalid(format!("in the baseline {}, {why}", self.name())))
        })?;
        // No repair may try a rule that only the patch has.
        config.rules.retain(|rule| keys.rules.contains(&rule.name));
        let config =
            config.map(|twin| Arc::new(Unpatched::new(Arc::clone(self), twin, keys)) as Arc<dyn ComparedInstance>);
        Ok(ResolvedConfig { equivalent: None, is_patched: false, ..config })
    }

    /// Returns the result's bytes. The baseline's work counts as this thread's, and its model's panic continues here.
    pub(super) fn call(&self, question: &Question, method: Method, limits: &Limits) -> Vec<u8> {
        if let Some(failure) = self.failure() {
            resume_unwind(Box::new(failure.to_owned()));
        }
        let (prices, work) = effort::allowance();
        let is_paid = matches!(method, Method::DigestedGraph(..));
        let work = if is_paid { Duration::MAX } else { work };
        let Limits { states, memory_bytes, .. } = *limits;
        let call =
            Call { question: question.clone(), method, prices, work: Duration::ZERO, time: None, states, memory_bytes };
        let key = encoded(&call);
        let is_stopped = !is_paid && limits.stopped().is_some();
        let kept = self.kept.as_ref().filter(|_| !is_stopped);
        if let Some((result, cost)) = kept.and_then(|kept| kept.get(&key, work)) {
            effort::charge(cost);
            return result;
        }

        let left = limits.deadline.map(|end| end.saturating_duration_since(Instant::now()));
        let time = if is_stopped { Some(Duration::ZERO) } else { left };
        let (result, cost) = self.run(&Call { work, time, ..call });
        effort::charge(cost);
        let is_in_time = limits.deadline.is_none_or(|end| Instant::now() < end);
        if let Some(kept) = kept
            && is_in_time
        {
            // A full disk only makes the next review slower.
            let _ = kept.add(&key, work, cost, &result);
        }
        result
    }

    fn run(&self, call: &Call) -> (Vec<u8>, Duration) {
        let process = self.idle_process().map_or_else(|| Process::start(&self.path), Ok);
        let mut process = process.unwrap_or_else(|why| self.fail(&why));
        let [outcome, result] = process.exchange(call, self.most_bytes).unwrap_or_else(|why| self.fail(&why));
        self.idle.lock().unwrap_or_else(PoisonError::into_inner).push((thread::current().id(), process));
        match self.decoded::<Outcome>(&outcome) {
            Ok(cost) => (result, cost),
            Err(failed) => resume_unwind(Box::new(failed)),
        }
    }

    /// Prefers the process that this thread has called last, because that one still has the graph of its last digest.
    fn idle_process(&self) -> Option<Process> {
        let mut idle = self.idle.lock().unwrap_or_else(PoisonError::into_inner);
        let own = idle.iter().rposition(|(caller, _)| *caller == thread::current().id());
        (!idle.is_empty()).then(|| idle.remove(own.unwrap_or(0)).1)
    }

    pub(super) fn decoded<'a, T: Deserialize<'a>>(&self, bytes: &'a [u8]) -> T {
        postcard::from_bytes(bytes).unwrap_or_else(|_| self.garbled())
    }

    pub(super) fn garbled(&self) -> ! {
        self.fail("its response is unreadable. Build it from a revision that is closer to the patch")
    }

    fn fail(&self, why: &str) -> ! {
        let failure =
            self.failure.get_or_init(|| format!("the baseline {} failed during the review: {why}", self.name()));
        resume_unwind(Box::new(failure.clone()))
    }
}
