//! Ghost code that tracks the records and truncations that the application has observed.
//!
//! The *view* holds the last record returned at each offset, and is cleared after a reported truncation. *Seen* holds
//! every record that was ever returned. The client reports each event to a `note_` method here. These methods return
//! nothing and change only ghost state, so no decision of the client depends on them.

use super::bounds::Setting;
use super::client::{Client, Thrown};
use super::enabled::Budget;
use super::log::{Epoch, Kind, Log, Offset, Record, UNDEFINED};
use super::message::{Heard, Spec, Target};

/// The violations in `Client::faults`.
pub mod fault {
    /// `truncation-reported` (P5-told): the consumer read past a replaced record without reporting it.
    pub const TOLD: u16 = 1;
    /// `validated-position-exists` (P5-java): a position passed validation, but the leader has too few records up to
    /// its epoch.
    pub const JAVA: u16 = 1 << 1;
    /// `no-false-truncation` (P5-calm): a truncation was reported, but no consumed record was lost.
    pub const CALM: u16 = 1 << 2;
    /// `no-false-out-of-range` (P5-range): the offset was out of range, but no consumed record was lost.
    pub const RANGE: u16 = 1 << 3;
    /// `no-record-skipped` (P5-ALO): the consumer skipped a record of the log.
    pub const SKIPPED: u16 = 1 << 4;
    /// `truncation-throws` (P5-exception): without a reset policy, the position moved silently or the exception was
    /// wrong.
    pub const UNTOLD: u16 = 1 << 5;
    /// `epoch-errors-hidden` (P5-errors): a leader epoch error reached the application.
    pub const ERROR: u16 = 1 << 6;
    /// `no-zombie-read` (P5-zombie): records came from a broker in an older epoch than the consumer had seen.
    pub const ZOMBIE: u16 = 1 << 7;
    /// `validation-ends` (P7d): a validation can never complete.
    pub const STUCK: u16 = 1 << 8;
    /// For `no-false-out-of-range` (P5-range): the consumer gave up its position because of a follower's error.
    pub const FOLLOWER_RANGE: u16 = 1 << 9;
}

/// The bits of `Client::faults` that record a choice of the application.
pub(super) mod left {
    /// The pending reset is the application's `seekToEnd`.
    pub(crate) const LOG_END: u16 = 1 << 14;
    /// The application supplied a position that does not follow a record that it could have read. Some properties no
    /// longer apply.
    pub(crate) const UNREAD: u16 = 1 << 15;
}

impl Client {
    /// Updates the ghost state for a run that starts with this position already committed, or stored outside Kafka.
    pub(super) fn note_initial_position(&mut self, setting: &Setting, offset: Offset, epoch: Epoch) {
        let start = setting.bounds.start;
        let readable = if start.alone { start.ends[0] } else { start.high };
        let before = if offset == 0 { UNDEFINED } else { setting.bounds.visible(start.epoch) };
        if offset > readable.cast_signed() || ![UNDEFINED, before].contains(&epoch) {
            self.faults |= left::UNREAD;
        }
    }

    pub(super) fn note_seek(&mut self, setting: &Setting, target: Target) {
        let has_read = |offset: Offset, epoch: Epoch| {
            // If the topic can be recreated, the model has room for only four leader epochs per topic.
            let exists = !setting.bounds.old_format && (setting.bounds.recreations == 0 || epoch < 4);
            exists && self.seen.has(offset - 1, Record::new(epoch, Kind::Plain, self.known.topic))
        };
        self.faults &= !left::LOG_END;
        self.faults |= match target {
            Target::End => left::LOG_END,
            Target::Offset(offset) if offset > 0 && !self.seen.has_any(offset - 1) => left::UNREAD,
            Target::Pair(offset, epoch) if !has_read(offset, epoch) => left::UNREAD,
            _ => 0,
        };
    }

    /// Records that the reset policy or a guess of the client has replaced the position, and any pending seek.
    pub(super) fn note_reset(&mut self) {
        self.faults &= !left::LOG_END;
    }

    /// Records the offset at which a reset ends. The application's own jump to the log end excuses the records below that
    /// offset, and no others. A jump that is the client's guess excuses none (`docs/protocols/consumers.md` 7j).
    pub(super) fn note_reset_done(&mut self, setting: &Setting, strategy: Spec, offset: Offset) {
        let is_chosen = setting.bounds.reset == Some(Spec::Latest) || self.faults & left::LOG_END != 0;
        if self.base == UNDEFINED || strategy == Spec::Latest && is_chosen {
            self.base = offset;
        }
        self.faults &= !left::LOG_END;
    }

    /// Records that validation has moved the position back. The records from there on are new, so no jump skipped them.
    pub(super) fn note_moved_back(&mut self, offset: Offset) {
        self.base = self.base.min(offset);
    }

    /// True if the position is still where the reset policy or a seek during the run has jumped to.
    pub(super) fn is_at_log_end_jump(&self, setting: &Setting) -> bool {
        let bounds = &setting.bounds;
        let may_jump = bounds.reset == Some(Spec::Latest)
            || bounds.targets.contains(&Target::End) && self.spent[Budget::Seeks as usize] > 0;
        may_jump && self.base > 0 && self.position.offset == self.base
    }

    /// Checks and records a record that `poll` returns. `log` and `ghost` describe the broker that sent it.
    pub(super) fn note_returned(
        &mut self,
        setting: &Setting,
        log: Log,
        ghost: (u8, Epoch),
        offset: Offset,
        record: Record,
    ) {
        if std::mem::take(&mut self.warned) {
            // After a reported truncation, the application no longer relies on its earlier reads.
            self.view = Log::default();
        }
        // Every earlier record that the application relies on must still be in this broker's log.
        if (0..offset).any(|at| self.differs(log, at)) {
            self.faults |= fault::TOLD;
        }
        if ghost < self.heard {
            self.faults |= fault::ZOMBIE;
        }
        let below = log.iter().filter(|(at, _)| (self.base..offset).contains(at));
        let missed = below.filter(|(at, record)| !self.seen.has(*at, *record)).count();
        if missed > 0 {
            self.faults |= fault::SKIPPED;
        }
        self.view.set(offset, record);
        let again = self.seen.note(offset, record);
        if setting.bounds.counts {
            self.counts[0] += u8::from(again);
            self.counts[1] = self.counts[1].max(u8::try_from(missed).unwrap_or(u8::MAX));
        }
    }

    /// True if the application read a record at offset `at` that `log` does not have there.
    fn differs(&self, log: Log, at: Offset) -> bool {
        self.view.get(at).is_some_and(|read| log.get(at) != Some(read))
    }

    /// Records a marker or an aborted record as read, although `poll` does not return it.
    pub(super) fn note_skipped(&mut self, offset: Offset, record: Record) {
        self.view.set(offset, record);
        self.seen.note(offset, record);
    }

    /// Checks a position that passed validation against the leader's `log` (`validated-position-exists`).
    pub(super) fn note_validated(&mut self, log: Option<Log>) {
        let Some(log) = log else { return };
        let known = log.iter().filter(|(_, record)| record.epoch() <= self.position.epoch).count();
        if Offset::try_from(known).unwrap_or(Offset::MAX) < self.position.offset {
            self.faults |= fault::JAVA;
        }
    }

    /// Records that a truncation was reported by an exception, a reset or a move backwards.
    pub(super) fn note_loss(&mut self) {
        self.warned = true;
    }

    /// Like [`Self::note_loss`]. If the leader's `log` is given, checks that a consumed record was really lost (P5-calm).
    pub(super) fn note_failed_validation(&mut self, setting: &Setting, log: Option<Log>) {
        if let Some(log) = log {
            // After a seek or a restart, the record before the position may be missing from `view`, the log as the
            // application believes it to be. Losing that record counts too. The position does not name its topic.
            let (before, epoch) = (self.position.offset - 1, self.position.epoch);
            let has_read = |record: Record| record.epoch() == epoch && self.seen.has(before, record);
            // If the topic can be recreated, the model has room for only four leader epochs per topic.
            let last_topic = if epoch < 4 { setting.bounds.recreations } else { 0 };
            let gone = (0..=last_topic).any(|topic| has_read(Record::new(epoch, Kind::Plain, topic)))
                && !log.get(before).is_some_and(has_read);
            let lost = (0..8).any(|at| self.differs(log, at)) || gone;
            if !lost && !self.warned {
                self.faults |= fault::CALM;
            }
        }
        self.note_loss();
    }

    /// Records the result of `findOffsets`. The application now relies on its reads below `offset`, and on no others.
    pub(super) fn note_found(&mut self, offset: Offset) {
        self.view.cut(offset);
        self.warned = false;
    }

    /// True if the consumer received `OFFSET_OUT_OF_RANGE` before it had read anything.
    pub(super) fn had_early_out_of_range(&self) -> bool {
        self.faults & fault::RANGE != 0
    }

    /// True if the application relies on no record, and no truncation was reported. After a restart, a position
    /// still relies on the record before it, if an earlier instance read that record.
    pub(super) fn has_nothing_to_lose(&self) -> bool {
        !self.warned && self.view == Log::default() && !self.seen.has_any(self.position.offset - 1)
    }

    /// Checks an `OFFSET_OUT_OF_RANGE` error. It is a false alarm if the application has nothing to lose (P5-range).
    /// An error from a follower proves nothing, so the property also judges that. The other errors need the cluster's
    /// logs, so `properties::step_violations` judges them.
    pub(super) fn note_out_of_range(&mut self, setting: &Setting, from: u8) {
        if !self.warned && from == setting.bounds.preferred && from != self.position.leader {
            self.faults |= fault::FOLLOWER_RANGE;
        }
        if self.has_nothing_to_lose() && !self.is_at_log_end_jump(setting) {
            self.faults |= fault::RANGE;
        }
    }

    /// Checks that an exception from `poll` is not a leader epoch error (`epoch-errors-hidden`).
    pub(super) fn note_exception(&mut self, thrown: Thrown) {
        if matches!(thrown, Thrown::EpochError(_)) {
            self.faults |= fault::ERROR;
        }
    }

    /// Checks that the client moves its position without an exception only if it has a reset policy
    /// (`truncation-throws`).
    pub(super) fn note_silent_move(&mut self, setting: &Setting) {
        if setting.bounds.reset.is_none() {
            self.faults |= fault::UNTOLD;
        }
    }

    /// Checks that the `offset` in a `LogTruncationException` is the real position (`truncation-throws`).
    pub(super) fn note_reported_position(&mut self, offset: Offset) {
        if offset != self.position.offset {
            self.faults |= fault::UNTOLD;
        }
    }

    /// Records a validation that cannot complete, because the broker lacks the request's version (`validation-ends`).
    pub(super) fn note_unanswerable_validation(&mut self) {
        self.faults |= fault::STUCK;
    }

    /// Records the leader epoch of received metadata for `no-zombie-read`, even if the client then rejects the
    /// metadata.
    pub(super) fn note_metadata(&mut self, heard: Heard) {
        self.heard = self.heard.max((heard.topic, heard.epoch));
    }

    /// Saves the view at a commit. After a restart, the application relies on those reads, unless a truncation was
    /// reported.
    pub(super) fn note_commit(&mut self) {
        self.kept = if self.warned { Log::default() } else { self.view };
    }

    /// The application restarts from its last commit.
    pub(super) fn note_restart(&mut self) {
        self.faults &= !left::LOG_END;
        self.heard = (0, UNDEFINED);
        self.view = self.kept;
        self.warned = false;
    }
}
