//! The result of replaying a trace: its verdict, its first wrong step, and counts of the comparisons
//! (docs/reference/trace-format.md).

use std::collections::BTreeSet;
use std::ops::AddAssign;

use fencepost_fixtures::trace::History;
use fencepost_fixtures::{Design, TraceId};
use serde::Serialize;

use super::cause::{Cause, Mismatch, Promise, Severity};
use super::harms::{Digest, Harms};
use super::presence::Presence;
use super::reason::Reason;
use crate::protocols::panics::Panic;
use crate::protocols::replayable::Difference;
use crate::targets::{Fault, Place, Unseen};

/// The number of expectations of each kind.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, schemars::JsonSchema)]
pub struct Counts {
    /// Steps. A step's response, sent messages and completed requests count as one.
    pub answers: usize,
    /// Requests that the target must reject.
    pub refusals: usize,
    /// States: `start`, each step's `state`, and each state that is read again after refusals.
    pub states: usize,
    /// Calls in function traces.
    pub functions: usize,
}

impl Counts {
    /// The sum of all four counts.
    #[must_use]
    pub fn total(self) -> usize {
        self.answers + self.refusals + self.states + self.functions
    }
}

impl AddAssign for Counts {
    fn add_assign(&mut self, other: Self) {
        self.answers += other.answers;
        self.refusals += other.refusals;
        self.states += other.states;
        self.functions += other.functions;
    }
}

/// The result of one trace.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Verdict {
    /// Everything that the target can show matches the trace, and the decisive step was compared.
    Passed,
    /// The target responds as the release that it is compared with, which has a bug here.
    KnownBug {
        /// True if the trace's title describes that bug. Many traces meet a bug while they test something else.
        is_subject: bool,
    },
    /// The target's response or state differs from the trace.
    Failed(Box<Failure>),
    /// The decisive step could not be compared.
    Inconclusive(Reason),
    /// The target itself failed, for example by crashing or timing out.
    Broken(Box<Breakdown>),
    /// The run ended before this trace.
    #[default]
    NotRun,
}

impl Verdict {
    /// True if the target gave acceptable responses.
    #[doc(hidden)]
    pub fn is_pass(&self) -> bool {
        matches!(self, Self::Passed | Self::KnownBug { .. })
    }

    pub(crate) fn was_compared(&self) -> bool {
        self.is_pass() || self.failure().is_some()
    }

    /// True if the target agreed with the trace up to its decisive step, even if it hid what the trace is about.
    pub(crate) fn agrees(&self) -> bool {
        self.is_pass() || matches!(self.reason(), Some(Reason::HiddenSubject(_)))
    }

    pub(crate) fn failure(&self) -> Option<&Failure> {
        if let Self::Failed(failure) = self { Some(failure) } else { None }
    }

    pub(crate) fn cause(&self) -> Option<&Cause> {
        Some(&self.failure()?.cause)
    }

    /// The first promise that a log with its own cleaner has broken.
    pub(crate) fn promise(&self) -> Option<Promise> {
        self.cause()?.promise()
    }

    /// All promises that such a log has broken in the play.
    pub(crate) fn promises(&self) -> impl Iterator<Item = Promise> {
        self.failure().into_iter().flat_map(Failure::each_harm).filter_map(|failure| failure.cause.promise())
    }

    pub(crate) fn reason(&self) -> Option<&Reason> {
        if let Self::Inconclusive(reason) = self { Some(reason) } else { None }
    }

    /// The time-out or the limit that has cost the trace its result.
    pub(crate) fn loss(&self) -> Option<&str> {
        if let Reason::Lost(why) = self.reason()? { Some(why) } else { None }
    }

    pub(crate) fn breakdown(&self) -> Option<&Breakdown> {
        if let Self::Broken(breakdown) = self { Some(breakdown) } else { None }
    }

    #[doc(hidden)]
    pub fn broken(at: Option<Place>, fault: Fault) -> Self {
        Self::Broken(Box::new(Breakdown { at, fault, is_brokers: false }))
    }
}

/// The first step at which a target differs from a trace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failure {
    /// The position in the trace.
    pub at: Place,
    /// The number of steps in the trace; 0 for a function trace.
    pub steps: usize,
    /// A description of the operation or call that failed.
    pub doing: String,
    /// The mismatches at this step. There is at least one.
    pub differences: Vec<Difference>,
    /// The earlier steps, in order.
    pub before: Vec<PastStep>,
    /// The last state that was read before the failure, one line per entity. For a function trace, this is its `given`.
    pub state_before: Vec<String>,
    /// The step after which `state_before` was read; 0 is the start state.
    pub state_at: Option<usize>,
    pub(crate) cause: Cause,
    /// How a promise or a check was broken. An expectation list accepts only the harms that it records.
    pub(crate) harms: Harms,
    /// The digest of the play's later wrong responses that have the same harm.
    pub(crate) repeats: Digest,
    /// The first failure with each other harm that the play went on to find.
    pub(crate) further: Vec<Self>,
    /// The number of steps that were not played, because a failure had left the target's state unknown.
    pub(crate) unjudged: usize,
    /// The operations of the setup.
    pub(crate) setup: Vec<String>,
    /// A replica's logs before and after the step, as the lines of a table.
    pub(crate) logs: Vec<String>,
    /// The trace's title, if that states the broken rule.
    pub(crate) rule: Option<String>,
    /// The sources of the rule.
    pub(crate) rests_on: Vec<String>,
    /// What else explains the failure, such as the request that a client omitted or a broker's error message.
    pub(crate) notes: Vec<String>,
    /// True if the newest Kafka release fails in the same way.
    pub(crate) is_kafkas_too: bool,
}

impl Failure {
    #[doc(hidden)]
    pub fn new(at: Place, steps: usize, doing: String, differences: Vec<Difference>, cause: Cause) -> Self {
        Self {
            at,
            steps,
            doing,
            differences,
            before: Vec::new(),
            state_before: Vec::new(),
            state_at: None,
            cause,
            harms: Harms::default(),
            repeats: Digest::NONE,
            further: Vec::new(),
            unjudged: 0,
            setup: Vec::new(),
            logs: Vec::new(),
            rule: None,
            rests_on: Vec::new(),
            notes: Vec::new(),
            is_kafkas_too: false,
        }
    }

    /// The failure of a promise or a smoke check. The three words make up its [`Self::message`].
    pub(crate) fn of_check(words: [&str; 3], harm: &str, harms: Harms, notes: Vec<String>) -> Self {
        let ([part, expected, got], cause) = (words.map(str::to_owned), Mismatch::Check(harm.to_owned()).into());
        let differences = vec![Difference { part, expected, got }];
        Self { harms, notes, ..Self::new(Place::START, 0, harm.to_owned(), differences, cause) }
    }

    /// This failure, and the first with each further harm.
    pub(crate) fn each_harm(&self) -> impl Iterator<Item = &Self> {
        std::iter::once(self).chain(&self.further)
    }

    /// The kind of this failure in words. Expectation lists store it.
    pub(crate) fn harm(&self) -> String {
        match (self.cause.headline(), self.cause.operation) {
            (Some(harm), _) => harm.to_owned(),
            (None, Some(operation)) => format!("the result of {operation} is wrong"),
            (None, None) => "the setup or the state is wrong".to_owned(),
        }
    }

    /// Adds a later wrong response of the same play.
    pub(crate) fn add(&mut self, later: Self) {
        let harm = later.harm();
        let alike =
            if self.harm() == harm { Some(&mut *self) } else { self.further.iter_mut().find(|it| it.harm() == harm) };
        match alike {
            Some(first) => first.repeats = first.repeats.with(&format!("{}: {}", later.at, later.message())),
            None => self.further.push(later),
        }
    }

    /// The digest of all wrong responses with this failure's harm.
    pub(crate) fn digest(&self) -> Digest {
        self.repeats.with(&self.message())
    }

    /// What a list must record besides [`Self::at`] and [`Self::message`]. A trace's harms are named by their first step.
    pub(crate) fn recorded_harms(&self) -> Harms {
        let mut harms = self.harms.clone();
        for failure in self.each_harm().skip(usize::from(self.repeats == Digest::NONE)) {
            harms.add(&failure.harm(), None, &failure.at.step.to_string(), Some(failure.digest()));
        }
        harms
    }

    /// The failure of a play that had only the selected harms.
    pub(crate) fn only(&self, is_selected: impl Fn(&Self) -> bool) -> Option<Self> {
        let mut selected =
            self.each_harm().filter(|it| is_selected(it)).map(|it| Self { further: Vec::new(), ..it.clone() });
        let first = selected.next()?;
        Some(Self { further: selected.collect(), unjudged: self.unjudged, ..first })
    }

    /// The differences on one line, as in `answer: expected error STALE_MEMBER_EPOCH, got committed t-1`. Expectation
    /// lists store this text, so it must not change.
    #[must_use]
    pub fn message(&self) -> String {
        let differences = self
            .differences
            .iter()
            .map(|Difference { part, expected, got }| format!("{part}: expected {expected}, got {got}"));
        differences.collect::<Vec<_>>().join("; ")
    }
}

impl From<Failure> for Verdict {
    fn from(failure: Failure) -> Self {
        Self::Failed(Box::new(failure))
    }
}

/// A step before the failure, at which the target matched the trace.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, schemars::JsonSchema)]
pub struct PastStep {
    /// The step's number, from 1.
    pub step: usize,
    /// A description of the operation.
    pub doing: String,
    /// A description of the response.
    pub answered: String,
}

/// A failure of the target itself during a trace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Breakdown {
    /// The position in the trace, or `None` if the target failed to start or reset.
    pub at: Option<Place>,
    /// The cause of the failure.
    pub fault: Fault,
    /// True for a broker's invalid response or time-out. Reports group those, and an expectation list may accept them.
    pub(crate) is_brokers: bool,
}

impl Breakdown {
    /// The start of every [`Self::message`].
    pub(crate) const PREFIX: &str = "broken: ";

    /// The fault's message with `N` for each number but a version, because ports and checksums differ between runs.
    /// Expectation lists store this text.
    pub(crate) fn message(&self) -> String {
        format!("{}{}", Self::PREFIX, without_numbers(&self.fault.message))
    }
}

/// Replaces each word that starts with a digit by `N`.
pub(crate) fn without_numbers(message: &str) -> String {
    let words = message.split_inclusive(|character: char| !character.is_alphanumeric());
    words.fold(String::new(), |text, word| {
        if word.starts_with(|first: char| first.is_ascii_digit()) {
            text + "N" + word.trim_start_matches(char::is_alphanumeric)
        } else {
            text + word
        }
    })
}

/// A design whose responses a target must give.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Expected {
    /// Its base is a variant.
    pub(crate) design: Design,
    /// Its name in reports.
    pub(crate) label: String,
}

/// How much of a trace the target has run and shown. A diagnosis compares the reference on no more than that.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Coverage {
    /// For a log with its own cleaner, which is judged by what a client can see, the promises that the trace has tested.
    pub(crate) promises: Option<BTreeSet<Promise>>,
    /// The situations that such a log has met.
    pub(crate) situations: BTreeSet<&'static str>,
    /// The requests that the target has skipped. It may still have passed.
    pub(crate) skipped: Vec<Place>,
    /// Why the first request that the target did not get or run was left out.
    pub(crate) first_omission: Option<Reason>,
    /// The state that the target could not show in this trace, beyond what its `hello` says.
    pub(crate) unseen: BTreeSet<Unseen>,
}

/// What the twin of a bug has shown of that bug.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Proof {
    pub(crate) bug: &'static str,
    pub(crate) presence: Presence,
    /// The trace that has ruled the bug out, if the twin's steps do not reach it in the target's design.
    pub(crate) ruled_out_by: Option<TraceId>,
    /// The twin's history, which can still decide the bug.
    pub(crate) history: Option<History>,
}

/// The result of replaying one trace.
///
/// The replayer returns one for each play. A judge may play a trace with the responses of several designs, and returns
/// the play that decides. From then on the result is only read.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Replay {
    /// The trace's verdict.
    pub verdict: Verdict,
    /// The expectations that were compared.
    pub compared: Counts,
    /// The expectations that were not compared, because the target cannot show them or the trace ended early.
    pub not_compared: Counts,
    /// The number of operations that were sent to the target.
    pub operations: usize,
    #[doc(hidden)]
    pub coverage: Coverage,
    /// The design whose responses were expected, if they are not those in the file.
    #[doc(hidden)]
    pub expected: Option<Expected>,
    /// True if the target gives the file's own responses, and `None` if that is unknown. This identifies its variant.
    #[doc(hidden)]
    pub as_written: Option<bool>,
    /// Set for the twin of a bug.
    #[doc(hidden)]
    pub proof: Option<Proof>,
}

impl From<Verdict> for Replay {
    fn from(verdict: Verdict) -> Self {
        Self { verdict, ..Self::default() }
    }
}

impl From<Panic> for Replay {
    fn from(Panic { at, fault }: Panic) -> Self {
        Verdict::broken(at, fault).into()
    }
}

impl Replay {
    /// A trace that was not sent to the target.
    #[doc(hidden)]
    pub fn inconclusive(reason: impl Into<Reason>) -> Self {
        Verdict::Inconclusive(reason.into()).into()
    }

    /// This play, if it proves nothing for the `reason`.
    pub(crate) fn void(self, reason: impl Into<Reason>) -> Self {
        Self { verdict: Verdict::Inconclusive(reason.into()), coverage: Coverage::default(), as_written: None, ..self }
    }

    /// This play, but without its pass if the target has not run every request.
    pub(crate) fn if_whole(self) -> Self {
        match self.coverage.first_omission.clone() {
            Some(reason) if self.verdict.is_pass() => self.void(reason),
            _ => self,
        }
    }

    /// This play, if its trace had the responses of another design than the file has.
    pub(crate) fn against(self, expected: Option<Expected>) -> Self {
        Self { as_written: self.as_written.filter(|_| expected.is_none()), expected, ..self }
    }

    /// This play, with a change to the details of its failure if it has one.
    pub(crate) fn explained(mut self, explain: impl FnOnce(&mut Failure)) -> Self {
        if let Verdict::Failed(failure) = &mut self.verdict {
            explain(failure);
        }
        self
    }

    /// This play without the harms that are excused. If no other is left, it proves nothing for the `reason`.
    pub(crate) fn excusing(
        self,
        is_excused: impl Fn(&Failure) -> bool,
        reason: impl FnOnce(&Failure) -> String,
    ) -> Self {
        let Some(failure) = self.failure() else { return self };
        if let Some(rest) = failure.only(|it| !is_excused(it)) {
            return Self { verdict: rest.into(), ..self };
        }
        let reason = Reason::Excused(reason(failure));
        self.void(reason)
    }

    pub(crate) fn failure(&self) -> Option<&Failure> {
        self.verdict.failure()
    }

    pub(crate) fn is_by_contract(&self) -> bool {
        self.coverage.promises.is_some()
    }

    /// The rule that a failed trace tests. A trace supplies only the inputs of a broken promise.
    pub(crate) fn rule(&self) -> Option<String> {
        let failure = self.failure().filter(|failure| failure.cause.promise().is_none())?;
        let sources = Some(failure.rests_on.join("; ")).filter(|sources| !sources.is_empty());
        match (failure.rule.as_ref().filter(|_| self.expected.is_none()), sources) {
            (Some(rule), Some(sources)) => Some(format!("{rule} ({sources})")),
            (rule, sources) => rule.cloned().or(sources),
        }
    }

    /// What explains a failure besides its steps.
    pub(crate) fn notes(&self) -> Vec<String> {
        let Some(failure) = self.failure() else { return Vec::new() };
        let is_mild = failure.cause.severity() == Severity::OtherError;
        let mild = is_mild.then(|| "the commit is rejected, as it must be; only the error code differs".to_owned());
        let recorded = |it: &Expected| format!("the expected responses are those of {}, not the file's", it.label);
        mild.into_iter()
            .chain(self.expected.as_ref().map(recorded))
            .chain(failure.each_harm().flat_map(|it| it.notes.clone()))
            .collect()
    }
}
