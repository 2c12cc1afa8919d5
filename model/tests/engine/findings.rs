//! `findings`, with the files that operators have.

use std::fs;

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

fn folder(files: &[(&str, &str)]) -> Folder {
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
fn statuses(folder: &Folder, flags: &str, expected: &[(&str, &str)]) {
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
    statuses(&folder, "--release 3.7.1", &[("epoch-of-an-emptied-marker", ""), ("KAFKA-17076", "applies")]);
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
    assert_eq!(change["fixed"], serde_json::json!(["KIP-966", "KAFKA-18991", "KAFKA-17076"]), "{text}");
    assert!(change["gained"].as_array().expect("a list").contains(&"early-auto-commit".into()), "{text}");
    assert!(text.split_once("In both").expect("a list").1.contains("lost-ack"), "{text}");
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
        ("late-answer", "ruled-out"),
        ("stale-future-replica", "applies"),
        ("early-auto-commit", "applies"),
        ("early-stamp", "applies"),
    ];
    statuses(&folder, "--config server.properties", &expected);
}

#[test]
fn each_release_has_its_own_defaults() {
    let folder = folder(&[("s", "broker.id=1\n")]);
    statuses(&folder, "--config s --release 0.10.2", &[("KAFKA-7747", "applies"), ("KAFKA-1211", "applies")]);
    statuses(&folder, "--config s --release 0.11", &[("KAFKA-7747", "ruled-out")]);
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
    statuses(
        &folder,
        "--config s --config topics",
        &[("late-answer", "applies"), ("early-stamp", "ruled-out"), ("lost-ack", "applies")],
    );
    statuses(&folder, "--config s --config topics --config zookeeper", &[("early-stamp", "applies")]);
    statuses(&folder, "--config s --config single", &[("lost-ack", "ruled-out")]);
    statuses(&folder, "--config dynamic --config s", &[("late-answer", "applies")]);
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
    let folder =
        folder(&[("wrong", "node.id=1\ncleanup.policy=delete\n"), ("right", "node.id=1\nlog.cleanup.policy=delete\n")]);
    expect(&folder, "findings --config wrong", 0, &["early-stamp: A", "wrong:2: Kafka ignores `cleanup.policy` here"]);
    statuses(&folder, "--config right", &[("early-stamp", "ruled-out"), ("reopened-transaction", "applies")]);
}

#[test]
fn a_value_that_cannot_be_read_is_an_error_with_its_line() {
    for (text, cause) in [
        ("a.b=1\n\nlog.cleaner.threads=two\n", "f:3: cannot read the value `two` of log.cleaner.threads"),
        ("enable.auto.commit=false # later\n", "a comment must have its own line"),
        ("log.dirs=${DIRS}\n", "f:1: cannot read the value of log.dirs"),
        ("log.cleaner.threads=1\\\nssl.key.password=hunter2\n", "f:1: cannot read the value of"),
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
fn every_setting_in_a_condition_or_workaround_is_understood() {
    let is_setting =
        |word: &&str| word.contains('.') && word.chars().all(|letter| letter == '.' || letter.is_ascii_lowercase());
    let mut named = 0;
    for entry in entries(&Folder::new(), "") {
        let text =
            format!("{} {}", entry["conditions"].as_str().expect("text"), entry["workaround"].as_str().unwrap_or(""));
        let words = text.split([' ', '=', ',', '(']).map(|word| word.trim_end_matches('.'));
        for setting in words.filter(is_setting) {
            let is_checked =
                |check: &Value| check["condition"].as_str().expect("text").split(' ').any(|word| word == setting);
            assert!(
                entry["settings"].as_array().expect("a list").iter().any(is_checked),
                "{}: {setting}",
                entry["name"]
            );
            named += 1;
        }
    }
    assert!(named >= 20, "{named}");
}

#[test]
fn the_manual_has_the_table_of_findings_and_a_page_for_each() {
    let (path, table) = ("../docs/findings/README.md", expect(&Folder::new(), "findings --markdown", 0, &[]));
    let page = fs::read_to_string(path).expect("the page");
    let (before, rest) = page.split_at(page.find("| Finding |").expect("a table"));
    let (stored, after) = rest.split_at(rest.find("\n\n").expect("text after it") + 1);
    if std::env::var_os("FENCEPOST_BLESS").is_some() {
        fs::write(path, [before, &table, after].concat()).expect("written");
    } else {
        assert_eq!(stored, table, "run the tests with FENCEPOST_BLESS=1");
    }
    let entries = entries(&Folder::new(), "");
    assert_eq!(entries.len(), table.lines().count() - 2);
    for entry in entries {
        let [name, page, title] = ["name", "page", "title"].map(|key| entry[key].as_str().expect("text"));
        let text = fs::read_to_string(format!("../{page}")).expect("a page");
        // A shared page has a section for each of its findings.
        assert!(text.starts_with(&format!("# {title}")) || text.contains(&format!("\n## {name}\n")), "{name}");
        if let Some(warning) = entry["fix_warning"].as_str() {
            assert!(text.replace('\n', " ").contains(warning), "the page of {name} lacks the warning about its fix");
        }
    }
}
