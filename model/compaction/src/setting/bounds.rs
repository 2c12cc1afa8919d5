//! The bounds that make the model finite.

/// The maximum number of keys in a configuration.
pub const MAX_KEYS: usize = 3;
/// The maximum number of producers with an id in a configuration.
pub const MAX_PRODUCERS: usize = 2;

/// Selects how many steps a cleaning round takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Grain {
    /// A whole round is one step.
    Atomic,
    /// The start, the offset map, each group's swap and the checkpoint are separate steps.
    Steps,
}

/// A consumer's `isolation.level`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Isolation {
    /// The consumer receives all records below the high watermark.
    ReadUncommitted,
    /// The consumer receives the records below the last stable offset, except for aborted ones.
    ReadCommitted,
}

/// The topic's settings, and limits on each kind of event on a path. Times are in ticks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(clippy::struct_excessive_bools, reason = "each flag enables one kind of event")]
pub struct Bounds {
    /// The maximum log end offset.
    pub offsets: u8,
    /// The number of distinct keys.
    pub keys: u8,
    /// The number of keys that can get a tombstone, starting with key 0.
    pub deletable: u8,
    /// True if clients write values. Otherwise, they write only tombstones.
    pub values: bool,
    /// True if a producer without an id writes.
    pub plain: bool,
    /// The number of producers with an id.
    pub producers: u8,
    /// True if the producers with an id are only idempotent and use no transactions.
    pub idempotent: bool,
    /// True if a transaction may end without having written to this partition.
    pub empty_transactions: bool,
    /// The transaction protocol version, 1 or 2. In version 2, each marker bumps the producer epoch (KIP-890).
    pub protocol: u8,
    /// True if a non-transactional batch may have two records, for keys 0 and 1.
    pub pairs: bool,
    /// True if clients may write records without a key.
    pub unkeyed: bool,
    /// True if a client may write a tombstone with its own delete horizon (docs/findings/horizon-of-a-client.md).
    pub client_horizons: bool,
    /// The maximum number of segment rolls.
    pub rolls: u8,
    /// True if the high watermark advances in a separate step. Otherwise, it advances with each append.
    pub lagging: bool,
    /// The clock's last tick. The clock starts at 1.
    pub clock: u8,
    /// The initial `delete.retention.ms`.
    pub retention: u8,
    /// The value to which `delete.retention.ms` may change, if any.
    pub altered: Option<u8>,
    /// The topic's `min.compaction.lag.ms`.
    pub min_lag: u8,
    /// The topic's `max.compaction.lag.ms`, if set. Like [`patience`](Self::patience), it requires a single replica,
    /// because the model's follower does not copy write times.
    pub max_lag: Option<u8>,
    /// The topic's `min.cleanable.dirty.ratio`, in per cent.
    pub dirty_percent: u8,
    /// The maximum number of dirty batches in a second log that competes for the cleaner, or 0 for no such log.
    pub other: u8,
    /// The maximum number of writes to another partition's log that competes for the cleaner thread, or `None` for no
    /// limit.
    pub other_writes: Option<u8>,
    /// The age above which `every-record-cleaned` (L7) reports an uncleaned record. `None` disables that property.
    pub patience: Option<u8>,
    /// The smallest offset map size, in keys.
    pub map_least: u8,
    /// The largest offset map size, in keys. Each round picks a size from `map_least` to `map_most`.
    pub map_most: u8,
    /// The maximum number of batches in a group of segments that the cleaner merges.
    pub capacity: u8,
    /// True if every batch has an offset index entry, so that the cleaner starts reading at the first dirty offset.
    /// Otherwise, it starts at the base of that offset's segment.
    pub indexed: bool,
    /// Selects how many steps a cleaning round takes.
    pub grain: Grain,
    /// True if a round may be aborted between its steps.
    pub aborts: bool,
    /// True if the broker may crash without losing records. With [`Grain::Steps`], it may also crash during a swap.
    pub crashes: bool,
    /// True if a crash may lose the producer snapshots, so that recovery replays the log.
    pub replays: bool,
    /// The maximum number of log truncations.
    pub truncations: u8,
    /// The maximum number of crashes that lose the end of the log.
    pub losses: u8,
    /// The maximum number of times that `cleanup.policy` switches between `compact` and `delete`.
    pub policies: u8,
    /// The maximum number of times that the cleaner's checkpoint file is lost.
    pub forgets: u8,
    /// The broker's `producer.id.expiration.ms`, or `None` if producers never expire.
    pub expiry: Option<u8>,
    /// True if `cleanup.policy` is `compact,delete`, so that retention may delete the oldest segment.
    pub deletes: bool,
    /// True if `DeleteRecords` may move the log start to any offset up to the high watermark.
    pub deletes_records: bool,
    /// The consumer's isolation level, or `None` for no consumer.
    pub reader: Option<Isolation>,
    /// The number of replicas, 1 or 2.
    pub replicas: u8,
    /// True if the second replica runs its own cleaner and clock, and rolls its own segments.
    pub follower_cleans: bool,
    /// True if the leadership may move to the second replica.
    pub elects: bool,
    /// True to check that tombstones and markers are eventually removed (`tombstone-removed`, `marker-removed` and
    /// `idle-log-drops-tombstones`).
    pub watch: bool,
    /// True to check in every state that a cleaning round without dirty records would change nothing
    /// (`idle-round-changes-nothing`).
    pub idempotence: bool,
    /// True if the replica stores producer snapshots. Otherwise a truncation rebuilds the producers from the log alone.
    pub snapshots: bool,
    /// True if a truncation removes only records above the high watermark, as it does after a clean election.
    pub above_watermark: bool,
    /// True if truncations, policy changes and DeleteRecords can happen during a cleaning round.
    pub round_events: bool,
    /// Where a story's events end: the log end offset, the clocks of A and B, and the number of truncations. A clock
    /// starts at 1, so zeros mean that the budgets decide.
    pub idle_at: [u8; 4],
}

impl Bounds {
    /// One key, one producer without an id, two segment rolls, an offset map that never fills, and single-step rounds.
    pub const BASE: Self = Self {
        offsets: 4,
        keys: 1,
        deletable: 1,
        values: true,
        plain: true,
        producers: 0,
        idempotent: false,
        empty_transactions: false,
        protocol: 2,
        pairs: false,
        unkeyed: false,
        client_horizons: false,
        rolls: 2,
        lagging: false,
        clock: 4,
        retention: 2,
        altered: None,
        min_lag: 0,
        max_lag: None,
        dirty_percent: 0,
        other: 0,
        other_writes: None,
        patience: None,
        map_least: 3,
        map_most: 3,
        capacity: 1,
        indexed: true,
        grain: Grain::Atomic,
        aborts: false,
        crashes: false,
        replays: false,
        truncations: 0,
        losses: 0,
        policies: 0,
        forgets: 0,
        expiry: None,
        deletes: false,
        deletes_records: false,
        reader: None,
        replicas: 1,
        follower_cleans: false,
        elects: false,
        watch: false,
        idempotence: false,
        snapshots: false,
        above_watermark: false,
        round_events: false,
        idle_at: [0; 4],
    };

    /// Returns true if these bounds require the log to record write times.
    #[must_use]
    pub fn asks_for_times(&self) -> bool {
        self.max_lag.is_some() || self.patience.is_some()
    }

    /// True if the log must store write times: for the lags, or to rebuild the producers' timestamps.
    pub(crate) fn records_times(&self) -> bool {
        self.asks_for_times()
            || self.min_lag > 0 && self.truncations + self.losses > 0
            || self.expiry.is_some() && self.crashes
    }

    /// [`Self::BASE`] with an offset map that holds only one key, so that rounds can be partial.
    pub const PARTIAL: Self = Self { map_least: 1, map_most: 1, ..Self::BASE };

    /// [`Self::BASE`] with a transactional producer and room for one more record.
    pub const TRANSACTION: Self = Self { producers: 1, offsets: 5, ..Self::BASE };
}
