//! The laws of the graphs and of their comparison, on seeded random designs of every model.

use fencepost_engine::comparison::{Avoided, Harm, Scope, Timing, differences};
use fencepost_engine::flags::ones;
use fencepost_engine::limits::{Limits, Silent};
use fencepost_engine::runs::Order;
use fencepost_engine::simulate::Random;
use fencepost_registry::ModelInstance;
use fencepost_registry::names::Name;

use crate::{MODELS, REGISTRY, comparison, graph};

const SMALL_STATES: u64 = 3_000;
const DESIGNS_PER_MODEL: usize = 5;

/// Random small configurations of a model that have a mutant, each with the name of the same one without it.
fn planted(model: &str) -> Vec<(String, String)> {
    let limits = Limits { states: Some(SMALL_STATES), ..Limits::default() };
    let names = REGISTRY.instances().map(|instance| Name::of(instance.name()));
    let mut names: Vec<_> = names.filter(|name| name.protocol == model && name.mutant.is_some()).collect();
    let mut random = Random::new(1, 0);
    let mut chosen = Vec::new();
    while let Some(index) = random.choose(names.len()).filter(|_| chosen.len() < DESIGNS_PER_MODEL) {
        let name = names.swap_remove(index);
        let pair = (name.to_string(), Name { mutant: None, ..name }.to_string());
        let fits = |name: &str| REGISTRY.resolve(name).is_ok_and(|one| one.graph(&Scope::whole(&limits)).is_ok());
        if fits(&pair.0) && fits(&pair.1) {
            chosen.push(pair);
        }
    }
    assert!(!chosen.is_empty(), "{model} has a small configuration with a mutant");
    chosen
}

/// The number of states, and the violated properties, according to Stateright's checker.
fn by_stateright(instance: &dyn ModelInstance) -> (u64, u64) {
    let counted = instance.count(Order::BreadthFirst, 1, &Limits::default(), &Silent);
    (counted.progress.unique, counted.failed)
}

#[test]
fn a_comparison_breaks_the_properties_that_two_checks_tell_apart() {
    let mut broken_in_all = 0;
    for (changed, baseline) in MODELS.iter().flat_map(|model| planted(model)) {
        let [with, without] = [&changed, &baseline].map(|name| REGISTRY.resolve(name).expect("a configuration"));
        let (states, failed) = by_stateright(with.as_ref());
        assert_eq!(graph(&changed).states() as u64, states, "{changed}");
        let found = comparison(&changed, &graph(&baseline), &graph(&changed)).harms;
        let in_bounds = found.iter().filter(|one| one.avoided == Avoided::InTheBounds).map(|one| one.harm);
        let broken = ones(failed & !by_stateright(without.as_ref()).1);
        let broken: Vec<_> =
            broken.map(|index| Harm::Violates(with.property_name(with.properties()[index].id))).collect();
        assert_eq!(in_bounds.collect::<Vec<_>>(), broken, "{changed}");
        broken_in_all += broken.len();
    }
    assert!(broken_in_all >= MODELS.len());
}

#[test]
fn a_harm_has_steps_that_show_it_and_is_found_again_on_their_events_alone() {
    let (limits, mut followed) = (Limits::default(), 0);
    for (changed, baseline) in MODELS.iter().flat_map(|model| planted(model)) {
        let [with, without] = [&changed, &baseline].map(|name| REGISTRY.resolve(name).expect("a configuration"));
        for harmful in comparison(&changed, &graph(&baseline), &graph(&changed)).harms {
            let violated = with.violated(&harmful.path).expect("the steps exist");
            assert!(ones(harmful.violated).all(|index| violated.contains(&with.properties()[index])), "{changed}");
            let Avoided::AfterTheEvents(timing) = harmful.avoided else { continue };
            let script = with.script(&harmful.path);
            let scope = Scope { timing, along: Some(&script), limits: &limits };
            let [old, new] = [&without, &with].map(|side| side.graph(&scope).expect("no limit is set"));
            assert!(
                comparison(&changed, &old, &new).harms.iter().any(|one| one.harm == harmful.harm),
                "{changed} {harmful}"
            );
            followed += 1;
        }
    }
    assert!(followed > 0);
}

#[test]
fn a_graph_without_a_race_shows_the_harms_that_the_whole_one_shows_without_a_race() {
    let limits = Limits::default();
    let scope = Scope { timing: Timing::AtRest, ..Scope::whole(&limits) };
    for (changed, baseline) in MODELS.iter().flat_map(|model| planted(model)) {
        let [old, new] =
            [&baseline, &changed].map(|name| REGISTRY.resolve(name).expect("a configuration").graph(&scope));
        let at_rest = comparison(&changed, &old.expect("no limit is set"), &new.expect("no limit is set")).harms;
        let whole = comparison(&changed, &graph(&baseline), &graph(&changed)).harms;
        for one in &whole {
            let is_at_rest = at_rest.iter().any(|other| other.harm == one.harm);
            if let Avoided::AfterTheEvents(timing) = one.avoided {
                assert_eq!(is_at_rest, timing == Timing::AtRest, "{changed} {one}");
            }
        }
        assert!(at_rest.iter().all(|one| whole.iter().any(|other| other.harm == one.harm)), "{changed}");
    }
}

/// With this rule, the consumer looks up a position and then seeks to it, which Kafka does in one step.
#[test]
fn an_event_that_only_the_change_allows_is_listed() {
    let name = "consumer/strict/look-up-then-seek";
    let unmatched = |rule: &str| comparison(name, &graph(name), &graph(&format!("{name}{rule}"))).unmatched;
    assert!(unmatched("").is_empty() && !unmatched(":rule.lookup=find-then-seek").is_empty());
}

#[test]
fn swapping_the_designs_swaps_what_clients_see() {
    let limits = Limits::default();
    let mut seen = 0;
    for (changed, baseline) in MODELS.iter().flat_map(|model| planted(model)) {
        let [old, new] = [&baseline, &changed].map(|name| graph(name));
        assert!(differences(&old, &old, &limits).is_empty(), "{baseline}");
        let forward = differences(&old, &new, &limits);
        let backward = differences(&new, &old, &limits);
        let shortest = |all: &[fencepost_engine::comparison::Difference]| all.iter().map(|one| one.history.len()).min();
        assert_eq!(shortest(&forward), shortest(&backward), "{changed}");
        seen += forward.len();
    }
    assert!(seen >= 4);
}

/// This fix replaces a fatal error with a rejected commit.
#[test]
fn a_rejection_that_only_the_change_has_is_a_difference_and_no_harm() {
    let name = "fencing/latest/general:commits=1:leaves=1:returns=1:statics=a";
    let [old, new] = ["", ":rule.static_rejoin=accepted"].map(|rule| graph(&format!("{name}{rule}")));
    assert!(comparison(name, &old, &new).harms.is_empty());
    let outputs: Vec<_> =
        differences(&old, &new, &Limits::default()).into_iter().filter_map(|one| one.without).collect();
    assert!(outputs.iter().any(|one| one.text.contains("UNRELEASED_INSTANCE_ID")), "{outputs:?}");
}
