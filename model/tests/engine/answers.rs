//! A name keeps its meaning under every flag, and every format gives the same answer.

use std::fs;

use serde_json::Value;

use crate::program::Folder;
use crate::questions::{expect, read};
use crate::seeded::sample;

const UNDONE: &str = "configuration: replication/kafka-4.4/fast-fail-over\nrules: {KIP-279: undone}";
const STORY: &str = "configuration: replication/1.1\nset: {start.records: 1}
steps: [{hold: [A, B]}, {produce: A}, {elect: B}, {produce: B}, {elect: A}, {produce: A}]";

pub(crate) fn with_files(files: &[(&str, &str)]) -> Folder {
    let folder = Folder::new();
    for (name, text) in files {
        fs::write(folder.0.path().join(name), text).expect("written");
    }
    folder
}

pub(crate) fn words(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

fn verdicts(folder: &Folder, arguments: &str) -> (i32, Vec<[Value; 4]>) {
    let (code, _) = folder.run(&format!("check {arguments} --json r.json"));
    let keys = |one: &Value| ["configuration", "property", "found", "as_expected"].map(|key| one[key].clone());
    (code, folder.report()["verdicts"].as_array().expect("a list").iter().map(keys).collect())
}

fn assert_idle_flags_change_nothing(names: &[(&str, &str, i32)], flags: &[&str]) {
    let folder = with_files(&[("q.yaml", UNDONE)]);
    for (name, bound, code) in names {
        let plain = verdicts(&folder, name);
        assert!(plain.0 == *code && plain.1.len() > 1, "{name}: {plain:?}");
        for flag in flags.iter().map(|flag| flag.replace("BOUND", bound)) {
            assert_eq!(verdicts(&folder, &format!("{name} {flag}")), plain, "{name} {flag}");
        }
    }
}

/// A KIP, a ticket, a finding, a release, a story and a file, each with a bound at its own value and its exit code.
const NAMES: [(&str, &str, i32); 6] = [
    ("KIP-279", "start.leader=A", 0),
    ("KAFKA-13141", "replication.factor=2", 0),
    ("late-answer", "recreations=0", 0),
    ("replication/1.1/fast-fail-over", "brokers=2", 1),
    ("stories/kip-279", "min.insync.replicas=1", 0),
    ("q.yaml", "unclean.leader.election.enable=false", 1),
];

#[test]
fn a_bound_that_changes_nothing_changes_no_verdict() {
    assert_idle_flags_change_nothing(&NAMES, &["--set BOUND"]);
}

#[test]
#[ignore = "runs in the release pass"]
fn no_other_flag_that_changes_nothing_changes_a_verdict() {
    let kips = [
        ("KIP-101", "brokers=2", 0),
        ("KIP-320", "fails=0", 0),
        ("KIP-534", "keys=2", 0),
        ("KIP-1251", "members=2", 0),
    ];
    assert_idle_flags_change_nothing(&sample(kips, 1), &["--set BOUND"]);
    assert_idle_flags_change_nothing(
        &sample(NAMES, 1),
        &["--walks 0", "--threads 1", "--verbose", "--engine fencepost"],
    );
}

#[test]
fn a_kip_keeps_its_table_within_your_own_bounds_conditions_and_walks() {
    let folder = Folder::new();
    for (arguments, heading) in [
        ("KIP-279 --set preferred=1", "at most 2 elections, with preferred=1 ("),
        ("KIP-279:writes=2", "every order of events for 2 brokers, 4 new records"),
        ("KIP-279 --unconditional", "with --unconditional ("),
        ("KIP-279 --walks 3000", "only 3000 random orders"),
    ] {
        let text =
            expect(&folder, &format!("check {arguments}"), 0, &["KIP-279 stops logs from diverging", "with KIP-279"]);
        assert!(words(&text).contains(heading), "{text}");
    }
    let text = words(&expect(&folder, "check KAFKA-13141 --set expires=true", 0, &["expires=true"]));
    assert!(text.contains("With its fix alone"), "{text}");
}

#[test]
fn the_totals_do_not_print_the_id_of_a_known_limit() {
    expect(&Folder::new(), "check KIP-534", 0, &["Known limit: No cleaning", "2 properties fixed, 1 left, 0 broken"]);
}

/// Only a consumer that validates its position can get the late response of `late-answer`.
#[test]
fn a_property_that_failed_before_is_not_broken_by_an_added_bug() {
    expect(
        &Folder::new(),
        "check KIP-320",
        0,
        &["2 properties fixed, 1 left to late-answer, 0 broken, 1 with an added bug"],
    );
}

#[test]
fn a_bound_applies_to_those_tables_of_a_kip_that_have_it() {
    let folder = Folder::new();
    for (bound, model) in [("elapses=5", "consumer"), ("preferred=B", "consumer"), ("preferred=2", "replication")] {
        let text = expect(&folder, &format!("check KIP-320 --list --set {bound}"), 0, &[bound]);
        assert!(text.lines().filter(|line| line.contains(bound)).all(|line| line.contains(&format!(" {model}/"))));
    }
    expect(&folder, "check KIP-320 --set brokers=4", 2, &["KIP-320 in consumer/", "2 to 3"]);
}

#[test]
fn bounds_that_do_not_show_the_bug_test_nothing() {
    let folder = Folder::new();
    for arguments in ["KIP-279 --set chosen=1", "KAFKA-6361 --set chosen=1", "KIP-1251 --set targets=0"] {
        let text = expect(&folder, &format!("check {arguments} --junit j"), 2, &["too small to show the bug"]);
        assert!(!text.contains("\nPASS") && read(&folder, "j").contains("<error"), "{text}");
    }
    expect(&folder, "check KIP-279 --walks 1 --depth 2", 2, &["walks do not show the bug"]);
}

/// Opens each failing cell of the KIP's tables, and compares the lengths.
fn assert_cells_open(kip: &str, flags: &str) {
    let folder = Folder::new();
    let table = expect(&folder, &format!("check {kip} {flags} 2>/dev/null"), 0, &[]);
    let mut opened = 0;
    for row in table.lines().filter(|line| line.starts_with("  ") && line.contains("FAIL, ")) {
        let mut cells = row.split("  ").map(str::trim).filter(|cell| !cell.is_empty());
        let property = cells.next().expect("a row starts with its property");
        for (cell, column) in cells.zip(["", "--column with", "--column latest"]) {
            let Some(steps) = cell.strip_circumfix("FAIL, ", " steps") else {
                continue;
            };
            let show = format!("show {kip} --violates {property} {column} {flags}");
            expect(&folder, &show, 0, &[&format!("fails in {steps} steps")]);
            opened += 1;
        }
    }
    assert!(opened >= 1, "{table}");
}

#[test]
fn every_failing_cell_opens_by_the_kips_name() {
    assert_cells_open("KIP-279", "--set preferred=1");
}

#[test]
#[ignore = "runs in the release pass"]
fn every_failing_cell_of_the_other_kips_opens() {
    for kip in sample(["KIP-101", "KIP-320", "KIP-534", "KIP-1251"], 2) {
        assert_cells_open(kip, "");
    }
}

#[test]
fn a_failure_has_one_counterexample_and_the_explanation_of_show_in_every_format() {
    let folder =
        with_files(&[("q.yaml", UNDONE), ("ok.yaml", "configuration: replication/4.4\nsteps: [{produce: A}]")]);
    let text = expect(&folder, "check q.yaml ok.yaml --format summary --junit j --markdown m 2>/dev/null", 1, &[]);
    let shown = words(&expect(&folder, "show q.yaml --violates isr-has-committed", 0, &[]));
    let explanation = &shown[shown.find("at step 8.").expect("a step")..shown.find("Here A").expect("a contrast")];
    for report in [&text, &read(&folder, "j").replace("&apos;", "'"), &read(&folder, "m").replace("**", "")] {
        assert!(words(report).contains(explanation) && report.contains("Kafka 4.4 with KIP-279 undone"), "{report}");
        assert_eq!(report.matches(" 1  A appends").count(), 1, "{report}");
    }
    assert!(!text.contains("show ok.yaml"), "{text}");
    assert!(read(&folder, "m").lines().take_while(|line| !line.starts_with("<details>")).count() < 60);
    assert!(read(&folder, "j").contains("<testcase name=\"q.yaml\""));
}

#[test]
fn a_failure_names_an_undone_fix_however_the_model_plants_its_bug() {
    let folder = Folder::new();
    for (bounds, fix, bug) in [("wiped-replica", "KIP-903", "KIP-903"), ("lost-message", "KIP-101", "KAFKA-1211")] {
        let check = format!("check replication/kafka-4.4/{bounds} --rule {fix}=undone --format summary");
        expect(&folder, &check, 1, &[&format!("with {fix} undone"), &format!("{bug}, fixed in")]);
    }
}

#[test]
fn the_same_cause_never_follows_a_line_with_another() {
    let design = "compaction/kafka-3.9+index-of-mapped-part/transaction-map-of-one";
    let check = format!("check {design} --rule epoch-of-an-emptied-marker=applied --format summary");
    let text = words(&expect(&Folder::new(), &check, 1, &[]));
    let (before, after) = text.split_once("finding early-stamp").expect("another cause");
    assert!(before.contains("the same cause") && !after.contains("the same cause"), "{text}");
}

#[test]
fn a_loss_that_the_settings_permit_is_compared_with_no_fix() {
    let story = "configuration: replication/0.10.2\nsteps: [produce A, stop B, crash A, start A 0, start B, produce A]";
    let show = "show s.yaml --unconditional --violates no-acked-record-lost";
    let text = expect(&with_files(&[("s.yaml", story)]), show, 0, &["The guarantee ends"]);
    assert!(!text.contains("With the fix"), "{text}");
}

#[test]
fn a_step_is_called_the_bug_only_where_that_is_established() {
    let folder = with_files(&[("s.yaml", STORY)]);
    expect(&folder, "show KIP-279 --violates isr-has-committed", 0, &["Step 9 is the bug."]);
    for steps in ["s.yaml", "s.yaml --format html", "stories/kip-320-consumer"] {
        let text = expect(&folder, &format!("show {steps}"), 0, &["without the fix first differ at step"]);
        assert!(!text.contains(" is the bug."), "{text}");
    }
}

#[test]
fn a_pass_says_what_was_tried_and_keeps_its_assumptions_for_verbose() {
    let folder = with_files(&[("s.yaml", STORY)]);
    let check = "check replication/3.9.1/general --set writes=0,1 --set chosen=1 --format summary";
    let text = expect(&folder, check, 0, &["2 brokers, 1 record (none at the first leader), 1 election\n"]);
    assert!(text.contains("Not covered: broker crashes, unclean elections") && !text.contains("ZooKeeper"), "{text}");
    let text = expect(&folder, "check s.yaml --rule KIP-279=applied --verbose", 0, &["Kafka 1.1 with KIP-279 applied"]);
    assert!(text.contains("KAFKA-7415") && !text.contains("KAFKA-6361"), "{text}");
}

#[test]
fn markup_in_a_files_name_stays_text() {
    let folder = with_files(&[("a|<b>_c_.yaml", "configuration: fencing/fixed/general:commits=1")]);
    expect(&folder, "check . --markdown m", 0, &[]);
    assert!(read(&folder, "m").contains(r"| ./a\|&lt;b\>\_c\_.yaml | PASS |"), "{}", read(&folder, "m"));
}

/// The rejected designs that add no violation to the design that was taken. Every other one must fail.
const NO_WORSE_THAN_TAKEN: [&str; 4] =
    ["unknown-epoch-to-high-watermark", "batch-base-after-cut", "leader-detects-not-after-seek", "client-listener"];

fn assert_rejected_designs_open(kip: &str, least: usize) {
    let folder = Folder::new();
    let text = expect(&folder, &format!("check {kip} --alternatives 2>/dev/null"), 0, &[]);
    let (_, designs) = text.split_once("did not take:\n").expect("a list");
    // Each design has a line with its result, and then its reasons on lines that are indented further.
    let designs = designs.split("To see one").next().expect("a list").replace("\n      ", " ");
    let rows: Vec<_> = designs.lines().filter(|line| line.contains(": FAIL, ")).collect();
    let passing: Vec<_> = designs.lines().filter(|line| line.contains("PASS, no added violation")).collect();
    for row in &passing {
        assert!(NO_WORSE_THAN_TAKEN.iter().any(|name| row.split_whitespace().next() == Some(name)), "{row}");
    }
    assert!(rows.len() + passing.len() >= least, "{text}");
    for row in rows {
        let (result, flaw) = row.split_once("Our analysis: ").expect("a flaw");
        // The lists of the comparison end before the source's own reason.
        let reason = ["The review of", "The thread of", "KIP-"].iter().filter_map(|lead| result.find(lead)).min();
        let reason = reason.map(|start| result[start..].trim_end());
        let result: Vec<_> = result.split_whitespace().collect();
        let shown =
            words(&expect(&folder, &format!("show {}", result[0]), 0, &[&format!("fails in {} steps", result[3])]));
        assert!(
            shown.contains(flaw) && result[4] == "steps" && reason.is_none_or(|reason| shown.contains(reason)),
            "{row}: {shown}"
        );
    }
}

#[test]
fn a_rejected_design_has_its_flaw_and_opens_by_its_name() {
    let text = expect(&Folder::new(), "check PR-4882 --alternatives --time-limit 0", 4, &["min-with-high-watermark"]);
    assert!(words(&text).contains("falls back to its high watermark"), "{text}");
    expect(&Folder::new(), "show no-epoch-to-high-watermark", 0, &["fails in 15 steps", "Kafka never had this design"]);
}

#[test]
#[ignore = "runs in the release pass"]
fn every_rejected_design_opens_with_the_same_flaw() {
    for (kip, least) in sample([("KIP-279", 6), ("KIP-320", 5), ("KIP-534", 4), ("KIP-1251", 2)], 1) {
        assert_rejected_designs_open(kip, least);
    }
}
