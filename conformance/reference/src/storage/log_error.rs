//! The errors of a log on disk. An error about stored data names the file and, where it applies, the byte position.

use std::fmt;
use std::path::{Path, PathBuf};

use super::error::BatchError;
use super::fs::FsError;
use super::names::{Offset, ProducerEpoch, ProducerId, Sequence};

/// A rejected or failed log operation.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum LogError {
    /// A file operation failed.
    #[error(transparent)]
    Fs(#[from] FsError),
    /// A file's contents are invalid, and Kafka's recovery would not repair them.
    #[error("{}, byte {position}: {fault}", file.display())]
    Corrupt {
        /// The corrupt file.
        file: PathBuf,
        /// The byte position of the error in the file.
        position: u64,
        /// A description of the corruption.
        fault: String,
    },
    /// An append was rejected because its input is invalid. The log is unchanged.
    #[error(transparent)]
    Refused(#[from] AppendError),
    /// The requested offset is below the log start offset or beyond the end of the allowed range.
    #[error("offset {asked} is outside of [{log_start}, {end}]")]
    OffsetOutOfRange {
        /// The requested offset.
        asked: Offset,
        /// The log start offset.
        log_start: Offset,
        /// The highest offset that the operation accepts.
        end: Offset,
    },
    /// A cleaning round was aborted.
    #[error("the cleaning was aborted")]
    CleaningAborted,
    /// A batch's offset is too far above its segment's base offset to be indexed (KAFKA-6264).
    #[error("{}: offset {offset} is too far from the base {base}", file.display())]
    OffsetOverflow {
        /// The segment's log file.
        file: PathBuf,
        /// The segment's base offset.
        base: Offset,
        /// The batch's last offset.
        offset: Offset,
    },
    /// `DeleteRecords` was refused because of the topic's cleanup policy (`Partition#deleteRecordsOnLeader`).
    #[error("POLICY_VIOLATION: records can be deleted only if cleanup.policy contains `delete`")]
    PolicyViolation,
}

impl LogError {
    pub(crate) fn corrupt(file: &Path, position: u64, fault: impl fmt::Display) -> Self {
        Self::Corrupt { file: file.to_owned(), position, fault: format!("{fault}") }
    }

    /// True if the error comes from a simulated power cut.
    #[must_use]
    pub fn is_power_cut(&self) -> bool {
        matches!(self, Self::Fs(error) if error.cause == super::fs::FsCause::PowerCut)
    }
}

/// The reason for rejecting an append. The names follow Kafka's error codes.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum AppendError {
    /// The input is not a sequence of well-formed batches.
    #[error("CORRUPT_MESSAGE: byte {position}: {fault}")]
    CorruptMessage {
        /// The byte position of the error.
        position: usize,
        /// A description of the error.
        fault: String,
    },
    /// A batch or record failed validation, for example a record without a key in a compacted topic.
    #[error("INVALID_RECORD: {0}")]
    InvalidRecord(&'static str),
    /// A batch is larger than `max.message.bytes`.
    #[error("MESSAGE_TOO_LARGE: a batch of {size} bytes, while at most {limit} are taken")]
    MessageTooLarge {
        /// The batch's size in bytes.
        size: usize,
        /// The value of `max.message.bytes`.
        limit: usize,
    },
    /// A follower received a batch that starts below its log end offset.
    #[error("offset {offset} comes after the log's end {end} was reached")]
    OffsetsGoBack {
        /// The first offset of the batch.
        offset: Offset,
        /// The log end offset, counting earlier batches of the same append.
        end: Offset,
    },
    /// The producer was fenced by a later epoch.
    #[error("INVALID_PRODUCER_EPOCH: producer {producer} has epoch {current}, and this is of epoch {given}")]
    InvalidProducerEpoch {
        /// The producer's id.
        producer: ProducerId,
        /// The producer epoch in the batch.
        given: ProducerEpoch,
        /// The epoch in the producer state.
        current: ProducerEpoch,
    },
    /// The batch's first sequence number is not the expected one.
    #[error("OUT_OF_ORDER_SEQUENCE_NUMBER: producer {producer} sends {given} after {last}")]
    OutOfOrderSequence {
        /// The producer's id.
        producer: ProducerId,
        /// The batch's first sequence number.
        given: Sequence,
        /// The last sequence number in the producer state.
        last: Sequence,
    },
    /// A producer with an open transaction sent a non-transactional batch.
    #[error("INVALID_TXN_STATE: producer {producer} has an open transaction, and this batch is not part of it")]
    InvalidTxnState {
        /// The producer's id.
        producer: ProducerId,
    },
    /// A transactional batch arrived after the end of its transaction, or before its start.
    #[error("INVALID_TXN_STATE: producer {producer} has not added this partition to a transaction")]
    Unverified {
        /// The producer's id.
        producer: ProducerId,
    },
    /// A marker comes from a transaction coordinator that has been replaced.
    #[error("TRANSACTION_COORDINATOR_FENCED: producer {producer}: coordinator epoch {given} after {current}")]
    TransactionCoordinatorFenced {
        /// The producer's id.
        producer: ProducerId,
        /// The coordinator epoch in the marker.
        given: i32,
        /// The coordinator epoch in the producer state.
        current: i32,
    },
    /// The batches of one append are larger than `segment.bytes`.
    #[error("RECORD_LIST_TOO_LARGE: {size} bytes, where a segment takes {limit}")]
    RecordListTooLarge {
        /// The size of the batches.
        size: u64,
        /// The value of `segment.bytes`.
        limit: u64,
    },
}

impl From<BatchError> for AppendError {
    fn from(error: BatchError) -> Self {
        Self::CorruptMessage { position: error.position, fault: error.fault.to_string() }
    }
}
