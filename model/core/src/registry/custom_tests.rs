//! Tests that every value for a `--set` or `--rule` key is either rejected, or gives a model that runs without
//! panicking.
//!
//! These tests avoid the registry, which would compile every search and exporter a second time.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::LazyLock;

use proptest::prelude::*;
use proptest::sample::Index;
use serde_json::Value;

use super::custom::{Custom, Question, QuestionError, configure};
use super::shipped::SHIPPED;
use crate::engine::keys::{About, text};
use crate::engine::limits::{Limits, Silent};
use crate::engine::protocol::{Configuration, Walks};
use crate::engine::survey::StateSpace;
use crate::engine::walks;
use crate::protocols::classic::Classic;
use crate::protocols::controller::Controller;
use crate::protocols::gaps::Gaps;
use crate::protocols::tla::{self, Tla, async_isr::AsyncIsr};
use crate::protocols::tunable::Tunable;
use crate::protocols::{compaction::Compaction, consumer::Consumer, fencing::Fencing, replication::Replication};

/// A random change to a configuration: the index of a key, and two random inputs from which `candidate` picks its
/// value.
type Change = (Index, Index, u16);
/// Applies changes to one configuration, and takes walks with a seed.
type Check = Box<dyn Fn(&[Change], u64) + Send + Sync>;

static CHECKS: LazyLock<Vec<Check>> = LazyLock::new(|| {
    let protocols: [_; SHIPPED.len()] = [
        checks::<Fencing>(StateSpace::cached),
        checks(Compaction::state_space),
        checks::<Replication>(StateSpace::cached),
        checks::<Consumer>(StateSpace::cached),
        checks::<Tla<tla::variants::Replication>>(StateSpace::single),
        checks::<Tla<AsyncIsr>>(StateSpace::single),
        checks::<Classic>(StateSpace::cached),
        checks::<Gaps>(StateSpace::single),
        checks::<Controller>(StateSpace::unshared),
    ];
    protocols.into_iter().flatten().collect()
});

fn custom<P: Tunable>(name: &str) -> Result<Custom<Configuration<P>>, QuestionError> {
    configure(&Question::parse(name).expect("a well-formed name"))
}

/// Builds the checks for a protocol's configurations. Also asserts that every registered configuration is within the
/// limits and keeps its name.
fn checks<P: Tunable>(space: fn(&P) -> StateSpace) -> Vec<Check> {
    let of = |Configuration { name, .. }| -> Check {
        assert_eq!(custom::<P>(&name).expect(&name).subject.name, name);
        Box::new(move |changes, seed| check(&name, space, changes, seed))
    };
    P::configurations().into_iter().map(of).collect()
}

fn check<P: Tunable>(base: &str, space: fn(&P) -> StateSpace, changes: &[Change], seed: u64) {
    let mut current = custom::<P>(base).expect(base);
    for &(key, pick, wild) in changes {
        let at = key.index(current.bounds.len());
        let value = candidate(&current.bounds[at].schema, pick, wild);
        let name = format!("{}:{}={value}", current.subject.name, current.bounds[at].name);
        if let Ok(changed) = custom(&name) {
            assert!(text(&changed.bounds[at].value).split(',').all(|stored| stored == value), "{name}");
            current = changed;
        }
    }
    let Configuration { name, protocol, .. } = current.subject;
    assert_eq!(values(&custom::<P>(&name).expect(&name).bounds), values(&current.bounds));
    let walk = || walks::count(&protocol, Walks { seed, number: 3, steps: 200 }, &Limits::default(), &Silent);
    assert!(catch_unwind(AssertUnwindSafe(walk)).is_ok(), "{name}");
    assert_eq!(space(&protocol).audit(20).err(), None, "{name}");
}

fn values(keys: &[About]) -> Vec<(String, String)> {
    keys.iter().map(|key| (key.name.clone(), text(&key.value))).collect()
}

#[test]
fn the_limit_on_epochs_counts_those_that_a_mutant_adds() {
    let refused = custom::<Fencing>("fencing/fixed+refusal-bumps/fail-over-and-session-timer:sessions=6").err();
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
        base.get(&CHECKS)(&changes, seed);
    }
}
