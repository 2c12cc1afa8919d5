//! The embedded results agree with the models.

use fencepost_bugs::{Bug, KafkaRelease};
use fencepost_model::testing::bugs::{checked_on, claims_of, key, model_shows, unused_feature};
use fencepost_model::testing::embedded::{MODELS, Record, records};
use fencepost_model::testing::records::{checker, shown};
use fencepost_model::testing::settings::Effect;
use fencepost_registry::Registry;

#[test]
fn the_record_has_the_findings_that_the_models_show_in_recent_releases() {
    let registry = Registry::shipped();
    for release in [KafkaRelease::latest(), KafkaRelease::named("3.9.1").expect("a release")] {
        for finding in Bug::modelled_findings() {
            let is_shown = shown(finding, release, &registry).is_some();
            assert_eq!(
                model_shows(finding.name, release),
                is_shown,
                "{} in {release}; record `presence`",
                finding.name
            );
        }
    }
}

#[test]
fn a_search_confirms_a_true_claim_and_no_false_one() {
    let registry = Registry::shipped();
    let mut checker = checker(&registry);
    for (name, condition, effect, is_true) in [
        ("minimum-raised", "eligible.leader.replicas.version is 0", Effect::RulesOut, true),
        ("minimum-raised", "unclean.leader.election.enable is false", Effect::None, true),
        ("minimum-raised", "log.dirs has one entry", Effect::RulesOut, false),
        ("minimum-raised", "eligible.leader.replicas.version is 0", Effect::None, false),
        // It follows the switch to that value.
        ("elr-off-strands-partition", "eligible.leader.replicas.version is 0", Effect::RulesOut, false),
    ] {
        let bug = Bug::named(name).expect("a finding");
        let case = checker.case(bug, KafkaRelease::latest()).expect("a counterexample");
        assert_eq!(checker.confirms(bug, &case, condition, effect), is_true, "{name}: {}", key(condition, effect));
    }
}

#[test]
fn every_claim_of_a_finding_was_checked_on_some_release_or_names_a_needed_feature() {
    let mut unchecked = Vec::new();
    for bug in Bug::findings() {
        let claims = claims_of(bug).into_iter().filter(|(_, effect)| *effect != Effect::MakesRarer);
        let claims =
            claims.filter(|(condition, effect)| *effect == Effect::None || unused_feature(bug, condition).is_none());
        let claims = claims.filter(|(condition, effect)| checked_on(bug, condition, *effect).is_empty());
        unchecked.extend(claims.map(|(condition, effect)| format!("{}: {}", bug.name, key(condition, effect))));
    }
    assert!(unchecked.is_empty(), "check these claims, or drop them: {unchecked:#?}");
}

#[test]
fn each_stored_path_violates_its_property() {
    let registry = Registry::shipped();
    for Record { about, configuration, property, path } in MODELS.iter().flat_map(records) {
        let instance = registry.resolve(&configuration).expect("a configuration");
        let id = instance.properties()[instance.find_property(&property).expect("a property")].id;
        let violated = path.parse().ok().and_then(|path| instance.violated(&path).ok()).unwrap_or_default();
        assert!(violated.iter().any(|one| one.id == id), "{about} is stale; record `paths`");
    }
}

#[test]
fn each_known_limit_has_a_stored_path() {
    let mut missing = Vec::new();
    for model in MODELS {
        let stored: Vec<_> = records(model).into_iter().map(|record| record.about).collect();
        missing.extend(
            Bug::limits_of(model.name())
                .iter()
                .map(Bug::cause_name)
                .filter(|name| !stored.iter().any(|about| about == name)),
        );
    }
    assert_eq!(missing, [""; 0]);
}
