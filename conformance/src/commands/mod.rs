//! The command line. Each command has one file that parses its flags. `runs` does the work of those that judge.

// The doc comments are help texts, which a terminal shows without Markdown.
#![allow(clippy::doc_markdown)]

mod bootstrap;
mod completions;
mod fuzz;
pub(crate) mod list;
mod replay;
mod reporting;
mod serve;
mod show;
mod target;
mod test;
mod verify_log;

use std::process::ExitCode;

use clap::{CommandFactory, Parser, Subcommand};
use fencepost_run::{ignore_closed_pipe, limit_shutdown};

use crate::exit::Exit;
use crate::runs::output::fail;

/// How long a command may take to write its reports after a signal.
const SHUTDOWN_SECONDS: u64 = 10;

/// Test an implementation of Kafka's protocols
///
/// Start with `test`. It runs every judge that fits your driver or your broker's address: built-in
/// traces, which list inputs and the responses that they need, and random histories.
///
/// Protocols:
///   replication  leader epochs, the ISR and the high watermark
///   consumer     how a consumer detects a truncated log
///   compaction   the log cleaner, tombstones and transaction markers
///   fencing      offset commits in consumer groups and classic groups
///
/// Examples:
///   fencepost-conformance test --target 'python3 driver.py'   # test yours through a driver
///   fencepost-conformance replay                              # replay the traces on the reference
#[derive(Debug, Parser)]
#[command(name = "fencepost-conformance", version, max_term_width = 120, verbatim_doc_comment)]
pub struct Cli {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    Test(Box<test::TestArgs>),
    Replay(Box<replay::ReplayArgs>),
    Serve(serve::ServeArgs),
    VerifyLog(verify_log::VerifyLogArgs),
    List(list::ListArgs),
    Show(show::ShowArgs),
    Fuzz(fuzz::FuzzArgs),
    Completions(completions::CompletionsArgs),
}

/// Parses this process's arguments, runs the command, and returns its exit code.
pub fn main() -> ExitCode {
    run().number().into()
}

fn run() -> Exit {
    let cli = match Cli::try_parse() {
        Ok(cli) => cli,
        Err(error) => {
            if error.use_stderr() {
                reporting::reject_command_line(&error);
            }
            // clap reports `--help` and `--version` as errors, so this also prints their output.
            if let Err(error) = ignore_closed_pipe(error.print()) {
                return fail(error);
            }
            return if error.use_stderr() { Exit::Broken } else { Exit::AsExpected };
        }
    };
    limit_shutdown(SHUTDOWN_SECONDS);
    // A command that judges something takes its exit code from the ledger.
    let conclusion = match cli.command {
        Command::Test(arguments) => test::test(&arguments),
        Command::Replay(arguments) => replay::replay(&arguments),
        Command::Serve(arguments) => serve::run(&arguments),
        Command::Fuzz(arguments) => fuzz::run(&arguments),
        Command::VerifyLog(arguments) => verify_log::run(&arguments),
        // The others only print.
        Command::List(arguments) => return list::run(&arguments),
        Command::Show(arguments) => return show::run(&arguments),
        Command::Completions(arguments) => return completions::run(&arguments, Cli::command()),
    };
    Exit::of(&conclusion)
}
