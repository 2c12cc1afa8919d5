//! The names of the consumer model's steps in stories, and the reasons why one cannot happen.

use crate::engine::plot::{BROKERS, Move, Verbs, first_reason, named, numeral};
use crate::engine::world::{Action, ActionOf, World, WorldState};
use crate::protocols::consumer::Consumer;
use crate::protocols::consumer::display::text::place;
use crate::protocols::consumer::message::{CONSUMER, Msg, Target, Timer};

pub(super) const VERBS: Verbs<Consumer> = Verbs { name, obstacle };
const CLIENT: &str = "consumer";

fn broker(id: u8) -> &'static str {
    BROKERS[usize::from(id)]
}

fn name(_: &World<Consumer>, state: &WorldState<Consumer>, action: &ActionOf<Consumer>) -> Move {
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
            Move::event(CLIENT, "metadata", &[broker(heard.leader), numeral(heard.epoch)])
                .routine_if(heard == cluster.elected())
        }
        Timer::Poll => own("poll").routine(),
        // A retry at a broker that does not lead would only use up the budget.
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

fn obstacle(_: &Consumer, state: &WorldState<Consumer>, verb: &str, arguments: &[&str]) -> Option<String> {
    let cluster = &state.actors.cluster;
    let of_client = first_reason(&[
        (verb == "commit", "the consumer has no new position that is ready for fetching"),
        (
            verb == "seek" && arguments.contains(&"beginning"),
            "the model seeks there only after an error; use `seek: 0`",
        ),
        (verb == "seek", "the application has no such position: none was stored, and no exception reported one"),
        (verb == "find_offset", "that call needs a rule that has it, and a reported truncation"),
        (verb == "metadata", "the consumer already has that metadata, or there was no such election"),
        (verb == "poll", "the consumer is already polling"),
        (verb == "elapse", "the consumer is not backing off"),
        (verb == "fail", "the consumer has no single request in flight to that broker"),
    ]);
    let Some(id) = named(&BROKERS, arguments).filter(|_| of_client.is_none()) else { return of_client };
    let (is_elected, one) = (cluster.elected().leader == id, cluster.broker(id));
    let reason = match verb {
        "elect" => first_reason(&[
            (is_elected, "already leads"),
            (cluster.leader().is_none(), "cannot be elected before the current leader has taken over"),
            (cluster.is_clean(id), "is in the ISR, so its election is clean"),
            (true, "is not in the ISR, so only an `unclean` election can choose it"),
        ]),
        "append" | "end_transaction" | "high_watermark" => first_reason(&[
            (!one.leads, "is not the leader"),
            (verb == "high_watermark", "has no uncommitted record that a follower has copied"),
            (verb == "end_transaction", "has no open transaction"),
            (true, "has reached a limit: the model has 8 offsets, and one transaction with one record"),
        ]),
        "follow" => first_reason(&[(is_elected, "is the leader"), (true, "has nothing to copy from a leader")]),
        "recreate" => Some("cannot lead a new topic before the current leader has taken over".to_owned()),
        "lead" => Some("has no election to learn of".to_owned()),
        _ => None,
    };
    reason.map(|reason| format!("{} {reason}", broker(id)))
}
