//! Checks `commit-takes-effect` (S14), `fetch-returns-committed` (S15), `outsider-commit-fenced` (S18), and a part of
//! `fetch-needs-member-epoch` (S22).

use std::fmt;

use fencepost_terms::KafkaError;

use super::{Step, response};
use crate::Fencing;
use crate::actors::{Broker, Input};
use crate::commit::NO_MEMBER;
use crate::coordinator::{Coordinator, Member};
use crate::message::{Commit, Msg, Timer};
use crate::properties::bit::{S14, S15, S18, S22};
use fencepost_engine::parts::breaches::{Breaches, require};

/// What clients can learn about a partition's offset. Each number is a commit's id, or 0 for none.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Offset {
    now: u8,
    /// The offset once the open transaction commits.
    after_transaction: u8,
}

impl Offset {
    pub(crate) fn of(group: &Coordinator, partition: u8) -> Self {
        let (now, staged) = (group.committed[usize::from(partition)], group.staged[usize::from(partition)]);
        Self { now, after_transaction: if staged == 0 || group.newer.contains(partition) { now } else { staged } }
    }

    fn settled(id: u8) -> Self {
        Self { now: id, after_transaction: id }
    }
}

impl fmt::Display for Offset {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.now {
            0 => write!(formatter, "no commit")?,
            id => write!(formatter, "commit #{id}")?,
        }
        if self.after_transaction != self.now {
            write!(formatter, " (#{} if the transaction commits)", self.after_transaction)?;
        }
        Ok(())
    }
}

impl Step<'_> {
    pub(super) fn check_offsets(&self, found: &mut Breaches) {
        // `rejection-changes-nothing` and `commits-survive-fail-over` judge these steps.
        if self.effect.refused
            || matches!(
                self.input,
                Input::Timer(Timer::FailOver { .. } | Timer::FailOverWithLog { .. } | Timer::FailWrite)
            )
        {
            return;
        }
        let (old, new, topics) = (&self.before.now, &self.after.now, self.setting.bounds.topics);
        for partition in 0..topics.count() {
            let (was, is) = (Offset::of(old, partition), Offset::of(new, partition));
            let promised = match self.accepted() {
                Some(Msg::Commit(commit)) if commit.partitions.contains(partition) => Offset::settled(commit.id),
                Some(Msg::TxnCommit(commit)) if commit.partitions.contains(partition) => {
                    Offset { after_transaction: commit.id, ..was }
                }
                // `latest-commit-wins` judges this case.
                Some(Msg::EndTransaction { commit: true }) if old.newer.contains(partition) => continue,
                Some(Msg::EndTransaction { commit: true }) => Offset::settled(was.after_transaction),
                Some(Msg::EndTransaction { commit: false }) => Offset::settled(was.now),
                _ => was,
            };
            require!(found, S14, is == promised, "{} must have {promised}, but has {is}.", topics.name(partition));
        }
        match (self.accepted(), response(self.effect, self.after)) {
            (Some(Msg::EndTransaction { .. }), _) => {
                let has_ended = new.staged.iter().all(|id| *id == 0) && new.newer.is_empty();
                require!(found, S14, has_ended, "The marker is acknowledged, but the transaction stays open.");
            }
            (Some(Msg::Fetch(fetch)), Some(Msg::FetchAnswer { id, .. })) => {
                let [told, stored] = [id, old.committed[usize::from(fetch.partition)]].map(Offset::settled);
                require!(found, S15, told == stored, "The fetch returns {told}, but the partition has {stored}.");
            }
            _ => {}
        }
    }

    /// A removal rarely overtakes a fetch, so each fetch is tried on a group that lacks its sender.
    pub(super) fn check_removed_reader(&self, found: &mut Breaches) {
        let Input::Message(src, request @ Msg::Fetch(fetch)) = self.input else { return };
        let mut broker = Broker { now: self.before.now, held: None };
        broker.now.members[usize::from(fetch.slot)] = Member::NONE;
        let effect = broker.step(self.setting, Input::Message(src, request));
        let error = response(&effect, &broker).and_then(Msg::error);
        let is_fenced = matches!(error, Some(KafkaError::UnknownMemberId | KafkaError::FencedInstanceId));
        require!(
            found,
            S22,
            is_fenced,
            "Once {} is removed, this fetch does not fail with UNKNOWN_MEMBER_ID.",
            self.name(fetch.slot)
        );
    }

    /// No modelled client commits without a member id, as an admin tool does. So each commit is also tried in that form.
    pub(super) fn check_outsider(&self, protocol: &Fencing, found: &mut Breaches) {
        let Input::Message(_, Msg::Commit(commit)) = self.input else { return };
        let group = &self.before.now;
        let is_accepted =
            protocol.accepting(group, Msg::Commit(Commit { slot: NO_MEMBER, epoch: -1, ..commit })).is_some();
        let outcome =
            if is_accepted { "accepted, although the group has members" } else { "rejected in an empty group" };
        let is_empty = group.slots().next().is_none();
        require!(found, S18, is_accepted == is_empty, "Without a member id and epoch, this commit would be {outcome}.");
    }
}
