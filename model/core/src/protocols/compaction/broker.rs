//! A replica of the partition, with its log, cleaner and clock, and the handlers for its events.
//!
//! Every input is one step, which enters through `step.rs`.

use fencepost_fixtures::variants::added::RoundAbort;
use fencepost_fixtures::variants::{ClampRule, ClientHorizon, HorizonRule};
use serde::{Deserialize, Serialize};
use smallvec::SmallVec;

use super::added::Added;
use super::batch::{Batch, CLIENT_BIT, Kind, NONE, Record, UNKEYED};
use super::bounds::{Isolation, MAX_PRODUCERS, Setting};
use super::history::Truth;
use super::labels::{Label, Trail};
use super::log::{Log, is_listed};
use super::message::{Msg, Timer};
use super::recovery::Moment;
use super::round::{self, Round};
use crate::engine::copying::clone_by_field;
use crate::protocols::shared::tunable::Bugs;

/// A replica's role for the partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[expect(clippy::exhaustive_enums, reason = "released")]
pub enum Role {
    /// The replica serves producers and consumers.
    Leader,
    /// The replica fetches from the leader.
    Follower,
}

/// A log's environment: topic settings, client state, and the counters that the bounds limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[expect(clippy::exhaustive_structs, reason = "released")]
pub struct World {
    /// The epoch that each producer's client currently uses.
    pub epochs: [u8; MAX_PRODUCERS],
    /// The number of segment rolls so far.
    pub rolls: u8,
    /// The number of truncations so far, including crashes that lost the end of the log.
    pub cuts: u8,
    /// The number of changes to `cleanup.policy` so far.
    pub policies: u8,
    /// The number of times that the cleaner's checkpoint has been lost. The highest bit is set while the partition is
    /// uncleanable.
    pub forgets: u8,
    /// True if `cleanup.policy` includes `compact`.
    pub compacts: bool,
    /// The current `delete.retention.ms`, in ticks.
    pub retention: u8,
    /// True once the leadership has moved. It moves at most once.
    pub elected: bool,
    /// The number of dirty batches in another partition's log, which competes with this one for the cleaner thread.
    pub other: u8,
    /// The number of writes to the other partition's log (see `other`). It stays 0 if the configuration does not limit
    /// them.
    pub other_writes: u8,
}

/// One broker's replica of the partition.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
#[expect(clippy::exhaustive_structs, reason = "released")]
pub struct Broker {
    /// The replica's segments, batches and producer state.
    pub log: Log,
    /// The cleaning round in progress, if any.
    pub round: Option<Round>,
    /// The broker's local time, in ticks. It starts at 1.
    pub clock: u8,
    /// The replica's current role.
    pub role: Role,
    /// On a leader, the follower's last fetch offset. It is [`NONE`] if the configuration has no follower.
    pub replicated: u8,
    /// The checkpoint file of two designs that KIP-534 rejected (`checkpoint-pair`, `checkpoint-list`). Each pair holds
    /// the first dirty offset after a past cleaning round, and that round's end time.
    ///
    /// In a configuration with producer snapshots, those follow in a private format, starting with the offset [`NONE`].
    pub pairs: SmallVec<[(u8, u8); 2]>,
    /// The topic settings, client state and event counters.
    pub world: World,
    /// Ghost state: the history that compaction removes from the log.
    pub truth: Truth,
    /// Ghost state: the properties that this replica's steps have violated, one bit each.
    pub wrong: u32,
}

clone_by_field!(Broker: log, round, clock, role, replicated, world, truth, wrong; lists: pairs);

/// The outputs of one step of a replica.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[expect(clippy::exhaustive_structs, reason = "released")]
pub struct Effect {
    /// The response to the sender, or a message to the other replica.
    pub sends: Option<Msg>,
    /// The coverage labels that the step reached.
    pub trail: Trail,
    /// The cleaning round that this step started, built the offset map for, or ran completely. Traces and step
    /// descriptions show its offsets and offset map.
    pub round: Option<Round>,
}

impl Broker {
    /// Creates a replica with an empty log. Replica 0 is the leader.
    #[must_use]
    pub fn new(setting: &Setting, id: u8) -> Self {
        Self {
            log: Log::new(1),
            round: None,
            clock: 1,
            role: if id == 0 { Role::Leader } else { Role::Follower },
            replicated: if setting.bounds.replicas > 1 { 0 } else { NONE },
            pairs: SmallVec::new(),
            world: World {
                epochs: [0; MAX_PRODUCERS],
                rolls: 0,
                cuts: 0,
                policies: 0,
                forgets: 0,
                compacts: true,
                retention: setting.bounds.retention,
                elected: false,
                other: 0,
                other_writes: 0,
            },
            truth: Truth::default(),
            wrong: 0,
        }
    }

    /// Handles a local event, apart from the segments that it swaps.
    pub(super) fn handle_timer(&mut self, setting: &Setting, added: &Added, timer: Timer, effect: &mut Effect) {
        let bugs = added.bugs(setting);
        let trail = &mut effect.trail;
        let bounds = &setting.bounds;
        match timer {
            Timer::Write { producer, key, tombstone } => {
                self.write(setting, bugs, producer, &[Record { key, tombstone }], trail);
            }
            Timer::WritePair { first, second } => {
                let records = [Record { key: 0, tombstone: first }, Record { key: 1, tombstone: second }];
                self.write(setting, bugs, 0, &records, trail);
            }
            Timer::WriteUnkeyed => self.write(setting, bugs, 0, &[Record { key: UNKEYED, tombstone: false }], trail),
            Timer::WriteStamped { key } => self.write_stamped(setting, bugs, key, trail),
            Timer::End { producer, commit } => self.end_transaction(setting, bugs, producer, commit, trail),
            Timer::Roll => {
                self.log.roll(self.clock);
                self.world.rolls += 1;
                if added.bounds.snapshots {
                    self.take_snapshot();
                }
            }
            Timer::RaiseHigh => self.log.raise_high(self.log.end),
            Timer::Tick => self.clock += 1,
            Timer::Clean { .. } | Timer::CleanGroup => unreachable!("the entry point runs these in parts"),
            Timer::StartRound => {
                self.round = round::start_with(setting, bugs, &mut self.log, self.clock, trail);
                effect.round = self.round;
            }
            Timer::BuildMap { entries } => {
                self.build_map(setting, bugs, entries, trail);
                effect.round = self.round;
            }
            Timer::FinishRound => self.finish_round(setting, bugs, trail),
            Timer::AbortRound => {
                if let Some(round) = self.round.take() {
                    trail.mark(match (round.next == round.first, round.has_group()) {
                        (true, _) => Label::AbortedBefore,
                        (false, true) => Label::AbortedBetween,
                        (false, false) => Label::AbortedAfter,
                    });
                }
            }
            Timer::Crash { moment, replays } => self.crash(setting, added, moment, replays, trail),
            Timer::Truncate { to } => {
                self.truncate(setting, added, to, trail);
                self.world.cuts += 1;
            }
            Timer::Lose { to } => {
                // Without stored snapshots, the state below the lost records is unknown, so this crash loses the snapshots.
                self.load(setting, added, to, !added.bounds.snapshots, trail);
                self.world.cuts += 1;
            }
            Timer::SwitchPolicy => {
                // A round can run only on a compacted topic, so this change aborts it (`LogManager#updateTopicConfig`).
                self.round = None;
                self.world.compacts = !self.world.compacts;
                self.world.policies += 1;
            }
            Timer::Alter => self.world.retention = bounds.altered.unwrap_or(bounds.retention),
            Timer::Forget => {
                self.restart_cleaner();
                self.log.checkpoint = NONE;
                self.edit_past_rounds(SmallVec::clear);
                self.world.forgets += 1;
            }
            Timer::Expire { .. } => {
                self.log.expire_producers(bounds.expiry, self.clock);
                trail.mark(Label::Expired);
            }
            Timer::DeleteOldest => {
                trail.mark(Label::SegmentDeleted);
                self.log.delete_oldest();
            }
            Timer::DeleteRecords { to } => self.log.start = self.log.start.max(to),
            Timer::WriteOther => {
                self.world.other += 1;
                self.world.other_writes += u8::from(bounds.other_writes.is_some());
            }
            Timer::CleanOther => {
                if round::choose_with(setting, bugs, &self.log, self.clock, &mut Trail::default()).is_some() {
                    trail.mark(Label::DirtierFirst);
                }
                self.world.other = 0;
            }
            Timer::Resign => {
                self.role = Role::Follower;
                self.world.elected = true;
                effect.sends = Some(Msg::Elect { epochs: self.world.epochs });
            }
        }
        if added.bounds.snapshots {
            let start = self.log.start;
            self.delete_snapshots(|snapshot| snapshot.offset <= start);
            // A replay takes each producer's last write time from the batches.
            if bounds.expiry.is_some() {
                self.log.times.resize(self.log.end.into(), self.clock);
            }
        }
    }

    /// Handles a message from the other replica, and returns the response.
    #[deny(clippy::wildcard_enum_match_arm)]
    pub(super) fn handle_message(
        &mut self,
        setting: &Setting,
        added: &Added,
        msg: Msg,
        trail: &mut Trail,
    ) -> Option<Msg> {
        match msg {
            Msg::Replicate { from } if self.role == Role::Leader => {
                self.replicated = from;
                let batch =
                    self.log.batches.iter().find(|batch| batch.last() >= from).map(|batch| self.log.in_response(batch));
                Some(Msg::Replicated { batch, high: self.log.high, truth: Truth::default() })
            }
            Msg::Replicated { batch, high, .. } if self.role == Role::Follower => {
                self.follow(setting, added, batch, high, trail);
                Some(Msg::Replicate { from: self.log.end })
            }
            Msg::Elect { epochs } => {
                trail.mark(Label::Elected);
                self.role = Role::Leader;
                self.replicated = 0;
                self.world.epochs = epochs;
                self.world.elected = true;
                self.log.raise_high(self.log.end);
                None
            }
            Msg::Fetch { .. } | Msg::Fetched { .. } | Msg::Replicate { .. } | Msg::Replicated { .. } => None,
        }
    }

    fn append(&mut self, setting: &Setting, bugs: Bugs, batch: Batch, trail: &mut Trail) {
        assert!(batch.base >= self.log.end, "the batches of a log do not overlap");
        self.log.append_with(&setting.rules, bugs, batch, self.clock, trail);
        if setting.bounds.records_times() {
            self.log.times.resize(self.log.end.into(), self.clock);
        }
        self.drop_unused_times(setting);
        if !setting.bounds.lagging && self.role == Role::Leader {
            self.log.raise_high(self.log.end);
        }
    }

    fn write(&mut self, setting: &Setting, bugs: Bugs, producer: u8, records: &[Record], trail: &mut Trail) {
        let transactional = producer != 0 && !setting.bounds.idempotent;
        let kind = if transactional { Kind::Transactional } else { Kind::Plain };
        let epoch = if producer == 0 { 0 } else { self.world.epochs[usize::from(producer - 1)] };
        self.append(setting, bugs, Batch::data(self.log.end, kind, producer, epoch, records), trail);
    }

    fn write_stamped(&mut self, setting: &Setting, bugs: Bugs, key: u8, trail: &mut Trail) {
        let mut batch = Batch::data(self.log.end, Kind::Plain, 0, 0, &[Record { key, tombstone: true }]);
        match setting.rules.client_horizon {
            // In the `record-header` variant, the cleaner ignores a client's delete horizon flag, and clears it when it
            // adds its own record header.
            ClientHorizon::Kept if setting.rules.tombstones == HorizonRule::RecordHeader => batch.horizon = CLIENT_BIT,
            ClientHorizon::Kept => {
                trail.mark(Label::HorizonFromClient);
                batch.horizon = 1;
            }
            ClientHorizon::Cleared => trail.mark(Label::HorizonCleared),
        }
        self.append(setting, bugs, batch, trail);
    }

    fn end_transaction(&mut self, setting: &Setting, bugs: Bugs, producer: u8, commit: bool, trail: &mut Trail) {
        let first = self.log.producer(producer).open;
        let bump = u8::from(setting.bounds.protocol == 2);
        let epoch = if first != NONE
            && let Some(data) = self.log.reopened(producer)
        {
            // A truncation removed this transaction's marker, and the transaction coordinator now sends it again.
            data.epoch + bump
        } else {
            let epoch = &mut self.world.epochs[usize::from(producer - 1)];
            *epoch += bump;
            *epoch
        };
        for batch in self.log.batches.iter_mut().filter(|batch| batch.producer() == producer) {
            *batch = batch.with_lost_marker(None);
        }
        self.append(setting, bugs, Batch::marker(self.log.end, commit, producer, epoch), trail);
    }

    fn crash(&mut self, setting: &Setting, added: &Added, moment: Moment, replays: bool, trail: &mut Trail) {
        match (&self.round, moment) {
            (None, _) => trail.mark(Label::CrashIdle),
            (Some(round), Moment::Between) if round.is_mapped() && !round.has_group() => {
                trail.mark(Label::CrashUnchecked);
            }
            _ => {}
        }
        if replays {
            trail.mark(Label::Replayed);
        }
        self.load(setting, added, self.log.end, replays, trail);
    }

    /// Restarts the broker after a crash that lost the log from offset `lost` on.
    fn load(&mut self, setting: &Setting, added: &Added, lost: u8, replays: bool, trail: &mut Trail) {
        self.restart_cleaner();
        let end = self.log.end;
        self.log.recover_end(lost, self.clock);
        self.log.reindex_active_segment();
        if added.bounds.snapshots {
            self.reload_after_crash(setting, !replays);
        } else if replays || self.log.active() <= self.log.start {
            // When Kafka loads a log, it deletes the producer snapshots at or below the log start offset.
            self.log.rebuild_from_batches(&setting.rules, trail);
        } else {
            self.log.rebuild_from_snapshot(setting.bounds.expiry, self.clock);
        }
        let log = &mut self.log;
        if log.end <= log.start {
            log.producers = Default::default();
        }
        log.expire_producers(setting.bounds.expiry, self.clock);
        self.drop_unused_times(setting);
        if self.log.end < end {
            // A restarting broker can tell that records were lost only if the cleaner's checkpoint is beyond the log
            // end offset.
            let clamps = setting.rules.clamp == ClampRule::Always && self.log.checkpoint > self.log.end;
            self.after_cut(clamps, trail);
        }
    }

    /// Truncates the log to offset `to` (`LogManager#truncateTo`).
    fn truncate(&mut self, setting: &Setting, added: &Added, to: u8, trail: &mut Trail) {
        let clamps = self.world.compacts && to < self.log.active() || setting.rules.clamp == ClampRule::Always;
        let shrinks = self.log.batches_of(self.log.segment_of(to)).any(|batch| batch.next() > to);
        let by_file = [setting.rules.tombstones, setting.rules.markers].contains(&HorizonRule::SegmentMtime);
        // A round reads only inactive segments, so Kafka aborts it only if the truncation reaches one of them.
        if to < self.log.active() || added.rules.round_abort == RoundAbort::Always && to < self.log.end {
            self.round = None;
        }
        if !added.bounds.snapshots {
            self.log.truncate(&setting.rules, to, self.clock);
        } else if to < self.log.end {
            self.log.drop_from(to, self.clock);
            self.reload_after_truncation(setting, added);
        }
        // Update the active segment's modification time only if a rule reads it. Otherwise it would only add states to
        // the search.
        if shrinks
            && (by_file || setting.bounds.min_lag > 0)
            && let Some(active) = self.log.segments.last_mut()
        {
            active.mtime = self.clock;
        }
        self.drop_unused_times(setting);
        self.after_cut(clamps, trail);
    }

    /// Updates the cleaner's state after the log lost its end. If `clamps` is true, the cleaner's checkpoint is lowered
    /// to the active segment's base offset.
    fn after_cut(&mut self, clamps: bool, trail: &mut Trail) {
        let active = self.log.active();
        match self.log.checkpoint {
            NONE => {}
            checkpoint if checkpoint <= active => trail.mark(Label::TruncatedAbove),
            _ if clamps => {
                trail.mark(Label::Truncated);
                self.log.checkpoint = active;
            }
            _ => trail.mark(Label::TruncatedUnclamped),
        }
        // The variants that checkpoint past cleaning rounds in `pairs` must also discard the entries above the
        // truncation.
        if clamps {
            self.edit_past_rounds(|rounds| rounds.retain(|(first_dirty, _)| *first_dirty <= active));
        }
    }

    /// Clears each producer's last write time if producers never expire, because nothing reads it then.
    fn drop_unused_times(&mut self, setting: &Setting) {
        if setting.bounds.expiry.is_none() {
            self.log.producers.iter_mut().for_each(|producer| producer.seen = 0);
        }
    }

    /// Serves a consumer's fetch with the batch that contains `from`, or with the next batch after a gap. The response lists
    /// every aborted transaction in the index.
    #[must_use]
    pub fn read(&self, isolation: Isolation, from: u8, trail: &mut Trail) -> Msg {
        self.read_listing(isolation, from, |_| true, trail)
    }

    /// Like [`Self::read`], with Kafka's search of the index.
    pub(super) fn read_with(
        &self,
        setting: &Setting,
        added: &Added,
        isolation: Isolation,
        from: u8,
        trail: &mut Trail,
    ) -> Msg {
        self.read_listing(isolation, from, |batch| self.log.search_stops_before(setting, added, batch).is_none(), trail)
    }

    fn read_listing(
        &self,
        isolation: Isolation,
        from: u8,
        finds_entry: impl Fn(&Batch) -> bool,
        trail: &mut Trail,
    ) -> Msg {
        let end = match isolation {
            Isolation::ReadCommitted => self.log.stable(),
            Isolation::ReadUncommitted => self.log.high,
        };
        let time = self.clock;
        let from = from.max(self.log.start);
        let Some(batch) = self.log.batches.iter().find(|batch| batch.last() >= from && batch.base.max(from) < end)
        else {
            // A consumer takes its next position only from the batches that it receives.
            return Msg::Fetched { batch: None, next: from, end, time };
        };
        if batch.base > from {
            trail.mark(Label::ReadGap);
        }
        let aborted = isolation == Isolation::ReadCommitted && is_listed(&self.log, batch) && finds_entry(batch);
        let records: SmallVec<[Record; 2]> = if batch.is_control() || aborted {
            SmallVec::new()
        } else {
            batch.records().filter(|(at, _)| batch.base + at >= from).map(|(_, record)| record).collect()
        };
        trail.mark(match (aborted, batch.is_empty()) {
            (_, true) => Label::ReadEmptied,
            (true, _) => Label::ReadAborted,
            _ => Label::ReadRecord,
        });
        let first = batch.records().map(|(at, _)| batch.base + at).find(|offset| *offset >= from);
        let seen =
            if records.is_empty() { None } else { first.map(|first| Batch::data(first, Kind::Plain, 0, 0, &records)) };
        Msg::Fetched { batch: seen, next: batch.next(), end, time }
    }

    /// Appends a fetched batch unchanged, including its delete horizon (`docs/protocols/compaction.md` 6.1).
    fn follow(&mut self, setting: &Setting, added: &Added, batch: Option<Batch>, high: u8, trail: &mut Trail) {
        if let Some(batch) = batch.filter(|batch| batch.base >= self.log.end) {
            if batch.base > self.log.end {
                trail.mark(Label::FetchedGap);
            }
            if batch.horizon != 0 {
                trail.mark(Label::FetchedStamped);
            }
            self.append(setting, Bugs::of([setting.mutant]), self.log.as_indexed(added, batch), trail);
        }
        self.log.raise_high(high.min(self.log.end));
    }
}
