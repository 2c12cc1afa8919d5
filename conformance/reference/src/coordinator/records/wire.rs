//! Encodes and decodes Kafka's primitive types.
//!
//! Numbers are big-endian. Each schema uses one of two encodings for all its lengths:
//!
//! ```text
//!                     keys, and values before v4        flexible values (all others)
//! string              length as i16, -1 is null         length + 1 as unsigned varint, 0 is null
//! array, bytes        length as i32                     length + 1 as unsigned varint, 0 is null
//! end of a structure  nothing                           tagged fields: a count, then each one's tag, size and bytes
//! ```
//!
//! Only offset commits and classic groups have non-flexible values.
//!
//! [`read`] checks every length against the input. Like Kafka, [`mod@write`] omits a tagged field that has its default
//! value. The sources are KIP-482, and Kafka's `ByteBufferAccessor` and `ByteUtils#readUnsignedVarint`.

mod read;
mod write;

pub(super) use read::Reader;
pub(crate) use read::Strictness;
pub(super) use write::Writer;

/// The maximum length of a string in bytes, in both encodings.
const LONGEST_STRING: usize = 0x7fff;
