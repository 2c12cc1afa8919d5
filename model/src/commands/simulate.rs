//! `fencepost-model simulate`.

use std::io::Write;

use clap::Args;
use fencepost_registry::Registry;
use fencepost_run::ignore_closed_pipe;

use crate::error::CliError;
use crate::request::overrides::{Overrides, optional_with_file};
use crate::traces;

/// Arguments of `simulate`.
#[derive(Debug, Args)]
#[command(
    mut_arg("config", optional_with_file),
    after_help = "\
Examples:
  fencepost-model simulate consumer/kip-320/lost-suffix --seed 7 --count 100 --depth 60
  fencepost-model simulate consumer/kip-320/lost-suffix --seed 7 | fencepost-conformance replay -"
)]
pub(super) struct Arguments {
    /// The configuration
    config: String,
    /// The seed
    #[arg(long, value_name = "N", default_value_t = 0)]
    seed: u64,
    /// Number of behaviours
    #[arg(long, value_name = "N", default_value_t = 1)]
    count: u64,
    /// Maximum steps per behaviour
    #[arg(long, value_name = "N", default_value_t = 40, value_parser = clap::value_parser!(u32).range(..=100_000))]
    depth: u32,
    #[command(flatten)]
    overrides: Overrides,
}

impl Arguments {
    pub(super) fn run(mut self, registry: &Registry) -> Result<u8, CliError> {
        self.overrides.take_file(&mut self.config);
        let instance = registry.resolve(&self.overrides.name(&self.config, registry)?)?;
        let mut out = std::io::BufWriter::new(std::io::stdout().lock());
        for number in 0..self.count {
            let document = traces::of(instance.as_ref()).simulated(self.seed, number, self.depth as usize)?;
            let text = document.to_yaml().map_err(|error| CliError::Invalid(error.message))?;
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
}
