//! Returns a finished search's memory to the system, so that it does not count against the next search.

use std::time::Duration;

use crate::engine::limits::{Limits, resident_bytes};

/// The allocator returns free pages after 100 ms, and only when it next frees a large block.
const PURGE_DELAY: Duration = Duration::from_millis(120);
/// A block of this size gets pages of its own. They are never written, so they take no memory.
const LARGE_BYTES: usize = 64 << 20;
/// The most rounds, because another thread's search may hold the memory.
const ROUNDS: usize = 5;

/// Waits until at most half of the limit is resident, or until that stops falling.
pub(super) fn release(limits: &Limits) {
    let Some(limit) = limits.memory_bytes else { return };
    let mut before = u64::MAX;
    for _ in 0..ROUNDS {
        let Some(resident) = resident_bytes().filter(|resident| (limit / 2..before).contains(resident)) else { return };
        if limits.stopped().is_some() {
            return;
        }
        before = resident;
        std::thread::sleep(PURGE_DELAY);
        drop(std::hint::black_box(Vec::<u8>::with_capacity(LARGE_BYTES)));
    }
}
