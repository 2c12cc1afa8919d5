//! Converts between the two types of group (`GroupMetadataManager#convertToClassicGroup` and `convertToConsumerGroup`).

use std::collections::{BTreeMap, BTreeSet};

use super::{Group, Member, Phase};
use crate::coordinator::draft::{Draft, TimerAction};
use crate::coordinator::group::ConsumerGroup;
use crate::coordinator::{
    ClassicGroup, ClassicGroupMember, Coordinator, Epoch, GroupId, MemberId, Rules, TopicName, TopicPartition,
};

impl ConsumerGroup {
    /// A static member that only replaces another one leaves the assignment valid. `generation` is the group epoch from
    /// before the request.
    pub(crate) fn rebalances_after_downgrade(&self, rules: &Rules, generation: Epoch) -> bool {
        let assigned_at = if rules.downgrade_checks_target { self.assignment_epoch() } else { generation };
        assigned_at < self.group_epoch()
    }
}

impl Coordinator {
    #[must_use]
    pub fn consumer_group_epoch(&self, group_id: &GroupId) -> Option<Epoch> {
        Some(self.state.groups.get(group_id)?.group_epoch())
    }

    /// Returns false, and changes nothing, unless the group is a stable classic group that can be converted.
    ///
    /// `decoded` has each member's subscription and assignment, which a classic group keeps only as bytes.
    pub fn upgrade(
        &mut self,
        group_id: &GroupId,
        mut decoded: BTreeMap<MemberId, (BTreeSet<TopicName>, BTreeSet<TopicPartition>)>,
    ) -> bool {
        let Some(old) = self.classic.by_id.get(group_id).filter(|it| it.phase == Phase::Stable) else { return false };
        let members = old.members.iter().map(|(member_id, member)| {
            let (topics, assigned) = decoded.remove(member_id).unwrap_or_default();
            ClassicGroupMember {
                member_id: member_id.clone(),
                instance_id: member.instance_id.clone(),
                session_timeout_ms: member.session_timeout_ms.try_into().unwrap_or(i32::MAX),
                rebalance_timeout_ms: member.rebalance_timeout_ms.try_into().unwrap_or(i32::MAX),
                protocols: member.protocols.clone(),
                topics,
                assigned,
            }
        });
        let group = ClassicGroup { group_id: group_id.clone(), generation: old.generation, members: members.collect() };
        self.upgrade_classic_group(&group).is_ok() && self.classic.by_id.remove(group_id).is_some()
    }

    /// Returns false, and changes nothing, unless the group has members and all of them use the classic protocol.
    ///
    /// `generation` is the group epoch from before the last other member was removed or replaced. `encode` gives the
    /// bytes of an assignment.
    ///
    /// # Panics
    ///
    /// If an invariant of the group is broken.
    pub fn downgrade(
        &mut self,
        group_id: &GroupId,
        generation: Epoch,
        encode: &dyn Fn(&BTreeSet<TopicPartition>) -> Vec<u8>,
    ) -> bool {
        let Some(old) = self.state.groups.get(group_id).filter(|group| !group.members.is_empty()) else { return false };
        let mut group = Group {
            phase: Phase::Stable,
            generation,
            protocol_type: "consumer".to_owned(),
            leader: old.members.keys().next().cloned(),
            now_ms: self.now_ms,
            ..Group::new(self.classic.initial_delay_ms)
        };
        let mut draft = Draft::of(&self.rules, old);
        for (member_id, member) in &old.members {
            let metadata = member.metadata_or_default();
            let Some(classic) = metadata.classic_member_metadata else { return false };
            let converted = Member {
                instance_id: member.instance_id(),
                protocols: classic.supported_protocols,
                assignment: encode(&old.target_of(member_id)),
                session_timeout_ms: classic.session_timeout_ms.into(),
                rebalance_timeout_ms: metadata.rebalance_timeout_ms.max(1).into(),
                ..Member::default()
            };
            group.members.insert(member_id.clone(), converted);
            group.restart_session(member_id);
            draft.remove_member(member_id).expect("the group has this member");
            draft.timers.push(TimerAction::CancelAll { member_id: member_id.clone() });
        }
        group.protocol_name = group.select_protocol();
        if old.rebalances_after_downgrade(&self.rules, generation) {
            group.rebalance();
        }
        draft.remove_group().expect("the group has no member left");
        let accepted = draft.accept();
        self.write_unasked(group_id, accepted);
        self.classic.by_id.insert(group_id.clone(), group);
        true
    }
}
