//! `fencepost-model`: maps the command line to the library, and its results to exit codes.

use std::io::Write;
use std::process::ExitCode;

use clap::Parser;
use fencepost_model::cli::{self, Cli};
use fencepost_model::registry::Registry;

/// The checker makes and drops states on several threads, which the system's allocator is slow at.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> ExitCode {
    match cli::run(&Cli::parse(), &Registry::shipped()) {
        Ok(code) => ExitCode::from(code),
        Err(error) => {
            // The message may quote a file, whose control characters must not reach the terminal.
            let message = error.to_string().replace(|c: char| c.is_control() && c != '\n', "\u{fffd}");
            let _ = writeln!(std::io::stderr(), "{}: {message}", cli::PROGRAM);
            ExitCode::from(error.exit_code())
        }
    }
}
