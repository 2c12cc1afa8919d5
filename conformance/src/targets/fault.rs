//! Failures of the target itself, as opposed to wrong responses.

use serde::Serialize;

/// Why there is no answer: the target's fault, not the protocol's.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{message}")]
pub struct Fault {
    /// What kind of fault.
    pub kind: FaultKind,
    /// What happened, in a sentence for whoever writes the target.
    pub message: String,
    /// The end of what the target wrote to standard error.
    pub standard_error: String,
}

impl Fault {
    /// The target says itself that it is broken, with the context that it gives.
    #[must_use]
    pub fn broken(context: impl Into<String>) -> Self {
        Self::new(FaultKind::Broken, context)
    }

    /// The message, followed by the end of the driver's standard error.
    pub(crate) fn with_standard_error(&self) -> String {
        if self.standard_error.is_empty() {
            self.message.clone()
        } else {
            format!("{}\nits standard error ends with:\n{}", self.message, self.standard_error)
        }
    }

    /// A fault without standard error.
    #[must_use]
    pub fn new(kind: FaultKind, message: impl Into<String>) -> Self {
        Self { kind, message: message.into(), standard_error: String::new() }
    }
}

/// The kinds of fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum FaultKind {
    /// The target said so itself.
    Broken,
    /// The driver could not be started.
    NotStarted,
    /// No answer in time.
    TimedOut,
    /// The driver ended.
    Died,
    /// What came was no answer of the protocol.
    Garbage,
    /// The answer was to another question.
    WrongStep,
    /// The run was interrupted; nobody's fault.
    Interrupted,
}
