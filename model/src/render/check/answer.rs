//! One question's result in words: its design, its problems, its violations with their causes, and what it covered.

use fencepost_fixtures::program::printable;
use fencepost_registry::PropertyKind;

use super::details::{self, headline};
use crate::cause::{Diagnosis, Length};
use crate::check::outcome::Run;
use crate::check::story::StoryReport;
use crate::check::verdict::{self, Verdict};
use crate::render::steps::counted;
use crate::render::text::first_of;
use crate::route::{not_tried, tried};

pub(super) struct Answer<'a> {
    pub(super) run: &'a Run,
    /// The file, or else the configuration in the user's words.
    pub(super) name: String,
    /// That name, and a file's design.
    pub(super) heading: String,
    /// What is wrong besides the violations, such as a limit that ended the search.
    pub(super) problems: Vec<String>,
    /// The unexpected ones come first, and among them the most harmful.
    pub(super) violations: Vec<&'a Verdict>,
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

impl<'a> Answer<'a> {
    pub(super) fn of(run: &'a Run) -> Self {
        let summary = run.summary();
        let is_undecided = run.unviolated.is_none() || !summary.as_expected && summary.differences.is_empty();
        let problems = is_undecided.then(|| headline(run, summary)).filter(|text| !summary.differences.contains(text));
        let design = run.own().map_or_else(|| details::title(run), |own| printable(&own.design));
        let file = run.file().map(|file| printable(&file.display().to_string()));
        Self {
            heading: file.as_ref().map_or_else(|| design.clone(), |file| format!("{file}: {design}")),
            name: file.unwrap_or(design),
            problems: problems.into_iter().chain(summary.differences.clone()).collect(),
            violations: run.violations(),
            run,
        }
    }

    /// The word before its heading.
    pub(super) fn word(&self) -> &'static str {
        match self.run.judged.untested {
            Some(_) => "ERROR",
            None if self.run.passes() => "PASS",
            None if self.run.counted().cut.is_some() && self.run.paths().next().is_none() => "ERROR",
            None => "FAIL",
        }
    }

    /// What to run next, each after its label.
    pub(super) fn commands(&self) -> Vec<(&'static str, String)> {
        let run = self.run;
        let variations = run.story_report.iter().flat_map(|story_report| &story_report.variations);
        let variations = variations.filter_map(|one| Some(("Show it:", one.command.clone()?)));
        let of_file = run.own().map(|own| own.arguments.as_str()).filter(|arguments| !arguments.is_empty());
        let worst = run
            .counterexample
            .iter()
            .flat_map(|_| details::commands(run, self.violations[0], of_file.unwrap_or(run.arguments())));
        details::sampling(run).into_iter().chain(variations).chain(worst).collect()
    }

    /// True if a step of the story unexpectedly cannot happen. A violation may then only follow from the missing steps.
    pub(super) fn is_stuck(&self) -> bool {
        self.run.story_report.as_ref().is_some_and(|story_report| story_report.is_stuck)
    }

    /// The worst of a failure, in one line.
    pub(super) fn failure(&self) -> Option<String> {
        let violation = self.violations.first().filter(|one| !one.as_expected).map(|one| self.line(one));
        let judged = &self.run.judged;
        let lead = if judged.idle_keys.is_empty() { "nothing was tested: " } else { "" };
        let failure = match (self.problems.first().cloned(), violation) {
            (Some(limit), Some(violation)) if self.run.unviolated.is_none() => Some(format!("{violation}; {limit}")),
            (Some(stop), _) if self.is_stuck() => Some(stop),
            (problem, violation) => violation.or(problem),
        };
        failure.or_else(|| Some(format!("{lead}{}", judged.untested.as_ref()?))).filter(|_| !self.run.passes())
    }

    /// The property and the length of its counterexample.
    fn result(&self, verdict: &Verdict) -> String {
        let (run, id) = (self.run, verdict.property.as_str());
        match verdict.found {
            verdict::Answer::FailsIn(steps) if verdict.as_expected || verdict.expected == verdict::Answer::Holds => {
                let is_shared = run.own().is_some_and(|own| !own.policy.failing.contains(&run.property_name(id)));
                let expected = match (verdict.as_expected, is_shared) {
                    (false, _) => "",
                    (true, _) if run.job.policy.accepts_any_cause(run.property_name(id)) => " (accepted)",
                    (true, true) if run.effects.adds(id) => " (accepted)",
                    (true, true) => " (also without the change)",
                    (true, false) => " (expected)",
                };
                format!(
                    "{} fails in {}{}{expected}",
                    run.instance.property_title(id),
                    counted(steps),
                    run.length_caveat(id)
                )
            }
            _ => headline(run, verdict),
        }
    }

    /// That result, with its known cause in a few words.
    pub(super) fn line(&self, verdict: &Verdict) -> String {
        let in_words = |one: &Diagnosis| {
            let is_refused = one.cause.permitted().is_some() && !verdict.as_expected;
            Some(format!(
                ": {}{}",
                one.words(Length::Short)?,
                if is_refused { ", but this question does not" } else { "" }
            ))
        };
        self.result(verdict) + &self.run.causes.get(verdict.property.as_str()).and_then(in_words).unwrap_or_default()
    }

    /// The violations besides that of the counterexample, one per line. Unless `verbose`, its cause is not repeated
    /// until a line has named another.
    pub(super) fn other_violations(&self, verbose: bool) -> Vec<String> {
        let cause = |one: &Verdict| self.run.causes.get(one.property.as_str())?.known_name();
        let shown = usize::from(self.run.counterexample.is_some());
        let mut is_same = !verbose && shown > 0;
        let line = |one: &&Verdict| {
            is_same &= cause(one).is_some() && cause(one) == cause(self.violations[0]);
            if is_same { format!("{}: the same cause", self.result(one)) } else { self.line(one) }
        };
        self.violations[shown..].iter().map(line).collect()
    }

    /// Says which of the unexpected violations break a promise, and which only a check of the mechanism.
    pub(super) fn kinds(&self) -> Option<String> {
        let run = self.run;
        let names_of = |kind: PropertyKind| {
            let unexpected = self.violations.iter().filter(|one| !one.as_expected && one.is_violation());
            let own = unexpected.filter(|one| run.instance.property_kind(&one.property) == kind);
            own.map(|one| run.property_name(&one.property)).collect::<Vec<_>>().join(", ")
        };
        let promises = names_of(PropertyKind::Promise);
        let checks = names_of(PropertyKind::Mechanism);
        let mut sentences = Vec::new();
        if !promises.is_empty() {
            sentences.push(format!("Broken promises to clients: {promises}."));
        }
        if !checks.is_empty() {
            sentences.push(format!("Broken checks of the mechanism: {checks}."));
        }
        if promises.is_empty() && !checks.is_empty() && run.job.baseline.is_some() {
            sentences.push(
                "If your mechanism differs on purpose, list them under `accepted` in a question file.".to_owned(),
            );
        }
        (!sentences.is_empty()).then(|| sentences.join(" "))
    }

    /// The sizes and the faults of a finished run, and what it did not have. A story's steps say both.
    pub(super) fn coverage(&self) -> [String; 2] {
        let run = self.run;
        let Some(rest) = run.unviolated.as_ref().filter(|_| run.story_report.is_none()) else {
            return Default::default();
        };
        let tried = run.job.config.as_ref().zip(rest.observed.as_ref()).map(|(config, seen)| tried(config, seen));
        let mut absent =
            first_of(&rest.observed.as_ref().map_or_else(|| rest.impossible.clone(), not_tried), 3, "other faults");
        absent.extend(match rest.not_exercised.len() {
            0 => None,
            1 => Some("1 property".to_owned()),
            count => Some(format!("{count} properties")),
        });
        [first_of(&tried.unwrap_or_default(), 6, "other faults").join(", "), absent.join(", ")]
    }

    /// What qualifies the result.
    pub(super) fn caveats(&self) -> Vec<(Caveat, String)> {
        let run = self.run;
        let (mut all, measured) = (Vec::new(), run.story_report.as_ref().and_then(StoryReport::without_conditions));
        if let Some(rest) = &run.unviolated {
            all.extend(
                rest.sampled.then(|| (Caveat::Sampled, "not violated on random walks, which prove nothing".into())),
            );
            for left in rest.unchecked.iter().filter(|left| measured.is_none() || !left.is_condition()) {
                let names: Vec<_> = left.properties.iter().map(|id| run.property_name(id)).collect();
                let advice = if left.is_condition() { " --unconditional checks them too." } else { "" };
                all.push((Caveat::Unchecked, format!("Not checked {}: {}.{advice}", left.when, names.join(", "))));
            }
        }
        all.extend(run.judged.warnings.iter().map(|warning| (Caveat::Warning, warning.clone())));
        let assumed = run.job.config.iter().flat_map(|config| config.notes.clone());
        let notes =
            assumed.chain(run.story_report.as_ref().and_then(StoryReport::unknown_bugs)).chain(details::remarks(run));
        all.extend(notes.map(|note| (if Some(&note) == measured { Caveat::Unchecked } else { Caveat::Note }, note)));
        all
    }
}
