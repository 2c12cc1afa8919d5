//! The record of a classic group (Kafka's `GroupMetadataKey` and `GroupMetadataValue`).
//!
//! The coordinator serves no classic groups, but a log can contain them. The whole record is validated, and only the part
//! that affects loading is kept.

use super::{EncodedRecord, Part, Reader, RecordError, Result, Strictness, kind, read_group_id, read_key};

/// The highest version of the value, and the only one with compact types and tagged fields.
const FLEXIBLE_VERSION: i16 = 4;

/// What a record says about its classic group.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ClassicGroupState {
    /// The record is a tombstone.
    Deleted,
    /// The group has no protocol type and no members; it only holds offsets (`ClassicGroup#isSimpleGroup`).
    Simple,
    /// The group has or had members.
    Managed,
}

/// A decoded record of kind 2.
#[derive(Debug)]
pub(crate) struct ClassicGroupRecord {
    pub(crate) group_id: String,
    pub(crate) state: ClassicGroupState,
}

impl ClassicGroupRecord {
    /// Decodes a record. Returns `None` if it is of another kind.
    pub(crate) fn decode(record: &EncodedRecord) -> Result<Option<Self>> {
        let mut key = Reader::new(Part::Key, &record.key, Strictness::AsKafka);
        if key.int16("kind")? != kind::CLASSIC_GROUP_METADATA {
            return Ok(None);
        }
        let group_id = read_key(key, read_group_id)?;
        let state = record.value.as_deref().map_or(Ok(ClassicGroupState::Deleted), read_state)?;
        Ok(Some(Self { group_id, state }))
    }
}

fn read_state(bytes: &[u8]) -> Result<ClassicGroupState> {
    let reader = &mut Reader::new(Part::Value, bytes, Strictness::AsKafka);
    let version = reader.int16("version")?;
    if !(0..=FLEXIBLE_VERSION).contains(&version) {
        return Err(RecordError::UnknownVersion { kind: kind::CLASSIC_GROUP_METADATA, version });
    }
    let protocol_type = string(reader, version, "ProtocolType")?;
    reader.int32("Generation")?;
    nullable_string(reader, version, "Protocol")?;
    nullable_string(reader, version, "Leader")?;
    if version >= 2 {
        reader.int64("CurrentStateTimestamp")?;
    }
    let members = skip_array(reader, version, "Members", |reader| skip_member(reader, version))?;
    skip_tagged_fields(reader, version)?;
    reader.end("end of the value")?;
    Ok(if protocol_type.is_empty() && members == 0 { ClassicGroupState::Simple } else { ClassicGroupState::Managed })
}

fn skip_member(reader: &mut Reader<'_>, version: i16) -> Result<()> {
    string(reader, version, "MemberId")?;
    if version >= 3 {
        nullable_string(reader, version, "GroupInstanceId")?;
    }
    string(reader, version, "ClientId")?;
    string(reader, version, "ClientHost")?;
    if version >= 1 {
        reader.int32("RebalanceTimeout")?;
    }
    reader.int32("SessionTimeout")?;
    for field in ["Subscription", "Assignment"] {
        skip_array(reader, version, field, |reader| reader.int8(field).map(drop))?;
    }
    skip_tagged_fields(reader, version)
}

fn string(reader: &mut Reader<'_>, version: i16, field: &'static str) -> Result<String> {
    if version == FLEXIBLE_VERSION { reader.compact_string(field) } else { reader.string(field) }
}

fn nullable_string(reader: &mut Reader<'_>, version: i16, field: &'static str) -> Result<Option<String>> {
    if version == FLEXIBLE_VERSION { reader.compact_nullable_string(field) } else { reader.nullable_string(field) }
}

/// Returns the number of elements.
fn skip_array<'a>(
    reader: &mut Reader<'a>,
    version: i16,
    field: &'static str,
    element: impl FnMut(&mut Reader<'a>) -> Result<()>,
) -> Result<usize> {
    let elements =
        if version == FLEXIBLE_VERSION { reader.compact_array(field, element) } else { reader.array(field, element) };
    Ok(elements?.len())
}

fn skip_tagged_fields(reader: &mut Reader<'_>, version: i16) -> Result<()> {
    if version == FLEXIBLE_VERSION { reader.skip_tagged_fields() } else { Ok(()) }
}
