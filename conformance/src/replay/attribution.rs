//! Decides what a target's result says about a named bug, by playing the same trace on the reference with that bug.
//!
//! A pass rules the bug out only if the reference fails with it, while it shows no more than the target does. A failure
//! is the bug only if the reference then differs at the same step, in the same field. Any other is *unrelated*.

use std::borrow::Cow;

use fencepost_fixtures::open::Document;
use fencepost_fixtures::open::consumer::CONSUMER;
use fencepost_fixtures::trace::{Body, Trace};
use fencepost_fixtures::variants::design::{Design, Fix};

use super::annotation::Annotated;
use super::bugs::{failing_with, fixes, is_own_trace};
use super::cause::{Amount, Cause};
use super::compatibility::Release;
use super::design::{Played, family};
use super::fingerprint::oracle;
use super::forms::{mutants, play, symptom, with_fix};
use super::reason::Reason;
use super::recording::{record, record_until};
use super::replayer::Verdict;
use super::standard::records_a_bug;
use crate::protocols::reference::Reference;
use crate::targets::implementation::Implementation as _;
use crate::targets::{Hello, Place, Settings};

/// How many of a bug's traces are searched for what the target lacks.
const ADVISING_TRACES: usize = 12;

/// What a target shows, and what it is compared with.
#[derive(Clone, Copy)]
pub(crate) struct View<'a> {
    pub(crate) hello: &'a Hello,
    pub(crate) settings: Settings<'a>,
    pub(crate) release: Option<Release>,
    /// With `--bootstrap`, the target does not run the consumer's steps.
    pub(crate) is_broker: bool,
}

impl View<'_> {
    /// Notes which of the `bugs` the result decides, and makes an unrelated failure inconclusive.
    pub(crate) fn attribute(self, trace: &Document, bugs: &[&'static Fix], result: &mut Annotated) {
        let is_pass = result.replay.verdict == Verdict::Passed;
        if bugs.is_empty() || (!is_pass && result.failure().is_none()) {
            return;
        }
        let recorded = result.annotation.expected_from.as_ref().and_then(|it| record(trace, &it.design));
        let control = self.control(recorded.map_or(Cow::Borrowed(trace), Cow::Owned));
        let reproduces = result.annotation.verdict_as_written == Some(Verdict::Passed) && records_a_bug(trace);
        let decides = |fix: &&&Fix| match &control {
            // Without a switch for the bug, the reference can tell nothing more than the verdict does.
            _ if fix.rules.is_empty() && fix.planted().is_none() => true,
            _ if !is_pass && reproduces && is_own_trace(fix, trace) => true,
            Some(control) if is_pass => control.rules_out(fix, result),
            Some(control) => control.blames(fix, result),
            None => is_own_trace(fix, trace),
        };
        result.annotation.decided_bugs = bugs.iter().filter(decides).map(|fix| fix.name).collect();
        let Some(failure) = result.failure() else { return };
        if result.annotation.decided_bugs.is_empty() {
            let difference = format!("{}, {}: {}", failure.at, failure.doing, failure.message());
            result.set_inconclusive(Reason::Unrelated(difference));
        } else if let Some(other) = control.as_ref().and_then(|control| control.other_bug_with_outcome(bugs, result)) {
            result.annotation.decided_bugs.clear();
            result.set_inconclusive(Reason::Other(format!("the outcome is wrong, but {other} would cause it too")));
        } else {
            let names = result.annotation.decided_bugs.join(" or ");
            result.annotation.explanation.push(format!("the difference is that of {names}"));
            // A log that only keeps too much at the trace's end has removed nothing too early.
            if let Some(control) = control
                && result.annotation.is_by_contract
                && result.annotation.cause.as_ref().and_then(Cause::amount) == Some(Amount::More)
                && result.replay.operations >= control.passed.replay.operations
            {
                let early = bugs.iter().filter(|fix| symptom(fix) == Some(Amount::Fewer));
                let ruled_out = early.filter(|fix| control.rules_out(fix, &control.passed));
                result.annotation.decided_bugs.extend(ruled_out.map(|fix| fix.name));
            }
        }
    }

    /// True if a pass of this trace would rule the bug out.
    pub(crate) fn can_rule_out(self, fix: &Fix, trace: &Document) -> bool {
        self.control(Cow::Borrowed(trace)).is_some_and(|control| {
            control.passed.replay.verdict == Verdict::Passed && control.rules_out(fix, &control.passed)
        })
    }

    /// The fewest kinds and features with which one of the `traces` would decide the bug, as in "the kind `state`".
    pub(crate) fn lacks(self, fix: &Fix, traces: &[&Document]) -> Option<String> {
        let all = Reference::default().open_hello().expect("the reference has a description");
        let decides =
            |trace: &Document, hello: &Hello| View { hello, is_broker: false, ..self }.can_rule_out(fix, trace);
        let needs =
            traces.iter().filter(|trace| !records_a_bug(trace) && !decides(trace, self.hello)).filter_map(|trace| {
                let mut hello =
                    Hello { kinds: all.kinds.clone(), features: all.features.clone(), ..self.hello.clone() };
                let mut needs = decides(trace, &hello).then(Vec::new)?;
                for kind in (&all.kinds - &self.hello.kinds).into_iter().rev() {
                    hello.kinds.remove(&kind);
                    if !decides(trace, &hello) {
                        hello.kinds.insert(kind);
                        needs.push(format!("the kind `{kind}`"));
                    }
                }
                for feature in &all.features - &self.hello.features {
                    hello.features.remove(&feature);
                    if !decides(trace, &hello) {
                        hello.features.insert(feature);
                        needs.push(format!("the feature `{feature}`"));
                    }
                }
                Some(needs)
            });
        needs.take(ADVISING_TRACES).min_by_key(Vec::len).map(|needs| needs.join(" and "))
    }

    /// Finds a variant of the reference that gives the expected responses.
    fn control<'a>(&'a self, expected: Cow<'a, Document>) -> Option<Control<'a>> {
        let (header, protocol) = (expected.header(), expected.header().protocol);
        let named = |name| family(protocol).design(name);
        let designs =
            [oracle(protocol).and_then(named), self.release.and_then(|it| it.design(protocol)), named(&header.variant)];
        let (base, passed) = designs.into_iter().flatten().find_map(|design| {
            let design = Played::new(protocol, design, None);
            let passed = play(&expected, &design, self.hello, self.settings);
            // The target can fail before the step at which a missing feature ends the trace.
            matches!(passed.replay.verdict, Verdict::Passed | Verdict::Inconclusive(_))
                .then_some((design.design, passed))
        })?;
        Some(Control { view: *self, expected, base, passed })
    }
}

/// A trace, and a design that does not fail it.
struct Control<'a> {
    view: View<'a>,
    expected: Cow<'a, Document>,
    base: Design,
    passed: Annotated,
}

impl Control<'_> {
    fn play(&self, design: &Played) -> Annotated {
        play(&self.expected, design, self.view.hello, self.view.settings)
    }

    /// The design without the fix. If the trace expects the bug, as a comparison with a release can, it gets the fix.
    fn opposite(&self, fix: &Fix) -> Option<Played> {
        with_fix(self.expected.header().protocol, &self.base, fix, !self.base.has(fix))
    }

    /// The result of `design` at this step, even if it has differed earlier. Its `first` result ends at that difference.
    fn play_step(&self, design: &Played, first: Annotated, step: usize) -> Option<Annotated> {
        let first_step = Some(first.failure()?.at.step).filter(|step| self.is_run(*step))?;
        // A log with its own cleaner breaks the same promise at a step of its own.
        if first_step == step || first.annotation.is_by_contract {
            return Some(first);
        }
        let trace = record_until(&self.expected, &design.name, design.mutant.as_deref(), step)?;
        Some(play(&trace, design, self.view.hello, self.view.settings))
            .filter(|it| it.failure().is_some_and(|it| it.at.step == step))
    }

    fn rules_out(&self, fix: &Fix, result: &Annotated) -> bool {
        let decisive = self.expected.header().decisive.unwrap_or(1);
        let is_told_apart = |buggy: &Annotated| {
            let Some(Place { step, within }) = buggy.failure().map(|failure| failure.at) else { return false };
            // A target can pass although it skips a refusal, or the steps after the decisive one.
            let was_reached = (step <= decisive
                || buggy.annotation.is_by_contract
                || result.replay.operations >= buggy.replay.operations)
                && (within.is_none() || result.replay.compared.refusals >= buggy.replay.compared.refusals);
            was_reached && self.is_run(step)
        };
        let undone = self.opposite(fix).map(|design| (self.play(&design), design));
        let Some((first, design)) =
            undone.filter(|(first, _)| !matches!(first.annotation.reason, Some(Reason::Skipped(..))))
        else {
            // A mutant is easier to catch than the bug itself, so it counts only where the old design cannot run.
            return mutants(self.expected.header().protocol, &self.base, fix)
                .iter()
                .any(|it| is_told_apart(&self.play(it)));
        };
        let has_symptom = |buggy: &Annotated| {
            symptom(fix).is_none_or(|own| buggy.annotation.cause.as_ref().and_then(Cause::amount) == Some(own))
        };
        is_told_apart(&first)
            && (has_symptom(&first) || self.play_step(&design, first, decisive).is_some_and(|it| has_symptom(&it)))
    }

    fn blames(&self, fix: &Fix, result: &Annotated) -> bool {
        let (Some(failure), Some(cause)) = (result.failure(), &result.annotation.cause) else { return false };
        // A broken promise is the symptom itself, while other batches can have many causes.
        if let Some((own, seen)) = symptom(fix).zip(cause.amount())
            && (own != seen || result.annotation.is_by_contract)
        {
            return own == seen;
        }
        let protocol = self.expected.header().protocol;
        let is_same = |other: &Annotated| {
            other.failure().is_some_and(|it| (it.at, &it.differences) == (failure.at, &failure.differences))
        };
        let undone = self.opposite(fix);
        // An old design can have this fix, and lack only a later one.
        let alone = undone.as_ref().and_then(|undone| with_fix(protocol, &undone.design, fix, self.base.has(fix)));
        if alone.is_some_and(|alone| is_same(&self.play(&alone))) {
            return false;
        }
        let designs = undone.into_iter().chain(mutants(protocol, &self.base, fix));
        let buggy: Vec<_> =
            designs.filter_map(|design| self.play_step(&design, self.play(&design), failure.at.step)).collect();
        let is_similar = |other: &Annotated| {
            other.annotation.cause.as_ref().is_some_and(|other| other.overlaps(cause))
                || other.failure().is_some_and(|it| it.differences.iter().any(|one| failure.differences.contains(one)))
        };
        let mut other_bugs = (fixes().iter().filter(|other| other.model == fix.model))
            .filter_map(|other| with_fix(protocol, &self.base, other, false))
            .filter(|other| other.design.has(fix));
        buggy.iter().any(is_same)
            || (buggy.iter().any(is_similar) && !other_bugs.any(|other| is_same(&self.play(&other))))
    }

    /// A trace that judges only the outcome shows no message, so a design without the `named` bugs can fail it alike.
    fn other_bug_with_outcome(&self, named: &[&Fix], result: &Annotated) -> Option<&'static str> {
        let Document::Replication(Trace { header, body: Body::Behaviour(behaviour) }) = &*self.expected else {
            return None;
        };
        let failure = result.failure().filter(|_| behaviour.configure.convergence_rounds.is_some())?;
        let fails_alike = |other: &&Fix| {
            with_fix(header.protocol, &self.base, other, false)
                .filter(|other| named.iter().all(|fix| other.design.has(fix) == self.base.has(fix)))
                .is_some_and(|other| {
                    self.play(&other).failure().is_some_and(|it| it.differences == failure.differences)
                })
        };
        failing_with(header.id.as_str()).find(fails_alike).map(|fix| fix.name)
    }

    /// False for a step of the consumer, if the target is a broker.
    fn is_run(&self, number: usize) -> bool {
        let Document::Consumer(Trace { body: Body::Behaviour(behaviour), .. }) = &*self.expected else { return true };
        let node = number.checked_sub(1).and_then(|index| behaviour.steps.get(index)?.at.as_ref());
        !self.view.is_broker || node.is_some_and(|node| node.as_str() != CONSUMER)
    }
}
