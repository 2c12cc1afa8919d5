//! A wrong word or file leads to the right one, and advice leads to no known loss.

use fencepost_bugs::Bug;
use fencepost_bugs::KafkaRelease;
use fencepost_bugs::history::release_table;

use crate::answers::{with_files, words};
use crate::program::Folder;
use crate::questions::expect;

#[test]
fn a_wrong_word_or_file_leads_to_the_right_one() {
    let folder =
        with_files(&[("server.properties", "acks=1"), ("q.yaml", "configuration: KIP-1251\nexpect: {loss: holds}")]);
    expect(&folder, "show KIP-279 --format yaml > trace.yaml", 0, &[]);
    for (arguments, advice) in [
        ("check KIP-279 --set elections=2", "are preferred, chosen, unclean and epochs"),
        ("hunt fencing/4.4 --set consumers=2", "did you mean members?"),
        ("check KIP-320 --set consumers=2", "the consumer model always has one"),
        ("replay", "a command of fencepost-conformance"),
        ("check trace.yaml", "fencepost-conformance replay trace.yaml"),
        ("check server.properties", "findings --config server.properties"),
        ("check 4.4", "findings --release 4.4"),
        ("show 3.9.1", "`replication/3.9.1`"),
        ("show replication/4.4", "replication/4.4/starter-2"),
        ("check stories", "stories/kip-279 "),
        ("show no-elr", "+no-elr/last-replica-standing"),
        ("show lost-ack --violates data-loss", "properties replication"),
        ("show KIP-101 --violates data-loss", "has these rows:\n  "),
        ("check q.yaml", "properties fencing"),
    ] {
        expect(&folder, arguments, 2, &[advice]);
    }
}

/// The releases that a report names after these words.
fn releases_after(text: &str, start: &str) -> Vec<String> {
    let rests = text.split(start).skip(1).map(|rest| rest.split([' ', ',', ':']).next().expect("a word").to_owned());
    rests.collect()
}

#[test]
#[ignore = "runs in the release pass"]
fn no_advice_leads_into_a_release_that_its_own_report_says_to_leave() {
    let folder = Folder::new();
    let report = |flags: &str| expect(&folder, &format!("findings --format actions --release {flags}"), 0, &[]);
    let surveyed = ["3.9.2", "4.0.2", "4.1.2", "4.2.2", "4.3.2"].map(str::to_owned);
    let (mut targets, off) = (Vec::new(), "--set eligible.leader.replicas.version=0");
    for release in KafkaRelease::lines().map(|line| line.to_string()).chain(surveyed) {
        let text = report(&release)
            + &if release.starts_with('4') { report(&format!("{release} {off}")) } else { String::new() };
        targets.extend(["pgrade to ", "fixed these bugs by "].iter().flat_map(|start| releases_after(&text, start)));
        // Switching a feature on without an upgrade is advice to stay.
        let count = |part: &str| words(&text).matches(part).count();
        let stays = count("set eligible.leader.replicas.version=1") > count(", and switch ELR on");
        targets.extend(stays.then_some(release));
    }
    targets.sort();
    targets.dedup();
    assert!(!targets.is_empty());
    for target in targets {
        assert!(!report(&target).contains(": upgrade to "), "{target}");
    }
}

#[test]
fn an_upgrade_report_lists_a_bug_under_a_feature_that_the_old_release_lacks() {
    let (folder, mut listed) = (Folder::new(), 0);
    for (old, new) in [("1.0", "2.8.0"), ("2.6", "3.4.0"), ("3.6", "4.0"), ("3.9.2", "4.1.2"), ("3.9.2", "4.2.2")] {
        let text = expect(&folder, &format!("findings --format full --release {old} --release {new}"), 0, &[]);
        let groups =
            words(text.split("What brings").nth(1).and_then(|rest| rest.split("\n\n").next()).expect("groups"));
        let shared =
            groups.split("both releases have: ").nth(1).unwrap_or_default().split(" With ").next().expect("text");
        let lacks =
            |id: &&str| KafkaRelease::named(old).expect("a release").missing_features().any(|one| one.id == *id);
        for bug in Bug::past().filter(|bug| bug.features.iter().any(lacks)) {
            assert!(!shared.split(", ").any(|name| name == bug.name), "{old} to {new}: {groups}");
            listed += usize::from(groups.contains(bug.name));
        }
    }
    assert!(listed > 5);
}

#[test]
fn a_bug_lists_the_features_that_it_speaks_of_and_is_not_older_than_they_are() {
    for bug in Bug::past() {
        for id in &bug.features {
            assert!(
                release_table().features.iter().any(|one| one.id == *id && one.since <= bug.since),
                "{}: {id}",
                bug.name
            );
        }
        for (words, id) in
            [("ELR", "KIP-966"), ("transaction protocol 2", "KIP-890"), ("between log directories", "KIP-113")]
        {
            assert!(!bug.title.contains(words) || bug.features.contains(&id), "{}", bug.name);
        }
    }
}

#[test]
fn a_fresh_export_of_a_pattern_passes_its_check() {
    for pattern in ["compaction/row/2.6-the-last-batch-of-the-round", "consumer/*/strict/4-*"] {
        let folder = Folder::new();
        expect(&folder, &format!("export --directory d '{pattern}'"), 0, &[]);
        assert!(!expect(&folder, &format!("export --directory d '{pattern}' --check"), 0, &[]).contains(" 0 goals"));
    }
}

#[test]
fn an_upgrade_is_not_said_to_remove_a_bug_whose_fix_leaves_a_case_open() {
    let folder = Folder::new();
    let names = "PR-20716, KAFKA-20732 (partly), KAFKA-19975 (partly)";
    for releases in ["4.2.2", "4.2.2 --release 4.3.2"] {
        expect(&folder, &format!("findings --format actions --release {releases}"), 0, &[names]);
        let text = words(&expect(&folder, &format!("findings --format summary --release {releases}"), 0, &[]));
        for line in ["PR-20716 fixed in 4.3.0", "KIP-1251 partly fixed in 4.3.0"] {
            assert!(text.contains(line), "{text}");
        }
    }
}

/// KIP-854 separated the two settings.
#[test]
fn the_workaround_for_expired_producers_names_the_setting_of_older_releases() {
    expect(&Folder::new(), "findings reopened-transaction --release 2.8.2", 0, &["transactional.id.expiration.ms"]);
}
