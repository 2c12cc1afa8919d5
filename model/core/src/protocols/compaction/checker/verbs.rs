//! The names of the compaction model's steps in stories, and the reasons why one cannot happen.

use crate::engine::plot::{BROKERS, Move, Verbs, first_reason, named, numeral};
use crate::engine::world::{Action, ActionOf, World, WorldState};
use crate::protocols::compaction::Compaction;
use crate::protocols::compaction::actors::Part;
use crate::protocols::compaction::broker::Role;
use crate::protocols::compaction::message::{Msg, Timer};
use crate::protocols::compaction::recovery::Moment;

pub(super) const VERBS: Verbs<Compaction> = Verbs { name, obstacle };
const KEYS: [&str; 3] = ["k", "l", "m"];
const PRODUCERS: [&str; 3] = ["plain", "p", "q"];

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
        Action::Timeout(id, timer) => local(node(id), timer),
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

fn obstacle(_: &Compaction, state: &WorldState<Compaction>, verb: &str, arguments: &[&str]) -> Option<String> {
    let broker = state.actors.brokers().nth(named(&BROKERS, arguments).unwrap_or(0).into())?;
    let reason = match verb {
        "clean" => {
            return first_reason(&[
                (broker.round.is_some(), "a round is still running"),
                (broker.is_uncleanable(), "the cleaner has marked the partition as uncleanable"),
                (!broker.world.compacts, "cleanup.policy is `delete`"),
                (
                    true,
                    "the cleaner has no work: it needs enough new records in closed segments, below any open transaction",
                ),
            ]);
        }
        "build_map" | "clean_group" | "finish_round" | "abort_round" => {
            "no round is at that point; see `hold: clean_group`"
        }
        "crash" => "no round is about to swap segments (see `hold: clean_group`), or the log has no such offset",
        "roll" => "the active segment is empty",
        "read" => "the consumer has reached the end offset of its first response, and the model reads the log once",
        "end_transaction" => "the producer has no open transaction; `empty_transactions` allows a marker without one",
        "high_watermark" => "the high watermark is at the log end",
        "truncate" | "delete_records" => "the log has no such offset, or a round is running without `round_events`",
        "delete_segments" => "the log has no closed segment that is committed, or a round is running",
        "expire_producers" => "no producer has been idle for `expiry` ticks",
        "lose_checkpoint" => "the cleaner has written no checkpoint, or a round is running",
        "alter" => "delete.retention.ms changes once, to the value of `altered`",
        "elect" => "the model elects B once, after it has caught up",
        _ => return None,
    };
    Some(reason.to_owned())
}
