//! `SyncGroup`, which distributes the leader's assignment (docs/protocols/fencing.md 6.1).

use super::group::{Group, Phase, Timer};
use super::request::{Completed, Sync, Synced};
use crate::coordinator::error::ErrorCode;
use crate::coordinator::machine::Ticket;
use crate::coordinator::names::MemberId;

impl Group {
    pub(super) fn sync(&mut self, mut sync: Sync, ticket: Ticket) -> Result<(), ErrorCode> {
        self.check_member(&sync.member_id, sync.instance_id.as_ref())?;
        self.check_generation(sync.generation)?;
        if sync.protocol_type.is_some_and(|it| it != self.protocol_type)
            || sync.protocol_name.is_some_and(|it| it != self.protocol_name)
        {
            return Err(ErrorCode::InconsistentGroupProtocol);
        }
        if self.phase == Phase::PreparingRebalance {
            return Err(ErrorCode::RebalanceInProgress);
        }
        self.unsynced.remove(&sync.member_id);
        if self.unsynced.is_empty() {
            self.deadlines.remove(&Timer::Sync);
        }
        self.members.entry(sync.member_id.clone()).and_modify(|member| member.waiting_sync = Some(ticket));
        if self.phase == Phase::CompletingRebalance && self.leader == Some(sync.member_id) {
            for (member_id, member) in &mut self.members {
                member.assignment = sync.assignments.remove(member_id).unwrap_or_default();
            }
            self.phase = Phase::Stable;
        }
        if self.phase == Phase::Stable {
            self.release_syncs(Ok(()));
        }
        Ok(())
    }

    /// Ends a generation that never got its assignment.
    pub(super) fn abandon_sync(&mut self) {
        self.members.values_mut().for_each(|member| member.assignment.clear());
        self.release_syncs(Err(ErrorCode::RebalanceInProgress));
    }

    fn release_syncs(&mut self, result: Result<(), ErrorCode>) {
        let mut released: Vec<MemberId> = Vec::new();
        for (member_id, member) in &mut self.members {
            let Some(ticket) = member.waiting_sync.take() else { continue };
            let synced = Synced {
                protocol_type: self.protocol_type.clone(),
                protocol_name: self.protocol_name.clone(),
                assignment: member.assignment.clone(),
            };
            self.responses.push((ticket, result.map(|()| Completed::Sync(synced))));
            released.push(member_id.clone());
        }
        for member_id in &released {
            self.restart_session(member_id);
        }
    }
}
