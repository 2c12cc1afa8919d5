//! A cache that answers many lookups at once, so that the processor can wait for their memory together.

use super::NONE;
use crate::engine::survey::visited::home;

/// A cache may always grow to this size. Beyond it, it gets one byte per lookup that it has served.
const FREE_BYTES: usize = 16 << 20;

/// Maps `N` numbers of interned values to a result. Keys are compared in full.
pub(super) struct Memo<const N: usize, V> {
    /// Open addressing with linear probing. A slot is empty if its key starts with [`NONE`].
    slots: Vec<([u32; N], V)>,
    used: usize,
    lookups: usize,
    /// The keys of the next [`Self::resolve`]. The result for a key that starts with [`NONE`] is never stored.
    pub(super) keys: Vec<[u32; N]>,
    hashes: Vec<u64>,
    values: Vec<V>,
}

#[inline]
fn hash<const N: usize>(key: &[u32; N]) -> u64 {
    key.chunks(2).fold(0, |hash: u64, pair| {
        let word = u64::from(pair[0]) | u64::from(pair.get(1).copied().unwrap_or(0)) << 32;
        (hash.rotate_left(26) ^ word).wrapping_mul(0x9e37_79b9_7f4a_7c15)
    })
}

impl<const N: usize, V: Copy + Default> Memo<N, V> {
    pub(super) fn new() -> Self {
        Self { slots: Self::empty(256), used: 0, lookups: 0, keys: Vec::new(), hashes: Vec::new(), values: Vec::new() }
    }

    fn empty(slots: usize) -> Vec<([u32; N], V)> {
        vec![([NONE; N], V::default()); slots]
    }

    /// Returns the result of each of [`Self::keys`], and clears them. `compute` receives a key's position.
    pub(super) fn resolve(&mut self, compute: &mut dyn FnMut(usize, [u32; N]) -> V) -> &[V] {
        self.lookups += self.keys.len();
        self.make_room();
        self.hashes.clear();
        self.hashes.extend(self.keys.iter().map(hash));
        let slots = self.slots.as_mut_slice();
        std::hint::black_box(self.hashes.iter().fold(0, |sum, hash| sum ^ slots[home(*hash, slots.len())].0[0]));
        self.values.clear();
        self.values.extend(self.keys.iter().zip(&self.hashes).enumerate().map(|(position, (key, hash))| {
            let at = Self::find(slots, key, *hash);
            if slots[at].0[0] != NONE {
                return slots[at].1;
            }
            let value = compute(position, *key);
            if key[0] != NONE {
                // Recent entries are the most likely to be needed, so the new one goes first.
                slots[at] = (*key, value);
                slots.swap(at, home(*hash, slots.len()));
                self.used += 1;
            }
            value
        }));
        self.keys.clear();
        &self.values
    }

    #[inline]
    fn find(slots: &[([u32; N], V)], key: &[u32; N], hash: u64) -> usize {
        let mut at = home(hash, slots.len());
        while slots[at].0 != *key && slots[at].0[0] != NONE {
            at = (at + 1) & (slots.len() - 1);
        }
        at
    }

    /// Grows the table, or else empties it. That costs little: the search seldom returns to the parts of earlier levels.
    fn make_room(&mut self) {
        while (self.used + self.keys.len()) * 2 > self.slots.len() {
            if self.used > 0 && 2 * size_of_val(self.slots.as_slice()) > FREE_BYTES + self.lookups {
                self.slots.fill(([NONE; N], V::default()));
                self.used = 0;
            } else {
                let mut larger = Self::empty(2 * self.slots.len());
                for entry in self.slots.iter().filter(|(key, _)| key[0] != NONE) {
                    let at = Self::find(&larger, &entry.0, hash(&entry.0));
                    larger[at] = *entry;
                }
                self.slots = larger;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_result_is_computed_once_unless_its_key_is_marked() {
        let mut memo = Memo::new();
        memo.keys.extend([[1, 2], [NONE, 2], [1, 2], [NONE, 2], [2, 1]]);
        assert_eq!(memo.resolve(&mut |position, _| position), [0, 1, 0, 3, 4]);
    }
}
