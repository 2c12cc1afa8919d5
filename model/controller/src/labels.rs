//! Coverage labels: one for each branch of the decisions. They only observe the rules, which never read them.

use super::admin::minimum_clears_elr;
use super::brokers::Leader;
use super::change::{Change, Election};
use super::message::{Error, Step};
use super::metadata::{Image, Partition, Set};
use super::setting::Setting;
use crate::protocols::shared::label_set::LabelSet;

#[derive(Debug, enumset::EnumSetType, strum::IntoStaticStr, strum::VariantArray, strum::VariantNames)]
#[enumset(no_ops)]
#[strum(serialize_all = "kebab-case")]
pub enum Label {
    // Requests.
    IsrChanged,
    OldLeaderEpoch,
    OldPartitionEpoch,
    IneligibleReplica,
    OfflineReplicaJoins,
    Unfenced,
    Fenced,
    RegisteredClean,
    RegisteredUnclean,
    RegisteredBeforeFencing,
    DiskReported,
    DiskAssigned,
    OfflineDiskAssigned,
    LostDiskReplaced,
    ReassignmentStarts,
    ReassignmentChanged,
    Cancelled,
    CancelRefused,
    MinimumChanged,
    MinimumClearsElr,
    TopicDeleted,
    Exception,
    // The partition's change.
    ReassignmentCompletes,
    ElrGrows,
    ElrEmptied,
    UncleanLeavesElr,
    RemovedWhileEligible,
    ElectedFromIsr,
    ElectedFromElr,
    LastLeaderElected,
    LeaderLost,
    // The circumstances of the controller's step.
    WithoutLeader,
    WithoutElr,
    WithUnknownDisk,
    // The brokers.
    Acknowledged,
    UnderOldMinimum,
    DeletionAnswered,
    FencedReplicaSkipped,
    ProposedReplicaSkipped,
    JoinsWithOldStart,
    LogCreatedAgain,
    LogDeleted,
}

/// The labels of one step.
pub type Labels = LabelSet<Label>;

impl Labels {
    /// Labels a step of the controller. `after` is the metadata before an exception discards the step's records.
    pub(super) fn note_request(
        &mut self,
        setting: &Setting,
        step: Step,
        (before, after): (&Image, &Image),
        error: Option<Error>,
    ) {
        self.mark_if(before.partition.is_some_and(|old| old.leader.is_none()), Label::WithoutLeader);
        self.mark_if(!before.elr, Label::WithoutElr);
        self.mark_if(error == Some(Error::UnknownServerError), Label::Exception);
        match (step, &before.partition) {
            (Step::Abandoned(request), _) => {
                if let Some(step) = request.late_step(before) {
                    self.note_request(setting, step, (before, after), error);
                }
            }
            (Step::Heartbeat { broker, failed }, _) => {
                self.mark_if(before.broker(broker).fenced && !after.broker(broker).fenced, Label::Unfenced);
                self.mark_if(failed.is_some(), Label::DiskReported);
            }
            (Step::Register { broker, clean, .. }, old) => {
                self.mark(if clean { Label::RegisteredClean } else { Label::RegisteredUnclean });
                self.mark_if(!before.broker(broker).fenced, Label::RegisteredBeforeFencing);
                self.mark_if(old.is_some_and(|old| old.lacks_disk(broker)), Label::WithUnknownDisk);
            }
            (Step::Expire(_) | Step::Fence(_) | Step::Stop { .. }, _) => self.mark(Label::Fenced),
            (Step::AlterPartition(proposal), Some(_)) => match error {
                Some(Error::FencedLeaderEpoch) => self.mark(Label::OldLeaderEpoch),
                Some(Error::InvalidUpdateVersion) => self.mark(Label::OldPartitionEpoch),
                Some(Error::IneligibleReplica) => self.mark(Label::IneligibleReplica),
                _ => {
                    self.mark(Label::IsrChanged);
                    self.mark_if(
                        proposal.isr.iter().any(|id| before.is_on_offline_disk(id)),
                        Label::OfflineReplicaJoins,
                    );
                }
            },
            (Step::AssignDisk { broker, disk }, Some(_)) if error != Some(Error::NotLeaderOrFollower) => {
                let is_online = before.broker(broker).disks.has(disk);
                self.mark(if is_online { Label::DiskAssigned } else { Label::OfflineDiskAssigned });
                self.mark_if(before.is_on_offline_disk(broker), Label::LostDiskReplaced);
            }
            (Step::Reassign(_), Some(old)) => {
                self.mark(if old.is_reassigning() { Label::ReassignmentChanged } else { Label::ReassignmentStarts });
            }
            (Step::Cancel, Some(_)) => {
                let is_refused = error == Some(Error::InvalidReplicaAssignment);
                self.mark(if is_refused { Label::CancelRefused } else { Label::Cancelled });
            }
            (Step::SetMinimum(_) | Step::SetDefaultMinimum, Some(old)) => {
                self.mark(Label::MinimumChanged);
                self.mark_if(minimum_clears_elr(setting, before, old), Label::MinimumClearsElr);
            }
            (Step::DeleteTopic, Some(_)) => self.mark(Label::TopicDeleted),
            _ => {}
        }
    }

    /// Labels a change's new ELR, which it chose from `candidates`.
    pub(super) fn note_elr(&mut self, change: &Change<'_>, candidates: Set) {
        let clean = candidates - change.unclean;
        self.mark_if(clean != candidates, Label::UncleanLeavesElr);
        self.mark_if(!change.new.replicas.set().covers(clean), Label::RemovedWhileEligible);
        self.mark_if(!change.old.elr.covers(change.new.elr), Label::ElrGrows);
    }

    /// Labels an election that changes the leader.
    pub(super) fn note_election(&mut self, election: Election) {
        self.mark(match election {
            Election::FromIsr(_) => Label::ElectedFromIsr,
            Election::FromElr(_) => Label::ElectedFromElr,
            Election::Unclean(_) => Label::LastLeaderElected,
            Election::NoLeader => Label::LeaderLost,
        });
    }

    pub(super) fn note_record(&mut self, old: &Partition, new: &Partition) {
        self.mark_if(!old.elr.is_empty() && new.elr.is_empty(), Label::ElrEmptied);
    }

    /// Labels the acknowledgement of `records` by a leader that uses the minimum ISR `min_isr`.
    pub(super) fn note_acknowledgement(&mut self, records: Set, min_isr: u8, latest: &Image) {
        self.mark_if(!records.is_empty(), Label::Acknowledged);
        self.mark_if(!records.is_empty() && min_isr < latest.min_isr, Label::UnderOldMinimum);
    }

    /// Labels a `DeleteRecords` response. Only the replicas in `fetched` have the new log start offset.
    pub(super) fn note_deletion(&mut self, leader: &Leader, fetched: Set) {
        self.mark(Label::DeletionAnswered);
        self.mark_if(!fetched.covers(leader.replicas), Label::FencedReplicaSkipped);
        self.mark_if(!fetched.covers(leader.proposed()), Label::ProposedReplicaSkipped);
    }
}
