//! `fencepost-model show`.

use std::path::Path;

use clap::Args;
use fencepost_fixtures::reader;

use super::overrides::{Overrides, optional_with_file};
use super::{CliError, print, warn};
use crate::engine::limits::{Limits, Silent};
use crate::engine::path::Indices;
use crate::engine::runs::Order;
use crate::registry::{Registry, RenderError, Subject};
use crate::render::show::{self, Format};

/// Arguments of `show`.
#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  fencepost-model show fencing/kafka-4.3/two-members-two-targets --violates S3
  fencepost-model show fencing/kafka-4.3/two-members-two-targets --violates S3 --format yaml > late-commit.yaml
  fencepost-model show late-commit.yaml --format mermaid")]
pub struct ShowArgs {
    /// A configuration, or a trace file
    #[arg(value_name = "CONFIG|FILE")]
    pub what: String,
    /// Show the shortest violation of this property
    #[arg(long, value_name = "PROPERTY")]
    pub violates: Option<String>,
    /// Output format
    #[arg(long, value_enum, default_value = "text")]
    pub format: Format,
}

#[derive(Debug, Args)]
#[command(mut_arg("what", optional_with_file))]
pub(super) struct Arguments {
    #[command(flatten)]
    released: ShowArgs,
    #[command(flatten)]
    overrides: Overrides,
}

impl Arguments {
    pub(super) fn run(mut self, registry: &Registry) -> Result<u8, CliError> {
        self.released.what = self.overrides.name(&self.released.what, registry)?;
        run(&self.released, registry)
    }
}

pub(super) fn run(args: &ShowArgs, registry: &Registry) -> Result<u8, CliError> {
    let file = Path::new(&args.what);
    // A configuration takes precedence over a file of the same name.
    if registry.resolve(&args.what).is_err()
        && (file.exists() || file.extension().is_some_and(|extension| extension == "yaml" || extension == "yml"))
    {
        if args.violates.is_some() {
            warn("--violates is ignored, because the trace already has a path");
        }
        let document = show::read(file)?;
        if args.format == Format::Yaml {
            let text = reader::to_yaml(&document).map_err(|error| CliError::Yaml(error.message))?;
            print(text)?;
            return Ok(0);
        }
        let source = show::source(file, &document)?;
        let in_file = |source| CliError::in_file(file, source);
        let subject = registry.resolve(&source.configuration).map_err(in_file)?;
        show::fits(file, subject.as_ref(), &source)?;
        let text = shown(subject.as_ref(), &source.path, source.property.as_deref(), args.format)?;
        print(text)?;
        return Ok(0);
    }
    let subject = registry.resolve(&args.what)?;
    let Some(property) = &args.violates else {
        return Err(CliError::Usage("name the violated property with --violates PROPERTY"));
    };
    let property = subject.properties()[subject.find_property(property)?].id;
    let Some(path) = counterexample(subject.as_ref(), property)? else { return Ok(1) };
    print(shown(subject.as_ref(), &path, Some(property), args.format)?)?;
    Ok(0)
}

fn shown(subject: &dyn Subject, path: &Indices, violates: Option<&str>, format: Format) -> Result<String, CliError> {
    Ok(match (format, violates) {
        (Format::Text, _) => show::text(subject, path, violates).map_err(RenderError::Path)?,
        (Format::Mermaid, _) => subject.mermaid(path).map_err(RenderError::Path)?,
        (Format::Yaml, Some(property)) => show::yaml(subject, path, property)?,
        (Format::Yaml, None) => String::new(),
    })
}

/// Finds the shortest counterexample of a property.
///
/// Returns `None`, and prints the reason, if there is no counterexample but the property is not known to hold either.
pub(super) fn counterexample(subject: &dyn Subject, property: &str) -> Result<Option<Indices>, CliError> {
    let index = subject.find_property(property)?;
    let (property, configuration) = (property.to_owned(), subject.name().to_owned());
    let found = subject.shortest(index, &Limits::default(), &Silent);
    if found.path.is_some() {
        return Ok(found.path);
    }
    let counted = subject.count(Order::DepthFirst, 1, &Limits::default(), &Silent);
    if let Some(cut) = found.cut.or(counted.cut) {
        return Err(CliError::Undecided { property, configuration, cut });
    }
    if counted.applied & (1 << index) == 0 {
        warn(&format!("{property} is not exercised in {configuration}: no explored state meets its antecedent"));
    } else if let Some(walks) = subject.walks() {
        warn(&format!(
            "{} random walks of {configuration} did not violate {property}; this is not a proof",
            walks.number
        ));
    } else {
        return Err(CliError::Holds { property, configuration });
    }
    Ok(None)
}
