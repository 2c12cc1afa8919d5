//! A question passes only if each fault that the user switched on has occurred, and each of the user's rules took effect.

use fencepost_engine::limits::{Limits, StopReason};
use fencepost_engine::protocol::Walks;
use fencepost_registry::Registry;
use fencepost_registry::config::{Question, ResolvedConfig};
use indexmap::IndexSet;

use super::judge::Remark;
use super::outcome::Run;
use super::own::OwnCheck;
use crate::story::Story;

/// The limit of the search for a rule's effect without `--state-limit`. It has no symbolic form.
const MOST_STATES: u64 = 20_000_000;
/// The limit of that search before a hunt.
const HUNT_STATES: u64 = 200_000;
/// With a budget of `any`, only the lean search ends. So these walks must find the effect, or it stays undecided.
const UNLIMITED_WALKS: Walks = Walks { seed: 0, number: 5000, steps: 30 };

impl OwnCheck {
    /// One remark for each key that had no effect, unless the question lists it as untested.
    pub(super) fn missing_effects(&self, run: &Run, registry: &Registry, limits: &Limits) -> Vec<Remark> {
        let (Some(rest), untested) = (&run.unviolated, &self.expected.untested) else { return Vec::new() };
        let keys = self
            .config
            .bounds
            .iter()
            .filter(|key| self.changes(&key.name) && !untested.iter().any(|name| key.is_named(name)));
        let faults = keys.flat_map(|key| {
            let absent = rest.absent_faults(&|other| other == key.name).into_iter();
            absent.map(|sentence| Remark::Untested(Some(key.name.clone()), sentence))
        });
        let mut rules = self.without_each_rule(registry);
        rules.retain(|(key, _)| !untested.iter().any(|name| name.eq_ignore_ascii_case(key)));
        let rules = rules
            .iter()
            .filter_map(|(key, without)| idle_rule(key, [&self.config, without], self.story.as_ref(), limits));
        faults.chain(rules).collect()
    }

    /// The keys under `untested` that a hunt of the design need not test. It must test a rule that takes no effect here
    /// either, because otherwise nothing does.
    pub(crate) fn untested_in_a_hunt(&self, registry: &Registry) -> Vec<String> {
        let mut keys = self.expected.untested.clone();
        let limits = Limits { states: Some(HUNT_STATES), ..Limits::default() };
        for (rule, without) in self.without_each_rule(registry) {
            let is_listed = keys.iter().any(|key| key.eq_ignore_ascii_case(&rule));
            if is_listed && idle_rule(&rule, [&self.config, &without], self.story.as_ref(), &limits).is_some() {
                keys.retain(|key| !key.eq_ignore_ascii_case(&rule));
            }
        }
        keys
    }

    fn without_each_rule(&self, registry: &Registry) -> Vec<(String, ResolvedConfig)> {
        let in_bounds = |question: &Question| {
            self.story.as_ref().map_or_else(|| question.clone(), |story| story.in_bounds(question))
        };
        without_each_rule(&self.given, &self.config, &|question| registry.configure(&in_bounds(question)).ok())
    }

    pub(super) fn advice_on(&self, idle_keys: &[String]) -> String {
        let what = if self.story.is_some() { "the steps" } else { "the bounds" };
        let keys: IndexSet<_> = self.expected.untested.iter().chain(idle_keys).map(String::as_str).collect();
        format!(
            "Change {what}, or accept that in a question file with `expect: {{untested: [{}]}}`.",
            Vec::from_iter(keys).join(", ")
        )
    }
}

/// A remark unless some state that `with` reaches has other successors in `without`, which lacks the rule `key`.
pub(super) fn idle_rule(
    key: &str,
    [with, without]: [&ResolvedConfig; 2],
    story: Option<&Story>,
    limits: &Limits,
) -> Option<Remark> {
    let (instance, baseline) = (with.instance.as_ref(), without.instance.as_ref());
    let differs = match story {
        Some(story) => story.differs(instance, baseline, limits),
        None if instance.state_space().is_some_and(|space| space.is_unlimited()) => {
            let sample = instance.with_walks(UNLIMITED_WALKS);
            sample.differs_from(baseline, limits).and_then(|differs| differs.then_some(true).ok_or(StopReason::States))
        }
        None => {
            instance.differs_from(baseline, &Limits { states: limits.states.or(Some(MOST_STATES)), ..limits.clone() })
        }
    };
    match differs {
        Ok(true) => None,
        Ok(false) => Some(Remark::Untested(
            Some(key.to_owned()),
            format!("The rule `{key}` took no effect in any state of the run."),
        )),
        Err(cut) => {
            Some(Remark::Cut(cut, format!("the search for an effect of the rule `{key}` was cut short ({cut})")))
        }
    }
}

/// Each rule of `given` that must take effect in `config`, with the configuration that lacks it.
pub(crate) fn without_each_rule(
    given: &Question,
    config: &ResolvedConfig,
    build: &dyn Fn(&Question) -> Option<ResolvedConfig>,
) -> Vec<(String, ResolvedConfig)> {
    let Some((first, _)) = config.changed_rules.first() else { return Vec::new() };
    let is_setting = |name: &str| config.bounds.iter().any(|key| key.has_kafka_name(name));
    let without = |is_left_out: &dyn Fn(&str) -> bool| {
        let rules = given.rules.iter().filter(|(name, _)| is_setting(name) || !is_left_out(name));
        build(&Question { rules: rules.cloned().collect(), ..given.clone() })
            .filter(|other| other.changed_rules != config.changed_rules)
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
