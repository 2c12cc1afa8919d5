//! States a violation of fencing's properties in terms of members, partitions and epochs.

use super::scene::{OFFSETS, commit_in, committed, name, outcome, outcome_with_error};
use super::text::{client, phase, plain};
use crate::Fencing;
use crate::consumer::Life;
use crate::coordinator::Phase;
use crate::message::{Commit, Msg};
use crate::monitor::judge;
use crate::properties::{
    CLAIMS, accepts_unknown_epoch, clients, culprit, departed, outsider, owner_that_fences, revival,
};
use fencepost_engine::parts::partitions::Partitions;
use fencepost_engine::protocol::Walk;
use fencepost_engine::scene::{Harm, last_step, when};
use fencepost_engine::world::{Action, Envelope, World, WorldState};

/// Describes how the last step of `walk` violated `property`.
pub(crate) fn harm(protocol: &Fencing, walk: &Walk<Fencing>, property: &str) -> Option<Harm> {
    let (before, action, state) = last_step(walk)?;
    let world = World::new(protocol.clone());
    if let Some(found @ (commit, _)) = culprit(&world, state, property) {
        if property == "S21"
            && let Some(owner) = owner_that_fences(protocol, &state.actors.broker.now, found)
        {
            let (sender, owner) = (name(protocol, commit.slot), name(protocol, owner));
            return Some(Harm::new(format!(
                "The commit of {sender} (epoch {}) is rejected only until {owner} leaves. It then replaces the offset of {owner}.",
                commit.epoch
            )));
        }
        if property == "S21" && accepts_unknown_epoch(protocol, &state.actors.broker.now, found) {
            let epoch = state.actors.broker.now.member(commit.slot).epoch;
            return Some(Harm::new(format!(
                "The commit of {} would also be accepted with epoch {}, although its member has only reached epoch {epoch}.",
                name(protocol, commit.slot),
                epoch + 1
            )));
        }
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
    new.slots()
        .find_map(|slot| (0..bounds.topics.count()).find_map(|partition| of_partition(slot, partition)))
        .or_else(|| of_member(protocol, state, property))
        .or_else(|| {
            let index = CLAIMS.iter().position(|claim| claim.id == property)?;
            judge(protocol, &before.actors, action, &state.network).text(index).map(Harm::new)
        })
        .or_else(|| of_step(protocol, walk, property))
        .or_else(|| matches!(property, "L1" | "L2" | "L3").then(|| unreconciled(protocol, state))?)
}

/// A member that does not reach its target, although it waits for nobody.
fn unreconciled(protocol: &Fencing, state: &WorldState<Fencing>) -> Option<Harm> {
    let (group, topics) = (&state.actors.broker.now, protocol.setting.bounds.topics);
    let target = |slot: u8| group.target[usize::from(slot)];
    let is_behind = |slot: &u8| {
        let member = group.member(*slot);
        member.epoch != group.assignment_epoch || member.assigned != target(*slot) & topics.of(member.topics)
    };
    let unstable = group.slots().find(|slot| group.member(*slot).phase != Phase::Stable);
    let slot = unstable.or_else(|| group.slots().find(is_behind))?;
    let (who, member) = (name(protocol, slot), group.member(slot));
    let text = format!(
        "No heartbeat reconciles {who}. It stays {} with {} in epoch {}, and its target is {} in epoch {}.",
        phase(member.phase),
        plain(topics, member.assigned),
        member.epoch,
        plain(topics, target(slot)),
        group.assignment_epoch
    );
    Some(Harm::new(text).mark_fact(who, "state"))
}

/// A violation that concerns a member or the group, and no single partition.
fn of_member(protocol: &Fencing, state: &WorldState<Fencing>, property: &str) -> Option<Harm> {
    let new = &state.actors.broker.now;
    let (text, row, fact) = match property {
        "L1" | "S5" | "S6"
            if new.assignment_epoch != new.group_epoch
                && (property == "L1") == (new.assignment_epoch < new.group_epoch) =>
        {
            let text =
                format!("The target epoch is {}, but the group epoch is {}.", new.assignment_epoch, new.group_epoch);
            (text, "group".to_owned(), "target epoch")
        }
        "S5" => {
            let slot = new.slots().find(|slot| new.member(*slot).epoch > new.assignment_epoch)?;
            let (who, epoch) = (name(protocol, slot), new.member(slot).epoch);
            (format!("{who} has epoch {epoch}, but the target epoch is {}.", new.assignment_epoch), who, "member epoch")
        }
        "L4" => {
            let holders =
                clients(state).map(|(_, one)| one).filter(|one| one.life == Life::Active && !one.owned.is_empty());
            let slot = holders.max_by_key(|one| one.epoch != new.member(one.slot).epoch)?.slot;
            let who = name(protocol, slot);
            (format!("The coordinator keeps rejecting the commit of {who}, which owns the partition."), who, "client")
        }
        "L1" if outsider(state).is_none() => return disagreement(protocol, state),
        "L1" | "L5" => {
            let failed = clients(state).find(|(_, one)| one.life == Life::Failed).map(|(_, one)| one.slot);
            let who = name(protocol, failed.or(outsider(state))?);
            (format!("The client of {who} cannot rejoin the group."), who, "client")
        }
        "L6" => {
            let who = name(protocol, departed(state)?);
            (format!("The client of {who} has crashed, but the member is never removed."), who, "state")
        }
        _ => return None,
    };
    Some(Harm::new(text).mark_fact(row, fact))
}

/// A violation by the last step itself. Without a mark, its culprits are the values that the step has changed.
fn of_step(protocol: &Fencing, walk: &Walk<Fencing>, property: &str) -> Option<Harm> {
    let (before, action, after) = last_step(walk)?;
    let (old, new) = (&before.actors.broker.now, &after.actors.broker.now);
    Some(match (property, action) {
        ("S2" | "S13", _) => {
            let who = name(protocol, old.slots().find(|slot| !new.member(*slot).exists())?);
            Harm::new(format!("{who} is removed and loses its partitions, although it has neither left nor timed out."))
        }
        ("S6", _) => Harm::new("An epoch has decreased in this step.".to_owned()),
        ("S9" | "S22", Action::Deliver(Envelope { msg: Msg::Fetch(fetch), .. })) => {
            let (who, what) = (name(protocol, fetch.slot), protocol.setting.bounds.topics.name(fetch.partition));
            let epoch = new.member(fetch.slot).epoch;
            let reason = if property == "S9" {
                "an earlier commit can still change it".to_owned()
            } else {
                format!("its request has epoch {}, and the member has {epoch}", fetch.epoch)
            };
            Harm::new(format!("{who} receives the offset of {what}, although {reason}.")).mark(
                OFFSETS,
                fetch.partition,
                "fetched",
            )
        }
        ("S9", _) => Harm::new("An offset changes after its partition's new owner has fetched it.".to_owned()),
        ("S10", _) => Harm::new(
            "After the fail-over, the coordinator would accept a commit that it had to reject before.".to_owned(),
        ),
        ("S16", _) => {
            let who = name(protocol, old.slots().find(|slot| !new.member(*slot).exists())?);
            let text = format!(
                "{who} is removed, but the group epoch stays {}, so nobody gets its partitions.",
                new.group_epoch
            );
            Harm::new(text).mark_fact("group", "group epoch")
        }
        _ => return None,
    })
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
        } else if let Some((partition, what)) = first(member.assigned.minus(wanted)) {
            (partition, format!("{who} keeps {what}, although it no longer subscribes to that topic."))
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

/// The partition that decides a commit, how its ownership has changed, and its owner if that is another member.
fn objection(protocol: &Fencing, walk: &Walk<Fencing>, commit: Commit) -> Option<(u8, String, Option<u8>)> {
    let group = &walk.last()?.0.actors.broker.now;
    let other_owner =
        |partition| group.slots().find(|slot| *slot != commit.slot && group.member(*slot).owned().contains(partition));
    let partition = commit.partitions.iter().max_by_key(|partition| other_owner(*partition).is_some())?;
    let (sender, what) = (name(protocol, commit.slot), protocol.setting.bounds.topics.name(partition));
    let member = group.member(commit.slot);
    // A static member's leave can have reset the assignment epoch.
    let since = walk
        .iter()
        .map(|(state, _)| state.actors.broker.now.member(commit.slot).since[usize::from(partition)])
        .max()?;
    let reason = match other_owner(partition) {
        Some(owner) => {
            let step = when(walk, |state| state.actors.broker.now.member(owner).owned().contains(partition));
            format!("{what} was assigned to {} {step}", name(protocol, owner))
        }
        None if !member.exists() => format!("{sender} is no longer in the group"),
        None if !member.owned().contains(partition) => format!("{sender} no longer owns {what}"),
        None if since > commit.epoch => format!("{what} was assigned again in epoch {since}"),
        None => format!("{sender} still owns {what}, now in epoch {}", member.epoch),
    };
    Some((partition, reason, other_owner(partition)))
}

/// A commit in flight that the coordinator would wrongly accept or reject.
fn wrong_outcome(protocol: &Fencing, walk: &Walk<Fencing>, commit: Commit) -> Option<Harm> {
    let (state, _) = walk.last()?;
    let (index, envelope) =
        state.network.iter().enumerate().find(|(_, envelope)| commit_in(envelope) == Some(commit))?;
    let (partition, reason, owner) = objection(protocol, walk, commit)?;
    let (sender, what) = (name(protocol, commit.slot), protocol.setting.bounds.topics.name(partition));
    let (sent, outcome) = (when(walk, |state| state.network.contains(envelope)), outcome(protocol, state, envelope));
    let text = format!(
        "The commit of {sender} for {what} (epoch {}, sent {sent}) is {} if it arrives now, although {reason}.",
        commit.epoch,
        outcome_with_error(protocol, state, envelope)
    );
    let mut harm = Harm::new(text).mark(format!("commit #{}", commit.id), partition, outcome);
    harm.delivery = Some((index, outcome));
    Some(owner.into_iter().fold(harm, |harm, owner| harm.compare(name(protocol, owner), partition, "owner")))
}

/// The properties whose harmful commit the last step has delivered.
pub(super) fn completed(protocol: &Fencing, walk: &Walk<Fencing>) -> Vec<(&'static str, Harm)> {
    let Some((before, Action::Deliver(envelope), _)) = last_step(walk) else { return Vec::new() };
    let (world, earlier) = (World::new(protocol.clone()), &walk[..walk.len() - 1]);
    let is_accepted = commit_in(envelope).is_some() && outcome(protocol, before, envelope) == "accepted";
    let harm = |property: &'static str| {
        // A commit stays older than an assignment, even if the coordinator has forgotten that assignment's epoch.
        let mut states = earlier.iter().rev().take(if property == "S7" { earlier.len() } else { 1 });
        let commit = commit_in(envelope)?;
        states.find(|(state, _)| culprit(&world, state, property).is_some_and(|(one, _)| one == commit))?;
        let (partition, reason, owner) = objection(protocol, earlier, commit)?;
        let (sender, what) = (name(protocol, commit.slot), protocol.setting.bounds.topics.name(partition));
        let [old, new] = [earlier, walk].map(|walk| committed(protocol, walk)[usize::from(partition)]);
        let replaced = if old != 0 && old != new { format!(" It overwrites commit #{old}.") } else { String::new() };
        let text = format!(
            "Commit #{} of {sender} for {what} (epoch {}) was {}, although {reason}.{replaced}",
            commit.id,
            commit.epoch,
            outcome_with_error(protocol, before, envelope)
        );
        let harm = Harm::new(text).mark(OFFSETS, partition, if is_accepted { "stale commit" } else { "not updated" });
        Some((
            property,
            owner.into_iter().fold(harm, |harm, owner| harm.compare(name(protocol, owner), partition, "owner")),
        ))
    };
    let properties: &[_] = if is_accepted { &["S3", "S3'", "S7", "S9", "S11", "S21"] } else { &["S4", "S4'"] };
    properties.iter().copied().filter_map(harm).collect()
}
