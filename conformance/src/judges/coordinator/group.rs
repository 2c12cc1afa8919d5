//! Plays one history on a coordinator, and records its requests and breaches.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use fencepost_fixtures::fencing::{Answer, Configure, Fencing, Operation};
use fencepost_fixtures::json;
use fencepost_fixtures::{KafkaError, TraceId};
use serde_json::{Value, json};
use strum::VariantArray as _;

use super::commits::{Commits, Sent};
use super::draw::Draw;
use super::history::{Assignment, Name, Partition, Step, Topic, Topics, partitions, topics_of};
use super::members::Member;
use super::offsets::{Inputs, Offsets};
use super::{CONVERGES, OWNER_ACCEPTED, STORED};
use crate::assessment::situations;
use crate::judges::{End, Excuses, History, INTERNAL_ERROR, Observed, Stage};
use crate::protocols::fencing::phrases;
use crate::protocols::replayable::Replayable as _;
use crate::replay::replayer::is_internal_error;
use crate::targets::{Action, Answered, Fault, FaultKind, Feature, Input, Kind, Live, Place, Ready, Reset, Target};

/// The reason why a history ends early.
pub(super) enum Stop {
    /// A breach or a skipped request has left nothing to judge.
    Over,
    /// The group has not converged in its time.
    Stalled,
    Fault(Fault),
}

/// A response or the name of an error. `None` if the request has no result to judge.
pub(super) type Response = Option<Result<Answer, String>>;

pub(super) struct Exchange {
    request: Operation,
    response: Result<Answer, String>,
    /// What the network has done to it.
    pub(super) remark: Option<&'static str>,
}

#[derive(Default)]
pub(super) struct PlayedGroup {
    pub(super) played: Observed,
    /// The number of the last commit before each breach.
    pub(super) commits_before: BTreeMap<&'static str, i64>,
    /// The positions of the heartbeats that were joins.
    pub(super) joins: Vec<(usize, Name)>,
}

pub(super) struct Group<'a> {
    coordinator: Box<dyn Target<Fencing> + 'a>,
    id: TraceId,
    configure: Configure,
    /// The features of the history.
    pub(super) features: BTreeSet<Feature>,
    pub(super) first_topics: Topics,
    pub(super) excuses: &'a Excuses,
    pub(super) live: Option<Live>,
    /// The promise for which the history is shrunk, or was saved.
    pub(super) focus: Option<&'static str>,
    pub(super) topics: BTreeSet<Topic>,
    pub(super) partitions: Vec<Partition>,
    pub(super) patience: Duration,
    pub(super) members: BTreeMap<Name, Member>,
    /// For each partition, the members in the order in which the scripted assignor prefers them.
    preferences: BTreeMap<Partition, Vec<Name>>,
    /// The last scripted assignment. `None` if the coordinator has its own assignor.
    pub(super) target: Option<Assignment>,
    /// Every time that a member has received a partition, in order. An index into this list is a *grant*.
    pub(super) grants: Vec<(Partition, Name)>,
    pub(super) fail_overs: usize,
    steps_begun: usize,
    /// The values of `--allow`.
    allowed: &'a [String],
    pub(super) commits: Commits,
    pub(super) offsets: Offsets,
    pub(super) exchanges: Vec<Exchange>,
    pub(super) outcome: PlayedGroup,
}

/// Who decides which member gets a partition.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Assignor {
    Coordinator,
    /// The history's `target` steps do. Until then, the first member gets everything.
    History,
    /// The judge spreads the partitions, because the coordinator has only a scripted assignor.
    Judge,
}

pub(super) fn play(
    history: &mut History<Step>,
    stage: &mut Stage<'_>,
    sent: Sent,
    inputs: Inputs,
) -> Result<PlayedGroup, Fault> {
    let assignor = if history.features.contains(&Feature::Targets) {
        Assignor::History
    } else if stage.venue.hello.features.contains(&Feature::Targets) && !has_own_assignor(stage)? {
        Assignor::Judge
    } else {
        Assignor::Coordinator
    };
    play_with(assignor, history, stage, sent, inputs)
}

/// True if a lone member gets a partition without a `target`.
fn has_own_assignor(stage: &mut Stage<'_>) -> Result<bool, Fault> {
    if let Some(known) = stage.venue.has_own_assignor.get() {
        return Ok(*known);
    }
    let mut history = History::new([], vec![Step::Join(Name::A)]);
    let played = play_with(Assignor::Coordinator, &mut history, stage, Sent::All, Inputs::Constant)?.played;
    Ok(*stage.venue.has_own_assignor.get_or_init(|| played.has(OWNER_ACCEPTED)))
}

fn play_with(
    assignor: Assignor,
    history: &mut History<Step>,
    stage: &mut Stage<'_>,
    sent: Sent,
    inputs: Inputs,
) -> Result<PlayedGroup, Fault> {
    let refused = |why: String| {
        Ok(PlayedGroup { played: Observed { end: End::Refused(why), ..Observed::default() }, ..PlayedGroup::default() })
    };
    let (hello, patience) = (stage.venue.hello, stage.patience());
    let Some(mut coordinator) = stage.target.fencing().filter(|_| hello.kinds.contains(&Kind::Wire)) else {
        return refused("it lacks the kind `wire`".to_owned());
    };
    // By address, each id has its own topics.
    let id = match stage.progress.repetition {
        0 => "fencing/fuzz/history".to_owned(),
        number => format!("fencing/fuzz/history-{number}"),
    };
    let id = id.parse().expect("a valid id");
    let topics = topics_of(&history.steps);
    let configure = json::from_value(&json!({ "topics": topics })).expect("a valid configuration");
    let reset = Reset { trace: &id, configure: &configure, settings: stage.venue.settings };
    if let Ready::Skipped(why) = coordinator.reset(&reset)? {
        return refused(why);
    }
    let partitions = partitions(&topics);
    let first_topics = topics;
    let topics: BTreeSet<_> = first_topics.keys().copied().collect();
    let mut preferences = BTreeMap::new();
    let mut names = Name::VARIANTS.to_vec();
    for partition in &partitions {
        preferences.insert(*partition, names.clone());
        if assignor == Assignor::Judge {
            names.rotate_left(1);
        }
    }
    let mut group = Group {
        coordinator,
        id,
        configure,
        features: history
            .features
            .iter()
            .copied()
            .chain((assignor == Assignor::Judge).then_some(Feature::Targets))
            .collect(),
        first_topics,
        excuses: &stage.venue.excuses,
        live: stage.venue.live,
        focus: stage.progress.focus,
        patience,
        members: Name::VARIANTS.iter().map(|name| (*name, Member::new(topics.clone()))).collect(),
        preferences,
        topics,
        partitions,
        target: (assignor != Assignor::Coordinator).then(Assignment::new),
        grants: Vec::new(),
        fail_overs: 0,
        steps_begun: 0,
        allowed: stage.venue.allowed,
        commits: Commits::new(sent),
        offsets: Offsets::new(inputs),
        exchanges: Vec::new(),
        outcome: PlayedGroup::default(),
    };
    let end = group.all(history);
    let is_last = end.is_ok();
    group.outcome.played.unjudged = history.steps_left();
    group.outcome.played.end = match end.and_then(|()| group.finish()) {
        Ok(()) => End::Complete,
        Err(Stop::Over) => End::Early,
        Err(Stop::Stalled) => End::Stalled(is_last),
        // A broker's coordinator may move, and leave the effect of a request unknown.
        Err(Stop::Fault(fault)) if fault.kind == FaultKind::Died && group.live.is_some() => End::Dropped(fault.message),
        Err(Stop::Fault(fault)) => return Err(fault),
    };
    Ok(group.outcome)
}

impl Group<'_> {
    fn all(&mut self, history: &mut History<Step>) -> Result<(), Stop> {
        let mut draw = Draw::of(history);
        while let Some(step) = history.begin_step_or(|| draw.as_mut()?.step(self)) {
            self.steps_begun += 1;
            match self.obstacle(&step) {
                Some(obstacle) => history.note_idle(obstacle),
                None => self.step(&step)?,
            }
            self.end_step()?;
        }
        Ok(())
    }

    fn step(&mut self, step: &Step) -> Result<(), Stop> {
        match *step {
            Step::Join(name) => self.join(name)?,
            Step::Heartbeat(name) | Step::FullHeartbeat(name) if !self.members[&name].has_joined() => {
                self.outcome.joins.push((self.steps_begun - 1, name));
                self.join(name)?;
            }
            Step::Heartbeat(name) => self.heartbeat(name, false)?,
            Step::FullHeartbeat(name) => {
                self.member(name).client.reported = None;
                self.heartbeat(name, false)?;
            }
            Step::TimeOut(name) => self.heartbeat(name, true)?,
            Step::Reconcile(name) => self.member(name).release(),
            Step::Release(it) => self.member(it.member).release_one(it.skip),
            Step::LateHeartbeat(it) => self.late_heartbeat(it.member, it.skip)?,
            Step::LateReport(name) => self.late_report(name)?,
            Step::Subscribe(ref it) => self.member(it.member).topics = &it.topics & &self.topics,
            Step::SubscribeAll(name) => self.member(name).topics = Topic::VARIANTS.iter().copied().collect(),
            Step::Unsubscribe(name) => self.member(name).topics.clear(),
            Step::Topics(_) => {}
            Step::CommitOffset(it) => self.commit_offset(it.member, it.offset.try_into().unwrap_or(i64::MAX))?,
            Step::Leave(name) => self.leave(name)?,
            Step::Expire(name) => self.expire(name)?,
            Step::Commit(name) => self.commit_owned(name, false)?,
            Step::TxnCommit(name) => self.commit_owned(name, true)?,
            Step::Target(ref moves) => self.prefer(moves),
            Step::FailOver(_) => self.fail_over()?,
            Step::Settle(_) => self.settle()?,
            Step::AdminCommit(_) => self.commit_for_empty_group()?,
            Step::HoldCommits(_) => self.commits.are_held = true,
            Step::DeliverCommits(_) => self.deliver_commits()?,
            Step::AddPartition(topic) => self.add_partition(topic)?,
        }
        Ok(())
    }

    pub(super) fn partition_count(&self, topic: Topic) -> u8 {
        self.partitions.iter().rfind(|partition| partition.topic == topic).map_or(0, |last| last.index + 1)
    }

    fn add_partition(&mut self, topic: Topic) -> Result<(), Stop> {
        let added = Partition { topic, index: self.partition_count(topic) };
        let count = |other: Topic| self.partition_count(other) + u8::from(other == topic);
        let topics = self.topics.iter().copied().chain([topic]);
        let counts = json!(topics.map(|other| (other, count(other))).collect::<BTreeMap<_, _>>());
        if self.cause("topics", CONVERGES, &counts)? {
            self.topics.insert(topic);
            self.configure.topics = json::from_value(&counts).expect("valid topics");
            self.partitions.insert(self.partitions.partition_point(|other| *other < added), added);
            self.preferences.insert(added, Name::VARIANTS.to_vec());
            self.count(situations::PARTITION_ADDED);
        }
        Ok(())
    }

    fn fail_over(&mut self) -> Result<(), Stop> {
        if self.cause("fail_over", STORED, &json!({}))? {
            self.fail_overs += 1;
            let members = || self.members.values().map(|member| &member.known).filter(|known| known.is_member);
            self.count_each([
                (true, situations::FAIL_OVER),
                (members().next().is_none() && !self.grants.is_empty(), situations::FAIL_OVER_OF_EMPTY_GROUP),
                (members().any(|known| !known.owned.is_subset(&known.assigned)), situations::FAIL_OVER_IN_REVOCATION),
                (self.partitions.iter().any(|it| self.offsets.is_unstable(*it)), situations::FAIL_OVER_IN_TRANSACTION),
            ]);
        }
        self.check_offsets()
    }

    fn finish(&mut self) -> Result<(), Stop> {
        self.settle()?;
        self.deliver_commits()?;
        self.end_transactions(usize::MAX)?;
        self.send_intruders()
    }

    pub(super) fn member(&mut self, name: Name) -> &mut Member {
        self.members.get_mut(&name).expect("every name has a member")
    }

    fn prefer(&mut self, moves: &BTreeMap<Partition, Name>) {
        if self.target.is_none() {
            self.outcome.played.skipped.insert("`target`: it lacks the feature `targets`".to_owned());
        }
        for (partition, names) in &mut self.preferences {
            names.sort_by_key(|name| moves.get(partition) != Some(name));
        }
    }

    /// Scripts an assignment that a real assignor could compute for the present members and subscriptions.
    pub(super) fn assign(&mut self) -> Result<(), Stop> {
        let Some(last) = &self.target else { return Ok(()) };
        let mut target = Assignment::new();
        for (partition, names) in &self.preferences {
            if let Some(name) = names.iter().find(|name| self.members[name].wants(*partition)) {
                target.entry(*name).or_default().insert(*partition);
            }
        }
        if *last != target {
            self.target = self.cause("target", CONVERGES, &json!(target))?.then_some(target);
        }
        Ok(())
    }

    /// Causes an event that no coordinator may refuse. Returns false if the target has skipped it.
    pub(super) fn cause(&mut self, operation: &str, promise: &'static str, fields: &Value) -> Result<bool, Stop> {
        let request = json::from_value(&json!({ operation: fields })).expect("a valid operation");
        match self.request(operation, Some(promise), request)? {
            Some(Err(error)) => Err(Stop::Fault(Fault::broken(format!("`{operation}` failed with {error}")))),
            response => Ok(response.is_some()),
        }
    }

    /// True if a driver must have this operation. A user who allows the promise about one can do without it.
    fn is_required(&self, operation: &str) -> bool {
        let needs = |promise| self.allowed.iter().all(|name| name != promise);
        match operation {
            _ if self.live.is_some() => false,
            "heartbeat" | "leave" => true,
            "commit" => needs(OWNER_ACCEPTED),
            "fetch" => needs(STORED),
            _ => false,
        }
    }

    /// Every request goes through here. An internal error breaks the `promise` that the request tests.
    pub(super) fn request(
        &mut self,
        operation: &str,
        promise: Option<&'static str>,
        request: Operation,
    ) -> Result<Response, Stop> {
        let is_required = self.is_required(operation);
        let played = &mut self.outcome.played;
        let answered = if let Some(feature) = Fencing::operation_lacks(&request, &self.configure, &self.features) {
            Answered::Skipped(format!("it lacks the feature `{feature}`"))
        } else {
            played.operations += 1;
            let (at, action) = (Place::step(played.operations), Action::Operation(&request));
            let input = Input { trace: &self.id, at, broker: None, action, message: None, observe: false };
            let locate = |fault: Fault| match self.live {
                Some(_) if fault.kind == FaultKind::Died => fault,
                address => Fault { message: format!("{}: {fault}", as_sent(&request, address)), ..fault },
            };
            match self.coordinator.step(&input).map_err(locate).map_err(Stop::Fault)?.answered {
                Answered::Skipped(why) if is_required => {
                    return Err(Stop::Fault(locate(Fault::skipped_required(operation, &why))));
                }
                answered => answered,
            }
        };
        let has_thrown = is_internal_error(&answered)
            || matches!(&answered, Answered::Answer(it) if it.refused.values().any(|it| *it == KafkaError::UnknownServerError));
        let response = match answered {
            Answered::Skipped(why) => {
                played.skipped.insert(format!("`{operation}`: {why}"));
                return Ok(None);
            }
            Answered::Nothing => Ok(Answer::default()),
            Answered::Answer(answer) => Ok(answer),
            Answered::Error(error) => Err(error),
        };
        let is_read = Fencing::only_reads(&request);
        self.exchanges.push(Exchange { request, response: response.clone(), remark: None });
        if let Some(promise) = promise.filter(|_| has_thrown) {
            let message = format!("`{operation}` fails with UNKNOWN_SERVER_ERROR, which is no refusal");
            self.breach(promise, INTERNAL_ERROR, message);
            // Any other request may have taken effect in part.
            return if is_read { Ok(None) } else { Err(Stop::Over) };
        }
        Ok(Some(response))
    }

    pub(super) fn count(&mut self, situation: &'static str) {
        self.outcome.played.count(situation);
    }

    /// Counts each situation whose flag is true.
    pub(super) fn count_each(&mut self, situations: impl IntoIterator<Item = (bool, &'static str)>) {
        for (_, situation) in situations.into_iter().filter(|(has_occurred, _)| *has_occurred) {
            self.count(situation);
        }
    }

    pub(super) fn breach(&mut self, promise: &'static str, harm: &'static str, message: String) {
        self.known_breach(promise, harm, None, message);
    }

    /// `bug` is the Kafka bug that has this outcome and this cause.
    pub(super) fn known_breach(
        &mut self,
        promise: &'static str,
        harm: &'static str,
        bug: Option<&'static str>,
        message: String,
    ) {
        // Most messages have no offset, so the step tells two alike ones apart.
        let response = format!("{}: {message}", self.steps_begun);
        let describe = || (message, self.exchanges.iter().map(|exchange| exchange.phrase(self.live)).collect());
        if self.outcome.played.breach(promise, harm, bug, &response, self.excuses, describe) {
            self.outcome.commits_before.insert(promise, self.commits.number);
        }
    }
}

/// The request in words, with what a broker gets beyond or instead of the operation.
fn as_sent(request: &Operation, live: Option<Live>) -> String {
    phrases::operation(request)
        + match (request, live) {
            (Operation::Heartbeat(it), Some(live)) if it.topics.is_some() && live.sends_pattern => {
                ", subscribes to the empty pattern"
            }
            (Operation::Expire(_), Some(_)) => ", sent as a leave request",
            _ => "",
        }
}

/// The field that a successful response must have.
pub(super) fn required<T>(value: Option<T>, operation: &str, field: &str) -> Result<T, Stop> {
    value.ok_or_else(|| Stop::Fault(Fault::broken(format!("the response to `{operation}` has no `{field}`"))))
}

impl Exchange {
    fn phrase(&self, live: Option<Live>) -> String {
        let response = match &self.response {
            Ok(answer) if *answer == Answer::default() => String::new(),
            Ok(answer) => format!(" -> {}", phrases::answer(answer)),
            Err(error) => format!(" -> error {}", error.lines().collect::<Vec<_>>().join("; ")),
        };
        as_sent(&self.request, live) + &response + &self.remark.map_or_default(|remark| format!(" ({remark})"))
    }
}
