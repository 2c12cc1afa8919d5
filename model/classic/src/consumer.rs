//! A consumer and its application: Kafka's `AbstractCoordinator` and `ConsumerCoordinator`.
//!
//! It has one `JoinGroup`, `SyncGroup` or `Heartbeat` request in flight at a time. It may rejoin without a reason, which
//! covers a subscription change, a revocation and a heartbeat that reports a rebalance.

use serde::{Deserialize, Serialize};

use super::coordinator::Coordinator;
use super::message::{Assignment, Choice, Commit, Error, MemberId, Request, Response, Roster};
use super::setting::{Mutant, Setting};
use fencepost_engine::parts::partitions::Partitions;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) enum Status {
    #[default]
    Idle,
    /// It waits for a response.
    Waiting,
    /// It is the leader, and must choose the assignment.
    Leading(Roster),
    /// It received `FENCED_INSTANCE_ID`, which is fatal.
    Fenced,
    /// It assigns all partitions to itself, and never joins.
    Standalone,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Consumer {
    pub(crate) index: u8,
    pub(crate) status: Status,
    pub(crate) member: Option<MemberId>,
    pub(crate) generation: Option<u8>,
    pub(crate) owned: Partitions,
    used: Used,
}

/// What a consumer has used of each bound.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
struct Used {
    ids: u8,
    joins: u8,
    heartbeats: u8,
    commits: u8,
    transactions: u8,
    fetches: u8,
    leaves: u8,
    restarts: u8,
}

impl Consumer {
    pub(crate) fn new(setting: &Setting, index: u8, group: &Coordinator) -> Self {
        let outside = Self { index, ..Self::default() };
        if index == setting.bounds.members {
            return Self { status: Status::Standalone, owned: Partitions::first(setting.bounds.partitions), ..outside };
        }
        let member = MemberId::new(index, 0);
        if !group.has(member) {
            return outside;
        }
        let (owned, used) = (group.assignment.of(member), Used { ids: 1, ..Used::default() });
        Self { member: Some(member), generation: Some(group.generation), owned, used, ..outside }
    }

    pub(crate) fn choices(&self, setting: &Setting, each: &mut dyn FnMut(Choice)) {
        let (bounds, used) = (&setting.bounds, &self.used);
        let (is_idle, owns) = (self.status == Status::Idle, !self.owned.is_empty());
        let mut offer = |enabled: bool, choice| enabled.then(|| each(choice));
        if self.status == Status::Standalone {
            offer(used.commits < bounds.standalone_commits, Choice::Commit { transactional: false });
            return;
        }
        offer(is_idle && used.joins < bounds.joins, Choice::Join);
        if let Status::Leading(roster) = self.status {
            for assignment in assignments(setting, roster) {
                offer(true, Choice::Assign(assignment));
            }
        }
        offer(is_idle && self.generation.is_some() && used.heartbeats < bounds.heartbeats, Choice::Heartbeat);
        offer(owns && used.commits < bounds.commits, Choice::Commit { transactional: false });
        offer(owns && used.transactions < bounds.transactions, Choice::Commit { transactional: true });
        offer(owns && used.fetches < bounds.fetches, Choice::Fetch);
        offer(is_idle && self.member.is_some() && used.leaves < bounds.leaves, Choice::Leave);
        let has_state = self.member.is_some() || self.status == Status::Fenced;
        offer(has_state && used.restarts < bounds.restarts, Choice::Restart);
    }

    pub(super) fn act(&mut self, setting: &Setting, choice: Choice) -> Option<Request> {
        match choice {
            Choice::Join => {
                if !setting.bounds.cooperative {
                    self.owned = Partitions::NONE;
                }
                let is_new = self.member.is_none();
                let member = *self.member.get_or_insert_with(|| MemberId::new(self.index, self.used.ids));
                self.used.ids += u8::from(is_new);
                self.used.joins += 1;
                self.status = Status::Waiting;
                Some(Request::Join { member, is_new, owned: self.owned })
            }
            Choice::Assign(assignment) => Some(self.sync(Some(assignment))),
            Choice::Heartbeat => {
                let (member, generation) = self.identity();
                self.used.heartbeats += 1;
                self.status = Status::Waiting;
                Some(Request::Heartbeat { member, generation })
            }
            Choice::Commit { transactional } => {
                *if transactional { &mut self.used.transactions } else { &mut self.used.commits } += 1;
                let offset = 10 * (self.index + 1) + self.used.commits + self.used.transactions;
                let is_named = !transactional || setting.rules.transaction_metadata;
                let identity = if is_named { self.member.zip(self.generation) } else { None };
                let (partitions, sender) = (self.owned, self.member);
                Some(Request::Commit(Commit { offset, partitions, transactional, identity, sender }))
            }
            Choice::Fetch => {
                self.used.fetches += 1;
                let (sender, _) = self.identity();
                Some(Request::Fetch { sender, partitions: self.owned, require_stable: setting.rules.stable_fetch })
            }
            Choice::Leave => {
                let member = self.member.expect("only a member leaves");
                self.used.leaves += 1;
                self.reset(Status::Idle, None);
                Some(Request::Leave { member })
            }
            // The old process may still run. Its requests are those that remain in flight.
            Choice::Restart => {
                self.used.restarts += 1;
                self.reset(Status::Idle, None);
                None
            }
        }
    }

    pub(super) fn receive(&mut self, setting: &Setting, member: MemberId, response: Response) -> Option<Request> {
        #[cfg(test)]
        let before = *self;
        let request = &mut self.follow(setting, member, response);
        #[cfg(test)]
        fencepost_unit_tests::corruption::apply(&before, &response, request, self);
        *request
    }

    fn follow(&mut self, setting: &Setting, member: MemberId, response: Response) -> Option<Request> {
        if self.member != Some(member) {
            return None;
        }
        self.status = Status::Idle;
        match response {
            Response::Joined { generation, roster } => {
                // A leader assigned the partitions in the missed generation, without a report from this member.
                if setting.rules.gap_loses_partitions && self.generation.is_some_and(|own| own + 1 < generation) {
                    self.owned = Partitions::NONE;
                }
                self.generation = Some(generation);
                let Some(roster) = roster else { return Some(self.sync(None)) };
                self.status = Status::Leading(roster);
            }
            Response::Synced(assigned) => self.owned = assigned,
            Response::Alive | Response::Rejected(Error::RebalanceInProgress) => {}
            Response::Rejected(Error::IllegalGeneration) => self.reset(Status::Idle, self.member),
            Response::Rejected(Error::UnknownMemberId) => self.reset(Status::Idle, None),
            Response::Rejected(Error::FencedInstanceId) => self.reset(Status::Fenced, None),
        }
        None
    }

    fn identity(&self) -> (MemberId, u8) {
        self.member.zip(self.generation).expect("the consumer has joined")
    }

    fn sync(&mut self, assignment: Option<Assignment>) -> Request {
        let (member, generation) = self.identity();
        self.status = Status::Waiting;
        Request::Sync { member, generation, assignment }
    }

    /// Loses the generation and the partitions.
    fn reset(&mut self, status: Status, member: Option<MemberId>) {
        *self = Self { status, member, generation: None, owned: Partitions::NONE, ..*self };
    }
}

/// Every assignment that the leader may choose, in ascending order. A reported partition stays with the member that reports it,
/// or is revoked. Eager members report none.
fn assignments(setting: &Setting, roster: Roster) -> Vec<Assignment> {
    let mut all = vec![Assignment::default()];
    for (partition, reporters) in roster.reporters.into_iter().enumerate().take(setting.bounds.partitions.into()) {
        let is_free_for = |member: &MemberId| {
            setting.bugs.has(Mutant::RevocationSkipped) || reporters.iter().all(|one| one == *member)
        };
        let revoked = reporters.iter().next().map(|_| None);
        let owners: Vec<_> = revoked.into_iter().chain(roster.members.iter().filter(is_free_for).map(Some)).collect();
        let with = |mut assignment: Assignment, owner| {
            assignment.0[partition] = owner;
            assignment
        };
        all = all.iter().flat_map(|assignment| owners.iter().map(|owner| with(*assignment, *owner))).collect();
    }
    all
}
