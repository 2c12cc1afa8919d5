//! Adds the steps of a path to a failed assertion of a model.
//!
//! Code that takes one path runs under `with_steps`, so its panic carries that path.

use std::any::Any;
use std::fmt;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};

use serde::Serialize;

use fencepost_terms::text::counted;

use super::protocol::Protocol;
use super::world::ActionOf;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, serde::Deserialize, schemars::JsonSchema)]
pub struct FailedAssertion {
    /// Empty if the panic did not come from a path.
    pub configuration: String,
    pub message: String,
    /// The assertion fails in the last step, or while the state after it is judged.
    pub steps: Vec<String>,
}

impl FailedAssertion {
    /// Reads the payload of a panic.
    #[must_use]
    pub fn of(panic: &(dyn Any + Send)) -> Self {
        panic.downcast_ref().cloned().unwrap_or_else(|| {
            let text = panic.downcast_ref::<&str>().copied().or_else(|| panic.downcast_ref().map(String::as_str));
            Self { configuration: String::new(), message: text.unwrap_or("no message").to_owned(), steps: Vec::new() }
        })
    }

    #[must_use]
    pub fn headline(&self) -> String {
        format!("the assertion \"{}\" fails in {}", self.message, counted(self.steps.len(), "step", "steps"))
    }
}

/// The headline and the numbered steps.
impl fmt::Display for FailedAssertion {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(formatter, "  {}:", self.headline())?;
        (1..).zip(&self.steps).try_for_each(|(number, step)| writeln!(formatter, "  {number:>4}  {step}"))
    }
}

/// Runs `work`, which must add each action to the list before it takes it. A panic continues with those steps.
pub(crate) fn with_steps<P: Protocol, T>(model: &P, work: impl FnOnce(&mut Vec<ActionOf<P>>) -> T) -> T {
    let mut taken = Vec::new();
    catch_unwind(AssertUnwindSafe(|| work(&mut taken))).unwrap_or_else(|panic| {
        let mut failed = FailedAssertion::of(&*panic);
        failed.steps = [taken.iter().map(|action| model.describe_action(action)).collect(), failed.steps].concat();
        resume_unwind(Box::new(failed))
    })
}

/// Runs `work`. A panic continues with the name of the configuration.
pub fn within<T>(configuration: &str, work: impl FnOnce() -> T) -> T {
    catch_unwind(AssertUnwindSafe(work)).unwrap_or_else(|panic| {
        let configuration = configuration.to_owned();
        resume_unwind(Box::new(FailedAssertion { configuration, ..FailedAssertion::of(&*panic) }))
    })
}
