//! `findings`: which bugs a release has, and which settings rule them out.

use std::fs;

use serde_json::Value;

use crate::program::Folder;
use crate::questions::expect;

pub(crate) fn folder(files: &[(&str, &str)]) -> Folder {
    let folder = Folder::new();
    for (name, text) in files {
        fs::write(folder.0.path().join(name), text).expect("written");
    }
    folder
}

/// The JSON entries of the first release.
pub(crate) fn entries(folder: &Folder, flags: &str) -> Vec<Value> {
    expect(folder, &format!("findings {flags} --json r.json"), 0, &[]);
    let release = &folder.report()["releases"][0];
    ["findings", "fixed_later"].iter().flat_map(|key| release[key].as_array().expect("a list").clone()).collect()
}

/// Asserts each bug's status. An empty one means that the bug is not listed at all.
pub(crate) fn statuses(folder: &Folder, flags: &str, expected: &[(&str, &str)]) {
    let entries = entries(folder, flags);
    for (name, status) in expected {
        let entry = entries.iter().find(|entry| entry["name"] == *name);
        assert_eq!(entry.map_or("", |entry| entry["status"].as_str().expect("text")), *status, "{name} with {flags}");
    }
}

#[test]
fn a_release_has_the_bugs_that_kafka_fixed_later_and_none_of_a_later_feature() {
    let folder = Folder::new();
    statuses(&folder, "--release 0.10.2", &[("KAFKA-1211", "applies"), ("proposal-taken-back", ""), ("KIP-903", "")]);
    statuses(&folder, "--release 3.7.1", &[("minimum-raised", ""), ("KAFKA-17076", "applies")]);
    for (release, status) in [("3.9.0", "applies"), ("3.9.1", ""), ("4.0.0", "applies"), ("4.0.1", "")] {
        statuses(&folder, &format!("--release {release}"), &[("KAFKA-18991", status), ("lost-ack", "applies")]);
    }
    let words = [
        "Fixed in 3.9.1 and 4.0.1",
        "ZooKeeper clusters",
        "Not modelled for Kafka 3.9.0: logs with gaps, the controller, the consumer group protocol.",
    ];
    expect(&folder, "findings --release 3.9", 0, &words);
}

#[test]
fn a_comparison_shows_what_an_upgrade_fixes() {
    let folder = Folder::new();
    let text = expect(&folder, "findings --release 3.7.1 --release latest --json r.json", 0, &["Fixed by the upgrade"]);
    let change = &folder.report()["change"];
    assert_eq!(
        change["fixed"],
        serde_json::json!([
            "KIP-966",
            "KAFKA-18991",
            "KAFKA-17076",
            "KAFKA-20732",
            "KAFKA-20977",
            "KAFKA-17062",
            "KAFKA-16890",
            "KAFKA-16146"
        ]),
        "{text}"
    );
    assert!(change["gained"].as_array().expect("a list").contains(&"early-auto-commit".into()), "{text}");
    assert!(text.split_once("In both").expect("a list").1.contains("lost-ack"), "{text}");
}

#[test]
fn an_upgrade_adds_only_bugs_that_the_old_release_is_known_to_lack() {
    let folder = Folder::new();
    let flags = "findings --release 3.9.1 --release 4.2.1 --format actions --json r.json";
    expect(
        &folder,
        flags,
        0,
        &["With eligible leader replicas (KIP-966): deleted-replica-elected", "an upgrade leaves it off"],
    );
    let change = folder.report()["change"].clone();
    let has = |change: &Value, key: &str, name: &str| change[key].as_array().expect("a list").contains(&name.into());
    for old in ["compaction-hides-divergence", "log-start-hides-divergence", "deleted-records-rejoin", "KAFKA-19975"] {
        assert!(!has(&change, "gained", old), "{old}");
    }
    assert!(has(&change, "gained", "watermark-below-log-start"));
    expect(&folder, "findings --release 3.7 --release 4.2.1 --json r.json watermark", 0, &["it is unknown"]);
    let change = &folder.report()["change"];
    assert!(has(change, "unknown", "watermark-below-log-start") && !has(change, "gained", "watermark-below-log-start"));
}

#[test]
fn switching_elr_off_brings_back_the_loss_that_it_prevents() {
    let folder = Folder::new();
    let expected = [
        ("KIP-966", "applies"),
        ("elr-outlives-the-feature", "applies"),
        ("elr-off-strands-partition", "applies"),
        ("minimum-raised", "ruled-out"),
    ];
    statuses(&folder, "--set eligible.leader.replicas.version=0", &expected);
    statuses(&folder, "--release 4.0.2 KIP-966", &[("KIP-966", "applies")]);
    statuses(&folder, "--release 4.0.2 --set eligible.leader.replicas.version=1 KIP-966", &[("KIP-966", "")]);
    let check = "check replication/4.4/last-replica-standing --set eligible.leader.replicas.version";
    expect(&folder, &format!("{check}=0"), 1, &["Kafka's bug before KIP-966", "4.4.0/last-replica-standing:elr=false"]);
    expect(&folder, &format!("{check}=1"), 0, &[]);
    // A variant keeps its verdicts.
    expect(&folder, "check replication/kafka-4.4/last-replica-standing --set elr=false", 0, &["the bug of KIP-966"]);
}

#[test]
fn a_claim_counts_only_on_the_releases_where_it_was_checked() {
    let (folder, name) = (Folder::new(), "failed-disk-elected");
    statuses(&folder, &format!("--release 4.0.2 --set log.dirs=/a {name}"), &[(name, "applies")]);
    statuses(&folder, &format!("--release 4.4 --set log.dirs=/a {name}"), &[(name, "ruled-out")]);
}

#[test]
fn a_value_that_is_a_step_or_leaves_another_trigger_or_the_same_harm_rules_nothing_out() {
    let folder = Folder::new();
    let downgrades =
        ["downgrade-forgets-rebalance", "downgrade-skips-handover", "conversion-fails-sync", "timed-out-join-stays"];
    let cases: [(&str, &str, &[&str]); 17] = [
        ("4.4", "group.instance.id=", &["static-subscription"]),
        ("4.4", "log.dirs=/a", &["dropped-disk-elected"]),
        ("4.4", "log.cleaner.enable=false", &["checkpoint-above-a-truncation"]),
        ("4.4", "group.protocol=classic", &downgrades),
        ("4.4", "group.coordinator.rebalance.protocols=classic", &downgrades),
        // A consumer that assigns its own partitions sends no heartbeat for the broker to refuse.
        ("4.4", "group.coordinator.rebalance.protocols=classic", &["early-auto-commit"]),
        ("4.4", "group.protocol=consumer", &["recreated-topic-keeps-offsets"]),
        ("4.4", "client.rack=", &["late-out-of-range"]),
        (
            "4.4",
            "unclean.leader.election.enable=false",
            &["unclean-election-after-compaction", "late-answer", "replaced-record"],
        ),
        (
            "4.4",
            "eligible.leader.replicas.version=0",
            &["dropped-disk-elected", "deleted-records-return", "reassignment-waits-after-election"],
        ),
        ("4.4", "replication.factor=1", &["dropped-disk-elected"]),
        ("3.6", "replication.factor=1", &["KIP-966", "KAFKA-15583"]),
        ("4.2.2", "eligible.leader.replicas.version=0", &["PR-20716"]),
        ("4.2.2", "group.protocol=classic", &["KAFKA-20601", "KIP-1251"]),
        // The offsets topic is compacted in every cluster.
        (
            "4.4",
            "cleanup.policy=delete",
            &["compaction-hides-divergence", "unclean-election-after-compaction", "truncated-marker"],
        ),
        ("0.11.0.0", "cleanup.policy=delete", &["KAFKA-5490"]),
        ("2.1.1", "cleanup.policy=delete", &["KAFKA-8335", "KAFKA-8522", "KAFKA-17076"]),
    ];
    for (release, value, names) in cases {
        let expected: Vec<_> = names.iter().map(|name| (*name, "applies")).collect();
        statuses(&folder, &format!("--release {release} --set {value}"), &expected);
    }
}

#[test]
fn the_cleanup_policy_rules_a_bug_out_only_for_the_users_topics() {
    for name in ["early-stamp", "KAFKA-4545"] {
        expect(&Folder::new(), &format!("findings {name}"), 0, &["internal topics are always compacted"]);
    }
}

#[test]
fn the_old_coordinator_does_not_clear_the_early_access_of_the_new_one() {
    for name in ["KIP-1251", "sync-while-loading", "group-gone"] {
        for (value, presence) in [
            ("group.coordinator.rebalance.protocols=classic", "it is absent"),
            ("group.coordinator.rebalance.protocols=classic,consumer", "it is unknown"),
            ("group.protocol=consumer", "it is unknown"),
        ] {
            expect(&Folder::new(), &format!("findings {name} --release 3.9.2 --set {value}"), 0, &[presence]);
        }
    }
}

#[test]
fn a_bug_of_a_feature_that_kafka_refuses_cites_no_run() {
    let folder = Folder::new();
    for (name, value, words) in [
        ("interrupted-bootstrap", "remote.log.storage.system.enable=false", "(the bug needs tiered storage)"),
        ("compacted-group-log", "group.coordinator.rebalance.protocols=classic", "(the bug needs the streams group"),
        ("KAFKA-20442", "group.protocol=classic", "(the bug needs the consumer group protocol)"),
    ] {
        let flags = format!("--release 4.2.2 --set {value} {name}");
        let text = crate::answers::words(&expect(&folder, &format!("findings {flags}"), 0, &[]));
        assert!(text.contains(words), "{text}");
        let entry = &entries(&folder, &flags)[0];
        assert_eq!(entry["status"], "ruled-out");
        assert_eq!(entry["settings"][0]["checked_on"], serde_json::json!([]));
    }
}

#[test]
fn the_controller_says_that_it_cannot_forget_a_log_start_offset() {
    let (folder, check) =
        (Folder::new(), "check controller/fixed/general:brokers=2:replicas=2:min_isr=1:writes=1:deletions=1");
    for (fault, is_blind) in [("crashes", true), ("elections", false)] {
        let text = folder.run(&format!("{check}:{fault}=1")).1;
        assert_eq!(text.contains("crash-forgets-log-start"), is_blind, "{fault}");
    }
}

#[test]
fn a_vendors_release_gets_its_kafka_release_or_a_hint() {
    let folder = Folder::new();
    for (name, release) in
        [("3.9.x.kraft", "3.9.0"), ("2.8.2.tiered", "2.8.2"), ("7.9.0-ccs", "3.9.0"), ("cp-kafka:6.2.4", "2.8.0")]
    {
        expect(&folder, &format!("findings --release {name} KIP-903"), 0, &[&format!("In Kafka {release},")]);
    }
    expect(&folder, "findings --release 7.6.1", 2, &["Confluent Platform 7.6.1 has Kafka 3.6"]);
}

/// The cases were run on Kafka 4.4.0.
#[test]
fn a_case_that_a_fix_leaves_open_is_listed_wherever_that_fix_is() {
    let folder = Folder::new();
    let partly_fixed = |flags: &str| {
        expect(&folder, &format!("findings {flags} --json r.json"), 0, &[]);
        let entries = folder.report()["releases"][0]["partly_fixed"].take();
        entries.as_array().expect("a list").iter().map(|entry| entry["name"].clone()).collect::<Vec<_>>()
    };
    let all = partly_fixed("--release 4.4");
    for name in ["KAFKA-20732", "KAFKA-17076", "KAFKA-19233", "KAFKA-20601", "KIP-447", "KIP-966", "KIP-1251"] {
        assert!(all.contains(&name.into()), "{name} is not in {all:?}");
        expect(&folder, &format!("findings {name} --release 4.4"), 0, &["cover", "That does not rule out"]);
    }
    for flags in ["--release 3.5", "--release 4.3.1", "--release 4.4 --set remote.log.storage.system.enable=false"] {
        assert!(!partly_fixed(flags).contains(&"KAFKA-20732".into()), "{flags}");
    }
    let earlier = partly_fixed("--release 3.9.2");
    assert!(earlier.contains(&"KIP-207".into()) && !all.contains(&"KIP-207".into()), "KIP-896 removed version 0");
    assert!(!earlier.contains(&"KAFKA-17076".into()), "{earlier:?}");
    expect(&folder, "findings --release 4.4 --format actions", 0, &[&format!("{} more are only partly", all.len())]);
    expect(&folder, "findings --release 4.4 --format summary", 0, &["Only partly fixed in 4.4", "KAFKA-20732"]);
    expect(&folder, "findings --release 4.4 --format full", 0, &["leave a known case open"]);
}

/// KIP-320 also fences a deposed leader, and every election leaves one.
#[test]
fn clean_elections_do_not_rule_out_a_fetch_without_a_leader_epoch() {
    let folder = Folder::new();
    statuses(&folder, "--release 2.2 --set unclean.leader.election.enable=false", &[("KAFKA-7747", "applies")]);
    let bounds = "brokers=3:start.ends=1,0,0:start.alone=false:start.high=1:start.read=1:clean=2:follows=1,1,1\
                  :transactions=1:metadata=1:unclean=0";
    expect(
        &folder,
        &format!("show consumer/2.2/general:{bounds} --violates no-false-out-of-range"),
        0,
        &["KAFKA-7747"],
    );
}

#[test]
fn a_finding_states_the_conditions_of_the_paths_that_get_its_name() {
    let folder = crate::program::Folder::new();
    let flat = |arguments: &str| folder.run(arguments).1.split_whitespace().collect::<Vec<_>>().join(" ");
    for (finding, question, condition) in [
        (
            "late-commit-after-smaller-subscription",
            "fencing/4.4/general:other_partitions=1:targets=1:commits=1:subscriptions=1:interval=false --violates S3",
            "without an interval",
        ),
        (
            "size-counted-twice",
            "tiering/4.4/general:uploaded=2:writes=1:rolls=1:retention_size=2:copy_switches=1 --violates T2",
            "remote.log.copy.disable",
        ),
    ] {
        assert!(flat(&format!("show {question}")).contains(&format!("Cause: finding {finding}")), "{question}");
        assert!(flat(&format!("findings {finding}")).contains(condition), "{finding}");
    }
}
