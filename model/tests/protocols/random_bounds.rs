//! Tests that every value for a `--set` or `--rule` key is either rejected, or gives a model that runs without
//! panicking.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::LazyLock;

use fencepost_engine::keys::{About, text};
use fencepost_engine::limits::{Limits, Silent};
use fencepost_engine::protocol::Walks;
use fencepost_engine::runs::Order;
use fencepost_registry::Registry;
use fencepost_registry::config::{Question, QuestionError, ResolvedConfig};
use proptest::prelude::*;
use proptest::sample::Index;
use serde_json::Value;

/// A random change to a configuration: the index of a key, and two random inputs from which `candidate` picks its
/// value.
type Change = (Index, Index, u16);

static REGISTRY: LazyLock<Registry> = LazyLock::new(Registry::shipped);

fn config(name: &str) -> Result<ResolvedConfig, QuestionError> {
    REGISTRY.configure(&Question::parse(name).expect("a well-formed name"))
}

#[test]
fn every_registered_configuration_is_within_the_limits_and_keeps_its_name() {
    for name in REGISTRY.instances().map(|instance| instance.name()) {
        assert_eq!(config(name).expect(name).instance.name(), name);
    }
}

/// Applies changes to one configuration, and takes walks with a seed.
fn check(base: &str, changes: &[Change], seed: u64) {
    let mut current = config(base).expect(base);
    for &(key, pick, wild) in changes {
        let at = key.index(current.bounds.len());
        let value = candidate(&current.bounds[at].schema(), pick, wild);
        let name = format!("{}:{}={value}", current.instance.name(), current.bounds[at].name);
        if let Ok(changed) = config(&name) {
            assert!(text(&changed.bounds[at].value).split(',').all(|stored| stored == value), "{name}");
            current = changed;
        }
    }
    let name = current.instance.name();
    assert_eq!(values(&config(name).expect(name).bounds), values(&current.bounds));
    assert_eq!(&Question::parse(name).expect(name), current.question(), "a name reads back as its question");
    let with_walks = |walks| current.instance.with_walks(walks);
    let sampled = with_walks(Walks { seed, number: 3, steps: 200 });
    let walk = || sampled.count(Order::BreadthFirst, 1, &Limits::default(), &Silent);
    assert!(catch_unwind(AssertUnwindSafe(walk)).is_ok(), "{name}");
    assert_eq!(with_walks(Question::EXHAUSTIVE).state_space().expect(name).audit(20, false).err(), None, "{name}");
}

fn values(keys: &[About]) -> Vec<(String, String)> {
    keys.iter().map(|key| (key.name.clone(), text(&key.value))).collect()
}

#[test]
fn the_limit_on_epochs_counts_those_that_a_mutant_adds() {
    let refused = config("fencing/fixed+refusal-bumps/fail-over-and-session-timer:sessions=6").err();
    assert!(refused.expect("an error").to_string().contains("allowed: 1 to 14"));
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

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, max_shrink_iters: 30, ..ProptestConfig::default() })]

    /// The models assert that what they pack fits, and test builds also check for overflow.
    #[test]
    fn random_bounds_are_refused_or_never_wrap(base: Index, changes in prop::collection::vec(any::<Change>(), 1..10), seed: u64) {
        let instances: Vec<_> = REGISTRY.instances().collect();
        check(base.get(&instances).name(), &changes, seed);
    }
}
