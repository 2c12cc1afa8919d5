//! What the replicas have shown, and what their clients were told. This alone decides whether a record is safe.
//!
//! A record is *acknowledged* once the high watermark of a replica that takes itself for the leader covers it. From then
//! on a producer with `acks=all` has its response, and a consumer can read it. Nothing here predicts a log.

use std::collections::{BTreeMap, BTreeSet};

use fencepost_fixtures::names::RecordName;
use fencepost_fixtures::replication::LogRecord;

use super::history::Replica;

#[derive(Clone, Default, PartialEq, Eq)]
pub(super) struct Seen {
    pub(super) log: Vec<LogRecord>,
    pub(super) high_watermark: i64,
}

impl Seen {
    pub(super) fn end(&self) -> i64 {
        self.log.last().map_or(0, |last| last.0.saturating_add(1))
    }

    fn covered(&self) -> impl Iterator<Item = &LogRecord> {
        self.log.iter().filter(|record| record.0 < self.high_watermark)
    }
}

/// What a replica's disk can hold since its last clean shutdown, if it stores its high watermark only now and then.
#[derive(Clone, Copy, Default)]
struct Checkpoint {
    highest: i64,
    /// True if the replica has removed a record below that offset.
    is_outdated: bool,
}

#[derive(Default)]
pub(super) struct Record {
    seen: [Seen; Replica::ALL.len()],
    checkpoints: [Checkpoint; Replica::ALL.len()],
    /// The replicas that have had each record at some time.
    holders: BTreeMap<RecordName, BTreeSet<Replica>>,
    /// The records that a leader's high watermark has covered, even if Kafka's conditions no longer protect them.
    readable: BTreeSet<RecordName>,
    /// The acknowledged records that must survive.
    protected: Vec<LogRecord>,
    /// The records whose loss has been reported.
    lost: BTreeSet<RecordName>,
}

impl Record {
    pub(super) fn seen(&self, replica: Replica) -> &Seen {
        &self.seen[replica as usize]
    }

    pub(super) fn note(&mut self, replica: Replica, seen: Seen) {
        for record in &seen.log {
            self.holders.entry(record.2.clone()).or_default().insert(replica);
        }
        let (before, checkpoint) = (&self.seen[replica as usize], &mut self.checkpoints[replica as usize]);
        checkpoint.is_outdated |= before.log.iter().any(|old| old.0 < checkpoint.highest && !seen.log.contains(old));
        checkpoint.highest = checkpoint.highest.max(seen.high_watermark);
        self.seen[replica as usize] = seen;
    }

    pub(super) fn note_clean_shutdown(&mut self, replica: Replica) {
        self.checkpoints[replica as usize] =
            Checkpoint { highest: self.seen(replica).high_watermark, is_outdated: false };
    }

    /// True if the replica starts with an earlier high watermark of its own, which now covers an uncommitted record.
    /// Only an unclean election replaces the records that it stood for, and Kafka promises nothing then.
    pub(super) fn is_outdated_checkpoint(&self, replica: Replica, started: &Seen) -> bool {
        let Checkpoint { highest, is_outdated } = self.checkpoints[replica as usize];
        is_outdated
            && started.high_watermark <= highest.min(started.end())
            && started.covered().any(|record| !self.readable.contains(&record.2))
    }

    pub(super) fn has_had(&self, replica: Replica, record: &LogRecord) -> bool {
        self.holders.get(&record.2).is_some_and(|holders| holders.contains(&replica))
    }

    /// True if a leader that waits for a majority may have acknowledged the record.
    pub(super) fn was_copied(&self, record: &LogRecord) -> bool {
        self.holders.get(&record.2).is_some_and(|holders| holders.len() > 1)
    }

    pub(super) fn has_protected(&self) -> bool {
        !self.protected.is_empty()
    }

    /// Notes what this leader has acknowledged. An unclean election takes the protection from all earlier leaders.
    pub(super) fn acknowledge(&mut self, leader: Replica, is_protected: bool) {
        for record in self.seen[leader as usize].covered() {
            self.readable.insert(record.2.clone());
            if is_protected && !self.lost.contains(&record.2) && !self.protected.contains(record) {
                self.protected.push(record.clone());
            }
        }
    }

    /// The first record that this follower lets a consumer read, although no leader has acknowledged it.
    pub(super) fn uncommitted_read(&self, follower: Replica) -> Option<LogRecord> {
        self.seen(follower).covered().find(|record| !self.readable.contains(&record.2)).cloned()
    }

    /// After an unclean election, only the new leader's records stay protected.
    pub(super) fn keep_only_those_of(&mut self, leader: Replica) {
        self.protected.retain(|record| self.seen[leader as usize].log.contains(record));
    }

    /// Returns the first protected record that is at risk, with the replica among `keepers` that lacks it. If a majority
    /// commits, two replicas must have it too. Each record is reported once.
    pub(super) fn take_loss(
        &mut self,
        keepers: &BTreeSet<Replica>,
        by_majority: bool,
    ) -> Option<(Option<Replica>, LogRecord)> {
        let mut first = None;
        self.protected.retain(|record| {
            let has = |replica: &Replica| self.seen[*replica as usize].log.contains(record);
            let lacking = keepers.iter().copied().find(|keeper| !has(keeper));
            let is_safe = lacking.is_none() && (!by_majority || Replica::ALL.into_iter().filter(has).count() > 1);
            if !is_safe {
                self.lost.insert(record.2.clone());
                first.get_or_insert_with(|| (lacking, record.clone()));
            }
            is_safe
        });
        first
    }
}
