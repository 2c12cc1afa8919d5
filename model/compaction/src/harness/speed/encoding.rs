//! The states of a configuration whose only actor is one replica, as bytes.

#![deny(unused_variables)]

use crate::Compaction;
use crate::actors::Actors;
use crate::batch::Batch;
use crate::bounds::MAX_PRODUCERS;
use crate::broker::{Broker, Role, World};
use crate::history::Truth;
use crate::log::{Entry, Log, Producer, Segment};
use crate::round::Round;
use crate::snapshots::Snapshot;
use crate::transactions::Tracker;
use fencepost_engine::survey::{Encodable, Reader, Writer};
use fencepost_engine::world::WorldState;

impl Encodable for Compaction {
    #[inline]
    fn encode(state: &WorldState<Self>, bytes: &mut Writer<'_>) {
        assert!(state.network.is_empty() && state.violated == 0, "the replica is the whole state");
        let Actors { ref broker, other: _, reader: _ } = state.actors;
        let Broker {
            ref log,
            round,
            clock,
            role,
            replicated,
            ref pairs,
            ref snapshots,
            has_failed,
            world,
            truth,
            wrong,
        } = *broker;
        let World { epochs, rolls, cuts, policies, forgets, compacts, retention, elected, other, other_writes } = world;
        let Truth { dead, ended, aborted, slack, raised } = truth;
        bytes.put([
            clock,
            (role == Role::Leader).into(),
            replicated,
            u8::from(round.is_some()) | u8::from(has_failed) << 1 | u8::from(!snapshots.is_empty()) << 2,
        ]);
        bytes.put(wrong.to_le_bytes());
        bytes.put([rolls, cuts, policies, forgets, compacts.into(), retention, elected.into(), other, other_writes]);
        bytes.put(epochs);
        bytes.put(dead);
        bytes.put(ended);
        bytes.put(aborted.to_le_bytes());
        bytes.put(slack);
        bytes.put([raised]);
        encode_log(log, bytes);
        bytes.put_list(pairs, <[u8; 2]>::from);
        if !snapshots.is_empty() {
            bytes.put_list(snapshots, Snapshot::image);
        }
        if let Some(Round { now, from, bound, cleaned_to, map, next, first, tracker, clean_mtime }) = round {
            bytes.put([now, from, bound, cleaned_to, next, first, clean_mtime]);
            bytes.put(map);
            bytes.put(tracker.image());
        }
    }

    fn decode(mut bytes: Reader<'_>, state: &mut WorldState<Self>) {
        let broker = &mut state.actors.broker;
        let [clock, leads, replicated, flags] = bytes.take();
        let [has_round, has_failed, has_snapshots] = [1, 2, 4].map(|bit| flags & bit != 0);
        broker.has_failed = has_failed;
        (broker.clock, broker.replicated, broker.wrong) = (clock, replicated, u32::from_le_bytes(bytes.take()));
        broker.role = if leads == 0 { Role::Follower } else { Role::Leader };
        let [rolls, cuts, policies, forgets, compacts, retention, elected, other, other_writes] = bytes.take();
        let (epochs, compacts, elected) = (bytes.take(), compacts != 0, elected != 0);
        broker.world =
            World { epochs, rolls, cuts, policies, forgets, compacts, retention, elected, other, other_writes };
        broker.truth = Truth {
            dead: bytes.take(),
            ended: bytes.take(),
            aborted: u16::from_le_bytes(bytes.take()),
            slack: bytes.take(),
            raised: u8::from_le_bytes(bytes.take()),
        };
        decode_log(&mut bytes, &mut broker.log);
        bytes.take_list(&mut broker.pairs, |[first_dirty, time]| (first_dirty, time));
        if has_snapshots {
            bytes.take_list(&mut broker.snapshots, Snapshot::from_image);
        } else {
            broker.snapshots.clear();
        }
        broker.round = has_round.then(|| {
            let [now, from, bound, cleaned_to, next, first, clean_mtime] = bytes.take();
            let (map, tracker) = (bytes.take(), Tracker::from_image(bytes.take()));
            Round { now, from, bound, cleaned_to, map, next, first, tracker, clean_mtime }
        });
    }
}

#[inline]
fn encode_log(log: &Log, bytes: &mut Writer<'_>) {
    let Log { batches, segments, aborted, producers, start, end, high, checkpoint, times } = log;
    bytes.put([*start, *end, *high, *checkpoint]);
    for producer in producers {
        bytes.put(producer.image());
    }
    bytes.put_list(batches, |batch| batch.image());
    bytes.put_list(segments, |Segment { base, mtime }| [base, mtime]);
    bytes.put_list(aborted, |Entry { last, first, producer }| [last, first, producer]);
    bytes.put_list(times, |time| [time]);
}

fn decode_log(bytes: &mut Reader<'_>, log: &mut Log) {
    [log.start, log.end, log.high, log.checkpoint] = bytes.take();
    for producer in &mut log.producers {
        *producer = Producer::from_image(bytes.take());
    }
    bytes.take_list(&mut log.batches, Batch::from_image);
    bytes.take_list(&mut log.segments, |[base, mtime]| Segment { base, mtime });
    bytes.take_list(&mut log.aborted, |[last, first, producer]| Entry { last, first, producer });
    bytes.take_list(&mut log.times, |[time]| time);
}

impl Producer {
    #[inline]
    pub(in crate::harness) fn image(self) -> [u8; 6] {
        let Self { exists, epoch, last_data, open, undecided, seen } = self;
        [exists.into(), epoch, last_data, open, undecided, seen]
    }

    #[inline]
    fn from_image([exists, epoch, last_data, open, undecided, seen]: [u8; 6]) -> Self {
        Self { exists: exists != 0, epoch, last_data, open, undecided, seen }
    }
}

const SNAPSHOT_BYTES: usize = 1 + 6 * MAX_PRODUCERS;

impl Snapshot {
    fn image(self) -> [u8; SNAPSHOT_BYTES] {
        let Self { offset, producers } = self;
        let producers = producers.map(Producer::image);
        std::array::from_fn(|at| at.checked_sub(1).map_or(offset, |at| producers.as_flattened()[at]))
    }

    fn from_image([offset, producers @ ..]: [u8; SNAPSHOT_BYTES]) -> Self {
        Self { offset, producers: std::array::from_fn(|at| Producer::from_image(producers.as_chunks().0[at])) }
    }
}
