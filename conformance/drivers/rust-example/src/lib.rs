//! An example of another project's code under test: the group coordinator's offset commit check from KIP-1251.

use std::collections::BTreeMap;

/// The coordinator's state for one member.
pub struct Member {
    /// The member epoch.
    pub epoch: i32,
    /// The partitions that are assigned or pending revocation, each with its assignment epoch.
    pub owned: BTreeMap<String, i32>,
    /// True if the member uses the classic group protocol.
    pub classic: bool,
}

/// True if `member` may commit offsets for `partitions` with `epoch`. It must own each partition, and `epoch` must lie
/// between the partition's assignment epoch and the member epoch.
pub fn may_commit(member: &Member, epoch: i32, partitions: &[String]) -> bool {
    epoch <= member.epoch
        && partitions.iter().all(|partition| member.owned.get(partition).is_some_and(|assigned| *assigned <= epoch))
}
