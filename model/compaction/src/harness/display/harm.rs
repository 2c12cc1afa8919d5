//! States a violation of compaction's properties in terms of keys, offsets and times.

use super::scene::{CONSUMER, FIRST_DIRTY, LOGS, PRODUCERS, REPLAYED, entries, removed};
use super::text::{key, producer};
use crate::Compaction;
use crate::batch::{Batch, Kind, NONE};
use crate::broker::Broker;
use crate::labels::Labels;
use crate::log::{Log, is_listed};
use crate::message::Msg;
use crate::monitor::{Scanned, write_time};
use crate::properties::{WrongFetch, unlisted_abort, wrong_fetch};
use fencepost_engine::protocol::{Protocol, Walk};
use fencepost_engine::scene::{Harm, last_step, when};
use fencepost_engine::world::{Action, ActionOf, WorldState};

/// Describes how the last step of `walk` violated `property`.
pub(crate) fn harm(protocol: &Compaction, walk: &Walk<Compaction>, property: &str) -> Option<Harm> {
    let (before, action, state) = last_step(walk)?;
    if property == "S19" {
        return wrong_response(protocol, &before.actors.broker, action);
    }
    if matches!(property, "S3" | "S3'") {
        return missed_deletion(state);
    }
    let (row, (old, new)) =
        LOGS.into_iter().zip(before.actors.brokers().zip(state.actors.brokers())).find(|(_, (old, new))| old != new)?;
    let log = &new.log;
    let dirty = if log.checkpoint == NONE { log.start } else { log.checkpoint };
    Some(match property {
        "S2" => return resurrected(walk, row, new),
        "S13" => return duplicate(row, new),
        "S12" => {
            let (bound, stable) = (new.round.map_or(dirty, |round| round.bound), new.truth.stable(log));
            let text = format!("The cleaner's range reaches offset {bound}, but the last stable offset is {stable}.");
            Harm::new(text).mark_fact(row, FIRST_DIRTY).mark(row, stable, "not stable")
        }
        "S11" => {
            let entry = log
                .aborted
                .iter()
                .find(|entry| !entries(log).any(|(at, _, batch)| at == entry.last && batch.kind() == Kind::Abort))?;
            let text = format!(
                "The abort index lists offsets {} to {}, but their ABORT marker is gone.",
                entry.first, entry.last
            );
            Harm::new(text).mark_fact(row, "abort index").mark(row, entry.last, "no marker")
        }
        "S10" if unlisted_abort(protocol, new).is_some() => return hidden_abort(protocol, row, new),
        "S16" | "S16'" => return forgotten_producer(protocol, row, new, property == "S16"),
        "S17" => {
            let end = log.batches.last().map_or(log.start, Batch::next);
            let text = format!(
                "The high watermark is {}, but a follower that copies the log stops at offset {end}.",
                log.high
            );
            Harm::new(text).mark(row, end, "no batch")
        }
        "L5" => Harm::new(format!("The cleaning round made no progress: the first dirty offset is still {dirty}."))
            .mark_fact(row, FIRST_DIRTY),
        "L7" => {
            let text = format!(
                "Offset {dirty} was written at time {} and is still dirty at time {}. The cleaner may never choose this log.",
                log.written_at(dirty),
                new.clock
            );
            Harm::new(text).mark(row, dirty, "not cleaned").mark_fact(row, "the cleaner takes")
        }
        "S20" | "S21" => broken_promise(protocol, (old, new), action)?,
        "S22" => {
            let (offset, text, batch) = removed(&old.log, log).last()?;
            let (written, lag) = (write_time(&old.log, batch), protocol.setting.bounds.min_lag);
            let text = format!(
                "{text} at offset {offset} dates from time {written}. It was removed at time {}, within min.compaction.lag.ms ({lag}).",
                new.clock
            );
            Harm::new(text).mark(row, offset, "too early")
        }
        "L1" | "S14" => return left_behind(row, new),
        // The culprits of these three are the cells that the step has changed.
        "S4" => Harm::new("The cleaner has altered or reordered a record that it kept.".to_owned()),
        "S15" => {
            Harm::new("The recovered log has neither the old segments nor the cleaned one in their place.".to_owned())
        }
        "S18" => Harm::new("Nothing is dirty or expired, but another cleaning round would change the log.".to_owned()),
        _ => {
            return removed_wrongly(row, old, new, property)
                .or_else(|| left_wrongly(row, old, new, property))
                .or_else(|| mistracked(row, old, new, property));
        }
    })
}

fn hidden_abort(protocol: &Compaction, row: &str, broker: &Broker) -> Option<Harm> {
    let (batch, marker) = unlisted_abort(protocol, broker)?;
    let text = format!(
        "The index entry of the ABORT at offset {} has the last stable offset {}. A fetch of offset {} therefore searches no further, and a read_committed consumer receives that aborted record.",
        marker.base, marker.stable_ahead, batch.base
    );
    Some(
        Harm::new(text)
            .mark(row, batch.base, "visible")
            .compare(row, marker.base, "search stops")
            .mark_fact(row, "abort index"),
    )
}

/// Describes the violation if a round carries a wrong belief about a transaction into its next step.
fn mistracked(row: &str, old: &Broker, new: &Broker, property: &str) -> Option<Harm> {
    let (scanned, round) = (Scanned::since(old), new.round.as_ref()?);
    let (offset, problem) = match property {
        "S7" => (scanned.forgotten(&new.log, round)?, "forgotten the records that it removed, so it will start"),
        "L4" => (scanned.invented(round)?, "noted records that the log never showed it, so it will not start"),
        _ => return None,
    };
    let text = format!("The cleaning round has {problem} the retention of their marker at offset {offset}.");
    Some(Harm::new(text).mark(row, offset, "marker"))
}

fn broken_promise(
    protocol: &Compaction,
    (old, new): (&Broker, &Broker),
    action: &ActionOf<Compaction>,
) -> Option<Harm> {
    let (promise, input) = match *action {
        Action::Timeout(_, timer) => {
            (new.promise_broken_by(&protocol.setting.bounds, old, timer)?, protocol.describe_action(action))
        }
        Action::Deliver(sent) | Action::Drop(sent) => {
            let response = old.clone().receive(&protocol.setting, sent.msg).sends;
            (new.judge_message(old, sent.msg, response).err()?, protocol.describe_message(&sent.msg))
        }
    };
    let (was, is) = (summary(&old.log), summary(&new.log));
    let logs =
        if was == is { format!("The log still has {is}.") } else { format!("The log had {was}. Now it has {is}.") };
    Some(Harm::new(format!("The step \"{input}\" breaks the promise that {promise}. {logs}")))
}

fn summary(log: &Log) -> String {
    let records: Vec<_> = entries(log).map(|(offset, text, _)| format!("{offset}: {text}")).collect();
    let offsets = format!("start {}, last stable offset {}, high watermark {}", log.start, log.stable(), log.high);
    let known = (1..).zip(&log.producers).filter(|(_, state)| state.exists);
    let mut parts = vec![format!("[{}]", records.join(", ")), offsets, format!("end {}", log.end)];
    parts.extend(known.map(|(id, state)| {
        let open = (state.open != NONE).then(|| format!(" with a transaction open from offset {}", state.open));
        format!("producer {} in epoch {}{}", producer(id), state.epoch, open.unwrap_or_default())
    }));
    parts.join(", ")
}

fn wrong_response(protocol: &Compaction, broker: &Broker, action: &ActionOf<Compaction>) -> Option<Harm> {
    let Action::Deliver(fetch) = action else { return None };
    let Msg::Fetch { from } = fetch.msg else { return None };
    let response = broker.serve_consumer(&protocol.setting, from, &mut Labels::default());
    let (offset, label, problem) = match wrong_fetch(protocol, broker, from, response)? {
        WrongFetch::Returned(offset) => (offset, "returned", "returns a record that the consumer must not receive, at"),
        WrongFetch::Skipped(offset) => (offset, "skipped", "skips the record at"),
        WrongFetch::Position(offset) => (offset, "next fetch", "wrongly makes the consumer continue at"),
        WrongFetch::Stalled(offset) => {
            (offset, "not reached", "returns no batch, so the consumer stays below the readable end at")
        }
        WrongFetch::End(offset) => (offset, "readable end", "does not report that the readable log ends at"),
    };
    Some(Harm::new(format!("The fetch from offset {from} {problem} offset {offset}.")).mark(LOGS[0], offset, label))
}

/// Describes the violation if the property concerns a record that the cleaner should not have removed.
fn removed_wrongly(row: &str, old: &Broker, new: &Broker, property: &str) -> Option<Harm> {
    removed(&old.log, &new.log).find_map(|(offset, text, batch)| {
        let latest =
            |tombstone| batch.keyed().any(|(_, one)| old.truth.newest(&old.log, one.key) == Some((offset, tombstone)));
        let reason = match property {
            "S1" if latest(false) => "although it was the key's latest committed value".to_owned(),
            "S7" if batch.due > new.clock => format!("but had to stay until time {}", batch.due),
            "S7" if batch.due == 0 && (batch.is_control() || latest(true)) => {
                "before its retention time had started".to_owned()
            }
            _ => return None,
        };
        Some(Harm::new(format!("{text} at offset {offset} was removed at time {}, {reason}.", new.clock)).mark(
            row,
            offset,
            "too early",
        ))
    })
}

/// Describes the violation if the property concerns a batch that is still in the log.
fn left_wrongly(row: &str, old: &Broker, new: &Broker, property: &str) -> Option<Harm> {
    // Search backwards: a batch that got its delete horizon too early lies above the range of the offset map, so it
    // comes last.
    new.log.batches.iter().rev().find_map(|batch| {
        let (clock, horizon) = (new.clock, batch.horizon);
        let earlier = old.log.batches.iter().find(|was| was.base == batch.base).map_or(0, |was| was.horizon);
        let aborted = !batch.is_empty() && new.truth.is_aborted(batch);
        let (label, problem) = match property {
            "S5" if earlier != 0 && horizon > earlier => {
                ("restamped", format!("had delete horizon {earlier} and now has {horizon}"))
            }
            "S6" if earlier == 0 && horizon != 0 && batch.has_tombstone() => {
                ("not mapped", format!("got delete horizon {horizon} before the offset map covered its tombstone"))
            }
            "S8" if batch.is_transactional_data()
                && batch.base + 1 < new.truth.ended[usize::from(batch.producer() - 1)] =>
            {
                ("no marker", "is still in the log, but its transaction's marker is gone".to_owned())
            }
            "S9" | "S10" if aborted && !is_listed(&new.log, batch) => (
                "visible",
                "was aborted but is not in the abort index, so read_committed consumers receive it".to_owned(),
            ),
            "S10" if !aborted && !batch.is_empty() && batch.base < new.log.stable() && is_listed(&new.log, batch) => {
                ("hidden", "was committed but is in the abort index, so read_committed consumers skip it".to_owned())
            }
            "S10" if new.truth.withheld(&new.log) == Some(batch) => (
                "hidden",
                "was committed, but read_committed consumers wait for a transaction that has ended".to_owned(),
            ),
            "L3" if aborted => ("not removed", "was aborted and survived a cleaning round".to_owned()),
            "L2" | "L4" if batch.is_control() == (property == "L4") && (2..=clock + 1).contains(&batch.late) => (
                "overdue",
                format!("was due to go at time {}, but the cleaning round at time {clock} kept it", batch.late - 1),
            ),
            "L6" if (1..=clock).contains(&batch.due) => (
                "overdue",
                format!("was due to go at time {}, but the next cleaning round needs new writes", batch.due),
            ),
            _ => return None,
        };
        Some(Harm::new(format!("The batch at offset {} {problem}.", batch.base)).mark(row, batch.base, label))
    })
}

/// A superseded record that a round has kept, or else the first empty batch.
fn left_behind(row: &str, broker: &Broker) -> Option<Harm> {
    let log = &broker.log;
    let committed =
        || log.batches.iter().filter(|batch| broker.truth.is_committed(log.stable(), batch)).flat_map(Batch::keyed);
    let superseded = log.batches.iter().flat_map(Batch::keyed).find_map(|(offset, one)| {
        committed().find(|(later, other)| *later > offset && other.key == one.key).map(|(later, _)| (offset, later))
    });
    if let Some((offset, later)) = superseded {
        let text =
            format!("The cleaner has kept the record at offset {offset}, although offset {later} supersedes it.");
        return Some(Harm::new(text).mark(row, offset, "superseded").compare(row, later, "newer"));
    }
    let empty = log.batches.iter().find(|batch| batch.is_empty())?.base;
    let text = format!("The cleaner has kept the empty batch at offset {empty}, although nothing needs it.");
    Some(Harm::new(text).mark(row, empty, "not needed"))
}

fn resurrected(walk: &Walk<Compaction>, row: &str, broker: &Broker) -> Option<Harm> {
    (0_u8..).zip(broker.truth.dead).find_map(|(index, dead)| {
let tombstone = dead.checked_sub(1)?;
let (value, _) = broker.truth.newest(&broker.log, index).filter(|(offset, _)| *offset < tombstone)?;
let step = when(walk, |state| state.actors.brokers().any(|one| one.truth.dead[usize::from(index)] == dead));
let text = format!("Key {} was deleted at offset {tombstone}. The tombstone was removed {step}, but the older record at offset {value} remains, so the key is back.", key(index));
Some(Harm::new(text).mark(row, value, "key is back").compare(row, tombstone, "deleted it")) })
}

fn duplicate(row: &str, broker: &Broker) -> Option<Harm> {
    let log = &broker.log;
    let committed = log.batches.iter().filter(|batch| broker.truth.is_committed(log.stable(), batch));
    let clean: Vec<_> =
        committed.flat_map(Batch::keyed).filter(|(offset, _)| (log.start..log.checkpoint).contains(offset)).collect();
    clean.iter().find_map(|(first, one)| {
let (second, _) = clean.iter().find(|(offset, other)| offset > first && other.key == one.key)?;
let text = format!("Key {} has records at offsets {first} and {second}. Both are below the first dirty offset {}, so the cleaner will not compare them.", key(one.key), log.checkpoint);
Some(Harm::new(text).mark(row, *first, "superseded")) })
}

fn missed_deletion(state: &WorldState<Compaction>) -> Option<Harm> {
    let broker = &state.actors.broker;
    (0_u8..).zip(state.actors.reader.view).find_map(|(index, view)| {
let (value, tombstone) = (view.offset.checked_sub(1)?, broker.truth.dead[usize::from(index)].checked_sub(1)?);
let text = format!("The consumer read key {} at time {}. At time {}, within delete.retention.ms ({}), the tombstone at offset {tombstone} is already gone, so the consumer misses the deletion.", key(index), view.time, broker.clock, broker.world.retention);
Some(Harm::new(text).compare(CONSUMER, value, "stays stale").mark(LOGS[0], tombstone, "never read")) })
}

fn forgotten_producer(protocol: &Compaction, row: &str, broker: &Broker, sequence: bool) -> Option<Harm> {
    let replayed = broker.log.replayed(&protocol.setting.rules, &mut Labels::default());
    (1..).zip(broker.log.producers.iter().zip(replayed)).filter(|(_, (live, _))| live.exists).find_map(
        |(id, (live, replayed))| {
            let lost = if sequence {
                (live.last_data != replayed.last_data).then(|| "last sequence number".to_owned())?
            } else {
                (!replayed.exists || live.epoch != replayed.epoch).then(|| format!("epoch {}", live.epoch))?
            };
            let harm = Harm::new(format!(
                "A broker that replays this log does not recover producer {}'s {lost}.",
                producer(id)
            ))
            .mark_fact(row, if sequence { PRODUCERS } else { REPLAYED });
            Some(match broker.log.batches.iter().rfind(|batch| batch.producer() == id) {
                Some(batch) => harm.mark(row, batch.base, "state lost"),
                None => harm,
            })
        },
    )
}
