//! The promises of a log, and the play of one history.

use std::collections::BTreeSet;

use fencepost_bugs::design::Design;
use fencepost_fixtures::Protocol;
use fencepost_fixtures::compaction::TimestampType;

use super::draw::{self, Draw};
use super::history::{Batch, Record, Setup, Step};
use crate::assessment::kips::Criterion;
use crate::assessment::promises::{Breach, BugTest, Judged, Promise};
use crate::assessment::situations::TOMBSTONE_LIFETIME;
use crate::fuzz::Workload;
use crate::judges::shrink::simplify;
use crate::judges::{End, Example, History, Judge, Named, Observed, Obstacle, Stage, Venue, file, numbered};
use crate::replay::cause::Promise as Owed;
use crate::replay::reason::Reason;
use crate::replay::replayer::own_cleaner::harm_of;
use crate::replay::replayer::own_cleaner::play::{Play, reset, without_steps};
use crate::replay::replayer::{End as Stop, Run};
use crate::replay::result::TraceResult;
use crate::replay::verdict::Failure;
use crate::report::failure::lines;
use crate::targets::{Fault, Feature};

/// The responses that no cleaning can change, such as the offsets of an append.
const RESPONSES: &str = "responses-are-right";

pub(crate) struct Log;

impl Judge for Log {
    type Step = Step;

    const WORKLOAD: Workload = Workload::Compaction;
    const SUBJECT: &'static str = "a log";
    const FEATURES: &'static [Feature] = &[];
    const COUNT: u64 = 90;
    const PROMISES: &'static [Promise] = &[
        Promise::required(Owed::RecordKept.name(), "a `read` of a live record after a `clean`"),
        Promise::required(Owed::KeyStaysDeleted.name(), "a tombstone that is removed"),
        Promise::required(Owed::RetentionHonoured.name(), "a `read` of a young tombstone after a `clean`"),
        Promise::required(Owed::TombstoneRemoved.name(), "a `clean` after a tombstone has expired"),
        Promise::required(Owed::ValueRemoved.name(), "a `clean` after a value was replaced"),
        Promise::required(Owed::ReadsAreExact.name(), "a `read` after a `clean`"),
        Promise::optional(Owed::TimestampsKept.name(), "`look_up_ms` or `look_up` after a `clean`"),
        Promise::optional(Owed::EndReachable.name(), "a `read` with `batches` that returns `next`, and a `clean`"),
        Promise::required(RESPONSES, "an operation that the target does not skip"),
    ];
    const KIPS: &'static [Criterion] = &[Criterion {
        kip: "KIP-534",
        kept_in: &TOMBSTONE_LIFETIME,
        cases: "a tombstone within its retention, and after it",
        outcomes: Some([Owed::RetentionHonoured.breach(), ""]),
        hidden_by: &[Owed::TombstoneRemoved.name(), Owed::KeyStaysDeleted.name()],
    }];
    const BUG_TESTS: &'static [BugTest] = &[];

    /// With the first, even one seed tests each required promise. The second needs three settings at once.
    fn scenarios() -> Vec<Named<Step>> {
        let write = |value: Option<&str>, age_ms| {
            let record = Record { key: "a".parse().ok(), value: value.and_then(|it| it.parse().ok()), age_ms };
            Step::Append(Batch { records: vec![record], ..Batch::default() })
        };
        let lifetime = vec![write(Some("v"), None), write(None, None), Step::Tidy {}, Step::CleanUp {}];
        let timestamp_type = Some(TimestampType::LogAppendTime);
        let setup = Setup { min_compaction_lag_ms: Some(1000), timestamp_type, ..Setup::default() };
        let lag =
            vec![Step::Configure(setup), write(Some("v"), Some(5000)), write(Some("w"), Some(5000)), Step::Tidy {}];
        vec![
            ("tombstone-lifetime".to_owned(), History::new([], lifetime)),
            ("lag-from-append-time".to_owned(), History::new([], lag)),
            ("producer-after-cleaning".to_owned(), draw::producer_after_cleaning()),
        ]
    }

    fn generate(seed: u64) -> Vec<Named<Step>> {
        numbered(seed, draw::histories(seed))
    }

    fn play(history: &mut History<Step>, stage: &mut Stage<'_>) -> Result<Observed, Fault> {
        let id = "compaction/fuzz/history".parse().expect("a valid id");
        let venue = stage.venue;
        let mut target = stage.target.compaction().ok_or_else(|| Fault::broken("the target has no log"))?;
        let configure = Setup::of(&history.steps).configure();
        // Every log gets the policy `delete`, which alone makes it delete nothing. It may skip that setting.
        let hello = venue.hello.with(Feature::SegmentDeletion);
        let mut run = Run::new(&id, &hello, &mut *target, venue.settings);
        match reset(&mut run, without_steps(&configure), true) {
            Ok(()) => {}
            Err(Stop::Broken(_, fault)) => return Err(fault),
            Err(Stop::Inconclusive(reason)) => {
                return Ok(Observed { end: End::Refused(why(&reason)), ..Observed::default() });
            }
            Err(Stop::Wrong(_)) => unreachable!("a reset has no response to compare"),
        }
        let mut played = Observed::default();
        let mut play = Play::new(&mut run, &configure, history.features.clone(), 0);
        let end = play_steps(&mut play, history, &mut played);
        let contract = play.contract;
        match end {
            Ok(()) => {}
            Err(Stop::Broken(_, fault)) => return Err(fault),
            Err(stop) => {
                played.end = End::Early;
                played.unjudged = history.steps_left();
                // Only a wrong response has a failure to note.
                let _ = run.go_on(stop);
            }
        }
        played.operations = run.operations;
        for situation in contract.tested.into_iter().map(Owed::name).chain(contract.situations).chain([RESPONSES]) {
            played.count(situation);
        }
        // Random histories must reach a cleaning, but a saved one may be about any read.
        if let Some(promise) = stage.progress.focus.filter(|it| !played.has(it) && can_break(it, &history.steps)) {
            played.count(promise);
        }
        if let Some(failure) = run.failure {
            note_breaches(&failure, &mut played, venue);
        }
        Ok(played)
    }

    fn bugs(_: &Design) -> BTreeSet<&'static str> {
        BTreeSet::new()
    }

    fn tests(promise: &str, history: &[Step], _: &Observed, _: &Venue<'_>) -> bool {
        can_break(promise, history)
    }

    fn abridge(promise: &str, example: &mut Example<Step>, stage: &mut Stage<'_>) -> Result<(), Fault> {
        simplify::<Self>(stage, promise, example, Step::plainer)
    }
}

/// A step that the target skips has no effect, so the history goes on without it.
fn play_steps(play: &mut Play<'_, '_>, history: &mut History<Step>, played: &mut Observed) -> Result<(), Stop> {
    let mut draw = Draw::of(history);
    if matches!(history.steps.first(), Some(Step::Configure(_))) {
        history.begin_step();
    }
    while let Some(step) = history.begin_step_or(|| draw.as_mut()?.step(play)) {
        if let Some(obstacle) = play.obstacle(&step) {
            history.note_idle(obstacle);
            continue;
        }
        match play.step(&step) {
            Err(Stop::Inconclusive(reason @ (Reason::Skipped(..) | Reason::MissingFeature(..)))) => {
                let line = file::entries(&step);
                let verb = line.split(':').next().unwrap_or_default();
                played.skipped.insert(format!("`{verb}`: {}", why(&reason)));
                history.note_idle(Obstacle::of_history("the target has skipped it"));
            }
            Err(Stop::Inconclusive(reason)) if step != (Step::CleanUp {}) => {
                history.note_idle(Obstacle::of_history(reason.to_string()));
            }
            other => other?,
        }
    }
    play.replicate_all()
}

fn why(reason: &Reason) -> String {
    match reason {
        Reason::Skipped(_, why) => why.clone(),
        Reason::MissingFeature(feature, ..) => format!("it lacks the feature `{feature}`"),
        other => other.to_string(),
    }
}

/// True if the history has the steps without which no log can break the promise.
fn can_break(promise: &str, history: &[Step]) -> bool {
    let is = |owed: Owed| promise == owed.name();
    history.iter().any(|step| match step {
        Step::CleanUp {} if !is(Owed::TimestampsKept) => true,
        _ if is(Owed::TombstoneRemoved) || is(Owed::ValueRemoved) => false,
        Step::LookUp { .. } | Step::LookUpMaxTimestamp(_) if is(Owed::TimestampsKept) => true,
        _ if is(Owed::TimestampsKept) => false,
        Step::Clean {} | Step::Tidy {} if is(Owed::EndReachable) => true,
        _ if is(Owed::EndReachable) => false,
        Step::Append(batch) if is(Owed::KeyStaysDeleted) || is(Owed::RetentionHonoured) => {
            batch.transactional || batch.records.iter().any(|record| record.value.is_none())
        }
        Step::Append(_) | Step::AppendKeys(_) => true,
        _ => promise == RESPONSES,
    })
}

fn note_breaches(failure: &Failure, played: &mut Observed, venue: &Venue<'_>) {
    for wrong in failure.each_harm() {
        let owed = wrong.cause.promise();
        let harm = harm_of(owed);
        let describe = || {
            let alone = Failure { further: Vec::new(), ..wrong.clone() };
            let notes = wrong.notes.iter().map(|note| format!("Note: {note}"));
            (harm.to_owned(), lines(&alone.abridged()).into_iter().chain(notes).collect())
        };
        played.count(harm);
        played.breach(
            owed.map_or(RESPONSES, Owed::name),
            harm,
            None,
            &wrong.digest().to_string(),
            &venue.excuses,
            describe,
        );
    }
}

/// A log's built-in traces are judged by the same promises as its histories, so they count for those.
pub(crate) fn add_traces(judged: &mut [Judged], traces: &[TraceResult]) {
    let Some(judged) = judged.iter_mut().find(|it| it.protocol == Protocol::Compaction && it.file.is_none()) else {
        return;
    };
    for situation in traces.iter().flat_map(|trace| &trace.replay.coverage.situations) {
        *judged.situations.entry(situation).or_default() += 1;
    }
    for result in &mut judged.promises {
        for TraceResult { id, replay, .. } in traces {
            let name = result.promise.name;
            result.tested += u64::from(replay.coverage.promises.iter().flatten().any(|promise| promise.name() == name));
            if let Some(promise) = replay.verdict.promises().find(|promise| promise.name() == name) {
                let breach = Breach::new(name, promise.breach(), promise.breach().to_owned());
                result.broken += 1;
                result.breach.get_or_insert(Breach { requests: vec![format!("The trace {id} shows it.")], ..breach });
            }
        }
    }
}
