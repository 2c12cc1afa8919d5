//! The membership of a classic group: the `classicGroup*` methods of Kafka's `GroupMetadataManager`.

use serde::{Deserialize, Serialize};
use smallvec::SmallVec;

use super::labels::Label;
use super::message::{Assignment, Error, Event, MAX_PARTITIONS, MemberId, Request, Response, Roster};
use super::monitor;
use super::offsets::Offsets;
use super::setting::Setting;
use fencepost_engine::parts::partitions::Partitions;

/// Kafka's `ClassicGroupState`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) enum Phase {
    #[default]
    Empty,
    PreparingRebalance,
    CompletingRebalance,
    Stable,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) struct Member {
    pub(crate) id: MemberId,
    /// The owned partitions in its latest `JoinGroup` request.
    pub(crate) reported: Partitions,
    /// True if the coordinator holds a request of the member: its join in `PreparingRebalance`, and otherwise its sync.
    pub(crate) waits: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Coordinator {
    pub(crate) phase: Phase,
    pub(crate) generation: u8,
    /// Sorted by id.
    pub(crate) members: SmallVec<Member, 4>,
    /// The latest assignment, without the members that were removed since. It defines the owners for the properties.
    pub(crate) assignment: Assignment,
    pub(crate) offsets: Offsets,
    session_timeouts: u8,
    rebalance_timeouts: u8,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Input {
    Request(Request),
    Event(Event),
}

/// What the coordinator did with an input.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Effects {
    pub responses: SmallVec<(MemberId, Response), 4>,
    /// The error, if the input is a request that the coordinator rejected at once.
    pub error: Option<Error>,
    /// The partitions of an offset fetch that fail with `UNSTABLE_OFFSET_COMMIT`.
    pub unstable: Partitions,
    /// The offsets that a fetch returns for its other partitions.
    pub offsets: [Option<u8>; MAX_PARTITIONS],
    pub(crate) labels: SmallVec<Label, 8>,
}

impl Effects {
    /// Records the reason for a rejection, and returns its error.
    pub(super) fn reject(&mut self, reason: Label, error: Error) -> Result<(), Error> {
        self.labels.push(reason);
        Err(error)
    }
}

/// The requests that form the group before the first step. The partitions go to the members in turn.
pub fn formation(setting: &Setting) -> Vec<Input> {
    let count = setting.bounds.members - setting.bounds.outside;
    let members: Vec<_> = (0..count).map(|consumer| MemberId::new(consumer, 0)).collect();
    let Some(&first) = members.first() else { return Vec::new() };
    let join = |member, is_new| Request::Join { member, is_new, owned: Partitions::NONE };
    let mut requests: Vec<_> = members.iter().map(|member| join(*member, true)).collect();
    // The first member forms a generation alone, so it must join again for the others.
    requests.extend((count > 1).then(|| join(first, false)));
    let mut assignment = Assignment::default();
    for (owner, member) in assignment.0.iter_mut().zip(members.iter().cycle()).take(setting.bounds.partitions.into()) {
        *owner = Some(*member);
    }
    let generation = count.min(2);
    let sync = |&member| Request::Sync { member, generation, assignment: (member == first).then_some(assignment) };
    requests.extend(members.iter().map(sync));
    requests.into_iter().map(Input::Request).collect()
}

impl Coordinator {
    /// The initial state.
    pub(super) fn formed(setting: &Setting) -> Self {
        let mut coordinator = Self::default();
        for input in formation(setting) {
            coordinator.handle(setting, input);
        }
        coordinator
    }

    pub(crate) fn has(&self, id: MemberId) -> bool {
        self.members.iter().any(|member| member.id == id)
    }

    /// The member that has the instance id of the static member `id`.
    pub(super) fn instance_holder(&self, setting: &Setting, id: MemberId) -> Option<MemberId> {
        if !setting.bounds.is_static(id) {
            return None;
        }
        self.members.iter().map(|member| member.id).find(|other| other.consumer() == id.consumer())
    }

    pub(crate) fn events(&self, setting: &Setting, each: &mut dyn FnMut(Event)) {
        if self.session_timeouts < setting.bounds.sessions {
            // A held request counts as a heartbeat (`ClassicGroupMember#hasSatisfiedHeartbeat`).
            self.members
                .iter()
                .filter(|member| !member.waits)
                .for_each(|member| each(Event::SessionTimeout(member.id)));
        }
        // If only static members remain and none has rejoined, the timer just starts again.
        let has_effect = self.members.iter().any(|member| member.waits || !setting.bounds.is_static(member.id));
        if self.rebalance_timeouts < setting.bounds.rebalances && self.phase == Phase::PreparingRebalance && has_effect
        {
            each(Event::RebalanceTimeout);
        }
        for offset in self.offsets.open_transactions() {
            each(Event::Marker { offset, commit: false });
            each(Event::Marker { offset, commit: true });
        }
    }

    /// The coordinator's entry point: runs the handler, and then the observer.
    pub fn handle(&mut self, setting: &Setting, input: Input) -> Effects {
        let owners = self.assignment;
        #[cfg(test)]
        let original = self.clone();
        #[cfg_attr(not(test), expect(unused_mut, reason = "only a test corrupts the output"))]
        let mut effects = self.decide(setting, input);
        #[cfg(test)]
        fencepost_unit_tests::corruption::apply(&original, &input, &mut effects, self);
        monitor::observe(owners, input, &effects, self);
        effects
    }

    fn decide(&mut self, setting: &Setting, input: Input) -> Effects {
        let mut effects = Effects::default();
        effects.labels.push(match self.phase {
            Phase::Empty => Label::WhileEmpty,
            Phase::PreparingRebalance => Label::WhilePreparing,
            Phase::CompletingRebalance => Label::WhileCompleting,
            Phase::Stable => Label::WhileStable,
        });
        match input {
            Input::Request(request) => self.receive(setting, request, &mut effects),
            Input::Event(Event::SessionTimeout(member)) => {
                self.session_timeouts += 1;
                effects.labels.push(Label::SessionTimeout);
                self.remove(member);
                self.rebalance(setting, &mut effects);
            }
            Input::Event(Event::RebalanceTimeout) => {
                self.rebalance_timeouts += 1;
                effects.labels.push(Label::RebalanceTimeout);
                self.complete_join(setting, &mut effects);
            }
            Input::Event(Event::Marker { offset, commit }) => {
                self.offsets.end_transaction(setting, offset, commit, &mut effects);
            }
        }
        effects
    }

    fn receive(&mut self, setting: &Setting, request: Request, effects: &mut Effects) {
        let (label, sender, result) = match request {
            Request::Join { member, is_new, owned } => {
                (Label::Join, Some(member), self.join(setting, member, is_new, owned, effects))
            }
            Request::Sync { member, generation, assignment } => {
                (Label::Sync, Some(member), self.sync(setting, member, generation, assignment, effects))
            }
            Request::Heartbeat { member, generation } => {
                let result = self.validate_outside_join(setting, member, generation, effects);
                effects.responses.extend(result.is_ok().then_some((member, Response::Alive)));
                (Label::Heartbeat, Some(member), result)
            }
            Request::Leave { member } => {
                let result = self.validate_member(setting, member, effects);
                if result.is_ok() {
                    self.remove(member);
                    self.rebalance(setting, effects);
                }
                (Label::Leave, None, result)
            }
            Request::Commit(commit) => {
                let label = if commit.transactional { Label::TransactionalCommit } else { Label::PlainCommit };
                (label, None, self.commit(setting, commit, effects))
            }
            Request::Fetch { partitions, require_stable, .. } => {
                return self.fetch(setting, partitions, require_stable, effects);
            }
        };
        effects.labels.push(label);
        effects.labels.extend(result.is_ok().then_some(Label::Accepted));
        effects.error = result.err();
        effects.responses.extend(sender.zip(result.err().map(Response::Rejected)));
    }

    /// `ClassicGroup#validateMember`.
    pub(super) fn validate_member(&self, setting: &Setting, id: MemberId, effects: &mut Effects) -> Result<(), Error> {
        match self.instance_holder(setting, id) {
            None if setting.bounds.is_static(id) => effects.reject(Label::UnknownInstance, Error::UnknownMemberId),
            Some(holder) if holder != id => effects.reject(Label::FencedInstance, Error::FencedInstanceId),
            _ if !self.has(id) => effects.reject(Label::UnknownMember, Error::UnknownMemberId),
            _ => Ok(()),
        }
    }

    /// The checks of `SyncGroup` and `Heartbeat`.
    fn validate_outside_join(
        &self,
        setting: &Setting,
        id: MemberId,
        generation: u8,
        effects: &mut Effects,
    ) -> Result<(), Error> {
        self.validate_member(setting, id, effects)?;
        if generation != self.generation {
            effects.reject(Label::OldGeneration, Error::IllegalGeneration)
        } else if self.phase == Phase::PreparingRebalance {
            effects.reject(Label::Rebalancing, Error::RebalanceInProgress)
        } else {
            Ok(())
        }
    }

    fn join(
        &mut self,
        setting: &Setting,
        id: MemberId,
        is_new: bool,
        reported: Partitions,
        effects: &mut Effects,
    ) -> Result<(), Error> {
        let replaced = if is_new { self.instance_holder(setting, id) } else { None };
        if let Some(old) = replaced {
            effects.labels.push(Label::StaticMemberReplaced);
            self.fail_waiting(|member| member == old, Error::FencedInstanceId, effects);
            self.assignment.0.iter_mut().filter(|owner| **owner == Some(old)).for_each(|owner| *owner = Some(id));
            self.remove(old);
        } else if !is_new {
            self.validate_member(setting, id, effects)?;
        }
        // A static member's successor takes over its assignment without a rebalance (KIP-345).
        let takes_over = replaced.is_some() && self.phase == Phase::Stable;
        if !takes_over {
            self.prepare_rebalance(effects);
        }
        self.members.retain(|member| member.id != id);
        self.members.push(Member { id, reported, waits: !takes_over });
        self.members.sort_by_key(|member| member.id);
        if takes_over {
            effects.responses.push((id, Response::Joined { generation: self.generation, roster: None }));
        } else {
            self.rebalance(setting, effects);
        }
        Ok(())
    }

    fn sync(
        &mut self,
        setting: &Setting,
        id: MemberId,
        generation: u8,
        assignment: Option<Assignment>,
        effects: &mut Effects,
    ) -> Result<(), Error> {
        self.validate_outside_join(setting, id, generation, effects)?;
        self.members.iter_mut().filter(|member| member.id == id).for_each(|member| member.waits = true);
        if let Some(assignment) = assignment {
            (self.assignment, self.phase) = (assignment, Phase::Stable);
        }
        if self.phase == Phase::Stable {
            for member in self.members.iter_mut().filter(|member| member.waits) {
                member.waits = false;
                effects.responses.push((member.id, Response::Synced(self.assignment.of(member.id))));
            }
        }
        Ok(())
    }

    fn remove(&mut self, id: MemberId) {
        self.members.retain(|member| member.id != id);
        self.assignment.0.iter_mut().filter(|owner| **owner == Some(id)).for_each(|owner| *owner = None);
    }

    fn fail_waiting(&mut self, chosen: impl Fn(MemberId) -> bool, error: Error, effects: &mut Effects) {
        for member in self.members.iter_mut().filter(|member| member.waits && chosen(member.id)) {
            member.waits = false;
            effects.labels.push(Label::WaitingRequestFails);
            effects.responses.push((member.id, Response::Rejected(error)));
        }
    }

    fn prepare_rebalance(&mut self, effects: &mut Effects) {
        if self.phase == Phase::CompletingRebalance {
            self.fail_waiting(|_| true, Error::RebalanceInProgress, effects);
        }
        self.phase = Phase::PreparingRebalance;
    }

    /// `maybePrepareRebalanceOrCompleteJoin`.
    fn rebalance(&mut self, setting: &Setting, effects: &mut Effects) {
        self.prepare_rebalance(effects);
        if self.members.iter().all(|member| member.waits) {
            self.complete_join(setting, effects);
        }
    }

    /// `completeClassicGroupJoin`. A static member that has not rejoined stays, with the report of its previous join.
    fn complete_join(&mut self, setting: &Setting, effects: &mut Effects) {
        for member in self.members.clone() {
            if !member.waits && !setting.bounds.is_static(member.id) {
                self.remove(member.id);
            }
        }
        // The leader's identity does not matter, because any leader can choose any assignment.
        let leader = self.members.iter().find(|member| member.waits).map(|member| member.id);
        if leader.is_none() && !self.members.is_empty() {
            return;
        }
        effects.labels.push(Label::GenerationStarts);
        self.generation += 1;
        self.phase = if leader.is_some() { Phase::CompletingRebalance } else { Phase::Empty };
        let reporting = |partition| self.members.iter().filter(move |member| member.reported.contains(partition));
        let roster = Roster {
            members: self.members.iter().map(|member| member.id).collect(),
            reporters: [0, 1, 2].map(|partition| reporting(partition).map(|member| member.id).collect()),
        };
        for member in &mut self.members {
            if std::mem::take(&mut member.waits) {
                let roster = (leader == Some(member.id)).then_some(roster);
                effects.responses.push((member.id, Response::Joined { generation: self.generation, roster }));
            } else {
                effects.labels.push(Label::StaticMemberStays);
            }
        }
    }
}
