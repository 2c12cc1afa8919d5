//! `fencepost-model export`.

use std::path::PathBuf;

use clap::Args;

use super::limits::{LimitArgs, Watchdog, threads};
use super::{CliError, checkout, print};
use crate::export;
use crate::export::verify::{Prove, verify};
use crate::registry::Registry;

/// Arguments of `export`.
#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  fencepost-model export --directory traces                            # write all traces
  fencepost-model export --directory traces 'consumer/lost-suffix/*'   # write some and remove none
  fencepost-model export --directory traces 'consumer/lost-suffix/*' --check --prove-all")]
#[expect(clippy::exhaustive_structs, reason = "released")]
pub struct ExportArgs {
    /// Trace ids, as globs with `*` and `?`
    #[arg(value_name = "GLOB")]
    pub globs: Vec<String>,
    /// Write nothing; fail on any difference
    #[arg(long)]
    pub check: bool,
    /// Also prove that the paths in large configurations are the shortest
    #[arg(long, requires = "check")]
    pub prove_all: bool,
    /// Number of searches to run in parallel [default: one per core]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=1024))]
    pub threads: Option<u16>,
    /// Resource limits.
    #[command(flatten)]
    pub limits: LimitArgs,
    /// Directory of the traces [default: fixtures/generated of the checkout that contains the working directory]
    #[arg(long, value_name = "DIR")]
    pub directory: Option<PathBuf>,
    /// Directory that records which goals other traces cover [default: model/goals for the checkout's traces,
    /// otherwise hidden files in the trace directory]
    #[arg(long, value_name = "DIR")]
    pub goals: Option<PathBuf>,
}

pub(super) fn run(args: &ExportArgs, registry: &Registry) -> Result<u8, CliError> {
    let root = checkout();
    let generated = root.as_ref().map(|root| root.join("fixtures/generated"));
    let Some(directory) = args.directory.clone().or_else(|| generated.clone()) else {
        return Err(CliError::Usage("outside a fencepost checkout, export requires --directory DIR"));
    };
    // An export to another directory must not change the checkout.
    let resolved = directory.canonicalize().unwrap_or_else(|_| directory.clone());
    let default_goals = match root {
        Some(root) if generated == Some(resolved) => root.join("model/goals"),
        _ => directory.clone(),
    };
    let options = export::Options {
        globs: args.globs.clone(),
        directory,
        goals: args.goals.clone().unwrap_or(default_goals),
        threads: threads(args.threads),
        limits: args.limits.limits(),
    };
    let _watchdog = Watchdog::start(&options.limits, |_| {});
    let report = if args.check {
        let prove = if args.prove_all { Prove::All } else { Prove::Smoke };
        verify(registry, &options, prove)?
    } else {
        export::export(registry, &options)?
    };
    print(report.text(args.check))?;
    Ok(report.exit_code())
}
