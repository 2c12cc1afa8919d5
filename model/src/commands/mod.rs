//! The subcommands of `fencepost-model`. Each file has one command's arguments and its `run`.

pub(crate) mod check;
pub(crate) mod error;
pub(crate) mod explore;
pub(crate) mod export;
pub(crate) mod limits;
pub(crate) mod measure;
pub(crate) mod show;
pub(crate) mod simulate;

use std::io::{self, Write};
use std::path::PathBuf;

use clap::{CommandFactory, Parser, Subcommand};
use fencepost_fixtures::program::ignore_closed_pipe;

use crate::registry::Registry;
use check::CheckArgs;
use error::CliError;
use explore::ExploreArgs;
use export::ExportArgs;
use measure::MeasureArgs;
use show::ShowArgs;
use simulate::SimulateArgs;

/// The program's name, as messages tell people to call it.
pub const PROGRAM: &str = "fencepost-model";

/// Model-checks Kafka's replication, compaction and fencing protocols, shows counterexamples and exports traces.
#[derive(Debug, Parser)]
#[command(name = PROGRAM, version, max_term_width = 120, arg_required_else_help = true)]
#[command(after_help = "\
Exit codes: 0 all as expected, 1 a property or a trace is not as expected, 2 usage error or invalid file,
            3 the matrix is stale, 4 a run was cut short.")]
pub struct Cli {
    /// The subcommand.
    #[command(subcommand)]
    pub command: Command,
}

/// The subcommands.
#[derive(Debug, Subcommand)]
pub enum Command {
    /// Check configurations against their expected verdicts
    ///
    /// Explores every state of each configuration and finds the shortest counterexample of each violated property. Fails
    /// if a state count, a violation or a counterexample's length differs from the matrix of expected verdicts.
    Check(CheckArgs),
    /// Open a configuration or a counterexample in Stateright's explorer
    ///
    /// Finds the shortest counterexample, or reads a stored trace, and prints the URL of its last state. Serves the
    /// explorer until Ctrl-C.
    Explore(ExploreArgs),
    /// Print a counterexample or a stored trace as steps, a diagram or YAML
    Show(ShowArgs),
    /// Write the generated traces, or check that they match the models
    ///
    /// Writes the shortest trace to each goal, unless it is a prefix of another trace. Removes a file only if an earlier
    /// export wrote it, it is unchanged, and no goal produces it any more. An edited trace is saved as NAME.yaml.orig
    /// before it is replaced. A run that is cut short writes nothing.
    Export(ExportArgs),
    /// Print random behaviours as traces
    ///
    /// The traces are separated by `---`. The same seed gives the same traces.
    Simulate(SimulateArgs),
    /// Measure one configuration, for docs/performance.md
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
        Command::Check(args) => check::run(args, registry),
        Command::Explore(args) => explore::run(args, registry),
        Command::Export(args) => export::run(args, registry),
        Command::Measure(args) => measure::run(args, registry),
        Command::Show(args) => show::run(args, registry),
        Command::Simulate(args) => simulate::run(args, registry),
        Command::Completions { shell } => {
            let mut script = Vec::new();
            clap_complete::generate(*shell, &mut Cli::command(), PROGRAM, &mut script);
            print(script)?;
            Ok(0)
        }
    }
}

/// Writes to standard output. A closed pipe is not an error, so that the command still exits with its verdict.
fn print(text: impl AsRef<[u8]>) -> io::Result<()> {
    let mut out = anstream::stdout();
    ignore_closed_pipe(out.write_all(text.as_ref()).and_then(|()| out.flush()))
}

/// Writes a line to standard error. Unlike `eprintln!`, it does not panic if that is closed.
fn warn(message: &str) {
    let _ = writeln!(io::stderr(), "{PROGRAM}: {message}");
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
