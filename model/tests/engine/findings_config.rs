//! `findings` reads the files that operators have as Kafka does.

use crate::findings::{entries, folder, statuses};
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

/// The output of `kafka-configs.sh --describe --entity-type brokers` without any dynamic value.
const BROKERS: &str = "Dynamic configs for broker 1 are:\nDefault configs for brokers in the cluster are:\n";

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
    let folder =
        folder(&[("default", broker), ("on", &option("true")), ("variable", &option("${SKIP}")), ("dynamic", BROKERS)]);
    for (file, status) in [
        ("default --config dynamic", "ruled-out"),
        ("default", "applies"),
        ("on --config dynamic", "applies"),
        ("variable --config dynamic", "applies"),
    ] {
        statuses(&folder, &format!("--release 4.4 --config {file}"), &[("full-tier-stalls-follower", status)]);
    }
    for (bytes, status) in [("-1", "ruled-out"), ("1000", "applies")] {
        statuses(&folder, &format!("--release 4.4 --set retention.bytes={bytes}"), &[("size-counted-twice", status)]);
    }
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

#[test]
#[ignore = "runs in the release pass"]
fn one_topic_or_client_is_enough_to_keep_a_finding() {
    let folder = folder(&[
        ("s", SERVER),
        ("topics", &format!("{TOPICS}{BROKERS}")),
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
        ("brokers", BROKERS),
    ]);
    expect(&folder, "findings --config wrong", 0, &["early-stamp: A", "wrong:2: Kafka ignores `cleanup.policy` here"]);
    // Compacted topics usually have their own policy, so only a list of topics shows that there are none.
    statuses(&folder, "--config right", &[("early-stamp", "applies")]);
    // They can also inherit it from a dynamic value, which that list does not show.
    expect(&folder, "findings --config right --config topics", 0, &["early-stamp: A", "do not settle"]);
    statuses(
        &folder,
        "--config right --config topics --config brokers",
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
fn properties_are_latin_1_and_other_files_are_unicode() {
    let utf16 = |text: &str| format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<_>>();
    let compose = "services:\n  a:\n    image: apache/kafka:4.2.1\n    environment:\n      KAFKA_NODE_ID: 1\n";
    let running =
        "All configs for broker 1 are:\r\n  remote.log.storage.system.enable=false sensitive=false synonyms={}\r\n";
    for (bytes, outcome) in [
        (b"# caf\xe9\rnode.id=1\r\x1a".to_vec(), Ok(())),
        ("\u{feff}# Notepad\r\nnode.id=1\r\n\u{a0}\r\n".into(), Ok(())),
        (utf16(running), Ok(())),
        (utf16(compose), Ok(())),
        (compose.replace("ID: ", "ID:\t").into(), Ok(())),
        ("\u{feff}node.id=1\n".into(), Err("f:1: the key has a byte order mark (U+FEFF)")),
        ("node.id=1\n\u{a0} min.insync.replicas=2\n".into(), Err("f:2: the key has a no-break space")),
        (b"node.id=1\nmin.insync.replicas\xa0=2\n".to_vec(), Err("f:2: the key has a no-break space")),
        ("node.id=1\nmin.insync.replicas=2\u{a0}\n".into(), Err("the value has a no-break space")),
        (b"node.id=1\nlog.dirs=C:\\users\n".to_vec(), Err("f:2: \\u must be followed by")),
        (utf16("node.id=1\n"), Err("UTF-16")),
        (
            compose.replace("ID: ", "ID:\u{a0}").into(),
            Err("f:5: this is not valid YAML or JSON, because of a no-break"),
        ),
        (
            compose.replace("      KAFKA", "\tKAFKA").into(),
            Err("f:5: this is not valid YAML or JSON, because of a tab"),
        ),
    ] {
        let folder = Folder::new();
        std::fs::write(folder.0.path().join("f"), bytes).expect("a file");
        match outcome {
            Ok(()) => statuses(&folder, "late-upload --config f", &[("late-upload", "ruled-out")]),
            Err(cause) => drop(expect(&folder, "findings --config f", 2, &[cause])),
        }
    }
}

#[test]
fn a_value_that_kafka_does_not_use_clears_no_loss() {
    let all = "All configs for topic t are:\n  unclean.leader.election.enable=false sensitive=false \
               synonyms={STATIC_BROKER_CONFIG:unclean.leader.election.enable=false}\n";
    let unclean =
        |id, roles, value| format!("node.id={id}\nprocess.roles={roles}\nunclean.leader.election.enable={value}\n");
    let folder = folder(&[
        ("controller", &unclean(1, "controller", true)),
        ("broker", &unclean(2, "broker", false)),
        ("joined", &(unclean(1, "controller", true) + "==> b <==\n" + &unclean(2, "broker", false))),
        ("variable", &(unclean(1, "controller", true) + "KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE=false\n")),
        ("all", all),
        ("own", &all.replace("STATIC_BROKER", "DYNAMIC_TOPIC")),
        (
            "topics",
            "Topic: t\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: unclean.leader.election.enable=false\n",
        ),
        ("feature", "node.id=1\neligible.leader.replicas.version=0\n"),
    ]);
    for (files, is_for_all) in [
        ("controller --config broker --config all", true),
        ("controller --config broker --config topics", true),
        ("controller --config broker --config own", false),
        ("joined", true),
        ("variable", true),
    ] {
        expect(&folder, &format!("findings lost-ack --config {files} --json r.json"), 0, &[]);
        let losses = folder.report()["releases"][0]["permitted_losses"].to_string();
        assert!(losses.contains("unclean.leader.election.enable=true ("), "{files}");
        assert_eq!(losses.contains("for topics without their own value"), !is_for_all, "{files}");
    }
    expect(&folder, "findings --config joined", 0, &["a second node.id"]);
    expect(&folder, "findings --config feature", 0, &["minimum-raised: ", "feature:2: Kafka ignores"]);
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

/// With ELR, the controller stores a cluster-wide minimum, which overrides the nodes' files.
#[test]
fn with_elr_only_the_running_cluster_clears_the_minimum() {
    let line = |value| format!("  min.insync.replicas={value} sensitive=false synonyms={{}}\n");
    let cluster = |value| format!("Default configs for brokers in the cluster are:\n{}", line(value));
    let folder = folder(&[
        ("node", SERVER),
        ("one", &cluster(1)),
        ("two", &cluster(2)),
        ("running", &format!("All configs for broker 1 are:\n{}", line(2))),
        ("own", "Topic: t\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=2\n"),
        ("inherited", TOPICS),
        ("none", BROKERS),
    ]);
    for (flags, expected) in [
        ("--release 4.4", "unknown"),
        ("--release 4.0.2", "unknown"),
        ("--release 4.4 --config inherited", "unknown"),
        ("--release 4.4 --config own --config inherited", "unknown"),
        ("--release 3.9.2 --release 4.4 --set eligible.leader.replicas.version=1", "unknown"),
        ("--release 4.4 --config one", "permitted"),
        ("--release 4.4 --config two", "safe"),
        ("--release 4.4 --config none", "safe"),
        ("--release 4.4 --config running", "safe"),
        ("--release 4.4 --config own", "safe"),
        ("--release 4.4 --set min.insync.replicas=2", "safe"),
        ("--release 4.4 --set eligible.leader.replicas.version=0", "safe"),
        ("--release 3.9.2", "safe"),
        ("--release 3.9.2 --release 4.4", "safe"),
    ] {
        let text = expect(&folder, &format!("findings --config node {flags} --format actions --json r.json"), 0, &[]);
        let report = folder.report();
        let release = report["releases"].as_array().and_then(|all| all.last()).expect("a release");
        let has = |key: &str| release[key].to_string().contains("\"min.insync.replicas\"");
        let found = match (has("permitted_losses"), has("unknown_settings")) {
            (true, _) => "permitted",
            (false, true) => "unknown",
            (false, false) => "safe",
        };
        assert_eq!(found, expected, "{flags}");
        assert_eq!(text.contains("--entity-default --describe"), expected == "unknown", "{text}");
    }
}
