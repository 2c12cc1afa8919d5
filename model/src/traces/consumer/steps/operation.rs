//! The operations of a trace that stand for the model's timers.

use fencepost_consumer::client::{Client, Effect, Thrown};
use fencepost_consumer::log::{EpochEnd, Offset, UNDEFINED};
use fencepost_consumer::message::{Target, Timer};
use fencepost_consumer::{Consumer, Setting};
use fencepost_engine::harness::goal_list::parsed;
use fencepost_engine::world::WorldState;
use fencepost_fixtures::consumer::{
    Answer, Append, Assign, CONSUMER as PLACE, Edge, EndTransaction, Follow, Lead, Metadata, Operation,
    Record as Behind, Recreate,
};
use fencepost_fixtures::variants::EpochMemory;

use super::content::{epochs, exception, known, name, place, record_name, topic_id};
use super::{NOTHING, Rendering};
use crate::traces::rendering::bare_step;

impl Rendering<'_> {
    pub(super) fn at_cluster(&mut self, before: &WorldState<Consumer>, timer: Timer) -> Result<(), String> {
        match timer {
            Timer::Elect(id) | Timer::Lead(id) => {
                let broker = *self.broker(id);
                if broker == *before.actors.cluster.broker(id) {
                    // The broker has not yet learned of its election, so the trace needs no step.
                    return Ok(());
                }
                let lead = Lead { leader_epoch: i32::from(broker.leader_epoch), alone: broker.alone };
                self.broker_step(id, Operation::Lead(lead));
            }
            Timer::Follow(id) => {
                let common = before.actors.cluster.broker(id).log.common_end(self.broker(id).log);
                self.broker_step(id, self.follow(id, common));
            }
            Timer::Append(id) | Timer::AppendTransactional(id) | Timer::EndTransaction(id, _) => {
                let from = before.actors.cluster.broker(id).log.end();
                let log = self.broker(id).log;
                let operation = if let Timer::EndTransaction(_, commit) = timer {
                    Operation::EndTransaction(EndTransaction { producer: parsed("p"), commit })
                } else {
                    let appended = log.iter().filter(|(offset, _)| *offset >= from);
                    let records = appended.map(|(offset, record)| record_name(offset, record));
                    let transactional = matches!(timer, Timer::AppendTransactional(_));
                    let producer = transactional.then(|| parsed("p"));
                    Operation::Append(Append { records: records.collect(), producer })
                };
                let answer = Answer { offset: Some(i64::from(from)), ..Answer::default() };
                self.broker_step(id, operation).answer = Some(answer);
            }
            Timer::HighWatermark(id) => {
                let high = i64::from(self.broker(id).high);
                self.broker_step(id, Operation::HighWatermark(high));
            }
            Timer::Recreate(id) => {
                for place in 0..self.brokers() {
                    let recreate = Operation::Recreate(Recreate { topic_id: 2 });
                    self.steps.push(bare_step(Some(name(place)), recreate));
                }
                self.broker_step(id, Operation::Lead(Lead { leader_epoch: 0, alone: true }));
            }
            _ => return Err("a trace cannot contain metadata as a message".to_owned()),
        }
        Ok(())
    }

    pub(super) fn at_consumer(
        &mut self,
        before: &WorldState<Consumer>,
        timer: Timer,
        effect: &Effect,
    ) -> Result<(), String> {
        match timer {
            Timer::Metadata(heard) => {
                let metadata = Metadata {
                    leader: Some(name(heard.leader)),
                    leader_epoch: Some(i32::from(heard.epoch)),
                    topic_id: topic_id(heard.topic),
                };
                self.polled(Operation::Metadata(metadata), effect)
            }
            Timer::Poll => self.polled(Operation::Poll(NOTHING), effect),
            Timer::Elapse => self.polled(Operation::Elapse(NOTHING), effect),
            Timer::Fail(broker) => {
                let fetching = before.actors.client.fetching >> broker & 1 == 1;
                let request = self.requests.get(&(broker, fetching)).cloned();
                let request = request.ok_or("the failed request was never sent")?;
                self.polled(Operation::Fail(request), effect)
            }
            Timer::Seek(target) => {
                let operation = sought(&self.world.protocol.setting, &before.actors.client, target);
                self.steps.push(bare_step(Some(parsed(PLACE)), operation));
                self.polled(Operation::Poll(NOTHING), effect)
            }
            Timer::Find => {
                let at = before.actors.client.position;
                let behind = Behind { offset: i64::from(at.offset), epoch: i32::from(at.epoch) };
                self.consumer_step(Operation::FindOffset(behind), None, &effect.sends)
            }
            Timer::Commit => {
                let (offset, epoch, _) = self.client().committed;
                // If the application commits the offset without its epoch, the client's own commit would differ. The
                // trace then has no commit step.
                let said = place(offset, before.actors.client.position.epoch);
                if known(epoch) != said.epoch {
                    return Ok(());
                }
                let answer = Answer { committed: Some(said), ..Answer::default() };
                self.consumer_step(Operation::Commit(NOTHING), Some(answer), &[])
            }
            Timer::Restart => {
                let (offset, epoch, _) = before.actors.client.committed;
                self.steps.push(bare_step(Some(parsed(PLACE)), Operation::Restart(NOTHING)));
                let committed = (offset != UNDEFINED).then(|| place(offset, epoch));
                let stored = epochs(&before.actors.client.stored);
                let kept = self.world.protocol.setting.rules.memory == EpochMemory::Kept && !stored.is_empty();
                let assign = Assign { committed, history: kept.then_some(stored) };
                self.steps.push(bare_step(Some(parsed(PLACE)), Operation::Assign(assign)));
                self.polled(Operation::Poll(NOTHING), effect)
            }
            _ => Err("this action is not the consumer's".to_owned()),
        }
    }

    /// Appends a step that includes a `poll`, and expects its records, exception and requests.
    pub(super) fn polled(&mut self, operation: Operation, effect: &Effect) -> Result<(), String> {
        let mut answer = Answer::default();
        if !effect.records.is_empty() {
            let records = effect.records.iter().map(|(offset, record)| self.record(*offset, *record));
            answer.records = Some(records.collect());
        }
        answer.exception = effect.exception.map(exception).transpose()?;
        answer.found = effect.found.map(i64::from);
        let answers = answer != Answer::default();
        self.consumer_step(operation, answers.then_some(answer), &effect.sends)
    }

    /// Returns the trace operation that makes follower `id` copy its current log. It already had the records below
    /// `common`.
    pub(super) fn follow(&self, id: u8, common: Offset) -> Operation {
        let broker = self.broker(id);
        Operation::Follow(Follow {
            leader_epoch: i32::from(broker.leader_epoch),
            truncate_to: i64::from(common),
            records: self.records(broker.log, common, broker.log.end()),
            epochs: epochs(&broker.epochs),
            high_watermark: i64::from(broker.high),
        })
    }
}

/// Returns the trace operation for a seek to `target`.
fn sought(setting: &Setting, before: &Client, target: Target) -> Operation {
    let parts = match before.thrown {
        Some(Thrown::Truncation(_, _, at)) => at,
        _ => EpochEnd::UNDEFINED,
    };
    let (stored, epoch) = before.stored_position(setting);
    match target {
        Target::Offset(offset) => Operation::Seek(place(offset, UNDEFINED)),
        Target::Pair(offset, epoch) => Operation::Seek(place(offset, epoch)),
        Target::Beginning => Operation::SeekTo(Edge::Beginning),
        Target::End => Operation::SeekTo(Edge::End),
        Target::Divergence => Operation::Seek(place(parts.end, parts.epoch)),
        Target::DivergenceOffset => Operation::Seek(place(parts.end, UNDEFINED)),
        Target::Stored => Operation::Seek(place(stored, epoch)),
        Target::StoredOffset => Operation::Seek(place(stored, UNDEFINED)),
        Target::Found => Operation::Seek(place(before.found, UNDEFINED)),
        Target::Nearest => Operation::SeekToNearest(Behind { offset: i64::from(stored), epoch: i32::from(epoch) }),
    }
}
