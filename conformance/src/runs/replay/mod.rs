//! `replay`: selects traces, and replays them on the subject.

mod input;

use std::collections::{BTreeSet, VecDeque};
use std::path::Path;
use std::task::Poll;

use clap::ValueEnum;
use fencepost_fixtures::Protocol;
use fencepost_fixtures::names::BrokerName;
use fencepost_run::interruption_flag;

use self::input::Input;
use super::output::report_fault;
use super::reporting::IDS_SHOWN;
use super::spinner::Spinner;
use super::test::{play_histories_of_twins, twins};
use super::{Open, close};
use crate::assessment::diagnosis::KipResult;
use crate::assessment::promises::Judged;
use crate::assessment::{Assessment, Requirements, Tested, kips, some_ids};
use crate::judges::traces::TraceJudge;
use crate::judges::traces::runner::{self, Options};
use crate::replay::bugs::{require_traces, without_counterexample};
use crate::replay::compatibility::Release;
use crate::replay::design::Choice;
use crate::replay::fingerprint::{Fingerprint, fingerprints};
use crate::replay::plan::{self, Check, Command, Plan, Planned, Selected, plan};
use crate::replay::result::Run;
use crate::replay::selection::{STANDARD_INPUT, describe};
use crate::subjects::{Instance, Subject};
use crate::targets::implementation::Implementation;
use crate::targets::{Abilities, Hello};

/// The default of `--jobs` is at most this.
const JOBS_LIMIT: usize = 8;

pub(crate) struct Request<'a> {
    /// The arguments that select traces.
    pub(crate) traces: &'a [String],
    pub(crate) protocols: &'a [Protocol],
    pub(crate) choice: Choice,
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

impl<'a> Request<'a> {
    fn of_traces(&self) -> plan::Request<'a> {
        plan::Request {
            command: Command::Replay,
            choice: self.choice.clone(),
            release: self.release,
            is_as_written: self.hold_against.is_some(),
            only: self.only,
        }
    }

    fn is_filtered(&self) -> bool {
        !self.traces.is_empty() || self.only.is_some() || !self.protocols.is_empty()
    }

    /// The protocols that need evidence although the user has not named them.
    fn claimed(&self, hello: &Hello, abilities: Abilities) -> BTreeSet<Protocol> {
        if self.is_filtered() || !abilities.is_driven {
            return BTreeSet::new();
        }
        let request = self.of_traces();
        hello.protocols.iter().copied().filter(|protocol| request.applies_to(*protocol)).collect()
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
    mut selected: Vec<Selected>,
    spinner: &Spinner,
) -> Result<Assessment, String> {
    let abilities = subject.abilities();
    let mut first = subject.start().map_err(report_fault)?;
    let hello = first.hello.clone();
    if request.choice.variant.is_some() && hello.variants.is_empty() {
        let _ = first.target.bye();
        return Err(format!("{} has no variants; remove --variant", hello.title()));
    }
    let mut left_out = 0;
    if request.traces.is_empty() {
        left_out = selected.extract_if(.., |it| !subject.can_play(&it.trace)).count();
    }
    let asked = request.of_traces();
    let Plan { mut traces, bugs, notes: compared, errors, has_only_twins } = plan(selected, &asked, &hello, abilities);
    input.errors.extend(errors);
    // A report sets either all records of bugs apart, or none.
    let sets_records_apart = has_only_twins && !request.traces.iter().any(|name| name == STANDARD_INPUT);
    traces.retain(|planned| sets_records_apart || !planned.is_spare);

    let judge = TraceJudge { subject, request: &asked };
    let mut run = play(request, &judge, first, &traces, &mut input, spinner);
    let view = asked.view(&hello, abilities);
    let mut judged = Vec::new();
    // A history runs on all nodes, and under no chosen design.
    if request.choice.is_empty() && request.only.is_none() && twins::needs_histories(&run, view) {
        judged = play_histories_of_twins(subject, &run, view, &input.requirements, spinner, &mut input.errors)
            .map_err(report_fault)?;
    }
    let twins = twins::results(&mut run, &judged, view);
    run.results.extend(judged.iter().flat_map(Judged::results));
    spinner.phase("Weighing the evidence");

    let mut notes = Vec::from_iter(compared_releases(request, &traces));
    let has_release = !notes.is_empty();
    notes.extend(request.release.and_then(Release::untried));
    if left_out > 0 {
        notes.push(format!("Not planned, because they need a driver: {left_out} traces."));
    }
    notes.extend(compared);
    notes.extend(input_notes(request, abilities, &input, &run));
    let runs_own_variants = request.choice.is_empty() && !hello.variants.is_empty();
    let is_whole = request.traces.is_empty() && abilities.is_driven;
    let default =
        if (is_whole || sets_records_apart) && !runs_own_variants { HoldAgainst::Right } else { HoldAgainst::All };
    let named = request.protocols.iter().copied().collect();
    let mut assessment = Assessment {
        command: ["replay".to_owned(), request.flags.clone()],
        is_filtered: request.is_filtered(),
        faults_apart: !has_release && request.hold_against.unwrap_or(default) == HoldAgainst::Right,
        accepts_release: request.release.is_some(),
        requirements: Requirements { named, claimed: request.claimed(&hello, abilities), ..input.requirements },
        tested: (!judged.is_empty()).then(|| Tested { judged, ..Tested::default() }),
        // One broker also passes a trace that its variant fails at another broker. Only a comparison with a release
        // leaves out such passes.
        fingerprints: if request.only.is_none() || has_release { likenesses(&run, abilities) } else { Vec::new() },
        errors: input.errors,
        notes,
        ..Assessment::new(run, abilities)
    };
    if abilities.changes_rules {
        if request.release.is_none() && request.hold_against.is_none() {
            assessment.diagnose_designs(&traces, &request.choice);
        }
        assessment.add_twins(twins);
    } else if !assessment.run.results.is_empty() {
        let question = kips::Request {
            view,
            protocols: request.protocols,
            bugs,
            names_traces: !request.traces.is_empty(),
            lacks_exact_traces: false,
        };
        let traces: Vec<_> = traces.into_iter().map(|planned| planned.trace).collect();
        assessment.diagnose(&traces, &question, twins, &[]);
        assessment.diagnosis.kips.iter_mut().for_each(KipResult::lack_judges);
    }
    Ok(assessment)
}

/// Plays the `traces`, and then those on standard input, each of which is planned when it arrives.
fn play<'s>(
    request: &Request<'_>,
    judge: &TraceJudge<'s>,
    first: Instance<'s>,
    traces: &[Planned],
    input: &mut Input,
    spinner: &Spinner,
) -> Run {
    let cancelled = interruption_flag();
    let jobs = request.jobs.unwrap_or(judge.subject.parallel_tests().unwrap_or(1).min(JOBS_LIMIT));
    let options = Options { jobs, cancelled: &cancelled, on_played: &|| spinner.advance() };
    spinner.counted_phase("Traces", traces.len() as u64);
    for planned in traces {
        input.requirements.add_planned(planned);
    }
    let hello = first.hello.clone();
    let mut arrived = VecDeque::new();
    let mut stream = || {
        if arrived.is_empty() {
            let Some(selected) = std::task::ready!(input.poll(&cancelled)) else { return Poll::Ready(None) };
            arrived.extend(plan(selected, judge.request, &hello, judge.subject.abilities()).traces);
        }
        Poll::Ready(arrived.pop_front().inspect(|planned| input.requirements.add_planned(planned)))
    };
    let judge_one = |planned: &Planned, target: &mut dyn Implementation| judge.judge(planned, target);
    let run = runner::run_with_stream(traces, &mut stream, judge.subject, first, &judge_one, &options);
    if let Some(broker) = request.only
        && run.results.is_empty()
        && !run.interrupted
    {
        input.errors.push(format!("none of the traces has a step at {broker}"));
    }
    run
}

/// One sentence for each release that a trace was compared with.
fn compared_releases(request: &Request<'_>, traces: &[Planned]) -> BTreeSet<String> {
    let release_of = |check: &Check| if let Check::Responses { release, .. } = check { *release } else { None };
    let implied = traces.iter().flat_map(Planned::checks).filter_map(release_of);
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
        notes.extend(request.choice.notes(protocol, abilities.changes_rules).unwrap_or_default());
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
