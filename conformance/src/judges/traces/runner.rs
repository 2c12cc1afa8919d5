//! Replays many traces in parallel, with one instance of the implementation per worker.
//!
//! Results are in the order of the traces. An instance that crashes or hangs fails only its current trace: the worker
//! discards it and starts a new one.

use std::ops::ControlFlow;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Mutex, OnceLock, PoisonError};
use std::task::Poll;
use std::time::Instant;

use fencepost_fixtures::Document;

use crate::pool;
use crate::protocols::panics::watch;
use crate::replay::result::{Run, TraceResult};
use crate::replay::verdict::{Replay, Verdict};
use crate::subjects::{Instance, Instances, Subject};
use crate::targets::implementation::Implementation;
use crate::targets::sync::lock;
use crate::targets::{Fault, FaultKind};

/// How many failures of the target itself, with no compared trace between them, stop the run.
const FAULTS_LIMIT: usize = 5;
/// How many failed traces from standard input keep their earlier steps and state, which take most of a result's memory.
const DETAILED_FAILURES_LIMIT: usize = 1000;

/// The options of a run.
pub struct Options<'a> {
    /// The number of instances that run in parallel; 0 is treated as 1.
    pub jobs: usize,
    /// Setting this flag ends the run early.
    pub cancelled: &'a AtomicBool,
    /// Is called after each trace.
    pub on_played: &'a (dyn Fn() + Sync),
}

/// Yields further traces. It returns `Pending` after a short wait, so that the runner can check for cancellation.
type Stream<'a, T> = &'a mut (dyn FnMut() -> Poll<Option<T>> + Send);

/// Replays one trace on an implementation and decides its verdict.
pub type Judge<'a, T> = &'a (dyn Fn(&T, &mut dyn Implementation) -> Replay + Sync);

/// Replays `traces` and then those of `stream`. Of a streamed trace only the result is kept. `first` is a running instance
/// of the subject.
pub fn run_with_stream<'s, T: AsRef<Document> + Send + Sync>(
    traces: &[T],
    stream: Stream<'_, T>,
    subject: &'s dyn Subject,
    first: Instance<'s>,
    judge: Judge<'_, T>,
    options: &Options<'_>,
) -> Run {
    let begin = Instant::now();
    let instances = Instances::new(subject);
    let hello = first.hello.clone();
    instances.put_back(first);
    let shared = Shared {
        stored: traces.len(),
        judge,
        options,
        faults: AtomicUsize::new(0),
        streamed_failures: AtomicUsize::new(0),
        gave_up: OnceLock::new(),
        results: Mutex::new(traces.iter().map(|trace| TraceResult::not_run(trace.as_ref())).collect()),
    };
    let streamed = std::iter::from_fn(|| shared.next_of(stream)).map(Some);
    let all = traces.iter().map(|_| None).chain(streamed).take_while(|_| shared.is_running());
    pool::for_each(options.jobs, all.enumerate(), |(index, streamed)| {
        shared.play(index, streamed.as_ref().unwrap_or_else(|| &traces[index]), &instances)
    });
    drop(instances);
    Run {
        hello,
        results: shared.results.into_inner().unwrap_or_else(PoisonError::into_inner),
        elapsed: begin.elapsed(),
        interrupted: options.cancelled.load(Ordering::Relaxed),
        gave_up: shared.gave_up.into_inner(),
    }
}

struct Shared<'a, T> {
    /// The number of traces that do not come from the stream.
    stored: usize,
    judge: Judge<'a, T>,
    options: &'a Options<'a>,
    faults: AtomicUsize,
    streamed_failures: AtomicUsize,
    gave_up: OnceLock<Fault>,
    results: Mutex<Vec<TraceResult>>,
}

impl<T: AsRef<Document>> Shared<'_, T> {
    fn is_running(&self) -> bool {
        !self.options.cancelled.load(Ordering::Relaxed) && self.gave_up.get().is_none()
    }

    /// Waits for the stream's next trace, and reserves its result.
    fn next_of(&self, stream: Stream<'_, T>) -> Option<T> {
        while self.is_running() {
            if let Poll::Ready(trace) = stream() {
                return trace.inspect(|trace| lock(&self.results).push(TraceResult::not_run(trace.as_ref())));
            }
        }
        None
    }

    fn play(&self, index: usize, trace: &T, instances: &Instances<'_>) -> ControlFlow<()> {
        let begin = Instant::now();
        let replay = match instances.take() {
            Ok(mut instance) => {
                let replay = self.judged(trace, instance.target.as_mut());
                if replay.verdict.breakdown().is_none() {
                    instances.put_back(instance);
                }
                replay
            }
            Err(fault) => Verdict::broken(None, fault).into(),
        };
        if replay.verdict.breakdown().is_some_and(|it| it.fault.kind == FaultKind::Interrupted) {
            return ControlFlow::Break(());
        }
        self.count_faults(&replay.verdict);
        let replay = self.lighten(index, replay);
        lock(&self.results)[index] =
            TraceResult { replay, elapsed: begin.elapsed(), ..TraceResult::not_run(trace.as_ref()) };
        (self.options.on_played)();
        if self.is_running() { ControlFlow::Continue(()) } else { ControlFlow::Break(()) }
    }

    /// The reference also computes expected responses, so its panic fails the trace whatever the target is.
    fn judged(&self, trace: &T, target: &mut dyn Implementation) -> Replay {
        match watch(|| (self.judge)(trace, target)) {
            (judged, Some(panic)) if judged.verdict.breakdown().is_none() => panic.into(),
            (judged, _) => judged,
        }
    }

    /// An expectation list can accept a broker's invalid responses, so only its time-outs count. An inconclusive trace
    /// may never have reached the driver, so it does not show that the driver responds again.
    fn count_faults(&self, verdict: &Verdict) {
        if verdict.was_compared() {
            self.faults.store(0, Ordering::Relaxed);
        } else if let Some(breakdown) = verdict.breakdown()
            && (!breakdown.is_brokers || breakdown.fault.kind == FaultKind::TimedOut)
            && self.faults.fetch_add(1, Ordering::Relaxed) + 1 >= FAULTS_LIMIT
        {
            self.gave_up.get_or_init(|| breakdown.fault.clone());
        }
    }

    fn lighten(&self, index: usize, replay: Replay) -> Replay {
        replay.explained(|failure| {
            if index >= self.stored && self.streamed_failures.fetch_add(1, Ordering::Relaxed) >= DETAILED_FAILURES_LIMIT
            {
                (failure.before, failure.state_before, failure.state_at) = (Vec::new(), Vec::new(), None);
                failure.setup = Vec::new();
            }
        })
    }
}
