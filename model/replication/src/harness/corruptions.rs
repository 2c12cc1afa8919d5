//! Corrupts each response of the replication model, to show that a property judges it.

use crate::Replication;
use crate::broker::{Broker, Effect};
use crate::controller::{Controller, Ruling};
use crate::epochs::EpochEnd;
use crate::log::{Log, Offset, Record};
use crate::message::{Altered, Fetched, Msg, Refusal, Timer};
use crate::step::Input;
use fencepost_unit_tests::corruptions::Case::{Impossible, Violates};
use fencepost_unit_tests::corruptions::Kind::{
    AddedElement, DiscardedEffect, DroppedElement, ErrorForSuccess, ShiftedNumber, SuccessForError,
};
use fencepost_unit_tests::corruptions::check;

const PRODUCE: &str = "produce-response-correct";
const REPLICA: &str = "replica-response-correct";
const CONTROLLER: &str = "controller-response-correct";
const LATEST: &str = "latest-offset-monotonic";

const ELECTION: &str = "replication/fixed/general:writes=1,1:chosen=1:epochs=1";

/// Replaces the contents of each response of this type that match the pattern.
macro_rules! replace {
    ($output:ident, $response:ident, $old:pat => $new:expr) => {
        for (_, msg) in &mut $output.sends {
            if let Msg::$response { answer, .. } = msg
                && let $old = *answer
            {
                *answer = $new;
            }
        }
    };
}

#[test]
fn produce_responses_are_judged() {
    use std::mem::take;
    check::<Replication, Broker, Input, Effect>(
        ELECTION,
        &[
            Violates(SuccessForError, "no-acked-record-lost", |_, _, out, _| out.acked |= take(&mut out.disowned)),
            Violates(AddedElement, "no-acked-record-lost", |_, _, out, after| out.acked |= take(&mut after.waiting)),
            Violates(ErrorForSuccess, PRODUCE, |_, _, out, _| out.too_few |= take(&mut out.acked)),
            Violates(ErrorForSuccess, PRODUCE, |_, _, out, _| out.disowned |= take(&mut out.acked)),
            Violates(ShiftedNumber, PRODUCE, |_, _, out, _| out.acked <<= 1),
            Violates(DroppedElement, PRODUCE, |_, _, out, _| out.acked = 0),
            Violates(DroppedElement, PRODUCE, |_, _, out, _| out.disowned = 0),
            Violates(DroppedElement, "watermark-reaches-end", |_, _, out, after| after.waiting |= take(&mut out.acked)),
            Violates(AddedElement, PRODUCE, |_, _, out, _| out.acked |= out.disowned),
            Violates(DiscardedEffect, PRODUCE, |before, input, _, after| {
                if *input == Input::Timer(Timer::Produce) {
                    after.log = before.log;
                }
            }),
        ],
    );
}

#[test]
fn the_latest_offset_is_judged() {
    check::<Replication, Broker, (), Option<Offset>>(
        ELECTION,
        &[
            Violates(SuccessForError, LATEST, |leader, (), latest, _| *latest = Some(leader.high)),
            Violates(ErrorForSuccess, LATEST, |_, (), latest, _| *latest = None),
            Violates(ShiftedNumber, LATEST, |leader, (), latest, _| *latest = latest.and(Some(leader.log.end))),
            Violates(ShiftedNumber, LATEST, |_, (), latest, _| *latest = latest.and(Some(0))),
            Impossible(&[DroppedElement, AddedElement, DiscardedEffect], "it reads one number"),
        ],
    );
}

#[test]
fn fetch_responses_are_judged() {
    check::<Replication, Broker, Input, Effect>(
        ELECTION,
        &[
            Violates(SuccessForError, REPLICA, |_, _, out, after| {
                replace!(out, FetchReply, Fetched::Error(_) => Fetched::Records { records: after.log, high: 0 });
            }),
            Violates(SuccessForError, "follower-log-is-prefix", |_, _, out, after| {
                replace!(out, FetchReply, Fetched::Diverging { high, .. } => Fetched::Records { records: after.log, high });
            }),
            Violates(ErrorForSuccess, REPLICA, |_, _, out, _| {
                replace!(out, FetchReply, Fetched::Records { .. } => Fetched::Error(Refusal::UnknownLeaderEpoch));
            }),
            Violates(ShiftedNumber, REPLICA, |_, _, out, _| {
                replace!(out, FetchReply, Fetched::Records { records, high } => Fetched::Records { records, high: high + 1 });
            }),
            Violates(DroppedElement, REPLICA, |_, _, out, _| {
                replace!(out, FetchReply, Fetched::Records { high, .. } => Fetched::Records { records: Log::empty(0), high });
            }),
            Violates(AddedElement, REPLICA, |_, _, out, _| {
                replace!(out, FetchReply, Fetched::Records { mut records, high } => {
                    records.append(Record::new(0, 0, 3, false));
                    Fetched::Records { records, high }
                });
            }),
            Violates(DiscardedEffect, "watermark-reaches-end", |before, input, _, after| {
                if matches!(input, Input::Message(_, Msg::Fetch { .. })) {
                    after.high = before.high;
                }
            }),
        ],
    );
}

#[test]
fn the_end_of_an_epoch_is_judged() {
    check::<Replication, Broker, Input, Effect>(
        "replication/kip-320/general:writes=1,1:chosen=1:epochs=1",
        &[
            Violates(
                SuccessForError,
                REPLICA,
                |_, _, out, _| replace!(out, EpochEndReply, Err(_) => Ok(EpochEnd::UNDEFINED)),
            ),
            Violates(ErrorForSuccess, REPLICA, |_, _, out, _| {
                replace!(out, EpochEndReply, Ok(_) => Err(Refusal::FencedLeaderEpoch));
            }),
            Violates(ShiftedNumber, "follower-log-is-prefix", |_, _, out, _| {
                replace!(out, EpochEndReply, Ok(at) => Ok(EpochEnd { end: at.end + 1, ..at }));
            }),
            Violates(ShiftedNumber, "truncation-is-minimal", |_, _, out, _| {
                replace!(out, EpochEndReply, Ok(at) => Ok(EpochEnd { end: 0, ..at }));
            }),
            Impossible(&[DroppedElement, AddedElement, DiscardedEffect], "it reads one epoch and one offset"),
        ],
    );
}

#[test]
fn alter_partition_responses_are_judged() {
    check::<Replication, Controller, Input, Ruling>(
        "replication/fixed/general:start.isr=A:fences=1:fenced=B",
        &[
            Violates(SuccessForError, CONTROLLER, |_, _, out, _| {
                replace!(out, AlterPartitionReply, Err(_) => Ok(Altered { leader: 0, epoch: 0, partition_epoch: 1, isr: 0b11 }));
            }),
            Violates(ErrorForSuccess, CONTROLLER, |_, _, out, _| {
                replace!(out, AlterPartitionReply, Ok(_) => Err(Refusal::IneligibleReplica));
            }),
            Violates(ShiftedNumber, CONTROLLER, |_, _, out, _| {
                replace!(out, AlterPartitionReply, Ok(new) => Ok(Altered { partition_epoch: 0, ..new }));
            }),
            Violates(DroppedElement, CONTROLLER, |_, _, out, _| {
                replace!(out, AlterPartitionReply, Ok(new) => Ok(Altered { isr: 0b1, ..new }));
            }),
            Violates(AddedElement, CONTROLLER, |_, _, out, _| {
                replace!(out, AlterPartitionReply, Ok(new) => Ok(Altered { isr: 0b111, ..new }));
            }),
            Violates(DiscardedEffect, CONTROLLER, |before, input, _, after| {
                if matches!(input, Input::Message(..)) {
                    after.clone_from(before);
                }
            }),
        ],
    );
}

#[test]
fn elections_are_judged() {
    let configuration = "replication/fixed/general:start.isr=A:start.records=1:chosen=1:fences=1:fenced=A";
    check::<Replication, Controller, Input, Ruling>(
        configuration,
        &[
            // An unclean election that nobody requested excuses nothing.
            Violates(SuccessForError, "isr-has-committed", |_, input, _, after| {
                if *input == Input::Timer(Timer::Fence(0)) {
                    (after.now.leader, after.now.isr, after.now.recovering) = (1, 0b10, true);
                }
            }),
            Violates(ErrorForSuccess, CONTROLLER, |_, input, _, after| {
                if *input == Input::Timer(Timer::Fence(0)) {
                    after.now.leader = crate::controller::NOBODY;
                }
            }),
            Violates(ShiftedNumber, "election-takes-effect", |_, input, _, after| {
                if matches!(input, Input::Timer(Timer::Elect(_))) {
                    after.now.leader ^= 1;
                }
            }),
            Violates(DiscardedEffect, "election-takes-effect", |before, input, _, after| {
                if matches!(input, Input::Timer(Timer::Elect(_))) {
                    after.clone_from(before);
                }
            }),
            Impossible(&[DroppedElement, AddedElement], "its result is one broker"),
        ],
    );
}
