//! Delete horizons in log compaction (KIP-534): how long a tombstone, and a transaction's marker, stay in a compacted log.
//!
//! # The problem
//!
//! A compacted log keeps only the latest record of each key. A *tombstone* (a null value) deletes a key, and a *marker* ends a
//! transaction. Both must be removed eventually, or the log grows without limit. If a tombstone is removed too early, a
//! consumer that read the old value never sees the deletion. If a marker is, its transaction's outcome is unknown.
//!
//! # The algorithm
//!
//! The cleaner works in rounds, and only new data triggers a round.
//!
//! 1. **Map.** Starting at the *first dirty offset*, the cleaner notes each key's latest offset in an *offset map*. It skips
//!    aborted records, which must not supersede anything. It stops at the active segment, at the last stable offset, or
//!    when the map is full.
//! 2. **Copy.** It rewrites the segments from the start of the log to the last mapped offset. It drops aborted records, and
//!    records whose key has a higher offset in the map.
//! 3. **Stamp.** The first round that keeps a tombstone writes `now + delete.retention.ms` into its batch. A round that starts
//!    at or after this *delete horizon* drops the tombstone, so consumers have that long to reach it. A marker gets its
//!    horizon only after its transaction's data is gone.
//! 4. **Keep headers.** A producer's last batch stays even if it is empty, because brokers rebuild the producer's epoch and
//!    sequence number from the log.
//! 5. **Swap.** Each group of rewritten segments replaces its sources. The new first dirty offset is saved last, so a crash
//!    repeats work instead of skipping it.
//!
//! # The model
//!
//! | action of the model | in Kafka |
//! |---|---|
//! | a write, a marker | `UnifiedLog#appendAsLeader`, `ProducerStateManager`, `TransactionIndex` |
//! | a round begins | `LogCleanerManager#grabFilthiestCompactedLog`, `#cleanableOffsets` |
//! | its map is built | `Cleaner#buildOffsetMap`, `SkimpyOffsetMap` |
//! | a group is cleaned | `Cleaner#cleanSegments`, `#shouldDiscardBatch`, `#shouldRetainRecord`, `MemoryRecords#filterTo` |
//! | and swapped | `LocalLog#replaceSegments` |
//! | a round is finished | `LogCleanerManager#doneCleaning` |
//! | a crash | `LogLoader` |
//! | a truncation, a lost end | `LogManager#truncateTo`, `LogCleanerManager#maybeTruncateCheckpoint` |
//! | the oldest segment goes | `UnifiedLog#deleteOldSegments` |
//! | a fetch of a consumer | `UnifiedLog#read`, `CompletedFetch` |
//! | a fetch of a follower | `UnifiedLog#appendAsFollower` |
//!
//! **Actors.** A replica with its log, cleaner and clock; perhaps a second; perhaps a consumer. Writers do not wait for
//! each other, so the order in which their requests reach the log is all that matters, and a request is one step. A
//! follower that is away is one whose fetch is not delivered.
//!
//! **Variants** are those of `fencepost_fixtures::variants`, mutants those of [`mutant`], properties S1 to S18 and L1 to L7
//! those of [`properties`]. **Bounds** and their reasons stand in [`bounds`], [`configurations`] and [`configurations::scenarios`].
//!
//! **Where the map never fills** (`*-protocol-1`, `*-protocol-2` in [`configurations::scenarios`]): an abort or a crash between a swap and the
//! checkpoint breaks nothing as long as each group is one segment. Where segments are merged, the first dirty offset then
//! lies inside a segment, and N2 comes about without a full map, but only under transaction protocol 1: the emptied data
//! batch that is kept for the producer keeps the entry of its aborted transaction alive for one round more. Under protocol
//! 2 the marker is kept instead, and the entry is gone. The repair of N2 repairs this too.
//!
//! **What the repairs cost.** Stamping only what was clean before (N3) takes one round more, and a lost checkpoint begins
//! anew; a removal that waits for all replicas (6.2) waits for ever for one that is gone. L6 fails for all but the draft
//! that lets a horizon make a log dirty, and that is not part of the oracle.
//!
//! **Simplified.** A batch has one record, or two of the first two keys; a value is its offset. Sizes are counted in
//! batches, time is a small number, and record timestamps are left out but for the age of a segment's first batch, as are
//! old formats and compression. Every dirty log is worth a round and there is no other, but for the rows of
//! `configurations::scenarios::choices`, where a second log is no more than a count of dirty batches. A crash and the recovery are one step. The high watermark moves to the log's end.
//!
//! **Not established**: anything beyond the bounds; the bytes of a rebuilt batch (the reference's business); truncation by
//! leader epochs (another protocol's); how long things take.

#![allow(
    clippy::trivially_copy_pass_by_ref,
    reason = "states and messages grow and shrink with the model; a signature should not change with their size"
)]
#![allow(clippy::doc_markdown, reason = "a label's text is its documentation, and says Kafka's names as people do")]

pub mod actors;
pub mod batch;
pub mod broker;
mod checker;
mod cleaner;
pub mod configurations;
pub mod display;
pub mod enabled;
pub mod export;
pub mod history;
pub mod log;
pub mod log_selection;
pub mod message;
pub(crate) mod monitor;
pub mod properties;
pub mod reader;
pub mod recopy;
pub mod recovery;
pub mod round;
mod setting;
pub mod transactions;

use std::sync::Arc;

use self::actors::{Actor, Part};
use self::bounds::Setting;
use self::broker::{Broker, Effect};
pub use self::checker::labels;
use self::labels::Trail;
pub use self::setting::{bounds, mutant};
use crate::engine::world::{Action, ActionOf, WorldState};

/// The protocol under one configuration.
#[derive(Clone, Debug)]
pub struct Compaction {
    /// The configuration.
    pub setting: Setting,
    actors: Arc<[Actor]>,
}

impl Compaction {
    /// The protocol under `setting`.
    #[must_use]
    pub fn new(setting: Setting) -> Self {
        let mut parts: Vec<_> = (0..setting.bounds.replicas).map(Part::Broker).collect();
        if setting.bounds.reader.is_some() {
            parts.push(Part::Reader);
        }
        let actors = parts.into_iter().map(|part| Actor { part, setting }).collect();
        Self { setting, actors }
    }

    /// Which actor has the index `id`.
    #[must_use]
    pub fn part(&self, id: u8) -> Part {
        self.actors[usize::from(id)].part
    }

    /// What a step made a replica do: the step is taken again. `None` where no replica takes part.
    #[must_use]
    pub fn effect(&self, before: &WorldState<Self>, action: &ActionOf<Self>) -> Option<Effect> {
        let broker = |id: u8| match (id, &before.actors.other) {
            (0, _) => Some(before.actors.broker.clone()),
            (1, Some(other)) => Some(Broker::clone(other)),
            _ => None,
        };
        match action {
            Action::Deliver(envelope) => Some(broker(envelope.dst)?.receive(&self.setting, envelope.msg)),
            Action::Timeout(id, timer) => Some(broker(*id)?.time_out(&self.setting, *timer)),
            Action::Drop(_) => None,
        }
    }

    /// The rows that a step went through.
    #[must_use]
    pub fn trail(&self, before: &WorldState<Self>, action: &ActionOf<Self>) -> Trail {
        self.effect(before, action).map_or_else(Trail::default, |effect| effect.trail)
    }
}
