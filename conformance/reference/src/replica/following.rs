//! The follower's side of replication: sending requests, truncating and appending (docs/protocols/replication.md 2.5
//! to 2.8 and 3.6; Kafka's `AbstractFetcherThread` and `ReplicaFetcherThread`).
//!
//! The fetcher sends its next request in the same step in which it gets the partition or handles a response. It waits
//! while a request to the same leader is in flight. After an error, it waits for `Input::Poll`.

use super::error::ErrorCode;
use super::fetcher::{Asked, FetchEntry, FetchState, Outstanding};
use super::message::{
    Content, EpochRequest, EpochRequestVersion, FetchReply, FetchRequest, Fetched, ListOffsetsRequest, ListedOffset,
    Message, OffsetSpec,
};
use super::mutant::Mutant;
use super::names::{BrokerId, Correlation, LeaderEpoch, Node, Offset};
use super::out_of_range::{AfterLatest, after_earliest, after_latest};
use super::process::Process;
use super::records::epoch_of;
use super::rules::{Appended, BatchCut, Fencing, ReplyMatch};
use super::tiering::DroppedHistory;
use super::truncation::{OwnLog, truncation_target};
use crate::storage::batch_reader::{BatchReader, LogBatch};
use crate::storage::epoch_cache::EpochEnd;
use crate::storage::log_error::{AppendError, LogError};

impl Process {
    /// Ends the backoff after an error.
    pub(super) fn poll(&mut self) {
        if let Some(entry) = &mut self.entry {
            entry.backing_off = false;
        }
    }

    /// Sends the next request, unless the fetcher is backing off or has one in flight.
    pub(super) fn run_fetcher(&mut self) -> Result<(), LogError> {
        let Some(entry) = self.entry else { return Ok(()) };
        if entry.backing_off || self.outstanding.contains_key(&entry.leader) {
            return Ok(());
        }
        let latest = self.log.epochs().latest();
        match (entry.state, latest) {
            (FetchState::Truncating, Some(epoch)) => self.ask_epoch_end(entry, epoch),
            (FetchState::Truncating, None) => {
                // We have no epoch to ask about, and the records above the high watermark may diverge from the
                // leader's.
                let offset = self.truncate(entry.offset)?;
                self.future.on_truncated(offset);
                let entry = FetchEntry { offset, state: FetchState::Fetching, last_fetched_epoch: None, ..entry };
                self.entry = Some(entry);
                self.ask_records(entry);
            }
            (FetchState::Fetching, _) => self.ask_records(entry),
        }
        Ok(())
    }

    fn ask(&mut self, entry: FetchEntry, asked: Asked, content: Content) {
        let correlation = self.send(Node::Broker(entry.leader), content);
        let leader_epoch = entry.leader_epoch;
        self.outstanding.insert(entry.leader, Outstanding { correlation, leader_epoch, asked });
    }

    fn ask_epoch_end(&mut self, entry: FetchEntry, epoch: LeaderEpoch) {
        let rules = self.setup.rules;
        // Mutant: `AlwaysAsksInNewVersion` ignores the inter-broker protocol, so an old leader rejects the request.
        let version = if self.has_mutant(Mutant::AlwaysAsksInNewVersion) { rules.understands } else { rules.sends };
        let fenced = version >= EpochRequestVersion::V2 && rules.fencing == Fencing::CurrentEpoch;
        let current_leader_epoch = fenced.then_some(entry.leader_epoch);
        let request = EpochRequest { epoch, current_leader_epoch, version };
        self.ask(entry, Asked::EpochEnd, Content::OffsetForLeaderEpoch(request));
    }

    fn ask_records(&mut self, entry: FetchEntry) {
        let rules = self.setup.rules;
        let current_leader_epoch = (rules.fencing == Fencing::CurrentEpoch).then_some(entry.leader_epoch);
        let request = FetchRequest {
            offset: entry.offset,
            last_fetched_epoch: if rules.fetch_has_last_epoch() { entry.last_fetched_epoch } else { None },
            current_leader_epoch,
            broker_epoch: self.broker_epoch,
            log_start: self.log.log_start(),
        };
        self.ask(entry, Asked::Records(entry.offset), Content::Fetch(request));
    }

    fn ask_offset(&mut self, entry: FetchEntry, asked: Asked, spec: OffsetSpec) {
        let fenced = self.setup.rules.fencing == Fencing::CurrentEpoch;
        let current_leader_epoch = fenced.then_some(entry.leader_epoch);
        self.ask(entry, asked, Content::ListOffsets(ListOffsetsRequest { spec, current_leader_epoch }));
    }

    /// Handles a request that timed out or lost its connection. A fetcher backs off, and an `AlterPartition` request is
    /// resent.
    pub(super) fn give_up(&mut self, correlation: Correlation) {
        let given_up = |(_, outstanding): &(&BrokerId, &Outstanding)| outstanding.correlation == correlation;
        let leader = self.outstanding.iter().find(given_up).map(|(leader, _)| *leader);
        if let Some(leader) = leader {
            self.outstanding.remove(&leader);
            // Back off from this leader even if a new leader epoch has replaced the partition's fetch state since the
            // request.
            if let Some(entry) = self.entry.as_mut().filter(|entry| entry.leader == leader) {
                entry.backing_off = true;
            }
        }
        if let Some(sent) = self.proposal.take_if(|sent| sent.correlation == correlation) {
            self.send_again(sent);
        }
    }

    /// Handles a leader's response. It is dropped if its request has failed, or no longer matches the partition's fetch
    /// state.
    pub(super) fn on_reply(&mut self, message: Message) -> Result<(), LogError> {
        let Node::Broker(leader) = message.from else { return Ok(()) };
        let awaited = self.outstanding.get(&leader).copied();
        let Some(outstanding) = awaited.filter(|outstanding| outstanding.correlation == message.correlation) else {
            return Ok(());
        };
        self.outstanding.remove(&leader);
        let Some(entry) = self.entry.filter(|entry| entry.leader == leader && self.belongs(entry, outstanding)) else {
            return Ok(());
        };
        let same_epoch = entry.leader_epoch == outstanding.leader_epoch;
        match (outstanding.asked, message.content) {
            (Asked::Records(_), Content::FetchReply(reply)) => match reply {
                Ok(reply) => self.on_fetched(entry, reply),
                Err(ErrorCode::OffsetOutOfRange) => {
                    self.ask_offset(entry, Asked::Latest, OffsetSpec::Latest);
                    Ok(())
                }
                Err(error) => self.on_error(error, same_epoch),
            },
            (Asked::EpochEnd, Content::OffsetForLeaderEpochReply(reply)) => match reply {
                Ok(end) => self.on_epoch_end(entry, end),
                Err(error) => self.on_error(error, same_epoch),
            },
            (Asked::Latest | Asked::Earliest, Content::ListOffsetsReply(reply)) => match reply {
                Ok(listed) => self.on_listed(entry, outstanding.asked, listed),
                Err(error) => self.on_error(error, same_epoch),
            },
            // The response does not match the request's type, so treat it as an error.
            _ => self.on_error(ErrorCode::UnknownServerError, same_epoch),
        }
    }

    /// Returns true if the response to `outstanding` still applies to `entry`, the partition's current fetch state.
    fn belongs(&self, entry: &FetchEntry, outstanding: Outstanding) -> bool {
        let same_epoch = entry.leader_epoch == outstanding.leader_epoch;
        match outstanding.asked {
            Asked::Records(offset) => {
                // After an election the follower can have the same fetch offset but different records, so the request's
                // leader epoch must match too.
                // Mutant: `LateFetchReplyUsed` compares only the offset, like `kafka-4.0` (KAFKA-18991).
                let offset_alone =
                    self.setup.rules.reply_match == ReplyMatch::Offset || self.has_mutant(Mutant::LateFetchReplyUsed);
                let ready = entry.state == FetchState::Fetching && !entry.backing_off;
                ready && entry.offset == offset && (same_epoch || offset_alone)
            }
            Asked::EpochEnd => {
                // The leader may have truncated its log since it responded in an earlier epoch.
                // Mutant: `LateEpochAnswerUsed` uses that response (KAFKA-7786).
                entry.state == FetchState::Truncating && (same_epoch || self.has_mutant(Mutant::LateEpochAnswerUsed))
            }
            Asked::Latest | Asked::Earliest => same_epoch,
        }
    }

    /// Handles an error response. `FENCED_LEADER_EPOCH` for our current epoch means that our metadata is stale, so the
    /// partition stays failed until new metadata arrives. Every other error is retried.
    #[allow(clippy::unnecessary_wraps, reason = "an arm among others that can fail")]
    fn on_error(&mut self, error: ErrorCode, same_epoch: bool) -> Result<(), LogError> {
        match error {
            // Mutant: `FencedRetries` retries this error too.
            ErrorCode::FencedLeaderEpoch if same_epoch && !self.has_mutant(Mutant::FencedRetries) => self.fail(),
            _ => {
                if let Some(entry) = &mut self.entry {
                    entry.backing_off = true;
                }
            }
        }
        Ok(())
    }

    fn fail(&mut self) {
        self.entry = None;
        self.failed = true;
    }

    fn on_fetched(&mut self, entry: FetchEntry, reply: FetchReply) -> Result<(), LogError> {
        match reply.found {
            Fetched::Diverging(end) => {
                if self.has_mutant(Mutant::DivergingHighWatermarkUsed) {
                    // Mutant: takes the leader's high watermark while our log still has divergent records
                    // (KAFKA-14704).
                    self.log.set_high_watermark(reply.high_watermark);
                }
                // Ignore the response's high watermark and log start offset, because our log does not match the
                // leader's yet.
                let (offset, _) = self.truncate_by(entry, end)?;
                let last_fetched_epoch = self.log.epochs().latest();
                self.entry = Some(FetchEntry { offset, last_fetched_epoch, ..entry });
                Ok(())
            }
            Fetched::Records(batches) => self.on_records(entry, &batches, reply.high_watermark, reply.log_start),
        }
    }

    fn on_records(
        &mut self,
        entry: FetchEntry,
        batches: &[u8],
        high_watermark: Offset,
        log_start: Offset,
    ) -> Result<(), LogError> {
        if entry.offset != self.log.end_offset() {
            self.fail();
            return Ok(());
        }
        let is_deleted = self.log.log_start() < log_start && self.log.end_offset() == log_start;
        if !std::mem::replace(&mut self.is_checked, true) && is_deleted && self.setup.rules.gaps.discards_unchecked_log
        {
            // The leader has dropped the epochs below its log start offset, so it could not tell whether we diverge there.
            self.restart_log_at(log_start)?;
            self.future.on_truncated(log_start);
        }
        let wanted = self.within_own_epoch(batches);
        match self.append_as_follower(wanted) {
            Ok(()) => {}
            Err(LogError::Refused(AppendError::CorruptMessage { .. } | AppendError::InvalidRecord(_))) => {
                return self.on_error(ErrorCode::UnknownServerError, true);
            }
            Err(LogError::Refused(_)) => {
                self.fail();
                return Ok(());
            }
            Err(error) => return Err(error),
        }
        // Mutant: `WatermarkAtLogEnd` treats every record that the follower has as committed.
        let committed = if self.has_mutant(Mutant::WatermarkAtLogEnd) { self.log.end_offset() } else { high_watermark };
        self.log.set_high_watermark(committed);
        if log_start > self.log.high_watermark() {
            self.fail();
            return Ok(());
        }
        // Mutant: `LogStartIgnored` keeps the records that the leader has deleted.
        if !self.has_mutant(Mutant::LogStartIgnored) {
            self.log.advance_log_start(log_start)?;
        }
        let last = BatchReader::new(wanted).filter_map(Result::ok).last();
        let last_fetched_epoch = match last {
            Some(batch) => Some(epoch_of(&batch)).filter(|epoch| *epoch != LeaderEpoch::NONE),
            // Mutant: an empty response clears the last fetched epoch, which disables the leader's divergence check
            // (KAFKA-15510).
            None if self.has_mutant(Mutant::EmptyReplyForgetsEpoch) => None,
            None => entry.last_fetched_epoch,
        };
        self.entry = Some(FetchEntry { offset: self.log.end_offset(), last_fetched_epoch, ..entry });
        Ok(())
    }

    /// Returns the batches before the first one whose epoch is above our current leader epoch. Such a batch shows that
    /// the leader has moved on, so its log may no longer extend ours (KAFKA-18723).
    fn within_own_epoch<'a>(&self, batches: &'a [u8]) -> &'a [u8] {
        // Mutant: `LaterEpochAppended` also appends batches from later leader epochs.
        if self.setup.rules.appended == Appended::All || self.has_mutant(Mutant::LaterEpochAppended) {
            return batches;
        }
        let mut reader = BatchReader::new(batches);
        let mut end = 0;
        while let Some(Ok(batch)) = reader.next() {
            if epoch_of(&batch) > self.leader_epoch {
                return batches.get(..end).unwrap_or_default();
            }
            end = reader.position();
        }
        // Leave malformed bytes for the append to reject.
        batches
    }

    fn append_as_follower(&mut self, batches: &[u8]) -> Result<(), LogError> {
        let end = self.log.end_offset();
        if self.setup.rules.gaps.keeps_epoch_starts
            && self.log.epochs().latest().is_none()
            && self.log.log_start() == end
        {
            // The first batch's epoch may have begun anywhere in the gap before it.
            let first = BatchReader::new(batches).next().and_then(Result::ok);
            if let Some(first) = first.filter(|batch| !batch.is_legacy() && batch.base_offset() > end) {
                self.log.assign_epoch(epoch_of(&first))?;
            }
        }
        // Mutant: `BatchAroundStartRejected` fails instead of restarting the log.
        let may_restart = end == self.log.log_start() && !self.has_mutant(Mutant::BatchAroundStartRejected);
        match self.log.append_as_follower(batches, Self::clock()) {
            Err(LogError::Refused(AppendError::OffsetsGoBack { .. })) if may_restart => {
                let first = BatchReader::new(batches).next().and_then(Result::ok);
                let covers = |batch: &LogBatch<'_>| batch.base_offset() < end && end <= batch.last_offset();
                let Some(first) = first.filter(covers).map(|batch| batch.base_offset()) else {
                    return Err(AppendError::OffsetsGoBack { offset: end, end }.into());
                };
                // Our log is empty and starts inside this batch, so restart it at the batch's base offset (KAFKA-6975).
                self.note_truncation(first);
                self.restart_log_at(first)?;
                self.log.append_as_follower(batches, Self::clock()).map(|_| ())
            }
            appended => appended.map(|_| ()),
        }
    }

    fn on_epoch_end(&mut self, entry: FetchEntry, end: EpochEnd) -> Result<(), LogError> {
        let (offset, finished) = self.truncate_by(entry, end)?;
        let state = if finished { FetchState::Fetching } else { FetchState::Truncating };
        let last_fetched_epoch = self.log.epochs().latest();
        self.entry = Some(FetchEntry { offset, last_fetched_epoch, state, ..entry });
        Ok(())
    }

    /// Truncates according to the leader's epoch end offset. Returns the next fetch offset, and true if no further
    /// request is needed.
    fn truncate_by(&mut self, entry: FetchEntry, end: EpochEnd) -> Result<(Offset, bool), LogError> {
        let rules = self.setup.rules;
        let own = OwnLog::of(&self.log, entry.offset, end, rules.bugs);
        let target = truncation_target(own, end, rules.truncation, rules.epoch_mark, rules.bugs);
        let offset = self.truncate(target.offset)?;
        // After an incomplete truncation, Kafka relies on a further one, but the next fetch can succeed instead.
        if target.finished || rules.marks_every_truncation {
            self.future.on_truncated(offset);
        }
        Ok((offset, target.finished))
    }

    /// Truncates the log and returns the next fetch offset.
    pub(super) fn truncate(&mut self, to: Offset) -> Result<Offset, LogError> {
        self.note_truncation(to);
        let to = match self.setup.rules.batch_cut {
            // Kafka keeps the requested offset, even if the whole batch around it is removed.
            BatchCut::Target => to,
            BatchCut::ActualCut => self.log.batch_start_of(to)?.unwrap_or(to),
        };
        self.dropped_history = DroppedHistory::of(&self.log, to);
        let removes_records = to < self.log.end_offset();
        self.log.truncate_to(to, Self::clock())?;
        // This decides which segments a crash recovers, and so which epochs and producer snapshots are rebuilt.
        if removes_records {
            self.setup.checkpoint_recovery_point(&self.log)?;
        }
        Ok(to)
    }

    /// Empties the log, which then starts at `offset` (`LogManager#truncateFullyAndStartAt`).
    fn restart_log_at(&mut self, offset: Offset) -> Result<(), LogError> {
        self.log.truncate_fully(offset, Self::clock())?;
        self.setup.checkpoint_recovery_point(&self.log)
    }

    fn on_listed(&mut self, entry: FetchEntry, asked: Asked, listed: ListedOffset) -> Result<(), LogError> {
        let own_end = self.log.end_offset();
        if asked == Asked::Latest {
            match after_latest(own_end, listed.offset) {
                // Mutant: `EndBeyondLeaderKept` keeps the records beyond the leader's log end.
                AfterLatest::TruncateTo(end) if !self.has_mutant(Mutant::EndBeyondLeaderKept) => {
                    let offset = self.truncate(end)?;
                    self.future.on_truncated(offset);
                    self.fetch_from(entry, offset);
                }
                _ => self.ask_offset(entry, Asked::Earliest, OffsetSpec::Earliest),
            }
            return Ok(());
        }
        let next = after_earliest(own_end, listed.offset);
        if let Some(start) = next.restart_at {
            let before = self.log.high_watermark();
            self.restart_log_at(start)?;
            if self.has_mutant(Mutant::FullTruncationKeepsHighWatermark) {
                // Mutant: leaves the high watermark below the new log start offset (KAFKA-9491).
                self.log.force_high_watermark(before);
            }
            self.future.on_truncated(start);
        }
        self.fetch_from(entry, next.fetch_from);
        Ok(())
    }

    pub(super) fn fetch_from(&mut self, entry: FetchEntry, offset: Offset) {
        self.is_checked = true;
        let last_fetched_epoch = self.log.epochs().latest();
        self.entry = Some(FetchEntry { offset, last_fetched_epoch, state: FetchState::Fetching, ..entry });
    }
}
