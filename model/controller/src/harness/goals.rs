//! The paths that become traces: each decision of the controller, and the counterexamples of its findings and mutants.

use crate::harness::configurations::{KAFKA, scenarios};
#[allow(clippy::enum_glob_use, reason = "the table has many labels")]
use crate::labels::Label::{self, *};
use crate::setting::Mutant;
use fencepost_engine::harness::goal_list::parsed;
use fencepost_engine::protocol::{Aim, Goal};

/// The end of a trace's id, the name of its bounds, the labels of its last step, and its title.
#[rustfmt::skip]
const DECISIONS: &[(&str, &str, &[Label], &str)] = &[
    ("isr/old-leader-epoch", "late-leader", &[OldLeaderEpoch], "A deposed leader's proposal is fenced"),
    ("isr/old-partition-epoch", "late-leader", &[OldPartitionEpoch], "A proposal from before a fencing is rejected"),
    ("isr/ineligible", "last-replica", &[IneligibleReplica], "A proposal with a replica that has restarted since its fetch is rejected"),
    ("isr/shrinks-into-elr", "late-leader", &[IsrChanged, ElrGrows], "Followers that leave an ISR below the minimum enter the ELR"),
    ("isr/reaches-minimum", "last-replica", &[IsrChanged, ElrEmptied], "The ELR is cleared when the ISR reaches the minimum"),
    ("register/leader-before-fencing", "restart", &[RegisteredBeforeFencing, ElectedFromIsr], "A leader that registers before it is fenced loses its leadership"),
    ("register/before-fencing-without-elr", "outage-switch-on", &[RegisteredBeforeFencing, WithoutElr, LeaderLost], "Without ELR, the last replica's registration ends its leader epoch"),
    ("register/unclean-leaves-elr", "last-replica", &[UncleanLeavesElr, WithoutLeader], "An unclean registration removes the broker from the ELR"),
    ("election/from-elr", "outage-minimum", &[Unfenced, ElectedFromElr], "A returning member of the ELR is elected"),
    ("election/last-known-leader", "last-replica", &[LastLeaderElected], "With an empty ISR and ELR, the last known leader is elected"),
    ("election/after-switch-off", "outage-switch-off", &[ElectedFromElr, WithoutElr], "A member of the ELR is still elected after ELR is switched off"),
    ("reassign/completes", "changed-target", &[IsrChanged, ReassignmentCompletes], "A reassignment completes when its new replica joins the ISR"),
    ("reassign/removes-leader", "changed-target", &[ReassignmentCompletes, ElectedFromIsr], "A reassignment that removes the leader elects another"),
    ("reassign/shrinks-at-once", "outage-resize", &[ReassignmentStarts, ReassignmentCompletes], "A reassignment to replicas of the ISR completes at once"),
    ("reassign/cancelled", "changed-target", &[Cancelled], "A cancellation removes the added replica"),
    ("reassign/cancel-refused", "cancel-and-repeat", &[CancelRefused], "A cancellation is rejected if no original replica is in the ISR"),
    ("minimum/clears-elr", "switched-off", &[MinimumClearsElr], "A new min.insync.replicas clears the ELR"),
    ("disk/leader-fails", "dropped-disk", &[DiskReported, ElectedFromIsr], "A leader whose disk has failed is replaced"),
    ("disk/assigned", "new-replica", &[DiskAssigned], "A new replica's directory is unknown until its broker reports it"),
    ("disk/assigned-offline", "new-replica", &[OfflineDiskAssigned, LeaderLost], "A leader that reports an offline directory loses its leadership"),
];

/// A finding, its configuration and first property as in its data file, and the title of its counterexample.
#[rustfmt::skip]
const FINDINGS: &[(&str, &str, &str, &str)] = &[
    ("deleted-replica-elected", "kafka-4.4/cancel-and-repeat", "C1", "A removed replica stays in the ELR, and is elected"),
    ("dropped-disk-elected", "kafka-4.4/dropped-disk", "C1", "A replica is elected after it has lost its disk"),
    ("elr-outlives-the-feature", "kafka-4.4/switched-off", "C1", "The ELR survives a lower minimum while the feature is off"),
    ("minimum-raised", "kafka-4.4/late-minimum", "C1", "A proposal from before a higher minimum is accepted"),
    ("minimum-change-strands-partition", "kafka-4.4/outage-minimum", "C6", "A new minimum clears the last candidates"),
    ("elr-off-strands-partition", "kafka-4.4/outage-switch-off", "C6", "With ELR off, an unfencing clears the last candidates"),
    ("elr-on-strands-partition", "kafka-4.4/outage-switch-on", "C6", "With ELR newly on, the last ISR member is forgotten"),
    ("failed-disk-elected", "kafka-4.4/outage-disk", "C6", "One heartbeat reports a failed disk and elects its replica"),
    ("reassignment-waits-after-election", "kafka-4.4/outage-resize", "C8", "An election from the ELR does not complete a reassignment"),
    ("deleted-topic-blocks-registration", "kafka-4.4/deleted-after-minimum", "C5", "A deleted topic's cleared ELR fails a registration"),
    ("deleted-topic-blocks-heartbeat", "kafka-4.4/deleted-in-outage", "C5", "A deleted topic's directory fails a heartbeat"),
    ("offline-replica-joins", "kafka-4.4/offline-replica", "C5", "A replica in an offline directory joins the ISR, and replaces the leader"),
    ("changed-reassignment", "kafka-4.4/changed-target", "C4", "A changed reassignment ends with the wrong replicas"),
];

fn bug(mutant: Mutant) -> &'static str {
    match mutant {
        Mutant::MinimumKeepsElr => "A lower minimum keeps the ELR (KAFKA-16540)",
        Mutant::RegistersUnfenced => "A restarted leader keeps its leader epoch (KAFKA-18106)",
        Mutant::CompletionNeedsAll => "A replica that is down blocks a reassignment (KAFKA-19975)",
        Mutant::PartitionEpochIgnored => "A proposal with an old partition epoch is accepted",
        Mutant::CancelKeepsAdded => "A cancellation keeps the added replica",
        Mutant::ElrNotElected => "No member of the ELR is elected",
        Mutant::DeletionKeepsElrIndex => "A deleted topic's ELR fails a registration",
        _ => unreachable!("the controller has no bug"),
    }
}

fn goal(id: &str, configuration: &str, aim: Aim, title: &str) -> Goal {
    let id = format!("replication/controller/model/{id}");
    Goal {
        twin: matches!(aim, Aim::Violation(_)).then(|| parsed(&format!("{id}-twin"))),
        id: parsed(&id),
        title: title.to_owned(),
        configuration: format!("controller/{configuration}"),
        aim,
        rests_on: vec!["docs/protocols/controller.md".to_owned()],
    }
}

pub(crate) fn goals() -> Vec<Goal> {
    let decisions = DECISIONS.iter().map(|(id, bounds, labels, title)| {
        goal(id, &format!("{KAFKA}/{bounds}"), Aim::Label(labels.iter().map(Into::into).collect()), title)
    });
    let findings = FINDINGS.iter().map(|(name, configuration, property, title)| {
        goal(&format!("finding/{name}"), configuration, Aim::Violation(property), title)
    });
    let mutants = scenarios().violations().into_iter().map(|violation| {
        let aim = Aim::Violation(violation.properties[0]);
        goal(&format!("mutant/{}", violation.mutant), &violation.configuration, aim, bug(violation.mutant))
    });
    decisions.chain(findings).chain(mutants).collect()
}
