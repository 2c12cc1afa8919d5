//! A model of log compaction, and of the delete horizons that decide when tombstones and markers are removed (KIP-534).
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
//! | step of the model | in Kafka |
//! |---|---|
//! | a batch or a marker is appended | `UnifiedLog#appendAsLeader`, `ProducerStateManager`, `TransactionIndex` |
//! | a round starts | `LogCleanerManager#grabFilthiestCompactedLog`, `#cleanableOffsets` |
//! | the offset map is built | `Cleaner#buildOffsetMap`, `SkimpyOffsetMap` |
//! | a group is cleaned | `Cleaner#cleanSegments`, `#shouldDiscardBatch`, `#shouldRetainRecord`, `MemoryRecords#filterTo` |
//! | the group is swapped in | `LocalLog#replaceSegments` |
//! | the round finishes | `LogCleanerManager#doneCleaning` |
//! | the broker crashes and recovers | `LogLoader` |
//! | the log is truncated or loses its end | `LogManager#truncateTo`, `LogCleanerManager#maybeTruncateCheckpoint` |
//! | the oldest segment is deleted | `UnifiedLog#deleteOldSegments` |
//! | a consumer fetches | `UnifiedLog#read`, `CompletedFetch` |
//! | a follower fetches | `UnifiedLog#appendAsFollower`; see `abort_index.rs` |
//!
//! [`next`] lists every step with its guard and its handler. Then read [`log`], [`round`], [`recopy`], [`broker`] and
//! [`properties`]. `harness/compaction/configurations` lists the bounds, each with its reason. `step.rs` runs each handler, and
//! then the monitor, which records the history for the properties.
//!
//! The actors are a replica with its log, cleaner and clock, and optionally a follower and a consumer. A write is one step,
//! because only the order of writes matters. A follower is offline while its fetch is not delivered.
//!
//! A batch has one record, or two with the first two keys, and a value is its offset. Sizes count batches, and time is a small
//! number. The only record timestamp is that of a segment's first batch. Old formats and compression are left out. The high
//! watermark moves to the log end in one step. A second log is only a count of dirty batches.
//! Producer snapshots exist only on request (see `snapshots.rs`). A leader deletes only records that its follower already has.
//!
//! A result says nothing about larger bounds, real time, the bytes of a rebuilt batch or truncation by leader epoch.
//!
//! # Two results that are easy to misread
//!
//! **The stale abort entry bug without a full offset map** (docs/findings/stale-abort-entry.md; the bounds
//! `*-protocol-1` and `*-protocol-2`). An aborted round or a crash between a swap and the checkpoint is harmless if
//! each group is one segment. If segments are merged, the first dirty offset ends up inside a segment. Under
//! transaction protocol 1, the producer's emptied data batch then keeps its abort entry for one more round, which
//! triggers the bug. Under protocol 2 the marker is kept instead, and the entry is gone. The bug's fix covers this case
//! too.
//!
//! **The cost of the fixes.** Setting the delete horizon only on clean batches (docs/findings/length-of-the-round.md)
//! takes one more round, and starts again if the checkpoint is lost. Waiting for all replicas
//! (`docs/protocols/compaction.md` 6.2) waits forever for one that is gone. `idle-log-drops-tombstones` holds only in
//! the variant `horizon-makes-dirty`, where a passed horizon triggers a round. The fixed variant does not include that
//! rule.

#![allow(missing_docs, clippy::missing_panics_doc, reason = "`pub` only gives fencepost's other crates access")]
#![allow(rustdoc::private_intra_doc_links, reason = "its readers work on it, and document the private items too")]
#![allow(
    clippy::trivially_copy_pass_by_ref,
    reason = "states and messages grow and shrink with the model; a signature should not change with their size"
)]
#![allow(clippy::doc_markdown, reason = "comments double as user-facing text, which has no backticks")]

mod abort_index;
pub mod actors;
pub mod batch;
pub mod broker;
pub(crate) mod cleaner;
pub(crate) mod fetch;
pub mod history;
pub mod labels;
pub mod log;
pub mod log_selection;
pub mod message;
pub mod monitor;
pub mod next;
mod planted;
pub mod properties;
pub mod reader;
pub mod recopy;
pub mod recovery;
mod reload;
pub mod round;
pub(crate) mod setting;
pub(crate) mod snapshots;
pub(crate) mod step;
pub mod transactions;

#[doc(hidden)]
pub mod harness;

use std::sync::Arc;

use self::actors::{Actor, Part};
use self::broker::{Broker, Effect};
use self::labels::Labels;
pub use self::setting::{Setting, bounds, mutant};
use fencepost_engine::events::Events;
use fencepost_engine::world::{Action, ActionOf, WorldState};

/// The compaction model for one configuration.
#[derive(Clone, Debug)]
pub struct Compaction {
    /// The rules, bugs and bounds of the run.
    pub setting: Setting,
    pub(crate) actors: Arc<[Actor]>,
    pub(crate) unconditional: bool,
    pub(crate) events: Events<Self>,
}

impl Compaction {
    /// Creates the replicas and, if the bounds have one, the consumer.
    #[must_use]
    pub fn new(setting: Setting) -> Self {
        let mut parts: Vec<_> = (0..setting.bounds.replicas).map(Part::Broker).collect();
        if setting.bounds.reader.is_some() {
            parts.push(Part::Reader);
        }
        let actors = parts.into_iter().map(|part| Actor { part, setting }).collect();
        Self { setting, actors, unconditional: false, events: Events::new() }
    }

    /// Returns the replica or consumer that has the actor index `id`.
    #[must_use]
    pub fn part(&self, id: u8) -> Part {
        self.actors[usize::from(id)].part
    }

    /// Runs `action` on a copy of its replica and returns the outputs. Returns `None` if no replica handles the action.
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

    /// Returns the coverage labels that `action` reaches from the state `before`.
    #[must_use]
    pub fn labels(&self, before: &WorldState<Self>, action: &ActionOf<Self>) -> Labels {
        self.effect(before, action).map_or_else(Labels::default, |effect| effect.labels)
    }
}
