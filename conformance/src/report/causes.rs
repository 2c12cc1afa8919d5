//! The groups that reports show instead of single traces: causes of failures, known bugs and missing features.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use fencepost_fixtures::TraceId;

use super::Summary;
use crate::replay::annotation::Annotation;
use crate::replay::cause;
use crate::replay::reason::Reason;
use crate::replay::replayer::{Failure, Verdict};
use crate::replay::runner::TraceResult;

/// Failures that share a cause, and that the expectation list treats alike.
pub(super) struct Cause<'a> {
    pub(super) shortest: &'a TraceResult,
    pub(super) failure: &'a Failure,
    /// The shortest trace comes first.
    pub(super) traces: Vec<&'a TraceId>,
    pub(super) rule: String,
}

impl<'a> Summary<'a> {
    fn annotation(&self, result: &TraceResult) -> Option<&'a Annotation> {
        self.annotations.get(&result.id)
    }

    pub(super) fn remarks(&self, result: &TraceResult) -> Vec<String> {
        self.annotation(result).into_iter().flat_map(Annotation::remarks).collect()
    }

    /// The causes that fail the run come first.
    pub(super) fn causes(&self) -> Vec<Cause<'a>> {
        let mut classes: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for result in self.assessment.planned() {
            classes.entry((self.assessment.is_listed(result), self.is_new(result))).or_default().push(result);
        }
        let causes =
            classes.into_values().flat_map(|results| cause::group(results, self.annotations)).map(|failures| {
                let (shortest, failure) = failures[0];
                let traces = failures.iter().map(|(result, _)| &result.id).collect();
                // Prefer a trace that fails at the step it was written to test, because its title describes the broken
                // rule.
                let mut results = failures.iter().map(|(result, _)| *result);
                let about = results.find(|result| self.annotation(result).is_some_and(|found| found.title_states_rule));
                Cause { shortest, failure, traces, rule: self.rule(about.unwrap_or(shortest)) }
            });
        causes.collect()
    }

    fn rule(&self, result: &TraceResult) -> String {
        match self.annotation(result).filter(|annotation| !annotation.rests_on.is_empty()) {
            Some(annotation) if annotation.title_states_rule => {
                format!("{} ({})", result.title, annotation.rests_on.join("; "))
            }
            Some(annotation) => annotation.rests_on.join("; "),
            None => result.title.clone(),
        }
    }

    /// The traces in which the target has a known bug of the Kafka release.
    pub(super) fn known_bugs(&self) -> Vec<&'a TraceResult> {
        let results = self.assessment.planned();
        results.filter(|result| self.annotation(result).is_some_and(|found| found.has_known_bug)).collect()
    }

    /// A sentence about the known bugs, and the traces whose titles describe them.
    pub(super) fn describe_known_bugs(&self) -> Option<(String, Vec<&'a TraceResult>)> {
        let mut traces = Some(self.known_bugs()).filter(|traces| !traces.is_empty())?;
        let sentence =
            format!("Traces in which the target has a known Kafka bug (see docs/findings): {}.", traces.len());
        traces.retain(|result| self.annotation(result).is_some_and(|found| found.names_known_bug));
        Some((sentence, traces))
    }

    /// The inconclusive traces by missing feature or other reason, the largest group first.
    pub(super) fn inconclusive(&self) -> Vec<(String, Vec<&'a TraceId>)> {
        let mut groups: BTreeMap<String, Vec<&TraceId>> = BTreeMap::new();
        for result in self.assessment.planned() {
            if let Some(Verdict::Inconclusive(reason)) = &result.verdict {
                let typed = self.annotation(result).and_then(|annotation| annotation.reason.as_ref());
                let heading = typed.map_or_else(|| reason.clone(), Reason::heading);
                groups.entry(heading.lines().next().unwrap_or_default().to_owned()).or_default().push(&result.id);
            }
        }
        let mut groups: Vec<_> = groups.into_iter().collect();
        groups.sort_by_key(|(_, ids)| Reverse(ids.len()));
        groups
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
