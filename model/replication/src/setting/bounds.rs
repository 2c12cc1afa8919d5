//! The bounds that make the model finite.

use crate::log::MAX_BROKERS;

/// Selects how metadata reaches the brokers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Metadata {
    /// A broker reads the controller's log directly, and can advance to any later record in one step.
    Log,
    /// The controller sends each record to each broker as a message, and brokers ignore outdated ones.
    ///
    /// The actors reach the same states as with [`Self::Log`], but more messages are in flight. This mode exists for
    /// the comparison with Stateright's `ActorModel`, in which an actor can only read its own state.
    Messages,
}

/// The initial state of the cluster. An exported trace reaches it through its setup steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Start {
    /// The leader in epoch 0. The preferred replica is always broker 0.
    pub leader: u8,
    /// The number of records from epoch 0. Every ISR member has them, below its high watermark.
    pub records: u8,
    /// The initial ISR, as a bit mask. Other brokers start without the partition's metadata.
    pub isr: u8,
    /// True if the initial high watermarks are already checkpointed.
    pub checkpointed: bool,
}

/// The size of the cluster, and limits on each kind of event on a path. Sets of brokers are bit masks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(clippy::struct_excessive_bools, reason = "each flag enables one kind of event")]
pub struct Bounds {
    /// The number of brokers, from 1 to 4.
    pub brokers: u8,
    /// The topic's `min.insync.replicas`.
    pub min_isr: u8,
    /// True if the controller tracks eligible leader replicas (KIP-966).
    pub elr: bool,
    /// The initial state.
    pub start: Start,
    /// The number of records that each broker may append as the leader, in addition to the initial ones.
    pub writes: [u8; MAX_BROKERS],
    /// The maximum log end offset.
    pub offsets: u8,
    /// The leader epoch at which the controller stops starting elections. A broker restart can still cause one.
    pub epochs: u8,
    /// The maximum number of preferred leader elections.
    pub preferred: u8,
    /// The maximum number of elections that make an arbitrary ISR member the leader.
    pub chosen: u8,
    /// The maximum number of unclean elections.
    pub unclean: u8,
    /// The maximum number of times that the controller fences a broker.
    pub fences: u8,
    /// The brokers that the controller may fence.
    pub fenced: u8,
    /// The maximum number of times that the controller unfences a broker.
    pub unfences: u8,
    /// The maximum number of controlled shutdowns.
    pub shutdowns: u8,
    /// The maximum number of crashes and clean stops of each broker.
    pub crashes: [u8; MAX_BROKERS],
    /// The brokers that may stop cleanly instead of crashing.
    pub stops: u8,
    /// The brokers that may restart with a damaged `leader-epoch-checkpoint` file.
    pub damages: u8,
    /// True if a stopped broker may restart.
    pub restarts: bool,
    /// The brokers that may lose unflushed records in a crash.
    pub lossy: u8,
    /// The offset below which records are flushed, and so survive every crash.
    pub flushed: u8,
    /// The maximum number of request timeouts at each broker.
    pub fails: [u8; MAX_BROKERS],
    /// The maximum number of times that `replica.lag.time.max.ms` elapses at each leader.
    pub shrinks: u8,
    /// True if a delayed fetch may reach its maximum wait time.
    pub expires: bool,
    /// True if a running broker may checkpoint its high watermark. Otherwise, only a clean stop does so.
    pub checkpoints: bool,
    /// The maximum number of metadata records that a broker applies in one step.
    pub batch: u8,
    /// Selects how metadata reaches the brokers.
    pub metadata: Metadata,
    /// The brokers that append batches of two records. The others append batches of one.
    pub pairs: u8,
    /// The brokers with a message format before 0.11. Their records have no leader epoch, and they keep no epoch cache.
    pub old_formats: u8,
    /// The brokers that may move their replica to another disk, once each.
    pub moves: u8,
    /// The maximum number of times that each future replica's disk goes offline.
    pub outages: u8,
    /// A leader reads a fetch and records its position in two steps.
    pub split_fetches: bool,
    /// The `AlterPartition` requests that each broker can resend.
    pub resends: u8,
    /// The followers that can restart before the controller notices, one bit each.
    pub unnoticed: u8,
    /// A registration says if the broker stopped cleanly. Otherwise, every restart counts as unclean.
    pub clean_starts: bool,
    /// A broker also checkpoints a high watermark that has not changed.
    pub idle_checkpoints: bool,
    /// No leader epoch is reserved for a restart. The controller drops a registration for which none is left.
    pub counts_epochs: bool,
    /// A state is quiescent even if the bounds allow further faults and writes.
    pub settles: bool,
    /// A leader whose ISR is below the minimum still appends, for a producer with `acks=1`.
    pub acks_one: bool,
}

impl Bounds {
    /// Two brokers and one record, without elections or faults.
    pub const BASE: Self = Self {
        brokers: 2,
        min_isr: 1,
        elr: false,
        start: Start { leader: 0, records: 0, isr: 0b11, checkpointed: false },
        writes: [1, 0, 0, 0],
        offsets: 8,
        epochs: 6,
        preferred: 0,
        chosen: 0,
        unclean: 0,
        fences: 0,
        fenced: 0b1111,
        unfences: 0,
        shutdowns: 0,
        crashes: [0; MAX_BROKERS],
        stops: 0,
        damages: 0,
        restarts: true,
        lossy: 0,
        flushed: 0,
        fails: [0; MAX_BROKERS],
        shrinks: 0,
        expires: false,
        checkpoints: false,
        batch: u8::MAX,
        metadata: Metadata::Log,
        pairs: 0,
        old_formats: 0,
        moves: 0,
        outages: 0,
        split_fetches: false,
        resends: 0,
        unnoticed: 0,
        clean_starts: false,
        idle_checkpoints: false,
        counts_epochs: false,
        settles: false,
        acks_one: false,
    };

    /// [`Self::BASE`] with three brokers and a `min.insync.replicas` of 2.
    pub const THREE: Self = Self {
        brokers: 3,
        min_isr: 2,
        start: Start { leader: 0, records: 0, isr: 0b111, checkpointed: false },
        ..Self::BASE
    };

    /// Returns `min.insync.replicas`, limited to the number of replicas as in Kafka.
    #[must_use]
    pub fn effective_min_isr(&self) -> u32 {
        u32::from(self.min_isr.min(self.brokers))
    }

    /// True if a fetch can take two steps, a proposal can be resent, or a restart can be clean or go unnoticed.
    #[must_use]
    pub fn has_further_steps(&self) -> bool {
        self.split_fetches || self.resends > 0 || self.unnoticed != 0 || self.clean_starts
    }

    /// False if the initial ISR is too small for the high watermark to rise. The initial records are then produced with
    /// `acks=1`.
    #[must_use]
    pub fn starts_committed(&self) -> bool {
        self.start.isr.count_ones() >= self.effective_min_isr()
    }
}

#[must_use]
pub const fn led_by(leader: u8, records: u8, isr: u8) -> Start {
    Start { leader, records, isr, checkpointed: false }
}

/// Bounds in which a follower truncates and then becomes the leader (scenario S1).
pub(crate) const LOST_MESSAGE: Bounds =
    Bounds { chosen: 2, fences: 1, epochs: 3, writes: [1, 0, 0, 0], ..Bounds::BASE };
/// Bounds in which a response arrives after its sender has become the leader again (scenario S13).
pub(crate) const LATE_RESPONSE: Bounds = Bounds {
    start: led_by(2, 0, 0b111),
    preferred: 2,
    chosen: 1,
    epochs: 3,
    writes: [0, 1, 1, 0],
    offsets: 1,
    ..Bounds::THREE
};
