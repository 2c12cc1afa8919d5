//! One answer per question: its verdict, its design, what was covered, and the most harmful counterexample with its cause.

use fencepost_core::registry::Registry;
use fencepost_fixtures::program::ledger::Conclusion;
use fencepost_fixtures::program::printable;

use super::details::{self, headline};
use crate::cause::{Diagnosis, Length, harm_rank};
use crate::check::counterexample::Counterexample;
use crate::check::outcome::{FEW, Outcome, Run};
use crate::check::verdict::{self, Verdict};
use crate::render::steps::counted;
use crate::render::text::first_of;
use crate::route::{not_tried, tried};

pub(crate) struct Answer<'a> {
    pub(super) run: &'a Run,
    pub(super) passes: bool,
    /// The file, or else the configuration in the user's words.
    pub(super) name: String,
    /// That name, and a file's design.
    pub(super) heading: String,
    /// What is wrong besides the violations, such as a limit that ended the search.
    pub(super) problems: Vec<String>,
    /// Why the question tested nothing, and what to change.
    pub(super) untested: Option<String>,
    /// The unexpected ones come first, and among them the most harmful.
    pub(super) violations: Vec<Violation<'a>>,
    /// That of the first violation, if it is unexpected.
    pub(super) counterexample: Option<Counterexample>,
    /// What to run next, each after its label.
    pub(super) commands: Vec<(&'static str, String)>,
    /// The sizes, and the faults that occurred.
    pub(super) tried: Vec<String>,
    /// The main faults that did not occur, and the number of properties that were not exercised.
    pub(super) not_tried: Vec<String>,
    /// What qualifies the result.
    pub(super) caveats: Vec<(Caveat, String)>,
}

pub(super) struct Violation<'a> {
    pub(super) verdict: &'a Verdict,
    /// The property and the length of its counterexample.
    result: String,
    /// Its known cause in a few words.
    pub(super) cause: Option<String>,
}

#[derive(Clone, Copy, PartialEq, Eq, strum::Display)]
#[strum(serialize_all = "lowercase")]
pub(super) enum Caveat {
    Sampled,
    #[strum(serialize = "not checked")]
    Unchecked,
    Warning,
    Note,
}

impl Violation<'_> {
    pub(super) fn line(&self) -> String {
        self.cause.as_ref().map_or_else(|| self.result.clone(), |cause| format!("{}: {cause}", self.result))
    }
}

impl<'a> Answer<'a> {
    /// The answers of all runs, in their order. Of those that the user has not named, only a few get a counterexample.
    pub(crate) fn all(outcome: &'a Outcome, registry: &Registry, program: &str) -> Vec<Self> {
        let conclusion = outcome.conclusion();
        let mut all: Vec<_> = outcome.runs.iter().map(|run| Self::of(outcome, run, &conclusion, program)).collect();
        let failing = all.iter_mut().filter(|answer| !answer.passes).enumerate();
        failing
            .filter(|(index, one)| *index < FEW || one.run.named)
            .for_each(|(_, one)| one.explain(registry, program));
        all
    }

    fn of(outcome: &'a Outcome, run: &'a Run, conclusion: &Conclusion, program: &str) -> Self {
        let (summary, others) = outcome.verdicts(run).split_first().expect("every run has a summary");
        let mut violations: Vec<_> = others.iter().map(|verdict| violation(run, verdict)).collect();
        violations.retain(|one| one.verdict.is_violation() || run.unviolated.is_some());
        violations.sort_by_key(|Violation { verdict, .. }| {
            (verdict.as_expected, verdict.path.is_none(), harm_rank(run.subject.model(), &verdict.property))
        });
        let is_undecided = run.unviolated.is_none() || !summary.as_expected && summary.differences.is_empty();
        let problems = is_undecided.then(|| headline(run, summary)).filter(|text| !summary.differences.contains(text));
        let problems = problems.into_iter().chain(summary.differences.clone());
        let variations = run.telling.iter().flat_map(|telling| &telling.variations);
        let variations = variations.filter_map(|one| Some(("Show it:", one.command.clone()?)));
        let untested = conclusion.untested(&run.heading()).map(str::to_owned);
        let design = run.design.as_deref().map_or_else(|| details::title(run), printable);
        let file = run.file.as_ref().map(|file| printable(&file.display().to_string()));
        let (tried, not_tried) = coverage(run);
        Self {
            passes: outcome.unexpected(run).next().is_none() && run.missing_evidence.is_none(),
            heading: file.as_ref().map_or_else(|| design.clone(), |file| format!("{file}: {design}")),
            name: file.unwrap_or(design),
            problems: problems.collect(),
            counterexample: None,
            commands: details::sampling(run, summary, program).into_iter().chain(variations).collect(),
            caveats: caveats(outcome, run),
            run,
            untested,
            violations,
            tried,
            not_tried,
        }
    }

    fn explain(&mut self, registry: &Registry, program: &str) {
        // The experiments that explain a violation would meet a failed assertion again.
        let (run, is_safe) = (self.run, self.run.failed_assertion.is_none());
        let Some(worst) = self.violations.first().filter(|one| !one.verdict.as_expected && is_safe) else { return };
        let Some(path) = worst.verdict.path.as_ref().and_then(|path| path.parse().ok()) else { return };
        let (subject, id) = (run.subject.as_ref(), worst.verdict.property.as_str());
        let mut counterexample = Counterexample::of(subject, &path, id);
        counterexample.explain(registry, subject, run.causes.get(id));
        let arguments = run.file_arguments.as_deref().unwrap_or(run.arguments());
        self.commands.extend(details::commands(run, worst.verdict, arguments, program));
        self.counterexample = Some(counterexample);
    }

    /// True if a step of the story unexpectedly cannot happen. A violation may then only follow from the missing steps.
    pub(super) fn is_stuck(&self) -> bool {
        self.run.telling.as_ref().is_some_and(|telling| telling.is_stuck)
    }

    /// The worst of a failure, in one line.
    pub(super) fn failure(&self) -> Option<String> {
        let violation = self.violations.first().filter(|one| !one.verdict.as_expected).map(Violation::line);
        let untested = self.untested.as_ref().map(|advice| {
            if self.run.idle_keys.is_empty() { format!("nothing was tested: {advice}") } else { advice.clone() }
        });
        let (first, second) = (self.problems.first().cloned(), violation);
        let failure = match (first, second) {
            (Some(limit), Some(violation)) if self.run.unviolated.is_none() => Some(format!("{violation}; {limit}")),
            (Some(stop), _) if self.is_stuck() => Some(stop),
            (problem, violation) => violation.or(problem),
        };
        failure.or(untested).or_else(|| self.run.missing_evidence.clone()).filter(|_| !self.passes)
    }

    /// True if the violation has the known cause of the counterexample.
    pub(super) fn has_same_cause(&self, other: &Violation<'_>) -> bool {
        let cause = |one: &Violation<'_>| self.run.causes.get(one.verdict.property.as_str())?.known_name();
        self.counterexample.is_some() && cause(other).is_some() && cause(other) == cause(&self.violations[0])
    }

    /// The violations besides that of the counterexample, one per line. Unless `verbose`, its cause is not repeated
    /// until a line has named another.
    pub(super) fn other_violations(&self, verbose: bool) -> Vec<String> {
        let shown = usize::from(self.counterexample.is_some());
        let mut is_same = !verbose;
        let line = |one: &Violation<'_>| {
            is_same &= self.has_same_cause(one);
            if is_same { format!("{}: the same cause", one.result) } else { one.line() }
        };
        self.violations[shown..].iter().map(line).collect()
    }
}

fn violation<'a>(run: &Run, verdict: &'a Verdict) -> Violation<'a> {
    let id = verdict.property.as_str();
    let result = match verdict.found {
        verdict::Answer::FailsIn(steps) if verdict.as_expected || verdict.expected == verdict::Answer::Holds => {
            let expected = if verdict.as_expected { " (expected)" } else { "" };
            format!("{} fails in {}{}{expected}", run.subject.property_title(id), counted(steps), run.length_caveat(id))
        }
        _ => headline(run, verdict),
    };
    let in_words = |one: &Diagnosis| {
        let is_refused = one.cause.permitted().is_some() && !verdict.as_expected;
        Some(one.words(Length::Short)? + if is_refused { ", but this question does not" } else { "" })
    };
    Violation { verdict, result, cause: run.causes.get(id).and_then(in_words) }
}

/// What a finished run tried, and what it did not. A story's steps say both.
fn coverage(run: &Run) -> (Vec<String>, Vec<String>) {
    let Some(rest) = run.unviolated.as_ref().filter(|_| run.telling.is_none()) else { return Default::default() };
    let tried = run.resolved.as_ref().zip(rest.observed.as_ref()).map(|(custom, seen)| tried(custom, seen));
    let absent = rest.observed.as_ref().map_or_else(|| rest.impossible.clone(), not_tried);
    let mut not_tried = first_of(&absent, 3, "other faults");
    not_tried.extend(match rest.not_exercised[..] {
        [] => None,
        [_] => Some("1 property".to_owned()),
        _ => Some(format!("{} properties", rest.not_exercised.len())),
    });
    (first_of(&tried.unwrap_or_default(), 6, "other faults"), not_tried)
}

fn caveats(outcome: &Outcome, run: &Run) -> Vec<(Caveat, String)> {
    let (mut all, measured) = (Vec::new(), run.telling.as_ref().and_then(|telling| telling.without_conditions()));
    if let Some(rest) = &run.unviolated {
        all.extend(rest.sampled.then(|| (Caveat::Sampled, "not violated on random walks, which prove nothing".into())));
        for left in rest.unchecked.iter().filter(|left| measured.is_none() || !left.is_condition()) {
            let names: Vec<_> = left.properties.iter().map(|id| run.property_name(id)).collect();
            let advice = if left.is_condition() { " --unconditional checks them too." } else { "" };
            all.push((Caveat::Unchecked, format!("Not checked {}: {}.{advice}", left.when, names.join(", "))));
        }
    }
    let broken = run.broken_elsewhere().into_iter();
    let broken: Vec<_> = broken.map(|(id, findings)| format!("{} ({})", run.property_name(id), findings[0])).collect();
    if !broken.is_empty() {
        all.push((Caveat::Note, format!("Outside these bounds, our findings break {}.", broken.join(", "))));
    }
    all.extend(run.warnings.iter().map(|warning| (Caveat::Warning, warning.clone())));
    let assumed = run.assumed.iter().cloned();
    let kind = |note: &String| if Some(note) == measured { Caveat::Unchecked } else { Caveat::Note };
    all.extend(assumed.chain(details::remarks(outcome, run)).map(|note| (kind(&note), note)));
    all
}
