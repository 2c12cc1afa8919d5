//! Incremental fetch sessions (KIP-227; Kafka's `FetchSession`).
//!
//! In a session, a response leaves out a partition that has no news. That affects verdicts: a client may lose the leader
//! epoch of its position when it processes an empty response, which Kafka would not have sent.

use std::collections::BTreeMap;

use kafka_protocol::ResponseError;
use kafka_protocol::messages::fetch_request::{FetchPartition, FetchTopic};
use kafka_protocol::messages::{FetchRequest, FetchResponse, TopicName};
use uuid::Uuid;

use super::Node;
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
    /// A request has either the name or the id of a topic.
    topics: BTreeMap<(TopicName, Uuid), BTreeMap<i32, Cached>>,
}

#[derive(Default)]
struct Cached {
    request: FetchPartition,
    /// The high watermark in this session's previous response.
    high_watermark: Option<i64>,
}

impl Session {
    /// Applies an incremental request, and returns the full list of partitions.
    fn update(&mut self, request: &FetchRequest) -> Vec<FetchTopic> {
        for topic in &request.topics {
            let cached = self.topics.entry((topic.topic.clone(), topic.topic_id)).or_default();
            for partition in &topic.partitions {
                cached.entry(partition.partition).or_default().request = partition.clone();
            }
        }
        for gone in &request.forgotten_topics_data {
            let cached = self.topics.entry((gone.topic.clone(), gone.topic_id)).or_default();
            cached.retain(|index, _| !gone.partitions.contains(index));
        }
        self.topics.retain(|_, cached| !cached.is_empty());
        let topics = self.topics.iter().map(|((name, id), cached)| {
            let partitions = cached.values().map(|partition| partition.request.clone()).collect();
            FetchTopic::default().with_topic(name.clone()).with_topic_id(*id).with_partitions(partitions)
        });
        topics.collect()
    }
}

pub fn fetch(node: &Node<'_>, request: &FetchRequest) -> FetchResponse {
    let refuse = |error: ResponseError| FetchResponse::default().with_error_code(error.code());
    let existing = lock(&node.shared.sessions).open.remove(&request.session_id);
    let mut session = match (request.session_epoch, existing) {
        (FINAL_EPOCH, _) => return node.fetch(request),
        (INITIAL_EPOCH, _) => Session::default(),
        (epoch, Some(session)) if epoch == session.next_epoch => session,
        (_, Some(_)) => return refuse(ResponseError::InvalidFetchSessionEpoch),
        (_, None) => return refuse(ResponseError::FetchSessionIdNotFound),
    };
    let mut response = node.fetch(&request.clone().with_topics(session.update(request)));
    response.responses.retain_mut(|topic| {
        let cached = session.topics.entry((topic.topic.clone(), topic.topic_id)).or_default();
        topic.partitions.retain(|data| {
            let previous = cached.entry(data.partition_index).or_default().high_watermark.replace(data.high_watermark);
            previous != Some(data.high_watermark)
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
