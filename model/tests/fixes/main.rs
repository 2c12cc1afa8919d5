//! Looks for the costs of our proposed rules, by comparing each with the latest release on the same events. The bounds are
//! small, so this cannot show that a rule is harmless.
//!
//! `conformance/evidence/patches/README.md` describes the method. `--nocapture` shows where each fix had an effect.

mod bounds;
mod harmful;
mod laws;
mod rules;
#[expect(dead_code, reason = "this program only takes samples")]
#[path = "../engine/seeded.rs"]
mod seeded;

use std::sync::LazyLock;

use fencepost_engine::comparison::{Comparison, Graph, Harmful, Scope, compare};
use fencepost_engine::limits::Limits;
use fencepost_registry::Registry;

use self::bounds::{Bounds, Size};
use self::rules::Fix;

/// A larger graph takes too much memory.
const MOST_STATES: u64 = 3_000_000;

static REGISTRY: LazyLock<Registry> = LazyLock::new(Registry::shipped);

fn graph(name: &str) -> Graph {
    let instance = REGISTRY.resolve(name).unwrap_or_else(|error| panic!("{name}: {error}"));
    let limits = Limits { states: Some(MOST_STATES), ..Limits::default() };
    instance.graph(&Scope::whole(&limits)).unwrap_or_else(|_| panic!("{name} is too large"))
}

/// `name` is the configuration of one of the graphs.
fn comparison(name: &str, baseline: &Graph, changed: &Graph) -> Comparison {
    let instance = REGISTRY.resolve(name).expect("a configuration");
    let properties: Vec<_> = instance.properties().iter().map(|one| instance.property_name(one.id)).collect();
    compare(baseline, changed, &properties, &Limits::default())
}

/// Compares a configuration with the same one under these changes, such as `:rule.elr_drains=true`.
fn compared(name: &str, changes: &str) -> Vec<Harmful> {
    comparison(name, &graph(name), &graph(&format!("{name}{changes}"))).harms
}

/// No fix may show a cost that is not listed. A fix must have an effect within the bounds that are listed for it, and the
/// fix of a finding within some of the large ones.
fn check(model: &str, size: Size) {
    let fixes: Vec<_> = Fix::all(model).into_iter().filter(|fix| !harmful::is_unsafe(&fix.rule)).collect();
    let (mut failures, mut effects) = (Vec::new(), vec![0; fixes.len()]);
    let (all_bounds, mut states) = (bounds::of(model, size), 0);
    for Bounds { bounds, only } in &all_bounds {
        let name = format!("{model}/latest/{bounds}");
        let release = graph(&name);
        states += release.states();
        let before: usize = effects.iter().sum();
        for (fix, effects) in fixes.iter().zip(&mut effects) {
            if only.as_ref().is_some_and(|key| !fix.rule.starts_with(key)) {
                continue;
            }
            let patched = graph(&format!("{name}{}", fix.changes()));
            if patched != release {
                *effects += 1;
                let harms = comparison(&name, &release, &patched)
                    .harms
                    .into_iter()
                    .filter(|harm| !harmful::is_recorded(model, &fix.rule, harm));
                failures.extend(harms.map(|harm| format!("{name}{} {harm}", fix.changes())));
            }
        }
        let idle = only.as_ref().filter(|_| effects.iter().sum::<usize>() == before);
        failures.extend(idle.map(|key| format!("{key} has no effect in {name}")));
    }
    println!("{model}: {} bounds, in which the release has {states} states", all_bounds.len());
    for (fix, effects) in fixes.iter().zip(effects) {
        println!("  {} has an effect within {effects}", fix.rule);
        let is_idle = effects == 0 && fix.has_finding && size == Size::Large;
        failures.extend(is_idle.then(|| format!("{} has no effect within any bounds", fix.rule)));
    }
    assert!(!fixes.is_empty() && failures.is_empty(), "{}", failures.join("\n"));
}

const MODELS: [&str; 8] =
    ["controller", "replication", "gaps", "tiering", "compaction", "fencing", "classic", "consumer"];

#[test]
fn no_fix_has_an_unlisted_cost_within_small_bounds() {
    for model in MODELS {
        check(model, Size::Small);
    }
}

#[test]
#[ignore = "runs in the release pass"]
fn no_fix_of_one_model_has_an_unlisted_cost_within_large_bounds() {
    check(seeded::sample(MODELS, 1)[0], Size::Large);
}
