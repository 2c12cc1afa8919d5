//! A consumer's request with its response. Reports show these to explain a verdict, which never depends on them.

use fencepost_fixtures::names::BrokerName;
use fencepost_reference::client::message::{Answer, Question, ReadError};
use fencepost_reference::client::names::LeaderEpoch;
use fencepost_reference::replica::error::ErrorCode;
use fencepost_reference::replica::message::OffsetSpec;

pub(super) const OUT_OF_RANGE: ReadError = ReadError::Kafka(ErrorCode::OffsetOutOfRange);

#[derive(Clone, Debug)]
pub struct Exchange {
    pub(super) step: usize,
    pub(super) broker: BrokerName,
    pub(super) request: Question,
    pub response: Answer,
}

impl Exchange {
    /// False if the broker refused the request without looking at its log.
    pub(super) fn shows_the_log(&self) -> bool {
        matches!(error_of(&self.response), None | Some(OUT_OF_RANGE))
    }

    pub(super) fn is_empty_fetch(&self) -> bool {
        matches!(&self.response, Answer::Fetched(Ok(fetched)) if fetched.records.is_empty() && fetched.preferred.is_none())
    }

    pub(super) fn repeats(&self, other: &Self) -> bool {
        (&self.broker, self.request, &self.response) == (&other.broker, other.request, &other.response)
    }

    /// True if both ask the same broker for the same thing. Many clients leave out the current leader epoch.
    pub(super) fn asks_the_same(&self, other: &Self) -> bool {
        self.broker == other.broker
            && match (self.request, other.request) {
                (Question::Fetch(one), Question::Fetch(other)) => one.offset == other.offset,
                (Question::EpochEnd(one), Question::EpochEnd(other)) => one.epoch == other.epoch,
                (Question::Offset(one), Question::Offset(other)) => one.spec == other.spec,
                _ => false,
            }
    }

    pub(super) fn describe_request(&self) -> String {
        let request = match self.request {
            Question::Fetch(fetch) => format!("Fetch (offset {})", fetch.offset),
            Question::EpochEnd(request) => format!("OffsetsForLeaderEpoch (epoch {})", request.epoch.0),
            Question::Offset(request) => match request.spec {
                OffsetSpec::Earliest => "ListOffsets (earliest)".to_owned(),
                OffsetSpec::Latest => "ListOffsets (latest)".to_owned(),
                OffsetSpec::Timestamp(time) => format!("ListOffsets (timestamp {})", time.0),
            },
        };
        format!("{request} to {}", self.broker)
    }

    pub(super) fn describe_response(&self) -> String {
        match &self.response {
            Answer::Fetched(Ok(fetched)) => match fetched.records.as_slice() {
                [] if fetched.preferred.is_some() => "use the preferred replica".to_owned(),
                [] => "no records".to_owned(),
                [only] => format!("offset {}", only.offset),
                [first, .., last] => format!("offsets {} to {}", first.offset, last.offset),
            },
            Answer::EpochEnd(Ok(end)) => format!("epoch {} ends at offset {}", end.epoch.0, end.end_offset),
            Answer::Offset(Ok(found)) => format!("offset {}", found.offset),
            Answer::Fetched(Err(error)) | Answer::EpochEnd(Err(error)) | Answer::Offset(Err(error)) => {
                error.to_string()
            }
        }
    }
}

pub fn error_of(response: &Answer) -> Option<ReadError> {
    match response {
        Answer::Fetched(Err(error)) | Answer::EpochEnd(Err(error)) | Answer::Offset(Err(error)) => Some(*error),
        _ => None,
    }
}

pub(super) fn refusal(request: &Question, error: ErrorCode) -> Answer {
    match request {
        Question::Fetch(_) => Answer::Fetched(Err(error.into())),
        Question::EpochEnd(_) => Answer::EpochEnd(Err(error.into())),
        Question::Offset(_) => Answer::Offset(Err(error.into())),
    }
}

pub(super) fn current_leader_epoch(request: &Question) -> Option<LeaderEpoch> {
    match request {
        Question::Fetch(request) => request.current_leader_epoch,
        Question::EpochEnd(request) => request.current_leader_epoch,
        Question::Offset(request) => request.current_leader_epoch,
    }
}

pub(super) fn without_leader_epoch(mut request: Question) -> Question {
    match &mut request {
        Question::Fetch(request) => request.current_leader_epoch = None,
        Question::EpochEnd(request) => request.current_leader_epoch = None,
        Question::Offset(request) => request.current_leader_epoch = None,
    }
    request
}
