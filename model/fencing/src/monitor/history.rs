//! Writes the ghost fields of `held-partition-commit-accepted` (S4'), `new-owner-sees-commits` (S9) and
//! `commits-survive-fail-over` (S10).

use super::{record, response};
use crate::Setting;
use crate::actors::{Broker, Effect, Input};
use crate::bounds::Bounds;
use crate::consumer::Consumer;
use crate::coordinator::Coordinator;
use crate::message::{Msg, Timer};
use fencepost_engine::parts::partitions::{MAX_PARTITIONS, Partitions};

impl Coordinator {
    pub(crate) fn without_history(&self) -> Self {
        Self { fetched: Partitions::NONE, acknowledged: [0; MAX_PARTITIONS], ..*self }
    }
}

/// Records which owners have fetched their offsets, and which commits have been acknowledged.
pub(crate) fn observe_broker(
    setting: &Setting,
    before: &Coordinator,
    input: Input,
    effect: &Effect,
    after: &mut Broker,
) {
    let (mut fetched, mut acknowledged) = (before.fetched, before.acknowledged);
    for partition in before.fetched.iter() {
        let still_counts = match input {
            Input::Timer(Timer::FailOver { .. } | Timer::FailOverWithLog { .. } | Timer::FailWrite) => {
                fetch_survives(before, &after.now, partition)
            }
            _ => has_same_owner(setting, before, &after.now, partition),
        };
        if !still_counts {
            fetched = fetched.minus(Partitions::one(partition));
        }
    }
    let succeeds = || response(effect, after).is_some_and(|response| response.error().is_none());
    match input {
        Input::Message(_, Msg::Fetch(fetch)) if succeeds() => {
            fetched = fetched | Partitions::one(fetch.partition) & after.now.member(fetch.slot).owned();
        }
        Input::Message(_, Msg::Commit(commit)) if after.held.is_some() && !effect.sends.is_empty() && succeeds() => {
            commit.partitions.iter().for_each(|partition| acknowledged[usize::from(partition)] = commit.id);
        }
        // This step sends every waiting response, and `commit-takes-effect` has compared each with the stored offsets.
        // A commit that survives a fail-over is as durable, although its client does not know that.
        Input::Timer(Timer::Replicate | Timer::FailOverWithLog { .. }) => acknowledged = before.committed,
        _ => {}
    }
    (after.now.fetched, after.now.acknowledged) = (fetched, acknowledged);
}

/// True if no consumer has released or received the partition. Otherwise its next owner must fetch again.
fn has_same_owner(setting: &Setting, before: &Coordinator, after: &Coordinator, partition: u8) -> bool {
    (0..setting.bounds.members).all(|consumer| {
        let [old, new] = [before, after].map(|group| {
            let member = record(setting, group, consumer);
            member.owned().contains(partition).then_some(member.since[usize::from(partition)])
        });
        old == new
    })
}

/// True if a fail-over keeps the partition's owner and assignment epoch. If it loses a transaction marker that preceded
/// the fetch, the response was never sent.
fn fetch_survives(before: &Coordinator, after: &Coordinator, partition: u8) -> bool {
    let index = usize::from(partition);
    let is_same = |slot| {
        before.member(slot).owned().contains(partition)
            && before.member(slot).since[index] == after.member(slot).since[index]
    };
    after.owner(partition).is_some_and(is_same) && [0, before.staged[index]].contains(&after.staged[index])
}

/// Removes a commit's offset and response if no later step reads them, which saves states. `committed` has the offsets
/// from before the commit.
pub(crate) fn omit_untracked(
    bounds: &Bounds,
    committed: [u8; MAX_PARTITIONS],
    effect: &mut Effect,
    after: &mut Broker,
) {
    if !bounds.tracks_offsets() {
        after.now.committed = committed;
    }
    if !bounds.answers {
        effect.sends.clear();
        if let Some(held) = &mut after.held {
            held.answers.retain(|(_, response)| !matches!(response, Msg::CommitAnswer { .. }));
        }
    }
}

/// Counts the client's releases of each partition, and puts the counts into a commit that it sends.
pub(crate) fn observe_consumer(setting: &Setting, before: &Consumer, sent: &mut Option<Msg>, after: &mut Consumer) {
    if !setting.bounds.grip {
        return;
    }
    for partition in before.owned.minus(after.owned).iter() {
        let bits = setting.bounds.grip_bits(partition);
        let one = bits.isolate_lowest_one();
        after.grip = after.grip & !bits | (before.grip & bits).wrapping_add(one) & bits;
    }
    if let Some(Msg::Commit(commit) | Msg::Hand(commit)) = sent {
        commit.grip = after.grip;
    }
}
