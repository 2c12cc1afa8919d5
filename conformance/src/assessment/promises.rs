//! What random or saved histories have shown of each promise. These are the results of `test`, their
//! text, and the evidence that they need for exit code 0.

use std::collections::{BTreeMap, BTreeSet};

use fencepost_fixtures::program::counted;
use fencepost_fixtures::{Protocol, TraceId};
use fencepost_run::ledger::Ledger;
use serde::Serialize;

use super::kips::Criterion;
use crate::replay::harms::Harms;
use crate::replay::presence::Presence;
use crate::replay::result::{Source, TraceResult};
use crate::replay::verdict::{Failure, Verdict};
use crate::targets::Fault;

#[derive(Clone, Copy, Debug, Serialize, schemars::JsonSchema)]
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

// Every judge of histories or sequences reports a broken promise as this type.
#[derive(Clone, Debug, Serialize, schemars::JsonSchema)]
pub(crate) struct Breach {
    #[serde(skip)]
    pub(crate) promise: &'static str,
    /// The kind of the breach in words. Expectation lists store it.
    #[serde(skip)]
    pub(crate) harm: &'static str,
    /// What went wrong, as a clause.
    pub(crate) message: String,
    /// The requests up to the breach, each with its response.
    pub(crate) requests: Vec<String>,
    /// The Kafka bug that has this outcome and this cause.
    #[serde(skip)]
    pub(crate) bug: Option<&'static str>,
    /// True if the user's list has this harm, in some history. A report shows another breach if there is one.
    #[serde(skip)]
    pub(crate) is_listed: bool,
    /// The file to which the history was written.
    pub(crate) saved: Option<String>,
}

impl Breach {
    pub(crate) fn new(promise: &'static str, harm: &'static str, message: String) -> Self {
        Self { promise, harm, message, requests: Vec::new(), bug: None, is_listed: false, saved: None }
    }
}

#[derive(Debug, Serialize, schemars::JsonSchema)]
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
    /// The steps that were not played, because a breach of this promise had ended their history.
    #[serde(skip)]
    pub(crate) unjudged: usize,
    /// The Kafka bug of each breach, if it has one.
    #[serde(skip)]
    pub(crate) bugs: BTreeSet<Option<&'static str>>,
}

/// How random histories decide one of Kafka's bugs.
#[derive(Debug)]
pub(crate) struct BugTest {
    /// The name with which the judge marks a breach that has the bug's cause.
    pub(crate) bug: &'static str,
    /// The promise that the bug breaks.
    pub(crate) promise: &'static str,
    /// The situations in which a target with the bug is wrong. The judge counts them if the target is right.
    pub(crate) exposed_in: &'static [&'static str],
}

/// The results of one judge's random histories, or of one saved history.
#[derive(Debug, Serialize, schemars::JsonSchema)]
pub struct Judged {
    pub(crate) protocol: Protocol,
    /// The path of the saved history.
    pub(crate) file: Option<String>,
    /// The id of the saved history's result. Random histories have one result per promise.
    #[serde(skip)]
    pub(crate) id: Option<TraceId>,
    /// The histories that were played to a result.
    pub(crate) histories: u64,
    /// The names of those that were played to their end, on a target whose histories do not vary between runs.
    #[serde(skip)]
    pub(crate) finished: BTreeSet<String>,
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
    pub fault: Option<(Fault, Option<String>)>,
    /// The histories that were played whatever the seeds are, in words.
    pub(crate) scope: Option<String>,
    /// How often each situation has occurred.
    pub(crate) situations: BTreeMap<&'static str, u64>,
    #[serde(skip)]
    pub(crate) kips: &'static [Criterion],
}

pub(crate) fn histories(count: u64) -> String {
    counted(count, "history", "histories")
}

impl PromiseResult {
    pub(crate) fn new(promise: Promise, allowed: &[String]) -> Self {
        let is_allowed = allowed.iter().any(|name| name == promise.name);
        Self {
            promise,
            tested: 0,
            broken: 0,
            is_allowed,
            breach: None,
            harms: Harms::default(),
            unjudged: 0,
            bugs: BTreeSet::new(),
        }
    }

    /// The breach, unless `--allow` accepts it.
    pub(crate) fn failure(&self) -> Option<&Breach> {
        self.breach.as_ref().filter(|_| !self.is_allowed)
    }

    pub(crate) fn is_evidence(&self) -> bool {
        (self.tested > 0 || self.broken > 0) && !self.is_allowed
    }

    pub(crate) fn phrase(&self) -> String {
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
            (Some(breach), _) => {
                let saved = breach.saved.as_ref().map(|path| format!("saved as {path}"));
                let notes = breach.requests.iter().cloned().chain(saved).collect();
                let words = [self.promise.name, "kept", "broken"];
                let failure = Failure::of_check(words, &breach.message, self.harms.clone(), notes);
                Failure { unjudged: self.unjudged, ..failure }.into()
            }
            (None, Some(gap)) => Verdict::Inconclusive(gap.into()),
            (None, None) if self.broken == 0 && self.tested > 0 => Verdict::Passed,
            (None, None) => Verdict::Inconclusive(format!("{} is {}", self.promise.name, self.phrase()).into()),
        }
    }
}

impl Judged {
    pub(crate) fn new(protocol: Protocol, promises: Vec<PromiseResult>, kips: &'static [Criterion]) -> Self {
        Self {
            protocol,
            file: None,
            id: None,
            histories: 0,
            finished: BTreeSet::new(),
            operations: 0,
            dropped: BTreeMap::new(),
            promises,
            skipped: BTreeSet::new(),
            excused: BTreeMap::new(),
            gap: None,
            fault: None,
            scope: None,
            situations: BTreeMap::new(),
            kips,
        }
    }

    pub(crate) fn title(&self) -> &str {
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

    /// The id of a promise's result. A saved history has one result for all.
    pub(crate) fn id_of(&self, promise: &str) -> TraceId {
        self.id.clone().unwrap_or_else(|| format!("{}/promise/{promise}", self.protocol).parse().expect("a valid id"))
    }

    /// One result per promise, or one for the saved history, in the form that reports and expectation lists use.
    pub(crate) fn results(&self) -> Vec<TraceResult> {
        let result = |name: &str, title: &str, saved: Option<&String>, verdict: Verdict| {
            let source =
                Source::Promise { file: saved.or(self.file.as_ref()).cloned(), finished: self.finished.clone() };
            TraceResult::new(&self.id_of(name), title, self.protocol, source, verdict.into())
        };
        let gap = self.fault.as_ref().map(|(fault, _)| format!("the target failed: {fault}")).or(self.gap.clone());
        let mut results: Vec<_> = self
            .promises
            .iter()
            .map(|it| {
                let (name, saved) = (it.promise.name, it.failure().and_then(|breach| breach.saved.as_ref()));
                result(name, &format!("{name} is {}", it.phrase()), saved, it.verdict(gap.as_ref()))
            })
            .collect();
        if let Some((fault, saved)) = &self.fault {
            let place = saved.as_ref().map_or_default(|path| format!("; its history is in {path}"));
            let verdict = Verdict::broken(None, Fault { message: fault.message.clone() + &place, ..fault.clone() });
            results.push(result("target-responds", "The target responds in every history", saved.as_ref(), verdict));
        }
        if self.id.is_some() {
            let rank = |it: &TraceResult| (!it.is_broken(), it.failure().is_none(), !it.verdict().was_compared());
            // The one result has the harms of every promise, so that an entry for one hides no other.
            let mut harms = Harms::default();
            results.iter().filter_map(TraceResult::failure).for_each(|failure| harms.extend(&failure.harms));
            let worst = results.into_iter().min_by_key(rank);
            let with_all_harms =
                |it: TraceResult| TraceResult { replay: it.replay.explained(|it| it.harms = harms), ..it };
            results = Vec::from_iter(worst.map(with_all_harms));
        }
        results
    }

    /// What these random histories prove of a bug, with the reason and the result that shows it.
    pub(crate) fn decide(&self, test: &BugTest) -> Option<(Presence, String, TraceId)> {
        let result = self.promises.iter().find(|it| it.promise.name == test.promise && self.file.is_none())?;
        let (promise, has) = (test.promise, |situation| self.situations.get(situation).is_some_and(|count| *count > 0));
        let (presence, reason) = if result.bugs.contains(&None) {
            (Presence::Undecided, format!("the target breaks {promise} in another way"))
        } else if result.bugs.contains(&Some(test.bug)) || self.excused.contains_key(test.bug) {
            (Presence::Present, format!("the target breaks {promise} in random histories that have this bug's cause"))
        } else if self.fault.is_none() && self.gap.is_none() && test.exposed_in.iter().all(has) {
            (Presence::Absent, format!("the target keeps {promise} in each random history that would show this bug"))
        } else {
            return None;
        };
        Some((presence, reason, self.id_of(promise)))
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

    pub(crate) fn remarks(&self, excuse: &str) -> impl Iterator<Item = String> {
        let skipped = self.skipped.iter().map(|what| format!("The target skipped {what}"));
        let dropped = self.dropped.iter().map(|(why, count)| format!("Dropped {}, because {why}.", histories(*count)));
        let excused = self.excused.iter().map(move |(bug, count)| {
            // A bug without a ticket has the name of the KIP that fixes it.
            let prefix = if bug.starts_with("KIP-") { "the bug of " } else { "" };
            format!("Found {prefix}{bug} in {}. {excuse}", histories(*count))
        });
        let scope = self.scope.iter().map(|scope| format!("Before its random histories, the run played {scope}."));
        scope.chain(skipped).chain(dropped).chain(excused)
    }
}
