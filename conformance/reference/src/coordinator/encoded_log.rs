//! Loading `__consumer_offsets` from its bytes, including the records of classic groups (Kafka's
//! `GroupMetadataManager#replay` and `#getOrMaybeCreatePersistedConsumerGroup`).
//!
//! A group id can belong to a classic group and a consumer group in turn. Tombstones separate the two, but compaction can
//! remove them. Kafka then fails to load the log (KAFKA-21117); the fixed variant lets the later record win.

use std::collections::{BTreeMap, BTreeSet};

use crate::coordinator::config::Config;
use crate::coordinator::durability::LoadError;
use crate::coordinator::group::ConsumerGroup;
use crate::coordinator::log::{Entry, Log, Producer};
use crate::coordinator::machine::Coordinator;
use crate::coordinator::records::{
    ClassicGroupRecord, ClassicGroupState, EncodedRecord, OtherGroupRecord, Record, RecordError, Strictness,
};
use crate::coordinator::replay_error::ReplayError;
use crate::coordinator::request::TxnOutcome;
use crate::coordinator::rules::{ReplayChecks, Rules};
use crate::coordinator::state::State;

/// A record with the fields of its batch that affect loading.
#[derive(Debug)]
pub struct StoredRecord {
    /// The key and the value.
    pub record: EncodedRecord,
    /// The producer, if the batch is transactional.
    pub producer: Option<Producer>,
    /// True if the record is in a control batch.
    pub is_control: bool,
}

impl Coordinator {
    /// Like [`Coordinator::load`], for records in Kafka's bytes, at offsets from 0.
    ///
    /// A classic group's record replaces the consumer group of the same id. Classic groups are not served: only their
    /// committed offsets are kept. The same holds for share groups and streams groups, whose values are not
    /// read. Fails if Kafka cannot read a record, or if it does not fit the records before it.
    pub fn load_stored(rules: Rules, config: Config, records: &[StoredRecord]) -> Result<Self, LoadError> {
        let mut last_classic = BTreeMap::new();
        let (mut entries, mut other_groups) = (Vec::new(), BTreeSet::new());
        // Records that a classic group replaces later must still replay without an error.
        let mut state = State::default();
        for (offset, &StoredRecord { record: ref encoded, producer, is_control }) in (0_u64..).zip(records) {
            if is_control {
                // The key is a version and a type. Kafka ignores the control records that are not transaction markers.
                let outcome = match encoded.key.get(2..4) {
                    Some([0, 0]) => TxnOutcome::Abort,
                    Some([0, 1]) => TxnOutcome::Commit,
                    _ => continue,
                };
                entries.extend(producer.map(|producer| (offset, None, Entry::Marker { producer, outcome })));
                continue;
            }
            if let Some(classic) = ClassicGroupRecord::decode(encoded)? {
                state.groups.remove(classic.group_id.as_str());
                other_groups.remove(&classic.group_id);
                last_classic.insert(classic.group_id, (offset, classic.state));
                continue;
            }
            if let Some(OtherGroupRecord { group_id, deletes_group }) = OtherGroupRecord::decode(encoded)? {
                if deletes_group {
                    other_groups.remove(&group_id);
                } else {
                    other_groups.insert(group_id);
                }
                continue;
            }
            let record = match Record::decode_with(Strictness::AsKafka, &encoded.key, encoded.value.as_deref()) {
                Err(RecordError::UnknownKind { .. }) => continue,
                decoded => decoded?,
            };
            let group_id = ConsumerGroup::group_of(&record).map(str::to_owned);
            if rules.replay_checks == ReplayChecks::IllegalState
                && let Some(id) = &group_id
                && (other_groups.contains(id) || matches!(last_classic.get(id), Some((_, ClassicGroupState::Managed))))
            {
                return Err(LoadError::Replay { offset, error: ReplayError::NotConsumerGroup(id.clone()) });
            }
            if let Some(id) = &group_id {
                other_groups.remove(id);
            }
            let entry = Entry::Record { record, producer };
            state.replay(&rules, offset, &entry).map_err(|error| LoadError::Replay { offset, error })?;
            entries.push((offset, group_id, entry));
        }
        let current = entries.into_iter().filter_map(|(offset, group_id, entry)| {
            let classic = group_id.and_then(|id| last_classic.get(&id));
            classic.is_none_or(|(replaced_at, _)| *replaced_at < offset).then_some((offset, entry))
        });
        Ok(Self { other_groups, ..Self::load(rules, config, &Log::from_entries(current))? })
    }

    /// True if the loaded log makes this id a share group or a streams group. Such a group has no consumer group epoch.
    #[must_use]
    pub fn is_of_another_type(&self, group_id: &str) -> bool {
        self.other_groups.contains(group_id)
    }
}
