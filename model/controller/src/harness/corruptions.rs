//! Corrupts each response of the controller model, to show that a property judges it.

use crate::Controller;
use crate::brokers::{Brokers, Output};
use crate::message::{Error, Step};
use crate::metadata::{Replicas, Set};
use crate::quorum::Quorum;
use fencepost_unit_tests::corruptions::Case::{Impossible, Violates};
use fencepost_unit_tests::corruptions::Kind::{
    AddedElement, DiscardedEffect, DroppedElement, ErrorForSuccess, ShiftedNumber, SuccessForError,
};
use fencepost_unit_tests::corruptions::check;

const MATCHES: &str = "responses-match-effects";

/// A corruption that discards the effect of the controller's steps that match the pattern.
macro_rules! discards {
    ($step:pat) => {
        |before, step, _, after| {
            if matches!(step, $step) {
                after.image = before.image;
            }
        }
    };
}

#[test]
fn acknowledgements_are_judged() {
    check::<Controller, Brokers, Step, Output>(
        "controller/fixed/general:brokers=2:replicas=2:writes=1:fences=1",
        &[
            Violates(SuccessForError, "leader-has-acked", |before, _, out, after| {
                if let (Some(deposed), None) = (before.all[0].leader, after.all[0].leader) {
                    out.acks = deposed.waiting;
                }
            }),
            Impossible(&[ErrorForSuccess], "a write fails by getting no acknowledgement, which is a dropped element"),
            Violates(ShiftedNumber, MATCHES, |_, _, out, _| out.acks.0 >>= 1),
            Violates(DroppedElement, MATCHES, |_, _, out, _| out.acks = Set::EMPTY),
            Violates(DroppedElement, "requests-take-effect", |_, _, out, after| {
                if let Some(leader) = &mut after.all[0].leader {
                    leader.waiting = leader.waiting | std::mem::take(&mut out.acks);
                }
            }),
            Violates(AddedElement, MATCHES, |_, _, out, _| out.acks.0 |= out.acks.0 >> 1),
            Violates(DiscardedEffect, MATCHES, |before, step, _, after| {
                if matches!(step, Step::Write(_)) {
                    after.all = before.all;
                }
            }),
        ],
    );
}

#[test]
fn delete_records_responses_are_judged() {
    let configuration = "controller/fixed/general:brokers=2:replicas=2:min_isr=1:records=2:deletions=1:stops=1";
    check::<Controller, Brokers, Step, Output>(
        configuration,
        &[
            Violates(SuccessForError, "deleted-stays-deleted", |before, _, out, after| {
                if let (Some(deposed), None) = (before.all[0].leader, after.all[0].leader) {
                    out.low_watermarks[0] = deposed.deletion.map(|(offset, _)| offset);
                }
            }),
            Impossible(&[ErrorForSuccess], "the request fails by getting no response, which is a dropped element"),
            Violates(ShiftedNumber, MATCHES, |_, _, out, _| out.low_watermarks[0] = out.low_watermarks[0].and(Some(1))),
            Violates(ShiftedNumber, MATCHES, |_, _, out, _| out.low_watermarks[0] = out.low_watermarks[0].and(Some(2))),
            Violates(DroppedElement, MATCHES, |_, _, out, _| out.low_watermarks[0] = None),
            Violates(AddedElement, MATCHES, |_, step, _, after| {
                if let (Step::DeleteRecords { .. }, Some(log)) = (step, &mut after.all[0].log) {
                    log.start = 2;
                }
            }),
            Violates(DiscardedEffect, "deleted-stays-deleted", |before, step, _, after| {
                if matches!(step, Step::DeleteRecords { .. }) {
                    after.all[0].log = before.all[0].log;
                }
            }),
        ],
    );
}

#[test]
fn responses_to_reassignments_are_judged() {
    let configuration = "controller/fixed/general:brokers=3:replicas=2:reassignments=1:cancellations=1:down=A,B";
    check::<Controller, Quorum, Step, Option<Error>>(
        configuration,
        &[
            Violates(SuccessForError, MATCHES, |_, step, error, _| *error = error.filter(|_| *step != Step::Cancel)),
            Violates(ErrorForSuccess, MATCHES, |before, step, error, after| {
                if *step == Step::Cancel {
                    (*error, after.image) = (Some(Error::InvalidReplicaAssignment), before.image);
                }
            }),
            Impossible(&[ShiftedNumber], "a replica list is a set of brokers"),
            Violates(DroppedElement, MATCHES, |_, step, _, after| {
                if let (Step::Reassign(_), Some(partition)) = (step, &mut after.image.partition) {
                    partition.replicas = partition.replicas.without(partition.adding);
                }
            }),
            Violates(AddedElement, "reassignment-ends-as-requested", |_, step, _, after| {
                if let (Step::Cancel, Some(partition)) = (step, &mut after.image.partition) {
                    partition.replicas = Replicas::of(0..3);
                }
            }),
            Violates(DiscardedEffect, MATCHES, discards!(Step::Reassign(_))),
            Violates(DiscardedEffect, MATCHES, discards!(Step::Cancel)),
        ],
    );
}

#[test]
fn responses_to_settings_elections_and_topic_deletions_are_judged() {
    let configuration = "controller/fixed/general:brokers=2:replicas=2:min_isr=1:down=A:settings=1:switches=1:elections=1:topic_deletion=true";
    check::<Controller, Quorum, Step, Option<Error>>(
        configuration,
        &[
            Impossible(&[SuccessForError], "the operator sends only requests that succeed"),
            Violates(ErrorForSuccess, MATCHES, |_, step, error, _| {
                if *step == Step::DeleteTopic {
                    *error = Some(Error::UnknownTopicId);
                }
            }),
            Violates(ShiftedNumber, MATCHES, |_, step, _, after| {
                after.image.min_isr += u8::from(*step == Step::SetMinimum(2));
            }),
            Violates(DroppedElement, MATCHES, |_, step, _, after| {
                after.image.partition = after.image.partition.filter(|_| *step != Step::SwitchElr);
            }),
            Violates(AddedElement, MATCHES, |_, step, _, after| after.image.elr ^= *step == Step::SetDefaultMinimum),
            Violates(DiscardedEffect, MATCHES, discards!(Step::SetMinimum(_))),
            Violates(DiscardedEffect, MATCHES, discards!(Step::SwitchElr)),
            Violates(DiscardedEffect, MATCHES, discards!(Step::ElectPreferred)),
            Violates(DiscardedEffect, MATCHES, discards!(Step::DeleteTopic)),
        ],
    );
}

#[test]
fn responses_to_brokers_are_judged() {
    const STORED: &str = "broker-requests-stored";
    check::<Controller, Quorum, Step, Option<Error>>(
        "controller/fixed/general:brokers=2:replicas=2:min_isr=1:fences=1",
        &[
            Violates(ErrorForSuccess, STORED, |before, step, error, after| {
                if matches!(step, Step::AlterPartition(_)) {
                    (*error, after.image) = (Some(Error::NewLeaderElected), before.image);
                }
            }),
            Violates(DiscardedEffect, STORED, discards!(Step::AlterPartition(_))),
            Violates(DiscardedEffect, STORED, discards!(Step::Fence(_))),
            Impossible(
                &[SuccessForError, ShiftedNumber, DroppedElement, AddedElement],
                "a response has only its error, and the properties about the ISR judge a wrong success",
            ),
        ],
    );
}
