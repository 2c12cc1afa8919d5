//! The names of the fencing model's steps in stories, and the reasons why one cannot happen.

use fencepost_terms::variants::ClientRule;

use crate::actors::Role;
use crate::bounds::Bounds;
use crate::consumer::{Consumer, Life};
use crate::coordinator::{AWAY, Phase};
use crate::message::{Msg, Timer};
use crate::mutant::Mutant;
use crate::producer::Stage;
use crate::{Fencing, Setting};
use fencepost_engine::parts::partitions::Partitions;
use fencepost_engine::verbs::By::{self, Check, Limit, NoEffect, Story};
use fencepost_engine::verbs::{Move, Obstacle, Verbs, named};
use fencepost_engine::world::{Action, ActionOf, World, WorldState};

type State = WorldState<Fencing>;

pub(super) const VERBS: Verbs<Fencing> = Verbs {
    name,
    obstacle,
    may_retry: |state| state.actors.broker.now.fail_overs > 0,
    unlimited,
    limit,
    left_undone: |_, _| None,
};
const MEMBERS: [&str; 3] = ["a", "b", "c"];
const PARTITIONS: [&str; 7] = ["t-0", "t-1", "t-2", "t-3", "u-0", "u-1", "u-2"];
const FIRST_OF_U: u8 = 4;
const TOPICS: [&str; 4] = ["none", "t", "u", "both"];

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
    let release = |other| if other == state.actors.broker.now.other { "same" } else { "other" };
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
        Timer::Subscribe(topics) => with("subscribe", &[at, TOPICS[usize::from(topics)]]),
        Timer::Fetch(index) => {
            with("fetch", &[at, PARTITIONS[place(state, index)]]).routine_if(is_useful_fetch(world, state, action))
        }
        Timer::Session(slot) => with("expire", &[member(slot), "session"]),
        Timer::Rebalance(slot) => with("expire", &[member(slot), "rebalance"]),
        Timer::Interval => with("interval", &[]).routine(),
        Timer::Install => with("install", &[]).routine(),
        Timer::FailWrite => with("fail_write", &[]),
        Timer::Replicate => with("replicate", &[]).routine(),
        Timer::FailOver { other } => with("fail_over", &[release(other), "replicated"]),
        Timer::FailOverWithLog { other } => with("fail_over", &[release(other), "whole"]),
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
    "a member has fetched offsets as often as the bound `fetches` allows, which is at most 15 times".to_owned()
}

fn obstacle(model: &Fencing, state: &State, verb: &str, arguments: &[&str]) -> Option<Obstacle> {
    let (producer, broker) = (state.actors.producer.stage, &state.actors.broker);
    match verb {
        "target" => {
            let now = owners(state, state.actors.assignor.target);
            let is_current =
                arguments.iter().zip(now).all(|(wanted, owner)| owner.split('|').any(|word| word == *wanted));
            let reason = "those members are already the target; at the start, member a has every partition";
            Obstacle::first(&[(is_current, NoEffect, reason)])
        }
        "end_transaction" => Obstacle::first(&[
            // Kafka's `TxnOffsetCommitHandler` retries after NOT_COORDINATOR. The model's producer keeps no error code.
            (
                producer == Stage::Refused && broker.now.fail_overs > 0,
                Limit,
                "the model's producer aborts after any error, and does not retry its commit after a fail-over",
            ),
            (
                producer == Stage::Refused,
                Check("TransactionManager#beginCommit"),
                "the producer can only abort after a rejected commit",
            ),
            (
                producer == Stage::Adding || producer == Stage::Idle && state.actors.consumers[0].transaction,
                Limit,
                "the model's producer first waits for the response to its commit",
            ),
            (producer != Stage::Added, Story, "no transaction is open"),
        ]),
        "fail_over" => Obstacle::first(&[
            (
                arguments[1] == "whole" && !broker.has_waiting_responses(),
                Limit,
                "no response waits for the high watermark; `hold: replicate` keeps one waiting",
            ),
            (arguments[0] == "other", Limit, "`set` must name the `other` release"),
        ]),
        "replicate" => Obstacle::first(&[
            (broker.held.is_none(), Limit, "writes wait for replication only in a story with a fail-over"),
            (true, Story, "every record is replicated"),
        ]),
        "fail_write" => Obstacle::first(&[
            (broker.held.as_ref().is_some_and(|held| held.has_timeout), Limit, "the write of a timeout cannot fail"),
            (true, Story, "every record is replicated; `hold: replicate` keeps a write waiting"),
        ]),
        "install" => Obstacle::only(Story, "no assignor is running in the background"),
        "interval" => Obstacle::first(&[(!broker.now.interval_runs, Story, "no assignment interval is running")]),
        "expire" if broker.now.interval_runs => {
            Obstacle::only(Limit, "the model has no timeout during an assignment interval")
        }
        _ => {
            let id = named(&MEMBERS, arguments)?;
            Some(at_member(model, state, verb, id, arguments)?.of(&format!("member {}", MEMBERS[usize::from(id)])))
        }
    }
}

fn at_member(model: &Fencing, state: &State, verb: &str, id: u8, arguments: &[&str]) -> Option<Obstacle> {
    let (client, now) = (&state.actors.consumers[usize::from(id)], &state.actors.broker.now);
    let own = || now.slots().filter(|slot| model.setting.bounds.consumer(*slot) == id).map(|slot| now.member(slot));
    let is_in_group = own().any(|member| member.epoch == client.epoch && client.epoch > 0);
    let (by, reason) = match (verb, client.life) {
        (_, Life::Unused) | ("restart", Life::Left | Life::Crashed) | ("join", Life::Left) => return None,
        ("expire", _) if own().next().is_none() => (Story, "is not in the group"),
        ("expire", _) if arguments[1] == "session" => return None,
        ("expire", _) if own().any(|member| member.armed != 0) => {
            (Limit, "has a rebalance timeout in the model only after it has sent another heartbeat")
        }
        // `GroupMetadataManager#onLoaded` also starts this timer for a static member that has left. The model does not.
        ("expire", _) if now.fail_overs > 0 && own().any(|one| one.phase == Phase::Unrevoked && one.epoch == AWAY) => {
            (Limit, "has left temporarily, and has no such timer in the model after a fail-over")
        }
        ("expire", _) => (
            Check("GroupMetadataManager#maybeReconcile"),
            "has no such timer at the coordinator; a rebalance timeout needs a revocation that is held",
        ),
        ("join", Life::Active) if is_in_group && now.sessions + now.rebalances > 0 => {
            (NoEffect, "is in the group; a fenced member rejoins by itself")
        }
        ("join", Life::Active) => {
            (Limit, "is running, and joins again in the model only after it has left or is fenced")
        }
        ("join", Life::Crashed | Life::Failed) => {
            (Limit, "gets no new process in the model, unless it is static; use `restart`, or let another member join")
        }
        ("restart", _) => (Limit, "restarts in the model only after it has left or crashed"),
        (_, Life::Outside) => (Limit, "has not joined; if a member starts outside the group, so do those after it"),
        (_, Life::Crashed) => (Story, "has crashed"),
        ("leave" | "heartbeat" | "reconcile", Life::Left) => (Story, "has left"),
        ("heartbeat" | "reconcile", Life::Failed) => (Story, "has stopped after a fatal error"),
        (_, Life::Left) => (Limit, "has left, and then does nothing in the model until it joins again"),
        (_, Life::Failed) => (Limit, "has had a fatal error, and then does nothing in the model"),
        ("time_out", Life::Active) if arguments[1] == "commit" && has_untimed_commit(model, state, id) => {
            (Limit, "has no timeout in the model for a commit that it has abandoned, or for one in a transaction")
        }
        ("commit" | "txn_commit" | "fetch", Life::Active) => of_offsets(model, state, verb, client, arguments[1])?,
        (_, Life::Active) => of_membership(model, verb, client, arguments)?,
    };
    Obstacle::only(by, reason)
}

/// True if a commit of the member has no response yet, and its client rule has a timeout only for other commits.
fn has_untimed_commit(model: &Fencing, state: &State, id: u8) -> bool {
    let client = &state.actors.consumers[usize::from(id)];
    let is_own = |actor: u8, msg: Msg| actor == id + 1 && matches!(msg, Msg::Commit(_) | Msg::CommitAnswer { .. });
    let is_pending = state.network.iter().any(|sent| is_own(sent.src.max(sent.dst), sent.msg))
        || state.actors.broker.held.iter().flat_map(|held| &held.answers).any(|(to, msg)| is_own(*to, *msg));
    let is_abandoned = is_pending && client.open == 0 && client.commit_give_ups == 0;
    let is_transactional = client.transaction && matches!(state.actors.producer.stage, Stage::Idle | Stage::Adding);
    model.setting.rules.client != ClientRule::Free && (is_abandoned || is_transactional)
}

/// The reasons against a running member's other steps.
fn of_membership(model: &Fencing, verb: &str, client: &Consumer, arguments: &[&str]) -> Option<(By, &'static str)> {
    let rule = model.setting.rules.client;
    let takes_at_once = !model.setting.bounds.assign_step && !client.owned.is_empty();
    Some(match verb {
        "time_out" if arguments[1] == "commit" && rule == ClientRule::Free => {
            (Limit, "has a timeout for a commit only with the rule `client=listener` or `client=exclusion`")
        }
        "time_out" if arguments[1] == "commit" || !client.waiting => (Story, "waits for no such response"),
        "heartbeat" => (Limit, "sends a heartbeat in the model only after a response or a `time_out`"),
        "leave" if client.waiting => (Limit, "leaves in the model only without a heartbeat in flight"),
        "subscribe" if TOPICS[usize::from(client.topics)] == arguments[1] => {
            (NoEffect, "already has that subscription")
        }
        "leave" | "subscribe" if client.epoch <= 0 => (Limit, "does that in the model only after it has joined"),
        "reconcile" if client.owned != client.wanted && rule == ClientRule::Listener => {
            (Limit, "finishes its commit before it revokes; the mutant `+retry-without-listener` does not wait")
        }
        "reconcile" if client.owned != client.wanted => return None,
        "reconcile" if takes_at_once => (
            Limit,
            "has nothing to revoke, and takes a new partition at once in the model unless you set `assign_step`",
        ),
        "reconcile" => (Story, "has no new assignment that it can apply"),
        "retry" if rule == ClientRule::Listener => (
            Limit,
            "retries in the model only a rejected commit for its own partitions; the mutant `+retry-without-listener` also retries for lost ones",
        ),
        "retry" => (Limit, "retries a commit in the model only with the rule `client=listener`"),
        _ => return None,
    })
}

/// An application can commit or fetch any offset at any time, so every reason is the modelled client's own choice.
fn of_offsets(
    model: &Fencing,
    state: &State,
    verb: &str,
    client: &Consumer,
    named: &str,
) -> Option<(By, &'static str)> {
    let (bounds, rule) = (&model.setting.bounds, model.setting.rules.client);
    let has = |partitions: Partitions| {
        partitions.iter().any(|index| ["", "all", PARTITIONS[place(state, index)]].contains(&named))
    };
    let commits_own = !model.setting.bugs.has(Mutant::CommitsUnowned);
    let reason = match verb {
        "txn_commit" if client.transaction => "has an open transaction, and the model allows one commit in each",
        _ if client.epoch <= 0 => "is still joining, and the model's client waits for that",
        "fetch" if !has(client.owned.minus(client.positions)) => {
            "fetches in the model only the offset of a new partition"
        }
        "fetch" => return None,
        _ if commits_own && !has(client.owned) => {
            "commits in the model only a partition that it owns; `target` moves one, and the mutant \
             `+commit-without-ownership` commits any"
        }
        "commit" if client.open != 0 || rule == ClientRule::Exclusion && client.waiting => {
            "waits for an earlier request, as its rule `client` says"
        }
        _ if commits_own && bounds.fetches > 0 && !has(client.positions) => {
            "first fetches that partition's offset in the model; the mutant `+commit-without-ownership` does not wait"
        }
        _ if bounds.wide_commits => "commits either single partitions or `all` in one story, but not both",
        _ => return None,
    };
    Some((Limit, reason))
}
