//! Checks `response-fits-request` (S17) and `rebalance-takes-effect` (S21).
//!
//! The other properties take the owners from the coordinator's assignment. These checks tie it to the leader's request
//! and to the responses.

use super::Step;
use crate::coordinator::{Coordinator, Input, Member, Phase};
use crate::message::{Error, Event, MemberId, Msg, Request, Response, Roster};
use crate::properties::{ANSWERED, REBALANCED};
use crate::words::message;
use fencepost_engine::parts::breaches::{Breaches, require};

/// The kind of a request that a member waits for.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Open {
    Join,
    Sync,
    Heartbeat,
}

fn member(group: &Coordinator, id: MemberId) -> Option<&Member> {
    group.members.iter().find(|member| member.id == id)
}

fn held(group: &Coordinator, id: MemberId) -> Option<Open> {
    member(group, id)?.waits.then_some(if group.phase == Phase::PreparingRebalance { Open::Join } else { Open::Sync })
}

impl Step<'_> {
    /// The member id and the generation that the request names.
    fn sender(&self) -> (Option<MemberId>, Option<u8>) {
        match self.input {
            Input::Request(Request::Join { member, .. } | Request::Leave { member }) => (Some(member), None),
            Input::Request(Request::Sync { member, generation, .. } | Request::Heartbeat { member, generation }) => {
                (Some(member), Some(generation))
            }
            Input::Request(Request::Commit(commit)) => commit.identity.unzip(),
            Input::Request(Request::Fetch { .. }) | Input::Event(_) => (None, None),
        }
    }

    /// The request of member `id` that arrives in this step, or that the coordinator already holds.
    fn open(&self, id: MemberId) -> Option<Open> {
        match self.input {
            Input::Request(Request::Join { member, .. }) if member == id => Some(Open::Join),
            Input::Request(Request::Sync { member, .. }) if member == id => Some(Open::Sync),
            Input::Request(Request::Heartbeat { member, .. }) if member == id => Some(Open::Heartbeat),
            _ => held(self.before, id),
        }
    }

    /// Every member id that the step may concern, some of them twice.
    fn ids(&self) -> impl Iterator<Item = MemberId> {
        let members = self.before.members.iter().chain(&self.after.members).map(|member| member.id);
        members.chain(self.sender().0).chain(self.effects.responses.iter().map(|(id, _)| *id))
    }

    fn share_instance(&self, one: MemberId, other: MemberId) -> bool {
        one != other && one.consumer() == other.consumer() && self.setting.bounds.is_static(one)
    }

    /// The new member that takes over the instance id of `id` in this step.
    fn successor(&self, id: MemberId) -> Option<MemberId> {
        let Input::Request(Request::Join { member, is_new: true, .. }) = self.input else { return None };
        self.share_instance(id, member).then_some(member)
    }

    pub(super) fn check_responses(&self, found: &mut Breaches) {
        for id in self.ids() {
            let responses = self.effects.responses.iter().filter(|(to, _)| *to == id);
            let answered = responses.map(|(_, response)| match response {
                Response::Joined { .. } => Open::Join,
                Response::Synced(_) => Open::Sync,
                Response::Alive => Open::Heartbeat,
                Response::Rejected(_) => self.open(id).unwrap_or(Open::Heartbeat),
            });
            let is_balanced = answered.chain(held(self.after, id)).eq(self.open(id));
            require!(found, ANSWERED, is_balanced, "Member {id} does not get exactly one response to its request.");
        }
        if let Some(error) = self.effects.error {
            require!(
                found,
                ANSWERED,
                self.is_true(error, self.sender().0),
                "The response is {error}, which does not apply."
            );
        }
        let group = self.after;
        for &(id, response) in &self.effects.responses {
            let is_current =
                member(group, id).is_some() && self.effects.error.is_none() && group.phase != Phase::PreparingRebalance;
            let (property, is_true) = match response {
                Response::Rejected(error) => (ANSWERED, self.is_true(error, Some(id))),
                Response::Joined { generation, roster } => (
                    REBALANCED,
                    is_current
                        && generation == group.generation
                        && roster.is_none_or(|roster| self.is_complete(roster)),
                ),
                Response::Synced(assigned) => {
                    (REBALANCED, is_current && group.phase == Phase::Stable && assigned == group.assignment.of(id))
                }
                Response::Alive => (REBALANCED, is_current),
            };
            require!(
                found,
                property,
                is_true,
                "The response to {id} does not match the group: {}.",
                message(Msg::Response(id, response))
            );
        }
    }

    /// True if the error's meaning holds for its recipient.
    fn is_true(&self, error: Error, id: Option<MemberId>) -> bool {
        let group = self.after;
        if let (Error::RebalanceInProgress, Input::Request(Request::Commit(_))) = (error, self.input) {
            return matches!(group.phase, Phase::PreparingRebalance | Phase::CompletingRebalance);
        }
        let Some(id) = id else { return error == Error::UnknownMemberId && !group.members.is_empty() };
        let is_replaced = group.members.iter().any(|member| self.share_instance(id, member.id));
        match (error, self.input) {
            (_, Input::Request(Request::Join { member, is_new: true, .. })) if member == id => false,
            (Error::UnknownMemberId, _) => member(group, id).is_none() && !is_replaced,
            (Error::FencedInstanceId, _) => is_replaced,
            (Error::IllegalGeneration, _) => self.sender().1.is_some_and(|generation| generation != group.generation),
            (Error::RebalanceInProgress, _) => {
                group.phase == Phase::PreparingRebalance && self.open(id) != Some(Open::Join)
            }
        }
    }

    /// True if the leader learns of every member, and of every partition that a member has reported.
    fn is_complete(&self, roster: Roster) -> bool {
        let members = &self.after.members;
        roster.members == members.iter().map(|member| member.id).collect()
            && (0..).zip(roster.reporters).all(|(partition, reporters)| {
                reporters
                    == members
                        .iter()
                        .filter(|member| member.reported.contains(partition))
                        .map(|member| member.id)
                        .collect()
            })
    }

    /// The members and the owners change as the accepted input says, and in no other way.
    pub(super) fn check_members(&self, found: &mut Breaches) {
        let needs_member =
            !matches!(self.input, Input::Request(Request::Commit(_) | Request::Join { is_new: true, .. }));
        if let (true, (Some(id), generation)) = (needs_member, self.sender()) {
            let is_current =
                member(self.before, id).is_some() && generation.is_none_or(|own| own == self.before.generation);
            require!(found, REBALANCED, is_current, "{id} is accepted, but is not a member of the current generation.");
        }
        for id in self.ids() {
            let was = member(self.before, id);
            let reports = || self.after.members.iter().filter(|member| member.id == id).map(|member| member.reported);
            let promised = match self.input {
                Input::Request(Request::Join { member, owned, .. }) if member == id => Some(owned),
                Input::Request(Request::Leave { member }) | Input::Event(Event::SessionTimeout(member))
                    if member == id =>
                {
                    None
                }
                Input::Event(Event::RebalanceTimeout)
                    if self.open(id).is_none() && !self.setting.bounds.is_static(id) =>
                {
                    None
                }
                _ if self.successor(id).is_some() => None,
                _ => was.map(|member| member.reported),
            };
            let duty = if promised.is_some() {
                "be in the group, with the partitions that it reported"
            } else {
                "not be in the group"
            };
            require!(found, REBALANCED, reports().eq(promised), "After this step, member {id} must {duty}.");
        }
        let promised = match self.input {
            Input::Request(Request::Sync { assignment: Some(assignment), .. }) => assignment.0,
            _ => self.before.assignment.0.map(|owner| self.successor(owner?).or(member(self.after, owner?).and(owner))),
        };
        require!(
            found,
            REBALANCED,
            self.after.assignment.0 == promised,
            "The owners differ from the leader's assignment."
        );
    }

    /// A change of the group starts a rebalance. That ends in a new generation, with one leader and one assignment.
    pub(super) fn check_generation(&self, found: &mut Breaches) {
        let (old, new) = (self.before, self.after);
        let is_leader = |(_, response): &&(_, Response)| matches!(response, Response::Joined { roster: Some(_), .. });
        let leaders = self.effects.responses.iter().filter(is_leader).count();
        let has_joined = |member: &Member| self.open(member.id) == Some(Open::Join);
        let rebalances = match self.input {
            // A static member's successor takes over without a rebalance (KIP-345).
            Input::Request(Request::Join { .. }) => {
                old.phase != Phase::Stable || old.members.iter().all(|member| self.successor(member.id).is_none())
            }
            Input::Request(Request::Leave { .. })
            | Input::Event(Event::SessionTimeout(_) | Event::RebalanceTimeout) => true,
            _ => false,
        };
        let has_timed_out = self.input == Input::Event(Event::RebalanceTimeout) && new.members.iter().any(has_joined);
        let completes = rebalances && (new.members.iter().all(has_joined) || has_timed_out);
        let is_assigned = matches!(self.input, Input::Request(Request::Sync { assignment: Some(_), .. }));
        let phase = match old.phase {
            _ if new.members.is_empty() => Phase::Empty,
            _ if completes => Phase::CompletingRebalance,
            _ if rebalances => Phase::PreparingRebalance,
            Phase::CompletingRebalance if is_assigned => Phase::Stable,
            phase => phase,
        };
        require!(found, REBALANCED, new.phase == phase, "The group is {:?} instead of {phase:?}.", new.phase);
        let (from, to) = (old.generation, new.generation);
        let (is_right, when) = if completes { (to > from, "at the end of") } else { (to == from, "without") };
        require!(found, REBALANCED, is_right, "The generation goes from {from} to {to} {when} a rebalance.");
        let needed = usize::from(completes && !new.members.is_empty());
        require!(found, REBALANCED, leaders == needed, "The step names {leaders} leaders instead of {needed}.");
        let is_stalled = new.phase == Phase::Stable && new.members.iter().any(|member| member.waits);
        require!(found, ANSWERED, !is_stalled, "The group is stable, but a member still waits for its assignment.");
    }
}
