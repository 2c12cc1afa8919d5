//! Reports say which faults and which work occurred, in every engine and format.

use serde_json::{Value, json};

use crate::hunt::hunt_briefly;
use crate::program::Folder;
use crate::questions::{expect, read};

/// A crash leaves the other ISR member as the leader, so no unclean election can follow.
const NEVER_UNCLEAN: &str = "replication/fixed/general:writes=1,0:crashes=1,0:unclean=1";
/// Fencing the only ISR member leaves the partition without a leader.
const UNCLEAN: &str = "replication/fixed/general:start.isr=A:writes=1,0:fences=1:fenced=A:unclean=1";
const WARNING: &str = "The key `unclean` enables a fault that never occurred";

fn summary(folder: &Folder, arguments: &str) -> Value {
    let (code, text) = folder.run(&format!("check {arguments} --json r.json"));
    let summary = folder.report()["verdicts"][0].take();
    assert!(code < 2 || summary["untested"].is_string(), "{arguments}: {text}");
    summary
}

fn flat(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn a_fault_that_the_user_enabled_and_that_never_occurs_is_untested_in_every_format() {
    let folder = Folder::new();
    for format in ["summary --verbose", "table"] {
        let check = format!("check {NEVER_UNCLEAN} --format {format} --json r.json --junit j --markdown m");
        expect(&folder, &check, 2, &[WARNING, "Did not occur: unclean elections"]);
    }
    assert!(["r.json", "j", "m"].iter().all(|file| read(&folder, file).replace('\\', "").contains(WARNING)));
    assert!(read(&folder, "m").contains("## Model check: FAILED"));
    expect(&folder, &format!("show {NEVER_UNCLEAN}"), 0, &[WARNING]);
    expect(&folder, &format!("show {NEVER_UNCLEAN} --violates P1d"), 1, &[WARNING]);
    expect(&folder, &format!("gallery --out g {NEVER_UNCLEAN}"), 2, &[WARNING]);
    assert!(!expect(&folder, &format!("check {UNCLEAN}"), 0, &[]).contains("Warning"));
}

#[test]
#[ignore = "runs in the release pass"]
fn every_engine_records_the_faults_that_occur_and_no_others() {
    let folder = Folder::new();
    // The convergence properties of replication suppose ISR shrinks and timeouts that these bounds do not have.
    for (name, occurred) in [
        (NEVER_UNCLEAN, json!(["broker crashes", "broker restarts"])),
        (UNCLEAN, json!(["unclean elections", "fencing a live broker"])),
        ("replication/fixed/general:writes=1,0:crashes=0,1:restarts=false:lossy=B", json!(["broker crashes"])),
        ("replication/fixed/general:writes=1,0:shrinks=1:split_fetches=true", json!(["ISR shrinks for lag"])),
        ("fencing/fixed/general:members=1:commits=1:leaves=1:rebalances=1", json!(["members leaving"])),
        ("classic/fixed/general:members=1:commits=1:sessions=1", json!(["session timeouts"])),
        ("compaction/fixed/general:rolls=1:forgets=1:replays=true", json!(["losing the cleaner's checkpoint"])),
        ("consumer/fixed/general:fails=1:late_hearing=true", json!(["lost connections"])),
    ] {
        for flags in [
            "--engine fencepost",
            "--engine symbolic",
            "--engine lean",
            "--engine stateright",
            "--workers 2",
            "--walks 100",
        ] {
            assert_eq!(summary(&folder, &format!("{name} {flags}"))["occurred_faults"], occurred, "{name} {flags}");
        }
    }
}

#[test]
fn a_sample_reports_only_its_own_steps() {
    let found = summary(&Folder::new(), &format!("{UNCLEAN} --walks 1 --depth 1"));
    assert!(found["absent_faults"].as_array().expect("a list").contains(&json!("unclean elections")), "{found}");
    assert!(!found["impossible_faults"].as_array().expect("a list").contains(&json!("unclean elections")), "{found}");
}

#[test]
fn an_unclean_election_is_reported_although_its_key_is_off() {
    // KIP-966 elects the last known leader once the only eligible replica has restarted uncleanly.
    let found =
        summary(&Folder::new(), "replication/fixed/general:brokers=1:start.isr=A:elr=true:crashes=1:unfences=1");
    assert!(found["occurred_faults"].as_array().expect("a list").contains(&json!("unclean elections")), "{found}");
    assert!(!found["impossible_faults"].as_array().expect("a list").contains(&json!("unclean elections")), "{found}");
}

#[test]
fn a_run_without_work_says_what_is_missing() {
    let folder = Folder::new();
    for (name, missing) in [
        ("replication/4.4/general --set min.insync.replicas=2", "No record was written"),
        (
            "replication/fixed/general:start.isr=A:start.records=1:min_isr=2 --walks 20 --depth 3",
            "No record was committed",
        ),
        ("fencing/fixed/general", "No offset was committed"),
        ("classic/fixed/general", "No offset was committed"),
        ("compaction/fixed/general", "The cleaner never cleaned"),
        ("consumer/fixed/general", "The consumer read no record"),
    ] {
        expect(&folder, &format!("check {name} --format table"), 2, &[&format!("Warning: {missing}")]);
    }
    expect(&folder, "check fencing/fixed/general:leaves=1", 0, &["Warning: No offset was committed"]);
    assert_eq!(summary(&folder, "fencing/fixed/general:commits=1")["warnings"], Value::Null);
}

#[test]
fn a_hunt_warns_about_a_pinned_fault_that_never_occurred() {
    let folder = Folder::new();
    let hunt =
        "hunt replication/fixed --set unclean=1 --set epochs=0 --set crashes=0 --set writes=0 --set start.records=0";
    let text = hunt_briefly(&folder, &format!("{hunt} --json r.json --junit j --markdown m"));
    for report in [text, read(&folder, "r.json"), read(&folder, "j"), read(&folder, "m")] {
        assert!(flat(&report).contains(WARNING) && report.contains("No record was written"), "{report}");
    }
    assert!(
        folder.report()["coverage"]["never_occurred"].as_array().expect("a list").contains(&json!("unclean elections"))
    );
}

#[test]
fn a_lean_search_says_what_it_skips_and_has_no_fingerprints() {
    let folder = Folder::new();
    let check = format!("check {UNCLEAN} --engine lean --format summary --json r.json");
    let text = expect(&folder, &check, 0, &["Not checked by the lean search: broker-epochs-monotonic"]);
    assert!(!text.contains("collisions"), "{text}");
    let report = folder.report();
    assert!(!report["verdicts"][0]["not_exercised"].as_array().expect("a list").contains(&json!("P6c")));
    assert_eq!(report["expected_collisions"], 0.0);
}

#[test]
fn a_table_states_each_note_once() {
    let text = expect(&Folder::new(), "check 'consumer/*/lost-suffix' --format table", 0, &[]);
    assert_eq!(text.matches("not checked after an unclean election").count(), 1, "{text}");
}
