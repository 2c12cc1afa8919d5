//! Laws on random clusters and clients. Whichever outputs of Kafka's tools a user adds to the files, a report must not
//! rule out a bug that the cluster has.

mod cluster;

use self::cluster::{Cluster, Dice, Output, Source};
use fencepost_bugs::{Bug, KafkaRelease};
use fencepost_model::testing::bugs::claims_of;
use fencepost_model::testing::settings::{Check, Effect, Scope, Setting, Settings, Version};
use proptest::prelude::*;
use std::collections::BTreeSet;
use std::sync::LazyLock;
use strum::VariantArray;

/// For each bug, the conditions that rule it out.
static CLAIMS: LazyLock<BTreeSet<Vec<&str>>> = LazyLock::new(|| {
    let ruling = |bug: &'static Bug| {
        claims_of(bug).into_iter().filter(|(_, effect)| *effect == Effect::RulesOut).map(|(one, _)| one).collect()
    };
    Bug::all().map(ruling).collect()
});

/// A client's file, and its consumer's `group.protocol`, `enable.auto.commit` and `group.instance.id`.
const CLIENTS: [(&str, [&str; 3]); 12] = [
    ("group.id=a\ngroup.protocol=consumer\nenable.auto.commit=false", ["consumer", "false", ""]),
    ("group.id=a", ["classic", "true", ""]),
    ("group.id=a\ngroup.protocol=consumer\ngroup.instance.id=i", ["consumer", "true", "i"]),
    ("group.id=a\nconsumer.group.protocol=consumer\nconsumer.enable.auto.commit=false", ["classic", "true", ""]),
    ("group.id=a\ngroup.instance.id=i\nconsumer.group.instance.id=", ["classic", "true", "i"]),
    ("bootstrap.servers=b:9092\nacks=all\napplication.id=a", ["classic", "false", ""]),
    ("application.id=a\nconsumer.group.protocol=consumer", ["classic", "false", ""]),
    ("application.id=a\nmain.consumer.group.instance.id=i\ngroup.instance.id=", ["classic", "false", "i"]),
    ("group.id=connect\nkey.converter=c\ngroup.protocol=consumer", ["classic", "false", ""]),
    ("group.id=connect\nkey.converter=c\nconsumer.group.protocol=consumer", ["consumer", "false", ""]),
    // The group's id and the other keys are on the command line.
    ("bootstrap.servers=b:9092", ["consumer", "true", "i"]),
    // Two files are joined, and this is the first one's consumer.
    ("group.id=a\ngroup.id=b\ngroup.protocol=consumer\nenable.auto.commit=false", ["classic", "true", ""]),
];

fn meets(condition: &str, value: &str) -> bool {
    match condition.split(' ').skip(1).collect::<Vec<_>>()[..] {
        ["is", "unset"] => matches!(value, "" | "9223372036854775807"),
        ["has", "one", "entry"] => !value.contains(','),
        ["is", wanted] => value == wanted,
        ["lacks", item] => !value.contains(item),
        _ => panic!("`{condition}` is new"),
    }
}

fn setting_of(condition: &str) -> &'static Setting {
    Setting::named(condition.split(' ').next().expect("a name")).expect("a setting")
}

/// True if each topic, or each client, really meets one of the conditions.
fn is_safe(conditions: &[&str], cluster: &Cluster, clients: &[[&str; 3]]) -> bool {
    let mut is_safe = [Vec::new(), Vec::new()];
    for condition in conditions {
        let setting = setting_of(condition);
        let of_client =
            ["group.protocol", "enable.auto.commit", "group.instance.id"].iter().position(|name| *name == setting.name);
        let each: Vec<_> = match (of_client, setting.scope) {
            (Some(at), _) => clients.iter().map(|values| meets(condition, values[at])).collect(),
            (None, Scope::Feature) if meets(condition, &u8::from(cluster.has_elr).to_string()) => return true,
            (None, Scope::Feature) => continue,
            (None, _) => {
                let topics = cluster.in_force(setting.name).into_iter();
                topics.map(|values| values.iter().all(|(value, _)| meets(condition, value))).collect()
            }
        };
        let all = &mut is_safe[usize::from(of_client.is_some())];
        all.resize(each.len(), false);
        all.iter_mut().zip(each).for_each(|(is_safe, meets)| *is_safe |= meets);
    }
    is_safe.iter().any(|all| !all.is_empty() && all.iter().all(|is_safe| *is_safe))
}

fn read(files: &[String]) -> Settings {
    let mut settings = Settings::default();
    for (number, text) in files.iter().enumerate() {
        settings.read(&number.to_string(), text.as_bytes()).unwrap_or_else(|error| panic!("{error}\n{text}"));
    }
    assert_eq!(settings.warnings, [""; 0]);
    settings
}

fn rules_out(conditions: &[&'static str], settings: &Settings) -> bool {
    let check = |condition: &&'static str| settings.check(condition, Effect::RulesOut, KafkaRelease::latest());
    !Check::ruling_out(&conditions.iter().filter_map(check).collect::<Vec<_>>()).is_empty()
}

/// True if one of the outputs shows a value from this source.
fn is_given(source: Source, outputs: &[Output]) -> bool {
    let showing: &[Output] = match source {
        Source::DynamicTopic => {
            &[Output::Topics, Output::TopicsWithOverrides, Output::TopicConfigs, Output::AllTopicConfigs]
        }
        Source::DynamicBroker => &[Output::BrokerConfigs, Output::AllBrokerConfigs],
        Source::DynamicDefaultBroker => &[Output::BrokerConfigs, Output::AllBrokerConfigs, Output::ClusterDefaults],
        Source::StaticBroker | Source::Default => return true,
    };
    showing.iter().any(|output| outputs.contains(output))
}

/// A cluster, its consumers' values, and the files of its nodes and clients.
fn example(dice: &mut Dice<'_>) -> (Cluster, Vec<[&'static str; 3]>, Vec<String>) {
    let cluster = Cluster::random(dice);
    let clients: Vec<_> = (0..=dice.below(2)).map(|_| CLIENTS[dice.below(CLIENTS.len())]).collect();
    let files = cluster.files().into_iter().chain(clients.iter().map(|(file, _)| (*file).to_owned())).collect();
    (cluster, clients.into_iter().map(|(_, values)| values).collect(), files)
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(48))]

    #[test]
    fn no_subset_of_the_outputs_hides_a_bug_or_a_loss(bytes in prop::collection::vec(any::<u8>(), 200)) {
        let dice = &mut Dice(bytes.iter());
        let (cluster, clients, files) = example(dice);
        let present: Vec<_> = CLAIMS.iter().filter(|conditions| !is_safe(conditions, &cluster, &clients)).collect();
        for rarity in [2, 4, 6] {
            let outputs: Vec<_> = Output::VARIANTS.iter().copied().filter(|_| dice.below(rarity) == rarity - 1).collect();
            let given = [files.clone(), outputs.iter().map(|output| cluster.print(*output, dice)).collect()].concat();
            let (settings, given) = (read(&given), given.join("\n----\n"));
            for conditions in &present {
                prop_assert!(!rules_out(conditions, &settings), "{conditions:?} in\n{given}");
            }
            // A loss may depend on a dynamic value, but no other output may hide it once the user has given that.
            let losses = settings.losses(KafkaRelease::latest(), KafkaRelease::latest());
            for (name, unsafe_value) in
                [("min.insync.replicas", "1"), ("unclean.leader.election.enable", "true"), ("replication.factor", "1")]
            {
                let values = cluster.in_force(name).concat();
                let is_shown = values.iter().any(|(value, source)| value == unsafe_value && is_given(*source, &outputs));
                let is_reported = losses.unknown.contains(&name) || losses.permitted.iter().any(|loss| loss.setting == name);
                prop_assert!(is_reported || !is_shown, "{name} in\n{given}");
            }
        }
    }

    #[test]
    fn the_outputs_that_the_manual_names_settle_every_condition_on_the_cluster(bytes in prop::collection::vec(any::<u8>(), 200)) {
        let dice = &mut Dice(bytes.iter());
        let cluster = Cluster::random(dice);
        let outputs = [Output::Topics, Output::TopicConfigs, Output::BrokerConfigs, Output::Features];
        let given = [cluster.files(), outputs.map(|output| cluster.print(output, dice)).to_vec()].concat();
        let settings = read(&given);
        let conditions: BTreeSet<_> = CLAIMS.iter().flatten().filter(|one| setting_of(one).scope != Scope::Consumer).collect();
        for condition in conditions {
            let expected = is_safe(&[condition], &cluster, &[]);
            prop_assert_eq!(rules_out(&[condition], &settings), expected, "{} in\n{}", condition, given.join("\n----\n"));
        }
    }
}

#[test]
fn a_version_without_its_patch_means_every_patch_of_its_line() {
    for (name, first, last) in [
        ("3.9", "3.9.0", "3.9.2"),
        ("3.9.x.kraft", "3.9.0", "3.9.2"),
        ("cp-7.9.4", "3.9.0", "3.9.2"),
        ("7.9.0-ccs", "3.9.0", "3.9.2"),
        ("0.10", "0.10.0.0", "0.10.2.2"),
        ("0.10.2", "0.10.2.0", "0.10.2.2"),
        ("3.9.0", "3.9.0", "3.9.0"),
        ("apache/kafka:3.9.1", "3.9.1", "3.9.1"),
        ("2.8.2.tiered", "2.8.2", "2.8.2"),
    ] {
        let version = Version::named(name).expect(name);
        let range = [version.first, version.releases().last().expect("a release")].map(|release| release.to_string());
        assert_eq!(range, [first, last], "{name}");
    }
}

#[test]
fn a_file_that_the_running_broker_has_not_read_clears_no_loss() {
    let node = "node.id=1\nprocess.roles=broker,controller\nmin.insync.replicas=2";
    for (configs, is_lost) in [("", true), ("min.insync.replicas=2", false)] {
        let topics = format!("Topic: a\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: {configs}");
        let losses = read(&[node.to_owned(), topics]).losses(KafkaRelease::latest(), KafkaRelease::latest());
        assert_eq!(losses.permitted.iter().any(|loss| loss.setting == "min.insync.replicas"), is_lost, "{configs}");
    }
}

#[test]
fn an_invisible_character_in_a_key_is_an_error_in_every_format() {
    let output = "Dynamic configs for topic a are:\n  min.insync.replicas\u{a0}=1 sensitive=false synonyms={}";
    let strimzi = "apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nspec:\n  kafka:\n    config:\n      min.insync\u{200b}.replicas: 1";
    for (file, text, name) in [("a.txt", output, "a no-break space"), ("a.yaml", strimzi, "a zero-width space")] {
        let error = Settings::default().read(file, text.as_bytes()).expect_err(file);
        assert!(error.contains(name), "{error}");
    }
}

#[test]
fn the_value_of_one_topic_hides_no_loss_that_the_others_inherit() {
    const UNCLEAN: &str = "unclean.leader.election.enable";
    let topic = format!("Dynamic configs for topic a are:\n  {UNCLEAN}=false sensitive=false synonyms={{}}");
    for value in [true, false] {
        let node = format!("node.id=1\nprocess.roles=broker,controller\n{UNCLEAN}={value}");
        let losses = read(&[node, topic.clone()]).losses(KafkaRelease::latest(), KafkaRelease::latest());
        assert_eq!(losses.permitted.iter().any(|loss| loss.setting == UNCLEAN), value);
    }
}
