//! The files of the catalogue, and the names of its bugs and releases.

use fencepost_bugs::names::normalized;
use fencepost_bugs::testing::{FINDING_FILES, finding};
use fencepost_bugs::{Bug, history, release, resolve};
use fencepost_fixtures::Protocol;
use serde_json::Value;
use std::collections::BTreeSet;

fn missing(keys: &Value, required: &[&'static str]) -> Vec<&'static str> {
    required.iter().copied().filter(|key| keys.get(key).is_none()).collect()
}

#[test]
fn every_file_has_its_required_keys() {
    for (name, keys) in FINDING_FILES.iter() {
        let required =
            ["rank", "title", "impact", "protocol", "conditions", "cause", "fix", "kind", "harm", "likelihood"];
        assert_eq!(missing(keys, &required), [""; 0], "{name}");
    }
    for keys in history::FILE["bugs"].as_array().expect("a list") {
        let required = ["id", "protocol", "title", "impact", "harm", "since", "fixed"];
        assert_eq!(missing(keys, &required), [""; 0], "{}", keys["id"]);
    }
}

#[test]
#[should_panic = "findings/typo.json: unknown field `workarund`"]
fn an_unknown_key_names_its_file() {
    let _ = finding("typo", Box::leak(Box::new(serde_json::json!({"workarund": "None."}))));
}

#[test]
fn each_name_belongs_to_one_bug_and_selects_it() {
    let mut seen = BTreeSet::new();
    for bug in Bug::all() {
        assert!(seen.insert(normalized(bug.name)), "{}", bug.name);
        let selected = bug.reporting_finding().unwrap_or(bug);
        assert_eq!(Bug::named(&bug.name.to_uppercase()), Some(selected));
        assert_eq!(Bug::named(bug.cause_name()), Some(selected));
    }
}

#[test]
fn a_release_is_found_under_its_usual_names() {
    for name in [
        "4.4",
        "4.4.0",
        "v4.4.1",
        "4.4.x",
        "kafka-4.4",
        "kafka-4.4.0",
        "Kafka 4.4",
        "kafka_2.13-4.4.0.tgz",
        "apache/kafka:4.4.0",
        "latest",
    ] {
        assert_eq!(release(name), Some("4.4"), "{name}");
    }
    assert_eq!(release("0.10.2.1"), Some("0.10"));
    for name in ["4", "4.40", "4.4.", "4.4.0-mine", "9.9", "kafka"] {
        assert_eq!(release(name), None, "{name}");
    }
    let name = |protocol, name| resolve(protocol, name).map(|variant| variant.name);
    assert_eq!(name(Protocol::Compaction, "kafka-4.3"), Some("kafka-4.1"));
    assert_eq!(name(Protocol::Consumer, "strict"), Some("strict"));
    assert_eq!(name(Protocol::Replication, "4.0.0"), Some("kafka-4.0"));
    assert_eq!(name(Protocol::Replication, "4.0.1"), Some("kafka-4.4"));
    assert_eq!(name(Protocol::Fencing, "3.9.1"), None);
}
