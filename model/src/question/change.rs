//! The user's rules and mutant: the design without them, and the one test of whether they take effect.

use fencepost_bugs::Bug;
use fencepost_bugs::design::is_part_of;
use fencepost_engine::keys::text;
use fencepost_engine::limits::{Limits, StopReason};
use fencepost_engine::path::Indices;
use fencepost_engine::protocol::Walks;
use fencepost_registry::Registry;
use fencepost_registry::config::ComparedConfig;
use fencepost_registry::config::{Question, ResolvedConfig};
use fencepost_registry::names::Name;
use fencepost_registry::release::Release;
use indexmap::IndexSet;

use crate::cause::{Case, Cause, Repair, repaired};
use crate::compare::differs_near;
use crate::story::Story;

/// With a budget of `any`, only the lean search ends. So these walks must find the effect, or it stays undecided.
const UNLIMITED_WALKS: Walks = Walks { seed: 0, number: 5000, steps: 30 };

/// One of the user's changes.
pub(crate) struct OwnChange {
    /// The name with which `untested` lists it.
    pub(crate) key: String,
    /// As in "the rule `commit_check`".
    pub(crate) words: String,
    /// The question without this change alone.
    pub(crate) without: Question,
}

/// The states in which [`takes_effect`] looks.
#[derive(Clone, Copy)]
pub(crate) enum Reach<'a> {
    /// Those of the configuration's own search or walks.
    Bounds,
    Walks(Walks),
    Story(&'a Story),
    /// The end of these steps. A long path can lie beyond every search.
    Steps(&'a Case),
}

/// True if a state within reach has other successors or results in the two designs, which have the same bounds.
pub(crate) fn takes_effect(
    with: &ComparedConfig,
    without: &ComparedConfig,
    reach: Reach<'_>,
    limits: &Limits,
) -> Result<bool, StopReason> {
    // Two programs share no type of state.
    let (Some(changed), Some(unchanged)) = (with.instance.local(), without.instance.local()) else {
        return Ok(differs_near(with, without, &Indices(vec![0]), limits));
    };
    match reach {
        Reach::Story(story) => story.differs(changed, unchanged, limits),
        Reach::Walks(walks) => changed.with_walks(walks).differs_from(unchanged, limits),
        Reach::Steps(case) => {
            let script = case.config.instance.script(&case.path);
            Ok(changed.follow(&script, case.property).is_some() != unchanged.follow(&script, case.property).is_some())
        }
        Reach::Bounds if changed.state_space().is_some_and(|space| space.is_unlimited()) => {
            let differs = takes_effect(with, without, Reach::Walks(UNLIMITED_WALKS), limits)?;
            if differs { Ok(true) } else { Err(StopReason::States) }
        }
        Reach::Bounds => changed.differs_from(unchanged, limits),
    }
}

/// The changes of `given` that must take effect. `config` has its rules.
pub(crate) fn own_changes(
    given: &Question,
    config: &ComparedConfig,
    build: &dyn Fn(&Question) -> Option<ComparedConfig>,
    registry: &Registry,
) -> Vec<OwnChange> {
    let without_rules = |key: &str, is_left_out: &dyn Fn(&str) -> bool| {
        let rules = given.rules.iter().filter(|(name, _)| is_setting(name, config) || !is_left_out(name));
        let without = Question { rules: rules.cloned().collect(), ..given.clone() };
        let differs = build(&without)?.changed_rules != config.changed_rules;
        differs.then(|| OwnChange { key: key.to_owned(), words: format!("the rule `{key}`"), without })
    };
    let mut all = Vec::new();
    if let Some((first, _)) = config.changed_rules.first() {
        let keys: IndexSet<_> = given.rules.iter().map(|(name, _)| name).collect();
        all.extend(keys.into_iter().filter_map(|key| without_rules(key, &|name| name == key)));
        // Several rules can make the same change, so that none is needed by itself.
        if all.is_empty() {
            all.extend(without_rules(first, &|_| true));
        }
    }
    if let Some(mutant) = mutant_of(given, config.question()) {
        let mut without = repaired(given, [&Repair::Mutant(mutant.to_owned())]);
        if without.base != given.base {
            without = without_mutant(given, registry);
            // The mutant has taken the place of its release's own bugs.
            let release = Release::of(config.model(), given.parts().variant);
            without.rules.splice(..0, release.as_ref().map_or_default(Release::fixes));
        }
        all.push(OwnChange { key: mutant.to_owned(), words: format!("the mutant `{mutant}`"), without });
    }
    all
}

/// True if the design has rules or a mutant of the user's.
pub(crate) fn is_changed(given: &Question, config: &ResolvedConfig) -> bool {
    !config.changed_rules.is_empty() || mutant_of(given, config.question()).is_some()
}

/// The mutant in the name, unless a fix has removed it.
fn mutant_of<'q>(given: &'q Question, design: &Question) -> Option<&'q str> {
    given.parts().mutant.filter(|mutant| design.parts().mutant == Some(mutant))
}

fn is_setting<S>(name: &str, config: &ResolvedConfig<S>) -> bool {
    config.bounds.iter().any(|key| key.has_kafka_name(name))
}

/// The design without the user's rules, mutant and Kafka settings, if it has any. `config` has its keys.
pub(super) fn baseline_of(given: &Question, config: &ResolvedConfig, registry: &Registry) -> Option<Question> {
    let has_settings = given.bounds.iter().chain(&given.rules).any(|(name, _)| is_setting(name, config));
    if !has_settings && config.changed_rules.is_empty() && given.parts().mutant.is_none() {
        return None;
    }
    let mut baseline = without_mutant(given, registry);
    baseline.rules.clear();
    baseline.bounds.retain(|(name, _)| !is_setting(name, config));
    Some(baseline)
}

/// Without its mutant, a name can select other bounds. So the result states each bound that differs.
fn without_mutant(given: &Question, registry: &Registry) -> Question {
    let mut question = Question { base: Name { mutant: None, ..given.parts() }.to_string(), ..given.clone() };
    let named = |base: &str| registry.configure(&Question { base: base.to_owned(), ..Question::default() });
    if question.base != given.base
        && let Ok(planted) = named(&given.base)
        && let Ok(plain) = named(&question.base)
    {
        let differing = planted.bounds.iter().filter(|key| plain.bound(&key.name).as_ref() != Some(&key.value));
        question.bounds.splice(..0, differing.map(|key| (key.name.clone(), text(&key.value))));
    }
    question
}

/// True if the cause with this name is the user's own rule, mutant or patch, or a bug whose fix those take away.
///
/// A bug that the baseline has too is never that, even if the user has changed the rule that would fix it.
pub(super) fn is_named_by(cause: &str, given: &Question, config: &ResolvedConfig, registry: &Registry) -> bool {
    let mutant = given.parts().mutant;
    let has_changed = |key: &str| {
        let mut own = config.changed_rules.iter().map(|(own, _)| own.as_str());
        own.any(|own| own == key || is_part_of(own, key) || is_part_of(key, own))
    };
    if mutant == Some(cause) || cause == Cause::Design(Repair::Patch).name("") {
        return true;
    }
    if let Some(key) = cause.strip_prefix("rule-") {
        return has_changed(key);
    }
    let base = Name { mutant: None, ..given.parts() }.to_string();
    let Ok(baseline) = registry.compared(&Question { base, ..Question::default() }) else { return false };
    let has_value =
        |(key, value): (&str, &str)| baseline.rules.iter().any(|rule| rule.name == key && text(&rule.value) == value);
    let is_undone = |bug: &'static Bug| {
        let has_fix = match bug.as_past() {
            Some(_) => Repair::within(bug, &baseline).is_none(),
            None => bug.fixed_rules().all(has_value),
        };
        let is_planted = mutant.is_some() && bug.mutant == mutant || has_changed(&bug.key());
        has_fix && (is_planted || bug.fixed_rules().any(|(key, _)| has_changed(key)))
    };
    Bug::all().filter(|bug| bug.cause_name() == cause).any(is_undone)
}
