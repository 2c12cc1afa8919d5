//! Each wrong response or effect violates a property.

use smallvec::SmallVec;

use crate::Compaction;
use crate::batch::{Batch, Kind, Record};
use crate::bounds::Isolation::ReadUncommitted;
use crate::broker::Broker;
use crate::labels::Labels;
use crate::log::Producer;
use crate::message::{Msg, Timer};
use crate::round::Round;
use crate::transactions::Tracker;
use fencepost_unit_tests::corruptions::Case::{self, Impossible, Violates};
use fencepost_unit_tests::corruptions::Kind::{
    AddedElement, DiscardedEffect, DroppedElement, ErrorForSuccess, ShiftedNumber, SuccessForError,
};

const FETCH: &str = "fetch-returns-next-records";
const WRITE: &str = "write-takes-effect";
const CHANGE: &str = "log-changes-as-requested";

fn check<I: 'static, O: 'static>(bounds: &str, cases: &[Case<Broker, I, O>]) {
    fencepost_unit_tests::corruptions::check::<Compaction, _, _, _>(
        &format!("compaction/fixed/general:{bounds}"),
        cases,
    );
}

fn no_errors<I, O>() -> Case<Broker, I, O> {
    Impossible(&[SuccessForError, ErrorForSuccess], "the model offers only requests that succeed")
}

fn value(offset: u8) -> Batch {
    Batch::data(offset, Kind::Plain, 0, 0, &[Record { key: 0, tombstone: false }])
}

/// A case that changes the replica after the events that match `$timer`.
macro_rules! after {
    ($timer:pat, $kind:expr, $property:expr, |$old:pat_param, $new:ident| $change:expr) => {
        Violates($kind, $property, |$old, timer, (), $new| {
            if let $timer = *timer {
                $change;
            }
        })
    };
}

/// A case that changes the responses that match `$response`.
macro_rules! response {
    ($response:pat, $kind:expr, $property:expr, $change:expr) => {
        Violates($kind, $property, |_, _, response, _| {
            if let $response = response {
                $change;
            }
        })
    };
}

#[test]
fn a_consumers_fetch_is_judged() {
    check::<u8, Msg>(
        "offsets=3:producers=1:reader=read_committed",
        &[
            Violates(SuccessForError, FETCH, |old, from, response, _| {
                *response = old.read_whole_index(ReadUncommitted, *from, &mut Labels::default());
            }),
            response!(Msg::Fetched { batch, next, .. }, ErrorForSuccess, FETCH, (*batch, *next) = (None, 0)),
            response!(Msg::Fetched { batch: Some(_), next, .. }, ShiftedNumber, FETCH, *next += 1),
            response!(Msg::Fetched { end, .. }, ShiftedNumber, FETCH, *end += 1),
            response!(Msg::Fetched { batch: Some(batch), .. }, ShiftedNumber, FETCH, batch.base += 1),
            response!(Msg::Fetched { batch, .. }, DroppedElement, FETCH, *batch = None),
            response!(Msg::Fetched { batch, next: 1, .. }, AddedElement, FETCH, batch.get_or_insert(value(0))),
            Impossible(&[DiscardedEffect], "a fetch does not change the replica"),
        ],
    );
}

#[test]
fn a_write_is_judged() {
    check::<Timer, ()>(
        "offsets=2:keys=2:pairs=true:producers=1:lagging=true",
        &[
            no_errors(),
            after!(Timer::Write { .. }, ShiftedNumber, WRITE, |_, new| new.log.end += 1),
            after!(Timer::Write { .. }, ShiftedNumber, WRITE, |_, new| new.log.high += 1),
            after!(Timer::WritePair { .. }, DroppedElement, WRITE, |_, new| new.log.batches[0].drop_record(1)),
            after!(Timer::Write { .. }, AddedElement, WRITE, |old, new| new.log.batches.push(value(old.log.end))),
            after!(Timer::Write { .. }, DiscardedEffect, WRITE, |old, new| new.clone_from(old)),
            after!(Timer::Write { .. }, DiscardedEffect, WRITE, |old, new| new.log.producers = old.log.producers),
            after!(Timer::RaiseHigh, DiscardedEffect, WRITE, |old, new| new.clone_from(old)),
        ],
    );
}

#[test]
fn a_marker_is_judged() {
    check::<Timer, ()>(
        "offsets=2:producers=1:lagging=true",
        &[
            after!(Timer::End { .. }, SuccessForError, WRITE, |_, new| new.log.batches[1] =
                Batch::marker(1, true, 1, 1)),
            after!(Timer::End { .. }, ErrorForSuccess, WRITE, |_, new| new.log.batches[1] =
                Batch::marker(1, false, 1, 1)),
            after!(Timer::End { .. }, ShiftedNumber, WRITE, |_, new| new.log.batches[1].epoch -= 1),
            after!(Timer::End { .. }, ShiftedNumber, WRITE, |_, new| new.log.producers[0].undecided += 1),
            after!(Timer::End { .. }, DroppedElement, "read-committed-isolated", |_, new| new.log.aborted.clear()),
            after!(Timer::End { .. }, AddedElement, WRITE, |_, new| new.log.batches.push(value(2))),
            after!(Timer::End { .. }, DiscardedEffect, WRITE, |_, new| new.log.producers[0].open = 0),
        ],
    );
}

#[test]
fn deletions_and_settings_are_judged() {
    check::<Timer, ()>(
        "offsets=2:rolls=1:deletes_records=true:deletes=true:policies=1:altered=2",
        &[
            no_errors(),
            after!(Timer::DeleteRecords { .. }, ShiftedNumber, CHANGE, |_, new| new.log.start += 1),
            after!(Timer::DeleteRecords { .. }, DroppedElement, CHANGE, |_, new| new.log.batches.clear()),
            after!(Timer::DeleteRecords { to }, AddedElement, CHANGE, |_, new| new.log.batches.push(value(to))),
            after!(Timer::DeleteRecords { .. }, DiscardedEffect, CHANGE, |old, new| new.clone_from(old)),
            after!(Timer::DeleteOldest, ShiftedNumber, CHANGE, |_, new| new.log.start += 1),
            after!(Timer::Alter, DiscardedEffect, CHANGE, |old, new| new.clone_from(old)),
            after!(Timer::SwitchPolicy, DiscardedEffect, CHANGE, |old, new| new.clone_from(old)),
        ],
    );
}

#[test]
fn truncations_and_restarts_are_judged() {
    check::<Timer, ()>(
        "offsets=2:producers=1:truncations=1:crashes=true:replays=true",
        &[
            no_errors(),
            after!(Timer::Truncate { .. }, ShiftedNumber, CHANGE, |_, new| new.log.high += 1),
            after!(Timer::Crash { .. }, DroppedElement, CHANGE, |_, new| new.log.batches.pop()),
            after!(Timer::Crash { .. }, DroppedElement, CHANGE, |_, new| new.log.producers[0] = Producer::default()),
            after!(Timer::Truncate { to }, AddedElement, CHANGE, |_, new| new.log.batches.push(value(to))),
            after!(Timer::Truncate { .. }, DiscardedEffect, CHANGE, |old, new| new.clone_from(old)),
        ],
    );
}

#[test]
fn a_followers_fetch_is_judged() {
    check::<Msg, Option<Msg>>(
        "offsets=2:replicas=2",
        &[
            no_errors(),
            response!(Some(Msg::Replicated { high, .. }), ShiftedNumber, WRITE, *high += 1),
            response!(Some(Msg::Replicate { from }), ShiftedNumber, WRITE, *from += 1),
            response!(Some(Msg::Replicated { batch, .. }), DroppedElement, WRITE, *batch = None),
            response!(Some(Msg::Replicated { batch, .. }), AddedElement, WRITE, batch.get_or_insert(value(0))),
            Violates(DiscardedEffect, WRITE, |old, _, _, new| new.log.clone_from(&old.log)),
        ],
    );
}

#[test]
fn a_cleaned_segment_is_judged() {
    const RETENTION: &str = "delete-retention-honoured";
    check::<Round, SmallVec<Batch, 8>>(
        "offsets=3:keys=2:rolls=3:producers=1",
        &[
            no_errors(),
            Violates(ShiftedNumber, RETENTION, |_, _, copy, _| {
                for batch in copy.iter_mut().filter(|batch| batch.horizon == 2) {
                    batch.horizon = 1;
                }
            }),
            Violates(DroppedElement, "latest-value-kept", |_, _, copy, _| copy.clear()),
            Violates(DroppedElement, RETENTION, |_, _, copy, _| copy.retain(|batch| !batch.has_tombstone())),
            Violates(DroppedElement, RETENTION, |_, _, copy, _| copy.retain(|batch| !batch.is_control())),
            Violates(AddedElement, "records-unaltered", |_, round, copy, _| copy.push(value(round.next))),
            Violates(DiscardedEffect, "superseded-records-removed", |old, round, copy, _| {
                *copy = old.log.segment_batches(old.log.segment_of(round.next)).into();
            }),
        ],
    );
}

#[test]
fn the_transactions_that_a_round_carries_between_its_steps_are_judged() {
    check::<Timer, ()>(
        "offsets=2:plain=false:deletable=0:producers=1:empty_transactions=true:rolls=2:capacity=1:grain=steps:watch=true",
        &[
            no_errors(),
            Impossible(&[ShiftedNumber], "the observer reads only whether a transaction has data"),
            after!(Timer::CleanGroup, DroppedElement, "delete-retention-honoured", |_, new| {
                new.round = new.round.map(|round| Round { tracker: Tracker::default(), ..round });
            }),
            after!(Timer::CleanGroup, DiscardedEffect, "delete-retention-honoured", |old, new| {
                new.round = new.round.zip(old.round).map(|(round, was)| Round { tracker: was.tracker, ..round });
            }),
            after!(Timer::CleanGroup, AddedElement, "marker-removed", |_, new| {
                let mut with_data = Tracker::default().image();
                with_data[0] = 1;
                new.round = new.round.map(|round| Round { tracker: Tracker::from_image(with_data), ..round });
            }),
        ],
    );
}

#[test]
fn a_round_is_judged() {
    check::<Timer, ()>(
        "offsets=3:rolls=2:clock=2:min_lag=1",
        &[
            after!(Timer::StartRound, SuccessForError, "minimum-lag-honoured", |old, new| {
                new.round = new.round.map(|round| Round { bound: old.log.active(), ..round });
            }),
            after!(Timer::BuildMap { .. }, ErrorForSuccess, "cleaner-advances", |_, new| new.round = None),
            after!(Timer::CleanGroup, ShiftedNumber, CHANGE, |_, new| new.log.start += 1),
            after!(Timer::CleanGroup, DroppedElement, "latest-value-kept", |_, new| new.log.batches.pop()),
            after!(Timer::CleanGroup, AddedElement, "records-unaltered", |_, new| new.log.batches.push(value(3))),
            after!(Timer::FinishRound, DiscardedEffect, "cleaner-advances", |old, new| new.log.checkpoint =
                old.log.checkpoint),
        ],
    );
}
