//! Ghost code that records what the application has read and been told.
//!
//! The *view* is the last record returned at each offset, until the application is told of a loss. *Seen* is every record
//! that was ever returned. The client reports each event to a `note_` method here. These methods return nothing and change
//! only ghost state, so no decision of the client depends on them.

use super::bounds::Setting;
use super::client::{Client, Thrown};
use super::log::{Epoch, Kind, Log, Offset, Record, UNDEFINED};
use super::message::{Heard, Spec, Target};

/// The violations in `Client::faults`.
pub mod fault {
    /// P5-told: a record follows on one that the leader does not have, and nothing was said.
    pub const TOLD: u16 = 1;
    /// P5-java: a position holds although the leader has fewer records of epochs up to its own.
    pub const JAVA: u16 = 1 << 1;
    /// P5-calm: the application is told of a loss, and nothing that it read is lost.
    pub const CALM: u16 = 1 << 2;
    /// P5-range: an offset is out of range, and nothing that was read is lost.
    pub const RANGE: u16 = 1 << 3;
    /// P5-ALO: a record of the log is passed by.
    pub const SKIPPED: u16 = 1 << 4;
    /// P5-exception: an application that wants to be told is moved, or told wrongly.
    pub const UNTOLD: u16 = 1 << 5;
    /// P5-errors: the application sees an error about a leader epoch.
    pub const ERROR: u16 = 1 << 6;
    /// P5-zombie: records come from an epoch that is older than what was heard.
    pub const ZOMBIE: u16 = 1 << 7;
    /// P7d: a validation can't end.
    pub const STUCK: u16 = 1 << 8;
}

/// The bits of `Client::faults` that record an event outside a property's condition.
pub(super) mod left {
    /// The consumer went to the log end by `auto.offset.reset=latest` or `seekToEnd`.
    pub(crate) const LOG_END: u16 = 1 << 14;
    /// The application supplied a position that does not follow a record that it could have read.
    pub(crate) const UNREAD: u16 = 1 << 15;
}

impl Client {
    /// The behaviour starts with this position committed or stored.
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
            // Each topic has four epochs if there are two.
            let exists = !setting.bounds.old_format && (setting.bounds.recreations == 0 || epoch < 4);
            exists && self.seen.has(offset - 1, Record::new(epoch, Kind::Plain, self.known.topic))
        };
        self.faults |= match target {
            Target::End => left::LOG_END,
            Target::Offset(offset) if offset > 0 && !self.seen.has_any(offset - 1) => left::UNREAD,
            Target::Pair(offset, epoch) if !has_read(offset, epoch) => left::UNREAD,
            _ => 0,
        };
    }

    /// A rule that guesses the log end (7j) is still blamed for what it skips. The application's own policy is not.
    pub(super) fn note_reset(&mut self, setting: &Setting, strategy: Spec) {
        if strategy == Spec::Latest && setting.bounds.reset == Some(Spec::Latest) {
            self.faults |= left::LOG_END;
        }
    }

    /// A record is handed out, from a broker that has `log`.
    pub(super) fn note_returned(
        &mut self,
        setting: &Setting,
        log: Log,
        ghost: (u8, Epoch),
        offset: Offset,
        record: Record,
    ) {
        if std::mem::take(&mut self.warned) {
            // What it was told of, it does not count on.
            self.view = Log::default();
        }
        // What is below, and was read, has to be what the leader has.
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

    /// Whether the application takes the log for something else at this offset than a broker has.
    fn differs(&self, log: Log, at: Offset) -> bool {
        self.view.get(at).is_some_and(|read| log.get(at) != Some(read))
    }

    /// A marker, or a record of an aborted transaction, is passed over.
    pub(super) fn note_skipped(&mut self, offset: Offset, record: Record) {
        self.view.set(offset, record);
        self.seen.note(offset, record);
    }

    /// A validation says that the position holds; the leader has `log`.
    pub(super) fn note_validated(&mut self, log: Option<Log>) {
        let Some(log) = log else { return };
        let known = log.iter().filter(|(_, record)| record.epoch() <= self.position.epoch).count();
        if Offset::try_from(known).unwrap_or(Offset::MAX) < self.position.offset {
            self.faults |= fault::JAVA;
        }
    }

    /// The application is told that something is lost: by an exception, a reset, or a position that moves. `log`: what
    /// the leader has, where that is known.
    pub(super) fn note_loss(&mut self, log: Option<Log>) {
        if let Some(log) = log {
            let before = self.position.offset - 1;
            let own = Record::new(self.position.epoch, Kind::Plain, self.topic);
            // The position may be one of long ago: what was read there is lost then, too.
            let gone = self.seen.has(before, own) && log.get(before).is_none_or(|record| record.epoch() != own.epoch());
            let lost = (0..8).any(|at| self.differs(log, at)) || gone;
            if !lost && !self.warned {
                self.faults |= fault::CALM;
            }
        }
        self.warned = true;
    }

    /// The application is told where the record has its place that it read before its position: what is below is there.
    pub(super) fn note_found(&mut self, offset: Offset) {
        self.view.cut(offset);
        self.warned = false;
    }

    /// The position is out of range.
    pub(super) fn note_out_of_range(&mut self) {
        if !self.warned && self.view == Log::default() {
            self.faults |= fault::RANGE;
        }
    }

    /// P5-errors: a poll throws.
    pub(super) fn note_exception(&mut self, thrown: Thrown) {
        if matches!(thrown, Thrown::EpochError(_)) {
            self.faults |= fault::ERROR;
        }
    }

    /// P5-exception: the client moves the position by itself, which needs a reset policy.
    pub(super) fn note_silent_move(&mut self, setting: &Setting) {
        if setting.bounds.reset.is_none() {
            self.faults |= fault::UNTOLD;
        }
    }

    /// P5-exception: a `LogTruncationException` gives `offset` as the position.
    pub(super) fn note_reported_position(&mut self, offset: Offset) {
        if offset != self.position.offset {
            self.faults |= fault::UNTOLD;
        }
    }

    /// P7d: the broker lacks the version of the request, so every retry fails too.
    pub(super) fn note_unanswerable_validation(&mut self) {
        self.faults |= fault::STUCK;
    }

    /// P5-zombie: metadata arrives, even if the client then rejects it.
    pub(super) fn note_metadata(&mut self, heard: Heard) {
        self.heard = self.heard.max((heard.topic, heard.epoch));
    }

    /// The application commits. After a restart it relies on what it has read so far, unless it was told of a loss.
    pub(super) fn note_commit(&mut self) {
        self.kept = if self.warned { Log::default() } else { self.view };
    }

    /// The application restarts from its last commit.
    pub(super) fn note_restart(&mut self) {
        self.heard = (0, UNDEFINED);
        self.view = self.kept;
        self.warned = false;
    }
}
