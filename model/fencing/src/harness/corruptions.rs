//! Corrupts each response in turn, and requires that a property notices.

use crate::Fencing;
use crate::actors::{Broker, Effect, Input};
use crate::consumer::Consumer;
use crate::message::{Msg, Timer};
use fencepost_engine::parts::partitions::Partitions;
use fencepost_unit_tests::corruptions::Case::{self, Impossible, Violates};
use fencepost_unit_tests::corruptions::Kind::{
    AddedElement, DiscardedEffect, DroppedElement, ErrorForSuccess, ShiftedNumber, SuccessForError,
};
use fencepost_unit_tests::corruptions::check;

use fencepost_terms::KafkaError;

fn at_coordinator(bounds: &str, cases: &[Case<Broker, Input, Effect>]) {
    check::<Fencing, _, _, _>(&format!("fencing/fixed/general:{bounds}"), cases);
}

fn at_client(bounds: &str, cases: &[Case<Consumer, Input, Option<Msg>>]) {
    check::<Fencing, _, _, _>(&format!("fencing/fixed/general:{bounds}"), cases);
}

#[test]
fn a_wrong_commit_response_is_noticed() {
    at_coordinator(
        "partitions=2:targets=1:commits=1",
        &[
            Violates(SuccessForError, "no-zombie-commit", |_, _, output, _| {
                if let [(_, Msg::CommitAnswer { error, .. })] = &mut output.sends[..] {
                    (*error, output.refused) = (None, false);
                }
            }),
            Violates(ErrorForSuccess, "owner-commit-accepted", |_, _, output, _| {
                if let [(_, Msg::CommitAnswer { error, .. })] = &mut output.sends[..] {
                    *error = Some(KafkaError::StaleMemberEpoch);
                }
            }),
            Violates(SuccessForError, "outsider-commit-fenced", |_, _, output, _| {
                if let [(_, Msg::CommitAnswer { error, .. })] = &mut output.sends[..] {
                    error.take_if(|error| *error == KafkaError::UnknownMemberId);
                }
            }),
            Violates(ShiftedNumber, "response-fits-request", |_, _, output, _| {
                if let [(_, Msg::CommitAnswer { id, .. })] = &mut output.sends[..] {
                    *id += 1;
                }
            }),
            Violates(DroppedElement, "response-fits-request", |_, input, output, _| {
                if let Input::Message(_, Msg::Commit(_)) = *input {
                    output.sends.clear();
                }
            }),
            Violates(AddedElement, "commit-takes-effect", |_, input, _, after| {
                if let Input::Message(_, Msg::Commit(commit)) = *input {
                    after.now.committed[1] = commit.id;
                }
            }),
            Violates(AddedElement, "rejection-changes-nothing", |_, _, output, after| {
                if output.refused {
                    after.now.committed[0] = 1;
                }
            }),
            Violates(AddedElement, "heartbeat-takes-effect", |_, _, output, after| {
                if output.refused {
                    after.now.members[0].mark += 1;
                }
            }),
            Violates(DiscardedEffect, "commit-takes-effect", |before, _, _, after| {
                after.now.committed = before.now.committed;
            }),
        ],
    );
}

#[test]
fn a_wrong_transaction_response_is_noticed() {
    at_coordinator(
        "targets=1:transactions=1",
        &[
            Violates(SuccessForError, "no-zombie-commit", |_, _, output, _| {
                if let [(_, Msg::TxnAnswer { error, .. })] = &mut output.sends[..] {
                    (*error, output.refused) = (None, false);
                }
            }),
            Violates(ErrorForSuccess, "owner-commit-accepted", |_, _, output, _| {
                if let [(_, Msg::TxnAnswer { error, .. })] = &mut output.sends[..] {
                    *error = Some(KafkaError::StaleMemberEpoch);
                }
            }),
            Violates(ShiftedNumber, "commit-takes-effect", |_, input, _, after| {
                if let Input::Message(_, Msg::TxnCommit(_)) = *input {
                    after.now.staged[0] += 1;
                }
            }),
            Violates(DroppedElement, "commit-takes-effect", |_, _, _, after| {
                after.now.staged[0] = 0;
            }),
            Violates(AddedElement, "commit-takes-effect", |before, input, _, after| {
                if let Input::Message(_, Msg::EndTransaction { commit: false }) = *input {
                    after.now.committed = before.now.staged;
                }
            }),
            Violates(DiscardedEffect, "commit-takes-effect", |before, _, _, after| {
                after.now.committed = before.now.committed;
            }),
        ],
    );
}

#[test]
fn a_wrong_fetch_response_is_noticed() {
    at_coordinator(
        "targets=1:transactions=1:fetches=1",
        &[
            Violates(SuccessForError, "new-owner-sees-commits", |_, _, output, _| {
                if let [(_, Msg::FetchAnswer { error, .. })] = &mut output.sends[..] {
                    (*error, output.refused) = (None, false);
                }
            }),
            Violates(ErrorForSuccess, "response-fits-request", |_, _, output, _| {
                if let [(_, Msg::FetchAnswer { error, .. })] = &mut output.sends[..] {
                    (*error, output.refused) = (Some(KafkaError::UnstableOffsetCommit), true);
                }
            }),
            Violates(ShiftedNumber, "fetch-returns-committed", |_, _, output, _| {
                if let [(_, Msg::FetchAnswer { id, .. })] = &mut output.sends[..] {
                    *id += 1;
                }
            }),
            Violates(DroppedElement, "fetch-returns-committed", |_, _, output, _| {
                if let [(_, Msg::FetchAnswer { id, .. })] = &mut output.sends[..] {
                    *id = 0;
                }
            }),
            Impossible(&[AddedElement, DiscardedEffect], "a fetch reads one partition, and changes nothing"),
        ],
    );
}

#[test]
fn a_wrong_heartbeat_response_is_noticed() {
    at_coordinator(
        "targets=1:sessions=1",
        &[
            Violates(SuccessForError, "membership-follows-requests", |_, input, output, _| {
                if let Input::Message(_, Msg::Heartbeat(request)) = *input
                    && output.refused
                {
                    output.sends[0].1 = Msg::HeartbeatAnswer { seq: request.seq, epoch: request.epoch, assigned: None };
                    output.refused = false;
                }
            }),
            Violates(ErrorForSuccess, "response-fits-request", |before, input, output, after| {
                if let Input::Message(_, Msg::Heartbeat(request)) = *input {
                    output.sends[0].1 =
                        Msg::HeartbeatRefusal { seq: request.seq, error: KafkaError::FencedMemberEpoch };
                    (output.refused, after.now) = (true, before.now);
                }
            }),
            Violates(ShiftedNumber, "membership-follows-requests", |_, _, output, _| {
                if let [(_, Msg::HeartbeatAnswer { epoch, .. })] = &mut output.sends[..] {
                    *epoch += 1;
                }
            }),
            Violates(DroppedElement, "membership-follows-requests", |_, _, output, _| {
                if let [(_, Msg::HeartbeatAnswer { assigned, .. })] = &mut output.sends[..] {
                    *assigned = None;
                }
            }),
            Violates(AddedElement, "membership-follows-requests", |_, _, output, _| {
                if let [(_, Msg::HeartbeatAnswer { assigned, .. })] = &mut output.sends[..] {
                    *assigned = Some(Partitions::one(0));
                }
            }),
            Violates(DiscardedEffect, "membership-follows-requests", |before, input, _, after| {
                if let Input::Message(_, Msg::Heartbeat(_)) = *input {
                    after.now = before.now;
                }
            }),
        ],
    );
}

#[test]
fn a_wrong_leave_is_noticed() {
    at_coordinator(
        "statics=a:leaves=1:sessions=1",
        &[
            Violates(SuccessForError, "response-fits-request", |_, input, output, _| {
                if let Input::Message(_, Msg::Leave { .. }) = *input {
                    output.refused = false;
                }
            }),
            Violates(ErrorForSuccess, "response-fits-request", |before, input, output, after| {
                if let Input::Message(_, Msg::Leave { .. }) = *input {
                    (output.refused, after.now) = (true, before.now);
                }
            }),
            Violates(DroppedElement, "membership-follows-requests", |_, input, _, after| {
                if let Input::Message(_, Msg::Leave { slot: 0, .. }) = *input {
                    after.now.members[0].assigned = Partitions::NONE;
                }
            }),
            Violates(DiscardedEffect, "membership-follows-requests", |before, input, _, after| {
                if let Input::Message(_, Msg::Leave { .. }) = *input {
                    after.now = before.now;
                }
            }),
            Impossible(&[ShiftedNumber, AddedElement], "the model's response to a leave has no content"),
        ],
    );
}

#[test]
fn a_wrong_delayed_response_is_noticed() {
    at_coordinator(
        "commits=1:answers=true:fail_overs=1",
        &[
            Violates(SuccessForError, "commits-survive-fail-over", |_, _, output, _| {
                if let [(_, Msg::CommitAnswer { error, .. })] = &mut output.sends[..] {
                    error.take_if(|error| *error == KafkaError::NotCoordinator);
                }
            }),
            Violates(ErrorForSuccess, "response-fits-request", |_, input, output, _| {
                if let Input::Timer(Timer::Replicate) = input
                    && let [(_, Msg::CommitAnswer { error, .. })] = &mut output.sends[..]
                {
                    *error = Some(KafkaError::StaleMemberEpoch);
                }
            }),
            Violates(ShiftedNumber, "commits-survive-fail-over", |_, input, _, after| {
                if let Input::Timer(Timer::FailOver { .. }) = input {
                    after.now.committed[0] += 1;
                }
            }),
            Violates(DroppedElement, "response-fits-request", |_, input, output, _| {
                if let Input::Timer(_) = input {
                    output.sends.clear();
                }
            }),
            Violates(AddedElement, "commits-survive-fail-over", |_, _, output, after| {
                if let Some(held) = &mut after.held {
                    output.sends.extend(held.answers.drain(..));
                }
            }),
            Violates(DiscardedEffect, "commits-survive-fail-over", |_, _, _, after| {
                if let Some(held) = &mut after.held {
                    held.replicated.committed[0] = 0;
                }
            }),
        ],
    );
}

#[test]
fn a_client_that_departs_from_its_response_is_noticed() {
    at_client(
        "targets=1:sessions=1",
        &[
            Violates(SuccessForError, "client-follows-responses", |before, input, _, after| {
                if let Input::Message(_, Msg::HeartbeatRefusal { .. }) = *input {
                    after.owned = before.owned;
                }
            }),
            Violates(ErrorForSuccess, "client-follows-responses", |_, input, _, after| {
                if let Input::Message(_, Msg::HeartbeatAnswer { .. }) = *input {
                    after.epoch = 0;
                }
            }),
            Violates(ShiftedNumber, "client-follows-responses", |_, _, output, _| {
                if let Some(Msg::Heartbeat(request)) = output {
                    request.epoch += 1;
                }
            }),
            Violates(DroppedElement, "client-follows-responses", |_, _, output, _| {
                if let Some(Msg::Heartbeat(request)) = output {
                    request.owned = Some(Partitions::NONE);
                }
            }),
            Violates(AddedElement, "client-follows-responses", |_, _, _, after| {
                after.owned = Partitions::one(0);
            }),
            Violates(DiscardedEffect, "client-follows-responses", |before, _, _, after| {
                after.wanted = before.wanted;
            }),
        ],
    );
}
