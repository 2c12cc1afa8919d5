//! `fencepost-model simulate`.

use std::io::Write;

use clap::Args;
use fencepost_fixtures::program::ignore_closed_pipe;

use super::CliError;
use super::overrides::{Overrides, optional_with_file};
use crate::registry::Registry;

/// Arguments of `simulate`.
#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  fencepost-model simulate consumer/kip-320/lost-suffix --seed 7 --count 100 --depth 60
  fencepost-model simulate consumer/kip-320/lost-suffix --seed 7 | fencepost-conformance replay -")]
#[expect(clippy::exhaustive_structs, reason = "released")]
pub struct SimulateArgs {
    /// The configuration
    pub config: String,
    /// The seed
    #[arg(long, value_name = "N", default_value_t = 0)]
    pub seed: u64,
    /// Number of behaviours
    #[arg(long, value_name = "N", default_value_t = 1)]
    pub count: u64,
    /// Maximum steps per behaviour
    #[arg(long, value_name = "N", default_value_t = 40, value_parser = clap::value_parser!(u32).range(..=100_000))]
    pub depth: u32,
}

#[derive(Debug, Args)]
#[command(mut_arg("config", optional_with_file))]
pub(super) struct Arguments {
    #[command(flatten)]
    released: SimulateArgs,
    #[command(flatten)]
    overrides: Overrides,
}

impl Arguments {
    pub(super) fn run(mut self, registry: &Registry) -> Result<u8, CliError> {
        self.overrides.take_file(&mut self.released.config);
        self.released.config = self.overrides.name(&self.released.config, registry)?;
        run(&self.released, registry)
    }
}

pub(super) fn run(args: &SimulateArgs, registry: &Registry) -> Result<u8, CliError> {
    let subject = registry.resolve(&args.config)?;
    let mut out = std::io::BufWriter::new(std::io::stdout().lock());
    for number in 0..args.count {
        let document = subject.simulated(args.seed, number, args.depth as usize)?;
        let text = document.to_yaml().map_err(|error| CliError::Yaml(error.message))?;
        let separator = if number > 0 { "---\n" } else { "" };
        let written = write!(out, "{separator}{text}");
        if written.is_err() {
            ignore_closed_pipe(written)?;
            break;
        }
    }
    ignore_closed_pipe(out.flush())?;
    Ok(0)
}
