//! `replay`: selects traces, replays them on the target, checks the expectation list, and writes the reports.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::OnceLock;
use std::sync::atomic::Ordering;

use clap::builder::{PossibleValuesParser, TypedValueParser};
use clap::{Args, ValueEnum};
use fencepost_fixtures::names::BrokerName;
use fencepost_fixtures::open::Document;
use fencepost_fixtures::program::ledger::Conclusion;
use fencepost_fixtures::program::{interruption_flag, key_and_value};
use fencepost_fixtures::{Protocol, TraceId};

use super::bootstrap::BootstrapArgs;
use super::input::Input;
use super::named_bugs;
use super::reporting::{IDS_SHOWN, Outcome, ReportArgs, run_and_report};
use super::target::{TargetArgs, launcher};
use crate::bootstrap::Cluster;
use crate::replay::annotation::{Annotated, Annotations};
use crate::replay::bugs::{bugs_of, only_cited, require_traces};
use crate::replay::compatibility::Release;
use crate::replay::design::Choice;
use crate::replay::document::replay_annotated;
use crate::replay::observed::View;
use crate::replay::replayer::{Replay, Verdict};
use crate::replay::runner::{self, Options, Run};
use crate::replay::selection::STANDARD_INPUT;
use crate::replay::standard::{Demand, Standard, records_a_bug};
use crate::report::kips::Request;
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
    /// Change one of the reference's rules, or a fix, as in KIP-279=undone
    #[arg(long, value_name = "KEY=VALUE", value_parser = key_and_value, help_heading = "Traces")]
    rule: Vec<(String, String)>,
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
    /// [default with --bootstrap, or on a driver for a bug that Kafka has fixed: kafka-4.4]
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
    /// The release that every trace is compared with.
    fn release(&self) -> Option<Release> {
        self.compatible_with.or_else(|| (self.broker.is_set() && self.hold_against.is_none()).then(Release::baseline))
    }

    fn choice(&self) -> Choice<'_> {
        Choice::new(self.variant.as_deref(), &self.rule)
    }

    fn is_reference(&self) -> bool {
        self.target.is_reference() && !self.broker.is_set()
    }

    /// False if `--variant`, `--rule` or `--compatible-with` names something that this protocol lacks, and so deselects it.
    fn applies_to(&self, protocol: Protocol) -> bool {
        self.choice().notes(protocol, self.is_reference()).is_ok()
            && self.release().is_none_or(|release| release.variant(protocol).is_some())
    }

    /// The standard that the flags set for all traces.
    fn standard(&self) -> Option<Standard> {
        self.release().map(Standard::Release).or(self.hold_against.map(|_| Standard::Written))
    }

    /// What the arguments ask of each trace that they have selected.
    fn demands(&self, traces: &[Document], input: &mut Input, notes: &mut Vec<String>) -> Demands {
        let (mut demands, choice) = (Demands::new(), self.choice());
        let by_id: BTreeMap<_, _> = traces.iter().map(|trace| (&trace.header().id, trace)).collect();
        for (argument, ids) in &input.subjects.arguments {
            let mut own: Vec<_> = ids.iter().filter_map(|id| by_id.get(id).copied()).collect();
            let mut standard =
                self.standard().unwrap_or_else(|| Standard::of(argument, &own, &choice, self.is_reference()));
            if let Standard::Fixed(fixes) = &standard {
                own.retain(|trace| self.applies_to(trace.header().protocol));
                input
                    .errors
                    .extend(fixes.why_untested(&own, &choice).map(|why| format!("{argument} was not tested: {why}")));
            }
            if matches!(standard, Standard::Fixed(_) | Standard::Patched(_)) {
                notes.push(choice.comparison(argument));
            }
            // Without a choice, the reference runs each trace's own design.
            if self.is_reference() && choice.is_empty() && self.release().is_none() {
                standard = Standard::Written;
            }
            let demand = Demand { standard, bugs: if self.is_reference() { Vec::new() } else { bugs_of(argument) } };
            for id in ids {
                demands.entry(id.clone()).or_default().push(demand.clone());
            }
        }
        demands
    }

    fn request<'a>(&'a self, hello: &'a Hello, demands: &'a Demands) -> Request<'a> {
        let settings = Settings { only: self.at.as_ref(), ..Settings::default() };
        let demands = demands.values().flatten();
        Request {
            view: View {
                hello,
                settings,
                release: self.release(),
                variant: self.choice().variant,
                is_broker: self.broker.is_set(),
            },
            protocols: &self.protocol,
            bugs: demands.flat_map(|it| it.bugs.iter().map(|fix| (fix.name, &it.standard))).collect(),
            names_traces: !self.traces.is_empty(),
        }
    }

    fn target_name(&self) -> &'static str {
        if self.broker.is_set() { "broker" } else { self.target.name() }
    }
}

type Demands = BTreeMap<TraceId, Vec<Demand>>;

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
    let mut demands = arguments.demands(&traces, &mut input, &mut notes);
    let is_twins = |demand: &Demand| matches!(demand.standard, Standard::Twins);
    let has_only_twins = !demands.is_empty()
        && demands.values().flatten().all(is_twins)
        && !arguments.traces.iter().any(|name| name == STANDARD_INPUT);
    if !has_only_twins {
        // A report sets either all counterexamples apart, or none.
        traces.retain(|trace| {
            let Some(own) = demands.get_mut(&trace.header().id).filter(|_| records_a_bug(trace)) else { return true };
            own.retain(|demand| !is_twins(demand));
            !own.is_empty()
        });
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
    let target = OnceLock::new();
    let (run, annotations) = run_target(arguments, &*driver, cluster.as_ref(), &traces, &demands, &target, &mut input)
        .map_err(|error| [error])?;
    input.errors.extend(cluster.iter().flat_map(Cluster::errors));
    notes.extend(cluster.and_then(Cluster::close));

    let own_variant = arguments.choice().is_empty() && !run.hello.variants.is_empty();
    let apart = match arguments.hold_against {
        Some(HoldAgainst::All) => false,
        Some(HoldAgainst::Right) => true,
        None => (arguments.traces.is_empty() || has_only_twins) && !own_variant,
    };
    notes.extend(input_notes(arguments, &input, &run));
    let of_bugs = demands.values().flatten().filter_map(|demand| demand.standard.release());
    let releases: BTreeSet<_> =
        of_bugs.chain(arguments.release()).map(|release| format!("Compared with {release}.")).collect();
    let mut assessment =
        if releases.is_empty() { Assessment::new(run, apart) } else { Assessment::of_compatibility(run, &annotations) };
    notes.splice(..0, releases.iter().cloned().chain(arguments.compatible_with.and_then(Release::untried)));
    // With `--bootstrap`, identify the broker's variant only for fencing. Clients cannot tell the other protocols'
    // variants apart.
    assessment.fingerprints.retain(|found| !arguments.broker.is_set() || found.protocol == Protocol::Fencing);
    // One broker also passes a trace that its variant fails at another broker. Only a comparison with a release
    // leaves out such passes.
    if arguments.at.is_some() && releases.is_empty() {
        assessment.fingerprints.clear();
    }
    if annotations.values().any(|annotation| annotation.is_by_contract) {
        notes.push("The log has its own cleaner, so it was judged by what a client can see.".to_owned());
        assessment.fingerprints.retain(|found| found.protocol != Protocol::Compaction);
    }
    let filtered = !arguments.traces.is_empty() || arguments.at.is_some() || !arguments.protocol.is_empty();
    // A broker claims nothing: only its responses show what it has.
    let claimed = if filtered || arguments.broker.is_set() {
        BTreeSet::new()
    } else {
        assessment.run.hello.protocols.iter().copied().filter(|protocol| arguments.applies_to(*protocol)).collect()
    };
    let subjects = Subjects { named: arguments.protocol.iter().copied().collect(), claimed, ..input.subjects };
    let mut outcome = Outcome { assessment, annotations, subjects, target_noun, filtered, errors: input.errors, notes };
    if let Some(hello) = target.get().filter(|_| !arguments.is_reference()) {
        named_bugs::conclude(&mut outcome, &traces, &arguments.request(hello, &demands));
    }
    Ok(outcome)
}

fn check_arguments(arguments: &ReplayArgs) -> Result<(), String> {
    let choice = arguments.choice();
    if !choice.rules.is_empty() && !arguments.is_reference() {
        return Err("only the reference can change single rules; remove them, or the target".to_owned());
    }
    choice.check()?;
    arguments.traces.iter().try_for_each(|argument| require_traces(argument))
}

fn run_target(
    arguments: &ReplayArgs,
    driver: &dyn Launcher,
    cluster: Option<&Cluster>,
    traces: &[Document],
    demands: &Demands,
    target: &OnceLock<Hello>,
    input: &mut Input,
) -> Result<(Run, Annotations), String> {
    let cancelled = interruption_flag();
    let launcher = cluster.map_or(driver, |cluster| cluster);
    let choice = arguments.choice();
    let options = Options {
        variant: choice.variant,
        only: arguments.at.as_ref(),
        jobs: arguments.jobs.map_or(if cluster.is_some() { BOOTSTRAP_JOBS } else { 1 }, usize::from),
        cancelled: &cancelled,
    };
    let traces: Vec<&Document> = traces.iter().collect();
    let unnamed = vec![Demand { standard: arguments.standard().unwrap_or(Standard::Written), bugs: Vec::new() }];
    let judge =
        |document: &Document, hello: &Hello, implementation: &mut dyn Implementation, settings: Settings<'_>| {
            target.get_or_init(|| hello.clone());
            let mut results = Vec::new();
            for Demand { standard, .. } in demands.get(&document.header().id).unwrap_or(&unnamed) {
                let result = match cluster {
                    Some(cluster) => cluster.judge(document, standard.release()),
                    None => judge_driver(arguments, standard, document, hello, implementation, settings),
                };
                if matches!(result.replay.verdict, Verdict::Broken(_)) {
                    return result;
                }
                results.push(result);
            }
            Annotated::worst(results)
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

/// Judges one trace on a driver or on the reference.
fn judge_driver(
    arguments: &ReplayArgs,
    standard: &Standard,
    document: &Document,
    hello: &Hello,
    implementation: &mut dyn Implementation,
    settings: Settings<'_>,
) -> Annotated {
    let choice = arguments.choice();
    if let Standard::Fixed(fixes) = standard {
        return fixes.judge(document, &choice, settings).unwrap_or_else(|why| Replay::inconclusive(why).into());
    }
    let chosen = match (!choice.is_empty()).then(|| choice.played(document)).transpose() {
        Ok(chosen) => chosen,
        Err(why) => return Replay::inconclusive(why).into(),
    };
    let settings = chosen.as_ref().map_or(settings, |chosen| chosen.settings(arguments.is_reference(), settings));
    let mut play =
        |document: &Document, settings: Settings<'_>| replay_annotated(document, hello, implementation, settings);
    if let Some(release) = standard.release() {
        return release.judge(document, hello, settings, &mut play);
    }
    if let (Standard::Patched(fixes), Some(chosen)) = (standard, &chosen) {
        return fixes.applied_to(document.header().protocol, chosen).judge(document, hello, settings, &mut play);
    }
    if let Standard::Extended(fixes) = standard {
        return fixes.judge_extended(document, |trace| play(trace, settings));
    }
    let mut played = play(document, settings);
    played.annotation.kafka_fails_too =
        hello.variants.is_empty() && Release::baseline().fails_alike(document, hello, settings, &played);
    played
}

fn input_notes(arguments: &ReplayArgs, input: &Input, run: &Run) -> Vec<String> {
    let mut notes: Vec<_> = arguments.traces.iter().filter_map(|name| only_cited(name)).collect();
    let protocols: BTreeSet<_> = run.results.iter().map(|result| result.protocol).collect();
    notes.extend(
        protocols
            .into_iter()
            .flat_map(|protocol| arguments.choice().notes(protocol, arguments.is_reference()).unwrap_or_default()),
    );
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
