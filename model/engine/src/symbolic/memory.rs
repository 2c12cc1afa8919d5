//! Predicts the memory that a table allocates when it grows.
//!
//! A table doubles in one step. A search that looked only at its current memory would notice that too late, so it also
//! counts the tables that are nearly full.

use foldhash::HashMap;

use super::Numbered;

/// True if a table may fill up before the next check of the limits.
fn is_nearly_full(len: usize, capacity: usize) -> bool {
    len >= capacity - capacity / 16
}

/// A list is copied, and the unused half of the copy is not resident.
pub(super) fn list_growth<T>(list: &Vec<T>) -> usize {
    if is_nearly_full(list.len(), list.capacity()) { size_of_val(list.as_slice()) } else { 0 }
}

/// The new hash table has twice the slots and one control byte for each. It uses at most 7 of 8 slots.
pub(super) fn table_growth<T>(len: usize, capacity: usize) -> usize {
    if is_nearly_full(len, capacity) { 2 * (capacity / 7 * 8) * (size_of::<T>() + 1) } else { 0 }
}

pub(super) fn map_growth<K, V>(map: &HashMap<K, V>) -> usize {
    table_growth::<(K, V)>(map.len(), map.capacity())
}

/// It has a hash table of positions, and a list of the values with their hashes.
pub(super) fn numbered_growth<T>(set: &Numbered<T>) -> usize {
    let list = if is_nearly_full(set.len(), set.capacity()) { set.len() * size_of::<(usize, T)>() } else { 0 };
    list + table_growth::<usize>(set.len(), set.capacity())
}
