//! Tests of `judges::traces::runner`.

use std::sync::atomic::AtomicBool;
use std::task::Poll;

use fencepost_conformance::implementation::replay_document;
use fencepost_conformance::replayer::{Replay, Verdict};
use fencepost_conformance::target::{Fault, FaultKind, Place, Settings};
use fencepost_conformance::testing::judges::{Judge, Options, run_with_stream};
use fencepost_conformance::testing::protocols::plant_panic;
use fencepost_conformance::testing::replay::{Run, Totals, record};
use fencepost_conformance::testing::subjects::{BuiltIn, Subject as _};
use fencepost_fixtures::{Design, Document};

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

struct Test(Document);

impl AsRef<Document> for Test {
    fn as_ref(&self) -> &Document {
        &self.0
    }
}

fn run(numbers: &[u64], judge: Judge<'_, Test>) -> Run {
    let traces: Vec<_> = numbers.iter().map(|number| Test(trace(*number))).collect();
    let options = Options { jobs: 1, cancelled: &AtomicBool::new(false), on_played: &|| {} };
    run_with_stream(&traces, &mut || Poll::Ready(None), &BuiltIn, BuiltIn.start().unwrap(), judge, &options)
}

/// Replays a trace in which the reference panics, between two others.
fn assert_only_the_panicking_trace_fails(judge: Judge<'_, Test>) {
    let run = run(&[1, plant_panic(), 2], judge);
    let verdicts: Vec<_> = run.results.into_iter().map(|result| result.replay.verdict).collect();
    let [Verdict::Passed, Verdict::Broken(breakdown), Verdict::Passed] = &verdicts[..] else {
        panic!("{verdicts:?}");
    };
    assert_eq!(breakdown.at, Some(Place::step(2)));
    assert_eq!(breakdown.fault.message, "fencepost's reference panicked at step 2: planted");
}

#[test]
fn the_run_stops_after_five_crashes_despite_inconclusive_traces_between_them() {
    let crashing = trace(1);
    let judge: Judge<'_, Test> = &|Test(trace), _| {
        let crash = Verdict::broken(None, Fault::new(FaultKind::Died, "exited"));
        if *trace == crashing { crash.into() } else { Replay::inconclusive("no timers") }
    };
    let run = run(&[1, 2].repeat(10), judge);
    let totals = Totals::of(&run.results);
    assert_eq!((totals.broken, totals.inconclusive, totals.not_run), (5, 4, 11));
    assert_eq!(run.gave_up.map(|fault| fault.kind), Some(FaultKind::Died));
}

#[test]
fn a_panic_of_the_reference_fails_only_its_own_trace() {
    assert_only_the_panicking_trace_fails(&|Test(trace), target| {
        replay_document(trace, &target.hello().unwrap(), target, Settings::default())
    });
}

#[test]
fn a_panic_while_the_expected_responses_are_computed_fails_the_trace() {
    assert_only_the_panicking_trace_fails(&|Test(trace), target| {
        // The recording ends before the step that panics, and the target would pass the rest.
        let recorded = record(trace, &Design::variant("kafka-4.4")).unwrap();
        replay_document(&recorded, &target.hello().unwrap(), target, Settings::default())
    });
}
