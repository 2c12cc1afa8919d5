//! Limits a panic of the reference to the trace in which it happens.
//!
//! The reference panics if it breaks one of its invariants. Its hosts call it through [`contain`], which turns the
//! panic into a fault. Some callers take any fault to mean that the reference cannot play their inputs, for example
//! while they compute a release's responses. The code that gives a trace its verdict therefore also uses [`watch`].

use std::cell::Cell;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::OnceLock;

use fencepost_fixtures::TraceId;

use crate::targets::{Fault, FaultKind, Place};

/// A contained panic.
pub(crate) struct Panic {
    /// `None` if it happened outside a step, or if the host does not know the step.
    pub(crate) at: Option<Place>,
    pub(crate) fault: Fault,
}

thread_local! {
    /// The first panic that this thread has contained since its last [`watch`] began.
    static FIRST: Cell<Option<Panic>> = const { Cell::new(None) };
}

/// Runs `work`, and returns its panic as a fault. The caller must then discard the state that `work` has changed.
pub(crate) fn contain<T>(at: Option<Place>, work: impl FnOnce() -> T) -> Result<T, Fault> {
    catch_unwind(AssertUnwindSafe(work)).map_err(|payload| {
        let formatted = payload.downcast_ref::<String>().map(String::as_str);
        let message = formatted.or_else(|| payload.downcast_ref::<&str>().copied()).unwrap_or("no message");
        let place = at.map_or_default(|at| format!(" at {at}"));
        let fault = Fault::new(FaultKind::Died, format!("fencepost's reference panicked{place}: {message}"));
        FIRST.set(FIRST.take().or_else(|| Some(Panic { at, fault: fault.clone() })));
        fault
    })
}

/// Runs `work`. Also returns the first panic that was contained on this thread meanwhile, even if `work` ignored it.
pub(crate) fn watch<T>(work: impl FnOnce() -> T) -> (T, Option<Panic>) {
    FIRST.set(None);
    let result = work();
    (result, FIRST.take())
}

static PLANTED: OnceLock<String> = OnceLock::new();

/// Makes the reference panic in step 2 of each trace whose id ends with the returned number. The tests need this, because
/// no input is known to break an invariant.
pub fn plant_panic() -> u64 {
    const SEED: u64 = 424_242_424_242;
    PLANTED.get_or_init(|| SEED.to_string());
    SEED
}

pub(super) fn is_planted(trace: &TraceId, at: Place) -> bool {
    PLANTED.get().is_some_and(|end| at.step == 2 && trace.to_string().ends_with(end))
}
