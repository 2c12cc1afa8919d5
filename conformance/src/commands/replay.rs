//! `replay`: selects traces, replays them on the target, checks the expectation list, and writes the reports.

use std::collections::BTreeSet;
use std::sync::atomic::Ordering;

use clap::builder::{PossibleValuesParser, TypedValueParser};
use clap::{Args, ValueEnum};
use fencepost_fixtures::names::BrokerName;
use fencepost_fixtures::open::Document;
use fencepost_fixtures::program::interruption_flag;
use fencepost_fixtures::program::ledger::Conclusion;
use fencepost_fixtures::{Protocol, variants};

use super::bootstrap::BootstrapArgs;
use super::input::Input;
use super::reporting::{IDS_SHOWN, Outcome, ReportArgs, run_and_report};
use super::target::{TargetArgs, launcher};
use crate::bootstrap::Cluster;
use crate::replay::annotation::Annotations;
use crate::replay::bugs::{
    mutant_in_release, names_bugs, only_cited, release_with_fixes, require_traces, stand_in, variant_named,
};
use crate::replay::compatibility::Release;
use crate::replay::document::replay_annotated;
use crate::replay::fingerprint::records_a_fault;
use crate::replay::replayer::Verdict;
use crate::replay::runner::{self, Options, Run};
use crate::report::{Assessment, Subjects, some_ids};
use crate::targets::implementation::{Implementation, Launcher};
use crate::targets::{FaultKind, Hello, Settings};

/// The default `--jobs` with `--bootstrap`. A trace spends most of its time waiting for the broker.
const BOOTSTRAP_JOBS: usize = 8;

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
///   2  usage, file or driver error, or a selected protocol or file had no compared trace
///   4  the run was cut short, or lost a trace to a time-out
///   3  the expectation list is stale
///   1  a trace failed
///   0  all results are as expected
#[derive(Debug, Args)]
#[command(verbatim_doc_comment)]
pub struct ReplayArgs {
    /// Files, directories, built-in ids, patterns, bugs such as KIP-279, or `-` for standard input [default: all built-in traces]
    #[arg(value_name = "PATH|GLOB|ID|-")]
    traces: Vec<String>,
    /// Replay only the traces of this protocol (repeatable)
    #[arg(long, value_name = "NAME", value_delimiter = ',', value_parser = protocol(), help_heading = "Traces")]
    protocol: Vec<Protocol>,
    #[command(flatten)]
    target: TargetArgs,
    #[command(flatten)]
    broker: BootstrapArgs,
    /// The variant, `fixed` or a Kafka release to run, if the target supports several [default: each trace's own variant]
    #[arg(long, value_name = "VARIANT", help_heading = "Traces")]
    variant: Option<String>,
    /// Replay only this broker's steps; messages from other brokers come from the trace
    #[arg(long, value_name = "BROKER", help_heading = "Traces")]
    at: Option<BrokerName>,
    /// Number of traces to replay in parallel [default: 1, or 8 with --bootstrap]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=256), help_heading = "Target")]
    jobs: Option<u16>,
    /// Which traces the target must pass
    #[arg(long, value_name = "WHICH", help_heading = "Traces")]
    hold_against: Option<HoldAgainst>,
    /// Compare with a Kafka release, such as kafka-4.4; where it has a known bug, the fixed behaviour also passes
    /// [default with --bootstrap, or for a bug that Kafka has fixed: kafka-4.4]
    #[arg(long, value_name = "RELEASE", conflicts_with = "hold_against", help_heading = "Traces")]
    compatible_with: Option<Release>,
    #[command(flatten)]
    report: ReportArgs,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum HoldAgainst {
    /// All selected traces (default if you name traces, or if the target runs each trace's own variant)
    All,
    /// The traces that the fixed variant passes; the others only identify the target's variant (default otherwise)
    Right,
}

impl ReplayArgs {
    fn release(&self) -> Option<Release> {
        if self.compatible_with.is_some() || self.hold_against.is_some() {
            return self.compatible_with;
        }
        if self.broker.is_set() {
            return Some(Release::baseline());
        }
        // Without `--variant`, the reference runs each trace's own.
        let has_one_design = self.variant.is_some() || !self.target.is_reference();
        release_with_fixes(&self.traces, self.variant.as_deref()).filter(|_| has_one_design).map(Release)
    }

    fn stand_in(&self) -> Option<String> {
        stand_in(&self.traces, self.variant.as_deref()?)
    }

    /// False if `--variant` or `--compatible-with` names something that this protocol lacks, and so deselects it.
    fn applies_to(&self, protocol: Protocol) -> bool {
        self.variant.as_deref().is_none_or(|name| variant_named(protocol, name).is_some())
            && self.release().is_none_or(|release| release.variant(protocol).is_some())
    }

    fn target_name(&self) -> &'static str {
        if self.broker.is_set() { "broker" } else { self.target.name() }
    }
}

fn protocol() -> impl TypedValueParser<Value = Protocol> {
    PossibleValuesParser::new(Protocol::ALL.map(Protocol::name))
        .map(|name| Protocol::ALL.into_iter().find(|protocol| protocol.name() == name).expect("a possible value"))
}

pub(super) fn replay(arguments: &ReplayArgs) -> Conclusion {
    let properties = arguments.broker.command_config();
    run_and_report(&arguments.report, arguments.target_name(), &arguments.traces, properties, || run(arguments))
}

fn run(arguments: &ReplayArgs) -> Result<Outcome, Vec<String>> {
    check_arguments(arguments).map_err(|error| [error])?;
    let driver = launcher(&arguments.target, &interruption_flag()).map_err(|error| [error])?;
    let (mut input, mut traces) = Input::open(&arguments.traces, arguments.at.as_ref(), &arguments.protocol)
        .map_err(|errors| errors.iter().map(ToString::to_string).collect::<Vec<_>>())?;
    let mut notes = Vec::new();
    if arguments.broker.is_set() && arguments.traces.is_empty() {
        let left_out = traces.extract_if(.., |trace| !Cluster::can_run(trace)).count();
        notes.push(format!("Not planned, because they need a driver: {left_out} traces."));
    }
    let target_noun = if arguments.broker.is_set() { "broker" } else { "driver" };
    let connect = || arguments.broker.connect(&arguments.target, arguments.report.has_list());
    let cluster = match arguments.broker.is_set().then(connect).transpose() {
        Err(_) if interruption_flag().load(Ordering::Relaxed) => {
            let assessment = Assessment::new(Run { interrupted: true, ..Run::empty(arguments.target_name()) }, false);
            let (annotations, subjects) = (Annotations::new(), input.subjects);
            return Ok(Outcome {
                assessment,
                annotations,
                subjects,
                target_noun,
                filtered: true,
                errors: Vec::new(),
                notes,
            });
        }
        connected => connected.map_err(|error| [error])?,
    };
    let (run, annotations) =
        run_target(arguments, &*driver, cluster.as_ref(), &traces, &mut input).map_err(|error| [error])?;
    input.errors.extend(cluster.iter().flat_map(Cluster::errors));
    notes.extend(cluster.and_then(Cluster::close));

    let own_variant = arguments.variant.is_none() && !run.hello.variants.is_empty();
    let apart = match arguments.hold_against {
        Some(HoldAgainst::All) => false,
        Some(HoldAgainst::Right) => true,
        // A bug's name selects its counterexamples and their twins, and no target passes both.
        None => {
            let names_only_bugs = arguments.traces.iter().all(|name| names_bugs(name));
            let has_twins = run.results.iter().any(|result| !records_a_fault(result));
            (arguments.traces.is_empty() || names_only_bugs && has_twins) && !own_variant
        }
    };
    notes.extend(input_notes(arguments, &input, &run));
    let mut assessment = match arguments.release() {
        Some(release) => {
            let untried = arguments.compatible_with.and_then(Release::untried);
            notes.splice(..0, [format!("Compared with {release}.")].into_iter().chain(untried));
            Assessment::of_compatibility(run, &annotations)
        }
        None => Assessment::new(run, apart),
    };
    // With `--bootstrap`, identify the broker's variant only for fencing. Clients cannot tell the other protocols'
    // variants apart.
    assessment.fingerprints.retain(|found| !arguments.broker.is_set() || found.protocol == Protocol::Fencing);
    // One broker also passes a trace that its variant fails at another broker. Only a comparison with a release
    // leaves out such passes.
    if arguments.at.is_some() && arguments.release().is_none() {
        assessment.fingerprints.clear();
    }
    let filtered = !arguments.traces.is_empty() || arguments.at.is_some() || !arguments.protocol.is_empty();
    // A broker claims nothing: only its responses show what it has.
    let claimed = if filtered || arguments.broker.is_set() {
        BTreeSet::new()
    } else {
        assessment.run.hello.protocols.iter().copied().filter(|protocol| arguments.applies_to(*protocol)).collect()
    };
    let subjects = Subjects { named: arguments.protocol.iter().copied().collect(), claimed, ..input.subjects };
    Ok(Outcome { assessment, annotations, subjects, target_noun, filtered, errors: input.errors, notes })
}

fn check_arguments(arguments: &ReplayArgs) -> Result<(), String> {
    if let Some(variant) = &arguments.variant
        && Protocol::ALL.into_iter().all(|protocol| variant_named(protocol, variant).is_none())
    {
        let known: BTreeSet<&str> = variants::all().map(|variant| variant.name).collect();
        let known = Vec::from_iter(known).join(", ");
        return Err(format!("unknown variant `{variant}`; choose from fixed, a release such as 3.9.1, {known}"));
    }
    arguments.traces.iter().try_for_each(|argument| require_traces(argument))
}

fn run_target(
    arguments: &ReplayArgs,
    driver: &dyn Launcher,
    cluster: Option<&Cluster>,
    traces: &[Document],
    input: &mut Input,
) -> Result<(Run, Annotations), String> {
    let cancelled = interruption_flag();
    let launcher = cluster.map_or(driver, |cluster| cluster);
    let stand_in = arguments.stand_in();
    let options = Options {
        variant: stand_in.as_deref().or(arguments.variant.as_deref()),
        only: arguments.at.as_ref(),
        jobs: arguments.jobs.map_or(if cluster.is_some() { BOOTSTRAP_JOBS } else { 1 }, usize::from),
        cancelled: &cancelled,
    };
    let (traces, release): (Vec<&Document>, _) = (traces.iter().collect(), arguments.release());
    let judge =
        |document: &Document, hello: &Hello, implementation: &mut dyn Implementation, settings: Settings<'_>| {
            if let Some(cluster) = cluster {
                return cluster.judge(document, release);
            }
            // A release has another variant in each protocol.
            let variant = settings.variant.and_then(|name| variant_named(document.header().protocol, name));
            let mutant = settings.variant.and_then(|name| mutant_in_release(document.header(), name));
            let slip = settings.slip.or(mutant.as_deref());
            let settings = Settings { variant: variant.as_deref().or(settings.variant), slip, ..settings };
            let mut play = |document: &Document, settings: Settings<'_>| {
                replay_annotated(document, hello, implementation, settings)
            };
            if let Some(release) = release {
                return release.judge(document, hello, settings, &mut play);
            }
            let mut played = play(document, settings);
            played.annotation.kafka_fails_too =
                hello.variants.is_empty() && Release::baseline().fails_alike(document, hello, settings, &played);
            played
        };
    let (run, annotations) =
        match runner::run_with_stream(&traces, &mut || input.poll(&cancelled), launcher, &judge, &options) {
            Ok(run) => run,
            Err(fault) if fault.kind == FaultKind::Interrupted => {
                return Ok((Run { interrupted: true, ..Run::empty(arguments.target_name()) }, Annotations::new()));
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
    Ok((run, annotations))
}

fn input_notes(arguments: &ReplayArgs, input: &Input, run: &Run) -> Vec<String> {
    let mut notes: Vec<_> = arguments.traces.iter().filter_map(|name| only_cited(name)).collect();
    if let Some((own, other)) = arguments.variant.as_ref().zip(arguments.stand_in()) {
        notes.push(format!("{own} has the fix but no variant of its own, so the target ran as {other}."));
    }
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
