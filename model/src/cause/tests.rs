//! A typo in a limit or a finding must not widen or disable it silently.

use super::{Limit, Repair, trigger_of};
use crate::engine::path::walk;
use crate::engine::protocol::{Catalogue, Protocol};
use crate::engine::world::World;
use crate::findings::FINDINGS;
use crate::protocols::classic::Classic;
use crate::protocols::compaction::Compaction;
use crate::protocols::consumer::Consumer;
use crate::protocols::controller::Controller;
use crate::protocols::fencing::Fencing;
use crate::protocols::gaps::Gaps;
use crate::protocols::replication::Replication;
use crate::protocols::tunable::Tunable;
use crate::registry::custom::{Question, configure};

fn all_names_exist<P: Tunable>() {
    let model = <P as Catalogue>::configurations().remove(0).protocol;
    let events = Protocol::events(&model).expect("the model has events").names(&model);
    let check = |owner: &str, names: Vec<&str>, rules: &[Option<&Repair>]| {
        assert!(!names.is_empty(), "{owner} has no trigger");
        for name in names {
            assert!(events.iter().any(|event| event == name), "{owner}: {} has no event `{name}`", P::NAME);
        }
        let question = Question { base: format!("{}/fixed/general", P::NAME), ..Question::default() };
        let refusal = configure::<P>(&super::repaired(&question, rules.iter().flatten().copied())).err();
        assert_eq!(refusal.map(|error| error.to_string()), None, "{owner}");
    };
    let limits = Limit::all(P::NAME);
    for limit in limits {
        check(&limit.cause, limit.trigger().names().collect(), &[limit.fix.as_ref(), limit.with.as_ref()]);
        for name in &limit.properties {
            assert!(model.properties().iter().any(|claim| claim.name() == name), "{}: `{name}`", limit.cause);
        }
        assert_eq!(limits.iter().filter(|other| other.name() == limit.name()).count(), 1, "{}", limit.name());
    }
    for finding in FINDINGS.iter().filter(|finding| finding.notes.protocol == P::NAME) {
        check(finding.name, trigger_of(finding).names().collect(), &[Repair::of(finding).as_ref()]);
        let question = Question::parse(finding.configuration).expect("a name");
        let model = configure::<P>(&question).map(|custom| custom.subject.protocol).expect("a configuration");
        let states = walk(&World::new(model.clone()), &finding.path.parse().expect("a path")).expect("it fits");
        let steps = Protocol::events(&model).expect("the model has events").of_path(&model, &states);
        let mut triggered = FINDINGS.iter().filter(|other| other.notes.rule == finding.notes.rule);
        let first = triggered.find(|other| trigger_of(other).is_on(&steps));
        assert_eq!(first.map(|first| first.name), Some(finding.name), "{steps:?}");
    }
}

#[test]
fn every_name_exists_and_each_finding_has_its_trigger_on_its_path() {
    all_names_exist::<Fencing>();
    all_names_exist::<Compaction>();
    all_names_exist::<Replication>();
    all_names_exist::<Controller>();
    all_names_exist::<Consumer>();
    all_names_exist::<Classic>();
    all_names_exist::<Gaps>();
}
