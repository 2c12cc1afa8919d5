//! The names of the consumer model's steps in stories, and the reasons why one cannot happen.

use fencepost_terms::variants::Lookup;

use crate::actors::Actors;
use crate::bounds::{Bounds, Commits};
use crate::budget::Budget;
use crate::client::{State, Thrown};
use crate::cluster::Cluster;
use crate::log::UNDEFINED;
use crate::message::{CONSUMER, MAX_BROKERS, Msg, NOBODY, Target, Timer};
use crate::words::place;
use crate::{Consumer, Setting};
use fencepost_engine::verbs::By::{Check, Limit, NoEffect, Story};
use fencepost_engine::verbs::{BROKERS, Move, Obstacle, Undone, Verbs, named, numeral};
use fencepost_engine::world::{Action, ActionOf, World, WorldState};

pub(super) const VERBS: Verbs<Consumer> = Verbs {
    name,
    obstacle,
    may_retry: |_| false,
    unlimited,
    limit,
    left_undone: |model, actors| unread(&model.setting, actors),
};
const CLIENT: &str = "consumer";
const STALL: &str = "the consumer rejects the current metadata as outdated";

fn broker(id: u8) -> &'static str {
    BROKERS[usize::from(id)]
}

fn name(world: &World<Consumer>, state: &WorldState<Consumer>, action: &ActionOf<Consumer>) -> Move {
    let timer = match *action {
        Action::Timeout(_, timer) => timer,
        Action::Deliver(sent) | Action::Drop(sent) => {
            let node = |id| if id == CONSUMER { CLIENT } else { broker(place(&sent.msg)) };
            return Move::delivery(node(sent.src), node(sent.dst), message(&sent.msg));
        }
    };
    let (cluster, own) = (&state.actors.cluster, |verb| Move::event(CLIENT, verb, &[]));
    let at = |id, verb, rest: &[&'static str]| Move::event(broker(id), verb, &[&[broker(id)], rest].concat());
    match timer {
        Timer::Elect(id) => at(id, "elect", &[if cluster.is_clean(id) { "clean" } else { "unclean" }]),
        Timer::Lead(id) => at(id, "lead", &[]).routine(),
        Timer::Follow(id) => {
            let has_isr = cluster.leader().is_some_and(|leader| !leader.alone);
            Move { from: broker(cluster.elected().leader), ..at(id, "follow", &[]).routine_if(has_isr) }
        }
        Timer::Append(id) => at(id, "append", &["plain"]),
        Timer::AppendTransactional(id) => at(id, "append", &["transactional"]),
        Timer::EndTransaction(id, _) => at(id, "end_transaction", &[]),
        Timer::HighWatermark(id) => at(id, "high_watermark", &[]).routine(),
        Timer::Recreate(id) => at(id, "recreate", &[]),
        Timer::Tell(heard) | Timer::Metadata(heard) => {
            let is_current = heard == cluster.elected();
            let stalls = is_current && state.actors.client.rejects(&world.protocol.setting, heard);
            let step = Move::event(CLIENT, "metadata", &[broker(heard.leader), numeral(heard.epoch)]);
            Move { idle: stalls.then_some(STALL), ..step.routine_if(is_current) }
        }
        Timer::Poll => own("poll").routine(),
        // A retry at a broker that does not lead would only repeat its error.
        Timer::Elapse => {
            own("elapse").routine_if(state.actors.client.known == cluster.elected() && cluster.leader().is_some())
        }
        Timer::Fail(id) => Move::event(CLIENT, "fail", &[broker(id)]),
        Timer::Seek(target) => Move::event(CLIENT, "seek", &position(target)),
        Timer::Find => own("find_offset"),
        Timer::Commit => own("commit"),
        Timer::Restart => own("restart"),
    }
}

/// Says why the consumer does not read on, unless an exception has told the application.
fn unread(setting: &Setting, Actors { cluster, client }: &Actors) -> Option<Undone> {
    let (leader, preferred) = (cluster.leader().filter(|_| client.thrown.is_none())?, setting.bounds.preferred);
    if client.rejects(setting, cluster.elected()) {
        return Some(Undone::Stuck(format!("At the end, {STALL}.")));
    }
    let end = if setting.bounds.read_committed { leader.log.last_stable(leader.high) } else { leader.high };
    let next = client.position.offset;
    if next >= end {
        return None;
    }
    if next == UNDEFINED {
        return Some(Undone::Stuck("At the end, the consumer has no position.".to_owned()));
    }
    let unread = format!("At the end, the consumer has not read the committed record at offset {next}.");
    if preferred == NOBODY || cluster.broker(preferred).high > next {
        return Some(Undone::Stuck(unread));
    }
    let replica = broker(preferred);
    Some(Undone::ByModel(format!(
        "{unread} Its preferred replica {replica} cannot serve it. The model's leader names {replica} even outside the \
         ISR, where only `follow: {replica}` updates it."
    )))
}

fn position(target: Target) -> [&'static str; 2] {
    let to = match target {
        Target::Pair(offset, epoch) => return [numeral(offset), numeral(epoch)],
        Target::Offset(offset) => numeral(offset),
        Target::Beginning => "beginning",
        Target::End => "end",
        Target::Divergence => "divergence",
        Target::DivergenceOffset => "divergence-offset",
        Target::Stored => "stored",
        Target::StoredOffset => "stored-offset",
        Target::Found => "found",
        Target::Nearest => "nearest",
    };
    [to, "none"]
}

fn message(msg: &Msg) -> &'static str {
    match msg {
        Msg::Fetch(..) => "fetch",
        Msg::FetchReply(..) => "fetch_reply",
        Msg::EpochEnd(..) => "offset_for_leader_epoch",
        Msg::EpochEndReply(..) => "offset_for_leader_epoch_reply",
        Msg::ListOffsets(..) => "list_offsets",
        Msg::ListOffsetsReply(..) => "list_offsets_reply",
        Msg::Metadata(_) => "metadata",
    }
}

fn unlimited(model: &Consumer) -> Consumer {
    let bounds =
        Bounds { follows: [u8::MAX; MAX_BROKERS], metadata: u8::MAX, elapses: u8::MAX, ..model.setting.bounds };
    Consumer::new(model.variant, Setting { bounds, ..model.setting })
}

fn limit(_: &Consumer, _: &WorldState<Consumer>, step: &Move) -> String {
    let key = match step.verb {
        "follow" => "follows",
        "elapse" => "elapses",
        verb => verb,
    };
    format!("your bound `{key}` allows no further `{}`", step.verb)
}

fn obstacle(model: &Consumer, state: &WorldState<Consumer>, verb: &str, arguments: &[&str]) -> Option<Obstacle> {
    let (cluster, client, id) = (&state.actors.cluster, &state.actors.client, named(&BROKERS, arguments));
    match verb {
        "commit" => {
            let ((offset, epoch, _), position) = (client.committed, client.position);
            let has_epoch = epoch == position.epoch || model.setting.bounds.committed == Commits::OffsetAlone;
            let is_stored = offset != UNDEFINED && offset == position.offset && has_epoch;
            Obstacle::first(&[
                (is_stored, NoEffect, "that position is already committed"),
                (
                    client.state != State::Fetching,
                    Limit,
                    "the model commits only a position that is ready for fetching",
                ),
                (true, Limit, "the model commits only an offset above 0 that it has not committed yet"),
            ])
        }
        "seek" => {
            let has_divergence = matches!(client.thrown, Some(Thrown::Truncation(_, _, at)) if at.end != UNDEFINED);
            let (to, has_stored) = (arguments[0], client.committed.0 != UNDEFINED);
            // An application can keep a reported offset. The model's drops it with its next call.
            let has_moved_on = client.found != UNDEFINED
                || client.spent[Budget::Seeks as usize] > 0
                || client.spent[Budget::Restarts as usize] > 0;
            let is_reported =
                to.starts_with("divergence") || to == "found" && model.setting.rules.lookup == Lookup::FindThenSeek;
            Obstacle::first(&[
                (
                    is_reported && has_moved_on && cluster.unclean,
                    Limit,
                    "the model's application keeps a reported offset only until its next call; seek to the number",
                ),
                (to == "beginning", Limit, "the model seeks there only after an error; use `seek: 0`"),
                (to.starts_with("divergence") && !has_divergence, Story, "no exception has reported a divergence"),
                ((to.starts_with("stored") || to == "nearest") && !has_stored, Story, "no position was stored"),
                (
                    to == "nearest" && model.setting.rules.lookup != Lookup::SeekToNearest,
                    Story,
                    "this design has no such call",
                ),
                (to == "found", Story, "`find_offset` has returned no offset"),
            ])
        }
        "find_offset" => Obstacle::first(&[
            (model.setting.rules.lookup != Lookup::FindThenSeek, Story, "this design has no such call"),
            (true, Limit, "the model makes that call only after a reported truncation, when the leader is known"),
        ]),
        "metadata" => {
            let fits = |wanted: &str, word: &str| wanted.is_empty() || wanted == word;
            let named = || {
                cluster
                    .answers()
                    .filter(|one| fits(arguments[0], broker(one.leader)) && fits(arguments[1], numeral(one.epoch)))
            };
            let is_earlier = (0..model.setting.bounds.start.epoch).any(|epoch| fits(arguments[1], numeral(epoch)));
            Obstacle::first(&[
                (named().next().is_none() && is_earlier, Limit, "the model has no metadata from before `start.epoch`"),
                (named().next().is_none(), Story, "there was no such election"),
                (named().any(|one| one == client.known), NoEffect, "the consumer already has that metadata"),
            ])
        }
        "poll" => Obstacle::first(&[(!client.idle, NoEffect, "the model's application keeps polling by itself")]),
        "elapse" => {
            let backs_off = matches!(client.state, State::AwaitReset | State::AwaitValidation) && client.waits;
            let is_settled =
                client.state == State::Fetching && client.known == cluster.elected() && client.fetching != 0;
            Obstacle::first(&[
                (is_settled, Story, "the consumer is not backing off"),
                (!backs_off, Limit, "the model's consumer backs off only before a reset or a validation"),
                (client.asking != NOBODY, Limit, "the model has no timeout for a request in flight; use `fail`"),
            ])
        }
        "fail" => {
            Obstacle::first(&[(true, Limit, "the model loses only a connection with a single request in flight")])
        }
        _ => at_broker(
            cluster,
            verb,
            id.filter(|id| *id < model.setting.bounds.brokers)?,
            arguments.contains(&"unclean"),
        ),
    }
}

fn at_broker(cluster: &Cluster, verb: &str, id: u8, is_unclean: bool) -> Option<Obstacle> {
    let (is_elected, one, leader) = (cluster.elected().leader == id, cluster.broker(id), cluster.leader());
    let too_early = (leader.is_none(), Limit, "cannot take over in the model before the current leader has");
    let obstacle = match verb {
        "elect" => {
            // Kafka's ISR can have a follower that has not fetched in the new epoch yet. A leader that starts alone
            // expands it, and an ISR can shrink at any time, but the model has neither event.
            let lacks_committed =
                leader.is_some_and(|leader| !leader.alone && one.log.common_end(leader.log) < leader.high);
            Obstacle::first(&[
                (
                    is_elected,
                    Limit,
                    "already leads, and the model has no reassignment, which raises the epoch in that way",
                ),
                too_early,
                (is_unclean && cluster.is_clean(id), Limit, "is in the ISR, and no replica leaves it in the model"),
                (
                    !is_unclean && lacks_committed,
                    Check("PartitionChangeBuilder#isValidNewLeader"),
                    "is not in the ISR, so only an `unclean` election can choose it",
                ),
                (
                    !is_unclean && !cluster.is_clean(id),
                    Limit,
                    "is in the model's ISR only if it follows in the current epoch, and the leader did not start alone; use `unclean`",
                ),
            ])
        }
        "append" | "end_transaction" | "high_watermark" => {
            let is_open = one.log.last_stable(one.log.end()) < one.log.end();
            // Kafka's broker leads the deleted topic until it applies the deletion.
            let may_lead_deleted = cluster.topic > 0 && one.leader_epoch == 0 && cluster.leaders[0].contains(&id);
            let mut others = (0..).zip(&cluster.all).filter(|(other, _)| *other != id);
            let is_unreplicated = !one.alone && others.all(|(_, other)| other.log.common_end(one.log) <= one.high);
            Obstacle::first(&[
                (!one.leads && may_lead_deleted, Limit, "stops leading a deleted topic at once in the model"),
                (!one.leads, Check("Partition#leaderLogIfLocal"), "is not the leader"),
                (verb == "high_watermark" && one.high == one.log.end(), Story, "has no uncommitted record"),
                (
                    verb == "high_watermark" && is_unreplicated,
                    Check("Partition#maybeIncrementLeaderHW"),
                    "has a follower in its ISR, and no follower has its next record",
                ),
                (verb == "high_watermark", Limit, "commits in the model only when a follower has its whole log"),
                (
                    verb == "end_transaction" && !is_open,
                    Limit,
                    "has no open transaction, and the model has no empty one",
                ),
                (
                    true,
                    Limit,
                    "has no room: the model has 8 offsets, and one transaction with one record at the latest leader",
                ),
            ])
        }
        "follow" => {
            let has_everything = leader.is_some_and(|leader| {
                let mut followed = *one;
                followed.follow(leader);
                followed == *one
            });
            Obstacle::first(&[
                (is_elected && one.leads, Story, "is the leader"),
                (has_everything, NoEffect, "has nothing to copy from the leader"),
                (leader.is_none(), Limit, "follows in the model only after the leader has learnt of its election"),
            ])
        }
        "recreate" => Obstacle::first(&[too_early]),
        "lead" => Obstacle::first(&[
            (is_elected && cluster.topic > 0, Limit, "leads a recreated topic at once in the model"),
            (!is_elected || leader.is_some(), Story, "has no election to learn of"),
        ]),
        _ => None,
    };
    obstacle.map(|obstacle| obstacle.of(broker(id)))
}
