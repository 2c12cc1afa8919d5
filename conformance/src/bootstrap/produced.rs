//! Varies the fields of a record that a trace leaves open, and checks that the broker returns them unchanged.

use std::collections::BTreeMap;

use fencepost_reference::storage::names::Millis;
use fencepost_reference::storage::record::{Header, Record};
use kafka_protocol::messages::produce_response::PartitionProduceResponse;

use super::client::error::{Error, Result};

/// The time to add to the timestamp of a batch's record. The result is neither ascending nor descending.
pub(super) fn delay_ms(index: i64) -> i64 {
    (7 + 13 * index) % 23
}

/// The key of a record whose trace has no keys.
pub(super) fn key(offset: i64) -> Vec<u8> {
    format!("key-{offset}").into_bytes()
}

/// Headers that identify a record. They are not sorted, repeat a key, and have a null and an empty value.
pub(super) fn headers(identity: &[u8]) -> Vec<Header> {
    let all = [("record", Some(identity)), ("flag", None), ("record", Some(&[][..]))];
    all.map(|(key, value)| Header { key: key.to_owned(), value: value.map(<[u8]>::to_vec) }).into()
}

/// The failure of a fetch whose record at this offset of the trace has changed.
pub(super) fn changed(field: &str, offset: i64) -> Error {
    Error::Response(format!("(the broker changed the {field} of the record at offset {offset})"))
}

/// The records that the broker has acknowledged, by its offsets. Each has the log append time of its response, or -1.
#[derive(Default)]
pub(super) struct Produced(BTreeMap<i64, (Record, Millis)>);

impl Produced {
    pub(super) fn len(&self) -> usize {
        self.0.len()
    }

    pub(super) fn has_append_time(&self) -> bool {
        self.0.values().any(|(_, appended_at)| appended_at.0 > 0)
    }

    pub(super) fn add(&mut self, response: &PartitionProduceResponse, records: Vec<Record>) {
        for (offset, record) in (response.base_offset..=i64::MAX).zip(records) {
            // A retry gets the offsets of its first attempt, whose records stay.
            self.0.entry(offset).or_insert((record, Millis(response.log_append_time_ms)));
        }
    }

    /// The replayer compares the key and the value, and describes a difference in those better.
    pub(super) fn check(&self, fetched: &Record, trace_offset: i64) -> Result<()> {
        let Some((produced, appended_at)) = self.0.get(&fetched.offset.0) else { return Ok(()) };
        // A broker may insist on `LogAppendTime`.
        let has_append_time = appended_at.0 > 0 && fetched.timestamp == *appended_at;
        if (&produced.key, &produced.value) != (&fetched.key, &fetched.value) {
            Ok(())
        } else if produced.timestamp != fetched.timestamp && !has_append_time {
            Err(changed("timestamp", trace_offset))
        } else if produced.headers != fetched.headers {
            Err(changed("headers", trace_offset))
        } else {
            Ok(())
        }
    }
}
