//! Judges any implementation of leader epochs by the logs that its followers end with (docs/reference/promises.md).
//!
//! `history` chooses the steps, `partition` keeps the right logs, and `plan` makes operations of both. A driver gets
//! each operation in the form that the built-in traces use: `follow` as a step, and the others as setup operations.

mod history;
mod partition;
mod plan;

use std::collections::BTreeSet;

use fencepost_bugs::design::Design;
use fencepost_fixtures::replication::{Answer, FollowSnapshot, LogRecord, Operation, Replication, Setup};
use serde_json::json;

pub(super) use self::history::Replica;
use self::history::Step;
use self::partition::Ceiling;
use self::plan::{Expected, Plan, Request, plan};
use super::shrink::simplify;
use super::{End, Example, History, Judge, Named, Observed, Stage, Venue, numbered};
use crate::assessment::kips::Criterion;
use crate::assessment::promises::{BugTest, Promise};
use crate::assessment::situations::{COMMITTED, LOST_IN_RESTART, RESTARTED, UNCOMMITTED_KEPT, UNKNOWN_EPOCH};
use crate::fuzz::Workload;
use crate::protocols::replayable::{Difference, Replayable as _};
use crate::protocols::replication::{logs, phrases, watermarks};
use crate::replay::bugs::fixes;
use crate::replay::cause::Harm;
use crate::targets::{Action, Answered, CommitRule, Fault, Feature, Hello, Input, Place, Ready, Reset};

const CATCHES_UP: &str = "follower-catches-up";
const COMMON: &str = "common-records-kept";
const DIVERGENT: &str = "divergent-records-removed";
const MAJORITY: &str = "follows-minority-leader";
const THIRD: &str = "third-replica";
pub(crate) const WATERMARK: &str = "high-watermark-safe";

pub(super) const LOST_ACK: &str = "lost-ack";
/// The bug that KIP-101 fixed.
const KAFKA_1211: &str = "KAFKA-1211";

pub(crate) struct Replicas;

const fn converges_in(kip: &'static str, situation: &'static [&'static str]) -> Criterion {
    let hidden_by = &[CATCHES_UP, COMMON, DIVERGENT, MAJORITY, COMMITTED, THIRD];
    Criterion { kip, kept_in: situation, cases: situation[0], outcomes: None, hidden_by }
}

impl Judge for Replicas {
    type Step = Step;

    const WORKLOAD: Workload = Workload::Controller;
    const SUBJECT: &'static str = "replication";
    const FEATURES: &'static [Feature] = &[Feature::Convergence, Feature::Cluster];
    const COUNT: u64 = 360;
    const PROMISES: &'static [Promise] = &[
        Promise::required(CATCHES_UP, "a follower that lacks a record"),
        Promise::required(COMMON, "a follower that shares a record with its leader"),
        Promise::required(DIVERGENT, "a follower with a record that its leader lacks"),
        Promise::required(MAJORITY, "a leader that lacks a record of both other replicas"),
        Promise::required(COMMITTED, "a leader that lacks a committed record"),
        Promise::required(THIRD, "a driver that runs broker C"),
        Promise::optional(WATERMARK, "the feature high_watermarks, and one above 0"),
    ];
    const KIPS: &'static [Criterion] = &[
        Criterion { outcomes: Some([LOST_IN_RESTART, ""]), ..converges_in("KIP-101", &[UNCOMMITTED_KEPT]) },
        converges_in("KIP-279", &[UNKNOWN_EPOCH]),
    ];
    const BUG_TESTS: &'static [BugTest] =
        &[BugTest { bug: KAFKA_1211, promise: COMMON, exposed_in: &[UNCOMMITTED_KEPT, RESTARTED] }];

    fn applies(promise: &str, hello: &Hello) -> bool {
        match promise {
            THIRD => hello.replicas > 2,
            MAJORITY => hello.replicas > 2 && hello.commit_rule != CommitRule::Majority,
            COMMITTED => hello.commit_rule == CommitRule::Isr,
            _ => true,
        }
    }

    fn scenarios() -> Vec<Named<Step>> {
        history::of_kip_101()
    }

    fn generate(seed: u64) -> Vec<Named<Step>> {
        let mut histories = vec![History::new([], history::generate(seed))];
        if seed.is_multiple_of(2) {
            histories.push(History::new([Feature::Restart], history::with_restarts(seed)));
        }
        numbered(seed, histories)
    }

    fn play(history: &mut History<Step>, stage: &mut Stage<'_>) -> Result<Observed, Fault> {
        let Plan { configure, requests } = plan(history, stage.venue.hello);
        let features = history.features.iter().chain(Self::FEATURES).copied().collect();
        let trace = &"replication/convergence/history".parse().expect("a valid id");
        let shows_watermarks = stage.venue.hello.features.contains(&Feature::HighWatermarks);
        let mut target = stage.target.replication().ok_or_else(|| Fault::broken("the target has no replicas"))?;
        let mut played = Observed::default();
        if let Ready::Skipped(why) =
            target.reset(&Reset { trace, configure: &configure, settings: stage.venue.settings })?
        {
            return Ok(Observed { end: End::Refused(why), ..played });
        }
        for (Request { at, operation, expected }, number) in requests.iter().zip(1..) {
            let (name, setup) = (at.name(), Setup::Do { at: vec![at.name()], operation: operation.clone() });
            let (at, broker, action) = match expected {
                Some(_) => (Place::step(number), Some(&name), Action::Operation(operation)),
                None => (Place::within(0, number), None, Action::Setup(&setup)),
            };
            let lacking = Replication::operation_lacks(operation, &configure, &features);
            let answered = if let Some(feature) = lacking {
                Answered::Skipped(format!("it lacks the feature `{feature}`"))
            } else {
                let reply = target.step(&Input { trace, at, broker, action, message: None, observe: false });
                reply.map_err(|fault| with_advice(fault, &requests[..number]))?.answered
            };
            if let Answered::Skipped(why) = answered {
                // A driver may declare `restart` for its log alone.
                if matches!(operation, Operation::Stop(_) | Operation::Crash(_) | Operation::Start(_)) {
                    played.skipped.insert(format!("`{}`: {why}", operation.name()));
                    return Ok(Observed { end: End::Early, ..played });
                }
                return Err(with_advice(Fault::skipped_required(operation.name(), &why), &requests[..number]));
            }
            played.operations += 1;
            let wrong = judge_log(expected.as_ref(), &answered)?;
            // A wrong log is no evidence for the promises that it does not break.
            let is_shown = |situation: &&&str| wrong.as_ref().is_none_or(|(promise, ..)| promise == *situation);
            for situation in expected.iter().flat_map(|expected| &expected.tests).filter(is_shown) {
                played.count(situation);
            }
            let describe = |harm, difference: &Difference| describe(&requests[..number], harm, difference, &answered);
            let breach = |played: &mut Observed, promise, harm, bug, difference: &Difference| {
                let response = format!("{number}: {}", difference.got);
                played.breach(promise, harm, bug, &response, &stage.venue.excuses, || describe(harm, difference));
            };
            if let Some((promise, harm, difference)) = wrong {
                if promise == COMMON && expected.as_ref().is_some_and(|it| is_lost_in_restart(it, &answered)) {
                    played.count(LOST_IN_RESTART);
                    breach(&mut played, promise, LOST_IN_RESTART, Some(KAFKA_1211), &difference);
                } else {
                    breach(&mut played, promise, harm, None, &difference);
                }
                // After a wrong log, no later result is known. A needless truncation still ends with the right one.
                let has_right_log =
                    |it: &Expected| matches!(&answered, Answered::Answer(got) if got.records == it.answer.records);
                if !expected.as_ref().is_some_and(has_right_log) {
                    return Ok(Observed { end: End::Early, unjudged: requests.len() - number, ..played });
                }
            }
            let (true, Some(expected), Answered::Answer(got)) = (shows_watermarks, expected, &answered) else {
                continue;
            };
            let (snapshots, log) =
                (got.snapshots.as_deref().unwrap_or_default(), got.records.as_deref().unwrap_or_default());
            // `kept_below` shows the removal of an older record, and that has been judged.
            let is_reported = got.kept_below < expected.answer.kept_below;
            if let Some(difference) = logs::common_record_removed(snapshots, log).filter(|_| !is_reported) {
                breach(&mut played, COMMON, "the follower removed a record that it had just copied", None, &difference);
            }
            let has_risen = snapshots.iter().any(|it| it.high_watermark > 0 || it.leader_high_watermark > 0);
            // Random histories must reach a truncation, but a saved one may be about any high watermark.
            if (has_risen && expected.removal.is_some()) || stage.progress.focus == Some(WATERMARK) {
                played.count(WATERMARK);
            }
            if let Some((harm, difference)) = watermarks::judge(snapshots, log, expected.is_in_sync) {
                // `lost-ack` commits a record too early, so its harm is there before the follower's first request.
                let began_so = snapshots.get(..1).and_then(|first| watermarks::judge(first, log, expected.is_in_sync));
                let bug = (expected.has_stale_position && began_so.is_some()).then_some(LOST_ACK);
                breach(&mut played, WATERMARK, harm, bug, &difference);
            }
            if let Some((bug, difference)) = above_ceiling(snapshots, log, expected.ceilings) {
                let harm = "the leader committed a record that a member of its ISR lacks";
                breach(&mut played, WATERMARK, harm, bug, &difference);
            }
        }
        Ok(played)
    }

    fn bugs(design: &Design) -> BTreeSet<&'static str> {
        fixes().iter().filter(|fix| fix.name == LOST_ACK && !design.has(fix)).map(|fix| fix.name).collect()
    }

    fn tests(promise: &str, history: &[Step], _: &Observed, venue: &Venue<'_>) -> bool {
        let planned = plan(&mut History::new([], history.to_vec()), venue.hello);
        let mut judged = planned.requests.into_iter().filter_map(|request| request.expected);
        judged.any(|expected| promise == WATERMARK || expected.tests.contains(&promise))
    }

    fn abridge(promise: &str, example: &mut Example<Step>, stage: &mut Stage<'_>) -> Result<(), Fault> {
        simplify::<Self>(stage, promise, example, Step::plainer)
    }
}

/// True if the follower has restarted, and begins the step without a record that it shared with its leader.
fn is_lost_in_restart(expected: &Expected, answered: &Answered<Replication>) -> bool {
    let Answered::Answer(Answer { snapshots: Some(snapshots), .. }) = answered else { return false };
    let kept = snapshots.first().map(|first| watermarks::common_end(&first.records, &expected.before));
    expected.tests.contains(&RESTARTED) && kept.is_some() && kept < expected.answer.kept_below
}

/// Compares the leader's high watermark with the history's own record. The snapshots alone show neither the third
/// replica, nor whether the leader was right to commit what it had committed before the step.
fn above_ceiling(
    snapshots: &[FollowSnapshot],
    leader: &[LogRecord],
    [before, after]: [Ceiling; 2],
) -> Option<(Option<&'static str>, Difference)> {
    let breach = |snapshot: &FollowSnapshot| {
        // The ceiling rises with the records that the follower copies.
        let (got, copied) = (snapshot.leader_high_watermark, watermarks::common_end(&snapshot.records, leader));
        let limit = copied.clamp(before.right, after.right);
        let is_lost_ack = got <= copied.clamp(before.with_stale_positions, after.with_stale_positions);
        let part = "leader's high watermark".to_owned();
        let difference = Difference { part, expected: format!("at most {limit}"), got: got.to_string() };
        (got > limit).then_some((is_lost_ack.then_some(LOST_ACK), difference))
    };
    snapshots.iter().filter_map(breach).min_by_key(|(bug, _)| bug.is_some())
}

fn with_advice(fault: Fault, sent: &[Request]) -> Fault {
    if sent.iter().position(|request| request.at == Replica::C) != sent.len().checked_sub(1) {
        return fault;
    }
    Fault { message: format!("{fault}; if the driver runs only A and B, add \"replicas\":2 to its hello"), ..fault }
}

/// A broken promise, its harm in words, and the details.
type Wrong = (&'static str, &'static str, Difference);

fn judge_log(expected: Option<&Expected>, answered: &Answered<Replication>) -> Result<Option<Wrong>, Fault> {
    let details = |got| Difference {
        part: "response".to_owned(),
        expected: expected.map_or_else(|| "no error".to_owned(), |it| phrases::answer(&it.answer)),
        got,
    };
    let incomplete = || Fault::broken("the response to `follow` needs `records` and `kept_below`");
    match (expected, answered) {
        (_, Answered::Error(error)) => {
            let promise = expected.map_or(CATCHES_UP, |it| it.removal.unwrap_or(it.copy));
            Ok(Some((promise, "a valid operation failed", details(format!("error {error}")))))
        }
        (None, _) => Ok(None),
        (Some(expected), Answered::Answer(got @ Answer { records, kept_below, .. })) => {
            if (records, kept_below) == (&expected.answer.records, &expected.answer.kept_below) {
                return Ok(None);
            }
            let harm = Harm::of(&json!(expected.answer), &json!(got)).ok_or_else(incomplete)?;
            let promise = match harm {
                Harm::KeptDivergent => expected.removal.unwrap_or(DIVERGENT),
                Harm::RemovedCommon => COMMON,
                Harm::WrongCopy | Harm::NotCaughtUp => expected.copy,
            };
            Ok(Some((promise, harm.headline(), details(phrases::answer(got)))))
        }
        (Some(_), _) => Err(incomplete()),
    }
}

fn describe(
    requests: &[Request],
    harm: &str,
    Difference { part, expected, got }: &Difference,
    answered: &Answered<Replication>,
) -> (String, Vec<String>) {
    let lines = requests.iter().map(|request| format!("{}: {}", request.at, phrases::operation(&request.operation)));
    let details = [format!("The {part} is wrong:"), format!("  expected  {expected}"), format!("  got       {got}")];
    let table = match (requests.last(), answered) {
        (Some(Request { at, operation: Operation::Follow(follow), expected: Some(it) }), Answered::Answer(got)) => {
            logs::table([&follow.leader, &at.name()], &it.before, &it.answer, got)
        }
        _ => None,
    };
    let table = table.into_iter().flat_map(|rows| [vec![String::new()], rows, vec![String::new()]].concat());
    (harm.to_owned(), lines.chain(details).chain(table).collect())
}
