//! `TxnOffsetCommit` version 6 (KIP-1319), which `kafka-protocol` 0.18 lacks.
//!
//! The request is that of version 5 with topic ids instead of names. The response has the layout of `OffsetCommit`
//! version 10.

use bytes::{BufMut, Bytes, BytesMut};
use kafka_protocol::messages::{OffsetCommitRequest, OffsetCommitResponse, TxnOffsetCommitRequest};
use kafka_protocol::protocol::{Encodable, Request};
use uuid::Uuid;

use super::Client;
use super::error::Result;
use crate::codec::{self, CodecError};

const VERSION: i16 = 6;
const NO_TAGGED_FIELDS: u8 = 0;

impl Client {
    /// `topic_ids` has the id of each topic in `request`.
    pub(crate) fn txn_offset_commit_v6(
        &self,
        broker: &str,
        request: &TxnOffsetCommitRequest,
        topic_ids: &[Uuid],
    ) -> Result<OffsetCommitResponse> {
        self.with_connection(broker, |connection| {
            let key = TxnOffsetCommitRequest::KEY;
            connection.versions.choose(key, VERSION..=VERSION)?;
            connection.exchange(
                key,
                VERSION,
                |id| encode(request, topic_ids, id),
                |frame, id| codec::decode_response::<OffsetCommitRequest>(frame, 10, id),
            )
        })
    }
}

fn encode(
    request: &TxnOffsetCommitRequest,
    topic_ids: &[Uuid],
    correlation_id: i32,
) -> std::result::Result<Bytes, CodecError> {
    assert_eq!(request.topics.len(), topic_ids.len());
    let mut frame = BytesMut::from(codec::encode_request(&request.clone().with_topics(Vec::new()), 5, correlation_id)?);
    // The frame ends with one byte for the empty array of topics and one for the tagged fields.
    frame.truncate(frame.len() - 2);
    put_array_length(&mut frame, topic_ids.len());
    for (topic, id) in request.topics.iter().zip(topic_ids) {
        frame.put_slice(id.as_bytes());
        put_array_length(&mut frame, topic.partitions.len());
        for partition in &topic.partitions {
            partition.encode(&mut frame, 5).map_err(|error| CodecError::Unencodable(error.to_string()))?;
        }
        frame.put_u8(NO_TAGGED_FIELDS);
    }
    frame.put_u8(NO_TAGGED_FIELDS);
    let size =
        i32::try_from(frame.len() - size_of::<i32>()).map_err(|error| CodecError::Unencodable(error.to_string()))?;
    let mut start = &mut frame[..];
    start.put_i32(size);
    start.put_i16(TxnOffsetCommitRequest::KEY);
    start.put_i16(VERSION);
    Ok(frame.freeze())
}

/// A compact array starts with its length plus one, as an unsigned varint.
fn put_array_length(frame: &mut BytesMut, length: usize) {
    let mut rest = length + 1;
    while rest >= 0x80 {
        frame.put_u8(rest.to_le_bytes()[0] | 0x80);
        rest >>= 7;
    }
    frame.put_u8(rest.to_le_bytes()[0]);
}
