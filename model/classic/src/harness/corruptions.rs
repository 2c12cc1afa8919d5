//! Corrupts each response in turn, and requires that a property notices.

use crate::Classic;
use crate::consumer::Consumer;
use crate::coordinator::{Coordinator, Effects, Input, Phase};
use crate::message::{Error, Event, Members, Request, Response};
use fencepost_engine::parts::partitions::Partitions;
use fencepost_unit_tests::corruptions::Case::{self, Impossible, Violates};
use fencepost_unit_tests::corruptions::Kind::{
    AddedElement, DiscardedEffect, DroppedElement, ErrorForSuccess, ShiftedNumber, SuccessForError,
};
use fencepost_unit_tests::corruptions::check;

fn at_coordinator(bounds: &str, cases: &[Case<Coordinator, Input, Effects>]) {
    check::<Classic, _, _, _>(&format!("classic/fixed/general:{bounds}"), cases);
}

#[test]
fn a_wrong_commit_response_is_noticed() {
    at_coordinator(
        "joins=1:commits=1:transactions=1",
        &[
            Violates(SuccessForError, "no-zombie-commit", |_, input, output, _| {
                if let Input::Request(Request::Commit(_)) = *input {
                    output.error = None;
                }
            }),
            Violates(ErrorForSuccess, "owner-commit-accepted", |_, input, output, _| {
                if let Input::Request(Request::Commit(_)) = *input {
                    output.error = Some(Error::IllegalGeneration);
                }
            }),
            Violates(ShiftedNumber, "commit-takes-effect", |_, input, _, after| {
                if let Input::Request(Request::Commit(commit)) = *input {
                    after.offsets.committed[0] = Some(commit.offset + 1);
                }
            }),
            Violates(DroppedElement, "commit-takes-effect", |_, _, _, after| {
                after.offsets.pending.clear();
            }),
            Violates(AddedElement, "commit-takes-effect", |_, input, _, after| {
                if let Input::Event(Event::Marker { offset, commit: false }) = *input {
                    after.offsets.committed[0] = Some(offset);
                }
            }),
            Violates(AddedElement, "rejection-changes-nothing", |_, _, output, after| {
                if output.error.is_some() {
                    after.offsets.committed[0] = Some(1);
                }
            }),
            Violates(DiscardedEffect, "commit-takes-effect", |before, _, _, after| {
                after.offsets.committed = before.offsets.committed;
            }),
        ],
    );
}

#[test]
fn a_wrong_fetch_response_is_noticed() {
    at_coordinator(
        "joins=1:transactions=1:fetches=1",
        &[
            Violates(SuccessForError, "new-owner-sees-commits", |_, _, output, _| {
                output.unstable = Partitions::NONE;
            }),
            Violates(ErrorForSuccess, "fetch-returns-committed", |_, _, output, _| {
                output.unstable = Partitions::one(0);
            }),
            Violates(ShiftedNumber, "fetch-returns-committed", |_, _, output, _| {
                output.offsets[0] = output.offsets[0].map(|offset| offset + 1);
            }),
            Violates(DroppedElement, "fetch-returns-committed", |_, _, output, _| {
                output.offsets[0] = None;
            }),
            Violates(AddedElement, "fetch-returns-committed", |_, _, output, _| {
                output.offsets[0].get_or_insert(1);
            }),
            Impossible(&[DiscardedEffect], "a fetch changes nothing"),
        ],
    );
}

#[test]
fn a_wrong_join_response_is_noticed() {
    at_coordinator(
        "joins=1:sessions=1:cooperative=true",
        &[
            Violates(SuccessForError, "rebalance-takes-effect", |_, input, output, after| {
                if let Input::Request(Request::Join { .. }) = *input
                    && output.error.take().is_some()
                {
                    output.responses[0].1 = Response::Joined { generation: after.generation, roster: None };
                }
            }),
            Violates(ErrorForSuccess, "response-fits-request", |_, _, output, _| {
                if let Some((_, response @ Response::Joined { .. })) = output.responses.first_mut() {
                    *response = Response::Rejected(Error::UnknownMemberId);
                }
            }),
            Violates(ShiftedNumber, "rebalance-takes-effect", |_, _, output, _| {
                if let Some((_, Response::Joined { generation, .. })) = output.responses.first_mut() {
                    *generation += 1;
                }
            }),
            Violates(DroppedElement, "rebalance-takes-effect", |_, _, output, _| {
                if let Some((_, Response::Joined { roster: Some(roster), .. })) = output.responses.first_mut() {
                    roster.reporters[0] = Members::default();
                }
            }),
            Violates(AddedElement, "rebalance-takes-effect", |_, _, output, _| {
                if let [(_, leader @ Response::Joined { .. }), (_, other)] = &mut output.responses[..] {
                    *other = *leader;
                }
            }),
            Violates(DiscardedEffect, "response-fits-request", |before, input, _, after| {
                if let Input::Request(Request::Join { .. }) = *input
                    && before.phase == Phase::Stable
                {
                    after.clone_from(before);
                }
            }),
        ],
    );
}

#[test]
fn a_wrong_sync_response_is_noticed() {
    at_coordinator(
        "joins=1:sessions=1",
        &[
            Violates(SuccessForError, "rebalance-takes-effect", |_, input, output, _| {
                if let Input::Request(Request::Sync { .. }) = *input
                    && output.error.take().is_some()
                {
                    output.responses[0].1 = Response::Synced(Partitions::NONE);
                }
            }),
            Violates(ErrorForSuccess, "response-fits-request", |_, _, output, _| {
                if let Some((_, response @ Response::Synced(_))) = output.responses.first_mut() {
                    *response = Response::Rejected(Error::RebalanceInProgress);
                }
            }),
            Impossible(&[ShiftedNumber], "the response has no number"),
            Violates(DroppedElement, "rebalance-takes-effect", |_, _, output, _| {
                if let Some((_, Response::Synced(assigned))) = output.responses.first_mut() {
                    *assigned = Partitions::NONE;
                }
            }),
            Violates(AddedElement, "one-owner-per-partition", |_, _, output, _| {
                if let Some((_, Response::Synced(assigned))) = output.responses.first_mut() {
                    *assigned = Partitions::one(0);
                }
            }),
            Violates(DiscardedEffect, "rebalance-takes-effect", |before, input, _, after| {
                if let Input::Request(Request::Sync { .. }) = *input {
                    after.assignment = before.assignment;
                }
            }),
        ],
    );
}

#[test]
fn a_wrong_heartbeat_or_leave_response_is_noticed() {
    at_coordinator(
        "heartbeats=1:leaves=1",
        &[
            Violates(SuccessForError, "rebalance-takes-effect", |_, input, output, _| {
                if let Input::Request(Request::Heartbeat { .. }) = *input {
                    (output.error, output.responses[0].1) = (None, Response::Alive);
                }
            }),
            Violates(ErrorForSuccess, "response-fits-request", |before, input, output, after| {
                if let Input::Request(Request::Leave { .. }) = *input {
                    output.error = Some(Error::UnknownMemberId);
                    after.clone_from(before);
                }
            }),
            Violates(DroppedElement, "response-fits-request", |_, _, output, _| {
                output.responses.clear();
            }),
            Violates(DiscardedEffect, "rebalance-takes-effect", |before, input, _, after| {
                if let Input::Request(Request::Leave { .. }) = *input {
                    after.clone_from(before);
                }
            }),
            Impossible(&[ShiftedNumber, AddedElement], "these responses have no content"),
        ],
    );
}

#[test]
fn a_client_that_misreads_a_response_is_noticed() {
    const FOLLOWS: &str = "client-follows-responses";
    check::<Classic, Consumer, Response, Option<Request>>(
        "classic/fixed/general:joins=1",
        &[
            Violates(ShiftedNumber, FOLLOWS, |_, _, _, after| after.generation = after.generation.map(|own| own + 1)),
            Violates(DroppedElement, FOLLOWS, |_, _, _, after| after.owned = Partitions::NONE),
            Violates(AddedElement, FOLLOWS, |_, _, _, after| after.owned = after.owned | Partitions::one(0)),
            Violates(DiscardedEffect, FOLLOWS, |before, _, _, after| after.generation = before.generation),
            Impossible(&[SuccessForError, ErrorForSuccess], "the application gets partitions, and no result"),
        ],
    );
}
