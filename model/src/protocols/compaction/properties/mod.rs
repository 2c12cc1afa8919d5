//! The properties of section 7: what must hold in every state, at every step, and where nothing moves any more.
//!
//! The monitor records violations inside a round in [`Broker::wrong`](super::broker::Broker::wrong).

mod convergence;
mod logs;
mod steps;

pub use self::convergence::is_quiescent;
use self::convergence::{outlived, watched};
use self::logs::{
    clean_is_stable, clean_is_unique, end_is_known, idle_round_is_idle, index_complete, isolates, markers_outlive_data,
    replays, resurrected,
};
use self::steps::reading;
pub use self::steps::step_violations;
use super::batch::{Batch, Kind, NONE};
use super::bounds::MAX_KEYS;
use super::broker::Broker;
use super::labels::Trail;
use super::monitor::bit;
use super::round::{self, Round};
use super::{Compaction, log_selection};
use crate::engine::condition::Condition;
use crate::engine::protocol::Claim;
use crate::engine::world::{World, WorldState};

type State = WorldState<Compaction>;

fn right(state: &State, bit: u32) -> bool {
    state.actors.brokers().all(|broker| broker.wrong & bit == 0)
}

fn any_batch(state: &State, test: impl Fn(&Broker, &Batch) -> bool) -> bool {
    state.actors.brokers().any(|broker| broker.log.batches.iter().any(|batch| test(broker, batch)))
}

fn cleaned(_: &World<Compaction>, state: &State) -> bool {
    state.actors.brokers().any(|broker| broker.log.checkpoint != NONE)
}

fn has_aborted(_: &World<Compaction>, state: &State) -> bool {
    any_batch(state, |broker, batch| broker.truth.is_aborted(batch) && !batch.is_empty())
}

fn stamped(_: &World<Compaction>, state: &State) -> bool {
    any_batch(state, |_, batch| batch.due != 0)
}

/// The events after which some properties are not claimed.
pub(super) static CONDITIONS: &[Condition<Compaction>] = &[];

/// The descriptive name of each property.
pub(super) const NAMES: &[(&str, &str)] = &[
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
];

/// S1 to S18 and L1 to L7.
pub static CLAIMS: &[Claim<Compaction>] = &[
    Claim {
        id: "S1",
        statement: "the latest committed record of a key is retained, unless it is a tombstone",
        assumption: "the record is not below the log start offset, and the log is not truncated",
        holds: |_, state| right(state, bit::S1),
        applies: cleaned,
    },
    Claim {
        id: "S2",
        statement: "after a key's tombstone is removed, the log holds no older committed record of that key",
        assumption: "the tombstone was the key's latest committed record; checked on the leader",
        holds: |world, state| state.actors.leaders().all(|broker| !resurrected(world, broker)),
        applies: |_, state| state.actors.brokers().any(|broker| broker.truth.dead != [0; MAX_KEYS]),
    },
    Claim {
        id: "S3",
        statement: "a consumer that reads a value and reaches its tombstone's offset within the retention time sees the tombstone or a newer record",
        assumption: "the retention time is delete.retention.ms minus the time from the start of the cleaning round to the swap that removed the value",
        holds: |_, state| state.violated & bit::S3 == 0,
        applies: reading,
    },
    Claim {
        id: "S3'",
        statement: "a consumer that reads a value and reaches its tombstone's offset within the full delete.retention.ms sees the tombstone or a newer record",
        assumption: "",
        holds: |_, state| state.violated & bit::S3_FULL == 0,
        applies: reading,
    },
    Claim {
        id: "S4",
        statement: "the cleaner removes records and batches, but does not reorder or alter the remaining records",
        assumption: "",
        holds: |_, state| right(state, bit::S4),
        applies: cleaned,
    },
    Claim {
        id: "S5",
        statement: "a delete horizon never changes while its batch contains a record",
        assumption: "",
        holds: |_, state| right(state, bit::S5),
        applies: |_, state| any_batch(state, |_, batch| batch.horizon != 0),
    },
    Claim {
        id: "S6",
        statement: "a tombstone gets a delete horizon only after the offset map has covered it",
        assumption: "the tombstone is the key's latest committed record",
        holds: |_, state| right(state, bit::S6),
        applies: |_, state| any_batch(state, |_, batch| batch.horizon != 0 && batch.has_tombstone()),
    },
    Claim {
        id: "S7",
        statement: "a key's latest tombstone, or a transaction marker, stays for delete.retention.ms after the first cleaning round that retains it",
        assumption: "",
        holds: |_, state| right(state, bit::S7),
        // A tombstone that is removed at once never gets a horizon.
        applies: |world, state| stamped(world, state) || !right(state, bit::S7),
    },
    Claim {
        id: "S8",
        statement: "a transaction marker is removed or emptied only after all data batches of its transaction",
        assumption: "checked on the leader",
        holds: |_, state| state.actors.leaders().all(markers_outlive_data),
        applies: |_, state| state.actors.brokers().any(|broker| broker.truth.ended != [0; 2]),
    },
    Claim {
        id: "S9",
        statement: "every aborted record in the log is covered by the transaction index",
        assumption: "checked on the leader",
        holds: |_, state| state.actors.leaders().all(index_complete),
        applies: has_aborted,
    },
    Claim {
        id: "S10",
        statement: "a read_committed fetch returns every committed record in the log and no aborted record",
        assumption: "checked on the leader, from every offset",
        holds: |_, state| state.actors.leaders().all(isolates),
        applies: has_aborted,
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
        applies: |_, state| state.actors.brokers().any(|broker| !broker.log.aborted.is_empty()),
    },
    Claim {
        id: "S12",
        statement: "neither the cleaner's upper bound nor its checkpoint exceeds the last stable offset",
        assumption: "",
        holds: |_, state| right(state, bit::S12) && state.actors.brokers().all(clean_is_stable),
        applies: cleaned,
    },
    Claim {
        id: "S13",
        statement: "each key has at most one committed record below the first dirty offset",
        assumption: "",
        holds: |_, state| state.actors.brokers().all(clean_is_unique),
        applies: cleaned,
    },
    Claim {
        id: "S14",
        statement: "when a batch with a new delete horizon becomes visible, the superseded records below it are already removed",
        assumption: "",
        holds: |_, state| right(state, bit::S14),
        applies: |_, state| any_batch(state, |_, batch| batch.horizon != 0),
    },
    Claim {
        id: "S15",
        statement: "a crash during a swap leaves the old segments, the new segment, or the new segment followed by a suffix of the old ones",
        assumption: "",
        holds: |_, state| right(state, bit::S15),
        applies: |world, state| {
            world.protocol.setting.bounds.crashes
                && state.actors.brokers().any(|broker| broker.round.as_ref().is_some_and(Round::has_group))
        },
    },
    Claim {
        id: "S16",
        statement: "replaying the log restores every producer's last sequence number",
        assumption: "the producer has not expired",
        holds: |world, state| state.actors.brokers().all(|broker| replays(world, broker, true)),
        applies: |_, state| state.actors.brokers().any(|broker| broker.log.producers.iter().any(|one| one.exists)),
    },
    Claim {
        id: "S16'",
        statement: "replaying the log restores every producer's epoch",
        assumption: "the producer has not expired",
        holds: |world, state| state.actors.brokers().all(|broker| replays(world, broker, false)),
        applies: |_, state| state.actors.brokers().any(|broker| broker.log.producers.iter().any(|one| one.exists)),
    },
    Claim {
        id: "S17",
        statement: "a follower that fetches the whole log reaches the high watermark",
        assumption: "checked on the leader; the log was not truncated",
        holds: |_, state| state.actors.leaders().all(end_is_known),
        applies: cleaned,
    },
    Claim {
        id: "S18",
        statement: "a cleaning round changes nothing if no record is dirty and no delete horizon has passed",
        assumption: "it may still set delete horizons; checked only in configurations that enable it",
        holds: |world, state| {
            let setting = &world.protocol.setting;
            !setting.bounds.idempotence || state.actors.brokers().all(|broker| idle_round_is_idle(setting, broker))
        },
        applies: |world, state| world.protocol.setting.bounds.idempotence && cleaned(world, state),
    },
    Claim {
        id: "L1",
        statement: "a cleaning round removes every record that its offset map supersedes, and every empty batch that is not needed",
        assumption: "the round completes; the last batch of a producer or of the log is needed",
        holds: |_, state| right(state, bit::L1),
        applies: cleaned,
    },
    Claim {
        id: "L2",
        statement: "once two cleaning rounds have covered a tombstone, the first round that starts delete.retention.ms later removes it",
        assumption: "the cleaner keeps running; checked only in configurations that enable it",
        holds: |_, state| right(state, bit::L2),
        applies: |_, state| any_batch(state, |_, batch| batch.late > 1 && !batch.is_control()),
    },
    Claim {
        id: "L3",
        statement: "the first cleaning round that reads a segment removes its aborted records",
        assumption: "",
        holds: |_, state| right(state, bit::L3),
        applies: has_aborted,
    },
    Claim {
        id: "L4",
        statement: "once two cleaning rounds have found no data for a marker, the first round that starts delete.retention.ms later removes it",
        assumption: "the cleaner keeps running; checked only in configurations that enable it",
        holds: |_, state| right(state, bit::L4),
        applies: |_, state| any_batch(state, |_, batch| batch.late > 1 && batch.is_control()),
    },
    Claim {
        id: "L5",
        statement: "every cleaning round advances the first dirty offset or reaches its upper bound, and none fails",
        assumption: "",
        holds: |_, state| right(state, bit::L5),
        applies: cleaned,
    },
    Claim {
        id: "L6",
        statement: "tombstones and markers are removed after their delete horizon, even if the log receives no more writes",
        assumption: "no write or clock tick remains, and the log is not eligible for cleaning; checked only in configurations that enable it",
        holds: |world, state| !watched(world, state) || !state.actors.brokers().any(outlived),
        applies: |world, state| watched(world, state) && stamped(world, state),
    },
    Claim {
        id: "L7",
        statement: "every record in a closed segment is eventually cleaned",
        assumption: "no write to this log or clock tick remains; checked only in configurations that enable it",
        holds: |world, state| {
            let setting = &world.protocol.setting;
            setting.bounds.patience.is_none()
                || state.actors.brokers().all(|broker| {
                    let (from, bound) = round::bounds_of(setting, &broker.log, broker.clock, &mut Trail::default());
                    !log_selection::has_waited(setting, broker, from, bound)
                        || !log_selection::is_left_alone(setting, broker)
                })
        },
        applies: |world, state| {
            let setting = &world.protocol.setting;
            setting.bounds.patience.is_some()
                && state.actors.brokers().any(|broker| {
                    log_selection::has_waited(setting, broker, 0, broker.log.active())
                        && log_selection::is_left_alone(setting, broker)
                })
        },
    },
];
