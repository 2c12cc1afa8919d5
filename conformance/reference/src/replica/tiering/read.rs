//! A `read_committed` fetch from either tier (Kafka's `ReplicaManager#readFromLog` and `RemoteLogManager#read`).

use super::metadata::{Cache, Files, Remote, SegmentId};
use super::{RemoteTier, TierFixes};
use crate::replica::effects::Answer;
use crate::replica::error::ErrorCode;
use crate::replica::process::Process;
use crate::replica::records::{self, epoch_of};
use crate::storage::log::Log;
use crate::storage::log_error::{AppendError, LogError};
use crate::storage::log_read::Isolation;
use crate::storage::names::Offset;
use crate::storage::reader::hand_out;
use crate::storage::transaction_tracker::{AbortedTxn, collect_aborted};

/// The batches of a response, and its aborted transactions.
type Response = Result<(Vec<u8>, Vec<AbortedTxn>), ErrorCode>;

impl RemoteTier {
    /// Returns the records that a consumer takes from the response.
    pub(super) fn read(&self, process: &Process, offset: Offset) -> Result<Answer, LogError> {
        let log = &process.log;
        let response = if log.log_start().max(log.first_base()) <= offset && offset <= log.end_offset() {
            // Kafka collects the aborts up to the end of the segment, even if the response ends earlier.
            let bases = log.segments().map(crate::storage::segment::Segment::base);
            let end = bases.filter(|base| *base > offset).min().unwrap_or(log.end_offset());
            Ok((log.read(offset, usize::MAX, Isolation::Committed)?.batches, log.aborted_transactions(offset, end)))
        } else if let Some(manager) = self.managers.get(&process.setup.broker)
            && log.has_moved(offset)
        {
            Reader { log, cache: &manager.cache, remote: &self.remote, fixes: self.fixes }.read(offset)
        } else {
            Err(ErrorCode::OffsetOutOfRange)
        };
        let (batches, aborts) = match response {
            Ok(response) => response,
            Err(error) => return Ok(Answer::Refused(error)),
        };
        let handed = hand_out(&batches, &aborts, offset, Isolation::Committed).map_err(AppendError::from)?.records;
        let mut records = records::decode(&batches).map_err(AppendError::from)?;
        records.retain(|record| handed.iter().any(|kept| kept.offset == record.offset));
        Ok(Answer::Consumed { records, high_watermark: log.high_watermark() })
    }
}

struct Reader<'a> {
    log: &'a Log,
    cache: &'a Cache,
    remote: &'a Remote,
    fixes: TierFixes,
}

impl Reader<'_> {
    /// Reads to the end of the segment, whatever the last stable offset is.
    fn read(&self, offset: Offset) -> Response {
        let id = self.cache.find_in(self.remote, self.log, offset).ok_or(ErrorCode::OffsetOutOfRange)?;
        let files = self.remote.store.get(&id).ok_or(ErrorCode::UnknownServerError)?;
        // Kafka checks only the fetch offset's epoch, although an unclean election may have cut the log inside the segment.
        let end = if self.fixes.reads_within_epochs { self.divergence(files, offset) } else { None };
        let wanted = files
            .batches()
            .filter(|(batch, _)| batch.last_offset() >= offset && end.is_none_or(|end| batch.base_offset() < end));
        Ok((wanted.flat_map(|(_, bytes)| bytes).copied().collect(), self.aborts(id, offset)?))
    }

    /// The first batch after `offset` whose epoch differs from the replica's.
    fn divergence(&self, files: &Files, offset: Offset) -> Option<Offset> {
        let epochs = self.log.epochs().cache();
        let mut later = files.batches().map(|(batch, _)| batch).filter(|batch| batch.base_offset() > offset);
        let foreign = later.find(|batch| epochs.epoch_for_offset(batch.base_offset()) != Some(epoch_of(batch)))?;
        Some(foreign.base_offset())
    }

    /// The aborts that overlap segment `id` from `offset` on. Their markers can be in later segments of either tier
    /// (`RemoteLogManager#collectAbortedTransactions`).
    fn aborts(&self, id: SegmentId, offset: Offset) -> Result<Vec<AbortedTxn>, ErrorCode> {
        let (end, mut found) = (self.remote.segments[id].last.next(), Vec::new());
        let (mut next, mut searched, mut has_gap) = (Some(id), offset, false);
        while let Some(id) = next {
            let files = self.remote.store.get(&id).ok_or(ErrorCode::UnknownServerError)?;
            let divergence = if self.fixes.reads_within_epochs { self.divergence(files, searched) } else { None };
            searched = divergence.unwrap_or(self.remote.segments[id].last.next());
            let trusted = files.aborts.partition_point(|abort| abort.last_offset < searched);
            if collect_aborted(&files.aborts[..trusted], offset, end, &mut found) {
                // The offsets of a gap may be in the local log.
                if has_gap {
                    break;
                }
                return Ok(found);
            }
            // Kafka's search passes over segments without aborts, which can lead it into another lineage.
            next = self.next_with_aborts(searched);
            if self.fixes.reads_within_epochs {
                let adjacent = self.cache.find_in(self.remote, self.log, searched);
                (next, has_gap) = (adjacent.or(next), has_gap || adjacent.is_none());
            }
        }
        for segment in self.log.segments() {
            if collect_aborted(segment.transaction_index().entries(), offset, end, &mut found) {
                break;
            }
        }
        Ok(found)
    }

    /// `RemoteLogManager#findNextSegmentWithTxnIndex`.
    fn next_with_aborts(&self, offset: Offset) -> Option<SegmentId> {
        let epochs = self.log.epochs().cache();
        let first = epochs.epoch_for_offset(offset)?;
        epochs.entries().iter().filter(|entry| entry.epoch >= first).find_map(|entry| {
            let find = |offset| self.cache.find(self.remote, entry.epoch, offset);
            let following = |id: &SegmentId| find(self.remote.segments[*id].last.next());
            std::iter::successors(find(entry.start_offset.max(offset)), following)
                .find(|id| self.remote.segments[*id].has_aborts)
        })
    }
}
