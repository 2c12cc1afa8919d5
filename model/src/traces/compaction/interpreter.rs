//! Runs a trace's operations on the model's replicas, and returns their responses and observable state.
//!
//! The exporter uses it to render paths, and to decide which variants pass a trace. The model's own replica does most
//! of the work. This module and [`super::replica`] add what the model omits: the checks of producer epochs and sequence
//! numbers, and segment sizes in bytes.

use std::collections::BTreeMap;

use fencepost_compaction::Setting;
use fencepost_compaction::batch::{Batch, Kind, NONE, Record, UNKEYED};
use fencepost_compaction::bounds::{Bounds, Grain, Isolation};
use fencepost_compaction::broker::{Broker, Role};
use fencepost_compaction::labels::Labels;
use fencepost_compaction::log::Log;
use fencepost_compaction::message::{Msg, Timer};
use fencepost_compaction::mutant::Mutant;
use fencepost_compaction::recovery::Moment;
use fencepost_compaction::round::{self, Round};
use fencepost_engine::parts::bugs::Bugs;
use fencepost_fixtures::KafkaError;
use fencepost_fixtures::compaction::{
    Alter, Answer, Append, CleanupPolicy, Configure, Crash, EndTransaction, Isolation as SeenIsolation, Operation,
    Read, State, SwapStep, TransactionResult,
};
use fencepost_fixtures::names::BrokerName;
use fencepost_fixtures::variants::{ClientHorizon, CompactionRules, FirstSequence};

use super::replica::{self, BASE_MS, Replica};

/// The result of one operation.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Reply {
    /// The response, if the operation succeeded and has one.
    pub answer: Option<Answer>,
    /// The Kafka error, if the operation was rejected.
    pub error: Option<KafkaError>,
}

impl From<Answer> for Reply {
    fn from(answer: Answer) -> Self {
        Self { answer: Some(answer), error: None }
    }
}

/// Runs trace operations on the model's replicas.
#[derive(Clone, Debug)]
pub struct Interpreter {
    /// The rules and mutant, with bounds that are too large to restrict a trace.
    pub setting: Setting,
    /// The replicas, starting with the first leader.
    pub replicas: Vec<Replica>,
    names: Vec<BrokerName>,
    segment_bytes: Option<u32>,
    dirty_percent: u8,
}

impl Interpreter {
    pub(super) fn new(configure: &Configure, rules: CompactionRules, bugs: Bugs<Mutant>) -> Result<Self, String> {
        let names = configure.replicas.clone().unwrap_or_default();
        let entries = u8::try_from(configure.map_entries).unwrap_or(u8::MAX);
        let expiry = configure.producer_expiration_ms.map(replica::ticks).transpose()?;
        let bounds = Bounds {
            offsets: replica::offset(250)?,
            keys: 3,
            producers: 2,
            protocol: configure.transaction_protocol,
            lagging: true,
            retention: replica::ticks(configure.delete_retention_ms)?,
            min_lag: configure.min_compaction_lag_ms.map_or(Ok(0), replica::ticks)?,
            map_least: entries,
            map_most: entries,
            indexed: configure.index_interval_bytes == 0,
            grain: Grain::Steps,
            expiry,
            // Any `patience` makes the log record its write times, which are needed to compute batch sizes in bytes.
            patience: Some(0),
            replicas: u8::try_from(names.len().max(1)).unwrap_or(u8::MAX),
            // An implementation has producer snapshots even if the path's bounds leave them out.
            snapshots: true,
            ..Bounds::BASE
        };
        // This mutant needs a record key with the bytes of a marker's key, and the keys of these traces are words.
        let setting = Setting { rules, bugs: bugs.replacing(Mutant::MarkersByKey, Mutant::None), bounds };
        if configure.now_ms != BASE_MS || configure.retention_ms.is_some() || configure.max_compaction_lag_ms.is_some()
        {
            return Err("the model does not support this configuration".to_owned());
        }
        let replicas = (0..bounds.replicas).map(|id| Replica {
            broker: Broker::new(&setting, id),
            values: BTreeMap::new(),
            sequences: BTreeMap::new(),
            stable_at: BTreeMap::new(),
        });
        let replicas = replicas.collect();
        let dirty_percent = configure.min_cleanable_dirty_percent.unwrap_or(0);
        let mut made = Self { setting, replicas, names, segment_bytes: configure.segment_bytes, dirty_percent };
        made.set_policy(configure.cleanup_policy.as_deref());
        Ok(made)
    }

    fn set_policy(&mut self, policy: Option<&[CleanupPolicy]>) {
        if let Some(policy) = policy {
            let compacts = policy.contains(&CleanupPolicy::Compact);
            for replica in self.replicas.iter_mut().filter(|replica| replica.broker.world.compacts != compacts) {
                // A trace can change the policy more often than the model's counter allows.
                replica.broker.world.policies = 0;
                replica.broker.time_out(&self.setting, Timer::SwitchPolicy);
            }
        }
    }

    /// Returns the index of the named replica. `None` names the first replica.
    pub fn place(&self, at: Option<&BrokerName>) -> Result<usize, String> {
        match at {
            None => Ok(0),
            Some(name) => self.names.iter().position(|known| known == name).ok_or_else(|| format!("no replica {name}")),
        }
    }

    /// Returns the complete observable state of the named replica.
    pub(crate) fn observe(&self, at: Option<&BrokerName>) -> Result<State, String> {
        self.replica(self.place(at)?)?.observe(&self.setting)
    }

    /// Returns the replica with the index `place`.
    pub fn replica(&self, place: usize) -> Result<&Replica, String> {
        self.replicas.get(place).ok_or_else(|| "no such replica".to_owned())
    }

    fn replica_mut(&mut self, place: usize) -> Result<(&mut Replica, &mut Setting), String> {
        let replica = self.replicas.get_mut(place).ok_or("no such replica")?;
        Ok((replica, &mut self.setting))
    }

    /// Applies one operation to the named replica. Fails if the model cannot represent the operation.
    pub fn apply(&mut self, at: Option<&BrokerName>, operation: &Operation) -> Result<Reply, String> {
        let place = self.place(at)?;
        if self.replicas.len() > 1 {
            // A trace does not show when the leader learns a follower's log end offset, so assume that it always knows.
            let everywhere = self.replicas.iter().map(|replica| replica.broker.log.end).min().unwrap_or(0);
            self.replicas.iter_mut().for_each(|replica| replica.broker.replicated = everywhere);
        }
        match operation {
            Operation::StartVerification(_) | Operation::LookUp(_) | Operation::LookUpMaxTimestamp(_) => {
                return Err("the model lacks this operation".into());
            }
            Operation::Append(append) => {
                self.lead(place);
                return self.append(place, append);
            }
            Operation::EndTransaction(end) => {
                self.lead(place);
                return self.end_transaction(place, end);
            }
            Operation::Clean(_) => return self.clean(place),
            Operation::StartRound(_) => {
                let round = self.start_round(place)?;
                return Ok(round.map_or_else(Reply::default, |round| {
                    let (from, bound) = (Some(round.from.into()), Some(round.bound.into()));
                    Answer { from, bound, ..Answer::default() }.into()
                }));
            }
            Operation::BuildMap(_) => {
                return Ok(self.build_map(place)?.map_or_else(Reply::default, |round| mapped(&round).into()));
            }
            Operation::Fetch(_) => return self.fetch(place),
            Operation::Read(read) => return self.read(place, read),
            Operation::CleanGroup(_) => self.clean_group(place)?,
            Operation::Crash(crash) => self.crash(place, crash)?,
            Operation::HighWatermark(to) => {
                let to = replica::offset(*to)?;
                let log = &mut self.replica_mut(place)?.0.broker.log;
                if to != log.high {
                    log.raise_high(to);
                }
            }
            Operation::ClockMs(ms) => {
                let clock = replica::clock(*ms)?;
                self.replicas.iter_mut().for_each(|replica| replica.broker.clock = clock);
            }
            Operation::Alter(Alter { delete_retention_ms, cleanup_policy, .. }) => {
                if let Some(retention) = delete_retention_ms {
                    let retention = replica::ticks(*retention)?;
                    self.replicas.iter_mut().for_each(|replica| replica.broker.world.retention = retention);
                }
                self.set_policy(cleanup_policy.as_deref());
            }
            Operation::DeleteRecords(to) => {
                let to = self.within_log(place, (*to).max(self.replica(place)?.broker.log.start.into()))?;
                self.time_out(place, Timer::DeleteRecords { to })?;
            }
            Operation::DeleteSegments(_) if self.replica(place)?.broker.is_uncleanable() => {}
            Operation::DeleteSegments(_) => {
                let start = self.replica(place)?.broker.log.start;
                while self.replica(place)?.broker.log.segments.get(1).is_some_and(|segment| segment.base <= start) {
                    self.time_out(place, Timer::DeleteOldest)?;
                }
            }
            Operation::ExpireProducers(_) => self.time_out(place, Timer::Expire { producer: 1 })?,
            Operation::Roll(_) if !self.replica(place)?.broker.log.can_roll() => {
                return Err("the active segment is empty".to_owned());
            }
            Operation::Roll(_) => self.time_out(place, Timer::Roll)?,
            Operation::FinishRound(_) => self.time_out(place, Timer::FinishRound)?,
            Operation::AbortRound(_) => self.time_out(place, Timer::AbortRound)?,
            Operation::Truncate(to) => self.time_out(place, Timer::Truncate { to: self.within_log(place, *to)? })?,
            Operation::LoseCheckpoint(_) => {
                if self.replica(place)?.broker.round.is_some() {
                    return Err("a cleaning round is in progress".to_owned());
                }
                self.time_out(place, Timer::Forget)?;
            }
            Operation::Restart(_) | Operation::LookUpMs(_) | Operation::AppendBytes(_) => {
                return Err("the model does not support this operation".to_owned());
            }
        }
        Ok(Reply::default())
    }

    fn time_out(&mut self, place: usize, timer: Timer) -> Result<(), String> {
        self.run(place, timer).map(drop)
    }

    /// Runs a local event at a replica, and returns the cleaning round that it started or mapped.
    fn run(&mut self, place: usize, timer: Timer) -> Result<Option<Round>, String> {
        let (replica, setting) = self.replica_mut(place)?;
        let round = replica.broker.time_out(setting, timer).round;
        if setting.bugs.has(Mutant::RecordsRenumbered) {
            replica.renumber_values();
        }
        Ok(round)
    }

    fn within_log(&self, place: usize, offset: i64) -> Result<u8, String> {
        let log = &self.replica(place)?.broker.log;
        let inside = replica::offset(offset).ok().filter(|offset| (log.start..=log.end).contains(offset));
        inside.ok_or_else(|| format!("offset {offset} is outside the log"))
    }

    /// Makes the replica `place` the leader. A trace has no elections, so the replica that receives a write is the
    /// leader.
    fn lead(&mut self, place: usize) {
        for (other, replica) in self.replicas.iter_mut().enumerate() {
            let role = if other == place { Role::Leader } else { Role::Follower };
            if replica.broker.role != role {
                (replica.broker.role, replica.broker.replicated) = (role, 0);
            }
        }
    }

    /// True if a batch of `bytes` bytes fits into the active segment.
    pub(super) fn has_room(&self, place: usize, bytes: u32) -> Result<bool, String> {
        let replica = self.replica(place)?;
        let active = replica.broker.log.segments.len() - 1;
        Ok(self.segment_bytes.is_none_or(|limit| replica.segment_bytes(active) + bytes <= limit))
    }

    /// Rolls the active segment if a batch of `bytes` bytes would not fit into it.
    fn make_room(&mut self, place: usize, bytes: u32) -> Result<(), String> {
        if self.segment_bytes.is_some_and(|limit| bytes > limit) {
            return Err("the model has no batch that is larger than a segment".to_owned());
        }
        if self.replica(place)?.broker.log.can_roll() && !self.has_room(place, bytes)? {
            self.time_out(place, Timer::Roll)?;
        }
        Ok(())
    }

    fn append(&mut self, place: usize, append: &Append) -> Result<Reply, String> {
        let Append { producer, epoch, sequence, transactional, horizon_ms, records, .. } = append;
        let producer = producer.as_ref().map_or(Ok(0), replica::producer)?;
        let replica = self.replica(place)?;
        if replica.broker.world.compacts && records.iter().any(|record| record.key.is_none()) {
            return Ok(Reply { answer: None, error: Some(KafkaError::InvalidRecord) });
        }
        let mut last_sequence = None;
        let mut client = 0;
        if producer != 0 {
            let known = replica.epoch(producer);
            client = epoch.map_or(Ok(known.unwrap_or(0)), u8::try_from).map_err(|_| "an epoch below zero")?;
            let next =
                if known == Some(client) { replica.last_sequence(producer).map_or(0, |last| last + 1) } else { 0 };
            let first = sequence.unwrap_or(next);
            if known == Some(client) && first < next {
                return Err("the model does not support duplicate batches".to_owned());
            }
            // An unknown producer may start at any sequence number, unless it cannot have written before: the log has never
            // held a record (KAFKA-15591), or each transaction has a new epoch (KAFKA-18202).
            let is_new_log =
                self.setting.rules.first_sequence == FirstSequence::ZeroInNewLog && replica.broker.log.end == 0;
            let is_new_epoch = *transactional && self.setting.bounds.protocol == 2;
            if known.is_none() && first != 0 && (is_new_log || is_new_epoch) {
                return Ok(Reply { answer: None, error: Some(KafkaError::OutOfOrderSequenceNumber) });
            }
            if let Err(error) = replica.admit(producer, client, first) {
                return Ok(Reply { answer: None, error: Some(error) });
            }
            last_sequence = Some(first + i32::try_from(records.len()).unwrap_or(1) - 1);
        }
        let record = |at: usize| -> Result<Option<Record>, String> {
            let record = records.get(at).map(|record| {
                Ok(Record { key: replica::key(record.key.as_ref())?, tombstone: record.value.is_none() })
            });
            record.transpose()
        };
        let timer = match (record(0)?, record(1)?, horizon_ms) {
            (Some(Record { key, tombstone: true }), None, Some(BASE_MS)) => Timer::WriteStamped { key },
            (Some(Record { key: UNKEYED, .. }), None, None) => Timer::WriteUnkeyed,
            (Some(Record { key, tombstone }), None, None) => Timer::Write { producer, key, tombstone },
            (Some(Record { key: 0, tombstone: first }), Some(Record { key: 1, tombstone: second }), None) => {
                Timer::WritePair { first, second }
            }
            _ => return Err("the model does not support this batch".to_owned()),
        };
        let values: Vec<_> = records.iter().map(|record| record.value.clone()).collect();
        let text = |value: &Option<_>| {
            value.as_ref().map_or(0, |name: &fencepost_fixtures::names::RecordName| {
                u32::try_from(name.as_str().len()).unwrap_or(u32::MAX)
            })
        };
        // Kafka stores the timestamp as a varint delta from the client's delete horizon. A delta of two clock ticks or
        // more takes a second byte.
        let keeps_horizon = horizon_ms.is_some() && self.setting.rules.client_horizon == ClientHorizon::Kept;
        let long_delta = u32::from(keeps_horizon && replica.broker.clock > 2);
        self.make_room(place, 61 + long_delta + values.iter().map(|value| 8 + text(value)).sum::<u32>())?;
        let (replica, setting) = self.replica_mut(place)?;
        setting.bounds.idempotent = !transactional;
        let broker = &mut replica.broker;
        if let Some(slot) = usize::from(producer).checked_sub(1).and_then(|slot| broker.world.epochs.get_mut(slot)) {
            *slot = client;
        }
        let first = broker.log.end;
        self.time_out(place, timer)?;
        let (replica, _) = self.replica_mut(place)?;
        let last = replica.broker.log.end.saturating_sub(1);
        replica.values.extend((first..).zip(values));
        replica.sequences.extend(last_sequence.map(|sequence| (last, sequence)));
        Ok(appended(first, last))
    }

    fn end_transaction(&mut self, place: usize, end: &EndTransaction) -> Result<Reply, String> {
        self.make_room(place, 78)?;
        let producer = replica::producer(&end.producer)?;
        let (replica, _) = self.replica_mut(place)?;
        let epoch = replica.epoch(producer).unwrap_or(0);
        if let Some(slot) = replica.broker.world.epochs.get_mut(usize::from(producer) - 1) {
            *slot = epoch;
        }
        let marker = replica.broker.log.end;
        let stable = replica.stable_beside(producer, marker);
        replica.stable_at.insert(marker, stable);
        self.time_out(place, Timer::End { producer, commit: end.result == TransactionResult::Commit })?;
        Ok(appended(marker, marker))
    }

    fn start_round(&mut self, place: usize) -> Result<Option<Round>, String> {
        let percent = self.dirty_percent;
        let (replica, setting) = self.replica_mut(place)?;
        let broker = &replica.broker;
        if broker.round.is_some() || !broker.world.compacts || broker.is_uncleanable() {
            return Ok(None);
        }
        if replica.has_stable_offset_in_a_gap() {
            return Err("the model does not move the last stable offset across a gap".to_owned());
        }
        // The model computes the dirty ratio from batch counts, but a trace uses bytes. No log has a ratio above 100
        // per cent.
        let range = round::bounds_of(setting, &broker.log, broker.clock, &mut Labels::default());
        let range = round::dirty_range(setting.bugs, &broker.log, range);
        let dirty = replica.is_dirtier_than(&setting.rules, range, percent);
        setting.bounds.dirty_percent = if dirty { 0 } else { 100 };
        self.run(place, Timer::StartRound)
    }

    fn build_map(&mut self, place: usize) -> Result<Option<Round>, String> {
        if self.replica(place)?.broker.round.is_none_or(|round| round.is_mapped()) {
            return Err("no cleaning round is ready to build its offset map".to_owned());
        }
        self.run(place, Timer::BuildMap { entries: self.setting.bounds.map_most })
    }

    fn clean_group(&mut self, place: usize) -> Result<(), String> {
        let limit = self.segment_bytes;
        let (replica, setting) = self.replica_mut(place)?;
        if !replica.broker.round.as_ref().is_some_and(Round::has_group) {
            return Err("no group is left".to_owned());
        }
        setting.bounds.capacity = replica.group_under(Some(&setting.rules), limit);
        self.time_out(place, Timer::CleanGroup)
    }

    fn clean(&mut self, place: usize) -> Result<Reply, String> {
        if self.start_round(place)?.is_none() {
            return Ok(Reply::default());
        }
        let Some(round) = self.build_map(place)? else { return Ok(Reply::default()) };
        while self.replica(place)?.broker.round.as_ref().is_some_and(Round::has_group) {
            self.clean_group(place)?;
        }
        // A round that failed has no response.
        if self.replica(place)?.broker.round.is_none() {
            return Ok(Reply::default());
        }
        self.time_out(place, Timer::FinishRound)?;
        let (from, bound) = (Some(round.from.into()), Some(round.bound.into()));
        Ok(Answer { from, bound, ..mapped(&round) }.into())
    }

    fn crash(&mut self, place: usize, crash: &Crash) -> Result<(), String> {
        let limit = self.segment_bytes;
        let lost = crash.loses_from.map(|from| self.within_log(place, from)).transpose()?;
        let (replica, setting) = self.replica_mut(place)?;
        if crash.during_swap.is_some() && !replica.broker.round.as_ref().is_some_and(Round::has_group) {
            return Err("no group is left".to_owned());
        }
        setting.bounds.capacity = replica.group_under(Some(&setting.rules), limit);
        let moment = match crash.during_swap {
            None => Moment::Between,
            Some(SwapStep::Cleaned) => Moment::Cleaned,
            Some(SwapStep::SwapNamed) => Moment::SwapNamed,
            Some(SwapStep::FirstDeleted) => Moment::FirstDeleted,
            Some(SwapStep::AllDeleted) => Moment::AllDeleted,
            Some(SwapStep::Renamed) => Moment::Renamed,
        };
        if crash.loses_snapshots {
            replica.broker.snapshots.clear();
        }
        let timer = match lost {
            Some(to) => Timer::Lose { to },
            None => Timer::Crash { moment, replays: crash.loses_snapshots },
        };
        self.time_out(place, timer)?;
        let (replica, setting) = self.replica_mut(place)?;
        replica.broker.log.high = replica.broker.log.start;
        replica.reindex_active(&setting.rules);
        Ok(())
    }

    fn fetch(&mut self, place: usize) -> Result<Reply, String> {
        let setting = self.setting;
        let mut replicas = self.replicas.iter_mut();
        let (Some(leader), Some(follower), 1) = (replicas.next(), replicas.next(), place) else {
            return Err("only the second replica can fetch".to_owned());
        };
        let (from, high, clock) = (follower.broker.log.end, follower.broker.log.high, follower.broker.clock);
        if from < leader.broker.log.start {
            return Err("the model has no follower below its leader's log start".to_owned());
        }
        let new = leader.broker.log.batches.iter().filter(|batch| batch.last() >= from);
        let active = follower.broker.log.batches_of(follower.broker.log.segments.len() - 1);
        let bytes = |replica: &Replica, batch: &Batch| replica.bytes_under(Some(&setting.rules), *batch);
        let had: u32 = active.map(|batch| bytes(follower, batch)).sum();
        let new: u32 = new.map(|batch| bytes(leader, batch)).sum();
        if self.segment_bytes.is_some_and(|limit| had + new > limit) {
            return Err("the model has no follower that rolls a full segment".to_owned());
        }
        let mut first = None;
        loop {
            let asked = leader.broker.receive(&setting, Msg::Replicate { from: follower.broker.log.end });
            let Some(Msg::Replicated { batch: Some(batch), truth, .. }) = asked.sends else { break };
            if batch.kind() == Kind::Abort {
                let stable = follower.stable_beside(batch.producer(), batch.base);
                follower.stable_at.insert(batch.base, stable);
            }
            let offsets = batch.base..batch.next();
            follower.values.extend(leader.values.range(offsets.clone()).map(|(at, value)| (*at, value.clone())));
            follower.sequences.extend(leader.sequences.range(offsets).map(|(at, sequence)| (*at, *sequence)));
            // The batch and its producer keep the leader's timestamp.
            follower.broker.clock = leader.broker.log.written_at(batch.base);
            // Keep the follower's high watermark, because a trace raises it in a separate step.
            follower.broker.receive(&setting, Msg::Replicated { batch: Some(batch), high, truth });
            first = first.or(Some(batch.base));
        }
        if first.is_some()
            && let Some(active) = follower.broker.log.segments.last_mut()
        {
            active.mtime = clock;
        }
        follower.broker.clock = clock;
        let last = follower.broker.log.end.saturating_sub(1);
        Ok(first.filter(|first| *first >= from).map_or_else(Reply::default, |first| appended(first, last)))
    }

    fn read(&self, place: usize, read: &Read) -> Result<Reply, String> {
        let isolation = match read.isolation {
            SeenIsolation::ReadUncommitted => Isolation::ReadUncommitted,
            SeenIsolation::ReadCommitted => Isolation::ReadCommitted,
        };
        let replica = self.replica(place)?;
        let log = &replica.broker.log;
        let mut next = replica::offset(read.from)?;
        if !(log.start..=log.end).contains(&next) {
            return Ok(Reply { answer: None, error: Some(KafkaError::OffsetOutOfRange) });
        }
        let mut records = Vec::new();
        let mut left = read.batches.unwrap_or(u32::MAX);
        while left > 0 {
            left -= 1;
            let labels = &mut Labels::default();
            // Without `batches`, a response has all readable batches of its segment. An entry then ends the search
            // too early only if the response stops below that entry's last stable offset.
            let response = if read.batches.is_some() || self.is_stopped_by_entry(log, next) {
                replica.broker.read(&self.setting, isolation, next, labels)
            } else {
                replica.broker.read_whole_index(isolation, next, labels)
            };
            let (more, after) = replica.received(response)?;
            if after == next {
                break;
            }
            records.extend(more);
            next = after;
        }
        let next = read.batches.map(|_| next.into());
        Ok(Answer { records: Some(records), next, ..Answer::default() }.into())
    }

    /// True if an index entry below `from` ends the search of a response that has the rest of the readable segment.
    fn is_stopped_by_entry(&self, log: &Log, from: u8) -> bool {
        let Some(first) = log.batches.iter().find(|batch| batch.last() >= from) else { return false };
        let last = log.batches_of(log.segment_of(first.base)).filter(|batch| batch.base < log.stable()).last();
        last.and_then(|last| log.search_stops_before(&self.setting, last)).is_some()
    }
}

fn mapped(round: &Round) -> Answer {
    let entries = round.map.iter().filter(|offset| **offset != NONE).count();
    Answer {
        cleaned_to: Some(round.cleaned_to.into()),
        map_entries: Some(u32::try_from(entries).unwrap_or(u32::MAX)),
        ..Answer::default()
    }
}

fn appended(first: u8, last: u8) -> Reply {
    Answer { first: Some(first.into()), last: Some(last.into()), ..Answer::default() }.into()
}

/// Returns a batch's fields without the ghost state, which an implementation does not have.
#[must_use]
pub fn visible(batch: &Batch) -> [u8; 5] {
    let [base, head, epoch, horizon, records, ..] = batch.image();
    [base, head, epoch, horizon, records]
}
