//! Any values of the keys are either refused or safe.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use proptest::prelude::*;
use proptest::sample::Index;
use proptest::test_runner::RngSeed;
use serde_json::Value;

use super::Registry;
use super::custom::{Custom, Question};
use crate::engine::limits::{Limits, Silent};
use crate::engine::runs::Order;
use crate::engine::walks::Walks;
use crate::protocols::keys::{About, text};

static REGISTRY: LazyLock<Registry> = LazyLock::new(Registry::shipped);

fn custom(name: &str) -> Custom {
    Question::parse(name)
        .and_then(|question| REGISTRY.customize(&question))
        .unwrap_or_else(|error| panic!("{name}: {error}"))
}

fn values(keys: &[About]) -> Vec<(String, String)> {
    keys.iter().map(|key| (key.name.clone(), text(&key.value))).collect()
}

#[test]
fn every_registered_configuration_is_within_the_limits_and_keeps_its_name() {
    let mut problems = Vec::new();
    for subject in REGISTRY.subjects() {
        match REGISTRY.customize(&Question { base: subject.name().to_owned(), ..Question::default() }) {
            Ok(custom) => assert_eq!(custom.subject.name(), subject.name()),
            Err(error) => problems.push(format!("{}: {error}", subject.name())),
        }
    }
    assert!(problems.is_empty(), "{problems:#?}");
}

#[test]
fn the_limit_on_epochs_counts_those_that_a_mutant_adds() {
    let refused = REGISTRY.resolve("fencing/fixed+refusal-bumps/fail-over-and-session-timer:sessions=6").err();
    assert!(refused.expect("an error").to_string().contains("allowed: 1 to 14"));
}

#[test]
fn every_property_has_its_own_name() {
    let mut names = BTreeSet::new();
    for subject in REGISTRY.protocols.iter().map(|entry| &entry.subjects[0]) {
        for property in subject.properties() {
            let name = subject.property_name(property.id);
            assert!(name != property.id && names.insert(name), "{name}");
        }
    }
}

/// A value that is usually allowed and often at the limit.
fn candidate(schema: &Value, pick: Index, wild: u16) -> String {
    let schema = schema.get("anyOf").map_or(schema, |options| &options[0]);
    let schema = schema.get("items").unwrap_or(schema);
    if let Some(options) = schema["enum"].as_array() {
        return text(pick.get(options));
    }
    let most = schema["maximum"].as_u64().expect("a number has a limit");
    pick.get(&[0, 1, 1, 2, 3, most, most, most + 1, wild.into(), 256 + most]).to_string()
}

fn config() -> ProptestConfig {
    let default = ProptestConfig::default();
    let rng_seed = if default.rng_seed == RngSeed::Random { RngSeed::Fixed(1) } else { default.rng_seed };
    ProptestConfig { rng_seed, failure_persistence: None, max_shrink_iters: 30, ..default }
}

proptest! {
    #![proptest_config(config())]

    /// The models assert that what they pack fits, and test builds also check for overflow.
    #[test]
    fn random_bounds_are_refused_or_never_wrap(base: Index, changes in prop::collection::vec(any::<(Index, Index, u16)>(), 1..10), seed: u64) {
        let subjects: Vec<_> = REGISTRY.subjects().collect();
        let mut current = custom(base.get(&subjects).name());
        for (key, pick, wild) in changes {
            let at = key.index(current.bounds.len());
            let value = candidate(&current.bounds[at].schema, pick, wild);
            let name = format!("{}:{}={value}", current.subject.name(), current.bounds[at].name);
            if let Ok(changed) = REGISTRY.customize(&Question::parse(&name)?) {
                prop_assert!(text(&changed.bounds[at].value).split(',').all(|stored| stored == value), "{name}");
                current = changed;
            }
        }
        let name = current.subject.name();
        prop_assert_eq!(values(&custom(name).bounds), values(&current.bounds));
        let sampled = current.subject.with_walks(name.to_owned(), Some(Walks { seed, number: 3, steps: 200 })).expect("a subject");
        let walked = std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| sampled.count(Order::DepthFirst, 1, &Limits::default(), &Silent)));
        prop_assert!(walked.is_ok(), "{name}");
        if let Some(space) = current.subject.state_space() {
            prop_assert_eq!(space.audit(20).err(), None, "{}", name);
        }
    }
}
