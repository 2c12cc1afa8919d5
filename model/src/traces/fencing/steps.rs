//! Turns the coordinator's inputs into the steps of a trace, and probes each state with requests that must be rejected.

use std::collections::{BTreeMap, BTreeSet};

use fencepost_engine::parts::bugs::Bugs;
use fencepost_engine::protocol::Walk;
use fencepost_engine::world::{Action, WorldState};
use fencepost_fencing::fail_over::MISSING;
use fencepost_fencing::harness::configurations;
use fencepost_fencing::message::Msg;
use fencepost_fencing::mutant::Mutant;
use fencepost_fencing::{Fencing, Setting};
use fencepost_fixtures::KafkaError;
use fencepost_fixtures::fencing::{Commit, Fencing as Vocabulary, Fetch, Heartbeat, Leave, Offset, Operation, State};
use fencepost_fixtures::names::{Epoch, MemberName, TopicPartition};
use fencepost_fixtures::trace::{Behaviour, Refusal, Step};
use fencepost_fixtures::variants::FencingRules;

use super::Behaved;
use super::interpreter::{Interpreter, Reply};
use super::naming::{Naming, configure, name, setup_operations};
use crate::traces::rendering::bare_step;

/// The maximum number of probes (extra requests that must be rejected) per trace step. More would obscure the step
/// itself.
const MAX_REFUSALS_PER_STEP: usize = 4;

/// A trace under construction.
pub(super) struct Rendering<'a> {
    pub(super) naming: Naming<'a>,
    protocol: &'a Fencing,
    interpreter: Interpreter,
    /// A second interpreter with the rules of `kafka-4.4`, for a trace that both variants must pass.
    companion: Option<Interpreter>,
    /// True if steps get probes: extra requests that must be rejected. `asked` holds the errors and labels probed so
    /// far.
    pub(super) asks: bool,
    asked: BTreeSet<(KafkaError, Vec<u16>)>,
    number: u32,
    pub(super) behaviour: Behaved,
}

impl<'a> Rendering<'a> {
    pub(super) fn new(protocol: &'a Fencing, both: bool) -> Result<Self, String> {
        let setting = &protocol.setting;
        if setting.rules.assignor_offload {
            return Err("a trace computes a target in one step, so assignor_offload has no traces".to_owned());
        }
        let configure = configure(setting)?;
        let mut number = 0;
        let operations = setup_operations(setting, &mut number)?;
        let begin = |rules: FencingRules, bugs: Bugs<Mutant>| -> Result<Interpreter, String> {
            let mut interpreter = Interpreter::new(&configure, rules, bugs, mixed(setting))?;
            for operation in &operations {
                if let Some(error) = interpreter.apply(operation)?.error {
                    return Err(format!("the setup is refused: {error}"));
                }
            }
            Ok(interpreter)
        };
        let interpreter = begin(setting.rules, setting.bugs)?;
        let shipped = configurations::rules("kafka-4.4").ok_or("there is no kafka-4.4")?;
        let companion = if both { Some(begin(shipped, Bugs::default())?) } else { None };
        let start = interpreter.observe();
        let behaviour = Behaviour { configure, setup: operations, start, steps: Vec::new() };
        Ok(Self {
            naming: Naming { setting },
            protocol,
            interpreter,
            companion,
            // A probe (an extra request that must be rejected) must not change the state, but under
            // `Mutant::RefusalBumps` it would.
            asks: !setting.bugs.has(Mutant::RefusalBumps),
            asked: BTreeSet::new(),
            number,
            behaviour,
        })
    }

    pub(super) fn step(&mut self, mut operation: Operation) -> Result<(), String> {
        if self.behaviour.configure.replication.is_some() {
            name(&mut operation, &mut self.number)?;
        }
        let before = self.interpreter.observe();
        let reply = self.interpreter.apply(&operation)?;
        if let Some(companion) = &mut self.companion {
            companion.apply(&operation)?;
        }
        let after = self.seen();
        let quiet = matches!(
            operation,
            Operation::Target(_) | Operation::Expire(_) | Operation::Replicate(_) | Operation::FailOver(_)
        );
        let refuse = self.refusals(&after)?;
        let Reply { answer, error, completes, .. } = reply;
        let answer = if quiet { None } else { answer };
        let state = changes(&before, &after);
        self.behaviour.steps.push(Step { answer, error, completes, state, refuse, ..bare_step(None, operation) });
        Ok(())
    }

    /// Returns the observable state. Members with missing assignment epochs are omitted, because an older broker cannot
    /// report them.
    pub(super) fn seen(&self) -> State {
        let mut seen = self.interpreter.observe();
        seen.members
            .retain(|member, _| !self.interpreter.named(member).is_some_and(|member| member.since.contains(&MISSING)));
        seen
    }

    /// Returns extra requests (probes) that the coordinator rejects in this state. A trace gets one probe per
    /// combination of error and branches taken.
    fn refusals(&mut self, seen: &State) -> Result<Vec<Refusal<Vocabulary>>, String> {
        let mut refuse = Vec::new();
        for operation in probes(&self.naming, seen)? {
            if !self.asks || refuse.len() == MAX_REFUSALS_PER_STEP {
                break;
            }
            let Ok(Reply { error: Some(error), labels, .. }) = self.interpreter.clone().apply(&operation) else {
                continue;
            };
            if let Some(companion) = &self.companion
                && companion.clone().apply(&operation).map(|reply| reply.error) != Ok(Some(error))
            {
                continue;
            }
            if self.asked.insert((error, labels.numbers())) {
                refuse.push(Refusal { at: None, operation, error });
            }
        }
        Ok(refuse)
    }

    /// Fails unless the last step accepts `msg` exactly if the model does so in `state`.
    pub(super) fn compare_decision(&self, state: &WorldState<Fencing>, msg: Msg) -> Result<(), String> {
        let is_accepted = self.behaviour.steps.last().is_some_and(|step| step.error.is_none());
        // A trace reports an unstable offset per partition, and not as the fetch's error.
        if matches!(msg, Msg::Fetch(_))
            || is_accepted == self.protocol.accepting(&state.actors.broker.now, msg).is_some()
        {
            return Ok(());
        }
        Err(format!("the trace and the model differ at step {}", self.behaviour.steps.len()))
    }

    /// Adds a step for each coordinator input on the path. Fails if the interpreter's state diverges from the model's.
    pub(super) fn follow(&mut self, walk: &Walk<Fencing>) -> Result<(), String> {
        for (at, (state, action)) in walk.iter().enumerate() {
            let Some(action) = action else { break };
            let Some(operation) = self.naming.operation(state, action)? else { continue };
            self.step(operation)?;
            if let Action::Deliver(envelope) = action {
                self.compare_decision(state, envelope.msg)?;
            }
            let Some((after, _)) = walk.get(at + 1) else { continue };
            let model = &after.actors.broker.now;
            let told = self.interpreter.coordinator();
            let mut alike = true;
            for slot in 0..self.naming.setting.bounds.slots() {
                // Compare by name: the interpreter numbers members by first appearance, which may differ from the
                // model's slots.
                let (one, other) = (self.interpreter.named(&self.naming.member(slot)?), model.member(slot));
                alike &= one.map_or(!other.exists(), |one| {
                    (one.epoch, one.phase, one.assigned, one.pending, one.since)
                        == (other.epoch, other.phase, other.assigned, other.pending, other.since)
                });
            }
            if !alike || told.group_epoch != model.group_epoch || told.assignment_epoch != model.assignment_epoch {
                return Err(format!("the trace and the model differ at step {}", self.behaviour.steps.len()));
            }
        }
        Ok(())
    }
}

fn mixed(setting: &Setting) -> bool {
    setting.bounds.other.is_some()
}

/// Returns the parts of the state that changed, or `None` if none did. A changed member, group or offset map appears in
/// full.
fn changes(before: &State, after: &State) -> Option<State> {
    let mut changed = State::default();
    for (member, state) in &after.members {
        if before.members.get(member) != Some(state) {
            changed.members.insert(member.clone(), state.clone());
        }
    }
    if before.group != after.group {
        changed.group.clone_from(&after.group);
    }
    if before.offsets != after.offsets {
        changed.offsets.clone_from(&after.offsets);
    }
    if before.staged != after.staged {
        changed.staged.clone_from(&after.staged);
    }
    (changed != State::default()).then_some(changed)
}

/// Returns candidate probes for a state: requests with a wrong epoch, partition or member id. The caller keeps those
/// that are rejected.
fn probes(naming: &Naming<'_>, seen: &State) -> Result<Vec<Operation>, String> {
    let mut probes = Vec::new();
    let heartbeat = |member: &MemberName, epoch: i32, owned: Option<BTreeSet<TopicPartition>>, instance| {
        Operation::Heartbeat(Heartbeat {
            id: None,
            member: member.clone(),
            epoch: Epoch(epoch),
            owned,
            instance,
            topics: None,
            rebalance_timeout_ms: None,
            assignor: None,
            version: None,
        })
    };
    let commit = |member: &MemberName, epoch: i32, partition: &TopicPartition| {
        let offsets = BTreeMap::from([(partition.clone(), Offset::plain(7))]);
        Operation::Commit(Commit {
            id: None,
            member: member.clone(),
            epoch: Epoch(epoch),
            offsets,
            instance: None,
            version: None,
        })
    };
    let fetch = |member: &MemberName, epoch: i32, partition: &TopicPartition| {
        Operation::Fetch(Fetch {
            id: None,
            member: Some(member.clone()),
            epoch: Epoch(epoch),
            partitions: BTreeSet::from([partition.clone()]),
            require_stable: false,
        })
    };
    let topics = naming.setting.bounds.topics;
    let all: Vec<_> = (0..topics.count()).map(|index| topics.name(index)).collect();
    let Some(first) = all.first() else { return Ok(probes) };
    let foreign = |owned: &BTreeMap<TopicPartition, Epoch>| all.iter().find(|name| !owned.contains_key(*name));
    for slot in 0..naming.setting.bounds.slots() {
        let member = naming.member(slot)?;
        let instance = naming.instance(slot)?;
        let Some(Some(state)) = seen.members.get(&member) else {
            probes.push(heartbeat(&member, 1, None, instance));
            probes.push(commit(&member, 1, first));
            continue;
        };
        let epoch = state.epoch.0;
        if epoch > 0 {
            probes.push(heartbeat(&member, epoch + 1, None, instance.clone()));
        }
        if epoch > 1 {
            probes.push(heartbeat(&member, epoch - 1, None, instance.clone()));
            let beyond = foreign(&state.assigned).cloned().into_iter().collect();
            probes.push(heartbeat(&member, epoch - 1, Some(beyond), instance.clone()));
            if epoch > 2 {
                probes.push(heartbeat(&member, epoch - 2, Some(BTreeSet::new()), instance.clone()));
            }
            if let Some(other) = all
                .iter()
                .find(|name| !state.assigned.contains_key(*name) && !state.pending_revocation.contains_key(*name))
            {
                probes.push(commit(&member, epoch - 1, other));
            }
            if let Some((own, since)) = state.assigned.iter().find(|(_, since)| since.0 > 1) {
                probes.push(commit(&member, since.0 - 1, own));
            }
            probes.push(fetch(&member, epoch - 1, first));
        }
        probes.push(commit(&member, epoch + 1, first));
        probes.push(fetch(&member, epoch + 1, first));
    }
    let stranger: MemberName = "z".parse()?;
    probes.push(heartbeat(&stranger, 1, None, None));
    probes.push(commit(&stranger, 1, first));
    probes.push(fetch(&stranger, 1, first));
    probes.push(Operation::Leave(Leave { id: None, member: stranger, epoch: Epoch(-1), instance: None }));
    Ok(probes)
}
