//! Compares each batch of a group with its cleaned copy.

use fencepost_terms::variants::HorizonRule;

use super::rounds::is_superseded;
use super::{bit, write_time};
use crate::Setting;
use crate::batch::{Batch, Kind, UNKEYED};
use crate::broker::Broker;
use crate::labels::{Label, Labels};
use crate::log::{Log, is_listed};
use crate::recopy::{Output, Pass};
use crate::round::Round;
use crate::transactions::Tracker;

/// The log as the running round has found it.
#[derive(Clone, Copy)]
pub(crate) struct Scanned<'a> {
    pub(crate) log: &'a Log,
    /// Earlier steps have already rewritten `log` below this offset.
    pub(crate) from: u8,
    /// The only remaining trace of the data that those steps removed. [`Broker::observe_tracker`] has checked it after each.
    pub(crate) earlier: Tracker,
}

impl<'a> Scanned<'a> {
    pub(crate) fn since(before: &'a Broker) -> Self {
        let (from, earlier) = before.round.as_ref().map_or_default(|round| (round.next, round.tracker));
        Self { log: &before.log, from, earlier }
    }

    /// True if the round has found a data batch of this marker's transaction.
    fn has_data(&self, marker: &Batch) -> bool {
        // An abort below the log start is no longer indexed, so its data counts towards the next commit.
        let is_unindexed = |batch: &Batch| batch.kind() == Kind::Abort && batch.base < self.log.start;
        let is_commit = marker.kind() == Kind::Commit;
        let ends_data = |batch: &Batch| !(batch.is_empty() || is_commit && is_unindexed(batch));
        let previous = self.log.batches.iter().rfind(|batch| {
            (self.from..marker.base).contains(&batch.base)
                && batch.producer() == marker.producer()
                && (!batch.is_control() || ends_data(batch))
        });
        let has_own = previous.map_or_else(|| self.earlier.has_data(marker), Batch::is_transactional_data);
        !is_unindexed(marker) && (has_own || is_commit && self.inherits_data(marker))
    }

    /// True if a commit gets the data of an abort below the log start, although other aborts lie between them.
    fn inherits_data(&self, commit: &Batch) -> bool {
        let mut is_below_start = false;
        for batch in self.log.batches.iter().rev().filter(|batch| (self.from..commit.base).contains(&batch.base)) {
            if batch.producer() != commit.producer() {
                continue;
            }
            if batch.kind() == Kind::Commit && !batch.is_empty() {
                return false;
            }
            is_below_start |= batch.kind() == Kind::Abort && batch.base < self.log.start;
            if is_below_start && batch.is_transactional_data() {
                return true;
            }
        }
        self.earlier.has_data(commit)
    }

    /// True if a consumer could read records of this marker's transaction when the round started.
    ///
    /// The log decides wherever it still shows them, so a tracker that forgets them cannot start the marker's retention.
    fn has_readable_data(&self, marker: &Batch) -> bool {
        shows_data(self.log, marker)
            || previous(self.log, marker).is_none_or(|batch| batch.base < self.from) && self.has_data(marker)
    }

    /// The markers that later steps of `round` will copy without meeting another batch of their producer.
    fn markers_ahead(&self, round: &Round) -> impl Iterator<Item = &Batch> {
        self.log.batches.iter().filter(|marker| {
            marker.is_control()
                && !marker.is_empty()
                && marker.base >= round.next.max(self.log.start)
                && self.log.segments[self.log.segment_of(marker.base)].base < round.cleaned_to
                && previous(self.log, marker).is_none_or(|batch| batch.base < round.next)
        })
    }

    /// The offset of a marker whose records `round` has found, if neither its tracker nor the log `cleaned` shows them.
    pub(crate) fn forgotten(&self, cleaned: &Log, round: &Round) -> Option<u8> {
        let mut unknown =
            self.markers_ahead(round).filter(|one| !round.tracker.has_data(one) && !shows_data(cleaned, one));
        unknown.find(|marker| marker.due == 0 && self.has_readable_data(marker)).map(|marker| marker.base)
    }

    /// The offset of a marker for which the tracker of `round` has data that the round has not found.
    pub(crate) fn invented(&self, round: &Round) -> Option<u8> {
        self.markers_ahead(round).find(|one| round.tracker.has_data(one) && !self.has_data(one)).map(|one| one.base)
    }
}

/// The last batch of the marker's producer before it.
fn previous<'a>(log: &'a Log, marker: &Batch) -> Option<&'a Batch> {
    log.batches.iter().rfind(|batch| batch.base < marker.base && batch.producer() == marker.producer())
}

/// True if a consumer can read records of this marker's transaction.
fn shows_data(log: &Log, marker: &Batch) -> bool {
    previous(log, marker)
        .is_some_and(|data| data.is_transactional_data() && !data.is_empty() && data.last() >= log.start)
}

impl Broker {
    /// Observes a step that has rewritten one group. The next step takes a marker's deadlines from the round's tracker,
    /// so that must agree with the batches which this step could still see.
    pub(crate) fn observe_tracker(&mut self, setting: &Setting, before: &Self) {
        let (scanned, Some(round)) = (Scanned::since(before), self.round) else { return };
        self.require(bit::S7, scanned.forgotten(&self.log, &round).is_none());
        self.require(bit::L4, !setting.bounds.watch || scanned.invented(&round).is_none());
    }
}

impl Pass<'_> {
    /// Judges the cleaned segment, and writes its ghost state. That takes effect only if the segment is swapped in.
    pub(crate) fn observe_copy(&self, scanned: Scanned<'_>, output: &mut Output, labels: &mut Labels) {
        let (group, mut copies) = (output.base..output.end, output.batches.iter_mut().peekable());
        for batch in self.log.batches.iter().filter(|batch| group.contains(&batch.base)) {
            let copy = copies.next_if(|copy| copy.base == batch.base).filter(|copy| !copy.is_empty());
            if batch.is_empty() {
                continue;
            }
            if copy.as_ref().is_none_or(|copy| copy.content() != batch.content()) {
                output.wrong |= self.removals(batch, copy.as_deref());
            }
            if let Some(copy) = copy {
                output.wrong |= self.kept(batch, copy, labels) | self.retention(&scanned, batch, copy);
            } else if batch.is_control() {
                let ended = &mut output.ended[usize::from(batch.producer() - 1)];
                *ended = (*ended).max(batch.base + 1);
            }
        }
    }

    /// Returns the violations of a batch that has lost records. `copy` has the remaining ones.
    fn removals(&self, batch: &Batch, copy: Option<&Batch>) -> u32 {
        let Self { setting, log, round, truth, .. } = *self;
        let mut wrong = 0;
        let lag = setting.bounds.min_lag;
        if lag > 0 && batch.last() >= log.start && write_time(log, batch) + lag > round.now {
            wrong |= bit::S22;
        }
        if copy.is_some_and(|copy| copy.records().any(|kept| batch.records().all(|old| old != kept))) {
            return wrong | bit::S4;
        }
        // `read-committed-isolated` reports a committed batch that the transaction index lists.
        let is_aborted = || truth.is_aborted(batch) || is_listed(log, batch);
        // The offset map is the cleaner's own work, so the log must confirm that a newer record replaces a tombstone.
        // Below the log start, the cleaner also maps aborted records, but no consumer can miss the tombstone.
        let is_replaced = |offset: u8, key: u8| {
            let newer = round.map[usize::from(key)];
            let mut records = log.batches.iter().filter(|batch| !truth.is_aborted(batch)).flat_map(Batch::keyed);
            is_superseded(round, offset, key)
                && (offset < log.start || records.any(|(at, record)| (at, record.key) == (newer, key)))
        };
        let lost_tombstone = || {
            batch.records().any(|(at, record)| {
                record.tombstone
                    && record.key != UNKEYED
                    && !is_replaced(batch.base + at, record.key)
                    && copy.is_none_or(|copy| copy.records().all(|(kept, _)| kept != at))
            })
        };
        let is_early = batch.due == 0 || round.now < batch.due;
        if is_early && (batch.is_control() || lost_tombstone() && !is_aborted()) {
            wrong |= bit::S7;
        }
        wrong
    }

    /// Returns the violations of a batch that still has records: they are aborted, or their delete horizon is wrong.
    fn kept(&self, batch: &Batch, copy: &Batch, labels: &mut Labels) -> u32 {
        let mut wrong = 0;
        if batch.is_transactional_data() && self.truth.is_aborted(batch) && batch.base >= self.log.start {
            wrong |= bit::L3;
        }
        if copy.horizon == batch.horizon {
            return wrong;
        }
        if batch.horizon != 0 {
            wrong |= bit::S5;
        }
        let is_unmapped = copy.keyed().any(|(offset, record)| {
            offset >= self.round.cleaned_to && self.truth.newest(self.log, record.key) == Some((offset, true))
        });
        if is_unmapped {
            labels.mark(Label::CStampedAbove);
            wrong |= bit::S6;
        }
        wrong
    }

    /// Updates the removal deadlines of a retained tombstone or marker. Returns a violation if it is overdue.
    ///
    /// The retention counts from the round that sets the delete horizon or, in variants without one, from the first
    /// round that retains the tombstone or finds no data for the marker. A horizon that a marker gets while its records
    /// remain starts nothing (KAFKA-4545).
    fn retention(&self, scanned: &Scanned<'_>, batch: &Batch, copy: &mut Batch) -> u32 {
        let Self { setting, round, retention, .. } = *self;
        (copy.due, copy.late) = (batch.due, batch.late);
        let is_marker = copy.is_control();
        if !is_marker && !copy.has_tombstone() {
            return 0;
        }
        let stamps = matches!(copy.horizon_rule(&setting.rules), HorizonRule::BatchHeader | HorizonRule::RecordHeader);
        let is_needed = || is_marker && scanned.has_data(batch);
        let is_stamped = || copy.horizon != 0 && !(is_marker && scanned.has_readable_data(batch));
        if copy.due == 0 && (is_stamped() || !stamps && !is_needed()) {
            copy.due = round.now + retention;
        }
        if !setting.bounds.watch || is_needed() || !is_marker && batch.last() >= round.cleaned_to {
            return 0;
        }
        match copy.late {
            0 => copy.late = 1,
            1 => copy.late = round.now + retention + 1,
            end if round.now + 1 >= end => return if is_marker { bit::L4 } else { bit::L2 },
            _ => {}
        }
        0
    }
}
