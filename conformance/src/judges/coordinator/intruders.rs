//! The commits that no owner could have sent. A coordinator must refuse them while a partition has an owner.

use std::collections::{BTreeMap, BTreeSet};

use fencepost_fixtures::fencing::{Commit, Offset, Operation};
use fencepost_fixtures::names::{Epoch, MemberName};

use super::group::{Group, Stop, required};
use super::history::Partition;
use super::{FORMER_OWNER_REFUSED, STORED};
use crate::assessment::situations;

/// An epoch that is this far above every member's is also above any that the coordinator has not announced yet.
const FAR_AHEAD: i32 = 1000;

struct Intruder {
    /// A driver may skip this, although it must not skip an owner's commit.
    operation: &'static str,
    situation: &'static str,
    harm: &'static str,
}

const UNISSUED_EPOCH: Intruder = Intruder {
    operation: "commit with an unknown epoch",
    situation: situations::UNISSUED_EPOCH,
    harm: "a commit with an epoch that its sender never had is accepted",
};
const NO_EPOCH: Intruder = Intruder {
    operation: "commit without an epoch",
    situation: situations::NO_EPOCH,
    harm: "a commit without an epoch overwrites an owner's offset",
};

impl Group<'_> {
    pub(super) fn send_intruders(&mut self) -> Result<(), Stop> {
        let mut members = self.members.iter().filter(|(_, member)| member.known.is_member);
        let owner = members.find_map(|(name, member)| Some((*name, *member.client.owned.keys().next()?)));
        let Some((owner, partition)) = owner else { return Ok(()) };
        let newest = self.members.values().map(|member| member.known.epoch).max().unwrap_or_default();
        self.intrude(&UNISSUED_EPOCH, owner.in_requests(), newest.saturating_add(FAR_AHEAD), partition, None)?;
        // A coordinator may let an administrator write a partition that nobody wants, but no other along with it.
        let spare = self.partitions.iter().copied().find(|it| self.members.values().all(|member| !member.wants(*it)));
        self.intrude(&NO_EPOCH, administrator(), -1, partition, spare)?;
        self.check_offsets()
    }

    /// An operator resets the offsets of a group without members. A coordinator must store what it accepts.
    pub(super) fn commit_for_empty_group(&mut self) -> Result<(), Stop> {
        let partitions = self.partitions.clone();
        let Some(accepted) = self.send_as_stranger(NO_EPOCH.operation, STORED, administrator(), -1, &partitions)?
        else {
            return Ok(());
        };
        self.count(situations::EMPTY_GROUP_COMMIT);
        self.note_accepted(accepted, None, true)?;
        self.check_offsets()
    }

    fn intrude(
        &mut self,
        kind: &Intruder,
        member: MemberName,
        epoch: i32,
        owned: Partition,
        spare: Option<Partition>,
    ) -> Result<(), Stop> {
        let partitions: Vec<_> = [owned].into_iter().chain(spare).collect();
        let Some(accepted) = self.send_as_stranger(kind.operation, FORMER_OWNER_REFUSED, member, epoch, &partitions)?
        else {
            return Ok(());
        };
        self.count(kind.situation);
        if accepted.contains_key(&owned) {
            let message = format!("{} has an owner, but {} is accepted", owned.name(), kind.situation);
            self.breach(FORMER_OWNER_REFUSED, kind.harm, message);
        }
        self.note_accepted(accepted, None, true)
    }

    /// Returns the values that the coordinator has accepted, or `None` if it did not get the commit.
    fn send_as_stranger(
        &mut self,
        operation: &str,
        promise: &'static str,
        member: MemberName,
        epoch: i32,
        partitions: &[Partition],
    ) -> Result<Option<BTreeMap<Partition, Offset>>, Stop> {
        if self.commits.next_number().is_none() {
            return Ok(None);
        }
        let mut values: BTreeMap<_, _> = partitions.iter().map(|&it| (it, self.value(it, None))).collect();
        let offsets = values.iter().map(|(partition, value)| (partition.name(), value.clone())).collect();
        let commit = Commit { id: None, member, epoch: Epoch(epoch), offsets, instance: None, version: None };
        let committed = match self.request(operation, Some(promise), Operation::Commit(commit))? {
            None => return Ok(None),
            Some(Err(_)) => BTreeSet::new(),
            Some(Ok(answer)) => required(answer.committed, "commit", "committed")?,
        };
        values.retain(|partition, _| committed.contains(&partition.name()));
        Ok(Some(values))
    }
}

fn administrator() -> MemberName {
    "".parse().expect("an administrator has no name")
}
