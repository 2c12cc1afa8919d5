//! Checks a broker's responses. It reads the broker's records, and not its epoch cache.
//!
//! `response-matches-log` (P5-broker) requires that a response is true. `broker-checks-epochs` (P5-fenced) requires that it
//! is the one that KIP-320 chooses among the true ones.

use crate::broker::Broker;
use crate::cluster::Cluster;
use crate::log::{Epoch, EpochEnd, Kind, Offset, Record, UNDEFINED};
use crate::message::{Fetch, Fetched, Msg, NOBODY, Position, Refusal, Spec};
use crate::properties::{BROKER, FENCED};
use crate::{Setting, words};
use fencepost_engine::parts::breaches::{Breaches, require};

/// Checks the response to `request`. A consumer rarely lists the latest offset right after an election, so that request is
/// tried on each broker that validates a position.
pub(crate) fn check(setting: &Setting, cluster: &Cluster, request: Msg, sent: &[Msg], found: &mut Breaches) {
    check_response(setting, cluster, request, sent, found);
    if let Msg::EpochEnd(way, _, position) = request {
        let probe = Msg::ListOffsets(way, Spec::Latest, position.leader_epoch);
        check_response(setting, cluster, probe, &cluster.clone().receive(setting, probe).sends, found);
    }
}

fn check_response(setting: &Setting, cluster: &Cluster, request: Msg, sent: &[Msg], found: &mut Breaches) {
    let &[response] = sent else {
        return found.add(BROKER, format_args!("The request gets {} responses.", sent.len()));
    };
    let id = words::place(&request);
    let broker = cluster.broker(id);
    let is_true = match response {
        Msg::FetchReply(way, fetch, fetched) => {
            request == Msg::Fetch(way, fetch) && is_fetch_true(setting, (id, broker), fetch, fetched)
        }
        Msg::EpochEndReply(way, purpose, position, answer) => {
            let is_right = match answer {
                Ok((at, logs)) => logs.own == broker.log && is_end_true(setting, broker, position.epoch, at),
                Err(error) => is_error_true(broker, validated_epoch(setting, position), broker.leads, error),
            };
            request == Msg::EpochEnd(way, purpose, position) && is_right
        }
        Msg::ListOffsetsReply(way, spec, current, answer) => {
            let is_right = match answer {
                Ok(_) | Err(Refusal::OffsetNotAvailable) => is_listed_true(setting, broker, spec, answer),
                Err(error) => is_error_true(broker, current, broker.leads, error),
            };
            request == Msg::ListOffsets(way, spec, current) && is_right
        }
        _ => false,
    };
    let is_chosen = match response {
        Msg::FetchReply(_, fetch, fetched) => is_fetch_chosen(setting, (id, broker), fetch, fetched),
        Msg::EpochEndReply(_, _, position, Ok(_)) => {
            may_serve(broker, validated_epoch(setting, position), broker.leads)
        }
        Msg::ListOffsetsReply(_, _, current, Ok(_) | Err(Refusal::OffsetNotAvailable)) => {
            may_serve(broker, current, broker.leads)
        }
        _ => true,
    };
    let Broker { log, high, leader_epoch, .. } = broker;
    for (property, is_kept, fault) in
        [(BROKER, is_true, "does not match its log or role"), (FENCED, is_chosen, "KIP-320 does not give that request")]
    {
        require!(
            found,
            property,
            is_kept,
            "{} is in epoch {leader_epoch}, with log end {} and high watermark {high}. It can send a response that {fault}: {}.",
            words::broker(id),
            log.end(),
            words::message(&response)
        );
    }
}

/// The current leader epoch in the request that validates this position.
fn validated_epoch(setting: &Setting, position: Position) -> Epoch {
    if setting.fenced() { position.leader_epoch } else { UNDEFINED }
}

/// A broker serves only requests for its own epoch and role.
fn may_serve(broker: &Broker, current: Epoch, has_role: bool) -> bool {
    has_role && [UNDEFINED, broker.leader_epoch].contains(&current)
}

fn is_error_true(broker: &Broker, current: Epoch, has_role: bool, error: Refusal) -> bool {
    match error {
        Refusal::FencedLeaderEpoch => (0..broker.leader_epoch).contains(&current),
        Refusal::UnknownLeaderEpoch => current > broker.leader_epoch,
        Refusal::NotLeaderOrFollower => !has_role,
        _ => false,
    }
}

/// The first offset that the consumer must not read: it is not replicated, or its transaction is not decided.
fn readable_end(setting: &Setting, broker: &Broker) -> Offset {
    let kinds = |from: Offset| (from..broker.high).filter_map(|offset| Some(broker.log.get(offset)?.kind()));
    let is_open = |offset: &Offset| {
        kinds(*offset).next() == Some(Kind::Transactional)
            && !kinds(*offset).any(|kind| matches!(kind, Kind::Commit | Kind::Abort))
    };
    (0..broker.high).find(|offset| setting.bounds.read_committed && is_open(offset)).unwrap_or(broker.high)
}

/// The first offset whose record is from a later epoch, or the log end offset.
fn end_of(broker: &Broker, epoch: Epoch) -> Offset {
    broker.log.iter().find(|(_, record)| record.epoch() > epoch).map_or(broker.log.end(), |(offset, _)| offset)
}

fn serves_fetches(setting: &Setting, (id, broker): (u8, &Broker)) -> bool {
    broker.leads || id == setting.bounds.preferred
}

fn is_fetch_true(setting: &Setting, (id, broker): (u8, &Broker), fetch: Fetch, fetched: Fetched) -> bool {
    let has_topic = [NOBODY, broker.topic].contains(&fetch.topic);
    let is_in_range = fetch.offset <= broker.log.end();
    match fetched {
        Fetched::Records { log, high, to, ghost } => {
            let is_own = (log, high, ghost) == (broker.log, broker.high, (broker.topic, broker.leader_epoch));
            let end = readable_end(setting, broker);
            // A response may stop early, but the consumer must advance.
            has_topic && is_in_range && is_own && (to == end || (fetch.offset + 1..end).contains(&to))
        }
        Fetched::Preferred(replica) => has_topic && ![id, NOBODY].contains(&replica),
        Fetched::Error(Refusal::UnknownTopicId) => !has_topic,
        Fetched::Error(Refusal::OffsetOutOfRange) => has_topic && !is_in_range,
        Fetched::Error(Refusal::LogTruncation) => {
            let is_last = |record: Record| record.epoch() == fetch.last_epoch;
            let has_position = fetch.offset == 0 || broker.log.get(fetch.offset - 1).is_some_and(is_last);
            has_topic && fetch.last_epoch != UNDEFINED && !has_position
        }
        Fetched::Error(Refusal::UnknownLeaderEpoch) if fetch.last_epoch > broker.leader_epoch => true,
        Fetched::Error(error) => {
            is_error_true(broker, fetch.leader_epoch, serves_fetches(setting, (id, broker)), error)
        }
    }
}

fn is_fetch_chosen(setting: &Setting, (id, broker): (u8, &Broker), fetch: Fetch, fetched: Fetched) -> bool {
    let may_answer = may_serve(broker, fetch.leader_epoch, serves_fetches(setting, (id, broker)));
    match fetched {
        Fetched::Records { to, .. } => may_answer && to == readable_end(setting, broker),
        Fetched::Preferred(replica) => {
            may_answer && fetch.offset <= broker.log.end() && broker.leads && replica == setting.bounds.preferred
        }
        Fetched::Error(Refusal::OffsetOutOfRange) => may_answer,
        Fetched::Error(Refusal::LogTruncation) => may_answer && end_of(broker, fetch.last_epoch) < fetch.offset,
        Fetched::Error(_) => true,
    }
}

fn is_end_true(setting: &Setting, broker: &Broker, epoch: Epoch, at: EpochEnd) -> bool {
    if setting.bounds.old_format || !(0..=broker.leader_epoch).contains(&epoch) {
        return at == EpochEnd::UNDEFINED;
    }
    // The response names the epoch of the last record before the end, unless the requested epoch is still running.
    let last = broker.log.get(at.end - 1).filter(|_| epoch < broker.leader_epoch);
    at.end == end_of(broker, epoch) && at.epoch == last.map_or(epoch, Record::epoch)
}

fn is_listed_true(setting: &Setting, broker: &Broker, spec: Spec, answer: Result<(Offset, Epoch), Refusal>) -> bool {
    // While records of earlier epochs are above the high watermark, an earlier leader may have listed a higher end (KIP-207).
    let is_settled = end_of(broker, broker.leader_epoch - 1) <= broker.high;
    let (offset, epoch) = match answer {
        Ok(listed) => listed,
        Err(error) => return error != Refusal::OffsetNotAvailable || spec != Spec::Earliest && !is_settled,
    };
    let end = readable_end(setting, broker);
    let record = match spec {
        Spec::Earliest => Some(0),
        Spec::Latest => None,
        Spec::At(time) => {
            (0..end).find(|at| broker.log.get(*at).is_some_and(|record| 10 * record.epoch() + at >= time))
        }
    };
    match record {
        Some(at) => {
            (offset, epoch)
                == (at, setting.bounds.visible(broker.log.get(at).map_or(broker.leader_epoch, Record::epoch)))
        }
        None => is_settled && (offset, epoch) == (end, broker.leader_epoch),
    }
}
