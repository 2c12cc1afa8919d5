//! Returns a finished search's memory to the system, so that it does not count against the next search.

use std::time::Duration;

use fencepost_core::engine::limits::{Limits, resident_bytes};

/// The allocator returns free pages after 100 ms, and only when it next frees a large block.
const PURGE_DELAY: Duration = Duration::from_millis(120);
/// A block of this size gets pages of its own. They are never written, so they take no memory.
const LARGE_BYTES: usize = 64 << 20;
/// The most rounds, because another thread's search may hold the memory.
const ROUNDS: usize = 5;

/// Waits until at most half of the limit is resident, or until the rounds are over.
pub(super) fn release(limits: &Limits) {
    let Some(limit) = limits.memory_bytes else { return };
    for _ in 0..ROUNDS {
        if resident_bytes().is_none_or(|resident| resident < limit / 2) || limits.stopped().is_some() {
            return;
        }
        std::thread::sleep(PURGE_DELAY);
        drop(std::hint::black_box(Vec::<u8>::with_capacity(LARGE_BYTES)));
    }
}

/// The limits of a search that starts now. The allocator returns some free pages only when the next search uses them, so a
/// search that starts at the limit may exceed it a little.
pub(super) fn with_room(limits: &Limits) -> Limits {
    let raised =
        |limit: u64| (resident_bytes().unwrap_or(0) + limit / 20).clamp(limit, limit.saturating_add(limit / 12));
    Limits { memory_bytes: limits.memory_bytes.map(raised), ..limits.clone() }
}
