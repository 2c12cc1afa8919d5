//! Coverage labels: one for each branch of the decisions. They only observe the rules, which never read them.

use super::admin::minimum_clears_elr;
use super::brokers::Leader;
use super::change::{Change, Election};
use super::message::{Error, Step};
use super::metadata::{Image, Partition, Set};
use super::setting::Setting;
use fencepost_engine::parts::label_set::LabelSet;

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

/// Labels a step of the controller. `after` is the metadata before an exception discards the step's records.
pub(super) fn note_request(
    labels: &mut Labels,
    setting: &Setting,
    step: Step,
    (before, after): (&Image, &Image),
    error: Option<Error>,
) {
    labels.mark_if(before.partition.is_some_and(|old| old.leader.is_none()), Label::WithoutLeader);
    labels.mark_if(!before.elr, Label::WithoutElr);
    labels.mark_if(error == Some(Error::UnknownServerError), Label::Exception);
    match (step, &before.partition) {
        (Step::Abandoned(request), _) => {
            if let Some(step) = request.late_step(before) {
                note_request(labels, setting, step, (before, after), error);
            }
        }
        (Step::Heartbeat { broker, failed }, _) => {
            labels.mark_if(before.broker(broker).fenced && !after.broker(broker).fenced, Label::Unfenced);
            labels.mark_if(failed.is_some(), Label::DiskReported);
        }
        (Step::Register { broker, clean, .. }, old) => {
            labels.mark(if clean { Label::RegisteredClean } else { Label::RegisteredUnclean });
            labels.mark_if(!before.broker(broker).fenced, Label::RegisteredBeforeFencing);
            labels.mark_if(old.is_some_and(|old| old.lacks_disk(broker)), Label::WithUnknownDisk);
        }
        (Step::Expire(_) | Step::Fence(_) | Step::Stop { .. }, _) => labels.mark(Label::Fenced),
        (Step::AlterPartition(proposal), Some(_)) => match error {
            Some(Error::FencedLeaderEpoch) => labels.mark(Label::OldLeaderEpoch),
            Some(Error::InvalidUpdateVersion) => labels.mark(Label::OldPartitionEpoch),
            Some(Error::IneligibleReplica) => labels.mark(Label::IneligibleReplica),
            _ => {
                labels.mark(Label::IsrChanged);
                labels.mark_if(proposal.isr.iter().any(|id| before.is_on_offline_disk(id)), Label::OfflineReplicaJoins);
            }
        },
        (Step::AssignDisk { broker, disk }, Some(_)) if error != Some(Error::NotLeaderOrFollower) => {
            let is_online = before.broker(broker).disks.has(disk);
            labels.mark(if is_online { Label::DiskAssigned } else { Label::OfflineDiskAssigned });
            labels.mark_if(before.is_on_offline_disk(broker), Label::LostDiskReplaced);
        }
        (Step::Reassign(_), Some(old)) => {
            labels.mark(if old.is_reassigning() { Label::ReassignmentChanged } else { Label::ReassignmentStarts });
        }
        (Step::Cancel, Some(_)) => {
            let is_refused = error == Some(Error::InvalidReplicaAssignment);
            labels.mark(if is_refused { Label::CancelRefused } else { Label::Cancelled });
        }
        (Step::SetMinimum(_) | Step::SetDefaultMinimum, Some(old)) => {
            labels.mark(Label::MinimumChanged);
            labels.mark_if(minimum_clears_elr(setting, before, old), Label::MinimumClearsElr);
        }
        (Step::DeleteTopic, Some(_)) => labels.mark(Label::TopicDeleted),
        _ => {}
    }
}

/// Labels a change's new ELR, which it chose from `candidates`.
pub(super) fn note_elr(labels: &mut Labels, change: &Change<'_>, candidates: Set) {
    let clean = candidates - change.unclean;
    labels.mark_if(clean != candidates, Label::UncleanLeavesElr);
    labels.mark_if(!change.new.replicas.set().covers(clean), Label::RemovedWhileEligible);
    labels.mark_if(!change.old.elr.covers(change.new.elr), Label::ElrGrows);
}

/// Labels an election that changes the leader.
pub(super) fn note_election(labels: &mut Labels, election: Election) {
    labels.mark(match election {
        Election::FromIsr(_) => Label::ElectedFromIsr,
        Election::FromElr(_) => Label::ElectedFromElr,
        Election::Unclean(_) => Label::LastLeaderElected,
        Election::NoLeader => Label::LeaderLost,
    });
}

pub(super) fn note_record(labels: &mut Labels, old: &Partition, new: &Partition) {
    labels.mark_if(!old.elr.is_empty() && new.elr.is_empty(), Label::ElrEmptied);
}

/// Labels the acknowledgement of `records` by a leader that uses the minimum ISR `min_isr`.
pub(super) fn note_acknowledgement(labels: &mut Labels, records: Set, min_isr: u8, latest: &Image) {
    labels.mark_if(!records.is_empty(), Label::Acknowledged);
    labels.mark_if(!records.is_empty() && min_isr < latest.min_isr, Label::UnderOldMinimum);
}

/// Labels a `DeleteRecords` response. Only the replicas in `fetched` have the new log start offset.
pub(super) fn note_deletion(labels: &mut Labels, leader: &Leader, fetched: Set) {
    labels.mark(Label::DeletionAnswered);
    labels.mark_if(!fetched.covers(leader.replicas), Label::FencedReplicaSkipped);
    labels.mark_if(!fetched.covers(leader.proposed()), Label::ProposedReplicaSkipped);
}
