//! Reads Kafka's primitive types from untrusted bytes.

use crate::coordinator::records::{Fault, Part, RecordError, Uuid};

/// Selects how to treat bytes that Kafka reads but never writes, such as trailing bytes or repeated tags.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Strictness {
    /// They are an error.
    Canonical,
    /// They are read as Kafka reads them.
    AsKafka,
}

/// A cursor over a record's key or value.
///
/// Each method takes the field's name for use in errors.
#[derive(Debug)]
pub(in crate::coordinator::records) struct Reader<'a> {
    part: Part,
    /// The input, up to the end of the key or value. While a tagged field is being read, it ends with that field.
    bytes: &'a [u8],
    at: usize,
    is_strict: bool,
}

type Result<T> = std::result::Result<T, RecordError>;

impl<'a> Reader<'a> {
    pub(in crate::coordinator::records) fn new(part: Part, bytes: &'a [u8], strictness: Strictness) -> Self {
        Self { part, bytes, at: 0, is_strict: strictness == Strictness::Canonical }
    }

    fn left(&self) -> usize {
        self.bytes.len().saturating_sub(self.at)
    }

    fn malformed<T>(&self, field: &'static str, fault: Fault) -> Result<T> {
        Err(RecordError::Malformed { part: self.part, field, at: self.at, fault })
    }

    fn take(&mut self, field: &'static str, needed: usize) -> Result<&'a [u8]> {
        let end = self.at.checked_add(needed);
        match end.and_then(|end| self.bytes.get(self.at..end)) {
            Some(taken) => {
                self.at += needed;
                Ok(taken)
            }
            None => self.malformed(field, Fault::Truncated { needed, left: self.left() }),
        }
    }

    fn take_array<const N: usize>(&mut self, field: &'static str) -> Result<[u8; N]> {
        let mut array = [0; N];
        array.copy_from_slice(self.take(field, N)?);
        Ok(array)
    }

    pub(in crate::coordinator::records) fn int8(&mut self, field: &'static str) -> Result<i8> {
        self.take_array(field).map(i8::from_be_bytes)
    }

    pub(in crate::coordinator::records) fn int16(&mut self, field: &'static str) -> Result<i16> {
        self.take_array(field).map(i16::from_be_bytes)
    }

    pub(in crate::coordinator::records) fn int32(&mut self, field: &'static str) -> Result<i32> {
        self.take_array(field).map(i32::from_be_bytes)
    }

    pub(in crate::coordinator::records) fn int64(&mut self, field: &'static str) -> Result<i64> {
        self.take_array(field).map(i64::from_be_bytes)
    }

    pub(in crate::coordinator::records) fn uuid(&mut self, field: &'static str) -> Result<Uuid> {
        self.take_array(field).map(Uuid)
    }

    fn unsigned_varint(&mut self, field: &'static str) -> Result<u32> {
        let mut value = 0;
        for shift in [0, 7, 14, 21, 28] {
            let [byte] = self.take_array(field)?;
            if shift == 28 && byte > 0x0f && self.is_strict {
                break;
            }
            value |= u32::from(byte & 0x7f) << shift;
            if byte & 0x80 == 0 {
                return Ok(value);
            }
        }
        self.malformed(field, Fault::VarintTooLong)
    }

    /// Reads a string with a two-byte length.
    pub(in crate::coordinator::records) fn string(&mut self, field: &'static str) -> Result<String> {
        let string = self.nullable_string(field)?;
        self.not_null(field, string)
    }

    pub(in crate::coordinator::records) fn nullable_string(&mut self, field: &'static str) -> Result<Option<String>> {
        let length = self.int16(field)?;
        match usize::try_from(length) {
            Ok(length) => self.text(field, length).map(Some),
            Err(_) if length == -1 || !self.is_strict => Ok(None),
            Err(_) => self.malformed(field, Fault::ImpossibleLength { length: length.into(), left: self.left() }),
        }
    }

    /// An array with a length of four bytes.
    pub(in crate::coordinator::records) fn array<T>(
        &mut self,
        field: &'static str,
        mut element: impl FnMut(&mut Self) -> Result<T>,
    ) -> Result<Vec<T>> {
        let length = self.int32(field)?;
        let Ok(count) = u32::try_from(length) else {
            return self.malformed(field, Fault::ImpossibleLength { length: length.into(), left: self.left() });
        };
        (0..self.possible_length(field, count)?).map(|_| element(self)).collect()
    }

    pub(in crate::coordinator::records) fn compact_string(&mut self, field: &'static str) -> Result<String> {
        let string = self.compact_nullable_string(field)?;
        self.not_null(field, string)
    }

    pub(in crate::coordinator::records) fn compact_nullable_string(
        &mut self,
        field: &'static str,
    ) -> Result<Option<String>> {
        match self.compact_length(field)? {
            None => Ok(None),
            Some(length) if length > super::LONGEST_STRING => self.malformed(field, Fault::StringTooLong { length }),
            Some(length) => self.text(field, length).map(Some),
        }
    }

    pub(in crate::coordinator::records) fn compact_bytes(&mut self, field: &'static str) -> Result<Vec<u8>> {
        let length = self.compact_length(field)?;
        let length = self.not_null(field, length)?;
        self.take(field, length).map(<[u8]>::to_vec)
    }

    pub(in crate::coordinator::records) fn compact_array<T>(
        &mut self,
        field: &'static str,
        element: impl FnMut(&mut Self) -> Result<T>,
    ) -> Result<Vec<T>> {
        let array = self.compact_nullable_array(field, element)?;
        self.not_null(field, array)
    }

    pub(in crate::coordinator::records) fn compact_nullable_array<T>(
        &mut self,
        field: &'static str,
        mut element: impl FnMut(&mut Self) -> Result<T>,
    ) -> Result<Option<Vec<T>>> {
        // Nothing is reserved up front, so a corrupt count cannot cause a large allocation.
        self.compact_length(field)?.map(|count| (0..count).map(|_| element(self)).collect()).transpose()
    }

    /// Reads a nullable structure in a tagged field: 0 for null, or 1 followed by the fields.
    ///
    /// Kafka also reads any positive prefix as 1 and any negative one as 0, but never writes those.
    pub(in crate::coordinator::records) fn nullable_struct<T>(
        &mut self,
        field: &'static str,
        fields: impl FnOnce(&mut Self) -> Result<T>,
    ) -> Result<Option<T>> {
        match self.unsigned_varint(field)? {
            0 => Ok(None),
            1 => fields(self).map(Some),
            marker if self.is_strict => self.malformed(field, Fault::NoMarker { marker }),
            marker => (marker.cast_signed() > 0).then(|| fields(self)).transpose(),
        }
    }

    /// Reads the tagged fields at the end of a flexible structure. `known` either reads the field with the given tag
    /// and returns `true`, or returns `false` to have it skipped.
    pub(in crate::coordinator::records) fn tagged_fields(
        &mut self,
        mut known: impl FnMut(&mut Self, u32) -> Result<bool>,
    ) -> Result<()> {
        const FIELD: &str = "tagged fields";
        let count = self.unsigned_varint(FIELD)?;
        let mut lowest = 0;
        for _ in 0..count {
            let tag = self.unsigned_varint(FIELD)?;
            if u64::from(tag) < lowest && self.is_strict {
                return self.malformed(FIELD, Fault::TagOrder { tag });
            }
            lowest = u64::from(tag) + 1;
            let size = self.unsigned_varint(FIELD)?;
            // Kafka ignores the declared size of a field that it knows.
            if !self.is_strict && known(self, tag)? {
                continue;
            }
            let size = self.possible_length(FIELD, size)?;
            let whole = self.bytes;
            let end = self.at + size;
            self.bytes = &whole[..end];
            if self.is_strict && known(self, tag)? {
                self.end(FIELD)?;
            }
            self.bytes = whole;
            self.at = end;
        }
        Ok(())
    }

    /// Skips the tagged fields of a structure whose schema defines none.
    pub(in crate::coordinator::records) fn skip_tagged_fields(&mut self) -> Result<()> {
        self.tagged_fields(|_, _| Ok(false))
    }

    /// Fails if any input remains and the reader is strict.
    pub(in crate::coordinator::records) fn end(&self, field: &'static str) -> Result<()> {
        match self.left() {
            left @ 1.. if self.is_strict => self.malformed(field, Fault::LeftOver { left }),
            _ => Ok(()),
        }
    }

    fn text(&mut self, field: &'static str, length: usize) -> Result<String> {
        let at = self.at;
        let bytes = self.take(field, length)?;
        if !self.is_strict {
            return Ok(String::from_utf8_lossy(bytes).into_owned());
        }
        String::from_utf8(bytes.to_vec()).map_err(|_| RecordError::Malformed {
            part: self.part,
            field,
            at,
            fault: Fault::NotUtf8,
        })
    }

    fn compact_length(&mut self, field: &'static str) -> Result<Option<usize>> {
        match self.unsigned_varint(field)?.checked_sub(1) {
            None => Ok(None),
            Some(length) => self.possible_length(field, length).map(Some),
        }
    }

    /// Rejects a length above the number of remaining bytes. Every element takes at least one byte.
    fn possible_length(&self, field: &'static str, length: u32) -> Result<usize> {
        match usize::try_from(length) {
            Ok(possible) if possible <= self.left() => Ok(possible),
            _ => self.malformed(field, Fault::ImpossibleLength { length: length.into(), left: self.left() }),
        }
    }

    fn not_null<T>(&self, field: &'static str, value: Option<T>) -> Result<T> {
        value.map_or_else(|| self.malformed(field, Fault::Null), Ok)
    }
}
