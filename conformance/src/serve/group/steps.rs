//! Plays a scenario's steps, and decides when a wait has lasted too long.
//!
//! A slow machine must not look like a stalled client. So a stall is counted in the client's own heartbeats since its
//! last progress, and time alone decides only if it sends none. A fixed wait only gives a client the chance to break a
//! rule: load can hide a bug there, but cannot invent one.

use std::collections::VecDeque;
use std::time::Duration;

use super::application::Application;
use super::excuses::Excuses;
use super::history::list;
use super::ledger::range;
use super::rules::{End, Harm, Violation};
use super::stage::Stage;
use super::traps::Message;
use crate::scenarios::{Condition, Partition, RequestKind, Scenario, Step};
use crate::serve::Options;
use crate::serve::clock::Moment;
use crate::targets::FaultKind;

/// The length of an `allow` step.
const CHANCE: Duration = Duration::from_millis(1500);
const STALL_HEARTBEATS: usize = 60;
/// The share of `--step-timeout` that a scenario waits for something that a correct client may never do.
const HOPE_SHARE: f64 = 0.4;
/// A client without progress gets one more record after this time. It shows whether the client has skipped the others,
/// or still reads a partition that it has released.
const PROBE_DELAY: Duration = Duration::from_secs(2);
/// A client that has not committed gets another record this often. Some commit only when they get the next one.
const FEED_INTERVAL: Duration = Duration::from_secs(1);

/// A step, or one part of a step that waits more than once.
#[derive(Clone, Debug)]
enum Action {
    Step(Step),
    Join,
    /// Waits until the application has received every record of the target.
    ReadAll,
    /// Appends a record to each partition of the target.
    Feed,
    /// Waits until the target's commits have reached the current ends.
    CommitAll,
    CommitUpTo(Vec<(Partition, i64)>),
    /// Waits until the application is busy.
    Trap(Partition),
    /// Undoes whatever the scenario has left in place.
    TidyUp,
}

pub(super) struct Progress {
    /// The remaining actions, each with the number of its step.
    actions: VecDeque<(usize, Action)>,
    steps: usize,
    started: Moment,
    fed: Moment,
    /// When the current wait started, or the client last came closer to its end.
    progressed: Moment,
    is_probed: bool,
    heartbeats: usize,
    last_heartbeat: Moment,
    start_timeout: Duration,
    step_timeout: Duration,
    /// The first reason why the scenario did not test what it is about.
    missed: Option<String>,
    /// The request that did not come in time, although nothing kept the client from sending it.
    overdue: Option<RequestKind>,
    pub(super) has_raced: bool,
    /// Asks the thread that runs the scenario to start the program.
    pub(super) needs_start: bool,
}

impl Progress {
    pub(super) fn new(scenario: &Scenario, options: &Options<'_>) -> Self {
        let settle = Action::Step(Step::Settle(Partition::initial()));
        let (steps, now) = (scenario.steps.len(), Moment::now());
        let start = [(0, Action::Join), (0, settle.clone())];
        let middle = (1..).zip(scenario.steps.iter().cloned().map(Action::Step));
        Self {
            actions: start.into_iter().chain(middle).chain([(steps, Action::TidyUp), (steps, settle)]).collect(),
            steps,
            started: now,
            fed: now,
            progressed: now,
            is_probed: false,
            heartbeats: 0,
            last_heartbeat: now,
            start_timeout: options.start_timeout,
            step_timeout: options.step_timeout,
            missed: None,
            overdue: None,
            has_raced: false,
            needs_start: true,
        }
    }

    pub(super) fn count_heartbeat(&mut self) {
        (self.heartbeats, self.last_heartbeat) = (self.heartbeats + 1, Moment::now());
    }

    pub(super) fn start_waiting(&mut self) {
        let now = Moment::now();
        (self.started, self.fed, self.is_probed) = (now, now, false);
        self.note_progress();
    }

    pub(super) fn note_progress(&mut self) {
        let now = Moment::now();
        (self.progressed, self.last_heartbeat, self.heartbeats) = (now, now, 0);
    }

    /// The application has got a new record. That is no progress while new records only remind the client to commit.
    pub(super) fn note_record(&mut self) {
        if !matches!(self.actions.front(), Some((_, Action::CommitUpTo(_)))) {
            self.note_progress();
        }
    }

    fn is_start_overdue(&self) -> bool {
        self.progressed.elapsed() > self.start_timeout
    }

    fn is_silent(&self) -> bool {
        self.last_heartbeat.elapsed() > self.step_timeout
    }

    fn has_lasted(&self, share: f64) -> bool {
        self.progressed.elapsed() > self.step_timeout.mul_f64(share)
    }

    /// The heartbeats must also take some time, because a client may retry them without a pause.
    fn has_waited(&self, share: f64) -> bool {
        (self.heartbeats >= STALL_HEARTBEATS && self.has_lasted(share)) || self.is_silent()
    }
}

/// The state of an action after an attempt.
enum Status {
    Done,
    /// The action continues with these.
    Becomes(Vec<Action>),
    Waits,
    /// The client still has to do this. If it never does, it has stalled.
    Due(Option<Partition>, String),
    /// The scenario needs this, but a correct client may never do it. The string is the reason for "not reached".
    Hoped(String),
    /// The scenario needs this request, and a client that sends such requests at all has reason to send one now.
    Awaited(RequestKind),
    /// The scenario requires this. The string says what the client has omitted.
    Required(String),
}

impl Stage {
    /// Plays actions until one has to wait.
    pub(super) fn advance(&mut self) {
        while self.end.is_none() && !self.progress.needs_start {
            let Some((step, action)) = self.progress.actions.pop_front() else { return self.conclude() };
            self.history.step = step;
            let is_starting = !self.running().has_joined && !self.progress.is_start_overdue();
            let next = match self.attempt(&action) {
                Status::Done => Vec::new(),
                Status::Becomes(actions) => actions,
                Status::Due(..) | Status::Hoped(_) | Status::Awaited(_) | Status::Required(_) if is_starting => {
                    return self.progress.actions.push_front((step, action));
                }
                Status::Due(partition, duty) if self.progress.has_waited(1.0) => {
                    self.stall(partition, &duty);
                    Vec::new()
                }
                // Some clients send no heartbeats while the application is busy.
                Status::Hoped(reason)
                    if self.progress.has_waited(HOPE_SHARE)
                        || (self.is_busy() && self.progress.has_lasted(HOPE_SHARE)) =>
                {
                    self.skip_to_the_end(reason);
                    Vec::new()
                }
                Status::Awaited(kind)
                    if self.progress.has_waited(if self.traps.seen.contains(&kind) { 1.0 } else { HOPE_SHARE }) =>
                {
                    self.progress.overdue = Some(kind);
                    self.skip_to_the_end(never_sent(kind));
                    Vec::new()
                }
                Status::Required(detail) if self.progress.has_waited(1.0) => {
                    self.finish(End::Failed(Violation { harm: Harm::Omission, partition: None, detail }));
                    Vec::new()
                }
                Status::Due(partition, _) => {
                    self.probe(partition);
                    return self.progress.actions.push_front((step, action));
                }
                Status::Waits | Status::Hoped(_) | Status::Awaited(_) | Status::Required(_) => {
                    return self.progress.actions.push_front((step, action));
                }
            };
            for action in next.into_iter().rev() {
                self.progress.actions.push_front((step, action));
            }
            self.progress.start_waiting();
        }
    }

    /// Without a `partition`, probes those that the client should own and has released.
    fn probe(&mut self, partition: Option<Partition>) {
        if !self.progress.is_probed && self.progress.progressed.elapsed() > PROBE_DELAY {
            self.progress.is_probed = true;
            for one in self.group.target().clone() {
                if partition.map_or(self.ledgers[&one].is_released(), |partition| partition == one) {
                    self.ledger(one).log.append(1);
                }
            }
        }
    }

    fn conclude(&mut self) {
        self.check_commits();
        if let Some(kind) = self.progress.overdue.filter(|kind| self.traps.seen.contains(kind)) {
            return self
                .finish(End::Lost(format!("the client's next {kind} request did not come within --step-timeout")));
        }
        let race = if self.progress.has_raced { None } else { self.scenario.reached_if };
        let race = race.map(|race| format!("no {} request got {}", race.request, race.error));
        let unused = self.traps.pending_fault().or(self.traps.unused_hold);
        let missed = self.progress.missed.take().or(race).or(unused.map(never_sent));
        self.finish(missed.map_or(End::Passed, |reason| End::not_reached(&reason)));
    }

    /// The final `settle` still runs, because a stall may be the reason why the client never did what was hoped.
    fn skip_to_the_end(&mut self, reason: String) {
        self.progress.missed.get_or_insert(reason);
        let actions = [Action::TidyUp, Action::Step(Step::Settle(Partition::initial()))];
        self.progress.actions = actions.map(|action| (self.progress.steps, action)).into();
    }

    fn stall(&mut self, partition: Option<Partition>, duty: &str) {
        if self.is_busy() || self.traps.obstruct() || self.ledgers.values().any(|ledger| ledger.is_staged) {
            return self.skip_to_the_end(format!("the scenario itself kept the client waiting, and it never {duty}"));
        }
        let explained = partition.and_then(|partition| self.ledgers[&partition].explain_stall());
        let stall = Violation { harm: Harm::Stall, partition, detail: format!("the client never {duty}") };
        self.finish(End::Failed(explained.unwrap_or(stall)));
    }

    fn running(&mut self) -> &mut Application {
        self.application.as_mut().expect("no action is attempted during a start")
    }

    fn attempt(&mut self, action: &Action) -> Status {
        let target = self.group.target().clone();
        match action {
            Action::Step(step) => self.step(step),
            Action::Join if self.running().has_joined => Status::Done,
            Action::Join => {
                self.excuses.note_rebalance(None);
                let limit = self.progress.start_timeout;
                if self.progress.is_start_overdue() {
                    let message =
                        format!("the program did not join $GROUP within {} s (--start-timeout)", limit.as_secs_f64());
                    let fault = self.running().fault(FaultKind::NotStarted, &message);
                    self.finish(End::Broken(fault));
                }
                Status::Waits
            }
            Action::ReadAll => {
                let unread = target.into_iter().find(|one| !self.ledgers[one].has_read_all());
                unread.map_or(Status::Done, |partition| self.reading(partition))
            }
            Action::Feed => {
                for partition in target {
                    self.ledger(partition).log.append(1);
                }
                Status::Done
            }
            Action::CommitAll => {
                let ends = target.into_iter().map(|partition| (partition, self.ledgers[&partition].log.end()));
                Status::Becomes(vec![Action::CommitUpTo(ends.collect()), Action::ReadAll])
            }
            Action::CommitUpTo(ends) => {
                let Some(&(partition, end)) = ends.iter().find(|(one, end)| self.ledgers[one].committed < *end) else {
                    let is_obstructed = self.traps.obstruct();
                    if !is_obstructed {
                        self.excuses = Excuses::NONE;
                    }
                    self.knows_of_rebalance &= is_obstructed;
                    return Status::Done;
                };
                let has_read_all = self.ledgers[&partition].has_read_all();
                if has_read_all && self.progress.fed.elapsed() > FEED_INTERVAL {
                    self.progress.fed = Moment::now();
                    self.ledger(partition).log.append(1);
                }
                Status::Due(Some(partition), format!("committed {partition} offset {end}"))
            }
            Action::Trap(_) if self.is_busy() => Status::Done,
            Action::Trap(partition) if target.contains(partition) => self.reading(*partition),
            Action::Trap(partition) => Status::Hoped(format!("the client does not own {partition}")),
            Action::TidyUp => {
                self.traps.deliver_all();
                self.running().trap = None;
                let has_transaction = self.ledgers.values().any(|ledger| ledger.is_staged);
                let last = if self.running().is_closing { Step::Restart } else { Step::Resume };
                let steps = [Step::Recover, last].into_iter().chain(has_transaction.then_some(Step::CommitTransaction));
                Status::Becomes(steps.map(Action::Step).collect())
            }
        }
    }

    fn reading(&self, partition: Partition) -> Status {
        let ledger = &self.ledgers[&partition];
        Status::Due(Some(partition), format!("delivered {partition} {}", range(ledger.next(), ledger.log.end())))
    }

    fn step(&mut self, step: &Step) -> Status {
        match *step {
            Step::Assign(ref target) => {
                self.history.add([], "the assignor", format!("gives the client {}", list(target)));
                self.excuses.note_rebalance(self.group.client().as_ref());
                self.group.assign(target.clone());
                self.hand_over();
            }
            Step::Settle(ref target) => {
                let assign = (target != self.group.target()).then(|| Step::Assign(target.clone()));
                let steps = assign.into_iter().chain([Step::Await(Condition::Stable)]).map(Action::Step);
                let rest = [Action::ReadAll, Action::Feed, Action::ReadAll, Action::CommitAll];
                return Status::Becomes(steps.chain(rest).collect());
            }
            Step::Produce(ref produce) => {
                let ledger = self.ledger(produce.partition);
                ledger.produced_at = ledger.log.end();
                ledger.log.produce(produce);
            }
            Step::Busy(partition) => {
                self.resume();
                // The application may exceed its poll interval, after which the client cannot commit.
                self.may_time_out = self.scenario.max_poll_ms.is_some();
                if self.may_time_out {
                    self.excuses.note_fault();
                }
                let ledger = self.ledger(partition);
                let slow = ledger.next_from(ledger.produced_at);
                // A pool may have taken all these records already.
                if slow == ledger.log.end() {
                    ledger.log.append(1);
                }
                self.running().trap = Some((partition, slow));
                return Status::Becomes(vec![Action::Trap(partition)]);
            }
            Step::Resume => {
                self.running().is_closing = false;
                if self.is_busy() {
                    self.history.add([], "the application", "finishes its slow record".to_owned());
                }
                self.resume();
            }
            Step::Close => {
                self.history.add([], "the application", "closes the consumer".to_owned());
                self.running().close();
                self.resume();
            }
            Step::Restart => {
                self.history.add([], "the application", "restarts".to_owned());
                self.traps.deliver_all();
                self.progress.needs_start = true;
                return Status::Becomes(vec![Action::Join]);
            }
            Step::Remove => {
                self.history.add([], "the coordinator", "expires the client's session".to_owned());
                self.excuses.note_fault();
                self.tenure.end();
                self.group.remove_client();
                self.hand_over();
            }
            Step::Elect => {
                self.history.add([], "the controller", "raises the leader epoch".to_owned());
                self.ledgers.values_mut().for_each(|ledger| ledger.log.elect());
            }
            Step::Compact => self.compact(),
            Step::MoveCoordinator => self.move_coordinator(),
            Step::HoldRequest(selector) => self.traps.hold(selector, Message::Request),
            Step::HoldResponse(selector) => self.traps.hold(selector, Message::Response),
            Step::Deliver(kind) => self.traps.deliver(kind),
            Step::Fault(fault) => self.traps.add_fault(fault),
            Step::Recover => {
                self.progress.missed = self.progress.missed.take().or(self.traps.recover().map(never_sent));
            }
            Step::BeginTransaction(partition) => return self.begin_transaction(partition),
            Step::CommitTransaction => {
                self.history.add([], "the other member", "commits its transaction".to_owned());
                self.group.commit_transaction();
                self.ledgers.values_mut().for_each(|ledger| ledger.is_staged = false);
            }
            Step::Await(condition) => return self.check(condition),
            Step::Require(condition) => return self.require(condition),
            Step::Allow(condition) if matches!(self.check(condition), Status::Done) => {}
            Step::Allow(_) => return self.pause(CHANCE),
            Step::Pause(duration_ms) => return self.pause(Duration::from_millis(duration_ms.into())),
            Step::Repeat { .. } => unreachable!("the reader writes out every `repeat`"),
        }
        Status::Done
    }

    fn pause(&self, duration: Duration) -> Status {
        if self.progress.started.elapsed() < duration { Status::Waits } else { Status::Done }
    }

    fn begin_transaction(&mut self, partition: Partition) -> Status {
        if !self.group.owned_by_other().contains(&partition) || !self.ledger(partition).is_released() {
            return Status::Hoped(format!("the other member does not own {partition}"));
        }
        let offset = self.ledger(partition).hand_over();
        self.ledger(partition).is_staged = true;
        self.group.commit_in_transaction(partition, offset);
        self.history.add([partition], "the other member", format!("adds {partition} offset {offset} to a transaction"));
        Status::Done
    }

    fn awaiting(&self, kind: RequestKind) -> Status {
        let has_uncommitted =
            self.ledgers.values().any(|ledger| !ledger.is_released() && ledger.committed < ledger.next());
        if self.is_busy() || self.traps.obstruct() || kind == RequestKind::Commit && !has_uncommitted {
            return Status::Hoped(never_sent(kind));
        }
        Status::Awaited(kind)
    }

    /// What a scenario only hopes for in `await` is a duty here.
    fn require(&mut self, condition: Condition) -> Status {
        let is_closing = self.running().is_closing && self.running().exit_status().is_none();
        match self.check(condition) {
            Status::Hoped(_) | Status::Awaited(_) if is_closing && condition != Condition::Exited => {
                Status::Hoped("the program does not exit after the line `close`".to_owned())
            }
            Status::Hoped(omission) => Status::Required(omission),
            Status::Awaited(kind) => Status::Required(never_sent(kind)),
            other => other,
        }
    }

    fn check(&mut self, condition: Condition) -> Status {
        let (client, target) = (self.group.client(), self.group.target().clone());
        let owns =
            |one| client.as_ref().is_some_and(|client| client.assigned.contains(&one) || client.pending.contains(&one));
        let is_member = client.as_ref().is_some_and(|client| !client.is_away);
        let unreached = || Status::Due(None, format!("reached the assignment {}", list(&target)));
        match condition {
            Condition::Stable if client.as_ref().is_some_and(|it| it.is_stable && it.assigned == target) => {
                Status::Done
            }
            Condition::Stable => unreached(),
            Condition::Read => self.attempt(&Action::ReadAll),
            Condition::Granted(partition) if owns(partition) => Status::Done,
            Condition::Released(partition) if !owns(partition) => Status::Done,
            Condition::Granted(partition) if target.contains(&partition) => unreached(),
            Condition::Released(partition) if !target.contains(&partition) => unreached(),
            Condition::Granted(partition) | Condition::Released(partition) => {
                Status::Hoped(format!("the scenario does not move {partition}"))
            }
            Condition::Held(kind) if self.traps.has_caught(kind) => Status::Done,
            Condition::Held(kind) => self.awaiting(kind),
            Condition::Faults => self.traps.pending_fault().map_or(Status::Done, |kind| self.awaiting(kind)),
            Condition::Left if is_member => Status::Hoped("the client did not leave the group".to_owned()),
            Condition::Left => Status::Done,
            Condition::Exited if self.running().exit_status().is_some() => Status::Done,
            // A program that ignores `close` keeps sending heartbeats.
            Condition::Exited if self.progress.is_silent() => Status::Due(None, "finished closing".to_owned()),
            Condition::Exited => Status::Hoped("the program does not exit after the line `close`".to_owned()),
        }
    }
}

fn never_sent(kind: RequestKind) -> String {
    format!("the client sent no {kind} request at that point")
}
