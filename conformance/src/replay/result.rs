//! The results of a run: one for each trace, promise, smoke check or play.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use fencepost_fixtures::{Document, Protocol, TraceId};

use super::verdict::{Counts, Failure, PastStep, Replay, Verdict};
use crate::targets::{Fault, Hello};

/// One test of a run, and what became of it. Expectation lists, the exit code and every report read only this.
#[derive(Clone, Debug, PartialEq)]
pub struct TraceResult {
    pub id: TraceId,
    pub title: String,
    pub protocol: Protocol,
    /// The variants that pass the trace.
    pub holds_for: Vec<String>,
    pub source: Source,
    pub replay: Replay,
    /// The time that the test took, including any restart of the target.
    pub elapsed: Duration,
}

/// What a result stands for.
#[derive(Clone, Debug, PartialEq)]
pub enum Source {
    Trace,
    /// A basic check of the driver. Its pass is no evidence for a protocol.
    Smoke,
    /// A promise in random histories or in a saved one. `file` has the history that repeats its failure.
    Promise {
        file: Option<String>,
        /// The names of the histories that prove a repair if they no longer break the promise.
        finished: BTreeSet<String>,
    },
    /// The random sequences of `fuzz` for one workload. `arguments` select the one that differs.
    Sequences {
        summary: String,
        arguments: String,
    },
    /// A play of `serve`, with what the application experienced.
    Play {
        outcome: Option<String>,
        events: Vec<PastStep>,
    },
}

impl TraceResult {
    pub fn new(id: &TraceId, title: &str, protocol: Protocol, source: Source, replay: Replay) -> Self {
        let (id, title, holds_for) = (id.clone(), title.to_owned(), Vec::new());
        Self { id, title, protocol, holds_for, source, replay, elapsed: Duration::ZERO }
    }

    pub(crate) fn not_run(trace: &Document) -> Self {
        let header = trace.header();
        let result = Self::new(&header.id, &header.title, header.protocol, Source::Trace, Replay::default());
        Self { holds_for: header.holds_for.clone(), ..result }
    }

    pub(crate) fn verdict(&self) -> &Verdict {
        &self.replay.verdict
    }

    pub(crate) fn failure(&self) -> Option<&Failure> {
        self.replay.failure()
    }

    /// `ID: OUTCOME` for a play of `serve`, as the notes of a report have it.
    pub(crate) fn outcome_line(&self) -> Option<String> {
        let Source::Play { outcome, .. } = &self.source else { return None };
        Some(format!("{}: {}", self.id, outcome.as_ref()?))
    }

    pub(crate) fn is_broken(&self) -> bool {
        self.verdict().breakdown().is_some()
    }
}

/// The results of all tests in a run.
#[derive(Clone, Debug)]
pub struct Run {
    /// The target's description of itself.
    pub(crate) hello: Hello,
    /// The results, in the order of the traces.
    pub results: Vec<TraceResult>,
    pub(crate) elapsed: Duration,
    /// True if the run was cancelled, for example by Ctrl-C.
    pub(crate) interrupted: bool,
    /// Why the rest was not run: the driver repeatedly crashed, timed out or failed to start.
    pub gave_up: Option<Fault>,
}

impl Run {
    pub(crate) fn new(hello: Hello, results: Vec<TraceResult>) -> Self {
        Self { hello, results, elapsed: Duration::ZERO, interrupted: false, gave_up: None }
    }

    /// The sum of one of the counts of all results.
    pub(crate) fn sum(&self, counts: fn(&Replay) -> Counts) -> Counts {
        self.results.iter().fold(Counts::default(), |mut sum, result| {
            sum += counts(&result.replay);
            sum
        })
    }
}

/// The number of results with each verdict: `planned` = `passed` + `failed` + `inconclusive` + `not_run`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, serde::Serialize, schemars::JsonSchema)]
pub struct Totals {
    pub(crate) planned: usize,
    pub(crate) passed: usize,
    /// These include the `broken` ones.
    pub(crate) failed: usize,
    pub broken: usize,
    pub inconclusive: usize,
    pub not_run: usize,
}

impl Totals {
    pub fn of<'a>(results: impl IntoIterator<Item = &'a TraceResult>) -> Self {
        let mut totals = Self::default();
        for result in results {
            totals.planned += 1;
            totals.broken += usize::from(result.is_broken());
            match result.verdict() {
                Verdict::Passed | Verdict::KnownBug { .. } => totals.passed += 1,
                Verdict::Failed(_) | Verdict::Broken(_) => totals.failed += 1,
                Verdict::Inconclusive(_) => totals.inconclusive += 1,
                Verdict::NotRun => totals.not_run += 1,
            }
        }
        totals
    }
}

/// The failed results by cause. The causes are ordered by severity and then by count, and their traces by length.
pub(crate) fn by_cause<'a>(results: impl IntoIterator<Item = &'a TraceResult>) -> Vec<Vec<&'a TraceResult>> {
    let mut causes: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for (failure, result) in results.into_iter().filter_map(|result| Some((result.failure()?, result))) {
        causes.entry((result.protocol, failure.cause.kind())).or_default().push(result);
    }
    let mut causes: Vec<_> = causes.into_iter().collect();
    for (_, results) in &mut causes {
        results.sort_by_key(|result| result.failure().map(|failure| (failure.steps, failure.at)));
    }
    causes.sort_by_key(|((_, cause), results)| (cause.severity(), Reverse(results.len())));
    causes.into_iter().map(|(_, results)| results).collect()
}

/// The broken results, in their order. Faults with the same message form one group, unless their free text differs.
pub(crate) fn by_fault<'a>(results: impl IntoIterator<Item = &'a TraceResult>) -> Vec<Vec<&'a TraceResult>> {
    let (mut groups, mut indices) = (Vec::<Vec<_>>::new(), BTreeMap::new());
    for (breakdown, result) in results.into_iter().filter_map(|result| Some((result.verdict().breakdown()?, result))) {
        let index = *indices.entry((breakdown.message(), &breakdown.fault.free_text)).or_insert(groups.len());
        match groups.get_mut(index) {
            Some(group) => group.push(result),
            None => groups.push(vec![result]),
        }
    }
    groups
}
