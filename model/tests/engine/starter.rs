//! The question file that a new user starts from guards something.

use fencepost_engine::limits::{Limits, Silent};
use fencepost_registry::Registry;
use serde_json::{Value, json};

use crate::program::Folder;
use crate::questions::{expect, read};
use crate::seeded::sample;

/// Checks the printed file, and returns the unsafe change that it names.
fn guards_its_property(design: &str, bounds: &str) -> String {
    let folder = Folder::new();
    expect(&folder, &format!("check {design}/{bounds} --print-config > q.yaml"), 0, &[]);
    let file = read(&folder, "q.yaml");
    assert!(file.contains("\nunconditional: true\n"), "{file}");
    let (_, change) = file.lines().find_map(|line| line.split_once("--config FILE ")).expect("an unsafe change");
    let property = file.lines().last().and_then(|line| line.trim().strip_suffix(": holds")).expect("a property");

    expect(&folder, "check --config q.yaml --threads 1 --json r.json", 0, &[]);
    let summary = folder.report()["verdicts"][0].take();
    // Missing work, and a fault that never occurs, are warnings.
    assert!(summary["warnings"].is_null() && summary["occurred_faults"] != json!([]), "{summary}");

    expect(&folder, &format!("check --config q.yaml {change} --threads 1 --json r.json"), 1, &[]);
    let report = folder.report();
    let is_violated = |verdict: &Value| verdict["name"] == property && verdict["as_expected"] == false;
    assert!(report["verdicts"].as_array().expect("a list").iter().any(is_violated), "{report}");
    change.to_owned()
}

#[test]
fn unclean_elections_fail_the_starter_of_replication() {
    assert_eq!(guards_its_property("replication/kafka-4.4", "starter-2"), "--set unclean.leader.election.enable=true");
}

#[test]
#[ignore = "runs in the release pass"]
fn the_starter_of_every_other_model_passes_and_fails_with_its_unsafe_change() {
    let listing = expect(&Folder::new(), "check --list '*/general'", 0, &[]);
    let protocols: Vec<_> =
        listing.lines().filter_map(|line| line.split([' ', '/']).filter(|word| !word.is_empty()).nth(1)).collect();
    assert!(protocols.len() >= 7, "{listing}");
    for protocol in sample(protocols.into_iter().filter(|protocol| *protocol != "replication"), 1) {
        guards_its_property(&format!("{protocol}/kafka-4.4"), "starter-2");
    }
}

#[test]
fn the_starter_of_compaction_also_guards_the_fixed_variant() {
    guards_its_property("compaction/fixed", "starter-2");
}

#[test]
#[ignore = "runs in the release pass"]
fn the_other_starters_also_guard_their_fixed_variants() {
    for protocol in ["replication", "consumer", "fencing", "classic", "controller", "gaps", "tiering"] {
        guards_its_property(&format!("{protocol}/fixed"), "starter-2");
    }
}

#[test]
fn only_the_starter_bounds_are_unconditional_unless_the_name_says_otherwise() {
    let (folder, unclean) = (Folder::new(), "consumer/kip-320/starter:unclean=1:appends=0,0,0");
    expect(&folder, &format!("check {unclean}"), 1, &["consumed-record-kept"]);
    let lenient = format!("{unclean}:unconditional=false");
    expect(&folder, &format!("check {lenient}"), 0, &[":unconditional=false", "Not checked after an unclean election"]);
    expect(&folder, &format!("check {lenient} --print-config"), 0, &["\nunconditional: false\n"]);
    let general = expect(&folder, "check consumer/kip-320/general --print-config", 0, &["\nunconditional: false\n"]);
    assert!(general.ends_with("expect:\n"), "{general}");
}

#[test]
fn the_starters_reject_the_designs_before_the_five_kips() {
    let registry = Registry::shipped();
    for (design, property) in [
        ("replication/high-watermark", "isr-has-committed"),
        ("replication/kip-101", "isr-has-committed"),
        ("replication/kip-279", "isr-has-committed"),
        ("consumer/no-epoch", "no-zombie-read"),
        ("compaction/segment-mtime", "delete-retention-honoured"),
        ("fencing/kafka-4.2", "owner-commit-accepted"),
    ] {
        let instance = registry.resolve(&format!("{design}/starter-2")).expect("a configuration");
        let found =
            instance.shortest(instance.find_property(property).expect("a property"), &Limits::default(), &Silent);
        assert!(found.path.is_some(), "{design}");
    }
}

#[test]
#[ignore = "runs in the release pass"]
fn the_starter_with_three_brokers_does_what_its_header_says() {
    assert_eq!(guards_its_property("replication/kafka-4.4", "starter-3-brokers"), "--rule KIP-279=undone");
    // Without fencing, the searches have a subset of the starter's paths, and are far smaller.
    for design in ["high-watermark", "kip-101", "kip-279"] {
        expect(&Folder::new(), &format!("show replication/{design}/starter-3-brokers:fences=0 --violates P1c"), 0, &[]);
    }
    expect(&Folder::new(), "check replication/4.4/starter-3-brokers:fences=0 --set writes=1,0,0", 1, &["lost-ack"]);
}

#[test]
fn the_starter_with_three_brokers_names_what_it_avoids() {
    let parts = ["brokers: 3", "min_isr: 2", "avoid the finding lost-ack", "run `hunt` too", "unconditional: true"];
    expect(&Folder::new(), "check replication/4.4/starter-3-brokers --print-config", 0, &parts);
}

#[test]
fn the_first_starter_leads_to_the_latest() {
    expect(&Folder::new(), "check replication/4.4/starter --print-config", 0, &["start from the bounds `starter-2`"]);
}
