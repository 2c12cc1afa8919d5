//! The model's states, messages and records in the types of a trace.

use fencepost_consumer::client::{State as PositionState, Thrown};
use fencepost_consumer::log::{Epoch, Epochs, Kind, Log, Offset, Record, UNDEFINED};
use fencepost_consumer::message::{Fetched, Msg, NOBODY, Spec};
use fencepost_consumer::words;
use fencepost_engine::harness::goal_list::parsed;
use fencepost_fixtures::KafkaError;
use fencepost_fixtures::consumer::messages::{Aborted, EpochReply, EpochRequest, OffsetReply, OffsetRequest, Records};
use fencepost_fixtures::consumer::observed::{Exception, FetchState, OutOfRange, Truncated};
use fencepost_fixtures::consumer::{
    BrokerState, CONSUMER as PLACE, ConsumerState, Content, EpochEnd as Divergent, EpochStart, Fetch as FetchRequest,
    LogRecord, Message, OffsetSpec, Position as Place, Role,
};
use fencepost_fixtures::names::{BrokerName, RecordName};
use fencepost_fixtures::variants::EpochMemory;

use super::{NOTHING, Rendering};

impl Rendering<'_> {
    pub(super) fn replica(&self, id: u8) -> BrokerState {
        let broker = self.broker(id);
        BrokerState {
            role: match broker.leads {
                true => Role::Leader,
                false if broker.leader_epoch == UNDEFINED => Role::None,
                false => Role::Follower,
            },
            leader_epoch: i32::from(broker.leader_epoch),
            log: self.records(broker.log, 0, broker.log.end()),
            high_watermark: i64::from(broker.high),
            epochs: Some(epochs(&broker.epochs)),
            topic_id: topic_id(broker.topic),
        }
    }

    pub(super) fn consumer(&self) -> ConsumerState {
        let client = self.client();
        let at = client.position;
        // The model starts at the committed offset. A real consumer fetches that offset in its first poll.
        let before_first_poll = self.choices.is_empty() && self.world.protocol.setting.bounds.start.read == 0;
        let fetch_state = match client.state {
            PositionState::Fetching | PositionState::AwaitValidation if before_first_poll => FetchState::Initializing,
            PositionState::Initializing => FetchState::Initializing,
            PositionState::Fetching => FetchState::Fetching,
            PositionState::AwaitReset => FetchState::AwaitReset,
            PositionState::AwaitValidation => FetchState::AwaitValidation,
        };
        let remembers = self.world.protocol.setting.rules.memory != EpochMemory::LastRecord;
        let mut state = ConsumerState {
            fetch_state,
            offset: None,
            offset_epoch: None,
            leader: None,
            leader_epoch: None,
            history: remembers.then(|| epochs(&client.history)),
        };
        if fetch_state.has_position() {
            state.offset = Some(i64::from(at.offset));
            state.offset_epoch = known(at.epoch);
            state.leader = (at.leader != NOBODY).then(|| name(at.leader));
            state.leader_epoch = known(at.leader_epoch);
        }
        state
    }

    pub(super) fn message(&self, msg: &Msg) -> Result<Message, String> {
        let setting = &self.world.protocol.setting;
        let said = |epoch: Epoch| if setting.fenced() { i32::from(epoch) } else { -1 };
        let content = match msg {
            Msg::Fetch(_, fetch) => Content::Fetch(FetchRequest {
                offset: i64::from(fetch.offset),
                current_leader_epoch: i32::from(fetch.leader_epoch),
                last_epoch: known(fetch.last_epoch),
                topic_id: topic_id(if fetch.topic == NOBODY { 0 } else { fetch.topic }),
            }),
            Msg::EpochEnd(_, _, sent) => Content::OffsetForLeaderEpoch(EpochRequest {
                epoch: i32::from(sent.epoch),
                current_leader_epoch: said(sent.leader_epoch),
            }),
            Msg::ListOffsets(_, spec, epoch) => {
                let timestamp = match spec {
                    Spec::Earliest => OffsetSpec::Earliest,
                    Spec::Latest => OffsetSpec::Latest,
                    Spec::At(time) => OffsetSpec::Timestamp(i64::from(*time)),
                };
                Content::ListOffsets(OffsetRequest { timestamp, current_leader_epoch: i32::from(*epoch) })
            }
            Msg::FetchReply(way, fetch, fetched) => {
                Content::FetchReply(self.fetched(way.broker, fetch.offset, fetched))
            }
            Msg::EpochEndReply(_, _, _, answer) => {
                let reply =
                    answer.map(|(at, _)| EpochReply { epoch: i32::from(at.epoch), end_offset: i64::from(at.end) });
                Content::OffsetForLeaderEpochReply(reply.map_err(KafkaError::from))
            }
            Msg::ListOffsetsReply(_, _, _, answer) => {
                let reply =
                    answer.map(|(offset, epoch)| OffsetReply { offset: i64::from(offset), epoch: i32::from(epoch) });
                Content::ListOffsetsReply(reply.map_err(KafkaError::from))
            }
            Msg::Metadata(_) => return Err("a trace cannot contain metadata as a message".to_owned()),
        };
        let to = if content.is_reply() { parsed(PLACE) } else { name(words::place(msg)) };
        Ok(Message { to, content })
    }

    fn fetched(&self, broker: u8, from: Offset, fetched: &Fetched) -> Result<Records, KafkaError> {
        match fetched {
            Fetched::Records { log, high, to, .. } => {
                let aborts = |(offset, record): &(Offset, Record)| {
                    record.kind() == Kind::Transactional && log.outcome(*offset) == Some(Kind::Abort)
                };
                let sent = log.iter().filter(|(offset, _)| (from..*to).contains(offset));
                let read_committed = self.world.protocol.setting.bounds.read_committed;
                let aborted = sent
                    .filter(|one| read_committed && aborts(one))
                    .map(|(offset, _)| Aborted(parsed("p"), i64::from(offset)));
                Ok(Records {
                    records: self.records(*log, from, *to),
                    high_watermark: i64::from(*high),
                    aborted: aborted.collect(),
                    preferred_replica: None,
                })
            }
            Fetched::Preferred(replica) => Ok(Records {
                records: Vec::new(),
                high_watermark: i64::from(self.broker(broker).high),
                aborted: Vec::new(),
                preferred_replica: Some(name(*replica)),
            }),
            Fetched::Error(refusal) => Err(KafkaError::from(*refusal)),
        }
    }

    pub(super) fn records(&self, log: Log, from: Offset, to: Offset) -> Vec<LogRecord> {
        log.iter()
            .filter(|(offset, _)| (from..to).contains(offset))
            .map(|(offset, one)| self.record(offset, one))
            .collect()
    }

    pub(super) fn record(&self, offset: Offset, record: Record) -> LogRecord {
        let epoch = self.world.protocol.setting.bounds.visible(record.epoch());
        let producer = (record.kind() != Kind::Plain).then(|| parsed("p"));
        LogRecord { offset: i64::from(offset), epoch: i32::from(epoch), id: record_name(offset, record), producer }
    }
}

pub(super) fn record_name(offset: Offset, record: Record) -> RecordName {
    match record.kind() {
        Kind::Commit => parsed("commit"),
        Kind::Abort => parsed("abort"),
        Kind::Plain | Kind::Transactional => {
            let topic = if record.topic() == 1 { "n" } else { "r" };
            parsed(&format!("{topic}{}-{offset}", record.epoch()))
        }
    }
}

pub(super) fn place(offset: Offset, epoch: Epoch) -> Place {
    Place { offset: i64::from(offset), epoch: known(epoch) }
}

pub(super) fn known(epoch: Epoch) -> Option<i32> {
    (epoch != UNDEFINED).then_some(i32::from(epoch))
}

pub(super) fn topic_id(topic: u8) -> u16 {
    u16::from(topic) + 1
}

pub(super) fn epochs(all: &Epochs) -> Vec<EpochStart> {
    all.iter().map(|(epoch, start)| EpochStart(i32::from(epoch), i64::from(start))).collect()
}

pub(super) fn exception(thrown: Thrown) -> Result<Exception, String> {
    Ok(match thrown {
        Thrown::Truncation(offset, _, parts) => {
            let divergent = Divergent { epoch: i32::from(parts.epoch), end_offset: i64::from(parts.end) };
            let divergent = (parts.end != UNDEFINED).then_some(divergent);
            Exception::LogTruncation(Truncated { offset: i64::from(offset), divergent })
        }
        Thrown::OutOfRange(offset) => Exception::OffsetOutOfRange(OutOfRange { offset: i64::from(offset) }),
        Thrown::NoOffset => Exception::NoOffset(NOTHING),
        Thrown::EpochError(_) => return Err("the trace format has no exception for a leader epoch error".to_owned()),
    })
}

pub(super) fn name(id: u8) -> BrokerName {
    parsed(&words::broker(id))
}
