//! `replay`: selects traces, starts the target, runs, compares with the list of deviations, reports.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::time::Duration;

use clap::{Args, ValueEnum};
use fencepost_fixtures::names::BrokerName;
use fencepost_fixtures::program::{interruption_flag, write_file};
use fencepost_fixtures::{Document, variants};

use super::input::Input;
use super::output::{cannot_write, check_output, color, fail, print};
use super::target::{REFERENCE, TargetArgs, launcher};
use crate::exit::Exit;
use crate::replay::expectations::Expectations;
use crate::replay::replayer::Verdict;
use crate::replay::runner::{self, Options, Run, TraceResult};
use crate::replay::selection::names_built_in_traces;
use crate::report::terminal::Style;
use crate::report::{Assessment, Summary, json, junit, markdown, some_ids, terminal};
use crate::targets::{FaultKind, Hello, PROTOCOL_VERSION};

/// How many ids a note names.
const IDS_SHOWN: usize = 10;

/// Replay traces on a target and compare its responses step by step
///
/// A trace passes, fails at its first wrong step, or is inconclusive if the target cannot show the
/// result of the decisive step. Pass `-` to stream traces from `fencepost-model simulate`.
///
/// Examples:
///   fencepost-conformance replay 'fencing/epoch-check/*' --verbose
///   fencepost-conformance replay --target 'python3 driver.py' --expect expect.yaml --update-expect
///   fencepost-conformance replay --target 'python3 driver.py' --expect expect.yaml --junit report.xml
///   fencepost-conformance replay - < my-trace.yaml
///
/// Exit codes (the first that applies):
///   2  usage, file or driver error, or nothing was compared
///   4  the run was cut short
///   3  the expectation list is stale
///   1  a trace failed
///   0  all results are as expected
#[derive(Debug, Args)]
#[command(verbatim_doc_comment)]
pub struct ReplayArgs {
    /// Files, directories, built-in ids, patterns, or `-` for standard input [default: all built-in traces]
    #[arg(value_name = "PATH|GLOB|ID|-")]
    traces: Vec<String>,
    #[command(flatten)]
    target: TargetArgs,
    /// The variant to run, if the target supports several [default: each trace's own variant]
    #[arg(long, value_name = "VARIANT")]
    variant: Option<String>,
    /// Replay only this broker's steps; messages from other brokers come from the trace
    #[arg(long, value_name = "BROKER")]
    at: Option<BrokerName>,
    /// Number of drivers to run in parallel
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = clap::value_parser!(u16).range(1..=256))]
    jobs: u16,
    /// The expectation list: the target's known failures, and the traces that it must compare
    #[arg(long, value_name = "FILE")]
    expect: Option<PathBuf>,
    /// Update the expectation list after a complete run; you then add a reason to each new entry
    #[arg(long, requires = "expect")]
    update_expect: bool,
    /// Which traces the target must pass
    #[arg(long, value_name = "WHICH")]
    hold_against: Option<HoldAgainst>,
    /// Format of the report on standard output
    #[arg(long, value_name = "FORMAT", default_value = "terminal")]
    format: Format,
    /// Also write the results as JUnit XML
    #[arg(long, value_name = "FILE")]
    junit: Option<PathBuf>,
    /// Also write the results as Markdown, for the summary of a CI run
    #[arg(long, value_name = "FILE")]
    markdown: Option<PathBuf>,
    /// Also write the results as JSON
    #[arg(long, value_name = "FILE")]
    json: Option<PathBuf>,
    /// Also list passed, inconclusive and expected results
    #[arg(long, short)]
    verbose: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum HoldAgainst {
    /// All selected traces (default if you name traces, or if the target runs each trace's own variant)
    All,
    /// The traces that the fixed variant passes; the others only identify the target's variant (default otherwise)
    Right,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Format {
    /// Plain text
    Terminal,
    /// JSON with all details
    Json,
    /// JUnit XML
    Junit,
    /// Markdown for a CI job summary
    Markdown,
}

pub(super) fn replay(arguments: &ReplayArgs) -> Exit {
    let list = arguments.expect.as_deref().and_then(|path| path.canonicalize().ok());
    if let Some((path, _)) =
        report_files(arguments).find(|(path, _)| list.is_some() && path.canonicalize().ok() == list)
    {
        return fail(format!("{} is the expectation list; write the report to another file", path.display()));
    }
    run(arguments).unwrap_or_else(|errors| {
        // Reports are written even now, so that CI does not publish those of an earlier run.
        let assessment = Assessment::new(empty_run(arguments), false);
        report(arguments, Summary { errors, ..Summary::new(&assessment) })
    })
}

/// Replays and reports. Returns the errors if there is no result to report.
fn run(arguments: &ReplayArgs) -> Result<Exit, Vec<String>> {
    check_arguments(arguments).map_err(|error| [error])?;
    let list = match arguments.expect.as_deref() {
        Some(path) if arguments.update_expect && !path.exists() => Some(Expectations::empty(path)),
        Some(path) => Some(Expectations::read(path).map_err(|error| [error.to_string()])?),
        None => None,
    };
    let (mut input, traces) = Input::open(&arguments.traces, arguments.at.as_ref())
        .map_err(|errors| errors.iter().map(ToString::to_string).collect::<Vec<_>>())?;
    let run = run_target(arguments, &traces, &mut input).map_err(|error| [error])?;

    let own_variant = arguments.variant.is_none() && !run.hello.variants.is_empty();
    let apart = match arguments.hold_against {
        Some(HoldAgainst::All) => false,
        Some(HoldAgainst::Right) => true,
        None => arguments.traces.is_empty() && !own_variant,
    };
    let mut notes = input_notes(arguments, &input, &run);
    let mut assessment = Assessment::new(run, apart);
    let mut errors = input.errors;
    let Some(mut list) = list else {
        return Ok(report(arguments, Summary { errors, notes, ..Summary::new(&assessment) }));
    };

    let filtered = !arguments.traces.is_empty() || arguments.at.is_some();
    let planned: Vec<&TraceResult> = assessment.planned().collect();
    if arguments.update_expect && matches!(assessment.exit(), Exit::Broken | Exit::CutShort) {
        notes.push(format!("{} was not updated, because the run was incomplete.", list.path().display()));
    } else if arguments.update_expect {
        let all: Vec<&TraceResult> = assessment.run.results.iter().collect();
        let updated = list.with_entries_for(&planned, filtered).with_pins_for(&all);
        match updated.write() {
            Ok(()) => list = updated,
            Err(error) => errors.push(format!("cannot write {error}")),
        }
    }
    assessment.checked = Some(list.check(&planned, filtered));
    // An update that was refused must not succeed on the grounds that the broken trace is new.
    let ids = assessment.run.results.iter().map(|result| &result.id);
    let new_traces: BTreeSet<_> = ids.filter(|id| !arguments.update_expect && list.is_new(id)).collect();
    if !new_traces.is_empty() {
        let ids = some_ids(new_traces.iter().copied(), IDS_SHOWN);
        notes.push(format!("New traces do not fail the run until you add them with --update-expect: {ids}."));
    }
    Ok(report(arguments, Summary { assessment: &assessment, new_traces, errors, notes }))
}

fn check_arguments(arguments: &ReplayArgs) -> Result<(), String> {
    if arguments.update_expect
        && let Some(other) = arguments.traces.iter().find(|argument| !names_built_in_traces(argument))
    {
        return Err(format!("--update-expect works only with built-in traces, and `{other}` is not a built-in id"));
    }
    if let Some(variant) = &arguments.variant
        && !variants::all().any(|known| known.name == variant)
    {
        let known: BTreeSet<&str> = variants::all().map(|variant| variant.name).collect();
        return Err(format!("unknown variant `{variant}`; choose from {}", Vec::from_iter(known).join(", ")));
    }
    let list = arguments.expect.as_deref().filter(|_| arguments.update_expect);
    report_files(arguments).map(|(path, _)| path).chain(list).try_for_each(check_output)
}

fn run_target(arguments: &ReplayArgs, traces: &[Document], input: &mut Input) -> Result<Run, String> {
    let cancelled = interruption_flag();
    let launcher = launcher(&arguments.target, &cancelled)?;
    let options = Options {
        variant: arguments.variant.as_deref(),
        only: arguments.at.as_ref(),
        jobs: usize::from(arguments.jobs),
        cancelled: &cancelled,
    };
    let traces: Vec<&Document> = traces.iter().collect();
    let run = match runner::run_with_stream(&traces, &mut || input.poll(&cancelled), launcher.as_ref(), &options) {
        Ok(run) => run,
        Err(fault) if fault.kind == FaultKind::Interrupted => {
            return Ok(Run { interrupted: true, ..empty_run(arguments) });
        }
        Err(fault) => return Err(fault.with_standard_error()),
    };
    if arguments.variant.is_some() && run.hello.variants.is_empty() {
        return Err(format!("{} has no variants; remove --variant", run.hello.title()));
    }
    if let Some(broker) = &arguments.at
        && run.results.is_empty()
        && !run.interrupted
    {
        input.errors.push(format!("none of the traces has a step at {broker}"));
    }
    Ok(run)
}

/// A run in which the target never answered `hello`.
fn empty_run(arguments: &ReplayArgs) -> Run {
    // The driver's command line may contain secrets, and reports get published.
    let name = if arguments.target.target == REFERENCE { REFERENCE } else { "driver" };
    let hello = Hello {
        protocol_version: PROTOCOL_VERSION,
        name: name.to_owned(),
        version: String::new(),
        protocols: BTreeSet::new(),
        variants: Vec::new(),
        kinds: BTreeSet::new(),
        features: BTreeSet::new(),
        unseen: BTreeSet::new(),
        first_epoch: 1,
    };
    Run { hello, results: Vec::new(), elapsed: Duration::ZERO, interrupted: false, gave_up: None }
}

fn input_notes(arguments: &ReplayArgs, input: &Input, run: &Run) -> Vec<String> {
    let mut notes = Vec::new();
    if let Some(broker) = &arguments.at
        && !input.left_out.is_empty()
    {
        notes.push(format!("Not replayed (no step at {broker}): {}.", some_ids(input.left_out.iter(), IDS_SHOWN)));
    }
    for result in &run.results {
        if matches!(result.verdict, Some(Verdict::Failed(_))) && input.unterminated.contains(&result.id) {
            notes.push(format!("The input of {} has no final newline and may be truncated.", result.id));
        }
    }
    notes
}

fn report_files(arguments: &ReplayArgs) -> impl Iterator<Item = (&Path, Format)> {
    [(&arguments.junit, Format::Junit), (&arguments.markdown, Format::Markdown), (&arguments.json, Format::Json)]
        .into_iter()
        .filter_map(|(path, format)| Some((path.as_deref()?, format)))
}

fn report(arguments: &ReplayArgs, mut summary: Summary<'_>) -> Exit {
    let render = |format, summary: &Summary<'_>| match format {
        Format::Terminal => terminal::render_summary(summary, Style { color: color(), verbose: arguments.verbose }),
        Format::Json => json::render_summary(summary),
        Format::Junit => junit::render_summary(summary),
        Format::Markdown => markdown::render_summary(summary),
    };
    let known_errors = summary.errors.len();
    let mut written = Vec::new();
    for (path, format) in report_files(arguments) {
        match write_file(path, render(format, &summary)).map_err(|error| cannot_write(path, &error)) {
            Ok(()) => written.push((path, format)),
            Err(error) if summary.errors.contains(&error) => {}
            Err(error) => summary.errors.push(error),
        }
    }
    let has_only_errors = known_errors > 0 && summary.assessment.run.results.is_empty();
    if !(has_only_errors && arguments.format == Format::Terminal) {
        let printed = print(&render(arguments.format, &summary));
        summary.errors.extend(printed.err());
    }
    if summary.errors.len() > known_errors {
        // A failed write changes the exit code, which the finished reports must show. Streams cannot be rewritten.
        for (path, format) in written {
            if path.symlink_metadata().is_ok_and(|found| found.is_file())
                && let Err(error) = write_file(path, render(format, &summary))
            {
                summary.errors.push(cannot_write(path, &error));
            }
        }
    }
    summary.errors.iter().map(fail).fold(summary.exit(), Exit::min)
}
