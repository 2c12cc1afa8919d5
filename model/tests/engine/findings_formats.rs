//! What each format of `findings` prints.

use std::fs;

use fencepost_bugs::KafkaRelease;

use crate::answers::words;
use crate::findings::{entries, statuses};
use crate::program::Folder;
use crate::questions::expect;

#[test]
fn every_format_starts_with_the_losses_that_the_settings_permit() {
    let safe = [
        "acks=all",
        "replication.factor=3",
        "unclean.leader.election.enable=false",
        "min.insync.replicas=2",
        "eligible.leader.replicas.version=1",
    ];
    let (folder, all_safe) = (Folder::new(), safe.map(|pair| format!("--set {pair}")).join(" "));
    let text =
        expect(&folder, &format!("findings --format actions {all_safe}"), 0, &["no setting that you gave permits"]);
    assert!(text.lines().skip(1).all(|line| line.len() <= 100), "{text}");
    for (change, format) in [
        ("acks=1", "actions"),
        ("replication.factor=1", "summary"),
        ("unclean.leader.election.enable=true", "full"),
        ("min.insync.replicas=1", "actions"),
        ("eligible.leader.replicas.version=0", "actions"),
    ] {
        let text = expect(&folder, &format!("findings --format {format} {all_safe} --set {change}"), 0, &[]);
        let start: Vec<_> = text.lines().take(2).collect();
        assert!(start[0].contains("your settings permit the loss") && start[1].contains(change), "{text}");
    }
}

#[test]
#[ignore = "runs in the release pass"]
fn the_model_shows_each_loss_that_a_setting_permits() {
    let folder = Folder::new();
    let flags =
        "--set replication.factor=1 --set unclean.leader.election.enable=true --set eligible.leader.replicas.version=0";
    expect(&folder, &format!("findings {flags} --json r.json"), 0, &[]);
    let losses = folder.report()["releases"][0]["permitted_losses"].as_array().expect("a list").clone();
    assert_eq!(losses.len(), 4);
    for loss in losses {
        expect(&folder, &format!("check {}", loss["check"].as_str().expect("a command")), 1, &["-has-"]);
    }
}

#[test]
fn every_printed_name_works_in_findings_and_show() {
    let folder = Folder::new();
    for (name, shown) in [
        ("deleted-key", "deleted-key-stays-deleted"),
        ("zombie-commit", "no-zombie-commit"),
        ("h1", "no-zombie-commit"),
        ("early-auto-commit", "Workaround:"),
        ("KAFKA-20601", "fails in"),
        ("kip-890", "hanging transaction"),
        ("limit-the-group-is-full-which-is", "known limit"),
    ] {
        expect(&folder, &format!("show {name}"), 0, &[shown]);
        expect(&folder, &format!("findings {name}"), 0, &[": "]);
    }
    expect(&folder, "show early-auto-commit --format svg", 2, &["no model has stored steps"]);
    expect(&folder, "findings lost-akc", 2, &["lost-ack"]);
    expect(&folder, "findings KIP-903 --format report", 2, &["needs the name of one finding"]);
    expect(&folder, "findings 'Group billing is not a consumer group' GROUP_ID_NOT_FOUND", 0, &["group-gone"]);
}

#[test]
#[ignore = "runs in the release pass"]
fn a_jira_report_has_every_part_and_none_of_our_terms() {
    let folder = Folder::new();
    let all = entries(&folder, "");
    let names: Vec<_> = all.iter().map(|entry| entry["name"].as_str().expect("text")).collect();
    let parts =
        ["Summary: ", "Affects versions: ", "\n1. ", "Expected result", "Actual result", "Cause", "Workaround", "Test"];
    for name in &names {
        let text = expect(&folder, &format!("findings {name} --format report"), 0, &parts);
        let ours = ["fencepost", "the model", "Our ", " our ", "demo", "finding", "--rule", "versions:  "];
        for word in names.iter().chain(&ours) {
            assert!(!text.contains(word), "the report of {name} has `{word}`");
        }
    }
    expect(
        &folder,
        "findings deleted-topic-blocks-registration --format report",
        0,
        &[": Pull request 24211 is open."],
    );
}

#[test]
fn a_report_on_kafka_4_0_to_4_2_leads_with_the_loss_of_one_disk() {
    let folder = Folder::new();
    for (release, is_affected) in [("3.9.1", false), ("4.0.0", true), ("4.2.2", true), ("4.3.0", false)] {
        let text = expect(&folder, &format!("findings --release {release} --format actions"), 0, &[]);
        let first = text.lines().next().expect("a report");
        assert_eq!(first.contains("PR-20716"), is_affected, "{text}");
    }
    let parts = ["Backport PR-20716 to 4.0 to 4.2", "4.2.2 (reproduced)", "#handleAssignReplicasToDirs"];
    expect(&folder, "findings PR-20716 --format report", 0, &parts);
}

#[test]
fn a_claim_names_the_command_that_defeats_it_and_a_patch_its_cost() {
    let folder = Folder::new();
    expect(&folder, "findings lost-ack", 0, &["unless a reassignment"]);
    let name = "epoch-of-an-emptied-marker";
    statuses(&folder, &format!("{name} --set transaction.version=1"), &[(name, "applies")]);
    expect(
        &folder,
        "findings unreplicated-decision --format report",
        0,
        &["a proposal for review", "below the minimum ISR"],
    );
    expect(
        &folder,
        "findings size-counted-twice --format report",
        0,
        &["retention.bytes is", "#buildRetentionSizeData"],
    );
}

#[test]
fn the_readme_and_the_program_count_the_same_bugs() {
    let readme = fs::read_to_string("../README.md").expect("the README");
    let count = readme.split("We count ").nth(1).and_then(|rest| rest.split(' ').next()).expect("a count");
    // The README counts only our own findings.
    let count = count.parse::<usize>().expect("a number") + KafkaRelease::latest().bugs().count();
    expect(&Folder::new(), "findings --format actions", 0, &[&format!("In all, {count} known bugs apply, and 0 may")]);
}

#[test]
fn a_summary_fits_one_screen() {
    let text = expect(&Folder::new(), "findings --release 0.11.0.1 --release 4.4 --format summary", 0, &["KAFKA-6361"]);
    assert!(text.lines().count() <= 40 && text.lines().all(|line| line.len() <= 100), "{text}");
}

#[test]
fn each_finding_has_a_row_in_the_table_and_a_page() {
    let table = expect(&Folder::new(), "findings --markdown", 0, &[]);
    let entries = entries(&Folder::new(), "");
    assert_eq!(entries.len(), table.lines().count() - 2);
    for entry in entries {
        let [name, page, title] = ["name", "page", "title"].map(|key| entry[key].as_str().expect("text"));
        let text = fs::read_to_string(format!("../{page}")).expect("a page");
        // A shared page has a section for each of its findings.
        assert!(text.starts_with(&format!("# {title}")) || text.contains(&format!("\n## {name}\n")), "{name}");
    }
}

#[test]
fn a_workaround_is_said_to_have_worked_only_in_the_demo() {
    let folder = Folder::new();
    let text = words(&expect(&folder, "findings --format full", 0, &[]));
    assert!(text.contains("It worked in the demo on "), "{text}");
    assert_eq!(text.matches("It worked").count(), text.matches("It worked in the demo on ").count());
    let text = words(&expect(&folder, "findings lost-ack", 0, &[]));
    assert!(text.contains("Workaround: We know of none."), "{text}");
}

#[test]
fn the_warning_about_a_new_disk_comes_first_and_outlasts_the_fix_of_4_3() {
    let folder = Folder::new();
    for release in ["4.0.2", "4.2.2", "4.3.2", "4.4.0", "4.2.2 --release 4.3.2"] {
        let text = words(&expect(&folder, &format!("findings --release {release} --format actions"), 0, &[]));
        assert!(text.contains("During an outage: - Start a broker that has lost a disk only when"), "{text}");
    }
    let text = words(&expect(&folder, "findings last-leader-lacks-records", 0, &[]));
    assert!(text.contains("hold an unclean election first"), "{text}");
}

#[test]
fn a_line_in_which_only_some_releases_have_a_bug_is_not_called_absent() {
    let text = expect(&Folder::new(), "findings follower-hides-abort", 0, &[]);
    let words = text.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(
        words.contains("present in 3.9.2, 4.0.2, 4.1 to 4.4") && words.contains("absent in 3.9.0, 4.0.0 ("),
        "{text}"
    );
}
