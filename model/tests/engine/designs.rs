//! A design is written once: `hunt` takes it from question files.

use serde_json::Value;

use crate::answers::{with_files, words};
use crate::questions::{expect, read};

const HUNT: &str = "--effort 1 --fail-on new --json r.json";

#[test]
fn a_hunt_takes_a_files_variant_rules_and_settings_and_names_the_rest() {
    let question = "configuration: replication/4.4/starter-2\nrules: {KIP-903: undone}
set: {controlled.shutdown.enable: false, min_isr: 2, chosen: 1}";
    let folder = with_files(&[("q.yaml", question)]);
    let text = expect(&folder, &format!("hunt q.yaml {HUNT} --until new --junit j --markdown m"), 1, &[]);
    for report in [text, read(&folder, "j"), read(&folder, "m")].map(|report| words(&report)) {
        assert!(report.contains("lost its disk joins the ISR"), "{report}");
        assert!(report.contains("the bounds `starter-2`, `min_isr`, `chosen`. To keep `min_isr`, write `min.insync"));
    }
    assert_eq!(
        folder.report()["design"],
        "replication/4.4 --set controlled.shutdown.enable=false --rule KIP-903=undone"
    );
}

#[test]
fn a_hunt_does_not_ask_for_kafkas_name_of_a_key_that_the_file_already_uses() {
    for (keys, is_ignored) in [
        ("set: {min_isr: 2, min.insync.replicas: 2}", false),
        ("set: {min_isr: 2}\nrules: {min.insync.replicas: 2}", false),
        ("set: {min.insync.replicas: 1, min_isr: 2}", true),
    ] {
        let folder = with_files(&[("q.yaml", &format!("configuration: replication/fixed/starter-2\n{keys}"))]);
        // The memory limit ends the hunt at once.
        expect(&folder, &format!("hunt q.yaml {HUNT} --memory-limit 1"), 4, &[]);
        let ignored = folder.report()["ignored"].to_string();
        assert_eq!(ignored.contains("`min_isr`"), is_ignored, "{keys}: {ignored}");
    }
}

#[test]
fn a_cause_that_the_file_expects_is_not_new() {
    let question = "configuration: fencing/kafka-4.4/starter-2\nrules: {KIP-1251: undone}\n";
    for (expected, code) in [("", 1), ("expect: {S4: fails because KIP-1251}", 0), ("expect: {S4: fails}", 1)] {
        let folder = with_files(&[("q.yaml", &format!("{question}{expected}"))]);
        let text = expect(&folder, &format!("hunt q.yaml {HUNT} --until rule-commit_check"), code, &[]);
        assert_eq!(text.contains("Accepted by the file"), code == 0, "{text}");
    }
}

#[test]
fn each_distinct_design_is_hunted_once_and_again_with_more_events() {
    let folder = with_files(&[
        ("a.yaml", "configuration: gaps/fixed/starter-2"),
        ("b.yaml", "configuration: gaps/fixed/general\nset: {writes: 1}"),
        ("c.yaml", "configuration: gaps/fixed/general\nset: {min.insync.replicas: 2}"),
    ]);
    // The memory limit ends each hunt at once.
    folder.run("hunt . --more-events --memory-limit 1 --json r.json");
    let report = folder.report();
    let designs: Vec<_> = report["hunts"].as_array().expect("a list").iter().map(|one| &one["design"]).collect();
    let expected =
        ["", " --set unclean=true", " --set min.insync.replicas=2", " --set min.insync.replicas=2 --set unclean=true"];
    assert_eq!(designs, expected.map(|flags| Value::from(format!("gaps/fixed{flags}"))).each_ref());
}

#[test]
fn a_setting_that_rules_an_event_out_keeps_it_off() {
    let folder = with_files(&[(
        "q.yaml",
        "configuration: replication/fixed\nset: {unclean.leader.election.enable: false}\nsteps: [{produce: A}]",
    )]);
    folder.run("hunt q.yaml --more-events --memory-limit 1 --json r.json");
    assert_eq!(folder.report()["design"], "replication/fixed --set unclean.leader.election.enable=false");
}
