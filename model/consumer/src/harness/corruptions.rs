//! Corrupts each response in turn, and requires that a property notices.

use crate::Consumer;
use crate::client::{Client, Effect, Thrown};
use crate::cluster::{Answered, Cluster};
use crate::log::{EpochEnd, UNDEFINED};
use crate::message::{Fetched, Input, Logs, Msg, Refusal, Timer};
use fencepost_unit_tests::corruptions::Case::{self, Impossible, Violates};
use fencepost_unit_tests::corruptions::Kind::{
    AddedElement, DiscardedEffect, DroppedElement, ErrorForSuccess, ShiftedNumber, SuccessForError,
};
use fencepost_unit_tests::corruptions::check;

/// An unclean election removes the second of two records.
const TRUNCATION: &str =
    "consumer/fixed/general:start.ends=2,1,0:start.high=2:appends=0,1,0:metadata=1:elapses=1:unclean=1";

fn at_broker(bounds: &str, cases: &[Case<Cluster, Input, Answered>]) {
    check::<Consumer, _, _, _>(&format!("{TRUNCATION}:{bounds}"), cases);
}

fn at_client(bounds: &str, cases: &[Case<Client, Input, Effect>]) {
    check::<Consumer, _, _, _>(&format!("{TRUNCATION}:{bounds}"), cases);
}

#[test]
fn a_wrong_fetch_response_is_noticed() {
    at_broker(
        "start.read=1:follows=1",
        &[
            Violates(SuccessForError, "broker-checks-epochs", |before, _, output, _| {
                if let [Msg::FetchReply(way, _, fetched @ Fetched::Error(_))] = &mut output.sends[..] {
                    let one = before.broker(way.broker);
                    *fetched =
                        Fetched::Records { log: one.log, high: one.high, to: one.high, ghost: (0, one.leader_epoch) };
                }
            }),
            Violates(ErrorForSuccess, "response-matches-log", |_, _, output, _| {
                if let [Msg::FetchReply(_, _, fetched)] = &mut output.sends[..] {
                    *fetched = Fetched::Error(Refusal::FencedLeaderEpoch);
                }
            }),
            Violates(ShiftedNumber, "response-matches-log", |_, _, output, _| {
                if let [Msg::FetchReply(_, _, Fetched::Records { high, .. })] = &mut output.sends[..] {
                    *high += 1;
                }
            }),
            Violates(DroppedElement, "response-matches-log", |_, _, output, _| {
                if let [Msg::FetchReply(_, _, Fetched::Records { log, .. })] = &mut output.sends[..] {
                    log.cut(1);
                }
            }),
            Violates(AddedElement, "response-matches-log", |_, _, output, _| {
                if let [Msg::FetchReply(_, _, Fetched::Records { to, .. })] = &mut output.sends[..] {
                    *to += 1;
                }
            }),
            Impossible(&[DiscardedEffect], "a fetch changes nothing"),
        ],
    );
}

#[test]
fn a_wrong_end_offset_is_noticed() {
    at_broker(
        "start.read=2:late_hearing=true",
        &[
            Violates(SuccessForError, "broker-checks-epochs", |before, _, output, _| {
                if let [Msg::EpochEndReply(way, _, _, answer @ Err(_))] = &mut output.sends[..] {
                    let log = before.broker(way.broker).log;
                    *answer = Ok((EpochEnd { epoch: 0, end: log.end() }, Logs { own: log, last: log }));
                }
            }),
            Violates(ErrorForSuccess, "response-matches-log", |_, _, output, _| {
                if let [Msg::EpochEndReply(.., answer)] = &mut output.sends[..] {
                    *answer = Err(Refusal::NotLeaderOrFollower);
                }
            }),
            Violates(ShiftedNumber, "response-matches-log", |_, _, output, _| {
                if let [Msg::EpochEndReply(.., Ok((at, _)))] = &mut output.sends[..] {
                    at.end -= 1;
                }
            }),
            Violates(DroppedElement, "response-matches-log", |_, _, output, _| {
                if let [Msg::EpochEndReply(.., Ok((at, _)))] = &mut output.sends[..] {
                    *at = EpochEnd::UNDEFINED;
                }
            }),
            Impossible(&[AddedElement, DiscardedEffect], "the request reads one offset, and changes nothing"),
        ],
    );
}

#[test]
fn a_wrong_listed_offset_is_noticed() {
    at_broker(
        "reset=latest:late_hearing=true",
        &[
            Violates(SuccessForError, "broker-checks-epochs", |before, _, output, _| {
                if let [Msg::ListOffsetsReply(way, .., answer @ Err(_))] = &mut output.sends[..] {
                    *answer = Ok((before.broker(way.broker).high, 0));
                }
            }),
            Violates(ErrorForSuccess, "response-matches-log", |_, _, output, _| {
                if let [Msg::ListOffsetsReply(.., answer)] = &mut output.sends[..] {
                    *answer = Err(Refusal::OffsetNotAvailable);
                }
            }),
            Violates(ShiftedNumber, "response-matches-log", |_, _, output, _| {
                if let [Msg::ListOffsetsReply(.., Ok((offset, _)))] = &mut output.sends[..] {
                    *offset -= 1;
                }
            }),
            Impossible(
                &[DroppedElement, AddedElement, DiscardedEffect],
                "the request reads one offset, and changes nothing",
            ),
        ],
    );
}

#[test]
fn a_wrong_result_of_poll_is_noticed() {
    at_client(
        "start.read=1:reset=none",
        &[
            Violates(SuccessForError, "consumer-keeps-fetching", |_, _, output, _| {
                output.exception = None;
            }),
            Violates(ErrorForSuccess, "no-false-truncation", |_, _, output, after| {
                if !output.records.is_empty() {
                    output.exception = Some(Thrown::OutOfRange(after.position.offset));
                }
            }),
            Violates(ShiftedNumber, "truncation-throws", |_, _, output, _| {
                if let Some(Thrown::Truncation(_, _, at)) = &mut output.exception {
                    at.end += 1;
                }
            }),
            Violates(ShiftedNumber, "truncation-throws", |_, _, output, _| {
                if let Some(Thrown::Truncation(_, _, at)) = &mut output.exception {
                    at.end -= 1;
                }
            }),
            Violates(DroppedElement, "poll-returns-fetched", |_, _, output, _| {
                output.records.pop();
            }),
            Violates(AddedElement, "poll-returns-fetched", |_, _, output, _| {
                output.records.extend(output.records.last().copied());
            }),
            Violates(DiscardedEffect, "poll-returns-fetched", |before, _, output, after| {
                if !output.records.is_empty() {
                    after.position = before.position;
                }
            }),
        ],
    );
}

#[test]
fn a_wrong_seek_commit_or_restart_is_noticed() {
    at_client(
        "start.read=2:commits=1:restarts=1:seeks=1:targets=offset-1",
        &[
            Impossible(
                &[SuccessForError, ErrorForSuccess, AddedElement],
                "these calls cannot fail, and concern one partition",
            ),
            Violates(ShiftedNumber, "position-follows-calls", |_, input, _, after| {
                if let Input::Timer(Timer::Commit) = input {
                    after.committed.0 -= 1;
                }
            }),
            Violates(DroppedElement, "requests-carry-epochs", |_, input, _, after| {
                if let Input::Timer(Timer::Restart) = input {
                    after.position.epoch = UNDEFINED;
                }
            }),
            Violates(DiscardedEffect, "position-follows-calls", |before, input, _, after| {
                if let Input::Timer(Timer::Seek(_)) = input {
                    after.position = before.position;
                }
            }),
        ],
    );
}
