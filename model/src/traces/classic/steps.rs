//! Runs inputs on the model's coordinator, and writes them with its responses as the steps of a trace.

use std::collections::{BTreeMap, BTreeSet};

use fencepost_classic::coordinator::{Coordinator, Effects, Input, formation};
use fencepost_classic::message::{Commit, Error, Event, MemberId, Request, Response};
use fencepost_classic::properties::commit_of;
use fencepost_classic::setting::Setting;
use fencepost_engine::harness::goal_list::parsed;
use fencepost_engine::parts::partitions::Partitions;
use fencepost_fixtures::fencing::{
    Answer, ClassicRequest, Completion, Configure, EndTransaction, Expire, Fencing, GroupType, JoinGroup, LeaveGroup,
    Offset, Operation, TransactionResult, TxnCommit,
};
use fencepost_fixtures::names::{Epoch, InstanceName, MemberName, MessageName, ProducerName, TopicPartition};
use fencepost_fixtures::trace::{Behaviour, Step};
use fencepost_fixtures::{KafkaError, fencing as trace};

use crate::traces::rendering::bare_step;

/// Returns the trace's body and the number of its decisive step.
pub(super) fn behaviour(setting: &Setting, inputs: &[Input]) -> (Behaviour<Fencing>, usize) {
    let mut writer = Writer { setting, group: Coordinator::default(), waiting: BTreeMap::new(), steps: Vec::new() };
    formation(setting).into_iter().chain(inputs.iter().copied()).for_each(|input| writer.write(input));
    let decisive = writer.steps.len().max(1);
    // A broker shows its offsets only in a fetch. A fetch also gives an idle run its one step.
    let changes_offsets =
        |input| matches!(input, Input::Request(Request::Commit(_)) | Input::Event(Event::Marker { .. }));
    if writer.steps.is_empty() || inputs.last().copied().is_some_and(changes_offsets) {
        let (sender, partitions) = (MemberId::new(0, 0), Partitions::first(setting.bounds.partitions));
        writer.write(Input::Request(Request::Fetch { sender, partitions, require_stable: false }));
    }
    let configure = Configure {
        topics: [(parsed("t"), setting.bounds.partitions.into())].into(),
        assignment_interval_ms: None,
        max_size: None,
        replication: None,
        transaction_protocol: None,
        group_type: GroupType::Classic,
        downgrades: false,
    };
    // A marker has no response, so the fetch after it decides.
    let is_marker = matches!(inputs.last(), Some(Input::Event(Event::Marker { .. })));
    let decisive = if is_marker { writer.steps.len() } else { decisive };
    (Behaviour { configure, setup: Vec::new(), start: trace::State::default(), steps: writer.steps }, decisive)
}

struct Writer<'a> {
    setting: &'a Setting,
    group: Coordinator,
    /// The requests that the coordinator holds.
    waiting: BTreeMap<MemberId, MessageName>,
    steps: Vec<Step<Fencing>>,
}

fn name(member: MemberId) -> MemberName {
    parsed(&member.to_string())
}

fn producer(offset: u8) -> ProducerName {
    parsed(&format!("p{offset}"))
}

fn kafka_error(error: Error) -> KafkaError {
    parsed(&error.to_string())
}

impl Writer<'_> {
    fn write(&mut self, input: Input) {
        // A twin's coordinator may have rejected the transaction's commit.
        if matches!(input, Input::Event(Event::Marker { .. })) && commit_of(&self.group, input).is_none() {
            return;
        }
        let effects = self.group.handle(self.setting, input);
        let sender = match input {
            Input::Request(
                Request::Join { member, .. } | Request::Sync { member, .. } | Request::Heartbeat { member, .. },
            ) => Some(member),
            _ => None,
        };
        let held = sender.filter(|sender| effects.responses.iter().all(|(member, _)| member != sender));
        let id = held.map(|_| parsed::<MessageName>(&format!("r{}", self.steps.len() + 1)));
        let mut step: Step<Fencing> = bare_step(None, self.operation(input, id.clone()));
        step.error = effects.error.map(kafka_error);
        step.answer = if step.error.is_none() { self.answer(input, &effects) } else { None };
        for (member, response) in effects.responses {
            let completion = self.completion(response);
            if sender == Some(member) {
                step.answer = completion.answer;
            } else {
                step.completes.insert(self.waiting.remove(&member).expect("the member's request is held"), completion);
            }
        }
        self.waiting.extend(held.zip(id));
        self.steps.push(step);
    }

    fn operation(&self, input: Input, id: Option<MessageName>) -> Operation {
        let classic = |id, member, generation: u8, assignment| ClassicRequest {
            id,
            member: name(member),
            generation: Epoch(generation.into()),
            instance: self.instance(member),
            assignment,
        };
        match input {
            Input::Request(Request::Join { member, owned, .. }) => {
                let (owned, instance) = (self.partitions(owned), self.instance(member));
                Operation::JoinGroup(JoinGroup {
                    id,
                    member: name(member),
                    owned,
                    instance,
                    topics: None,
                    options: None,
                })
            }
            Input::Request(Request::Sync { member, generation, assignment }) => {
                let parts = assignment.map(|all| {
                    all.0.into_iter().flatten().map(|owner| (name(owner), self.partitions(all.of(owner)))).collect()
                });
                Operation::SyncGroup(classic(id, member, generation, parts))
            }
            Input::Request(Request::Heartbeat { member, generation }) => {
                Operation::ClassicHeartbeat(classic(id, member, generation, None))
            }
            Input::Request(Request::Leave { member }) => {
                Operation::LeaveGroup(LeaveGroup { member: name(member), instance: self.instance(member) })
            }
            Input::Request(Request::Commit(commit)) => self.commit(&commit),
            Input::Request(Request::Fetch { partitions, require_stable, .. }) => {
                let partitions = self.partitions(partitions);
                Operation::Fetch(trace::Fetch { id, member: None, epoch: Epoch(-1), partitions, require_stable })
            }
            Input::Event(Event::SessionTimeout(member)) => {
                Operation::Expire(Expire { timer: trace::Timer::Session, member: Some(name(member)) })
            }
            Input::Event(Event::RebalanceTimeout) => {
                Operation::Expire(Expire { timer: trace::Timer::Rebalance, member: None })
            }
            Input::Event(Event::Marker { offset, commit }) => {
                let result = if commit { TransactionResult::Commit } else { TransactionResult::Abort };
                Operation::EndTransaction(EndTransaction { id, producer: producer(offset), result })
            }
        }
    }

    fn commit(&self, commit: &Commit) -> Operation {
        let (member, epoch, instance) = match commit.identity {
            Some((member, generation)) => (name(member), Epoch(generation.into()), self.instance(member)),
            None => (parsed(""), Epoch(-1), None),
        };
        let offsets =
            self.partitions(commit.partitions).into_iter().map(|at| (at, self.offset(commit.offset))).collect();
        if commit.transactional {
            let producer = producer(commit.offset);
            Operation::TxnCommit(TxnCommit {
                id: None,
                producer,
                member,
                epoch,
                offsets,
                instance,
                version: None,
                late: false,
            })
        } else {
            Operation::Commit(trace::Commit { id: None, member, epoch, offsets, instance, version: None })
        }
    }

    /// The answer to a successful request for which the model sends no response.
    fn answer(&self, input: Input, effects: &Effects) -> Option<Answer> {
        let mut answer = Answer::default();
        match input {
            Input::Request(Request::Commit(Commit { partitions, transactional, .. })) => {
                *if transactional { &mut answer.staged } else { &mut answer.committed } =
                    Some(self.partitions(partitions));
            }
            Input::Request(Request::Fetch { partitions, .. }) => {
                let topics = self.setting.bounds.topics();
                let stored = |at: u8| effects.offsets[usize::from(at)].map(|offset| self.offset(offset));
                answer.offsets =
                    Some(partitions.minus(effects.unstable).iter().map(|at| (topics.name(at), stored(at))).collect());
                answer.refused =
                    effects.unstable.iter().map(|at| (topics.name(at), KafkaError::UnstableOffsetCommit)).collect();
            }
            Input::Request(Request::Leave { .. }) | Input::Event(Event::Marker { .. }) => {}
            _ => return None,
        }
        Some(answer)
    }

    fn completion(&self, response: Response) -> Completion {
        let mut answer = Answer::default();
        match response {
            Response::Joined { generation, .. } => answer.generation = Some(Epoch(generation.into())),
            Response::Synced(assigned) => answer.assigned = Some(Some(self.partitions(assigned))),
            Response::Alive => {}
            Response::Rejected(error) => return Completion { answer: None, error: Some(kafka_error(error)) },
        }
        Completion { answer: Some(answer), error: None }
    }

    fn instance(&self, member: MemberId) -> Option<InstanceName> {
        self.setting.bounds.is_static(member).then(|| parsed(&format!("i{}", MemberId::new(member.consumer(), 0))))
    }

    fn partitions(&self, partitions: Partitions) -> BTreeSet<TopicPartition> {
        partitions.iter().map(|partition| self.setting.bounds.topics().name(partition)).collect()
    }

    /// A consumer's first commit has leader epoch 0, which a broker can mistake for a missing value.
    fn offset(&self, offset: u8) -> Offset {
        let leader_epoch = if self.setting.bounds.leader_epochs { i32::from(offset % 10) - 1 } else { -1 };
        Offset { leader_epoch, ..Offset::plain(offset.into()) }
    }
}
