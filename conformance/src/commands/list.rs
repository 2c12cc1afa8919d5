//! `list`: prints the ids and titles of traces.

use std::fmt::Write as _;

use clap::Args;
use fencepost_fixtures::open::Fixture;
use fencepost_fixtures::program::printable;
use fencepost_fixtures::variants;

use super::output::{fail, finish};
use crate::exit::Exit;
use crate::replay::pattern;
use crate::replay::selection::select_open;

/// List traces with their titles
///
/// Examples:
///   fencepost-conformance list
///   fencepost-conformance list 'fencing/*' --filter commit
///   fencepost-conformance list 'fencing/commit-check/*' --holds-for kafka-4.2
#[derive(Debug, Args)]
#[command(verbatim_doc_comment)]
pub struct ListArgs {
    /// Files, directories, built-in ids, patterns, or `-` for standard input [default: all built-in traces]
    #[arg(value_name = "PATH|GLOB|ID|-")]
    traces: Vec<String>,
    /// List only traces whose id or title contains TEXT; `*` matches any characters
    #[arg(long, value_name = "TEXT")]
    filter: Option<String>,
    /// List only traces that this variant or Kafka release passes
    #[arg(long, value_name = "VARIANT")]
    holds_for: Option<String>,
}

/// Reads the traces that `arguments` name. On failure, prints every error and returns the exit code.
pub(super) fn selected(arguments: &[String]) -> Result<Vec<Fixture>, Exit> {
    select_open(arguments).map_err(|errors| {
        for error in &errors {
            fail(error);
        }
        Exit::Broken
    })
}

pub(super) fn run(arguments: &ListArgs) -> Exit {
    let fixtures = match selected(&arguments.traces) {
        Ok(fixtures) => fixtures,
        Err(exit) => return exit,
    };
    let chosen: Vec<&Fixture> = fixtures
        .iter()
        .filter(|fixture| {
            let header = fixture.document.header();
            arguments.filter.as_ref().is_none_or(|filter| {
                let filter = if pattern::has_wildcard(filter) { filter.clone() } else { format!("*{filter}*") };
                pattern::matches(&filter, header.id.as_str()) || pattern::matches(&filter, &header.title)
            }) && arguments.holds_for.as_ref().is_none_or(|name| {
                variants::resolve(header.protocol, name)
                    .is_some_and(|variant| header.holds_for.iter().any(|held| held == variant.name))
            })
        })
        .collect();
    let width = chosen.iter().map(|fixture| fixture.id().as_str().len()).max().unwrap_or_default();
    let mut text = String::new();
    for fixture in &chosen {
        // Writing to a string does not fail.
        let _ = writeln!(text, "{:<width$}  {}", fixture.id().as_str(), printable(&fixture.document.header().title));
    }
    if chosen.is_empty() {
        fail("no trace matches; run `list` without arguments to see all traces")
    } else {
        finish(&text, Exit::AsExpected)
    }
}
