//! The flags that choose a target.

use std::sync::Arc;
use std::sync::atomic::AtomicBool;

use clap::Args;

use crate::protocols::reference::ReferenceLauncher;
use crate::targets::driver::DriverCommand;
use crate::targets::implementation::Launcher;

/// The value of `--target` that selects the built-in reference implementation.
const REFERENCE: &str = "reference";

#[derive(Debug, Args)]
pub(super) struct TargetArgs {
    /// `reference`, or the command line of a driver (see docs/reference/driver-protocol.md)
    #[arg(long, value_name = "COMMAND", default_value = "reference", help_heading = "Target")]
    target: String,
    /// Time limit for a driver's or broker's response to one request
    #[arg(long, value_name = "SECONDS", default_value = "10", value_parser = seconds, help_heading = "Target")]
    pub(super) step_timeout: std::time::Duration,
    /// Time limit for a driver to start and respond to `hello`, or for a broker to start or finish one set-up step
    #[arg(long, value_name = "SECONDS", default_value = "60", value_parser = seconds, help_heading = "Target")]
    pub(super) start_timeout: std::time::Duration,
}

impl TargetArgs {
    /// The target's name until it has started. A driver's command line may contain secrets, and reports get published.
    pub(super) fn name(&self) -> &'static str {
        if self.is_reference() { REFERENCE } else { "driver" }
    }

    /// The flag for a printed command, unless the target is the default one.
    pub(super) fn placeholder(&self) -> Option<String> {
        (!self.is_reference()).then(|| "--target COMMAND".to_owned())
    }

    pub(super) fn is_reference(&self) -> bool {
        self.target == REFERENCE
    }
}

pub(super) fn seconds(text: &str) -> Result<std::time::Duration, String> {
    let seconds: f64 = text.parse().map_err(|_| "expected a number of seconds, such as 2.5".to_owned())?;
    if seconds > 0.0 && seconds <= 86_400.0 {
        Ok(std::time::Duration::from_secs_f64(seconds))
    } else {
        Err("expected more than 0 and at most 86400 seconds".to_owned())
    }
}

/// Returns the launcher for `--target`.
pub(super) fn launcher(arguments: &TargetArgs, cancelled: &Arc<AtomicBool>) -> Result<Box<dyn Launcher>, String> {
    if arguments.is_reference() {
        return Ok(Box::new(ReferenceLauncher));
    }
    let command = DriverCommand::parse(
        &arguments.target,
        arguments.start_timeout,
        arguments.step_timeout,
        Arc::clone(cancelled),
    )?;
    Ok(Box::new(command))
}
