//! Converts the model's messages, logs and states to the trace format.

use std::collections::{BTreeMap, BTreeSet};

use fencepost_engine::harness::goal_list::parsed;
use fencepost_engine::world::Envelope;
use fencepost_fixtures::KafkaError;
use fencepost_fixtures::names::BrokerName;
use fencepost_fixtures::replication::messages::{
    AlterPartition, EpochReply, EpochRequest, OffsetRequest, PartitionState,
};
use fencepost_fixtures::replication::observed::FutureState;
use fencepost_fixtures::replication::{
    BrokerChange, BrokerState, Content, ControllerState, EpochEnd, EpochStart, Fetch, FetchReply, LogRecord,
    OffsetSpec, PartitionChange, Role,
};
use fencepost_fixtures::variants::{AnsweredEpoch, RequestEpoch, TruncationRule};
use fencepost_replication::controller::{Image, NOBODY, bit, members};
use fencepost_replication::future_replica::{Disk, Future};
use fencepost_replication::harness::display::text;
use fencepost_replication::log::{Epoch, Log, UNDEFINED};
use fencepost_replication::message::{Fetched, Msg};
use fencepost_replication::replica_state::{Phase, Role as ModelRole};
use fencepost_replication::setting::compares;

use super::Rendering;

impl Rendering<'_> {
    /// Converts a message. Returns `None` for registrations and metadata, which are not messages in a trace.
    pub(super) fn content(&mut self, envelope: &Envelope<Msg>) -> Option<Content> {
        let setting = &self.world.protocol.setting;
        // The controller has no rules, and sends no request that depends on them.
        let src = setting.rules(if envelope.src < self.brokers() { envelope.src } else { envelope.dst });
        // The sender's version decides which fields are set. An older receiver ignores some of them.
        let fenced = src.request_epoch == RequestEpoch::Current;
        let carried = |yes: bool, epoch: Epoch| i32::from(if yes { epoch } else { UNDEFINED });
        Some(match envelope.msg {
            Msg::Fetch { sent, broker_epoch, .. } => Content::Fetch(Fetch {
                offset: i64::from(sent.offset),
                last_fetched_epoch: carried(compares(src), sent.last),
                current_leader_epoch: carried(fenced, sent.epoch),
                broker_epoch: i64::from(broker_epoch),
            }),
            Msg::FetchReply { answer, .. } => Content::FetchReply(match answer {
                Fetched::Records { records, high } => {
                    FetchReply::Records { records: self.log(&records), high_watermark: i64::from(high), log_start: 0 }
                }
                Fetched::Diverging { at, high } => FetchReply::Diverging {
                    diverging: EpochEnd { epoch: i32::from(at.epoch), end_offset: i64::from(at.end) },
                    high_watermark: i64::from(high),
                },
                Fetched::Error(refusal) => FetchReply::Error(KafkaError::from(refusal)),
            }),
            Msg::EpochEndRequest { sent } => Content::OffsetForLeaderEpoch(EpochRequest {
                epoch: i32::from(sent.last),
                current_leader_epoch: carried(
                    src.request_epoch == RequestEpoch::Current && src.answered_epoch == AnsweredEpoch::Told,
                    sent.epoch,
                ),
            }),
            Msg::EpochEndReply { answer, .. } => Content::OffsetForLeaderEpochReply(match answer {
                Ok(end) => {
                    let told = end.epoch != UNDEFINED || end.end == UNDEFINED;
                    Ok(EpochReply { epoch: told.then_some(i32::from(end.epoch)), end_offset: i64::from(end.end) })
                }
                Err(refusal) => Err(KafkaError::from(refusal)),
            }),
            Msg::ListOffsets { sent, earliest } => Content::ListOffsets(OffsetRequest {
                timestamp: if earliest { OffsetSpec::Earliest } else { OffsetSpec::Latest },
                current_leader_epoch: carried(fenced, sent.epoch),
            }),
            Msg::ListOffsetsReply { answer, .. } => {
                Content::ListOffsetsReply(answer.map(i64::from).map_err(KafkaError::from))
            }
            Msg::AlterPartition { epoch, partition_epoch, isr, broker_epochs, broker_epoch, .. } => {
                let mut incarnations = BTreeMap::new();
                for member in members(isr) {
                    let known = broker_epochs[usize::from(member)];
                    incarnations.insert(name(member), if known == 0 { -1 } else { i64::from(known) });
                }
                Content::AlterPartition(AlterPartition {
                    broker_epoch: i64::from(broker_epoch),
                    leader_epoch: i32::from(epoch),
                    partition_epoch: i32::from(partition_epoch),
                    isr: incarnations,
                })
            }
            Msg::AlterPartitionReply { answer, .. } => Content::AlterPartitionReply(match answer {
                Ok(altered) => Ok(PartitionState {
                    leader: leader(altered.leader),
                    leader_epoch: i32::from(altered.epoch),
                    isr: set(altered.isr),
                    partition_epoch: i32::from(altered.partition_epoch),
                }),
                Err(refusal) => Err(KafkaError::from(refusal)),
            }),
            Msg::Register { .. } | Msg::Metadata { .. } => return None,
        })
    }

    /// Converts a log. Records are named `r0`, `r1` and so on, in order of first appearance.
    pub(super) fn log(&mut self, log: &Log) -> Vec<LogRecord> {
        let mut told = Vec::new();
        for (offset, record) in log.iter() {
            let next = self.records.len();
            let id = self.records.entry(record.id()).or_insert_with(|| parsed(&format!("r{next}"))).clone();
            told.push(LogRecord(i64::from(offset), i32::from(record.epoch()), id));
        }
        told
    }

    /// Returns the observable state of a future replica, or `None` if there is none or its disk is offline.
    fn future(&mut self, future: &Future) -> Option<FutureState> {
        if future.disk != Disk::Here {
            return None;
        }
        Some(FutureState { log: self.log(&future.log), high_watermark: i64::from(future.high) })
    }

    /// Returns the observable state of a broker, or `None` if it is down.
    pub(super) fn replica(&mut self, id: u8) -> Option<BrokerState> {
        let broker = *self.broker(id);
        if !broker.up {
            return None;
        }
        let leads = broker.role == ModelRole::Leader;
        let others = (0..self.brokers()).filter(|other| *other != id);
        let remote = others.map(|other| (name(other), i64::from(broker.remotes[usize::from(other)].end))).collect();
        // Brokers before KIP-101 have no epoch cache. The model maintains one anyway, but never reads it.
        let keeps = self.world.protocol.setting.rules(id).truncation != TruncationRule::HighWatermark;
        let cached = broker.epochs.iter().map(|(epoch, start)| EpochStart(i32::from(epoch), i64::from(start)));
        let epochs = if keeps { cached.collect() } else { Vec::new() };
        let pending = broker.in_flight.then_some(broker.pending).filter(|pending| leads && *pending != 0);
        let told = self.log(&broker.log);
        let future = self.future(&broker.future);
        // The trace states the log end offset only if it does not follow from the last record.
        let after = told.last().map_or(0, |last| last.0 + 1);
        let log_end = Some(i64::from(broker.log.end)).filter(|end| *end != after);
        Some(BrokerState {
            role: match broker.role {
                ModelRole::None => Role::None,
                ModelRole::Leader => Role::Leader,
                ModelRole::Follower => Role::Follower,
            },
            leader_epoch: i32::from(broker.leader_epoch),
            log: told,
            high_watermark: i64::from(broker.high),
            isr: leads.then(|| set(broker.isr)),
            remote: leads.then_some(remote),
            pending_isr: pending.map(set),
            epochs: Some(epochs),
            log_end,
            log_start: None,
            partition_epoch: Some(i32::from(broker.partition_epoch)),
            failed: Some(broker.entry.phase == Phase::Failed),
            future,
        })
    }
}

pub(super) fn name(id: u8) -> BrokerName {
    parsed(&text::broker(id))
}

pub(super) fn id_of(name: &BrokerName) -> Option<u8> {
    (0..4).find(|id| text::broker(*id) == name.as_str())
}

pub(super) fn set(brokers: u8) -> BTreeSet<BrokerName> {
    members(brokers).map(name).collect()
}

pub(super) fn leader(id: u8) -> Option<BrokerName> {
    (id != NOBODY).then(|| name(id))
}

pub(super) fn partition(image: &Image) -> PartitionChange {
    PartitionChange {
        replicas: None,
        leader: leader(image.leader),
        leader_epoch: i32::from(image.epoch),
        isr: set(image.isr),
        partition_epoch: Some(i32::from(image.partition_epoch)),
        elr: set(image.elr),
        recovering: image.recovering,
    }
}

pub(super) fn broker_change(image: &Image, broker: u8) -> BrokerChange {
    BrokerChange {
        broker: name(broker),
        broker_epoch: i64::from(image.broker_epochs[usize::from(broker)]),
        fenced: image.fenced & bit(broker) != 0,
        shutting_down: image.shutting & bit(broker) != 0,
    }
}

pub(super) fn controller(image: &Image) -> ControllerState {
    ControllerState {
        leader: leader(image.leader),
        leader_epoch: i32::from(image.epoch),
        partition_epoch: i32::from(image.partition_epoch),
        isr: set(image.isr),
        elr: set(image.elr),
        recovering: image.recovering,
    }
}
