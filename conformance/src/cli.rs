//! The command line: what can be said on it. Each command is a module.

// What stands here is read in a terminal, where Markdown is noise.
#![allow(clippy::doc_markdown)]

mod input;
mod replay;
mod smoke;
mod traces;
mod verify_log;

use std::io::{self, Write as _};
use std::path::{Path, PathBuf};

use clap::{Args, CommandFactory, Parser, Subcommand, ValueEnum};
use fencepost_fixtures::names::BrokerName;
use fencepost_fixtures::program::{check_writable, ignore_closed_pipe};

use crate::exit::Exit;
use crate::report::printable_lines;
use crate::show::Form;

/// Replay traces of Kafka's protocols on an implementation and report where it differs
///
/// A trace lists the inputs that an implementation receives and the responses that it must give.
/// The project's traces are built into this program.
///
/// Examples:
///   fencepost-conformance replay                                # test the reference implementation
///   fencepost-conformance replay --target 'python3 driver.py'   # test yours through a driver
#[derive(Debug, Parser)]
#[command(name = "fencepost-conformance", version, max_term_width = 120, verbatim_doc_comment)]
pub struct Cli {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    Replay(ReplayArgs),
    Smoke(SmokeArgs),
    List(ListArgs),
    Show(ShowArgs),
    VerifyLog(VerifyLogArgs),
    Completions(CompletionsArgs),
}

/// Run twelve basic checks on a new driver
///
/// The checks go from `hello` to an offset commit, and the first failure comes with advice.
/// See docs/writing-a-driver.md.
///
/// Example:
///   fencepost-conformance smoke --target 'python3 driver.py'
#[derive(Debug, Args)]
#[command(verbatim_doc_comment)]
pub struct SmokeArgs {
    #[command(flatten)]
    target: TargetArgs,
}

/// List traces with their titles
///
/// Examples:
///   fencepost-conformance list
///   fencepost-conformance list 'fencing/*' --filter commit
///   fencepost-conformance list 'fencing/commit-check/*' --holds-for kafka-4.2
#[derive(Debug, Args)]
#[command(verbatim_doc_comment)]
pub struct ListArgs {
    /// Files, directories, built-in ids, patterns, or `-` for standard input [default: all built-in traces]
    #[arg(value_name = "PATH|GLOB|ID|-")]
    traces: Vec<String>,
    /// List only traces whose id or title contains TEXT; `*` matches any characters
    #[arg(long, value_name = "TEXT")]
    filter: Option<String>,
    /// List only traces that this variant passes
    #[arg(long, value_name = "VARIANT")]
    holds_for: Option<String>,
}

/// Show a trace as numbered steps, a sequence diagram or YAML
///
/// Examples:
///   fencepost-conformance show fencing/late-commit-after-second-revocation
///   fencepost-conformance show my-trace.yaml --format mermaid
#[derive(Debug, Args)]
#[command(verbatim_doc_comment)]
pub struct ShowArgs {
    /// A file, an id, or `-` for standard input
    #[arg(value_name = "FILE|ID")]
    trace: String,
    /// Output format
    #[arg(long, value_name = "FORMAT", default_value = "text")]
    format: Form,
}

/// Check a Kafka partition directory for corruption and compaction errors
///
/// The directory is only read. Stop the broker first, or check a copy. The command finds:
///   - unreadable batches, wrong checksums and offsets that do not increase
///   - transaction markers that were removed before their data (S8)
///   - aborted transactions that do not match the transaction index (S9, S11)
///   - duplicate keys below the cleaner checkpoint (S13)
///
/// It warns about index entries that the cleaner may apply to a later transaction (N2).
/// See docs/compaction.md for the rules.
///
/// Example:
///   fencepost-conformance verify-log kafka-logs/orders-0
///
/// Exit codes: 0 no violation, 1 violation, 2 usage or file error, 4 interrupted.
#[derive(Debug, Args)]
#[command(verbatim_doc_comment)]
pub struct VerifyLogArgs {
    /// The TOPIC-PARTITION directory; checkpoint files are read from its parent
    #[arg(value_name = "DIR")]
    directory: PathBuf,
    /// Also write the findings as JSON
    #[arg(long, value_name = "FILE")]
    json: Option<PathBuf>,
}

/// Print a shell completion script
///
/// Example:
///   fencepost-conformance completions bash > fencepost-conformance.bash
#[derive(Debug, Args)]
#[command(verbatim_doc_comment)]
pub struct CompletionsArgs {
    /// The shell
    shell: clap_complete::Shell,
}

/// Replay traces on a target and compare its responses step by step
///
/// A trace passes, fails at its first wrong step, or is inconclusive if the target cannot show the
/// result of the decisive step. Pass `-` to stream traces from `fencepost-model simulate`.
///
/// Examples:
///   fencepost-conformance replay 'fencing/epoch-check/*' --verbose
///   fencepost-conformance replay --target 'python3 driver.py' --expect expect.yaml --update-expect
///   fencepost-conformance replay --target 'python3 driver.py' --expect expect.yaml --junit report.xml
///   fencepost-conformance replay - < my-trace.yaml
///
/// Exit codes (the first that applies):
///   2  usage, file or driver error, or nothing was compared
///   4  the run was cut short
///   3  the expectation list is stale
///   1  a trace failed
///   0  all results are as expected
#[derive(Debug, Args)]
#[command(verbatim_doc_comment)]
pub struct ReplayArgs {
    /// Files, directories, built-in ids, patterns, or `-` for standard input [default: all built-in traces]
    #[arg(value_name = "PATH|GLOB|ID|-")]
    traces: Vec<String>,
    #[command(flatten)]
    target: TargetArgs,
    /// The variant to run, if the target supports several [default: each trace's own variant]
    #[arg(long, value_name = "VARIANT")]
    variant: Option<String>,
    /// Replay only this broker's steps; messages from other brokers come from the trace
    #[arg(long, value_name = "BROKER")]
    at: Option<BrokerName>,
    /// Number of drivers to run in parallel
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = clap::value_parser!(u16).range(1..=256))]
    jobs: u16,
    /// The expectation list: the target's known failures, and the traces that it must compare
    #[arg(long, value_name = "FILE")]
    expect: Option<PathBuf>,
    /// Update the expectation list after a complete run; you then add a reason to each new entry
    #[arg(long, requires = "expect")]
    update_expect: bool,
    /// Which traces the target must pass
    #[arg(long, value_name = "WHICH")]
    hold_against: Option<HoldAgainst>,
    /// Format of the report on standard output
    #[arg(long, value_name = "FORMAT", default_value = "terminal")]
    format: Format,
    /// Also write the results as JUnit XML
    #[arg(long, value_name = "FILE")]
    junit: Option<PathBuf>,
    /// Also write the results as Markdown, for the summary of a CI run
    #[arg(long, value_name = "FILE")]
    markdown: Option<PathBuf>,
    /// Also write the results as JSON
    #[arg(long, value_name = "FILE")]
    json: Option<PathBuf>,
    /// Also list passed, inconclusive and expected results
    #[arg(long, short)]
    verbose: bool,
}

#[derive(Debug, Args)]
struct TargetArgs {
    /// `reference`, or the command line of a driver (see docs/writing-a-driver.md)
    #[arg(long, value_name = "COMMAND", default_value = "reference")]
    target: String,
    /// Time limit for a driver's response to one step
    #[arg(long, value_name = "SECONDS", default_value = "10", value_parser = seconds)]
    step_timeout: std::time::Duration,
    /// Time limit for a driver to start and respond to `hello`
    #[arg(long, value_name = "SECONDS", default_value = "60", value_parser = seconds)]
    start_timeout: std::time::Duration,
}

fn seconds(text: &str) -> Result<std::time::Duration, String> {
    let seconds: f64 = text.parse().map_err(|_| "expected a number of seconds, such as 2.5".to_owned())?;
    if seconds > 0.0 && seconds <= 86_400.0 {
        Ok(std::time::Duration::from_secs_f64(seconds))
    } else {
        Err("expected more than 0 and at most 86400 seconds".to_owned())
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum HoldAgainst {
    /// All selected traces (default if you name traces, or if the target runs each trace's own variant)
    All,
    /// The traces that the fixed variant passes; the others only identify the target's variant (default otherwise)
    Right,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Format {
    /// Plain text
    Terminal,
    /// JSON with all details
    Json,
    /// JUnit XML
    Junit,
    /// Markdown for a CI job summary
    Markdown,
}

/// Runs the command line of this process.
#[must_use]
pub fn main() -> Exit {
    let cli = match Cli::try_parse() {
        Ok(cli) => cli,
        Err(error) => {
            // Help and version are errors to clap; a closed pipe is no reason to fail.
            if let Err(error) = ignore_closed_pipe(error.print()) {
                return fail(error);
            }
            return if error.use_stderr() { Exit::Broken } else { Exit::AsExpected };
        }
    };
    match cli.command {
        Command::Replay(arguments) => replay::replay(&arguments),
        Command::Smoke(arguments) => smoke::run(&arguments),
        Command::List(arguments) => traces::list(&arguments),
        Command::Show(arguments) => traces::show(&arguments),
        Command::VerifyLog(arguments) => verify_log::run(&arguments),
        Command::Completions(CompletionsArgs { shell }) => {
            let mut completions = Vec::new();
            clap_complete::generate(shell, &mut Cli::command(), "fencepost-conformance", &mut completions);
            finish(&String::from_utf8_lossy(&completions), Exit::AsExpected)
        }
    }
}

/// Prints an error of usage, of a file or of a driver.
fn fail(message: impl std::fmt::Display) -> Exit {
    // `eprintln!` would panic on a closed pipe and change the exit code.
    let _ = writeln!(io::stderr(), "error: {}", printable_lines(&message.to_string()));
    Exit::Broken
}

/// Whether what is printed may be coloured: at a terminal, unless `NO_COLOR` is set to something.
fn color() -> bool {
    use std::io::IsTerminal;
    std::io::stdout().is_terminal() && std::env::var_os("NO_COLOR").is_none_or(|value| value.is_empty())
}

/// Prints to standard output. A closed pipe is not an error.
fn print(text: &str) -> Result<(), String> {
    let mut out = io::stdout().lock();
    ignore_closed_pipe(out.write_all(text.as_bytes()).and_then(|()| out.flush()))
        .map_err(|error| format!("cannot write to standard output: {error}"))
}

/// Prints a command's output and returns `exit`, unless the write fails.
fn finish(text: &str, exit: Exit) -> Exit {
    print(text).map_or_else(fail, |()| exit)
}

fn check_output(path: &Path) -> Result<(), String> {
    check_writable(path).map_err(|error| cannot_write(path, &error))
}

fn cannot_write(path: &Path, error: &io::Error) -> String {
    format!("cannot write {}: {error}", path.display())
}
