//! `JoinGroup`, and the join phase of a rebalance (docs/protocols/fencing.md 6.1).

use super::group::{Group, InitialDelay, Member, Phase, Timer};
use super::request::{Completed, Join, Joined, JoinedMember};
use crate::coordinator::error::ErrorCode;
use crate::coordinator::machine::Ticket;
use crate::coordinator::names::MemberId;
use crate::coordinator::records::ClassicProtocol;

/// Since this version, a dynamic member gets its id before it joins. A lost response then adds no member (KIP-394).
const ID_REQUIRED_SINCE: i16 = 4;
const SKIP_ASSIGNMENT_SINCE: i16 = 9;
/// How long a new member's first join may wait.
const NEW_MEMBER_TIMEOUT_MS: i64 = 300_000;

impl Member {
    fn subscription(&self, protocol_name: &str) -> Option<&ClassicProtocol> {
        self.protocols.iter().find(|protocol| protocol.name == protocol_name)
    }
}

impl Group {
    pub(super) fn join(&mut self, join: Join, ticket: Ticket, max_size: usize) -> Result<(), ErrorCode> {
        let is_compatible = if self.phase == Phase::Empty {
            !join.protocol_type.is_empty() && !join.protocols.is_empty()
        } else {
            join.protocol_type == self.protocol_type && join.protocols.iter().any(|it| self.all_support(&it.name))
        };
        if !self.has_room_for(&join.member_id, max_size) {
            if self.remove(&join.member_id).is_some() {
                self.rebalance();
            }
            return Err(ErrorCode::GroupMaxSizeReached);
        }
        if !is_compatible {
            return Err(ErrorCode::InconsistentGroupProtocol);
        }
        if self.expected_ids.remove(&join.member_id) {
            self.add(&join.member_id.clone(), join, ticket);
        } else if !join.member_id.is_empty() {
            self.check_member(&join.member_id, join.instance_id.as_ref())?;
            self.rejoin(join, ticket);
        } else if join.new_member_id.is_empty() || self.members.contains_key(&join.new_member_id) {
            return Err(ErrorCode::InvalidRequest);
        } else if let Some(holder) = join.instance_id.as_ref().and_then(|instance_id| self.holder_of(instance_id)) {
            self.replace(&holder.clone(), join, ticket);
        } else if join.instance_id.is_none() && join.api_version >= ID_REQUIRED_SINCE {
            self.expected_ids.insert(join.new_member_id.clone());
            self.start_timer(Timer::Session(join.new_member_id), join.session_timeout_ms.into());
            return Err(ErrorCode::MemberIdRequired);
        } else {
            self.add(&join.new_member_id.clone(), join, ticket);
        }
        Ok(())
    }

    fn has_room_for(&self, member_id: &MemberId, max_size: usize) -> bool {
        // During the join phase, a member that has not rejoined yet has no claim to its place.
        let counts = |member: &Member| self.phase != Phase::PreparingRebalance || member.waiting_join.is_some();
        self.members.iter().filter(|(id, member)| *id != member_id && counts(member)).count() < max_size
    }

    fn all_support(&self, protocol_name: &str) -> bool {
        self.members.values().all(|member| member.subscription(protocol_name).is_some())
    }

    fn add(&mut self, member_id: &MemberId, join: Join, ticket: Ticket) {
        self.protocol_type.clone_from(&join.protocol_type);
        self.leader.get_or_insert_with(|| member_id.clone());
        let member = Member { instance_id: join.instance_id.clone(), is_new: true, ..Member::default() };
        self.members.insert(member_id.clone(), member);
        self.update(member_id, join, ticket);
        self.start_timer(Timer::Session(member_id.clone()), NEW_MEMBER_TIMEOUT_MS);
        if let Some(delay) = &mut self.initial_delay {
            delay.has_new_member = true;
        }
        self.rebalance();
    }

    fn update(&mut self, member_id: &MemberId, join: Join, ticket: Ticket) {
        let member = self.members.get_mut(member_id).expect("the caller has checked the member");
        member.protocols = join.protocols;
        member.session_timeout_ms = join.session_timeout_ms.into();
        // A positive timeout lets `advance` end, although the join phase can restart its timer.
        member.rebalance_timeout_ms = join.rebalance_timeout_ms.max(1).into();
        // As in Kafka, an earlier join that still waits gets no response. Its client has given up on it.
        member.waiting_join = Some(ticket);
    }

    fn rejoin(&mut self, join: Join, ticket: Ticket) {
        let member_id = join.member_id.clone();
        let is_leader = self.leader.as_ref() == Some(&member_id);
        let is_unchanged = self.members[&member_id].protocols == join.protocols;
        // An unchanged join only repeats one whose response was lost. The leader of a stable group is the exception,
        // because it rejoins when a topic gains partitions.
        if is_unchanged && (self.phase == Phase::CompletingRebalance || self.phase == Phase::Stable && !is_leader) {
            self.responses.push((ticket, Ok(Completed::Join(self.joined(&member_id)))));
        } else {
            self.update(&member_id, join, ticket);
            self.rebalance();
        }
    }

    /// Gives a restarted static member a new id, which fences the old one (KIP-345).
    fn replace(&mut self, old_id: &MemberId, join: Join, ticket: Ticket) {
        let (new_id, can_skip) = (join.new_member_id.clone(), join.api_version >= SKIP_ASSIGNMENT_SINCE);
        let mut member = self.members.remove(old_id).expect("the instance id has a holder");
        let waiting = member.waiting_join.take().into_iter().chain(member.waiting_sync.take());
        self.responses.extend(waiting.map(|ticket| (ticket, Err(ErrorCode::FencedInstanceId))));
        self.members.insert(new_id.clone(), member);
        self.deadlines.remove(&Timer::Session(old_id.clone()));
        self.restart_session(&new_id);
        let was_leader = self.leader.as_ref() == Some(old_id);
        if was_leader {
            self.leader = Some(new_id.clone());
        }
        self.update(&new_id, join, ticket);
        // In `CompletingRebalance`, the leader is computing an assignment for the old id, so the group must start again.
        if self.phase != Phase::Stable || self.select_protocol() != self.protocol_name {
            return self.rebalance();
        }
        let mut joined = self.joined(&new_id);
        joined.skip_assignment = was_leader && can_skip;
        if was_leader && !can_skip {
            // An older client would compute an assignment that nobody receives, so it must not learn that it leads.
            (joined.leader, joined.members) = (old_id.clone(), Vec::new());
        }
        self.members.entry(new_id).and_modify(|member| member.waiting_join = None);
        self.responses.push((ticket, Ok(Completed::Join(joined))));
    }

    /// Starts a join phase unless one is running, and completes it if every member has joined.
    pub(super) fn rebalance(&mut self) {
        let before = std::mem::replace(&mut self.phase, Phase::PreparingRebalance);
        if before == Phase::CompletingRebalance {
            self.abandon_sync();
        }
        self.unsynced.clear();
        self.deadlines.remove(&Timer::Sync);
        if before == Phase::Empty && self.initial_delay_ms > 0 {
            let remaining_ms = (self.rebalance_timeout_ms() - self.initial_delay_ms).max(0);
            self.initial_delay = Some(InitialDelay { remaining_ms, has_new_member: false });
            self.start_timer(Timer::Rebalance, self.initial_delay_ms);
        } else if before == Phase::Empty {
            // Kafka uses a timer of 0 ms here, which does not wait for expected ids either.
            self.complete_join();
        } else {
            if before != Phase::PreparingRebalance {
                self.start_timer(Timer::Rebalance, self.rebalance_timeout_ms());
            }
            self.complete_join_if_ready();
        }
    }

    pub(super) fn have_all_joined(&self) -> bool {
        self.expected_ids.is_empty() && self.members.values().all(|member| member.waiting_join.is_some())
    }

    pub(super) fn complete_join_if_ready(&mut self) {
        let can_end = self.members.is_empty() || self.initial_delay.is_none() && self.have_all_joined();
        if self.phase == Phase::PreparingRebalance && can_end {
            self.complete_join();
        }
    }

    pub(super) fn join_timed_out(&mut self) {
        match self.initial_delay {
            Some(InitialDelay { remaining_ms, has_new_member: true }) if remaining_ms > 0 => {
                let delay_ms = self.initial_delay_ms.min(remaining_ms);
                self.initial_delay =
                    Some(InitialDelay { remaining_ms: remaining_ms - delay_ms, has_new_member: false });
                self.start_timer(Timer::Rebalance, delay_ms);
            }
            _ => self.complete_join(),
        }
    }

    fn complete_join(&mut self) {
        self.initial_delay = None;
        self.deadlines.remove(&Timer::Rebalance);
        // A static member stays until its session expires, and is part of the new generation.
        let mut absent = self.members.clone();
        absent.retain(|_, member| member.waiting_join.is_none() && member.instance_id.is_none());
        for member_id in absent.keys() {
            self.remove(member_id);
        }
        let mut joined = self.leader.iter().chain(self.members.keys());
        match joined.find(|id| self.members[*id].waiting_join.is_some()).cloned() {
            Some(leader) => self.leader = Some(leader),
            // Only absent static members are left, and none of them can compute an assignment.
            None if !self.members.is_empty() => return self.start_timer(Timer::Rebalance, self.rebalance_timeout_ms()),
            None => {}
        }
        self.generation = self.generation.next();
        self.protocol_name = self.select_protocol();
        if self.members.is_empty() {
            self.phase = Phase::Empty;
            return;
        }
        self.phase = Phase::CompletingRebalance;
        self.unsynced = self.members.keys().cloned().collect();
        self.start_timer(Timer::Sync, self.rebalance_timeout_ms());
        for member_id in self.unsynced.clone() {
            let joined = Completed::Join(self.joined(&member_id));
            self.restart_session(&member_id);
            let member = self.members.get_mut(&member_id).expect("every member is unsynced");
            member.is_new = false;
            self.responses.extend(member.waiting_join.take().map(|ticket| (ticket, Ok(joined))));
        }
    }

    /// Each member votes for its first protocol that all members support. Kafka leaves the result of a tie open.
    pub(super) fn select_protocol(&self) -> String {
        let choices = self.members.values().filter_map(|it| it.protocols.iter().find(|it| self.all_support(&it.name)));
        let votes: Vec<&String> = choices.map(|protocol| &protocol.name).collect();
        let winner = votes.iter().max_by_key(|name| votes.iter().filter(|vote| vote == name).count());
        winner.map_or_default(|name| (*name).clone())
    }

    fn joined(&self, member_id: &MemberId) -> Joined {
        let is_leader = self.leader.as_ref() == Some(member_id);
        let members = self.members.iter().map(|(id, member)| JoinedMember {
            member_id: id.clone(),
            instance_id: member.instance_id.clone(),
            metadata: member.subscription(&self.protocol_name).map_or_default(|it| it.metadata.clone()),
        });
        Joined {
            member_id: member_id.clone(),
            generation: self.generation,
            protocol_type: self.protocol_type.clone(),
            protocol_name: self.protocol_name.clone(),
            leader: self.leader.clone().unwrap_or_default(),
            skip_assignment: false,
            members: if is_leader { members.collect() } else { Vec::new() },
        }
    }
}
