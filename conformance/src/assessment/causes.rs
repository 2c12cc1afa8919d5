//! The groups that reports show instead of single traces: causes of failures, known bugs and missing features.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::path::Path;

use fencepost_fixtures::TraceId;

use super::Assessment;
use crate::replay::bugs::{fixes, names_bugs};
use crate::replay::compatibility::Release;
use crate::replay::presence::Presence;
use crate::replay::reason::Reason;
use crate::replay::result::{Source, TraceResult, by_cause, by_fault};
use crate::replay::selection::STANDARD_INPUT_NAME;
use crate::replay::verdict::{Failure, Verdict};

/// Failures that share a cause, and that the expectation list treats alike.
pub(crate) struct Cause<'a> {
    pub(crate) shortest: &'a TraceResult,
    pub(crate) failure: &'a Failure,
    /// The shortest trace comes first.
    pub(crate) traces: Vec<&'a TraceId>,
    /// The harm or the broken promise, or else the first difference.
    pub(crate) headline: String,
    pub(crate) rule: String,
}

/// One word of a command line.
pub(crate) fn quoted(word: &str) -> String {
    shlex::try_quote(word).expect("an argument has no NUL").into_owned()
}

impl Assessment {
    /// The causes that fail the run come first, and among those the broken promises and the other harms.
    pub(crate) fn causes(&self) -> Vec<Cause<'_>> {
        let (listed, new): (Vec<_>, Vec<_>) = self.planned().partition(|result| self.is_listed(result));
        let mut causes: Vec<_> = [new, listed]
            .into_iter()
            .flat_map(by_cause)
            .map(|results| {
                let (shortest, traces) = (results[0], results.iter().map(|result| &result.id).collect());
                let failure = shortest.failure().expect("only failures have a cause");
                let rule = shortest.replay.rule().unwrap_or_else(|| failure.headline());
                Cause { shortest, failure, traces, headline: failure.headline(), rule }
            })
            .collect();
        if self.tested.is_some() {
            let is_promise = |cause: &Cause<'_>| matches!(cause.shortest.source, Source::Promise { .. });
            causes.sort_by_key(|it| {
                (self.is_listed(it.shortest), !is_promise(it), it.failure.cause.headline().is_none())
            });
        }
        causes
    }

    /// The broken results, grouped by fault and by whether the expectation list allows it.
    pub(crate) fn breakdowns(&self) -> Vec<Vec<&TraceResult>> {
        let (listed, new): (Vec<_>, Vec<_>) = self.reported().partition(|result| self.is_listed(result));
        [new, listed].into_iter().flat_map(by_fault).collect()
    }

    /// What explains a failure besides its steps, with the bugs that it shows.
    pub(crate) fn remarks(&self, result: &TraceResult) -> Vec<String> {
        let bugs = self.diagnosis.bugs.iter().chain(self.diagnosis.kips.iter().flat_map(|kip| &kip.bugs));
        let blamed = |name| {
            bugs.clone().any(|it| it.name == name && it.result == Presence::Present && it.traces.contains(&result.id))
        };
        let blame = fixes().iter().filter(|fix| result.source == Source::Trace && blamed(fix.name)).map(|fix| {
            let planted = if fix.is_withdrawn() { "a planted bug that resembles " } else { "" };
            format!("the difference is that of {planted}{}", fix.name)
        });
        result.replay.notes().into_iter().chain(blame).collect()
    }

    /// The command that runs this test again. A placeholder stands for the target, whose command line may have a secret.
    pub(crate) fn repetition(&self, result: &TraceResult) -> Option<String> {
        let selecting = |all: &BTreeMap<String, Vec<TraceId>>, is_fit: fn(&str) -> bool| {
            all.iter().find(|(name, ids)| ids.contains(&result.id) && is_fit(name)).map(|(name, _)| name.clone())
        };
        let of_file = |file: &str| quoted(file) + if self.tested.is_some() { " --saved-only" } else { "" };
        // A bug's name also chooses the responses.
        let bug = result.replay.expected.as_ref().and_then(|_| selecting(&self.requirements.arguments, names_bugs));
        // The user may have edited a copy of a built-in trace in its place.
        let copy = || selecting(&self.requirements.arguments, |name| Path::new(name).exists());
        let selection = match (&result.source, selecting(&self.requirements.files, |_| true).or_else(copy)) {
            (Source::Promise { file, .. }, _) => of_file(file.as_ref()?),
            (Source::Smoke, _) => format!("--protocol {} --count 1", result.protocol),
            (Source::Sequences { arguments, .. }, _) => arguments.clone(),
            (_, Some(file)) => (file != STANDARD_INPUT_NAME).then(|| of_file(&file))?,
            (_, None) => bug.map_or_else(|| result.id.to_string(), |name| quoted(&name)),
        };
        let [before, after] = &self.command;
        Some(format!("fencepost-conformance {before} {selection} {after}").trim_end().to_owned())
    }

    /// The traces in which the target has a known bug of the Kafka release.
    pub(crate) fn known_bugs(&self) -> impl Iterator<Item = &TraceResult> {
        self.planned().filter(|result| matches!(result.verdict(), Verdict::KnownBug { .. }))
    }

    /// A sentence about the known bugs, and the traces whose titles describe them. `None` if no title names one.
    pub(crate) fn describe_known_bugs(&self) -> Option<(String, Vec<&TraceResult>)> {
        let count = self.known_bugs().count();
        let named: Vec<_> =
            self.known_bugs().filter(|it| *it.verdict() == Verdict::KnownBug { is_subject: true }).collect();
        let sentence = format!("Traces in which the target has a known Kafka bug (see docs/findings): {count}.");
        (!named.is_empty()).then_some((sentence, named))
    }

    /// The inconclusive results among the included ones, by missing feature or other reason, the largest group first.
    pub(crate) fn inconclusive(&self, is_included: impl Fn(&TraceResult) -> bool) -> Vec<(String, Vec<&TraceId>)> {
        let mut groups: BTreeMap<String, Vec<&TraceId>> = BTreeMap::new();
        for result in self.planned().filter(|result| is_included(result)) {
            if let Some(reason) = result.verdict().reason() {
                groups.entry(reason.heading()).or_default().push(&result.id);
            }
        }
        let mut groups: Vec<_> = groups.into_iter().collect();
        groups.sort_by_key(|(_, ids)| Reverse(ids.len()));
        groups
    }

    /// Names the missing feature that alone blocks the most traces, and suggests `--compatible-with` if Kafka has one of
    /// the new failures too.
    pub(crate) fn advice(&self) -> impl Iterator<Item = String> {
        let mut counts: BTreeMap<_, usize> = BTreeMap::new();
        for result in self.planned() {
            if let Some(Reason::MissingFeature(feature, _, true)) = result.verdict().reason() {
                *counts.entry(feature.to_string()).or_default() += 1;
            }
        }
        let feature = counts.into_iter().max_by_key(|(_, count)| *count);
        let feature =
            feature.map(|(feature, count)| format!("Adding `{feature}` would unlock the most traces: {count}."));
        let count = self.new_failures().filter_map(TraceResult::failure).filter(|it| it.is_kafkas_too).count();
        let release = Release::baseline();
        let shared = format!(
            "Kafka has {count} of these failures too. To accept its behaviour, use --compatible-with {release}."
        );
        feature.into_iter().chain((count > 0).then_some(shared))
    }
}
