//! The safety and liveness properties of compaction (`docs/protocols/compaction.md` 7).
//!
//! The monitor records the violations of a replica's steps in [`Broker::wrong`](super::broker::Broker::wrong).

mod antecedents;
mod conditions;
mod convergence;
mod fetches;
mod logs;
mod progress;
mod steps;

use self::conditions::{LOWERED, NOT_COMPACTED, PRODUCER_DELETED, RELOADED, REOPENED, TRUNCATED};
pub(crate) use self::convergence::has_waited;
pub use self::convergence::is_quiescent;
use self::convergence::{outlived, watched};
pub(crate) use self::fetches::{WrongFetch, wrong_fetch};
pub use self::logs::unlisted_abort;
use self::logs::{
    clean_is_stable, clean_is_unique, end_is_known, idle_round_is_idle, index_complete, isolates, markers_outlive_data,
    replays, resurrected,
};
pub(crate) use self::progress::FAIRNESS;
pub use self::steps::step_violations;
use super::batch::Kind;
use super::monitor::bit;
use super::{Compaction, log_selection};
use fencepost_engine::condition::Condition;
use fencepost_engine::protocol::Claim;
use fencepost_engine::world::{World, WorldState};

/// The properties that are checked on steps, one bit each.
pub(crate) const STEP_PROPERTIES: u32 = bit::S3 | bit::S3_FULL | bit::S19;

type State = WorldState<Compaction>;

/// Returns true if no replica's monitor has recorded the violation `bit`.
fn right(state: &State, bit: u32) -> bool {
    state.actors.brokers().all(|broker| broker.wrong & bit == 0)
}

/// The events after which some properties are not claimed.
pub(crate) static CONDITIONS: &[Condition<Compaction>] =
    &[TRUNCATED, REOPENED, PRODUCER_DELETED, LOWERED, NOT_COMPACTED, RELOADED];

/// True if a producer snapshot may be the only source of a producer's state.
fn only_in_snapshot(world: &World<Compaction>, state: &State) -> bool {
    PRODUCER_DELETED.excuses(world, state) || RELOADED.excuses(world, state)
}

/// Checks `producer-sequence-kept` if `sequence` is true, and otherwise `producer-epoch-kept`.
fn producers_are_restored(world: &World<Compaction>, state: &State, sequence: bool) -> bool {
    let skips_deleted = PRODUCER_DELETED.excuses(world, state);
    RELOADED.excuses(world, state) || state.actors.brokers().all(|one| replays(world, one, sequence, skips_deleted))
}

/// The properties that check today's mechanism. The others are promises to clients.
pub(crate) const MECHANISM_CHECKS: &[&str] =
    &["S5", "S6", "S7", "S8", "S9", "S11", "S12", "S13", "S14", "S15", "S17", "S18", "L1", "L2", "L3", "L4", "L5"];

/// The descriptive name of each property.
pub(crate) const NAMES: &[(&str, &str)] = &[
    ("S1", "latest-value-kept"),
    ("S2", "deleted-key-stays-deleted"),
    ("S3", "consumer-sees-deletion"),
    ("S3'", "deletion-visible-full-time"),
    ("S4", "records-unaltered"),
    ("S5", "horizon-never-changes"),
    ("S6", "no-early-horizon"),
    ("S7", "delete-retention-honoured"),
    ("S8", "marker-outlives-data"),
    ("S9", "aborted-records-indexed"),
    ("S10", "read-committed-isolated"),
    ("S11", "index-entry-has-marker"),
    ("S12", "cleaner-below-lso"),
    ("S13", "clean-keys-unique"),
    ("S14", "superseded-before-horizon"),
    ("S15", "swap-survives-crash"),
    ("S16", "producer-sequence-kept"),
    ("S16'", "producer-epoch-kept"),
    ("S17", "follower-reaches-end"),
    ("S18", "idle-round-changes-nothing"),
    ("L1", "superseded-records-removed"),
    ("L2", "tombstone-removed"),
    ("L3", "aborted-records-removed"),
    ("L4", "marker-removed"),
    ("L5", "cleaner-advances"),
    ("L6", "idle-log-drops-tombstones"),
    ("L7", "every-record-cleaned"),
    ("S19", "fetch-returns-next-records"),
    ("S20", "write-takes-effect"),
    ("S21", "log-changes-as-requested"),
    ("S22", "minimum-lag-honoured"),
];

/// All properties of the compaction model: S1 to S22 for safety, and L1 to L7 for liveness.
pub static CLAIMS: &[Claim<Compaction>] = &[
    Claim {
        id: "S1",
        statement: "the latest committed record of a key is retained, unless it is a tombstone",
        assumption: "the record is not below the log start offset, and no truncation removes it",
        holds: |_, state| right(state, bit::S1),
        applies: antecedents::copies_latest_value,
    },
    Claim {
        id: "S2",
        statement: "after a key's tombstone is removed, the log holds no older committed record of that key",
        assumption: "the tombstone was the key's latest committed record; checked on the leader, and on a follower whose own cleaner removes it",
        holds: |world, state| right(state, bit::S2) && state.actors.leaders().all(|broker| !resurrected(world, broker)),
        applies: antecedents::removed_tombstone,
    },
    Claim {
        id: "S3",
        statement: "a consumer that reads a value and reaches its tombstone's offset within the retention time sees the tombstone or a newer record",
        assumption: "delete.retention.ms was not lowered; the retention time is its value at the tombstone's removal, minus the time from the start of the cleaning round to the swap that removed the value",
        holds: |world, state| LOWERED.excuses(world, state) || state.violated & bit::S3 == 0,
        applies: |world, state| !LOWERED.excuses(world, state) && antecedents::removed_unread_tombstone(world, state),
    },
    Claim {
        id: "S3'",
        statement: "a consumer that reads a value and reaches its tombstone's offset within the full delete.retention.ms sees the tombstone or a newer record",
        assumption: "delete.retention.ms was not lowered; its value at the tombstone's removal counts",
        holds: |world, state| LOWERED.excuses(world, state) || state.violated & bit::S3_FULL == 0,
        applies: |world, state| !LOWERED.excuses(world, state) && antecedents::removed_unread_tombstone(world, state),
    },
    Claim {
        id: "S4",
        statement: "the cleaner removes records and batches, but does not reorder or alter the remaining records",
        assumption: "",
        holds: |_, state| right(state, bit::S4),
        applies: antecedents::copies_record,
    },
    Claim {
        id: "S5",
        statement: "a delete horizon never changes while its batch contains a record",
        assumption: "",
        holds: |_, state| right(state, bit::S5),
        applies: antecedents::copies_horizon,
    },
    Claim {
        id: "S6",
        statement: "a tombstone gets a delete horizon only after the offset map has covered it",
        assumption: "the tombstone is the key's latest committed record",
        holds: |_, state| right(state, bit::S6),
        applies: antecedents::copied_unmapped_tombstone,
    },
    Claim {
        id: "S7",
        statement: "a key's latest tombstone, or a transaction marker, stays for delete.retention.ms after the first cleaning round that retains it",
        assumption: "only records in the offset map count as later ones; where batches have delete horizons, the time counts from the round that sets one",
        holds: |_, state| right(state, bit::S7),
        applies: |world, state| antecedents::removed_by_age(world, state) || !right(state, bit::S7),
    },
    Claim {
        id: "S8",
        statement: "a transaction marker is removed or emptied only after all data batches of its transaction",
        assumption: "checked on the leader",
        holds: |_, state| state.actors.leaders().all(markers_outlive_data),
        applies: antecedents::removed_marker,
    },
    Claim {
        id: "S9",
        statement: "every aborted record below the last stable offset is covered by the transaction index",
        assumption: "checked on the leader",
        holds: |_, state| state.actors.leaders().all(index_complete),
        applies: antecedents::serves_aborted,
    },
    Claim {
        id: "S10",
        statement: "the transaction index and the last stable offset show a read_committed consumer every committed record, and no aborted or undecided one",
        assumption: "checked on the leader, from every offset",
        holds: |world, state| state.actors.leaders().all(|broker| isolates(&world.protocol, broker)),
        applies: |world, state| {
            antecedents::serves_aborted(world, state)
                || state.actors.leaders().any(|broker| broker.truth.withheld(&broker.log).is_some())
        },
    },
    Claim {
        id: "S11",
        statement: "every transaction index entry has a non-empty ABORT marker in the log",
        assumption: "",
        holds: |_, state| {
            state.actors.brokers().all(|broker| {
                broker.log.aborted.iter().all(|entry| {
                    let marker = broker.log.batches.iter().find(|batch| batch.base == entry.last);
                    marker.is_some_and(|marker| marker.kind() == Kind::Abort && !marker.is_empty())
                })
            })
        },
        applies: antecedents::copies_indexed_marker,
    },
    Claim {
        id: "S12",
        statement: "neither the cleaner's upper bound nor its checkpoint exceeds the last stable offset",
        assumption: "no truncation has reopened a transaction below the checkpoint",
        holds: |world, state| {
            right(state, bit::S12) && (REOPENED.excuses(world, state) || state.actors.brokers().all(clean_is_stable))
        },
        applies: |world, state| {
            !REOPENED.excuses(world, state) && antecedents::could_pass_stable(world, state) || !right(state, bit::S12)
        },
    },
    Claim {
        id: "S13",
        statement: "each key has at most one committed record below the first dirty offset",
        assumption: "",
        holds: |_, state| state.actors.brokers().all(clean_is_unique),
        applies: antecedents::copies_newer_record,
    },
    Claim {
        id: "S14",
        statement: "when a batch with a new delete horizon becomes visible, the superseded records below it are already removed",
        assumption: "",
        holds: |_, state| right(state, bit::S14),
        applies: antecedents::copies_tombstone_above_superseded,
    },
    Claim {
        id: "S15",
        statement: "a crash during a swap leaves the old segments, the new segment, or the new segment followed by a suffix of the old ones",
        assumption: "",
        holds: |_, state| right(state, bit::S15),
        applies: antecedents::may_crash_in_a_merge,
    },
    Claim {
        id: "S16",
        statement: "replaying the log restores every producer's last sequence number",
        assumption: "the producer has not expired, the log start has not passed its last batch, and no truncation has loaded a producer snapshot",
        holds: |world, state| producers_are_restored(world, state, true),
        applies: |world, state| {
            !only_in_snapshot(world, state) && antecedents::emptied_last_of_producer(state, true)
                || !producers_are_restored(world, state, true)
        },
    },
    Claim {
        id: "S16'",
        statement: "replaying the log restores every producer's epoch",
        assumption: "the producer has not expired, the log start has not passed its last batch, and no truncation has loaded a producer snapshot",
        holds: |world, state| producers_are_restored(world, state, false),
        applies: |world, state| {
            !only_in_snapshot(world, state) && antecedents::emptied_last_of_producer(state, false)
                || !producers_are_restored(world, state, false)
        },
    },
    Claim {
        id: "S17",
        statement: "a follower that fetches the whole log reaches the high watermark",
        assumption: "checked on the leader; the log was not truncated",
        holds: |world, state| TRUNCATED.excuses(world, state) || state.actors.leaders().all(end_is_known),
        applies: |world, state| {
            !TRUNCATED.excuses(world, state)
                && (antecedents::emptied_last_batch(world, state) || !state.actors.leaders().all(end_is_known))
        },
    },
    Claim {
        id: "S18",
        statement: "a cleaning round changes nothing if no record is dirty and no delete horizon has passed",
        assumption: "it may still set delete horizons; checked only in configurations that enable it",
        holds: |world, state| {
            let setting = &world.protocol.setting;
            !setting.bounds.idempotence
                || state.actors.brokers().all(|broker| idle_round_is_idle(&world.protocol, broker))
        },
        applies: antecedents::has_clean_batch,
    },
    Claim {
        id: "L1",
        statement: "a cleaning round removes every record that its offset map supersedes, and every empty batch that is not needed",
        assumption: "the round completes; the last batch of a producer, or of the part of the log that a consumer may read, is needed",
        holds: |_, state| right(state, bit::L1),
        applies: antecedents::copies_removable,
    },
    Claim {
        id: "L2",
        statement: "once two cleaning rounds have covered a tombstone, the first round that starts delete.retention.ms later removes it",
        assumption: "the cleaner keeps running, and delete.retention.ms was not lowered; checked only in configurations that enable it",
        holds: |world, state| LOWERED.excuses(world, state) || right(state, bit::L2),
        applies: |world, state| !LOWERED.excuses(world, state) && antecedents::copies_overdue(world, state, false),
    },
    Claim {
        id: "L3",
        statement: "the first cleaning round that reads a segment removes its aborted records",
        assumption: "",
        holds: |_, state| right(state, bit::L3),
        applies: antecedents::copies_aborted,
    },
    Claim {
        id: "L4",
        statement: "once two cleaning rounds have found no data for a marker, the first round that starts delete.retention.ms later removes it",
        assumption: "the cleaner keeps running, and delete.retention.ms was not lowered; checked only in configurations that enable it",
        holds: |world, state| LOWERED.excuses(world, state) || right(state, bit::L4),
        applies: |world, state| {
            !LOWERED.excuses(world, state)
                && (antecedents::copies_overdue(world, state, true) || !right(state, bit::L4))
        },
    },
    Claim {
        id: "L5",
        statement: "every cleaning round advances the first dirty offset or reaches its upper bound, and none fails",
        assumption: "",
        holds: |_, state| right(state, bit::L5),
        applies: antecedents::cleaned,
    },
    Claim {
        id: "L6",
        statement: "tombstones and markers are removed after their delete horizon, even if the log receives no more writes",
        assumption: "no write or clock tick remains, and the log is not eligible for cleaning; checked only in configurations that enable it",
        holds: |world, state| !watched(world, state) || !state.actors.brokers().any(outlived),
        applies: |world, state| {
            watched(world, state) && (antecedents::removed_by_age(world, state) || state.actors.brokers().any(outlived))
        },
    },
    Claim {
        id: "L7",
        statement: "every record in a closed segment is eventually cleaned",
        assumption: "the topic is compacted, the segment is stable and past min.compaction.lag.ms, and no write to this log or clock tick remains; checked only in configurations that enable it",
        holds: |world, state| {
            let setting = &world.protocol.setting;
            let Some(patience) = setting.bounds.patience else { return true };
            NOT_COMPACTED.excuses(world, state)
                || state.actors.brokers().all(|broker| {
                    !has_waited(setting, broker, patience) || !log_selection::is_left_alone(setting, broker)
                })
        },
        applies: |world, state| {
            let setting = &world.protocol.setting;
            setting.bounds.patience.is_some()
                && !NOT_COMPACTED.excuses(world, state)
                && state.actors.brokers().any(|broker| {
                    log_selection::has_waited(setting, broker, 0, broker.log.active())
                        && log_selection::is_left_alone(setting, broker)
                })
        },
    },
    Claim {
        id: "S19",
        statement: "a fetch advances the consumer, and returns exactly the records on the way that its isolation level permits",
        assumption: "read-committed-isolated holds; a gap may stop the consumer after a truncation, or on a follower; checked only in configurations with a consumer",
        holds: |_, state| state.violated & bit::S19 == 0,
        applies: |world, state| {
            !TRUNCATED.excuses(world, state) && antecedents::has_read(world, state) || state.violated & bit::S19 != 0
        },
    },
    Claim {
        id: "S20",
        statement: "a batch or marker is appended and replicated as it was sent, updates its producer's state, and takes effect when the high watermark passes it",
        assumption: "",
        holds: |_, state| right(state, bit::S20),
        applies: |_, state| state.actors.broker.log.end > 0 || !right(state, bit::S20),
    },
    Claim {
        id: "S21",
        statement: "a deletion, truncation or new setting has exactly the requested effect; otherwise only compaction removes a record, and only expiry a producer",
        assumption: "a restart or truncation must restore only the producers whose last batch is readable",
        holds: |_, state| right(state, bit::S21),
        applies: |_, state| state.actors.broker.log.end > 0 || !right(state, bit::S21),
    },
    Claim {
        id: "S22",
        statement: "the cleaner removes no record that is younger than min.compaction.lag.ms",
        assumption: "the record is not below the log start offset",
        holds: |_, state| right(state, bit::S22),
        applies: |world, state| antecedents::could_clean_early(world, state) || !right(state, bit::S22),
    },
];
