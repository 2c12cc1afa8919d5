//! Judges the range of a cleaning round, its swaps and its checkpoint.

use fencepost_terms::variants::Worth;

use super::{bit, first_dirty};
use crate::Setting;
use crate::batch::{Batch, NONE};
use crate::broker::{Broker, Role};
use crate::history::Truth;
use crate::log::Log;
use crate::message::Timer;
use crate::recopy::Output;
use crate::round::Round;

impl Broker {
    /// Observes what `timer` did to the round `old`. `before` is the replica before the whole step of the model.
    #[inline]
    pub(crate) fn observe_round(&mut self, setting: &Setting, before: &Self, old: Option<&Round>, timer: Timer) {
        match (timer, old) {
            (Timer::StartRound, _) => self.observe_start(),
            (Timer::BuildMap { .. }, Some(_)) => self.require(bit::L5, self.round.is_some_and(|new| new.is_mapped())),
            (Timer::FinishRound, Some(round)) => self.observe_end(setting, before, round),
            _ => {}
        }
    }

    fn observe_start(&mut self) {
        let Some(Round { now, from, bound, .. }) = self.round else { return self.require(bit::L5, false) };
        self.require(bit::S12, from >= bound || bound <= self.truth.stable(&self.log).min(self.log.high));
        // Every retention counts from a round's time.
        self.require(bit::S7, now == self.clock);
    }

    fn observe_end(&mut self, setting: &Setting, before: &Self, round: &Round) {
        self.wrong |= finished(&self.log, round);
        // Without a dirty range, the cleaner will choose this log again and again without progress.
        self.require(bit::L5, round.from < round.bound || setting.rules.worth == Worth::PassedHorizon);
        let dirty = if before.round.is_none() { first_dirty(&before.log) } else { round.from };
        let checkpoint = self.log.checkpoint;
        let has_advanced = checkpoint != NONE && (checkpoint > dirty || checkpoint >= round.bound);
        self.require(bit::L5, has_advanced && self.round.is_none());
    }

    /// Observes the log after the cleaner should have replaced a group of `before` with `output`.
    pub(crate) fn observe_swap(&mut self, setting: &Setting, before: &Log, output: &Output, round: &Round) {
        self.require(bit::L5, self.round.is_some_and(|new| new.next > round.next));
        if self.round.is_some() || self.log.batches != before.batches {
            self.require(bit::S4, is_replaced(before, &self.log, output, output.end));
            self.observe_cleaned(setting, before, output, round);
        }
    }

    /// Like [`Self::observe_swap`], after a crash has interrupted the swap.
    pub(crate) fn observe_recovery(&mut self, setting: &Setting, before: &Log, output: &Output, round: &Round) {
        if self.log != *before {
            self.require(bit::S15, is_recovered(before, &self.log, output));
            self.observe_cleaned(setting, before, output, round);
        }
    }

    fn observe_cleaned(&mut self, setting: &Setting, before: &Log, output: &Output, round: &Round) {
        self.wrong |= output.wrong | swapped(&self.truth, before, &self.log, output, round);
        for (known, ended) in self.truth.ended.iter_mut().zip(&output.ended) {
            *known = (*known).max(*ended);
        }
        self.require(bit::S21, self.judge_cleaned(before).is_ok());
        if self.log.batches == before.batches {
            return;
        }
        let dead = self.truth.dead;
        self.observe_removals(setting, before);
        // A state predicate judges the leader. A follower can also miss a tombstone, which matters only once it leads.
        if self.role == Role::Follower {
            for key in 0..setting.bounds.keys {
                let is_new = dead[usize::from(key)] != self.truth.dead[usize::from(key)];
                self.require(bit::S2, !is_new || !self.truth.is_resurrected(&self.log, key));
            }
        }
        if setting.bounds.reader.is_some() {
            for key in 0..setting.bounds.keys {
                let is_removed = dead[usize::from(key)] != self.truth.dead[usize::from(key)];
                if is_removed && self.world.retention > setting.bounds.retention {
                    self.truth.raised |= 1 << key;
                }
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
}

/// True if `after` has the batches of `output` in place of those that `before` has up to the offset `end`.
fn is_replaced(before: &Log, after: &Log, output: &Output, end: u8) -> bool {
    let old = before.batches.as_slice();
    let below = |offset: u8| old.iter().take_while(|batch| batch.base < offset).count();
    let rest = after.batches.strip_prefix(&old[..below(output.base)]);
    rest.and_then(|rest| rest.strip_prefix(output.batches.as_slice())) == Some(&old[below(end)..])
}

/// True if `after` has the cleaned segment, followed by a suffix of the old segments.
fn is_recovered(before: &Log, after: &Log, output: &Output) -> bool {
    let later = &after.segments[after.segments.partition_point(|segment| segment.base <= output.base)..];
    let end = later.first().map_or(output.end, |segment| segment.base);
    before.segments.ends_with(later) && end <= output.end && is_replaced(before, after, output, end)
}

/// Returns the violations in a group that was just swapped in: altered records (S4), superseded records below a new
/// delete horizon (S14), and unneeded empty batches (L1).
fn swapped(truth: &Truth, before: &Log, after: &Log, output: &Output, round: &Round) -> u32 {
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
        of_producer || [round.bound, before.high, before.stable()].contains(&header.next())
    };
    if output.batches.iter().any(|batch| batch.is_empty() && !needed(batch)) {
        wrong |= bit::L1;
    }
    let old = |base: u8| before.batches.iter().find(|batch| batch.base == base);
    let ascending = after.batches.windows(2).all(|pair| pair[0].last() < pair[1].base);
    let taken = output
        .batches
        .iter()
        .all(|new| old(new.base).is_some_and(|old| new.has_same_identity(old) && new.adds_nothing_to(old)));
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

pub(super) fn is_superseded(round: &Round, offset: u8, key: u8) -> bool {
    let newer = round.map[usize::from(key)];
    newer != NONE && offset < newer
}

/// Returns the violations at the end of a round: superseded records that remain (L1), and a lack of progress (L5).
fn finished(log: &Log, round: &Round) -> u32 {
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
