//! Selects the actions of a path that affect a log, and converts them to trace operations.

use fencepost_compaction::Compaction;
use fencepost_compaction::actors::Part;
use fencepost_compaction::batch::{Batch, NONE, UNKEYED, UNKNOWN};
use fencepost_compaction::bounds::{Bounds, Isolation};
use fencepost_compaction::broker::{Broker, Role};
use fencepost_compaction::message::{Msg, Timer};
use fencepost_compaction::properties::unlisted_abort;
use fencepost_compaction::recovery::Moment;
use fencepost_engine::protocol::Walk;
use fencepost_engine::world::{Action, ActionOf, WorldState};
use fencepost_fixtures::compaction::{
    Alter, Append, CleanupPolicy, Crash, EndTransaction, Isolation as SeenIsolation, NewRecord, NoFields, Operation,
    Read, SwapStep, TransactionResult,
};

use super::interpreter::visible;
use super::replica::{self, BASE_MS};

/// The trace operations for one or more actions of a path, before their responses are known.
#[derive(Clone, Debug)]
pub struct Planned {
    /// The index of the replica that runs the operations.
    pub at: usize,
    /// The indices of the path's states before and after the operations. They are equal for steps added after the path.
    pub steps: (usize, usize),
    /// The operations, in order.
    pub operations: Vec<Operation>,
}

const NOTHING: NoFields = NoFields {};

/// Returns the replica index of the actor `id`, or `None` for the consumer.
fn place(protocol: &Compaction, id: u8) -> Option<usize> {
    match protocol.part(id) {
        Part::Broker(place) => Some(place.into()),
        Part::Reader => None,
    }
}

/// Converts a path's actions to trace operations. An uninterrupted cleaning round becomes a single operation.
pub fn plan(protocol: &Compaction, walk: &Walk<Compaction>) -> Result<Vec<Planned>, String> {
    let mut planned: Vec<Planned> = Vec::new();
    let copies = copies(walk);
    for (number, (state, action)) in walk.iter().enumerate() {
        let fetches = copies.iter().filter(|copy| copy.at == number);
        let fetches = fetches.map(|copy| (number, copy.ends + 1, 1, vec![Operation::Fetch(NOTHING)]));
        planned.extend(fetches.map(|(from, to, at, operations)| Planned { at, steps: (from, to), operations }));
        let Some(action) = action else { continue };
        let Some((at, mut operations)) = step(protocol, state, action)? else { continue };
        if matches!(action, Action::Timeout(_, Timer::Truncate { .. } | Timer::Lose { .. }))
            && !protocol.setting.bounds.snapshots
            && snapshots_matter(walk, number)
        {
            lose_snapshots(&mut operations);
        }
        planned.push(Planned { at, steps: (number, number + 1), operations });
    }
    Ok(whole_rounds(planned))
}

/// A batch in a response without its ghost state, and what the rest of that response implies for its index entry.
type Sent = ([u8; 5], u8);

fn sent(batch: &Batch) -> Sent {
    (visible(batch), batch.stable_ahead)
}

/// Consecutive batches that a follower fetched one by one. They become one fetch, because a trace's fetch copies
/// everything.
struct Copied {
    /// The follower's log end offset before the first batch.
    from: u8,
    /// The fetched batches, without ghost state.
    batches: Vec<Sent>,
    /// The index of the action that delivered the last batch.
    ends: usize,
    /// The index of the state in which the leader had exactly these batches from `from` onwards.
    at: usize,
}

/// Returns the index of the last state, up to `ends`, in which the leader had exactly `batches` from `from` onwards.
fn had(walk: &Walk<Compaction>, from: u8, batches: &[Sent], ends: usize) -> Option<usize> {
    (0..=ends).rev().find(|at| {
        walk.get(*at).is_some_and(|(state, _)| {
            let log = &state.actors.broker.log;
            let there = log.batches.iter().filter(|batch| batch.last() >= from);
            there.map(|batch| sent(&log.in_response(batch))).eq(batches.iter().copied())
        })
    })
}

fn copies(walk: &Walk<Compaction>) -> Vec<Copied> {
    let mut copies: Vec<Copied> = Vec::new();
    let mut going_on = false;
    for (number, (state, action)) in walk.iter().enumerate() {
        match action {
            Some(Action::Deliver(envelope)) if envelope.dst == 1 => match (envelope.msg, &state.actors.other) {
                (Msg::Replicated { batch: Some(batch), .. }, Some(follower)) => {
                    let unfinished = if going_on { copies.last_mut() } else { None };
                    let last = unfinished.and_then(|copy| {
                        let batches: Vec<_> = copy.batches.iter().copied().chain([sent(&batch)]).collect();
                        let at = had(walk, copy.from, &batches, number);
                        // A marker has announced this batch as part of its response.
                        let is_announced = copy.batches.iter().any(|(_, ahead)| *ahead != 0 && *ahead >= batch.base);
                        Some((at.or(is_announced.then_some(number))?, batches, copy))
                    });
                    if let Some((at, batches, copy)) = last {
                        *copy = Copied { from: copy.from, batches, ends: number, at };
                    } else {
                        let (from, batches) = (follower.log.end, vec![sent(&batch)]);
                        let at = had(walk, from, &batches, number).unwrap_or(number);
                        copies.push(Copied { from, batches, ends: number, at });
                    }
                    going_on = true;
                }
                (Msg::Elect { .. } | Msg::Fetch { .. }, _) => going_on = false,
                _ => {}
            },
            Some(Action::Timeout(1, _)) => going_on = false,
            _ => {}
        }
    }
    copies
}

/// Replaces the steps of each uninterrupted round with one `clean` operation.
fn whole_rounds(planned: Vec<Planned>) -> Vec<Planned> {
    let mut whole: Vec<Planned> = Vec::new();
    for one in planned {
        let ends = matches!(one.operations.as_slice(), [Operation::FinishRound(_)]);
        let groups = |other: &&Planned| matches!(other.operations.as_slice(), [Operation::CleanGroup(_)]);
        let first = whole.len() - if ends { whole.iter().rev().take_while(groups).count() } else { 0 };
        let open = first.checked_sub(2).map(|start| (start, &whole[start..]));
        match open {
            Some((start, [begin, map, groups @ ..]))
                if ends
                    && matches!(begin.operations.as_slice(), [Operation::StartRound(_)])
                    && matches!(map.operations.as_slice(), [Operation::BuildMap(_)])
                    && [begin, map].into_iter().chain(groups).all(|step| step.at == one.at) =>
            {
                let steps = (begin.steps.0, one.steps.1);
                whole.truncate(start);
                whole.push(Planned { at: one.at, steps, operations: vec![Operation::Clean(NOTHING)] });
            }
            _ => whole.push(one),
        }
    }
    whole
}

fn step(
    protocol: &Compaction,
    state: &WorldState<Compaction>,
    action: &ActionOf<Compaction>,
) -> Result<Option<(usize, Vec<Operation>)>, String> {
    let bounds = &protocol.setting.bounds;
    match action {
        Action::Timeout(id, timer) => {
            let Some(at) = place(protocol, *id) else { return Ok(None) };
            let broker = state.actors.brokers().nth(at).ok_or("no such replica")?;
            Ok(Some((at, timed(protocol, broker, *timer)?)))
        }
        Action::Deliver(envelope) => {
            let Some(at) = place(protocol, envelope.dst) else { return Ok(None) };
            let operation = match envelope.msg {
                Msg::Fetch { from } => Operation::Read(Read {
                    isolation: match bounds.reader {
                        Some(Isolation::ReadCommitted) => SeenIsolation::ReadCommitted,
                        _ => SeenIsolation::ReadUncommitted,
                    },
                    // The model's consumer resets to the log start offset when its position is below it.
                    from: from.max(state.actors.brokers().nth(at).ok_or("no such replica")?.log.start).into(),
                    batches: Some(1),
                }),
                _ => return Ok(None),
            };
            Ok(Some((at, vec![operation])))
        }
        Action::Drop(_) => Ok(None),
    }
}

/// Creates the record for `offset`. Its value is derived from the offset, so that all values differ.
pub(super) fn record(key: u8, tombstone: bool, offset: u8) -> Result<NewRecord, String> {
    let value = match (tombstone, key) {
        (true, _) => None,
        (false, 0) if offset == 0 => Some("v".parse()?),
        (false, 0) => Some(format!("v{offset}").parse()?),
        _ => Some(offset.to_string().parse()?),
    };
    Ok(NewRecord { key: replica::key_name(key)?, value, timestamp_ms: None })
}

fn append(protocol: &Compaction, broker: &Broker, producer: u8, records: Vec<NewRecord>) -> Result<Append, String> {
    let mut made = Append {
        verification: None,
        padding_kib: None,
        producer: None,
        epoch: None,
        sequence: None,
        transactional: false,
        horizon_ms: None,
        compression: None,
        records,
    };
    if producer == 0 {
        return Ok(made);
    }
    let known = broker.log.producer(producer);
    let told = broker.world.epochs.get(usize::from(producer) - 1).copied().unwrap_or(0);
    let default = if known.exists && known.epoch != UNKNOWN { known.epoch } else { 0 };
    made.producer = Some(replica::producer_name(producer)?);
    made.epoch = (told != default).then(|| told.into());
    made.transactional = !protocol.setting.bounds.idempotent;
    Ok(made)
}

/// The topic's policy while it is compacted. Kafka refuses `DeleteRecords` unless it also contains `delete`.
pub(super) fn compacting_policy(bounds: &Bounds) -> Vec<CleanupPolicy> {
    let deletes = (bounds.deletes || bounds.deletes_records).then_some(CleanupPolicy::Delete);
    std::iter::once(CleanupPolicy::Compact).chain(deletes).collect()
}

/// True if a producer snapshot can know more than the batches that a truncation at step `number` leaves.
fn snapshots_matter(walk: &Walk<Compaction>, number: usize) -> bool {
    let logs = || walk[..=number].iter().map(|(state, _)| &state.actors.broker.log);
    let removes = |action: &Option<ActionOf<Compaction>>| {
        use Timer::{Clean, CleanGroup, Crash, DeleteOldest, DeleteRecords};
        matches!(
            action,
            Some(Action::Timeout(_, Clean { .. } | CleanGroup | Crash { .. } | DeleteOldest | DeleteRecords { .. }))
        )
    };
    let log = &walk[number].0.actors.broker.log;
    logs().any(|log| log.producers.iter().any(|producer| producer.exists))
        && (log.high < log.end || walk[..number].iter().any(|(_, action)| removes(action)))
}

/// Without the bound `snapshots`, the model rebuilds the producers from the log alone after a truncation, so the trace
/// must lose the snapshots too.
fn lose_snapshots(operations: &mut Vec<Operation>) {
    match operations.as_mut_slice() {
        [Operation::Truncate(_)] => {
            operations.push(Operation::Crash(Crash { loses_snapshots: true, ..Crash::default() }));
        }
        [Operation::Crash(crash)] if crash.loses_from.is_some() => crash.loses_snapshots = true,
        _ => {}
    }
}

fn timed(protocol: &Compaction, broker: &Broker, timer: Timer) -> Result<Vec<Operation>, String> {
    let end = broker.log.end;
    let bounds = &protocol.setting.bounds;
    let policy = |policy| Operation::Alter(Alter { cleanup_policy: Some(policy), ..Alter::default() });
    let (delete, compact) = (|| policy(vec![CleanupPolicy::Delete]), || policy(compacting_policy(bounds)));
    // A compacted topic rejects records without a key, so the trace switches the policy for this write.
    if matches!(timer, Timer::WriteUnkeyed) {
        let unkeyed = Operation::Append(append(protocol, broker, 0, vec![record(UNKEYED, false, end)?])?);
        return Ok(if broker.world.compacts { vec![delete(), unkeyed, compact()] } else { vec![unkeyed] });
    }
    let plain = |producer, records| append(protocol, broker, producer, records).map(Operation::Append);
    Ok(vec![match timer {
        Timer::Write { producer, key, tombstone } => plain(producer, vec![record(key, tombstone, end)?])?,
        Timer::WritePair { first, second } => plain(0, vec![record(0, first, end)?, record(1, second, end + 1)?])?,
        Timer::WriteStamped { key } => {
            let mut stamped = append(protocol, broker, 0, vec![record(key, true, end)?])?;
            stamped.horizon_ms = Some(BASE_MS);
            Operation::Append(stamped)
        }
        Timer::End { producer, commit } => Operation::EndTransaction(EndTransaction {
            epoch: None,
            coordinator_epoch: None,
            producer: replica::producer_name(producer)?,
            result: if commit { TransactionResult::Commit } else { TransactionResult::Abort },
        }),
        Timer::Roll => Operation::Roll(NOTHING),
        Timer::RaiseHigh => Operation::HighWatermark(end.into()),
        // These events need no operation: a trace sets the clock just before the next operation, has no elections, and
        // covers only one partition.
        Timer::Tick | Timer::Resign | Timer::WriteUnkeyed | Timer::WriteOther | Timer::CleanOther => {
            return Ok(Vec::new());
        }
        Timer::Clean { .. } => Operation::Clean(NOTHING),
        Timer::StartRound => Operation::StartRound(NOTHING),
        Timer::BuildMap { .. } => Operation::BuildMap(NOTHING),
        Timer::CleanGroup => Operation::CleanGroup(NOTHING),
        Timer::FinishRound => Operation::FinishRound(NOTHING),
        Timer::AbortRound => Operation::AbortRound(NOTHING),
        Timer::Crash { moment, replays } => Operation::Crash(Crash {
            damage: None,
            during_swap: match moment {
                Moment::Between => None,
                Moment::Cleaned => Some(SwapStep::Cleaned),
                Moment::SwapNamed => Some(SwapStep::SwapNamed),
                Moment::FirstDeleted => Some(SwapStep::FirstDeleted),
                Moment::AllDeleted => Some(SwapStep::AllDeleted),
                Moment::Renamed => Some(SwapStep::Renamed),
            },
            loses_snapshots: replays,
            loses_from: None,
        }),
        Timer::Truncate { to } => Operation::Truncate(to.into()),
        Timer::Lose { to } => Operation::Crash(Crash { loses_from: Some(to.into()), ..Crash::default() }),
        Timer::SwitchPolicy if broker.world.compacts => delete(),
        Timer::SwitchPolicy => compact(),
        Timer::Alter => {
            let retention = replica::span_ms(bounds.altered.unwrap_or(broker.world.retention));
            Operation::Alter(Alter { delete_retention_ms: Some(retention), ..Alter::default() })
        }
        Timer::Forget => Operation::LoseCheckpoint(NOTHING),
        Timer::DeleteRecords { to } => Operation::DeleteRecords(to.into()),
        Timer::Expire { .. } => Operation::ExpireProducers(NOTHING),
        Timer::DeleteOldest => {
            let start = broker.log.segments.get(1).map_or(broker.log.start, |segment| segment.base);
            let start = start.max(broker.log.start);
            return Ok(vec![Operation::DeleteRecords(start.into()), Operation::DeleteSegments(NOTHING)]);
        }
    }])
}

/// Plans a `read_committed` read of the leader's whole log.
pub(crate) fn read_all(state: &WorldState<Compaction>) -> Vec<Planned> {
    let at = state.actors.brokers().position(|broker| broker.role == Role::Leader).unwrap_or(0);
    let from = state.actors.brokers().nth(at).map_or(0, |broker| broker.log.start.into());
    let read = Read { isolation: SeenIsolation::ReadCommitted, from, batches: None };
    vec![Planned { at, steps: (0, 0), operations: vec![Operation::Read(read)] }]
}

/// Plans a `read_committed` fetch of the aborted batch that the leader's index search misses, if there is one.
pub(super) fn read_unlisted(model: &Compaction, state: &WorldState<Compaction>) -> Option<Vec<Planned>> {
    let (at, leader) = state.actors.brokers().enumerate().find(|(_, broker)| broker.role == Role::Leader)?;
    let from = unlisted_abort(model, leader)?.0.base.into();
    let read = Read { isolation: SeenIsolation::ReadCommitted, from, batches: Some(1) };
    Some(vec![Planned { at, steps: (0, 0), operations: vec![Operation::Read(read)] }])
}

/// Plans an operation in which the cleaner runs a round if the log is eligible for one.
pub(super) fn try_round() -> Vec<Planned> {
    vec![Planned { at: 0, steps: (0, 0), operations: vec![Operation::Clean(NOTHING)] }]
}

/// Plans a cleaning round over the whole log, followed by a read of the result.
pub(crate) fn clean_all(state: &WorldState<Compaction>) -> Vec<Planned> {
    let broker = &state.actors.broker;
    let mut operations = Vec::new();
    if broker.round.is_some() {
        operations.push(Operation::AbortRound(NOTHING));
    }
    if !broker.world.compacts {
        let policy = Some(vec![CleanupPolicy::Compact]);
        operations.push(Operation::Alter(Alter { cleanup_policy: policy, ..Alter::default() }));
    }
    if broker.log.can_roll() {
        operations.push(Operation::Roll(NOTHING));
    }
    operations.push(Operation::Clean(NOTHING));
    let clean = Planned { at: 0, steps: (0, 0), operations };
    std::iter::once(clean).chain(read_all(state)).collect()
}

/// Plans a crash that loses the producer snapshots, followed by a write with each producer's previous epoch.
#[must_use]
pub fn replay(state: &WorldState<Compaction>) -> Vec<Planned> {
    let crash = Operation::Crash(Crash { loses_snapshots: true, ..Crash::default() });
    let mut operations = vec![crash];
    for (number, known) in (1..).zip(&state.actors.broker.log.producers) {
        if known.exists && known.epoch != UNKNOWN && known.epoch > 0 && known.open == NONE {
            let Ok(name) = replica::producer_name(number) else { continue };
            let Ok(one) = record(0, false, state.actors.broker.log.end) else { continue };
            operations.push(Operation::Append(Append {
                verification: None,
                padding_kib: None,
                producer: Some(name),
                epoch: Some(i16::from(known.epoch) - 1),
                sequence: None,
                transactional: true,
                horizon_ms: None,
                compression: None,
                records: vec![one],
            }));
        }
    }
    vec![Planned { at: 0, steps: (0, 0), operations }]
}
