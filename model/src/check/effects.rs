//! A question passes only if each fault that the user switched on has occurred, and each of the user's rules took effect.

use std::sync::Arc;

use fencepost_core::engine::limits::{Cut, Limits};
use fencepost_core::engine::protocol::Walks;
use fencepost_core::registry::Registry;
use fencepost_core::registry::custom::{Custom, Question};
use indexmap::IndexSet;

use super::outcome::Outcome;
use super::own::OwnCheck;
use super::verdict::Answer;

/// The limit of the search for a rule's effect without `--state-limit`. It has no symbolic form.
const MOST_STATES: u64 = 20_000_000;
/// With a budget of `any`, only the lean search ends. So these walks must find the effect, or it stays undecided.
const UNLIMITED_WALKS: Walks = Walks { seed: 0, number: 5000, steps: 30 };

impl OwnCheck {
    /// If the question would pass, marks it as untested for each key that had no effect, and that it does not list as such.
    pub(crate) fn require_effects(&self, outcome: &mut Outcome, registry: &Registry, limits: &Limits) {
        let Some(at) = outcome.runs.iter().position(|run| Arc::ptr_eq(&run.subject, &self.custom.subject)) else {
            return;
        };
        let passes = outcome.unexpected(&outcome.runs[at]).next().is_none();
        let run = &mut outcome.runs[at];
        let Some(rest) = run.unviolated.as_ref().filter(|_| passes && run.missing_evidence.is_none()) else { return };
        let (mut keys, mut sentences) = (Vec::new(), Vec::new());
        for key in self.custom.bounds.iter().filter(|key| self.changes(&key.name)) {
            let absent = rest.absent_faults(&|other| other == key.name);
            if !absent.is_empty() && !self.expected.untested.iter().any(|name| key.is_named(name)) {
                keys.push(key.name.clone());
                sentences.extend(absent);
            }
        }
        run.warnings.retain(|warning| !sentences.contains(warning));
        for (key, baseline) in self.baselines(registry) {
            match self.differs_from(&baseline, limits) {
                Ok(true) => {}
                Ok(false) => {
                    sentences.push(format!("The rule `{key}` took no effect in any state of the run."));
                    keys.push(key);
                }
                Err(cut) => {
                    let summary = &mut outcome.report.verdicts[run.verdicts.start];
                    (outcome.report.cut, summary.found, summary.as_expected) = (true, Answer::Cut(cut), false);
                    summary
                        .differences
                        .push(format!("the search for an effect of the rule `{key}` was cut short ({cut})"));
                }
            }
        }
        if !keys.is_empty() {
            let what = if self.story.is_some() { "the steps" } else { "the bounds" };
            let (sentences, list) = (sentences.join(" "), [&self.expected.untested[..], &keys].concat().join(", "));
            run.missing_evidence = Some(format!(
                "{sentences} Change {what}, or accept that in a question file with `expect: {{untested: [{list}]}}`."
            ));
            run.idle_keys = keys;
        }
    }

    /// Each rule that must take effect, with the question that lacks it.
    fn baselines(&self, registry: &Registry) -> Vec<(String, Custom)> {
        let build = |question: &Question| {
            registry
                .customize(&self.story.as_ref().map_or_else(|| question.clone(), |story| story.in_bounds(question)))
                .ok()
        };
        let mut all = without_each_rule(&self.given, &self.custom, &build);
        all.retain(|(key, _)| !self.expected.untested.iter().any(|name| name.eq_ignore_ascii_case(key)));
        all
    }

    fn differs_from(&self, baseline: &Custom, limits: &Limits) -> Result<bool, Cut> {
        let (subject, baseline) = (self.custom.subject.as_ref(), baseline.subject.as_ref());
        match &self.story {
            Some(story) => story.differs(subject, baseline, limits),
            None if subject.state_space().is_some_and(|space| space.is_unlimited()) => {
                let sample = subject.with_walks(subject.name().to_owned(), Some(UNLIMITED_WALKS));
                sample.differs_from(baseline, limits)?.then_some(true).ok_or(Cut::States)
            }
            None => subject
                .differs_from(baseline, &Limits { states: limits.states.or(Some(MOST_STATES)), ..limits.clone() }),
        }
    }
}

/// Each rule of `given` that must take effect in `custom`, with the configuration that lacks it.
pub(crate) fn without_each_rule(
    given: &Question,
    custom: &Custom,
    build: &dyn Fn(&Question) -> Option<Custom>,
) -> Vec<(String, Custom)> {
    let Some((first, _)) = custom.changed_rules.first() else { return Vec::new() };
    let is_setting = |name: &str| custom.bounds.iter().any(|key| key.has_kafka_name(name));
    let without = |is_left_out: &dyn Fn(&str) -> bool| {
        let rules = given.rules.iter().filter(|(name, _)| is_setting(name) || !is_left_out(name));
        build(&Question { rules: rules.cloned().collect(), ..given.clone() })
            .filter(|other| other.changed_rules != custom.changed_rules)
    };
    let keys: IndexSet<_> = given.rules.iter().map(|(name, _)| name).collect();
    let single = keys.into_iter().filter_map(|key| Some((key.clone(), without(&|name| name == key)?)));
    let mut all: Vec<_> = single.collect();
    // Several rules can make the same change, so that none is needed by itself.
    if all.is_empty() {
        all.extend(without(&|_| true).map(|other| (first.clone(), other)));
    }
    all
}
