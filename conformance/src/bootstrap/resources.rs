//! Names and owns everything that a run creates on the cluster.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, OnceLock, PoisonError, RwLock, RwLockReadGuard};

use fencepost_fixtures::names::ProducerName;
use kafka_protocol::messages::IncrementalAlterConfigsRequest;
use uuid::Uuid;

use super::admin::Replicas;
use super::client::Client;
use super::client::error::{Error, Result};
use super::partition::Partition;
use super::producer::Producer;
use crate::targets::sync::lock;

const CREATE_TIME: (&str, &str) = ("message.timestamp.type", "CreateTime");
/// Kafka 3.6 to 3.9 take the largest value for an unset one, and then apply the cluster's older limit.
const UNLIMITED: &str = "9223372036854775806";
/// The topic settings that keep a record's own timestamp, whatever the cluster's defaults are: since Kafka 3.6, before
/// it, and for other brokers.
const OWN_TIMESTAMPS: [&[(&str, &str)]; 4] = [
    &[CREATE_TIME, ("message.timestamp.before.max.ms", UNLIMITED), ("message.timestamp.after.max.ms", UNLIMITED)],
    &[CREATE_TIME, ("message.timestamp.difference.max.ms", UNLIMITED)],
    &[CREATE_TIME],
    &[],
];

/// The part of the cluster that belongs to one run: all names with its prefix.
pub(super) struct Namespace {
    pub(super) client: Client,
    pub(super) prefix: String,
    names: AtomicUsize,
    topic_changes: RwLock<()>,
    /// For each kind of thing that the clean-up left behind, their number and the first error.
    leftovers: Mutex<BTreeMap<&'static str, (usize, Error)>>,
    /// Set once the broker has failed to create a topic automatically.
    lacks_auto_creation: OnceLock<()>,
    /// The index of the first of [`OWN_TIMESTAMPS`] that the broker has accepted.
    own_timestamps: AtomicUsize,
}

impl Namespace {
    pub(super) fn new(client: Client) -> Self {
        let prefix = format!("fencepost-{:016x}-", Uuid::new_v4().as_u64_pair().1);
        Self {
            client,
            prefix,
            names: AtomicUsize::new(0),
            topic_changes: RwLock::default(),
            leftovers: Mutex::default(),
            lacks_auto_creation: OnceLock::new(),
            own_timestamps: AtomicUsize::new(0),
        }
    }

    /// Keeps other traces from creating or deleting topics. Some brokers raise the epoch of every group when any topic
    /// changes, which would make the results depend on timing.
    pub(super) fn freeze_topics(&self) -> RwLockReadGuard<'_, ()> {
        self.topic_changes.read().unwrap_or_else(PoisonError::into_inner)
    }

    fn change_topics(&self, change: impl FnOnce() -> Result<()>) -> Result<()> {
        let _exclusive = self.topic_changes.write();
        change()
    }

    pub(super) fn new_name(&self) -> String {
        format!("{}{}", self.prefix, self.names.fetch_add(1, Ordering::Relaxed))
    }

    /// Replaces this run's names in a broker's message, so that it is the same for every trace and run.
    pub(super) fn anonymize(&self, text: &str) -> String {
        let mut parts = text.split(&self.prefix);
        let first = parts.next().unwrap_or_default().to_owned();
        parts.fold(first, |text, part| text + "fencepost-*" + part.trim_start_matches(|c: char| c.is_ascii_digit()))
    }

    /// Describes what the clean-up could not remove.
    pub(super) fn leftovers(&self) -> Option<String> {
        let leftovers = lock(&self.leftovers);
        let kinds: Vec<_> =
            leftovers.iter().map(|(kind, (count, error))| format!("{kind}: {count} ({error})")).collect();
        (!kinds.is_empty()).then(|| format!("Left on the cluster, named {}*: {}.", self.prefix, kinds.join("; ")))
    }
}

/// Topics, groups and transactions that are removed from the cluster when this value is dropped.
pub(super) struct Resources {
    namespace: Arc<Namespace>,
    topics: Vec<String>,
    pub(super) groups: Vec<String>,
    /// The group, member id and instance id of each member that may still be in its group.
    pub(super) members: BTreeSet<(String, String, Option<String>)>,
    /// The group settings to remove. Deleting a group does not delete its settings.
    group_settings: Vec<(Vec<String>, &'static str)>,
    pub(super) producers: BTreeMap<ProducerName, Producer>,
    /// The producers that use no transactions, and so get no transactional id.
    pub(super) idempotent: BTreeSet<ProducerName>,
}

impl Resources {
    pub(super) fn new(namespace: &Arc<Namespace>) -> Self {
        Self {
            namespace: Arc::clone(namespace),
            topics: Vec::new(),
            groups: Vec::new(),
            members: BTreeSet::new(),
            group_settings: Vec::new(),
            producers: BTreeMap::new(),
            idempotent: BTreeSet::new(),
        }
    }

    /// Creates a topic and waits for its leader. The broker may ignore `replicas`, and may add partitions.
    pub(super) fn topic(&mut self, replicas: Replicas<'_>, settings: &[(&str, &str)]) -> Result<Partition> {
        let namespace = Arc::clone(&self.namespace);
        let (client, name) = (&namespace.client, namespace.new_name());
        let result = namespace.change_topics(|| client.create_topic(&name, replicas, settings));
        if may_have_succeeded(&result) {
            self.topics.push(name.clone());
        }
        match result {
            // A broker that rejects the settings or replicas of a topic would not accept them later either.
            Err(error @ Error::Setup { .. }) if !settings.is_empty() || !matches!(replicas, Replicas::Default) => {
                return Err(error);
            }
            Err(error @ (Error::MissingApi(_) | Error::Setup { .. })) => self.auto_create(&name, settings, &error)?,
            result => result?,
        }
        client.retry(|| Partition::locate(client, &name))
    }

    /// Like [`Self::topic`], for records whose timestamps matter. It uses the first such settings that the broker accepts.
    pub(super) fn timed_topic(&mut self, replicas: Replicas<'_>, settings: &[(&str, &str)]) -> Result<Partition> {
        let mut index = self.namespace.own_timestamps.load(Ordering::Relaxed);
        loop {
            match self.topic(replicas, &[settings, OWN_TIMESTAMPS[index]].concat()) {
                Err(Error::Setup { .. } | Error::Unsupported(_)) if index + 1 < OWN_TIMESTAMPS.len() => index += 1,
                result => return result.inspect(|_| self.namespace.own_timestamps.store(index, Ordering::Relaxed)),
            }
        }
    }

    /// Fails if the broker has refused `CreateTime`, and a response shows that it stamps records with its own clock.
    pub(super) fn require_own_timestamps(&self, has_append_time: bool) -> Result<()> {
        let is_refused = OWN_TIMESTAMPS[self.namespace.own_timestamps.load(Ordering::Relaxed)].is_empty();
        if is_refused && has_append_time {
            return Err(Error::unsupported("the broker replaces the timestamps of records, and refuses CreateTime"));
        }
        Ok(())
    }

    /// Creates a topic after `CreateTopics` has failed with `refusal`.
    fn auto_create(&mut self, name: &str, settings: &[(&str, &str)], refusal: &Error) -> Result<()> {
        let Namespace { client, lacks_auto_creation, .. } = &*self.namespace;
        if !settings.is_empty() && !client.supports::<IncrementalAlterConfigsRequest>(0..=1)? {
            return Err(Error::Unsupported(format!("{refusal}, and the trace needs topic settings")));
        }
        let result = self.namespace.change_topics(|| {
            let failure = || Error::Unsupported(format!("{refusal}, and topics are not created automatically"));
            if lacks_auto_creation.get().is_some() {
                return Err(failure());
            }
            client.auto_create_topic(name).map_err(|error| {
                if matches!(error, Error::Fault(_)) {
                    return error;
                }
                lacks_auto_creation.get_or_init(|| ());
                failure()
            })
        });
        if may_have_succeeded(&result) {
            self.topics.push(name.to_owned());
        }
        result?;
        if settings.is_empty() { Ok(()) } else { client.configure_topic(name, settings) }
    }

    pub(super) fn configure_groups(&mut self, groups: &[String], key: &'static str, value: &str) -> Result<()> {
        let result = self.namespace.client.configure_groups(groups, key, Some(value));
        if may_have_succeeded(&result) {
            self.group_settings.push((groups.to_vec(), key));
        }
        result
    }

    pub(super) fn producer(&mut self, name: &ProducerName) -> Result<&mut Producer> {
        Ok(match self.producers.entry(name.clone()) {
            Entry::Occupied(entry) => entry.into_mut(),
            Entry::Vacant(entry) => {
                let transactional_id = (!self.idempotent.contains(name)).then(|| self.namespace.new_name());
                entry.insert(Producer::init(&self.namespace.client, transactional_id)?)
            }
        })
    }
}

/// A request without a response may still have taken effect.
fn may_have_succeeded(result: &Result<()>) -> bool {
    matches!(result, Ok(()) | Err(Error::Fault(_)))
}

impl Drop for Resources {
    fn drop(&mut self) {
        let client = self.namespace.client.uninterruptible();
        let mut outage: Option<Error> = None;
        let mut remove = |kind: &'static str, count: usize, request: &dyn Fn() -> Result<()>| {
            let Err(error) = outage.clone().map_or_else(request, Err) else { return };
            if outage.is_none() && matches!(error, Error::Fault(_)) && client.cluster().is_err() {
                // The cluster does not respond, so each further clean-up request would only wait for its timeout.
                outage = Some(error.clone());
            }
            lock(&self.namespace.leftovers).entry(kind).or_insert((0, error)).0 += count;
        };
        for producer in self.producers.values() {
            remove("open transactions", 1, &|| producer.close());
        }
        for (group, member, instance) in &self.members {
            remove("group members", 1, &|| client.remove_member(group, member, instance.as_deref()));
        }
        for group in &self.groups {
            remove("groups", 1, &|| client.delete_group(group));
        }
        for (groups, key) in &self.group_settings {
            remove("group settings", groups.len(), &|| client.configure_groups(groups, key, None));
        }
        for topic in &self.topics {
            remove("topics", 1, &|| self.namespace.change_topics(|| client.delete_topic(topic)));
        }
    }
}
