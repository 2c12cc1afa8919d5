//! The classic groups of the mock broker. It never waits for a member: each `JoinGroup` starts a new generation.

use std::collections::BTreeMap;

use bytes::Bytes;
use kafka_protocol::ResponseError;
use kafka_protocol::messages as m;

#[derive(Default)]
pub(crate) struct Group {
    generation: i32,
    /// The assignment of each member. The first one leads.
    members: BTreeMap<String, Bytes>,
}

impl Group {
    pub(crate) fn join(&mut self, request: &m::JoinGroupRequest) -> m::JoinGroupResponse {
        self.generation += 1;
        let known = Some(request.member_id.to_string()).filter(|id| !id.is_empty());
        let member = known.unwrap_or_else(|| format!("member-{}", self.generation));
        self.members.insert(member.clone(), Bytes::new());
        m::JoinGroupResponse::default()
            .with_generation_id(self.generation)
            .with_member_id(member.into())
            .with_leader(self.members.keys().next().unwrap().clone().into())
    }

    pub(crate) fn sync(&mut self, request: m::SyncGroupRequest) -> m::SyncGroupResponse {
        let error_code = self.check(&request.member_id, request.generation_id);
        if error_code == 0 {
            for share in request.assignments {
                self.members.insert(share.member_id.to_string(), share.assignment);
            }
        }
        let assignment = self.members.get(request.member_id.as_str()).cloned().unwrap_or_default();
        m::SyncGroupResponse::default().with_error_code(error_code).with_assignment(assignment)
    }

    pub(crate) fn leave(&mut self, member: &str) {
        self.members.remove(member);
    }

    /// The error code for a request from this member.
    pub(crate) fn check(&self, member: &str, generation: i32) -> i16 {
        match self.members.get(member) {
            None if self.members.is_empty() && generation < 0 => 0,
            None => ResponseError::UnknownMemberId.code(),
            Some(_) if generation != self.generation => ResponseError::IllegalGeneration.code(),
            Some(_) => 0,
        }
    }
}
