//! Names and owns everything that a run creates on the cluster.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, OnceLock, PoisonError, RwLock, RwLockReadGuard};

use fencepost_fixtures::names::ProducerName;
use kafka_protocol::messages::BrokerId;
use uuid::Uuid;

use super::client::Client;
use super::client::error::{Error, Result};
use super::partition::Partition;
use super::producer::Producer;

/// The part of the cluster that belongs to one run: all names with its prefix.
pub(super) struct Namespace {
    pub(super) client: Client,
    pub(super) prefix: String,
    names: AtomicUsize,
    topic_changes: RwLock<()>,
    /// The first error that left something behind.
    pub(super) cleanup_error: OnceLock<Error>,
}

impl Namespace {
    pub(super) fn new(client: Client) -> Self {
        let prefix = format!("fencepost-{:016x}-", Uuid::new_v4().as_u64_pair().1);
        Self {
            client,
            prefix,
            names: AtomicUsize::new(0),
            topic_changes: RwLock::default(),
            cleanup_error: OnceLock::new(),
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
}

/// Topics, groups and transactions that are removed from the cluster when this value is dropped.
pub(super) struct Resources {
    namespace: Arc<Namespace>,
    topics: Vec<String>,
    pub(super) groups: Vec<String>,
    /// The group settings to remove. Deleting a group does not delete its settings.
    group_settings: Vec<(Vec<String>, &'static str)>,
    pub(super) producers: BTreeMap<ProducerName, Producer>,
}

impl Resources {
    pub(super) fn new(namespace: &Arc<Namespace>) -> Self {
        Self {
            namespace: Arc::clone(namespace),
            topics: Vec::new(),
            groups: Vec::new(),
            group_settings: Vec::new(),
            producers: BTreeMap::new(),
        }
    }

    /// Creates a topic and waits for its leader.
    pub(super) fn topic(&mut self, replicas: &[BrokerId], settings: &[(&str, &str)]) -> Result<Partition> {
        let (client, name) = (&self.namespace.client, self.namespace.new_name());
        let result = self.namespace.change_topics(|| client.create_topic(&name, replicas, settings));
        if may_have_succeeded(&result) {
            self.topics.push(name.clone());
        }
        result.and_then(|()| client.retry(|| Partition::locate(client, &name)))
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
            Entry::Vacant(entry) => entry.insert(Producer::init(&self.namespace.client, self.namespace.new_name())?),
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
        let results = std::mem::take(&mut self.producers)
            .into_values()
            .map(Producer::close)
            .chain(self.groups.iter().map(|group| client.delete_group(group)))
            .chain(self.group_settings.iter().map(|(groups, key)| client.configure_groups(groups, key, None)))
            .chain(self.topics.iter().map(|topic| self.namespace.change_topics(|| client.delete_topic(topic))));
        for error in results.filter_map(Result::err) {
            let is_fault = matches!(error, Error::Fault(_));
            self.namespace.cleanup_error.get_or_init(|| error);
            if is_fault && client.cluster().is_err() {
                // The cluster does not respond, so each further clean-up request would only wait for its timeout.
                break;
            }
        }
    }
}
