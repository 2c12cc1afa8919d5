//! A user's Kafka settings, and what they mean for a bug.
//!
//! | module | subject |
//! |---|---|
//! | `table` | the settings that findings depend on |
//! | `syntax` | the formats of the files |
//! | `reading` | whose settings a file has |
//! | `condition` | whether the settings rule a bug out |

mod condition;
mod reading;
mod syntax;
mod table;

use fencepost_fixtures::variants::KafkaRelease;
use indexmap::IndexMap;

pub(crate) use self::condition::{Check, Effect};
use self::table::Scope;
pub(crate) use self::table::Setting;

/// What a set of settings belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Role {
    /// `--set`, which overrides all files.
    CommandLine,
    Topic,
    /// The output of `kafka-configs.sh` for one broker. It overrides the cluster's defaults.
    DynamicBroker,
    /// The dynamic defaults of all brokers, which override their files, and the features.
    Cluster,
    /// A `server.properties`. Kafka's defaults apply to the keys that it lacks.
    Broker,
    Controller,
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
            Self::Topic => "topics",
            Self::DynamicBroker | Self::Broker => "broker",
            Self::Cluster => "cluster",
            Self::Controller => "controller",
            Self::Consumer => "consumer",
            Self::Producer => "producer",
            Self::Client => "client",
            Self::CommandLine | Self::Other => "no known setting",
        }
    }
}

/// The values of one broker, topic or client, by the name of their setting.
type Entity = IndexMap<&'static str, Value>;

#[derive(Clone, Debug, PartialEq)]
struct Value {
    /// The name that the setting has where it was made.
    name: &'static str,
    text: String,
    /// A file and a line, a topic, `--set` or a release's default.
    source: String,
}

/// Everything that the user has said about a cluster and its clients.
#[derive(Default)]
pub(crate) struct Settings {
    /// By role and name. A broker's name is its id, and a client's is its file.
    entities: IndexMap<(Role, String), Entity>,
    /// Each file, and whose settings it has.
    pub(crate) files: Vec<(String, String)>,
    /// The number of keys that no finding depends on. Their values are not kept, because they may be passwords.
    pub(crate) ignored: usize,
    pub(crate) warnings: Vec<String>,
}

impl Settings {
    /// Gives every broker, topic or client this value, which [`Setting::parse`] has returned.
    pub(crate) fn set(&mut self, setting: &'static Setting, text: String) {
        let value = Value { name: setting.name, text, source: "--set".to_owned() };
        self.entities.entry((Role::CommandLine, String::new())).or_default().insert(setting.name, value);
    }

    fn with_role(&self, role: Role) -> impl Iterator<Item = (&str, &Entity)> {
        self.entities
            .iter()
            .filter(move |((own, _), _)| *own == role)
            .map(|((_, name), entity)| (name.as_str(), entity))
    }

    fn get(&self, role: Role, name: &str, setting: &Setting) -> Option<Value> {
        self.entities.get(&(role, name.to_owned()))?.get(setting.name).cloned()
    }

    /// True if the files describe single topics. Otherwise a broker's value is taken to hold for all.
    pub(crate) fn has_topics(&self) -> bool {
        self.with_role(Role::Topic).next().is_some()
    }

    /// For each topic, broker or client that has the setting, the values that it may have. A list is empty if the value is
    /// unknown, and longer than one if a topic inherits it from brokers that differ.
    fn values(&self, setting: &Setting, release: KafkaRelease) -> Vec<Vec<Value>> {
        let default = |name| {
            let text = setting.default(release)?.to_owned();
            Some(Value { name, text, source: format!("the default of {release}") })
        };
        let of_clients = |role: Role| {
            let own = self
                .with_role(role)
                .map(|(_, client)| client.get(setting.name).cloned().or_else(|| default(setting.name)));
            // The other settings of such a client are unknown, so it counts only if it has one of this kind.
            let others =
                self.with_role(Role::Client).filter(|(_, client)| role == Role::Consumer && !client.is_empty());
            own.chain(others.map(|(_, client)| client.get(setting.name).cloned())).map(Vec::from_iter).collect()
        };
        let of_brokers = |with_default: bool| {
            self.of_brokers(setting, default(setting.broker_name()).as_ref().filter(|_| with_default))
        };
        let mut all: Vec<Vec<Value>> = match setting.scope {
            Scope::Consumer => of_clients(Role::Consumer),
            Scope::Producer => of_clients(Role::Producer),
            Scope::Feature => vec![Vec::from_iter(self.get(Role::Cluster, "", setting))],
            Scope::Broker => vec![of_brokers(true)],
            Scope::Topic(_) if self.has_topics() => {
                // A topic's replication factor is fixed when it is created, so it does not follow the brokers.
                let inherited = if setting.name == "replication.factor" { Vec::new() } else { of_brokers(true) };
                let own = |(_, topic): (_, &Entity)| {
                    topic.get(setting.name).map_or_else(|| inherited.clone(), |own| vec![own.clone()])
                };
                self.with_role(Role::Topic).map(own).collect()
            }
            Scope::Topic(_) => vec![of_brokers(!setting.per_topic)],
        };
        if all.is_empty() {
            all.push(Vec::new());
        }
        if let Some(given) = self.get(Role::CommandLine, "", setting) {
            all.fill(vec![given]);
        }
        all
    }

    /// The value of each broker, in Kafka's order of precedence. Empty if that of some broker is unknown.
    fn of_brokers(&self, setting: &Setting, default: Option<&Value>) -> Vec<Value> {
        let has_controller = self.with_role(Role::Controller).next().is_some();
        let role = if setting.on_controller && has_controller { Role::Controller } else { Role::Broker };
        let of_cluster = self.get(Role::Cluster, "", setting);
        let dynamic = |id: &str| self.get(Role::DynamicBroker, id, setting).or_else(|| of_cluster.clone());
        let with_file = self
            .with_role(role)
            .map(|(id, file)| dynamic(id).or_else(|| file.get(setting.name).cloned()).or_else(|| default.cloned()));
        let mut values: Vec<_> = with_file.collect();
        let has_files = !values.is_empty();
        // A broker without a file is taken to have one like the others.
        let others = self
            .with_role(Role::DynamicBroker)
            .filter(|(id, _)| !self.entities.contains_key(&(role, (*id).to_owned())));
        values.extend(others.map(|(id, _)| dynamic(id)).filter(|value| value.is_some() || !has_files));
        if values.is_empty() {
            values.push(of_cluster);
        }
        values.into_iter().collect::<Option<_>>().unwrap_or_default()
    }
}
