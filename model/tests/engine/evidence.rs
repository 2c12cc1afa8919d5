//! Exit code 0 needs evidence for each question and each hunted design.

use std::fs;

use crate::program::Folder;
use crate::questions::{expect, read};

const REPORTS: &str = "--json r.json --junit j --markdown m";
const BUSY: &str = "fencing/fixed/general:commits=1";

fn write(folder: &Folder, name: &str, text: &str) {
    fs::write(folder.0.path().join(name), text).expect("written");
}

fn assert_red(folder: &Folder, code: i32, cause: &str) {
    assert_eq!(folder.report()["exit_code"], code);
    assert!(read(folder, "j").contains("<error") && read(folder, "m").contains(": FAILED"));
    for report in ["r.json", "j", "m"].map(|name| read(folder, name)) {
        assert!(report.contains(cause), "{report}");
    }
}

#[test]
fn a_question_without_work_or_a_fault_fails_in_every_model() {
    let folder = Folder::new();
    for model in ["replication", "controller", "gaps", "tiering", "compaction", "fencing", "classic", "consumer"] {
        write(&folder, "idle.yaml", &format!("configuration: {model}/4.4/general"));
        expect(&folder, &format!("check --config idle.yaml {REPORTS}"), 2, &["NOTHING TESTED", "--print-config"]);
        assert_red(&folder, 2, "bounds that allow that work");
    }
}

#[test]
fn one_question_does_not_vouch_for_another() {
    let folder = Folder::new();
    write(&folder, "idle.yaml", "configuration: replication/4.4/general\nrules: {truncation: high-watermark}");
    write(&folder, "busy.yaml", &format!("configuration: {BUSY}"));
    let text = expect(&folder, &format!("check --config busy.yaml idle.yaml {REPORTS}"), 2, &["(idle.yaml)"]);
    assert_eq!((text.matches("NOTHING TESTED").count(), read(&folder, "j").matches("<error").count()), (1, 1));
    assert!(!text.contains("All as expected"), "{text}");
}

#[test]
fn a_sample_needs_evidence_in_its_own_steps() {
    let folder = Folder::new();
    expect(&folder, "check replication/4.4/general:writes=1 --walks 1 --depth 1", 2, &["longer walks"]);
    expect(&folder, "check replication/4.4/general:writes=1 --walks 20", 0, &[]);
}

#[test]
fn work_a_violation_or_a_decided_expectation_is_evidence() {
    let folder = Folder::new();
    for (question, code) in [
        (BUSY, 0),
        ("replication/fixed/general:crashes=1,0", 2),
        ("fencing/no-fencing/general:sessions=1", 2),
        ("fencing/fixed/general:leaves=1", 0),
        ("tiering/fixed/empty-tier", 0),
        ("tiering/fixed/empty-tier:deletions=0", 2),
        ("fencing/fixed/general:targets=1\nexpect: {one-owner-per-partition: holds unconditionally}", 0),
        ("fencing/fixed/general:outside=1:max_size=1", 1),
        ("fencing/fixed/general\nexpect: {no-zombie-commit: not exercised}", 0),
        ("fencing/fixed/general\nexpect: {no-zombie-commit: not violated}", 2),
    ] {
        write(&folder, "q.yaml", &format!("configuration: {question}"));
        expect(&folder, "check --config q.yaml", code, &[]);
    }
    // The matrix pins what a row covers.
    expect(&folder, "check '*/fixed/general'", 0, &[]);
    expect(&folder, "check replication/4.4/general:min_isr=2 --time-limit 0", 4, &[]);
}

#[test]
fn a_hunt_without_a_violation_must_exhaust_a_search_with_work() {
    let folder = Folder::new();
    let keys = expect(&folder, "check classic/fixed/general --print-config", 0, &[]);
    let bounds = keys.split("\nset:\n").nth(1).expect("bounds").lines().take_while(|line| !line.starts_with("rules"));
    let pinned = bounds.filter_map(|line| line.split('#').next()?.trim().split_once(": "));
    let pinned: String = pinned.flat_map(|(key, value)| [" --set ", key, "=", value.trim()]).collect();
    let hunt = format!("hunt classic/fixed{pinned} --threads 1 {REPORTS}");
    expect(&folder, &format!("{hunt} --set sessions=1 --time-limit 1"), 2, &["Raise --time-limit"]);
    assert_red(&folder, 2, "searched in full had the model");
    // The hunt's own time limit loses nothing.
    expect(&folder, &format!("{hunt} --set commits=1 --no-stored-paths --time-limit 2"), 0, &["no violation"]);
}

#[test]
fn a_hunt_above_its_memory_limit_is_cut_short() {
    let folder = Folder::new();
    let text = expect(&folder, &format!("hunt gaps/fixed --memory-limit 1 {REPORTS}"), 4, &["--memory-limit"]);
    assert!(!text.contains("panicked"), "{text}");
    assert_red(&folder, 4, "memory limit");
}

#[test]
fn a_table_names_properties_by_name() {
    let folder = Folder::new();
    let text = expect(&folder, "check late-answer:elapses=3 --format table --json r.json", 1, &["finding late-answer"]);
    let name = folder.report()["verdicts"][1]["name"].as_str().expect("a name").to_owned();
    assert!(text.lines().any(|line| line.contains("FAILS in") && line.contains(&name)), "{text}");
    assert!(!text.contains("collisions"), "{text}");
}

#[test]
fn a_killed_findings_leaves_no_earlier_result() {
    let folder = Folder::new();
    expect(&folder, "findings --release 2.4 --json r.json", 0, &[]);
    assert!(folder.shell("mkfifo topics").status().expect("it starts").success());
    let mut child = folder.shell("fencepost-model findings --config topics --json r.json").spawn().expect("it starts");
    let _input = fs::File::create(folder.0.path().join("topics")).expect("the program opens the pipe");
    child.kill().and_then(|()| child.wait()).expect("it stops");
    assert_eq!(folder.report()["exit_code"], 4);
    assert!(read(&folder, "r.json").contains("did not finish"));
}
