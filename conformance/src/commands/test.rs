//! `test`: runs every judge that fits the target, and writes one report (docs/testing.md).
//!
//! | Subject | File |
//! |---|---|
//! | which judges fit, and what that leaves untested | `plan` |
//! | running each judge | `judges` |
//! | the user's saved histories and traces | `saved` |

mod judges;
mod plan;
mod saved;

use std::path::{Path, PathBuf};
use std::sync::atomic::Ordering;
use std::time::Instant;

use clap::{ArgGroup, Args};
use fencepost_fixtures::Protocol;
use fencepost_fixtures::program::ledger::Conclusion;
use fencepost_fixtures::program::{Outputs, interruption_flag};

use self::judges::Judges;
use self::plan::Plan;
use self::saved::Files;
use super::bootstrap::BootstrapArgs;
use super::histories::check_allowed;
use super::named_bugs;
use super::output::cannot_write;
use super::replay::protocol;
use super::reporting::{Outcome, ReportArgs, run_and_report};
use super::spinner::Spinner;
use super::target::{TargetArgs, launcher};
use crate::bootstrap::Cluster;
use crate::fuzz::campaign::{COMPARISONS, LOG_PROMISES};
use crate::fuzz::promises::{Mode, Output};
use crate::replay::annotation::Annotations;
use crate::replay::compatibility::Release;
use crate::replay::runner::Run;
use crate::report::promises::Judged;
use crate::report::{Assessment, Subjects, Tested};
use crate::targets::implementation::Launcher;
use crate::targets::{Fault, FaultKind};

/// Test an implementation with every judge that fits it
///
/// Give a driver with --target, or a broker's address with --bootstrap. The run judges what the
/// protocols promise to a client. A group coordinator may have its own assignor, member epochs and
/// error codes, and a log may have its own cleaner. Offsets, leader epochs, all other error codes and
/// the results of functions must be Kafka's. The run saves each broken promise as a short history.
/// Name those files in later runs, and they are regression tests. See docs/testing.md.
///
/// Examples:
///   fencepost-conformance test --target 'python3 driver.py' --junit report.xml
///   fencepost-conformance test --target 'python3 driver.py' --compatible-with kafka-4.4
///
/// Exit codes (the first that applies):
///   2  usage, file or driver error, or a protocol, a promise or a file was not tested
///   4  the run was cut short, or lost a trace to a time-out
///   3  the expectation list is stale
///   1  a promise is broken, or a trace or a check failed
///   0  all results are as expected
#[derive(Debug, Args)]
#[command(verbatim_doc_comment, group = ArgGroup::new("subject").args(["target", "bootstrap"]).required(true))]
#[command(mut_arg("target", |argument| argument.hide_default_value(true)))]
pub(super) struct TestArgs {
    /// Also play these saved histories and traces, or all that are in these folders
    #[arg(value_name = "FILE|DIR")]
    saved: Vec<PathBuf>,
    #[command(flatten)]
    target: TargetArgs,
    #[command(flatten)]
    broker: BootstrapArgs,
    /// Number of traces to replay in parallel [default: 1, or 32 with --bootstrap]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=256), help_heading = "Target")]
    jobs: Option<u16>,
    /// Also require the exact responses of a Kafka release, such as kafka-4.4, and excuse its known bugs
    #[arg(long, value_name = "RELEASE", help_heading = "Judges")]
    compatible_with: Option<Release>,
    /// Test only this protocol (repeatable)
    #[arg(long, value_name = "NAME", value_delimiter = ',', value_parser = protocol(), help_heading = "Judges")]
    protocol: Vec<Protocol>,
    /// Let this promise be broken or untested (repeatable)
    #[arg(long, value_name = "PROMISE", value_delimiter = ',', help_heading = "Judges")]
    allow: Vec<String>,
    /// Play only the files that you name
    #[arg(long, requires = "saved", conflicts_with_all = ["protocol", "seed", "count"], help_heading = "Judges")]
    saved_only: bool,
    /// The first seed of the random histories
    #[arg(long, value_name = "N", default_value_t = 0, help_heading = "Judges")]
    seed: u64,
    /// Number of seeds per judge [default: it depends on the judge]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(1..), help_heading = "Judges")]
    count: Option<u64>,
    /// The folder for the history of each broken promise
    #[arg(long, value_name = "DIR", default_value = ".", help_heading = "Reports")]
    out: PathBuf,
    #[command(flatten)]
    report: ReportArgs,
}

impl TestArgs {
    fn target_name(&self) -> &'static str {
        if self.broker.is_set() { "broker" } else { self.target.name() }
    }

    fn outcome(&self, run: Run, annotations: Annotations, subjects: Subjects) -> Outcome {
        Outcome {
            filtered: self.saved_only || !self.protocol.is_empty() || run.interrupted,
            assessment: Assessment { run, faults_apart: false, fingerprints: Vec::new(), checked: None },
            annotations,
            subjects,
            target_noun: if self.broker.is_set() { "broker" } else { "driver" },
            errors: Vec::new(),
            notes: Vec::new(),
        }
    }
}

pub(super) fn test(arguments: &TestArgs) -> Conclusion {
    let inputs: Vec<&Path> =
        arguments.saved.iter().map(PathBuf::as_path).chain(arguments.broker.command_config()).collect();
    run_and_report(&arguments.report, arguments.target_name(), &[], &inputs, || match run(arguments) {
        // The signal also ends the driver, so an error may be only its effect.
        Err(_) if interruption_flag().load(Ordering::Relaxed) => {
            let run = Run { interrupted: true, ..Run::empty(arguments.target_name()) };
            Ok(arguments.outcome(run, Annotations::new(), Subjects::default()))
        }
        result => result,
    })
}

fn run(arguments: &TestArgs) -> Result<Outcome, Vec<String>> {
    let (start, spinner) = (Instant::now(), Spinner::start("Starting the target"));
    let promises = Mode::all().into_iter().flat_map(|mode| mode.promises).chain(&LOG_PROMISES).chain(&COMPARISONS);
    check_allowed(&arguments.allow, promises.map(|promise| promise.name).collect()).map_err(|error| [error])?;
    let files = Files::read(&arguments.saved)?;
    if !arguments.saved_only {
        Outputs::default().claim_folder(&arguments.out).map_err(|error| [cannot_write(&arguments.out, &error)])?;
    }
    let driver = launcher(&arguments.target, &interruption_flag()).map_err(|error| [error])?;
    let connect = || arguments.broker.connect(&arguments.target, arguments.report.has_list());
    let cluster = arguments.broker.is_set().then(connect).transpose().map_err(|error| [error])?;
    let launcher = cluster.as_ref().map_or(&*driver, |cluster| cluster);
    let outcome = judge(arguments, files, launcher, cluster.as_ref(), &spinner);
    spinner.phase("Cleaning up");
    let errors: Vec<_> = cluster.iter().flat_map(Cluster::errors).collect();
    let leftovers = cluster.and_then(Cluster::close);
    match outcome {
        Ok(mut outcome) => {
            outcome.errors.extend(errors);
            outcome.notes.extend(leftovers);
            outcome.assessment.run.elapsed = start.elapsed();
            Ok(outcome)
        }
        Err(fault) => Err([fault.with_standard_error()].into_iter().chain(leftovers).collect()),
    }
}

fn judge(
    arguments: &TestArgs,
    files: Files,
    launcher: &dyn Launcher,
    cluster: Option<&Cluster>,
    spinner: &Spinner,
) -> Result<Outcome, Fault> {
    let cancelled = interruption_flag();
    let plan = Plan::new(arguments, launcher, cluster)?;
    let output = Output { folder: &arguments.out, errors: Vec::new() };
    let mut runner = Judges { arguments, plan: &plan, launcher, cluster, cancelled: &cancelled, spinner, output };
    let mut subjects = Subjects { named: arguments.protocol.iter().copied().collect(), ..Subjects::default() };
    let mut traces = plan.traces();
    let built_in = traces.len();
    let histories = files.add_traces(&mut traces, &mut subjects);

    let checks = runner.smoke();
    let (mut run, mut annotations) = runner.traces(&traces, built_in)?;
    let mut judged = Vec::new();
    if run.gave_up.is_none() {
        judged = runner.histories(&histories).or_else(|fault| match fault.kind {
            FaultKind::Interrupted => Ok(Vec::new()),
            _ => Err(fault),
        })?;
    }
    judges::add_traces(&mut judged, &run.results[..built_in], &annotations);
    for (result, annotation) in checks.into_iter().chain(judged.iter().flat_map(Judged::results)) {
        annotations.insert(result.id.clone(), annotation);
        run.results.push(result);
    }
    run.interrupted = cancelled.load(Ordering::Relaxed);

    let (notes, left_out) = (plan.notes(&judged), plan.left_out(&run.results[..built_in], &judged));
    let excuse = arguments.compatible_with.map(|release| format!("It is excused, because {release} has it too."));
    let tested = Tested { judged, excuse: excuse.unwrap_or_default(), left_out, unfit: plan.unfit(&traces) };
    subjects.claimed = plan.claimed();
    for (protocol, _) in &tested.unfit {
        subjects.claimed.remove(protocol);
        subjects.named.remove(protocol);
    }
    subjects.tested = Some(tested);
    let mut outcome = Outcome { errors: runner.output.errors, notes, ..arguments.outcome(run, annotations, subjects) };
    if !arguments.saved_only {
        spinner.phase("Weighing the evidence for each KIP");
        named_bugs::conclude(&mut outcome, &traces, &plan.request(), Vec::new());
    }
    Ok(outcome)
}
