//! `serve`: plays consumer traces to an unmodified client.

use std::collections::BTreeSet;
use std::time::Duration;

use clap::Args;
use fencepost_fixtures::Protocol;
use fencepost_fixtures::open::Document;
use fencepost_fixtures::program::interruption_flag;
use indicatif::ProgressBar;

use super::reporting::{Outcome, ReportArgs, run_and_report};
use super::target::seconds;
use crate::exit::Exit;
use crate::replay::compatibility::Release;
use crate::replay::selection::select_open;
use crate::report::Assessment;
use crate::serve::{self, DEFAULT_TRACES, FIXED_VARIANT, Options, PLAIN_TRUNCATION, Served, TARGET_NAME};

/// Test whether an unmodified consumer notices that its log was truncated
///
/// Serves scripted brokers on 127.0.0.1 and runs COMMAND once per trace, with BOOTSTRAP, TOPIC, GROUP,
/// RESET and ISOLATION in its environment. The program must print `read OFFSET VALUE` for each record
/// and `error TEXT` for each error, flush each line, and commit its offsets. Without a command, `serve`
/// prints the address and waits for a client. See docs/testing-a-consumer.md.
///
/// Example:
///   fencepost-conformance serve 'consumer/fetch/*' --junit report.xml -- python3 consumer.py
///
/// The exit codes are those of `replay`. A program that crashes or never connects gives 2.
#[derive(Debug, Args)]
#[command(verbatim_doc_comment)]
pub(super) struct ServeArgs {
    /// Files, directories, built-in ids or patterns [default: twelve scenarios, or one without a command]
    #[arg(value_name = "TRACE")]
    traces: Vec<String>,
    /// The consumer program and its arguments
    #[arg(last = true, value_name = "COMMAND")]
    command: Vec<String>,
    /// Accept the known bugs of this release's Java client
    #[arg(long, value_name = "RELEASE", default_value_t = Release::baseline())]
    compatible_with: Release,
    /// Accept no known bugs
    #[arg(long, conflicts_with = "compatible_with")]
    strict: bool,
    /// The port of the bootstrap broker [default: a free port]
    #[arg(long, value_name = "PORT")]
    port: Option<u16>,
    /// Time limit for the client to react to one change; after it, the client has stalled
    #[arg(long, value_name = "SECONDS", default_value = "30", value_parser = seconds)]
    step_timeout: Duration,
    /// Time limit for the program to start and send its first request
    #[arg(long, value_name = "SECONDS", default_value = "60", value_parser = seconds)]
    start_timeout: Duration,
    #[command(flatten)]
    report: ReportArgs,
}

pub(super) fn run(arguments: &ServeArgs) -> Exit {
    run_and_report(&arguments.report, TARGET_NAME, &arguments.traces, None, || play(arguments))
}

fn play(arguments: &ServeArgs) -> Result<Outcome, Vec<String>> {
    let release = arguments.compatible_with;
    let variant = if arguments.strict { Some(FIXED_VARIANT) } else { release.variant(Protocol::Consumer) };
    let variant = variant.ok_or_else(|| vec![format!("fencepost has no consumer variant for {release}")])?;
    let names = match (arguments.traces.as_slice(), arguments.command.as_slice()) {
        ([], []) => vec![PLAIN_TRUNCATION.to_owned()],
        ([], _) => DEFAULT_TRACES.map(str::to_owned).into(),
        (names, _) => names.to_vec(),
    };
    let fixtures = select_open(&names).map_err(|errors| {
        let hint = arguments.command.is_empty().then(|| "if that is your consumer, put `--` before it".to_owned());
        errors.iter().map(ToString::to_string).chain(hint).collect::<Vec<_>>()
    })?;
    let mut seen = BTreeSet::new();
    let documents = fixtures.iter().map(|fixture| &fixture.document);
    let traces: Vec<&Document> = documents.filter(|trace| seen.insert(&trace.header().id)).collect();
    let options = Options {
        command: &arguments.command,
        variant,
        port: arguments.port.unwrap_or(0),
        start_timeout: arguments.start_timeout,
        step_timeout: arguments.step_timeout,
        cancelled: &interruption_flag(),
    };
    let bar = if options.command.is_empty() { ProgressBar::hidden() } else { ProgressBar::new(traces.len() as u64) };
    bar.tick();
    let Served { run, annotations, outcomes } = serve::run(&traces, &options, &|| bar.inc(1));
    bar.finish_and_clear();
    Ok(Outcome {
        assessment: Assessment { run, faults_apart: false, fingerprints: Vec::new(), checked: None },
        annotations,
        target_noun: "client",
        filtered: names != DEFAULT_TRACES,
        errors: Vec::new(),
        notes: outcomes,
    })
}
