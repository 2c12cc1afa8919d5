//! Reports a model's failed assertion with its steps, as `check` does, for the commands that have no report.

use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};

use fencepost_engine::limits::{Limits, StopReason};
use fencepost_registry::ModelInstance;

use crate::error::CliError;

/// How some work on a model has ended.
pub(crate) struct Attempt<T>(std::thread::Result<Result<T, CliError>>);

impl<T> Attempt<T> {
    pub(crate) fn of(work: impl FnOnce() -> Result<T, CliError>) -> Self {
        Self(catch_unwind(AssertUnwindSafe(work)))
    }

    /// True if the work has panicked, or a search in it has.
    pub(crate) fn has_panicked(&self) -> bool {
        matches!(self.0, Err(_) | Ok(Err(CliError::Undecided { cut: StopReason::Panicked, .. })))
    }

    /// The work's result, or the failed assertion of `instance`. A panic that the model does not explain continues.
    pub(crate) fn explained(self, instance: Option<&dyn ModelInstance>, limits: &Limits) -> Result<T, CliError> {
        if self.has_panicked()
            && let Some(failed) = instance.and_then(|instance| instance.failed_assertion(limits))
        {
            return Err(CliError::Assertion(failed));
        }
        self.0.unwrap_or_else(|panic| resume_unwind(panic))
    }
}
