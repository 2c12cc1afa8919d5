//! The cleaner's map from each key to its newest offset in the dirty section (docs/protocols/compaction.md 2.4; Kafka's
//! `OffsetMap`, `SkimpyOffsetMap`).
//!
//! Kafka stores a hash of each key in a 24-byte slot, and treats keys with equal hashes as the same key.
//! [`ExactOffsetMap`] stores whole keys, so it has no collisions. A test can implement the trait to show the effect of
//! a collision.

use std::collections::HashMap;

use smallvec::SmallVec;

use super::names::Offset;

/// Maps each key to the offset of its newest record.
pub trait OffsetMap {
    /// The maximum number of keys.
    fn capacity(&self) -> usize;

    /// The number of keys in the map.
    fn len(&self) -> usize;

    /// True if the map has no keys.
    fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// The offset of this key's newest record.
    fn get(&self, key: &[u8]) -> Option<Offset>;

    /// Sets the key's offset, replacing any earlier one. The caller must check [`OffsetMap::is_full`] first.
    fn put(&mut self, key: &[u8], offset: Offset);

    /// Removes all keys.
    fn clear(&mut self);

    /// True if the map accepts no more records, even for keys that it already has.
    fn is_full(&self) -> bool {
        self.len() >= self.capacity()
    }
}

/// Keys up to this size are stored inline, in the space that a heap pointer and length would take anyway.
const INLINE_BYTES: usize = 16;

/// An offset map that stores whole keys.
#[derive(Debug, Clone)]
pub struct ExactOffsetMap {
    capacity: usize,
    /// Short keys are stored in the table itself, which avoids a pointer dereference per lookup.
    offsets: HashMap<SmallVec<u8, INLINE_BYTES>, Offset>,
}

impl ExactOffsetMap {
    /// Creates a map for `capacity` keys. The minimum is 1, because a round could otherwise make no progress. A broker
    /// validates this at startup.
    #[must_use]
    pub fn new(capacity: usize) -> Self {
        Self { capacity: capacity.max(1), offsets: HashMap::new() }
    }
}

impl OffsetMap for ExactOffsetMap {
    fn capacity(&self) -> usize {
        self.capacity
    }

    fn len(&self) -> usize {
        self.offsets.len()
    }

    fn get(&self, key: &[u8]) -> Option<Offset> {
        self.offsets.get(key).copied()
    }

    fn put(&mut self, key: &[u8], offset: Offset) {
        if key.len() > INLINE_BYTES
            && let Some(known) = self.offsets.get_mut(key)
        {
            *known = offset;
            return;
        }
        self.offsets.insert(SmallVec::from(key), offset);
    }

    fn clear(&mut self) {
        self.offsets.clear();
    }
}
