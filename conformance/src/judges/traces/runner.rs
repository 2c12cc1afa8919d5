//! Replays many traces in parallel, with one instance of the implementation per worker.
//!
//! Results are in the order of the traces. An instance that crashes or hangs fails only its current trace: the worker
//! discards it and starts a new one.

use std::borrow::Cow;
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
use crate::subjects::{Instances, Subject};
use crate::sync::lock;
use crate::targets::implementation::Implementation;
use crate::targets::{Fault, FaultKind, Hello};

/// How many failures of the target itself, with no compared trace between them, stop the run.
const FAULTS_LIMIT: usize = 5;
/// How many failed traces from standard input keep their earlier steps and state, which take most of a result's memory.
const DETAILED_FAILURES_LIMIT: usize = 1000;

/// The options of a run.
pub(crate) struct Options<'a> {
    /// The number of instances that run in parallel; 0 is treated as 1.
    pub jobs: usize,
    /// Setting this flag ends the run early.
    pub cancelled: &'a AtomicBool,
    /// Is called after each trace.
    pub on_played: &'a (dyn Fn() + Sync),
}

/// Yields further traces. It returns `Pending` after a short wait, so that the runner can check for cancellation.
type Stream<'a> = &'a mut (dyn FnMut() -> Poll<Option<Document>> + Send);

/// Replays one trace on an implementation and decides its verdict.
type Judge<'a> = &'a (dyn Fn(&Document, &Hello, &mut dyn Implementation) -> Replay + Sync);

/// Replays `traces` and then those of `stream`. Of a streamed trace only the result is kept. Returns an error only if
/// the first instance fails to start or to respond to `hello`.
pub(crate) fn run_with_stream(
    traces: &[&Document],
    stream: Stream<'_>,
    subject: &dyn Subject,
    judge: Judge<'_>,
    options: &Options<'_>,
) -> Result<Run, Fault> {
    let begin = Instant::now();
    let instances = Instances::new(subject);
    let first = instances.take()?;
    let hello = first.hello.clone();
    instances.put_back(first);
    let shared = Shared {
        stored: traces.len(),
        judge,
        options,
        faults: AtomicUsize::new(0),
        streamed_failures: AtomicUsize::new(0),
        gave_up: OnceLock::new(),
        results: Mutex::new(traces.iter().map(|trace| TraceResult::not_run(trace)).collect()),
    };
    let streamed = std::iter::from_fn(|| shared.next_of(stream)).map(Cow::Owned);
    let all = traces.iter().copied().map(Cow::Borrowed).chain(streamed).take_while(|_| shared.is_running());
    pool::for_each(options.jobs, all.enumerate(), |(index, trace)| shared.play(index, &trace, &instances));
    drop(instances);
    Ok(Run {
        hello,
        results: shared.results.into_inner().unwrap_or_else(PoisonError::into_inner),
        elapsed: begin.elapsed(),
        interrupted: options.cancelled.load(Ordering::Relaxed),
        gave_up: shared.gave_up.into_inner(),
    })
}

struct Shared<'a> {
    /// The number of traces that do not come from the stream.
    stored: usize,
    judge: Judge<'a>,
    options: &'a Options<'a>,
    faults: AtomicUsize,
    streamed_failures: AtomicUsize,
    gave_up: OnceLock<Fault>,
    results: Mutex<Vec<TraceResult>>,
}

impl Shared<'_> {
    fn is_running(&self) -> bool {
        !self.options.cancelled.load(Ordering::Relaxed) && self.gave_up.get().is_none()
    }

    /// Waits for the stream's next trace, and reserves its result.
    fn next_of(&self, stream: Stream<'_>) -> Option<Document> {
        while self.is_running() {
            if let Poll::Ready(trace) = stream() {
                return trace.inspect(|trace| lock(&self.results).push(TraceResult::not_run(trace)));
            }
        }
        None
    }

    fn play(&self, index: usize, trace: &Document, instances: &Instances<'_>) -> ControlFlow<()> {
        let begin = Instant::now();
        let replay = match instances.take() {
            Ok(mut instance) => {
                let replay = self.judged(trace, &instance.hello, instance.target.as_mut());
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
        lock(&self.results)[index] = TraceResult { replay, elapsed: begin.elapsed(), ..TraceResult::not_run(trace) };
        (self.options.on_played)();
        if self.is_running() { ControlFlow::Continue(()) } else { ControlFlow::Break(()) }
    }

    /// The reference also computes expected responses, so its panic fails the trace whatever the target is.
    fn judged(&self, trace: &Document, hello: &Hello, target: &mut dyn Implementation) -> Replay {
        match watch(|| (self.judge)(trace, hello, target)) {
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocols::panics::PANICKING_SEED;
    use crate::replay::document::replay_document;
    use crate::replay::recording::record;
    use crate::replay::result::Totals;
    use crate::subjects::BuiltIn;
    use crate::targets::{Place, Settings};

    fn trace(number: u64) -> Document {
        let text = format!(
            "{{schema: 0, id: fencing/trace-{number}, title: Two members join, protocol: fencing, variant: kafka-4.4,
              holds_for: [kafka-4.4], origin: {{written: {{source: a test}}}}, rests_on: [KIP-848], decisive: 2,
              configure: {{topics: {{t: 1}}}}, setup: [], start: {{}}, steps: [
                {{do: {{heartbeat: {{member: a, epoch: 0, owned: []}}}}, answer: {{epoch: 1, assigned: []}}}},
                {{do: {{heartbeat: {{member: b, epoch: 0, owned: []}}}}, answer: {{epoch: 2, assigned: []}}}}]}}"
        );
        fencepost_fixtures::reader::document(&text).unwrap()
    }

    /// Replays a trace in which the reference panics, between two others.
    fn assert_only_the_panicking_trace_fails(judge: Judge<'_>) {
        let traces = [1, PANICKING_SEED, 2].map(trace);
        let options = Options { jobs: 1, cancelled: &AtomicBool::new(false), on_played: &|| {} };
        let run = run_with_stream(&traces.each_ref(), &mut || Poll::Ready(None), &BuiltIn, judge, &options).unwrap();
        let verdicts: Vec<_> = run.results.into_iter().map(|result| result.replay.verdict).collect();
        let [Verdict::Passed, Verdict::Broken(breakdown), Verdict::Passed] = &verdicts[..] else {
            panic!("{verdicts:?}");
        };
        assert_eq!(breakdown.at, Some(Place::step(2)));
        assert_eq!(breakdown.fault.message, "fencepost's reference panicked at step 2: planted");
    }

    #[test]
    fn the_run_stops_after_five_crashes_despite_inconclusive_traces_between_them() {
        let (crashing, inconclusive) = (trace(1), trace(2));
        let judge: Judge<'_> = &|trace, _, _| {
            let crash = Verdict::broken(None, Fault::new(FaultKind::Died, "exited"));
            if *trace == crashing { crash.into() } else { Replay::inconclusive("no timers") }
        };
        let options = Options { jobs: 1, cancelled: &AtomicBool::new(false), on_played: &|| {} };
        let traces = [&crashing, &inconclusive].repeat(10);
        let run = run_with_stream(&traces, &mut || Poll::Ready(None), &BuiltIn, judge, &options).unwrap();
        let totals = Totals::of(&run.results);
        assert_eq!((totals.broken, totals.inconclusive, totals.not_run), (5, 4, 11));
        assert_eq!(run.gave_up.map(|fault| fault.kind), Some(FaultKind::Died));
    }

    #[test]
    fn a_panic_of_the_reference_fails_only_its_own_trace() {
        assert_only_the_panicking_trace_fails(&|trace, hello, target| {
            replay_document(trace, hello, target, Settings::default())
        });
    }

    #[test]
    fn a_panic_while_the_expected_responses_are_computed_fails_the_trace() {
        assert_only_the_panicking_trace_fails(&|trace, hello, target| {
            // The recording ends before the step that panics, and the target would pass the rest.
            replay_document(&record(trace, "kafka-4.4").unwrap(), hello, target, Settings::default())
        });
    }
}
