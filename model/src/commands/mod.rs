//! The subcommands of `fencepost-model`. Each file has one command's arguments and its `run`.

mod advice;
mod announcer;
mod audit;
mod cell;
pub(crate) mod check;
mod columns;
mod confirmation;
pub(crate) mod error;
mod expectations;
pub(crate) mod explore;
pub(crate) mod export;
mod findings;
mod gallery;
mod graph;
mod hunt;
mod hunted;
pub(crate) mod limits;
mod listings;
pub(crate) mod measure;
mod named_bugs;
mod overrides;
mod own_steps;
pub(crate) mod parser;
mod question_files;
mod reports;
mod saving;
mod scenario;
mod selection;
pub(crate) mod show;
pub(crate) mod simulate;
mod wording;

use std::io::{self, Write};
use std::path::PathBuf;

use clap::{CommandFactory, Parser, Subcommand};
use fencepost_fixtures::program::ledger::Conclusion;
use fencepost_fixtures::program::{ignore_closed_pipe, printable};

use crate::engine::program;
use crate::registry::Registry;
use check::CheckArgs;
use error::CliError;
use explore::ExploreArgs;
use export::ExportArgs;
use measure::MeasureArgs;
use show::ShowArgs;
use simulate::SimulateArgs;

/// The program's name, for help texts and suggested commands.
pub const PROGRAM: &str = "fencepost-model";

/// Model-checks Kafka's replication, consumer, compaction and fencing protocols, shows counterexamples and exports traces.
#[derive(Debug, Parser)]
#[command(name = PROGRAM, version, max_term_width = 120, arg_required_else_help = true)]
#[command(after_help = "\
Exit codes: 0 all as expected, 1 a property or a trace is not as expected, 2 usage error or invalid file,
            3 the matrix is stale, 4 a run was cut short.")]
#[expect(clippy::exhaustive_structs, reason = "released")]
pub struct Cli {
    /// The subcommand.
    #[command(subcommand)]
    pub command: Command,
}

/// The subcommands of the first release. [`main`](parser::main) has the later commands and flags too.
#[derive(Debug, Subcommand)]
#[expect(clippy::exhaustive_enums, reason = "released")]
pub enum Command {
    /// Check configurations against their expected verdicts
    Check(CheckArgs),
    /// Open a configuration or a counterexample in Stateright's explorer
    Explore(ExploreArgs),
    /// Print a counterexample or a stored trace as steps, a diagram or YAML
    Show(ShowArgs),
    /// Write the generated traces, or check that they match the models
    Export(ExportArgs),
    /// Print random behaviours as traces
    Simulate(SimulateArgs),
    /// Measure one configuration with Stateright's checker
    #[command(hide = true)]
    Measure(MeasureArgs),
    /// Print a shell completion script
    Completions {
        /// The shell
        shell: clap_complete::Shell,
    },
}

/// Runs a command and returns its exit code.
pub fn run(cli: &Cli, registry: &Registry) -> Result<u8, CliError> {
    match &cli.command {
        Command::Check(args) => check::run(args, &check::Flags::default(), registry).map(exit_code),
        Command::Explore(args) => explore::run(args, registry),
        Command::Export(args) => export::run(args, registry).map(|conclusion| conclusion.exit_code()),
        Command::Measure(args) => measure::run(args, registry),
        Command::Show(args) => show::run(args, registry),
        Command::Simulate(args) => simulate::run(args, registry),
        Command::Completions { shell } => completions(*shell, Cli::command()),
    }
}

/// The exit code of a command that only prints a listing if it has no conclusion.
fn exit_code(conclusion: Option<Conclusion>) -> u8 {
    conclusion.map_or(0, |conclusion| conclusion.exit_code())
}

fn completions(shell: clap_complete::Shell, mut command: clap::Command) -> Result<u8, CliError> {
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut command, program(), &mut script);
    print(script)?;
    Ok(0)
}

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

/// The root of the fencepost checkout that contains the working directory.
fn checkout() -> Option<PathBuf> {
    let package = concat!("name = \"", env!("CARGO_PKG_NAME"), "\"");
    let directory = std::env::current_dir().ok()?;
    let root = directory.ancestors().find(|root| {
        std::fs::read_to_string(root.join("model/Cargo.toml"))
            .is_ok_and(|text| text.lines().any(|line| line == package))
    });
    root.map(PathBuf::from)
}
