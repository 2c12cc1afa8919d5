//! Output and error messages of the commands.

use std::io::{self, Write as _};
use std::path::Path;

use fencepost_run::ignore_closed_pipe;
use fencepost_run::ledger::{Cause, Conclusion, Ledger};

use crate::exit::Exit;
use crate::report::printable_lines;
use crate::targets::Fault;

/// Prints a usage, file or driver error, and returns the exit code for it.
pub(crate) fn fail(message: impl std::fmt::Display) -> Exit {
    // `eprintln!` would panic on a closed pipe and change the exit code.
    let _ = writeln!(io::stderr(), "error: {}", printable_lines(&message.to_string()));
    Exit::Broken
}

/// Prints the free text of a fault that ends the run, and returns the message for the reports.
pub(crate) fn report_fault(fault: Fault) -> String {
    fault.free_text.print();
    fault.message
}

/// Prints a usage, file or driver error, and enters it in the ledger.
pub(crate) fn enter_error(ledger: &mut Ledger, message: impl std::fmt::Display) {
    fail(message);
    ledger.mark(Cause::Error);
}

/// Prints a command's output, and enters a failed write in the ledger.
pub(crate) fn print_or_enter(ledger: &mut Ledger, text: &str) {
    print(text).unwrap_or_else(|error| enter_error(ledger, error));
}

/// Closes the ledger, and prints an error for each requirement without evidence.
pub(crate) fn conclude(ledger: Ledger) -> Conclusion {
    let conclusion = ledger.close();
    for problem in conclusion.problems() {
        fail(&problem.message);
    }
    conclusion
}

/// True if standard output is a terminal and `NO_COLOR` is unset or empty.
pub(crate) fn color() -> bool {
    use std::io::IsTerminal;
    std::io::stdout().is_terminal() && std::env::var_os("NO_COLOR").is_none_or(|value| value.is_empty())
}

/// Prints to standard output. A closed pipe is not an error.
pub(crate) fn print(text: &str) -> Result<(), String> {
    let mut out = io::stdout().lock();
    ignore_closed_pipe(out.write_all(text.as_bytes()).and_then(|()| out.flush()))
        .map_err(|error| format!("cannot write to standard output: {error}"))
}

/// Prints a command's output and returns `exit`, unless the write fails.
pub(crate) fn finish(text: &str, exit: Exit) -> Exit {
    print(text).map_or_else(fail, |()| exit)
}

/// Fails if `path` looks like a file's contents instead of its name. Later errors would print it, and it may hold a
/// password.
pub(crate) fn refuse_text(flag: &str, path: &Path) -> Result<(), String> {
    let text = path.to_string_lossy();
    if !path.exists() && text.contains(['=', '\n']) {
        return Err(format!(
            "{flag}: no such file. The value is not shown, because it looks like the text of a file. Pass a path"
        ));
    }
    Ok(())
}

pub(crate) fn cannot_write(path: &Path, error: &io::Error) -> String {
    format!("cannot write {}: {error}", path.display())
}
