//! The properties of section 7: what must hold in every state, at every step, and where nothing moves any more.
//!
//! What a round does wrong is noted where it does it, in [`Broker::wrong`](super::broker::Broker::wrong).

use smallvec::SmallVec;

use super::Compaction;
use super::actors::Actors;
use super::batch::{Batch, Kind, NONE};
use super::bounds::{Isolation, MAX_KEYS, Setting};
use super::broker::Broker;
use super::labels::Trail;
use super::log::is_listed;
use super::log_selection;
use super::message::Msg;
use super::monitor::bit;
use super::recopy::Pass;
use super::round::{self, MAP_SLOTS, Round};
use super::transactions::Tracker;
use crate::engine::protocol::Claim;
use crate::engine::world::{Action, ActionOf, World, WorldState};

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

fn resurrected(world: &World<Compaction>, broker: &Broker) -> bool {
    (0..world.protocol.setting.bounds.keys).any(|key| {
        let gone = broker.truth.dead[usize::from(key)];
        gone != 0 && broker.truth.newest(&broker.log, key).is_some_and(|(offset, _)| offset + 1 < gone)
    })
}

fn reading(_: &World<Compaction>, state: &State) -> bool {
    let broker = &state.actors.broker;
    (0..).zip(&state.actors.reader.view).any(|(key, view): (u8, _)| {
        view.offset != 0
            && broker.truth.deleted_at(&broker.log, key).is_some_and(|deleted| deleted >= state.actors.reader.at)
    })
}

/// S8. What is above the last marker that went is not asked.
fn markers_outlive_data(broker: &Broker) -> bool {
    let log = &broker.log;
    broker.truth.ended == [0; 2]
        || log.batches.iter().filter(|batch| batch.is_transactional_data()).all(|data| {
            let ended = broker.truth.ended[usize::from(data.producer() - 1)];
            data.base + 1 >= ended
                || log.batches.iter().any(|marker| {
                    marker.is_control()
                        && marker.producer() == data.producer()
                        && !marker.is_empty()
                        && data.base < marker.base
                        && marker.base < ended
                })
        })
}

fn index_complete(broker: &Broker) -> bool {
    let (log, stable) = (&broker.log, broker.log.stable());
    broker.truth.aborted == 0
        || log
            .batches
            .iter()
            .filter(|batch| batch.base < stable && !batch.is_empty() && broker.truth.is_aborted(batch))
            .filter(|batch| batch.is_transactional_data())
            .all(|batch| is_listed(log, batch))
}

/// S10: a response of one segment from each batch on, with the list of aborted transactions that overlap it.
fn isolates(broker: &Broker) -> bool {
    let log = &broker.log;
    let stable = log.stable();
    // With nothing aborted and nothing listed, no response hides a record, and none should.
    if broker.truth.aborted == 0 && log.aborted.is_empty() || !log.batches.iter().any(Batch::is_transactional_data) {
        return true;
    }
    (0..log.segments.len()).all(|at| {
        let batches = log.segment_batches(at);
        (0..batches.len()).all(|from| response_is_right(broker, &batches[from..], stable))
    })
}

fn response_is_right(broker: &Broker, batches: &[Batch], stable: u8) -> bool {
    let Some(from) = batches.first().map(|batch| batch.base) else { return true };
    let mut listed: SmallVec<[_; 3]> = broker.log.aborted.iter().filter(|entry| entry.last >= from).copied().collect();
    let mut hidden = 0_u8;
    for batch in batches.iter().take_while(|batch| batch.base < stable) {
        listed.retain(|entry| {
            let begun = entry.first <= batch.last();
            hidden |= u8::from(begun) << entry.producer;
            !begun
        });
        if batch.kind() == Kind::Abort && !batch.is_empty() {
            hidden &= !(1 << batch.producer());
        }
        if batch.is_transactional_data() && !batch.is_empty() {
            let hides = hidden >> batch.producer() & 1 == 1;
            if hides != broker.truth.is_aborted(batch) {
                return false;
            }
        }
    }
    true
}

fn clean_is_stable(broker: &Broker) -> bool {
    broker.log.checkpoint == NONE || broker.log.checkpoint <= broker.log.stable()
}

fn clean_is_unique(broker: &Broker) -> bool {
    let log = &broker.log;
    // A checkpoint above the end is set back before it is used.
    if log.checkpoint == NONE || log.checkpoint > log.end {
        return true;
    }
    let stable = log.stable();
    let mut seen = 0_u8;
    let clean = log.batches.iter().filter(|batch| broker.truth.is_committed(stable, batch));
    // What lies below the log's start is in its file, and in the log no more.
    let clean = clean.flat_map(Batch::keyed).skip_while(|(offset, _)| *offset < log.start);
    clean.take_while(|(offset, _)| *offset < log.checkpoint).all(|(_, record)| {
        let new = seen >> record.key & 1 == 0;
        seen |= 1 << record.key;
        new
    })
}

fn replays(world: &World<Compaction>, broker: &Broker, sequence: bool) -> bool {
    let live = &broker.log.producers;
    if live.iter().all(|producer| !producer.exists) {
        return true;
    }
    let replayed = broker.log.replayed(&world.protocol.setting.rules, &mut Trail::default());
    live.iter().zip(&replayed).all(|(live, replayed)| {
        !live.exists
            || if sequence {
                live.last_data == replayed.last_data || live.last_data < broker.log.start
            } else {
                replayed.exists && live.epoch == replayed.epoch || broker.log.start > 0
            }
    })
}

fn end_is_known(broker: &Broker) -> bool {
    let log = &broker.log;
    broker.world.cuts > 0 || log.high <= log.start || log.batches.last().is_some_and(|batch| batch.next() >= log.high)
}

/// S18: what a round would do that has nothing to map, and for which no horizon has passed.
fn idle_round_is_idle(setting: &Setting, broker: &Broker) -> bool {
    let log = &broker.log;
    if broker.round.is_some() || log.checkpoint == NONE || log.checkpoint > log.end {
        return true;
    }
    let mut probe = Round {
        now: 0,
        from: log.checkpoint,
        bound: log.checkpoint,
        cleaned_to: log.checkpoint,
        map: [NONE; MAP_SLOTS],
        next: log.segments[0].base,
        first: log.segments[0].base,
        tracker: Tracker::default(),
        clean_mtime: 0,
    };
    let mut tracker = Tracker::default();
    while probe.has_group() {
        let pass = Pass {
            setting,
            log,
            round: &probe,
            truth: &broker.truth,
            retention: broker.world.retention,
            replicated: NONE,
            pairs: &[],
        };
        let output = pass.clean(&mut tracker, &mut Trail::default());
        let same = |old: &&Batch, new: &&Batch| {
            let stamped = old.horizon == 0 && (old.is_control() || old.has_tombstone());
            old.image()[..3] == new.image()[..3]
                && old.image()[4] == new.image()[4]
                && (stamped || old.horizon == new.horizon)
        };
        let sources = log.batches.iter().filter(|batch| output.base <= batch.base && batch.base < output.end);
        let left: SmallVec<[&Batch; 8]> = sources.collect();
        // Emptied batches may go where another batch of their producer has come since.
        let kept = left.iter().filter(|old| !old.is_empty() || output.batches.iter().any(|new| new.base == old.base));
        let kept: SmallVec<[&Batch; 8]> = kept.copied().collect();
        if kept.len() != output.batches.len() || !kept.iter().zip(&output.batches).all(|(old, new)| same(old, &new)) {
            return false;
        }
        let end = output.end;
        probe.next = end;
    }
    true
}

/// Whether nothing is left to happen: nothing to write, no time, and no round worth while.
fn quiet(world: &World<Compaction>, state: &State) -> bool {
    let setting = &world.protocol.setting;
    state.actors.brokers().all(|broker| {
        broker.round.is_none()
            && broker.log.end >= setting.bounds.offsets
            && broker.clock == setting.bounds.clock
            && round::choose(setting, &broker.log, broker.clock, &mut Trail::default()).is_none()
            && !log_selection::other_is_written(setting, broker)
            && !log_selection::turn(setting, broker).other
    })
}

/// Whether nothing is in flight, and nothing is left to happen.
#[must_use]
pub fn is_quiescent(world: &World<Compaction>, state: &State) -> bool {
    state.network.iter().all(|envelope| matches!(envelope.msg, Msg::Replicate { .. })) && quiet(world, state)
}

fn watched(world: &World<Compaction>, state: &State) -> bool {
    world.protocol.setting.bounds.watch && quiet(world, state)
}

fn outlived(broker: &Broker) -> bool {
    broker.log.batches.iter().any(|batch| {
        batch.last() < broker.log.checkpoint
            && broker.log.checkpoint != NONE
            && !batch.is_empty()
            && batch.due != 0
            && batch.due <= broker.clock
            && (batch.is_control() || batch.has_tombstone())
    })
}

/// The properties about steps that a step violates: S3 and S3', when a fetch is answered.
#[must_use]
pub fn step_violations(protocol: &Compaction, before: &State, action: &ActionOf<Compaction>) -> u32 {
    let Action::Deliver(envelope) = action else { return 0 };
    let (Msg::Fetch { from }, 0) = (envelope.msg, envelope.dst) else { return 0 };
    let setting = &protocol.setting;
    let Actors { broker, reader, .. } = &before.actors;
    let isolation = setting.bounds.reader.unwrap_or(Isolation::ReadUncommitted);
    let Msg::Fetched { batch, next, time, .. } = broker.read(isolation, from, &mut Trail::default()) else { return 0 };
    let mut violated = 0;
    for (key, view) in (0..setting.bounds.keys).zip(&reader.view) {
        let Some(deleted) = broker.truth.deleted_at(&broker.log, key) else { continue };
        let passed = from.max(view.offset) <= deleted && deleted < next && deleted >= broker.log.start;
        let seen = batch.iter().flat_map(Batch::keyed).any(|(offset, _)| offset == deleted);
        if view.offset == 0 || !passed || seen {
            continue;
        }
        let waited = time - view.time;
        if waited < setting.bounds.retention {
            violated |= bit::S3_FULL;
        }
        if waited + broker.truth.slack[usize::from(key)] < setting.bounds.retention {
            violated |= bit::S3;
        }
    }
    violated
}
