//! The steps of a broker's cleaning round, as in `LogCleaner#cleanLog`.

use fencepost_terms::variants::HorizonRule;
use smallvec::SmallVec;

use super::Setting;
use super::batch::{Batch, NONE};
use super::broker::{Broker, Effect, Role};
use super::labels::{Label, Labels};
use super::log::Log;
use super::mutant::Mutant;
use super::recopy::{Output, Pass, swap};
use super::recovery::Moment;
use super::round::{self, Round};

impl Broker {
    /// True if the cleaner skips this log, both to compact it and to delete its old segments
    /// (`LogCleanerManager#isUncleanablePartition`). Without `compact`, the log manager deletes them instead.
    #[must_use]
    pub fn is_uncleanable(&self) -> bool {
        self.has_failed && self.world.compacts
    }

    fn fail_round(&mut self) {
        self.round = None;
        self.has_failed = true;
    }

    /// The cleaner keeps its round and its uncleanable partitions only in memory.
    pub(super) fn restart_cleaner(&mut self) {
        self.round = None;
        self.has_failed = false;
    }

    pub(crate) fn lose_checkpoint(&mut self) {
        self.restart_cleaner();
        self.log.checkpoint = NONE;
        self.pairs.clear();
        self.world.forgets += 1;
    }

    /// Cleans the whole log of the other partition.
    pub(crate) fn clean_other(&mut self, setting: &Setting, labels: &mut Labels) {
        if round::choose(setting, &self.log, self.clock, &mut Labels::default()).is_some() {
            labels.mark(Label::DirtierFirst);
        }
        self.world.other = 0;
    }

    pub(crate) fn start_round(&mut self, setting: &Setting, effect: &mut Effect) {
        self.round = round::start(setting, &mut self.log, self.clock, &mut effect.labels);
        effect.round = self.round;
    }

    pub(crate) fn abort_round(&mut self, labels: &mut Labels) {
        if let Some(round) = self.round.take() {
            labels.mark(match (round.next == round.first, round.has_group()) {
                (true, _) => Label::AbortedBefore,
                (false, true) => Label::AbortedBetween,
                (false, false) => Label::AbortedAfter,
            });
        }
    }

    pub(crate) fn build_map(&mut self, setting: &Setting, entries: u8, effect: &mut Effect) {
        let Some(round) = &mut self.round else { return };
        if !round::build_map(setting, &self.log, round, entries, &mut effect.labels) {
            return self.fail_round();
        }
        // The offset map also supersedes records that earlier rounds have cleaned, so the copy starts at the log start.
        // Mutant: `CleanSegmentsSkipped` starts at the first dirty offset.
        let first = if setting.bugs.has(Mutant::CleanSegmentsSkipped) { self.log.segment_of(round.from) } else { 0 };
        round.next = self.log.segments[first].base;
        round.first = round.next;
        if setting.bugs.has(Mutant::EmptyRangeCleaned) && round.from >= round.bound {
            // Mutant: the round started with an empty range, so it copies no segment and makes no progress
            // (KAFKA-9826).
            round.next = round.cleaned_to;
        }
        if setting.bugs.has(Mutant::CheckpointFirst) {
            // Mutant: the range counts as clean before it is rewritten, so an abort or a crash skips it forever.
            self.log.checkpoint = round.cleaned_to;
        }
        effect.round = self.round;
    }

    pub(super) fn pass<'a>(&'a self, setting: &'a Setting, round: &'a Round) -> Pass<'a> {
        Pass {
            setting,
            log: &self.log,
            round,
            truth: &self.truth,
            retention: self.world.retention,
            replicated: if self.role == Role::Leader { self.replicated } else { NONE },
            pairs: &self.pairs,
        }
    }

    /// Returns the cleaned copy of the next group of segments, and the cleaning round's state afterwards. Does not
    /// change the log.
    pub(super) fn rewritten(&self, setting: &Setting, labels: &mut Labels) -> Option<(Output, Round)> {
        let mut round = self.round.filter(Round::has_group)?;
        let pass = self.pass(setting, &round);
        let mut tracker = round.tracker;
        let mut output = pass.clean(&mut tracker, labels);
        if setting.bugs.has(Mutant::RecordsRenumbered) {
            // Mutant: a record moves to the offset of the removed record before it.
            output.batches.iter_mut().for_each(Batch::renumber);
        }
        round.tracker = tracker;
        Some((output, round))
    }

    /// Swaps in the result of [`Self::rewritten`]. `before` is a copy of the log.
    pub(super) fn swap_group(
        &mut self,
        setting: &Setting,
        before: &Log,
        output: &Output,
        mut round: Round,
        labels: &mut Labels,
    ) {
        if output.failed {
            return self.fail_round();
        }
        swap(&mut self.log, output);
        self.swap_snapshots(setting, before, output, Moment::Renamed);
        labels.mark(Label::Swapped);
        assert!(output.end > round.next, "a group must advance the round");
        round.next = output.end;
        self.round = Some(round);
    }

    pub(crate) fn finish_round(&mut self, setting: &Setting, labels: &mut Labels) {
        let Some(round) = self.round.take() else { return };
        assert!(round.cleaned_to >= round.from, "the offset map starts at the first dirty offset");
        let partial = round.cleaned_to < round.bound;
        labels.mark(if partial { Label::CheckpointedPartial } else { Label::Checkpointed });
        // The next round must start where the offset map ended, because later records have not been compared yet.
        // Mutant: `DirtyFromBound` marks the whole range as clean, even after a partial round.
        self.log.checkpoint = if setting.bugs.has(Mutant::DirtyFromBound) { round.bound } else { round.cleaned_to };
        let open = |producer: u8| {
            let data = |batch: &&Batch| batch.producer() == producer && batch.base < round.bound;
            let last = self.log.batches.iter().rfind(data);
            last.is_some_and(Batch::is_transactional_data)
        };
        if (1..=setting.bounds.producers).any(open) {
            labels.mark(Label::OpenAcross);
        }
        // Tombstones and markers share one checkpoint file. If both need it, it has the format for tombstones.
        let has_times = matches!(setting.rules.tombstones, HorizonRule::CheckpointPair | HorizonRule::CheckpointList);
        match if has_times { setting.rules.tombstones } else { setting.rules.markers } {
            HorizonRule::CheckpointPair => {
                self.pairs = SmallVec::from([(round.cleaned_to, round.now)]);
            }
            HorizonRule::CheckpointList
                if self.pairs.last().is_none_or(|(first_dirty, _)| *first_dirty < round.cleaned_to) =>
            {
                self.pairs.push((round.cleaned_to, round.now));
            }
            _ => {}
        }
    }
}
