//! A replica of the partition, with its log, cleaner and clock, and the handlers for its events.
//!
//! Every input is one step, which enters through `step.rs`.

use fencepost_terms::variants::{ClampRule, ClientHorizon, HorizonRule, RoundAbort};
use serde::{Deserialize, Serialize};
use smallvec::SmallVec;

use super::Setting;
use super::batch::{Batch, CLIENT_BIT, Kind, NONE, Record};
use super::bounds::MAX_PRODUCERS;
use super::history::Truth;
use super::labels::{Label, Labels};
use super::log::Log;
use super::message::Msg;
use super::recovery::Moment;
use super::round::Round;
use super::snapshots::Snapshot;
use fencepost_engine::copying::clone_by_field;

/// A replica's role for the partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Role {
    /// The replica serves producers and consumers.
    Leader,
    /// The replica fetches from the leader.
    Follower,
}

/// A log's environment: topic settings, client state, and the counters that the bounds limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct World {
    /// The epoch that each producer's client currently uses.
    pub epochs: [u8; MAX_PRODUCERS],
    /// The number of segment rolls so far.
    pub rolls: u8,
    /// The number of truncations so far, including crashes that lost the end of the log.
    pub cuts: u8,
    /// The number of changes to `cleanup.policy` so far.
    pub policies: u8,
    /// The number of times that the cleaner's checkpoint has been lost.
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
    pub pairs: SmallVec<(u8, u8), 2>,
    /// The producer snapshots in offset order. Those at or below the log start offset are left out, because Kafka deletes
    /// them before it loads one.
    pub snapshots: SmallVec<Snapshot, 0>,
    /// True if the cleaner has failed on this log since it started.
    pub(crate) has_failed: bool,
    /// The topic settings, client state and event counters.
    pub world: World,
    /// Ghost state: the history that compaction removes from the log.
    pub truth: Truth,
    /// Ghost state: the properties that this replica's steps have violated, one bit each.
    pub wrong: u32,
}

clone_by_field!(Broker: log, round, clock, role, replicated, has_failed, world, truth, wrong; lists: pairs, snapshots);

/// The outputs of one step of a replica.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Effect {
    /// The response to the sender, or a message to the other replica.
    pub sends: Option<Msg>,
    /// The coverage labels that the step reached.
    pub labels: Labels,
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
            snapshots: SmallVec::new(),
            has_failed: false,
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

    /// Brings the snapshots and the write times up to date after a local event.
    #[inline]
    pub(super) fn tidy_snapshots(&mut self, setting: &Setting) {
        if setting.bounds.snapshots {
            let start = self.log.start;
            self.snapshots.retain(|snapshot| snapshot.offset > start);
            // A replay takes each producer's last write time from the batches.
            if setting.bounds.expiry.is_some() {
                self.log.times.resize(self.log.end.into(), self.clock);
            }
        }
    }

    pub(crate) fn roll(&mut self, setting: &Setting) {
        self.log.roll(self.clock);
        self.world.rolls += 1;
        if setting.bounds.snapshots {
            self.take_snapshot();
        }
    }

    pub(super) fn lose_end(&mut self, setting: &Setting, to: u8, labels: &mut Labels) {
        // Without stored snapshots, the state below the lost records is unknown, so this crash loses the snapshots.
        self.load(setting, to, !setting.bounds.snapshots, labels);
        self.world.cuts += 1;
    }

    pub(super) fn switch_policy(&mut self) {
        // A round can run only on a compacted topic, so this change aborts it (`LogManager#updateTopicConfig`).
        self.round = None;
        self.world.compacts = !self.world.compacts;
        self.world.policies += 1;
    }

    pub(crate) fn expire_producers(&mut self, setting: &Setting, labels: &mut Labels) {
        self.log.expire_producers(setting.bounds.expiry, self.clock);
        labels.mark(Label::Expired);
    }

    pub(super) fn delete_oldest(&mut self, labels: &mut Labels) {
        labels.mark(Label::SegmentDeleted);
        self.log.delete_oldest();
    }

    pub(super) fn write_other(&mut self, setting: &Setting) {
        self.world.other += 1;
        self.world.other_writes += u8::from(setting.bounds.other_writes.is_some());
    }

    /// Becomes a follower, and returns the message that elects the other replica.
    pub(super) fn resign(&mut self) -> Msg {
        self.role = Role::Follower;
        self.world.elected = true;
        Msg::Elect { epochs: self.world.epochs }
    }

    /// Becomes the leader, whose clients have these producer epochs.
    pub(crate) fn lead(&mut self, epochs: [u8; MAX_PRODUCERS], labels: &mut Labels) {
        labels.mark(Label::Elected);
        self.role = Role::Leader;
        self.replicated = 0;
        self.world.epochs = epochs;
        self.world.elected = true;
        self.log.raise_high(self.log.end);
    }

    /// Records the follower's position, and returns the first batch that it lacks.
    pub(super) fn serve_follower(&mut self, from: u8) -> Option<Batch> {
        self.replicated = from;
        self.log.batches.iter().find(|batch| batch.last() >= from).map(|batch| self.log.in_response(batch))
    }

    fn append(&mut self, setting: &Setting, batch: Batch, labels: &mut Labels) {
        assert!(batch.base >= self.log.end, "the batches of a log do not overlap");
        self.log.append(&setting.rules, setting.bugs, batch, self.clock, labels);
        if setting.bounds.records_times() {
            self.log.times.resize(self.log.end.into(), self.clock);
        }
        self.drop_unused_times(setting);
        if !setting.bounds.lagging && self.role == Role::Leader {
            self.log.raise_high(self.log.end);
        }
    }

    pub(crate) fn write(&mut self, setting: &Setting, producer: u8, records: &[Record], labels: &mut Labels) {
        let transactional = producer != 0 && !setting.bounds.idempotent;
        let kind = if transactional { Kind::Transactional } else { Kind::Plain };
        let epoch = if producer == 0 { 0 } else { self.world.epochs[usize::from(producer - 1)] };
        self.append(setting, Batch::data(self.log.end, kind, producer, epoch, records), labels);
    }

    pub(super) fn write_stamped(&mut self, setting: &Setting, key: u8, labels: &mut Labels) {
        let mut batch = Batch::data(self.log.end, Kind::Plain, 0, 0, &[Record { key, tombstone: true }]);
        match setting.rules.client_horizon {
            // In the `record-header` variant, the cleaner ignores a client's delete horizon flag, and clears it when it
            // adds its own record header.
            ClientHorizon::Kept if setting.rules.tombstones == HorizonRule::RecordHeader => batch.horizon = CLIENT_BIT,
            ClientHorizon::Kept => {
                labels.mark(Label::HorizonFromClient);
                batch.horizon = 1;
            }
            ClientHorizon::Cleared => labels.mark(Label::HorizonCleared),
        }
        self.append(setting, batch, labels);
    }

    pub(crate) fn end_transaction(&mut self, setting: &Setting, producer: u8, commit: bool, labels: &mut Labels) {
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
        self.append(setting, Batch::marker(self.log.end, commit, producer, epoch), labels);
    }

    pub(crate) fn crash(&mut self, setting: &Setting, moment: Moment, replays: bool, labels: &mut Labels) {
        match (&self.round, moment) {
            (None, _) => labels.mark(Label::CrashIdle),
            (Some(round), Moment::Between) if round.is_mapped() && !round.has_group() => {
                labels.mark(Label::CrashUnchecked);
            }
            _ => {}
        }
        if replays {
            labels.mark(Label::Replayed);
        }
        self.load(setting, self.log.end, replays, labels);
    }

    /// Restarts the broker after a crash that lost the log from offset `lost` on.
    fn load(&mut self, setting: &Setting, lost: u8, replays: bool, labels: &mut Labels) {
        self.restart_cleaner();
        let end = self.log.end;
        self.log.recover_end(lost, self.clock);
        self.log.reindex_active_segment();
        if setting.bounds.snapshots {
            self.reload_after_crash(setting, !replays);
        } else if replays || self.log.active() <= self.log.start {
            // When Kafka loads a log, it deletes the producer snapshots at or below the log start offset.
            self.log.rebuild_from_batches(&setting.rules, labels);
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
            self.after_cut(clamps, labels);
        }
    }

    /// Truncates the log to offset `to` (`LogManager#truncateTo`).
    pub(crate) fn truncate(&mut self, setting: &Setting, to: u8, labels: &mut Labels) {
        let clamps = self.world.compacts && to < self.log.active() || setting.rules.clamp == ClampRule::Always;
        let shrinks = self.log.batches_of(self.log.segment_of(to)).any(|batch| batch.next() > to);
        let by_file = [setting.rules.tombstones, setting.rules.markers].contains(&HorizonRule::SegmentMtime);
        // A round reads only inactive segments, so Kafka aborts it only if the truncation reaches one of them.
        if to < self.log.active() || setting.rules.round_abort == RoundAbort::Always && to < self.log.end {
            self.round = None;
        }
        if !setting.bounds.snapshots {
            self.log.truncate(&setting.rules, to, self.clock);
        } else if to < self.log.end {
            self.log.drop_from(to, self.clock);
            self.reload_after_truncation(setting);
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
        self.after_cut(clamps, labels);
        self.world.cuts += 1;
    }

    /// Updates the cleaner's state after the log lost its end. If `clamps` is true, the cleaner's checkpoint is lowered
    /// to the active segment's base offset.
    fn after_cut(&mut self, clamps: bool, labels: &mut Labels) {
        let active = self.log.active();
        match self.log.checkpoint {
            NONE => {}
            checkpoint if checkpoint <= active => labels.mark(Label::TruncatedAbove),
            _ if clamps => {
                labels.mark(Label::Truncated);
                self.log.checkpoint = active;
            }
            _ => labels.mark(Label::TruncatedUnclamped),
        }
        // The variants that checkpoint past cleaning rounds in `pairs` must also discard the entries above the
        // truncation.
        if clamps {
            self.pairs.retain(|(first_dirty, _)| *first_dirty <= active);
        }
    }

    /// Clears each producer's last write time if producers never expire, because nothing reads it then.
    fn drop_unused_times(&mut self, setting: &Setting) {
        if setting.bounds.expiry.is_none() {
            self.log.producers.iter_mut().for_each(|producer| producer.seen = 0);
        }
    }

    /// Appends a fetched batch unchanged, including its delete horizon (`docs/protocols/compaction.md` 6.1).
    pub(crate) fn follow(&mut self, setting: &Setting, batch: Option<Batch>, high: u8, labels: &mut Labels) {
        if let Some(batch) = batch.filter(|batch| batch.base >= self.log.end) {
            if batch.base > self.log.end {
                labels.mark(Label::FetchedGap);
            }
            if batch.horizon != 0 {
                labels.mark(Label::FetchedStamped);
            }
            self.append(setting, self.log.as_indexed(setting, batch), labels);
        }
        self.log.raise_high(high.min(self.log.end));
    }
}
