//! Our fixes, Kafka's open pull requests, and the unclean recovery that KIP-966 proposes (`docs/protocols/controller.md` 5).
//!
//! Kafka's rules call each function at the place where its fix acts. Under Kafka's own rules, each does nothing or returns
//! false, `None` or an empty set. A function has the name of its rule, or names the rule in its comment.

use fencepost_terms::variants::controller::UncleanRecovery;

use super::brokers::{Broker, Leader, Log};
use super::change::Change;
use super::labels::Labels;
use super::message::Error;
use super::metadata::{Image, LastLeader, Partition, Set};
use super::quorum::Quorum;
use super::setting::{Mutant, Setting};

// One change of a partition.

/// True if the partition keeps its ELR up to date with the feature off, because an election may still depend on it.
pub(super) fn elr_drains(setting: &Setting, old: &Partition) -> bool {
    setting.rules.elr_drains && (!old.elr.is_empty() || old.isr.is_empty())
}

/// An added replica starts with an empty log, whatever it had when it was last a replica.
pub(super) fn added_leaves_elr(change: &mut Change<'_>) {
    if change.setting.rules.added_leaves_elr {
        change.new.elr = change.new.elr - (change.new.replicas.set() - change.old.replicas.set());
    }
}

/// A removed replica deletes its log.
pub(super) fn removed_leaves_elr(change: &mut Change<'_>) {
    if change.setting.rules.removed_leaves_elr {
        change.new.elr = change.new.elr & change.new.replicas.set();
    }
}

/// `forgets_removed_leader`: true unless the last known leader is a replica both before and after the change.
pub(super) fn is_last_leader_removed(change: &Change<'_>, last_leader: LastLeader) -> bool {
    let remaining = change.old.replicas.set() & change.new.replicas.set();
    change.setting.rules.forgets_removed_leader && last_leader.broker().is_none_or(|broker| !remaining.has(broker))
}

/// `reassigns_from_original`: a reassignment does not wait for the replicas that a later target has dropped.
pub(super) fn no_longer_added(setting: &Setting, partition: &Partition) -> Set {
    if setting.rules.reassigns_from_original { partition.adding & partition.removing } else { Set::EMPTY }
}

/// An election from outside the ISR changes the ISR, and so can meet the reassignment's conditions.
pub(super) fn election_completes_reassignment(change: &mut Change<'_>, labels: &mut Labels) {
    if !change.setting.rules.election_completes_reassignment {
        return;
    }
    // Removing the new leader would need another election.
    if change.new.leader.is_none_or(|leader| change.new.removing.has(leader)) {
        return;
    }
    let before = change.new.replicas.set();
    change.complete_reassignment(labels);
    change.new.elr = change.new.elr - (before - change.new.replicas.set());
}

/// A partition that lost its leader with the feature off has stored none, but the last member of its ISR is that leader.
pub(super) fn last_member_is_remembered(change: &mut Change<'_>) {
    let (old, new) = (change.old, &mut change.new);
    if !change.setting.rules.last_member_is_remembered || old.leader.is_some() || new.leader.is_some() {
        return;
    }
    // Kafka would store -1 here.
    new.last_leader = old.last_leader;
    // A leader that is still stored from an earlier outage stays, although another broker may have led since.
    if old.last_leader != LastLeader::Unset {
        return;
    }
    if new.isr.is_empty() && old.isr.len() == 1 {
        new.last_leader = LastLeader::Broker(old.isr.iter().next().expect("the ISR has one member"));
    }
}

// The requests of brokers.

/// The leader will stop waiting for the proposed members, so no other copy of its request may succeed.
pub(super) fn rejection_raises_epoch(setting: &Setting, image: &mut Image) {
    if setting.rules.rejection_raises_epoch {
        image.partition.as_mut().expect("a rejected proposal has a partition").partition_epoch += 1;
    }
}

/// This rejection needs no new partition epoch, because the assignment of another directory brings one.
pub(super) fn offline_replica_is_ineligible(setting: &Setting, image: &Image, isr: Set) -> Result<(), Error> {
    if setting.rules.offline_replica_is_ineligible && isr.iter().any(|broker| image.is_on_offline_disk(broker)) {
        return Err(Error::IneligibleReplica);
    }
    Ok(())
}

/// The next heartbeat unfences the broker, and its election then sees the failed disk.
pub(super) fn disk_failure_delays_unfencing(setting: &Setting, failed: Option<u8>) -> bool {
    setting.rules.disk_failure_delays_unfencing && failed.is_some()
}

/// `lost_disk_leaves_elr`: a replica that never reported its directory may have been on a disk that the broker has dropped.
pub(super) fn distrusts_unknown_disk(setting: &Setting, image: &Image, broker: u8) -> bool {
    setting.rules.lost_disk_leaves_elr && image.partition.is_some_and(|partition| partition.lacks_disk(broker))
}

/// The broker may have dropped a directory with replicas. The controller does not check that the directory had any.
pub(super) fn missing_disk_is_unclean(setting: &Setting, before: Set, after: Set) -> bool {
    setting.rules.missing_disk_is_unclean && !after.covers(before)
}

/// The replica will start with an empty log if the operator removes its failed directory.
pub(super) fn offline_replica_leaves_elr(mut change: Change<'_>, broker: u8) -> Change<'_> {
    if change.setting.rules.offline_replica_leaves_elr {
        change.unclean = Set::one(broker);
    }
    change
}

/// A replica that moves from an offline directory starts with an empty log. `lost_disk_leaves_elr` includes this fix.
pub(super) fn recreated_replica_leaves_elr(change: &mut Change<'_>, image: &Image, broker: u8) {
    let rules = &change.setting.rules;
    if (rules.recreated_replica_leaves_elr || rules.lost_disk_leaves_elr) && image.is_on_offline_disk(broker) {
        change.unclean = Set::one(broker);
    }
}

/// Two fixes keep a replica eligible where Kafka does not, so they must handle its unclean shutdown even with the feature
/// off. Returns `None` if neither applies.
pub(super) fn register_unclean_without_elr(
    quorum: &mut Quorum,
    setting: &Setting,
    change: Option<Change<'_>>,
    broker: u8,
    labels: &mut Labels,
) -> Option<Result<(), Error>> {
    if elr_outlasts_feature(setting) && !setting.bugs.has(Mutant::RegistersUnfenced) {
        return Some(quorum.remove_unclean(change, broker, labels));
    }
    let change = change?;
    if setting.rules.clearing_keeps_one_eligible && is_only_eligible(change.old, broker) {
        // With the feature off, any change clears the ELR.
        return Some(quorum.apply(change.without(broker), labels));
    }
    None
}

/// True if the partition looks as [`clearing_keeps_one_eligible`] leaves it.
fn is_only_eligible(partition: &Partition, broker: u8) -> bool {
    partition.isr.is_empty() && partition.elr == Set::one(broker) && partition.last_leader == LastLeader::Unset
}

// The requests of operators.

/// `elr_drains`: the requests that clear an ELR also do so with the feature off.
pub(super) fn elr_outlasts_feature(setting: &Setting) -> bool {
    setting.rules.elr_drains
}

/// A replica that an earlier request added is still no original one, and only the latest target decides which ones go.
pub(super) fn reassigns_from_original(change: &mut Change<'_>, adding: Set, removing: Set) {
    if change.setting.rules.reassigns_from_original {
        (change.new.adding, change.new.removing) = (change.old.adding | adding, removing);
    }
}

/// The replicas of an earlier request that the new `target` must still wait for.
pub(super) fn kept_replica_stays_added(setting: &Setting, old: &Partition, target: Set) -> Set {
    if setting.rules.kept_replica_stays_added { old.adding & target } else { Set::EMPTY }
}

/// The controller then rejects the proposals that the leader made under the old minimum.
pub(super) fn minimum_raises_epoch(setting: &Setting, old: &Partition, new: &mut Partition) {
    if setting.rules.minimum_raises_epoch && old.leader.is_some() {
        new.partition_epoch = old.partition_epoch + 1;
    }
}

/// A partition without an ISR keeps one candidate: its last leader, or else a member of its ELR.
pub(super) fn clearing_keeps_last_leader(setting: &Setting, old: &Partition, cleared: &mut Partition) {
    if !setting.rules.clearing_keeps_last_leader || !old.isr.is_empty() {
        return;
    }
    let Some(kept) = old.last_leader.broker().or(old.elr.iter().next()) else { return };
    cleared.last_leader = LastLeader::Broker(kept);
    (cleared.elr, cleared.last_known_elr) = (old.elr & Set::one(kept), old.last_known_elr & Set::one(kept));
}

/// Appends a record that restores one member of the ELR. Without an ISR nothing is committed, so the cleared members are
/// still complete. Only one may return, because the others would stay in the ELR after an election, even under a minimum of 1.
pub(super) fn clearing_keeps_one_eligible(setting: &Setting, old: &Partition, cleared: &mut Partition) {
    if !setting.rules.clearing_keeps_one_eligible || !old.isr.is_empty() || !cleared.elr.is_empty() {
        return;
    }
    let complete = old.elr & old.replicas.set();
    let last_leader = old.last_leader.broker().filter(|broker| complete.has(*broker));
    if let Some(kept) = last_leader.or(complete.iter().next()) {
        (cleared.elr, cleared.partition_epoch) = (Set::one(kept), cleared.partition_epoch + 1);
    }
}

// The brokers.

/// True if the broker applies the topic's settings before the partition's changes.
pub(super) fn higher_minimum_first(setting: &Setting, broker: &Broker, image: &Image) -> bool {
    setting.rules.higher_minimum_first && image.min_isr > broker.min_isr
}

/// `deletion_waits_for_fenced` and `deletion_waits_for_proposed`: the fenced replicas that could still be elected.
pub(super) fn also_awaited_by_deletion(setting: &Setting, broker: &Broker, leader: &Leader) -> Set {
    let mut awaited = Set::EMPTY;
    if setting.rules.deletion_waits_for_fenced && broker.is_below_minimum() {
        awaited = leader.replicas;
    }
    if setting.rules.deletion_waits_for_proposed {
        awaited = awaited | leader.proposed();
    }
    awaited
}

// Unclean recovery. `recovery_winner` in `enabled.rs` compares the logs.

/// True if a comparison of the logs replaces the election of the last known leader.
pub(super) fn has_unclean_recovery(setting: &Setting) -> bool {
    setting.rules.unclean_recovery != UncleanRecovery::LastLeader
}

/// Remembers the `candidates` for the ELR that an unclean shutdown has kept out of it, until the ISR reaches the minimum.
pub(super) fn update_last_known_elr(change: &mut Change<'_>, candidates: Set) {
    if !has_unclean_recovery(change.setting) {
        return;
    }
    change.new.last_known_elr = if change.is_below_minimum() {
        (change.old.last_known_elr | candidates) - change.new.isr - change.new.elr
    } else {
        Set::EMPTY
    };
}

/// Only a recovery reads a log's last epoch, so tracking it otherwise would only add states.
pub(super) fn track_last_epoch(setting: &Setting, log: &mut Log, leader_epoch: u8) {
    if has_unclean_recovery(setting) {
        log.last_epoch = leader_epoch;
    }
}
