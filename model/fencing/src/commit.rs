//! Offset commits, transactional commits, transaction markers and offset fetches (`docs/protocols/fencing.md` 3;
//! `ConsumerGroup#validateOffsetCommit`, `OffsetMetadataManager`).

use fencepost_terms::KafkaError;
use fencepost_terms::variants::{CommitCheck, CurrentEpoch, FencingRules, Release};

use super::Setting;
use super::bounds::MAX_SLOTS;
use super::coordinator::{Coordinator, Member, Phase};
use super::labels::{Label, Labels};
use super::mutant::Mutant;
use super::partitions::Partitions;
use super::planted::accepts_partition;

/// The fields of a commit request that the commit check reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CommitRequest {
    /// The sender's member id, or [`NO_MEMBER`].
    pub slot: u8,
    /// The member epoch in the request. It is negative for a client that does not use group management.
    pub epoch: i8,
    /// The partitions whose offsets are committed.
    pub partitions: Partitions,
    /// True for `TxnOffsetCommit`, false for `OffsetCommit`.
    pub transactional: bool,
    /// The request version, or `None` for the latest.
    pub version: Option<i16>,
    /// True if the request carries an instance id.
    pub instance: bool,
}

/// The slot that stands for an empty member id.
pub const NO_MEMBER: u8 = u8::MAX;
/// The slot that stands for a member id that has never been in the group.
pub const STRANGER: u8 = u8::MAX - 1;

/// Checks a commit's epoch for one partition (`docs/protocols/fencing.md` 3.3). `Err` means that the epoch is stale.
/// `others` holds the partitions of other members, and affects only the coverage labels.
///
/// These are the results since KIP-1251, for a member at epoch 5 that received the partition at epoch 3:
///
/// ```text
/// commit's epoch          2      3       4       5       6
/// partition still owned   stale  accept  accept  accept  stale
/// partition released      stale  stale   stale   accept  stale
///                                                ^ the fixed variant rejects this
/// ```
pub(super) fn check_partition(
    check: CommitCheck,
    member: &Member,
    epoch: i8,
    partition: u8,
    others: Partitions,
    labels: &mut Labels,
) -> Result<(), ()> {
    assert!(member.exists(), "the commit of an unknown member is decided before its epoch is compared");
    let owned = member.owned().contains(partition);
    // The `no-fencing` variant accepts every epoch.
    if check == CommitCheck::None {
        return Ok(());
    }
    if epoch == member.epoch {
        labels.mark(if owned {
            Label::CommitEqualOwner
        } else if others.contains(partition) {
            Label::CommitEqualOthers
        } else {
            Label::CommitEqualNotOwner
        });
        let accepted = match check {
            // The fixed variant checks ownership here too, because a member can release a partition and keep its epoch.
            CommitCheck::AssignmentEpochOwned => owned && member.since[usize::from(partition)] <= epoch,
            CommitCheck::None | CommitCheck::Strict | CommitCheck::AssignmentEpoch | CommitCheck::RevocationEpoch => {
                true
            }
        };
        return if accepted { Ok(()) } else { Err(()) };
    }
    // The coordinator has no record of this epoch, so it cannot tell what the client owned.
    if epoch > member.epoch {
        labels.mark(Label::CommitAbove);
        return Err(());
    }
    // The epoch is older. Either a heartbeat overtook a valid commit, or the commit comes from a former owner.
    match check {
        CommitCheck::None => Ok(()),
        // Before KIP-1251, the coordinator cannot tell these cases apart, so it rejects both.
        CommitCheck::Strict => {
            labels.mark(Label::CommitOlderStale);
            Err(())
        }
        // If the member has revoked nothing since the commit's epoch, it still owns every partition that it owned then.
        CommitCheck::RevocationEpoch => {
            if member.mark < epoch {
                labels.mark(Label::CommitOlderAccepted);
                return Ok(());
            }
            labels.mark(Label::CommitOlderStale);
            Err(())
        }
        CommitCheck::AssignmentEpoch | CommitCheck::AssignmentEpochOwned => {
            check_assignment_epoch(member, epoch, partition, labels)
        }
    }
}

/// The check of KIP-1251: an older epoch is valid if the member has owned the partition ever since that epoch.
fn check_assignment_epoch(member: &Member, epoch: i8, partition: u8, labels: &mut Labels) -> Result<(), ()> {
    let owned = member.owned().contains(partition);
    let since = member.since[usize::from(partition)];
    let pending = member.pending.contains(partition);
    // A released partition may have a new owner. A pending one still belongs to the member, which must be able
    // to commit its final offset.
    if !owned {
        labels.mark(Label::CommitOlderNotAssigned);
        return Err(());
    }
    // An epoch below the assignment epoch dates from an earlier period of ownership. Another member may have
    // committed in between.
    if epoch < since {
        labels.mark(Label::CommitOlderThanAssignment);
        return Err(());
    }
    labels.mark(if pending { Label::CommitOlderPending } else { Label::CommitOlderAccepted });
    Ok(())
}

impl Coordinator {
    /// The check for a commit from the member in `slot`. The rule `current_epoch` selects the fixed variant's check for
    /// some members.
    fn check_for(&self, rules: &FencingRules, slot: u8) -> CommitCheck {
        let needs_ownership = self.members.get(usize::from(slot)).is_some_and(|member| match rules.current_epoch {
            CurrentEpoch::Trusted => false,
            CurrentEpoch::CheckedWhileRevoking => member.phase == Phase::Unrevoked,
            // Another member can get a released partition only from a newer target than the one of this member's epoch.
            CurrentEpoch::CheckedWhileBehind => member.epoch < self.assignment_epoch,
        });
        if needs_ownership && rules.commit_check == CommitCheck::AssignmentEpoch {
            return CommitCheck::AssignmentEpochOwned;
        }
        rules.commit_check
    }

    /// Decides if a commit is accepted (`docs/protocols/fencing.md` 3.2 to 3.4). One rejected partition fails the whole
    /// request.
    ///
    /// The error comes with the partitions to store despite the rejection. They are empty except under
    /// [`Mutant::PartialCommit`].
    pub fn check_commit(
        &self,
        setting: &Setting,
        rules: &FencingRules,
        request: &CommitRequest,
        labels: &mut Labels,
    ) -> Result<(), (KafkaError, Partitions)> {
        let &CommitRequest { slot, epoch, partitions, transactional, version, instance } = request;
        let refuse = |error| Err((error, Partitions::NONE));
        // Since version 6 (KIP-1319), `TxnOffsetCommit` returns specific errors instead of ILLEGAL_GENERATION.
        let own_error = rules.release >= Release::V4_4 && version.is_none_or(|version| version >= 6);
        if !self.group_exists() {
            // A client that assigns partitions manually has no epoch, and needs no existing group.
            if epoch < 0 {
                return Ok(());
            }
            let newer = if transactional { own_error } else { version.is_none_or(|version| version >= 9) };
            return refuse(if newer { KafkaError::GroupIdNotFound } else { KafkaError::IllegalGeneration });
        }
        // An empty group has no owner to protect, so an admin tool or a manual consumer may commit.
        if epoch < 0 && self.is_empty() {
            return Ok(());
        }
        // Producers from before KIP-447 send no member id or epoch, so they cannot be fenced here.
        // Mutant: `TxnNeedsMember` rejects their commits.
        let unnamed = slot == NO_MEMBER && epoch == -1 && !instance;
        if transactional && unnamed && !setting.bugs.has(Mutant::TxnNeedsMember) {
            return Ok(());
        }
        // The partitions of a removed or replaced member may already have a new owner.
        let known = usize::from(slot) < MAX_SLOTS && self.member(slot).exists();
        if !known {
            let replaced = self.replaced(setting, slot);
            // Mutant: `UnknownAccepted` accepts any unknown member, and `ReplacedAccepted` a static member's old id.
            if setting.bugs.has(Mutant::UnknownAccepted) || (setting.bugs.has(Mutant::ReplacedAccepted) && replaced) {
                return Ok(());
            }
            labels.mark(Label::CommitUnknown);
            return refuse(KafkaError::UnknownMemberId);
        }
        // Versions before 9 cannot return STALE_MEMBER_EPOCH, which members of the consumer protocol must handle.
        if !transactional && version.is_some_and(|version| version < 9) {
            return refuse(KafkaError::UnsupportedVersion);
        }
        let (member, check) = (self.member(slot), self.check_for(rules, slot));
        let others = self.owned_by_others(setting, slot);
        let mut before = Partitions::NONE;
        for partition in partitions.iter() {
            if !accepts_partition(setting.bugs, check, member, epoch, partition, others, labels) {
                let error = if transactional && !own_error {
                    labels.mark(Label::TxnIllegalGeneration);
                    KafkaError::IllegalGeneration
                } else {
                    if transactional {
                        labels.mark(Label::TxnStale);
                    }
                    KafkaError::StaleMemberEpoch
                };
                // Mutant: `PartialCommit` stores the partitions that passed before this one, although the request
                // fails.
                let stored = if setting.bugs.has(Mutant::PartialCommit) { before } else { Partitions::NONE };
                return Err((error, stored));
            }
            before = before | Partitions::one(partition);
        }
        Ok(())
    }

    /// True if `slot` is the old id of a static member that has rejoined with a new id.
    fn replaced(&self, setting: &Setting, slot: u8) -> bool {
        let consumer = setting.bounds.consumer(slot);
        setting.bounds.is_static(consumer)
            && self.slots().any(|other| other > slot && setting.bounds.consumer(other) == consumer)
    }

    /// Handles an `OffsetCommit`, and stores commit `id` for its partitions if the check passes.
    pub fn commit(
        &mut self,
        setting: &Setting,
        rules: &FencingRules,
        request: &CommitRequest,
        id: u8,
        labels: &mut Labels,
    ) -> Result<(), KafkaError> {
        match self.check_commit(setting, rules, request, labels) {
            Ok(()) => {
                self.store(request.partitions, id);
                Ok(())
            }
            Err((error, stored)) => {
                self.store(stored, id);
                Err(error)
            }
        }
    }

    fn store(&mut self, partitions: Partitions, id: u8) {
        let is_staged = |partition: u8| self.staged[usize::from(partition)] != 0;
        assert!(self.newer.iter().all(is_staged), "a commit can be newer only than an open transaction's offset");
        for partition in partitions.iter() {
            let index = usize::from(partition);
            self.committed[index] = id;
            if self.staged[index] != 0 {
                self.newer = self.newer | Partitions::one(partition);
            }
        }
    }

    /// Handles a `TxnOffsetCommit`. If the check passes, the offsets are staged until the transaction marker arrives.
    pub fn stage(
        &mut self,
        setting: &Setting,
        rules: &FencingRules,
        request: &CommitRequest,
        id: u8,
        labels: &mut Labels,
    ) -> Result<(), KafkaError> {
        self.check_commit(setting, rules, request, labels).map_err(|(error, _)| error)?;
        labels.mark(Label::TxnStaged);
        for partition in request.partitions.iter() {
            self.staged[usize::from(partition)] = id;
        }
        self.newer = self.newer.minus(request.partitions);
        Ok(())
    }

    /// Handles a transaction marker, which applies or discards the staged offsets. The member epoch is not checked
    /// again.
    pub fn end_transaction(&mut self, setting: &Setting, commit: bool, labels: &mut Labels) {
        if self.staged.iter().all(|id| *id == 0) {
            labels.mark(Label::MarkerNothing);
        }
        for index in 0..self.staged.len() {
            let id = self.staged[index];
            if id == 0 {
                continue;
            }
            // The commit that is later in the log wins, so a staged offset must not replace a newer plain commit.
            // Mutant: `MarkerWins` replaces it.
            let newer = u8::try_from(index).is_ok_and(|index| self.newer.contains(index));
            if !commit {
                labels.mark(Label::MarkerAborts);
            } else if newer && !setting.bugs.has(Mutant::MarkerWins) {
                labels.mark(Label::MarkerOlder);
            } else {
                labels.mark(Label::MarkerCommits);
                self.committed[index] = id;
            }
            self.staged[index] = 0;
        }
        self.newer = Partitions::NONE;
    }

    /// Checks the member id and epoch of an `OffsetFetch` (`docs/protocols/fencing.md` 3.6).
    pub fn check_fetch(&self, setting: &Setting, slot: u8, epoch: i8, labels: &mut Labels) -> Result<(), KafkaError> {
        if !self.group_exists() {
            return Ok(());
        }
        if slot == NO_MEMBER && epoch < 0 {
            return Ok(());
        }
        if usize::from(slot) >= MAX_SLOTS || !self.member(slot).exists() {
            labels.mark(Label::FetchUnknown);
            return Err(KafkaError::UnknownMemberId);
        }
        // KIP-1251 relaxes only commits. A fetch still needs the exact member epoch.
        // Mutant: `FetchRelaxed` accepts any epoch.
        if epoch != self.member(slot).epoch && !setting.bugs.has(Mutant::FetchRelaxed) {
            labels.mark(Label::FetchStale);
            return Err(KafkaError::StaleMemberEpoch);
        }
        Ok(())
    }

    /// Returns the id of a partition's stored commit, or 0 for none. With `stable`, it fails while an offset is staged.
    pub fn read(&self, setting: &Setting, partition: u8, stable: bool, labels: &mut Labels) -> Result<u8, KafkaError> {
        let index = usize::from(partition);
        // The open transaction may still commit, and the new owner would then process its records again.
        // Mutant: `FetchIgnoresStaged` returns the old offset.
        if stable && self.staged[index] != 0 && !setting.bugs.has(Mutant::FetchIgnoresStaged) {
            labels.mark(Label::FetchUnstable);
            return Err(KafkaError::UnstableOffsetCommit);
        }
        let id = self.committed[index];
        labels.mark(if id == 0 { Label::FetchNothing } else { Label::FetchOffset });
        Ok(id)
    }
}
