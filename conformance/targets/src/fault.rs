//! Failures of the target itself, as opposed to wrong responses.

use serde::Serialize;

use super::FreeText;

/// A failure of the target itself, such as a crash or a timeout. A Kafka error response is not a fault.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{message}")]
pub struct Fault {
    /// The category of the failure.
    pub kind: FaultKind,
    /// A description of the failure for the target's author.
    pub message: String,
    /// What the target has said about it, such as the end of its standard error. No report has it.
    pub free_text: FreeText,
}

impl Fault {
    /// Creates a fault for an internal error that the target reports itself.
    #[must_use]
    pub fn broken(context: impl Into<String>) -> Self {
        Self::new(FaultKind::Broken, context)
    }

    /// The fault of a driver that has skipped an operation without which nothing can be judged.
    #[doc(hidden)]
    pub fn skipped_required(operation: &str, reason: &str) -> Self {
        Self::broken(format!("the driver skipped `{operation}`, which is required: {reason}"))
    }

    /// The same fault, with the seed of the random operations that caused it.
    #[doc(hidden)]
    pub fn with_seed(&self, seed: u64) -> Self {
        Self { message: format!("{} (seed {seed})", self.message), ..self.clone() }
    }

    /// Creates a fault without free text.
    #[must_use]
    pub fn new(kind: FaultKind, message: impl Into<String>) -> Self {
        Self { kind, message: message.into(), free_text: FreeText::default() }
    }
}

/// The category of a [`Fault`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, schemars::JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum FaultKind {
    /// The target reported an internal error.
    Broken,
    /// The driver could not be started.
    NotStarted,
    /// The target did not respond within the time limit.
    TimedOut,
    /// The driver exited or closed its standard output.
    Died,
    /// The driver's output was not a valid protocol message.
    Garbage,
    /// The response named a different trace or step than the command.
    WrongStep,
    /// The run was interrupted. The target did nothing wrong.
    Interrupted,
}
