//! What a broker does to its log apart from replication: keyed and transactional appends, cleaning and retention
//! (docs/protocols/gaps.md).

use super::effects::{Answer, Effects};
use super::error::ErrorCode;
use super::names::Offset;
use super::process::Process;
use crate::storage::batch_builder::{BatchBuilder, BatchHeader};
use crate::storage::cleaner;
use crate::storage::control::Marker;
use crate::storage::log_error::{AppendError, LogError};
use crate::storage::names::{Millis, ProducerEpoch, ProducerId, Sequence};
use crate::storage::producer_append::{AppendOrigin, TransactionProtocol};
use crate::storage::record::Record;

/// The fixes for a log with gaps. Kafka has none of them.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "each is a rule of its own")]
pub struct GapFixes {
    /// The cleaner keeps the header of each epoch's first batch, and an empty log's first epoch starts at its end offset.
    pub keeps_epoch_starts: bool,
    /// A follower empties its log if the leader's log starts at the end of it, at the first fetch of an epoch.
    pub discards_unchecked_log: bool,
    /// A follower needs the leader's log start offset to join the ISR.
    pub isr_needs_log_start: bool,
    /// The high watermark stays at the log start offset if that is inside a batch.
    pub clamps_watermark: bool,
    /// The log start offset is checkpointed in the step that changes it.
    pub checkpoints_log_start: bool,
}

/// Work on a broker's own log.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum LogTask {
    /// The leader appends one batch of keys and values.
    Append {
        /// The keys and values.
        records: Vec<(Vec<u8>, Vec<u8>)>,
        /// The producer whose transaction the batch belongs to. It uses the sequence number that the log expects.
        producer: Option<ProducerId>,
    },
    /// The leader appends a producer's marker.
    EndTransaction {
        /// The producer.
        producer: ProducerId,
        /// False for an ABORT marker.
        commit: bool,
    },
    /// The cleaner compacts the segments below this offset.
    Clean(Offset),
    /// Retention deletes the segments below this offset.
    Expire(Offset),
    /// The log rolls, unless its active segment is empty.
    Roll,
}

impl Process {
    pub(super) fn perform(&mut self, task: &LogTask) -> Result<Effects, LogError> {
        let (now, epoch, end) = (Self::clock(), self.leader_epoch, self.log.end_offset());
        match task {
            LogTask::Append { .. } | LogTask::EndTransaction { .. } if self.leading().is_none() => {
                self.effects.answer = Some(Answer::Refused(ErrorCode::NotLeaderOrFollower));
            }
            LogTask::Append { records, producer } => {
                let last = producer.and_then(|id| self.log.producers().producers().get(&id));
                let sequence = last.map_or(Sequence(0), |entry| entry.last_sequence().plus(1));
                self.log.append_as_leader(
                    &batch(end, records, *producer, sequence)?,
                    AppendOrigin::Client,
                    epoch,
                    now,
                )?;
                self.raise_high_watermark();
            }
            LogTask::EndTransaction { producer, commit } => {
                let marker = Marker { commit: *commit, coordinator_epoch: 0 };
                self.log.append_marker(*producer, ProducerEpoch(0), marker, TransactionProtocol::One, epoch, now)?;
                self.raise_high_watermark();
            }
            LogTask::Clean(offset) | LogTask::Expire(offset) if *offset > self.log.high_watermark() => {
                self.effects.answer = Some(Answer::Refused(ErrorCode::OffsetOutOfRange));
            }
            LogTask::Clean(bound) => {
                let starts = self.log.epochs().entries().iter().map(|entry| entry.start_offset);
                let kept = starts.filter(|start| start.0 > 0 && self.setup.rules.gaps.keeps_epoch_starts).collect();
                cleaner::clean_below(&mut self.log, *bound, kept, now)?;
            }
            LogTask::Expire(offset) => {
                self.log.advance_log_start(*offset)?;
                self.log.delete_old_segments(now)?;
            }
            LogTask::Roll if self.log.segments().next_back().is_some_and(|active| active.size() > 0) => {
                self.log.roll(now)?;
            }
            LogTask::Roll => {}
        }
        self.persist()?;
        Ok(std::mem::take(&mut self.effects))
    }

    /// Looks up the high watermark's file position, as a leader does before it compares it or waits for records.
    pub(super) fn locate_high_watermark(&mut self) {
        let located = self.position_of(self.log.high_watermark());
        if located < self.log.log_start() && self.setup.rules.gaps.clamps_watermark {
            return;
        }
        self.log.force_high_watermark(located);
    }

    /// The offset that Kafka's read returns with the file position of `offset`: the base offset of the batch found there.
    pub(super) fn position_of(&self, offset: Offset) -> Offset {
        self.log.locate(offset).unwrap_or(offset)
    }
}

fn batch(
    base: Offset,
    records: &[(Vec<u8>, Vec<u8>)],
    producer: Option<ProducerId>,
    base_sequence: Sequence,
) -> Result<Vec<u8>, AppendError> {
    let mut header = BatchHeader::plain(base);
    if let Some(producer_id) = producer {
        let producer_epoch = ProducerEpoch(0);
        header = BatchHeader { transactional: true, producer_id, producer_epoch, base_sequence, ..header };
    }
    let record =
        |(at, (key, value)): (i64, &(Vec<u8>, Vec<u8>))| Record::new(Offset(at), Millis(at), Some(key), Some(value));
    Ok(BatchBuilder::new(header).records((base.0..).zip(records).map(record)).build()?)
}
