//! States a violation of fencing's properties in terms of members, partitions and epochs.

use super::scene::{OFFSETS, commit_in, name, outcome};
use super::text::client;
use crate::engine::protocol::Walk;
use crate::engine::scene::{Harm, last_step, when};
use crate::engine::world::{World, WorldState};
use crate::protocols::fencing::Fencing;
use crate::protocols::fencing::consumer::Life;
use crate::protocols::fencing::coordinator::Phase;
use crate::protocols::fencing::message::Commit;
use crate::protocols::fencing::partitions::Partitions;
use crate::protocols::fencing::properties::{clients, culprit, departed, outsider, revival};

/// Describes how the last step of `walk` violated `property`.
pub(crate) fn harm(protocol: &Fencing, walk: &Walk<Fencing>, property: &str) -> Option<Harm> {
    let (before, _, state) = last_step(walk)?;
    let world = World::new(protocol.clone());
    if let Some(found @ (commit, _)) = culprit(&world, state, property) {
        let is_revived = property == "S7" && revival(&world, state, found).is_some();
        return if is_revived { revived(protocol, walk, commit) } else { wrong_outcome(protocol, walk, commit) };
    }
    let (old, new, bounds) = (&before.actors.broker.now, &state.actors.broker.now, &protocol.setting.bounds);
    let of_partition = |slot: u8, partition: u8| {
        let (who, what, index) = (name(protocol, slot), bounds.topics.name(partition), usize::from(partition));
        let (was, is) = (old.member(slot), new.member(slot));
        let (owned, owns) = (was.owned().contains(partition), is.owned().contains(partition));
        let regranted = was.pending.contains(partition) && is.assigned.contains(partition);
        let other = new.slots().find(|other| *other != slot && new.member(*other).owned().contains(partition));
        let (label, text) = match property {
            "S1" | "S2" if owns && !owned => (
                "second owner",
                format!("{what} was assigned to {who} while {} still owns it.", name(protocol, other?)),
            ),
            "S2" | "S13" if owned && !owns || regranted => {
                ("not released", format!("{what} counts as released, although {who} did not report releasing it."))
            }
            "S5" if owns && is.since[index] > is.epoch => (
                "too high",
                format!("{what} has assignment epoch {}, but {who} has epoch {}.", is.since[index], is.epoch),
            ),
            "S6" if owned && owns && regranted != (is.since[index] > was.since[index]) => {
                let how = if regranted { "was assigned again to" } else { "stayed with" };
                (
                    "wrong epoch",
                    format!(
                        "{what} {how} {who}; its assignment epoch was {} and is now {}.",
                        was.since[index], is.since[index]
                    ),
                )
            }
            "S8" | "S10" | "S12" if old.committed[index] != new.committed[index] && old.committed[index] != 0 => {
                return Some(
                    Harm::new(format!("The offset of commit #{} for {what} is lost.", old.committed[index])).mark(
                        OFFSETS,
                        partition,
                        "commit lost",
                    ),
                );
            }
            "L1" | "L2" if is.pending.contains(partition) => {
                let view = client(bounds.topics, &state.actors.consumers[usize::from(bounds.consumer(slot))]);
                ("stuck", format!("The coordinator keeps waiting for {who} to revoke {what}. The client: {view}."))
            }
            "L3" if is.phase == Phase::Unreleased && new.target[usize::from(slot)].contains(partition) => {
                ("waiting", format!("{what} never moves from {} to {who}.", name(protocol, other?)))
            }
            _ => return None,
        };
        Some(Harm::new(text).mark(who, partition, label))
    };
    new.slots().find_map(|slot| (0..bounds.topics.count()).find_map(|partition| of_partition(slot, partition))).or_else(
        || {
            Some(Harm::new(match property {
                "L1" if new.assignment_epoch != new.group_epoch => format!(
                    "The target stays at epoch {}, behind group epoch {}.",
                    new.assignment_epoch, new.group_epoch
                ),
                "L1" if outsider(state).is_none() => return disagreement(protocol, state),
                "L1" | "L5" => {
                    let failed = clients(state).find(|(_, one)| one.life == Life::Failed).map(|(_, one)| one.slot);
                    format!("The client of {} cannot rejoin the group.", name(protocol, failed.or(outsider(state))?))
                }
                "L6" => format!(
                    "The client of {} has crashed, but the member is never removed.",
                    name(protocol, departed(state)?)
                ),
                _ => return None,
            }))
        },
    )
}

/// A member whose client and coordinator each keep a different view for good.
fn disagreement(protocol: &Fencing, state: &WorldState<Fencing>) -> Option<Harm> {
    let (group, topics) = (&state.actors.broker.now, protocol.setting.bounds.topics);
    clients(state).filter(|(_, client)| group.member(client.slot).exists()).find_map(|(_, client)| {
        let (member, who) = (group.member(client.slot), name(protocol, client.slot));
        let (wanted, known) = (topics.of(client.topics), topics.of(member.topics));
        let first =
            |partitions: Partitions| partitions.iter().next().map(|partition| (partition, topics.name(partition)));
        let (partition, text) = if let Some((partition, what)) = first(wanted.minus(known)) {
            (
                partition,
                format!("{who} subscribes to the topic of {what}, but the coordinator keeps an older subscription."),
            )
        } else if let Some((partition, what)) = first(known.minus(wanted)) {
            (
                partition,
                format!("{who} has dropped the topic of {what}, but the coordinator keeps an older subscription."),
            )
        } else if let Some((partition, what)) = first(member.assigned.minus(client.owned)) {
            (
                partition,
                format!("{what} is assigned to {who}, but its client never learns that, so nobody consumes it."),
            )
        } else {
            let (partition, what) = first(client.owned.minus(member.assigned))?;
            (partition, format!("The client of {who} keeps consuming {what}, which is not assigned to it."))
        };
        Some(Harm::new(text).mark(who, partition, "views differ"))
    })
}

/// A commit from an earlier ownership that the coordinator would accept after a static member's return.
fn revived(protocol: &Fencing, walk: &Walk<Fencing>, commit: Commit) -> Option<Harm> {
    let member = walk.last()?.0.actors.broker.now.member(commit.slot);
    let partition = commit.partitions.iter().max_by_key(|partition| member.since[usize::from(*partition)])?;
    let (sender, what) = (name(protocol, commit.slot), protocol.setting.bounds.topics.name(partition));
    let text = format!(
        "The commit of {sender} for {what} (epoch {}) is accepted if it arrives after the leave and the join that are in \
         flight, although {what} was assigned again in epoch {}. The leave resets that assignment epoch to 0.",
        commit.epoch,
        member.since[usize::from(partition)]
    );
    Some(Harm::new(text).mark(format!("commit #{}", commit.id), partition, "accepted later"))
}

/// A commit in flight that the coordinator would wrongly accept or reject.
fn wrong_outcome(protocol: &Fencing, walk: &Walk<Fencing>, commit: Commit) -> Option<Harm> {
    let (state, _) = walk.last()?;
    let (index, envelope) =
        state.network.iter().enumerate().find(|(_, envelope)| commit_in(envelope) == Some(commit))?;
    let group = &state.actors.broker.now;
    let other_owner =
        |partition| group.slots().find(|slot| *slot != commit.slot && group.member(*slot).owned().contains(partition));
    let partition = commit.partitions.iter().max_by_key(|partition| other_owner(*partition).is_some())?;
    let (sender, what) = (name(protocol, commit.slot), protocol.setting.bounds.topics.name(partition));
    let member = group.member(commit.slot);
    let reason = match other_owner(partition) {
        Some(owner) => {
            let step = when(walk, |state| state.actors.broker.now.member(owner).owned().contains(partition));
            format!("{what} was assigned to {} {step}. It can overwrite that member's offset", name(protocol, owner))
        }
        None if !member.exists() => format!("{sender} is no longer in the group"),
        None if !member.owned().contains(partition) => format!("{sender} no longer owns {what}"),
        None if member.since[usize::from(partition)] > commit.epoch => {
            format!("{what} was assigned again in epoch {}", member.since[usize::from(partition)])
        }
        None => format!("{sender} still owns {what}, now in epoch {}", member.epoch),
    };
    let (sent, outcome) = (when(walk, |state| state.network.contains(envelope)), outcome(protocol, state, envelope));
    let text = format!(
        "The commit of {sender} for {what} (epoch {}, sent {sent}) is {outcome} if it arrives now, although {reason}.",
        commit.epoch
    );
    let mut harm = Harm::new(text).mark(format!("commit #{}", commit.id), partition, outcome);
    harm.delivery = Some((index, outcome));
    harm.marks.extend(other_owner(partition).map(|owner| (name(protocol, owner), partition, "current owner")));
    Some(harm)
}
