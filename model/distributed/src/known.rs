//! The visited states that a worker owns: a table from each fingerprint to the state's parent and depth.
//!
//! If a state has several predecessors at the previous depth, its parent is the one with the smallest fingerprint. The
//! arrival order does not matter, so every path is the same for any number of workers.
//!
//! The table is sharded by fingerprint, and each shard grows separately. This avoids long pauses to rehash gigabytes,
//! and never needs memory for two copies of the whole table.

use hashbrown::HashTable;
use hashbrown::hash_table::Entry::{Occupied, Vacant};

use super::fingerprint::Fingerprint;

/// The number of shards.
const PARTS: usize = 256;

/// The maximum depth that an entry can store, in steps.
pub(crate) const DEEPEST: u32 = u16::MAX as u32;

/// One visited state. All fields are byte arrays, so there is no padding.
#[derive(Clone, Copy)]
struct Entry<F: Fingerprint> {
    fingerprint: F::Bytes,
    parent: F::Bytes,
    depth: [u8; 2],
}

/// The visited states of one worker.
pub(crate) struct Known<F: Fingerprint> {
    parts: Vec<HashTable<Entry<F>>>,
    unique: u64,
    deepest: u32,
}

/// Selects the shard. It avoids the low bits, because they select the owner, and a worker would then use only some
/// shards. It also avoids the bits that the hash table reads from [`place`].
fn part(bits: u64) -> usize {
    usize::from(bits.to_le_bytes()[6])
}

/// Returns the hash for a shard's table. The low bits select the owner and can be equal in all of a worker's states, so
/// they are rotated away.
fn place(bits: u64) -> u64 {
    bits.rotate_right(20)
}

impl<F: Fingerprint> Default for Known<F> {
    fn default() -> Self {
        Self { parts: (0..PARTS).map(|_| HashTable::new()).collect(), unique: 0, deepest: 0 }
    }
}

impl<F: Fingerprint> Known<F> {
    /// Records a state, and returns true if it is new. A known state at the same depth keeps the smaller parent.
    pub(crate) fn insert(&mut self, fingerprint: F, parent: F, depth: u32) -> bool {
        let bits = fingerprint.bits();
        let stored = fingerprint.to_bytes();
        // The caller rejects depths above `DEEPEST`.
        let short = u16::try_from(depth).unwrap_or(u16::MAX).to_le_bytes();
        let moved = |entry: &Entry<F>| place(F::from_bytes(entry.fingerprint).bits());
        match self.parts[part(bits)].entry(place(bits), |entry| entry.fingerprint == stored, moved) {
            Occupied(mut entry) => {
                let entry = entry.get_mut();
                if entry.depth == short && parent < F::from_bytes(entry.parent) {
                    entry.parent = parent.to_bytes();
                }
                false
            }
            Vacant(room) => {
                room.insert(Entry { fingerprint: stored, parent: parent.to_bytes(), depth: short });
                self.unique += 1;
                self.deepest = self.deepest.max(depth);
                true
            }
        }
    }

    /// Returns the number of distinct states.
    pub(crate) fn unique(&self) -> u64 {
        self.unique
    }

    /// Returns the greatest depth of any state, in steps.
    pub(crate) fn deepest(&self) -> u32 {
        self.deepest
    }

    /// Returns the parent and depth of a state, or `None` if it was not visited.
    pub(crate) fn parent(&self, fingerprint: F) -> Option<(F, u32)> {
        let bits = fingerprint.bits();
        let stored = fingerprint.to_bytes();
        let entry = self.parts[part(bits)].find(place(bits), |entry| entry.fingerprint == stored)?;
        Some((F::from_bytes(entry.parent), u32::from(u16::from_le_bytes(entry.depth))))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_state_is_new_once() {
        let mut known = Known::<u64>::default();
        assert!(known.insert(7, 1, 3));
        assert!(!known.insert(7, 1, 3));
        assert!(known.insert(8, 1, 3));
        assert_eq!(known.parent(9), None);
    }

    #[test]
    fn the_smallest_parent_wins_in_any_arrival_order() {
        for order in [[5, 2, 9], [9, 5, 2], [2, 9, 5]] {
            let mut known = Known::<u64>::default();
            for parent in order {
                known.insert(7, parent, 3);
            }
            assert_eq!(known.parent(7), Some((2, 3)));
        }
    }

    #[test]
    fn a_parent_that_is_further_from_the_start_never_wins() {
        let mut known = Known::<u128>::default();
        known.insert(7, 5, 3);
        known.insert(7, 1, 4);
        assert_eq!(known.parent(7), Some((5, 3)));
    }
}
