//! `fencepost-model`: maps the command line to the library, and its results to exit codes.

use std::process::ExitCode;

use fencepost_model::cli;
use fencepost_model::registry::Registry;

/// The checker makes and drops states on several threads, which the system's allocator is slow at.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> ExitCode {
    cli::main(&Registry::shipped())
}
