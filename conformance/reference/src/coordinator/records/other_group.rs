//! The records of share groups (KIP-932) and streams groups (KIP-1071). Only their keys are read.

use super::{EncodedRecord, Part, Reader, Result, Strictness, read_group_id};

const SHARE_KINDS: std::ops::RangeInclusive<i16> = 10..=15;
const STREAMS_KINDS: std::ops::RangeInclusive<i16> = 17..=23;
/// `ShareGroupMetadataKey` and `StreamsGroupMetadataKey`. Their tombstones delete the group.
const METADATA_KINDS: [i16; 2] = [11, 17];

/// A record that creates, changes or deletes a share group or a streams group.
#[derive(Debug)]
pub(crate) struct OtherGroupRecord {
    pub(crate) group_id: String,
    pub(crate) deletes_group: bool,
}

impl OtherGroupRecord {
    /// Returns `None` for a record of another kind, and for a tombstone that removes only a part of its group.
    pub(crate) fn decode(record: &EncodedRecord) -> Result<Option<Self>> {
        let mut key = Reader::new(Part::Key, &record.key, Strictness::AsKafka);
        let (kind, deletes_group) = (key.int16("kind")?, record.value.is_none());
        let is_other = SHARE_KINDS.contains(&kind) || STREAMS_KINDS.contains(&kind);
        if !is_other || (deletes_group && !METADATA_KINDS.contains(&kind)) {
            return Ok(None);
        }
        Ok(Some(Self { group_id: read_group_id(&mut key)?, deletes_group }))
    }
}
