//! A trace in the making: the planned steps, their answers, what can be seen after them, and what must be refused then.

use std::collections::BTreeSet;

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
use crate::engine::protocol::Walk;
use crate::engine::world::{Action, WorldState};
use crate::protocols::compaction::Compaction;
use crate::protocols::compaction::batch::NONE;
use crate::protocols::compaction::bounds::Setting;
use crate::protocols::compaction::broker::Broker;
use crate::protocols::compaction::labels::{Label, Trail};
use crate::protocols::compaction::log::Producer;
use crate::protocols::compaction::message::Timer;
use crate::protocols::rendering::bare_step;

/// What a reader may miss in a step.
const NOTES: &[(Label, &str)] = &[
    (Label::CStampedAbove, "A tombstone above what the round has mapped is stamped all the same."),
    (
        Label::MapStaleEntry,
        "Mapping begins above the marker of an aborted transaction whose entry is looked at all the same, and which so never ends.",
    ),
    (Label::TruncatedUnclamped, "The cleaner's checkpoint stays above the end of the log."),
    (Label::HorizonFromClient, "The horizon that the client wrote is kept."),
    (Label::CrashSuffix, "Old segments above what the new one holds come back."),
    (Label::A6Header, "The marker stands for its producer, so that its header stays."),
    (Label::ChosenHorizon, "Nothing is dirty: a horizon that has passed makes the log worth a round."),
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

/// A trace in the making.
pub struct Rendering<'a> {
    protocol: &'a Compaction,
    interpreter: Interpreter,
    names: Vec<BrokerName>,
    /// Whether segments have to be merged as in the path; else only the batches have to be the same.
    exact: bool,
    asked: BTreeSet<KafkaError>,
    largest: u32,
    fault: Option<String>,
    /// The number of the path's steps that the trace has followed without a fault.
    followed: usize,
    /// The trace.
    pub behaviour: Behaved,
}

impl<'a> Rendering<'a> {
    /// Nothing but an empty log.
    pub fn new(protocol: &'a Compaction, configure: Configure, exact: bool) -> Result<Self, String> {
        let interpreter = Interpreter::new(&configure, protocol.setting.rules, protocol.setting.mutant)?;
        let names = configure.replicas.clone().unwrap_or_default();
        let start = State { log: Some(Vec::new()), ..State::default() };
        let behaviour = Behaviour { configure, setup: Vec::new(), start, steps: Vec::new() };
        let asked = BTreeSet::new();
        Ok(Self { protocol, interpreter, names, exact, asked, largest: 0, fault: None, followed: 0, behaviour })
    }

    /// The most that a segment had, in bytes, with a little to spare.
    #[must_use]
    pub fn largest_segment(&self) -> u32 {
        self.largest + 2
    }

    pub(super) fn followed(&self) -> usize {
        self.followed
    }

    fn name(&self, at: usize) -> Option<BrokerName> {
        self.names.get(at).filter(|_| at > 0).cloned()
    }

    /// Follows the path, and holds the interpreter against its replicas.
    pub fn follow(&mut self, walk: &Walk<Compaction>, planned: &[Planned]) -> Result<(), String> {
        for one in planned {
            let (Some((before, _)), Some((after, _))) = (walk.get(one.steps.0), walk.get(one.steps.1)) else {
                return Err("the plan has a step that the path has not".to_owned());
            };
            if one.operations.is_empty() {
                continue;
            }
            let copies = matches!(one.operations.as_slice(), [Operation::Fetch(_)]);
            let note = if copies { None } else { self.note(walk, one.steps) };
            // What follows a fault tells how large the segments become.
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

    /// Appends what shows a harm.
    pub fn append(&mut self, walk: &Walk<Compaction>, harm: &[Planned]) -> Result<(), String> {
        let Some((last, _)) = walk.last() else { return Ok(()) };
        harm.iter().try_for_each(|one| self.steps(last, one, None, false))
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
                // The producers depend on the snapshots until the next step loses them.
                step.refuse.clear();
                step.state = step.state.take().map(|state| State { producers: None, aborted: None, ..state });
            }
        }
        Ok(())
    }

    /// Continues the sequence of a producer that the log has forgotten. A replay would take a restarted one for duplicates.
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
        let mut trail = Trail::default();
        for (state, action) in walk.iter().take(to).skip(from) {
            trail.0 |= action.map_or(0, |action| self.protocol.trail(state, &action).0);
        }
        NOTES.iter().find(|(label, _)| trail.has(*label)).map(|(_, text)| *text)
    }

    fn path(before: &WorldState<Compaction>, at: usize) -> Result<&Broker, String> {
        before.actors.brokers().nth(at).ok_or_else(|| "no such replica".to_owned())
    }

    /// Says what the clock shows, where it moved.
    fn set_clock(&mut self, before: &WorldState<Compaction>, at: usize) -> Result<(), String> {
        let clock = Self::path(before, at)?.clock;
        // The clock of a replica that does not clean stands still.
        if clock > self.interpreter.replica(at)?.broker.clock {
            self.step(0, Operation::ClockMs(replica::clock_ms(clock)), None, true)?;
        }
        Ok(())
    }

    /// Says where the high watermark is, where it moved and somebody asks for it.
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
        let high = Self::path(before, at)?.log.high;
        if asks && high != self.interpreter.replica(at)?.broker.log.high {
            self.step(at, Operation::HighWatermark(high.into()), None, true)?;
        }
        Ok(())
    }

    fn step(&mut self, place: usize, operation: Operation, note: Option<&str>, accepted: bool) -> Result<(), String> {
        let at = self.name(place);
        let Reply { answer, error } = self.interpreter.apply(at.as_ref(), &operation)?;
        if let (Some(error), true) = (error, accepted) {
            return Err(format!("the trace would be refused, and the path is not: {error}"));
        }
        let replica = self.interpreter.replica(place)?;
        let active = replica.broker.log.segments.len().saturating_sub(1);
        self.largest = self.largest.max(replica.segment_bytes(active));
        let transactions = self.protocol.setting.bounds.producers > 0;
        let state = part(&operation, self.interpreter.observe(at.as_ref())?, transactions, answer.as_ref());
        let refuse = self.refusals(place, &operation)?;
        let note = note.map(str::to_owned);
        self.behaviour.steps.push(Step { answer, error, state, refuse, note, ..bare_step(at, operation) });
        Ok(())
    }

    /// The requests that must be refused now: a producer's old epoch, and a gap in its sequence numbers. Each is asked
    /// once, and again when the producers were built anew.
    fn refusals(&mut self, place: usize, operation: &Operation) -> Result<Vec<Refusal<Vocabulary>>, String> {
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
            let mut probes = Vec::new();
            if let Some(old) = epoch.and_then(|epoch| epoch.checked_sub(1)) {
                probes.push(probe(Some(old.into()), 0)?);
            }
            if let (Some(last), true) = (replica.last_sequence(number), epoch.is_some()) {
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

    /// Whether the interpreter's replica is the path's.
    fn compare(&self, at: usize, after: &WorldState<Compaction>) -> Result<(), String> {
        let model = Self::path(after, at)?;
        let told = &self.interpreter.replica(at)?.broker;
        let batches = |broker: &Broker| broker.log.batches.iter().map(visible).collect::<Vec<_>>();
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

/// What of the state is worth telling after an operation.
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
            // Which files are there when the end was lost is the file system's business.
            let lost = matches!(operation, Operation::Crash(crash) if crash.loses_from.is_some());
            (told.log, told.log_end, told.segments) = (log, log_end, segments.filter(|_| !lost));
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
        told.producers = producers.filter(|_| rebuilt);
    }
    (told != State::default()).then_some(told)
}
