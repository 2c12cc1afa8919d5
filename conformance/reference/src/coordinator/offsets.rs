//! Stores committed offsets and the pending offsets of open transactions (docs/protocols/fencing.md 3.4 and 4.2;
//! Kafka's `OffsetMetadataManager`).
//!
//! Of two commits for a partition, the one whose record is later in the log wins, even if it has a lower offset. For a
//! transactional commit, the position of its record counts, not that of its marker.

use std::collections::BTreeMap;

use crate::coordinator::log::Producer;
use crate::coordinator::mutant::Mutant;
use crate::coordinator::names::{GroupId, ProducerId};
use crate::coordinator::records::{OffsetCommitKey, OffsetCommitValue};
use crate::coordinator::request::{NamedPartition, TxnOutcome};
use crate::coordinator::rules::Rules;

/// A committed value and the log offset of its record.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct StoredOffset {
    pub(crate) value: OffsetCommitValue,
    pub(crate) log_offset: u64,
}

pub(crate) type GroupOffsets = BTreeMap<NamedPartition, StoredOffset>;

/// The committed and pending offsets of all groups.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Offsets {
    committed: BTreeMap<GroupId, GroupOffsets>,
    pending: BTreeMap<ProducerId, BTreeMap<GroupId, GroupOffsets>>,
}

impl Offsets {
    pub(crate) fn committed(&self, group_id: &GroupId) -> impl Iterator<Item = (&NamedPartition, &StoredOffset)> {
        self.committed.get(group_id).into_iter().flatten()
    }

    pub(crate) fn committed_at(&self, group_id: &GroupId, partition: &NamedPartition) -> Option<&StoredOffset> {
        self.committed.get(group_id)?.get(partition)
    }

    /// Returns the group's offsets in open transactions, by producer.
    pub(crate) fn pending(&self, group_id: &GroupId) -> impl Iterator<Item = (ProducerId, &GroupOffsets)> {
        self.pending.iter().filter_map(move |(&producer, groups)| Some((producer, groups.get(group_id)?)))
    }

    /// Returns true if an open transaction has an offset for this partition.
    pub(crate) fn is_pending(&self, group_id: &GroupId, partition: &NamedPartition) -> bool {
        self.pending(group_id).any(|(_, offsets)| offsets.contains_key(partition))
    }

    /// Returns true if the group has a committed or pending offset. A group without members exists as long as it has
    /// one.
    pub(crate) fn has_any(&self, group_id: &GroupId) -> bool {
        self.committed.contains_key(group_id) || self.pending(group_id).next().is_some()
    }

    /// Returns the groups that have committed offsets.
    pub(crate) fn groups(&self) -> impl Iterator<Item = &GroupId> {
        self.committed.keys()
    }

    /// Returns the groups that have committed or pending offsets.
    pub(crate) fn all_groups(&self) -> std::collections::BTreeSet<&GroupId> {
        self.committed.keys().chain(self.pending.values().flat_map(BTreeMap::keys)).collect()
    }

    /// Applies an offset record. A tombstone also removes the partition's pending offsets.
    pub(crate) fn replay(
        &mut self,
        rules: &Rules,
        key: &OffsetCommitKey,
        value: Option<&OffsetCommitValue>,
        log_offset: u64,
        producer: Option<Producer>,
    ) {
        let group_id = GroupId::from(key.group_id.as_str());
        let partition = NamedPartition::new(&key.topic, key.partition);
        match (value, producer) {
            // Mutant: `TxnOffsetsCommittedAtOnce` does not wait for the marker.
            (Some(value), Some(producer)) if !rules.has_mutant(Mutant::TxnOffsetsCommittedAtOnce) => {
                let stored = StoredOffset { value: value.clone(), log_offset };
                let groups = self.pending.entry(producer.id).or_default();
                groups.entry(group_id).or_default().insert(partition, stored);
            }
            (Some(value), _) => {
                let stored = StoredOffset { value: value.clone(), log_offset };
                self.committed.entry(group_id).or_default().insert(partition, stored);
            }
            (None, _) => {
                if let Some(offsets) = self.committed.get_mut(&group_id) {
                    offsets.remove(&partition);
                }
                // Mutant: `OffsetTombstoneKeepsPending` lets a later marker restore the deleted offset.
                if !rules.has_mutant(Mutant::OffsetTombstoneKeepsPending) {
                    for groups in self.pending.values_mut() {
                        if let Some(offsets) = groups.get_mut(&group_id) {
                            offsets.remove(&partition);
                        }
                    }
                }
                self.drop_empty();
            }
        }
    }

    /// Applies a transaction marker. COMMIT applies each of the producer's pending offsets whose record is later than
    /// the committed one. ABORT discards them.
    pub(crate) fn replay_marker(&mut self, rules: &Rules, producer_id: ProducerId, outcome: TxnOutcome) {
        let Some(groups) = self.pending.remove(&producer_id) else { return };
        // Mutant: `AbortCommits` commits the transaction's pending offsets after an ABORT marker too.
        if outcome == TxnOutcome::Abort && !rules.has_mutant(Mutant::AbortCommits) {
            return;
        }
        for (group_id, offsets) in groups {
            let committed = self.committed.entry(group_id).or_default();
            for (partition, stored) in offsets {
                let newer = committed.get(&partition).is_none_or(|there| there.log_offset < stored.log_offset);
                // Mutant: `MarkerWins` overwrites a later commit (KAFKA-5247, KAFKA-14505).
                if newer || rules.has_mutant(Mutant::MarkerWins) {
                    committed.insert(partition, stored);
                }
            }
        }
    }

    /// Adds a pending offset that has no record. Only the `OversizedMetadataLeavesPending` mutant calls this
    /// (KAFKA-16371).
    pub(crate) fn leave_phantom(&mut self, group_id: &GroupId, partition: NamedPartition) {
        let stored = StoredOffset { value: OffsetCommitValue::default(), log_offset: 0 };
        let groups = self.pending.entry(ProducerId(-1)).or_default();
        groups.entry(group_id.clone()).or_default().insert(partition, stored);
    }

    fn drop_empty(&mut self) {
        self.committed.retain(|_, offsets| !offsets.is_empty());
        self.pending.retain(|_, groups| {
            groups.retain(|_, offsets| !offsets.is_empty());
            !groups.is_empty()
        });
    }
}
