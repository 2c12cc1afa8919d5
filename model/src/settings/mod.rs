//! A user's Kafka settings, and what they mean for a bug.
//!
//! | module | subject |
//! |---|---|
//! | `table` | the settings that findings depend on |
//! | `syntax` | properties files, and the output of Kafka's tools |
//! | `tree`, `manifests`, `compose` | YAML, and where it has Kafka's settings |
//! | `reading` | whose settings a file has |
//! | `condition` | whether the settings rule a bug out |
//! | `losses` | the losses that they permit |
//! | `minimum` | which `min.insync.replicas` applies with ELR |
//! | `returns` | the fixes that they switch off |
//! | `mode` | whether the cluster uses `ZooKeeper` |

mod compose;
mod condition;
mod losses;
mod manifests;
mod minimum;
mod mode;
mod reading;
mod returns;
mod syntax;
mod table;
mod tree;

use fencepost_fixtures::variants::KafkaRelease;
use indexmap::IndexMap;

pub(crate) use self::condition::{ASSUMPTION, Check, Effect, exception};
pub(crate) use self::losses::{Loss, Losses};
pub(crate) use self::mode::Mode;
pub(crate) use self::returns::Returns;
pub(crate) use self::table::Setting;
use self::table::{Reader, Scope};

/// What a set of settings belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Role {
    /// `--set`, which overrides all files.
    CommandLine,
    Topic,
    /// The settings of topics among another program's. They can keep a bug, but never rule it out.
    SomeTopics,
    /// A value of a broker's setting that one group or topic has. It too can only keep a bug.
    Override,
    /// The dynamic settings of one node. They override the cluster's defaults.
    Dynamic,
    /// The dynamic defaults of all nodes, which override their files, and the features.
    Cluster,
    Broker,
    Controller,
    /// A broker that is also a controller, or that can become one under `ZooKeeper`.
    Combined,
    /// Some settings of nodes, from a file that does not say which. It implies nothing about the keys that it lacks.
    Part,
    /// A consumer's properties. Kafka's defaults apply to the keys that they lack.
    Consumer,
    Producer,
    /// A client that may be no consumer, so that the consumer's defaults do not apply.
    Client,
    Other,
}

impl Role {
    fn noun(self) -> &'static str {
        match self {
            Self::Topic | Self::SomeTopics => "topics",
            Self::Override => "groups",
            Self::Dynamic | Self::Broker | Self::Combined | Self::Part => "broker",
            Self::Cluster => "cluster",
            Self::Controller => "controller",
            Self::Consumer => "consumer",
            Self::Producer => "producer",
            Self::Client => "client",
            Self::CommandLine | Self::Other => "no known setting",
        }
    }
}

/// One node, topic or client.
#[derive(Default)]
struct Entity {
    /// By the name of the setting. Several files can each give a value, and any of them may apply.
    values: IndexMap<&'static str, Vec<Value>>,
    /// A node's id.
    id: Option<String>,
    /// A node's name in Docker Compose.
    service: Option<String>,
    /// True if a node can have settings that we have not seen, so that Kafka's defaults may not apply.
    has_more: bool,
    /// True if a running node has reported these values, so that nothing overrides them.
    is_running: bool,
}

#[derive(Clone, Debug, PartialEq)]
struct Value {
    /// The name that the setting has where it was made.
    name: &'static str,
    /// `None` for a variable, whose value another tool supplies.
    text: Option<String>,
    /// A file and a line, a topic, `--set` or a release's default.
    source: String,
    /// The positions of its file and of its section there.
    section: String,
}

/// The values that a setting may have for one topic or client, or on the nodes.
#[derive(Clone, Default)]
struct Possible {
    values: Vec<Value>,
    /// True if it has one of them for certain.
    is_complete: bool,
}

impl Possible {
    fn of(values: Option<Vec<Value>>) -> Self {
        let all = values.unwrap_or_default();
        let is_complete = !all.is_empty() && all.iter().all(|value| value.text.is_some());
        Self { values: all.into_iter().filter(|value| value.text.is_some()).collect(), is_complete }
    }

    /// It is unknown if there are no parts.
    fn any_of(parts: Vec<Self>) -> Self {
        let is_complete = !parts.is_empty() && parts.iter().all(|part| part.is_complete);
        Self { values: parts.into_iter().flat_map(|part| part.values).collect(), is_complete }
    }
}

/// Everything that the user has said about a cluster and its clients.
#[derive(Default)]
pub(crate) struct Settings {
    /// By role and name. Dynamic settings are named by their node's id, and a node or a client by its place in a file.
    entities: IndexMap<(Role, String), Entity>,
    /// Each file, and whose settings it has.
    pub(crate) files: Vec<(String, String)>,
    /// The number of keys that no finding depends on. Their values are not kept, because they may be passwords.
    pub(crate) ignored: usize,
    pub(crate) warnings: Vec<String>,
    /// The releases that the files name, each with its place.
    pub(crate) releases: Vec<(KafkaRelease, String)>,
    pub(crate) mode: Mode,
    /// The parts of the files that are not understood, each with its place.
    pub(crate) unread: Vec<String>,
    /// Whose settings those parts can override.
    cluster_is_unread: bool,
    clients_are_unread: bool,
    services: compose::Services,
}

impl Settings {
    /// Gives every broker, topic or client this value, which [`Setting::parse`] has returned.
    pub(crate) fn set(&mut self, setting: &'static Setting, text: String) {
        let value = Value { name: setting.name, text: Some(text), source: "--set".to_owned(), section: String::new() };
        self.entities.entry((Role::CommandLine, String::new())).or_default().values.insert(setting.name, vec![value]);
    }

    fn with_role(&self, role: Role) -> impl Iterator<Item = &Entity> {
        self.entities.iter().filter(move |((own, _), _)| *own == role).map(|(_, entity)| entity)
    }

    fn get(&self, role: Role, name: &str, setting: &Setting) -> Option<Vec<Value>> {
        self.entities.get(&(role, name.to_owned()))?.get(setting)
    }

    /// True if the files describe single topics. Otherwise a broker's value is taken to hold for all.
    pub(crate) fn has_topics(&self) -> bool {
        self.with_role(Role::Topic).next().is_some()
    }

    /// True if an unread part of a file can override the values that were read.
    fn may_be_overridden(&self, setting: &Setting) -> bool {
        let is_of_clients = matches!(setting.scope, Scope::Consumer | Scope::Producer);
        let is_unread = if is_of_clients { self.clients_are_unread } else { self.cluster_is_unread };
        is_unread && self.get(Role::CommandLine, "", setting).is_none()
    }

    /// The values of each topic or client that has the setting, or of all nodes together. The list is never empty.
    fn values(&self, setting: &Setting, release: KafkaRelease) -> Vec<Possible> {
        let of_clients = |role: Role| {
            let default = || Value::default_of(setting, setting.name, release);
            let own = self.with_role(role).map(|client| client.get(setting).or_else(default));
            // The other settings of such a client are unknown, so it counts only if it has one of this kind.
            let others = self.with_role(Role::Client).filter(|one| role == Role::Consumer && !one.values.is_empty());
            own.chain(others.map(|client| client.get(setting))).map(Possible::of).collect()
        };
        let mut all: Vec<Possible> = match setting.scope {
            Scope::Consumer => of_clients(Role::Consumer),
            Scope::Producer => of_clients(Role::Producer),
            Scope::Feature => vec![Possible::of(self.get(Role::Cluster, "", setting))],
            Scope::Topic(_) if self.has_topics() => {
                // A topic's replication factor is fixed when it is created, so it does not follow the brokers.
                let inherited = match setting.name {
                    "replication.factor" => self.of_some_topics(setting, release),
                    _ => self.of_nodes(setting, release, true),
                };
                let own = |topic: &Entity| topic.get(setting).map(|own| Possible::of(Some(own)));
                self.with_role(Role::Topic).map(|topic| own(topic).unwrap_or_else(|| inherited.clone())).collect()
            }
            Scope::Topic(_) if setting.per_topic => vec![self.of_some_topics(setting, release)],
            Scope::Topic(_) | Scope::Broker => vec![self.of_nodes(setting, release, true)],
        };
        if all.is_empty() {
            all.push(Possible::default());
        }
        let others = self.with_role(Role::Override).chain(self.with_role(Role::SomeTopics));
        for other in others.filter_map(|entity| entity.get(setting)).map(Some).map(Possible::of) {
            all[0].is_complete &= other.is_complete;
            all[0].values.extend(other.values);
        }
        if let Some(given) = self.get(Role::CommandLine, "", setting) {
            all.fill(Possible::of(Some(given)));
        }
        all
    }

    /// The values that the nodes set for topics without their own. Other topics may have any value.
    fn of_some_topics(&self, setting: &Setting, release: KafkaRelease) -> Possible {
        Possible { is_complete: false, ..self.of_nodes(setting, release, false) }
    }

    /// The value of each node that reads the setting, in Kafka's order of precedence.
    fn of_nodes(&self, setting: &Setting, release: KafkaRelease, with_default: bool) -> Possible {
        let of_cluster = self.get(Role::Cluster, "", setting);
        let of_node = |node: &Entity, has_default: bool| {
            let own_dynamic = || self.get(Role::Dynamic, node.id.as_deref()?, setting);
            let dynamic = if node.is_running { None } else { own_dynamic().or_else(|| of_cluster.clone()) };
            let default =
                || if has_default { Value::default_of(setting, setting.broker_name(), release) } else { None };
            dynamic.or_else(|| node.get(setting)).or_else(default)
        };
        let roles: &[Role] = match setting.reader(release) {
            Reader::Broker => &[Role::Broker, Role::Combined],
            Reader::Controller => &[Role::Controller, Role::Combined],
            Reader::Both => &[Role::Broker, Role::Controller, Role::Combined],
        };
        let nodes: Vec<_> = roles.iter().flat_map(|role| self.with_role(*role)).collect();
        let mut parts: Vec<_> =
            nodes.iter().map(|node| Possible::of(of_node(node, with_default && !node.has_more))).collect();
        // A node without a file is taken to have one like the others.
        let is_alone = |one: &&Entity| nodes.iter().all(|node| node.id != one.id);
        for one in self.with_role(Role::Dynamic).filter(is_alone) {
            let value = of_node(one, false);
            parts.extend((value.is_some() || nodes.is_empty()).then(|| Possible::of(value)));
        }
        parts.extend(self.with_role(Role::Part).filter_map(|part| of_node(part, false)).map(Some).map(Possible::of));
        if parts.is_empty() {
            parts.push(Possible::of(of_cluster.clone()));
        }
        // The controllers' files are missing. Their values are often those of the brokers, but need not be.
        if nodes.is_empty() && of_cluster.is_none() && setting.reader(release) == Reader::Controller {
            let of_broker = |broker: &Entity| Possible { is_complete: false, ..Possible::of(broker.get(setting)) };
            parts.extend(self.with_role(Role::Broker).map(of_broker));
        }
        Possible::any_of(parts)
    }
}

impl Entity {
    fn get(&self, setting: &Setting) -> Option<Vec<Value>> {
        self.values.get(setting.name).cloned()
    }
}

impl Value {
    fn default_of(setting: &Setting, name: &'static str, release: KafkaRelease) -> Option<Vec<Self>> {
        let text = Some(setting.default(release)?.to_owned());
        Some(vec![Self { name, text, source: format!("the default of {release}"), section: String::new() }])
    }
}
