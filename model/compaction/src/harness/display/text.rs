//! Formats states, steps and messages for the explorer, for diagrams and for the terminal.

use std::fmt::{self, Write as _};

use crate::Compaction;
use crate::actors::Part;
use crate::batch::{Batch, Kind, NONE, UNKEYED, UNKNOWN};
use crate::broker::{Broker, Role};
use crate::message::{Msg, Timer};
use crate::reader::Reader;
use crate::recovery::Moment;
use crate::snapshots::Snapshot;
use fencepost_engine::world::{Action, ActionOf, WorldState};

/// Returns a key's name: `k`, `l` or `m`, or `no key`.
#[must_use]
pub fn key(key: u8) -> String {
    if key == UNKEYED { "no key".to_owned() } else { char::from(b'k' + key).to_string() }
}

/// Returns a producer's name: `p` or `q`, or `w` for the producer without an id.
#[must_use]
pub fn producer(producer: u8) -> &'static str {
    match producer {
        0 => "w",
        1 => "p",
        _ => "q",
    }
}

pub(super) fn record(offset: u8, at: crate::batch::Record) -> String {
    if at.tombstone { format!("{}=null", key(at.key)) } else { format!("{}=v{offset}", key(at.key)) }
}

/// A batch: `3 p@0 in a transaction k=null, delete horizon 5`.
#[must_use]
pub fn batch(batch: &Batch) -> String {
    let mut words = batch.base.to_string();
    if batch.last() > batch.base {
        let _ = write!(words, "-{}", batch.last());
    }
    let name = match batch.kind() {
        Kind::Plain if batch.producer() == 0 => String::new(),
        Kind::Plain => format!(" {}", producer(batch.producer())),
        Kind::Transactional => format!(" {}@{} in a transaction", producer(batch.producer()), batch.epoch),
        Kind::Commit => format!(" COMMIT of {}@{}", producer(batch.producer()), batch.epoch),
        Kind::Abort => format!(" ABORT of {}@{}", producer(batch.producer()), batch.epoch),
    };
    words += &name;
    if batch.is_empty() {
        words += ", emptied";
    } else if !batch.is_control() {
        let records: Vec<_> = batch.records().map(|(at, one)| record(batch.base + at, one)).collect();
        let _ = write!(words, " {}", records.join(" "));
    }
    if batch.horizon != 0 {
        let _ = write!(words, ", delete horizon {}", batch.horizon);
    }
    words
}

/// The stored producer snapshots with their open transactions, if there are any: `at 1 (p open since 0), at 3`.
pub(super) fn snapshots(broker: &Broker) -> Option<String> {
    let describe = |snapshot: &Snapshot| {
        let mut words = format!("at {}", snapshot.offset);
        for (id, one) in (1..).zip(snapshot.producers).filter(|(_, one)| one.open != NONE) {
            let _ = write!(words, " ({} open since {})", producer(id), one.open);
        }
        words
    };
    let all: Vec<_> = broker.snapshots.iter().map(describe).collect();
    (!all.is_empty()).then(|| all.join(", "))
}

fn broker(broker: &Broker, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
    let log = &broker.log;
    let role = if broker.role == Role::Leader { "is the leader" } else { "is a follower" };
    write!(formatter, "{role}, clock {}, log {} to {}", broker.clock, log.start, log.end)?;
    if log.high != log.end {
        write!(formatter, ", high watermark {}", log.high)?;
    }
    if log.stable() != log.high {
        write!(formatter, ", last stable offset {}", log.stable())?;
    }
    if log.checkpoint == NONE {
        writeln!(formatter, ", never cleaned")?;
    } else {
        writeln!(formatter, ", first dirty offset {}", log.checkpoint)?;
    }
    for (at, segment) in log.segments.iter().enumerate() {
        let batches: Vec<_> = log.batches_of(at).map(batch).collect();
        let words = if batches.is_empty() { "empty".to_owned() } else { batches.join(" · ") };
        let active = if at + 1 == log.segments.len() { " (active)" } else { "" };
        writeln!(formatter, "  segment {}{active}: {words}", segment.base)?;
    }
    for entry in &log.aborted {
        writeln!(formatter, "  aborted: {} from {} to {}", producer(entry.producer), entry.first, entry.last)?;
    }
    for (number, one) in (1..).zip(&log.producers).filter(|(_, one)| one.exists) {
        write!(formatter, "  producer {}: ", producer(number))?;
        if one.epoch == UNKNOWN {
            write!(formatter, "epoch unknown")?;
        } else {
            write!(formatter, "epoch {}", one.epoch)?;
        }
        if one.last_data != NONE {
            write!(formatter, ", last batch ends at {}", one.last_data)?;
        }
        if one.open != NONE {
            write!(formatter, ", transaction open since {}", one.open)?;
        }
        writeln!(formatter)?;
    }
    if let Some(snapshots) = snapshots(broker) {
        writeln!(formatter, "  producer snapshots: {snapshots}")?;
    }
    if broker.world.other > 0 {
        writeln!(formatter, "  other log: {} of {} batches are dirty", broker.world.other, broker.world.other + 1)?;
    }
    if let Some(round) = &broker.round {
        write!(
            formatter,
            "  cleaning round started at time {}: first dirty offset {}, upper bound {}",
            round.now, round.from, round.bound
        )?;
        if round.is_mapped() {
            let mapped: Vec<_> = (0..3)
                .filter(|at| round.map[usize::from(*at)] != NONE)
                .map(|at| format!("{}@{}", key(at), round.map[usize::from(at)]))
                .collect();
            write!(formatter, ", mapped up to {} ({})", round.cleaned_to, mapped.join(" "))?;
            if round.has_group() {
                write!(formatter, ", next segment group at offset {}", round.next)?;
            } else {
                write!(formatter, ", all groups swapped")?;
            }
        }
        writeln!(formatter)?;
    }
    for (at, offset) in (0_u8..).zip(&broker.truth.dead).filter(|(_, offset)| **offset != 0) {
        writeln!(formatter, "  (the tombstone of {} at offset {} was removed)", key(at), offset - 1)?;
    }
    Ok(())
}

fn reader(reader: &Reader, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
    if reader.target == NONE {
        return Ok(());
    }
    write!(formatter, "consumer at offset {} of {}", reader.at, reader.target)?;
    for (at, view) in (0_u8..).zip(&reader.view).filter(|(_, view)| view.offset != 0) {
        write!(formatter, ", read {}=v{} at time {}", key(at), view.offset - 1, view.time)?;
    }
    writeln!(formatter)
}

/// Writes each replica's log, the consumer's progress and the messages in flight.
pub fn state(state: &WorldState<Compaction>, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
    for (name, one) in ['a', 'b'].into_iter().zip(state.actors.brokers()) {
        write!(formatter, "{name} ")?;
        broker(one, formatter)?;
    }
    reader(&state.actors.reader, formatter)?;
    for envelope in &state.network {
        writeln!(formatter, "in flight: {}", message(&envelope.msg))?;
    }
    if state.violated != 0 || state.actors.brokers().any(|broker| broker.wrong != 0) {
        writeln!(formatter, "an earlier step violated a property")?;
    }
    Ok(())
}

/// Returns `broker A`, `broker B` or `consumer`.
#[must_use]
pub fn actor(protocol: &Compaction, id: u8) -> String {
    match protocol.part(id) {
        Part::Broker(0) => "broker A".to_owned(),
        Part::Broker(_) => "broker B".to_owned(),
        Part::Reader => "consumer".to_owned(),
    }
}

/// Formats a message in one line.
#[must_use]
pub fn message(msg: &Msg) -> String {
    match msg {
        Msg::Fetch { from } | Msg::Replicate { from } => format!("fetch from offset {from}"),
        Msg::Fetched { batch: Some(one), next, .. } => format!("fetch response [{}], next offset {next}", batch(one)),
        Msg::Fetched { batch: None, next, .. } => format!("empty fetch response, next offset {next}"),
        Msg::Replicated { batch: Some(one), .. } if one.stable_ahead != 0 => {
            format!("fetch response [{}], which goes on to offset {}", batch(one), one.stable_ahead)
        }
        Msg::Replicated { batch: Some(one), .. } => format!("fetch response [{}]", batch(one)),
        Msg::Replicated { batch: None, .. } => "empty fetch response".to_owned(),
        Msg::Elect { .. } => "become leader".to_owned(),
    }
}

fn keys(count: u8) -> String {
    fencepost_terms::text::counted(count, "key", "keys")
}

fn timer(timer: Timer) -> String {
    match timer {
        Timer::Write { producer: 0, key: of, tombstone: true } => {
            format!("a client writes a tombstone for key {}", key(of))
        }
        Timer::Write { producer: 0, key: of, tombstone: false } => {
            format!("a client writes a value for key {}", key(of))
        }
        Timer::Write { producer: by, key: of, tombstone } => {
            format!(
                "producer {} writes {} for key {}",
                producer(by),
                if tombstone { "a tombstone" } else { "a value" },
                key(of)
            )
        }
        Timer::WritePair { first, second } => {
            let word = |tombstone| if tombstone { "a tombstone" } else { "a value" };
            format!("a client writes one batch with {} for key k and {} for key l", word(first), word(second))
        }
        Timer::WriteUnkeyed => "a client writes a record without a key".to_owned(),
        Timer::WriteStamped { key: of } => {
            format!("a client writes a tombstone for key {} with an expired delete horizon", key(of))
        }
        Timer::End { producer: by, commit } => {
            format!("producer {} {} its transaction", producer(by), if commit { "commits" } else { "aborts" })
        }
        Timer::Roll => "the active segment rolls".to_owned(),
        Timer::RaiseHigh => "the high watermark advances to the log end offset".to_owned(),
        Timer::Tick => "the clock advances".to_owned(),
        Timer::Clean { entries } => format!("the cleaner runs (with room for {})", keys(entries)),
        Timer::StartRound => "the cleaner starts a round".to_owned(),
        Timer::BuildMap { entries } => format!("the cleaner builds its offset map (at most {})", keys(entries)),
        Timer::CleanGroup => "the cleaner rewrites the next segment group and swaps it in".to_owned(),
        Timer::FinishRound => "the cleaner writes its checkpoint".to_owned(),
        Timer::AbortRound => "the cleaning round is aborted".to_owned(),
        Timer::Crash { moment, replays } => {
            let when = match moment {
                Moment::Between => "crashes",
                Moment::Cleaned => "crashes after writing the .cleaned file",
                Moment::SwapNamed => "crashes after renaming .cleaned to .swap",
                Moment::FirstDeleted => "crashes after renaming the first old segment to .deleted",
                Moment::AllDeleted => "crashes after renaming all old segments to .deleted",
                Moment::Renamed => "crashes after giving the .swap file its final name",
            };
            format!("the broker {when}, then recovers{}", if replays { " without producer snapshots" } else { "" })
        }
        Timer::Truncate { to } => format!("the log is truncated to offset {to}"),
        Timer::Lose { to } => format!("the broker crashes and loses the log from offset {to}"),
        Timer::SwitchPolicy => "cleanup.policy changes".to_owned(),
        Timer::Alter => "delete.retention.ms changes".to_owned(),
        Timer::Forget => "the cleaner's checkpoint file is lost".to_owned(),
        Timer::Expire { producer: of } => format!("producer {} expires", producer(of)),
        Timer::DeleteOldest => "the oldest segment is deleted".to_owned(),
        Timer::DeleteRecords { to } => format!("records below offset {to} are deleted"),
        Timer::WriteOther => "a client writes to the other log".to_owned(),
        Timer::CleanOther => "the cleaner cleans the other log".to_owned(),
        Timer::Resign => "leadership moves to the caught-up follower".to_owned(),
    }
}

/// Describes an action in one line.
#[must_use]
pub fn action(protocol: &Compaction, action: &ActionOf<Compaction>) -> String {
    match action {
        Action::Deliver(envelope) => format!("{} receives: {}", actor(protocol, envelope.dst), message(&envelope.msg)),
        Action::Drop(envelope) => format!("the network drops: {}", message(&envelope.msg)),
        Action::Timeout(id, happens) if protocol.setting.bounds.replicas > 1 => {
            format!("{}: {}", actor(protocol, *id), timer(*happens))
        }
        Action::Timeout(_, happens) => timer(*happens),
    }
}

/// Describes a step: the action, the offsets of any cleaning round, and the new log if a batch changed or was removed.
#[must_use]
pub fn step(
    protocol: &Compaction,
    before: &WorldState<Compaction>,
    taken: &ActionOf<Compaction>,
    after: &WorldState<Compaction>,
) -> String {
    let mut words = action(protocol, taken);
    if let Some(round) = protocol.effect(before, taken).and_then(|effect| effect.round) {
        let _ = write!(words, "; time {}, first dirty offset {}, upper bound {}", round.now, round.from, round.bound);
        if round.is_mapped() {
            let _ = write!(words, ", mapped up to {}", round.cleaned_to);
        }
    }
    let Action::Timeout(id, _) = taken else { return words };
    let log = |state: &WorldState<Compaction>| {
        let broker = state.actors.brokers().nth(usize::from(*id));
        broker.map_or_else(Vec::new, |broker| broker.log.batches.iter().map(batch).collect::<Vec<_>>())
    };
    let (old, new) = (log(before), log(after));
    let removed = old.iter().any(|batch| !new.contains(batch));
    if removed {
        let _ = write!(
            words,
            "; the log now holds {}",
            if new.is_empty() { "nothing".to_owned() } else { new.join(" · ") }
        );
    }
    words
}
