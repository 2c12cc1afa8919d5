//! A classic group's state and timers, and the removal of its members.

use std::collections::{BTreeMap, BTreeSet};

use super::request::Completed;
use crate::coordinator::error::ErrorCode;
use crate::coordinator::machine::Ticket;
use crate::coordinator::names::{Epoch, InstanceId, MemberId};
use crate::coordinator::records::ClassicProtocol;

/// Kafka's `ClassicGroupState`.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Phase {
    #[default]
    Empty,
    /// The group waits for its members to join.
    PreparingRebalance,
    /// The new generation waits for the leader's assignment.
    CompletingRebalance,
    Stable,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum Timer {
    /// Removes a silent member, or an id from `MEMBER_ID_REQUIRED` that was not used.
    Session(MemberId),
    /// Ends the join phase without the dynamic members that have not rejoined.
    Rebalance,
    /// Removes the members that have not sent `SyncGroup` in this generation.
    Sync,
}

#[derive(Debug, Clone, Default)]
pub struct Member {
    pub instance_id: Option<InstanceId>,
    pub protocols: Vec<ClassicProtocol>,
    /// The bytes from the leader's last `SyncGroup`.
    pub assignment: Vec<u8>,
    pub(super) session_timeout_ms: i64,
    pub(super) rebalance_timeout_ms: i64,
    pub(super) waiting_join: Option<Ticket>,
    pub(super) waiting_sync: Option<Ticket>,
    /// True until the member's first join completes.
    pub(super) is_new: bool,
}

/// The wait for more members after the first one has joined an empty group (KIP-134).
#[derive(Debug, Clone, Copy)]
pub(super) struct InitialDelay {
    /// The time by which new members can still extend the wait.
    pub(super) remaining_ms: i64,
    pub(super) has_new_member: bool,
}

#[derive(Debug, Clone, Default)]
pub struct Group {
    pub(super) phase: Phase,
    pub(super) generation: Epoch,
    pub(super) protocol_type: String,
    pub(super) protocol_name: String,
    pub(super) leader: Option<MemberId>,
    pub(super) members: BTreeMap<MemberId, Member>,
    /// The ids from `MEMBER_ID_REQUIRED` that have not joined yet. The join phase waits for them.
    pub(super) expected_ids: BTreeSet<MemberId>,
    /// The members of this generation that have not sent `SyncGroup`.
    pub(super) unsynced: BTreeSet<MemberId>,
    pub(super) initial_delay_ms: i64,
    pub(super) initial_delay: Option<InitialDelay>,
    pub(super) deadlines: BTreeMap<Timer, i64>,
    pub(super) now_ms: i64,
    pub(super) responses: Vec<(Ticket, Result<Completed, ErrorCode>)>,
}

impl Group {
    pub(super) fn new(initial_delay_ms: i64) -> Self {
        Self { initial_delay_ms, ..Self::default() }
    }

    #[must_use]
    pub fn phase(&self) -> Phase {
        self.phase
    }

    #[must_use]
    pub fn generation(&self) -> Epoch {
        self.generation
    }

    #[must_use]
    pub fn members(&self) -> &BTreeMap<MemberId, Member> {
        &self.members
    }

    pub(super) fn holder_of(&self, instance_id: &InstanceId) -> Option<&MemberId> {
        self.members.iter().find(|(_, member)| member.instance_id.as_ref() == Some(instance_id)).map(|(id, _)| id)
    }

    pub(super) fn start_timer(&mut self, timer: Timer, delay_ms: i64) {
        self.deadlines.insert(timer, self.now_ms.saturating_add(delay_ms));
    }

    pub(super) fn restart_session(&mut self, member_id: &MemberId) {
        if let Some(member) = self.members.get(member_id) {
            self.start_timer(Timer::Session(member_id.clone()), member.session_timeout_ms);
        }
    }

    /// The group waits as long as its slowest member needs.
    pub(super) fn rebalance_timeout_ms(&self) -> i64 {
        self.members.values().map(|member| member.rebalance_timeout_ms).max().unwrap_or(0)
    }

    pub(super) fn advance(&mut self, now_ms: i64) {
        while let Some((due_ms, timer)) = self.deadlines.iter().map(|(timer, due_ms)| (*due_ms, timer.clone())).min()
            && due_ms <= now_ms
        {
            self.now_ms = self.now_ms.max(due_ms);
            self.fire(&timer);
        }
    }

    pub(super) fn fire(&mut self, timer: &Timer) -> bool {
        if self.deadlines.remove(timer).is_none() {
            return false;
        }
        match timer {
            Timer::Session(member_id) => {
                // A member cannot send heartbeats while its request waits. The response restarts its timer.
                let waits = |member: &Member| !member.is_new && member.waiting_join.or(member.waiting_sync).is_some();
                if !self.members.get(member_id).is_some_and(waits) {
                    let was_member = self.remove(member_id).is_some();
                    if was_member { self.rebalance() } else { self.complete_join_if_ready() }
                }
            }
            Timer::Rebalance => self.join_timed_out(),
            Timer::Sync => {
                for member_id in std::mem::take(&mut self.unsynced) {
                    self.remove(&member_id);
                }
                self.rebalance();
            }
        }
        true
    }

    pub(super) fn heartbeat(
        &mut self,
        member_id: &MemberId,
        instance_id: Option<&InstanceId>,
        generation: Epoch,
    ) -> Result<(), ErrorCode> {
        self.check_member(member_id, instance_id)?;
        self.check_generation(generation)?;
        self.restart_session(member_id);
        if self.phase == Phase::PreparingRebalance { Err(ErrorCode::RebalanceInProgress) } else { Ok(()) }
    }

    pub(super) fn leave(&mut self, members: &[(MemberId, Option<InstanceId>)]) -> Vec<Result<(), ErrorCode>> {
        let leave = |(member_id, instance_id): &(MemberId, Option<InstanceId>)| {
            let member_id = match instance_id {
                Some(instance_id) if member_id.is_empty() => self.holder_of(instance_id).unwrap_or(member_id).clone(),
                _ => member_id.clone(),
            };
            if !self.expected_ids.contains(&member_id) {
                self.check_member(&member_id, instance_id.as_ref())?;
            }
            self.remove(&member_id);
            Ok(())
        };
        let results: Vec<_> = members.iter().map(leave).collect();
        if results.iter().any(Result::is_ok) && self.phase != Phase::Empty {
            self.rebalance();
        }
        results
    }

    /// Removes a member or an expected id. As in Kafka, a waiting `SyncGroup` of that member gets no response.
    pub(super) fn remove(&mut self, member_id: &MemberId) -> Option<Member> {
        self.deadlines.remove(&Timer::Session(member_id.clone()));
        self.expected_ids.remove(member_id);
        self.unsynced.remove(member_id);
        let member = self.members.remove(member_id)?;
        self.responses.extend(member.waiting_join.map(|ticket| (ticket, Err(ErrorCode::UnknownMemberId))));
        if self.leader.as_ref() == Some(member_id) {
            self.leader = self.members.keys().next().cloned();
        }
        Some(member)
    }

    /// Panics if an invariant is broken.
    pub(crate) fn validate(&self) {
        assert_eq!(self.phase == Phase::Empty, self.members.is_empty(), "exactly an empty group has no members");
        assert_eq!(self.leader.is_some(), !self.members.is_empty(), "exactly an empty group has no leader");
        assert!(self.leader.iter().all(|leader| self.members.contains_key(leader)), "the leader is not a member");
        let is_preparing = self.phase == Phase::PreparingRebalance;
        assert_eq!(self.deadlines.contains_key(&Timer::Rebalance), is_preparing, "exactly a join phase has its timer");
        assert_eq!(self.deadlines.contains_key(&Timer::Sync), !self.unsynced.is_empty(), "a sync has no timer");
        assert!(!is_preparing || self.initial_delay.is_some() || !self.have_all_joined(), "the join phase is over");
        for (id, member) in &self.members {
            assert!(member.waiting_join.is_none() || is_preparing, "the join of {id} waits outside a join phase");
            assert!(member.waiting_sync.is_none() || self.phase == Phase::CompletingRebalance, "{id} waits to sync");
            let waits = member.waiting_join.or(member.waiting_sync).is_some();
            assert!(waits || self.deadlines.contains_key(&Timer::Session(id.clone())), "{id} can never expire");
            if let Some(instance_id) = &member.instance_id {
                assert_eq!(self.holder_of(instance_id), Some(id), "the instance id of {id} has two members");
            }
        }
    }
}
