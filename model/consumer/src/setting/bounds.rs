//! The initial state and bounds of a configuration, and the `Setting` that combines them with rules and a mutant.

use crate::log::{Epoch, Offset, UNDEFINED};
use crate::message::{MAX_BROKERS, NOBODY, Spec, Target};

/// The initial state, in which broker A leads. It matches the state after the `setup` section of an exported trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Start {
    /// The initial leader epoch.
    pub epoch: Epoch,
    /// The log end offset of each broker. All records have the initial epoch, and no log is longer than A's.
    pub ends: [u8; MAX_BROKERS],
    /// True if A is the only ISR member, so its whole log is committed.
    pub alone: bool,
    /// The high watermark. If `alone` is true, A uses its log end offset instead.
    pub high: u8,
    /// The number of records that the consumer has already read.
    pub read: u8,
    /// The group's committed offset and epoch, for a consumer that has not read anything yet.
    pub committed: Option<(Offset, Epoch)>,
    /// An offset and epoch that the application has stored outside Kafka, and can seek to.
    pub stored: Option<(Offset, Epoch)>,
}

/// The parts of its position that the application commits or stores.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Commits {
    /// The offset and its leader epoch.
    Pair,
    /// The offset without its leader epoch (KAFKA-19902).
    OffsetAlone,
}

/// The initial state, the settings, and the limits on the events in one path.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(clippy::struct_excessive_bools, reason = "each says whether one kind of thing happens at all")]
pub struct Bounds {
    /// The number of brokers: 2 or 3.
    pub brokers: u8,
    /// The initial state of the logs and the consumer.
    pub start: Start,
    /// The `auto.offset.reset` policy. `None` stands for `none`.
    pub reset: Option<Spec>,
    /// True for `isolation.level=read_committed`.
    pub read_committed: bool,
    /// True for the message format before 0.11: records have no leader epoch, and brokers have no epoch cache.
    pub old_format: bool,
    /// True if the brokers lack version 3 of `OffsetsForLeaderEpoch`.
    pub old_brokers: bool,
    /// The preferred read replica that the leader redirects the consumer to, or [`NOBODY`].
    pub preferred: u8,
    /// The maximum number of clean elections.
    pub clean: u8,
    /// The maximum number of unclean elections.
    pub unclean: u8,
    /// The brokers that can win an unclean election, as one bit per broker.
    pub elected: u8,
    /// True if a broker learns of its election in a separate, later step.
    pub late_hearing: bool,
    /// The maximum number of times that each broker copies the leader's log.
    pub follows: [u8; MAX_BROKERS],
    /// The maximum number of batches that each broker appends.
    pub appends: [u8; MAX_BROKERS],
    /// The number of records per batch.
    pub batch: u8,
    /// The maximum log end offset.
    pub offsets: u8,
    /// 1 if the topic can be deleted and recreated, otherwise 0.
    pub recreations: u8,
    /// 1 if a producer can write a transaction, otherwise 0.
    pub transactions: u8,
    /// The maximum number of metadata responses that the consumer receives.
    pub metadata: u8,
    /// The maximum number of metadata responses that are older than the consumer's own metadata.
    pub stale: u8,
    /// The maximum number of times that a back-off or request timeout elapses.
    pub elapses: u8,
    /// The maximum number of lost connections.
    pub fails: u8,
    /// The maximum number of seeks by the application.
    pub seeks: u8,
    /// The destinations that the application can seek to.
    pub targets: &'static [Target],
    /// The maximum number of times that the application commits or stores its position.
    pub commits: u8,
    /// Selects if a commit includes the leader epoch.
    pub committed: Commits,
    /// The maximum number of application restarts.
    pub restarts: u8,
    /// True to count the records that are missed or read twice.
    pub counts: bool,
    /// True to send metadata as messages. The comparison with Stateright's `ActorModel` needs this, because its actors
    /// see only their own state.
    pub told_by_message: bool,
    /// True if the application has called `seekToEnd` at the start. With `None`, it has if it can also seek there later.
    pub starts_at_end: Option<bool>,
    /// The budgets among `follows`, `metadata` and `elapses` that no step uses up, one bit each. A retry then leads back to an earlier state.
    pub uncounted: u8,
}

impl Bounds {
    /// Two brokers that share one record, which the consumer has read, and one unclean election.
    pub const BASE: Self = Self {
        brokers: 2,
        start: Start { epoch: 0, ends: [1, 1, 0], alone: true, high: 1, read: 1, committed: None, stored: None },
        reset: Some(Spec::Earliest),
        read_committed: false,
        old_format: false,
        old_brokers: false,
        preferred: NOBODY,
        clean: 0,
        unclean: 1,
        elected: 0b111,
        late_hearing: false,
        follows: [0; MAX_BROKERS],
        appends: [1, 1, 0],
        batch: 1,
        offsets: 8,
        recreations: 0,
        transactions: 0,
        metadata: 1,
        stale: 0,
        elapses: 2,
        fails: 0,
        seeks: 0,
        targets: &[],
        commits: 0,
        committed: Commits::Pair,
        restarts: 0,
        counts: false,
        told_by_message: false,
        starts_at_end: None,
        uncounted: 0,
    };

    /// True if the application has called `seekToEnd` before the first step.
    pub(crate) fn has_sought_end(&self) -> bool {
        self.starts_at_end.unwrap_or_else(|| self.targets.contains(&Target::End))
    }

    /// True if the consumer starts with the partition assigned but has read nothing.
    #[must_use]
    pub fn starts_unread(&self) -> bool {
        self.start.read == 0
    }

    /// Returns the offset after the last record that the consumer has read at the start.
    #[must_use]
    pub fn read_up_to(&self) -> Offset {
        self.start.read.cast_signed()
    }

    /// Returns the epoch that a client sees on a record appended in `epoch`. It is undefined in the old message format.
    #[must_use]
    pub fn visible(&self, epoch: Epoch) -> Epoch {
        if self.old_format { UNDEFINED } else { epoch }
    }
}

/// Returns an initial state in which A has `a` records, B has `b`, and the consumer has read `read`.
pub(crate) const fn read(a: u8, b: u8, read: u8) -> Start {
    Start { epoch: 0, ends: [a, b, 0], alone: true, high: a, read, committed: None, stored: None }
}

/// The seeks that can follow an exception: to the divergent offset with or without its epoch, or to the beginning if
/// that offset is unknown.
pub(crate) const REACTS: &[Target] = &[Target::Beginning, Target::Divergence, Target::DivergenceOffset];

/// Bounds in which the new leader lacks a record that the consumer has read (scenario S20).
pub(crate) const LOST: Bounds =
    Bounds { start: read(2, 1, 2), appends: [1, 2, 0], metadata: 2, stale: 1, ..Bounds::BASE };
/// The topic is deleted and recreated.
pub(crate) const RECREATED: Bounds = Bounds {
    start: read(2, 2, 2),
    unclean: 1,
    recreations: 1,
    appends: [2, 2, 0],
    metadata: 2,
    stale: 1,
    ..Bounds::BASE
};
