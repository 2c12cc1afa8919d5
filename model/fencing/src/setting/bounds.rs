//! The bounds that make the model finite.

use fencepost_terms::variants::Release;

use fencepost_engine::parts::partitions::Topics;

/// The maximum number of member ids in a configuration. Each restart of a static member uses another id.
pub const MAX_SLOTS: usize = 4;

/// Limits on the size of the group and on the events in one path. Heartbeats, responses and reconciliations need no
/// limit, because they lead to finitely many states.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bounds {
    /// The number of consumers.
    pub members: u8,
    /// The number of partitions in each topic.
    pub topics: Topics,
    /// The maximum number of changes to the target assignment.
    pub targets: u8,
    /// The maximum number of offset commits per consumer.
    pub commits: u8,
    /// True if a commit covers all of the consumer's partitions instead of one.
    pub wide_commits: bool,
    /// True if commits get responses. The default client ignores them, so most configurations omit them to save states.
    pub answers: bool,
    /// The maximum number of heartbeat timeouts per consumer.
    pub give_ups: u8,
    /// The maximum number of commit timeouts per consumer.
    pub commit_give_ups: u8,
    /// True if the client takes a new partition in a separate step, after the response that assigns it.
    pub assign_step: bool,
    /// The maximum number of offset fetches per consumer.
    pub fetches: u8,
    /// The maximum number of transactions. Only the first consumer has a producer.
    pub transactions: u8,
    /// The maximum number of coordinator fail-overs. If it is positive, responses wait for the high watermark.
    pub fail_overs: u8,
    /// The maximum number of session timeouts in the group.
    pub sessions: u8,
    /// The maximum number of rebalance timeouts in the group.
    pub rebalances: u8,
    /// The maximum number of leave requests per consumer.
    pub leaves: u8,
    /// The maximum number of times per consumer that it rejoins with the same member id after a leave.
    pub returns: u8,
    /// 1 if the first consumer can crash, otherwise 0.
    pub crashes: u8,
    /// The maximum number of restarts per static consumer. Each restart uses a new member id.
    pub restarts: u8,
    /// The maximum number of changes to the first consumer's subscription.
    pub subscriptions: u8,
    /// True if a new target waits for the assignment interval (KIP-1263).
    pub interval: bool,
    /// The consumers that are static members, as one bit per consumer.
    pub statics: u8,
    /// The number of consumers that start outside the group. They can join at any time.
    pub outside: u8,
    /// True if the first consumer never revokes a partition.
    pub stuck: bool,
    /// A second Kafka release that the coordinator can fail over to.
    pub other: Option<Release>,
    /// `group.consumer.max.size`, or 0 for no limit.
    pub max_size: u8,
    /// True to count each client's partition releases, which `held-partition-commit-accepted` (S4') needs.
    pub grip: bool,
    /// A state is quiescent even if the bounds allow further targets, faults or changes of the members.
    pub settles: bool,
    /// True if a write can survive a fail-over in which its request fails.
    pub surviving_writes: bool,
    /// True if a write can fail and be reverted. That counts against `fail_overs`.
    pub failed_writes: bool,
}

impl Bounds {
    /// Two members, two partitions, two target changes and one commit per member. This is enough to tell the commit
    /// checks apart.
    pub const BASE: Self = Self {
        members: 2,
        topics: Topics { t: 2, u: 0 },
        targets: 2,
        commits: 1,
        wide_commits: false,
        answers: false,
        give_ups: 0,
        commit_give_ups: 0,
        assign_step: false,
        fetches: 0,
        transactions: 0,
        fail_overs: 0,
        sessions: 0,
        rebalances: 0,
        leaves: 0,
        returns: 0,
        crashes: 0,
        restarts: 0,
        subscriptions: 0,
        interval: false,
        statics: 0,
        outside: 0,
        stuck: false,
        other: None,
        max_size: 0,
        grip: false,
        settles: false,
        surviving_writes: false,
        failed_writes: false,
    };

    /// Returns the slot of a consumer after `restarts` restarts. A slot is the model's member id, and indexes the
    /// coordinator's members.
    #[must_use]
    pub fn slot(&self, consumer: u8, restarts: u8) -> u8 {
        consumer + self.members * restarts
    }

    /// Returns the index of the consumer that uses the member id `slot`.
    #[must_use]
    pub fn consumer(&self, slot: u8) -> u8 {
        slot % self.members
    }

    /// The bits in which a client counts its releases of a partition.
    #[must_use]
    pub fn grip_bits(&self, partition: u8) -> u8 {
        if self.topics.count() <= 2 { 0b1111 << (4 * partition) } else { 0b11 << (2 * partition) }
    }

    /// Returns the number of possible member ids, including those after restarts.
    #[must_use]
    pub fn slots(&self) -> u8 {
        self.members * (1 + self.restarts)
    }

    /// True if `consumer` is a static member.
    #[must_use]
    pub fn is_static(&self, consumer: u8) -> bool {
        self.statics >> consumer & 1 == 1
    }

    /// True if the state includes committed offsets. They are omitted when no fetch, transaction, fail-over or
    /// multi-partition commit depends on them.
    #[must_use]
    pub fn tracks_offsets(&self) -> bool {
        self.fetches > 0 || self.transactions > 0 || self.fail_overs > 0 || self.wide_commits
    }
}

pub(crate) const ONE_TARGET: Bounds = Bounds { targets: 1, ..Bounds::BASE };
pub(crate) const ONE_PARTITION: Topics = Topics { t: 1, u: 0 };
pub(crate) const SMALL: Bounds = Bounds { targets: 1, commits: 0, ..Bounds::BASE };
