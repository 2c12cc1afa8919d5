//! What the three logs must be after each step. It copies whole logs, and so shares no rule with any way to truncate.

use std::collections::{BTreeMap, BTreeSet};

use fencepost_fixtures::names::RecordName;
use fencepost_fixtures::replication::{Acks, Follow, LogRecord, Produce};

use super::history::Replica;

/// The highest high watermark that a leader can have.
#[derive(Clone, Copy)]
pub(super) struct Ceiling {
    /// It covers the records that a whole ISR has had, under this leader or an earlier one.
    pub(super) right: i64,
    /// It also covers those that Kafka's `lost-ack` commits.
    pub(super) with_stale_positions: i64,
}

#[derive(Default)]
pub(super) struct Partition {
    /// The replicas that the target runs.
    pub(super) replicas: BTreeSet<Replica>,
    logs: BTreeMap<Replica, Vec<LogRecord>>,
    /// The leader and its epoch.
    term: Option<(Replica, i32)>,
    isr: BTreeSet<Replica>,
    written: usize,
    /// The records that two replicas have had.
    copied: BTreeSet<RecordName>,
    /// The epochs in each log, with the empty ones.
    epochs: BTreeMap<Replica, BTreeSet<i32>>,
    /// The epoch in which a follower last caught up.
    copied_epoch: Option<i32>,
    /// The records that a whole ISR has had.
    committed: BTreeSet<RecordName>,
    /// The records that a whole ISR has had, according to a leader that trusts its stale positions.
    believed: BTreeSet<RecordName>,
    /// How many records each leader has given each follower, since that leader last was a follower itself.
    positions: BTreeMap<(Replica, Replica), usize>,
    /// The cause of Kafka's `lost-ack`: a leader was elected again without learning of the epochs in between, in which
    /// an in-sync follower had truncated below its last position.
    pub(super) has_stale_position: bool,
    pub(super) has_unclean_election: bool,
    /// The replicas that have restarted since they last followed or were elected.
    pub(super) restarted: BTreeSet<Replica>,
}

impl Partition {
    pub(super) fn new(replicas: BTreeSet<Replica>) -> Self {
        Self { replicas, ..Self::default() }
    }

    pub(super) fn leader(&self) -> Option<Replica> {
        self.term.map(|(leader, _)| leader)
    }

    pub(super) fn log(&self, replica: Replica) -> &[LogRecord] {
        self.logs.get(&replica).map_or(&[], Vec::as_slice)
    }

    fn common(&self, one: Replica, other: Replica) -> usize {
        self.log(one).iter().zip(self.log(other)).take_while(|(one, other)| one == other).count()
    }

    /// The records of `replica` that `other` lacks.
    pub(super) fn only_at(&self, replica: Replica, other: Replica) -> &[LogRecord] {
        &self.log(replica)[self.common(replica, other)..]
    }

    pub(super) fn has_copied(&self, records: &[LogRecord]) -> bool {
        records.iter().any(|record| self.copied.contains(&record.2))
    }

    pub(super) fn has_committed(&self, records: &[LogRecord]) -> bool {
        records.iter().any(|record| self.committed.contains(&record.2))
    }

    /// A leader that commits `by_majority` may also cover the records that any two replicas have had.
    pub(super) fn ceiling(&self, leader: Replica, by_majority: bool) -> Ceiling {
        let end = |names: &BTreeSet<RecordName>| {
            let is_covered = |it: &&LogRecord| names.contains(&it.2) || (by_majority && self.copied.contains(&it.2));
            self.log(leader).iter().take_while(is_covered).last().map_or(0, |record| record.0 + 1)
        };
        Ceiling { right: end(&self.committed), with_stale_positions: end(&self.believed) }
    }

    /// True if the replica has the leader's committed records, and no others.
    pub(super) fn may_be_in_sync(&self, replica: Replica) -> bool {
        self.leader().is_none_or(|leader| {
            !self.has_committed(self.only_at(leader, replica)) && !self.has_committed(self.only_at(replica, leader))
        })
    }

    /// True if the replica lacks an entry of a majority. Raft also writes one for each epoch.
    pub(super) fn is_in_minority(&self, replica: Replica) -> bool {
        self.leader().is_some_and(|leader| self.has_copied(self.only_at(leader, replica)))
            || self.copied_epoch.is_some_and(|epoch| self.epochs.get(&replica).is_none_or(|own| !own.contains(&epoch)))
    }

    pub(super) fn record(&self) -> Follow {
        let (leader, epoch) = self.term.expect("a record needs a leader");
        let isr = self.isr.iter().map(|member| member.name()).collect();
        Follow { leader: leader.name(), leader_epoch: epoch, isr, partition_epoch: epoch }
    }

    /// As in Kafka, the leader of an unclean election is alone in the ISR.
    pub(super) fn elect(&mut self, leader: Replica, without: &BTreeSet<Replica>) {
        let is_clean = self.may_be_in_sync(leader);
        let joins = |replica: &Replica| is_clean && self.may_be_in_sync(*replica) && !without.contains(replica);
        self.isr = self.replicas.iter().copied().filter(joins).chain([leader]).collect();
        let epoch = self.term.map_or(0, |(_, epoch)| epoch + 1);
        self.term = Some((leader, epoch));
        self.restarted.remove(&leader);
        self.epochs.entry(leader).or_default().insert(epoch);
        self.has_unclean_election |= !is_clean;
        self.has_stale_position |= self.isr.iter().any(|&member| {
            self.positions.get(&(leader, member)).is_some_and(|position| *position > self.common(leader, member))
        });
        self.commit(leader);
    }

    pub(super) fn produce(&mut self, count: u8) -> Produce {
        let (leader, epoch) = self.term.expect("a write needs a leader");
        let id = format!("w{}", self.written).parse().expect("a valid name");
        let name = |number| format!("{leader}{number}").to_lowercase().parse().expect("a valid name");
        let records: Vec<RecordName> = (self.written..).take(count.into()).map(name).collect();
        self.written += records.len();
        let log = self.logs.entry(leader).or_default();
        let offsets = log.last().map_or(0, |last| last.0 + 1)..;
        log.extend(offsets.zip(&records).map(|(offset, name)| LogRecord(offset, epoch, name.clone())));
        self.commit(leader);
        Produce { id, records, acks: Acks::Leader }
    }

    pub(super) fn restart(&mut self, replica: Replica) {
        self.restarted.insert(replica);
        self.positions.retain(|(leader, _), _| *leader != replica);
    }

    pub(super) fn follow(&mut self, follower: Replica, leader: Replica) {
        self.restarted.remove(&follower);
        let log = self.log(leader).to_vec();
        self.copied.extend(log[self.common(follower, leader)..].iter().map(|record| record.2.clone()));
        self.positions.retain(|(former, _), _| *former != follower);
        self.positions.insert((leader, follower), log.len());
        self.logs.insert(follower, log);
        self.epochs.insert(follower, self.epochs[&leader].clone());
        self.copied_epoch = self.term.map(|(_, epoch)| epoch);
        self.commit(leader);
    }

    /// No implementation that waits for the ISR can commit sooner.
    fn commit(&mut self, leader: Replica) {
        let position = |member: Replica| self.positions.get(&(leader, member)).copied().unwrap_or_default();
        let ends = self.isr.iter().map(|&member| (self.common(leader, member), position(member)));
        let right = ends.clone().map(|(common, _)| common).min().unwrap_or_default();
        let believed = ends.map(|(common, position)| common.max(position)).min().unwrap_or_default();
        let log = self.logs.get(&leader).map_or(&[][..], Vec::as_slice);
        for (all, end) in [(&mut self.committed, right), (&mut self.believed, believed)] {
            let names = log[..end].iter().rev().map(|record| record.2.clone());
            let new: Vec<_> = names.take_while(|name| !all.contains(name)).collect();
            all.extend(new);
        }
    }
}
