//! A typo in a limit or a finding must not widen or disable it silently.

use super::limits::Limits;
use super::{Lab, Repair, trigger_of};
use crate::findings::FINDINGS;
use crate::registry::Registry;
use crate::registry::custom::Question;

fn all_names_exist(registry: &Registry, protocol: &str) {
    let question = Question { base: format!("{protocol}/fixed/general"), ..Question::default() };
    let model = registry.customize(&question).expect("a configuration").subject;
    let events = model.internal().expect("it is built in").event_names();
    let check = |owner: &str, names: Vec<&str>, rules: &[Option<&Repair>]| {
        assert!(!names.is_empty(), "{owner} has no trigger");
        for name in names {
            assert!(events.iter().any(|event| event == name), "{owner}: {protocol} has no event `{name}`");
        }
        let refusal = registry.customize(&super::repaired(&question, rules.iter().flatten().copied())).err();
        assert_eq!(refusal.map(|error| error.to_string()), None, "{owner}");
    };
    let Limits { harms, limits } = Limits::of(protocol).expect("a file");
    // Only some configurations have an optional property.
    let own = registry.subjects().filter(|subject| subject.name().starts_with(&format!("{protocol}/")));
    let fullest = own.chain([&model]).max_by_key(|subject| subject.properties().len()).expect("a configuration");
    let mut properties: Vec<_> = fullest.properties().iter().map(|one| fullest.property_name(one.id)).collect();
    let mut listed: Vec<_> = harms.values().flatten().collect();
    properties.sort_unstable();
    listed.sort_unstable();
    assert!(limits.is_empty() || listed == properties, "`harms` of {protocol} must list each of {properties:?} once");
    for limit in limits {
        check(&limit.cause, limit.trigger().names().collect(), &[limit.fix.as_ref(), limit.with.as_ref()]);
        assert!(harms.contains_key(&limit.harm), "{}: `{}`", limit.cause, limit.harm);
        assert_eq!(limit.finding().map(|finding| finding.name), limit.finding.as_deref());
        assert_eq!(limits.iter().filter(|other| other.name() == limit.name()).count(), 1, "{}", limit.name());
    }
    for finding in FINDINGS.iter().filter(|finding| finding.notes.protocol == protocol) {
        check(finding.name, trigger_of(finding).names().collect(), &[Repair::of(finding).as_ref()]);
        let model = registry.resolve(finding.configuration).expect("a configuration");
        let script = model.internal().expect("it is built in").script(&finding.path.parse().expect("a path"));
        let question = Question::parse(finding.configuration).expect("a name");
        let property = model.find_property(finding.properties[0]).expect("a property");
        let case = Lab::quick(registry).case(question, property, &script).expect("a violation");
        let steps = case.events();
        let mut triggered = FINDINGS.iter().filter(|other| other.notes.rule == finding.notes.rule);
        let first = triggered.find(|other| case.fits(other, &steps));
        assert_eq!(first.map(|first| first.name), Some(finding.name), "{steps:?}");
    }
}

#[test]
fn every_name_exists_and_each_finding_has_its_trigger_and_conditions_on_its_path() {
    let registry = Registry::shipped();
    for model in crate::embedded::MODELS {
        all_names_exist(&registry, model.name());
    }
}

#[test]
fn a_limit_explains_no_worse_harm_than_its_own() {
    let harms_of = |property| -> Vec<_> {
        Limits::of("replication").expect("a file").violating(property).map(|limit| limit.harm.as_str()).collect()
    };
    assert!(harms_of("watermark-reaches-end").starts_with(&["stall"]) && harms_of("truncation-ends").contains(&"loss"));
    assert!(harms_of("no-acked-record-lost").iter().all(|harm| *harm == "loss"));
    assert_eq!(harms_of("one-leader-per-epoch"), [""; 0]);
}
