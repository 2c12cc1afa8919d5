//! The flags that choose a target.

use std::fs::File;
use std::io::{self, Read as _};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::AtomicBool;

use clap::Args;
use fencepost_run::Outputs;

use super::output::{cannot_write, report_fault};
use crate::assessment::Assessment;
use crate::protocols::reference::ReferenceLauncher;
use crate::targets::driver::DriverCommand;
use crate::targets::driver::journal::{HELLO, Journal};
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
    /// Save the lines that the driver gets, to pipe them into it under a debugger
    #[arg(long, value_name = "FILE", help_heading = "Target")]
    pub(super) transcript: Option<PathBuf>,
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
        return match arguments.transcript {
            Some(_) => Err("--transcript saves the lines that a driver gets, so it needs --target COMMAND".to_owned()),
            None => Ok(Box::new(ReferenceLauncher)),
        };
    }
    let journal = match &arguments.transcript {
        Some(path) => start_transcript(path).map_err(|error| cannot_write(path, &error))?,
        None => Journal::default(),
    };
    let TargetArgs { target, start_timeout, step_timeout, .. } = arguments;
    Ok(Box::new(DriverCommand::parse(target, *start_timeout, *step_timeout, Arc::clone(cancelled), journal)?))
}

/// Replaces only an earlier transcript.
fn start_transcript(path: &Path) -> io::Result<Journal> {
    Outputs::default().claim_update(path)?;
    if path.is_file() {
        let mut start = Vec::new();
        File::open(path)?.take(HELLO.len() as u64).read_to_end(&mut start)?;
        if !start.is_empty() && start != HELLO.as_bytes() {
            return Err(io::Error::other("the file exists and is no transcript; delete it or choose another"));
        }
    }
    Journal::with_transcript(File::create(path)?)
}

/// Enters what the run has learned about its target outside any test.
pub(super) fn enter_account(assessment: &mut Assessment, launcher: &dyn Launcher) {
    let account = launcher.account();
    assessment.errors.extend(account.fault.map(report_fault));
    assessment.skipped = account.skipped;
}
