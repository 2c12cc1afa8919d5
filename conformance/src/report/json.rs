//! A run as JSON, with all the information of the other formats. `conformance/schema/report.json` is generated from these
//! types, and the comments of their fields are its descriptions.

use std::collections::{BTreeMap, BTreeSet};

use fencepost_fixtures::{Protocol, TraceId};
use schemars::JsonSchema;
use serde::{Serialize, Serializer};
use serde_json::{Value, json};

use crate::assessment::Assessment;
use crate::assessment::diagnosis::{BugResult, KipResult};
use crate::assessment::promises::Judged;
use crate::protocols::replayable::Difference;
use crate::replay::cause::Severity;
use crate::replay::fingerprint::Fingerprint;
use crate::replay::result::{Source, Totals, TraceResult};
use crate::replay::verdict::{Counts, PastStep, Verdict};
use crate::targets::{FaultKind, Hello, Place};

/// The JSON report of `fencepost-conformance test`, `replay`, `serve` and `fuzz`.
#[derive(Serialize, JsonSchema)]
pub(crate) struct Report<'a> {
    // A `Value` sorts its keys, so that two reports can be compared line by line.
    #[serde(flatten)]
    #[schemars(with = "Head<'a>")]
    head: Value,
    /// Every result, including promises and smoke checks.
    #[schemars(with = "Vec<Trace<'a>>")]
    traces: Traces<'a>,
    /// The target's crashes and time-outs outside those.
    #[schemars(with = "Vec<Trace<'a>>")]
    faults: Traces<'a>,
}

#[derive(Serialize, JsonSchema)]
struct Head<'a> {
    /// The release that wrote the report.
    version: &'static str,
    /// What the target has declared.
    target: &'a Hello,
    /// The exit code of the run.
    exit: u8,
    /// The first sentences of the text.
    conclusion: String,
    totals: Totals,
    /// The totals of each protocol.
    protocols: BTreeMap<&'static str, Totals>,
    compared: Counts,
    not_compared: Counts,
    /// The steps that follow an accepted failure, and were not judged.
    unjudged_steps: usize,
    /// The operations that the target has skipped.
    skipped_operations: &'a BTreeSet<String>,
    seconds: f64,
    /// True if a signal has ended the run.
    interrupted: bool,
    fingerprints: &'a [Fingerprint],
    /// Each bug that the user has named.
    bugs: &'a [BugResult],
    kips: &'a [KipResult],
    /// What is out of date in the expectation list, if there is one.
    stale: Option<&'a Vec<String>>,
    /// The reasons for the exit code that no single result shows.
    problems: Vec<String>,
    notes: Vec<String>,
    /// The traces that the expectation list does not know.
    new_traces: Vec<&'a TraceId>,
    /// The failures, grouped by their cause.
    causes: Vec<Cause<'a>>,
    /// The traces that pass with a bug of the named release.
    known_bugs: Vec<&'a TraceId>,
    inconclusive_reasons: Vec<Reason>,
    /// For `test`: the promises of each protocol and each saved file.
    #[serde(skip_serializing_if = "Option::is_none")]
    histories: Option<&'a Vec<Judged>>,
    /// For `test`: what was not covered.
    #[serde(skip_serializing_if = "Option::is_none")]
    not_tested: Option<&'a Vec<String>>,
}

#[derive(Serialize, JsonSchema)]
struct Cause<'a> {
    /// The message of its shortest trace, as an expectation list stores it.
    message: String,
    headline: String,
    rule: String,
    severity: Severity,
    /// The command that repeats it.
    command: Option<String>,
    notes: Vec<String>,
    traces: Vec<&'a TraceId>,
}

/// Why some traces were skipped.
#[derive(Serialize, JsonSchema)]
struct Reason {
    reason: String,
    count: usize,
}

/// The result of one trace, promise or check.
#[derive(Serialize, JsonSchema)]
struct Trace<'a> {
    id: &'a TraceId,
    title: &'a str,
    protocol: Protocol,
    /// The variants that pass it.
    holds_for: &'a [String],
    /// `passed`, `failed`, `inconclusive`, `broken` or `not run`.
    verdict: &'static str,
    /// True if the expectation list accepts its failure.
    listed: bool,
    compared: Counts,
    not_compared: Counts,
    operations: usize,
    seconds: f64,
    /// For `serve`: what the client did.
    #[serde(skip_serializing_if = "<[PastStep]>::is_empty")]
    events: &'a [PastStep],
    #[serde(skip_serializing_if = "Option::is_none")]
    why: Option<Why<'a>>,
}

/// Why a result is no pass.
#[derive(Serialize, JsonSchema)]
#[serde(untagged)]
enum Why<'a> {
    Failed {
        at: Place,
        steps: usize,
        doing: &'a str,
        message: String,
        differences: &'a [Difference],
        before: &'a [PastStep],
        state_before: &'a [String],
        /// The later failures of the same trace.
        further: Vec<Further>,
    },
    Inconclusive {
        reason: String,
        /// `declined`, or `lost` to a time-out.
        kind: &'static str,
    },
    Broken {
        at: Option<Place>,
        fault: FaultKind,
        message: &'a str,
    },
}

#[derive(Serialize, JsonSchema)]
struct Further {
    at: Place,
    message: String,
}

/// Serializes the results one at a time. For a long run, building all JSON values first would take gigabytes.
struct Traces<'a>(&'a Assessment, Vec<&'a TraceResult>);

impl Serialize for Traces<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.1.iter().map(|result| json!(trace(self.0, result))))
    }
}

/// Renders a run as one JSON object, followed by a newline.
pub(crate) fn render(assessment: &Assessment) -> String {
    let traces = Traces(assessment, assessment.planned().collect());
    let faults = Traces(assessment, assessment.faults().collect());
    let report = Report { head: json!(head(assessment)), traces, faults };
    serde_json::to_string_pretty(&report).expect("all keys are strings") + "\n"
}

fn head(assessment: &Assessment) -> Head<'_> {
    let run = &assessment.run;
    let causes = assessment.causes().into_iter().map(|cause| Cause {
        message: cause.failure.message(),
        headline: cause.headline,
        rule: cause.rule,
        severity: cause.failure.cause.severity(),
        command: assessment.repetition(cause.shortest),
        notes: assessment.remarks(cause.shortest),
        traces: cause.traces,
    });
    let reasons =
        assessment.inconclusive(|_| true).into_iter().map(|(reason, ids)| Reason { reason, count: ids.len() });
    let outcomes = run.results.iter().filter_map(TraceResult::outcome_line);
    Head {
        version: env!("CARGO_PKG_VERSION"),
        target: &run.hello,
        exit: assessment.exit().number(),
        conclusion: assessment.sentences().join(" "),
        totals: assessment.totals(),
        protocols: assessment.protocols().map(|(protocol, totals)| (protocol.name(), totals)).collect(),
        compared: run.sum(|it| it.compared),
        not_compared: run.sum(|it| it.not_compared),
        unjudged_steps: assessment.unjudged_steps(),
        skipped_operations: &assessment.skipped,
        seconds: run.elapsed.as_secs_f64(),
        interrupted: run.interrupted,
        fingerprints: &assessment.fingerprints,
        bugs: &assessment.diagnosis.bugs,
        kips: &assessment.diagnosis.kips,
        stale: assessment.checked.as_ref().map(|checked| &checked.stale),
        problems: assessment.problems(),
        notes: outcomes.chain(assessment.notes.clone()).collect(),
        new_traces: assessment.checked.iter().flat_map(|checked| &checked.new_traces).collect(),
        causes: causes.collect(),
        known_bugs: assessment.known_bugs().map(|result| &result.id).collect(),
        inconclusive_reasons: reasons.collect(),
        histories: assessment.tested.as_ref().map(|tested| &tested.judged),
        not_tested: assessment.tested.as_ref().map(|tested| &tested.left_out),
    }
}

fn trace<'a>(assessment: &Assessment, result: &'a TraceResult) -> Trace<'a> {
    Trace {
        id: &result.id,
        title: &result.title,
        protocol: result.protocol,
        holds_for: &result.holds_for,
        verdict: verdict(result.verdict()),
        listed: assessment.is_listed(result),
        compared: result.replay.compared,
        not_compared: result.replay.not_compared,
        operations: result.replay.operations,
        seconds: result.elapsed.as_secs_f64(),
        events: if let Source::Play { events, .. } = &result.source { events } else { &[] },
        why: why(result.verdict()),
    }
}

fn why(verdict: &Verdict) -> Option<Why<'_>> {
    match verdict {
        Verdict::Failed(failure) => Some(Why::Failed {
            at: failure.at,
            steps: failure.steps,
            doing: &failure.doing,
            message: failure.message(),
            differences: &failure.differences,
            before: &failure.before,
            state_before: &failure.state_before,
            further: failure.further.iter().map(|it| Further { at: it.at, message: it.message() }).collect(),
        }),
        Verdict::Inconclusive(reason) => {
            let kind = if verdict.loss().is_some() { "lost" } else { "declined" };
            Some(Why::Inconclusive { reason: reason.to_string(), kind })
        }
        Verdict::Broken(breakdown) => {
            Some(Why::Broken { at: breakdown.at, fault: breakdown.fault.kind, message: &breakdown.fault.message })
        }
        Verdict::Passed | Verdict::KnownBug { .. } | Verdict::NotRun => None,
    }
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
