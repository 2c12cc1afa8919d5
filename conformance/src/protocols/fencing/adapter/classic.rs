//! Runs a trace's classic group on the reference (docs/protocols/classic-groups.md). A member's name is its id.

use std::collections::{BTreeMap, BTreeSet};

use fencepost_fixtures::names::{Epoch, MemberName, MessageName};
use fencepost_fixtures::open::fencing::{Answer, ClassicRequest, Expire, Fencing, JoinGroup, Operation, Timer};
use fencepost_reference::coordinator::classic_group::{self as group, Completed, Join, Sync};
use fencepost_reference::coordinator::records::ClassicProtocol;
use fencepost_reference::coordinator::{self as reference, Coordinator, ErrorCode, MemberId, Ticket};

use super::requests::instance;
use super::{GROUP, UNNAMED, completion};
use crate::targets::{Answered, Fault, Reply};

#[derive(Debug, Default)]
pub(super) struct Clients {
    /// The members that have sent a join, and so know their id.
    joined: BTreeSet<MemberName>,
    joins: u32,
    waiting: BTreeMap<Ticket, Option<MessageName>>,
}

impl Clients {
    /// Returns `None` for an operation that both group types handle alike.
    pub(super) fn perform(
        &mut self,
        coordinator: &mut Coordinator,
        operation: &Operation,
    ) -> Option<Result<Reply<Fencing>, Fault>> {
        let group_id = GROUP.into();
        let plain = |result: Result<(), ErrorCode>| answered(result.map(|()| Answer::default()));
        let (answer, ticket) = match operation {
            Operation::JoinGroup(join) => (Answered::Nothing, Some((self.join(coordinator, join), &join.id))),
            Operation::SyncGroup(request) => (Answered::Nothing, Some((sync(coordinator, request), &request.id))),
            Operation::ClassicHeartbeat(request) => {
                let (instance, generation) = (instance(request.instance.as_ref()), request.generation.0);
                let generation = reference::Epoch(generation);
                (
                    plain(coordinator.classic_heartbeat(
                        &group_id,
                        &id(&request.member),
                        instance.as_ref(),
                        generation,
                    )),
                    None,
                )
            }
            Operation::LeaveGroup(leave) => {
                let members = [(id(&leave.member), instance(leave.instance.as_ref()))];
                (plain(coordinator.classic_leave(&group_id, &members).and_then(|results| results[0])), None)
            }
            Operation::AdvanceMs(time_ms) => {
                coordinator.advance(coordinator.now_ms() + i64::from(*time_ms));
                (Answered::Nothing, None)
            }
            Operation::Expire(expire) => {
                let Some(timer) = timer(expire) else {
                    let timers = "a classic group has the timers `session` of a member, `rebalance` and `sync`";
                    return Some(Err(Fault::broken(timers)));
                };
                coordinator.fire_classic(&group_id, &timer);
                (Answered::Nothing, None)
            }
            Operation::Commit(_) | Operation::TxnCommit(_) | Operation::EndTransaction(_) | Operation::Fetch(_) => {
                return None;
            }
            _ => return Some(Err(Fault::broken("the operation needs `group_type: consumer`"))),
        };
        self.waiting.extend(ticket.map(|(ticket, name)| (ticket, name.clone())));
        Some(self.collect(coordinator, answer, ticket.map(|(ticket, _)| ticket)))
    }

    fn join(&mut self, coordinator: &mut Coordinator, request: &JoinGroup) -> Ticket {
        self.joins += 1;
        let protocol = ClassicProtocol { name: "range".to_owned(), metadata: self.joins.to_be_bytes().to_vec() };
        let instance_id = instance(request.instance.as_ref());
        let mut join = Join { instance_id, ..Join::first(request.member.as_str(), vec![protocol]) };
        if self.joined.insert(request.member.clone()) {
            let ticket = coordinator.classic_join(&GROUP.into(), join.clone());
            if request.instance.is_some() {
                return ticket;
            }
            // This drops `MEMBER_ID_REQUIRED`. If the group is full instead, the second join fails in the same way.
            coordinator.take_classic_responses();
        }
        join.member_id = id(&request.member);
        coordinator.classic_join(&GROUP.into(), join)
    }

    /// Sorts the coordinator's responses into that of the step's `own` request and those of earlier requests.
    fn collect(
        &mut self,
        coordinator: &mut Coordinator,
        answer: Answered<Fencing>,
        own: Option<Ticket>,
    ) -> Result<Reply<Fencing>, Fault> {
        let mut reply = Reply::new(answer);
        for (ticket, result) in coordinator.take_classic_responses() {
            let name = self.waiting.remove(&ticket).expect("each response has a request");
            let response = answered(result.map(|completed| match completed {
                Completed::Join(joined) => Answer { generation: Some(Epoch(joined.generation.0)), ..Answer::default() },
                Completed::Sync(synced) => {
                    // A member that the leader left out gets no bytes.
                    let assigned = serde_json::from_slice(&synced.assignment).unwrap_or_default();
                    Answer { assigned: Some(Some(assigned)), ..Answer::default() }
                }
            }));
            if Some(ticket) == own {
                reply.answered = response;
            } else {
                let name = name.unwrap_or_else(|| UNNAMED.parse().expect("a valid name"));
                reply.completes.insert(name, completion(response)?);
            }
        }
        Ok(reply)
    }
}

fn sync(coordinator: &mut Coordinator, request: &ClassicRequest) -> Ticket {
    let (group_id, member_id) = (GROUP.into(), id(&request.member));
    // The trace chooses the leader: the sender if it has an assignment, and otherwise any other member.
    let mut members = coordinator.classic_group(&group_id).into_iter().flat_map(|group| group.members().keys());
    let leader = members.find(|other| (**other == member_id) == request.assignment.is_some()).cloned();
    if let Some(leader) = leader {
        coordinator.appoint_classic_leader(&group_id, leader);
    }
    let encode = |partitions| serde_json::to_vec(partitions).expect("partitions are strings");
    let sync = Sync {
        member_id,
        instance_id: instance(request.instance.as_ref()),
        generation: reference::Epoch(request.generation.0),
        assignments: request.assignment.iter().flatten().map(|(name, gets)| (id(name), encode(gets))).collect(),
        ..Sync::default()
    };
    coordinator.classic_sync(&group_id, sync)
}

fn timer(expire: &Expire) -> Option<group::Timer> {
    match (expire.timer, &expire.member) {
        (Timer::Session, Some(member)) => Some(group::Timer::Session(id(member))),
        (Timer::Rebalance, None) => Some(group::Timer::Rebalance),
        (Timer::Sync, None) => Some(group::Timer::Sync),
        _ => None,
    }
}

fn id(name: &MemberName) -> MemberId {
    name.as_str().into()
}

fn answered(result: Result<Answer, ErrorCode>) -> Answered<Fencing> {
    result.map_or_else(|error| Answered::Error(error.name().to_owned()), Answered::Answer)
}
