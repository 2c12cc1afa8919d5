//! Returns a finished search's memory to the system, so that it does not count against the next search.

use fencepost_engine::limits::{Limits, resident_bytes};

/// Left alone, the allocator keeps free pages for a while.
pub(super) fn release(limits: &Limits) {
    if limits.memory_bytes.is_some_and(|limit| resident_bytes().is_some_and(|resident| resident >= limit / 2)) {
        mimalloc::collect(true);
    }
}

/// The limits of a search that starts now. The allocator returns some free pages only when the next search uses them, so a
/// search that starts at the limit may exceed it a little.
pub(super) fn with_room(limits: &Limits) -> Limits {
    let raised =
        |limit: u64| (resident_bytes().unwrap_or(0) + limit / 20).clamp(limit, limit.saturating_add(limit / 12));
    Limits { memory_bytes: limits.memory_bytes.map(raised), ..limits.clone() }
}
