//! Decides which values of a setting can apply, and how certain that is. [`Settings::applying`] is the only way to ask.
//!
//! Kafka takes the first of these that has a value:
//!
//! 1. the topic;
//! 2. the dynamic settings of the node that reads the setting, which is the controller for a few of them;
//! 3. the dynamic defaults of the cluster;
//! 4. that node's file;
//! 5. the release's default.
//!
//! A tool shows a topic as one broker sees it, so an inherited value need not be that of the other brokers or of the
//! controller. `conformance/evidence/demos/checks/Precedence.java` confirms all this on a running cluster.
//!
//! A node without a file is taken to have a file like the others.

use fencepost_bugs::KafkaRelease;

use super::syntax::{Listing, Origin};
use super::table::{Reader, Scope, Setting};
use super::{Entity, Role, Settings, Value};

/// How certain it is that no other value applies.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Certainty {
    /// Any value can apply, and Kafka's default is the likeliest.
    #[default]
    Unknown,
    /// A broker has printed a value that its file does not explain, so the other brokers may have another one.
    Contested,
    /// Only a dynamic value can override it, and no given output would show that.
    Assumed,
    /// Only such a value rules a bug out.
    Certain,
}

/// The values that a setting may have for one topic or client, or on the nodes. Each has its text.
#[derive(Clone, Default)]
pub(super) struct Possible {
    pub(super) values: Vec<Value>,
    pub(super) certainty: Certainty,
}

impl Possible {
    fn of(values: Option<Vec<Value>>) -> Self {
        let all = values.unwrap_or_default();
        let is_known = !all.is_empty() && all.iter().all(|value| value.text.is_some());
        let certainty = if is_known { Certainty::Certain } else { Certainty::Unknown };
        Self { values: all.into_iter().filter(|value| value.text.is_some()).collect(), certainty }
    }

    /// It is unknown if there are no parts.
    fn any_of(parts: impl IntoIterator<Item = Self>) -> Self {
        let merge = |mut all: Self, part: Self| {
            all.values.extend(part.values);
            all.at_most(part.certainty)
        };
        parts.into_iter().reduce(merge).unwrap_or_default()
    }

    fn at_most(self, certainty: Certainty) -> Self {
        Self { certainty: self.certainty.min(certainty), ..self }
    }
}

/// What the topics without a value of their own get from the nodes.
struct Inheritance {
    /// The values of the nodes that read the setting.
    readers: Possible,
    /// The values of the brokers, of which a tool prints one.
    brokers: Possible,
    /// Kafka's default, if no broker has it according to the files.
    overridden: Option<Possible>,
    is_read_by_controller: bool,
    /// True if every node that reads the setting has the value that a tool prints.
    is_uniform: bool,
}

impl Settings {
    /// The values of each topic or client that has the setting, or of all nodes together. The list is never empty, and has
    /// the same length for all settings of one scope.
    pub(super) fn applying(&self, setting: &Setting, release: KafkaRelease) -> Vec<Possible> {
        let mut all = match setting.scope {
            Scope::Consumer => self.of_clients(Role::Consumer, setting, release),
            Scope::Producer => self.of_clients(Role::Producer, setting, release),
            Scope::Feature => vec![Possible::of(self.get(Role::Features, "", setting))],
            Scope::Topic(_) if self.has_topics() => {
                let inheritance = self.inheritance(setting, release);
                self.with_role(Role::Topic).map(|topic| of_topic(topic, setting, &inheritance)).collect()
            }
            Scope::Topic(_) if setting.per_topic => vec![self.of_unlisted_topics(setting, release)],
            // Any topic can have a value of its own.
            Scope::Topic(_) => {
                vec![self.of_nodes(setting, self.reader(setting, release), release).at_most(Certainty::Assumed)]
            }
            Scope::Broker => vec![self.of_nodes(setting, self.reader(setting, release), release)],
        };
        if all.is_empty() {
            all.push(Possible::default());
        }
        if let Some(given) = self.get(Role::CommandLine, "", setting) {
            all.fill(Possible::of(Some(given)));
            return all;
        }
        // Nothing says which topic or group has these, so each one may.
        let others = self.with_role(Role::Override).chain(self.with_role(Role::SomeTopics));
        let others: Vec<_> = others.filter_map(|entity| entity.get(setting)).map(Some).map(Possible::of).collect();
        let is_of_clients = matches!(setting.scope, Scope::Consumer | Scope::Producer);
        let is_unread = if is_of_clients { self.clients_are_unread } else { self.cluster_is_unread };
        let limit = if is_unread { Certainty::Contested } else { Certainty::Certain };
        let with_others = |own| Possible::any_of(std::iter::once(own).chain(others.iter().cloned())).at_most(limit);
        all.into_iter().map(with_others).collect()
    }

    /// A client of unknown kind may be of this kind too, and its defaults may be another program's.
    fn of_clients(&self, role: Role, setting: &Setting, release: KafkaRelease) -> Vec<Possible> {
        let default = || Value::default_of(setting, setting.name, release);
        let own = self.with_role(role).map(|client| client.get(setting).or_else(default));
        own.chain(self.with_role(Role::Client).map(|client| client.get(setting))).map(Possible::of).collect()
    }

    /// The values that the nodes set for topics without their own. Other topics may have any value.
    pub(super) fn of_unlisted_topics(&self, setting: &Setting, release: KafkaRelease) -> Possible {
        let mut values = self.of_nodes(setting, self.reader(setting, release), release).values;
        values.retain(|value| value.origin != Origin::Default);
        Possible { values, certainty: Certainty::Unknown }
    }

    fn reader(&self, setting: &Setting, release: KafkaRelease) -> Reader {
        match setting.reader {
            // The controller's minimum counts only as the one that ELR may have stored for the cluster; see `minimum`.
            Reader::Both if !release.has("KIP-966") || self.settles_minimum() => Reader::Broker,
            reader => reader,
        }
    }

    fn inheritance(&self, setting: &Setting, release: KafkaRelease) -> Inheritance {
        let reader = self.reader(setting, release);
        let is_read_by_controller = reader == Reader::Controller;
        let brokers = self.count(&[Role::Broker, Role::Combined, Role::Dynamic, Role::Part]);
        let is_uniform = match reader {
            Reader::Controller => {
                brokers == 1 && self.count(&[Role::Combined]) == 1 && self.count(&[Role::Controller]) == 0
            }
            Reader::Broker | Reader::Both => brokers <= 1 || self.has_one_minimum(setting),
        };
        // A topic's replication factor is fixed when it is created, so it does not follow the nodes.
        let readers = match setting.name {
            "replication.factor" => self.of_unlisted_topics(setting, release),
            _ => self.of_nodes(setting, reader, release),
        };
        let brokers = self.of_nodes(setting, Reader::Broker, release);
        let is_overridden = |default: &Vec<Value>| {
            let differs = |value: &Value| value.text != default[0].text;
            setting.name != "replication.factor" && !brokers.values.is_empty() && brokers.values.iter().all(differs)
        };
        let overridden = Value::default_of(setting, setting.name, release).filter(is_overridden);
        Inheritance {
            readers,
            overridden: overridden.map(|default| Possible::of(Some(default))),
            brokers,
            is_read_by_controller,
            is_uniform,
        }
    }

    /// The number of nodes with these roles. Several files can describe one node.
    fn count(&self, roles: &[Role]) -> usize {
        let nodes = self.entities.iter().filter(|((role, _), _)| roles.contains(role));
        let names = nodes.map(|((_, place), node)| node.id.as_ref().unwrap_or(place));
        names.collect::<std::collections::HashSet<_>>().len()
    }

    /// The value of each node of this kind.
    fn of_nodes(&self, setting: &Setting, reader: Reader, release: KafkaRelease) -> Possible {
        let roles: &[Role] = match reader {
            Reader::Broker => &[Role::Broker, Role::Combined],
            Reader::Controller => &[Role::Controller, Role::Combined],
            Reader::Both => &[Role::Broker, Role::Controller, Role::Combined],
        };
        let nodes: Vec<_> = roles.iter().flat_map(|role| self.with_role(*role)).collect();
        let (running, files): (Vec<&Entity>, Vec<_>) = nodes.iter().partition(|node| node.is_running);
        let has_file = |id: &Option<String>| id.is_some() && files.iter().any(|file| file.id == *id);
        // A running node reports the value that it uses. If the output lacks the key, somebody has filtered it.
        let running: Vec<_> =
            running.iter().filter(|node| node.get(setting).is_some() || !has_file(&node.id)).collect();
        let has_reported = |id: &Option<String>| id.is_some() && running.iter().any(|node| node.id == *id);
        let in_file = |file: &Entity| {
            let default = || Value::default_of(setting, setting.broker_name(), release).filter(|_| !file.has_more);
            Possible::of(file.get(setting).or_else(default))
        };
        let mut parts: Vec<_> = running.iter().map(|node| Possible::of(node.get(setting))).collect();
        for file in files.iter().filter(|file| !has_reported(&file.id)) {
            parts.push(self.of_node(file.id.as_deref(), setting, in_file(file)));
        }
        // These nodes have dynamic settings, but no file. The tool lists brokers, which need not be controllers.
        let is_described = |id: &Option<String>| {
            has_file(id) || has_reported(id) || self.with_role(Role::Broker).any(|broker| broker.id == *id)
        };
        let others = || self.with_role(Role::Dynamic).filter(|node| !is_described(&node.id));
        if reader != Reader::Controller || self.count(&[Role::Combined]) > 0 {
            let like_the_files = Possible::any_of(files.iter().map(|file| in_file(file)));
            parts.extend(others().map(|node| self.of_node(node.id.as_deref(), setting, like_the_files.clone())));
        }
        for part in self.with_role(Role::Part).filter_map(|part| part.get(setting)) {
            parts.push(self.of_node(None, setting, Possible::of(Some(part))));
        }
        if parts.is_empty() {
            // The controllers' files are missing. Their values are often those of the brokers, but need not be.
            let brokers = self.with_role(Role::Broker).chain(others()).filter(|_| reader == Reader::Controller);
            let values = brokers.filter_map(|broker| broker.get(setting)).flatten().collect();
            return self.of_node(None, setting, Possible::of(Some(values)).at_most(Certainty::Unknown));
        }
        Possible::any_of(parts)
    }

    /// The value of one node, whose file gives it `in_file`.
    fn of_node(&self, id: Option<&str>, setting: &Setting, in_file: Possible) -> Possible {
        if !setting.is_dynamic {
            return in_file;
        }
        let own = id.and_then(|id| self.entities.get(&(Role::Dynamic, id.to_owned())));
        if let Some(values) = own.and_then(|own| own.get(setting)) {
            return Possible::of(Some(values));
        }
        let (value, is_cluster_known) = match self.get(Role::Cluster, "", setting) {
            Some(values) => (Possible::of(Some(values)), true),
            None => (in_file, self.has_cluster_defaults()),
        };
        if own.is_some() && is_cluster_known { value } else { value.at_most(Certainty::Assumed) }
    }

    /// True if a file has all dynamic defaults of the cluster, even if there are none.
    pub(super) fn has_cluster_defaults(&self) -> bool {
        self.with_role(Role::Cluster).any(|cluster| cluster.listings.contains(&Listing::Own))
    }
}

fn of_topic(topic: &Entity, setting: &Setting, inheritance: &Inheritance) -> Possible {
    let Inheritance { readers, brokers, overridden, is_read_by_controller, is_uniform } = inheritance;
    let shown = topic.get(setting).unwrap_or_default();
    let is_own = shown.iter().any(|value| value.origin.is_own());
    let is_listed = |wanted: fn(&Listing) -> bool| topic.listings.iter().any(wanted);
    let is_merged = is_listed(|listing| matches!(listing, Listing::Merged { .. }));
    let is_foreign = |value: &Value| brokers.values.iter().all(|theirs| theirs.text != value.text);
    let is_unexplained = shown.iter().any(|value| value.origin == Origin::Merged && is_foreign(value));
    let shown = Possible::of(Some(shown));
    if is_own {
        return shown;
    }
    if setting.name == "replication.factor" && !shown.values.is_empty() {
        // Each partition has its own number of replicas.
        let has_every_partition = is_listed(|listing| *listing == Listing::Merged { unlisted: 0 });
        return if has_every_partition { shown } else { shown.at_most(Certainty::Unknown) };
    }
    if !is_listed(|listing| *listing != Listing::Replicas) {
        return readers.clone().at_most(Certainty::Unknown);
    }
    if shown.values.is_empty() {
        if let Some(default) = overridden.as_ref().filter(|_| is_merged) {
            // `kafka-topics.sh` omits only a default, so the broker that it asked has not been restarted with its file.
            return Possible::any_of([readers.clone(), default.clone()]);
        }
        // `kafka-topics.sh` would have printed a dynamic value of the broker that it asked.
        let is_settled = is_merged && *is_uniform && readers.certainty == Certainty::Assumed;
        return Possible {
            certainty: if is_settled { Certainty::Certain } else { readers.certainty },
            ..readers.clone()
        };
    }
    let may_be_own = !is_listed(|listing| matches!(listing, Listing::Own | Listing::All));
    // No broker would print this value for a topic that inherits it.
    let must_be_own = is_unexplained && may_be_own && brokers.certainty == Certainty::Certain;
    if *is_uniform || must_be_own {
        shown
    } else if is_unexplained && !is_read_by_controller && brokers.certainty < Certainty::Certain {
        shown.at_most(Certainty::Contested)
    } else {
        Possible::any_of([shown, readers.clone()])
    }
}
