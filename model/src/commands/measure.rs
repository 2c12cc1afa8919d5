//! `fencepost-model measure`.

use std::path::PathBuf;

use clap::Args;

use super::{CliError, print};
use crate::engine::runs::Order;
use crate::measure;
use crate::registry::Registry;

/// Arguments of `measure`.
#[derive(Debug, Args)]
#[expect(clippy::exhaustive_structs, reason = "released")]
pub struct MeasureArgs {
    /// The configuration to measure; with --table, any number of globs
    #[arg(required = true)]
    pub configs: Vec<String>,
    /// Search breadth-first instead of depth-first
    #[arg(long)]
    pub breadth_first: bool,
    /// Number of threads
    #[arg(long, value_name = "N", default_value_t = 1, conflicts_with = "table")]
    pub threads: u16,
    /// Measure each configuration in a separate process, in both orders, and write the table into this page
    #[arg(long, value_name = "FILE", conflicts_with = "breadth_first")]
    pub table: Option<PathBuf>,
}

pub(super) fn run(args: &MeasureArgs, registry: &Registry) -> Result<u8, CliError> {
    if let Some(page) = &args.table {
        let names: Vec<_> = registry.select(&args.configs)?.iter().map(|subject| subject.name().to_owned()).collect();
        print(measure::table(&names, page)?)?;
        return Ok(0);
    }
    let [config] = args.configs.as_slice() else {
        return Err(CliError::Usage("measuring several configurations requires --table FILE"));
    };
    let subject = registry.find(config)?;
    let order = if args.breadth_first { Order::BreadthFirst } else { Order::DepthFirst };
    let row = measure::measure(subject.as_ref(), order, usize::from(args.threads));
    let json = serde_json::to_string(&row).map_err(std::io::Error::from)?;
    print(json + "\n")?;
    Ok(0)
}
