//! The `fencepost-model` executable, which runs the library's command line with all built-in protocols.

use std::process::ExitCode;

use fencepost_model::cli;
use fencepost_model::registry::Registry;

/// The checker allocates and frees states on several threads, which is slow with the system allocator.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> ExitCode {
    cli::main(&Registry::shipped())
}
