//! The names and nouns that lead to a design, a bug or a key.

use fencepost_bugs::Bug;
use fencepost_engine::limits::Limits;
use fencepost_model::testing::cause::Diagnoser;
use fencepost_model::testing::embedded::{MODELS, Model};
use fencepost_model::testing::route::{
    NamedBug, Proposal, Violation, designs, inflected, kafka_bugs_named, keys_of, meant_keys, nouns_of,
};
use fencepost_registry::Registry;
use fencepost_registry::config::{Question, ResolvedConfig};
use fencepost_registry::names::Name;

#[test]
fn every_name_of_a_design_opens_that_design_in_any_spelling() {
    let registry = Registry::shipped();
    for (name, ours) in Proposal::names() {
        let spellings = [name.to_uppercase(), name.replace('-', "_"), format!("Consumer#{}()", name.replace('-', ""))];
        for spelling in spellings {
            assert_eq!(Proposal::named(&spelling).map(|(own, _)| own), Some(ours), "{spelling}");
        }
        assert!(kafka_bugs_named(name).is_empty(), "{name} is also the name of a bug");
        let proposal = &designs().proposals[ours];
        let instance = registry.resolve(&proposal.configuration).expect("a configuration");
        assert!(proposal.property.iter().all(|id| instance.find_property(id).is_ok()), "{ours}");
    }
    assert!(["", "seek(offset)", "find/offsets", "find-offsets*"].iter().all(|name| Proposal::named(name).is_none()));
}

/// A bug that Kafka has not fixed is a known limit.
#[test]
fn the_shortest_run_of_a_fixed_bug_has_that_bug_as_its_cause() {
    let registry = Registry::shipped();
    let diagnoser = Diagnoser::quick(&registry);
    let fixed = Bug::past().filter(|bug| !bug.fixed_in.is_empty());
    for bug in fixed.filter_map(NamedBug::of) {
        let Violation { instance, path, property } = bug.shortest.open(&registry, &Limits::default()).expect("a run");
        let case = diagnoser.case_at(instance.as_ref(), &path, property).expect("a violation");
        assert_eq!(diagnoser.diagnose(&case).kafka_bug(), bug.past(), "{}", bug.name());
    }
}

fn general(protocol: &str) -> ResolvedConfig {
    let question = Question { base: format!("{protocol}/fixed/general"), ..Question::default() };
    Registry::shipped().configure(&question).expect("every model has these bounds")
}

fn leads_to(config: &ResolvedConfig, words: &str, key: &str) -> bool {
    meant_keys(config, &words.replace(' ', "_")).is_some_and(|keys| keys.iter().any(|one| one.name == key))
}

#[test]
fn every_noun_and_every_fault_that_a_report_prints_leads_to_its_keys() {
    for config in MODELS.iter().map(Model::name).map(general) {
        assert!(nouns_of(&config).count() > 2, "{}", config.protocol);
        for noun in nouns_of(&config) {
            for (key, is_plural) in keys_of(&config, noun).into_iter().flat_map(|key| [(key, false), (key, true)]) {
                assert!(leads_to(&config, &inflected(noun.words(), is_plural), &key.name), "{noun:?}: {}", key.name);
            }
        }
        for fault in config.instance.observed().expect("it records events").faults {
            assert!(leads_to(&config, fault.words, &fault.key), "{}: {}", config.protocol, fault.words);
        }
    }
}

#[test]
fn every_noun_above_a_kips_table_leads_to_the_key_that_it_counts() {
    for (name, wording) in designs().kips.values().flat_map(|kip| &kip.promises) {
        let config = general(Name::of(name).protocol);
        for (key, words) in wording.bounds.split('{').filter_map(|part| part.split_once("} ")) {
            let noun = inflected(&words[..=words.find(')').expect("a noun has an ending")], true);
            assert!(leads_to(&config, &noun, key), "{name}: {noun}");
        }
    }
}
