//! Incremental fetch sessions (KIP-227; Kafka's `FetchSession`), for one partition.
//!
//! In a session, a response leaves out a partition that has no news. That affects verdicts: a client may lose the leader
//! epoch of its position when it processes an empty response, which Kafka would not have sent.

use std::collections::BTreeMap;

use kafka_protocol::ResponseError;
use kafka_protocol::messages::fetch_request::FetchTopic;
use kafka_protocol::messages::{FetchRequest, FetchResponse};

use super::partition::{Node, exists};
use crate::serve::player::lock;

const INITIAL_EPOCH: i32 = 0;
const FINAL_EPOCH: i32 = -1;
const SESSIONS_LIMIT: usize = 100;

#[derive(Default)]
pub(super) struct Sessions {
    open: BTreeMap<i32, Session>,
    last_id: i32,
}

#[derive(Default)]
struct Session {
    next_epoch: i32,
    topics: Vec<FetchTopic>,
    /// The high watermark in this session's previous response.
    high_watermark: Option<i64>,
}

pub(super) fn fetch(node: &Node<'_>, request: &FetchRequest) -> FetchResponse {
    let refuse = |error: ResponseError| FetchResponse::default().with_error_code(error.code());
    let existing = lock(&node.shared.sessions).open.remove(&request.session_id);
    let mut session = match (request.session_epoch, existing) {
        (FINAL_EPOCH, _) => return node.fetch(request),
        (INITIAL_EPOCH, _) => Session::default(),
        (epoch, Some(session)) if epoch == session.next_epoch => session,
        (_, Some(_)) => return refuse(ResponseError::InvalidFetchSessionEpoch),
        (_, None) => return refuse(ResponseError::FetchSessionIdNotFound),
    };
    if !request.topics.is_empty() {
        session.topics.clone_from(&request.topics);
    }
    if request.forgotten_topics_data.iter().any(|gone| gone.partitions.iter().any(|&index| exists(&gone.topic, index)))
    {
        (session.topics, session.high_watermark) = (Vec::new(), None);
    }
    let mut response = node.fetch(&request.clone().with_topics(session.topics.clone()));
    response.responses.retain_mut(|topic| {
        topic.partitions.retain(|data| {
            session.high_watermark.replace(data.high_watermark) != Some(data.high_watermark)
                || data.records.as_ref().is_some_and(|records| !records.is_empty())
                || data.error_code != 0
                || data.diverging_epoch.end_offset >= 0
                || data.preferred_read_replica.0 >= 0
        });
        !topic.partitions.is_empty()
    });

    let mut sessions = lock(&node.shared.sessions);
    response.session_id = request.session_id;
    if request.session_epoch == INITIAL_EPOCH {
        sessions.last_id = sessions.last_id.saturating_add(1);
        response.session_id = sessions.last_id;
    }
    if sessions.open.len() == SESSIONS_LIMIT {
        sessions.open.pop_first();
    }
    session.next_epoch = request.session_epoch.checked_add(1).unwrap_or(1);
    sessions.open.insert(response.session_id, session);
    response
}
