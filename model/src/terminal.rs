//! Standard output and standard error.

use std::io::{self, Write};

use fencepost_engine::program;
use fencepost_fixtures::program::printable;
use fencepost_run::ignore_closed_pipe;

/// Writes to standard output. A closed pipe is not an error, so that the command still exits with its verdict.
pub(crate) fn print(text: impl AsRef<[u8]>) -> io::Result<()> {
    let mut out = anstream::stdout();
    ignore_closed_pipe(out.write_all(text.as_ref()).and_then(|()| out.flush()))
}

/// Writes to standard error. Unlike `eprintln!`, it does not panic if that is closed.
pub(crate) fn warn(message: &str) {
    // The message may quote a file, whose control characters must not reach the terminal.
    let message = message.lines().map(printable).collect::<Vec<_>>().join("\n");
    let _ = writeln!(io::stderr(), "{}: {message}", program());
}
