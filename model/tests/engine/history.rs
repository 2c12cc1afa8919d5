//! `findings` tells an operator all that the history and the known limits say about a release and its settings.

use std::collections::BTreeSet;

use fencepost_bugs::Bug;
use fencepost_bugs::KafkaRelease;
use fencepost_bugs::history::release_table;
use serde_json::Value;

use crate::findings::{folder, statuses};
use crate::program::Folder;
use crate::questions::expect;

const OFFLINE: &str = "offline-follower-revives-keys";
const ZOOKEEPER: &str = "broker.id=1\nzookeeper.connect=zk:2181\n";
const KRAFT: &str = "node.id=1\nprocess.roles=broker\n";
const STRIMZI: &str = "apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nspec:\n  kafka: {replicas: 3}\n";

fn names(list: &Value) -> impl Iterator<Item = &str> {
    list.as_array().expect("a list").iter().map(|entry| entry["name"].as_str().expect("a name"))
}

#[test]
#[ignore = "runs in the release pass"]
fn a_report_has_exactly_the_bugs_of_its_release() {
    let folder = Folder::new();
    let releases: BTreeSet<_> = Bug::past().flat_map(|bug| bug.fixed_in.iter().chain([&bug.since])).collect();
    for release in releases {
        let command = format!("findings --release {release} --set eligible.leader.replicas.version=1 --json r.json");
        let (text, report) = (expect(&folder, &command, 0, &[]), &folder.report()["releases"][0]);
        let listed: BTreeSet<_> = names(&report["fixed_later"]).chain(names(&report["unfixed"])).collect();
        assert_eq!(listed, release.bugs().map(|bug| bug.name).collect(), "{release}");
        assert!(listed.iter().all(|id| text.contains(&format!("\n{id}: "))), "{text}");
    }
}

/// The expected values come from Kafka's tags and jars.
#[test]
fn fixes_and_changes_have_their_backports() {
    let release = |name| KafkaRelease::named(name).expect("a release");
    for (id, with, without) in [
        ("KAFKA-20634", "4.1.2 4.2.1 4.3.0", "4.2.2 4.3.1"),
        ("KAFKA-20601", "4.2.2 4.3.1", "4.3.2"),
        ("KAFKA-19975", "3.8.0 4.2.2", "3.7.2 4.3.0"),
        ("KAFKA-15479", "3.6.0", "3.6.1"),
        ("KAFKA-15449", "3.6.2", "3.7.0"),
        ("KAFKA-15608", "2.1.1 4.4.0", "2.0.1 2.1.0"),
        ("KAFKA-7385", "2.0.0", "0.11.0.2 1.1.1 2.0.1"),
    ] {
        let has = |name| release(name).bugs().any(|bug| bug.name == id);
        assert!(with.split(' ').all(has) && !without.split(' ').any(has), "{id}");
    }
    let change = release_table().changes.iter().find(|change| change.id == "KAFKA-18723").expect("a change");
    let found = ["3.9.0", "3.9.1", "4.0.0", "4.0.1", "4.1.0"].map(|name| change.is_in(release(name)));
    assert_eq!(found, [false, true, false, true, true]);
}

#[test]
fn a_corrected_id_still_selects_its_mutant() {
    let folder = Folder::new();
    for rule in ["KAFKA-15479=undone", "kafka_15479=present", "PR-13561=undone"] {
        expect(&folder, &format!("check tiering/4.4/size-of-epochs --rule {rule}"), 1, &["kafka_15479=present"]);
    }
    expect(&folder, "show KAFKA-15479 --format yaml", 0, &["segment-counted-per-epoch"]);
}

#[test]
fn a_setting_can_switch_a_fix_off() {
    let protocol = |version| format!("{ZOOKEEPER}inter.broker.protocol.version={version}\n");
    let old_format = |start: &str| format!("{start}log.message.format.version=0.10.2\n");
    let feature = |level| format!("Feature: metadata.version\tFinalizedVersionLevel: {level}\n");
    let verifies = |flag| format!("{KRAFT}transaction.partition.verification.enable={flag}\n");
    let strimzi = |level| STRIMZI.replace("replicas: 3", &format!("metadataVersion: {level}"));
    for (bug, release, returns, stays_fixed) in [
        ("KAFKA-1211", "1.1.1", protocol("0.11.0-IV1"), protocol("0.11.0")),
        ("KAFKA-6361", "2.2.2", protocol("1.1"), protocol("2.0-IV0")),
        ("KIP-320", "2.2.2", protocol("2.0.1"), ZOOKEEPER.to_owned()),
        ("KIP-320", "3.9.2", protocol("2.1-IV1"), protocol("2.1")),
        ("KAFKA-1211", "2.8.2", old_format(ZOOKEEPER), ZOOKEEPER.to_owned()),
        ("KAFKA-1211", "3.9.1", old_format(&protocol("2.8")), old_format(&protocol("3.9"))),
        ("KAFKA-4545", "3.1.0", old_format(&protocol("2.8")), old_format(ZOOKEEPER)),
        // A topic's file does not say whether its brokers ignore the format.
        ("KAFKA-8522", "3.5.2", "message.format.version=0.10.2\n".to_owned(), old_format(KRAFT)),
        ("KIP-903", "3.9.2", ZOOKEEPER.to_owned(), KRAFT.to_owned()),
        ("KIP-903", "4.1.2", feature("3.5-IV0"), feature("3.5-IV2")),
        ("KIP-966", "4.1.2", strimzi("3.9"), strimzi("4.1-IV1")),
        ("KIP-890", "3.9.2", verifies(false), verifies(true)),
    ] {
        let folder = folder(&[("returns", &returns), ("fixed", &stays_fixed)]);
        statuses(&folder, &format!("--release {release} --config returns"), &[(bug, "applies")]);
        statuses(&folder, &format!("--release {release} --config fixed"), &[(bug, "")]);
        expect(
            &folder,
            &format!("findings --release {release} --config returns --format actions"),
            0,
            &["no effect", bug],
        );
    }
    expect(&Folder::new(), "findings --release 3.9.2", 0, &["KIP-903 returns if the cluster uses ZooKeeper"]);
}

#[test]
fn a_cluster_without_tiered_storage_has_none_of_its_bugs() {
    for (flag, status) in [(false, "ruled-out"), (true, "applies")] {
        let flags = format!("--release 3.6.0 --set remote.log.storage.system.enable={flag}");
        statuses(
            &Folder::new(),
            &flags,
            &[("KAFKA-16146", status), ("KAFKA-20732", status), ("KAFKA-15510", "applies")],
        );
    }
}

#[test]
fn a_bug_of_the_kraft_controller_is_unknown_with_zookeeper() {
    let migrating = format!("{ZOOKEEPER}zookeeper.metadata.migration.enable=true\n");
    let folder = folder(&[("zookeeper", ZOOKEEPER), ("kraft", KRAFT), ("migrating", &migrating)]);
    for (file, status) in [("zookeeper", "no-evidence"), ("kraft", "applies"), ("migrating", "applies")] {
        let expected = [("resent-proposal", status), ("KAFKA-19975", status), ("lost-ack", "applies")];
        statuses(&folder, &format!("--release 3.8.1 --config {file}"), &expected);
    }
}

#[test]
fn every_form_of_a_zookeeper_cluster_is_judged_as_kafka_3() {
    let compose = |rest| format!("services:\n  kafka:\n    image: bitnami/kafka\n{rest}\n");
    let strimzi = format!("{STRIMZI}  zookeeper: {{replicas: 3}}\n");
    let pod =
        "kind: ConfigMap\ndata: {KAFKA_LOG_DIRS: /d}\n---\nkind: StatefulSet\nenv:\n- name: KAFKA_ZOOKEEPER_CONNECT\n";
    let running = |roles| {
        format!(
            "All configs for broker 1 are:\n  process.roles={roles} sensitive=false\n  zookeeper.session.timeout.ms=9 sensitive=false\n"
        )
    };
    let controller = "process.roles=controller\nzookeeper.connect=zk:2181\n";
    for (zookeeper, kraft) in [
        (strimzi.clone(), STRIMZI.to_owned()),
        (strimzi.clone(), format!("{strimzi}metadata:\n  annotations: {{strimzi.io/kraft: enabled}}\n")),
        (compose("    command: start --override zookeeper.connect=zk"), compose("    # zookeeper.connect=zk")),
        (compose("    environment: [ZOOKEEPER_CONNECT=zk]"), compose("    environment:\n    - ZOOKEEPER_CONNECT=")),
        (compose("    env_file: k.env\n  zk:\n    image: zookeeper:3.8"), compose("    env_file: k.env")),
        (pod.to_owned(), format!("{pod}- name: KAFKA_PROCESS_ROLES\n")),
        (running(""), running("broker")),
        (format!("{controller}zookeeper.metadata.migration.enable=true\n"), controller.to_owned()),
        (
            "Configs for topic 't' are segment.ms=9\n".to_owned(),
            "Dynamic configs for topic zookeeper are:\n".to_owned(),
        ),
    ] {
        let folder = folder(&[("zookeeper", &zookeeper), ("kraft", &kraft)]);
        for (file, release) in [("zookeeper", "3.9.2".to_owned()), ("kraft", KafkaRelease::latest().to_string())] {
            expect(&folder, &format!("findings KIP-903 --config {file} --json r.json"), 0, &[]);
            assert_eq!(folder.report()["releases"][0]["release"], release, "{zookeeper}");
        }
    }
    let folder = folder(&[("f", &strimzi)]);
    for flag in ["--config f", "--set zookeeper.connect=zk"] {
        expect(&folder, &format!("findings {flag} --release 4.0"), 2, &["no ZooKeeper mode"]);
    }
}

#[test]
fn each_reported_limit_has_its_steps() {
    let folder = Folder::new();
    expect(&folder, "findings --json r.json", 0, &[OFFLINE]);
    for limit in folder.report()["releases"][0]["known_limits"].as_array().expect("a list") {
        assert_eq!(limit["status"], "applies", "{limit}");
        let start = &limit["title"].as_str().expect("a title")[..30];
        expect(&folder, &format!("show {}", limit["show"]), 0, &[" steps:\n", start]);
    }
    expect(&folder, "findings deleted key comes back", 0, &[OFFLINE]);
}

#[test]
fn a_limit_keeps_its_released_name() {
    for name in [OFFLINE, "limit-a-follower-misses-a-tombstone-or"] {
        let folder = Folder::new();
        expect(&folder, &format!("findings {name}"), 0, &[OFFLINE]);
        expect(&folder, &format!("show {name}"), 0, &["deleted-key-stays-deleted"]);
        expect(&folder, &format!("check {name} --format summary"), 0, &[OFFLINE, "FAIL, 15 steps"]);
    }
}

#[test]
fn findings_knows_the_ids_that_show_knows() {
    let folder = Folder::new();
    for id in release_table().changes.iter().map(|change| change.id.as_str()).chain(["KAFKA-16147", "KIP-392"]) {
        let shown = expect(&folder, &format!("show '{id}'"), 0, &[]);
        assert!(expect(&folder, &format!("findings '{id}'"), 0, &[]).contains(&shown), "{id}");
    }
    let unknown = expect(&folder, "findings https://issues.apache.org/jira/browse/KAFKA-21893", 2, &["stories.md"]);
    expect(&folder, "findings tombstone Kafka 9.9.9", 2, &["not a Kafka release"]);
    assert!(!unknown.contains("did you mean"), "{unknown}");
    assert_eq!(
        expect(&folder, "findings Apache Kafka 4.3.1", 0, &[]),
        expect(&folder, "findings --release 4.3.1", 0, &[])
    );
}
