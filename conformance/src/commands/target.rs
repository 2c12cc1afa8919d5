//! The flags that choose a target.

use std::fs::File;
use std::io::{self, Read as _};
use std::path::{Path, PathBuf};

use clap::Args;
use fencepost_run::{Outputs, interruption_flag};

use crate::runs::output::cannot_write;
use crate::subjects::{BuiltIn, Subject};
use crate::targets::driver::DriverCommand;
use crate::targets::driver::journal::{HELLO, Journal};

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

    /// The subject of `--target`. No driver starts yet.
    pub(super) fn open(&self) -> Result<Box<dyn Subject>, String> {
        if self.is_reference() {
            self.refuse_transcript()?;
            return Ok(Box::new(BuiltIn));
        }
        let journal = match &self.transcript {
            Some(path) => start_transcript(path).map_err(|error| cannot_write(path, &error))?,
            None => Journal::default(),
        };
        let Self { target, start_timeout, step_timeout, .. } = self;
        Ok(Box::new(DriverCommand::parse(target, *start_timeout, *step_timeout, interruption_flag(), journal)?))
    }

    pub(super) fn refuse_transcript(&self) -> Result<(), String> {
        match self.transcript {
            Some(_) => Err("--transcript saves the lines that a driver gets, so it needs --target COMMAND".to_owned()),
            None => Ok(()),
        }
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
