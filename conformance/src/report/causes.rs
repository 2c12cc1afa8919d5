//! The groups that reports show instead of single traces: causes of failures, known bugs and missing features.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use fencepost_fixtures::TraceId;

use super::abridge::first_difference;
use super::{Summary, some_ids};
use crate::replay::annotation::{Annotation, Source};
use crate::replay::cause::{self, Severity};
use crate::replay::compatibility::Release;
use crate::replay::reason::Reason;
use crate::replay::replayer::{Failure, Verdict};
use crate::replay::runner::TraceResult;

/// Failures that share a cause, and that the expectation list treats alike.
pub(super) struct Cause<'a> {
    pub(super) shortest: &'a TraceResult,
    pub(super) failure: &'a Failure,
    /// The shortest trace comes first.
    pub(super) traces: Vec<&'a TraceId>,
    /// The harm or the broken promise, or else the first difference.
    pub(super) headline: String,
    pub(super) rule: String,
    pub(super) severity: Severity,
    /// The harm in words, if the failure has one.
    pub(super) harm: Option<String>,
}

impl<'a> Summary<'a> {
    pub(super) fn annotation(&self, result: &TraceResult) -> Option<&'a Annotation> {
        self.annotations.get(&result.id)
    }

    pub(super) fn source(&self, result: &TraceResult) -> Source {
        self.annotation(result).map_or(Source::Trace, |annotation| annotation.source)
    }

    /// The first lines of a report of `test`: each cause that fails the run, with the broken promises first.
    pub(super) fn harms(&self) -> Vec<String> {
        let mut causes = if self.subjects.tested.is_some() { self.causes() } else { Vec::new() };
        causes.retain(|cause| self.fails_the_run(cause.shortest));
        causes.sort_by_key(|cause| (self.source(cause.shortest) != Source::Promise, cause.harm.is_none()));
        let line = |cause: &Cause<'_>| format!("{} ({})", cause.headline, some_ids(cause.traces.iter().copied(), 1));
        causes.iter().map(line).collect()
    }

    pub(super) fn remarks(&self, result: &TraceResult) -> Vec<String> {
        self.annotation(result).into_iter().flat_map(Annotation::remarks).collect()
    }

    /// The causes that fail the run come first.
    pub(super) fn causes(&self) -> Vec<Cause<'a>> {
        let mut classes: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for result in self.assessment.planned() {
            classes.entry(self.assessment.is_listed(result)).or_default().push(result);
        }
        let causes =
            classes.into_values().flat_map(|results| cause::group(results, self.annotations)).map(|failures| {
                let (shortest, failure) = failures[0];
                let traces = failures.iter().map(|(result, _)| &result.id).collect();
                let severity = self.annotation(shortest).map_or(Severity::Other, Annotation::severity);
                let harm = self.annotation(shortest).and_then(|annotation| annotation.cause.as_ref()?.headline());
                let harm = if self.source(shortest) == Source::Trace { harm } else { Some(failure.doing.as_str()) };
                let harm = harm.map(str::to_owned);
                let headline = harm.clone().unwrap_or_else(|| first_difference(failure));
                let rule = self.rule(shortest).unwrap_or_else(|| headline.clone());
                Cause { shortest, failure, traces, headline, rule, severity, harm }
            });
        causes.collect()
    }

    /// The broken traces, grouped by fault and by whether the expectation list allows it.
    pub(super) fn breakdowns(&self) -> Vec<Vec<&'a TraceResult>> {
        let (listed, unlisted): (Vec<_>, Vec<_>) =
            self.reported().partition(|result| self.assessment.is_listed(result));
        [unlisted, listed].into_iter().flat_map(|results| cause::group_broken(results, self.annotations)).collect()
    }

    /// The rule that the trace tests. It supplies only the inputs of a broken promise.
    fn rule(&self, result: &TraceResult) -> Option<String> {
        let annotation = self.annotation(result).filter(|annotation| annotation.promise().is_none())?;
        let sources = annotation.rests_on.join("; ");
        match (annotation.title_states_rule, sources.is_empty()) {
            (true, false) => Some(format!("{} ({sources})", result.title)),
            (true, true) => Some(result.title.clone()),
            (false, false) => Some(sources),
            (false, true) => None,
        }
    }

    /// The traces in which the target has a known bug of the Kafka release.
    pub(super) fn known_bugs(&self) -> Vec<&'a TraceResult> {
        let results = self.assessment.planned();
        results.filter(|result| self.annotation(result).is_some_and(|found| found.has_known_bug)).collect()
    }

    /// A sentence about the known bugs, and the traces whose titles describe them. `None` if no title names one.
    pub(super) fn describe_known_bugs(&self) -> Option<(String, Vec<&'a TraceResult>)> {
        let mut traces = self.known_bugs();
        let sentence =
            format!("Traces in which the target has a known Kafka bug (see docs/findings): {}.", traces.len());
        traces.retain(|result| self.annotation(result).is_some_and(|found| found.names_known_bug));
        (!traces.is_empty()).then_some((sentence, traces))
    }

    /// The inconclusive traces by missing feature or other reason, the largest group first.
    pub(super) fn inconclusive(&self) -> Vec<(String, Vec<&'a TraceId>)> {
        self.inconclusive_among(|_| true)
    }

    pub(super) fn inconclusive_among(
        &self,
        is_included: impl Fn(&TraceResult) -> bool,
    ) -> Vec<(String, Vec<&'a TraceId>)> {
        let mut groups: BTreeMap<String, Vec<&TraceId>> = BTreeMap::new();
        for result in self.assessment.planned().filter(|result| is_included(result)) {
            if let Some(reason) = self.reason(result) {
                groups.entry(reason).or_default().push(&result.id);
            }
        }
        let mut groups: Vec<_> = groups.into_iter().collect();
        groups.sort_by_key(|(_, ids)| Reverse(ids.len()));
        groups
    }

    /// The line under which reports count an inconclusive trace.
    pub(super) fn reason(&self, result: &TraceResult) -> Option<String> {
        let Some(Verdict::Inconclusive(reason)) = &result.verdict else { return None };
        let typed = self.annotation(result).and_then(|annotation| annotation.reason.as_ref());
        let heading = typed.map_or_else(|| reason.clone(), Reason::heading);
        Some(heading.lines().next().unwrap_or_default().to_owned())
    }

    /// Suggests `--compatible-with` if Kafka has one of the new failures too.
    pub(super) fn compatibility_advice(&self) -> Option<String> {
        let shared = self.new_failures().filter(|result| self.annotation(result).is_some_and(|it| it.kafka_fails_too));
        let (count, release) = (shared.count(), Release::baseline());
        (count > 0).then(|| {
            format!(
                "Kafka has {count} of these failures too. To accept its behaviour, use --compatible-with {release}."
            )
        })
    }

    /// Names the missing feature that alone blocks the most traces.
    pub(super) fn next_feature(&self) -> Option<String> {
        let mut counts: BTreeMap<_, usize> = BTreeMap::new();
        for feature in self.assessment.planned().filter_map(|result| self.annotation(result)?.unlocked_by.as_ref()) {
            *counts.entry(feature).or_default() += 1;
        }
        let (feature, count) = counts.into_iter().max_by_key(|(_, count)| *count)?;
        Some(format!("Adding `{feature}` would unlock the most traces: {count}."))
    }
}
