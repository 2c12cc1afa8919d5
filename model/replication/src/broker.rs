//! A broker's durable and volatile state, and the context in which it handles an event.
//!
//! [`leader`](super::leader) and [`follower`](super::follower) implement the two roles. [`metadata`](super::metadata)
//! switches between them.

use fencepost_terms::variants::EpochMark;
use serde::{Deserialize, Serialize};
use smallvec::SmallVec;

use super::Setting;
use super::controller::{NOBODY, bit};
use super::epochs::Epochs;
use super::future_replica::Future;
use super::labels::{Label, Labels};
use super::log::{Epoch, Log, MAX_BROKERS, MAX_OFFSETS, Offset, Record, UNDEFINED};
use super::message::Msg;
use super::monitor::rounds;
use super::mutant::Mutant;
use super::replica_state::{Entry, Parked, Phase, Remote, Role};
use super::split_fetch::ReadFetches;

/// One broker's replica of the partition. Sets of brokers and sets of offsets are bit masks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[allow(clippy::struct_excessive_bools, reason = "the flags are independent")]
pub struct Broker {
    // Durable state, which survives a crash.
    /// The replica's records.
    pub log: Log,
    /// The leader epoch cache. The model writes every change to disk at once.
    pub epochs: Epochs,
    /// The high watermark stored in `replication-offset-checkpoint`.
    pub checkpoint: Offset,
    /// True if the broker is down after a clean shutdown.
    pub clean: bool,
    /// With `refetches_tail`: the offset from which the log was recovered after a crash, or [`UNDEFINED`] if a leader has
    /// confirmed it since.
    pub unverified: Offset,
    /// The future replica: a copy on another disk that will replace `log`.
    pub future: Future,

    // Volatile state.
    /// True while the broker's process is running.
    pub up: bool,
    /// The replica's high watermark.
    pub high: Offset,
    /// The broker epoch, which increases with each restart.
    pub broker_epoch: u8,
    /// The index of the last metadata record that the broker applied, or 0 if it has applied none.
    pub index: u8,
    /// The partition epoch in the last metadata record that the broker applied.
    pub image_epoch: Epoch,
    /// The brokers that are fenced or shutting down, according to this broker's metadata.
    pub inactive: u8,
    /// The brokers that are fenced, according to this broker's metadata.
    pub fenced: u8,
    /// Each broker's epoch, according to this broker's metadata.
    pub broker_epochs: [u8; MAX_BROKERS],
    /// The broker's role for the partition.
    pub role: Role,
    /// The partition's leader according to this broker's metadata, or [`NOBODY`].
    pub leader: u8,
    /// The latest leader epoch that the broker has applied.
    pub leader_epoch: Epoch,
    /// The latest partition epoch, taken from metadata or from an `AlterPartition` response.
    pub partition_epoch: Epoch,

    // Leader state.
    /// The log end offset at which the current leader epoch began.
    pub epoch_start: Offset,
    /// The ISR that the controller has confirmed.
    pub isr: u8,
    /// The ISR that the leader has proposed to the controller, or 0 if no proposal is pending.
    pub pending: u8,
    /// True while an `AlterPartition` request is waiting for its response.
    pub in_flight: bool,
    /// The leader's view of each follower, indexed by broker id.
    pub remotes: [Remote; MAX_BROKERS],
    /// The delayed fetches. They are kept sorted, so that their arrival order does not distinguish states.
    pub parked: [Parked; MAX_BROKERS],
    /// The last offset of each batch whose producer is waiting for an acknowledgement.
    pub waiting: u8,
    /// The fetches that the leader has read but not yet recorded.
    pub(crate) fetches: ReadFetches,
    /// The number of the open connection to the controller, which is also the number of timeouts so far.
    pub connection: u8,
    /// The proposal that waits for its response, if it can still time out.
    pub request: Option<Msg>,

    // Follower state.
    /// The replica fetcher's state for the partition.
    pub entry: Entry,
    /// For each broker, 1 plus the value of `round` when the pending request to it was sent, or 0 if none is pending.
    pub outstanding: [u8; MAX_BROKERS],
    /// The number of request timeouts and crashes so far. It identifies the fetcher's current connection.
    pub round: u8,

    // Counters that the bounds limit.
    /// The number of records that this broker has appended as a leader.
    pub written: u8,
    /// The number of crashes and clean stops.
    pub crashes: u8,
    /// The number of times that `replica.lag.time.max.ms` has elapsed on this broker.
    pub lags: u8,

    // Ghost state, which only the monitor writes and only the properties read.
    /// The record that this broker committed at each offset while it was the leader. Properties such as
    /// `leader-has-committed` read it.
    pub committed: [Record; MAX_OFFSETS],
    /// The offsets in `committed` that the broker also acknowledged to a producer, for `no-acked-record-lost`.
    pub acked: u8,
    /// The properties that this broker's steps have violated, one bit each.
    pub wrong: u8,
    /// True if a crash has made this broker lose records.
    pub lost: bool,
}

/// The outputs of one step of a broker.
#[derive(Clone, Debug, Default)]
#[cfg_attr(test, derive(PartialEq))]
pub struct Effect {
    /// The messages to send, each with its destination. They can include responses to fetches that were delayed
    /// earlier.
    pub sends: SmallVec<(u8, Msg), 2>,
    /// The coverage labels that the step reached.
    pub labels: Labels,
    /// Each truncation below the high watermark, as the target offset and the previous high watermark.
    pub below_high: SmallVec<(Offset, Offset), 2>,
    /// The batches that were acknowledged to their producers, with one bit at each batch's last offset.
    pub acked: u8,
    /// The batches that failed with `NOT_ENOUGH_REPLICAS_AFTER_APPEND`, encoded like `acked`.
    pub too_few: u8,
    /// The batches that failed with `NOT_LEADER_OR_FOLLOWER`, encoded like `acked`.
    pub disowned: u8,
}

/// The context in which a broker handles one event.
pub(super) struct Handler<'a> {
    pub(crate) setting: &'a Setting,
    pub(crate) me: u8,
    pub(crate) broker: &'a mut Broker,
    pub(crate) effect: Effect,
}

impl Broker {
    /// Returns the initial state of broker `me`, as described by `setting.bounds.start`.
    #[must_use]
    pub fn new(setting: &Setting, me: u8) -> Self {
        let start = setting.bounds.start;
        let leads = me == start.leader;
        let mut log = Log::empty(0);
        let mut epochs = Epochs::default();
        let mut committed = [Record::NONE; MAX_OFFSETS];
        let in_sync = start.isr & bit(me) != 0;
        if in_sync {
            for (count, place) in (0..start.records).zip(&mut committed) {
                let epoch = if setting.is_old_format(start.leader) { UNDEFINED } else { 0 };
                let record = Record::written(epoch, start.leader, count, false);
                log.append(record);
                if leads && setting.bounds.starts_committed() {
                    *place = record;
                }
            }
        }
        // Mutant: `EpochNotMarked` leaves epoch 0 out of the first leader's cache until it has a record.
        let marks =
            setting.rules(me).epoch_mark == EpochMark::Election && leads && !setting.bugs.has(Mutant::EpochNotMarked);
        let keeps = !setting.is_old_format(me);
        let dated = in_sync && start.records > 0 && !setting.is_old_format(start.leader);
        if keeps && (dated || marks) {
            epochs.assign(0, 0, &mut Labels::default());
        }
        let high = if setting.bounds.starts_committed() { log.end } else { 0 };
        let remote = |broker: u8| {
            if leads && broker != me && start.isr & bit(broker) != 0 {
                Remote { end: log.end, caught_up: true, end_at_fetch: UNDEFINED, broker_epoch: 1 }
            } else {
                Remote::UNKNOWN
            }
        };
        let entry = Entry {
            phase: Phase::Fetching,
            offset: log.end,
            // A follower in an old format caches no epochs, but remembers that of the last batch that it fetched.
            last: log.iter().last().map_or(UNDEFINED, |(_, record)| record.epoch()),
            epoch: 0,
            delayed: false,
            rounds: rounds(&epochs),
        };
        let fresh = Self {
            log,
            epochs,
            checkpoint: if start.checkpointed { high } else { 0 },
            clean: false,
            unverified: UNDEFINED,
            future: Future::none(),
            up: true,
            high,
            broker_epoch: 1,
            index: 0,
            image_epoch: UNDEFINED,
            inactive: 0,
            fenced: 0,
            broker_epochs: [0; MAX_BROKERS],
            role: Role::None,
            leader: NOBODY,
            leader_epoch: UNDEFINED,
            partition_epoch: UNDEFINED,
            epoch_start: UNDEFINED,
            isr: 0,
            pending: 0,
            in_flight: false,
            remotes: [Remote::UNKNOWN; MAX_BROKERS],
            parked: [Parked::NONE; MAX_BROKERS],
            waiting: 0,
            fetches: ReadFetches::default(),
            connection: 0,
            request: None,
            entry: Entry::IDLE,
            outstanding: [0; MAX_BROKERS],
            round: 0,
            written: if leads { start.records } else { 0 },
            crashes: 0,
            lags: 0,
            committed,
            acked: 0,
            wrong: 0,
            lost: false,
        };
        if !in_sync {
            // A broker outside the initial ISR starts without the partition's metadata.
            return fresh;
        }
        Self {
            index: 1,
            image_epoch: 0,
            broker_epochs: [1; MAX_BROKERS],
            role: if leads { Role::Leader } else { Role::Follower },
            leader: start.leader,
            leader_epoch: 0,
            partition_epoch: 0,
            epoch_start: if leads { 0 } else { UNDEFINED },
            isr: if leads { start.isr } else { 0 },
            remotes: [0, 1, 2, 3].map(remote),
            entry: if leads { Entry::IDLE } else { entry },
            ..fresh
        }
    }

    /// Returns true if the broker is running and acts as the leader. The controller may already have replaced it.
    #[must_use]
    pub fn leads(&self) -> bool {
        self.up && self.role == Role::Leader
    }

    /// Returns the maximal ISR: the confirmed ISR plus any proposed additions (`docs/protocols/replication.md` 4.3).
    #[must_use]
    pub fn maximal_isr(&self) -> u8 {
        self.isr | self.pending
    }

    /// Returns the offset after the last record that this broker committed as a leader, or 0 if there is none.
    #[must_use]
    pub fn committed_end(&self) -> Offset {
        let last = self.committed.iter().rposition(|record| *record != Record::NONE);
        last.and_then(|last| Offset::try_from(last + 1).ok()).unwrap_or(0)
    }
}

impl Handler<'_> {
    /// Records a coverage label for this step.
    pub(crate) fn mark(&mut self, label: Label) {
        self.effect.labels.mark(label);
    }

    /// Queues a message for the actor `to`.
    pub(super) fn send(&mut self, to: u8, msg: Msg) {
        self.effect.sends.push((to, msg));
    }

    /// Returns the controller's actor index.
    pub(crate) fn controller(&self) -> u8 {
        self.setting.bounds.brokers
    }

    /// Sets the leader's high watermark and completes the produce requests that were waiting for it.
    pub(super) fn set_leader_high(&mut self, high: Offset) {
        self.broker.high = high;
        let ready = self.broker.waiting & below(high);
        if ready == 0 {
            return;
        }
        self.broker.waiting &= !ready;
        // If the ISR shrank after the append, fewer replicas have the records than `acks=all` promises.
        if self.broker.maximal_isr().count_ones() >= self.setting.bounds.effective_min_isr() {
            self.mark(Label::Acked);
            self.effect.acked |= ready;
        } else {
            self.mark(Label::AckedTooFew);
            self.effect.too_few |= ready;
        }
    }

    /// Returns true if this broker's metadata allows `broker` to join the ISR (`Partition#isReplicaIsrEligible`).
    pub(super) fn is_eligible(&self, broker: u8) -> bool {
        // A fenced or stopping broker could not take over as leader, and would hold the high watermark back.
        self.broker.inactive & bit(broker) == 0 && self.fetched_since_restart(broker)
    }

    /// Returns true if the last fetch of `broker` had the broker epoch that this broker's metadata has for it.
    pub(super) fn fetched_since_restart(&self, broker: u8) -> bool {
        let place = usize::from(broker);
        // A fetch from before the follower's last restart proves nothing, because the restart may have lost records.
        // Mutant: `BrokerEpochUnchecked` accepts a fetch with any broker epoch.
        let fetched = self.broker.remotes[place].broker_epoch;
        fetched == self.broker.broker_epochs[place]
            || fetched != 0 && self.setting.bugs.has(Mutant::BrokerEpochUnchecked)
    }
}

/// Returns a bit mask of the offsets below `offset`.
#[must_use]
pub fn below(offset: Offset) -> u8 {
    let shift = u32::try_from(offset).unwrap_or(0);
    1_u8.checked_shl(shift).map_or(u8::MAX, |bit| bit - 1)
}
