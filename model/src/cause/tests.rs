//! A typo in a limit or a finding must not widen or disable it silently.

use super::{Limit, Repair, trigger_of};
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
    let limits = Limit::all(protocol);
    for limit in limits {
        check(&limit.cause, limit.trigger().names().collect(), &[limit.fix.as_ref(), limit.with.as_ref()]);
        for name in &limit.properties {
            let mut names = model.properties().into_iter().map(|property| model.property_name(property.id));
            assert!(names.any(|known| known == name), "{}: `{name}`", limit.cause);
        }
        assert_eq!(limits.iter().filter(|other| other.name() == limit.name()).count(), 1, "{}", limit.name());
    }
    for finding in FINDINGS.iter().filter(|finding| finding.notes.protocol == protocol) {
        check(finding.name, trigger_of(finding).names().collect(), &[Repair::of(finding).as_ref()]);
        let model = registry.resolve(finding.configuration).expect("a configuration");
        let steps = model.internal().expect("it is built in").events_on(&finding.path.parse().expect("a path"));
        let mut triggered = FINDINGS.iter().filter(|other| other.notes.rule == finding.notes.rule);
        let first = triggered.find(|other| trigger_of(other).is_on(&steps));
        assert_eq!(first.map(|first| first.name), Some(finding.name), "{steps:?}");
    }
}

#[test]
fn every_name_exists_and_each_finding_has_its_trigger_on_its_path() {
    let registry = Registry::shipped();
    for model in crate::embedded::MODELS {
        all_names_exist(&registry, model.name());
    }
}
