//! The invariants of a coordinator that wrote its own log (docs/protocols/fencing.md 1). They hold in every variant.

use std::collections::BTreeMap;

use crate::coordinator::group::ConsumerGroup;
use crate::coordinator::machine::Coordinator;
use crate::coordinator::names::Epoch;

impl Coordinator {
    /// Checks the coordinator's invariants, unless a mutant is active. A log from elsewhere need not satisfy them,
    /// because compaction can remove records.
    ///
    /// # Panics
    ///
    /// If an invariant is broken.
    pub fn validate(&self) {
        if !self.rules.bugs.is_empty() {
            return;
        }
        let (high_watermark, end) = (self.log.high_watermark(), self.log.end_offset());
        assert!(high_watermark <= end, "the high watermark is above the log end");
        assert_eq!(self.replicated.is_some(), high_watermark < end, "only an unreplicated tail needs a second state");
        for waiting in &self.waiting {
            assert!(high_watermark < waiting.position && waiting.position <= end, "a response waits for nothing");
        }
        self.state.groups.values().for_each(ConsumerGroup::validate);
        self.classic.by_id.values().for_each(super::classic_group::Group::validate);
    }
}

impl ConsumerGroup {
    fn validate(&self) {
        assert!(self.assignment_epoch() <= self.group_epoch(), "the target assignment is newer than the group");
        let mut owners = BTreeMap::new();
        for (id, member) in &self.members {
            let (Some(current), Some(_)) = (&member.current, &member.metadata) else {
                panic!("a record of member {id} is missing");
            };
            assert!(current.member_epoch <= self.assignment_epoch(), "{id} is ahead of the target assignment");
            // A static member that is away has no epoch, but a rule can keep its assignment epochs.
            let is_away = current.member_epoch == Epoch::LEAVE_TEMPORARILY;
            let latest = if is_away { self.assignment_epoch() } else { current.member_epoch.max(Epoch::JOIN) };
            for (partition, epoch) in current.assigned.iter().chain(&current.pending_revocation) {
                assert_eq!(owners.insert(*partition, id), None, "{id} is the second owner of {partition:?}");
                assert!(*epoch <= latest, "{id} got {partition:?} in a later epoch");
            }
            if let Some(instance) = member.instance_id() {
                assert_eq!(self.static_members.get(&instance), Some(id), "the instance id of {id} has another owner");
            }
        }
        assert!(self.partition_epochs.owners().eq(owners), "the table of owners differs from the assignments");
        assert!(self.target.keys().all(|id| self.members.contains_key(id)), "a former member has a target assignment");
    }
}

/// Breaks an invariant for a test: the coordinator gets a second state, although its whole log is replicated.
pub fn add_second_state(coordinator: &mut Coordinator) {
    coordinator.replicated = Some(coordinator.state.clone());
}
