//! One play of a history: the requests to the driver, and the judgement of each state that a replica shows.
//!
//! `guards` says which steps can run. `controller` has the elections, the ISR and the restarts, and `network` the messages.

use std::collections::BTreeSet;
use std::num::NonZeroU16;

use fencepost_fixtures::TraceId;
use fencepost_fixtures::json;
use fencepost_fixtures::names::RecordName;
use fencepost_fixtures::replication::{Acks, Answer, Configure, LogRecord, NoFields, Operation, Produce, Replication};
use serde_json::{Value, json};

use super::controller::Controller;
use super::history::{self, Replica, Step};
use super::network::Network;
use super::record::{Record, Seen};
use super::{ACKNOWLEDGED, CONVERGE, Faults, READABLE};
use crate::assessment::promises::Breach;
use crate::assessment::situations::LOST_IN_RESTART;
use crate::judges::replicas::LOST_ACK;
use crate::judges::{End, History, INTERNAL_ERROR, Judge as _, Observed, Stage, file};
use crate::protocols::replayable::Replayable as _;
use crate::protocols::replication::phrases;
use crate::replay::replayer::is_internal_error;
use crate::targets::{Action, Answered, CommitRule, Fault, Feature, Input, Place, Ready, Reset, Target};

/// The exchanges that a follower gets to catch up, besides two for each record and each election of the history.
const SPARE_ROUNDS: usize = 20;

/// The reason why a history ends early.
pub(super) enum Stop {
    /// A breach, a skipped restart or an outdated checkpoint has left the replicas' state unknown.
    Over,
    Fault(Fault),
}

/// What one play has shown. A breach's promise is not final yet, because a stale message may have caused it.
pub(super) struct Outcome {
    pub(super) played: Observed,
    /// Only the first breach of each harm has its events.
    pub(super) breaches: Vec<Breach>,
    /// The number of breaches before a replica received a message of another epoch.
    pub(super) before_stale_message: usize,
    /// True if B had the log of A after the last step.
    has_b_caught_up: bool,
}

pub(super) struct Play<'a> {
    target: Box<dyn Target<Replication> + 'a>,
    id: TraceId,
    configure: Configure,
    /// The features of the history.
    pub(super) features: BTreeSet<Feature>,
    /// The promise for which the history is shrunk, or was saved.
    pub(super) focus: Option<&'static str>,
    pub(super) controller: Controller,
    pub(super) network: Network,
    pub(super) record: Record,
    pub(super) rounds: usize,
    /// See [`fetches_at_once`].
    pub(super) fetches_at_once: bool,
    written: usize,
    /// The epoch and the high watermark that a leader has shown last.
    latest_offset: Option<(i32, i64)>,
    /// One line for each thing that has happened.
    pub(super) events: Vec<String>,
    /// The steps that have run, each with the number of events before it.
    steps: Vec<(usize, Step)>,
    /// The number of events before the judge's own steps.
    faults_end_at: Option<usize>,
    pub(super) played: Observed,
    breaches: Vec<Breach>,
    before_stale_message: usize,
}

/// Plays the history, and then lets the logs converge. With `drops_stale`, no message crosses into another epoch.
pub(super) fn play(history: &mut History<Step>, stage: &mut Stage<'_>, drops_stale: bool) -> Result<Outcome, Fault> {
    let loses_power = history.steps.iter().any(|step| matches!(step, Step::PowerLoss { .. }));
    let fetches_at_once = loses_power && history.features.contains(&Feature::PowerLoss) && fetches_at_once(stage)?;
    play_with(history, stage, drops_stale, fetches_at_once)
}

/// True if a follower's first request after a power loss tells its leader how many records it has left. A design like
/// KIP-101 first asks where to truncate, and the network cannot tell that request from a fetch.
fn fetches_at_once(stage: &mut Stage<'_>) -> Result<bool, Fault> {
    use Replica::{A, B};
    if let Some(known) = stage.venue.fetches_at_once.get() {
        return Ok(*known);
    }
    let copied = [Step::elect(A), Step::WRITE, Step::WRITE, Step::CatchUp(B)];
    let lost = [Step::PowerLoss { replica: B, loses: 1 }, Step::Learn(A), Step::Learn(B), Step::exchange(B, None)];
    let outcome = play_with(&mut history::of([copied, lost].concat()), stage, false, false)?;
    Ok(*stage.venue.fetches_at_once.get_or_init(|| outcome.has_b_caught_up))
}

fn play_with(
    history: &mut History<Step>,
    stage: &mut Stage<'_>,
    drops_stale: bool,
    fetches_at_once: bool,
) -> Result<Outcome, Fault> {
    let entries = history.steps.iter().map(|step| match step {
        Step::Write { records, .. } => usize::from(*records),
        Step::Elect { .. } | Step::Restart(_) | Step::Crash(_) | Step::PowerLoss { .. } => 1,
        _ => 0,
    });
    let rounds = SPARE_ROUNDS + 2 * entries.sum::<usize>();
    let controller = Controller::new(stage.venue.hello);
    let is_unclean = controller.rule == CommitRule::Isr;
    let configure = json!({"brokers": controller.replicas, "min_isr": 1, "unclean_election": is_unclean});
    let configure = json::from_value(&configure).expect("a valid configuration");
    let configure =
        Configure { convergence_rounds: NonZeroU16::new(rounds.try_into().unwrap_or(u16::MAX)), ..configure };
    let id = "replication/faults/history".parse().expect("a valid id");
    let mut target = stage.target.replication().ok_or_else(|| Fault::broken("the target has no replicas"))?;
    if let Ready::Skipped(why) =
        target.reset(&Reset { trace: &id, configure: &configure, settings: stage.venue.settings })?
    {
        let played = Observed { end: End::Refused(why), ..Observed::default() };
        return Ok(Outcome { played, breaches: Vec::new(), before_stale_message: 0, has_b_caught_up: false });
    }
    let mut play = Play {
        target,
        id,
        configure,
        features: history.features.iter().chain(Faults::FEATURES).copied().collect(),
        focus: stage.progress.focus,
        controller,
        network: Network::new(history.features.contains(&Feature::LateResponses), drops_stale),
        record: Record::default(),
        rounds,
        fetches_at_once,
        written: 0,
        latest_offset: None,
        events: Vec::new(),
        steps: Vec::new(),
        faults_end_at: None,
        played: Observed::default(),
        breaches: Vec::new(),
        before_stale_message: 0,
    };
    let end = play.all(history);
    let has_b_caught_up = play.record.seen(Replica::B).log == play.record.seen(Replica::A).log;
    match end.and_then(|()| play.end_faults()) {
        Ok(()) => {}
        Err(Stop::Over) => {
            play.played.end = End::Early;
            play.played.unjudged = history.steps_left();
        }
        Err(Stop::Fault(fault)) => return Err(fault),
    }
    Ok(Outcome {
        played: play.played,
        breaches: play.breaches,
        before_stale_message: play.before_stale_message,
        has_b_caught_up,
    })
}

impl Play<'_> {
    fn all(&mut self, history: &mut History<Step>) -> Result<(), Stop> {
        while let Some(step) = history.begin_step() {
            if let Some(obstacle) = self.obstacle(&step) {
                history.note_idle(obstacle);
                continue;
            }
            self.steps.push((self.events.len(), step.clone()));
            self.step(&step)?;
        }
        Ok(())
    }

    fn step(&mut self, step: &Step) -> Result<(), Stop> {
        match *step {
            Step::Elect { leader, ref without, late } => self.elect(leader, without, late),
            Step::Learn(replica) => self.learn(replica),
            Step::LearnNext(replica) => self.learn_next(replica),
            Step::Write { at, records } => self.write(at, records),
            Step::Exchange { follower, with, delay, duplicate } => self.exchange(follower, with, delay, duplicate),
            Step::CatchUp(follower) => self.catch_up(follower),
            Step::Deliver(message) => self.deliver(message, false),
            Step::Repeat(message) => self.deliver(message, true),
            Step::Drop(message) => {
                self.drop_message(message);
                Ok(())
            }
            Step::DeliverAll {} => self.deliver_all(),
            Step::Shrink(follower) => {
                self.shrink(follower);
                Ok(())
            }
            Step::Expand(follower) => self.expand(follower),
            Step::Restart(replica) => self.restart(replica, &Operation::Stop(NoFields {}), 0),
            Step::Crash(replica) => self.restart(replica, &Operation::Crash(NoFields {}), 0),
            Step::PowerLoss { replica, loses } => self.restart(replica, &Operation::Crash(NoFields {}), loses),
        }
    }

    /// The messages that are still in flight arrive last, when they can do the most harm.
    fn end_faults(&mut self) -> Result<(), Stop> {
        self.faults_end_at = Some(self.events.len());
        let Some(leader) = self.controller.leader() else { return Ok(()) };
        self.learn(leader)?;
        // Raft's leader commits nothing until it has a record of its own epoch. One that has must not need a further write.
        let (seen, epoch) = (self.record.seen(leader), self.controller.epoch_of(leader));
        if seen.log.last().is_some_and(|last| Some(last.1) == epoch && last.0 >= seen.high_watermark) {
            self.converge_without_needless(leader)?;
            self.converge(leader)?;
        }
        self.write(None, 1)?;
        self.converge_without_needless(leader)?;
        self.converge(leader)?;
        self.deliver_all()?;
        let logs = || self.controller.replicas.iter().map(|replica| &self.record.seen(*replica).log);
        if logs().any(|log| *log != self.record.seen(leader).log) {
            self.converge(leader)?;
        }
        self.played.count(CONVERGE);
        Ok(())
    }

    fn converge(&mut self, leader: Replica) -> Result<(), Stop> {
        let followers: Vec<_> = self.controller.replicas.iter().copied().filter(|it| *it != leader).collect();
        if !self.acknowledges_with(leader, &followers)? {
            let message = format!("the high watermark of {leader} stays below records that every replica has");
            self.breach(CONVERGE, "the leader never acknowledges a record", None, message);
        }
        Ok(())
    }

    /// A follower that the commit rule does not need may be down for good, so the leader must acknowledge without it.
    fn converge_without_needless(&mut self, leader: Replica) -> Result<(), Stop> {
        let needless = self.controller.needless_followers();
        let Some(&first) = needless.first() else { return Ok(()) };
        for &follower in &needless {
            self.send_in_vain(leader, follower)?;
        }
        let needed: Vec<_> =
            self.controller.replicas.difference(&needless).copied().filter(|it| *it != leader).collect();
        if !self.acknowledges_with(leader, &needed)? {
            let message = format!("the high watermark of {leader} does not rise while {first} is away");
            self.breach(CONVERGE, "the leader waits for a follower that it does not need", None, message);
        }
        Ok(())
    }

    /// Lets these followers replicate without faults. Returns true if the leader then acknowledges its whole log.
    fn acknowledges_with(&mut self, leader: Replica, followers: &[Replica]) -> Result<bool, Stop> {
        followers.iter().try_for_each(|follower| self.catch_up(*follower))?;
        let is_acknowledged = |play: &Self| play.record.seen(leader).high_watermark >= play.record.seen(leader).end();
        self.exchange_until(followers, is_acknowledged)
    }

    fn write(&mut self, at: Option<Replica>, count: u8) -> Result<(), Stop> {
        let at = at.or(self.controller.leader()).expect("there is a leader");
        let id = format!("w{}", self.written).parse().expect("a valid name");
        let name = |number| format!("{at}{number}").to_lowercase().parse().expect("a valid name");
        let records: Vec<RecordName> = (self.written..).take(count.into()).map(name).collect();
        self.written += records.len();
        let before = self.record.seen(at).clone();
        let epoch = self.controller.epoch_of(at).expect("a leader has an epoch");
        let appended = (before.end()..).zip(&records).map(|(offset, name)| LogRecord(offset, epoch, name.clone()));
        let expected: Vec<_> = before.log.iter().cloned().chain(appended).collect();
        self.perform(at, &Operation::Produce(Produce { id, records, acks: Acks::Leader }))?;
        // A former leader may know from a message that it has been replaced.
        if self.controller.is_current(at) && self.record.seen(at).log != expected {
            let message = format!("after a write, the log of the leader {at} is not {}", phrases::log(&expected));
            self.breach(CONVERGE, "the leader does not append a record", None, message);
            return Err(Stop::Over);
        }
        Ok(())
    }

    /// Sends an operation whose response does not show the replica, and then judges that replica.
    pub(super) fn perform(&mut self, at: Replica, operation: &Operation) -> Result<(), Stop> {
        self.events.push(format!("{at}: {}", phrases::operation(operation)));
        self.request(at, operation)?;
        self.inspect(at)
    }

    pub(super) fn inspect(&mut self, at: Replica) -> Result<(), Stop> {
        self.observe(at, &Operation::Inspect(NoFields {})).map(drop)
    }

    /// Sends an operation whose response shows the replica, and judges it. Returns the message that the replica sends.
    pub(super) fn observe(&mut self, at: Replica, operation: &Operation) -> Result<Option<Value>, Stop> {
        let answer = match self.request(at, operation)? {
            Answered::Answer(answer) => answer,
            // A replica may reject a message, and then has nothing to send.
            Answered::Error(_) if !matches!(operation, Operation::Inspect(_)) => {
                return self.inspect(at).map(|()| None);
            }
            _ => Answer::default(),
        };
        let (Some(log), Some(high_watermark)) = (answer.records, answer.high_watermark) else {
            let message = format!("the response to `{}` needs `records` and `high_watermark`", operation.name());
            return Err(Stop::Fault(Fault::broken(message)));
        };
        let seen = Seen { log, high_watermark };
        if self.controller.has_just_started_after_unclean_election(at) && self.record.is_outdated_checkpoint(at, &seen)
        {
            return Err(Stop::Over);
        }
        if seen != *self.record.seen(at) {
            self.events.push(format!("  {at} has {}", describe(&seen)));
            self.record.note(at, seen);
            self.judge_replica(at);
        }
        Ok(answer.message)
    }

    pub(super) fn request(&mut self, at: Replica, operation: &Operation) -> Result<Answered<Replication>, Stop> {
        let answered = if let Some(feature) = Replication::operation_lacks(operation, &self.configure, &self.features) {
            Answered::Skipped(format!("it lacks the feature `{feature}`"))
        } else {
            self.played.operations += 1;
            let (place, action) = (Place::step(self.played.operations), Action::Operation(operation));
            let input =
                Input { trace: &self.id, at: place, broker: Some(&at.name()), action, message: None, observe: false };
            self.target.step(&input).map_err(Stop::Fault)?.answered
        };
        let name = operation.name();
        match answered {
            // A driver may declare `restart` for its log alone. One that has stopped a replica must also start it.
            Answered::Skipped(why) if matches!(operation, Operation::Stop(_) | Operation::Crash(_)) => {
                self.played.skipped.insert(format!("`{name}`: {why}"));
                Err(Stop::Over)
            }
            Answered::Skipped(why) => Err(Stop::Fault(Fault::skipped_required(name, &why))),
            Answered::Error(ref error) if is_internal_error(&answered) => {
                self.events.extend(error.lines().map(|line| format!("  {line}")));
                self.breach(
                    CONVERGE,
                    INTERNAL_ERROR,
                    None,
                    format!("`{name}` fails at {at} with UNKNOWN_SERVER_ERROR"),
                );
                Err(Stop::Over)
            }
            answered => Ok(answered),
        }
    }

    pub(super) fn judge_replica(&mut self, at: Replica) {
        let (high_watermark, end) = (self.record.seen(at).high_watermark, self.record.seen(at).end());
        if high_watermark > 0 {
            self.played.count(READABLE);
        }
        if high_watermark > end {
            let message = format!("the high watermark of {at} is {high_watermark}, but its log ends at {end}");
            self.breach(READABLE, "a high watermark is above its log end", None, message);
        }
        self.judge_latest_offset(at, high_watermark);
        if let Some(is_protected) = self.controller.acknowledges(at) {
            self.record.acknowledge(at, is_protected);
        } else if let Some(LogRecord(offset, _, name)) = self.record.uncommitted_read(at) {
            let message =
                format!("the high watermark of {at} covers {name} at offset {offset}, which no leader has committed");
            self.breach(READABLE, "a follower's high watermark covers an uncommitted record", None, message);
        }
        if self.record.has_protected() {
            self.played.count(ACKNOWLEDGED);
        }
        let Some((lacking, record)) =
            self.record.take_loss(&self.controller.keepers(), self.controller.is_by_majority())
        else {
            return;
        };
        let LogRecord(offset, _, name) = &record;
        let acknowledged = format!("{name} at offset {offset}");
        let (harm, bug, message) = match lacking {
            Some(keeper) if keeper != at => {
                let is_lost_ack = self.controller.has_missed_an_epoch(at) && self.record.has_had(keeper, &record);
                let message =
                    format!("{at} acknowledges {acknowledged}, although {keeper} lacks it and can be elected");
                ("a record is acknowledged too early", is_lost_ack.then_some(LOST_ACK), message)
            }
            None if self.record.seen(at).log.contains(&record) => (
                "a record is acknowledged too early",
                None,
                format!("{at} acknowledges {acknowledged}, which no other replica has"),
            ),
            _ if self.controller.epoch_of(at).is_none() => {
                self.played.count(LOST_IN_RESTART);
                (LOST_IN_RESTART, None, format!("in its restart, {at} removes the acknowledged record {acknowledged}"))
            }
            _ => (
                "a replica removes an acknowledged record",
                None,
                format!("{at} removes the acknowledged record {acknowledged}"),
            ),
        };
        self.breach(ACKNOWLEDGED, harm, bug, message);
    }

    /// A former leader may truncate when it hears of its successor, so this judges only the current one.
    fn judge_latest_offset(&mut self, at: Replica, high_watermark: i64) {
        let is_leader = self.controller.leads(at) && self.controller.is_current(at);
        let Some(epoch) = self.controller.epoch_of(at).filter(|_| is_leader) else { return };
        let before = self.latest_offset.replace((epoch, high_watermark));
        if let Some((_, higher)) = before.filter(|before| before.0 == epoch && before.1 > high_watermark) {
            let message =
                format!("in epoch {epoch}, the high watermark of {at} falls from {higher} to {high_watermark}");
            self.breach(READABLE, "a leader's high watermark falls", None, message);
        }
    }

    pub(super) fn breach(
        &mut self,
        promise: &'static str,
        harm: &'static str,
        bug: Option<&'static str>,
        message: String,
    ) {
        let is_first = self.breaches.iter().all(|earlier| (earlier.harm, earlier.bug) != (harm, bug));
        let requests = if is_first { self.describe() } else { Vec::new() };
        self.before_stale_message += usize::from(!self.network.has_delivered_stale);
        self.breaches.push(Breach { requests, bug, ..Breach::new(promise, harm, message) });
    }

    /// Each step as a saved file has it, above its events. Then the state of each replica and of the network.
    fn describe(&self) -> Vec<String> {
        let steps = self.steps.iter().map(|(start, step)| (*start, format!("- {}", file::entries(step))));
        let mut headings = steps.chain(self.faults_end_at.map(|start| (start, "the faults end".to_owned()))).peekable();
        let mut lines = Vec::new();
        for (index, event) in self.events.iter().enumerate() {
            while let Some((_, heading)) = headings.next_if(|(start, _)| *start <= index) {
                lines.push(heading);
            }
            lines.push(format!("    {event}"));
        }
        lines.push(String::new());
        for &replica in &self.controller.replicas {
            let role = self.controller.describe(replica);
            lines.push(format!("{replica} ({role}): {}", describe(self.record.seen(replica))));
        }
        lines.extend(self.network.describe());
        lines.push(String::new());
        lines
    }
}

fn describe(seen: &Seen) -> String {
    format!("log {}, high watermark {}", phrases::log(&seen.log), seen.high_watermark)
}
