//! With `split_fetches=true`, a leader handles a follower's fetch in two steps (`docs/protocols/replication-leader.md` 4.4).
//!
//! `Partition#fetchRecords` checks the leader epoch and reads the log under a lock. It then releases the lock, and takes it
//! again to record the follower's position in the `Replica` object that it found first. Any other event can happen in between.

use std::collections::BTreeSet;
use std::ops::Deref;
use std::sync::Mutex;

use serde::{Deserialize, Serialize};

use super::broker::{Broker, Handler};
use super::leader::ReadFetch;

/// A leader's fetches in progress, sorted. Each distinct list is stored once, so that a search can copy a broker as plain bytes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(from = "Vec<ReadFetch>")]
pub(crate) struct ReadFetches(&'static [ReadFetch]);

impl From<Vec<ReadFetch>> for ReadFetches {
    fn from(mut fetches: Vec<ReadFetch>) -> Self {
        static LISTS: Mutex<BTreeSet<&[ReadFetch]>> = Mutex::new(BTreeSet::new());
        if fetches.is_empty() {
            return Self::default();
        }
        fetches.sort_unstable();
        let mut lists = LISTS.lock().expect("no thread panics with the lock");
        let list = lists.get(&fetches[..]).copied().unwrap_or_else(|| fetches.leak());
        lists.insert(list);
        Self(list)
    }
}

impl Deref for ReadFetches {
    type Target = [ReadFetch];

    fn deref(&self) -> &[ReadFetch] {
        self.0
    }
}

impl Handler<'_> {
    /// Ends the first step of a fetch.
    pub(super) fn suspend_fetch(&mut self, fetch: ReadFetch) {
        self.broker.fetches = [&self.broker.fetches[..], &[fetch]].concat().into();
    }

    /// Takes the second step of the fetch in progress with this index.
    pub(super) fn record_fetch(&mut self, index: u8) {
        let mut fetches = self.broker.fetches.to_vec();
        let fetch = fetches.remove(index.into());
        self.broker.fetches = fetches.into();
        self.finish_fetch(fetch);
        // A fetch that is delayed first reads again, so it sees what has changed since its first step.
        self.complete_parked();
    }

    /// Marks the fetches in progress whose `Replica` object the step has discarded.
    pub(super) fn mark_orphans(&mut self, before: &Broker) {
        if !self.broker.fetches.is_empty() && self.has_discarded_followers(before) {
            let mut fetches = self.broker.fetches.to_vec();
            for fetch in &mut fetches {
                fetch.is_orphan = true;
            }
            self.broker.fetches = fetches.into();
        }
    }
}
