//! `hunt`, `findings`, and the naming of findings in `check`. An experiment measures how much a hunt finds.

use serde_json::Value;

use crate::program::Folder;
use crate::questions::{expect, read};
use crate::seeded::sample;

pub(crate) fn entry(folder: &Folder, cause: &str) -> Value {
    let report = folder.report();
    let found = report["verdicts"].as_array().expect("a list").iter().find(|entry| entry["cause"] == cause);
    found.unwrap_or_else(|| panic!("no entry for {cause} in {report}")).clone()
}

/// The violations of the hunted design itself, as JSON.
fn violations(hunt: &str, code: i32, parts: &[&str]) -> String {
    let folder = Folder::new();
    expect(&folder, &format!("{hunt} --json r.json"), code, parts);
    let report = folder.report();
    let all = report["verdicts"].as_array().expect("a list").iter();
    all.flat_map(|one| ["configuration", "cause", "known_limit"].map(|key| one[key].to_string())).collect()
}

/// Hunts briefly without a violation. That may exhaust no search with the model's work.
pub(crate) fn hunt_briefly(folder: &Folder, arguments: &str) -> String {
    let (code, text) = folder.run(&format!("{arguments} --effort 1"));
    assert_eq!(code, if text.contains("NOTHING TESTED") { 2 } else { 0 }, "{text}");
    text
}

#[test]
fn a_hunt_shrinks_a_new_violation_to_a_question_that_every_command_accepts() {
    let folder = Folder::new();
    let flags = "--no-stored-paths --time-limit 600 --json r.json --junit j --markdown m --save saved";
    let hunt = format!("hunt fencing/fixed+revoked-at-once --until revoked-at-once {flags}");
    let text = expect(&folder, &hunt, 1, &["without the mutant revoked-at-once", "Not covered"]);
    // Besides the entry of the result, the cause is printed as soon as it is found.
    assert!(text.contains("\nFAIL  Introduced: ") && text.contains("\nAdded: "), "{text}");
    assert!(read(&folder, "j").contains("<failure") && read(&folder, "m").contains("FAILED"));
    let found = entry(&folder, "revoked-at-once");
    let [name, property] = ["configuration", "name"].map(|key| found[key].as_str().expect("text"));
    // Moving one partition once is enough, and no fault is needed.
    assert!(name.contains("/general:targets=1") && name.matches(':').count() <= 2, "{name}");
    let steps = format!("fails in {} steps", found["found"]["fails-in"]);
    expect(&folder, &format!("show {name} --violates {property}"), 0, &[&steps]);
    expect(&folder, "check --config saved", 1, &[property]);
    expect(&folder, "gallery --out g --config saved", 0, &[]);
    let mut pages = std::fs::read_dir(folder.0.path().join("g")).expect("a folder").flatten();
    assert!(pages.any(|page| std::fs::read_to_string(page.path()).is_ok_and(|text| text.contains("targets=1"))));
}

#[test]
fn a_changed_rule_is_the_cause_and_a_pinned_key_keeps_its_value() {
    let folder = Folder::new();
    let hunt = "hunt fencing/4.4 --rule commit_check=none --set commits=2 --until rule-commit_check --time-limit 600";
    expect(&folder, &format!("{hunt} --json r.json"), 1, &["--rule commit_check=assignment-epoch"]);
    let found = entry(&folder, "rule-commit_check");
    assert!(found["new"] == true && found["configuration"].as_str().expect("text").contains("commits=2"), "{found}");
}

#[test]
fn a_stated_violation_of_kafka_is_not_new() {
    let (folder, cause) = (Folder::new(), "limit-the-consumer-keeps-its-position-when");
    let hunt = format!("hunt consumer/4.4 --set recreations=1 --set unclean=0 --until {cause} --time-limit 600");
    expect(&folder, &format!("{hunt} --json r.json"), 1, &["Known limit: The consumer keeps", "topic=topic-id"]);
    assert_eq!(entry(&folder, cause)["new"], false);
}

#[test]
fn a_limit_of_a_fix_is_not_reported_for_a_design_without_that_fix() {
    let design = "compaction/fixed:watch=true:grain=steps:crashes=true:reader=read_committed:retention=2";
    let hunt = format!("hunt {design}:offsets=2:rolls=1:clock=3:producers=0 --time-limit 600");
    let (folder, until) = (Folder::new(), "--until limit-the-fix-stamps-only-tombstones-below");
    expect(&folder, &format!("{hunt} {until}"), 1, &["The fix stamps only"]);
    let found = violations(&format!("{hunt} --effort 1 --rule stamp=mapped"), 1, &[]);
    assert!(found.contains("length-of-the-round") && !found.contains("The fix stamps only"), "{found}");
}

#[test]
fn a_hunt_stops_at_a_finding_that_has_no_rule() {
    let design = "controller/kafka-4.4:brokers=2:replicas=2:down=B:writes=1:settings=1:crashes=1:lossy=true";
    let hunt = format!("hunt {design} --until minimum-change-forgets-replica --time-limit 600");
    expect(&Folder::new(), &hunt, 1, &["Known finding minimum-change-forgets-replica"]);
}

#[test]
fn a_violation_that_the_fixed_variant_has_in_larger_bounds_says_so() {
    let design = "compaction/fixed:offsets=1:rolls=1:clock=2:retention=1:producers=0:watch=true:replicas=1";
    let hunt = format!("hunt {design} --rule tombstones=checkpoint-list --until new --time-limit 600 --verbose");
    let text = expect(&Folder::new(), &hunt, 1, &[": idle-log-drops-tombstones is violated"]);
    assert!(text.split_whitespace().collect::<Vec<_>>().join(" ").contains("only delay a known limit: No cleaning"));
}

#[test]
fn a_hunt_without_a_violation_claims_only_what_it_searched() {
    let words =
        ["did not test what you asked for", "Only sampled", "Never enabled", "old message formats", "says nothing"];
    let text = hunt_briefly(&Folder::new(), "hunt replication/fixed --set writes=0 --set start.records=0 --verbose");
    assert!(words.iter().all(|word| text.contains(word)), "{text}");
}

#[test]
fn a_hunt_starts_with_the_smallest_size_that_its_pins_allow() {
    let folder = Folder::new();
    let mutant = "full-truncation-keeps-high-watermark";
    let hunt = format!("hunt gaps/fixed+{mutant} --set min.insync.replicas=2 --until {mutant} --time-limit 600");
    expect(&folder, &format!("{hunt} --no-stored-paths --json r.json"), 1, &[]);
    let coverage = folder.report()["coverage"].take();
    let exhausted = coverage["exhausted"].as_object().expect("a map");
    assert!(!exhausted.is_empty() && exhausted.keys().all(|name| !name.contains("brokers=")), "{coverage}");
    assert_eq!(coverage["walks"], 0);
}

#[test]
fn a_hunt_names_the_cause_of_bad_input() {
    for (arguments, cause) in [
        ("fencing", "PROTOCOL/VARIANT"),
        ("fencing/fixed/crash", "chooses the bounds"),
        ("fencin/fixed", "did you mean fencing"),
        ("fencing/kafka-9", "no variant"),
        ("fencing/fixed --set member=2", "did you mean members"),
        ("replication/4.4 --set min.insync.replicas=9", "1 to 4"),
        ("replication/4.4 --until lost-acks", "did you mean lost-ack"),
        ("fencing/4.4 --until lost-ack", "no cause `lost-ack`"),
        ("fencing/fixed --save /dev/null/d", "/dev/null/d"),
    ] {
        expect(&Folder::new(), &format!("hunt {arguments}"), 2, &[cause]);
    }
}

#[test]
fn check_names_a_finding_only_if_its_fix_removes_the_violation() {
    let folder = Folder::new();
    let causes = |name: &str, key: &str| -> Vec<Value> {
        expect(&folder, &format!("check {name} --json r.json"), 1, &[]);
        let mut causes: Vec<_> =
            folder.report()["verdicts"].as_array().expect("a list")[1..].iter().map(|one| one[key].clone()).collect();
        causes.dedup();
        causes
    };
    assert_eq!(causes("late-answer:elapses=3", "finding"), ["late-answer"]);
    // Two findings share this fix, and the bounds that the violation needs tell them apart.
    assert_eq!(causes("h2:commits=2", "finding"), ["late-commit-after-smaller-subscription"]);
    assert_eq!(causes("fencing/no-fencing/general:targets=1:commits=1", "finding"), [Value::Null]);
    // The late commit's fix also removes this violation, which has a stated cause of its own.
    let repeated_join = "fencing/kafka-4.4/static-leave-and-lost-answer:commits=0:transactions=0:fetches=0";
    assert_eq!(causes(repeated_join, "finding"), [Value::Null]);
    assert!(
        causes(repeated_join, "known_limit")
            .iter()
            .any(|cause| cause.as_str().is_some_and(|cause| cause.starts_with("H5")))
    );
    assert_eq!(
        causes("fencing/fixed/general:outside=1:max_size=1", "known_limit"),
        ["The group is full, which is fatal for the client."]
    );
}

#[test]
fn a_round_that_a_policy_change_aborts_is_a_known_limit_of_the_fix() {
    let bounds = "offsets=2:keys=2:rolls=1:clock=2:map_least=1:grain=steps:policies=2:watch=true:round_events=true";
    let check = format!("check compaction/fixed/general:{bounds} --format summary");
    expect(&Folder::new(), &check, 1, &["tombstone-removed (L2) fails in 16 steps: a known limit"]);
}

#[test]
fn a_seek_that_cancels_the_validation_after_a_restart_is_a_known_limit() {
    let bounds = "start.epoch=5:start.ends=2,1,0:start.read=2:unclean=1:appends=0,2,0:metadata=2:commits=1:restarts=1";
    let check = format!("check consumer/fixed/general:{bounds}:seeks=1:targets=offset-2-epoch-6 --format summary");
    expect(&Folder::new(), &check, 1, &["A seek replaces a position before its validation"]);
}

#[test]
fn a_mutant_is_found_although_the_fix_of_another_cause_disables_it() {
    let hunt = "hunt consumer/list-offsets-epoch+lists-current-epoch --until lists-current-epoch --time-limit 600";
    expect(&Folder::new(), &format!("{hunt} --no-stored-paths"), 1, &["lists-current-epoch."]);
}

#[test]
fn releases_and_findings_work_as_names() {
    let folder = Folder::new();
    for (name, listed) in [
        ("'consumer/3.9/*'", "consumer/kip-320/late-fetch"),
        ("'*/kafka-4.4.0/*'", "consumer/kip-320/late-fetch"),
        ("'*/fixed/general'", "consumer/strict/general"),
        ("replication/3.9.0/skipped-epoch", "replication/3.9.0/skipped-epoch"),
        ("replication/kafka-3.9.1/skipped-epoch", "replication/3.9.1/skipped-epoch"),
        ("lost-ack --set elr=true", "replication/kafka-4.4/skipped-epoch-then-failure:elr=true"),
    ] {
        expect(&folder, &format!("check --list {name}"), 0, &[listed]);
    }
    expect(&folder, "simulate h1 --depth 3", 0, &["fencing/kafka-4.3/two-members-two-targets"]);
}

#[test]
fn a_page_compares_with_the_one_rule_that_fixes_its_bug() {
    let folder = Folder::new();
    expect(&folder, "gallery --out g stale-abort-entry", 0, &[]);
    let page = read(&folder, "g/stale-abort-entry.html");
    for text in
        ["with --rule aborted=from-first-dirty", "does not violate", "Cleaner#buildOffsetMap", "demo deleted-key"]
    {
        assert!(page.contains(text), "{text}");
    }
}

#[test]
#[ignore = "runs in the release pass"]
fn a_third_broker_does_not_hide_a_regression() {
    let hunt = "hunt replication/fixed --effort 1 --fail-on new --until new --set replication.factor=3 --set min.insync.replicas=2";
    for rule in ["future_replica=asks-once", "KIP-279=undone", "KIP-903=undone"] {
        expect(&Folder::new(), &format!("{hunt} --rule {rule}"), 1, &["introduced  "]);
    }
}

#[test]
fn an_entry_lists_the_other_properties_of_its_cause() {
    let folder = Folder::new();
    expect(&folder, "hunt replication/kafka-4.4 --effort 1 --until committed-not-truncated --json r.json", 1, &[]);
    assert!(folder.report()["verdicts"].to_string().contains("committed-not-truncated"));
}

#[test]
fn the_property_of_until_has_its_steps_in_the_report() {
    for (design, property) in [("consumer/2.2.2", "no-false-out-of-range"), ("consumer/4.4", "no-record-skipped")] {
        let hunt = format!("hunt {design} --effort 2 --until {property}");
        let text = expect(&Folder::new(), &hunt, 1, &[&format!("--violates {property}")]);
        assert!(!text.contains("did not find"), "{text}");
    }
}

#[test]
fn a_hunt_says_that_it_missed_the_cause_of_until() {
    let hunt = "hunt consumer/4.4 --effort 1 --until truncation-throws";
    expect(&Folder::new(), hunt, 1, &["The hunt did not find truncation-throws."]);
}

/// A recreated topic also truncates the log, and most topics never leave their first epoch.
#[test]
fn a_truncation_needs_no_unclean_election() {
    let (folder, clean) = (Folder::new(), "--set unclean.leader.election.enable=false");
    let hunt = format!("hunt consumer/2.5.0 {clean} --rule KAFKA-10113=undone --effort 4 --until KAFKA-10113");
    expect(&folder, &hunt, 1, &["a planted bug that resembles KAFKA-10113"]);
    crate::findings::statuses(&folder, &format!("--release 2.5.0 {clean}"), &[("KAFKA-10113", "applies")]);
}

/// Validation also changes the steps with which the consumer skips the records of a recreated topic.
#[test]
fn an_entry_lists_no_property_of_another_cause() {
    for (flags, is_listed) in [("--set unclean=0 --set start.epoch=0", false), ("", true)] {
        let folder = Folder::new();
        let text = expect(&folder, &format!("hunt consumer/2.2.0 {flags} --effort 1 --json r.json"), 1, &[]);
        let report = folder.report();
        let entries = report["verdicts"].as_array().expect("a list").iter();
        let mut skipping = entries.filter(|entry| entry["properties"].to_string().contains("no-record-skipped"));
        assert_eq!(skipping.any(|entry| entry["cause"] == "KAFKA-7747"), is_listed, "{text}");
    }
}

#[test]
#[ignore = "runs in the release pass"]
fn a_setting_under_kafkas_name_keeps_its_value_unless_its_changes_are_asked_for() {
    let hunt =
        "hunt compaction/kafka-4.4 --effort 1 --fail-on new --set cleanup.policy=compact --set delete.retention.ms=1";
    let kept = violations(hunt, 0, &["cleanup.policy keeps its value"]);
    assert!(!kept.contains(":policies=") && !kept.contains(":altered="), "{kept}");
    assert!(violations(&format!("{hunt} --set policies=2"), 0, &[]).contains(":policies=2"));
}

#[test]
#[ignore = "runs in the release pass"]
fn the_controller_and_tiering_also_keep_their_settings() {
    let settings = [
        ("controller", "min.insync.replicas=2", ":settings="),
        ("controller", "eligible.leader.replicas.version=1", ":switches="),
        ("controller", "replication.factor=2", ":resizes="),
        ("tiering", "remote.storage.enable=true", ":switches="),
    ];
    for (model, setting, change) in sample(settings, 1) {
        let hunt = format!("hunt {model}/kafka-4.4 --effort 1 --fail-on new --set {setting}");
        let found = violations(&hunt, 0, &["keeps its value"]);
        assert!(!found.contains(change), "{found}");
    }
}

#[test]
#[ignore = "runs in the release pass"]
fn every_cause_is_in_the_users_own_design() {
    let hunt = "hunt fencing/fixed --rule commit_check=none --effort 1 --fail-on new --verbose";
    let text = expect(&Folder::new(), hunt, 1, &["FAIL  Introduced: no-zombie-commit is violated"]);
    for entry in text.split("\n\n").filter(|entry| entry.starts_with(['F', 'K']) && entry.contains("fails in")) {
        assert!(entry.contains("rule.commit_check=none") && entry.matches(":rule.").count() == 1, "{entry}");
    }
}
