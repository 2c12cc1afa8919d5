//! Judges that a request took effect, and that nothing else changed. The batches that a swap changes are judged elsewhere.

use fencepost_terms::variants::HorizonRule;

use super::{bit, write_time};
use crate::Setting;
use crate::batch::{Batch, CLIENT_BIT, Kind, NONE, Record, UNKEYED};
use crate::bounds::Bounds;
use crate::broker::{Broker, Role, World};
use crate::log::{Log, Producer};
use crate::message::{Msg, Timer};
use crate::recovery::Moment;

/// The error is the first promise that a step has broken.
type Judged<T = ()> = Result<T, &'static str>;

#[inline]
fn promise(is_kept: bool, text: &'static str) -> Judged {
    if is_kept { Ok(()) } else { Err(text) }
}

impl Broker {
    /// Observes a local event. `old` and `world` are from before it.
    pub(crate) fn observe_event(&mut self, setting: &Setting, (old, world): (&Log, &World), timer: Timer) {
        match timer {
            Timer::End { producer, commit } => {
                // The batches show which records the marker decides. The producer state can only add deleted ones.
                let first = old.producer(producer).open.min(old.start).max(self.truth.after_last_marker(old, producer));
                self.truth.decide(old, producer, first, commit);
            }
            Timer::DeleteOldest => self.observe_removals(setting, old),
            Timer::Truncate { .. } | Timer::Lose { .. } | Timer::Crash { .. } if self.log.end < old.end => {
                self.truth.forget_from(self.log.end);
            }
            _ => {}
        }
        let (property, judged) = self.judge_event(&setting.bounds, old, world, timer);
        self.require(property, judged.is_ok());
        self.require(bit::S21, self.judge_settings(&setting.bounds, world, timer).is_ok());
    }

    /// The promise of `write-takes-effect` or `log-changes-as-requested` that a whole step has broken.
    pub(crate) fn promise_broken_by(&self, bounds: &Bounds, before: &Self, timer: Timer) -> Option<&'static str> {
        let judged = match timer {
            Timer::Clean { .. } | Timer::CleanGroup => self.judge_cleaned(&before.log),
            // The observer has judged the swap and the restart apart, and the log between them is gone.
            Timer::Crash { moment, .. } if moment != Moment::Between => {
                Err("a crash during a swap keeps the other batches, the offsets and the producers")
            }
            _ => self.judge_event(bounds, &before.log, &before.world, timer).1,
        };
        self.judge_settings(bounds, &before.world, timer).and(judged).err()
    }

    /// Also returns the bit of the property that covers the event.
    #[deny(clippy::wildcard_enum_match_arm)]
    #[inline]
    fn judge_event(&self, bounds: &Bounds, old: &Log, world: &World, timer: Timer) -> (u32, Judged) {
        let (log, record) = (&self.log, |key, tombstone| Record { key, tombstone });
        let wrote = |producer, records: &[Record]| (bit::S20, self.wrote(bounds, old, world, producer, records));
        match timer {
            Timer::Write { producer, key, tombstone } => wrote(producer, &[record(key, tombstone)]),
            Timer::WritePair { first, second } => wrote(0, &[record(0, first), record(1, second)]),
            Timer::WriteUnkeyed => wrote(0, &[record(UNKEYED, false)]),
            Timer::WriteStamped { key } => wrote(0, &[record(key, true)]),
            Timer::End { producer, commit } => (bit::S20, self.ended(bounds, old, producer, commit)),
            Timer::RaiseHigh => (bit::S20, published(old, log).and(stable_follows(old, log))),
            Timer::DeleteRecords { to } => (bit::S21, deleted_below(old, log, to)),
            Timer::DeleteOldest => (bit::S21, deleted_below(old, log, old.segment_end(0))),
            Timer::Truncate { to } => {
                let ends = promise(log.end == to, "a truncated log ends at the requested offset");
                (bit::S21, ends.and(self.judge_cut(bounds, old, to)))
            }
            Timer::Lose { to } => (bit::S21, self.judge_cut(bounds, old, to)),
            Timer::Crash { .. } => {
                // Only an earlier truncation can leave a gap at the log end, which recovery closes.
                let ends = promise(world.cuts > 0 || log.end == old.end, "a restart keeps the log end offset");
                (bit::S21, ends.and(self.judge_cut(bounds, old, old.end)))
            }
            Timer::Expire { .. } => (bit::S21, self.expired_only_idle(bounds, old)),
            Timer::Roll
            | Timer::Tick
            | Timer::Clean { .. }
            | Timer::StartRound
            | Timer::BuildMap { .. }
            | Timer::CleanGroup
            | Timer::FinishRound
            | Timer::AbortRound
            | Timer::SwitchPolicy
            | Timer::Alter
            | Timer::Forget
            | Timer::Resign
            | Timer::WriteOther
            | Timer::CleanOther => (bit::S21, deleted_below(old, log, 0)),
        }
    }

    fn judge_settings(&self, bounds: &Bounds, old: &World, timer: Timer) -> Judged {
        let retention = bounds.altered.filter(|_| matches!(timer, Timer::Alter)).unwrap_or(old.retention);
        promise(self.world.retention == retention, "delete.retention.ms has the value that was set last")?;
        let compacts = old.compacts != matches!(timer, Timer::SwitchPolicy);
        promise(self.world.compacts == compacts, "cleanup.policy has the value that was set last")
    }

    #[inline]
    pub(super) fn judge_cleaned(&self, old: &Log) -> Judged {
        let (log, offsets) = (&self.log, |log: &Log| (log.start, log.high, log.end));
        promise(offsets(old) == offsets(log), "the cleaner keeps the log start, the high watermark and the log end")?;
        promise(old.producers == log.producers, "the cleaner keeps the producers' state")?;
        promise(self.world.compacts || old.batches == log.batches, "the cleaner changes only a compacted log")
    }

    /// Observes a message from the other replica, and adds the history to a response.
    pub(crate) fn observe_message(&mut self, setting: &Setting, before: &Self, msg: Msg, sends: &mut Option<Msg>) {
        self.require(bit::S20, self.judge_message(before, msg, *sends).is_ok());
        match (msg, before.role, sends) {
            (Msg::Replicate { .. }, Role::Leader, Some(Msg::Replicated { truth, .. })) => *truth = self.truth,
            (Msg::Replicated { batch, truth, .. }, Role::Follower, _) => {
                self.truth.learn(&truth, self.log.end);
                if batch.is_some_and(|batch| batch.base >= before.log.end) {
                    self.restart_deadlines(setting);
                }
            }
            _ => {}
        }
    }

    pub(crate) fn judge_message(&self, before: &Self, msg: Msg, sends: Option<Msg>) -> Judged {
        let (old, log) = (&before.log, &self.log);
        match (msg, before.role) {
            (Msg::Replicate { from }, Role::Leader) => {
                let Some(Msg::Replicated { batch, high, .. }) = sends else {
                    return Err("the leader responds to its follower's fetch");
                };
                promise(old == log, "a fetch does not change the leader's log")?;
                promise(high <= old.high, "the leader reports no more than its high watermark")?;
                let next = old.batches.iter().find(|one| one.next() > from);
                let is_next = batch.map(|sent| sent.with_stable_ahead(0)) == next.map(|own| own.with_stable_ahead(0));
                promise(is_next, "the leader returns the first batch that reaches the fetch offset")
            }
            (Msg::Replicated { batch, high, .. }, Role::Follower) => {
                if let Some(sent) = batch.filter(|batch| batch.base >= old.end) {
                    let is_copied = log.batches.last().is_some_and(|copy| is_same(copy, &sent));
                    promise(is_copied, "a follower appends each fetched batch at or above its log end, unchanged")?;
                    self.appended(old)?;
                } else {
                    keeps_records(old, log, old.start).and(stable_follows(old, log))?;
                }
                promise(sends == Some(Msg::Replicate { from: log.end }), "a follower fetches next from its log end")?;
                let most = high.max(old.high).min(log.end);
                promise(log.high <= most, "a follower's high watermark passes neither the leader's nor its log end")
            }
            // The follower had caught up, so it must serve all that the old leader did.
            (Msg::Elect { .. }, _) => {
                promise(self.role == Role::Leader, "the elected replica leads").and(published(old, log))
            }
            _ => promise(old == log, "a message for another role does not change the log"),
        }
    }

    /// A fetched batch's removal deadlines restart on this follower's clock, unless it has a delete horizon.
    fn restart_deadlines(&mut self, setting: &Setting) {
        let Some(batch) = self.log.batches.last_mut() else { return };
        if batch.horizon == 0 {
            batch.due = 0;
        }
        if batch.late == 1 {
            let starts = batch.horizon_rule(&setting.rules) == HorizonRule::RecordHeader;
            let delay = if starts { self.world.retention } else { 0 };
            batch.late = if matches!(batch.horizon, 0 | CLIENT_BIT) { 0 } else { batch.horizon + delay + 1 };
        }
    }

    /// Returns the new batch, if the log has gained exactly one, and its offsets and producers agree with that.
    fn appended(&self, old: &Log) -> Judged<&Batch> {
        let log = &self.log;
        let gained = log.batches.split_last().filter(|(_, earlier)| are_same(&old.batches, earlier));
        let (batch, _) = gained.ok_or("an append adds one batch, and keeps the others")?;
        promise(log.start == old.start, "an append keeps the log start offset")?;
        promise(log.end == batch.next(), "the log ends after the appended batch")?;
        for (id, (was, is)) in (1..).zip(old.producers.iter().zip(&log.producers)) {
            if id == batch.producer() {
                learned(was, is, batch)?;
            } else {
                promise(identity(was) == identity(is), "an append keeps the state of the other producers")?;
            }
        }
        stable_follows(old, log).and(Ok(batch))
    }

    /// Like [`Self::appended`], for a batch that this leader has received from `producer`.
    fn produced(&self, bounds: &Bounds, old: &Log, producer: u8, kind: Kind) -> Judged<&Batch> {
        let (log, batch) = (&self.log, self.appended(old)?);
        promise(batch.base == old.end, "a new batch starts at the log end")?;
        promise((batch.producer(), batch.kind()) == (producer, kind), "a batch keeps its producer and its kind")?;
        let is_dated = bounds.min_lag == 0 && log.times.is_empty() || write_time(log, batch) == self.clock;
        promise(is_dated, "a batch has the time of its write")?;
        // The other replicas do not have the batch yet if the high watermark lags.
        let high = if bounds.lagging { old.high } else { log.end };
        promise(log.high == high, "the high watermark passes a batch exactly when it is replicated").and(Ok(batch))
    }

    fn wrote(&self, bounds: &Bounds, old: &Log, world: &World, producer: u8, records: &[Record]) -> Judged {
        let kind = if producer == 0 || bounds.idempotent { Kind::Plain } else { Kind::Transactional };
        let batch = self.produced(bounds, old, producer, kind)?;
        promise(batch.records().eq((0..).zip(records.iter().copied())), "a batch has the records that were sent")?;
        promise(usize::from(batch.next() - batch.base) == records.len(), "a new batch has one offset per record")?;
        if producer == 0 {
            return Ok(());
        }
        promise(batch.epoch == world.epochs[usize::from(producer - 1)], "a batch has its producer's epoch")?;
        promise(last_of(old, producer).is_none_or(|last| last.epoch <= batch.epoch), "a producer's epoch never falls")?;
        let is_seen = bounds.expiry.is_none() || self.log.producer(producer).seen == self.clock;
        promise(is_seen, "a write restarts its producer's expiration time")
    }

    fn ended(&self, bounds: &Bounds, old: &Log, producer: u8, commit: bool) -> Judged {
        let marker = self.produced(bounds, old, producer, if commit { Kind::Commit } else { Kind::Abort })?;
        promise(!marker.is_empty(), "a new marker has its control record")?;
        // Under transaction protocol 2, a marker fences the epoch of its transaction (KIP-890).
        let fences = |last: &Batch| bounds.protocol == 2 && !last.is_control();
        let least = last_of(old, producer).map_or(0, |last| last.epoch + u8::from(fences(last)));
        promise(marker.epoch >= least, "a marker keeps its producer's epoch, and raises it under protocol 2")
    }

    /// Judges a restart or a truncation, which must remove exactly the batches that reach the offset `lost`.
    fn judge_cut(&self, bounds: &Bounds, old: &Log, lost: u8) -> Judged {
        let (log, kept) = (&self.log, from_offset(old, old.start));
        let kept = &kept[..kept.iter().take_while(|batch| batch.next() <= lost).count()];
        promise(are_same(kept, from_offset(log, old.start)), "the log keeps exactly the batches below its new end")?;
        let ends = kept.last().map_or(old.start, Batch::next)..=lost;
        promise(ends.contains(&log.end), "the log ends between its last batch and the first removed offset")?;
        promise(log.start == old.start, "a restart or a truncation keeps the log start offset")?;
        promise(log.high <= old.high.min(log.end), "the high watermark neither rises nor stays above the log end")?;
        promise(bounds.lagging || log.high == log.end, "the remaining records stay committed")?;
        let has_producers = (1..=bounds.producers).all(|id| self.has_reloaded(bounds, id));
        promise(has_producers, "a restart or a truncation restores the state of each producer's last batch")
    }

    /// True unless the log has forgotten a producer's last batch, although it is readable and too recent to expire.
    fn has_reloaded(&self, bounds: &Bounds, id: u8) -> bool {
        let (log, known) = (&self.log, self.log.producer(id));
        let Some(last) = last_of(log, id).filter(|last| last.base >= log.start && !last.is_empty()) else {
            return true;
        };
        if bounds.expiry.is_some_and(|expiry| log.written_at(last.base) + expiry <= self.clock) {
            return true;
        }
        // A snapshot can also know a later batch, which the cleaner has removed.
        let has_batch = if last.is_control() {
            known.open > last.base
        } else {
            known.epoch > last.epoch || (last.last()..NONE).contains(&known.last_data)
        };
        known.exists && known.epoch >= last.epoch && has_batch
    }

    /// Nothing may change but producers that were idle for `producer.id.expiration.ms`.
    fn expired_only_idle(&self, bounds: &Bounds, old: &Log) -> Judged {
        let is_idle = |producer: &Producer| {
            let is_over = |expiry| producer.seen == 0 || producer.seen + expiry <= self.clock;
            producer.open == NONE && bounds.expiry.is_some_and(is_over)
        };
        let log = &self.log;
        keeps_records(old, log, old.start)?;
        let keeps_offsets = (log.high, log.stable()) == (old.high, old.stable());
        promise(keeps_offsets, "a producer's expiry keeps the high watermark and the last stable offset")?;
        let mut changed = old.producers.iter().zip(&log.producers).filter(|(was, is)| was != is);
        promise(
            changed.all(|(was, is)| !is.exists && is_idle(was)),
            "only an idle producer without a transaction expires",
        )
    }
}

/// The state by which a log checks a producer's next request.
fn identity(producer: &Producer) -> (bool, u8, u8, u8) {
    (producer.exists, producer.epoch, producer.last_data, producer.open)
}

/// The log must know the epoch, the sequence number and the transaction of a batch that it has just appended.
fn learned(was: &Producer, is: &Producer, batch: &Batch) -> Judged {
    let (last_data, open) = match batch.kind() {
        Kind::Plain => (batch.last(), was.open),
        Kind::Transactional => (batch.last(), was.open.min(batch.base)),
        // `producer-epoch-kept` judges what a log learns from an emptied marker.
        Kind::Commit | Kind::Abort if batch.is_empty() => return Ok(()),
        // Sequence numbers start again in a new epoch.
        Kind::Commit | Kind::Abort => (if was.epoch == batch.epoch { was.last_data } else { NONE }, NONE),
    };
    promise(is.exists && is.epoch == batch.epoch, "the log learns a producer's epoch from its batch")?;
    promise(is.last_data == last_data, "the log knows a producer's last data batch in its current epoch")?;
    promise(is.open == open, "a transaction is open from its first batch until its marker")
}

/// `read-committed-isolated` checks that the transactions in the producers' state are really open.
fn stable_follows(old: &Log, new: &Log) -> Judged {
    let stable = new.stable();
    if new.high == new.end {
        let waits = || stable < new.high && new.producers.iter().any(|producer| producer.open <= stable);
        return promise(stable == new.high || waits(), "the last stable offset waits only for an open transaction");
    }
    let passed = old.stable()..stable;
    let mut data = new.batches.iter().filter(|data| data.is_transactional_data() && passed.contains(&data.base));
    let are_decided = data.all(|data| {
        let ends_it = |one: &&Batch| one.base > data.base && one.is_control() && one.producer() == data.producer();
        new.batches.iter().find(ends_it).is_none_or(|marker| marker.base < new.high)
    });
    promise(are_decided, "the last stable offset passes no transaction whose marker is not replicated")
}

fn last_of(log: &Log, producer: u8) -> Option<&Batch> {
    log.batches.iter().rfind(|batch| batch.producer() == producer)
}

fn from_offset(log: &Log, offset: u8) -> &[Batch] {
    let batches = log.batches.as_slice();
    &batches[batches.iter().take_while(|batch| batch.next() <= offset).count()..]
}

/// True if a client cannot tell the two batches apart.
#[inline]
fn is_same(one: &Batch, other: &Batch) -> bool {
    one.content() == other.content()
}

#[inline]
fn are_same(one: &[Batch], other: &[Batch]) -> bool {
    one.len() == other.len() && one.iter().zip(other).all(|(one, other)| is_same(one, other))
}

/// The log must start at `start`, and be unchanged from there on.
fn keeps_records(old: &Log, new: &Log, start: u8) -> Judged {
    promise(new.start == start, "the log start offset moves exactly as far as a deletion asks")?;
    let is_unchanged = new.end == old.end && are_same(from_offset(old, start), from_offset(new, start));
    promise(is_unchanged, "this step keeps the log end, and every record from the log start on")
}

fn published(old: &Log, new: &Log) -> Judged {
    keeps_records(old, new, old.start)?;
    promise(new.high == new.end, "the high watermark reaches the end of a replicated log")
}

/// The records below `offset` must have been replicated and now be deleted, and nothing else may change.
fn deleted_below(old: &Log, new: &Log, offset: u8) -> Judged {
    keeps_records(old, new, offset.max(old.start))?;
    promise(offset <= old.high, "only records below the high watermark are deleted")?;
    promise(new.high == old.high, "this step keeps the high watermark")?;
    promise(new.producers == old.producers, "this step keeps the producers' state")
}
