//! `findings`, with the files that operators have.

use std::fs;

use fencepost_fixtures::variants::KafkaRelease;
use serde_json::Value;

use crate::program::Folder;
use crate::questions::expect;

const SERVER: &str = "\
# A broker\r
process.roles=broker,controller\r
node.id = 1\r
log.dirs=/data/a,\\\r
    /data/b\r
default.replication.factor: 3\r
min.insync.replicas 2\r
auto.leader.rebalance.enable=FALSE  \r
ssl.key.password=hunter2\r
";

const TOPICS: &str = "\
Dynamic configs for topic orders are:
  unclean.leader.election.enable=true sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:unclean.leader.election.enable=true, DEFAULT_CONFIG:unclean.leader.election.enable=false}
Dynamic configs for topic clicks are:
";

pub(crate) fn folder(files: &[(&str, &str)]) -> Folder {
    let folder = Folder::new();
    for (name, text) in files {
        fs::write(folder.0.path().join(name), text).expect("written");
    }
    folder
}

/// The JSON entries of the first release.
fn entries(folder: &Folder, flags: &str) -> Vec<Value> {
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

/// Asserts whether the files are known to leave unclean elections off everywhere.
fn elections_are_clean(folder: &Folder, flags: &str, expected: bool) {
    let entries = entries(folder, flags);
    let check = &entries.iter().find(|entry| entry["name"] == "late-answer").expect("a finding")["settings"][0];
    assert_eq!(check["claim"], "unclean.leader.election.enable is false");
    assert_eq!(check["met"] == true, expected, "{flags}: {check}");
}

#[test]
fn the_options_of_tiered_storage_rule_out_their_findings() {
    let broker = "node.id=1\nprocess.roles=broker\nremote.log.storage.system.enable=true\n";
    let option = |value| format!("{broker}follower.fetch.last.tiered.offset.enable={value}\n");
    let folder = folder(&[("default", broker), ("on", &option("true")), ("variable", &option("${SKIP}"))]);
    for (file, status) in [("default", "ruled-out"), ("on", "applies"), ("variable", "applies")] {
        statuses(&folder, &format!("--release 4.4 --config {file}"), &[("full-tier-stalls-follower", status)]);
    }
    for (bytes, status) in [("-1", "ruled-out"), ("1000", "applies")] {
        statuses(&folder, &format!("--release 4.4 --set retention.bytes={bytes}"), &[("size-counted-twice", status)]);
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
    assert!(text.lines().count() <= 18, "{text}");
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
#[ignore = "runs in the regression run"]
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
    expect(&folder, "findings stale-join --format report", 0, &["PRIVATE"]);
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
fn the_controller_says_that_it_cannot_forget_a_log_start_offset() {
    let (folder, check) =
        (Folder::new(), "check controller/fixed/general:brokers=2:replicas=2:min_isr=1:writes=1:deletions=1");
    for (fault, is_blind) in [("crashes", true), ("elections", false)] {
        let text = folder.run(&format!("{check}:{fault}=1")).1;
        assert_eq!(text.contains("crash-forgets-log-start"), is_blind, "{fault}");
    }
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
fn a_vendors_release_gets_its_kafka_release_or_a_hint() {
    let folder = Folder::new();
    for (name, release) in
        [("3.9.x.kraft", "3.9.0"), ("2.8.2.tiered", "2.8.2"), ("7.9.0-ccs", "3.9.0"), ("cp-kafka:6.2.4", "2.8.0")]
    {
        expect(&folder, &format!("findings --release {name} KIP-903"), 0, &[&format!("In Kafka {release},")]);
    }
    expect(&folder, "findings --release 7.6.1", 2, &["Confluent Platform 7.6.1 has Kafka 3.6"]);
}

#[test]
fn a_summary_fits_one_screen() {
    let text = expect(&Folder::new(), "findings --release 0.11.0.1 --release 4.4 --format summary", 0, &["KAFKA-6361"]);
    assert!(text.lines().count() <= 40 && text.lines().all(|line| line.len() <= 100), "{text}");
}

#[test]
fn a_brokers_file_is_read_as_kafka_reads_it() {
    let folder = folder(&[("server.properties", SERVER)]);
    let text = expect(&folder, "findings --config server.properties --json r.json", 0, &["Ignored 3 keys"]);
    assert!(!text.contains("hunter2") && !folder.report().to_string().contains("hunter2"), "{text}");
    let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
    for part in [
        "auto.leader.rebalance.enable=false (server.properties:8), so it is rarer",
        "2 entries in log.dirs",
        "min.insync.replicas=2",
    ] {
        assert!(text.contains(part), "{part}: {text}");
    }
    // Neither a consumer's defaults nor a topic's cleanup policy follow from a broker's file.
    let expected = [
        ("late-upload", "ruled-out"),
        ("stale-future-replica", "applies"),
        ("early-auto-commit", "applies"),
        ("early-stamp", "applies"),
    ];
    statuses(&folder, "--config server.properties", &expected);
}

#[test]
fn a_value_may_look_like_another_syntax() {
    for line in ["ssl.key.password=example{", "ssl.key.password=<<a", "SLF4J(W): No providers were found."] {
        let folder = folder(&[("f", &format!("{line}\nnode.id=1\n"))]);
        statuses(&folder, "late-upload --config f", &[("late-upload", "ruled-out")]);
    }
}

#[test]
fn only_a_value_that_is_known_to_apply_rules_a_bug_out() {
    let line = |pair: &str| format!("  {pair} sensitive=false synonyms={{DEFAULT_CONFIG:{pair}}}\n");
    let lines = ["default.replication.factor=1", "log.cleanup.policy=delete", "unclean.leader.election.enable=false"];
    let running = format!("All configs for broker 1 are:\n{}", lines.map(line).concat());
    let folder = folder(&[
        ("running", &running),
        ("east", "node.id=1\nunclean.leader.election.enable=true\n"),
        ("west", "node.id=1\n"),
        ("broker", "process.roles=broker\nunclean.leader.election.enable=false\n"),
        ("controller", "process.roles=controller\n"),
        ("part", "log.retention.hours=1\nlog.cleaner.threads=2\n"),
    ]);
    statuses(&folder, "--config running", &[("lost-ack", "applies"), ("stale-abort-entry", "applies")]);
    // The controller holds unclean elections, and a part of a file implies no default.
    for (files, is_clean) in [
        ("running", true),
        ("west", true),
        ("east --config west", false),
        ("broker", false),
        ("broker --config controller", true),
        ("part", false),
    ] {
        elections_are_clean(&folder, &format!("late-answer --config {files}"), is_clean);
    }
}

#[test]
fn yaml_is_read_as_compose_kubernetes_and_strimzi_read_it() {
    let strimzi =
        "apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nspec:\n  kafka:\n    config: {num.io.threads: 2}\n";
    let topic = "---\napiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata: {name: t}\nspec:\n  replicas: 3\n";
    let service = "services:\n  ui: {image: kafka-ui}\n  a:\n    image: apache/kafka:4.2.1\n    environment:";
    let unclean = "KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE";
    for (text, is_clean, words) in [
        (format!("{service}\n      KAFKA_NODE_ID: 1\n"), true, "enable=false (the default"),
        (format!("{service}\n    - KAFKA_NODE_ID=1\n    - {unclean}=true\n"), false, "enable=true (f:7)"),
        (format!("x-all: &all\n  {unclean}: 'true'\n{service}\n      <<: *all\n"), false, "enable=true (f:2)"),
        (format!("{service}\n      {unclean}: ${{UNCLEAN}}\n"), false, "Not given"),
        (format!("{service}\n      KAFKA_NODE_ID: 1\n    env_file: more\n"), false, "Not given"),
        (format!("{strimzi}{topic}"), true, "enable=false (the default"),
        (format!("{strimzi}{topic}  config:\n    unclean.leader.election.enable: true\n"), false, "true (topic t)"),
        (
            "kind: ConfigMap\ndata:\n  server.properties: |\n    node.id=1\n    unclean.leader.election.enable=true\n"
                .to_owned(),
            false,
            "enable=true (f:5)",
        ),
    ] {
        let folder = folder(&[("f", &text)]);
        elections_are_clean(&folder, "late-answer --config f", is_clean);
        let report = folder.report().to_string();
        let is_unknown = words == "Not given" && report.contains("\"unclean.leader.election.enable\"");
        assert!(is_unknown && !report.contains("enable=false (") || report.contains(words), "{text}: {report}");
    }
}

#[test]
fn the_bugs_of_tiered_storage_apply_only_where_it_is_on() {
    let strimzi = "apiVersion: kafka.strimzi.io/v1\nkind: Kafka\nspec:\n  kafka:\n    config: {num.io.threads: 2}\n";
    for (text, status) in [
        ("node.id=1\n".to_owned(), "ruled-out"),
        ("node.id=1\nremote.log.storage.system.enable=true\n".to_owned(), "applies"),
        (strimzi.to_owned(), "ruled-out"),
        (format!("{strimzi}    tieredStorage: {{type: custom}}\n"), "applies"),
    ] {
        statuses(&folder(&[("f", &text)]), "late-upload --config f", &[("late-upload", status)]);
    }
}

#[test]
fn each_release_has_its_own_defaults() {
    let folder = folder(&[("s", "broker.id=1\n")]);
    for (release, is_unclean) in [("0.10.2", true), ("0.11", false)] {
        let text = expect(&folder, &format!("findings --config s --release {release}"), 0, &[]);
        assert_eq!(text.contains("Set unclean.leader.election.enable=false"), is_unclean, "{text}");
    }
    statuses(&folder, "--config s --release 0.10.2", &[("KAFKA-1211", "applies")]);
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

/// `KafkaConfig` has both settings from 0.8.2.0.
#[test]
fn a_setting_that_a_release_lacks_prevents_no_loss() {
    let folder = folder(&[("s", "broker.id=1\nmin.insync.replicas=2\nunclean.leader.election.enable=false\n")]);
    for (release, losses, status) in [("0.8.0", 2, ""), ("0.8.1", 2, ""), ("0.8.2", 0, "applies")] {
        let flags = format!("--config s --release {release}");
        let text = expect(&folder, &format!("findings {flags}"), 0, &[]);
        assert_eq!(text.matches("Upgrade, and set").count(), losses, "{text}");
        statuses(&folder, &flags, &[("KAFKA-15583", status)]);
    }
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
#[ignore = "runs in the regression run"]
fn one_topic_or_client_is_enough_to_keep_a_finding() {
    let folder = folder(&[
        ("s", SERVER),
        ("topics", TOPICS),
        (
            "zookeeper",
            "\x1b[1mConfigs\x1b[0m for topic 'state' are retention.ms=5,cleanup.policy=delete,compact,segment.ms=9\n",
        ),
        (
            "single",
            "Topic: t\tTopicId: x\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: \n\tTopic: t\tPartition: 0\tLeader: 1\n",
        ),
        (
            "dynamic",
            "Default configs for brokers in the cluster are:\n  unclean.leader.election.enable=true sensitive=false synonyms={}\n",
        ),
        ("manual", "group.id=a\ngroup.protocol=consumer\nenable.auto.commit=false\n"),
        ("classic", "bootstrap.servers=b:9092\ngroup.id=b\n"),
        ("automatic", "consumer.group.protocol=CONSUMER\n"),
        ("static", "group.instance.id=${POD}\nsession.timeout.ms=600000\n"),
    ]);
    statuses(&folder, "--config s --config topics", &[("early-stamp", "ruled-out"), ("lost-ack", "applies")]);
    elections_are_clean(&folder, "--config s --config topics", false);
    statuses(&folder, "--config s --config topics --config zookeeper", &[("early-stamp", "applies")]);
    statuses(&folder, "--config s --config single", &[("lost-ack", "ruled-out")]);
    elections_are_clean(&folder, "--config dynamic --config s", false);
    statuses(
        &folder,
        "--config manual --config classic",
        &[("early-auto-commit", "ruled-out"), ("static-member-misses-a-rebalance", "ruled-out")],
    );
    statuses(
        &folder,
        "--config manual --config automatic --config static",
        &[("early-auto-commit", "applies"), ("static-member-misses-a-rebalance", "applies")],
    );
    statuses(&folder, "--config automatic --set enable.auto.commit=false", &[("early-auto-commit", "ruled-out")]);
}

#[test]
fn a_broker_ignores_a_topics_name_for_a_setting() {
    let folder = folder(&[
        ("wrong", "node.id=1\ncleanup.policy=delete\n"),
        ("right", "node.id=1\nlog.cleanup.policy=delete\n"),
        ("topics", TOPICS),
    ]);
    expect(&folder, "findings --config wrong", 0, &["early-stamp: A", "wrong:2: Kafka ignores `cleanup.policy` here"]);
    // Compacted topics usually have their own policy, so only a list of topics shows that there are none.
    statuses(&folder, "--config right", &[("early-stamp", "applies")]);
    statuses(
        &folder,
        "--config right --config topics",
        &[("early-stamp", "ruled-out"), ("reopened-transaction", "applies")],
    );
}

#[test]
fn a_value_that_cannot_be_read_is_an_error_with_its_line() {
    for (text, cause) in [
        ("a.b=1\n\nlog.cleaner.threads=two\n", "f:3: cannot read the value `two` of log.cleaner.threads"),
        ("enable.auto.commit=false # later\n", "a comment must have its own line"),
        ("log.dirs=${DIRS}\n", "f:1: cannot read the value of log.dirs"),
        ("log.cleaner.threads=1\\\nssl.key.password=hunter2\n", "f:1: cannot read the value of"),
        ("auto.offset.reset=by_duration:PT1H\\\nssl.key.password=hunter2\n", "the backslash at the end"),
        ("min.insync.replicas=2\\\npassword: hunter2\n", "f:1: cannot read the value of"),
        ("listeners:\n  client: a\noverrides:\n  log.dirs: /a,/b\n", "kafka-configs.sh --bootstrap-server"),
        ("[consumer]\ngroup.id = \"hunter2\"\n", "f:1: this is neither"),
        ("resource \"msk\" \"a\" {\n  node.id = 1\n}\n", "rules out nothing"),
        ("services:\n  a: [\"hunter2\n", "rules out nothing"),
        ("{\"cleanup.policy\": \"compact\"}", "neither a properties file"),
        ("Error while executing config command\n", "has no settings"),
    ] {
        let folder = folder(&[("f", text)]);
        assert!(!expect(&folder, "findings --config f --json r.json", 2, &[cause]).contains("hunter2"));
        assert_eq!(folder.report()["exit_code"], 2);
    }
    for (flags, cause) in
        [("--release 9.9", "latest is"), ("--set elr=maybe", "true, false"), ("--set min.insync=2", "did you mean")]
    {
        expect(&Folder::new(), &format!("findings {flags}"), 2, &[cause]);
    }
}

#[test]
fn set_takes_kafkas_names_and_the_models_bounds() {
    let (folder, flags) = (
        Folder::new(),
        "--set min.insync.replicas=3 --set moves=none --set num.io.threads=8 --set log.cleanup.policy=delete",
    );
    statuses(
        &folder,
        flags,
        &[("lost-ack", "applies"), ("stale-future-replica", "ruled-out"), ("stale-abort-entry", "ruled-out")],
    );
    assert_eq!(folder.report()["ignored_keys"], 1);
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
