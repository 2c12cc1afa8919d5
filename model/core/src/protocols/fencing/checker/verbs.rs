//! The names of the fencing model's steps in stories, and the reasons why one cannot happen.

use crate::engine::plot::{Move, Verbs, first_reason, named};
use crate::engine::world::{Action, ActionOf, World, WorldState};
use crate::protocols::fencing::Fencing;
use crate::protocols::fencing::actors::Role;
use crate::protocols::fencing::consumer::Life;
use crate::protocols::fencing::coordinator::AWAY;
use crate::protocols::fencing::message::{Msg, Timer};
use crate::protocols::fencing::partitions::Partitions;
use crate::protocols::fencing::producer::Stage;

type State = WorldState<Fencing>;

pub(super) const VERBS: Verbs<Fencing> = Verbs { name, obstacle };
const MEMBERS: [&str; 3] = ["a", "b", "c"];
const PARTITIONS: [&str; 7] = ["t-0", "t-1", "t-2", "t-3", "u-0", "u-1", "u-2"];
const FIRST_OF_U: u8 = 4;

/// A partition's position in [`PARTITIONS`].
fn place(state: &State, index: u8) -> usize {
    index.checked_sub(state.actors.topics.t).map_or(index, |of_u| FIRST_OF_U + of_u).into()
}

fn name(world: &World<Fencing>, state: &State, action: &ActionOf<Fencing>) -> Move {
    let bounds = &world.protocol.setting.bounds;
    let node = |id| match world.protocol.role(id) {
        Role::Coordinator => "coordinator",
        Role::Consumer(index) => MEMBERS[usize::from(index)],
        Role::Assignor => "assignor",
        Role::Producer => "producer",
    };
    let (id, timer) = match *action {
        Action::Timeout(id, timer) => (id, timer),
        Action::Deliver(sent) | Action::Drop(sent) => {
            return Move::delivery(node(sent.src), node(sent.dst), message(&sent.msg));
        }
    };
    let at = node(id);
    let with = |verb, arguments: &[&'static str]| Move::event(at, verb, arguments);
    let member = |slot| MEMBERS[usize::from(bounds.consumer(slot))];
    let covered = |all: Partitions| match all.iter().next() {
        Some(index) if !bounds.wide_commits => PARTITIONS[place(state, index)],
        _ => "all",
    };
    match timer {
        Timer::Heartbeat if state.actors.consumers[usize::from(id) - 1].life == Life::Outside => with("join", &[at]),
        Timer::Return => with("join", &[at]),
        Timer::Heartbeat => with("heartbeat", &[at]).routine(),
        Timer::Reconcile => with("reconcile", &[at]).routine(),
        Timer::Commit(partitions) => with("commit", &[at, covered(partitions)]),
        Timer::Transaction(partitions) => with("txn_commit", &[at, covered(partitions)]),
        Timer::End { commit } => with("end_transaction", &[if commit { "commit" } else { "abort" }]),
        Timer::Move(target) => with("target", &owners(state, target)),
        Timer::GiveUp => with("time_out", &[at, "heartbeat"]),
        Timer::GiveUpCommit => with("time_out", &[at, "commit"]),
        Timer::Retry => with("retry", &[at]).routine(),
        Timer::Leave(epoch) => with("leave", &[at, if epoch == AWAY { "temporarily" } else { "permanently" }]),
        Timer::Crash => with("crash", &[at]),
        Timer::Restart => with("restart", &[at]),
        Timer::Subscribe(topics) => with("subscribe", &[at, ["none", "t", "u", "both"][usize::from(topics)]]),
        Timer::Fetch(index) => {
            with("fetch", &[at, PARTITIONS[place(state, index)]]).routine_if(is_useful_fetch(world, state, action))
        }
        Timer::Session(slot) => with("expire", &[member(slot), "session"]),
        Timer::Rebalance(slot) => with("expire", &[member(slot), "rebalance"]),
        Timer::Interval => with("interval", &[]).routine(),
        Timer::Replicate => with("replicate", &[]).routine(),
        Timer::FailOver { other } => {
            with("fail_over", &[if other == state.actors.broker.now.other { "same" } else { "other" }])
        }
    }
}

/// True if the member waits for no other fetch, and this one would succeed now. Retries would only use up the budget.
fn is_useful_fetch(world: &World<Fencing>, state: &State, action: &ActionOf<Fencing>) -> bool {
    let is_own = |id: u8, msg: Msg| id == action.actor() && matches!(msg, Msg::Fetch(_) | Msg::FetchAnswer { .. });
    let waits = state.network.iter().any(|sent| is_own(sent.src.max(sent.dst), sent.msg))
        || state.actors.broker.held.iter().flat_map(|held| &held.answers).any(|(to, msg)| is_own(*to, *msg));
    let after = world.peek(state, *action).expect("a listed action can be taken");
    let mut requests = after.network.iter().filter(|sent| is_own(sent.src, sent.msg));
    !waits && requests.all(|sent| world.protocol.accepting(&state.actors.broker.now, sent.msg).is_some())
}

/// The member that a target gives each partition to. An owner that stays is also called `same`.
fn owners(state: &State, target: u16) -> [&'static str; 7] {
    let mut owners = ["same"; 7];
    for index in 0..state.actors.topics.count() {
        let owner = |target: u16| (0..MEMBERS.len()).find(|member| target >> (4 * member) >> index & 1 == 1);
        let names =
            if owner(target) == owner(state.actors.assignor.target) { ["a|same", "b|same", "c|same"] } else { MEMBERS };
        owners[place(state, index)] = names[owner(target).expect("a target assigns every partition")];
    }
    owners
}

fn message(msg: &Msg) -> &'static str {
    match msg {
        Msg::Heartbeat(_) => "heartbeat",
        Msg::HeartbeatAnswer { .. } | Msg::HeartbeatRefusal { .. } => "heartbeat_reply",
        Msg::Commit(_) => "commit",
        Msg::CommitAnswer { .. } => "commit_reply",
        Msg::Target(_) => "target",
        Msg::Leave { .. } => "leave",
        Msg::Fetch(_) => "fetch",
        Msg::FetchAnswer { .. } => "fetch_reply",
        Msg::Hand(_) => "offsets",
        Msg::Handed { .. } => "offsets_reply",
        Msg::TxnCommit(_) => "txn_commit",
        Msg::TxnAnswer { .. } => "txn_commit_reply",
        Msg::EndTransaction { .. } => "end_transaction",
        Msg::TransactionEnded { .. } => "end_transaction_reply",
    }
}

fn obstacle(_: &Fencing, state: &State, verb: &str, arguments: &[&str]) -> Option<String> {
    let producer = state.actors.producer.stage;
    let of_group = first_reason(&[
        (verb == "target", "that is the current target; at the start, member a has every partition"),
        (
            verb == "end_transaction" && producer == Stage::Adding,
            "the model's producer first waits for the response to its commit",
        ),
        (
            verb == "end_transaction" && producer == Stage::Refused,
            "the producer can only abort after a rejected commit",
        ),
        (verb == "end_transaction", "no transaction is open"),
        (verb == "fail_over", "`set` must name the `other` release"),
        (verb == "replicate", "every record is replicated; writes wait only in a story with a fail-over"),
        (verb == "interval", "no assignment interval is running"),
    ]);
    let Some(id) = named(&MEMBERS, arguments).filter(|_| of_group.is_none()) else { return of_group };
    let client = &state.actors.consumers[usize::from(id)];
    let reason = match (verb, client.life) {
        ("deliver", _) | (_, Life::Unused) => return None,
        ("expire", _) => "has no such timer at the coordinator; a rebalance timeout needs a revocation that is held",
        ("join", Life::Active) => "is already a member; a fenced one rejoins by itself",
        ("restart", _) => "must first leave or crash",
        (_, Life::Outside) => "has not joined; if a member starts outside the group, so do those after it",
        (_, Life::Left) => "has left",
        (_, Life::Crashed) => "has crashed",
        (_, Life::Failed) => "has stopped after a fatal error",
        ("time_out", _) => {
            "waits for no such response; a commit has a timeout only with the rule `client=listener` or `client=exclusion`"
        }
        ("heartbeat" | "leave", _) if client.waiting => "waits for the response to a heartbeat",
        ("txn_commit", _) if client.transaction => "has an open transaction, and the model allows one commit in each",
        _ if client.epoch <= 0 => "is still joining",
        ("commit" | "txn_commit" | "fetch", _) if client.owned.is_empty() => "owns no partition; `target` moves one",
        ("commit" | "txn_commit", _) => "does not own that partition, or waits for an earlier request",
        ("fetch", _) => "has no new partition whose offset it needs",
        ("reconcile", _) => "has no new assignment to apply",
        ("subscribe", _) => "already has that subscription",
        ("retry", _) => "has no rejected commit that its client rule retries",
        _ => return None,
    };
    Some(format!("member {} {reason}", MEMBERS[usize::from(id)]))
}
