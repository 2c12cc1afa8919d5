//! Reads big-endian integers, and reads and writes zig-zag varints (docs/protocols/compaction.md 1.3; Kafka's
//! `ByteUtils#readVarint`, `#readVarlong`).

use super::error::{BatchError, Fault};

/// The maximum encoded size of a 32-bit varint.
pub(crate) const MAX_VARINT_BYTES: usize = 5;
/// The maximum encoded size of a 64-bit varint.
pub(crate) const MAX_VARLONG_BYTES: usize = 10;

/// A read position in a byte slice.
#[derive(Debug, Clone)]
pub struct Cursor<'a> {
    bytes: &'a [u8],
    position: usize,
}

impl<'a> Cursor<'a> {
    /// Creates a cursor at the start of `bytes`.
    #[must_use]
    pub const fn new(bytes: &'a [u8]) -> Self {
        Self { bytes, position: 0 }
    }

    /// The number of bytes read so far.
    #[must_use]
    pub(crate) const fn position(&self) -> usize {
        self.position
    }

    /// The number of unread bytes.
    #[must_use]
    pub(crate) const fn left(&self) -> usize {
        self.bytes.len().saturating_sub(self.position)
    }

    /// Creates an error at the current position.
    #[must_use]
    pub(crate) const fn fault(&self, fault: Fault) -> BatchError {
        BatchError::new(self.position, fault)
    }

    /// Reads the next `count` bytes. Fails if fewer are left.
    pub(crate) fn take(&mut self, count: usize) -> Result<&'a [u8], BatchError> {
        let rest = self.bytes.get(self.position..).unwrap_or_default();
        let taken =
            rest.get(..count).ok_or_else(|| self.fault(Fault::Truncated { needed: count, left: rest.len() }))?;
        self.position += count;
        Ok(taken)
    }

    fn array<const N: usize>(&mut self) -> Result<[u8; N], BatchError> {
        let taken = self.take(N)?;
        let mut array = [0; N];
        array.copy_from_slice(taken);
        Ok(array)
    }

    /// Reads a signed byte.
    pub(crate) fn i8(&mut self) -> Result<i8, BatchError> {
        self.array().map(i8::from_be_bytes)
    }

    /// Reads a big-endian `i16`.
    pub(crate) fn i16(&mut self) -> Result<i16, BatchError> {
        self.array().map(i16::from_be_bytes)
    }

    /// Reads a big-endian `i32`.
    pub(crate) fn i32(&mut self) -> Result<i32, BatchError> {
        self.array().map(i32::from_be_bytes)
    }

    /// Reads a big-endian `u32`.
    pub(crate) fn u32(&mut self) -> Result<u32, BatchError> {
        self.array().map(u32::from_be_bytes)
    }

    /// Reads a big-endian `i64`.
    pub(crate) fn i64(&mut self) -> Result<i64, BatchError> {
        self.array().map(i64::from_be_bytes)
    }

    /// Reads a 32-bit zig-zag varint. Like Kafka, this accepts encodings that are longer than necessary.
    pub fn varint(&mut self) -> Result<i32, BatchError> {
        let raw = self.groups(MAX_VARINT_BYTES)?;
        // Kafka silently drops the bits of the fifth byte that do not fit in 32 bits.
        let raw = u32::try_from(raw & u64::from(u32::MAX)).unwrap_or_default();
        Ok((raw >> 1).cast_signed() ^ -((raw & 1).cast_signed()))
    }

    /// Reads a 64-bit zig-zag varint.
    pub fn varlong(&mut self) -> Result<i64, BatchError> {
        let raw = self.groups(MAX_VARLONG_BYTES)?;
        Ok((raw >> 1).cast_signed() ^ -((raw & 1).cast_signed()))
    }

    fn groups(&mut self, most: usize) -> Result<u64, BatchError> {
        let start = self.position;
        // Fast path: most values fit in one byte.
        if let Some(byte) = self.bytes.get(start)
            && byte & 0x80 == 0
        {
            self.position += 1;
            return Ok(u64::from(*byte));
        }
        let mut raw = 0_u64;
        for index in 0..most {
            let [byte] = self.array::<1>()?;
            raw |= u64::from(byte & 0x7f) << (7 * index);
            if byte & 0x80 == 0 {
                return Ok(raw);
            }
        }
        Err(BatchError::new(start, Fault::LongVarint(most)))
    }

    /// Reads a varint length and that many bytes. As in Kafka, any negative length means null.
    pub(crate) fn nullable(&mut self) -> Result<Option<&'a [u8]>, BatchError> {
        match usize::try_from(self.varint()?) {
            Ok(length) => self.take(length).map(Some),
            Err(_) => Ok(None),
        }
    }
}

/// Appends a 32-bit zig-zag varint.
pub fn put_varint(out: &mut Vec<u8>, number: i32) {
    put_groups(out, zig_zag(i64::from(number)));
}

/// Appends a 64-bit zig-zag varint.
pub fn put_varlong(out: &mut Vec<u8>, number: i64) {
    put_groups(out, zig_zag(number));
}

/// The number of bytes that [`put_varint`] would append.
#[must_use]
pub const fn varint_bytes(number: i32) -> usize {
    varlong_bytes(number as i64)
}

/// The number of bytes that [`put_varlong`] would append.
#[must_use]
pub const fn varlong_bytes(number: i64) -> usize {
    let bits = zig_zag(number).bit_width();
    if bits == 0 { 1 } else { bits.div_ceil(7) as usize }
}

/// Maps values of small magnitude to small unsigned values. The result is the same for an `i32` and its `i64`
/// extension.
const fn zig_zag(number: i64) -> u64 {
    ((number << 1) ^ (number >> 63)).cast_unsigned()
}

fn put_groups(out: &mut Vec<u8>, mut raw: u64) {
    while raw > 0x7f {
        out.push(u8::try_from(raw & 0x7f).unwrap_or_default() | 0x80);
        raw >>= 7;
    }
    out.push(u8::try_from(raw).unwrap_or_default());
}
