//! Ghost code that records what a cleaning round did to the log.
//!
//! A whole round can be one step of the model, so the properties cannot see the log between its swaps. The broker
//! reports each event to a `note_` method here, which judges it and sets bits in `Broker::wrong`. These methods return nothing
//! and change only ghost state, so no decision of a broker depends on them.

use fencepost_fixtures::variants::{HorizonRule, Worth};

use super::batch::{Batch, NONE};
use super::bounds::Setting;
use super::broker::Broker;
use super::history::Truth;
use super::labels::{Label, Trail};
use super::log::Log;
use super::recopy::{Output, Pass};
use super::round::Round;

/// The bits of `Broker::wrong`, one per property that is checked during a step. A bit's index is the property's
/// position in `properties::CLAIMS`.
pub mod bit {
    /// `latest-value-kept`: a key's latest committed value was removed.
    pub const S1: u32 = 1;
    /// `consumer-sees-deletion`: a consumer missed a tombstone within the retention minus the round's duration.
    pub const S3: u32 = 1 << 2;
    /// `deletion-visible-full-time`: a consumer missed a tombstone within the full retention.
    pub const S3_FULL: u32 = 1 << 3;
    /// `records-unaltered`: the cleaner added, changed or reordered records.
    pub const S4: u32 = 1 << 4;
    /// `horizon-never-changes`: a batch with records got a different delete horizon.
    pub const S5: u32 = 1 << 5;
    /// `no-early-horizon`: a tombstone got its delete horizon before it was in the offset map.
    pub const S6: u32 = 1 << 6;
    /// `delete-retention-honoured`: a tombstone or a marker was removed too early.
    pub const S7: u32 = 1 << 7;
    /// `cleaner-below-lso`: a round's range went past the last stable offset.
    pub const S12: u32 = 1 << 12;
    /// `superseded-before-horizon`: a new delete horizon became visible while a superseded record remained below it.
    pub const S14: u32 = 1 << 14;
    /// `swap-survives-crash`: the old segments that survived a crash were not a suffix of their group.
    pub const S15: u32 = 1 << 15;
    /// `superseded-records-removed`: a round kept a superseded record or an unneeded empty batch.
    pub const L1: u32 = 1 << 20;
    /// `tombstone-removed`: a round kept a tombstone after its deadline.
    pub const L2: u32 = 1 << 21;
    /// `aborted-records-removed`: a round kept aborted records.
    pub const L3: u32 = 1 << 22;
    /// `marker-removed`: a round kept a marker after its deadline.
    pub const L4: u32 = 1 << 23;
    /// `cleaner-advances`: a round failed or made no progress.
    pub const L5: u32 = 1 << 24;
}

impl Broker {
    /// Checks `cleaner-below-lso`: a cleaning round's range must not pass the last stable offset.
    pub(super) fn note_round_start(&mut self) {
        if let Some(round) = &self.round
            && (round.bound > self.truth.stable(&self.log) || round.bound > self.log.high)
            && round.from < round.bound
        {
            self.wrong |= bit::S12;
        }
    }

    /// Records that the cleaner failed on this log, which violates `cleaner-advances`.
    pub(super) fn note_cleaner_failure(&mut self) {
        self.wrong |= bit::L5;
    }

    /// Checks the properties and updates the history after a cleaned segment has replaced its source segments.
    pub(super) fn note_swap(&mut self, setting: &Setting, before: &Log, output: &Output, round: &Round) {
        self.wrong |= output.wrong;
        for (known, ended) in self.truth.ended.iter_mut().zip(&output.ended) {
            *known = (*known).max(*ended);
        }
        self.note_removals(setting, before);
        self.wrong |= swapped(&self.truth, before, &self.log, output, round);
        if setting.bounds.reader.is_some() {
            for key in 0..setting.bounds.keys {
                let Some(deleted) = self.truth.deleted_at(&self.log, key) else { continue };
                let older = |log: &Log| {
                    let of_key = |batch: &Batch| batch.keyed().any(|(_, record)| record.key == key);
                    log.batches.iter().take_while(|batch| batch.base < deleted).any(of_key)
                };
                if older(before) && !older(&self.log) {
                    let slack = &mut self.truth.slack[usize::from(key)];
                    *slack = (*slack).max(self.clock - round.now);
                }
            }
        }
    }

    /// Records the tombstones that have left the log since `before`, and checks that no key lost its latest value
    /// (`latest-value-kept`).
    pub(super) fn note_removals(&mut self, setting: &Setting, before: &Log) {
        if self.truth.note_losses(setting.bounds.keys, before, &self.log) {
            self.wrong |= bit::S1;
        }
    }

    pub(super) fn note_round_end(&mut self, setting: &Setting, round: &Round) {
        self.wrong |= finished(&self.log, round);
        if round.from >= round.bound && setting.rules.worth != Worth::PassedHorizon {
            // The round had no dirty range, so the cleaner will choose this log again and again without progress.
            self.wrong |= bit::L5;
        }
    }

    /// Checks `swap-survives-crash`: the old segments that survive a crash must be a suffix of the segments being
    /// replaced.
    pub(super) fn note_recovery(&mut self, in_order: bool) {
        if !in_order {
            self.wrong |= bit::S15;
        }
    }
}

impl Pass<'_> {
    /// Checks `no-early-horizon`: a tombstone that deletes its key must not get a delete horizon before it is in the
    /// offset map.
    pub(super) fn note_stamp(&self, left: &Batch, output: &mut Output, trail: &mut Trail) {
        let above = left.keyed().any(|(offset, record)| {
            record.tombstone
                && offset >= self.round.cleaned_to
                && self.truth.newest(self.log, record.key) == Some((offset, true))
        });
        if above {
            trail.mark(Label::CStampedAbove);
            output.wrong |= bit::S6;
        }
    }

    /// Checks `delete-retention-honoured` when the cleaner removes a tombstone or a marker. The retention counts from
    /// the round that set its delete horizon or, in variants without one, from the first round that retained it.
    pub(super) fn note_removal(&self, batch: &Batch, output: &mut Output) {
        if batch.due == 0 || self.round.now < batch.due {
            output.wrong |= bit::S7;
        }
        if batch.is_control() {
            let ended = &mut output.ended[usize::from(batch.producer() - 1)];
            *ended = (*ended).max(batch.base + 1);
        }
    }

    /// Checks `tombstone-removed` and `marker-removed` when the cleaner keeps a tombstone or a marker, and updates its
    /// removal deadlines (ghost state). `covered` means that this round could remove it.
    pub(super) fn note_retained(&self, rule: HorizonRule, left: &mut Batch, covered: bool, output: &mut Output) {
        let Self { setting, round, retention, .. } = *self;
        let stamps = matches!(rule, HorizonRule::BatchHeader | HorizonRule::RecordHeader);
        if left.due == 0 && (left.horizon != 0 || !stamps) {
            left.due = round.now + retention;
        }
        if !setting.bounds.watch || !covered {
            return;
        }
        match left.late {
            0 => left.late = 1,
            1 => left.late = round.now + retention + 1,
            end if round.now + 1 >= end => output.wrong |= if left.is_control() { bit::L4 } else { bit::L2 },
            _ => {}
        }
    }

    /// Checks that `left`, the cleaned copy of `batch`, has no aborted records (`aborted-records-removed`) and the same
    /// delete horizon (`horizon-never-changes`).
    pub(super) fn note_copy(&self, batch: &Batch, left: &Batch, output: &mut Output) {
        if left.is_empty() {
            return;
        }
        if batch.is_transactional_data() && self.truth.is_aborted(batch) && batch.base >= self.log.start {
            output.wrong |= bit::L3;
        }
        if batch.horizon != 0 && left.horizon != batch.horizon {
            output.wrong |= bit::S5;
        }
    }
}

/// Returns the violations in a group that was just swapped in: altered records (S4), superseded records below a new
/// delete horizon (S14), and unneeded empty batches (L1).
#[must_use]
pub fn swapped(truth: &Truth, before: &Log, after: &Log, output: &Output, round: &Round) -> u32 {
    let mut wrong = 0;
    let needed = |header: &Batch| {
        let producer = match header.producer() {
            0 => None,
            producer => Some(before.producer(producer)),
        };
        let of_producer = producer.is_some_and(|producer| {
            producer.exists
                && (producer.last_data == header.last()
                    || producer.last_data == NONE && header.is_control() && producer.epoch == header.epoch)
        });
        of_producer || header.next() == round.bound || header.next() == before.high
    };
    if output.batches.iter().any(|batch| batch.is_empty() && !needed(batch)) {
        wrong |= bit::L1;
    }
    let old = |base: u8| before.batches.iter().find(|batch| batch.base == base);
    let ascending = after.batches.windows(2).all(|pair| pair[0].last() < pair[1].base);
    let taken = output.batches.iter().all(|new| {
        old(new.base).is_some_and(|old| old.image()[1..3] == new.image()[1..3] && new.image()[4] & !old.image()[4] == 0)
    });
    if !ascending || !taken {
        wrong |= bit::S4;
    }
    let stable = after.stable();
    for stamped in output
        .batches
        .iter()
        .filter(|new| new.horizon != 0 && new.has_tombstone() && old(new.base).is_some_and(|old| old.horizon == 0))
    {
        let below = after.batches.iter().take_while(|batch| batch.base < stamped.base);
        let superseded = below
            .filter(|batch| truth.is_committed(stable, batch))
            .flat_map(Batch::keyed)
            .any(|(offset, record)| is_superseded(round, offset, record.key));
        if superseded {
            wrong |= bit::S14;
        }
    }
    wrong
}

fn is_superseded(round: &Round, offset: u8, key: u8) -> bool {
    let newer = round.map[usize::from(key)];
    newer != NONE && offset < newer
}

/// Returns the violations at the end of a round: superseded records that remain (L1), and a lack of progress (L5).
#[must_use]
pub fn finished(log: &Log, round: &Round) -> u32 {
    let mut wrong = 0;
    let left =
        log.batches.iter().flat_map(Batch::keyed).any(|(offset, record)| is_superseded(round, offset, record.key));
    if left {
        wrong |= bit::L1;
    }
    if round.cleaned_to <= round.from && round.cleaned_to < round.bound {
        wrong |= bit::L5;
    }
    wrong
}
