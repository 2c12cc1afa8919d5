//! Judges any implementation of leader epochs by the logs that its followers end with (docs/testing-leader-epochs.md).
//!
//! `history` chooses the steps, `partition` keeps the right logs, and `plan` makes operations of both. A driver gets
//! each operation in the form that the built-in traces use: `follow` as a step, and the others as setup operations.

mod history;
mod partition;
mod plan;

use fencepost_fixtures::open::replication::{Answer, Replication, Setup};
use serde_json::json;

use self::history::{Replica, Step};
use self::plan::{Expected, Request, plan};
use super::{Breach, Example, Judge, Played, Promise, Stage, Tally};
use crate::protocols::playable::Difference;
use crate::protocols::replication::{phrases, watermarks};
use crate::replay::bugs::fixes;
use crate::replay::cause::Harm;
use crate::report::diagnosis::{KipResult, KipStatus};
use crate::targets::{Action, Answered, Fault, Feature, Hello, Input, Place, Ready, Reset};

const CATCHES_UP: &str = "follower-catches-up";
const COMMON: &str = "common-records-kept";
const DIVERGENT: &str = "divergent-records-removed";
const MAJORITY: &str = "follows-minority-leader";
const COMMITTED: &str = "follows-unclean-leader";
const THIRD: &str = "third-replica";
const WATERMARK: &str = "high-watermark-safe";

/// The situation of KIP-101: a truncation to the high watermark would remove a common record.
const UNCOMMITTED_KEPT: &str = "an uncommitted record that the follower must keep";
/// The situation of KIP-279: the leader's end offset for the follower's last epoch is above the common prefix.
const UNKNOWN_EPOCH: &str = "a follower whose last epoch the leader lacks";
const LOST_ACK: &str = "lost-ack";

pub(crate) struct Replicas;

impl Judge for Replicas {
    type Step = Step;

    const COUNT: u64 = 500;
    const PROMISES: &'static [Promise] = &[
        Promise { name: CATCHES_UP, needs: "a follower that lacks a record", is_optional: false },
        Promise { name: COMMON, needs: "a follower that shares a record with its leader", is_optional: false },
        Promise { name: DIVERGENT, needs: "a follower with a record that its leader lacks", is_optional: false },
        Promise { name: MAJORITY, needs: "a leader that lacks a record of both other replicas", is_optional: false },
        Promise { name: COMMITTED, needs: "a leader that lacks a committed record", is_optional: false },
        Promise { name: THIRD, needs: "a driver that runs broker C", is_optional: false },
        Promise { name: WATERMARK, needs: "the feature high_watermarks, and one above 0", is_optional: true },
    ];

    fn generate(seed: u64, _: &Hello) -> Vec<Step> {
        history::generate(seed)
    }

    fn play(history: &[Step], stage: &mut Stage<'_>) -> Result<Played, Fault> {
        let (configure, requests) = plan(history, stage);
        let trace = &"replication/convergence/history".parse().expect("a valid id");
        let shows_watermarks = stage.hello.features.contains(&Feature::HighWatermarks);
        let has_lost_ack = fixes().iter().any(|fix| fix.name == LOST_ACK && !stage.design.design.has(fix));
        let mut target = stage.target.open_replication().ok_or_else(|| Fault::broken("the target has no replicas"))?;
        let mut played = Played::default();
        if let Ready::Skipped(why) = target.reset(&Reset { trace, configure: &configure, settings: stage.settings })? {
            played.skipped.insert(format!("a configuration: {why}"));
            return Ok(played);
        }
        for (Request { at, operation, expected }, number) in requests.iter().zip(1..) {
            let (name, setup) = (at.name(), Setup::Do { at: vec![at.name()], operation: operation.clone() });
            let (at, broker, action) = match expected {
                Some(_) => (Place::step(number), Some(&name), Action::Operation(operation)),
                None => (Place::within(0, number), None, Action::Setup(&setup)),
            };
            let reply = target.step(&Input { trace, at, broker, action, message: None, observe: false });
            let answered = reply.map_err(|fault| with_advice(fault, &requests[..number]))?.answered;
            if let Answered::Skipped(why) = answered {
                played.skipped.insert(format!("`{}`: {why}", operation.name()));
                break;
            }
            played.operations += 1;
            let wrong = judge_log(expected.as_ref(), &answered)?;
            // A wrong log is no evidence for the promises that it does not break.
            let is_shown = |situation: &&&str| wrong.as_ref().is_none_or(|(promise, ..)| promise == *situation);
            for situation in expected.iter().flat_map(|expected| &expected.tests).filter(is_shown) {
                *played.tested.entry(situation).or_default() += 1;
            }
            // After a wrong log, no later result is known.
            if let Some((promise, harm, difference)) = wrong {
                played.breaches.insert(promise, breach(&requests[..number], harm, &difference));
                break;
            }
            let (true, Some(expected), Answered::Answer(got)) = (shows_watermarks, expected, answered) else {
                continue;
            };
            let (snapshots, log) = (got.snapshots.unwrap_or_default(), got.records.unwrap_or_default());
            let has_risen = snapshots.iter().any(|it| it.high_watermark > 0 || it.leader_high_watermark > 0);
            *played.tested.entry(WATERMARK).or_default() += u64::from(has_risen && expected.removal.is_some());
            if let Some((harm, difference)) = watermarks::judge(&snapshots, &log, expected.is_in_sync) {
                // `lost-ack` commits a record too early, so its harm is there before the follower's first request.
                let began_so = snapshots.get(..1).and_then(|first| watermarks::judge(first, &log, expected.is_in_sync));
                if has_lost_ack && expected.has_stale_position && began_so.is_some() {
                    played.excused.insert(LOST_ACK);
                } else {
                    played.breaches.entry(WATERMARK).or_insert_with(|| breach(&requests[..number], harm, &difference));
                }
            }
        }
        Ok(played)
    }

    fn kips(tally: &Tally<Step>) -> Vec<KipResult> {
        let has_failed = tally.fault.is_some() || tally.broken.keys().any(|promise| *promise != WATERMARK);
        let result = |name, situation| match tally.count(situation) {
            _ if has_failed => {
                let reason = format!("a history failed, and `replay {name}` tells whether this KIP is the cause");
                KipResult::new(name, KipStatus::NotTested, reason)
            }
            0 => KipResult::new(name, KipStatus::NotTested, format!("no history has {situation}")),
            _ => KipResult::new(name, KipStatus::Kept, format!("the logs converged in each case of {situation}")),
        };
        let fencing = KipResult::new("KIP-320", KipStatus::NotTested, "no history has a request with a stale epoch");
        vec![result("KIP-101", UNCOMMITTED_KEPT), result("KIP-279", UNKNOWN_EPOCH), fencing]
    }

    fn abridge(promise: &str, example: &mut Example<Step>, stage: &mut Stage<'_>) -> Result<(), Fault> {
        for index in 0..example.history.len() {
            let mut plainer = example.history.clone();
            plainer[index] = plainer[index].plain();
            if plainer != example.history
                && let Some(breach) = stage.play::<Self>(&plainer)?.breaches.remove(promise)
            {
                (example.history, example.breach) = (plainer, breach);
            }
        }
        Ok(())
    }
}

fn with_advice(fault: Fault, sent: &[Request]) -> Fault {
    if sent.iter().position(|request| request.at == Replica::C) != sent.len().checked_sub(1) {
        return fault;
    }
    Fault { message: format!("{fault}; if the driver runs only A and B, add --allow {THIRD}"), ..fault }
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

fn breach(requests: &[Request], harm: &str, Difference { part, expected, got }: &Difference) -> Breach {
    let lines = requests.iter().map(|request| format!("{}: {}", request.at, phrases::operation(&request.operation)));
    let details = [format!("The {part} is wrong:"), format!("  expected  {expected}"), format!("  got       {got}")];
    Breach { message: harm.to_owned(), requests: lines.chain(details).collect() }
}
