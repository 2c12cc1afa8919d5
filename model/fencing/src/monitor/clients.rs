//! Checks `client-follows-responses` (S19), on which the coordinator's promises to an application depend.

use fencepost_terms::KafkaError;

use crate::actors::Input;
use crate::consumer::{Consumer, Life};
use crate::message::{Msg, Timer};
use crate::producer::{Producer, Stage};
use crate::properties::bit::S19;
use crate::{Setting, next};
use fencepost_engine::parts::breaches::{Breaches, require};
use fencepost_engine::parts::partitions::Partitions;

pub(super) fn check_consumer(
    setting: &Setting,
    before: &Consumer,
    input: Input,
    sent: Option<Msg>,
    after: &Consumer,
    found: &mut Breaches,
) {
    let words = |partitions| setting.bounds.topics.words(partitions);
    let awaits = |seq| before.waiting && before.seq == seq && before.life == Life::Active;
    let (epoch, assigned) = match input {
        Input::Message(_, Msg::HeartbeatAnswer { seq, epoch, assigned }) if awaits(seq) => {
            (epoch, assigned.unwrap_or(before.wanted))
        }
        Input::Message(_, Msg::HeartbeatRefusal { seq, error })
            if awaits(seq) && error != KafkaError::NotCoordinator =>
        {
            (0, Partitions::NONE)
        }
        Input::Timer(Timer::Leave(_) | Timer::Crash) => (0, Partitions::NONE),
        _ => (before.epoch, before.wanted),
    };
    require!(found, S19, after.epoch == epoch, "The client has epoch {} instead of {epoch}.", after.epoch);
    require!(
        found,
        S19,
        after.wanted == assigned,
        "The client's assignment is {} instead of {}.",
        words(after.wanted),
        words(assigned)
    );
    if let Input::Timer(Timer::Subscribe(topics)) = input {
        require!(found, S19, after.topics == topics, "The client ignores the application's new subscription.");
    }
    // A member may finish with its revoked partitions until it reconciles.
    let may_lag = epoch > 0 && !matches!(input, Input::Timer(Timer::Reconcile));
    let (least, most) = if may_lag { (assigned & before.owned, assigned | before.owned) } else { (assigned, assigned) };
    let follows = least.within(after.owned) && after.owned.within(most);
    require!(found, S19, follows, "The client consumes {}, but is assigned {}.", words(after.owned), words(assigned));
    let fetched = match input {
        Input::Message(_, Msg::FetchAnswer { partition, error: None, .. }) => Partitions::one(partition),
        _ => Partitions::NONE,
    };
    let positions = (before.positions | fetched) & after.owned;
    require!(found, S19, after.positions == positions, "The client's positions do not follow its offset fetches.");
    // A client that waits for a response that cannot come would never be quiescent, so no liveness property would notice.
    let is_over = match input {
        Input::Message(_, Msg::HeartbeatAnswer { seq, .. } | Msg::HeartbeatRefusal { seq, .. }) => awaits(seq),
        Input::Timer(timer) => matches!(timer, Timer::GiveUp | Timer::Crash | Timer::Restart),
        Input::Message(..) => false,
    };
    let is_open = before.waiting && !is_over || matches!(sent, Some(Msg::Heartbeat(_)));
    let is_in_step = after.life != Life::Active || after.waiting == is_open;
    require!(found, S19, is_in_step, "The client has lost track of its heartbeat.");
    let mut goes_on = after.life != Life::Active || is_open || after.open != 0;
    if !goes_on {
        next::at_consumer(setting, setting.bounds.consumer(after.slot), after, &mut |timer| {
            goes_on |= timer == Timer::Heartbeat;
        });
    }
    require!(found, S19, goes_on, "The client stops sending heartbeats.");
    let is_true = sent.is_none_or(|request| describes(request, before));
    require!(
        found,
        S19,
        is_true,
        "The request does not have the client's member id, epoch, partitions or subscription."
    );
}

fn describes(request: Msg, client: &Consumer) -> bool {
    let identity = (client.slot, client.epoch);
    match request {
        Msg::Heartbeat(heartbeat) => {
            (heartbeat.slot, heartbeat.epoch) == identity
                && heartbeat.owned.is_none_or(|owned| owned == client.owned)
                && heartbeat.topics.is_none_or(|topics| topics == client.topics)
        }
        Msg::Commit(commit) | Msg::Hand(commit) => (commit.slot, commit.epoch) == identity,
        Msg::Fetch(fetch) => (fetch.slot, fetch.epoch) == identity,
        Msg::Leave { slot, .. } => slot == client.slot,
        _ => false,
    }
}

/// The producer commits only offsets that were accepted, and reports the real outcome to the application.
pub(super) fn check_producer(before: Producer, input: Input, sent: Option<Msg>, after: Producer, found: &mut Breaches) {
    let is_faithful = match input {
        Input::Message(_, Msg::Hand(commit)) => sent == Some(Msg::TxnCommit(commit)),
        Input::Message(_, Msg::TxnAnswer { error, .. }) => (after.stage == Stage::Added) == error.is_none(),
        Input::Timer(Timer::End { commit }) => {
            sent == Some(Msg::EndTransaction { commit })
                && (!commit || before.stage == Stage::Added)
                && after.stage == Stage::Ending
        }
        Input::Message(_, Msg::TransactionEnded { commit }) => {
            sent == Some(Msg::Handed { id: before.id, committed: commit })
        }
        Input::Message(_, marker @ Msg::EndTransaction { .. }) => sent == Some(marker),
        _ => true,
    };
    require!(found, S19, is_faithful, "The producer misreports the transaction's offsets or outcome.");
}
