//! The bounds that a hunt plans to search.

use fencepost_engine::keys::About;
use fencepost_model::testing::embedded::{MODELS, Model};
use fencepost_model::testing::hunt::{Change, Permit, Plan, raised};
use fencepost_registry::Registry;
use fencepost_registry::config::{Question, ResolvedConfig};
use serde_json::json;

#[test]
fn each_plan_covers_every_key_and_each_fault_fits_a_size() {
    let registry = Registry::shipped();
    for protocol in MODELS.iter().map(Model::name) {
        let (plan, base) = (Plan::stored(protocol).expect("a plan"), format!("{protocol}/fixed/general"));
        let build = |change: Change| {
            registry.configure(&Question { base: base.clone(), bounds: change.0, ..Question::default() })
        };
        let (sizes, faults) =
            (|| plan.sizes.iter().chain(&plan.large).chain([&plan.smallest]), || plan.faults.values().flatten());
        for About { name, .. } in build(Change::default()).expect("valid").bounds {
            assert!(plan.knows(&name), "{protocol}: {name}");
        }
        for (key, Permit { when, property, with }) in &plan.permits {
            let ResolvedConfig { instance, bounds, .. } = build(Change::default()).expect("valid");
            let id = instance.properties()[instance.find_property(property).expect("a property")].id;
            assert!(instance.conditions().iter().any(|one| one.outside == when && one.properties.contains(&id)));
            assert!(bounds.iter().any(|known| known.name == *key), "{key}");
            assert!(with.iter().all(|faults| sizes().any(|size| build(size.clone().with(faults)).is_ok())));
        }
        for size in sizes()
            .chain(&plan.probes)
            .chain(&plan.long_probes)
            .chain(&plan.compared_sizes)
            .chain(&plan.compared_probes)
        {
            assert_eq!(build(size.clone()).err().map(|error| error.to_string()), None, "{size:?}");
        }
        for fault in faults() {
            assert!(plan.sizes.iter().any(|size| build(size.clone().with(fault)).is_ok()), "{fault:?}");
        }
    }
}

#[test]
fn a_pin_raises_the_smallest_size_only_as_far_as_it_must() {
    let registry = Registry::shipped();
    for (protocol, pins, expected) in [
        ("controller", "stops=1", "brokers=2 replicas=1 min_isr=1"),
        ("controller", "min_isr=2", "brokers=2 replicas=2"),
        ("controller", "min_isr=3", "brokers=3 replicas=3"),
        ("controller", "replicas=4", "brokers=4 min_isr=1"),
        ("controller", "late=C", "brokers=3 replicas=1 min_isr=1"),
        ("gaps", "min_isr=2", "writes=1 elections=1 shrinks=1"),
        ("gaps", "min_isr=3", "writes=1 elections=1 shrinks=1 brokers=3"),
        ("replication", "min_isr=3", "writes=1,0,0,0 brokers=3 start.isr=A,B,C"),
        ("replication", "min_isr=3:brokers=2", "writes=1,0,0,0"),
    ] {
        let pins = Change::try_from(pins.to_owned()).expect("a change").0;
        let base = format!("{protocol}/fixed/general");
        let build = |bounds| registry.configure(&Question { base: base.clone(), bounds, ..Question::default() });
        let is_valid = |size: &Change| build([&size.0[..], &pins].concat()).is_ok();
        let plan = Plan::new(&build(Vec::new()).expect("valid").into(), &pins, &is_valid);
        assert_eq!(plan.sizes[0].text(), expected, "{protocol} with {pins:?}");
    }
}

#[test]
fn each_budget_that_is_in_use_rises_by_itself() {
    assert_eq!(raised(&json!(2), &json!(0)), [json!(3)]);
    assert_eq!(raised(&json!([2, 0, 1]), &json!([0, 0, 0])), [json!([3, 0, 1]), json!([2, 0, 2])]);
    assert!(raised(&json!(0), &json!(0)).is_empty() && raised(&json!(["A", "B"]), &json!(["A"])).is_empty());
}
