//! Writes the ghost fields, which track the records and truncations that the application has observed.
//!
//! The *view* holds the last record returned at each offset, and is cleared after a reported truncation. *Seen* holds
//! every record that was ever returned.

use super::{Step, fault, is_hidden, left};
use crate::Setting;
use crate::budget::Budget;
use crate::client::{Client, Effect, State, Thrown};
use crate::cluster::Cluster;
use crate::log::{Epoch, Kind, Log, Offset, Record, UNDEFINED};
use crate::message::{Fetched, Heard, Input, Logs, Msg, Purpose, Refusal, Spec, Target, Timer};

/// Records an unclean election or a recreated topic, and a transaction marker below the leader's high watermark.
pub(crate) fn observe_cluster(input: Input, after: &mut Cluster) {
    let Input::Timer(timer) = input else { return };
    let [_, unclean_elections, _] = after.spent;
    after.unclean |= unclean_elections > 0 || matches!(timer, Timer::Recreate(_));
    if after.ended == 0
        && let Some(leader) = after.leader()
        && let Some((_, marker)) =
            leader.log.iter().find(|(offset, record)| *offset < leader.high && record.is_marker())
    {
        after.ended = if marker.kind() == Kind::Commit { 1 } else { 2 };
    }
}

/// Records what the bounds say that the application has read before the first step.
pub(crate) fn observe_start(setting: &Setting, client: &mut Client) {
    let (bounds, start) = (&setting.bounds, setting.bounds.start);
    let record = Record::new(start.epoch, Kind::Plain, 0);
    for (offset, epoch) in start.stored.into_iter().chain(start.committed) {
        // An earlier run of the application read up to this offset.
        (0..offset.min(start.ends[0].cast_signed())).for_each(|offset| client.note_skipped(offset, record));
        client.kept = client.view;
        client.note_initial_position(setting, offset, epoch);
    }
    (0..bounds.read_up_to()).for_each(|offset| client.note_skipped(offset, record));
    if bounds.read_up_to() == 0 && bounds.has_sought_end() {
        client.base = UNDEFINED;
    }
}

/// Derives the ghost fields of `after` from those of `before`, and from what the application saw in the step.
pub(crate) fn observe_client(setting: &Setting, before: &Client, input: Input, effect: &Effect, after: &mut Client) {
    let (step, mut history) = (Step { setting, before, input, effect, after }, before.clone());
    history.note_input(&step);
    history.note_output(&step);
    let Client { view, kept, seen, heard, counts, warned, base, faults, .. } = history;
    *after = Client { view, kept, seen, heard, counts, warned, base, faults, ..*after };
}

/// These methods run on a copy of the state before the step, so `self.position` is the old position.
impl Client {
    fn note_input(&mut self, step: &Step<'_>) {
        let Step { setting, effect, after, .. } = *step;
        match step.input {
            Input::Timer(Timer::Metadata(heard)) | Input::Message(Msg::Metadata(heard)) => self.note_metadata(heard),
            Input::Timer(Timer::Seek(target)) => self.note_seek(setting, target),
            Input::Timer(Timer::Commit) => self.note_commit(),
            Input::Timer(Timer::Restart) => self.note_restart(),
            Input::Message(Msg::FetchReply(_, _, Fetched::Records { log, ghost, .. })) => {
                for (offset, record) in log.iter() {
                    let is_passed = (self.position.offset..after.position.offset).contains(&offset);
                    if effect.records.contains(&(offset, record)) {
                        self.note_returned(setting, log, ghost, offset, record);
                    } else if is_passed && is_hidden(setting, log, offset, record) {
                        self.note_skipped(offset, record);
                    }
                }
            }
            Input::Message(Msg::ListOffsetsReply(_, spec, _, Ok((offset, _)))) if step.ends_reset() => {
                self.note_reset_done(setting, spec, offset);
            }
            Input::Message(Msg::EpochEndReply(way, Purpose::Validate, sent, answer))
                if self.state == State::AwaitValidation =>
            {
                if let (Ok((_, logs)), State::Fetching, false) = (answer, after.state, step.is_moved()) {
                    self.note_validated(logs.own);
                }
                // An old broker lacks the request's version, so every further attempt fails too.
                let retries = step.is_open(way) && sent == self.position && after.state == State::AwaitValidation;
                if setting.bounds.old_brokers && retries {
                    self.faults |= fault::STUCK;
                }
            }
            _ => {}
        }
    }

    fn note_output(&mut self, step: &Step<'_>) {
        let Step { setting, effect, after, .. } = *step;
        // The application can notice a truncation by an exception, a reset, or an offset that moves back.
        let throws = matches!(effect.exception, Some(Thrown::Truncation(..) | Thrown::OutOfRange(_)));
        if throws || step.gives_up() || step.is_moved() && after.position.offset < self.position.offset {
            self.note_alarm(setting, step.input);
        }
        match effect.exception {
            Some(Thrown::EpochError(_)) => self.faults |= fault::ERROR,
            Some(Thrown::Truncation(offset, ..) | Thrown::OutOfRange(offset)) if offset != after.position.offset => {
                self.faults |= fault::UNTOLD;
            }
            _ => {}
        }
        if (step.is_moved() || step.gives_up()) && setting.bounds.reset.is_none() {
            self.faults |= fault::UNTOLD;
        }
        if step.is_moved() {
            // The records from there on are new, so no jump has skipped them.
            self.base = self.base.min(after.position.offset);
        }
        if step.gives_up() {
            self.faults &= !left::LOG_END;
        }
        if step.gives_up() || step.is_call() && after.position.offset == UNDEFINED && after.state != State::Initializing
        {
            // A reset does not change the application's chosen start. If it replaces a pending `seekToEnd`, the start is 0.
            self.base = self.base.max(0);
        }
        if let Some(offset) = effect.found {
            self.note_found(offset);
        }
    }

    /// Records that the client has reported a loss, and checks that the input gave it a reason.
    fn note_alarm(&mut self, setting: &Setting, input: Input) {
        match input {
            Input::Message(Msg::FetchReply(way, _, Fetched::Error(Refusal::OffsetOutOfRange))) => {
                self.note_out_of_range(setting, way.broker);
            }
            Input::Message(Msg::EpochEndReply(_, Purpose::Validate, _, Ok((_, Logs { own, last })))) => {
                // A leader that is older than the position's epoch cannot have those records, so the latest leader decides.
                let is_too_old = self.position.epoch > self.position.leader_epoch;
                self.note_failed_validation(setting, if is_too_old { last } else { own });
            }
            // The only other reason is metadata that names the recreated topic.
            _ if self.heard.0 == 0 => self.faults |= fault::CALM,
            _ => {}
        }
        self.warned = true;
    }

    /// Updates the ghost state for a run that starts with this position already committed, or stored outside Kafka.
    fn note_initial_position(&mut self, setting: &Setting, offset: Offset, epoch: Epoch) {
        let start = setting.bounds.start;
        let readable = if start.alone { start.ends[0] } else { start.high };
        let before = if offset == 0 { UNDEFINED } else { setting.bounds.visible(start.epoch) };
        if offset > readable.cast_signed() || ![UNDEFINED, before].contains(&epoch) {
            self.faults |= left::UNREAD;
        }
    }

    fn note_seek(&mut self, setting: &Setting, target: Target) {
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

    /// Records the offset at which a reset ends. The application's own jump to the log end excuses the records below that
    /// offset, and no others. A jump that is the client's guess excuses none (`docs/protocols/consumers.md` 7j).
    fn note_reset_done(&mut self, setting: &Setting, strategy: Spec, offset: Offset) {
        let is_chosen = setting.bounds.reset == Some(Spec::Latest) || self.faults & left::LOG_END != 0;
        if self.base == UNDEFINED || strategy == Spec::Latest && is_chosen {
            self.base = offset;
        }
        self.faults &= !left::LOG_END;
    }

    /// True if the position is still where the reset policy or a seek during the run has jumped to.
    pub(crate) fn is_at_log_end_jump(&self, setting: &Setting) -> bool {
        let bounds = &setting.bounds;
        let may_jump = bounds.reset == Some(Spec::Latest)
            || bounds.targets.contains(&Target::End) && self.spent[Budget::Seeks as usize] > 0;
        may_jump && self.base > 0 && self.position.offset == self.base
    }

    /// Checks and records a record that `poll` returns. `log` and `ghost` describe the broker that sent it.
    fn note_returned(&mut self, setting: &Setting, log: Log, ghost: (u8, Epoch), offset: Offset, record: Record) {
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

    /// Counts a record as read without a check: a marker, an aborted record, or a record from before the first step.
    fn note_skipped(&mut self, offset: Offset, record: Record) {
        self.view.set(offset, record);
        self.seen.note(offset, record);
    }

    /// Checks a position that passed validation against the leader's `log` (`validated-position-exists`).
    fn note_validated(&mut self, log: Log) {
        let known = log.iter().filter(|(_, record)| record.epoch() <= self.position.epoch).count();
        if Offset::try_from(known).unwrap_or(Offset::MAX) < self.position.offset {
            self.faults |= fault::JAVA;
        }
    }

    /// Records a reported truncation, and checks that the leader's `log` really lacks a consumed record (P5-calm).
    fn note_failed_validation(&mut self, setting: &Setting, log: Log) {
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
        self.warned = true;
    }

    /// Records the result of `findOffsets`. The application now relies on its reads below `offset`, and on no others.
    fn note_found(&mut self, offset: Offset) {
        self.view.cut(offset);
        self.warned = false;
    }

    /// True if the consumer received `OFFSET_OUT_OF_RANGE` before it had read anything.
    pub(crate) fn had_early_out_of_range(&self) -> bool {
        self.faults & fault::RANGE != 0
    }

    /// True if the application relies on no record, and no truncation was reported. After a restart, a position
    /// still relies on the record before it, if an earlier instance read that record.
    pub(crate) fn has_nothing_to_lose(&self) -> bool {
        !self.warned && self.view == Log::default() && !self.seen.has_any(self.position.offset - 1)
    }

    /// Checks an `OFFSET_OUT_OF_RANGE` error. It is a false alarm if the application has nothing to lose (P5-range).
    /// An error from a follower proves nothing, so the property also judges that. The other errors need the cluster's
    /// logs, so `properties::step_violations` judges them.
    fn note_out_of_range(&mut self, setting: &Setting, from: u8) {
        if !self.warned && from == setting.bounds.preferred && from != self.position.leader {
            self.faults |= fault::FOLLOWER_RANGE;
        }
        if self.has_nothing_to_lose() && !self.is_at_log_end_jump(setting) {
            self.faults |= fault::RANGE;
        }
    }

    /// Records the leader epoch of received metadata for `no-zombie-read`, even if the client then rejects the
    /// metadata.
    fn note_metadata(&mut self, heard: Heard) {
        self.heard = self.heard.max((heard.topic, heard.epoch));
    }

    /// Saves the view at a commit. After a restart, the application relies on those reads, unless a truncation was
    /// reported.
    fn note_commit(&mut self) {
        self.kept = if self.warned { Log::default() } else { self.view };
    }

    /// The application restarts from its last commit.
    fn note_restart(&mut self) {
        self.faults &= !left::LOG_END;
        self.heard = (0, UNDEFINED);
        self.view = self.kept;
        self.warned = false;
    }
}
