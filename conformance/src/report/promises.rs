//! What random or saved histories have shown of each promise. These are the results of `test`, their
//! text, and the evidence that they need for exit code 0.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use fencepost_fixtures::program::ledger::Ledger;
use fencepost_fixtures::{Protocol, TraceId};
use serde::Serialize;

use super::kips::Criterion;
use super::printable_path;
use crate::protocols::playable::Difference;
use crate::replay::annotation::{Annotation, Source};
use crate::replay::harms::Harms;
use crate::replay::replayer::{Breakdown, Failure, Verdict};
use crate::replay::runner::TraceResult;
use crate::targets::{Fault, Place};

#[derive(Clone, Copy, Debug, Serialize)]
pub(crate) struct Promise {
    /// The name in reports, in saved histories and for `--allow`.
    pub(crate) name: &'static str,
    /// What a history must contain to test the promise. It completes "it needs ...".
    pub(crate) needs: &'static str,
    /// True if a driver may leave out what the promise needs. Any other promise fails the run if it stays untested.
    #[serde(rename = "optional")]
    pub(crate) is_optional: bool,
}

impl Promise {
    pub(crate) const fn required(name: &'static str, needs: &'static str) -> Self {
        Self { name, needs, is_optional: false }
    }

    pub(crate) const fn optional(name: &'static str, needs: &'static str) -> Self {
        Self { name, needs, is_optional: true }
    }
}

#[derive(Clone, Debug, Default, Serialize)]
pub(crate) struct Breach {
    /// What went wrong, as a clause.
    pub(crate) message: String,
    /// The requests up to the breach, each with its response.
    pub(crate) requests: Vec<String>,
    /// The Kafka bug that has this outcome and this cause.
    #[serde(skip)]
    pub(crate) bug: Option<&'static str>,
    /// The file to which the history was written.
    pub(crate) saved: Option<String>,
}

#[derive(Debug, Serialize)]
pub(crate) struct PromiseResult {
    #[serde(flatten)]
    pub(crate) promise: Promise,
    pub(crate) tested: u64,
    /// The number of histories that broke it.
    pub(crate) broken: u64,
    #[serde(rename = "allowed")]
    pub(crate) is_allowed: bool,
    /// The shortest example, if the promise is broken.
    pub(crate) breach: Option<Breach>,
    #[serde(skip)]
    pub(crate) harms: Harms,
}

/// The results of one judge's random histories, or of one saved history.
#[derive(Debug, Serialize)]
pub(crate) struct Judged {
    pub(crate) protocol: Protocol,
    /// The path of the saved history.
    pub(crate) file: Option<String>,
    /// The id of the saved history's result. Random histories have one result per promise.
    #[serde(skip)]
    pub(crate) id: Option<TraceId>,
    /// The histories that were played to a result.
    pub(crate) histories: u64,
    pub(crate) operations: usize,
    /// The number of histories with an unknown outcome, by reason.
    pub(crate) dropped: BTreeMap<String, u64>,
    pub(crate) promises: Vec<PromiseResult>,
    /// What the target skipped, with its reason.
    pub(crate) skipped: BTreeSet<String>,
    /// The number of histories with each excused bug of the Kafka release.
    pub(crate) excused: BTreeMap<&'static str, u64>,
    /// The reason why the histories cannot show that a promise is kept.
    pub(crate) gap: Option<String>,
    /// The crash or the hang that ended the run, and the file with its history.
    #[serde(skip)]
    pub(crate) fault: Option<(Fault, Option<PathBuf>)>,
    /// How often each situation that a KIP is about has occurred.
    #[serde(skip)]
    pub(crate) situations: BTreeMap<&'static str, u64>,
    #[serde(skip)]
    pub(crate) kips: &'static [Criterion],
}

pub(crate) fn histories(count: u64) -> String {
    fencepost_fixtures::program::counted(count, "history", "histories")
}

impl PromiseResult {
    pub(crate) fn new(promise: Promise, allowed: &[String]) -> Self {
        let is_allowed = allowed.iter().any(|name| name == promise.name);
        Self { promise, tested: 0, broken: 0, is_allowed, breach: None, harms: Harms::default() }
    }

    /// The breach, unless `--allow` accepts it.
    pub(crate) fn failure(&self) -> Option<&Breach> {
        self.breach.as_ref().filter(|_| !self.is_allowed)
    }

    pub(crate) fn is_evidence(&self) -> bool {
        (self.tested > 0 || self.broken > 0) && !self.is_allowed
    }

    pub(super) fn phrase(&self) -> String {
        let tests = if self.tested == 1 { "tested once".to_owned() } else { format!("tested {} times", self.tested) };
        let result = match (self.broken, self.tested) {
            (0, 0) => format!("not tested: it needs {}", self.promise.needs),
            (0, _) => format!("kept, {tests}"),
            (broken, tested) if broken > tested => format!("broken in {}", histories(broken)),
            (broken, _) => format!("broken in {}, {tests}", histories(broken)),
        };
        if self.is_allowed { result + " (allowed to fail)" } else { result }
    }

    /// An expectation list stores the message of a failure, so that has nothing that depends on the history.
    fn verdict(&self, gap: Option<&String>) -> Verdict {
        match (self.failure(), gap) {
            (Some(breach), _) => failed(self.promise.name, "kept", "broken", &breach.message),
            (None, Some(gap)) => Verdict::Inconclusive(gap.clone()),
            (None, None) if self.broken == 0 && self.tested > 0 => Verdict::Passed,
            (None, None) => Verdict::Inconclusive(format!("{} is {}", self.promise.name, self.phrase())),
        }
    }
}

/// The failure of a result that has no steps of its own.
pub(crate) fn failed(part: &str, expected: &str, got: &str, doing: &str) -> Verdict {
    let differences = vec![Difference { part: part.to_owned(), expected: expected.to_owned(), got: got.to_owned() }];
    let (doing, before, state_before) = (doing.to_owned(), Vec::new(), Vec::new());
    Verdict::Failed(Box::new(Failure {
        at: Place::START,
        steps: 0,
        doing,
        differences,
        before,
        state_before,
        state_at: None,
    }))
}

impl Judged {
    pub(crate) fn new(protocol: Protocol, promises: Vec<PromiseResult>, kips: &'static [Criterion]) -> Self {
        Self {
            protocol,
            file: None,
            id: None,
            histories: 0,
            operations: 0,
            dropped: BTreeMap::new(),
            promises,
            skipped: BTreeSet::new(),
            excused: BTreeMap::new(),
            gap: None,
            fault: None,
            situations: BTreeMap::new(),
            kips,
        }
    }

    pub(super) fn title(&self) -> &str {
        self.file.as_deref().unwrap_or(self.protocol.name())
    }

    pub(crate) fn has_failure(&self) -> bool {
        self.promises.iter().any(|result| result.failure().is_some())
    }

    /// Enters what these histories must have tested. `has_failed` is true if a failure already fails the run. Such a
    /// failure can end every history before it tests the other promises.
    pub(crate) fn require(&self, ledger: &mut Ledger, has_failed: bool) {
        if self.fault.is_some() {
            return;
        }
        let title = self.title();
        if let Some(gap) = &self.gap {
            return ledger.require(title, self.has_failure(), || format!("{title} was not tested, because {gap}"));
        }
        // A saved history without a recorded promise has the results of all, and need not test each.
        let needs_each = if self.file.is_some() { self.promises.len() == 1 } else { !has_failed };
        for result in self.promises.iter().filter(|it| needs_each && !it.is_allowed) {
            let Promise { name, needs, is_optional } = result.promise;
            ledger.require(name, result.is_evidence() || (is_optional && self.file.is_none()), || match &self.file {
                Some(file) => format!("{file} did not test {name}, so it proves no repair: it needs {needs}"),
                None if self.skipped.is_empty() => {
                    format!("{name} was not tested; raise --count, or add --allow {name}")
                }
                None => format!("{name} was not tested; support what the target skipped, or add --allow {name}"),
            });
        }
        if self.file.is_some() && !needs_each {
            let has_evidence = self.promises.iter().any(PromiseResult::is_evidence);
            ledger.require(title, has_evidence, || format!("no promise of {} was judged in {title}", self.protocol));
        }
    }

    /// One result per promise, or one for the saved history, in the form that reports and expectation lists use.
    pub(crate) fn results(&self) -> Vec<(TraceResult, Annotation)> {
        let protocol = self.protocol;
        let id = |name: &str| {
            self.id.clone().unwrap_or_else(|| format!("{protocol}/promise/{name}").parse().expect("a valid id"))
        };
        let of_promise = |result: &PromiseResult| {
            let name = result.promise.name;
            let fault = self.fault.as_ref().map(|(fault, _)| format!("the target failed: {fault}"));
            let verdict = Some(result.verdict(fault.as_ref().or(self.gap.as_ref())));
            let title = format!("{name} is {}", result.phrase());
            let saved =
                result.failure().and_then(|breach| breach.saved.as_ref()).map(|path| format!("saved as {path}"));
            let requests = result.failure().into_iter().flat_map(|breach| breach.requests.clone());
            let explanation = requests.chain(saved).collect();
            let annotation = Annotation {
                source: Source::Promise,
                explanation,
                harms: result.harms.clone(),
                ..Annotation::default()
            };
            (TraceResult { verdict, ..TraceResult::planned(&id(name), &title, protocol) }, annotation)
        };
        let mut results: Vec<_> = self.promises.iter().map(of_promise).collect();
        if let Some((fault, saved)) = &self.fault {
            let saved = saved.as_deref().map(|path| format!("; its history is in {}", printable_path(path)));
            let fault = Fault { message: fault.message.clone() + &saved.unwrap_or_default(), ..fault.clone() };
            let verdict = Some(Verdict::Broken(Box::new(Breakdown { at: None, fault })));
            let planned =
                TraceResult::planned(&id("target-responds"), "The target responds in every history", protocol);
            results.push((TraceResult { verdict, ..planned }, Annotation::default()));
        }
        if self.id.is_some() {
            let rank = |it: &TraceResult| (!it.is_broken(), it.failure().is_none(), !it.was_compared());
            results = Vec::from_iter(results.into_iter().min_by_key(|(result, _)| rank(result)));
        }
        results
    }

    /// The table of the promises, and what else the histories have met. `excuse` ends the line of an excused bug.
    pub(crate) fn table(&self, excuse: &str) -> Vec<String> {
        let mut lines =
            vec![format!("{}: {}, {} operations", self.title(), histories(self.histories), self.operations)];
        let width = self.promises.iter().map(|result| result.promise.name.len()).max().unwrap_or_default();
        lines.extend(self.promises.iter().map(|it| format!("  {:width$}  {}", it.promise.name, it.phrase())));
        lines.extend(self.remarks(excuse));
        lines
    }

    pub(super) fn remarks(&self, excuse: &str) -> impl Iterator<Item = String> {
        let skipped = self.skipped.iter().map(|what| format!("The target skipped {what}"));
        let dropped = self.dropped.iter().map(|(why, count)| format!("Dropped {}, because {why}.", histories(*count)));
        let excused = self.excused.iter().map(move |(bug, count)| {
            // A bug without a ticket has the name of the KIP that fixes it.
            let prefix = if bug.starts_with("KIP-") { "the bug of " } else { "" };
            format!("Found {prefix}{bug} in {}. {excuse}", histories(*count))
        });
        skipped.chain(dropped).chain(excused)
    }
}
