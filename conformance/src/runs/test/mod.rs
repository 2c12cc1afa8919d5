//! `test`: runs every judge that fits the subject (docs/reference/tests.md).
//!
//! | Subject | File |
//! |---|---|
//! | which judges fit, and what that leaves untested | `plan` |
//! | running each judge | `judges` |
//! | the names and files that the user gives | `selection` |
//! | the traces and histories that those select | `work` |
//! | the bugs of exported twins | `twins` |

mod judges;
mod plan;
mod selection;
pub(super) mod twins;
mod work;

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::atomic::Ordering;
use std::time::Instant;

use fencepost_fixtures::Protocol;
use fencepost_run::{Outputs, interruption_flag};

use self::judges::Judges;
use self::plan::Plan;
use self::selection::Selection;
use self::work::Work;
use super::output::{cannot_write, report_fault};
use super::spinner::Spinner;
use super::{Open, close, unknown};
use crate::assessment::promises::Judged;
use crate::assessment::scope::Scope;
use crate::assessment::{Assessment, Requirements, Tested, kips};
use crate::judges::Mode;
use crate::judges::log::judge::add_traces;
use crate::judges::sequences::COMPARISONS;
use crate::judges::traces::TraceJudge;
use crate::replay::compatibility::Release;
use crate::replay::design::Choice;
use crate::replay::observed::View;
use crate::replay::plan::{self as trace_plan, Command, choice_of_test};
use crate::replay::result::Run;
use crate::saving::Output;
use crate::subjects::Subject;
use crate::targets::{Fault, FaultKind};

pub(crate) struct Request<'a> {
    /// The bugs, built-in traces, files and folders on the command line.
    pub(crate) named: &'a [PathBuf],
    pub(crate) saved_only: bool,
    pub(crate) protocols: &'a [Protocol],
    /// The value of `--compatible-with`.
    pub(crate) release: Option<Release>,
    /// The promises that may be broken or untested.
    pub(crate) allowed: &'a [String],
    pub(crate) seed: u64,
    pub(crate) count: Option<u64>,
    pub(crate) jobs: Option<usize>,
    /// True if the first new failure ends the run.
    pub(crate) fails_fast: bool,
    /// The folder for the history of each broken promise.
    pub(crate) out: &'a Path,
    /// The expectation list.
    pub(crate) list: Option<&'a Path>,
    /// The flags with which a test gets the same verdict again.
    pub(crate) flags: String,
}

pub(crate) fn run(request: &Request<'_>, open: Open<'_>) -> Result<Assessment, Vec<String>> {
    let start = Instant::now();
    let spinner = Spinner::start("Starting the target");
    check_allowed(request.allowed).map_err(|error| [error])?;
    let selection = Selection::read(request.named, request.list)?;
    // Most runs of saved files write nothing, so they may have a read-only folder.
    if !request.saved_only || !request.out.is_dir() {
        Outputs::default().claim_folder(request.out).map_err(|error| [cannot_write(request.out, &error)])?;
    }
    let subject = open().map_err(|error| [error])?;
    let result = assess(request, selection, &*subject, &spinner).map_err(report_fault);
    spinner.phase("Cleaning up");
    let mut assessment = close(subject, result)?;
    assessment.run.elapsed = start.elapsed();
    Ok(assessment)
}

fn check_allowed(allowed: &[String]) -> Result<(), String> {
    let promises = Mode::all().into_iter().flat_map(|mode| mode.promises).chain(&COMPARISONS);
    let known: BTreeSet<_> = promises.map(|promise| promise.name).collect();
    match allowed.iter().find(|name| !known.contains(name.as_str())) {
        Some(name) => Err(unknown("promise", name, known)),
        None => Ok(()),
    }
}

fn assess(
    request: &Request<'_>,
    mut selection: Selection,
    subject: &dyn Subject,
    spinner: &Spinner,
) -> Result<Assessment, Fault> {
    let cancelled = interruption_flag();
    let release = request.release;
    let plan = Plan::new(request, subject, !request.saved_only && selection.names.is_empty())?;
    let asked = trace_plan::Request {
        command: Command::Test,
        choice: Choice::default(),
        release,
        is_as_written: false,
        only: None,
    };
    let own_choice = choice_of_test(&plan.hello, release);
    let mut view = View { variant: own_choice.variant.as_deref(), ..asked.view(&plan.hello, plan.abilities) };
    let mut requirements = Requirements { named: request.protocols.iter().copied().collect(), ..<_>::default() };
    let mut work = Work::of(plan.traces());
    for (name, traces) in std::mem::take(&mut selection.names) {
        let ids = work.add_name(&name, &traces, &plan, view);
        requirements.arguments.insert(name, ids);
    }
    let Work { traces: mut selected, bugs: routed, by_histories } = work;
    let built_in = selected.len();
    if built_in == 0 {
        view = asked.view(&plan.declared, plan.abilities);
    }
    let mut histories = selection.add_files(&mut selected, &mut requirements);
    let trace_plan::Plan { mut traces, mut bugs, .. } =
        trace_plan::plan(selected, &asked, &plan.declared, plan.abilities);
    let built_in = built_in - traces.extract_if(.., |planned| planned.is_spare).count();
    bugs.extend(routed);
    for planned in &traces {
        requirements.add_planned(planned);
    }

    let output = Output { folder: request.out, errors: Vec::new() };
    let mut runner =
        Judges { request, plan: &plan, subject, cancelled: &cancelled, spinner, output, has_failed_fast: false };
    let checks = runner.smoke();
    let mut run = runner.traces(&TraceJudge { subject, request: &asked }, &traces)?;
    histories.extend(twins::histories(&run, view, &plan, &requirements, &mut runner.output.errors));
    let traces: Vec<_> = traces.into_iter().map(|planned| planned.trace).collect();
    let tests: Vec<_> = by_histories.iter().map(|(_, test)| *test).collect();
    runner.note_results(checks.iter().chain(&run.results));
    let mut judged = match run.gave_up.is_none().then(|| runner.histories(&histories, &tests)) {
        Some(Err(fault)) if fault.kind != FaultKind::Interrupted => return Err(fault),
        played => played.and_then(Result::ok).unwrap_or_default(),
    };
    let twins = twins::results(&mut run, &judged, view);
    add_traces(&mut judged, &run.results[..built_in]);
    let (notes, mut left_out) = (plan.notes(&judged), plan.left_out(&run.results[..built_in], &judged));
    left_out.extend(Scope::of(&judged).map(Scope::describe_limits));
    run.results.extend(checks.into_iter().chain(judged.iter().flat_map(Judged::results)));
    run.interrupted = cancelled.load(Ordering::Relaxed);

    let excuse = release.map_or_default(|release| format!("It is excused, because {release} has it too."));
    let unfit = plan.unfit(&traces).into_iter().filter(|_| plan.is_whole).collect();
    let mut tested = Tested { judged, excuse, left_out, unfit };
    requirements.claimed = plan.claimed();
    for (protocol, _) in &tested.unfit {
        requirements.claimed.remove(protocol);
        requirements.named.remove(protocol);
    }
    if runner.has_failed_fast {
        requirements = Requirements::default();
        tested.left_out = vec!["Everything after the first failure. Run `test` without --fail-fast.".to_owned()];
    }
    let mut assessment = Assessment {
        command: ["test".to_owned(), request.flags.clone()],
        is_filtered: !plan.is_whole || !request.protocols.is_empty() || run.interrupted || runner.has_failed_fast,
        accepts_release: release.is_some(),
        requirements,
        tested: Some(tested),
        errors: runner.output.errors,
        notes,
        ..Assessment::new(run, subject.abilities())
    };
    if plan.is_whole || !bugs.is_empty() || !twins.is_empty() {
        spinner.phase("Weighing the evidence for each KIP");
        let question = kips::Request {
            view,
            protocols: request.protocols,
            bugs,
            names_traces: !plan.is_whole,
            lacks_exact_traces: release.is_none(),
        };
        assessment.diagnose(&traces, &question, twins, &by_histories);
    }
    Ok(assessment)
}

/// Plays the histories that the twins in a run of `replay` need, as `test --saved-only` does.
pub(super) fn play_histories_of_twins(
    subject: &dyn Subject,
    run: &Run,
    view: View<'_>,
    requirements: &Requirements,
    spinner: &Spinner,
    errors: &mut Vec<String>,
) -> Result<Vec<Judged>, Fault> {
    let request = Request {
        named: &[],
        saved_only: true,
        protocols: &[],
        release: view.release,
        allowed: &[],
        seed: 0,
        count: None,
        jobs: None,
        out: Path::new("."),
        list: None,
        fails_fast: false,
        flags: String::new(),
    };
    let plan = Plan::new(&request, subject, false)?;
    let cancelled = interruption_flag();
    let histories = twins::histories(run, view, &plan, requirements, errors);
    let output = Output { folder: request.out, errors: Vec::new() };
    let mut runner = Judges {
        request: &request,
        plan: &plan,
        subject,
        cancelled: &cancelled,
        spinner,
        output,
        has_failed_fast: false,
    };
    let judged = runner.histories(&histories, &[])?;
    errors.append(&mut runner.output.errors);
    Ok(judged)
}
