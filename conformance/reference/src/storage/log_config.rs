//! A log's topic configuration.

use super::batch::TimestampType;
use super::compression::Compression;
use super::names::Millis;

/// The topic configuration that affects a log. The defaults are Kafka's, except that `cleanup.policy` is `compact`.
#[derive(Debug, Clone, PartialEq)]
pub struct LogConfig {
    /// `segment.bytes`.
    pub segment_bytes: u64,
    /// `segment.index.bytes`: the maximum size of each index.
    pub segment_index_bytes: usize,
    /// `index.interval.bytes`.
    pub index_interval_bytes: u64,
    /// `segment.ms`.
    pub segment_ms: Millis,
    /// `cleanup.policy` contains `compact`.
    pub compact: bool,
    /// `cleanup.policy` contains `delete`.
    pub delete: bool,
    /// `retention.bytes`, if there is a limit.
    pub retention_bytes: Option<u64>,
    /// `retention.ms`, if there is a limit.
    pub retention_ms: Option<Millis>,
    /// The topic's `delete.retention.ms`. If it is `None`, the broker's value applies.
    pub delete_retention_ms: Option<Millis>,
    /// The broker's `log.cleaner.delete.retention.ms`.
    pub broker_delete_retention_ms: Millis,
    /// `min.compaction.lag.ms`.
    pub min_compaction_lag_ms: Millis,
    /// `max.compaction.lag.ms`.
    pub max_compaction_lag_ms: Millis,
    /// `min.cleanable.dirty.ratio`.
    pub min_cleanable_dirty_ratio: f64,
    /// `max.message.bytes`.
    pub max_message_bytes: usize,
    /// `message.timestamp.type`.
    pub timestamp_type: TimestampType,
    /// `compression.type`. `None` stands for `producer`, which keeps each batch's own codec.
    pub compression: Option<Compression>,
    /// `file.delete.delay.ms`.
    pub file_delete_delay_ms: Millis,
    /// `producer.id.expiration.ms`.
    pub producer_id_expiration_ms: Millis,
}

impl Default for LogConfig {
    fn default() -> Self {
        Self {
            segment_bytes: 1 << 30,
            segment_index_bytes: 10 << 20,
            index_interval_bytes: 4096,
            segment_ms: Millis(604_800_000),
            compact: true,
            delete: false,
            retention_bytes: None,
            retention_ms: Some(Millis(604_800_000)),
            delete_retention_ms: None,
            broker_delete_retention_ms: Millis(86_400_000),
            min_compaction_lag_ms: Millis(0),
            max_compaction_lag_ms: Millis(i64::MAX),
            min_cleanable_dirty_ratio: 0.5,
            max_message_bytes: 1_048_588,
            timestamp_type: TimestampType::CreateTime,
            compression: None,
            file_delete_delay_ms: Millis(60_000),
            producer_id_expiration_ms: Millis(86_400_000),
        }
    }
}

impl LogConfig {
    /// The effective `delete.retention.ms`: the topic's value, else the broker's.
    #[must_use]
    pub(crate) fn delete_retention(&self) -> Millis {
        self.delete_retention_ms.unwrap_or(self.broker_delete_retention_ms)
    }

    /// The age at which a segment is rolled. On a compacted topic it is capped at `max.compaction.lag.ms`, because the
    /// active segment cannot be cleaned (KIP-354).
    #[must_use]
    pub(crate) fn max_segment_ms(&self) -> Millis {
        if self.compact && self.max_compaction_lag_ms.0 > 0 {
            self.segment_ms.min(self.max_compaction_lag_ms)
        } else {
            self.segment_ms
        }
    }
}
