//! Gives each distinct value a number, and packs the numbers that make up a state into one key for the visited set.

use std::borrow::Borrow;
use std::hash::{BuildHasher, Hash};
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Mutex, OnceLock};

use foldhash::quality::FixedState;
use hashbrown::HashTable;

use crate::survey::space::{Key, narrow};

const LOCKS: usize = 32;

/// Gives equal values the same number, starting at 0, and stores some data with each. Reading takes no lock.
pub(in crate::survey) struct Interner<T, D = ()> {
    entries: boxcar::Vec<(T, D)>,
    /// Each number with a part of its value's hash, so that a table can grow without reading the values.
    tables: Box<[Mutex<Table>; LOCKS]>,
}

type Table = HashTable<(u32, u32)>;

// These two are not generic, so that only this crate compiles the tables' code.
#[inline(never)]
fn empty_tables() -> Box<[Mutex<Table>; LOCKS]> {
    Box::default()
}

#[inline(never)]
fn insert(table: &mut Table, number: u32, short: u32) {
    table.insert_unique(widen(short), (number, short), |(_, hash)| widen(*hash));
}

#[inline]
fn widen(short: u32) -> u64 {
    u64::from(short) << 32 | u64::from(short)
}

impl<T, D> Default for Interner<T, D> {
    #[inline(never)]
    fn default() -> Self {
        Self { entries: boxcar::Vec::new(), tables: empty_tables() }
    }
}

impl<T, D> Interner<T, D> {
    /// The number of `value`. If it is new, `entry` receives it with its number.
    pub(super) fn number<Q, V>(&self, value: V, entry: impl FnOnce(V, u32) -> (T, D)) -> u32
    where
        Q: Eq + Hash + ?Sized,
        V: Borrow<Q>,
        T: Borrow<Q>,
    {
        let hash = FixedState::default().hash_one(value.borrow());
        let short = (hash >> 32) as u32;
        let lock = &self.tables[usize::from(hash.to_le_bytes()[0]) % LOCKS];
        let mut table = lock.lock().expect("no other thread has panicked");
        let equal = |(number, hash): &(u32, u32)| *hash == short && self.value(*number).borrow() == value.borrow();
        if let Some((number, _)) = table.find(widen(short), equal) {
            return *number;
        }
        let number = narrow(self.entries.push_with(|number| entry(value, narrow(number))));
        insert(&mut table, number, short);
        number
    }

    #[inline]
    pub(super) fn entry(&self, number: u32) -> &(T, D) {
        &self.entries[number as usize]
    }

    #[inline]
    pub(in crate::survey) fn value(&self, number: u32) -> &T {
        &self.entries[number as usize].0
    }

    #[inline]
    pub(super) fn data(&self, number: u32) -> &D {
        &self.entries[number as usize].1
    }
}

impl<T: Eq + Hash> Interner<T> {
    pub(in crate::survey) fn intern(&self, value: T) -> u32 {
        self.number::<T, T>(value, |value, _| (value, ()))
    }
}

/// Assigns the bits of a key to the `N` numbers that make up a state.
///
/// A bit of a number gets the next free bit of the key when it is first set. Keys stay as short as the tables allow, and
/// existing keys stay valid when a table grows.
pub(super) struct KeyBits<const N: usize> {
    positions: [[OnceLock<u32>; 32]; N],
    used: AtomicU32,
}

impl<const N: usize> KeyBits<N> {
    #[inline(never)]
    pub(super) fn new() -> Self {
        Self { positions: std::array::from_fn(|_| Default::default()), used: AtomicU32::new(0) }
    }

    /// Returns the key bits that encode `number` as component `part` of a state.
    pub(super) fn code(&self, part: usize, mut number: u32) -> Key {
        let mut code = 0;
        while number != 0 {
            let position = &self.positions[part][number.trailing_zeros() as usize];
            let position = *position.get_or_init(|| self.used.fetch_add(1, Ordering::Relaxed));
            assert!(position < Key::BITS, "a state needs more than 128 bits; use --engine stateright");
            code |= 1 << position;
            number &= number - 1;
        }
        code
    }
}

const LOW: u32 = 1024;

/// One thread's tables of [`KeyBits::code`]: one for the numbers below [`LOW`] and one for its multiples.
pub(super) struct Codes<'a, const N: usize> {
    bits: &'a KeyBits<N>,
    tables: [[Vec<Key>; 2]; N],
}

impl<'a, const N: usize> Codes<'a, N> {
    pub(super) fn new(bits: &'a KeyBits<N>) -> Self {
        Self { bits, tables: std::array::from_fn(|_| Default::default()) }
    }

    /// Encodes each number as component `part` of a state, and adds the bits to the key paired with it. No number
    /// exceeds `most`.
    #[inline]
    pub(super) fn add<'k>(&mut self, part: usize, most: u32, keys: impl Iterator<Item = (&'k mut Key, u32)>) {
        let [low, high] = &mut self.tables[part];
        low.extend((narrow(low.len())..=most.min(LOW - 1)).map(|number| self.bits.code(part, number)));
        high.extend((narrow(high.len())..=most / LOW).map(|number| self.bits.code(part, number * LOW)));
        let (low, high) = (low.as_slice(), high.as_slice());
        if most < LOW {
            keys.for_each(|(key, number)| *key |= low[number as usize]);
        } else {
            keys.for_each(|(key, number)| *key |= low[(number % LOW) as usize] | high[(number / LOW) as usize]);
        }
    }

    /// Returns the key bits for a component of a state that is a set of flags, and is usually 0.
    #[inline]
    pub(super) fn sparse(&self, part: usize, flags: u32) -> Key {
        if flags == 0 { 0 } else { self.bits.code(part, flags) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_with_equal_hashes_get_different_numbers() {
        #[derive(PartialEq, Eq)]
        struct Colliding(u32);
        impl Hash for Colliding {
            fn hash<H: std::hash::Hasher>(&self, _: &mut H) {}
        }
        let interner = Interner::default();
        assert_eq!([7, 8, 7, 9, 8].map(|value| interner.intern(Colliding(value))), [0, 1, 0, 2, 1]);
    }

    #[test]
    fn keys_are_exact_and_use_no_spare_bit() {
        let bits = KeyBits::<2>::new();
        let mut keys: Vec<_> = (0..128).map(|state| bits.code(0, state % 8) | bits.code(1, state / 8)).collect();
        keys.sort_unstable();
        assert!(keys.into_iter().eq(0..128));
    }
}
