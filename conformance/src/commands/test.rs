//! `test`: runs every judge that fits the target, and writes one report (docs/reference/tests.md).
//!
//! | Subject | File |
//! |---|---|
//! | which judges fit, and what that leaves untested | `plan` |
//! | running each judge | `judges` |
//! | the names and files that the user gives | `selection` |
//! | the traces and histories that those select | `work` |

mod judges;
mod plan;
mod selection;
mod work;

use std::path::PathBuf;
use std::sync::atomic::Ordering;
use std::time::Instant;

use clap::{ArgGroup, Args};
use fencepost_fixtures::Protocol;
use fencepost_run::ledger::Conclusion;
use fencepost_run::{Outputs, interruption_flag};

use self::judges::Judges;
use self::plan::Plan;
use self::selection::Selection;
use self::work::{Route, Work};
use super::bootstrap::BootstrapArgs;
use super::histories::check_allowed;
use super::judge::{Judge, Twins};
use super::output::{cannot_write, report_fault};
use super::replay::protocol;
use super::reporting::{ReportArgs, run_and_report};
use super::spinner::Spinner;
use super::target::{TargetArgs, enter_account, launcher};
use crate::assessment::kips::Request;
use crate::assessment::promises::Judged;
use crate::assessment::{Assessment, Requirements, Tested};
use crate::bootstrap::Cluster;
use crate::fuzz::campaign::{COMPARISONS, LOG_PROMISES};
use crate::judges::Mode;
use crate::replay::bugs::is_exported;
use crate::replay::compatibility::Release;
use crate::replay::design::Choice;
use crate::saving::Output;
use crate::targets::implementation::Launcher;
use crate::targets::{Fault, FaultKind};

/// Test an implementation with every judge that fits it
///
/// Give a driver with --target, or a broker's address with --bootstrap. The run judges what the
/// protocols promise to a client. A group coordinator may have its own assignor, member epochs and
/// error codes, and a log may have its own cleaner. Offsets, leader epochs, all other error codes and
/// the results of functions must be Kafka's. The run saves each broken promise as a short history.
/// Name those files in later runs, and they are regression tests. So is a folder that
/// `fencepost-model export` has written. See docs/reference/tests.md.
///
/// Examples:
///   fencepost-conformance test --target 'python3 driver.py' --junit report.xml
///   fencepost-conformance test KIP-1251 --target 'python3 driver.py'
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
    /// A KIP, a Jira id, a finding or a built-in trace to test alone, or a file or a folder to play as well
    #[arg(value_name = "NAME|FILE|DIR")]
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
    /// Test only the files that you name
    #[arg(long, requires = "saved", conflicts_with = "protocol", help_heading = "Judges")]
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
    /// The flags with which a test gets the same verdict again.
    fn flags(&self) -> String {
        let allowed = (!self.allow.is_empty()).then(|| format!("--allow {}", self.allow.join(",")));
        let reference = (!self.broker.is_set() && self.target.is_reference()).then(|| "--target reference".to_owned());
        let target = self.broker.placeholder(&self.target, self.compatible_with);
        allowed.into_iter().chain(target).chain(reference).collect::<Vec<_>>().join(" ")
    }
}

pub(super) fn test(arguments: &TestArgs) -> Conclusion {
    let inputs = arguments.saved.iter().map(PathBuf::as_path).chain(arguments.broker.command_config());
    let inputs = inputs.chain(arguments.target.transcript.as_deref());
    run_and_report(&arguments.report, arguments.broker.name_or(&arguments.target), inputs, || run(arguments))
}

fn run(arguments: &TestArgs) -> Result<Assessment, Vec<String>> {
    let (start, spinner) = (Instant::now(), Spinner::start("Starting the target"));
    let promises = Mode::all().into_iter().flat_map(|mode| mode.promises).chain(&LOG_PROMISES).chain(&COMPARISONS);
    check_allowed(&arguments.allow, promises.map(|promise| promise.name).collect()).map_err(|error| [error])?;
    let selection = Selection::read(&arguments.saved, arguments.report.list_file())?;
    // Most runs of saved files write nothing, so they may have a read-only folder.
    if !arguments.saved_only || !arguments.out.is_dir() {
        Outputs::default().claim_folder(&arguments.out).map_err(|error| [cannot_write(&arguments.out, &error)])?;
    }
    let driver = launcher(&arguments.target, &interruption_flag()).map_err(|error| [error])?;
    let connect = || arguments.broker.connect(&arguments.target, arguments.report.has_list());
    let cluster = arguments.broker.is_set().then(connect).transpose().map_err(|error| [error])?;
    let launcher = cluster.as_ref().map_or(&*driver, |cluster| cluster);
    let assessment = assess(arguments, selection, launcher, cluster.as_ref(), &spinner);
    spinner.phase("Cleaning up");
    let errors: Vec<_> = cluster.iter().flat_map(Cluster::errors).collect();
    let leftovers = cluster.and_then(Cluster::close);
    match assessment {
        Ok(mut assessment) => {
            assessment.errors.extend(errors);
            enter_account(&mut assessment, &*driver);
            assessment.notes.extend(leftovers);
            assessment.run.elapsed = start.elapsed();
            Ok(assessment)
        }
        Err(fault) => Err([report_fault(fault)].into_iter().chain(leftovers).collect()),
    }
}

fn assess(
    arguments: &TestArgs,
    mut selection: Selection,
    launcher: &dyn Launcher,
    cluster: Option<&Cluster>,
    spinner: &Spinner,
) -> Result<Assessment, Fault> {
    let (cancelled, release) = (interruption_flag(), arguments.compatible_with);
    let plan = Plan::new(arguments, launcher, cluster, !arguments.saved_only && selection.names.is_empty())?;
    // A target that has variants runs one design in all traces.
    let choice = Choice::new((!plan.hello.variants.is_empty() && release.is_none()).then_some("fixed"), &[]);
    let is_reference = cluster.is_none() && arguments.target.is_reference();
    let mut judge = Judge { cluster, is_reference, choice, release, only: None, twins: Some(Twins::default()) };
    let mut requirements = Requirements { named: arguments.protocol.iter().copied().collect(), ..<_>::default() };
    let mut work = Work::of(plan.traces());
    for (name, traces) in std::mem::take(&mut selection.names) {
        let ids = work.add_name(&name, &traces, &plan, &judge);
        requirements.arguments.insert(name, ids);
    }
    let built_in = work.traces.len();
    let (files, histories) = selection.into_files(&work.traces, &mut requirements);
    let unplayable = work.add_files(files, &plan, &judge, &mut requirements);
    let exported: Vec<_> =
        work.traces.iter().filter(|it| is_exported(it.header())).filter_map(|it| judge.announce(it)).collect();
    let spare: Vec<_> = exported.into_iter().filter_map(|fix| Route::of(fix, &plan, judge.view(&plan.hello))).collect();
    judge.twins.iter_mut().for_each(|twins| twins.delegated.extend(spare.iter().map(|route| route.fix.name)));

    let output = Output { folder: &arguments.out, errors: Vec::new() };
    let mut runner = Judges { arguments, plan: &plan, launcher, cluster, cancelled: &cancelled, spinner, output };
    let checks = runner.smoke();
    let mut run = runner.traces(&judge, &work.traces, &work.standards, &work.files)?;
    let (mut twins, played) = (judge.take_twins(), work.traces.len());
    let is_open = |route: &Route| twins.iter().any(|twin| twin.is_open && twin.fix.name == route.fix.name);
    spare.into_iter().filter(is_open).for_each(|route| work.follow(route));
    if work.traces.len() > played && run.gave_up.is_none() && !run.interrupted {
        let more = runner.traces(&judge, &work.traces[played..], &work.standards, &[])?;
        run.results.extend(more.results);
        run.gave_up = more.gave_up;
        twins.extend(judge.take_twins());
    }
    let by_histories: Vec<_> = work.routes.iter().filter_map(|route| Some((route.fix, route.histories?))).collect();
    let tests: Vec<_> = by_histories.iter().map(|(_, test)| *test).collect();
    let mut judged = match run.gave_up.is_none().then(|| runner.histories(&histories, &tests)) {
        Some(Err(fault)) if fault.kind != FaultKind::Interrupted => return Err(fault),
        played => played.and_then(Result::ok).unwrap_or_default(),
    };
    judges::add_traces(&mut judged, &run.results[..built_in]);
    let (notes, mut left_out) = (plan.notes(&judged), plan.left_out(&run.results[..built_in], &judged));
    left_out.extend(unplayable.iter().map(|id| format!("{id}, because the target does not have its protocol.")));
    run.results.extend(checks.into_iter().chain(judged.iter().flat_map(Judged::results)));
    run.interrupted = cancelled.load(Ordering::Relaxed);

    let excuse = release.map_or_default(|release| format!("It is excused, because {release} has it too."));
    let unfit = plan.unfit(&work.traces).into_iter().filter(|_| plan.is_whole).collect();
    let tested = Tested { judged, excuse, left_out, unfit };
    requirements.claimed = plan.claimed();
    for (protocol, _) in &tested.unfit {
        requirements.claimed.remove(protocol);
        requirements.named.remove(protocol);
    }
    let mut assessment = Assessment {
        command: ["test".to_owned(), arguments.flags()],
        is_filtered: !plan.is_whole || !arguments.protocol.is_empty() || run.interrupted,
        accepts_release: release.is_some(),
        requirements,
        tested: Some(tested),
        errors: runner.output.errors,
        notes,
        ..Assessment::new(run, arguments.broker.kind())
    };
    if plan.is_whole || !work.bugs.is_empty() || !twins.is_empty() {
        spinner.phase("Weighing the evidence for each KIP");
        let (view, protocols, lacks_exact_traces) = (judge.view(&plan.hello), &arguments.protocol, release.is_none());
        let request = Request { view, protocols, bugs: work.bugs, names_traces: !plan.is_whole, lacks_exact_traces };
        assessment.diagnose(&work.traces, &request, twins, &by_histories);
    }
    Ok(assessment)
}
