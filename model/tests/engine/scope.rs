//! Tests that a passing check reports what it did not cover, and that a failed run leaves no passing report file
//! behind.

use std::fs;

use crate::program::Folder;
use crate::questions::{expect, read};

/// A configuration in which broker A is fenced with the only copy of an acknowledged record, and broker B wins an
/// unclean election.
const UNCLEAN: &str = "replication/fixed/unclean-elections:shutdowns=0:unfences=0:shrinks=0:start.isr=A:writes=1,0";
const SAMPLED: &str = "replication/kafka-4.4/skipped-epoch:walks=20,1,20";

fn question(folder: &Folder, configuration: &str, rest: &str) {
    fs::write(folder.0.path().join("c.yaml"), format!("configuration: {configuration}\n{rest}\n")).expect("written");
}

#[test]
fn every_report_names_a_condition_that_the_run_left() {
    let folder = Folder::new();
    let words = "after an unclean election";
    for flags in ["", "--format summary", "--engine stateright", "--workers 2"] {
        let check = format!("check {UNCLEAN} --json r.json --junit j --markdown m {flags}");
        let text = expect(&folder, &check, 0, &[&format!("Not checked {words}")]);
        assert!(!text.contains("after a crash"), "{text}");
        assert!(read(&folder, "j").contains(words) && read(&folder, "m").contains(words));
        assert_eq!(folder.report()["verdicts"][0]["not_checked"][0]["when"], words);
    }
    expect(&folder, &format!("show {UNCLEAN}"), 0, &[words]);
    expect(&folder, &format!("show {UNCLEAN} --violates no-acked-record-lost"), 1, &[words, "--unconditional"]);
    let clean = expect(&folder, &format!("check {UNCLEAN}:unclean=0 -v"), 0, &["Impossible:", "unclean elections"]);
    assert!(!clean.contains("Not checked"), "{clean}");
}

#[test]
fn without_its_condition_an_unclean_election_loses_an_acknowledged_record() {
    let folder = Folder::new();
    expect(&folder, &format!("show {UNCLEAN} --unconditional --violates P1d --format yaml > t.yaml"), 0, &[]);
    expect(&folder, "show t.yaml", 0, &["no-acked-record-lost", "fails in"]);
    question(&folder, UNCLEAN, "unconditional: true");
    expect(&folder, "check --config c.yaml --print-config", 0, &["unconditional: true"]);
    let summary = expect(&folder, "check --config c.yaml --format summary 2>/dev/null", 1, &["--violates no-acked"]);
    assert!(summary.lines().count() <= 50 && summary.matches("Explore it").count() == 1, "{summary}");
}

#[test]
fn the_shortest_unconditional_hunt_shows_the_loss_that_a_setting_permits() {
    for (design, setting) in [("replication", "unclean.leader.election.enable=true"), ("consumer", "unclean=1")] {
        let hunt = format!("hunt {design}/4.4 --set {setting} --unconditional --effort 0.01");
        expect(&Folder::new(), &hunt, 1, &["refuses a loss"]);
    }
}

#[test]
fn an_expectation_says_how_much_doubt_it_accepts() {
    let folder = Folder::new();
    for (configuration, verdict, code, advises) in [
        (UNCLEAN, "P1d: holds", 1, true),
        (UNCLEAN, "P1d: holds unconditionally", 1, true),
        (UNCLEAN, "P1d: not violated", 0, false),
        (UNCLEAN, "P4a: holds", 0, false),
        (UNCLEAN, "P4a: holds unconditionally", 0, false),
        (SAMPLED, "P6a: holds", 1, true),
        (SAMPLED, "P6a: holds unconditionally", 1, true),
        (SAMPLED, "P6a: not violated", 0, false),
        ("replication/kafka-4.4/proposal-taken-back", "P7c: not violated", 1, false),
    ] {
        question(&folder, configuration, &format!("expect: {{{verdict}}}"));
        let text = expect(&folder, "check --config c.yaml", code, &[]);
        let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
        assert_eq!(text.contains("Expect `not violated`"), advises, "{verdict}\n{text}");
    }
}

#[test]
fn a_printed_file_expects_only_what_its_search_can_show() {
    for (change, verdict) in [("", "holds"), (" --walks 9", "not violated"), (":unconditional=false", "not violated")] {
        let text = expect(&Folder::new(), &format!("check --print-config replication/4.4/starter-2{change}"), 0, &[]);
        assert!(text.contains(&format!("no-acked-record-lost: {verdict}\n")), "{text}");
    }
}

#[test]
fn a_sample_is_never_said_to_hold() {
    let folder = Folder::new();
    let text = expect(&folder, &format!("check {SAMPLED} --junit j --markdown m"), 0, &["They prove nothing"]);
    for report in [text, read(&folder, "j"), read(&folder, "m")] {
        assert!(!report.to_lowercase().contains("hold"), "{report}");
    }
    assert!(read(&folder, "m").starts_with("## Model check: passed; only sampled"));
}

#[test]
fn the_stalled_high_watermark_is_found_beside_a_healthy_follower() {
    let name = "replication/kafka-4.4/proposal-taken-back:brokers=3:start.isr=A,C";
    expect(&Folder::new(), &format!("show {name} --violates watermark-reaches-end"), 0, &["fails in"]);
}

#[test]
fn an_error_replaces_green_reports_and_no_report_replaces_another_file() {
    let folder = Folder::new();
    let check = "check --config c.yaml --json r.json --junit j --markdown m";
    question(&folder, UNCLEAN, "");
    expect(&folder, check, 0, &[]);
    question(&folder, UNCLEAN, "set: {crashs: 1}");
    expect(&folder, check, 2, &[]);
    assert!(read(&folder, "m").starts_with("## Model check: FAILED") && read(&folder, "j").contains("<error"));
    assert_eq!(folder.report()["exit_code"], 2);
    let input = read(&folder, "c.yaml");
    expect(&folder, "check --config c.yaml --junit c.yaml", 2, &["an input"]);
    expect(&folder, &format!("check {UNCLEAN} --markdown c.yaml"), 2, &["not a fencepost report"]);
    expect(&folder, &format!("check {UNCLEAN} --markdown new --junit new"), 2, &["same path"]);
    assert_eq!(read(&folder, "c.yaml"), input);
}

#[test]
fn a_doubtful_line_of_a_question_file_is_pointed_out() {
    let folder = Folder::new();
    for (rest, code, part) in [
        ("set:\n  lossy:", 0, "`lossy` has no value"),
        ("set: {min.insync.replicas: 1, MIN-ISR: 2}", 0, "are the same key"),
        ("walks: {number: 1, seed: 1, steps: 100001}", 2, "at most 100000 steps"),
    ] {
        question(&folder, UNCLEAN, rest);
        expect(&folder, "check --config c.yaml --list", code, &[part]);
    }
}

#[test]
fn limits_end_show_explore_and_a_long_walk() {
    let folder = Folder::new();
    let large = "fencing/fixed/two-members-two-targets:members=3";
    for command in ["show", "explore"] {
        expect(&folder, &format!("{command} {large} --violates S3 --state-limit 100"), 4, &["state limit"]);
    }
    expect(&folder, &format!("check {large} --walks 1 --depth 100000 --state-limit 5 --json r.json"), 4, &[]);
    assert_eq!(folder.report()["unique"], 6);
}

#[test]
fn a_release_can_be_named_as_people_write_it() {
    for release in ["4.4", "4.4.0", "kafka-4.4.0"] {
        expect(&Folder::new(), &format!("check fencing/{release}/fetch --list"), 0, &["fencing/4.4.0/fetch"]);
    }
}

#[test]
fn gallery_keeps_a_users_page_and_follows_no_link() {
    let folder = Folder::new();
    let path = |name: &str| folder.0.path().join(name);
    expect(&folder, "gallery --out g lost-ack", 0, &[]);
    fs::write(path("g/lost-ack.html"), "mine").expect("written");
    expect(&folder, "gallery --out g lost-ack", 0, &["lost-ack.html.orig"]);
    fs::remove_file(path("g/lost-ack.html")).expect("removed");
    std::os::unix::fs::symlink("lost-ack.html.orig", path("g/lost-ack.html")).expect("a link");
    expect(&folder, "gallery --out g lost-ack", 2, &["symbolic link"]);
    assert_eq!(read(&folder, "g/lost-ack.html.orig"), "mine");
}
