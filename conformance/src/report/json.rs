//! A run as JSON, with all the information of the other formats.

use std::collections::BTreeMap;

use serde::{Serialize, Serializer};
use serde_json::{Value, json};

use super::Summary;
use crate::replay::annotation::loss;
use crate::replay::replayer::Verdict;
use crate::replay::runner::TraceResult;

#[derive(Serialize)]
struct Report<'a> {
    #[serde(flatten)]
    head: Value,
    traces: Traces<'a>,
    faults: Traces<'a>,
}

/// Serializes the results one at a time. For a long run, building all JSON values first would take gigabytes.
struct Traces<'a>(&'a Summary<'a>, Vec<&'a TraceResult>);

impl Serialize for Traces<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.1.iter().map(|result| trace(self.0, result)))
    }
}

/// Renders a run as one JSON object, followed by a newline.
pub(crate) fn render(summary: &Summary<'_>) -> String {
    let assessment = summary.assessment;
    let run = &assessment.run;
    let causes = summary.causes().into_iter().map(|cause| {
        json!({
            "message": cause.failure.message(),
            "headline": cause.headline,
            "rule": cause.rule,
            "severity": cause.severity,
            "notes": summary.remarks(cause.shortest),
            "traces": cause.traces,
        })
    });
    let inconclusive =
        summary.inconclusive().into_iter().map(|(reason, ids)| json!({ "reason": reason, "count": ids.len() }));
    let protocols: BTreeMap<_, _> = summary.protocols().map(|(protocol, totals)| (protocol.name(), totals)).collect();
    let mut head = json!({
        "version": env!("CARGO_PKG_VERSION"),
        "target": run.hello,
        "exit": summary.exit().number(),
        "totals": assessment.totals(),
        "protocols": protocols,
        "compared": run.compared(),
        "not_compared": run.not_compared(),
        "seconds": run.elapsed.as_secs_f64(),
        "interrupted": run.interrupted,
        "fingerprints": assessment.fingerprints,
        "bugs": summary.subjects.diagnosis.bugs,
        "kips": summary.subjects.diagnosis.kips,
        "stale": assessment.checked.as_ref().map(|checked| &checked.stale),
        "problems": summary.problems(),
        "notes": summary.notes,
        "new_traces": summary.new_traces,
        "causes": causes.collect::<Vec<_>>(),
        "known_bugs": summary.known_bugs().iter().map(|result| &result.id).collect::<Vec<_>>(),
        "inconclusive_reasons": inconclusive.collect::<Vec<_>>(),
    });
    if let Some(tested) = &summary.subjects.tested {
        (head["histories"], head["not_tested"]) = (json!(tested.judged), json!(tested.left_out));
    }
    let traces = Traces(summary, assessment.planned().collect());
    let faults = Traces(summary, assessment.faults().collect());
    serde_json::to_string_pretty(&Report { head, traces, faults }).expect("all keys are strings") + "\n"
}

fn trace(summary: &Summary<'_>, result: &TraceResult) -> Value {
    let mut value = json!({
        "id": result.id,
        "title": result.title,
        "protocol": result.protocol,
        "holds_for": result.holds_for,
        "verdict": verdict(result.verdict.as_ref()),
        "listed": summary.assessment.is_listed(result),
        "compared": result.compared,
        "not_compared": result.not_compared,
        "operations": result.operations,
        "seconds": result.elapsed.as_secs_f64(),
    });
    let more = match &result.verdict {
        Some(Verdict::Failed(failure)) => json!({
            "at": failure.at,
            "steps": failure.steps,
            "doing": failure.doing,
            "message": failure.message(),
            "differences": failure.differences,
            "before": failure.before,
            "state_before": failure.state_before,
        }),
        Some(Verdict::Inconclusive(reason)) => {
            let kind = if loss(summary.annotations, &result.id).is_some() { "lost" } else { "declined" };
            json!({ "reason": reason, "kind": kind })
        }
        Some(Verdict::Broken(breakdown)) => json!({
            "at": breakdown.at,
            "fault": breakdown.fault.kind,
            "message": breakdown.fault.message,
            "standard_error": breakdown.fault.standard_error,
        }),
        Some(Verdict::Passed) | None => Value::Null,
    };
    if let Some(annotation) = summary.annotations.get(&result.id).filter(|it| !it.events.is_empty()) {
        value["events"] = json!(annotation.events);
    }
    if !more.is_null() {
        value["why"] = more;
    }
    value
}

/// The value of the `verdict` key.
fn verdict(verdict: Option<&Verdict>) -> &'static str {
    match verdict {
        Some(Verdict::Passed) => "passed",
        Some(Verdict::Failed(_)) => "failed",
        Some(Verdict::Inconclusive(_)) => "inconclusive",
        Some(Verdict::Broken(_)) => "broken",
        None => "not run",
    }
}
