//! The names of the replication model's steps in stories, and the reasons why one cannot happen.

use crate::engine::plot::{BROKERS, Move, Verbs, first_reason, named, numeral};
use crate::engine::world::{Action, ActionOf, World, WorldState};
use crate::protocols::replication::Replication;
use crate::protocols::replication::controller::{NOBODY, bit};
use crate::protocols::replication::future_replica::Disk;
use crate::protocols::replication::message::{Damage, Election, Msg, Timer};
use crate::protocols::replication::replica_state::Role;

type State = WorldState<Replication>;

pub(in crate::protocols::replication) const VERBS: Verbs<Replication> = Verbs { name, obstacle };
const CONTROLLER: &str = "controller";

fn node(state: &State, id: u8) -> &'static str {
    if id == state.actors.count { CONTROLLER } else { BROKERS[usize::from(id)] }
}

fn name(world: &World<Replication>, state: &State, action: &ActionOf<Replication>) -> Move {
    let step = match *action {
        Action::Deliver(sent) | Action::Drop(sent) => {
            Move::delivery(node(state, sent.src), node(state, sent.dst), message(&sent.msg))
        }
        Action::Timeout(id, timer) => local(state, id, timer),
    };
    if step.at != CONTROLLER {
        return step;
    }
    let before = state.actors.controller.now;
    let leader = world.peek(state, *action).expect("a listed action can be taken").actors.controller.now.leader;
    if leader == before.leader || leader == NOBODY {
        return step;
    }
    let kind = if (before.isr | before.elr) & bit(leader) == 0 { "unclean" } else { "clean" };
    let election = Move::event(CONTROLLER, "elect", &[node(state, leader), kind]);
    if step.verb == election.verb { election } else { Move { effect: Some(Box::new(election)), ..step } }
}

fn message(msg: &Msg) -> &'static str {
    match msg {
        Msg::Fetch { .. } => "fetch",
        Msg::FetchReply { .. } => "fetch_reply",
        Msg::EpochEndRequest { .. } => "offset_for_leader_epoch",
        Msg::EpochEndReply { .. } => "offset_for_leader_epoch_reply",
        Msg::ListOffsets { .. } => "list_offsets",
        Msg::ListOffsetsReply { .. } => "list_offsets_reply",
        Msg::AlterPartition { .. } => "alter_partition",
        Msg::AlterPartitionReply { .. } => "alter_partition_reply",
        Msg::Register { .. } => "register",
        Msg::Metadata { .. } => "metadata",
    }
}

fn local(state: &State, id: u8, timer: Timer) -> Move {
    let (at, broker) = (node(state, id), |id: u8| &state.actors.all[usize::from(id)]);
    let (own, about) = (|verb| Move::event(at, verb, &[at]), |verb, id| Move::event(at, verb, &[node(state, id)]));
    let now = &state.actors.controller.now;
    match timer {
        Timer::Apply(image) => {
            Move { from: CONTROLLER, ..Move::event(at, "metadata", &[at, numeral(image.epoch)]).routine() }
        }
        Timer::Produce => Move::event(at, "produce", &[at, "1"]),
        Timer::ProducePair => Move::event(at, "produce", &[at, "2"]),
        Timer::Poll => own("poll").routine(),
        Timer::Fail { peer } if peer == state.actors.count => own("resend"),
        Timer::Fail { peer } => own("fail").routine_if(broker(peer).up && is_lost(state, id, peer)),
        Timer::Expire { place } => match broker(id).parked.get(usize::from(place)) {
            // A replica can join the ISR only with another fetch.
            Some(fetch) => about("expire", fetch.from).routine_if(broker(id).maximal_isr() & bit(fetch.from) == 0),
            None => own("finish_fetch").routine(),
        },
        Timer::ShrinkIsr => own("shrink_isr"),
        Timer::Checkpoint => own("checkpoint").routine(),
        Timer::Crash => own("crash"),
        Timer::Stop => own("stop"),
        Timer::Start { .. } if broker(id).up => own("restart"),
        Timer::Start { keep } if keep < broker(id).log.end => Move::event(at, "start", &[at, numeral(keep), "intact"]),
        Timer::Start { keep } => {
            const WHOLE: [&str; 9] = ["all|0", "all|1", "all|2", "all|3", "all|4", "all|5", "all|6", "all|7", "all|8"];
            Move::event(at, "start", &[at, WHOLE[usize::from(keep.unsigned_abs())], "intact"])
        }
        Timer::StartDamaged(Damage::Empty) => Move::event(at, "start", &[at, "all", "empty"]),
        Timer::StartDamaged(Damage::WithoutNewest) => Move::event(at, "start", &[at, "all", "without_newest"]),
        Timer::StartDamaged(Damage::WithoutOldest) => Move::event(at, "start", &[at, "all", "without_oldest"]),
        // The election's result supplies the arguments.
        Timer::Elect(Election::Preferred | Election::Unclean | Election::Chosen(_)) => {
            Move::event(at, "elect", &["none", "clean"])
        }
        Timer::Fence(id) => about("fence", id).routine_if(!broker(id).up),
        Timer::Unfence(id) => {
            let has_registered = now.broker_epochs[usize::from(id)] == broker(id).broker_epoch;
            about("unfence", id).routine_if(broker(id).up && has_registered)
        }
        Timer::ShutDown(id) => about("shut_down", id),
        Timer::AlterLogDirs => own("alter_log_dirs"),
        Timer::Copy => own("copy").routine(),
        Timer::DiskOffline => own("disk_offline"),
        Timer::DiskOnline => own("disk_online"),
    }
}

/// True if the request of `id` will get no response, because `peer` has crashed with it.
fn is_lost(state: &State, id: u8, peer: u8) -> bool {
    let other = &state.actors.all[usize::from(peer)];
    other.crashes > 0
        && other.parked.iter().all(|fetch| fetch.from != id)
        && state.network.iter().all(|sent| ![(id, peer), (peer, id)].contains(&(sent.src, sent.dst)))
}

fn obstacle(model: &Replication, state: &State, verb: &str, arguments: &[&str]) -> Option<String> {
    let (now, bounds) = (&state.actors.controller.now, &model.setting.bounds);
    let limit = (now.epoch >= bounds.epochs.cast_signed()).then(|| match bounds.epochs {
        6 => "the model stops at leader epoch 6".to_owned(),
        last => format!(
            "elections end at leader epoch {last} (`epochs`): the model has six epochs, and keeps one for each crash"
        ),
    });
    let Some(id) = named(&BROKERS, arguments) else { return limit };
    let (broker, is_unclean) = (state.actors.brokers().get(usize::from(id))?, arguments.contains(&"unclean"));
    let is_electable = (now.isr | now.elr) & bit(id) != 0;
    let reason = match verb {
        "elect" if now.leader == id => Some("already leads".to_owned()),
        "elect" | "fence" | "unfence" | "shut_down" if limit.is_some() => return limit,
        "elect" => first_reason(&[
            (!broker.up, "is down"),
            (!is_electable && !is_unclean, "is not in the ISR, so only an `unclean` election can choose it"),
            (is_electable && is_unclean, "is in the ISR or eligible, so its election is clean"),
            (!now.is_active(id), "is fenced or shutting down"),
            (is_unclean && now.leader != NOBODY, "can be elected uncleanly only when no ISR member can lead"),
            (is_unclean, "comes after another running broker, which an unclean election prefers"),
        ]),
        "fence" => first_reason(&[(now.fenced & bit(id) != 0, "is already fenced")]),
        "unfence" => first_reason(&[(now.fenced & bit(id) == 0, "is not fenced")]),
        "start" => first_reason(&[(broker.up, "is running"), (true, "has no batch that ends at that offset")]),
        "deliver" | "shut_down" => None,
        _ if !broker.up => Some("is down".to_owned()),
        "produce" | "shrink_isr" | "resend" => first_reason(&[
            (!broker.leads() && now.leader == id, "has not applied the metadata that makes it the leader"),
            (!broker.leads(), "is not the leader"),
            (verb == "resend", "has no AlterPartition request in flight"),
            (broker.isr.count_ones() < bounds.effective_min_isr(), "has fewer ISR members than min.insync.replicas"),
            (broker.log.end >= bounds.offsets.cast_signed(), "has a full log: the model has at most 8 offsets"),
            (bounds.pairs & bit(id) != 0, "writes batches of only one size in the model"),
        ]),
        "restart" => first_reason(&[(broker.role != Role::Follower, "is not a follower; use `crash` and `start`")]),
        "alter_log_dirs" => first_reason(&[
            (broker.role == Role::None, "has no metadata for the partition"),
            (true, "can move its replica only once in the model"),
        ]),
        "expire" => Some("has no fetch that waits at a leader".to_owned()),
        "fail" => Some("has no request in flight".to_owned()),
        "poll" => Some("is not a follower, or waits for a response".to_owned()),
        "metadata" => Some("has no such metadata to apply".to_owned()),
        "checkpoint" => Some("has already checkpointed its high watermark".to_owned()),
        "copy" | "disk_offline" | "disk_online" => first_reason(&[
            (broker.future.disk == Disk::None, "has no future replica; `hold: copy` keeps a move from finishing"),
            (broker.future.disk == Disk::Away, "has lost that disk"),
            (true, "has that disk"),
        ]),
        _ => None,
    };
    reason.map(|reason| format!("{} {reason}", node(state, id)))
}
