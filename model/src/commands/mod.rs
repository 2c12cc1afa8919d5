//! The subcommands of `fencepost-model`. Each file has one command's arguments and its `run`.

mod advice;
mod announcer;
mod audit;
mod cell;
mod check;
mod columns;
mod confirmation;
pub(crate) mod error;
mod expectations;
mod explore;
mod export;
mod findings;
mod gallery;
mod graph;
mod hunt;
mod hunted;
mod limits;
mod listings;
mod named_bugs;
mod overrides;
mod own_steps;
pub(crate) mod parser;
mod question_files;
mod reports;
mod saving;
mod scenario;
mod selection;
mod show;
mod simulate;
mod wording;

use std::io::{self, Write};
use std::path::PathBuf;

use fencepost_core::engine::program;
use fencepost_core::registry::Registry;
use fencepost_core::registry::shipped::Shipped;
use fencepost_fixtures::program::{ignore_closed_pipe, printable};

use error::CliError;

/// Writes to standard output. A closed pipe is not an error, so that the command still exits with its verdict.
fn print(text: impl AsRef<[u8]>) -> io::Result<()> {
    let mut out = anstream::stdout();
    ignore_closed_pipe(out.write_all(text.as_ref()).and_then(|()| out.flush()))
}

/// Writes to standard error. Unlike `eprintln!`, it does not panic if that is closed.
fn warn(message: &str) {
    // The message may quote a file, whose control characters must not reach the terminal.
    let message = message.lines().map(printable).collect::<Vec<_>>().join("\n");
    let _ = writeln!(io::stderr(), "{}: {message}", program());
}

/// The root of the fencepost checkout that contains the working directory. `None` if a user's protocol has the name of a
/// built-in one, because the checkout's files under that name are not about it.
fn checkout(registry: &Registry) -> Option<PathBuf> {
    if registry.protocols.iter().any(|entry| entry.shipped.is_none() && Shipped::named(entry.name).is_some()) {
        return None;
    }
    let package = concat!("name = \"", env!("CARGO_PKG_NAME"), "\"");
    let directory = std::env::current_dir().ok()?;
    let root = directory.ancestors().find(|root| {
        std::fs::read_to_string(root.join("model/Cargo.toml"))
            .is_ok_and(|text| text.lines().any(|line| line == package))
    });
    root.map(PathBuf::from)
}
