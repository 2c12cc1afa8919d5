//! Builds a trace from planned operations, by adding their responses, the resulting state, and requests that must fail.

use std::collections::BTreeSet;

use fencepost_compaction::batch::NONE;
use fencepost_compaction::broker::Broker;
use fencepost_compaction::labels::Label;
use fencepost_compaction::log::Producer;
use fencepost_compaction::message::Timer;
use fencepost_compaction::{Compaction, Setting};
use fencepost_engine::protocol::Walk;
use fencepost_engine::world::{Action, WorldState};
use fencepost_fixtures::KafkaError;
use fencepost_fixtures::compaction::{
    Answer, Append, Compaction as Vocabulary, Configure, NewRecord, Operation, State,
};
use fencepost_fixtures::names::BrokerName;
use fencepost_fixtures::trace::{Behaviour, Refusal, Step};

use super::Behaved;
use super::interpreter::{Interpreter, Reply, visible};
use super::plan::{Planned, compacting_policy};
use super::replica::{self, BASE_MS};
use crate::traces::rendering::bare_step;

/// The explanatory note that a trace step gets when it reaches one of these branches (labels) of the model.
const NOTES: &[(Label, &str)] = &[
    (Label::CStampedAbove, "A tombstone gets its delete horizon although it is above the offset map's range."),
    (
        Label::MapStaleEntry,
        "The offset map is built from above an ABORT marker, so the transaction in that marker's index entry never ends.",
    ),
    (Label::TruncatedUnclamped, "The cleaner checkpoint stays above the log end offset."),
    (Label::HorizonFromClient, "The broker keeps the delete horizon that the client set."),
    (Label::CrashSuffix, "Recovery restores the old segments above the new segment's last offset."),
    (Label::A6Header, "The expired marker keeps its header, as the last batch of its producer or of the round."),
    (Label::ChosenHorizon, "The log has no dirty records, but an expired delete horizon makes it cleanable."),
];

/// The sizes of the offset maps in a path.
pub(super) fn map_sizes(walk: &Walk<Compaction>) -> BTreeSet<u8> {
    let sizes = walk.iter().filter_map(|(_, action)| match action {
        Some(Action::Timeout(_, Timer::Clean { entries } | Timer::BuildMap { entries })) => Some(*entries),
        _ => None,
    });
    sizes.collect()
}

/// The trace's configuration, with the path's smallest offset map.
///
/// It has no `max.compaction.lag.ms`, because Kafka also rolls segments by that setting and the model does not.
pub fn configure(setting: &Setting, walk: &Walk<Compaction>, size: Option<u32>) -> Result<Configure, String> {
    let bounds = &setting.bounds;
    let names = |names: &[&str]| names.iter().map(|name| name.parse()).collect::<Result<Vec<BrokerName>, _>>();
    Ok(Configure {
        max_message_bytes: None,
        varied_records: false,
        retention_bytes: None,
        segment_ms: None,
        flush_messages: None,
        now_ms: BASE_MS,
        delete_retention_ms: replica::span_ms(bounds.retention),
        map_entries: map_sizes(walk).first().copied().unwrap_or(bounds.map_most).into(),
        index_interval_bytes: if bounds.indexed { 0 } else { 4096 },
        transaction_protocol: bounds.protocol,
        min_compaction_lag_ms: (bounds.min_lag > 0).then(|| replica::span_ms(bounds.min_lag)),
        max_compaction_lag_ms: None,
        min_cleanable_dirty_percent: (bounds.dirty_percent > 0).then_some(bounds.dirty_percent),
        cleanup_policy: Some(compacting_policy(bounds)).filter(|policy| policy.len() > 1),
        retention_ms: None,
        segment_bytes: size,
        producer_expiration_ms: bounds.expiry.map(replica::span_ms),
        compression: None,
        timestamp_type: None,
        replicas: if bounds.replicas > 1 { Some(names(&["a", "b"])?) } else { None },
    })
}

/// Builds a trace from a path, one planned step at a time.
pub struct Rendering<'a> {
    protocol: &'a Compaction,
    interpreter: Interpreter,
    names: Vec<BrokerName>,
    /// True if the trace must have the same segments as the path. Otherwise, only the batches must match.
    exact: bool,
    asked: BTreeSet<KafkaError>,
    largest: u32,
    /// Where the path's active segment starts. The trace's can start lower, after a truncation into segments that it has merged.
    active_base: u8,
    fault: Option<String>,
    /// The number of the path's steps that the trace has followed without a fault.
    followed: usize,
    /// The trace built so far.
    pub behaviour: Behaved,
}

impl<'a> Rendering<'a> {
    /// Starts a trace with an empty log. If `exact` is true, its segments must match the path's.
    pub fn new(protocol: &'a Compaction, configure: Configure, exact: bool) -> Result<Self, String> {
        let interpreter = Interpreter::new(&configure, protocol.setting.rules, protocol.setting.bugs)?;
        let names = configure.replicas.clone().unwrap_or_default();
        let start = State { log: Some(Vec::new()), ..State::default() };
        let behaviour = Behaviour { configure, setup: Vec::new(), start, steps: Vec::new() };
        let asked = BTreeSet::new();
        Ok(Self {
            protocol,
            interpreter,
            names,
            exact,
            asked,
            largest: 0,
            active_base: 0,
            fault: None,
            followed: 0,
            behaviour,
        })
    }

    /// Returns the largest size that the active segment has reached, in bytes, plus a small margin.
    pub(crate) fn largest_segment(&self) -> u32 {
        self.largest + 2
    }

    pub(super) fn followed(&self) -> usize {
        self.followed
    }

    /// The first replica after the steps so far.
    pub(super) fn broker(&self) -> Result<&Broker, String> {
        Ok(&self.interpreter.replica(0)?.broker)
    }

    fn name(&self, at: usize) -> Option<BrokerName> {
        if at > 0 { self.names.get(at).cloned() } else { None }
    }

    /// Appends the planned steps. Fails if the interpreter's replicas differ from the path's after any of them.
    pub fn follow(&mut self, walk: &Walk<Compaction>, planned: &[Planned]) -> Result<(), String> {
        for one in planned {
            let (Some((before, _)), Some((after, _))) = (walk.get(one.steps.0), walk.get(one.steps.1)) else {
                return Err("the plan refers to a step beyond the end of the path".to_owned());
            };
            if one.operations.is_empty() {
                continue;
            }
            let active_base = |state| Self::path(state, one.at).map(|broker| broker.log.active());
            self.active_base = active_base(before)?.min(active_base(after)?);
            let copies = matches!(one.operations.as_slice(), [Operation::Fetch(_)]);
            let note = if copies { None } else { self.note(walk, one.steps) };
            // Continue after a mismatch, because the next attempt needs the largest segment size of the whole path.
            if let Err(message) = self.steps(before, one, note, true).and_then(|()| self.compare(one.at, after)) {
                self.fault.get_or_insert(message);
            }
            if self.fault.is_none() {
                self.followed = self.followed.max(one.steps.1);
            }
        }
        if let Some((last, _)) = walk.last() {
            self.set_clock(last, 0)?;
        }
        self.fault.take().map_or(Ok(()), Err)
    }

    /// Appends the extra steps that make a violation observable.
    pub fn append(&mut self, walk: &Walk<Compaction>, harm: &[Planned]) -> Result<(), String> {
        let Some((last, _)) = walk.last() else { return Ok(()) };
        harm.iter().try_for_each(|one| self.steps(last, one, None, false))
    }

    /// Appends the input of another trace's step, with the results under these rules.
    pub(super) fn repeat(&mut self, step: Step<Vocabulary>) -> Result<(), String> {
        let Step { at, operation, .. } = step;
        let place = self.names.iter().position(|name| Some(name) == at.as_ref()).unwrap_or(0);
        let is_phase =
            matches!(operation, Operation::BuildMap(_) | Operation::CleanGroup(_) | Operation::FinishRound(_));
        // These rules have aborted the round, or never started it.
        if is_phase && self.interpreter.replica(place)?.broker.round.is_none() {
            self.behaviour.steps.push(bare_step(at, operation));
            return Ok(());
        }
        self.step(place, operation, None, false)
    }

    fn steps(
        &mut self,
        before: &WorldState<Compaction>,
        one: &Planned,
        note: Option<&str>,
        accepted: bool,
    ) -> Result<(), String> {
        for operation in &one.operations {
            self.set_clock(before, one.at)?;
            self.set_high(before, one.at, operation)?;
            self.step(one.at, self.continued(one.at, operation.clone())?, note, accepted)?;
            if let ([Operation::Truncate(_), _], Operation::Truncate(_), Some(step)) =
                (one.operations.as_slice(), operation, self.behaviour.steps.last_mut())
            {
                // Do not check the producer state here: it depends on the producer snapshots until the next step
                // deletes them.
                step.refuse.clear();
                step.state = step.state.take().map(|state| State { producers: None, aborted: None, ..state });
            }
            let log = &self.interpreter.replica(one.at)?.broker.log;
            if self.protocol.setting.bounds.snapshots
                && matches!(operation, Operation::Truncate(_))
                && log.high < log.end
            {
                // After a replay, Kafka counts all replayed transactions as unreplicated until the high watermark is set
                // again. A follower's next fetch does that.
                self.step(one.at, Operation::HighWatermark(log.high.into()), None, true)?;
            }
        }
        Ok(())
    }

    /// Continues the sequence numbers of a producer whose state the log has dropped. If they restarted at 0, a log
    /// replay would treat the new batches as duplicates.
    fn continued(&self, at: usize, mut operation: Operation) -> Result<Operation, String> {
        if let Operation::Append(Append { producer: Some(name), epoch, sequence, .. }) = &mut operation {
            let (replica, id) = (self.interpreter.replica(at)?, replica::producer(name)?);
            let mut data =
                replica.broker.log.batches.iter().filter(|batch| batch.producer() == id && !batch.is_control());
            let last = data.rfind(|batch| replica.epoch(id).is_none() && i16::from(batch.epoch) == epoch.unwrap_or(0));
            *sequence = last.and_then(|batch| replica.sequences.get(&batch.last())).map(|last| last + 1);
        }
        Ok(operation)
    }

    fn note(&self, walk: &Walk<Compaction>, (from, to): (usize, usize)) -> Option<&'static str> {
        let steps = walk.iter().take(to).skip(from);
        let trails: Vec<_> =
            steps.filter_map(|(state, action)| Some(self.protocol.labels(state, action.as_ref()?))).collect();
        NOTES.iter().find(|(label, _)| trails.iter().any(|labels| labels.has(*label))).map(|(_, text)| *text)
    }

    fn path(before: &WorldState<Compaction>, at: usize) -> Result<&Broker, String> {
        before.actors.brokers().nth(at).ok_or_else(|| "no such replica".to_owned())
    }

    /// Appends a step that sets the clock, if the path's clock is ahead of the trace's.
    fn set_clock(&mut self, before: &WorldState<Compaction>, at: usize) -> Result<(), String> {
        let clock = Self::path(before, at)?.clock;
        // A replica that never cleans has a stopped clock, which must not set the trace's clock back.
        if clock > self.interpreter.replica(at)?.broker.clock {
            self.step(0, Operation::ClockMs(replica::clock_ms(clock)), None, true)?;
        }
        Ok(())
    }

    /// Appends a step that sets the high watermark, if it has changed and `operation` depends on it.
    fn set_high(&mut self, before: &WorldState<Compaction>, at: usize, operation: &Operation) -> Result<(), String> {
        let asks = matches!(
            operation,
            Operation::Clean(_)
                | Operation::StartRound(_)
                | Operation::CleanGroup(_)
                | Operation::Crash(_)
                | Operation::Read(_)
                | Operation::DeleteRecords(_)
        );
        // The transactions that are not replicated yet decide how a truncation reloads the producers.
        let asks = asks
            || self.protocol.setting.bounds.snapshots
                && match operation {
                    Operation::Truncate(_) => true,
                    Operation::EndTransaction(_) => self.protocol.setting.bounds.lagging,
                    _ => false,
                };
        let high = Self::path(before, at)?.log.high;
        let log = &self.interpreter.replica(at)?.broker.log;
        // A round can move the records of a transaction that a truncation has reopened. Kafka then reads up to an outdated
        // file position until the high watermark is set again, and the model has no positions.
        let can_reopen = self.protocol.setting.bounds.round_events && self.protocol.setting.bounds.truncations > 0;
        let may_be_outdated = can_reopen && matches!(operation, Operation::Read(_)) && log.stable() < log.high;
        if asks && high != log.high || may_be_outdated {
            self.step(at, Operation::HighWatermark(high.into()), None, true)?;
        }
        Ok(())
    }

    fn step(&mut self, place: usize, operation: Operation, note: Option<&str>, accepted: bool) -> Result<(), String> {
        let at = self.name(place);
        let Reply { answer, error } = self.interpreter.apply(at.as_ref(), &operation)?;
        if let (Some(error), true) = (error, accepted) {
            return Err(format!("the path accepts an operation that the trace rejects: {error}"));
        }
        let replica = self.interpreter.replica(place)?;
        let active = replica.broker.log.segments.len().saturating_sub(1);
        let batches = replica.broker.log.batches_of(active).filter(|batch| batch.base >= self.active_base);
        self.largest = self.largest.max(batches.map(|batch| replica.bytes(batch)).sum());
        let transactions = self.protocol.setting.bounds.producers > 0;
        let state = part(&operation, self.interpreter.observe(at.as_ref())?, transactions, answer.as_ref());
        let refuse = self.refusals(place, &operation)?;
        let note = note.map(str::to_owned);
        self.behaviour.steps.push(Step { answer, error, state, refuse, note, ..bare_step(at, operation) });
        Ok(())
    }

    /// Returns requests that must fail now: one with an old producer epoch, and one with a gap in its sequence numbers.
    ///
    /// Each error is tested once, and again after a crash, a truncation or an expiry has changed the producer state.
    fn refusals(&mut self, place: usize, operation: &Operation) -> Result<Vec<Refusal<Vocabulary>>, String> {
        /// A batch header, and a record with a key of one byte and the value `late`.
        const PROBE_BYTES: u32 = 61 + 12;
        match operation {
            Operation::Crash(_) | Operation::Truncate(_) | Operation::ExpireProducers(_) => self.asked.clear(),
            Operation::Append(_) | Operation::EndTransaction(_) => {}
            _ => return Ok(Vec::new()),
        }
        let mut refuse = Vec::new();
        let replica = self.interpreter.replica(place)?;
        for number in [1, 2] {
            let epoch = replica.epoch(number);
            let probe = |epoch: Option<i16>, sequence: i32| -> Result<Operation, String> {
                Ok(Operation::Append(Append {
                    verification: None,
                    padding_kib: None,
                    producer: Some(replica::producer_name(number)?),
                    epoch,
                    sequence: Some(sequence),
                    transactional: !self.protocol.setting.bounds.idempotent,
                    horizon_ms: None,
                    compression: None,
                    records: vec![NewRecord {
                        key: replica::key_name(0)?,
                        value: Some("late".parse()?),
                        timestamp_ms: None,
                    }],
                }))
            };
            // Kafka rolls a full segment before it checks the producer, so such a refusal would change its state. Only a
            // transactional batch's epoch is checked earlier.
            let fits = self.interpreter.has_room(place, PROBE_BYTES)?;
            let mut probes = Vec::new();
            if let Some(old) = epoch.and_then(|epoch| epoch.checked_sub(1))
                && (fits || !self.protocol.setting.bounds.idempotent)
            {
                probes.push(probe(Some(old.into()), 0)?);
            }
            if let (Some(last), true) = (replica.last_sequence(number), epoch.is_some() && fits) {
                probes.push(probe(None, last + 2)?);
            }
            for operation in probes {
                let reply = self.interpreter.clone().apply(self.name(place).as_ref(), &operation)?;
                if let Some(error) = reply.error
                    && self.asked.insert(error)
                {
                    refuse.push(Refusal { at: self.name(place), operation, error });
                }
            }
        }
        Ok(refuse)
    }

    /// Fails if the interpreter's replica `at` differs from the same replica in the path's state `after`.
    fn compare(&self, at: usize, after: &WorldState<Compaction>) -> Result<(), String> {
        let model = Self::path(after, at)?;
        let told = &self.interpreter.replica(at)?.broker;
        let batches = |broker: &Broker| {
            broker.log.batches.iter().map(|batch| (visible(batch), batch.stable_ahead)).collect::<Vec<_>>()
        };
        let bases = |broker: &Broker| broker.log.segments.iter().map(|segment| segment.base).collect::<Vec<_>>();
        let producer = |one: &Producer| (one.exists, one.epoch, one.last_data, one.open);
        let first_dirty = |Broker { log, .. }: &Broker| {
            if log.checkpoint == NONE { log.start } else { log.checkpoint.max(log.start) }
        };
        let same = [
            ("batches", batches(model) == batches(told)),
            ("segments", !self.exact || bases(model) == bases(told)),
            ("aborted transactions", model.log.aborted == told.log.aborted),
            ("offsets", (model.log.start, model.log.end) == (told.log.start, told.log.end)),
            ("checkpoints", first_dirty(model) == first_dirty(told)),
            ("producers", model.log.producers.iter().map(producer).eq(told.log.producers.iter().map(producer))),
            ("rounds", model.round.is_some() == told.round.is_some()),
        ];
        match same.iter().find(|(_, same)| !same) {
            None => Ok(()),
            Some((what, _)) => {
                Err(format!("the trace and the model have different {what} after step {}", self.behaviour.steps.len()))
            }
        }
    }
}

/// Selects the parts of the state that the trace checks after `operation`.
fn part(operation: &Operation, seen: State, transactions: bool, answer: Option<&Answer>) -> Option<State> {
    let mut told = State::default();
    let State { log, aborted, segments, producers, first_dirty, log_start, log_end, .. } = seen;
    match operation {
        Operation::Clean(_) if answer.is_some() => (told.log, told.first_dirty) = (log, first_dirty),
        Operation::Clean(_) | Operation::CleanGroup(_) => (told.log, told.segments) = (log, segments),
        Operation::FinishRound(_) | Operation::AbortRound(_) | Operation::LoseCheckpoint(_) => {
            told.first_dirty = first_dirty;
        }
        Operation::Crash(_) | Operation::Truncate(_) => {
            // After a crash that loses the end of the log, the remaining segment files depend on the file system.
            let lost = matches!(operation, Operation::Crash(crash) if crash.loses_from.is_some());
            (told.log, told.log_end, told.segments) = (log, log_end, if lost { None } else { segments });
            told.first_dirty = first_dirty;
        }
        Operation::DeleteSegments(_) => (told.log, told.segments, told.log_start) = (log, segments, log_start),
        Operation::Fetch(_) => told.log = log,
        Operation::EndTransaction(_) | Operation::ExpireProducers(_) => {}
        _ => return None,
    }
    if transactions {
        if told.log.is_some() {
            told.aborted = aborted;
        }
        let rebuilt = !matches!(
            operation,
            Operation::Clean(_) | Operation::CleanGroup(_) | Operation::FinishRound(_) | Operation::LoseCheckpoint(_)
        );
        told.producers = if rebuilt { producers } else { None };
    }
    (told != State::default()).then_some(told)
}
