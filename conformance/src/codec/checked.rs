//! Decodes a message without trusting its array lengths.
//!
//! `kafka-protocol` reserves memory for an array before it reads the elements, so a frame of a few bytes can abort the
//! process. A trial pass therefore decodes the message from a buffer that never yields a large length. If the trial
//! succeeds, every array really has its elements, and the second pass is safe.

use std::ops::Range;

use bytes::{Buf, Bytes, TryGetError};
use kafka_protocol::protocol::Decodable;
use kafka_protocol::protocol::buf::ByteBuf;

use super::CodecError;

const MAX_VARINT_BYTES: usize = 5;
/// A varint up to this value may be the number of a tagged field, and is harmless as a length.
const SMALL_VARINT: u64 = 1 << 16;

/// Decodes one message from the start of `bytes`, and leaves the rest there.
pub(crate) fn decode<M: Decodable>(bytes: &mut Bytes, version: i16) -> Result<M, CodecError> {
    M::decode(&mut Checked { bytes: &mut bytes.clone(), trial: true }, version).map_err(CodecError::malformed)?;
    M::decode(&mut Checked { bytes, trial: false }, version).map_err(CodecError::malformed)
}

struct Checked<'a> {
    bytes: &'a mut Bytes,
    trial: bool,
}

impl Buf for Checked<'_> {
    fn remaining(&self) -> usize {
        self.bytes.len()
    }

    fn chunk(&self) -> &[u8] {
        self.bytes
    }

    fn advance(&mut self, count: usize) {
        self.bytes.advance(count);
    }

    /// Any integer may be an array length. Caps it at the smallest length that still exceeds the input, so that little
    /// memory is reserved.
    fn try_get_i32(&mut self) -> Result<i32, TryGetError> {
        let value = self.bytes.try_get_i32()?;
        let too_large = i32::try_from(self.remaining() + 1).unwrap_or(i32::MAX);
        Ok(if self.trial { value.min(too_large) } else { value })
    }

    /// `kafka-protocol` reads single bytes only for booleans and varints, and a varint is a length or a tag.
    fn try_get_u8(&mut self) -> Result<u8, TryGetError> {
        let length = self.bytes.iter().take(MAX_VARINT_BYTES - 1).take_while(|byte| **byte >= 0x80).count() + 1;
        let varint = self.bytes.iter().take(length).rfold(0, |value, byte| value << 7 | u64::from(byte & 0x7f));
        let available = self.remaining();
        if varint > SMALL_VARINT.max(available as u64) {
            return Err(TryGetError { requested: usize::try_from(varint).unwrap_or(usize::MAX), available });
        }
        self.bytes.try_get_u8()
    }
}

impl ByteBuf for Checked<'_> {
    fn peek_bytes(&mut self, range: Range<usize>) -> Bytes {
        self.bytes.slice(range)
    }

    fn get_bytes(&mut self, size: usize) -> Bytes {
        self.bytes.split_to(size)
    }
}
