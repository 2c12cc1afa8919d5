//! `completions`: prints a shell completion script.

use clap::Args;

use crate::exit::Exit;
use crate::runs::output::finish;

/// Print a shell completion script
///
/// Example:
///   fencepost-conformance completions bash > fencepost-conformance.bash
#[derive(Debug, Args)]
#[command(verbatim_doc_comment)]
pub(super) struct CompletionsArgs {
    /// The shell to generate the script for
    shell: clap_complete::Shell,
}

pub(super) fn run(arguments: &CompletionsArgs, mut command: clap::Command) -> Exit {
    let mut script = Vec::new();
    clap_complete::generate(arguments.shell, &mut command, "fencepost-conformance", &mut script);
    finish(&String::from_utf8_lossy(&script), Exit::AsExpected)
}
