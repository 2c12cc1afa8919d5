//! Builds and replays the controller's change records (docs/protocols/controller.md 2; Kafka's `PartitionChangeBuilder`
//! and `PartitionRegistration#merge`).

use std::collections::BTreeMap;

use super::controller::Controller;
use super::election::{ElectedFrom, ElectionKind, PartitionState, elect, target_elr};
use super::error::ErrorCode;
use super::high_watermark::effective_min_isr;
use super::metadata::{BrokerRecord, MetadataRecord, PartitionRecord, Registrations};
use super::mutant::Mutant;
use super::names::{BrokerId, LeaderEpoch};

/// The replica list with the reassignment in progress, if there is one.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Assignment {
    pub(super) replicas: Vec<BrokerId>,
    pub(super) adding: Vec<BrokerId>,
    pub(super) removing: Vec<BrokerId>,
}

/// A requested change. A field that is `None` keeps its value.
#[derive(Debug, Clone, Default)]
pub(super) struct Change {
    pub(super) isr: Option<Vec<BrokerId>>,
    pub(super) assignment: Option<Assignment>,
    pub(super) directory: Option<(BrokerId, u8)>,
    /// The default depends on `unclean.leader.election.enable`.
    pub(super) election: Option<ElectionKind>,
    /// A broker that leaves the ISR, and cannot be elected.
    pub(super) leaving: Option<BrokerId>,
    /// A broker that can be elected although its registration does not show that yet.
    pub(super) returning: Option<BrokerId>,
    /// A broker that may have lost records.
    pub(super) lost_disk: Option<BrokerId>,
    pub(super) recovered: bool,
}

/// The fields that a change sets. Several records of one request are all built from the state before that request.
#[derive(Debug, Clone, Default, PartialEq)]
#[expect(clippy::option_option, reason = "a record can leave a field alone, or set it to nobody")]
pub(super) struct ChangeRecord {
    /// If it is set, the leader epoch rises, even for the same leader.
    leader: Option<Option<BrokerId>>,
    isr: Option<Vec<BrokerId>>,
    elr: Option<Vec<BrokerId>>,
    last_known: Option<LastKnown>,
    recovering: Option<bool>,
    assignment: Option<Assignment>,
    directories: Option<BTreeMap<BrokerId, u8>>,
}

/// `LastKnownElr`. The inner `None` is a list with the id -1, which blocks a later update like any other entry.
type LastKnown = Option<Option<BrokerId>>;

impl ChangeRecord {
    /// The record that a `ClearElrRecord` stands for. `kept` stays electable.
    pub(super) fn clearing(elr: &[BrokerId], kept: Option<BrokerId>) -> Self {
        let elr = elr.iter().copied().filter(|member| Some(*member) == kept).collect();
        Self { elr: Some(elr), last_known: Some(kept.map(Some)), ..Self::default() }
    }

    /// A record that makes `broker` the only member of the ELR.
    pub(super) fn eligible(broker: BrokerId) -> Self {
        Self { elr: Some(vec![broker]), ..Self::default() }
    }
}

pub(super) fn without(brokers: &[BrokerId], removed: &[BrokerId]) -> Vec<BrokerId> {
    brokers.iter().copied().filter(|broker| !removed.contains(broker)).collect()
}

fn changed<T: PartialEq>(new: T, old: &T) -> Option<T> {
    (new != *old).then_some(new)
}

impl Controller {
    pub(super) fn assignment(&self) -> Assignment {
        let (adding, removing) = (self.books.adding.clone(), self.books.removing.clone());
        Assignment { replicas: self.state.replicas.clone(), adding, removing }
    }

    pub(super) fn last_known(&self) -> LastKnown {
        self.state.last_known.map(Some).or(self.books.last_known_is_nobody.then_some(None))
    }

    /// Applies a change and holds an election. Returns `None` if that has no effect.
    pub(super) fn build(&self, change: &Change) -> Result<Option<ChangeRecord>, ErrorCode> {
        let (before, fixes) = (&self.state, &self.setup.rules.controller);
        // Mutant: `DirectoryClearsElr` builds the change of a directory as if the feature were off.
        let forgets_elr = change.directory.is_some() && self.setup.rules.bugs.has(Mutant::DirectoryClearsElr);
        let has_elr =
            self.setup.elr && !forgets_elr || fixes.elr_drains && (before.isr.is_empty() || !before.elr.is_empty());
        let mut assignment = change.assignment.clone().unwrap_or_else(|| self.assignment());
        let mut isr = without(change.isr.as_ref().unwrap_or(&before.isr), change.leaving.as_slice());
        self.complete(&mut assignment, &mut isr);
        let mut target = PartitionState { replicas: assignment.replicas.clone(), isr, ..before.clone() };
        target.recovering &= !change.recovered;
        if has_elr {
            target.elr = self.next_elr(&target, change);
        }
        if fixes.added_leaves_elr {
            target.elr = without(&target.elr, &without(&assignment.replicas, &before.replicas));
        }
        let stays = |broker: &BrokerId| before.replicas.contains(broker) && assignment.replicas.contains(broker);
        if fixes.forgets_removed_leader {
            target.last_known = target.last_known.filter(stays);
        }
        self.hold_election(&mut target, change, has_elr)?;
        if fixes.election_completes_reassignment && target.leader.is_some_and(|new| !assignment.removing.contains(&new))
        {
            let removing = assignment.removing.clone();
            if self.complete(&mut assignment, &mut target.isr) {
                target.elr = without(&target.elr, &removing);
            }
        }
        if !has_elr {
            target.elr.clear();
            // Without ELR, the last member stays in the ISR, so that a clean election is possible when it returns.
            if target.isr.is_empty() {
                target.isr.clone_from(&before.isr);
            }
        }
        // An ISR change alone keeps the leader epoch, so it does not interrupt followers and clients (KAFKA-15021).
        let drops_replica = !without(&before.replicas, &assignment.replicas).is_empty();
        let leader = Some(target.leader).filter(|leader| *leader != before.leader || drops_replica);
        let mut last_known = self.next_last_known(leader, &target.isr);
        if fixes.forgets_removed_leader {
            let is_replica =
                |broker: BrokerId| before.replicas.contains(&broker) && assignment.replicas.contains(&broker);
            last_known = last_known.filter(|stored| stored.is_some_and(is_replica));
        }
        let record = ChangeRecord {
            last_known: if has_elr { changed(last_known, &self.last_known()) } else { None },
            leader,
            isr: changed(target.isr, &before.isr),
            elr: changed(target.elr, &before.elr),
            recovering: changed(target.recovering, &before.recovering),
            // Kafka's list has an entry for each replica, so it changes with the replicas.
            directories: Some(self.next_directories(&assignment, change))
                .filter(|new| *new != self.books.directories || assignment.replicas.len() != before.replicas.len()),
            assignment: changed(assignment, &self.assignment()),
        };
        Ok(changed(record, &ChangeRecord::default()))
    }

    /// Ends the reassignment if `isr` allows that (`PartitionReassignmentReplicas#maybeCompleteReassignment`).
    fn complete(&self, assignment: &mut Assignment, isr: &mut Vec<BrokerId>) -> bool {
        let Assignment { replicas, adding, removing } = &*assignment;
        if adding.is_empty() && removing.is_empty() {
            return false;
        }
        let (new_replicas, new_isr) = (without(replicas, removing), without(isr, removing));
        let are_in_new_isr = |brokers: &[BrokerId]| brokers.iter().all(|broker| new_isr.contains(broker));
        let added =
            if self.setup.rules.controller.reassigns_from_original { &without(adding, removing) } else { adding };
        // The added replicas must have caught up. If the replication factor falls, all that stay must be in sync too.
        // Mutant: requires that of every reassignment (KAFKA-19975).
        let is_ready = if self.setup.rules.bugs.has(Mutant::CompletionNeedsAll) {
            are_in_new_isr(&new_replicas)
        } else {
            are_in_new_isr(added) && (removing.len() <= adding.len() || are_in_new_isr(&new_replicas))
        };
        if new_isr.is_empty() || !is_ready {
            return false;
        }
        (*assignment, *isr) = (Assignment { replicas: new_replicas, ..Assignment::default() }, new_isr);
        true
    }

    fn next_elr(&self, target: &PartitionState, change: &Change) -> Vec<BrokerId> {
        // Kafka limits the minimum by the replica list from before this change, and never looks at the list again.
        let min_isr = effective_min_isr(self.setup.min_isr, self.state.replicas.len());
        let everyone = PartitionState { replicas: self.brokers.all().keys().copied().collect(), ..self.state.clone() };
        let mut elr = target_elr(&everyone, &target.isr, min_isr, change.lost_disk.as_slice());
        elr.retain(|member| target.replicas.contains(member) || !self.setup.rules.controller.removed_leaves_elr);
        elr
    }

    fn hold_election(&self, target: &mut PartitionState, change: &Change, has_elr: bool) -> Result<(), ErrorCode> {
        let mut acceptable = Registrations::default();
        for (&broker, known) in self.brokers.all() {
            let is_barred = change.leaving == Some(broker) || !self.is_online(broker);
            let (fenced, shutting_down) =
                if change.returning == Some(broker) { (false, false) } else { (known.fenced, known.shutting_down) };
            acceptable.apply(BrokerRecord { fenced: fenced || is_barred, shutting_down, ..*known });
        }
        let default = if self.setup.unclean_election { ElectionKind::Unclean } else { ElectionKind::Any };
        let elected = elect(target, change.election.unwrap_or(default), &acceptable, has_elr, self.setup.rules.bugs);
        target.leader = elected.leader;
        // Kafka looks up a candidate's directory in the old replica list, and throws if it is not there.
        if elected.leader.is_some_and(|leader| !self.state.replicas.contains(&leader)) {
            return Err(ErrorCode::UnknownServerError);
        }
        let Some(leader) = elected.leader.filter(|leader| Some(*leader) != self.state.leader) else { return Ok(()) };
        match elected.from {
            ElectedFrom::Isr | ElectedFrom::Nowhere => {}
            // The ISR was empty, so the new leader moves from the ELR into it.
            ElectedFrom::Elr => (target.isr, target.elr) = (vec![leader], without(&target.elr, &[leader])),
            // The new leader's log is now the authority, and no other replica is known to match it.
            ElectedFrom::Unclean => (target.isr, target.elr, target.recovering) = (vec![leader], Vec::new(), true),
        }
        Ok(())
    }

    /// True unless the broker's replica is in a directory that is known to be offline.
    pub(super) fn is_online(&self, broker: BrokerId) -> bool {
        let directory = self.books.directories.get(&broker);
        directory.is_none_or(|directory| self.books.online.get(&broker).is_none_or(|all| all.contains(directory)))
    }

    /// The last leader can be elected as a last resort. `leader` is the record's field.
    #[expect(clippy::option_option, reason = "as in the record")]
    fn next_last_known(&self, leader: Option<Option<BrokerId>>, isr: &[BrokerId]) -> LastKnown {
        let before = &self.state;
        let remembers = self.setup.rules.controller.last_member_is_remembered && before.leader.is_none();
        match leader {
            Some(Some(_)) => None,
            // KAFKA-21982: without ELR, the last leader has stayed in the ISR, from which it now disappears.
            _ if remembers => match (before.isr.as_slice(), isr) {
                ([only], []) => self.last_known().or(Some(Some(*only))),
                _ => self.last_known(),
            },
            Some(None) => self.last_known().or(Some(before.leader)),
            None => self.last_known(),
        }
    }

    /// A new replica is in its broker's only directory. If there are several, the broker reports it later.
    fn next_directories(&self, assignment: &Assignment, change: &Change) -> BTreeMap<BrokerId, u8> {
        let mut directories = self.books.directories.clone();
        directories.extend(change.directory);
        directories.retain(|broker, _| assignment.replicas.contains(broker));
        for broker in without(&assignment.replicas, &self.state.replicas) {
            let online = self.books.online.get(&broker).filter(|online| online.len() == 1);
            directories.extend(online.into_iter().flatten().map(|only| (broker, *only)));
        }
        directories
    }

    /// Builds each change from the current state, and then replays the records. An error leaves the state as it was.
    pub(super) fn commit(&mut self, changes: &[Change]) -> Result<Vec<MetadataRecord>, ErrorCode> {
        if self.books.is_deleted {
            return Ok(Vec::new());
        }
        let records = changes.iter().filter_map(|change| self.build(change).transpose());
        Ok(records.collect::<Result<Vec<_>, _>>()?.into_iter().map(|record| self.replay(record)).collect())
    }

    pub(super) fn replay(&mut self, record: ChangeRecord) -> MetadataRecord {
        let (state, books) = (&mut self.state, &mut self.books);
        if let Some(leader) = record.leader {
            (state.leader, state.leader_epoch) = (leader, LeaderEpoch(state.leader_epoch.0.saturating_add(1)));
        }
        if let Some(last_known) = record.last_known {
            (state.last_known, books.last_known_is_nobody) = (last_known.flatten(), last_known == Some(None));
        }
        if let Some(assignment) = record.assignment {
            Assignment { replicas: state.replicas, adding: books.adding, removing: books.removing } = assignment;
        }
        state.isr = record.isr.unwrap_or_else(|| state.isr.clone());
        state.elr = record.elr.unwrap_or_else(|| state.elr.clone());
        state.recovering = record.recovering.unwrap_or(state.recovering);
        books.directories = record.directories.unwrap_or_else(|| books.directories.clone());
        state.partition_epoch = state.partition_epoch.next();
        MetadataRecord::Partition(PartitionRecord {
            leader: state.leader,
            leader_epoch: state.leader_epoch,
            isr: state.isr.clone(),
            partition_epoch: Some(state.partition_epoch),
            elr: state.elr.clone(),
            recovering: state.recovering,
        })
    }
}
