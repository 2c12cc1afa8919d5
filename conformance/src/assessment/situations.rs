//! The situations that histories count, and on which the parts of a KIP depend.

use crate::replay::cause::Promise;

pub(crate) const OLDER_OWNER_ACCEPTED: &str = "an owner's commit with an older epoch";
pub(crate) const OLDER_ZOMBIE_REFUSED: &str = "a former owner's commit with an older epoch";
// The commits that KIP-1251 is about, in the situations that have code of their own in a coordinator.
pub(crate) const IN_TRANSACTION: [&str; 2] = [
    "an owner's transactional commit with an older epoch",
    "a former owner's transactional commit with an older epoch",
];
pub(crate) const AFTER_FAIL_OVER: [&str; 2] = [
    "an owner's commit with an older epoch after a fail-over",
    "a former owner's commit with an older epoch after a fail-over",
];
pub(crate) const EXPIRY: &str = "a member whose session expires";

// What else a group's members, its operator and a crash can do.
pub(crate) const REJOINED: &str = "a member that joins again without leaving";
pub(crate) const LEFT: &str = "a member that leaves";
pub(crate) const SUBSCRIBED: &str = "a changed subscription";
pub(crate) const UNSUBSCRIBED: &str = "an empty subscription";
pub(crate) const RELEASED_IN_PART: &str = "a release of only some revoked partitions";
pub(crate) const RESPONSE_LOST: &str = "a lost response to a heartbeat";
pub(crate) const HEARTBEAT_REPEATED: &str = "an old heartbeat that arrives again";
pub(crate) const UNISSUED_EPOCH: &str = "a commit with an epoch that its sender never had";
pub(crate) const NO_EPOCH: &str = "an administrator's commit without an epoch";
pub(crate) const EMPTY_GROUP_COMMIT: &str = "an administrator's commit for an empty group";
pub(crate) const PARTITION_ADDED: &str = "a new partition";
pub(crate) const FAIL_OVER: &str = "a fail-over";
pub(crate) const FAIL_OVER_OF_EMPTY_GROUP: &str = "a fail-over after all members have gone";
pub(crate) const FAIL_OVER_IN_REVOCATION: &str = "a fail-over during a revocation";
pub(crate) const FAIL_OVER_IN_TRANSACTION: &str = "a fail-over while a transaction is open";

pub(crate) const COMMITTED: &str = "follows-unclean-leader";
/// The situation of KIP-101: a truncation to the high watermark would remove a common record.
pub(crate) const UNCOMMITTED_KEPT: &str = "an uncommitted record that the follower must keep";
/// The situation of KIP-279: the leader's end offset for the follower's last epoch is above the common prefix.
pub(crate) const UNKNOWN_EPOCH: &str = "a follower whose last epoch the leader lacks";

/// The situations of KIP-534: a read of a tombstone within its retention, and a read after it.
pub(crate) const TOMBSTONE_LIFETIME: [&str; 2] = [Promise::RetentionHonoured.name(), Promise::TombstoneRemoved.name()];

// The faults of a replica's histories.
pub(crate) const RESTARTED: &str = "a restart of a replica with a record that it must keep";
pub(crate) const POWER_LOSS: &str = "a restart without the unflushed records";
pub(crate) const DELAYED: &str = "a message that arrives late";
pub(crate) const REPEATED: &str = "a message that is repeated";
pub(crate) const STALE_AT_LEADER: &str = "a message from an earlier leader epoch at a leader";
pub(crate) const STALE_AT_FOLLOWER: &str = "a message from an earlier leader epoch at a follower";
pub(crate) const STALE_MESSAGES: [&str; 2] = [STALE_AT_LEADER, STALE_AT_FOLLOWER];
pub(crate) const ISR_SHRUNK: &str = "a follower that leaves the ISR";
pub(crate) const ISR_EXPANDED: &str = "a follower that joins the ISR";
pub(crate) const JOINED_BEHIND: &str = "a follower that joins the ISR without the leader's newest records";
pub(crate) const LATE_RESPONSE: &str = "a response that arrives twice or after its time-out";
/// The outcome of the bug that KIP-101 fixed.
pub(crate) const LOST_IN_RESTART: &str = "a restart removes a record that the replica must keep";
