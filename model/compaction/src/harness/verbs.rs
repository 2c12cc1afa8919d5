//! The names of the compaction model's steps in stories, and the reasons why one cannot happen.

use crate::actors::Part;
use crate::batch::NONE;
use crate::bounds::Bounds;
use crate::broker::{Broker, Role};
use crate::message::{Msg, Timer};
use crate::recovery::Moment;
use crate::round::Round;
use crate::{Compaction, Setting};
use fencepost_engine::verbs::By::{self, Check, Limit, NoEffect, Story};
use fencepost_engine::verbs::{BROKERS, Deviation, Move, Obstacle, Since, Verbs, named, numeral};
use fencepost_engine::world::{Action, ActionOf, World, WorldState};

pub(super) const VERBS: Verbs<Compaction> =
    Verbs { name, obstacle, may_retry: |_| false, unlimited, limit, left_undone: |_, _| None };
const KEYS: [&str; 3] = ["k", "l", "m"];
const PRODUCERS: [&str; 3] = ["plain", "p", "q"];
const POLICY_IGNORED: Since =
    Since { release: "3.1", before: "a round went on after compaction was switched off (KAFKA-12840)" };
const SELECTION: By = Check("LogCleanerManager#grabFilthiestCompactedLog");

fn name(world: &World<Compaction>, state: &WorldState<Compaction>, action: &ActionOf<Compaction>) -> Move {
    let node = |id| match world.protocol.part(id) {
        Part::Broker(index) => BROKERS[usize::from(index)],
        Part::Reader => "consumer",
    };
    match *action {
        // The model does not follow the first leader after it has resigned.
        Action::Timeout(0, timer) if state.actors.broker.role == Role::Follower => {
            local(node(0), timer).routine_if(false)
        }
        Action::Timeout(id, timer) => Move { deviation: deviation(state, timer), ..local(node(id), timer) },
        Action::Deliver(sent) | Action::Drop(sent) => {
            let (from, to) = (node(sent.src), node(sent.dst));
            // A fetch counts as the sender's step, so that a held node receives nothing that was read meanwhile.
            let request = |verb| Move { from: to, ..Move::event(from, verb, &[]) };
            match sent.msg {
                Msg::Fetch { .. } => request("read"),
                Msg::Replicate { .. } => request("fetch").routine(),
                Msg::Fetched { .. } | Msg::Replicated { .. } => Move::delivery(from, to, "fetch_reply"),
                Msg::Elect { .. } => Move::delivery(from, to, "metadata"),
            }
        }
    }
}

fn deviation(state: &WorldState<Compaction>, timer: Timer) -> Option<Deviation> {
    let has_round = || state.actors.brokers().any(|broker| broker.round.is_some());
    match timer {
        Timer::SwitchPolicy if has_round() => Some(Deviation::Begins(POLICY_IGNORED)),
        // No round survives a restart.
        Timer::Crash { .. } | Timer::Lose { .. } | Timer::Forget => Some(Deviation::Ends),
        _ => None,
    }
}

fn local(at: &'static str, timer: Timer) -> Move {
    let (with, own) = (|verb, rest: &[&'static str]| Move::event(at, verb, rest), |verb| Move::event(at, verb, &[at]));
    let record = |is_tombstone| if is_tombstone { "tombstone" } else { "value" };
    match timer {
        Timer::Write { producer, key, tombstone } => {
            with("append", &[KEYS[usize::from(key)], record(tombstone), PRODUCERS[usize::from(producer)]])
        }
        Timer::WriteUnkeyed => with("append", &["none", "value", "plain"]),
        Timer::WriteStamped { key } => with("append", &[KEYS[usize::from(key)], "expired_tombstone", "plain"]),
        Timer::WritePair { first, second } => with("append_batch", &[record(first), record(second)]),
        Timer::End { producer, commit } => {
            with("end_transaction", &[PRODUCERS[usize::from(producer)], if commit { "commit" } else { "abort" }])
        }
        Timer::Roll => own("roll").routine(),
        Timer::RaiseHigh => with("high_watermark", &[]).routine(),
        Timer::Tick => own("tick"),
        Timer::Clean { .. } | Timer::StartRound => own("clean").routine(),
        Timer::BuildMap { .. } => own("build_map").routine(),
        Timer::CleanGroup => own("clean_group").routine(),
        Timer::FinishRound => own("finish_round").routine(),
        Timer::AbortRound => own("abort_round"),
        Timer::Crash { moment, replays } => {
            with("crash", &[swap_step(moment), if replays { "loses_snapshots" } else { "keeps_snapshots" }, "none"])
        }
        Timer::Lose { to } => with("crash", &["none", "keeps_snapshots", numeral(to)]),
        Timer::Truncate { to } => with("truncate", &[numeral(to)]),
        Timer::SwitchPolicy => with("alter", &["cleanup_policy"]),
        Timer::Alter => with("alter", &["delete_retention"]),
        Timer::Forget => with("lose_checkpoint", &[]),
        Timer::Expire { .. } => with("expire_producers", &[]),
        Timer::DeleteOldest => with("delete_segments", &[]),
        Timer::Resign => with("elect", &["B"]),
        Timer::DeleteRecords { to } => with("delete_records", &[numeral(to)]),
        Timer::WriteOther => with("append_other", &[]),
        Timer::CleanOther => with("clean_other", &[]).routine(),
    }
}

fn swap_step(moment: Moment) -> &'static str {
    match moment {
        Moment::Between => "none",
        Moment::Cleaned => "cleaned",
        Moment::SwapNamed => "swap_named",
        Moment::FirstDeleted => "first_deleted",
        Moment::AllDeleted => "all_deleted",
        Moment::Renamed => "renamed",
    }
}

fn unlimited(model: &Compaction) -> Compaction {
    let bounds = Bounds { rolls: u8::MAX, ..model.setting.bounds };
    Compaction::new(Setting { bounds, ..model.setting })
}

fn limit(_: &Compaction, _: &WorldState<Compaction>, _: &Move) -> String {
    "the log has rolled as often as the bound `rolls` allows, which is at most 16 times".to_owned()
}

fn obstacle(model: &Compaction, state: &WorldState<Compaction>, verb: &str, arguments: &[&str]) -> Option<Obstacle> {
    let broker = match named(&BROKERS, arguments) {
        Some(id) => state.actors.brokers().nth(id.into())?,
        None => match state.actors.brokers().find(|broker| broker.role == Role::Leader) {
            Some(leader) => leader,
            None => return Obstacle::only(Limit, "the model has no leader until B learns of its election"),
        },
    };
    let (log, offset) = (&broker.log, arguments.last().and_then(|word| word.parse::<u8>().ok()));
    let in_round = (broker.round.is_some(), Limit, "the model does not have that step during a cleaning round");
    let is_beyond = (offset.is_some_and(|offset| offset > log.end), Story, "the log has no such offset");
    let is_deleted = (offset.is_some_and(|to| to < log.start), Limit, "the model never lowers the log start offset");
    let (bounds, only) = (&model.setting.bounds, Obstacle::only);
    let no_round = |reason| Some(Obstacle::new(Story, reason).unless_deviated());
    match verb {
        "clean" | "clean_other" => of_cleaner(bounds, broker, verb == "clean_other"),
        "build_map" | "clean_group" | "finish_round" | "abort_round" => {
            no_round("no round is at that point; see `hold: clean_group`")
        }
        "crash" if arguments[0] != "none" && !broker.round.as_ref().is_some_and(Round::has_group) => {
            no_round("no round is about to swap segments; see `hold: clean_group`")
        }
        "crash" => Obstacle::first(&[
            is_beyond,
            is_deleted,
            (offset == Some(log.end), Limit, "the model loses at least one record; leave out `loses_from`"),
            (offset.is_some(), Limit, "the model loses records only between rounds, and keeps the snapshots then"),
            (true, Limit, "with a follower, the model crashes between rounds only with `loses_snapshots`"),
        ]),
        "roll" => Obstacle::first(&[(!log.can_roll(), Check("LogSegment#shouldRoll"), "the active segment is empty")]),
        "read" => Obstacle::first(&[
            (state.actors.reader.at >= log.end, NoEffect, "the consumer has read the whole log"),
            (true, Limit, "the model's consumer reads the log once, up to the end offset of its first response"),
        ]),
        "fetch" => Obstacle::first(&[
            (state.actors.broker.role != Role::Leader, Story, "B is the leader"),
            (true, Limit, "B has no fetch in flight that the model's leader would respond to"),
        ]),
        "end_transaction" => {
            only(Limit, "the producer has no open transaction; `empty_transactions` allows a marker without one")
        }
        "high_watermark" => Obstacle::first(&[(log.high == log.end, Story, "the high watermark is at the log end")]),
        "truncate" => Obstacle::first(&[
            (offset == Some(log.end), NoEffect, "the log ends there"),
            // `UnifiedLog#truncateTo` accepts such an offset, and removes no record.
            (offset.is_some_and(|to| to > log.end), Limit, "the model has no truncation beyond the log end"),
            is_deleted,
            in_round,
        ]),
        "delete_records" => Obstacle::first(&[
            (offset.is_some_and(|to| to <= log.start), NoEffect, "the log start offset is already there"),
            (
                offset.is_some_and(|to| to > log.high),
                Check("UnifiedLog#maybeIncrementLogStartOffset"),
                "that offset is above the high watermark",
            ),
            in_round,
            (true, Limit, "the model deletes only records that are stable and replicated"),
        ]),
        "delete_segments" => {
            let (next, retention) = (log.segments.get(1), Check("UnifiedLog#deletableSegments"));
            let is_empty = next.is_none() && !log.can_roll();
            if !is_empty && next.map_or(log.end, |next| next.base) > log.high {
                let obstacle = Obstacle::new(retention, "the oldest segment is not committed");
                return Some(obstacle.since("0.11.0.1", "retention ignored the high watermark"));
            }
            Obstacle::first(&[
                (is_empty, retention, "the log is empty"),
                (next.is_none(), Limit, "the model's retention does not roll the active segment; add `roll`"),
                in_round,
            ])
        }
        "expire_producers" => only(
            Check("ProducerStateManager#isProducerExpired"),
            "no producer has been idle for `expiry` ticks outside a transaction",
        ),
        "lose_checkpoint" => {
            Obstacle::first(&[
                // The logs of one directory share the file.
                (log.checkpoint == NONE && bounds.other > 0, Limit, "the model has no checkpoint for the second log"),
                (log.checkpoint == NONE, Story, "the cleaner has written no checkpoint"),
                in_round,
            ])
        }
        "alter" if arguments[0] == "delete_retention" => Obstacle::first(&[
            (
                bounds.altered == Some(broker.world.retention),
                NoEffect,
                "delete.retention.ms has the value of `altered`",
            ),
            (true, Limit, "the model changes delete.retention.ms once, to the value of `altered`"),
        ]),
        "alter" => Obstacle::first(&[in_round]),
        "elect" => only(Limit, "the model elects B once, after it has caught up"),
        _ => None,
    }
}

/// The reasons why the cleaner takes no log, or not the second one.
fn of_cleaner(bounds: &Bounds, broker: &Broker, is_second: bool) -> Option<Obstacle> {
    let (log, world) = (&broker.log, &broker.world);
    let first_dirty = if log.checkpoint == NONE { log.start } else { log.checkpoint };
    let ratios = "the cleaner's choice depends on dirty ratios, and the model counts batches instead of bytes";
    if is_second {
        return Obstacle::first(&[
            (world.other == 0, SELECTION, "the second log has no work for the cleaner"),
            (true, Limit, if broker.round.is_some() { "the model has only one cleaner thread" } else { ratios }),
        ]);
    }
    Obstacle::first(&[
        (broker.round.is_some(), SELECTION, "a round is still running"),
        (broker.is_uncleanable(), SELECTION, "the cleaner has marked the partition as uncleanable"),
        (!world.compacts, SELECTION, "cleanup.policy is `delete`"),
        (
            broker.role == Role::Follower && world.elected && log.can_roll(),
            Limit,
            "the former leader does not roll by itself in the model; add `roll`",
        ),
        (first_dirty < log.active() && (bounds.dirty_percent > 0 || world.other > 0), Limit, ratios),
        (
            true,
            SELECTION,
            "the cleaner has no work: it needs enough new records in closed segments, below any open transaction",
        ),
    ])
}
