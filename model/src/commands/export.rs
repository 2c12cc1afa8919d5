//! `fencepost-model export`.

use std::path::{Path, PathBuf};

use clap::Args;
use fencepost_fixtures::program::ledger::Conclusion;

use super::limits::{LimitArgs, Watchdog, threads};
use super::{CliError, checkout, print, warn};
use crate::bugs::Known;
use crate::export::verify::{Prove, verify};
use crate::export::{self, bugs, convergence};
use crate::registry::{Registry, UnknownName, matches};
use crate::render::unmodelled::mentions;
use crate::route::bugs_named;

/// Arguments of `export`.
#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  fencepost-model export --directory traces KIP-1251                   # a bug's counterexample and regression test
  fencepost-model export --directory traces                            # write all schema 0 traces
  fencepost-model export --directory traces 'consumer/lost-suffix/*'   # write some and remove none
  fencepost-model export --directory traces 'fencing/classic-group/*'  # these have schema 1
  fencepost-model export --directory traces 'consumer/lost-suffix/*' --check --prove-all")]
#[expect(clippy::exhaustive_structs, reason = "released")]
pub struct ExportArgs {
    /// A KIP, a Jira id or a finding, or trace ids, as globs with `*` and `?`
    #[arg(value_name = "BUG|GLOB")]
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

pub(super) fn run(args: &ExportArgs, registry: &Registry) -> Result<Conclusion, CliError> {
    let Arguments { named, globs } = Arguments::sorted(&args.globs, registry)?;
    let root = checkout();
    let generated = root.as_ref().map(|root| root.join("fixtures/generated"));
    let Some(directory) = args.directory.clone().or_else(|| generated.clone()) else {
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
        Some(root) if is_checkout => root.join("model/goals"),
        _ => directory.clone(),
    };
    let options = export::Options {
        globs,
        directory,
        goals: args.goals.clone().unwrap_or(default_goals),
        threads: threads(args.threads),
        limits: args.limits.limits(),
    };
    let _watchdog = Watchdog::start(&options.limits, |_| {});
    let has_goals = named.is_empty() || !options.globs.is_empty();
    let mut report = export::Report::default();
    if has_goals {
        report = of_goals(args, &options, is_checkout.then_some(&resolved), registry)?;
    }
    let mut usage = String::new();
    if !named.is_empty() && !report.cut {
        let of_bugs;
        (of_bugs, usage) = bugs::run(&named, registry, &options, args.check)?;
        report.add(of_bugs);
    }
    print(if has_goals { report.text(args.check) } else { report.text_of_bugs(args.check) } + &usage)?;
    if args.check && args.globs.is_empty() && !report.faults.is_empty() && bugs::has_any(&options.directory) {
        warn("this directory has the traces of bugs. To check only those, name the bugs, as in `export BUG --check`");
    }
    let conclusion = report.conclusion(args.check);
    conclusion.problems().iter().for_each(|problem| warn(&problem.message));
    Ok(conclusion)
}

struct Arguments<'a> {
    /// Each name with its bugs.
    named: Vec<(&'a str, Vec<Known>)>,
    globs: Vec<String>,
}

impl<'a> Arguments<'a> {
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
                return Err(CliError::invalid(text));
            } else if !argument.contains(['/', '*', '?']) && !is_protocol(argument) {
                return Err(UnknownName::new("bug or trace id", argument, Known::all().map(Known::name)).into());
            } else {
                sorted.globs.push(argument.clone());
            }
        }
        Ok(sorted)
    }
}

/// Exports or checks the traces of the goals. `checkout` is the full path of the directory, if it is the checkout's.
fn of_goals(
    args: &ExportArgs,
    options: &export::Options,
    checkout: Option<&Path>,
    registry: &Registry,
) -> Result<export::Report, CliError> {
    let is_checkout = checkout.is_some();
    let prove = if args.prove_all { Prove::All } else { Prove::Smoke };
    let run = |registry, options: &export::Options| {
        if args.check { verify(registry, options, prove) } else { export::export(registry, options) }
    };
    // Released readers reject traces of format version 1. So the checkout keeps them in their own folder, and any other
    // directory gets them only for a glob that selects nothing else.
    let open = registry.with_open_goals();
    let selects = |registry: &Registry, glob: &str| {
        registry.protocols.iter().flat_map(|entry| &entry.goals).any(|goal| matches(glob, goal.id.as_str()))
    };
    let globs =
        |keep: &dyn Fn(&str) -> bool| options.globs.iter().filter(|glob| keep(glob)).cloned().collect::<Vec<_>>();
    let selects_cases = |glob: &str| convergence::selects(registry, glob);
    let old_globs = globs(&|glob| selects(registry, glob) || !selects(&open, glob) && !selects_cases(glob));
    let case_globs = globs(&|glob| selects_cases(glob) && (is_checkout || !selects(registry, glob)));
    let new_globs = globs(&|glob| selects(&open, glob) && (is_checkout || !selects(registry, glob)));
    let mut report = export::Report::default();
    if args.globs.is_empty() || !old_globs.is_empty() {
        report = run(registry, &export::Options { globs: old_globs, ..options.clone() })?;
    }
    let directory = checkout.map_or_else(|| options.directory.clone(), |path| path.with_file_name("generated-v1"));
    let open_options = |globs| export::Options { globs, directory: directory.clone(), ..options.clone() };
    let is_whole = is_checkout && args.globs.is_empty();
    if !report.cut && (!new_globs.is_empty() || is_whole && !open.protocols.is_empty()) {
        report.add(run(&open, &open_options(new_globs))?);
    }
    if !report.cut && (!case_globs.is_empty() || is_whole && selects_cases("*")) {
        report.add(convergence::run(&open_options(case_globs), args.check)?);
    }
    Ok(report)
}
