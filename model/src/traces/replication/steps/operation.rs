//! Converts an action to a trace operation, including the metadata records that a broker applies.

use fencepost_engine::harness::goal_list::parsed;
use fencepost_engine::world::{Action, ActionOf, WorldState};
use fencepost_fixtures::names::MessageName;
use fencepost_fixtures::replication::{
    Acks, Content, Election, ElectionKind, EpochCheckpoint, Operation, Produce, Record, Start,
};
use fencepost_replication::Replication;
use fencepost_replication::controller::Image;
use fencepost_replication::message::{Damage, Election as Chosen, Msg, Sent, Timer};

use super::content::{broker_change, id_of, name, partition};
use super::{NOTHING, Rendering};
use crate::traces::rendering::bare_step;

impl Rendering<'_> {
    pub(super) fn operation(
        &mut self,
        before: &WorldState<Replication>,
        action: &ActionOf<Replication>,
    ) -> Result<Operation, String> {
        Ok(match action {
            Action::Deliver(envelope) | Action::Drop(envelope) => Operation::Deliver(self.messages.name_of(envelope)?),
            Action::Timeout(id, timer) => match timer {
                Timer::Apply(image) => Operation::Metadata(self.applied(before, *id, image)),
                Timer::Produce | Timer::ProducePair => {
                    let at = *id;
                    let id = self.messages.next('w');
                    let count = if *timer == Timer::Produce { 1 } else { 2 };
                    let next = self.records.len();
                    let records = (next..next + count).map(|number| parsed(&format!("r{number}")));
                    let leader = &before.actors.all[usize::from(at)];
                    let acks = if leader.is_below_minimum(&self.world.protocol.setting.bounds) {
                        Acks::Leader
                    } else {
                        Acks::All
                    };
                    Operation::Produce(Produce { id, records: records.collect(), acks })
                }
                Timer::AlterLogDirs => Operation::AlterLogDirs(NOTHING),
                Timer::Copy => Operation::Copy(NOTHING),
                Timer::DiskOffline => Operation::DiskOffline(NOTHING),
                Timer::DiskOnline => Operation::DiskOnline(NOTHING),
                Timer::Poll => Operation::Poll(NOTHING),
                Timer::Fail { peer } => Operation::Fail(self.given_up(*id, *peer)?),
                Timer::Expire { place } => {
                    let parked = before.actors.all[usize::from(*id)].parked[usize::from(*place)];
                    let found = self.parked.get(&(*id, parked.from, parked.sent));
                    Operation::Expire(found.cloned().ok_or("a parked fetch has no name")?)
                }
                Timer::Resend => Operation::Fail(self.last_proposal(*id)),
                Timer::RecordFetch(_) => unreachable!("split_fetches has no traces"),
                Timer::ShrinkIsr => Operation::ShrinkIsr(NOTHING),
                Timer::Checkpoint => Operation::Checkpoint(NOTHING),
                Timer::Crash => Operation::Crash(NOTHING),
                Timer::Start { .. } if before.actors.all[usize::from(*id)].up => self.restart_unnoticed(*id),
                Timer::Start { keep } => {
                    let broker = &before.actors.all[usize::from(*id)];
                    let lost = *keep < broker.log.end;
                    let broker_epoch = Some(i64::from(broker.broker_epoch) + 1);
                    Operation::Start(Start { broker_epoch, keep: lost.then_some(i64::from(*keep)), ..Start::default() })
                }
                Timer::Stop => Operation::Stop(NOTHING),
                Timer::StartDamaged(damage) => Operation::Start(Start {
                    broker_epoch: Some(i64::from(before.actors.all[usize::from(*id)].broker_epoch) + 1),
                    epoch_checkpoint: Some(match damage {
                        Damage::Empty => EpochCheckpoint::Empty,
                        Damage::WithoutNewest => EpochCheckpoint::WithoutNewest,
                        Damage::WithoutOldest => EpochCheckpoint::WithoutOldest,
                    }),
                    ..Start::default()
                }),
                Timer::Elect(election) => Operation::Elect(match election {
                    Chosen::Preferred => Election { kind: ElectionKind::Preferred, leader: None },
                    Chosen::Unclean => Election { kind: ElectionKind::Unclean, leader: None },
                    Chosen::Chosen(broker) => Election { kind: ElectionKind::Chosen, leader: Some(name(*broker)) },
                }),
                Timer::Fence(broker) => Operation::Fence(name(*broker)),
                Timer::Unfence(broker) => Operation::Unfence(name(*broker)),
                Timer::ShutDown(broker) => Operation::ShutDown(name(*broker)),
            },
        })
    }

    /// Returns the name of the request from `from` to `peer` that has not completed yet.
    fn given_up(&self, from: u8, peer: u8) -> Result<MessageName, String> {
        let of = |sent: &Sent, who: u8| who == from && sent.round == self.broker(from).round;
        let in_flight = self.messages.in_flight.iter().find_map(|(envelope, name)| {
            let asked = match envelope.msg {
                Msg::Fetch { sent, .. } | Msg::EpochEndRequest { sent } | Msg::ListOffsets { sent, .. } => {
                    envelope.dst == peer && of(&sent, envelope.src)
                }
                _ => false,
            };
            asked.then(|| name.clone())
        });
        let parked = || {
            let mut parked = self.parked.iter();
            parked.find(|((at, who, sent), _)| *at == peer && of(sent, *who)).map(|(_, name)| name.clone())
        };
        // If the response is already in flight, the trace still refers to the request by name.
        let sent = || self.requests().find(|(src, dst, _)| (*src, *dst) == (from, peer)).map(|(_, _, name)| name);
        in_flight.or_else(parked).or_else(sent).ok_or_else(|| "the failed request was never sent".to_owned())
    }

    /// Returns the name of the broker's latest `AlterPartition` request.
    fn last_proposal(&self, from: u8) -> MessageName {
        let own = self.steps.iter().rev().filter(|step| step.at == Some(name(from)));
        let mut sent = own.flat_map(|step| &step.sends);
        let proposal = sent.find(|(_, message)| matches!(message.content, Content::AlterPartition(_)));
        proposal.expect("only a request that was sent can time out").0.clone()
    }

    /// Returns the sender, receiver and name of each request between brokers so far, latest first.
    fn requests(&self) -> impl Iterator<Item = (u8, u8, MessageName)> + '_ {
        self.steps.iter().rev().flat_map(|step| {
            let from = step.at.as_ref().and_then(id_of);
            let sends = step.sends.iter().filter(|(_, message)| !message.content.is_reply());
            sends.filter_map(move |(name, message)| Some((from?, id_of(&message.to)?, name.clone())))
        })
    }

    /// Returns the metadata records that broker `id` applies to reach `image`.
    fn applied(&self, before: &WorldState<Replication>, id: u8, image: &Image) -> Vec<Record> {
        let known = before.actors.all[usize::from(id)].index;
        let Some(mut last) = self.images.iter().find(|image| image.index == known).copied() else {
            // A broker without metadata, for example after a restart, receives a snapshot instead of the history.
            return self.snapshot(image);
        };
        let mut records = Vec::new();
        for next in self.images.iter().filter(|next| next.index > known && next.index <= image.index) {
            records.extend(self.between(&last, next));
            last = *next;
        }
        records
    }

    fn snapshot(&self, image: &Image) -> Vec<Record> {
        [vec![Record::Partition(partition(image))], self.broker_records(&self.images[0], image)].concat()
    }

    /// Appends the crash and the start of a follower, and returns the operation that gives it its metadata again.
    fn restart_unnoticed(&mut self, id: u8) -> Operation {
        let start = Start { broker_epoch: Some(self.broker(id).broker_epoch.into()), ..Start::default() };
        self.steps
            .extend([Operation::Crash(NOTHING), Operation::Start(start)].map(|one| bare_step(Some(name(id)), one)));
        let known = self.images.iter().find(|image| image.index == self.broker(id).index);
        Operation::Metadata(self.snapshot(known.expect("a follower has applied metadata")))
    }

    fn broker_records(&self, before: &Image, after: &Image) -> Vec<Record> {
        let changed = (0..self.brokers()).filter(|id| broker_change(before, *id) != broker_change(after, *id));
        changed.map(|id| Record::Broker(broker_change(after, id))).collect()
    }

    /// Returns the metadata records that turn `before` into `after`.
    pub(super) fn between(&self, before: &Image, after: &Image) -> Vec<Record> {
        let changed = partition(before) != partition(after);
        let partition: Vec<Record> = if changed { vec![Record::Partition(partition(after))] } else { Vec::new() };
        let brokers = self.broker_records(before, after);
        // Kafka writes the broker's record first for unfencing and shutdown, and the partition's first for fencing.
        let first = before.fenced & !after.fenced != 0 || after.shutting & !before.shutting != 0;
        if first { [brokers, partition].concat() } else { [partition, brokers].concat() }
    }
}
