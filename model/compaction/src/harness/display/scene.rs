//! Each replica's segments and batches, with delete horizons, the clock and the first dirty offset.

use super::inputs;
use super::text::{self, key, producer, record, snapshots};
use crate::Compaction;
use crate::actors::Part;
use crate::batch::{Batch, CLIENT_BIT, Kind, NONE, UNKEYED, UNKNOWN};
use crate::bounds::Bounds;
use crate::broker::{Broker, Role};
use crate::labels::{Label, Labels};
use crate::log::Log;
use crate::log_selection::{self, Share};
use crate::message::{Msg, Timer};
use crate::round::{self, Round};
use fencepost_engine::protocol::{Protocol, Walk};
use fencepost_engine::scene::{Harm, Row, Scene, last_step};
use fencepost_engine::world::{Action, ActionOf, WorldState};

pub(super) const LOGS: [&str; 2] = ["broker A", "broker B"];
pub(super) const CONSUMER: &str = "consumer";
pub(super) const PRODUCERS: &str = "producer state";
pub(super) const REPLAYED: &str = "a replay of the log loses";
pub(super) const FIRST_DIRTY: &str = "first dirty offset";

pub(crate) fn scene(protocol: &Compaction, walk: &Walk<Compaction>) -> Scene {
    let (actors, bounds) = (&walk[walk.len() - 1].0.actors, &protocol.setting.bounds);
    let ends = walk.iter().flat_map(|(state, _)| state.actors.brokers()).map(|broker| broker.log.end);
    let mut scene = Scene::of_offsets(ends.fold(bounds.offsets, Ord::max));
    for (name, broker) in LOGS.into_iter().zip(actors.brokers()) {
        let row = scene.add_row(name);
        row.fact_if(bounds.replicas > 1, "role", if broker.role == Role::Leader { "leader" } else { "follower" });
        replica(row, broker, bounds);
        inputs::of_broker(row, protocol, broker);
        log_choice(row, protocol, broker);
        producer_state(row, protocol, &broker.log);
        row.pointers.extend(bounds.lagging.then_some(("high watermark", broker.log.high)));
        row.pointers.extend((bounds.producers > 0).then_some(("last stable offset", broker.log.stable())));
    }
    if bounds.reader.is_some() {
        let row = scene.add_row(CONSUMER);
        row.pointers.push(("position", actors.reader.at));
        // The model's consumer forgets what it read once it reaches the end.
        for (index, view) in walk.iter().flat_map(|(state, _)| (0..).zip(state.actors.reader.view)) {
            if let Some(offset) = view.offset.checked_sub(1)
                && row.cell(offset).is_none()
            {
                row.add_cell(
                    offset,
                    0,
                    format!("{}=v{offset}", key(index)),
                    vec![format!("read at time {}", view.time)],
                );
            }
        }
    }
    if let Some((before, action, after)) = last_step(walk) {
        events(&mut scene, protocol, before, action, after);
    }
    scene
}

pub(crate) fn lanes(protocol: &Compaction) -> Vec<String> {
    let lane = |(id, _)| match protocol.part(id) {
        Part::Broker(index) => LOGS[usize::from(index)].to_owned(),
        Part::Reader => CONSUMER.to_owned(),
    };
    (0..).zip(protocol.actors()).map(lane).collect()
}

/// The producers that the broker knows, and the epochs that it would not recover from the log alone.
fn producer_state(row: &mut Row, protocol: &Compaction, log: &Log) {
    let replayed = log.replayed(&protocol.setting.rules, &mut Labels::default());
    let (mut known, mut lost) = (Vec::new(), Vec::new());
    for (id, (live, again)) in (1..).zip(log.producers.iter().zip(&replayed)).filter(|(_, (live, _))| live.exists) {
        let (who, epoch) = (producer(id), live.epoch);
        known.push(if epoch == UNKNOWN {
            format!("{who} without an epoch")
        } else {
            format!("{who} in epoch {epoch}")
        });
        let is_lost = epoch != UNKNOWN && (!again.exists || again.epoch == UNKNOWN || again.epoch < epoch);
        let is_unsequenced = live.last_data != NONE && live.last_data != again.last_data;
        lost.extend(is_unsequenced.then(|| format!("{who}'s sequence number at offset {}", live.last_data)));
        lost.extend(is_lost.then(|| format!("{who}'s epoch {epoch}")));
    }
    let known = if known.is_empty() { "none".to_owned() } else { known.join(", ") };
    row.fact_if(protocol.setting.bounds.producers > 0, PRODUCERS, known).fact_if(
        !lost.is_empty(),
        REPLAYED,
        lost.join(", "),
    );
}

/// The records and markers of a log, each with its offset, its text and its batch.
pub(super) fn entries(log: &Log) -> impl Iterator<Item = (u8, String, &Batch)> {
    log.batches.iter().flat_map(|batch| {
        batch.records().map(move |(index, one)| {
            let offset = batch.base + index;
            let text = match batch.kind() {
                Kind::Commit => "COMMIT".to_owned(),
                Kind::Abort => "ABORT".to_owned(),
                Kind::Plain | Kind::Transactional => record(offset, one),
            };
            (offset, text, batch)
        })
    })
}

/// The entries of `old` that `new` lacks.
pub(super) fn removed<'a>(old: &'a Log, new: &Log) -> impl Iterator<Item = (u8, String, &'a Batch)> {
    entries(old).filter(|(offset, ..)| entries(new).all(|(kept, ..)| kept != *offset))
}

/// True if a snapshot has made the log treat the producer's record at `offset` as open although its transaction has ended.
fn is_reopened(broker: &Broker, producer: u8, offset: u8) -> bool {
    !broker.snapshots.is_empty()
        && (broker.log.producer(producer).open..broker.truth.after_last_marker(&broker.log, producer)).contains(&offset)
}

/// The value of `cleanup.policy`. Kafka deletes segments or records only if that includes `delete`.
fn policy(bounds: &Bounds, broker: &Broker) -> &'static str {
    match (broker.world.compacts, bounds.deletes || bounds.deletes_records) {
        (true, true) => "compact,delete",
        (true, false) => "compact",
        (false, _) => "delete",
    }
}

fn replica(row: &mut Row, broker: &Broker, bounds: &Bounds) {
    let log = &broker.log;
    let aborted: Vec<_> = log
        .aborted
        .iter()
        .map(|entry| {
            let ahead = log.stable_ahead(entry).map(|offset| format!(" (last stable offset {offset})"));
            format!("{} {}-{}{}", producer(entry.producer), entry.first, entry.last, ahead.unwrap_or_default())
        })
        .collect();
    row.fact("clock", broker.clock)
        .fact("delete.retention.ms", broker.world.retention)
        .fact("cleanup.policy", policy(bounds, broker))
        .fact_if(!aborted.is_empty(), "abort index", aborted.join(", "))
        .fact_if(broker.world.other > 0, "other log's dirty batches", broker.world.other)
        .fact("active segment", log.active());
    if let Some(snapshots) = snapshots(broker) {
        row.fact("producer snapshots", snapshots);
    }
    if let Some(round) = &broker.round {
        row.fact("cleaning since time", round.now);
    }
    row.removal = Some("removed");
    row.pointers.push((FIRST_DIRTY, if log.checkpoint == NONE { log.start } else { log.checkpoint }));
    row.pointers.extend((log.start > 0).then_some(("log start offset", log.start)));

    for (index, segment) in log.segments.iter().enumerate() {
        row.spans.push((format!("segment {}", segment.base), segment.base..log.segment_end(index)));
    }
    let headers =
        log.batches.iter().filter(|batch| batch.is_empty()).map(|batch| (batch.base, "empty batch".to_owned(), batch));
    for (offset, text, batch) in entries(log).chain(headers) {
        let tombstone = batch.keyed().any(|(at, record)| at == offset && record.tombstone);
        let outcome = || {
            if broker.truth.is_aborted(batch) {
                "aborted"
            } else if log.producer(batch.producer()).open <= offset {
                if is_reopened(broker, batch.producer(), offset) { "reopened" } else { "open" }
            } else {
                "committed"
            }
        };
        let notes = [
            tombstone.then(|| "tombstone".to_owned()),
            batch.is_control().then(|| "marker".to_owned()),
            (batch.producer() != 0).then(|| format!("by {}, epoch {}", producer(batch.producer()), batch.epoch)),
            batch.is_transactional_data().then(|| format!("{} txn", outcome())),
            (batch.last() > batch.base).then(|| format!("batch {}-{}", batch.base, batch.last())),
            (![0, CLIENT_BIT].contains(&batch.horizon)).then(|| format!("delete horizon {}", batch.horizon)),
        ];
        let colour = if batch.is_control() { 2 } else { u8::from(tombstone) };
        row.add_cell(offset, colour, text, notes.into_iter().flatten().collect());
    }
}

/// The values by which the cleaner chooses a log, if the bounds make that choice matter.
fn log_choice(row: &mut Row, protocol: &Compaction, broker: &Broker) {
    let (setting, log, bounds) = (&protocol.setting, &broker.log, &protocol.setting.bounds);
    if bounds.max_lag.is_none() && bounds.other == 0 && bounds.dirty_percent == 0 {
        return;
    }
    let (from, bound) = round::bounds_of(setting, log, broker.clock, &mut Labels::default());
    let percent = |share: Share| format!("{}%", (100 * share.dirty).checked_div(share.total).unwrap_or(0));
    row.fact("min.cleanable.dirty.ratio", format!("{}%", bounds.dirty_percent))
        .fact("dirty ratio", percent(Share::of(log, from, bound)))
        .fact_if(bounds.other > 0, "other log's dirty ratio", percent(Share::of_other(broker.world.other)));
    if let Some(lag) = bounds.max_lag {
        let is_overdue = log_selection::is_overdue(setting, log, from, broker.clock);
        row.fact("max.compaction.lag.ms", lag).fact("overdue", if is_overdue { "yes" } else { "no" });
    }
    let turn = log_selection::turn(setting, broker);
    let next = match (turn.this, turn.other) {
        (true, true) => "either log",
        (true, false) => "this log",
        (false, true) => "the other log",
        (false, false) => "no log",
    };
    row.fact("the cleaner takes", next);
}

fn events(
    scene: &mut Scene,
    protocol: &Compaction,
    before: &WorldState<Compaction>,
    action: &ActionOf<Compaction>,
    after: &WorldState<Compaction>,
) {
    let Action::Timeout(id, timer) = *action else { return skipped_offsets(scene, before, action, after) };
    let Some((old, new)) = before.actors.brokers().zip(after.actors.brokers()).nth(usize::from(id)) else { return };
    scene.cause = party(timer);
    let words = match timer {
        Timer::SwitchPolicy => {
            format!("the operator sets cleanup.policy to {}", policy(&protocol.setting.bounds, new))
        }
        Timer::Alter => format!("the operator sets delete.retention.ms to {}", new.world.retention),
        Timer::Tick => format!("the clock advances to {}", new.clock),
        Timer::Expire { producer: of } => format!("the broker's state of producer {} expires", producer(of)),
        _ => text::action(protocol, action).replacen(&format!("{}: ", text::actor(protocol, id)), "", 1),
    };
    let place =
        if protocol.setting.bounds.replicas > 1 { format!("on {}, ", LOGS[usize::from(id)]) } else { String::new() };
    scene.action = Some(place + &words);
    let effect = protocol.effect(before, action);
    let round = effect.as_ref().and_then(|effect| effect.round).filter(Round::is_mapped);
    if let Some((effect, round)) = effect.as_ref().zip(round) {
        offset_map(scene, old, &round, &effect.labels);
    }
    if new.log.end < old.log.end && (new.log.end + 1..NONE).contains(&new.log.checkpoint) {
        scene.note(format!("the first dirty offset stays at {}, above the log's end", new.log.checkpoint));
    }
    let dirty = new.log.checkpoint;
    if matches!(timer, Timer::Crash { .. }) && new.log.segments.len() < old.log.segments.len() && dirty != NONE {
        let is_inside = new.log.segments.iter().all(|segment| segment.base != dirty);
        scene.note_if(
            is_inside,
            format!("the segments are merged, but the first dirty offset stays at {dirty}, inside the new one"),
        );
    }
    if matches!(timer, Timer::Crash { replays: true, .. }) {
        let mut both = (1..).zip(old.log.producers.iter().zip(&new.log.producers));
        if let Some((of, (was, _))) = both.find(|(_, (was, is))| was.exists && (!is.exists || was.epoch != is.epoch)) {
            let (who, epoch) = (producer(of), was.epoch);
            let text = format!(
                "The broker has replayed the log and lost producer {who}'s epoch {epoch}, so it cannot fence an older one."
            );
            scene.outcomes.push(("S16'", Harm::new(text).mark_fact(LOGS[usize::from(id)], PRODUCERS)));
        }
    }
    let is_passed_over = |broker: &Broker| {
        let (from, _) = round::bounds_of(&protocol.setting, &broker.log, broker.clock, &mut Labels::default());
        let turn = log_selection::turn(&protocol.setting, broker);
        log_selection::is_overdue(&protocol.setting, &broker.log, from, broker.clock) && turn.other && !turn.this
    };
    let text = "this log is past max.compaction.lag.ms, but the cleaner prefers the other one";
    scene.note_if(protocol.setting.bounds.max_lag.is_some() && is_passed_over(new) && !is_passed_over(old), text);
    scene.note_if(new.is_uncleanable() && !old.is_uncleanable(), "the cleaner fails, and stops cleaning this log");
    if let (Timer::Clean { .. } | Timer::CleanGroup, Some(round)) = (timer, round.or(old.round)) {
        inputs::of_rewrite(scene, protocol, old, new, &round);
    }
    transactions(scene, old, new);
    horizons(scene, old, new, round.or(old.round).filter(Round::is_mapped));
    for (offset, text, _) in removed(&old.log, &new.log) {
        let header = if new.log.batches.iter().any(|batch| batch.base == offset && batch.is_empty()) {
            "; its empty batch stays"
        } else {
            ""
        };
        scene.note(format!("{text} at offset {offset} is removed at time {}{header}", new.clock));
    }
}

/// The party outside the broker that takes a step.
fn party(timer: Timer) -> Option<String> {
    Some(match timer {
        Timer::Write { producer: by @ 1.., .. } | Timer::End { producer: by, .. } => {
            format!("producer {}", producer(by))
        }
        Timer::Write { .. }
        | Timer::WritePair { .. }
        | Timer::WriteUnkeyed
        | Timer::WriteStamped { .. }
        | Timer::WriteOther => "client".to_owned(),
        Timer::Clean { .. }
        | Timer::StartRound
        | Timer::BuildMap { .. }
        | Timer::CleanGroup
        | Timer::FinishRound
        | Timer::CleanOther => "cleaner".to_owned(),
        Timer::SwitchPolicy | Timer::Alter | Timer::DeleteRecords { .. } => "operator".to_owned(),
        _ => return None,
    })
}

/// Notes that the consumer's fetch finds no record at its position.
fn skipped_offsets(
    scene: &mut Scene,
    before: &WorldState<Compaction>,
    action: &ActionOf<Compaction>,
    after: &WorldState<Compaction>,
) {
    let Action::Deliver(envelope) = action else { return };
    let Msg::Fetch { from } = envelope.msg else { return };
    if from < before.actors.broker.log.start {
        scene.note(format!(
            "offset {from} is out of range, so the consumer resets to the log start (auto.offset.reset=earliest)"
        ));
        return;
    }
    let is_gone =
        from < after.actors.broker.log.end && entries(&before.actors.broker.log).all(|(offset, ..)| offset != from);
    let advances = after.network.iter().any(|sent| matches!(sent.msg, Msg::Fetched { next, .. } if next > from));
    let effect = if advances { "so the consumer skips it" } else { "and no readable batch follows" };
    scene.note_if(is_gone, format!("offset {from} has no record any more, {effect}"));
}

fn transactions(scene: &mut Scene, old: &Broker, new: &Broker) {
    for (id, (was, is)) in (1..).zip(old.log.producers.iter().zip(&new.log.producers)) {
        if was.open != is.open && is_reopened(new, id, is.open) {
            let (who, offset) = (producer(id), is.open);
            scene.note(format!("the broker loads a snapshot and misses the later marker, which reopens {who}'s transaction at offset {offset}"));
        }
    }
    for entry in new.log.aborted.iter().filter(|entry| !old.log.aborted.contains(entry)) {
        let is_covered =
            |batch: &&Batch| batch.producer() == entry.producer && (entry.first..entry.last).contains(&batch.base);
        let mut covered = new.log.batches.iter().filter(is_covered);
        if let Some(batch) =
            covered.find(|batch| batch.is_transactional_data() && !batch.is_empty() && !new.truth.is_aborted(batch))
        {
            scene.note(format!(
                "the abort index entry starts at offset {}, so it covers the committed offset {}",
                entry.first, batch.base
            ));
        }
    }
}

/// Notes each new delete horizon, and what is unusual about it. `round` is the cleaner's.
fn horizons(scene: &mut Scene, old: &Broker, new: &Broker, round: Option<Round>) {
    for batch in new.log.batches.iter().filter(|batch| ![0, CLIENT_BIT].contains(&batch.horizon)) {
        let (offset, horizon) = (batch.base, batch.horizon);
        match old.log.batches.iter().find(|was| was.base == offset) {
            None if offset >= old.log.end => {
                scene.note(format!("the broker stores the batch with its delete horizon {horizon}"));
            }
            Some(was) if was.horizon < horizon => {
                let remark = match round {
                    Some(round) if batch.has_tombstone() && !(round.from..round.cleaned_to).contains(&offset) => {
                        ", although the offset map does not cover it".to_owned()
                    }
                    Some(round) if round.now < new.clock => {
                        format!(
                            ", counted from the round's start at time {}, although it is time {}",
                            round.now, new.clock
                        )
                    }
                    _ => String::new(),
                };
                scene.note(format!("offset {offset} gets delete horizon {horizon}{remark}"));
            }
            _ => {}
        }
    }
}

/// Adds the cleaner's offset map to the picture, with the committed records that it should contain but does not.
fn offset_map(scene: &mut Scene, broker: &Broker, round: &Round, labels: &Labels) {
    let mapped = (0..UNKEYED).zip(round.map).filter(|(_, offset)| *offset != NONE);
    let mapped: Vec<_> = mapped.map(|(index, offset)| format!("{}: {offset}", key(index))).collect();
    scene.note(format!(
        "the offset map for offsets [{}, {}) is {{{}}}{}",
        round.from,
        round.cleaned_to,
        mapped.join(", "),
        if labels.has(Label::MapFull) || labels.has(Label::MapFullKnownKey) { ", and is full" } else { "" }
    ));
    let committed = broker.log.batches.iter().filter(|batch| broker.truth.is_committed(broker.log.stable(), batch));
    for (offset, one) in committed.flat_map(Batch::keyed) {
        let latest = round.map[usize::from(one.key)];
        if (round.from..round.cleaned_to).contains(&offset) && (latest == NONE || latest < offset) {
            let reason = if labels.has(Label::MapStaleEntry) {
                ": the cleaner started after the ABORT marker, so it treats the record as aborted"
            } else {
                ""
            };
            scene.note(format!("the committed {} at offset {offset} is not mapped{reason}", record(offset, one)));
        }
    }
}
