//! A follower's fetch (`Partition#readRecords` and `AbstractFetcherThread`), and its bootstrap (`TierStateMachine`).
//!
//! A request and its response are one step. A bootstrap takes three:
//!
//! 1. The leader answers that the fetch offset is only in the remote tier. The follower finds the segment before the leader's local
//!    log, and **empties its own log** to start after that segment.
//! 2. It downloads the segment's leader epochs.
//! 3. It downloads the segment's producer snapshot, and only now moves its fetch offset.
//!
//! After a failure, the old fetch offset leads to step 1 again. But a new fetcher starts at the log end, and skips the rest.

use serde::{Deserialize, Serialize};

use super::cluster::{Broker, Cluster, Replica};
use super::epochs::{Epoch, Offset};
use super::labels::Label;
use super::log::{Log, Record};
use super::remote::{Remote, SegmentId, State};
use super::setting::{Context, Mutant};

/// `PartitionFetchState`. It differs from the log's end after a failed bootstrap.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Fetcher {
    pub(crate) offset: Offset,
    pub(crate) last_epoch: Option<Epoch>,
    pub stage: Stage,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Stage {
    #[default]
    Fetching,
    NeedsEpochs(SegmentId),
    NeedsSnapshot(SegmentId),
    /// The fetcher has dropped the partition until the next leader epoch.
    Failed,
}

impl Fetcher {
    pub(super) fn at_end_of(log: &Log) -> Self {
        Self { offset: log.end(), last_epoch: log.epochs.latest(), stage: Stage::Fetching }
    }

    /// The segment from which the follower bootstraps.
    #[must_use]
    pub fn download(self) -> Option<SegmentId> {
        match self.stage {
            Stage::NeedsEpochs(id) | Stage::NeedsSnapshot(id) => Some(id),
            Stage::Fetching | Stage::Failed => None,
        }
    }
}

#[derive(Clone, Copy)]
pub(crate) enum Response {
    OutOfRange,
    /// `OFFSET_MOVED_TO_TIERED_STORAGE`.
    Moved,
    Diverging {
        epoch: Epoch,
        end: Offset,
    },
    Records(Option<Record>),
}

/// `Partition#readRecords` and `ReplicaManager#handleOffsetOutOfRangeError`.
pub(crate) fn respond(leader: &Log, Fetcher { offset, last_epoch, .. }: Fetcher) -> Response {
    let is_remote = leader.is_tiered && (leader.start..leader.local_start).contains(&offset);
    let range_error = if is_remote { Response::Moved } else { Response::OutOfRange };
    if let Some(last) = last_epoch {
        let Some((epoch, end)) = leader.epochs.end_of(last, leader.end()) else { return range_error };
        // Below its log start offset, the leader has no epochs to compare.
        if offset < leader.start {
            return range_error;
        }
        // Either the leader never had the follower's epoch, or the follower has more of it.
        if epoch < last || end < offset {
            return Response::Diverging { epoch, end };
        }
    }
    if offset < leader.start.max(leader.base()) || offset > leader.end() {
        return range_error;
    }
    Response::Records(leader.records.get(usize::from(offset)).copied())
}

/// The leader's response to `ListOffsets`.
#[derive(Clone, Copy)]
struct Listed {
    offset: Offset,
    epoch: Option<Epoch>,
}

impl Listed {
    fn at(leader: &Log, offset: Offset) -> Self {
        Self { offset, epoch: leader.epochs.at(offset) }
    }

    /// `UnifiedLog#fetchEarliestPendingUploadOffset`, behind `Partition#fetchOffsetForTimestamp`.
    fn first_pending_upload(leader: &Log, context: &mut Context<'_>) -> Option<Self> {
        let pending = if leader.uploaded > 0 {
            Self::at(leader, leader.uploaded.max(leader.start))
        } else if leader.local_start == leader.start {
            // As for the earliest offset, the epoch is the first in the cache, even if it ends below the log start offset.
            let first = leader.epochs.entries().next().filter(|(_, start)| *start <= leader.start);
            Self { offset: leader.start, epoch: first.map(|(epoch, _)| epoch) }
        } else {
            // A remote range without a known upload means that the leader's tasks have not run yet.
            return None;
        };
        // Kafka treats the request as a search by timestamp, and so hides an offset that has no record yet.
        let is_all_uploaded = leader.uploaded > 0 && pending.offset == leader.end();
        context.mark_if(is_all_uploaded, Label::AllUploaded);
        (pending.offset < leader.end() || is_all_uploaded && context.rules().reports_full_tier).then_some(pending)
    }
}

impl Cluster {
    pub(crate) fn fetch(&mut self, follower: Broker, context: &mut Context<'_>) {
        let (leader, replica) = (*self.leader_log(), self.replica(follower));
        assert_eq!(replica.fetcher.stage, Stage::Fetching, "the fetcher thread does one thing at a time");
        // `shouldFetchFromLastTieredOffset`.
        let skips_uploads =
            context.setting.bounds.last_tiered && replica.log.is_tiered && replica.log.end() == 0 && leader.end() > 0;
        match respond(&leader, replica.fetcher) {
            Response::Records(record) => {
                let log = &replica.log;
                let keeps_transaction = log.open().is_some() && log.start == log.end();
                let diverges = || !leader.records.starts_with(&log.records);
                context.mark_if(keeps_transaction && diverges(), Label::DivergenceDeleted);
                self.accept_fetch(follower, context);
                self.replica_mut(follower).discard_unchecked_log(&leader, context);
                // A fetch without records waits, and the leader then reads its high watermark again.
                let leader = if record.is_some() { &leader } else { self.leader_log() };
                let (high_watermark, start) = (leader.high_watermark, leader.start);
                self.replica_mut(follower).receive(record, high_watermark, start, context);
            }
            Response::Diverging { epoch, end } => self.replica_mut(follower).diverge(epoch, end, context),
            Response::Moved | Response::OutOfRange if skips_uploads => self.skip_uploads(follower, context),
            Response::Moved => self.begin_bootstrap(follower, Listed::at(&leader, leader.local_start), context),
            Response::OutOfRange => self.replica_mut(follower).reset_offset(&leader, context),
        }
    }

    /// The leader records the follower's position. The controller accepts an ISR expansion at once.
    fn accept_fetch(&mut self, follower: Broker, context: &mut Context<'_>) {
        let (needed, start) = (self.leader_log().high_watermark.max(self.epoch_start), self.leader_log().start);
        let replica = self.replica_mut(follower);
        let lacks_start = context.setting.rules.isr_needs_log_start && replica.log.start < start;
        let joins = !replica.in_isr && replica.fetcher.offset >= needed && !lacks_start;
        context.mark_if(joins, Label::Joins);
        context.mark_if(joins && replica.log.start > start, Label::JoinsAboveLogStart);
        replica.in_isr |= joins;
        if replica.in_isr {
            replica.position = replica.fetcher.offset;
            self.raise_high_watermark();
        }
    }

    /// With KIP-1023, an empty follower bootstraps after the leader's last upload, and after either range error.
    fn skip_uploads(&mut self, follower: Broker, context: &mut Context<'_>) {
        let leader = *self.leader_log();
        let pending = Listed::first_pending_upload(&leader, context);
        // The local log start offset is the lower one if the log start offset has moved while tiering was off.
        let skips_nothing = pending.map_or(leader.local_start <= leader.start, |listed| listed.offset == leader.start);
        context.mark_if(skips_nothing, Label::NothingToSkip);
        if skips_nothing && context.rules().skips_empty_tier {
            return self.replica_mut(follower).reset_offset(&leader, context);
        }
        // Without a response, the follower takes the local log start offset, but only if it equals the log start offset. It then
        // needs the segment before that, which may be deleted or was never uploaded.
        let whole_log = (leader.local_start == leader.start).then(|| Listed::at(&leader, leader.start));
        if let Some(listed) = pending.or(whole_log) {
            context.mark_if(!skips_nothing, Label::SkipsUploads);
            self.begin_bootstrap(follower, listed, context);
        }
    }

    /// The segment with the record before the listed offset, in the follower's index (`buildRemoteLogAuxState`).
    fn segment_before(&self, follower: Broker, listed: Listed, context: &Context<'_>) -> Option<SegmentId> {
        let (leader, previous, mut epoch) = (self.leader_log(), listed.offset.checked_sub(1)?, listed.epoch?);
        // The leader has named only the epoch of that offset itself. The record before it may end the preceding epoch.
        if let Some((earlier, end)) =
            epoch.checked_sub(1).and_then(|earlier| leader.epochs.end_of(earlier, leader.end()))
        {
            epoch = if previous < end { earlier } else { epoch };
        }
        self.remote.view(follower, context.setting).lookup(epoch, previous)
    }

    /// Step 1. Without a segment, the fetcher backs off and tries again.
    fn begin_bootstrap(&mut self, follower: Broker, listed: Listed, context: &mut Context<'_>) {
        let Some(id) = self.segment_before(follower, listed, context) else { return };
        let (records, start) = (self.remote.segment(id).records, self.leader_log().start);
        // The follower's index can lag behind a deletion. The fix notices missing files before the log changes.
        let state = self.remote.latest(context.setting).state(id);
        if state == State::DeleteFinished && context.rules().downloads_first {
            return;
        }
        context.mark_if(state != State::CopyFinished, Label::StaleIndexTrusted);
        context.mark_if(self.leader_log().records.get(records.len() - 1) != records.last(), Label::BootstrapDiverges);
        context.mark(Label::BootstrapBegins);
        let replica = self.replica_mut(follower);
        replica.log.restart_after(&records, start, context);
        replica.fetcher.stage = Stage::NeedsEpochs(id);
    }

    /// Step 2 or 3.
    pub(crate) fn download(&mut self, follower: Broker, context: &mut Context<'_>) {
        let replica = &mut self.replicas[usize::from(follower)];
        let id = replica.fetcher.download().expect("a bootstrap has begun");
        // The leader may have deleted the segment since the lookup.
        if self.remote.latest(context.setting).state(id) == State::DeleteFinished && !context.rules().downloads_first {
            return replica.fail_download(context);
        }
        replica.apply_download(&self.remote, context);
    }
}

impl Replica {
    /// The leader has dropped the epochs below its log start offset, so it cannot have checked a log that ends there.
    fn discard_unchecked_log(&mut self, leader: &Log, context: &mut Context<'_>) {
        if std::mem::take(&mut self.is_unchecked) && self.log.start < leader.start && self.log.end() == leader.start {
            self.log.restart_after(&leader.records[..leader.start.into()], leader.start, context);
            self.fetch_from_end();
        }
    }

    fn fetch_from_end(&mut self) {
        (self.fetcher, self.is_unchecked) = (Fetcher::at_end_of(&self.log), false);
    }

    /// `ReplicaFetcherThread#processPartitionData`.
    fn receive(&mut self, record: Option<Record>, high_watermark: Offset, start: Offset, context: &mut Context<'_>) {
        // After a failed bootstrap they differ, but within one epoch the leader never regains the records at the old fetch offset.
        assert_eq!(self.fetcher.offset, self.log.end(), "records follow the log's end");
        if let Some(record) = record {
            self.log.append(record);
            self.fetch_from_end();
        }
        self.log.set_high_watermark(high_watermark);
        context.mark_if(start > self.log.start, Label::FollowsLogStart);
        if !self.log.advance_start(start) {
            self.fetcher.stage = Stage::Failed;
        }
    }

    /// `getOffsetTruncationState`.
    fn diverge(&mut self, epoch: Epoch, end: Offset, context: &mut Context<'_>) {
        let offset = match self.log.epochs.end_of(epoch, self.log.end()) {
            // We never had the leader's epoch. Remove our later ones, and fetch again.
            Some((own, own_end)) if own != epoch => own_end,
            Some((_, own_end)) => own_end.min(end),
            None => end,
        };
        self.log.truncate(offset, context);
        // The leader may answer the next fetch with an earlier epoch, so the log is not checked yet.
        self.fetcher = Fetcher::at_end_of(&self.log);
    }

    /// `fetchOffsetAndTruncate`, after `OFFSET_OUT_OF_RANGE`. It compares the log's end, and not the fetch offset.
    fn reset_offset(&mut self, leader: &Log, context: &mut Context<'_>) {
        context.mark(Label::OutOfRange);
        if leader.end() < self.log.end() {
            self.log.truncate(leader.end(), context);
        } else if leader.start > self.log.end() {
            context.mark(Label::RestartsAtLogStart);
            self.log.restart_after(&leader.records[..leader.start.into()], leader.start, context);
        }
        self.fetch_from_end();
    }

    fn apply_download(&mut self, remote: &Remote, context: &mut Context<'_>) {
        match self.fetcher.stage {
            Stage::NeedsEpochs(id) => {
                assert_eq!(self.log.epochs.latest(), None, "the bootstrap has emptied the cache");
                if !context.has(Mutant::BootstrapSkipsEpochs) {
                    self.log.epochs = remote.segment(id).checkpoint;
                }
                self.fetcher.stage = Stage::NeedsSnapshot(id);
            }
            Stage::NeedsSnapshot(id) => {
                let snapshot = remote.segment(id).snapshot;
                context.mark_if(snapshot.open().is_some(), Label::SnapshotHasTransaction);
                // Kafka's reload deletes the downloaded file, which has the name of the empty snapshot from step 1.
                if context.rules().restores_producers && !context.has(Mutant::BootstrapSkipsSnapshot) {
                    self.log.restore_producer(snapshot);
                }
                self.fetch_from_end();
                context.mark(Label::BootstrapEnds);
            }
            Stage::Fetching | Stage::Failed => unreachable!("no bootstrap has begun"),
        }
    }

    /// The fetcher keeps its old offset.
    pub(super) fn fail_download(&mut self, context: &mut Context<'_>) {
        context.mark(Label::BootstrapInterrupted);
        self.fetcher.stage = Stage::Fetching;
    }

    /// Stops the fetcher for a new leader epoch or a shutdown. Kafka waits for a download, so this stands for one that then fails.
    pub(super) fn stop_fetcher(&mut self, remote: &Remote, context: &mut Context<'_>) {
        while self.fetcher.download().is_some() {
            if context.rules().downloads_first {
                // Only local writes remain.
                self.apply_download(remote, context);
            } else {
                self.fail_download(context);
            }
        }
        (self.fetcher, self.is_unchecked) = (Fetcher::default(), false);
    }

    /// Starts the fetcher. Without an epoch the leader cannot check the log, so only the committed records stay.
    pub(super) fn start_fetcher(&mut self, context: &mut Context<'_>) {
        if self.log.epochs.latest().is_none() {
            self.log.truncate(self.log.high_watermark, context);
        }
        self.fetch_from_end();
        self.is_unchecked = context.setting.rules.discards_unchecked_log && self.log.start < self.log.end();
    }
}
