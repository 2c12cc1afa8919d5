//! The steps of a log's history, as a saved file has them.
//!
//! An offset is written as its distance `behind` the log end, and a time as an age. So a step keeps its sense when an
//! earlier one is deleted.

use fencepost_fixtures::compaction::{CleanupPolicy, Configure, Isolation, TimestampType, TransactionResult};
use fencepost_fixtures::json;
use fencepost_fixtures::names::{ProducerName, RecordName};
use serde::{Deserialize, Serialize};

/// Just after a full hour, so that a rounded time is far from the exact one.
pub(super) const START_MS: i64 = 864_000_001;
/// Much longer than the second by which a log may round a horizon.
pub(super) const RETENTION_MS: i64 = 100_000;
pub(super) const MAP_ENTRIES: u32 = 1000;

/// Users keep their histories, so no step may change its meaning. docs/reference/promises.md describes each.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub(crate) enum Step {
    /// The log's settings at its start. Only the first step can set them.
    Configure(Setup),
    Append(Batch),
    /// Writes this many different keys.
    AppendKeys(u16),
    /// The producer sends one of its numbered batches again. The count starts at the latest, and wraps around.
    Retry {
        producer: ProducerName,
        #[serde(default)]
        skip: usize,
    },
    EndTransaction {
        producer: ProducerName,
        result: TransactionResult,
    },
    Roll {},
    /// Raises the high watermark to the start of the batch at this offset.
    Replicate {
        #[serde(default, skip_serializing_if = "is_default")]
        behind: u32,
    },
    Clean {},
    /// Rolls, replicates everything and cleans.
    Tidy {},
    WaitMs(u64),
    /// A negative distance lies beyond the log end.
    Read {
        behind: i32,
        #[serde(default, skip_serializing_if = "is_default")]
        committed: bool,
        #[serde(default, skip_serializing_if = "is_default")]
        batches: Option<u32>,
    },
    /// Finds the first record that is no older. Without `isolation`, the operation is `look_up_ms`.
    LookUp {
        age_ms: i64,
        #[serde(default, skip_serializing_if = "is_default")]
        isolation: Option<Isolation>,
    },
    LookUpMaxTimestamp(Isolation),
    Restart {},
    /// The log `loses` the batches with so many of its last offsets.
    Crash {
        #[serde(default, skip_serializing_if = "is_default")]
        loses: u32,
        /// If true, a log like Kafka's knows its producers only from its batches.
        #[serde(default, skip_serializing_if = "is_default")]
        loses_snapshots: bool,
    },
    Truncate {
        behind: u32,
    },
    Alter(Change),
    DeleteRecords {
        behind: u32,
    },
    DeleteSegments {},
    ExpireProducers {},
    /// Cleans and waits until everything that may go must be gone.
    CleanUp {},
}

/// An absent setting has the default of [`Self::configure`].
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct Setup {
    #[serde(skip_serializing_if = "is_default")]
    pub(super) now_ms: Option<u64>,
    #[serde(skip_serializing_if = "is_default")]
    pub(super) delete_retention_ms: Option<u64>,
    #[serde(skip_serializing_if = "is_default")]
    pub(super) min_compaction_lag_ms: Option<u64>,
    #[serde(skip_serializing_if = "is_default")]
    pub(super) cleanup_policy: Option<Vec<CleanupPolicy>>,
    #[serde(skip_serializing_if = "is_default")]
    pub(super) timestamp_type: Option<TimestampType>,
    #[serde(skip_serializing_if = "is_default")]
    pub(super) transaction_protocol: Option<u8>,
    #[serde(skip_serializing_if = "is_default")]
    pub(super) producer_expiration_ms: Option<u64>,
    #[serde(skip_serializing_if = "is_default")]
    pub(super) map_entries: Option<u32>,
    #[serde(skip_serializing_if = "is_default")]
    pub(super) segment_bytes: Option<u32>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct Change {
    #[serde(skip_serializing_if = "is_default")]
    pub(super) delete_retention_ms: Option<u64>,
    #[serde(skip_serializing_if = "is_default")]
    pub(super) min_compaction_lag_ms: Option<u64>,
    #[serde(skip_serializing_if = "is_default")]
    pub(super) cleanup_policy: Option<Vec<CleanupPolicy>>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Batch {
    pub(super) records: Vec<Record>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub(super) producer: Option<ProducerName>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub(super) transactional: bool,
    /// Without it, the driver chooses the producer epoch and the sequence number.
    #[serde(default, skip_serializing_if = "is_default")]
    pub(super) header: Option<Numbering>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Record {
    // A misspelled key must not make a tombstone, so both fields are required.
    #[serde(deserialize_with = "Option::deserialize")]
    pub(super) key: Option<RecordName>,
    #[serde(deserialize_with = "Option::deserialize")]
    pub(super) value: Option<RecordName>,
    /// How long before the append its producer has stamped it. A negative age lies in the future.
    #[serde(default, skip_serializing_if = "is_default")]
    pub(super) age_ms: Option<i64>,
}

/// A batch's producer epoch and first sequence number, compared with those that should follow.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Numbering {
    Next,
    /// It skips one sequence number.
    Gap,
    /// It repeats one sequence number.
    Overlap,
    /// It starts at the highest sequence number.
    Highest,
    OldEpoch,
    NewEpoch,
    NewEpochWithGap,
}

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

/// No time of a history comes near the limit of either type.
pub(super) fn signed_ms(time_ms: u64) -> i64 {
    time_ms.try_into().unwrap_or(i64::MAX)
}

impl Setup {
    pub(super) fn of(history: &[Step]) -> Self {
        if let Some(Step::Configure(setup)) = history.first() { setup.clone() } else { Self::default() }
    }

    pub(super) fn configure(&self) -> Configure {
        let required = serde_json::json!({
            "now_ms": self.now_ms.map_or(START_MS, signed_ms),
            "delete_retention_ms": self.delete_retention_ms.map_or(RETENTION_MS, signed_ms),
            "map_entries": self.map_entries.unwrap_or(MAP_ENTRIES),
            "index_interval_bytes": 0,
            "transaction_protocol": self.transaction_protocol.unwrap_or(2),
        });
        Configure {
            min_compaction_lag_ms: self.min_compaction_lag_ms.map(signed_ms),
            cleanup_policy: self.cleanup_policy.clone(),
            timestamp_type: self.timestamp_type,
            producer_expiration_ms: self.producer_expiration_ms.map(signed_ms),
            segment_bytes: self.segment_bytes,
            ..json::from_value(&required).expect("a valid configuration")
        }
    }

    fn plainer(&self) -> Vec<Self> {
        vec![
            Self { now_ms: None, ..self.clone() },
            Self { delete_retention_ms: None, ..self.clone() },
            Self { min_compaction_lag_ms: None, ..self.clone() },
            Self { cleanup_policy: None, ..self.clone() },
            Self { timestamp_type: None, ..self.clone() },
            Self { transaction_protocol: None, ..self.clone() },
            Self { producer_expiration_ms: None, ..self.clone() },
            Self { map_entries: None, ..self.clone() },
            Self { segment_bytes: None, ..self.clone() },
        ]
    }
}

impl Batch {
    fn plainer(&self) -> Vec<Self> {
        let mut all =
            vec![Self { records: self.records.clone(), ..Self::default() }, Self { header: None, ..self.clone() }];
        for index in 0..self.records.len() {
            let mut fewer = self.clone();
            fewer.records.remove(index);
            let mut timely = self.clone();
            timely.records[index].age_ms = None;
            all.extend([fewer, timely]);
        }
        all
    }
}

impl Step {
    pub(super) const LOSS_OF_SNAPSHOTS: Self = Self::Crash { loses: 0, loses_snapshots: true };

    /// The same step with one option or one record less.
    pub(super) fn plainer(&self) -> Vec<Self> {
        match *self {
            Self::Configure(ref setup) => setup.plainer().into_iter().map(Self::Configure).collect(),
            Self::Append(ref batch) => batch.plainer().into_iter().map(Self::Append).collect(),
            Self::Read { behind, committed, batches } => {
                vec![Self::Read { behind, committed, batches: None }, Self::Read { behind, committed: false, batches }]
            }
            Self::Crash { loses, loses_snapshots } => {
                vec![Self::Crash { loses: 0, loses_snapshots }, Self::Crash { loses, loses_snapshots: false }]
            }
            _ => Vec::new(),
        }
    }
}
