//! A random cluster that knows which value applies where, and that prints itself as Kafka 4.4's tools do.

use std::fmt::Write;

/// A setting with two values. The first is Kafka's default.
pub(super) struct Key {
    pub(super) name: &'static str,
    /// The brokers' name, if a topic can have the setting too.
    of_brokers: Option<&'static str>,
    values: [&'static str; 2],
    is_dynamic: bool,
}

const fn key(name: &'static str, of_brokers: Option<&'static str>, values: [&'static str; 2], is_dynamic: bool) -> Key {
    Key { name, of_brokers, values, is_dynamic }
}

const MINIMUM: usize = 0;
const UNCLEAN: usize = 1;
pub(super) const KEYS: [Key; 11] = [
    key("min.insync.replicas", Some("min.insync.replicas"), ["1", "2"], true),
    key("unclean.leader.election.enable", Some("unclean.leader.election.enable"), ["false", "true"], true),
    key("cleanup.policy", Some("log.cleanup.policy"), ["delete", "compact,delete"], true),
    key("retention.bytes", Some("log.retention.bytes"), ["-1", "1000"], true),
    key("max.compaction.lag.ms", Some("log.cleaner.max.compaction.lag.ms"), ["9223372036854775807", "1000"], true),
    key("follower.fetch.last.tiered.offset.enable", None, ["false", "true"], true),
    key("remote.log.storage.system.enable", None, ["false", "true"], false),
    key("log.cleaner.enable", None, ["true", "false"], false),
    key("log.dirs", None, ["/tmp/kafka-logs", "/a,/b"], false),
    key("replica.selector.class", None, ["", "a.Selector"], false),
    key("group.coordinator.rebalance.protocols", None, ["classic,consumer,streams", "classic"], false),
];

/// For each key, the index of its value, if this place sets one.
type Layer = [Option<usize>; KEYS.len()];

/// Where a value in force is set, with Kafka's name for that.
#[derive(Clone, Copy, Debug, PartialEq, strum::Display)]
#[strum(serialize_all = "SCREAMING_SNAKE_CASE")]
pub(super) enum Source {
    DynamicTopic,
    DynamicBroker,
    DynamicDefaultBroker,
    StaticBroker,
    Default,
}

/// The outputs of Kafka's tools.
#[derive(Clone, Copy, Debug, PartialEq, strum::VariantArray)]
pub(super) enum Output {
    Topics,
    TopicsWithOverrides,
    SomePartitions,
    TopicConfigs,
    AllTopicConfigs,
    BrokerConfigs,
    AllBrokerConfigs,
    ClusterDefaults,
    Features,
}

/// Random choices. Smaller bytes give a simpler cluster.
pub(super) struct Dice<'a>(pub(super) std::slice::Iter<'a, u8>);

impl Dice<'_> {
    pub(super) fn below(&mut self, limit: usize) -> usize {
        usize::from(*self.0.next().expect("enough bytes")) * limit / 256
    }

    /// Each allowed key has a value with the chance 1 in `rarity`.
    fn layer(&mut self, rarity: usize, is_allowed: impl Fn(&Key) -> bool) -> Layer {
        KEYS.each_ref().map(|key| self.below(2 * rarity).checked_sub(2 * rarity - 2).filter(|_| is_allowed(key)))
    }
}

struct Node {
    roles: &'static str,
    file: Layer,
    dynamic: Layer,
}

struct Topic {
    own: Layer,
    /// The number of replicas of each partition.
    replicas: Vec<usize>,
}

pub(super) struct Cluster {
    nodes: Vec<Node>,
    defaults: Layer,
    topics: Vec<Topic>,
    pub(super) has_elr: bool,
}

impl Cluster {
    pub(super) fn random(dice: &mut Dice<'_>) -> Self {
        let layouts: [&[&str]; 5] = [
            &["broker,controller"],
            &["broker", "controller"],
            &["broker", "broker", "controller"],
            &["broker,controller", "broker,controller"],
            &["broker,controller", "broker", "controller"],
        ];
        let (layout, has_elr) = (layouts[dice.below(layouts.len())], dice.below(2) == 1);
        let shared = dice.layer(2, |_| true);
        let mut node = |&roles: &&'static str| {
            let own = dice.layer(6, |_| true);
            let is_dynamic =
                |key: &Key| key.is_dynamic && roles != "controller" && !(has_elr && key.name == KEYS[MINIMUM].name);
            Node { roles, file: std::array::from_fn(|at| own[at].or(shared[at])), dynamic: dice.layer(4, is_dynamic) }
        };
        let nodes = layout.iter().map(&mut node).collect();
        let mut defaults = dice.layer(4, |key| key.is_dynamic);
        if has_elr {
            defaults[MINIMUM] = Some(dice.below(2));
        }
        let topics = (0..=dice.below(2)).map(|_| Topic {
            own: dice.layer(3, |key| key.of_brokers.is_some()),
            replicas: (0..=dice.below(2)).map(|_| 1 + dice.below(2)).collect(),
        });
        Self { nodes, defaults, topics: topics.collect(), has_elr }
    }

    fn with_role(&self, role: &'static str) -> impl Iterator<Item = (usize, &Node)> {
        self.nodes.iter().enumerate().filter(move |(_, node)| node.roles.contains(role))
    }

    fn resolve(&self, topic: Option<&Topic>, node: &Node, at: usize) -> (&'static str, Source) {
        let layers = [
            (topic.and_then(|topic| topic.own[at]), Source::DynamicTopic),
            (node.dynamic[at], Source::DynamicBroker),
            (self.defaults[at], Source::DynamicDefaultBroker),
            (node.file[at], Source::StaticBroker),
        ];
        let first = layers.into_iter().find_map(|(value, source)| Some((value?, source)));
        let (value, source) = first.unwrap_or((0, Source::Default));
        (KEYS[at].values[value], source)
    }

    /// For each topic, the values in force on the nodes that read the setting.
    pub(super) fn in_force(&self, name: &str) -> Vec<Vec<(String, Source)>> {
        let of_topic = |topic: &Topic| {
            if name == "replication.factor" {
                return topic.replicas.iter().map(|count| (count.to_string(), Source::DynamicTopic)).collect();
            }
            let at = KEYS.iter().position(|key| key.name == name).unwrap_or_else(|| panic!("add {name} to KEYS"));
            let readers = self.with_role(if at == UNCLEAN { "controller" } else { "broker" });
            readers
                .map(|(_, node)| self.resolve(Some(topic), node, at))
                .map(|(value, source)| (value.to_owned(), source))
                .collect()
        };
        self.topics.iter().map(of_topic).collect()
    }

    pub(super) fn files(&self) -> Vec<String> {
        let file = |(id, node): (usize, &Node)| {
            let mut text = format!("node.id={id}\nprocess.roles={}\n", node.roles);
            for (key, value) in KEYS.iter().zip(node.file) {
                text.extend(
                    value.map(|value| format!("{}={}\n", key.of_brokers.unwrap_or(key.name), key.values[value])),
                );
            }
            text
        };
        self.nodes.iter().enumerate().map(file).collect()
    }

    /// The lines of `kafka-configs.sh` for a topic, or else for the node.
    fn lines(&self, topic: Option<&Topic>, node: &Node, is_shown: impl Fn(Source) -> bool) -> String {
        let mut out = String::new();
        for (at, key) in KEYS.iter().enumerate().filter(|(_, key)| topic.is_none() || key.of_brokers.is_some()) {
            let (value, source) = self.resolve(topic, node, at);
            let of_brokers = key.of_brokers.unwrap_or(key.name);
            let name = if topic.is_some() { key.name } else { of_brokers };
            let synonym = if source == Source::DynamicTopic { name } else { of_brokers };
            let _ = match value {
                _ if !is_shown(source) => Ok(()),
                "" => writeln!(out, "  {name}=null sensitive=false synonyms={{}}"),
                _ => writeln!(out, "  {name}={value} sensitive=false synonyms={{{source}_CONFIG:{synonym}={value}}}"),
            };
        }
        out
    }

    /// A random broker responds for the topics.
    pub(super) fn print(&self, output: Output, dice: &mut Dice<'_>) -> String {
        let brokers: Vec<_> = self.with_role("broker").collect();
        let (_, asked) = brokers[dice.below(brokers.len())];
        let plain = Node { roles: "", file: Layer::default(), dynamic: Layer::default() };
        let defaults = "Default configs for brokers in the cluster are:\n".to_owned()
            + &self.lines(None, &plain, |source| source == Source::DynamicDefaultBroker);
        let of_topics = |kind: &str, is_shown: &dyn Fn(Source) -> bool| {
            let sections = self.topics.iter().enumerate().map(|(name, topic)| {
                format!("{kind} configs for topic t{name} are:\n{}", self.lines(Some(topic), asked, is_shown))
            });
            sections.collect::<Vec<_>>().concat()
        };
        let of_brokers = |kind: &str, is_shown: &dyn Fn(Source) -> bool| {
            let sections = brokers.iter().map(|(id, node)| {
                let roles = format!("  process.roles={} sensitive=false synonyms={{}}\n", node.roles);
                let roles = if is_shown(Source::StaticBroker) { roles } else { String::new() };
                format!("{kind} configs for broker {id} are:\n{roles}{}", self.lines(None, node, is_shown))
            });
            sections.collect::<Vec<_>>().concat() + &defaults
        };
        match output {
            Output::Topics | Output::TopicsWithOverrides | Output::SomePartitions => self.topics(output, asked),
            Output::TopicConfigs => of_topics("Dynamic", &|source| source == Source::DynamicTopic),
            Output::AllTopicConfigs => of_topics("All", &|_| true),
            Output::BrokerConfigs => of_brokers("Dynamic", &|source| source == Source::DynamicBroker),
            Output::AllBrokerConfigs => of_brokers("All", &|_| true),
            Output::ClusterDefaults => defaults,
            Output::Features => format!(
                "Feature: eligible.leader.replicas.version  SupportedMinVersion: 0  SupportedMaxVersion: 1  \
                 FinalizedVersionLevel: {}  Epoch: 27\n",
                u8::from(self.has_elr)
            ),
        }
    }

    /// The output of `kafka-topics.sh --describe`.
    fn topics(&self, output: Output, asked: &Node) -> String {
        let mut out = String::new();
        for (name, topic) in self.topics.iter().enumerate() {
            let configs =
                KEYS.iter().enumerate().filter(|(_, key)| key.of_brokers.is_some()).filter_map(|(at, key)| {
                    let (value, source) = self.resolve(Some(topic), asked, at);
                    (source != Source::Default).then(|| format!("{}={value}", key.name))
                });
            let (configs, count, factor) =
                (configs.collect::<Vec<_>>().join(","), topic.replicas.len(), topic.replicas[0]);
            if output != Output::SomePartitions {
                let _ = writeln!(
                    out,
                    "Topic: t{name}\tTopicId: x\tPartitionCount: {count}\tReplicationFactor: {factor}\tConfigs: {configs}"
                );
            }
            let shown = match output {
                Output::Topics => count,
                Output::SomePartitions => 1,
                _ => 0,
            };
            for (partition, replicas) in topic.replicas.iter().enumerate().take(shown) {
                let ids = ["0", "1"][..*replicas].join(",");
                let _ = writeln!(
                    out,
                    "\tTopic: t{name}\tPartition: {partition}\tLeader: 0\tReplicas: {ids}\tIsr: 0\tElr: "
                );
            }
        }
        out
    }
}
