//! The situations that histories count, and on which the parts of a KIP depend.

pub(crate) const OLDER_OWNER_ACCEPTED: &str = "an owner's commit was accepted after its member epoch had risen";
// The commits that KIP-1251 is about, in the situations that have code of their own in a coordinator.
pub(crate) const IN_TRANSACTION: [&str; 2] = [
    "an owner's transactional commit with an older epoch",
    "a former owner's transactional commit with an older epoch",
];
pub(crate) const AFTER_FAIL_OVER: [&str; 2] = [
    "an owner's commit with an older epoch after a fail-over",
    "a former owner's commit with an older epoch after a fail-over",
];
pub(crate) const EXPIRY: &str = "a member's session has expired";

pub(crate) const COMMITTED: &str = "follows-unclean-leader";
/// The situation of KIP-101: a truncation to the high watermark would remove a common record.
pub(crate) const UNCOMMITTED_KEPT: &str = "an uncommitted record that the follower must keep";
/// The situation of KIP-279: the leader's end offset for the follower's last epoch is above the common prefix.
pub(crate) const UNKNOWN_EPOCH: &str = "a follower whose last epoch the leader lacks";
