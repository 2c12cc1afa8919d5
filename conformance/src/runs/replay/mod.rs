//! `replay`: selects traces, and replays them on the subject.

mod demands;
mod input;

use std::collections::BTreeSet;
use std::path::Path;
use std::task::Poll;

use clap::ValueEnum;
use fencepost_fixtures::names::BrokerName;
use fencepost_fixtures::{Document, Protocol};
use fencepost_run::interruption_flag;

use self::demands::Demands;
use self::input::Input;
use super::output::report_fault;
use super::reporting::IDS_SHOWN;
use super::spinner::Spinner;
use super::{Open, close};
use crate::assessment::diagnosis::KipResult;
use crate::assessment::{Assessment, Requirements, kips, some_ids};
use crate::judges::traces::runner::{self, Options};
use crate::judges::traces::{TraceJudge, Twins};
use crate::replay::accepted::Accepted;
use crate::replay::bugs::{is_exported, require_traces, without_counterexample};
use crate::replay::compatibility::Release;
use crate::replay::design::Choice;
use crate::replay::fingerprint::{Fingerprint, fingerprints};
use crate::replay::result::Run;
use crate::replay::selection::describe;
use crate::subjects::Subject;
use crate::targets::implementation::Implementation;
use crate::targets::{Abilities, Hello};

/// The default of `--jobs` is at most this.
const JOBS_LIMIT: usize = 8;

pub(crate) struct Request<'a> {
    /// The arguments that select traces.
    pub(crate) traces: &'a [String],
    pub(crate) protocols: &'a [Protocol],
    pub(crate) choice: Choice<'a>,
    /// The value of `--at`.
    pub(crate) only: Option<&'a BrokerName>,
    pub(crate) jobs: Option<usize>,
    pub(crate) hold_against: Option<HoldAgainst>,
    /// The value of `--compatible-with`.
    pub(crate) release: Option<Release>,
    /// The expectation list, which may lie in one of the folders.
    pub(crate) list: Option<&'a Path>,
    /// The flags with which a trace gets the same verdict again.
    pub(crate) flags: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum HoldAgainst {
    /// All selected traces (default if you name traces, or if the target runs each trace's own variant)
    All,
    /// The traces that the fixed variant passes; the others only identify the target's variant (default otherwise)
    Right,
}

impl Request<'_> {
    /// What the flags accept in all traces.
    fn accepted(&self) -> Option<Accepted> {
        self.release.map(Accepted::compatible_with).or(self.hold_against.map(|_| Accepted::as_written()))
    }

    /// False if `--variant`, `--rule` or `--compatible-with` names something that this protocol lacks, and so deselects it.
    fn applies_to(&self, protocol: Protocol, abilities: Abilities) -> bool {
        self.choice.notes(protocol, abilities.plays_designs).is_ok()
            && self.release.is_none_or(|release| release.variant(protocol).is_some())
    }

    fn is_filtered(&self) -> bool {
        !self.traces.is_empty() || self.only.is_some() || !self.protocols.is_empty()
    }

    /// The protocols that need evidence although the user has not named them.
    fn claimed(&self, hello: &Hello, abilities: Abilities) -> BTreeSet<Protocol> {
        if self.is_filtered() || !abilities.is_driven {
            return BTreeSet::new();
        }
        hello.protocols.iter().copied().filter(|protocol| self.applies_to(*protocol, abilities)).collect()
    }
}

pub(crate) fn run(request: &Request<'_>, open: Open<'_>) -> Result<Assessment, Vec<String>> {
    request.choice.check().map_err(|error| [error])?;
    request.traces.iter().try_for_each(|argument| require_traces(argument)).map_err(|error| [error])?;
    let spinner = Spinner::start("Reading the traces");
    let (input, traces) = Input::open(request.traces, request.only, request.protocols, request.list)
        .map_err(|errors| describe(&errors, request.traces).collect::<Vec<_>>())?;
    spinner.phase("Starting the target");
    let subject = open().map_err(|error| [error])?;
    let result = assess(request, &*subject, input, traces, &spinner);
    close(subject, result)
}

fn assess(
    request: &Request<'_>,
    subject: &dyn Subject,
    mut input: Input,
    mut traces: Vec<Document>,
    spinner: &Spinner,
) -> Result<Assessment, String> {
    let abilities = subject.abilities();
    let mut left_out = 0;
    if request.traces.is_empty() {
        left_out = traces.extract_if(.., |trace| !subject.can_play(trace)).count();
    }
    let mut demands = Demands::new(request, abilities, &traces, &mut input);
    let has_only_twins = demands.settle_twins(request.traces, &mut traces);
    let judge = TraceJudge {
        subject,
        choice: request.choice.clone(),
        release: request.release,
        only: request.only,
        twins: request.hold_against.is_none().then(Twins::default),
    };
    let run = play(request, &judge, &traces, &demands, &mut input, spinner)?;
    spinner.phase("Weighing the evidence");

    let mut notes = Vec::from_iter(compared_releases(request, &traces, &demands));
    let has_release = !notes.is_empty();
    notes.extend(request.release.and_then(Release::untried));
    if left_out > 0 {
        notes.push(format!("Not planned, because they need a driver: {left_out} traces."));
    }
    notes.append(&mut demands.notes);
    notes.extend(input_notes(request, abilities, &input, &run));
    let runs_own_variants = request.choice.is_empty() && !run.hello.variants.is_empty();
    let is_whole = request.traces.is_empty() && abilities.is_driven;
    let default =
        if (is_whole || has_only_twins) && !runs_own_variants { HoldAgainst::Right } else { HoldAgainst::All };
    let hello = run.hello.clone();
    let named = request.protocols.iter().copied().collect();
    let mut assessment = Assessment {
        command: ["replay".to_owned(), request.flags.clone()],
        is_filtered: request.is_filtered(),
        faults_apart: !has_release && request.hold_against.unwrap_or(default) == HoldAgainst::Right,
        accepts_release: request.release.is_some(),
        requirements: Requirements { named, claimed: request.claimed(&hello, abilities), ..input.requirements },
        // One broker also passes a trace that its variant fails at another broker. Only a comparison with a release
        // leaves out such passes.
        fingerprints: if request.only.is_none() || has_release { likenesses(&run, abilities) } else { Vec::new() },
        errors: input.errors,
        notes,
        ..Assessment::new(run, abilities)
    };
    if abilities.plays_designs {
        if request.accepted().is_none() {
            assessment.diagnose_reference(&traces, &demands.accepted, &request.choice);
        }
        assessment.add_twins(judge.take_twins());
    } else if !assessment.run.results.is_empty() {
        let question = kips::Request {
            view: judge.view(&hello),
            protocols: request.protocols,
            bugs: demands.bugs,
            names_traces: !request.traces.is_empty(),
            lacks_exact_traces: false,
        };
        assessment.diagnose(&traces, &question, judge.take_twins(), &[]);
        assessment.diagnosis.kips.iter_mut().for_each(KipResult::lack_judges);
    }
    Ok(assessment)
}

fn play(
    request: &Request<'_>,
    judge: &TraceJudge<'_>,
    traces: &[Document],
    demands: &Demands,
    input: &mut Input,
    spinner: &Spinner,
) -> Result<Run, String> {
    let cancelled = interruption_flag();
    let jobs = request.jobs.unwrap_or(judge.subject.parallel_tests().unwrap_or(1).min(JOBS_LIMIT));
    let options = Options { jobs, cancelled: &cancelled, on_played: &|| spinner.advance() };
    spinner.counted_phase("Traces", traces.len() as u64);
    for trace in traces {
        judge.announce(trace);
    }
    let mut stream = || {
        let polled = input.poll(&cancelled);
        if let Poll::Ready(Some(trace)) = &polled {
            judge.announce(trace);
        }
        polled
    };
    let judge_one = |trace: &Document, hello: &Hello, target: &mut dyn Implementation| {
        judge.judge(trace, demands.of(trace), hello, target)
    };
    let run = runner::run_with_stream(&Vec::from_iter(traces), &mut stream, judge.subject, &judge_one, &options);
    let run = run.map_err(report_fault)?;
    if request.choice.variant.is_some() && run.hello.variants.is_empty() {
        return Err(format!("{} has no variants; remove --variant", run.hello.title()));
    }
    if let Some(broker) = request.only
        && run.results.is_empty()
        && !run.interrupted
    {
        input.errors.push(format!("none of the traces has a step at {broker}"));
    }
    Ok(run)
}

/// One sentence for each release that a trace was compared with.
fn compared_releases(request: &Request<'_>, traces: &[Document], demands: &Demands) -> BTreeSet<String> {
    // An exported test is compared with the design that fits the target, whatever its argument implies.
    let named = traces.iter().filter(|trace| request.hold_against.is_some() || !is_exported(trace.header()));
    let implied = named.flat_map(|trace| demands.of(trace)).filter_map(Accepted::release);
    implied.chain(request.release).map(|release| format!("Compared with {release}.")).collect()
}

fn is_by_contract(run: &Run) -> bool {
    run.results.iter().any(|result| result.replay.is_by_contract())
}

/// The variants that a target behaves like, unless it can be set to one.
fn likenesses(run: &Run, abilities: Abilities) -> Vec<Fingerprint> {
    if !run.hello.variants.is_empty() {
        return Vec::new();
    }
    let mut all = fingerprints(&run.results);
    // Clients can tell only the variants of fencing apart.
    all.retain(|it| it.protocol == Protocol::Fencing || abilities.is_driven);
    all.retain(|it| it.protocol != Protocol::Compaction || !is_by_contract(run));
    all
}

fn input_notes(request: &Request<'_>, abilities: Abilities, input: &Input, run: &Run) -> Vec<String> {
    let mut notes: Vec<_> = request.traces.iter().filter_map(|name| without_counterexample(name)).collect();
    let protocols: BTreeSet<_> = run.results.iter().map(|result| result.protocol).collect();
    for protocol in protocols {
        notes.extend(request.choice.notes(protocol, abilities.plays_designs).unwrap_or_default());
    }
    if let Some(broker) = request.only
        && !input.left_out.is_empty()
    {
        notes.push(format!("Not replayed (no step at {broker}): {}.", some_ids(input.left_out.iter(), IDS_SHOWN)));
    }
    for result in &run.results {
        if result.failure().is_some() && input.unterminated.contains(&result.id) {
            notes.push(format!("The input of {} has no final newline and may be truncated.", result.id));
        }
    }
    if is_by_contract(run) {
        notes.push("The log has its own cleaner, so it was judged by what a client can see.".to_owned());
    }
    notes
}
