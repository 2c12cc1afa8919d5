//! Each wrong response or effect violates a property.

use crate::Gaps;
use crate::cluster::{Cluster, Step};
use crate::log::{Log, Offset};
use fencepost_unit_tests::corruptions::Case::{self, Impossible, Violates};
use fencepost_unit_tests::corruptions::Kind::{
    AddedElement, DiscardedEffect, DroppedElement, ErrorForSuccess, ShiftedNumber, SuccessForError,
};

const REQUESTS: &str = "log-follows-requests";

fn check(bounds: &str, cases: &[Case<Cluster, Step, Option<Offset>>]) {
    fencepost_unit_tests::corruptions::check::<Gaps, _, _, _>(&format!("gaps/fixed/general:{bounds}"), cases);
}

/// A case that changes the acting broker's log after the steps that match `$step`.
macro_rules! after {
    ($step:pat, $kind:expr, $property:expr, |$log:ident| $change:expr) => {
        Violates($kind, $property, |old, step, _, new| {
            if let $step = *step {
                let $log = &mut new.replica_mut(step.broker().unwrap_or(old.leader)).log;
                $change;
            }
        })
    };
}

#[test]
fn a_write_is_judged() {
    check(
        "writes=1:min_isr=2:shrinks=1",
        &[
            after!(Step::Write(_), SuccessForError, "committed-value-kept", |log| log.high_watermark = log.end),
            Violates(SuccessForError, REQUESTS, |old, step, _, new| {
                if let Step::Shrink(_) = step {
                    new.replica_mut(0).log.high_watermark = old.leader_log().end;
                }
            }),
            Violates(ErrorForSuccess, "replicas-rejoin-isr", |_, _, _, new| new.replica_mut(0).log.high_watermark = 0),
            after!(Step::Write(_), ShiftedNumber, REQUESTS, |log| log.batches[0].epoch += 1),
            after!(Step::Write(_), DroppedElement, REQUESTS, |log| log.batches[0].keys[0] = None),
            after!(Step::Write(_), AddedElement, REQUESTS, |log| log.batches[0].keys[1] = Some(0)),
            after!(Step::Write(_), DiscardedEffect, REQUESTS, |log| *log = Log::at(0)),
        ],
    );
}

#[test]
fn a_deletion_is_judged() {
    check(
        "writes=2:deletions=1:elections=1",
        &[
            Violates(SuccessForError, "deleted-records-stay-deleted", |_, step, deleted, _| {
                if let Step::Delete(offset) = step {
                    *deleted = Some(*offset);
                }
            }),
            Violates(ErrorForSuccess, REQUESTS, |_, _, deleted, _| *deleted = None),
            Violates(ShiftedNumber, REQUESTS, |_, _, deleted, _| *deleted = deleted.map(|offset| offset - 1)),
            after!(Step::Delete(_), DroppedElement, "committed-value-kept", |log| log.batches.clear()),
            Impossible(&[AddedElement], "the response has only an offset"),
            after!(Step::Delete(_), DiscardedEffect, REQUESTS, |log| log.start = 0),
        ],
    );
}

#[test]
fn the_readable_records_are_judged() {
    const SERVED: &str = "only-committed-records-served";
    check(
        "writes=1:transaction=true",
        &[
            after!(Step::Fetch(_), SuccessForError, "open-transaction-hidden", |log| log.open = None),
            after!(Step::Fetch(_), ErrorForSuccess, "replicas-rejoin-isr", |log| log.high_watermark = 0),
            after!(Step::Fetch(_), ShiftedNumber, SERVED, |log| log.high_watermark = log.end),
            after!(Step::Fetch(_), DroppedElement, "committed-value-kept", |log| log.batches.clear()),
            after!(Step::Fetch(_), AddedElement, SERVED, |log| if let Some(batch) = log.batches.first_mut() {
                batch.keys[1] = Some(1);
            }),
            after!(Step::Abort, DiscardedEffect, "no-phantom-transaction", |log| log.open = Some(0)),
        ],
    );
}
