//! Rewrites a group of segments and swaps it in (`docs/protocols/compaction.md` 2.6, tables A, B and C).
//!
//! See Kafka's `Cleaner#cleanSegments`, `#cleanInto`, `#shouldDiscardBatch`, `#shouldRetainRecord` and
//! `MemoryRecords#filterTo`. To *stamp* a batch is to set its delete horizon.

use fencepost_terms::variants::{HorizonRule, LastBatchBefore, LastOfRound, RemovalRule, StampRule};
use smallvec::SmallVec;

use super::Setting;
use super::batch::{Batch, CLIENT_BIT, Kind, NONE, Record, UNKEYED};
use super::bounds::{MAX_KEYS, MAX_PRODUCERS};
use super::history::Truth;
use super::labels::{Label, Labels};
use super::log::{Entry, Log, Producer};
use super::mutant::Mutant;
use super::round::Round;
use super::transactions::{Tracker, Waiting, waiting};

/// The inputs for rewriting one group of segments.
#[derive(Clone, Copy, Debug)]
pub struct Pass<'a> {
    /// The rules, bugs and bounds of the run.
    pub setting: &'a Setting,
    /// The log before the group is swapped in.
    pub log: &'a Log,
    /// The round in progress, with its start time and offset map.
    pub round: &'a Round,
    /// Ghost state: the log's history, which only the monitor reads.
    pub truth: &'a Truth,
    /// The current `delete.retention.ms`, in ticks.
    pub retention: u8,
    /// The follower's log end offset, or [`NONE`] if this replica has no follower to wait for.
    pub replicated: u8,
    /// The checkpoint file of the rejected checkpoint designs, as pairs of first dirty offset and cleaning time.
    pub pairs: &'a [(u8, u8)],
}

/// The cleaned segment that replaces a group of source segments.
#[derive(Clone, Debug, Default)]
pub struct Output {
    /// The retained batches, in offset order.
    pub batches: SmallVec<Batch, 8>,
    /// The cleaned segment's transaction index.
    pub entries: SmallVec<Entry, 3>,
    /// The cleaned segment's base offset, which is that of the first source segment.
    pub base: u8,
    /// The base offset of the segment that follows the group.
    pub end: u8,
    /// The modification time of the last source segment.
    pub mtime: u8,
    /// The base offsets of the source segments.
    pub sources: SmallVec<u8, 6>,
    /// Ghost state: the properties that the rewrite violated, one bit each.
    pub wrong: u32,
    /// Ghost state: for each producer, the offset plus 1 of the last marker that was removed or emptied, or 0.
    pub ended: [u8; MAX_PRODUCERS],
    /// True if a mutant made the cleaner fail.
    pub failed: bool,
}

/// The retention status of a tombstone or a marker.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Age {
    /// The batch has no delete horizon, so the retention has not started.
    Unstamped,
    /// The record must be kept for now.
    Before,
    /// The retention is over, so the record can be removed.
    Over,
}

/// The facts about a source segment that the decisions on its batches need.
#[derive(Clone, Copy, Debug)]
struct Source<'a> {
    mtime: u8,
    /// The time at which the round started.
    now: u8,
    /// The producer state when the cleaner started on the group.
    producers: &'a [Producer; MAX_PRODUCERS],
}

impl Pass<'_> {
    /// Rewrites the round's next group of segments. The log stays as it is until [`swap`].
    pub(crate) fn clean(&self, tracker: &mut Tracker, labels: &mut Labels) -> Output {
        let Pass { setting, log, round, .. } = *self;
        let first = log.segment_of(round.next);
        let producers = log.producers;
        let mut output = Output { base: log.segments[first].base, ..Output::default() };
        if self.setting.bugs.has(Mutant::TrackerPerGroup) {
            // Mutant: the tracker forgets earlier groups' data, so a marker can expire before its data (KAFKA-8351).
            *tracker = Tracker::default();
        }
        let mut taken = 0;
        for at in first..log.segments.len() {
            let segment = log.segments[at];
            let size = log.batches_of(at).count();
            if segment.base >= round.cleaned_to || (at > first && taken + size > usize::from(setting.bounds.capacity)) {
                break;
            }
            taken += size;
            output.sources.push(segment.base);
            output.mtime = segment.mtime;
            output.end = log.segment_end(at);
            let source = Source { mtime: segment.mtime, now: self.start_time(), producers: &producers };
            let kept = output.batches.len();
            let mut queue = self.aborted_in(segment.base, output.end);
            self.filter(at, &source, tracker, &mut queue, &mut output, labels);
            if self.setting.bugs.has(Mutant::FilteredTwice) {
                // Mutant: the segment is filtered again without rewinding the tracker (KAFKA-20036).
                output.batches.truncate(kept);
                self.filter(at, &source, tracker, &mut queue, &mut output, labels);
                // The second pass can pair a marker with a later segment's transaction, which is not indexed here.
                output.entries.retain(|entry| entry.last < output.end);
            }
            // An entry whose marker a mutant removed stays in the tracker's queue and applies to the next segment.
            queue.retain(|entry| entry.last < output.end);
            tracker.meet(&mut queue, output.end, labels);
            let written = &output.batches[kept..];
            let headers_alone = !written.is_empty() && written.iter().all(Batch::is_empty);
            // Mutant: the cleaner cannot write a segment's output if it has only empty batches (KAFKA-7385).
            output.failed |= self.setting.bugs.has(Mutant::EmptyOutputFails) && headers_alone;
        }
        labels.mark(if output.sources.len() > 1 { Label::GroupMerges } else { Label::GroupOne });
        output.entries.sort_unstable();
        output.entries.dedup();
        output
    }

    /// The aborted transactions that overlap a segment.
    fn aborted_in(&self, base: u8, end: u8) -> Waiting {
        // The whole segment is rewritten, so the cleaner also needs the aborted transactions beyond the range of the
        // offset map.
        // Mutant: `IndexOfMapped` omits those (KAFKA-13727), and `AbortedUnknown` omits all aborted transactions.
        let upper = if self.setting.bugs.has(Mutant::IndexOfMapped) { end.min(self.round.cleaned_to) } else { end };
        let index = if self.setting.bugs.has(Mutant::AbortedUnknown) { &[] } else { self.log.aborted.as_slice() };
        waiting(index.iter().copied().filter(|entry| entry.last >= base.max(self.log.start) && entry.first < upper))
    }

    /// Rewrites the source segment with the index `at`, and appends the retained batches to `output`.
    fn filter(
        &self,
        at: usize,
        source: &Source<'_>,
        tracker: &mut Tracker,
        queue: &mut Waiting,
        output: &mut Output,
        labels: &mut Labels,
    ) {
        let Pass { log, round, .. } = *self;
        let mut entries = SmallVec::new();
        for batch in log.batches_of(at) {
            // Mutant: the cleaner reads the record of an empty control batch, and fails (KAFKA-7467).
            output.failed |=
                self.setting.bugs.has(Mutant::EmptiedMarkerFails) && batch.is_control() && batch.is_empty();
            let discard = tracker.see(self.setting.bugs, queue, batch, &mut entries, labels);
            let aborted = batch.is_transactional_data() && discard;
            let left = if batch.is_control() {
                self.marker(*batch, discard, source, output, labels)
            } else if aborted && self.setting.bugs.has(Mutant::AbortedStamped) {
                // Mutant: aborted data gets a delete horizon instead of being removed.
                let mut stamped = *batch;
                if stamped.horizon == 0 {
                    stamped.horizon = round.now + self.retention;
                }
                Some(stamped)
            } else if aborted {
                self.aborted(*batch, source, labels)
            } else {
                self.data(*batch, source, labels)
            };
            if let Some(left) = left {
                output.batches.push(left);
            }
        }
        // Mutant: `IndexNotCopied` leaves the cleaned segment without a transaction index.
        if !self.setting.bugs.has(Mutant::IndexNotCopied) && !entries.is_empty() {
            output.entries.extend_from_slice_copy(&entries);
        }
    }

    /// Removes the records of an aborted batch at once, because no `read_committed` consumer may see them. Keeps the
    /// header if needed.
    fn aborted(&self, batch: Batch, source: &Source<'_>, labels: &mut Labels) -> Option<Batch> {
        assert!(batch.is_transactional_data(), "only the data of a transaction can be aborted");
        let kept = self.keeps_header(&batch, source, labels);
        labels.mark(if kept { Label::A1Header } else { Label::A1Gone });
        kept.then(|| batch.emptied())
    }

    /// Filters a data batch that is not aborted. Returns the remaining batch, or `None` if not even its header is
    /// needed.
    fn data(&self, batch: Batch, source: &Source<'_>, labels: &mut Labels) -> Option<Batch> {
        let mut left = batch;
        for (at, record) in batch.records() {
            let offset = batch.base + at;
            if self.skips_retention(record, offset) || !self.retains(&batch, offset, record, source, labels) {
                left.drop_record(at);
            }
        }
        if left.is_empty() {
            let kept = self.keeps_header(&batch, source, labels);
            labels.mark(if kept { Label::A2Header } else { Label::A2Gone });
            return kept.then(|| batch.emptied());
        }
        let all = left.has_same_records(&batch);
        if let Some(horizon) = self.stamp_delete_horizon(&self.header(batch), &left) {
            left.horizon = horizon;
            labels.mark(if all { Label::CStamped } else { Label::CStampedRebuilt });
        }
        if left.horizon == batch.horizon {
            labels.mark(match (all, left.horizon) {
                (true, _) => Label::CVerbatim,
                (false, 0) => Label::CRebuilt,
                (false, _) => Label::CRebuiltHorizon,
            });
        }
        Some(left)
    }

    /// Returns true if the cleaner must keep a data record (`Cleaner#shouldRetainRecord`, table B).
    fn retains(
        &self,
        batch: &Batch,
        offset: u8,
        Record { key, tombstone }: Record,
        source: &Source<'_>,
        labels: &mut Labels,
    ) -> bool {
        let Pass { setting, round, .. } = *self;
        let age = |labels: &mut Labels| {
            self.check_delete_horizon(setting.rules.tombstones, batch.horizon, offset, source, labels)
        };
        if offset >= round.cleaned_to {
            // The map does not cover this record. Older records of its key remain, so even an expired tombstone must
            // stay.
            let over = tombstone && age(&mut Labels::default()) == Age::Over;
            labels.mark(if over { Label::B1Expired } else { Label::B1 });
            return true;
        }
        if key == UNKEYED {
            // A record without a key is invalid in a compacted log.
            labels.mark(Label::B2);
            return false;
        }
        if self.is_superseded(key, offset) {
            // A newer record replaces this one. A consumer will read that record, so a tombstone need not wait either.
            labels.mark(if tombstone { Label::B3Tombstone } else { Label::B3 });
            return false;
        }
        if !tombstone {
            // The offset map has no newer record for this key, so the value stays.
            labels.mark(Label::B4);
            return true;
        }
        // A consumer may have read the deleted value, so the tombstone stays until its horizon to give it time to get
        // here.
        match age(labels) {
            Age::Unstamped => labels.mark(Label::B5),
            Age::Before => labels.mark(Label::B6),
            Age::Over => {
                labels.mark(Label::B7);
                return false;
            }
        }
        true
    }

    /// True if the offset map has a record of this key above `offset`.
    pub(super) fn is_superseded(&self, key: u8, offset: u8) -> bool {
        let round = self.round;
        let newer = round.map[usize::from(key)];
        assert!(newer == NONE || newer < round.cleaned_to, "only a record in the mapped range supersedes another");
        newer != NONE && newer > offset
    }

    /// Returns the delete horizon to write into a data batch, if it needs one (table C). `left` is `batch` with only its
    /// retained records.
    ///
    /// ```text
    /// offset         0    1       2       delete.retention.ms = 2
    /// as written     k=v  k=null  l=v
    /// round at t=1        k=null  l=v     the tombstone gets horizon 3
    /// round at t=2        k=null  l=v
    /// round at t=3                l=v     the horizon has been reached
    /// ```
    fn stamp_delete_horizon(&self, batch: &Batch, left: &Batch) -> Option<u8> {
        assert!(!left.is_empty(), "a header without records gets no delete horizon");
        let (rules, round) = (&self.setting.rules, self.round);
        // A batch gets its delete horizon only once. Otherwise frequent cleaning rounds would postpone it forever.
        let has_horizon = batch.horizon != 0 && batch.horizon != CLIENT_BIT;
        if has_horizon || !left.has_tombstone() {
            return None;
        }
        let stamps = match (rules.tombstones, rules.stamp) {
            // Kafka gives every retained tombstone a delete horizon. If the tombstone is not in the offset map yet,
            // its retention starts while consumers can still read the old value (docs/findings/early-stamp.md).
            (HorizonRule::BatchHeader, StampRule::Retained) => true,
            // Only a tombstone in the offset map gets a delete horizon, so the same round removes the old value.
            (HorizonRule::BatchHeader, StampRule::Mapped) => batch.last() < round.cleaned_to,
            // Only a tombstone below the first dirty offset gets a delete horizon. The old value is already gone,
            // so a slow round cannot shorten the retention (docs/findings/length-of-the-round.md).
            (HorizonRule::BatchHeader, StampRule::Clean) => batch.last() < round.from,
            // This design, which KIP-534 rejected, stores the round's time in tombstones up to the first dirty
            // offset. It adds the retention when it checks them.
            (HorizonRule::RecordHeader, _) => batch.last() <= round.from,
            // The other designs store no time in the batch.
            _ => false,
        };
        let delay = if rules.tombstones == HorizonRule::RecordHeader { 0 } else { self.retention };
        stamps.then(|| round.now + delay)
    }

    /// Decides what remains of a marker (table A, rows A3 to A7). `discard` is true if none of its transaction's data
    /// was seen.
    ///
    /// ```text
    /// as written           data  ABORT
    /// first round                ABORT     the data is removed
    /// second round               ABORT     no data is seen, so the marker gets its horizon
    /// round at the horizon                 the marker is removed, or emptied if its header is needed
    /// ```
    fn marker(
        &self,
        batch: Batch,
        discard: bool,
        source: &Source<'_>,
        output: &Output,
        labels: &mut Labels,
    ) -> Option<Batch> {
        assert!(batch.producer() != 0, "a marker ends the transaction of a producer");
        let Pass { setting, round, .. } = *self;
        let commit = batch.kind() == Kind::Commit;
        let slot = MAX_KEYS + usize::from(!commit);
        let by_key = match () {
            // Mutant: markers are looked up in the offset map, and key 0 has the bytes of a COMMIT's key (KAFKA-14055).
            () if commit && self.setting.bugs.has(Mutant::MarkersByKey) => round.map[0],
            // Mutant: markers enter the offset map with their type as the key, so a later marker supersedes an earlier
            // one.
            () if self.setting.bugs.has(Mutant::MarkersMapped) => round.map[slot],
            () => NONE,
        };
        if by_key != NONE && by_key > batch.base && !batch.is_empty() {
            return self.keeps_header(&batch, source, labels).then(|| batch.emptied());
        }
        if batch.is_empty() {
            // An earlier round already emptied this marker, so it stays only as long as its header is needed.
            let kept = self.keeps_header(&batch, source, labels);
            labels.mark(if kept { Label::A7Header } else { Label::A7Gone });
            return kept.then_some(batch);
        }
        let at_once = self.setting.bugs.has(Mutant::MarkersAtOnce);
        // While any of its data remains, the marker is the only record of the transaction's outcome, so it must stay.
        // Mutant: `MarkersAtOnce` ignores the data. `MarkersMapped` keeps a marker until a newer one supersedes it.
        if (!discard && !at_once) || self.setting.bugs.has(Mutant::MarkersMapped) {
            labels.mark(Label::A3);
            return Some(batch);
        }
        let mut left = batch;
        let age = self.check_delete_horizon(setting.rules.markers, batch.horizon, batch.base, source, labels);
        match age {
            _ if at_once => {
                // Mutant: the first round that reads the marker removes it.
                return None;
            }
            Age::Unstamped => {
                // The data is gone, but a consumer may have read it earlier and still needs the outcome. The retention
                // starts now.
                labels.mark(Label::A4);
                if self.is_first_of(&batch) {
                    labels.mark(if commit { Label::CommitOfEmpty } else { Label::AbortOfEmpty });
                }
                // A record header holds the round's time, and the retention is added when it is checked.
                let delay = if setting.rules.markers == HorizonRule::RecordHeader { 0 } else { self.retention };
                left.horizon = round.now + delay;
            }
            Age::Before => labels.mark(Label::A5),
            Age::Over => {
                // Consumers have had the whole retention to reach the marker.
                let kept = self.keeps_header(&batch, source, labels);
                labels.mark(if kept { Label::A6Header } else { Label::A6Gone });
                labels.mark(if commit { Label::CommitExpired } else { Label::AbortExpired });
                let swapped = self.log.batches.iter().take_while(|earlier| earlier.base < output.base);
                if swapped.chain(&output.batches).any(|earlier| earlier.is_control() && !earlier.is_empty()) {
                    labels.mark(Label::LaterMarkerFirst);
                }
                return kept.then(|| batch.emptied());
            }
        }
        Some(left)
    }

    /// Returns true if the log has no transactional data from the marker's producer below the marker.
    fn is_first_of(&self, marker: &Batch) -> bool {
        !self.log.batches.iter().any(|batch| {
            batch.base < marker.base && batch.producer() == marker.producer() && batch.is_transactional_data()
        })
    }

    /// Returns the retention status of the tombstone or marker at `offset`, under the design `rule`.
    fn check_delete_horizon(
        &self,
        rule: HorizonRule,
        horizon: u8,
        offset: u8,
        source: &Source<'_>,
        labels: &mut Labels,
    ) -> Age {
        let Pass { setting, round, retention, .. } = *self;
        // Kafka removes a record in a round that starts exactly at its horizon.
        let before = |end: u8| source.now < end;
        let age = match rule {
            HorizonRule::BatchHeader | HorizonRule::RecordHeader if horizon == 0 => Age::Unstamped,
            HorizonRule::RecordHeader if horizon == CLIENT_BIT => Age::Unstamped,
            HorizonRule::BatchHeader if before(horizon) => Age::Before,
            HorizonRule::RecordHeader if before(horizon + retention) => Age::Before,
            HorizonRule::BatchHeader | HorizonRule::RecordHeader => Age::Over,
            HorizonRule::SegmentMtime => {
                // Before KIP-534, a record expired once the last clean segment was a whole retention newer than the
                // record's own segment. Nothing expires while no segment is clean.
                let stays = round.clean_mtime == 0 || source.mtime + retention > round.clean_mtime;
                labels.mark(if stays { Label::FileAge } else { Label::FileAgeOver });
                if stays { Age::Before } else { Age::Over }
            }
            HorizonRule::CheckpointPair | HorizonRule::CheckpointList => {
                // The retention counts from the first recorded round that cleaned past the record.
                match self.pairs.iter().find(|(first_dirty, _)| *first_dirty > offset) {
                    Some((_, cleaned)) if !before(cleaned + retention) => Age::Over,
                    _ => Age::Before,
                }
            }
        };
        // A follower that never fetches the tombstone or marker would keep the deleted key or the open transaction.
        // `RemovalRule::Replicated` therefore delays the removal until the follower has it.
        let waits = setting.rules.removal == RemovalRule::Replicated && self.replicated <= offset;
        if age == Age::Over && waits { Age::Before } else { age }
    }

    /// Returns true if a batch without remaining records must stay in the log as an empty header.
    fn keeps_header(&self, batch: &Batch, source: &Source<'_>, labels: &mut Labels) -> bool {
        let Pass { setting, log, round, .. } = *self;
        let producer = match batch.producer() {
            0 => None,
            producer => Some(&source.producers[usize::from(producer - 1)]).filter(|producer| producer.exists),
        };
        // Brokers rebuild producer state from the log. They need the producer's last data batch for its sequence number
        // or, if its epoch has no data, a marker for the epoch.
        let last_of_producer = producer.is_some_and(|producer| match producer.last_data {
            // Mutant: the producer's last batch is removed like any other (resembles KAFKA-5490).
            _ if self.setting.bugs.has(Mutant::ProducerNotKept) => false,
            // Mutant: every data batch counts as the producer's last, so its header stays (resembles KAFKA-8335).
            _ if self.setting.bugs.has(Mutant::ProducerBySequence) && !batch.is_control() => true,
            NONE => batch.is_control() && batch.epoch == producer.epoch,
            last_data => batch.last() == last_data,
        });
        if last_of_producer {
            let marker = batch.is_control();
            labels.mark(if marker { Label::LastOfProducerMarker } else { Label::LastOfProducerData });
        }
        // A replica takes its log end offset from the last batch that it fetches, so the batch at the end must stay.
        // Mutant: `LastNotKept` removes it (KAFKA-17076).
        let last_of_round = !self.setting.bugs.has(Mutant::LastNotKept)
            && match setting.rules.last_of_round {
                LastOfRound::Off => false,
                LastOfRound::UpperBound => batch.next() == round.bound,
                LastOfRound::HighWatermark => match setting.rules.last_batch_before {
                    // Kafka forgets that a `read_committed` consumer stops earlier (docs/findings/gap-below-open-transaction.md).
                    LastBatchBefore::HighWatermark => batch.next() == log.high,
                    LastBatchBefore::LastStable => batch.next() == log.stable(),
                },
            };
        if last_of_round {
            labels.mark(Label::LastOfRound);
        }
        last_of_producer || last_of_round
    }
}

/// Replaces a group's source segments and their index entries with the cleaned segment.
pub fn swap(log: &mut Log, output: &Output) {
    let inside = |offset: u8| output.base <= offset && offset < output.end;
    let at = log.batches.partition_point(|batch| batch.base < output.base);
    let old = log.batches[at..].iter().take_while(|batch| inside(batch.base)).count();
    if old == output.batches.len() {
        log.batches[at..at + old].copy_from_slice(&output.batches);
    } else {
        log.batches.drain(at..at + old);
        log.batches.insert_from_slice_copy(at, &output.batches);
    }
    log.segments.retain(|segment| segment.base == output.base || !inside(segment.base));
    if let Some(segment) = log.segments.iter_mut().find(|segment| segment.base == output.base) {
        segment.mtime = output.mtime;
    }
    log.aborted.retain(|entry| !inside(entry.last));
    output.entries.iter().for_each(|entry| log.aborted.push(*entry));
    log.aborted.sort_unstable();
}
