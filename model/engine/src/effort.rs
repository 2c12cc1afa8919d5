//! Counts the work of the current thread, so that a hunt can share out its time without reading a clock.
//!
//! Each kind of work has a price, which is its usual duration. The sum is therefore a time, but it is the same on every
//! machine. A thread that has set no prices counts nothing.

use std::cell::Cell;
use std::time::Duration;

use serde::{Deserialize, Serialize};

/// The usual duration of each kind of work.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Prices {
    /// A successor that the explicit search generates.
    pub successor_ns: u64,
    /// An operation on a decision diagram.
    pub diagram_ns: u64,
    /// A step of a walk, or of a path that is repeated.
    pub step_ns: u64,
    /// Building a configuration from a question.
    pub question_ns: u64,
}

thread_local! {
    static PRICES: Cell<Prices> = Cell::default();
    static SPENT: Cell<Duration> = const { Cell::new(Duration::ZERO) };
    static LIMIT: Cell<Duration> = const { Cell::new(Duration::MAX) };
}

/// Starts to count on this thread.
pub fn set_prices(prices: Prices) {
    PRICES.set(prices);
}

/// True if this thread counts its operations on decision diagrams, so that their number decides what it does next.
pub(crate) fn counts_diagrams() -> bool {
    PRICES.get().diagram_ns != 0
}

pub fn spend(count: u64, price: fn(Prices) -> u64) {
    charge(Duration::from_nanos(count * price(PRICES.get())));
}

/// The prices of this thread, and the work that it may still do. Another process needs both to work for it.
#[must_use]
pub fn allowance() -> (Prices, Duration) {
    (PRICES.get(), LIMIT.get().saturating_sub(SPENT.get()))
}

/// Counts the work that another process has done for this thread.
pub fn charge(cost: Duration) {
    SPENT.set(SPENT.get() + cost);
}

/// Runs `work` without counting it.
pub fn uncounted<T>(work: impl FnOnce() -> T) -> T {
    let before = SPENT.get();
    let result = work();
    SPENT.set(before);
    result
}

/// Returns the result of `work`, and its cost.
pub fn measured<T>(work: impl FnOnce() -> T) -> (T, Duration) {
    let (before, result) = (SPENT.get(), work());
    (result, SPENT.get().saturating_sub(before))
}

/// Runs `work`. Its searches end with `StopReason::Time` once it has cost `budget`.
pub fn within<T>(budget: Duration, work: impl FnOnce() -> T) -> T {
    let outer = LIMIT.replace(LIMIT.get().min(SPENT.get().saturating_add(budget)));
    let result = work();
    LIMIT.set(outer);
    result
}

pub(crate) fn is_used_up() -> bool {
    SPENT.get() >= LIMIT.get()
}
