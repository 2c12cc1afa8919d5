//! From a bug's name to its comparison, its steps and its page. `.ci/checks/route.py` follows every name on to a replay.

use fencepost_bugs::Bug;
use fencepost_bugs::names::cites;

use crate::program::Folder;
use crate::questions::{expect, read};

fn words(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// The past bugs that a name selects.
fn resolve(name: &str) -> Vec<&'static str> {
    Bug::among(Bug::past().as_slice(), name).iter().map(|bug| bug.name).collect()
}

#[test]
fn a_name_selects_its_bugs_in_any_spelling() {
    for name in ["KIP-279", "kip279", "Kip 279", "kafka_6361"] {
        assert_eq!(resolve(name), ["KAFKA-6361"]);
    }
    assert_eq!(resolve("KIP-534"), ["KAFKA-4545", "KAFKA-8522"]);
    assert_eq!(resolve("KIP-320"), ["KIP-320", "KAFKA-7747"]);
    assert!(resolve("KIP-27").is_empty() && !cites("see KIP-279", "KIP-27"));
}

#[test]
fn every_historic_bug_says_what_goes_wrong() {
    for bug in Bug::past() {
        assert!(bug.mistake.is_some(), "{} has no `mistake`", bug.name);
    }
}

#[test]
fn every_command_accepts_a_kip_and_an_alias() {
    let folder = Folder::new();
    for name in ["kip-101", "Zombie-Commit"] {
        for command in ["check --list", "show", "findings", "gallery --out g"] {
            expect(&folder, &format!("{command} {name}"), 0, &[]);
        }
    }
    expect(&folder, "show KIP-534", 0, &["KAFKA-4545: ", "KAFKA-8522: ", "last modified"]);
    expect(&folder, "check KIP-101 --rule truncation=kip101", 0, &["with the change"]);
    expect(
        &folder,
        "check --list --alternatives KIP-279 KIP-320 KIP-534 KIP-1251",
        0,
        &["first-try", "record-header", "revocation-epoch"],
    );
}

#[test]
fn a_bug_without_a_model_says_what_exists() {
    let folder = Folder::new();
    expect(&folder, "check KIP-890", 2, &["no model", "replay KIP-890"]);
    expect(&folder, "gallery --out g stale-join", 2, &["no model", "finding stale-join"]);
    expect(&folder, "show KIP-405", 0, &["tiered storage", "late-upload"]);
}

#[test]
fn a_step_whose_only_effect_is_its_response_shows_that_response() {
    let text = words(&expect(&Folder::new(), "show KIP-279", 0, &[]));
    let step = "9 A receives from B: OffsetsForLeaderEpoch for epoch 1 to B: OffsetsForLeaderEpoch response (end offset 2) 10 ";
    assert!(text.contains(step), "{text}");
}

#[test]
fn the_cleaners_view_of_a_tombstone_is_told_apart_from_the_propertys() {
    let text = words(&expect(&Folder::new(), "show KAFKA-8522", 0, &[]));
    assert!(text.contains("by the cleaner's rule, k=null has not expired"), "{text}");
    assert!(text.contains("was due to go at time 2, but the cleaning round at time 2 kept it"), "{text}");
}

#[test]
fn kip_279_names_the_epoch_and_the_follower_truncates() {
    let folder = Folder::new();
    let text = words(&expect(&folder, "show KIP-279", 0, &["Step 9 is the bug.", "epoch cache"]));
    assert!(text.contains("epoch 0 ends at 2") && text.contains("B truncates its log to offset 1"), "{text}");
    assert!(!text.contains("last fetched epoch"), "Kafka 1.1 has no such field\n{text}");
    expect(&folder, "gallery --out g KIP-279", 0, &[]);
    assert!(!read(&folder, "g/kafka-6361.html").contains("UNSUPPORTED_VERSION"));
}

#[test]
fn a_path_that_survives_a_fix_is_not_named_after_it() {
    let text = expect(
        &Folder::new(),
        "show replication/kip-101/fast-fail-over --violates watermark-replicated",
        0,
        &["KIP-320"],
    );
    assert!(!text.contains("KAFKA-6361") && !text.contains("UNSUPPORTED_VERSION"), "{text}");
}

#[test]
fn a_fix_that_only_changes_the_steps_does_not_name_their_cause() {
    let check = "check compaction/kafka-3.9/markers --format summary";
    let text = expect(&Folder::new(), check, 1, &["finding epoch-of-an-emptied-marker"]);
    assert!(!text.contains("KAFKA-17076"), "{text}");
}

#[test]
fn a_rule_that_only_stops_replication_is_no_fix() {
    // The old leader refuses the newer request, so `answered_epoch=told` avoids the divergence by never fetching.
    let show = "show replication/kip-320-below-ibp-2.0/old-broker-fast-fail-over --violates follower-log-is-prefix";
    let text = expect(&Folder::new(), show, 0, &[]);
    assert!(!text.contains("UNSUPPORTED_VERSION"), "{text}");
}

#[test]
fn designs_on_the_same_bounds_get_a_table() {
    let check = "check replication/kip-101/fast-fail-over replication/kip-279/fast-fail-over --format summary";
    let text = expect(&Folder::new(), check, 0, &["All as expected"]);
    let row = text.lines().find(|line| line.contains("follower-log-is-prefix")).expect("a row");
    assert!(words(row).ends_with("FAIL, 11 steps PASS") && words(&text).contains("kip-101 kip-279"), "{text}");
}

#[test]
fn a_bug_is_confirmed_only_by_a_finished_run() {
    let folder = Folder::new();
    assert!(words(&expect(&folder, "check KAFKA-13141", 0, &["PASS"])).contains("With its fix alone"));
    let text = expect(&folder, "check KAFKA-13141 --time-limit 0", 4, &[]);
    assert!(!words(&text).contains("With its fix alone") && !text.contains("PASS"), "{text}");
}

#[test]
fn a_passing_question_is_short_unless_verbose() {
    let (folder, check) = (Folder::new(), "check replication/fixed/visible-end --format summary 2>/dev/null");
    assert!(expect(&folder, check, 0, &["No violation", "PASS  replication/fixed/"]).lines().count() <= 6);
    expect(&folder, &format!("{check} --verbose"), 0, &["Impossible:", "Holds:"]);
}

#[test]
fn the_overview_claims_nothing_that_the_run_has_not_shown() {
    let text = expect(&Folder::new(), "check --format summary --time-limit 0", 4, &["fixed by", "undecided"]);
    assert!(!text.contains("logs diverge"), "{text}");
    for row in ["0.11 to 1.1 KIP-279 KIP-279", "3.9 to 4.4 not fixed lost-ack", "4.2 to 4.4 not fixed zombie-commit"] {
        assert!(words(&text).contains(row), "{row}\n{text}");
    }
}

#[test]
#[ignore = "runs in the release pass"]
fn the_overview_fits_one_screen() {
    let text = expect(&Folder::new(), "check --format summary 2>/dev/null", 0, &["logs diverge"]);
    assert!(text.lines().count() <= 30 && text.lines().all(|line| line.len() <= 100), "{text}");
    assert!(!text.contains("did not reproduce"), "{text}");
}

#[test]
fn a_kip_is_a_rule_that_can_be_undone_or_applied() {
    let folder = Folder::new();
    for (question, result) in [
        ("replication/4.4/fast-fail-over --rule KIP-279=undone", "answered_epoch=untold:rule.truncation=kip101"),
        ("compaction/segment-mtime/markers --rule kip534=applied", "compaction/kafka-3.9/markers"),
        ("fencing/4.4/general --rule KIP-1251=present", "commit_check=strict"),
        ("replication/4.4/wiped-replica --rule KIP-903=undone", "rule.kip_903=present"),
        (
            "fencing/4.4/general --rule KAFKA-20601=undone",
            "fencing/4.4.0/general:rule.full_group_takes_successor=false",
        ),
    ] {
        expect(&folder, &format!("check --list {question}"), 0, &[result]);
    }
    for (question, cause) in [
        ("compaction/4.4/general --rule KIP-890=undone", "no model has KIP-890"),
        ("consumer/4.4/general --rule KIP-320=undon", "KIP-320=undon is not allowed"),
        ("fencing/4.4/general --rule KIP-279=undone", "belongs to the model `replication`"),
        ("replication/4.4/general --set KIP-279=undone", "use --rule"),
    ] {
        expect(&folder, &format!("check {question}"), 2, &[cause]);
    }
}

fn assert_fits_one_screen(kip: &str, promise: &str) {
    let text = expect(&Folder::new(), &format!("check {kip} 2>/dev/null"), 0, &[]);
    assert!(text.starts_with(&format!("PASS  {kip}")) && words(&text).contains(promise), "{text}");
    assert!(text.lines().count() <= 30 && text.lines().all(|line| line.len() <= 100), "{text}");
    assert!(!text.contains("not identified") && !text.contains("Kafka bug KIP"), "{text}");
}

#[test]
fn a_kip_starts_with_its_answer_and_fits_one_screen() {
    assert_fits_one_screen("KIP-1251", "owner-commit-accepted FAIL, 6 steps PASS PASS");
}

#[test]
#[ignore = "runs in the release pass"]
fn the_other_kips_fit_one_screen() {
    assert_fits_one_screen("KIP-101", "follower-log-is-prefix FAIL, 9 steps PASS PASS");
    assert_fits_one_screen("KIP-279", "logs-match-by-epoch FAIL, 12 steps PASS PASS");
    assert_fits_one_screen("KIP-320", "no-record-skipped FAIL, 6 steps PASS PASS");
    assert_fits_one_screen("KIP-534", "consumer-sees-deletion FAIL, 13 steps PASS PASS");
}

#[test]
#[ignore = "runs in the release pass"]
fn the_alternatives_show_what_each_costs_or_gains() {
    let text = words(&expect(&Folder::new(), "check KIP-320 KIP-534 KIP-1251 --alternatives --verbose", 0, &[]));
    for row in [
        "rule detection validation leader truncation-reported FAIL, 13 steps FAIL, 9 steps",
        "segment-mtime tombstones=record-header: Kafka bug KAFKA-8522, fixed in 3.1.0 (marker-removed)",
        "rule worth dirty passed-horizon idle-log-drops-tombstones FAIL, 7 steps PASS",
        "rule commit_check assignment-epoch revocation-epoch owner-commit-accepted PASS FAIL, 9 steps",
    ] {
        assert!(text.contains(row), "{row}\n{text}");
    }
}

#[test]
fn a_kips_alternatives_compare_equal_bounds() {
    let folder = Folder::new();
    let check = "check KIP-101 KIP-279 KIP-320 KIP-534 KIP-1251 --time-limit 0";
    let text = expect(&folder, &format!("{check} --alternatives --verbose"), 4, &["rejected design", "rule detection"]);
    assert!(!text.contains("  bound ") && !text.contains("rule late_fetch"), "{text}");
    expect(&folder, "check KIP-279 --alternatives --time-limit 0 --json r.json", 4, &["did not confirm that KIP-279"]);
    assert!(read(&folder, "r.json").contains("\"replication/future-replica-marked/disk-away\""));
}

#[test]
fn a_table_says_how_its_columns_differ() {
    let check = "check fencing/kafka-4.3/rollback fencing/kafka-4.4/rollback --format summary --time-limit 0";
    let text = words(&expect(&Folder::new(), check, 4, &["rule release"]));
    assert!(text.contains("design design kafka-4.4 kafka-4.3") && text.contains("bound partitions 2 1"), "{text}");
}

#[test]
fn a_rejected_design_is_explained_and_no_harmless_step_is_blamed() {
    let show = "show replication/future-replica-marked/disk-away --violates isr-has-committed";
    let text = words(&expect(&Folder::new(), show, 0, &["fails at step 16. Kafka never had this design."]));
    assert!(text.contains("misses a truncation. The run first differs at step 4 from the one with --rule"), "{text}");
}

#[test]
fn a_bug_says_whether_its_releases_were_run() {
    let folder = Folder::new();
    expect(&folder, "findings KIP-279", 0, &["showed it on 1.1.1, and not on 2.0.0"]);
    expect(&folder, "findings KAFKA-9133", 0, &["releases were only read from"]);
    expect(&folder, "gallery --out g KIP-279", 0, &[]);
    assert!(read(&folder, "g/kafka-6361.html").contains("showed it on 1.1.1"));
}

#[test]
fn a_property_that_a_finding_breaks_has_a_footnote_in_every_format() {
    let folder = Folder::new();
    for bounds in ["", "--set start.records=2"] {
        let text = words(&expect(&folder, &format!("check KIP-279 {bounds}"), 0, &["Not covered: broker crashes"]));
        assert!(text.contains("In other bounds, Kafka 4.4.0 still breaks isr-has-committed"), "{text}");
    }
    let table = expect(&folder, "check KIP-279 --format table --json r.json --junit j --markdown m", 0, &[]);
    for text in [table, read(&folder, "j"), read(&folder, "m")] {
        assert!(text.contains("our findings break") && text.contains("isr-has-committed (lost-ack)"), "{text}");
    }
    let report = folder.report();
    let verdicts = report["verdicts"].as_array().expect("verdicts").iter();
    let marked: Vec<_> = verdicts.filter(|one| one["broken_by_findings"]["P1c"][0] == "lost-ack").collect();
    assert!(matches!(marked[..], [only] if only["configuration"].as_str().is_some_and(|name| name.contains("4.4"))));
}

#[test]
fn a_design_that_is_no_release_has_no_such_footnote() {
    for design in ["fixed/fast-fail-over", "4.4/fast-fail-over --rule lost-ack=applied"] {
        let text = expect(&Folder::new(), &format!("check replication/{design} --format summary -v"), 0, &["Holds:"]);
        assert!(!text.contains("our findings"), "{text}");
    }
}

#[test]
fn a_partial_gallery_lists_each_bug_once_and_says_nothing_about_releases() {
    let folder = Folder::new();
    expect(&folder, "gallery --out g KIP-1251 KAFKA-13141 zombie-commit", 0, &[]);
    let index = read(&folder, "g/index.html");
    let body = index.split("<div id=\"index\">").nth(1).and_then(|rest| rest.split("<script").next()).expect("a body");
    let rows: Vec<_> = body.split("<tr ").flat_map(|part| part.split("<div><a ")).collect();
    for page in ["kip-1251", "kafka-13141", "late-commit-after-second-revocation"] {
        assert_eq!(rows.iter().filter(|row| row.contains(&format!("href=\"{page}.html"))).count(), 1, "{page}\n{body}");
    }
    assert!(!body.contains("<select") && !body.contains("whole list") && body.contains("findings --release"), "{body}");
}

#[test]
fn a_column_without_a_property_is_that_design() {
    expect(&Folder::new(), "show KIP-1251 --column with", 0, &["--column with of KIP-1251 is fencing/"]);
}

#[test]
fn a_hunt_ends_with_its_result() {
    let hunt = "hunt classic/kafka-4.4 --effort 1 --threads 1 2>/dev/null";
    for (flags, code, start) in [("--fail-on new", 0, "PASS  0 new, "), ("", 1, "FAIL  0 new, ")] {
        let text = expect(&Folder::new(), &format!("{hunt} {flags}"), code, &[]);
        assert!(text.lines().last().is_some_and(|line| line.starts_with(start)), "{text}");
    }
}

#[test]
fn the_text_and_the_page_go_on_to_the_harm_and_the_trace_does_not() {
    let folder = Folder::new();
    for (name, harm, configuration) in [
        ("KIP-1251", "commit #1 is rejected with STALE_MEMBER_EPOCH", "two-members-two-targets"),
        ("KAFKA-4545", "so the consumer skips it", "late-first-round"),
    ] {
        expect(&folder, &format!("show {name}"), 0, &[harm, " is the bug.", &format!("/{configuration} --violates")]);
        expect(&folder, &format!("show {name} --format html"), 0, &[harm, "does not violate the property"]);
        expect(&folder, &format!("show {name} --format yaml"), 0, &[configuration]);
        assert!(!expect(&folder, &format!("show {name} --path 0/0"), 0, &[]).contains("general"));
    }
    expect(&folder, "show KIP-1251", 0, &["Step 8 is the bug."]);
}
