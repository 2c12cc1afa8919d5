//! The state of one play: the group, the partitions and the application. Every event changes it under one lock, and
//! then plays the scenario as far as it can. So no request can slip in between two steps that do not wait.

use std::collections::{BTreeMap, BTreeSet};

use fencepost_fixtures::Protocol;
use fencepost_reference::coordinator::request::{CommitResponse, OffsetCommitRequest};
use fencepost_reference::coordinator::{Epoch, ErrorCode, MemberId};

use super::Plan;
use super::application::Application;
use super::excuses::Excuses;
use super::history::{EventLog, list};
use super::ledger::Ledger;
use super::rules::{End, Harm, Violation};
use super::steps::Progress;
use super::traps::{Traits, Traps};
use super::waste::{Tenure, Waste};
use crate::protocols::fencing::adapter;
use crate::replay::design::Choice;
use crate::replay::verdict::PastStep;
use crate::scenarios::{GroupProtocol, PARTITIONS, Partition, Partitions, RequestKind, Scenario};
use crate::serve::Options;
use crate::serve::coordinator::{Call, Group, Reply};

/// A client must know that it owns nothing after this many heartbeats in a row were fenced, even if it does not rejoin.
const FENCED_HEARTBEATS_LIMIT: usize = 4;

#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub(super) struct Stage {
    pub(super) scenario: Scenario,
    pub(super) group: Group,
    /// The broker of the coordinator: 1 or 2. Broker 0 leads the partitions.
    pub(super) coordinator: usize,
    pub(super) ledgers: BTreeMap<Partition, Ledger>,
    /// `None` while the program starts or restarts.
    pub(super) application: Option<Application>,
    pub(super) traps: Traps,
    pub(super) progress: Progress,
    pub(super) history: EventLog,
    pub(super) end: Option<End>,
    /// The first violation of each kind that has not ended the play, with the events until then.
    pub(super) violations: Vec<(Violation, Vec<PastStep>)>,
    /// The partitions in the client's latest report. A heartbeat without the field repeats them.
    reported: Partitions,
    pub(super) fenced_heartbeats: usize,
    /// True if the client has used its KIP-848 member id, and has no reason to believe that the member is gone.
    relies_on_member_id: bool,
    pub(super) excuses: Excuses,
    /// True if the application has been kept busy under `max_poll_ms`, and the client has not left since.
    pub(super) may_time_out: bool,
    /// The number of restarts after such an exit.
    pub(super) restarts: usize,
    pub(super) plan: Plan,
    pub(super) waste: Waste,
    pub(super) tenure: Tenure,
    /// True if the application has shown that it takes several records at once, or in another order.
    pub(super) is_pool: bool,
    /// True if the application has gone back in a partition while nothing disturbed it, in this play or an earlier one.
    pub(super) program_seeks: bool,
    /// True if a response since the last `settle` has asked the client to rejoin or to release a partition.
    pub(super) knows_of_rebalance: bool,
    /// The member ids that the running process seemed to give up by joining under another one.
    pub(super) superseded: BTreeSet<MemberId>,
    /// The number of later heartbeats and joins with one of those ids.
    superseded_requests: usize,
}

impl Stage {
    pub(super) fn new(scenario: &Scenario, options: &Options<'_>, plan: Plan, program_seeks: bool) -> Self {
        let release = scenario.coordinator.0.to_string();
        let design = Choice::new(Some(&release), &[]).design(Protocol::Fencing).expect("the release has a coordinator");
        let rules = adapter::rules::of(design.alone()).expect("a valid design");
        let mut group = Group::new(rules, PARTITIONS, Partition::initial());
        let mut ledgers: BTreeMap<_, _> =
            Partition::all().map(|partition| (partition, Ledger::new(partition, scenario.batches))).collect();
        for (partition, ledger) in &mut ledgers {
            group.commit_as_other(*partition, ledger.hand_over());
        }
        Self {
            scenario: scenario.clone(),
            group,
            coordinator: 1,
            ledgers,
            application: None,
            traps: Traps::default(),
            progress: Progress::new(scenario, options),
            history: EventLog::default(),
            end: None,
            violations: Vec::new(),
            reported: Partitions::new(),
            fenced_heartbeats: 0,
            relies_on_member_id: false,
            excuses: Excuses::NONE,
            may_time_out: false,
            restarts: 0,
            plan,
            waste: Waste::default(),
            tenure: Tenure::default(),
            is_pool: false,
            program_seeks,
            knows_of_rebalance: false,
            superseded: BTreeSet::new(),
            superseded_requests: 0,
        }
    }

    /// One request may have been under way when its sender gave up its id.
    pub(super) fn has_second_member(&self) -> bool {
        self.superseded_requests > 1
    }

    /// Judges the commits that nothing else has shown to be harmful or harmless.
    pub(super) fn check_commits(&mut self) {
        Partition::all().for_each(|partition| self.check_commit(partition));
    }

    pub(super) fn check_commit(&mut self, partition: Partition) {
        let program_seeks = self.program_seeks;
        let result = self.ledger(partition).check_commit(program_seeks);
        self.judge(result);
    }

    pub(super) fn ledger(&mut self, partition: Partition) -> &mut Ledger {
        self.ledgers.get_mut(&partition).expect("every partition has a ledger")
    }

    /// Only the first end counts, because whatever follows may be its consequence.
    pub(super) fn finish(&mut self, end: End) {
        self.end.get_or_insert(end);
        self.traps.deliver_all();
    }

    pub(super) fn judge(&mut self, result: Result<(), Violation>) {
        match result {
            Err(violation) if violation.harm.ends_the_play() => self.finish(End::Failed(violation)),
            Err(violation) if self.end.is_none() && self.violations.iter().all(|(it, _)| it.harm != violation.harm) => {
                let events = self.history.about(violation.partition);
                self.violations.push((violation, events));
            }
            _ => {}
        }
    }

    pub(super) fn is_busy(&self) -> bool {
        self.application.as_ref().is_some_and(Application::is_busy)
    }

    /// The old process is gone, and its requests have been handled.
    pub(super) fn forget_process(&mut self) {
        self.ledgers.values_mut().for_each(Ledger::restart);
        self.tenure.end();
        self.check_commits();
        (self.superseded, self.superseded_requests) = (BTreeSet::new(), 0);
        self.excuses.may_exit = false;
        (self.reported, self.fenced_heartbeats, self.relies_on_member_id) = (Partitions::new(), 0, false);
        // Only a static member survives its process. Under KIP-848, it must have left to be replaced.
        let is_classic = self.group.protocol() == Some(GroupProtocol::Classic);
        if !self.group.client().is_some_and(|client| client.is_static && (is_classic || client.is_away)) {
            self.group.remove_client();
        }
        self.hand_over();
    }

    /// The cleaner removes the record that the application is busy with.
    pub(super) fn compact(&mut self) {
        if let Some(&(partition, offset)) = self.application.as_ref().and_then(|it| it.busy_with.first()) {
            self.history.add([partition], "the cleaner", format!("removes {partition} offset {offset}"));
            self.ledger(partition).compact(offset);
        }
    }

    pub(super) fn move_coordinator(&mut self) {
        self.coordinator = 3 - self.coordinator;
        self.excuses.note_fault();
        self.history.add([], "the coordinator", format!("moves to broker {}", self.coordinator));
    }

    /// Lets the other member read each partition that it owns and that the client has released.
    pub(super) fn hand_over(&mut self) {
        for partition in self.group.owned_by_other().clone() {
            if self.ledger(partition).is_due_to_other() {
                self.check_commit(partition);
                let offset = self.ledger(partition).hand_over();
                self.group.commit_as_other(partition, offset);
                self.history.add([partition], "the other member", format!("commits {partition} offset {offset}"));
            }
        }
    }

    /// Notes that a request has arrived, whatever becomes of it.
    pub(super) fn receive(&mut self, call: &Call) -> Traits {
        if call.is_heartbeat() {
            self.progress.count_heartbeat();
        }
        let given_up = self.tenure.receive(call);
        // A static classic member sends no request when its poll interval expires.
        if !given_up.is_empty() && self.scenario.max_poll_ms.is_none() && self.end.is_none() {
            self.waste.given_up += given_up.len();
            self.history.add([], "the client", format!("gives up {} needlessly", list(&given_up)));
        }
        self.relies_on_member_id &= !call.is_leave();
        self.superseded_requests += usize::from(call.sender().is_some_and(|id| self.superseded.contains(id)));
        let mut lowers = Partitions::new();
        if let Call::Commit(request) = call {
            self.check_epoch(request);
            lowers.extend(offsets(request).filter(|(one, to)| *to < self.ledgers[one].committed).map(|(one, _)| one));
        }
        let partitions: Partitions = match call {
            Call::Commit(request) => {
                offsets(request).filter(|(one, to)| *to > self.ledgers[one].committed).map(|(one, _)| one).collect()
            }
            Call::OffsetFetch(request) => match &request.partitions {
                Some(named) => named.iter().filter_map(|one| one.partition.try_into().ok()).collect(),
                None => Partition::all().collect(),
            },
            _ => Partitions::new(),
        };
        let is_behind = || self.group.client().is_none_or(|client| client.assigned != *self.group.target());
        let (is_consumer_heartbeat, is_sync) =
            (matches!(call, Call::Heartbeat(_)) && !call.is_leave(), matches!(call, Call::Sync(_)));
        let reports_change = call.is_heartbeat() && call.owned().is_some_and(|owned| owned != self.reported);
        let kinds = [
            (RequestKind::Any, !matches!(call, Call::FindCoordinator)),
            (RequestKind::FindCoordinator, matches!(call, Call::FindCoordinator)),
            (RequestKind::Join, call.is_join()),
            (RequestKind::Sync, is_sync),
            (RequestKind::Heartbeat, call.is_heartbeat()),
            (RequestKind::Assignment, is_sync || (is_consumer_heartbeat && is_behind())),
            (RequestKind::Report, matches!(call, Call::Join(_)) || reports_change),
            (RequestKind::Commit, matches!(call, Call::Commit(_)) && !partitions.is_empty()),
            (RequestKind::OffsetFetch, matches!(call, Call::OffsetFetch(_))),
            (RequestKind::Leave, call.is_leave()),
        ];
        let kinds = kinds.into_iter().filter_map(|(kind, fits)| fits.then_some(kind)).collect();
        Traits { kinds, partitions, lowers }
    }

    /// Kafka accepts a commit without an epoch whenever the group is empty, and it then overwrites a later owner's offset.
    /// So the request is wrong, although our group always has the other member and refuses it.
    fn check_epoch(&mut self, request: &OffsetCommitRequest) {
        let has_joined = self.application.as_ref().is_some_and(|it| it.has_joined);
        if let Some((partition, offset)) = offsets(request).next()
            && has_joined
            && request.member_epoch < Epoch::JOIN
        {
            let detail =
                format!("the member committed {partition} offset {offset} with the epoch {}", request.member_epoch.0);
            self.judge(Err(Harm::NoEpoch.at(partition, detail)));
        }
    }

    /// A join says what the client owns, even if the coordinator never handles it.
    pub(super) fn overhear(&mut self, call: &Call) {
        if call.is_join() {
            let owned = if call.is_fresh_join() { None } else { call.owned() };
            let owned = owned.unwrap_or_default();
            self.ledgers.iter_mut().filter(|(one, _)| !owned.contains(one)).for_each(|(_, ledger)| ledger.release());
        }
    }

    /// True if `call` commits a record that an idle application may be just about to print.
    pub(super) fn may_be_printing(&self, call: &Call) -> bool {
        let Call::Commit(request) = call else { return false };
        !self.is_busy() && offsets(request).any(|(partition, to)| self.ledgers[&partition].may_be_printing(to))
    }

    /// Passes the request to the coordinator, and notes what it says about the client.
    pub(super) fn handle(&mut self, call: &Call, traits: &Traits) -> Reply {
        if call.is_fresh_join() {
            self.ledgers.values_mut().for_each(Ledger::release);
            let predecessor = self.group.client().map(|client| client.id);
            let has_expired = self.group.expire_predecessor(call);
            if has_expired {
                self.superseded.extend(predecessor);
            }
            if has_expired && self.relies_on_member_id {
                let detail = "the client joined under a new member id without leaving, so its partitions stay with the \
                              old id until that session expires";
                self.judge(Err(Violation { harm: Harm::Stall, partition: None, detail: detail.to_owned() }));
            }
            self.relies_on_member_id = false;
            self.hand_over();
        }
        let reply = match call {
            Call::FindCoordinator => Reply::Coordinator(self.coordinator),
            _ => self.group.handle(call),
        };
        match (call, &reply) {
            (Call::Commit(request), Reply::Committed(response)) => self.commit(request, response, &traits.lowers),
            (_, Reply::Heartbeat(_) | Reply::Joined(_) | Reply::Left(_)) => self.report(call),
            (_, Reply::Offsets(response)) => {
                for one in response.partitions.iter().filter(|one| one.error == ErrorCode::None) {
                    if let Ok(partition) = one.partition.partition.try_into() {
                        self.ledger(partition).offer(one.offset);
                    }
                }
            }
            _ => {}
        }
        reply
    }

    fn commit(&mut self, request: &OffsetCommitRequest, response: &CommitResponse, lowers: &Partitions) {
        for (one, (.., error)) in request.partitions.iter().zip(&response.partitions) {
            if let (Ok(partition), ErrorCode::None) = (one.partition.try_into(), error) {
                if one.offset > self.ledger(partition).committed {
                    self.progress.note_progress();
                }
                // The client is not to blame if a later commit overtook this one while the scenario held it.
                let may_fall = self.plan.allows_repeats || !lowers.contains(&partition);
                let is_releasing = self.knows_of_rebalance || self.application.as_ref().is_some_and(|it| it.is_closing);
                let fall = (!may_fall).then_some(if is_releasing { Harm::FallInRelease } else { Harm::Fall });
                if let Some(reason) = self.doubt_answers(partition, one.offset) {
                    self.finish(End::not_reached(reason));
                }
                let result = self.ledger(partition).commit(one.offset, one.leader_epoch, fall);
                self.judge(result);
            }
        }
    }

    /// The coordinator has accepted a heartbeat, a join or a leave.
    fn report(&mut self, call: &Call) {
        self.reported = call.owned().unwrap_or_else(|| self.reported.clone());
        self.relies_on_member_id = call.is_heartbeat();
        let client = if call.is_leave() { None } else { self.group.client() };
        let (assigned, pending) = client.map_or_default(|client| (client.assigned, client.pending));
        // On a loaded machine, the poll interval can expire before the application has printed its record.
        let is_closing = self.application.as_ref().is_some_and(|it| it.is_closing);
        let owns_some = self.ledgers.values().any(|ledger| !ledger.is_released());
        if call.is_leave() && owns_some && self.scenario.max_poll_ms.is_some() && !is_closing {
            let is_provoked = std::mem::take(&mut self.may_time_out) || self.is_busy();
            if !is_provoked {
                self.finish(End::not_reached("the client left the group although the application was not kept busy"));
            }
        }
        // A client that exceeds its poll interval leaves in the middle of a record.
        if call.is_leave() && self.is_busy() {
            self.excuses.note_fault();
        }
        let must_commit =
            !(self.excuses.may_omit_commit || self.plan.allows_repeats || self.is_busy() || self.traps.is_holding());
        for (partition, ledger) in &mut self.ledgers {
            let was_owned = !ledger.is_released();
            match (self.reported.contains(partition), call.is_heartbeat()) {
                (true, _) => ledger.claim(),
                // Only a heartbeat that has the field can end a revocation.
                (false, true) if pending.contains(partition) => {}
                (false, true) => ledger.omit(),
                (false, false) => ledger.release(),
            }
            if was_owned && ledger.is_released() && must_commit {
                ledger.require_commit(self.is_pool);
            }
            if assigned.contains(partition) {
                ledger.grant();
            }
        }
        if call.is_join() {
            self.check_settings(call);
        }
    }

    /// Ends a scenario that needs a protocol or setting that the client does not use.
    fn check_settings(&mut self, join: &Call) {
        let (instance_id, rebalance_timeout_ms) = match join {
            Call::Heartbeat(request) => (&request.instance_id, request.rebalance_timeout_ms),
            Call::Join(request) => (&request.instance_id, request.rebalance_timeout_ms),
            _ => unreachable!("only these requests join"),
        };
        if let Some(application) = self.application.as_mut().filter(|it| !it.has_joined) {
            application.has_joined = true;
            // The time that a restart took counts against `--start-timeout`, and not towards a stall.
            self.progress.note_progress();
        }
        if let Some(end) = super::skip_for(&self.scenario, self.group.protocol()) {
            self.finish(end);
        } else if self.scenario.static_member && instance_id.is_none() {
            self.finish(End::not_reached("the program does not use $INSTANCE as its instance id"));
        } else if self.scenario.max_poll_ms.is_some_and(|interval_ms| rebalance_timeout_ms != i32::from(interval_ms)) {
            self.finish(End::not_reached("the program does not use $MAX_POLL_MS as its poll interval"));
        }
    }

    /// The response is about to be sent, so the client can know its content.
    pub(super) fn deliver(&mut self, call: &Call, traits: &Traits, reply: &Reply) {
        self.tenure.deliver(call, reply);
        if let Some(assigned) = reply.assignment() {
            let current = self.group.client().map_or_default(|client| client.assigned);
            for (_, ledger) in
                self.ledgers.iter_mut().filter(|(one, _)| !assigned.contains(one) && !current.contains(one))
            {
                self.knows_of_rebalance |= !ledger.is_released();
                ledger.withdraw();
            }
        }
        let error = reply.error();
        let is_fenced = matches!(
            error,
            Some(ErrorCode::UnknownMemberId | ErrorCode::FencedMemberEpoch | ErrorCode::IllegalGeneration)
        );
        self.knows_of_rebalance |= error == Some(ErrorCode::RebalanceInProgress);
        self.relies_on_member_id &= !is_fenced;
        if error.is_some() {
            self.excuses.note_error(call, is_fenced, self.group.client().as_ref());
        }
        if call.is_heartbeat() {
            // A busy application may hold records that the client can no longer take back.
            self.fenced_heartbeats = if is_fenced && !self.is_busy() { self.fenced_heartbeats + 1 } else { 0 };
            // Heartbeats with an unknown id say nothing about the partitions of a later membership.
            let is_about_latest = self.group.client().is_none() || error == Some(ErrorCode::FencedMemberEpoch);
            if self.fenced_heartbeats >= FENCED_HEARTBEATS_LIMIT && is_about_latest {
                self.ledgers.values_mut().for_each(Ledger::release);
            }
        }
        if call.is_join() && error.is_none() {
            self.fenced_heartbeats = 0;
        }
        if let (Some(race), Some(error)) = (self.scenario.reached_if, error) {
            self.progress.has_raced |= traits.kinds.contains(&race.request) && error.name() == race.error.to_string();
        }
        if error == Some(ErrorCode::UnreleasedInstanceId) {
            self.finish(End::not_reached(
                "Kafka rejects a static member that repeats its join (docs/protocols/fencing.md 7)",
            ));
        }
    }
}

fn offsets(request: &OffsetCommitRequest) -> impl Iterator<Item = (Partition, i64)> {
    request.partitions.iter().filter_map(|one| Some((one.partition.try_into().ok()?, one.offset)))
}
