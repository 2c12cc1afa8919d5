//! Classic groups (docs/protocols/fencing.md 6; Kafka's `ClassicGroup` and the classic half of `GroupMetadataManager`).
//!
//! ```text
//!            a join                   all have joined                  the leader syncs
//!   Empty ──────────▶ PreparingRebalance ──────────▶ CompletingRebalance ──────────▶ Stable
//!     ▲                 │          ▲     generation + 1         │                       │
//!     └─────────────────┘          └────────────────────────────┴───────────────────────┘
//!   no member, generation + 1                     a member joins, leaves or expires
//! ```
//!
//! Subscriptions and assignments are opaque bytes. Offsets are committed and fetched with [`Coordinator::handle`].
//! The membership is not written to the log, so a failover keeps only the offsets.

#![expect(missing_docs, reason = "the requests and their fields have Kafka's names")]

mod checks;
mod conversion;
mod group;
mod join;
mod request;
mod sync;

use std::collections::BTreeMap;

use crate::coordinator::error::ErrorCode;
use crate::coordinator::machine::{Coordinator, Ticket};
use crate::coordinator::names::{Epoch, GroupId, InstanceId, MemberId};

pub use group::{Group, Member, Phase, Timer};
pub use request::{Completed, Join, Joined, JoinedMember, Sync, Synced};

/// The classic groups of one coordinator.
#[derive(Debug, Clone, Default)]
pub(crate) struct Groups {
    pub(crate) by_id: BTreeMap<GroupId, Group>,
    responses: Vec<(Ticket, Result<Completed, ErrorCode>)>,
    initial_delay_ms: i64,
}

impl Groups {
    pub(crate) fn has_members(&self, group_id: &GroupId) -> bool {
        self.by_id.get(group_id).is_some_and(|group| group.phase() != Phase::Empty)
    }
}

impl Coordinator {
    /// Sets `group.initial.rebalance.delay.ms` for the groups that are created later. Default: 0.
    pub fn set_initial_rebalance_delay(&mut self, delay_ms: i64) {
        self.classic.initial_delay_ms = delay_ms;
    }

    #[must_use]
    pub fn classic_group(&self, group_id: &GroupId) -> Option<&Group> {
        self.classic.by_id.get(group_id)
    }

    /// Handles `JoinGroup`. [`Coordinator::take_classic_responses`] returns the response, at once or later.
    pub fn classic_join(&mut self, group_id: &GroupId, join: Join) -> Ticket {
        let is_consumer_group = self.state.groups.contains_key(group_id);
        if join.member_id.is_empty() && !group_id.is_empty() && !is_consumer_group {
            let group = Group::new(self.classic.initial_delay_ms);
            self.classic.by_id.entry(group_id.clone()).or_insert(group);
        }
        let max_size = self.config.max_group_size;
        self.with_ticket(|coordinator, ticket| {
            if is_consumer_group {
                return Err(ErrorCode::InconsistentGroupProtocol);
            }
            coordinator.with_classic(group_id, |group| group.join(join, ticket, max_size))
        })
    }

    /// Handles `SyncGroup`. [`Coordinator::take_classic_responses`] returns the response, at once or later.
    pub fn classic_sync(&mut self, group_id: &GroupId, sync: Sync) -> Ticket {
        self.with_ticket(|coordinator, ticket| coordinator.with_classic(group_id, |group| group.sync(sync, ticket)))
    }

    pub fn classic_heartbeat(
        &mut self,
        group_id: &GroupId,
        member_id: &MemberId,
        instance_id: Option<&InstanceId>,
        generation: Epoch,
    ) -> Result<(), ErrorCode> {
        self.with_classic(group_id, |group| group.heartbeat(member_id, instance_id, generation))
    }

    /// Handles `LeaveGroup`, and returns one result per member. An instance id needs no member id.
    pub fn classic_leave(
        &mut self,
        group_id: &GroupId,
        members: &[(MemberId, Option<InstanceId>)],
    ) -> Result<Vec<Result<(), ErrorCode>>, ErrorCode> {
        self.with_classic(group_id, |group| Ok(group.leave(members)))
    }

    /// Makes a member the leader, for a caller that dictates the assignment. Clients are not told.
    pub fn appoint_classic_leader(&mut self, group_id: &GroupId, member_id: MemberId) {
        if let Some(group) = self.classic.by_id.get_mut(group_id).filter(|it| it.members.contains_key(&member_id)) {
            group.leader = Some(member_id);
        }
    }

    /// Fires one timer now, regardless of its deadline. Returns false if the timer is not running.
    pub fn fire_classic(&mut self, group_id: &GroupId, timer: &Timer) -> bool {
        self.with_classic(group_id, |group| Ok(group.fire(timer))).unwrap_or(false)
    }

    /// Removes and returns the `JoinGroup` and `SyncGroup` responses that are ready. Any request or timer can add some.
    pub fn take_classic_responses(&mut self) -> Vec<(Ticket, Result<Completed, ErrorCode>)> {
        std::mem::take(&mut self.classic.responses)
    }

    /// Fires the classic groups' timers that are due at `now_ms`.
    pub(crate) fn advance_classic(&mut self, now_ms: i64) {
        for group in self.classic.by_id.values_mut() {
            group.advance(now_ms);
            self.classic.responses.append(&mut group.responses);
        }
    }

    /// An accepted commit counts as a heartbeat (`OffsetMetadataManager#commitOffset`).
    pub(crate) fn classic_member_committed(&mut self, group_id: &GroupId, member_id: &MemberId) {
        if let Some(group) = self.classic.by_id.get_mut(group_id) {
            group.now_ms = self.now_ms;
            group.restart_session(member_id);
        }
    }

    fn with_ticket(&mut self, handle: impl FnOnce(&mut Self, Ticket) -> Result<(), ErrorCode>) -> Ticket {
        let ticket = Ticket(self.next_ticket);
        self.next_ticket += 1;
        if let Err(error) = handle(self, ticket) {
            self.classic.responses.push((ticket, Err(error)));
        }
        ticket
    }

    fn with_classic<T>(
        &mut self,
        group_id: &GroupId,
        handle: impl FnOnce(&mut Group) -> Result<T, ErrorCode>,
    ) -> Result<T, ErrorCode> {
        self.activity.refusal()?;
        if group_id.is_empty() {
            return Err(ErrorCode::InvalidGroupId);
        }
        let group = self.classic.by_id.get_mut(group_id).ok_or(ErrorCode::UnknownMemberId)?;
        group.now_ms = self.now_ms;
        let result = handle(group);
        self.classic.responses.append(&mut group.responses);
        result
    }
}
