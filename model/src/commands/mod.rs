//! The command line of `fencepost-model`. Each file here but `questions` has one command's arguments and its `run`.

mod audit;
mod check;
mod explore;
mod export;
mod findings;
mod gallery;
mod hunt;
mod listings;
mod questions;
mod show;
mod simulate;

use std::fmt::Write;
use std::path::PathBuf;
use std::process::ExitCode;

use clap::{CommandFactory, FromArgMatches, Parser, Subcommand};
use fencepost_engine::{OTHER_PROGRAM, program};
use fencepost_registry::Registry;
use fencepost_registry::shipped::Shipped;

use crate::embedded::MODELS;
use crate::error::CliError;
use crate::output::reports::Reports;
use crate::request::limits::LimitArgs;
use crate::request::{advice, watchdog};
use crate::terminal::{print, warn};

const PROGRAM: &str = "fencepost-model";

const EXAMPLES: &str = "\
Examples:
  fencepost-model check KIP-279
  fencepost-model show lost-ack
  fencepost-model export KIP-1251 --directory traces
  fencepost-model findings --release 3.9.1";

const FOR_CONTRIBUTORS: [&str; 2] = ["simulate", "audit"];

const EXIT_CODES: &str = "\
Exit codes: 0 all as expected, 1 a property or a trace is not as expected,
            2 usage error, invalid file or nothing tested, 3 the matrix is stale,
            4 a run was cut short.";

/// Model-checks the protocols that protect data in Kafka, shows counterexamples and exports traces.
#[derive(Debug, Parser)]
#[command(name = PROGRAM, version, max_term_width = 120, arg_required_else_help = true)]
#[command(after_help = format!("{}\n\n{EXAMPLES}\n\n{EXIT_CODES}", protocols()))]
pub struct Program {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Check a KIP, a story, a question file or a configuration
    ///
    /// Explores every state of each configuration and finds the shortest counterexample of each violated property. Fails
    /// if a state count, a violation or a counterexample's length differs from the matrix of expected verdicts.
    ///
    /// The name of a KIP or a Jira issue compares the designs with and without its fix, also within your own bounds.
    /// With --rule, its table gains a column for your change, and any other question one for its baseline.
    ///
    /// A configuration that is changed, or is not in the list, fails if any property is violated, or if it has
    /// neither a fault nor client activity, such as a write. With a rule, a known bug passes if the baseline has it too.
    Check(Box<check::Arguments>),
    /// Print a counterexample or a stored trace as steps, a diagram or YAML
    Show(show::Arguments),
    /// Browse counterexamples in Stateright's explorer
    ///
    /// Without arguments, serves an index of the known counterexamples. Otherwise prints the URL of the last state of a
    /// finding, a trace or the shortest counterexample. Serves until Ctrl-C.
    Explore(explore::Arguments),
    /// Write a bug's regression test or the generated traces, or check them
    ///
    /// For a bug's name, writes its counterexample and the same steps with only its fix, and prints the commands that
    /// replay them. If no trace can tell the bug from its fix, it says why and exits with 2.
    ///
    /// Otherwise writes the shortest trace to each goal, unless it is a prefix of another trace, which a pattern then also gets.
    /// Removes a file only if an earlier export wrote it, it is unchanged, and no goal produces it any more. An edited
    /// trace is saved as NAME.yaml.orig before it is replaced. A run that is cut short writes nothing.
    Export(export::Arguments),
    /// List the bugs found in Kafka that apply to a release and to your settings
    Findings(findings::Arguments),
    /// Find what a change fixes and what it breaks, without naming any bounds
    ///
    /// A design with rules, a mutant or Kafka settings is compared with the same design without them.
    ///
    /// Searches small clusters exhaustively, with more and more faults, and samples larger ones with random walks. Reports
    /// one shrunk counterexample per cause, and what was not covered. Without a violation, it exits with 0 only if it
    /// completed a search in which the model's work occurred, such as a write.
    Hunt(Box<hunt::Arguments>),
    /// Write the counterexamples as web pages that work offline
    Gallery(gallery::Arguments),
    /// List the properties, each as a promise to clients or a check of the mechanism
    Properties(listings::PropertyArguments),
    /// List the rules that --rule can change, with a sentence for each value
    Rules(listings::Arguments),
    /// List the variants, or the mutants
    Variants(listings::VariantArguments),
    /// Print random behaviours as traces
    ///
    /// The traces are separated by `---`. The same seed gives the same traces.
    Simulate(simulate::Arguments),
    /// Check the searches' caches and hints, and that every run can reach a quiescent state
    Audit(audit::Arguments),
    /// Print a shell completion script
    Completions {
        /// The shell
        shell: clap_complete::Shell,
    },
}

fn protocols() -> String {
    let lines: Vec<_> = MODELS.iter().map(|model| format!("  {:11}  {}", model.name(), model.summary)).collect();
    format!("Protocols:\n{}", lines.join("\n"))
}

/// The description of all commands and flags.
#[must_use]
pub fn command() -> clap::Command {
    grouped(Program::command())
}

/// Lists the contributors' commands under a heading of their own, which clap does only for flags.
fn grouped(command: clap::Command) -> clap::Command {
    let (heading, literal) = (*command.get_styles().get_header(), *command.get_styles().get_literal());
    let list = |title: &str, for_contributors: bool| {
        let mut text = format!("{heading}{title}:{heading:#}\n");
        for one in command.get_subcommands().filter(|one| !one.is_hide_set()) {
            if FOR_CONTRIBUTORS.contains(&one.get_name()) == for_contributors {
                let about = one.get_about().expect("every command has a description");
                let _ = writeln!(text, "  {literal}{:11}{literal:#}  {about}", one.get_name());
            }
        }
        text
    };
    let template = format!(
        "{{about-with-newline}}\n{{usage-heading}} {{usage}}\n\n{}\n{}\n{heading}Options:{heading:#}\n{{options}}{{after-help}}",
        list("Commands", false),
        list("For contributors", true)
    );
    command.help_template(template)
}

/// A program without Kafka's protocols gets its own name, and no examples about them.
fn command_for(registry: &Registry) -> clap::Command {
    if registry.protocols.iter().any(|entry| entry.shipped.is_some()) {
        return command();
    }
    let started_as = std::env::args_os().next().map_or_default(PathBuf::from);
    OTHER_PROGRAM
        .get_or_init(|| started_as.file_stem().map_or(PROGRAM.into(), |name| name.to_string_lossy()).into_owned());
    let protocols: Vec<_> = registry.protocols.iter().map(|entry| entry.name).collect();
    let own = Program::command()
        .name(program())
        .about(format!("Model-checks {} and shows counterexamples.", protocols.join(", ")))
        .after_help(EXIT_CODES)
        .mut_subcommands(|subcommand| subcommand.after_help(None::<&str>))
        .mut_subcommand("findings", |findings| findings.hide(true));
    grouped(own)
}

/// Runs the process's command line on these protocols, and prints any error.
pub fn main(registry: &Registry) -> ExitCode {
    let parsed = command_for(registry).try_get_matches().and_then(|matches| {
        if let Some(limits) = matches.subcommand().and_then(|(_, flags)| LimitArgs::of_process(flags)) {
            watchdog::start(limits);
        }
        Program::from_arg_matches(&matches)
    });
    let parsed = parsed.unwrap_or_else(|error| {
        // clap also reports `--help` and `--version` as errors.
        if error.use_stderr() {
            Reports::reject_command_line(&error);
        }
        if let Some(advice) = advice::for_command(&error, registry) {
            warn(&advice);
            std::process::exit(error.exit_code());
        }
        error.exit()
    });
    ExitCode::from(run(parsed, registry).unwrap_or_else(|error| {
        warn(&advice::message(&error, registry));
        error.exit_code()
    }))
}

/// Runs the command, and returns its exit code.
pub fn run(program: Program, registry: &Registry) -> Result<u8, CliError> {
    // A command that judges something takes its exit code from the ledger.
    let conclusion = match program.command {
        Command::Check(arguments) => arguments.run(registry)?,
        Command::Hunt(arguments) if arguments.serves() => return hunt::Arguments::serve(registry).map(|()| 0),
        Command::Hunt(arguments) => Some(arguments.run(registry)?),
        Command::Export(arguments) => Some(arguments.run(registry)?),
        Command::Audit(arguments) => arguments.run(registry)?,
        // The others only print or serve.
        Command::Findings(arguments) => return arguments.run(registry),
        Command::Explore(arguments) => return arguments.run(registry),
        Command::Show(arguments) => return arguments.run(registry),
        Command::Gallery(arguments) => return arguments.run(registry),
        Command::Simulate(arguments) => return arguments.run(registry),
        Command::Properties(arguments) => return listings::properties(&arguments, registry),
        Command::Rules(arguments) => return listings::rules(&arguments, registry),
        Command::Variants(arguments) => return listings::variants(&arguments, registry),
        Command::Completions { shell } => return completions(shell, command_for(registry)),
    };
    // A command that has only printed a listing has no conclusion.
    Ok(conclusion.map_or(0, |conclusion| conclusion.exit_code()))
}

fn completions(shell: clap_complete::Shell, mut command: clap::Command) -> Result<u8, CliError> {
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut command, program(), &mut script);
    print(script)?;
    Ok(0)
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
