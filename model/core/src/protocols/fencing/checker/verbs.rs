//! The names of the fencing model's steps in stories, and the reasons why one cannot happen.

use fencepost_fixtures::variants::ClientRule;

use crate::engine::plot::By::{Limit, Protocol};
use crate::engine::plot::{Move, Obstacle, Verbs, named};
use crate::engine::survey::play;
use crate::engine::world::{Action, ActionOf, World, WorldState};
use crate::protocols::fencing::Fencing;
use crate::protocols::fencing::actors::Role;
use crate::protocols::fencing::bounds::{Bounds, Setting};
use crate::protocols::fencing::consumer::Life;
use crate::protocols::fencing::coordinator::AWAY;
use crate::protocols::fencing::message::{Msg, Timer};
use crate::protocols::fencing::partitions::Partitions;
use crate::protocols::fencing::producer::Stage;

type State = WorldState<Fencing>;

pub(super) const VERBS: Verbs<Fencing> = Verbs { name, obstacle, unlimited, limit, play };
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

fn unlimited(model: &Fencing) -> Fencing {
    // Without that budget, members need no fetch.
    let fetches = if model.setting.bounds.fetches == 0 { 0 } else { u8::MAX };
    Fencing {
        setting: Setting { bounds: Bounds { fetches, ..model.setting.bounds }, ..model.setting },
        ..model.clone()
    }
}

fn limit(_: &Fencing, _: &State, _: &Move) -> String {
    "the bound `fetches` is used up, and the model allows 15".to_owned()
}

fn obstacle(model: &Fencing, state: &State, verb: &str, arguments: &[&str]) -> Option<Obstacle> {
    let (producer, broker) = (state.actors.producer.stage, &state.actors.broker);
    match verb {
        "target" => {
            let now = owners(state, state.actors.assignor.target);
            let is_current =
                arguments.iter().zip(now).all(|(wanted, owner)| owner.split('|').any(|word| word == *wanted));
            Obstacle::first(&[(
                is_current,
                Limit,
                "the model's assignor never repeats its last target; its first gives every partition to member a",
            )])
        }
        "end_transaction" => Obstacle::first(&[
            (producer == Stage::Adding, Limit, "the model's producer first waits for the response to its commit"),
            (producer == Stage::Refused, Protocol, "the producer can only abort after a rejected commit"),
            (true, Protocol, "no transaction is open"),
        ]),
        "fail_over" => Obstacle::first(&[(arguments[0] == "other", Limit, "`set` must name the `other` release")]),
        "replicate" => Obstacle::first(&[
            (broker.held.is_none(), Limit, "writes wait for replication only in a story with a fail-over"),
            (true, Protocol, "every record is replicated"),
        ]),
        "interval" => Obstacle::first(&[(true, Protocol, "no assignment interval is running")]),
        "expire" if broker.now.interval_runs => {
            Obstacle::first(&[(true, Limit, "the model has no timeout during an assignment interval")])
        }
        _ => {
            let id = named(&MEMBERS, arguments)?;
            Some(at_member(model, state, verb, id, arguments)?.of(&format!("member {}", MEMBERS[usize::from(id)])))
        }
    }
}

fn at_member(model: &Fencing, state: &State, verb: &str, id: u8, arguments: &[&str]) -> Option<Obstacle> {
    let (client, rule) = (&state.actors.consumers[usize::from(id)], model.setting.rules.client);
    let has = |partitions: Partitions| {
        let is_meant = |index| ["", "all", PARTITIONS[place(state, index)]].contains(&arguments[1]);
        partitions.iter().any(is_meant)
    };
    let waits = client.open != 0 || rule == ClientRule::Exclusion && client.waiting;
    let (by, reason) = match (verb, client.life) {
        (_, Life::Unused) | ("restart", Life::Left | Life::Crashed) | ("join", Life::Left) => return None,
        ("expire", _) => {
            (Protocol, "has no such timer at the coordinator; a rebalance timeout needs a revocation that is held")
        }
        ("join", Life::Active) => (Protocol, "is already a member; a fenced one rejoins by itself"),
        ("restart", _) => (Limit, "restarts in the model only after it has left or crashed"),
        (_, Life::Outside) => (Limit, "has not joined; if a member starts outside the group, so do those after it"),
        (_, Life::Left) => (Protocol, "has left"),
        (_, Life::Crashed) => (Protocol, "has crashed"),
        (_, Life::Failed) => (Protocol, "has stopped after a fatal error"),
        ("time_out", _) if arguments[1] == "commit" && rule == ClientRule::Free => {
            (Limit, "has a timeout for a commit only with the rule `client=listener` or `client=exclusion`")
        }
        ("time_out", _) if arguments[1] == "commit" || !client.waiting => (Protocol, "waits for no such response"),
        ("heartbeat", _) => (Protocol, "waits for a response"),
        ("leave", _) if client.waiting => (Limit, "leaves in the model only without a heartbeat in flight"),
        ("leave" | "subscribe", _) if client.epoch <= 0 => (Limit, "does that in the model only after it has joined"),
        ("txn_commit", _) if client.transaction => {
            (Limit, "has an open transaction, and the model allows one commit in each")
        }
        ("commit" | "txn_commit" | "fetch", _) if client.epoch <= 0 => (Protocol, "is still joining"),
        ("commit" | "txn_commit" | "fetch", _) if client.owned.is_empty() => {
            (Protocol, "owns no partition; `target` moves one")
        }
        ("commit" | "txn_commit" | "fetch", _) if !has(client.owned) => (Protocol, "does not own that partition"),
        ("commit", _) if waits => (Protocol, "waits for an earlier request"),
        ("commit" | "txn_commit", _) if model.setting.bounds.fetches > 0 && !has(client.positions) => {
            (Protocol, "has not fetched that partition's offset yet")
        }
        ("commit" | "txn_commit", _) if model.setting.bounds.wide_commits => {
            (Limit, "commits either single partitions or `all` in one story, but not both")
        }
        ("fetch", _) if !has(client.owned.minus(client.positions)) => {
            (Limit, "fetches in the model only the offset of a new partition")
        }
        ("reconcile", _) => (Protocol, "has no new assignment that it can apply"),
        ("subscribe", _) => (Protocol, "already has that subscription"),
        ("retry", _) => (Protocol, "has no rejected commit that its client rule retries"),
        _ => return None,
    };
    Obstacle::first(&[(true, by, reason)])
}
