//! `fencepost-model explore`.

use std::io::Write;
use std::path::PathBuf;

use clap::Args;

use super::CliError;
use super::overrides::Overrides;
use super::show::counterexample;
use crate::engine::path::Indices;
use crate::explorer::address;
use crate::registry::{Registry, RenderError};
use crate::render::show::{self};

/// Arguments of `explore`.
#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  fencepost-model explore fencing/kafka-4.3/two-members-two-targets --violates S3
  fencepost-model show fencing/kafka-4.3/two-members-two-targets --violates S3 --format yaml > late-commit.yaml
  fencepost-model explore --trace late-commit.yaml
  fencepost-model explore fencing/kafka-4.3/two-members-two-targets")]
pub struct ExploreArgs {
    /// The configuration
    #[arg(required_unless_present = "trace")]
    pub config: Option<String>,
    /// Open at the shortest violation of this property
    #[arg(long, value_name = "PROPERTY", conflicts_with = "trace")]
    pub violates: Option<String>,
    /// Open at the end of this trace's path
    #[arg(long, value_name = "FILE")]
    pub trace: Option<PathBuf>,
    /// Address to listen on; port 0 picks a free port
    #[arg(long, value_name = "HOST:PORT", default_value = "127.0.0.1:3000")]
    pub address: String,
}

#[derive(Debug, Args)]
#[command(mut_arg("config", |arg| arg.required_unless_present("files")))]
pub(super) struct Arguments {
    #[command(flatten)]
    released: ExploreArgs,
    #[command(flatten)]
    overrides: Overrides,
}

impl Arguments {
    pub(super) fn run(mut self, registry: &Registry) -> Result<u8, CliError> {
        let name = self.overrides.name(self.released.config.as_deref().unwrap_or(""), registry)?;
        self.released.config = Some(name).filter(|name| !name.is_empty());
        run(&self.released, registry)
    }
}

pub(super) fn run(args: &ExploreArgs, registry: &Registry) -> Result<u8, CliError> {
    let (subject, path) = match (&args.config, &args.trace) {
        (config, Some(file)) => {
            let source = show::source(file, &show::read(file)?)?;
            let name = config.as_ref().unwrap_or(&source.configuration);
            let in_file = |source| CliError::in_file(file, source);
            let subject = registry.resolve(name).map_err(in_file)?;
            show::fits(file, subject.as_ref(), &source)?;
            (subject, source.path)
        }
        (Some(config), None) => {
            let subject = registry.resolve(config)?;
            let path = match &args.violates {
                Some(property) => counterexample(subject.as_ref(), property)?,
                None => Some(Indices(vec![0])),
            };
            let Some(path) = path else { return Ok(1) };
            (subject, path)
        }
        (None, None) => return Err(CliError::Usage("name a configuration, or a file with --trace")),
    };
    let address = address::free_address(&args.address)?;
    let mut out = Vec::new();
    for claim in subject.violated(&path).map_err(RenderError::Path)? {
        writeln!(out, "{} \"{}\" is violated after {} steps.", claim.id, claim.statement, path.steps())?;
    }
    writeln!(out, "{}", address::page(address, &path))?;
    writeln!(out, "Press Ctrl-C to stop.")?;
    super::print(out)?;
    subject.serve(address);
    Ok(0)
}
