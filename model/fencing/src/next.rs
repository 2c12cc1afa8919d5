//! Every step of the model, with its guard and its handler. Start reading here.
//!
//! An actor either starts a step by itself, which Stateright calls a timer, or receives a message. Any message in flight
//! can arrive next, so those steps have no guard.

use fencepost_terms::variants::ClientRule;

use super::Setting;
use super::actors::{Broker, Effect, commit_request, heartbeat_request, instance_of, read};
use super::assignor::Assignor;
use super::consumer::{Consumer, Life};
use super::coordinator::{ABSENT, AWAY, Coordinator};
use super::fail_over::rules_of;
use super::labels::Labels;
use super::message::{Msg, Timer};
use super::partitions::{TOPIC_T, TOPIC_U};
use super::producer::{Producer, Stage};
use fencepost_engine::parts::steps::steps;

steps! {
    /// The steps that the assignor can start.
    pub(crate) fn at_assignor(setting: &Setting, assignor: Assignor) {}
    pub(super) fn assignor_starts(assignor: &mut Assignor) -> Msg {}

    steps {
        // The assignor computes another target assignment, and gives it to the coordinator.
        Move(target) if assignor.moves < setting.bounds.targets, for target in Assignor::targets(setting), if target != assignor.target
            => assignor.switch_to(target);
    }
    others: Timer::Heartbeat | Timer::Reconcile | Timer::Commit(_) | Timer::GiveUp | Timer::Leave(_) | Timer::Return
        | Timer::Crash | Timer::Restart | Timer::Subscribe(_) | Timer::Fetch(_) | Timer::Transaction(_) | Timer::End { .. }
        | Timer::Session(_) | Timer::Rebalance(_) | Timer::Interval | Timer::Replicate | Timer::FailOver { .. } | Timer::FailOverWithLog { .. }
        | Timer::FailWrite | Timer::Install | Timer::GiveUpCommit | Timer::Retry,
}

steps! {
    /// The steps that the consumer with the index `me` can start.
    pub(crate) fn at_consumer(setting: &Setting, me: u8, client: &Consumer) {
        let (bounds, rule) = (&setting.bounds, setting.rules.client);
        let active = client.life == Life::Active;
        let member = active && client.epoch > 0;
        // Only the first consumer crashes, changes its subscription or has a producer.
        let first = me == 0;
        let has_open_commit = client.open != 0;
        let may_commit = match rule {
            ClientRule::Free => true,
            ClientRule::Exclusion => !has_open_commit && !client.waiting,
            ClientRule::Listener => !has_open_commit,
        };
    }
    /// Returns the request that the step sends.
    pub(super) fn consumer_starts(client: &mut Consumer, setting: &Setting, me: u8) -> Option<Msg> {}

    steps {
        // The consumer joins the group, or reports the partitions that it owns.
        Heartbeat if (active || client.life == Life::Outside) && !client.waiting && !(rule == ClientRule::Exclusion && has_open_commit)
            => Some(client.heartbeat(setting.rules.heartbeat_fields));

        // It applies its latest assignment: it revokes partitions, and takes the new ones.
        Reconcile if active && client.owned != client.wanted && (!client.revokes() || client.may_revoke(setting, me))
            => { client.hold(client.wanted); None };

        // It commits offsets with its current member epoch. A later heartbeat can overtake that request.
        Commit(partitions) if member && may_commit && client.commits < bounds.commits, for partitions in client.committable(setting)
            => Some(client.commit(setting, me, partitions));

        // Its heartbeat times out.
        GiveUp if client.waiting && client.seq < bounds.give_ups => { client.abandon_heartbeat(); None };

        // It leaves the group, which a static member can also do temporarily, and later subscribes again.
        Leave(epoch) if member && !client.waiting && client.leaves < bounds.leaves,
            for epoch in [AWAY, ABSENT], if epoch == ABSENT || bounds.is_static(me)
            => Some(client.leave(setting, epoch));
        Return if client.life == Life::Left && client.returns < bounds.returns => { client.come_back(); None };

        // It stops without leaving. A static member that has stopped or left restarts with a new member id.
        Crash if active && first && bounds.crashes > 0 => { client.crash(setting); None };
        Restart if matches!(client.life, Life::Left | Life::Crashed) && bounds.is_static(me) && client.restarts < bounds.restarts
            => { client.restart(setting, me); None };

        // It subscribes to other topics.
        Subscribe(topics) if member && first && client.subscriptions < bounds.subscriptions,
            for topics in [TOPIC_T, TOPIC_U, TOPIC_T | TOPIC_U], if topics != client.topics
            => { client.subscribe(topics); None };

        // It fetches the committed offset of a partition that it has received.
        Fetch(partition) if member && client.fetches < bounds.fetches, for partition in client.owned.minus(client.positions).iter()
            => Some(client.fetch_offset(partition));

        // It hands its offsets to the producer, which commits them in a transaction.
        Transaction(partitions) if member && first && !client.transaction && client.transactions < bounds.transactions,
            for partitions in client.committable(setting)
            => Some(client.begin_transaction(setting, me, partitions));

        // In the client designs that KIP-1251 rejected, a commit can time out, and be retried with the latest epoch.
        GiveUpCommit if has_open_commit && !client.refused && rule != ClientRule::Free && client.commit_give_ups < bounds.commit_give_ups
            => { client.abandon_commit(setting); None };
        Retry if member && client.refused && client.may_retry(setting) => Some(client.retry());
    }
    others: Timer::Move(_) | Timer::End { .. } | Timer::Session(_) | Timer::Rebalance(_) | Timer::Interval | Timer::Replicate
        | Timer::FailOver { .. } | Timer::FailOverWithLog { .. } | Timer::FailWrite | Timer::Install,
}

/// The coordinator receives a request. Returns its response, if it has one, and true if it has rejected the request.
///
/// `Broker::on_message` holds a successful response back until the write is replicated. `Consumer::on_message` and
/// `Producer::receive` handle the responses.
#[deny(clippy::wildcard_enum_match_arm)]
pub(super) fn coordinator_receives(
    now: &mut Coordinator,
    setting: &Setting,
    msg: Msg,
    labels: &mut Labels,
) -> (Option<Msg>, bool) {
    let rules = &rules_of(setting, now);
    match msg {
        // The assignor has a new target. The members reach it one heartbeat at a time.
        Msg::Target(target) => {
            now.set_script(setting, target);
            (None, false)
        }
        // The member is reconciled with the target, which can raise its epoch.
        Msg::Heartbeat(heartbeat) => {
            match now.heartbeat(setting, rules, &heartbeat_request(setting, &heartbeat), labels) {
                Ok(answer) => (
                    Some(Msg::HeartbeatAnswer { seq: heartbeat.seq, epoch: answer.epoch, assigned: answer.assigned }),
                    false,
                ),
                Err(error) => (Some(Msg::HeartbeatRefusal { seq: heartbeat.seq, error }), true),
            }
        }
        // `commit.rs` decides if a commit is fenced (KIP-1251). A transactional one is staged until its marker arrives.
        Msg::Commit(commit) => {
            let error = now.commit(setting, rules, &commit_request(&commit, false), commit.id, labels).err();
            (Some(Msg::CommitAnswer { id: commit.id, error }), error.is_some())
        }
        Msg::TxnCommit(commit) => {
            let error = now.stage(setting, rules, &commit_request(&commit, true), commit.id, labels).err();
            (Some(Msg::TxnAnswer { id: commit.id, error }), error.is_some())
        }
        Msg::EndTransaction { commit } => {
            now.end_transaction(setting, commit, labels);
            (Some(Msg::TransactionEnded { commit }), false)
        }
        // A new owner reads the committed offset.
        Msg::Fetch(fetch) => {
            let result = read(setting, now, &fetch, labels);
            let answer = Msg::FetchAnswer { partition: fetch.partition, id: result.unwrap_or(0), error: result.err() };
            (Some(answer), result.is_err())
        }
        // Clients do not wait for the response to a leave request, so the model sends none.
        Msg::Leave { slot, epoch } => {
            (None, now.leave(setting, rules, slot, epoch, instance_of(setting, slot), labels).is_err())
        }
        Msg::HeartbeatAnswer { .. }
        | Msg::HeartbeatRefusal { .. }
        | Msg::CommitAnswer { .. }
        | Msg::FetchAnswer { .. }
        | Msg::Hand(_)
        | Msg::TxnAnswer { .. }
        | Msg::TransactionEnded { .. }
        | Msg::Handed { .. } => (None, false),
    }
}

steps! {
    /// The steps that the coordinator can start.
    pub(crate) fn at_coordinator(setting: &Setting, broker: &Broker) {
        let (bounds, now) = (&setting.bounds, &broker.now);
    }
    pub(super) fn coordinator_starts(broker: &mut Broker, setting: &Setting, effect: &mut Effect) {}

    steps {
        // A member's session expires, or it fails to revoke in time. The assignment interval is much shorter than both.
        Session(slot) if !now.interval_runs && now.sessions < bounds.sessions, for slot in now.slots(), if now.member(slot).timed
            => broker.expire_session(setting, slot, &mut effect.labels);
        Rebalance(slot) if !now.interval_runs && now.rebalances < bounds.rebalances,
            for slot in now.slots(), if now.member(slot).armed != 0 && now.member(slot).heard
            => broker.expire_rebalance(setting, slot, &mut effect.labels);

        // The assignment interval ends, so the coordinator may compute a new target (KIP-1263).
        Interval if now.interval_runs => broker.expire_interval(&mut effect.labels);

        // The coordinator's writes are replicated, which releases their responses.
        Replicate if broker.held.as_ref().is_some_and(|held| held.lags(now)) => broker.replicate(effect);

        // Another broker takes over from the replicated writes. It can run the other release.
        FailOver { other } if broker.held.is_some() && now.fail_overs < bounds.fail_overs,
            for other in [now.other, !now.other], if other == now.other || bounds.other.is_some()
            => broker.fail_over(setting, other, effect);

        // The new coordinator already has the writes whose responses wait. They take effect, although their requests fail.
        FailOverWithLog { other } if bounds.surviving_writes && broker.has_waiting_responses() && now.fail_overs < bounds.fail_overs,
            for other in [now.other, !now.other], if other == now.other || bounds.other.is_some()
            => broker.fail_over_with_log(setting, other, effect);

        // The append of the latest records fails. The coordinator reverts them, but not its timers and tasks.
        FailWrite if bounds.failed_writes && now.fail_overs < bounds.fail_overs
            && broker.held.as_ref().is_some_and(|held| held.lags(now) && !held.has_timeout)
            => broker.fail_write(setting, effect);

        // The assignor finishes in the background, and its result becomes the target.
        Install if now.run.is_active() => broker.finish_run(setting, &mut effect.labels);
    }
    others: Timer::Heartbeat | Timer::Reconcile | Timer::Commit(_) | Timer::Move(_) | Timer::GiveUp | Timer::Leave(_)
        | Timer::Return | Timer::Crash | Timer::Restart | Timer::Subscribe(_) | Timer::Fetch(_) | Timer::Transaction(_)
        | Timer::End { .. } | Timer::GiveUpCommit | Timer::Retry,
}

steps! {
    /// The steps that the transactional producer can start.
    pub(crate) fn at_producer(producer: Producer) {}
    pub(super) fn producer_starts(producer: &mut Producer) -> Msg {}

    steps {
        // The producer ends its transaction. After a rejected commit, it can only abort.
        End { commit } if matches!(producer.stage, Stage::Added | Stage::Refused),
            for commit in [false, true], if !commit || producer.stage == Stage::Added
            => producer.end(commit);
    }
    others: Timer::Heartbeat | Timer::Reconcile | Timer::Commit(_) | Timer::Move(_) | Timer::GiveUp | Timer::Leave(_)
        | Timer::Return | Timer::Crash | Timer::Restart | Timer::Subscribe(_) | Timer::Fetch(_) | Timer::Transaction(_)
        | Timer::Session(_) | Timer::Rebalance(_) | Timer::Interval | Timer::Replicate | Timer::FailOver { .. } | Timer::FailOverWithLog { .. }
        | Timer::FailWrite | Timer::Install | Timer::GiveUpCommit | Timer::Retry,
}
