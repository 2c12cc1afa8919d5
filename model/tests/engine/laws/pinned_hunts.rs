//! Tries to refute each claim of "Impossible if" by a hunt with that setting pinned, beyond the bug's own bounds.
//!
//! A violation refutes a claim if the bug's own fix removes it. The bug's `needs` play no part, because they restate the claim.

use crate::seeded::play;
use crate::values::{hunted, with_effort};
use fencepost_bugs::{Bug, Status};
use fencepost_engine::keys::{is_on, text};
use fencepost_model::testing::bugs::{checked_on, claims_of, lines};
use fencepost_model::testing::cause::{Case, Repair, trigger_of};
use fencepost_model::testing::hunt::{Entry, Options, Plan};
use fencepost_model::testing::records::{bounds, checker};
use fencepost_model::testing::settings::Effect;
use fencepost_registry::config::Question;
use fencepost_registry::names::Name;
use fencepost_registry::{GENERAL, Registry};
use std::collections::HashMap;

const EFFORT: f64 = 4.0;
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

fn hunt(registry: &Registry, name: &str, options: Options) -> Vec<Entry> {
    let outcome = hunted(registry, &Question::parse(name).expect("a name"), options);
    assert!(outcome.cut.is_none() && outcome.seconds > 0.0, "the hunt of {name} did not finish");
    println!("{name}: {} causes", outcome.entries.len());
    outcome.entries.into_iter().map(|judged| judged.entry).collect()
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

/// The name of the design in which a hunt must not find the bug, or `None` if its model cannot express the condition.
fn design_of(registry: &Registry, bug: &'static Bug, condition: &str) -> Option<String> {
    let checker = checker(registry);
    let case = lines().into_iter().rev().find_map(|line| checker.case(bug, line))?;
    pinned(&case, condition)
}

/// The printed claims that a model has a key for.
fn claims() -> Vec<(&'static Bug, &'static str)> {
    let mut all = Vec::new();
    for bug in Bug::all() {
        for (condition, effect) in claims_of(bug) {
            let is_printed = effect == Effect::RulesOut && !checked_on(bug, condition, effect).is_empty();
            if is_printed && bounds(bug.protocol, condition).is_some() {
                all.push((bug, condition));
            }
        }
    }
    all
}

#[test]
fn no_hunt_finds_a_bug_that_its_settings_rule_out() {
    let registry = Registry::shipped();
    let claims = claims();
    assert!(claims.len() > 50, "{}", claims.len());
    println!("{} claims", claims.len());
    // Many claims have the same design. Each round through the claims has its own seed.
    let mut hunts = HashMap::new();
    let mut tried = 0;
    let played = play(1, |draw| {
        let (bug, condition) = *draw.item(&claims);
        let Some(name) = design_of(&registry, bug, condition) else { return };
        let seed = draw.seed.wrapping_add(draw.number / claims.len() as u64);
        let options = Options { seed, ..with_effort(EFFORT) };
        let entries = hunts.entry((name, seed)).or_insert_with_key(|(name, _)| hunt(&registry, name, options));
        if let Some(Entry { case, .. }) = entries.iter().find(|entry| shows(entry, bug)) {
            panic!("{} although {condition}: {} in {}", bug.name, case.property_id(), case.config.instance.name());
        }
        tried += 1;
    });
    assert!(tried >= played / 2, "only {tried} claims had a counterexample to start from");
}

#[test]
fn a_hunt_refutes_a_claim_that_holds_in_the_bugs_own_bounds() {
    let registry = Registry::shipped();
    let bug = Bug::named("epoch-of-an-emptied-marker").expect("a finding");
    let name = design_of(&registry, bug, "transaction.version is 1").expect("the model has that setting");
    let options = Options { until: Some(bug.name.to_owned()), ..with_effort(EFFORT) };
    assert!(hunt(&registry, &name, options).iter().any(|entry| shows(entry, bug)));
}
