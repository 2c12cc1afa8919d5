//! Wrong responses to clients, and the property that each violates.

use crate::Tiering;
use crate::cluster::Cluster;
use crate::epochs::Offset;
use crate::log::{Aborted, Log, Record};
use crate::read::{Fetched, Isolation};
use crate::steps::Step;
use fencepost_unit_tests::corruptions::Case::{Harmless, Impossible, Violates};
use fencepost_unit_tests::corruptions::Kind::*;
use fencepost_unit_tests::corruptions::check;

const EFFECT: &str = "leader-follows-requests";
const READABLE: &str = "committed-record-readable";

/// Changes the leader's log if `is_due`.
fn at_leader(cluster: &mut Cluster, is_due: bool, change: impl FnOnce(&mut Log)) {
    if is_due {
        change(&mut cluster.replica_mut(cluster.leader).log);
    }
}

#[test]
fn a_wrong_result_of_a_write_violates_a_property() {
    check::<Tiering, Cluster, Step, ()>(
        "tiering/fixed/general:writes=2",
        &[
            Violates(SuccessForError, READABLE, |_, _, (), after| {
                at_leader(after, true, |log| log.high_watermark = log.end());
            }),
            Violates(ErrorForSuccess, EFFECT, |_, _, (), after| {
                after.replicas.iter_mut().for_each(|one| one.log.high_watermark = 0);
            }),
            Violates(ShiftedNumber, EFFECT, |_, step, (), after| {
                at_leader(after, *step == Step::Write, |log| log.records[0].epoch += 1);
            }),
            Violates(AddedElement, EFFECT, |_, step, (), after| {
                at_leader(after, *step == Step::Write, |log| log.append(Record::default()));
            }),
            Violates(DiscardedEffect, EFFECT, |before, step, (), after| {
                at_leader(after, *step == Step::Write, |log| *log = *before.leader_log());
            }),
            Impossible(&[DroppedElement], "a batch has one record"),
        ],
    );
}

#[test]
fn a_wrong_result_of_an_operators_request_violates_a_property() {
    check::<Tiering, Cluster, Step, ()>(
        "tiering/fixed/general:uploaded=2:deletions=1:copy_switches=1:switches=1",
        &[
            Violates(ShiftedNumber, "log-start-justified", |_, step, (), after| {
                at_leader(after, *step == Step::DeleteRecords(1), |log| log.start = 2);
            }),
            Violates(ShiftedNumber, EFFECT, |_, step, (), after| {
                at_leader(after, *step == Step::DeleteRecords(2), |log| log.start = 1);
            }),
            Violates(DiscardedEffect, EFFECT, |before, step, (), after| {
                at_leader(after, *step == Step::DeleteRecords(1), |log| *log = *before.leader_log());
            }),
            Violates(DiscardedEffect, EFFECT, |_, _, (), after| after.is_copy_disabled = false),
            Violates(DiscardedEffect, EFFECT, |before, step, (), after| {
                if *step == Step::DisableTiering(false) {
                    after.remote.clone_from(&before.remote);
                }
            }),
            Violates(DroppedElement, EFFECT, |_, _, (), after| after.replicas[1].log.is_tiered = true),
            Violates(AddedElement, EFFECT, |_, step, (), after| {
                after.is_copy_disabled |= *step == Step::DisableTiering(false);
            }),
            Impossible(&[SuccessForError, ErrorForSuccess], "the model offers only the requests that succeed"),
        ],
    );
}

#[test]
fn a_wrong_fetch_response_violates_a_property() {
    fn change(response: &mut Option<Fetched>, is_due: bool, change: impl FnMut(&mut Fetched)) {
        response.iter_mut().filter(|_| is_due).for_each(change);
    }
    check::<Tiering, Log, (Offset, Isolation), Option<Fetched>>(
        "tiering/fixed/general:uploaded=1:transactional=1",
        &[
            Violates(ErrorForSuccess, READABLE, |_, _, response, _| {
                *response = response.take().filter(|one| one.source.is_none());
            }),
            Violates(ShiftedNumber, "response-has-committed-records", |_, _, response, _| {
                change(response, true, |one| one.records[0].epoch += 1);
            }),
            Violates(AddedElement, "response-has-committed-records", |_, _, response, _| {
                change(response, true, |one| one.next = one.records.length());
            }),
            Violates(AddedElement, "fetch-stops-at-open-transaction", |log, (offset, _), response, _| {
                change(response, *offset == 1, |one| one.next = log.high_watermark);
            }),
            Violates(DroppedElement, READABLE, |_, (offset, _), response, _| {
                change(response, true, |one| one.next = *offset);
            }),
            Violates(DroppedElement, "fetch-stops-at-open-transaction", |_, (offset, isolation), response, _| {
                change(response, *isolation == Isolation::ReadCommitted, |one| one.next = *offset);
            }),
            Violates(DroppedElement, "response-lists-aborts", |_, _, response, _| {
                change(response, true, |one| one.aborts.clear());
            }),
            Harmless(AddedElement, "no transaction of this model commits", |_, _, response, _| {
                change(response, true, |one| one.aborts.push(Aborted::default()));
            }),
            Impossible(&[SuccessForError], "the handler takes only offsets within the log, where no error is right"),
            Impossible(&[DiscardedEffect], "a read has no effect"),
        ],
    );
}
