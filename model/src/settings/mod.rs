//! A user's Kafka settings, and what they mean for a bug.
//!
//! | module | subject |
//! |---|---|
//! | `table` | the settings that findings depend on |
//! | `syntax` | properties files, and the output of Kafka's tools |
//! | `tree`, `manifests`, `compose` | YAML, and where it has Kafka's settings |
//! | `programs` | which program a file is for |
//! | `reading` | whose settings a file has |
//! | `precedence` | which values can apply, and how certain that is |
//! | `condition` | whether the settings rule a bug out |
//! | `losses` | the losses that they permit |
//! | `minimum` | which `min.insync.replicas` applies with ELR |
//! | `returns` | the fixes that they switch off |
//! | `mode` | whether the cluster uses `ZooKeeper` |
//! | `versions` | the releases that a version may mean |

mod compose;
pub(crate) mod condition;
pub(crate) mod losses;
mod manifests;
mod minimum;
mod mode;
mod precedence;
mod programs;
mod reading;
mod returns;
mod syntax;
pub(crate) mod table;
mod tree;
pub(crate) mod versions;

use fencepost_bugs::KafkaRelease;
use indexmap::IndexMap;

pub(crate) use self::condition::{ASSUMPTION, Check, Effect, exception};
pub(crate) use self::losses::{Loss, Losses};
pub(crate) use self::mode::Mode;
pub(crate) use self::returns::Returns;
use self::syntax::{Listing, Origin, Weight};
pub(crate) use self::table::Setting;
pub(crate) use self::versions::{Version, oldest_line};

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
    /// The dynamic defaults of all nodes, which override their files.
    Cluster,
    Features,
    Broker,
    Controller,
    /// A broker that is also a controller, or that can become one under `ZooKeeper`.
    Combined,
    /// Some settings of nodes, from a file that does not say which. It implies nothing about the keys that it lacks.
    Part,
    /// A consumer's properties. Kafka's defaults apply to the keys that they lack.
    Consumer,
    Producer,
    /// A program that may run consumers and producers. The keys that it lacks are unknown.
    Client,
    Other,
}

impl Role {
    fn noun(self) -> &'static str {
        match self {
            Self::Topic | Self::SomeTopics => "topics",
            Self::Override => "groups",
            Self::Dynamic | Self::Broker | Self::Combined | Self::Part => "broker",
            Self::Cluster | Self::Features => "cluster",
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
    /// The forms in which files have described a topic, or the defaults of the cluster.
    listings: Vec<Listing>,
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
    origin: Origin,
    weight: Weight,
}

/// Everything that the user has said about a cluster and its clients.
#[derive(Default)]
pub struct Settings {
    /// By role and name. Dynamic settings are named by their node's id, and a node or a client by its place in a file.
    entities: IndexMap<(Role, String), Entity>,
    /// Each file, and whose settings it has.
    pub(crate) files: Vec<(String, String)>,
    /// The number of keys that no finding depends on. Their values are not kept, because they may be passwords.
    pub(crate) ignored: usize,
    pub warnings: Vec<String>,
    /// The versions of Kafka that the files name.
    pub(crate) versions: Vec<versions::Mention>,
    pub(crate) mode: Mode,
    /// The parts of the files that are not understood, each with its place.
    pub(crate) unread: Vec<String>,
    /// Whose settings those parts can override.
    cluster_is_unread: bool,
    clients_are_unread: bool,
    services: compose::Services,
}

impl Settings {
    /// Gives every broker, topic or client this value, which `Setting::parse` has returned.
    pub fn set(&mut self, setting: &'static Setting, text: String) {
        let value = Value::new(setting.name, text, "--set".to_owned(), Origin::Plain);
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
}

impl Entity {
    fn get(&self, setting: &Setting) -> Option<Vec<Value>> {
        self.values.get(setting.name).cloned()
    }
}

impl Value {
    /// A value that no file has.
    fn new(name: &'static str, text: String, source: String, origin: Origin) -> Self {
        Self { name, text: Some(text), source, section: String::new(), origin, weight: Weight::Replaces }
    }

    fn default_of(setting: &Setting, name: &'static str, release: KafkaRelease) -> Option<Vec<Self>> {
        let text = setting.default(release)?.to_owned();
        Some(vec![Self::new(name, text, format!("the default of {release}"), Origin::Default)])
    }
}
