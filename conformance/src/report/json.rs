//! A run as JSON, with all the information of the other formats.

use std::collections::BTreeMap;

use serde::{Serialize, Serializer};
use serde_json::{Value, json};

use crate::assessment::Assessment;
use crate::replay::result::{Source, TraceResult};
use crate::replay::verdict::Verdict;

#[derive(Serialize)]
struct Report<'a> {
    #[serde(flatten)]
    head: Value,
    traces: Traces<'a>,
    faults: Traces<'a>,
}

/// Serializes the results one at a time. For a long run, building all JSON values first would take gigabytes.
struct Traces<'a>(&'a Assessment, Vec<&'a TraceResult>);

impl Serialize for Traces<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.1.iter().map(|result| trace(self.0, result)))
    }
}

/// Renders a run as one JSON object, followed by a newline.
pub(crate) fn render(assessment: &Assessment) -> String {
    let run = &assessment.run;
    let causes = assessment.causes().into_iter().map(|cause| {
        json!({
            "message": cause.failure.message(),
            "headline": cause.headline,
            "rule": cause.rule,
            "severity": cause.failure.cause.severity(),
            "command": assessment.repetition(cause.shortest),
            "notes": assessment.remarks(cause.shortest),
            "traces": cause.traces,
        })
    });
    let inconclusive = assessment
        .inconclusive(|_| true)
        .into_iter()
        .map(|(reason, ids)| json!({ "reason": reason, "count": ids.len() }));
    let protocols: BTreeMap<_, _> =
        assessment.protocols().map(|(protocol, totals)| (protocol.name(), totals)).collect();
    let outcomes = run.results.iter().filter_map(TraceResult::outcome_line);
    let mut head = json!({
        "version": env!("CARGO_PKG_VERSION"),
        "target": run.hello,
        "exit": assessment.exit().number(),
        "conclusion": assessment.sentences().join(" "),
        "totals": assessment.totals(),
        "protocols": protocols,
        "compared": run.sum(|it| it.compared),
        "not_compared": run.sum(|it| it.not_compared),
        "unjudged_steps": assessment.unjudged_steps(),
        "skipped_operations": assessment.skipped,
        "seconds": run.elapsed.as_secs_f64(),
        "interrupted": run.interrupted,
        "fingerprints": assessment.fingerprints,
        "bugs": assessment.diagnosis.bugs,
        "kips": assessment.diagnosis.kips,
        "stale": assessment.checked.as_ref().map(|checked| &checked.stale),
        "problems": assessment.problems(),
        "notes": outcomes.chain(assessment.notes.clone()).collect::<Vec<_>>(),
        "new_traces": assessment.checked.iter().flat_map(|checked| &checked.new_traces).collect::<Vec<_>>(),
        "causes": causes.collect::<Vec<_>>(),
        "known_bugs": assessment.known_bugs().map(|result| &result.id).collect::<Vec<_>>(),
        "inconclusive_reasons": inconclusive.collect::<Vec<_>>(),
    });
    if let Some(tested) = &assessment.tested {
        (head["histories"], head["not_tested"]) = (json!(tested.judged), json!(tested.left_out));
    }
    let traces = Traces(assessment, assessment.planned().collect());
    let faults = Traces(assessment, assessment.faults().collect());
    serde_json::to_string_pretty(&Report { head, traces, faults }).expect("all keys are strings") + "\n"
}

fn trace(assessment: &Assessment, result: &TraceResult) -> Value {
    let mut value = json!({
        "id": result.id,
        "title": result.title,
        "protocol": result.protocol,
        "holds_for": result.holds_for,
        "verdict": verdict(result.verdict()),
        "listed": assessment.is_listed(result),
        "compared": result.replay.compared,
        "not_compared": result.replay.not_compared,
        "operations": result.replay.operations,
        "seconds": result.elapsed.as_secs_f64(),
    });
    let more = match result.verdict() {
        Verdict::Failed(failure) => json!({
            "at": failure.at,
            "steps": failure.steps,
            "doing": failure.doing,
            "message": failure.message(),
            "differences": failure.differences,
            "before": failure.before,
            "state_before": failure.state_before,
            "further": Vec::from_iter(failure.further.iter().map(|it| json!({ "at": it.at, "message": it.message() }))),
        }),
        Verdict::Inconclusive(reason) => {
            let kind = if result.verdict().loss().is_some() { "lost" } else { "declined" };
            json!({ "reason": reason.to_string(), "kind": kind })
        }
        Verdict::Broken(breakdown) => json!({
            "at": breakdown.at,
            "fault": breakdown.fault.kind,
            "message": breakdown.fault.message,
        }),
        _ => Value::Null,
    };
    if let Source::Play { events, .. } = &result.source
        && !events.is_empty()
    {
        value["events"] = json!(events);
    }
    if !more.is_null() {
        value["why"] = more;
    }
    value
}

/// The value of the `verdict` key.
fn verdict(verdict: &Verdict) -> &'static str {
    match verdict {
        Verdict::Passed | Verdict::KnownBug { .. } => "passed",
        Verdict::Failed(_) => "failed",
        Verdict::Inconclusive(_) => "inconclusive",
        Verdict::Broken(_) => "broken",
        Verdict::NotRun => "not run",
    }
}
