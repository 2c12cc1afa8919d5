//! Producer snapshots, and how a log rebuilds its producer state from them (`docs/protocols/compaction.md` 3.4).
//!
//! See Kafka's `ProducerStateManager#truncateAndReload`, `UnifiedLog#rebuildProducerState` and `LogLoader`. A replica has
//! snapshots only if the bound `snapshots` is set.

use fencepost_terms::variants::{OutdatedSnapshot, SnapshotReplay};
use serde::{Deserialize, Serialize};
use smallvec::SmallVec;

use super::Setting;
use super::batch::{Batch, NONE};
use super::bounds::MAX_PRODUCERS;
use super::broker::Broker;
use super::labels::Labels;
use super::log::{Log, Producer};
use super::recopy::Output;
use super::recovery::Moment;
use fencepost_engine::parts::bugs::Bugs;

type Producers = [Producer; MAX_PRODUCERS];

/// The producer state for the log below `offset`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Snapshot {
    pub offset: u8,
    pub producers: Producers,
}

/// The snapshots that a reload works on, in offset order.
#[derive(Debug, Default)]
struct Snapshots(SmallVec<Snapshot, 4>);

impl Snapshots {
    /// Takes a snapshot at `offset`, unless there is one that recent.
    fn take(&mut self, log: &Log, offset: u8, producers: Producers) {
        if offset > self.0.last().map_or(log.start, |latest| latest.offset) {
            self.0.push(Snapshot { offset, producers });
        }
    }

    /// Deletes the snapshots above `end`, and loads the latest remaining one without its expired producers. Returns its
    /// offset, and a scratch log with its state.
    fn load(&mut self, setting: &Setting, broker: &Broker, end: u8) -> (u8, Log) {
        self.0.retain(|snapshot| snapshot.offset <= end);
        let mut state = Log::new(0);
        let Some(latest) = self.0.last() else { return (broker.log.start, state) };
        state.producers = latest.producers;
        state.expire_producers(setting.bounds.expiry, broker.clock);
        (latest.offset, state)
    }

    /// Replays the batches in `from..end` into `state`. Also takes a snapshot at each of the last two segments, because
    /// the next truncation is likely to need one of them.
    fn replay(&mut self, setting: &Setting, log: &Log, (from, end): (u8, u8), state: &mut Log) {
        for at in (log.segment_of(from)..log.segments.len()).filter(|at| from.max(log.segments[*at].base) < end) {
            if at + 2 >= log.segments.len() {
                self.take(log, from.max(log.segments[at].base), state.producers);
            }
            apply(setting, log, log.batches_of(at).filter(|batch| batch.last() >= from), state);
        }
    }
}

/// Applies some of `log`'s batches to the producer state and the transaction index of the scratch log `state`.
fn apply<'a>(setting: &Setting, log: &Log, batches: impl Iterator<Item = &'a Batch>, state: &mut Log) {
    for batch in batches.filter(|batch| batch.producer() != 0) {
        let time = if setting.bounds.expiry.is_some() { log.written_at(batch.base) } else { 0 };
        state.append(&setting.rules, Bugs::default(), *batch, time, &mut Labels::default());
        if batch.base < log.high {
            state.producers[usize::from(batch.producer() - 1)].undecided = NONE;
        }
    }
}

impl Broker {
    fn stored_snapshots(&self) -> Snapshots {
        Snapshots(SmallVec::from(self.snapshots.as_slice()))
    }

    /// Stores the snapshots. Like Kafka's files, they omit the transactions whose marker is not replicated yet.
    fn store(&mut self, snapshots: &Snapshots) {
        self.snapshots = SmallVec::from(snapshots.0.as_slice());
        for producer in self.snapshots.iter_mut().flat_map(|snapshot| &mut snapshot.producers) {
            *producer = if producer.exists && producer.epoch != NONE {
                Producer { undecided: NONE, ..*producer }
            } else {
                Producer::default()
            };
        }
    }

    /// Takes a snapshot at the log end offset, as a segment roll does.
    pub(super) fn take_snapshot(&mut self) {
        let mut snapshots = self.stored_snapshots();
        snapshots.take(&self.log, self.log.end, self.log.producers);
        self.store(&snapshots);
    }

    /// Deletes the snapshots that go with the source segments of `output`. `moment` is [`Moment::Renamed`] for a
    /// complete swap.
    pub(super) fn swap_snapshots(&mut self, setting: &Setting, before: &Log, output: &Output, moment: Moment) {
        if self.snapshots.is_empty() {
            return;
        }
        let is_marker = |batch: &&Batch| batch.is_control() && !batch.is_empty();
        let is_kept = |marker: &Batch| output.batches.iter().filter(is_marker).any(|kept| kept.base == marker.base);
        let sources = || before.batches.iter().filter(|batch| (output.base..output.end).contains(&batch.base));
        // A replay from such a snapshot would never end the transaction. Kafka keeps the snapshot.
        let is_outdated = |snapshot: &Snapshot| {
            let open_there = |marker: &Batch| snapshot.producers[usize::from(marker.producer() - 1)].open != NONE;
            sources()
                .filter(is_marker)
                .any(|marker| snapshot.offset <= marker.base && open_there(marker) && !is_kept(marker))
        };
        let content_end = output.batches.last().map_or(output.base, Batch::next);
        self.snapshots.retain(|snapshot| {
            // The cleaned segment takes over the first source's base offset, and with it that snapshot.
            let is_merged = output.sources[1..].contains(&snapshot.offset);
            // A recovery that finds a `.swap` file deletes all other files in its range.
            let is_covered = (output.base..content_end).contains(&snapshot.offset);
            let goes_with_segment = match moment {
                Moment::Between | Moment::Cleaned => false,
                Moment::SwapNamed | Moment::FirstDeleted => is_covered,
                Moment::AllDeleted => is_covered || is_merged,
                Moment::Renamed => is_merged,
            };
            !(goes_with_segment
                || setting.rules.outdated_snapshot == OutdatedSnapshot::Deleted && is_outdated(snapshot))
        });
    }

    /// Rebuilds the producers after a truncation has removed the end of the log.
    ///
    /// ```text
    /// offset    0       | 1       2        p has expired, and the log is truncated to 2
    /// log       p: k=v  | COMMIT  l=v
    ///                   ^ snapshot: p has a transaction open since 0
    /// ```
    pub(super) fn reload_after_truncation(&mut self, setting: &Setting) {
        let mut snapshots = self.stored_snapshots();
        let (from, mut state) = snapshots.load(setting, self, self.log.end);
        // Kafka assumes that a log without producers has none after a truncation either, and skips the replay. It still
        // loads the snapshot, which reopens the transaction above (docs/findings/reopened-transaction.md).
        let had_producers = self.log.producers.iter().any(|producer| producer.exists || producer.undecided != NONE);
        if had_producers || setting.rules.snapshot_replay == SnapshotReplay::Always {
            snapshots.replay(setting, &self.log, (from, self.log.end), &mut state);
        }
        snapshots.take(&self.log, self.log.end, state.producers);
        self.store(&snapshots);
        self.log.producers = state.producers;
    }

    /// Rebuilds the producers and the active segment's transaction index after a crash.
    pub(super) fn reload_after_crash(&mut self, setting: &Setting, keeps_snapshots: bool) {
        let mut snapshots = if keeps_snapshots { self.stored_snapshots() } else { Snapshots::default() };
        let (log, active) = (&self.log, self.log.active());
        // Recovery reads the whole active segment, starting from the state at its base offset.
        let (from, mut state) = snapshots.load(setting, self, active);
        snapshots.replay(setting, log, (from, active), &mut state);
        snapshots.take(log, active, state.producers);
        apply(setting, log, log.batches_of(log.segments.len() - 1), &mut state);
        snapshots.take(log, log.end, state.producers);
        snapshots.0.retain(|snapshot| {
            snapshot.offset == log.end || log.segments.iter().any(|segment| segment.base == snapshot.offset)
        });
        self.store(&snapshots);
        self.log.aborted.retain(|entry| entry.last < active);
        self.log.aborted.extend(state.aborted.into_iter().filter(|entry| entry.last >= active));
        // The log then starts from the snapshot that recovery has just written.
        self.log.producers = self.stored_snapshots().load(setting, self, self.log.end).1.producers;
    }
}
