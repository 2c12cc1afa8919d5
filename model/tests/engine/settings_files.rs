//! `findings --config` rules a bug out only with files that it has understood.

use std::fs;

use crate::findings::{folder, statuses};
use crate::program::Folder;
use crate::questions::expect;

const COMPOSE: &str = "services:
  kafka:
    image: apache/kafka:4.1.1
    ports: ['9092:9092']
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_MIN_INSYNC_REPLICAS: 2
      KAFKA_REMOTE_LOG_STORAGE_SYSTEM_ENABLE: 'false'
";
const SERVER: &str = "node.id=1\nmin.insync.replicas=2\nnum.io.threads=8\nremote.log.storage.system.enable=false\n";
const CONFIG_MAP: &str = "kind: ConfigMap\ndata:\n  server.properties: |\n    node.id=1\n    min.insync.replicas=2\n";
const STRIMZI: &str = "apiVersion: kafka.strimzi.io/v1\nkind: Kafka\nspec:\n  kafka:\n    version: 3.7.1\n    config: {min.insync.replicas: 2}\n";

#[test]
fn an_unread_part_is_named_and_nothing_is_ruled_out() {
    for (start, addition, unread) in [
        (COMPOSE, "    volumes: ['data:/var/lib/kafka/data']\n  ui: {image: kafbat/kafka-ui}\n", ""),
        (COMPOSE, "    command: start --override a=b\n", "command (f:9)"),
        (COMPOSE, "    post_start: [{command: ./tune}]\n", "post_start (f:9)"),
        (COMPOSE, "    volumes: ['./mine:/etc/kafka/docker']\n", "a mount (f:9)"),
        (COMPOSE, "      KAFKA_CFG_LOG_CLEANER_ENABLE: 'false'\n", "KAFKA_CFG_LOG_CLEANER_ENABLE (f:9)"),
        (COMPOSE, "  init: {image: 'apache/kafka:4.1.1', command: ./topics}\n", "the service init (f:9)"),
        (COMPOSE, "  broker2: {build: .}\n", "the service broker2 (f:9)"),
        (COMPOSE, "include: [more.yaml]\n", "include (f:9)"),
        (CONFIG_MAP, "---\nkind: Service\n---\n", ""),
        (CONFIG_MAP, "---\nkind: StatefulSet\n", "StatefulSet (f:7)"),
        (CONFIG_MAP, "  init.sh: sed -i s/a/b/ server.properties\n", "init.sh (f:6)"),
        (STRIMZI, "    replicas: 3\n", ""),
        (STRIMZI, "    template: {kafkaContainer: {}}\n", "template (f:7)"),
        (SERVER, "ssl.key.password=a{\nsasl.x=<<a \\\n  {b}\nSLF4J(W): No providers were found.\n", ""),
        (SERVER, "{{ more }}\n", "a line that is no setting (f:5)"),
        (SERVER, "source more.env\n", "a line that is no setting (f:5)"),
    ] {
        let folder = folder(&[("f", &format!("{start}{addition}"))]);
        expect(&folder, "findings late-upload --config f --json r.json", 0, &[unread]);
        let (report, release) = (folder.report(), &folder.report()["releases"][0]);
        assert_eq!(report["unread"][0].as_str().unwrap_or_default(), unread, "{addition}");
        assert_eq!(release["findings"][0]["status"] == "ruled-out", unread.is_empty(), "{addition}");
        assert!(!release["permitted_losses"].to_string().contains("\"min.insync.replicas\""), "{addition}");
    }
}

#[test]
fn the_release_comes_from_the_file_or_is_called_assumed() {
    let with = |image: &str| COMPOSE.replace("apache/kafka:4.1.1", image);
    let feature = "Feature: metadata.version\tSupportedMaxVersion: 3.9-IV0\tFinalizedVersionLevel: 3.7-IV4\n";
    for (text, start) in [
        (STRIMZI.to_owned(), "Kafka 3.7.1 (from f:5)"),
        (with("confluentinc/cp-kafka:7.6.1"), "Kafka 3.6.0 to 3.6.2 (from f:3)"),
        (with("docker.io/bitnami/kafka:3.5.2-debian-11-r4"), "Kafka 3.5.2 (from f:3)"),
        (with("localhost:5000/wurstmeister/kafka:2.13-2.8.1"), "Kafka 2.8.1 (from f:3)"),
        (feature.to_owned(), "Kafka 3.9.0 to 3.9.2 (from f:1)"),
        (with("apache/kafka:latest"), "Kafka 4.4.0 (assumed; use --release)"),
    ] {
        let text = expect(&folder(&[("f", &text)]), "findings --config f --format actions", 0, &[]);
        assert!(text.starts_with(start), "{text}");
    }
    expect(&folder(&[("f", STRIMZI)]), "findings lost-ack --config f --release 4.2", 0, &["f:5 names Kafka 3.7.1"]);
}

/// `follower-hides-abort` is in 3.9.1 and 3.9.2, and KAFKA-18991 only in 3.9.0.
#[test]
fn a_line_has_the_bugs_of_all_its_patches_unless_a_node_names_its_own() {
    let image = |tag: &str| COMPOSE.replace("4.1.1", tag);
    let feature = "Feature: metadata.version\tSupportedMaxVersion: 3.9-IV0\tFinalizedVersionLevel: 3.9-IV0\n";
    let folder =
        folder(&[("0", &image("3.9.0")), ("1", &image("3.9.1")), ("line", &image("3.9")), ("features", feature)]);
    for (flags, added, fixed) in [
        ("--release 3.9", "applies", "applies"),
        ("--config features", "applies", "applies"),
        ("--config 0 --config features", "", "applies"),
        ("--config features --config 1", "applies", ""),
        ("--config 0 --config 1", "applies", "applies"),
        ("--config line --config 1", "applies", "applies"),
    ] {
        statuses(&folder, flags, &[("follower-hides-abort", added), ("KAFKA-18991", fixed)]);
    }
}

#[test]
fn one_unsafe_object_keeps_a_bug() {
    let folder = folder(&[
        ("base", COMPOSE),
        ("ports", "services:\n  kafka:\n    ports: ['9093:9093']\n"),
        ("tiered", "services:\n  kafka:\n    environment: [KAFKA_REMOTE_LOG_STORAGE_SYSTEM_ENABLE=true]\n"),
        ("topic", "Topic: t\tReplicationFactor: 3\tConfigs: remote.storage.enable=true\n"),
        ("node", "node.id=1\ngroup.consumer.assignment.interval.ms=0\n"),
        (
            "group",
            "Dynamic configs for group g are:\n  consumer.assignment.interval.ms=900 sensitive=false synonyms={}\n",
        ),
        ("mirror", "clusters=a,b\na.bootstrap.servers=a:9092\nreplication.factor=1\n"),
        ("streams", "application.id=a\nreplication.factor=1\n"),
    ]);
    for (name, files, status) in [
        ("late-upload", "base --config ports", "ruled-out"),
        ("late-upload", "base --config tiered", "applies"),
        ("late-upload", "tiered --config base", "applies"),
        ("late-upload", "base --config topic", "applies"),
        // A group can have its own interval, which no node's file shows.
        ("commit-after-rejoin", "node", "applies"),
        ("commit-after-rejoin", "node --config group", "applies"),
        ("lost-ack", "mirror", "applies"),
        ("lost-ack", "streams", "applies"),
    ] {
        statuses(&folder, &format!("{name} --config {files}"), &[(name, status)]);
    }
}

#[test]
fn aliases_are_not_copied_without_end() {
    let lines = |line: &dyn Fn(usize) -> String| (0..3000).map(line).collect::<String>();
    let large = COMPOSE.replacen("kafka:", "kafka: &all", 1) + &lines(&|number| format!("      KAFKA_X{number}: 1\n"));
    for (copy, status) in [("*all", "ruled-out"), ("{<<: *all}", "applies")] {
        let folder = folder(&[("f", &(large.clone() + &lines(&|number| format!("  n{number}: {copy}\n"))))]);
        statuses(&folder, "late-upload --config f", &[("late-upload", status)]);
        assert_eq!(folder.report()["unread"].to_string().contains("aliases repeat"), status == "applies");
    }
}

#[test]
fn a_zookeeper_broker_is_never_judged_as_kafka_4() {
    let folder = Folder::new();
    fs::write(folder.0.path().join("a.properties"), "broker.id=1\nzookeeper.connect=zk:2181\n").expect("a file");
    expect(&folder, "findings --config a.properties", 0, &["Kafka 3.9.2"]);
    expect(&folder, "findings --config a.properties --release 4.0", 2, &["no ZooKeeper mode"]);
    expect(&folder, "findings --config a.properties --release 3.9 --release 4.0", 0, &[]);
}

#[test]
fn an_error_in_a_question_file_names_an_invisible_cause() {
    for (line, cause) in [
        ("expect:\n\tstates: 1", "line 3 has a tab"),
        ("unconditional:\u{a0}true", "line 2 has a no-break space"),
        ("expect: {no-zombie-commit: not\u{a0}violated}", "it has a no-break space"),
    ] {
        let folder = folder(&[("q.yaml", &format!("configuration: fencing/fixed/general\n{line}\n"))]);
        expect(&folder, "check q.yaml", 2, &[cause]);
    }
}

#[test]
fn a_list_may_continue_at_the_indentation_of_its_key() {
    let folder = Folder::new();
    let compose = "services:\n  kafka:\n    ports: [\n    \"1\",\n    2,\n    ]\n    image: apache/kafka:4.1.0\n";
    fs::write(folder.0.path().join("a.yaml"), compose).expect("a file");
    expect(&folder, "findings --config a.yaml", 0, &["Kafka 4.1.0"]);
    fs::write(folder.0.path().join("q.yaml"), format!("{compose}set: {}", "[".repeat(30_000))).expect("a file");
    expect(&folder, "check --config q.yaml", 2, &["nested deeper"]);
}
