//! Applies metadata records, which make the broker a leader or a follower (docs/protocols/replication.md 4.2 and 2.2;
//! Kafka's `Partition#makeLeader`, `#makeFollower`, `ReplicaManager#applyDelta` and `TopicDelta`).
//!
//! A delta is applied in one step, and only its last partition state counts. A broker can therefore miss an epoch in
//! which another broker was the leader.

use std::collections::BTreeMap;

use super::effects::TruncatedBelow;
use super::error::ErrorCode;
use super::fetcher::{FollowerLog, initial_entry};
use super::isr::IsrState;
use super::metadata::{MetadataRecord, PartitionRecord};
use super::mutant::Mutant;
use super::names::{BrokerId, LeaderEpoch, Offset, PartitionEpoch};
use super::process::{Leading, Process, Role};
use super::remote_replica::RemoteReplica;
use super::rules::{EpochMark, PendingProposal, RemoteState, Truncation};
use crate::storage::log_error::LogError;

impl Process {
    pub(super) fn apply_metadata(&mut self, records: &[MetadataRecord]) -> Result<(), LogError> {
        let mut last = None;
        let (mut known, replicas) = (self.removed_at.unwrap_or(self.partition_epoch), self.next_replicas.take());
        for record in records {
            match record {
                MetadataRecord::Broker(broker) => self.brokers.apply(*broker),
                MetadataRecord::Partition(partition) => {
                    known = partition.partition_epoch.unwrap_or(known.next());
                    last = Some((partition, known));
                }
            }
        }
        let Some((record, partition_epoch)) = last else { return Ok(()) };
        // Mutant: `RemovedReplicaKept` follows the new leader instead (KAFKA-13198).
        let is_removed = replicas.as_ref().is_some_and(|replicas| !replicas.contains(&self.setup.broker));
        if is_removed && !self.has_mutant(Mutant::RemovedReplicaKept) {
            return self.delete_replica(partition_epoch);
        }
        // An `AlterPartition` response can overtake metadata, so this state may already be outdated.
        // Mutant: `OldMetadataApplied` returns to the outdated state.
        if partition_epoch < self.partition_epoch && !self.has_mutant(Mutant::OldMetadataApplied) {
            return Ok(());
        }
        self.removed_at = None;
        if let Some(replicas) = replicas {
            self.setup.replicas = replicas;
        }
        let later_epoch = record.leader_epoch > self.leader_epoch;
        if record.leader == Some(self.setup.broker) {
            self.make_leader(record, partition_epoch)?;
        } else if self.leading().is_some() && self.has_mutant(Mutant::LeaderKeepsRole) {
            // Mutant: the deposed leader accepts writes in its successor's epoch.
            (self.leader_epoch, self.partition_epoch) = (record.leader_epoch, partition_epoch);
        } else {
            self.make_follower(record, partition_epoch)?;
        }
        if later_epoch {
            self.future.follow_epoch(record.leader_epoch, self.setup.rules.future);
        }
        if self.leading().is_none() {
            self.complete_parked()?;
        }
        Ok(())
    }

    /// A reassignment has removed this broker's replica (`ReplicaManager#stopPartitions`). If the replica returns, it
    /// starts from an empty log.
    fn delete_replica(&mut self, partition_epoch: PartitionEpoch) -> Result<(), LogError> {
        (self.role, self.entry, self.failed, self.removed_at) = (Role::None, None, false, Some(partition_epoch));
        (self.leader_epoch, self.partition_epoch) = (LeaderEpoch::NONE, PartitionEpoch::NONE);
        self.fail_produces();
        self.cancel_move()?;
        self.log.truncate_fully(Offset(0), Self::clock())?;
        self.setup.checkpoint_recovery_point(&self.log)?;
        self.setup.checkpoint_high_watermark(&self.log)?;
        self.setup.checkpoint_log_start(&self.log)?;
        self.checkpointed_start = Offset(0);
        self.complete_parked()
    }

    fn fail_produces(&mut self) {
        for pending in std::mem::take(&mut self.produces) {
            self.effects.completed_produces.push((pending.id, Err(ErrorCode::NotLeaderOrFollower)));
        }
    }

    fn make_leader(&mut self, record: &PartitionRecord, partition_epoch: PartitionEpoch) -> Result<(), LogError> {
        let epoch = record.leader_epoch;
        let was = std::mem::replace(&mut self.role, Role::None);
        let (was_leader, before) = match was {
            Role::Leader(leading) => (true, Some(leading)),
            Role::None | Role::Follower(_) => (false, None),
        };
        let later_epoch = epoch > self.leader_epoch;
        // Metadata can repeat a partition state that an `AlterPartition` response has already delivered. That says
        // nothing about an ISR change proposed since then. Kafka still drops the pending change, and the fixed variant
        // keeps it.
        let is_known = !later_epoch && partition_epoch == self.partition_epoch;
        let keeps_proposal = is_known && self.setup.rules.pending_proposal == PendingProposal::Kept;
        let (epoch_start, known, proposal) = match before {
            Some(leading) => (leading.epoch_start, leading.remotes, keeps_proposal.then_some(leading.isr)),
            None => (self.log.end_offset(), BTreeMap::new(), None),
        };
        let epoch_start = if later_epoch { self.log.end_offset() } else { epoch_start };
        // Cache the epoch before any append, so that we can tell followers where the previous epoch ends.
        if later_epoch && self.marks_epoch() {
            self.log.assign_epoch(epoch)?;
        }
        let keeps = was_leader && self.keeps_remote_state(epoch);
        // Mutant: `SameEpochResetsRemotes` forgets the followers' positions without a new epoch (KAFKA-13790).
        let keeps = keeps && (later_epoch || !self.has_mutant(Mutant::SameEpochResetsRemotes));
        let resets = later_epoch || self.has_mutant(Mutant::SameEpochResetsRemotes);
        let others = self.setup.replicas.iter().copied().filter(|replica| *replica != self.setup.broker);
        let remotes = others.map(|replica| {
            let remote = known.get(&replica).copied().unwrap_or_default();
            // Mutant: `LagTimeNotRestarted` treats ISR members like the other followers.
            let in_isr = record.isr.contains(&replica) && !self.has_mutant(Mutant::LagTimeNotRestarted);
            let remote = match (resets, keeps) {
                (false, _) => remote,
                (true, true) => remote.same_leader(in_isr, self.now, epoch_start),
                (true, false) => RemoteReplica::new_leadership(in_isr, self.now),
            };
            (replica, remote)
        });
        let remotes = remotes.collect();
        self.leader_epoch = self.leader_epoch.max(epoch);
        self.partition_epoch = partition_epoch;
        self.entry = None;
        self.failed = false;
        let isr = proposal.unwrap_or_else(|| IsrState::Committed(record.isr.clone()));
        self.role = Role::Leader(Leading { epoch_start, isr, remotes });
        self.raise_high_watermark();
        Ok(())
    }

    fn marks_epoch(&self) -> bool {
        // Mutant: `EpochNotMarked` caches the epoch only with its first record (KAFKA-7415).
        self.setup.rules.epoch_mark == EpochMark::AtElection && !self.has_mutant(Mutant::EpochNotMarked)
    }

    /// Returns true if a broker that was already the leader keeps its followers' positions in `epoch`.
    fn keeps_remote_state(&self, epoch: LeaderEpoch) -> bool {
        match self.setup.rules.remote_state {
            // Kafka keeps the followers' positions even if this broker skipped a leader epoch, which can lose
            // acknowledged records.
            RemoteState::Kept => true,
            // Another broker may have led in a skipped epoch, and the followers may have truncated to its log.
            RemoteState::KeptIfNext => epoch.0 == self.leader_epoch.0.saturating_add(1) || epoch == self.leader_epoch,
            RemoteState::Forgotten => false,
        }
    }

    fn make_follower(&mut self, record: &PartitionRecord, partition_epoch: PartitionEpoch) -> Result<(), LogError> {
        let old_leader = match &self.role {
            Role::Follower(leader) => *leader,
            Role::None => None,
            Role::Leader(_) => Some(self.setup.broker),
        };
        let later_epoch = record.leader_epoch > self.leader_epoch;
        self.role = Role::Follower(record.leader);
        self.leader_epoch = record.leader_epoch;
        self.partition_epoch = partition_epoch;
        if !later_epoch {
            return Ok(());
        }
        // Fail the waiting `acks=all` requests. The new leader may lack their records, so a later high watermark must
        // not acknowledge them.
        // Mutant: `PendingSurvivesDemotion` keeps the requests waiting.
        if !self.has_mutant(Mutant::PendingSurvivesDemotion) {
            self.fail_produces();
        }
        let same_leader = record.leader.is_some() && record.leader == old_leader;
        match record.leader {
            // Without a leader, remove the partition from its fetcher and from the failed set
            // (`AbstractFetcherManager`).
            None => {
                self.entry = None;
                self.failed = false;
            }
            Some(leader) if same_leader && self.follows_only_new_leader() => self.stay_with(leader),
            // Even the same leader may have truncated in an epoch that we missed, so start over.
            Some(leader) => self.follow(leader)?,
        }
        Ok(())
    }

    fn follows_only_new_leader(&self) -> bool {
        // Before KIP-101, a follower truncated only when a different broker became the leader.
        // Mutant: `FollowsOnlyNewLeader` restores that rule (KAFKA-7164).
        self.setup.rules.truncation == Truncation::HighWatermark || self.has_mutant(Mutant::FollowsOnlyNewLeader)
    }

    /// Keeps fetching from the same leader in its new epoch without truncating, as before KAFKA-7164.
    fn stay_with(&mut self, leader: BrokerId) {
        if let Some(entry) = &mut self.entry {
            entry.leader = leader;
            entry.leader_epoch = self.leader_epoch;
            // A new leader epoch ends the back-off in every variant.
            self.poll();
        }
    }

    fn follow(&mut self, leader: BrokerId) -> Result<(), LogError> {
        let truncation = self.setup.rules.truncation;
        if truncation == Truncation::HighWatermark {
            let to = self.truncate(self.log.high_watermark())?;
            self.future.on_truncated(to);
        }
        let log = FollowerLog {
            log_end: self.log.end_offset(),
            high_watermark: self.log.high_watermark(),
            latest_epoch: self.log.epochs().latest(),
        };
        self.entry = Some(initial_entry(leader, self.leader_epoch, log, truncation));
        self.failed = false;
        self.is_checked = false;
        Ok(())
    }

    /// Reports a truncation below the high watermark. Call it before truncating.
    pub(super) fn note_truncation(&mut self, to: Offset) {
        let high_watermark = self.log.high_watermark();
        if to < high_watermark {
            self.effects.truncated_below_high_watermark.push(TruncatedBelow { to, high_watermark });
        }
    }
}
