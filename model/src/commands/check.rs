//! `fencepost-model check`.

use std::io::IsTerminal;
use std::path::PathBuf;
use std::time::Duration;

use clap::Args;
use fencepost_fixtures::program::{check_writable, write_file};

use super::limits::{LimitArgs, threads};
use super::{CliError, PROGRAM, checkout, print, warn};
use crate::check::progress::{Bars, Lines, Watcher};
use crate::check::spread::Spread;
use crate::check::{self, CheckError, Options, report};
use crate::engine::distributed::fingerprint::Width;
use crate::engine::distributed::hosts;
use crate::engine::distributed::team::Team;
use crate::engine::distributed::watch::ENGINE_QUEUE;
use crate::engine::protocol::Tier;
use crate::matrix::Matrix;
use crate::registry::Registry;

/// Arguments of `check`.
#[derive(Debug, Args)]
#[expect(clippy::struct_excessive_bools, reason = "flags of a command line")]
#[command(after_help = "\
Examples:
  fencepost-model check                                            # the default configurations
  fencepost-model check --all                                      # the large ones too
  fencepost-model check 'consumer/*/lost-suffix'                   # one scenario, all its variants
  fencepost-model check consumer/kip-320/lost-suffix --workers 4   # four workers share the search
  fencepost-model check --all --bless --matrix expected            # record the results as expected")]
pub struct CheckArgs {
    /// Configurations: a full name, a prefix that ends at a `/`, or a glob with `*` and `?`
    #[arg(value_name = "GLOB")]
    pub globs: Vec<String>,
    /// Also run the large configurations
    #[arg(long)]
    pub all: bool,
    /// Number of searches to run in parallel [default: one per core]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=1024))]
    pub threads: Option<u16>,
    /// Split each search across N workers in this process
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=256), conflicts_with_all = ["threads", "bless"])]
    pub workers: Option<u16>,
    /// Split each search across the processes in FILE, one HOST:PORT per line; see docs/distributed.md
    #[arg(long, value_name = "FILE", requires = "process", conflicts_with_all = ["threads", "bless"])]
    pub hosts: Option<PathBuf>,
    /// Index of this process in the hosts file, starting at 0
    #[arg(long, value_name = "I", requires = "hosts")]
    pub process: Option<usize>,
    /// How long to wait for the other processes at the start
    #[arg(long, value_name = "SECONDS", requires = "hosts", default_value_t = 60)]
    pub wait: u64,
    /// Use 128-bit state fingerprints instead of 64-bit ones; requires --workers or --hosts
    #[arg(long)]
    pub exact: bool,
    /// Write the report as JSON to this file
    #[arg(long, value_name = "FILE")]
    pub report: Option<PathBuf>,
    /// Record the results in the matrix as the expected verdicts
    #[arg(long)]
    pub bless: bool,
    /// List the configurations without running them
    #[arg(long)]
    pub list: bool,
    /// Resource limits.
    #[command(flatten)]
    pub limits: LimitArgs,
    /// Directory of the matrix [default: model/matrix inside a checkout, otherwise the built-in matrix]
    #[arg(long, value_name = "DIR")]
    pub matrix: Option<PathBuf>,
}

pub(super) fn run(args: &CheckArgs, registry: &Registry) -> Result<u8, CliError> {
    if args.list {
        return list(args, registry);
    }
    let directory = args.matrix.clone().or_else(|| Some(checkout()?.join("model/matrix")));
    if args.bless && directory.is_none() {
        return Err(CliError::Usage("outside a fencepost checkout, --bless requires --matrix DIR"));
    }
    if let Some(path) = &args.report {
        check_writable(path).map_err(|source| CliError::File { path: path.clone(), source })?;
    }
    let options = Options {
        globs: args.globs.clone(),
        all: args.all,
        threads: threads(args.threads),
        bless: args.bless,
        matrix: directory.clone().unwrap_or_default(),
        limits: args.limits.limits(),
        spread: spread(args)?,
    };
    let watcher: Box<dyn Watcher> = if std::io::stderr().is_terminal() {
        Box::new(Bars::default())
    } else {
        Box::new(Lines::new(std::io::stderr()))
    };
    let outcome = check::against(registry, &options, watcher.as_ref(), &|protocol| match &directory {
        Some(directory) => Matrix::read(directory, protocol),
        None => Ok(Matrix::embedded(protocol)),
    })?;
    // Both outputs are attempted, so that a failure of one does not lose the result of the run.
    let printed = print(report::text(&outcome.report, PROGRAM));
    let saved = args.report.as_ref().map_or(Ok(()), |path| {
        write_file(path, outcome.json()).map_err(|source| CliError::File { path: path.clone(), source })
    });
    if !args.globs.is_empty() && !outcome.not_run.is_empty() {
        warn(&format!("large configurations that match but were not run: {}; add --all", outcome.not_run.len()));
    }
    saved?;
    printed?;
    Ok(outcome.report.exit_code())
}

/// The workers that the runs are spread over, if they are.
fn spread(args: &CheckArgs) -> Result<Option<Spread>, CliError> {
    let (hosts, process) = match (&args.hosts, args.process) {
        (Some(file), Some(process)) => (hosts::read(file, process)?, process),
        _ => (Vec::new(), 0),
    };
    if args.workers.is_none() && hosts.is_empty() {
        return if args.exact { Err(CliError::Usage("--exact requires --workers or --hosts")) } else { Ok(None) };
    }
    if hosts.len() > 1 {
        quiet_connections();
    }
    let team =
        Team { workers: usize::from(args.workers.unwrap_or(1)), hosts, process, wait: Duration::from_secs(args.wait) };
    Ok(Some(Spread { team, width: if args.exact { Width::Exact } else { Width::Short } }))
}

/// A thread of a connection that is lost panics, which is how the dataflow engine ends it. The error that follows says
/// what happened; the panic's own message would only stand before it.
fn quiet_connections() {
    let usual = std::panic::take_hook();
    std::panic::set_hook(Box::new(move |panic| {
        let thread = std::thread::current();
        let connection = |name: &str| name.starts_with("timely:send") || name.starts_with("timely:recv");
        let queue = panic.payload().downcast_ref::<&str>().is_some_and(|said| said.starts_with(ENGINE_QUEUE));
        if !queue && !thread.name().is_some_and(connection) {
            usual(panic);
        }
    }));
}

fn list(args: &CheckArgs, registry: &Registry) -> Result<u8, CliError> {
    for subject in registry.select(&args.globs).map_err(CheckError::from)? {
        let tier = match subject.tier() {
            Tier::Smoke => "smoke",
            Tier::Full => "full",
        };
        let how = if subject.walks().is_some() { "; simulated" } else { "" };
        print(format!("{tier:5}  {}  {}{how}\n", subject.name(), subject.reason()))?;
    }
    Ok(0)
}
