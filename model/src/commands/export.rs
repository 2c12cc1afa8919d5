//! `fencepost-model export`.

use std::path::PathBuf;

use clap::Args;
use fencepost_registry::{Registry, UnknownName, matches};
use fencepost_run::ledger::Conclusion;

use super::checkout;
use crate::error::CliError;
use crate::export::verify::{Prove, verify};
use crate::export::{self, bugs};
use crate::render::unmodelled::mentions;
use crate::request::limits::{LimitArgs, threads};
use crate::route::bugs_named;
use crate::terminal::{print, warn};
use fencepost_bugs::Bug;

/// Arguments of `export`.
#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  fencepost-model export --directory traces KIP-1251                   # a bug's counterexample and regression test
  fencepost-model export --directory traces                            # write all traces
  fencepost-model export --directory traces 'consumer/lost-suffix/*'   # write some and remove none
  fencepost-model export --directory traces 'consumer/lost-suffix/*' --check --prove-all")]
pub(super) struct Arguments {
    /// A KIP, a Jira id or a finding, or trace ids, as globs with `*` and `?`
    #[arg(value_name = "BUG|GLOB")]
    globs: Vec<String>,
    /// Write nothing; fail on any difference except in layout and citations
    #[arg(long)]
    check: bool,
    /// Also prove that the paths in large configurations are the shortest
    #[arg(long, requires = "check")]
    prove_all: bool,
    /// Number of searches to run in parallel [default: one per core]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=1024))]
    threads: Option<u16>,
    /// Resource limits.
    #[command(flatten)]
    limits: LimitArgs,
    /// Directory of the traces [default: fixtures/generated of the checkout that contains the working directory]
    #[arg(long, value_name = "DIR")]
    directory: Option<PathBuf>,
    /// Directory that records which goals other traces cover [default: model/data/goals for the checkout's traces,
    /// otherwise hidden files in the trace directory]
    #[arg(long, value_name = "DIR")]
    goals: Option<PathBuf>,
}

impl Arguments {
    pub(super) fn run(&self, registry: &Registry) -> Result<Conclusion, CliError> {
        let Selected { named, globs } = Selected::sorted(&self.globs, registry)?;
        let root = checkout(registry);
        let generated = root.as_ref().map(|root| root.join("fixtures/generated"));
        let Some(directory) = self.directory.clone().or_else(|| generated.clone()) else {
            return Err(CliError::Usage("outside a fencepost checkout, export requires --directory DIR"));
        };
        // An export to another directory must not change the checkout.
        let resolved = directory.canonicalize().unwrap_or_else(|_| directory.clone());
        let is_checkout = generated.as_ref() == Some(&resolved);
        // The programs embed the checkout's folder.
        if is_checkout && !named.is_empty() {
            return Err(CliError::Usage("a bug's traces need a directory of their own; add --directory DIR"));
        }
        let default_goals = match root {
            Some(root) if is_checkout => root.join("model/data/goals"),
            _ => directory.clone(),
        };
        let options = export::Options {
            globs,
            directory,
            goals: self.goals.clone().unwrap_or(default_goals),
            threads: threads(self.threads),
            limits: self.limits.limits(),
        };
        let has_goals = named.is_empty() || !options.globs.is_empty();
        let mut report = export::Report::default();
        if has_goals {
            let prove = if self.prove_all { Prove::All } else { Prove::Smoke };
            report = if self.check { verify(registry, &options, prove) } else { export::export(registry, &options) }?;
        }
        let mut usage = String::new();
        if !named.is_empty() && !report.cut {
            let of_bugs;
            (of_bugs, usage) = bugs::run(&named, registry, &options, self.check)?;
            report.add(of_bugs);
        }
        print(if has_goals { report.text(self.check) } else { report.text_of_bugs(self.check) } + &usage)?;
        if self.check && self.globs.is_empty() && !report.faults.is_empty() && bugs::has_any(&options.directory) {
            warn(
                "this directory has the traces of bugs. To check only those, name the bugs, as in `export BUG --check`",
            );
        }
        let conclusion = report.conclusion(self.check);
        conclusion.problems().iter().for_each(|problem| warn(&problem.message));
        Ok(conclusion)
    }
}

struct Selected<'a> {
    /// Each name with its bugs.
    named: Vec<(&'a str, Vec<&'static Bug>)>,
    globs: Vec<String>,
}

impl<'a> Selected<'a> {
    /// A glob without a `/` can select only a protocol's traces, and no bug has a protocol's name.
    fn sorted(arguments: &'a [String], registry: &Registry) -> Result<Self, CliError> {
        let mut sorted = Self { named: Vec::new(), globs: Vec::new() };
        let is_protocol = |name: &str| {
            registry.protocols.iter().flat_map(|entry| &entry.goals).any(|goal| matches(name, goal.id.as_str()))
        };
        for argument in arguments {
            let bugs = if argument.contains(['/', '*', '?']) { Vec::new() } else { bugs_named(argument, registry) };
            if !bugs.is_empty() {
                sorted.named.push((argument, bugs));
            } else if let Some(text) = mentions(argument, registry) {
                return Err(CliError::Invalid(text));
            } else if !argument.contains(['/', '*', '?']) && !is_protocol(argument) {
                return Err(
                    UnknownName::new("bug or trace id", argument, Bug::all().map(|bug| bug.name.to_owned())).into()
                );
            } else {
                sorted.globs.push(argument.clone());
            }
        }
        Ok(sorted)
    }
}
