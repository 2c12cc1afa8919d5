//! The controller's handling of reassignments, settings, log directories and topic deletion
//! (docs/protocols/controller.md 3; Kafka's `ReplicationControlManager` and `ConfigurationControlManager`).

use std::collections::{BTreeMap, BTreeSet};

use super::controller::Controller;
use super::election::ElectionKind;
use super::error::ErrorCode;
use super::message::AlterPartitionRequest;
use super::metadata::BrokerRecord;
use super::mutant::Mutant;
use super::names::{BrokerEpoch, BrokerId};
use super::partition_change::{Assignment, Change, ChangeRecord, without};

/// The fixes of the controller's findings. docs/protocols/controller.md 5 describes them. The default is Kafka 4.4.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[expect(missing_docs, clippy::struct_excessive_bools, reason = "each is a rule of the same name")]
pub struct ControllerFixes {
    pub removed_leaves_elr: bool,
    pub lost_disk_leaves_elr: bool,
    pub elr_drains: bool,
    pub minimum_raises_epoch: bool,
    pub clearing_keeps_last_leader: bool,
    pub last_member_is_remembered: bool,
    pub clearing_updates_index: bool,
    pub deletion_updates_index: bool,
    pub reassigns_from_original: bool,
    pub election_completes_reassignment: bool,
    pub disk_failure_delays_unfencing: bool,
    pub offline_replica_is_ineligible: bool,
    pub rejection_raises_epoch: bool,
    pub added_leaves_elr: bool,
    pub recreated_replica_leaves_elr: bool,
    pub clearing_keeps_one_eligible: bool,
    pub forgets_removed_leader: bool,
    pub offline_replica_leaves_elr: bool,
    pub missing_disk_is_unclean: bool,
    pub kept_replica_stays_added: bool,
}

/// The part of the controller's state that [`super::election::PartitionState`] and the registrations do not hold.
#[derive(Debug, Clone, Default)]
pub struct Books {
    /// The replicas that a reassignment is adding.
    pub adding: Vec<BrokerId>,
    /// The replicas that a reassignment is removing.
    pub removing: Vec<BrokerId>,
    /// The log directory of each replica for which it is known.
    pub directories: BTreeMap<BrokerId, u8>,
    /// True once the topic is deleted.
    pub is_deleted: bool,
    /// Each broker's online log directories.
    pub(super) online: BTreeMap<BrokerId, BTreeSet<u8>>,
    /// The unfenced brokers whose session has expired.
    pub(super) lapsed: BTreeSet<BrokerId>,
    pub(super) last_known_is_nobody: bool,
    /// The entries that `BrokersToElrs` has beyond the ELR. A broker can have several.
    pub(super) outdated_elr_entries: Vec<BrokerId>,
}

/// A request to the controller. `Control` in the trace format describes them.
#[derive(Debug, Clone)]
#[expect(missing_docs, reason = "the trace format describes them")]
pub enum Request {
    AlterIsr(BrokerId, AlterPartitionRequest),
    Heartbeat {
        broker: BrokerId,
        failed_directory: Option<u8>,
    },
    /// The heartbeat of a broker that has not read its own registration yet, or that asks to be fenced.
    UnreadyHeartbeat {
        broker: BrokerId,
        failed_directory: Option<u8>,
        wants_fence: bool,
    },
    AssignDirectory(BrokerId, u8),
    ExpireSession(BrokerId),
    Fence(BrokerId),
    Stop(BrokerId),
    Register {
        broker: BrokerId,
        unclean: bool,
        directories: BTreeSet<u8>,
    },
    Elect(ElectionKind),
    Reassign(Vec<BrokerId>),
    CancelReassignment,
    SetMinIsr(usize),
    SetDefaultMinIsr,
    SetElr(bool),
    DeleteTopic,
}

impl Controller {
    /// Registers further brokers that are no replicas, and gives every broker this many log directories.
    pub fn extend(&mut self, spare: &[BrokerId], directories: u8) {
        for &broker in spare {
            self.brokers.apply(BrokerRecord {
                broker,
                broker_epoch: BrokerEpoch(1),
                fenced: false,
                shutting_down: false,
            });
        }
        self.books.online = self.brokers.all().keys().map(|broker| (*broker, (0..directories).collect())).collect();
        self.books.directories = self.state.replicas.iter().map(|broker| (*broker, 0)).collect();
    }

    /// Returns the state of reassignments, log directories and deletion.
    #[must_use]
    pub const fn books(&self) -> &Books {
        &self.books
    }

    /// Handles one request. A request that fails changes no metadata, except for `NEW_LEADER_ELECTED`, and
    /// `INELIGIBLE_REPLICA` with the fix `rejection_raises_epoch`.
    pub fn request(&mut self, request: &Request) -> Result<(), ErrorCode> {
        let before = self.clone();
        let result = self.dispatch(request);
        if result == Err(ErrorCode::UnknownServerError) {
            *self = before;
            // Only a reassignment catches its exception. Any other makes the controller resign, and all sessions restart.
            if !matches!(request, Request::Reassign(_) | Request::CancelReassignment) {
                self.books.lapsed.clear();
            }
        }
        result
    }

    /// Only a broker's registered process may speak for it (`ClusterControlManager#checkBrokerEpoch`).
    pub fn check_broker_epoch(&self, broker: BrokerId, epoch: BrokerEpoch) -> Result<(), ErrorCode> {
        let is_current = self.brokers.get(broker).is_some_and(|known| known.broker_epoch == epoch);
        if is_current { Ok(()) } else { Err(ErrorCode::StaleBrokerEpoch) }
    }

    /// False if the partition already has the leader that an operator's election asks for.
    #[must_use]
    pub fn needs_election(&self, kind: ElectionKind) -> bool {
        self.state
            .leader
            .is_none_or(|leader| kind != ElectionKind::Unclean && self.state.replicas.first() != Some(&leader))
    }

    fn dispatch(&mut self, request: &Request) -> Result<(), ErrorCode> {
        match (request, self.books.is_deleted) {
            (Request::AlterIsr(..) | Request::AssignDirectory(..) | Request::DeleteTopic, true) => {
                return Err(ErrorCode::UnknownTopicId);
            }
            (Request::Elect(_) | Request::Reassign(_) | Request::CancelReassignment | Request::SetMinIsr(_), true) => {
                return Err(ErrorCode::UnknownTopicOrPartition);
            }
            (Request::AlterIsr(from, request), _) => drop(self.alter_partition(*from, request, &mut Vec::new())?),
            (&Request::Heartbeat { broker, failed_directory }, _) => self.heartbeat(broker, failed_directory, true)?,
            (&Request::UnreadyHeartbeat { broker, failed_directory, wants_fence }, _) => {
                if wants_fence && self.brokers.is_active(broker) {
                    self.leave(broker, |known| known.fenced = true)?;
                }
                self.heartbeat(broker, failed_directory, false)?;
            }
            (&Request::AssignDirectory(broker, directory), _) => self.assign_directory(broker, directory)?,
            (&Request::ExpireSession(broker), _) => drop(self.books.lapsed.insert(broker)),
            (&Request::Fence(broker), _) => drop(self.leave(broker, |known| known.fenced = true)?),
            (&Request::Stop(broker), _) => {
                // A broker that leads nothing may stop at once. Kafka looks that up in its index of the ISR.
                let leads = self.state.leader == Some(broker) && self.state.isr.contains(&broker);
                if leads && self.brokers.is_active(broker) && !self.books.is_deleted {
                    self.leave(broker, |known| known.shutting_down = true)?;
                }
                self.leave(broker, |known| known.fenced = true)?;
            }
            (Request::Register { broker, unclean, directories }, _) => {
                let epoch = self.brokers.get(*broker).map_or(0, |known| known.broker_epoch.0).saturating_add(1);
                let unclean = *unclean || self.distrusts_directories(*broker, directories);
                self.register(*broker, BrokerEpoch(epoch), unclean)?;
                if !directories.is_empty() {
                    self.books.online.insert(*broker, directories.clone());
                }
            }
            (&Request::Elect(kind), _) => {
                if self.needs_election(kind) {
                    self.commit(&[Change { election: Some(kind), ..Change::default() }])?;
                }
            }
            (Request::Reassign(target), _) => drop(self.commit(&[self.reassignment(target)?])?),
            (Request::CancelReassignment, _) => drop(self.commit(&[self.cancellation()?])?),
            // Kafka writes no record for a topic's setting that stays the same. It always does for a broker's.
            (&Request::SetMinIsr(min_isr), _) if min_isr == self.setup.min_isr => {}
            (&Request::SetMinIsr(min_isr), _) => {
                self.setup.min_isr = min_isr;
                self.clear_elr();
            }
            (Request::SetDefaultMinIsr, true) => {}
            (Request::SetDefaultMinIsr, false) => self.clear_elr(),
            (&Request::SetElr(enabled), _) => self.setup.elr = enabled,
            (Request::DeleteTopic, _) => self.delete_topic(),
        }
        Ok(())
    }

    /// True if a registration lacks a directory that was online, and the rules take that for an unclean shutdown. An empty
    /// list stands for the same directories as before.
    fn distrusts_directories(&self, broker: BrokerId, listed: &BTreeSet<u8>) -> bool {
        self.setup.rules.controller.missing_disk_is_unclean
            && !listed.is_empty()
            && self.books.online.get(&broker).is_some_and(|online| !online.is_subset(listed))
    }

    /// The change for a replica whose directory is offline.
    fn going_offline(&self, broker: BrokerId) -> Change {
        let lost_disk = self.setup.rules.controller.offline_replica_leaves_elr.then_some(broker);
        Change { leaving: Some(broker), lost_disk, ..Change::default() }
    }

    /// `ReplicationControlManager#processBrokerHeartbeat`.
    fn heartbeat(&mut self, broker: BrokerId, failed: Option<u8>, is_ready: bool) -> Result<(), ErrorCode> {
        let online = self.books.online.get(&broker).cloned().unwrap_or_default();
        let failed = failed.filter(|directory| online.contains(directory));
        let is_delayed = failed.is_some() && self.setup.rules.controller.disk_failure_delays_unfencing;
        let unfences = self.brokers.get(broker).is_some_and(|known| known.fenced) && is_ready && !is_delayed;
        let mut changes = Vec::new();
        if unfences && self.state.leader.is_none() {
            changes.push(Change { returning: Some(broker), ..Change::default() });
        }
        if failed.is_some() && self.books.directories.get(&broker) == failed.as_ref() {
            // The index still names the partition, but the topic is gone.
            if self.books.is_deleted {
                return Err(ErrorCode::UnknownServerError);
            }
            changes.push(self.going_offline(broker));
        }
        self.commit(&changes)?;
        self.register_change(broker, |known| known.fenced &= !unfences);
        self.books.lapsed.remove(&broker);
        // Kafka reads an empty list of directories as no change.
        if online.len() > 1
            && let Some(directory) = failed
        {
            self.books.online.entry(broker).or_default().remove(&directory);
        }
        Ok(())
    }

    /// `ReplicationControlManager#handleAssignReplicasToDirs`.
    fn assign_directory(&mut self, broker: BrokerId, directory: u8) -> Result<(), ErrorCode> {
        if !self.state.replicas.contains(&broker) {
            return Err(ErrorCode::NotLeaderOrFollower);
        }
        let distrusts = self.setup.rules.controller.recreated_replica_leaves_elr
            || self.setup.rules.controller.lost_disk_leaves_elr;
        let lost_disk = (distrusts && !self.is_online(broker)).then_some(broker);
        let (directory, election) = ((broker, directory), Some(ElectionKind::Any));
        let mut changes = vec![Change { directory: Some(directory), lost_disk, election, ..Change::default() }];
        if self.books.online.get(&broker).is_some_and(|online| !online.contains(&directory.1)) {
            changes.push(self.going_offline(broker));
        }
        self.commit(&changes).map(drop)
    }

    /// `ReplicationControlManager#changePartitionReassignment`.
    fn reassignment(&self, target: &[BrokerId]) -> Result<Change, ErrorCode> {
        let sorted: BTreeSet<_> = target.iter().copied().collect();
        if target.is_empty() || sorted.len() < target.len() {
            return Err(ErrorCode::InvalidReplicaAssignment);
        }
        let current = self.assignment();
        let ordered = |brokers: Vec<BrokerId>| Vec::from_iter(BTreeSet::from_iter(brokers));
        let established = if self.setup.rules.controller.kept_replica_stays_added {
            without(&current.replicas, &current.adding)
        } else {
            current.replicas.clone()
        };
        let (new, dropped) = (ordered(without(target, &established)), ordered(without(&current.replicas, target)));
        let replicas = [target, &dropped].concat();
        let (adding, removing) = if self.setup.rules.controller.reassigns_from_original {
            (ordered([current.adding, new].concat()), dropped)
        } else {
            // A list is overwritten only by one that is not empty.
            let or = |list: Vec<BrokerId>, earlier| if list.is_empty() { earlier } else { list };
            (or(new, current.adding), or(dropped, current.removing))
        };
        let assignment = Some(Assignment { replicas, adding, removing });
        Ok(Change { assignment, election: Some(ElectionKind::Any), ..Change::default() })
    }

    /// `ReplicationControlManager#cancelPartitionReassignment` and `PartitionReassignmentRevert`.
    fn cancellation(&self) -> Result<Change, ErrorCode> {
        let Assignment { replicas, adding, removing } = self.assignment();
        if adding.is_empty() && removing.is_empty() {
            return Err(ErrorCode::NoReassignmentInProgress);
        }
        let mut isr = without(&self.state.isr, &adding);
        let original = without(&replicas, &adding);
        if isr.is_empty() {
            // No original replica is known to be in sync, so reverting amounts to an unclean election.
            let first = if self.setup.unclean_election { original.first() } else { None };
            isr.push(*first.ok_or(ErrorCode::InvalidReplicaAssignment)?);
        }
        // Mutant: `CancelKeepsAdded` only ends the reassignment.
        let keeps = self.setup.rules.bugs.has(Mutant::CancelKeepsAdded);
        let (replicas, isr) = if keeps { (replicas, None) } else { (original, Some(isr)) };
        Ok(Change { isr, assignment: Some(Assignment { replicas, ..Assignment::default() }), ..Change::default() })
    }

    /// The effect of any change of `min.insync.replicas` (`ReplicationControlManager#removeTopicElrs`).
    fn clear_elr(&mut self) {
        let (fixes, elr) = (self.setup.rules.controller, self.state.elr.clone());
        // Mutant: `MinimumKeepsElr` writes no `ClearElrRecord` (KAFKA-16540).
        let is_written = (self.setup.elr || fixes.elr_drains) && !self.setup.rules.bugs.has(Mutant::MinimumKeepsElr);
        if is_written && (!elr.is_empty() || self.last_known().is_some()) {
            let kept = if fixes.clearing_keeps_last_leader && self.state.isr.is_empty() {
                self.state.last_known.or(elr.first().copied())
            } else {
                None
            };
            let complete = if fixes.clearing_keeps_one_eligible { self.complete_replica() } else { None };
            self.replay(ChangeRecord::clearing(&elr, kept));
            if !fixes.clearing_updates_index {
                self.books.outdated_elr_entries.extend(without(&elr, &self.state.elr));
            }
            if self.state.elr.is_empty()
                && let Some(broker) = complete
            {
                self.replay(ChangeRecord::eligible(broker));
            }
        } else if fixes.minimum_raises_epoch && self.state.leader.is_some() {
            self.replay(ChangeRecord::default());
        }
    }

    /// A replica that is complete under any minimum: a member of the ELR while there is no ISR, preferably the last leader.
    fn complete_replica(&self) -> Option<BrokerId> {
        let state = &self.state;
        let candidates = state.elr.iter().filter(|member| state.isr.is_empty() && state.replicas.contains(member));
        candidates.min_by_key(|member| (Some(**member) != state.last_known, **member)).copied()
    }

    /// True if a new minimum has left `broker` as the only candidate, and no last known leader.
    pub(super) fn has_only_candidate(&self, broker: BrokerId) -> bool {
        self.state.isr.is_empty() && self.state.elr == [broker] && self.last_known().is_none()
    }

    /// The replay of a `RemoveTopicRecord`. What remains in the books stands for the indexes that it does not update.
    fn delete_topic(&mut self) {
        let books = &mut self.books;
        books.is_deleted = true;
        books.outdated_elr_entries = without(&books.outdated_elr_entries, &self.state.elr);
        // Mutant: `DeletionKeepsElrIndex` forgets the ELR's own entries too.
        if self.setup.rules.bugs.has(Mutant::DeletionKeepsElrIndex) {
            books.outdated_elr_entries.extend(&self.state.elr);
        }
        // Kafka updates the directories' index inside its loop over the ISR.
        if !self.state.isr.is_empty() || self.setup.rules.controller.deletion_updates_index {
            books.directories.clear();
        }
    }
}
