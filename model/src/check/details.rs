//! The keys of a verdict in the JSON report, beyond its result. Their comments are the descriptions in the report's schema.

use std::collections::BTreeMap;

use fencepost_engine::assertion::FailedAssertion;
use fencepost_run::ledger::Conclusion;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::outcome::Run;
use super::schedule::Decider;
use super::scope::{Unchecked, Unviolated};
use super::story::{StoryReport, Variation};
use crate::cause::CauseKeys;
use crate::compare::{Compared, Effect};
use crate::story::{EventOutcome, EventResult, Impossible, LeftOut};

/// What the line of one violated property adds.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub(crate) struct OfViolation {
    /// The property's name.
    #[serde(skip_serializing_if = "Option::is_none")]
    name: Option<String>,
    /// `promise` if the property is a promise to clients, and `mechanism` if it only checks today's mechanism.
    #[serde(skip_serializing_if = "Option::is_none")]
    property_kind: Option<String>,
    /// False if only a random walk found the violation, so that a shorter one may exist.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) shortest: Option<bool>,
    /// What the change does to it, if the configuration has a baseline.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) change: Option<Effect>,
    /// The other side of that comparison.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) other_configuration: Option<String>,
    #[serde(flatten)]
    pub(crate) cause: CauseKeys,
}

impl OfViolation {
    pub(super) fn new(run: &Run, id: &str, compared: Option<&Compared>) -> Self {
        let is_sampled = run.is_sampled(id) || run.decider == Decider::Walks;
        Self {
            name: Some(run.property_name(id).to_owned()),
            property_kind: Some(run.instance.property_kind(id).name().to_owned()),
            shortest: is_sampled.then_some(false),
            change: compared.map(|one| one.effect),
            other_configuration: compared.and_then(|one| Some(one.other.as_ref()?.instance.name().to_owned())),
            cause: run.causes.get(id).map_or_default(CauseKeys::of),
        }
    }
}

/// What the summary line of a configuration adds.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub(crate) struct OfRun {
    /// The search that decided.
    #[serde(skip_serializing_if = "Option::is_none")]
    engine: Option<String>,
    /// The question file.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) file: Option<String>,
    /// The name that the user typed.
    #[serde(skip_serializing_if = "Option::is_none")]
    asked: Option<String>,
    /// The value of each bound, unless the configuration is a row of the matrix.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    bounds: BTreeMap<String, Value>,
    #[serde(flatten)]
    finished: Option<Finished>,
    /// For a release: the findings that break a property outside these bounds, by the property's id.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    broken_by_findings: BTreeMap<String, Vec<String>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    story: Option<Told>,
    /// Why the run tested nothing, or not one of the user's changes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) untested: Option<String>,
    /// Enabled faults that never occurred, and missing work.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    warnings: Vec<String>,
    /// Other sentences that qualify the result.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    notes: Vec<String>,
    /// If the run was cut short: every state within this many steps was checked.
    #[serde(skip_serializing_if = "Option::is_none")]
    complete_depth: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    failed_assertion: Option<FailedAssertion>,
}

impl OfRun {
    pub(super) fn new(run: &Run, conclusion: &Conclusion) -> Self {
        let findings = run.broken_elsewhere().into_iter().map(|(id, findings)| (id.to_owned(), owned(&findings)));
        Self {
            engine: Some(<&str>::from(run.decider).to_owned()),
            file: run.file().map(|file| file.display().to_string()),
            asked: run.own().and_then(|own| own.asked.clone()),
            bounds: run.bounds().map(|key| (key.name.clone(), key.value.clone())).collect(),
            finished: run.unviolated.as_ref().map(Finished::of),
            broken_by_findings: findings.collect(),
            story: run.story_report.as_ref().map(Told::of),
            untested: conclusion.untested(&run.heading()).map(str::to_owned),
            warnings: run.judged.warnings.clone(),
            notes: run.notes(&|variation| Some(variation.text.clone())),
            complete_depth: run.complete_depth(),
            failed_assertion: run.failed_assertion.clone(),
        }
    }
}

/// What a run that was not cut short says about its other properties.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
struct Finished {
    /// `holds`, or `not violated` for random walks.
    conclusion: String,
    /// The ids of the properties whose situation occurred.
    exercised: Vec<String>,
    /// The ids of the properties whose situation never occurred.
    not_exercised: Vec<String>,
    /// The properties that were not checked in some or all states.
    not_checked: Vec<NotChecked>,
    /// The faults that the bounds rule out.
    impossible_faults: Vec<String>,
    /// The faults that occurred.
    #[serde(skip_serializing_if = "Option::is_none")]
    occurred_faults: Option<Vec<String>>,
    /// The faults that did not occur.
    #[serde(skip_serializing_if = "Option::is_none")]
    absent_faults: Option<Vec<String>>,
}

impl Finished {
    fn of(rest: &Unviolated) -> Self {
        let not_checked =
            |one: &Unchecked| NotChecked { when: one.when.to_owned(), properties: owned(&one.properties) };
        Self {
            conclusion: if rest.sampled { "not violated" } else { "holds" }.to_owned(),
            exercised: owned(&rest.exercised),
            not_exercised: owned(&rest.not_exercised),
            not_checked: rest.unchecked.iter().map(not_checked).collect(),
            impossible_faults: owned(&rest.impossible),
            occurred_faults: rest.observed.as_ref().map(|seen| owned(&seen.words(&|fault| seen.has(fault)))),
            absent_faults: rest.observed.is_some().then(|| owned(&rest.absent(&|_| true))),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
struct NotChecked {
    /// The situation, such as "after an unclean election".
    when: String,
    /// The ids of the properties.
    properties: Vec<String>,
}

/// What became of a story.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
struct Told {
    /// The story's `timing`.
    timing: String,
    /// The step that cannot happen.
    impossible: Option<Stop>,
    /// The step that meets a limit of the model.
    limit: Option<Stop>,
    /// The events under `happens` and `never`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    events: Vec<JudgedEvent>,
    /// The further searches of a story that has passed.
    variations: Vec<Varied>,
    /// What the search has only if the story mentions it.
    left_out: Vec<LeftOut>,
}

impl Told {
    fn of(report: &StoryReport) -> Self {
        let stop = |stop: &Impossible| Stop { step: stop.step, reason: stop.text.clone() };
        Self {
            timing: report.story.timing.to_string(),
            impossible: report.impossible.as_ref().map(stop),
            limit: report.limit.as_ref().map(stop),
            events: report.events.iter().map(JudgedEvent::of).collect(),
            variations: report.variations.iter().map(Varied::of).collect(),
            left_out: report.story.left_out.clone(),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
struct Stop {
    /// The step's number.
    step: usize,
    reason: String,
}

/// An event that a story requires or forbids.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
struct JudgedEvent {
    /// Its words in the file.
    event: String,
    /// `happens` or `never`.
    expected: String,
    /// It is null if a limit has left that undecided.
    as_expected: Option<bool>,
    /// The result in a sentence.
    text: String,
    /// The action indices of a run that has the forbidden event, or that lacks the required one.
    path: Option<String>,
    /// The number of that run's step with the forbidden event.
    step: Option<usize>,
}

impl JudgedEvent {
    fn of(EventResult { event, outcome, text }: &EventResult) -> Self {
        let judged = Self {
            event: event.text.clone(),
            expected: event.demand.to_string(),
            text: text.clone(),
            ..Self::default()
        };
        match outcome {
            EventOutcome::Met => Self { as_expected: Some(true), ..judged },
            EventOutcome::Unmet(run, step) => {
                Self { as_expected: Some(false), path: Some(run.path.to_string()), step: *step, ..judged }
            }
            EventOutcome::Undecided => judged,
        }
    }
}

/// The result of a story under a weaker assumption. It does not change the exit code.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
struct Varied {
    /// `timing` or `unconditional`.
    name: String,
    /// The names of the properties that fail only there, the most harmful first.
    violated: Vec<String>,
    /// True if every run was told to its end.
    complete: bool,
    /// The result in a sentence.
    text: String,
    /// The command that shows the first violation.
    command: Option<String>,
    #[serde(flatten)]
    cause: CauseKeys,
}

impl Varied {
    fn of(variation: &Variation) -> Self {
        Self {
            name: variation.name.to_owned(),
            violated: owned(&variation.violated),
            complete: variation.complete,
            text: variation.text.clone(),
            command: variation.command.clone(),
            cause: variation.cause.as_ref().map_or_default(CauseKeys::of),
        }
    }
}

fn owned(words: &[&str]) -> Vec<String> {
    words.iter().map(|word| (*word).to_owned()).collect()
}
