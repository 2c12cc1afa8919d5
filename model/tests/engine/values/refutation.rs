//! Tries to refute each claim of "Impossible if" by a hunt with that setting pinned, beyond the bug's own bounds.
//!
//! A violation refutes a claim if the bug's own fix removes it. The bug's `needs` play no part, because they restate the claim.

use super::with_effort;
use fencepost_bugs::{Bug, Status};
use fencepost_engine::keys::{is_on, text};
use fencepost_model::testing::bugs::{checked_on, claims_of, lines};
use fencepost_model::testing::cause::{Case, Repair, trigger_of};
use fencepost_model::testing::hunt::{Entry, Hunt, Label, Options, Plan};
use fencepost_model::testing::records::{bounds, checker};
use fencepost_model::testing::settings::Effect;
use fencepost_registry::config::Question;
use fencepost_registry::names::Name;
use fencepost_registry::{GENERAL, Registry};
use std::collections::HashMap;

const EFFORT: u64 = 4;
/// A read from a deposed leader. The fixes of the bugs that skip records also remove it, but the claims are about
/// the skipped records, which other properties show. After a clean election, such a read returns committed records.
const STALE_READ: &str = "P5-zombie";

/// The design of `case` under the condition, or `None` if its model has no key for that setting.
fn pinned(case: &Case, condition: &str) -> Option<String> {
    let config = &case.config;
    let pins = bounds(config.model(), condition)?.split(':').filter(|pin| !pin.is_empty());
    let mut pins: Vec<_> = pins.map(str::to_owned).collect();
    // The claim is about a setting that keeps its value. `settings::exception` names the commands that bypass it.
    for key in &config.bounds {
        let changes_it = key.changes.is_some_and(|setting| condition.starts_with(setting));
        if changes_it || condition == "replication.factor is 1" && key.name == "reassignments" {
            pins.push(format!("{}={}", key.name, key.off()));
        }
    }
    // A hunt leaves these events off, but the bug needs them.
    for key in Plan::new(config, &[], &|_| true).off.into_keys() {
        let is_free = pins.iter().all(|pin| !pin.starts_with(&format!("{key}=")));
        pins.extend(
            config.bound(&key).filter(|value| is_free && is_on(value)).map(|on| format!("{key}={}", text(&on))),
        );
    }
    pins.insert(0, Name { bounds: GENERAL, ..case.question.parts() }.to_string());
    Some(pins.join(":"))
}

fn hunt(registry: &Registry, name: &str, seed: u64) -> Vec<Entry> {
    let options = Options { seed, ..with_effort(EFFORT) };
    let hunt = Question::parse(name).and_then(|question| Hunt::new(registry, question, options));
    let outcome = hunt.unwrap_or_else(|error| panic!("{name}: {error}")).run(Label::of(name), &mut |_, _| {});
    assert!(outcome.cut.is_none() && outcome.seconds > 0.0, "the hunt of {name} did not finish");
    println!("{name}: {} causes", outcome.entries.len());
    outcome.entries
}

fn shows(entry: &Entry, bug: &'static Bug) -> bool {
    // An entry has the most harmful violation of its cause.
    if entry.case.property_id() == STALE_READ {
        return false;
    }
    let named = entry.cause().reported_finding().map(|finding| finding.name);
    let named = named.or(entry.cause().kafka_bug().map(|bug| bug.name));
    let (fix, has_trigger) = match bug.status {
        Status::Finding => (Repair::of(bug), trigger_of(bug).is_on(&entry.case.events())),
        Status::Past => (Repair::of(bug), false),
        Status::Limit => (None, false),
    };
    // One rule can fix several bugs. Their events tell them apart.
    let is_fixed_by_it = fix.is_some() && entry.cause().repair() == fix && (entry.cause().is_new() || has_trigger);
    named == Some(bug.name) || is_fixed_by_it
}

/// Returns the number of claims that a model can express, and the refuted ones with their configurations.
fn refuted(claims: impl Iterator<Item = (&'static Bug, &'static str)>, seed: u64) -> (usize, Vec<String>) {
    let registry = Registry::shipped();
    let (checker, mut hunts) = (checker(&registry), HashMap::new());
    let (mut tried, mut refuted) = (0, Vec::new());
    for (bug, condition) in claims {
        let case = lines().into_iter().rev().find_map(|line| checker.case(bug, line));
        let Some(name) = case.and_then(|case| pinned(&case, condition)) else { continue };
        let entries = hunts.entry(name).or_insert_with_key(|name| hunt(&registry, name, seed));
        tried += 1;
        refuted.extend(entries.iter().find(|entry| shows(entry, bug)).map(|Entry { case, .. }| {
            format!("{} although {condition}: {} in {}", bug.name, case.property_id(), case.config.instance.name())
        }));
    }
    (tried, refuted)
}

#[test]
#[ignore = "runs in the regression run"]
fn no_hunt_finds_a_bug_that_its_settings_rule_out() {
    let printed = Bug::all().flat_map(|bug| {
        let is_printed = move |&(condition, effect): &_| {
            effect == Effect::RulesOut && !checked_on(bug, condition, effect).is_empty()
        };
        claims_of(bug).into_iter().filter(is_printed).map(move |(condition, _)| (bug, condition))
    });
    let seed = std::env::var("SEED").map_or(0, |seed| seed.parse().expect("SEED is a number"));
    let (tried, refuted) = refuted(printed, seed);
    println!("{tried} claims, seed {seed}");
    assert!(refuted.is_empty() && tried > 50, "{refuted:#?}");
}

#[test]
#[ignore = "runs in the regression run"]
fn a_hunt_refutes_a_claim_that_holds_in_the_bugs_own_bounds() {
    let bug = Bug::named("epoch-of-an-emptied-marker").expect("a finding");
    assert_eq!(refuted([(bug, "transaction.version is 1")].into_iter(), 0).1.len(), 1);
}
