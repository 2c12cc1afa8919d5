//! Decides by its keys which program a file is for, and which of those keys that program reads.

use super::Role;
use super::manifests::is_among;
use super::syntax::{Origin, Owner, Pair, Section, Weight, key_of_variable};
use super::table::{Scope, Setting};

/// The first words of the settings that a topic can have.
const OF_TOPICS: &str = "cleanup compression delete file flush follower index leader local max message min partitions \
    preallocate remote replication retention segment unclean";

/// Every node's file has one of these, so a file without them is only a part.
const OF_NODES: &str = "node.id broker.id process.roles";
const OF_PLAIN_CLIENTS: &str = "group.id key.deserializer value.deserializer key.serializer value.serializer";
const OF_CONNECT: &str =
    "connector.class key.converter value.converter offset.storage.topic offset.storage.file.filename plugin.path";
const OF_STREAMS: &str = "application.id";
/// Kafka Connect and Kafka Streams pass the keys with these prefixes to their clients.
const PREFIXES: [&str; 5] = ["main.consumer.", "consumer.override.", "producer.override.", "consumer.", "producer."];

pub(super) fn value<'a>(pairs: &'a [Pair], key: &str) -> Option<&'a str> {
    pairs.iter().rfind(|pair| pair.key == key).map(|pair| pair.value.as_str())
}

fn has(pairs: &[Pair], keys: &str) -> bool {
    pairs.iter().any(|pair| is_among(&pair.key, keys))
}

fn is_of_clients(key: &str) -> bool {
    Setting::named(key).is_some_and(|setting| matches!(setting.scope, Scope::Consumer | Scope::Producer))
}

/// True for a key such as `east.consumer.client.rack`, which another program passes to one of its clients.
pub(super) fn has_unknown_prefix(key: &str) -> bool {
    key.match_indices('.').any(|(at, _)| is_of_clients(&key[at + 1..]))
}

/// Gives each key the name that Kafka has for it, without the prefix of Connect, Streams or a container image.
/// A key that its program may ignore gets a lower [`Weight`].
pub(super) fn normalise(pairs: &mut [Pair]) {
    let (is_node, is_connect, is_streams) = (has(pairs, OF_NODES), has(pairs, OF_CONNECT), has(pairs, OF_STREAMS));
    let is_plain_client = has(pairs, OF_PLAIN_CLIENTS) && !is_connect && !is_streams;
    for pair in pairs {
        if let Some(key) = key_of_variable(&pair.key) {
            pair.key = key;
            pair.value = pair.value.trim_matches(['"', '\'']).to_owned();
            // Only an image reads variables, and never from a node's properties.
            pair.weight = if is_node { Weight::MayBeIgnored } else { pair.weight };
        }
        // librdkafka's name.
        if pair.key == "request.required.acks" {
            (pair.key, pair.weight) = ("acks".to_owned(), Weight::Competes);
        }
        let unprefixed =
            PREFIXES.iter().find_map(|prefix| pair.key.strip_prefix(prefix).filter(|key| is_of_clients(key)));
        if let Some(key) = unprefixed.map(str::to_owned) {
            // Streams chooses the protocol of its consumer by a setting of its own.
            let is_ignored = is_plain_client || is_streams && key == "group.protocol";
            (pair.key, pair.weight) = (key, if is_ignored { Weight::MayBeIgnored } else { Weight::Competes });
        } else if is_connect && is_of_clients(&pair.key) {
            pair.weight = Weight::MayBeIgnored;
        }
    }
}

/// Finds properties that join the files of several nodes or consumers, and lets none of their values replace another.
/// Returns the line and the words for the report.
pub(super) fn joined_files(Section { owner, pairs }: &mut Section) -> Option<(usize, String)> {
    let second = |key: &str| {
        let mut all = pairs.iter().filter(|pair| pair.key == key);
        let first = all.next()?;
        all.find(|other| other.value != first.value)
            .map(|other| (other.line, format!("a second {key}, as in joined files")))
    };
    let keys = OF_NODES.split(' ').chain(["group.id", OF_STREAMS]);
    let found = keys.filter_map(second).min().filter(|_| *owner == Owner::Unnamed)?;
    for pair in pairs {
        pair.weight = pair.weight.max(Weight::Competes);
    }
    Some(found)
}

/// The line that shows that a node's cluster has brokers in `ZooKeeper` mode.
pub(super) fn zookeeper_line(pairs: &[Pair]) -> Option<usize> {
    // A node with roles runs KRaft. Its address is a leftover, which Kafka 4 ignores, unless a migration is under way.
    let is_migrating = value(pairs, "zookeeper.metadata.migration.enable") == Some("true");
    if value(pairs, "process.roles").is_some_and(|roles| !roles.is_empty()) && !is_migrating {
        return None;
    }
    let address = pairs.iter().rfind(|pair| pair.key == "zookeeper.connect")?;
    (address.origin == Origin::Unresolved || !matches!(address.value.as_str(), "" | "null")).then_some(address.line)
}

pub(super) fn role_of_node(pairs: &[Pair]) -> Role {
    // Joined files can have both kinds of node.
    let is_joined = pairs.iter().any(|pair| pair.key == "process.roles" && pair.weight != Weight::Replaces);
    match value(pairs, "process.roles").map(str::trim).filter(|_| !is_joined) {
        Some("broker") => Role::Broker,
        Some("controller") => Role::Controller,
        _ => Role::Combined,
    }
}

/// The role of a properties file.
pub(super) fn identify(pairs: &[Pair]) -> Role {
    let has = |keys: &str| has(pairs, keys);
    let known = || pairs.iter().filter_map(|pair| Some((pair.key.as_str(), Setting::named(&pair.key)?)));
    let has_scope = |scope: Scope| known().any(|(_, setting)| setting.scope == scope);
    let is_consumer = has_scope(Scope::Consumer) || has("group.id key.deserializer value.deserializer");
    // MirrorMaker and connectors have an address for each cluster.
    let has_addresses = pairs.iter().any(|pair| pair.key.ends_with(".bootstrap.servers"));
    // These programs run clients of both kinds, with defaults of their own or from another file.
    let runs_clients = has(OF_STREAMS) || has("connector.class") || has_addresses && has("clusters");
    let is_client = runs_clients || has("bootstrap.servers") || is_consumer && has("zookeeper.connect");
    if has(OF_NODES) || has("zookeeper.connect") && !is_client {
        return role_of_node(pairs);
    }
    let is_of_topic = known().any(|(key, setting)| key != setting.broker_name());
    let has_default_for_topics = known().any(|(_, setting)| matches!(setting.scope, Scope::Topic(_))) && !is_of_topic;
    let is_of_server =
        has_scope(Scope::Broker) || has_default_for_topics || known().any(|(key, setting)| key != setting.name);
    match () {
        () if is_of_server && !is_client => Role::Part,
        () if runs_clients => Role::Client,
        () if is_consumer => Role::Consumer,
        () if has(OF_CONNECT) => Role::Client,
        () if has_scope(Scope::Producer) || has("key.serializer value.serializer") => Role::Producer,
        () if is_client => Role::Client,
        () if is_of_topic && pairs.iter().all(|pair| is_among(pair.key.split('.').next().unwrap_or(""), OF_TOPICS)) => {
            Role::Topic
        }
        // Its values can be those of some topics, but it does not describe them all.
        () if is_of_topic && !has_addresses => Role::SomeTopics,
        () if has_scope(Scope::Feature) => Role::Features,
        () => Role::Other,
    }
}

/// True if a consumer's file also configures a producer.
pub(super) fn has_producer(pairs: &[Pair]) -> bool {
    has(pairs, "key.serializer value.serializer") || has(pairs, OF_CONNECT)
}
