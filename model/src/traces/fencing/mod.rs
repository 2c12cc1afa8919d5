//! Exports paths of the model as traces. Each input to the coordinator becomes a step, and client-side actions are
//! omitted.
//!
//! The expected responses come from the [`interpreter`], which runs trace operations on the model's coordinator. After
//! each step, its state is compared with the coordinator's state on the path. A trace therefore cannot expect something
//! that the model did not do.

pub mod interpreter;
pub(crate) mod naming;
mod replay;
mod steps;

use fencepost_engine::parts::bugs::Bugs;
use fencepost_engine::path::States;
use fencepost_engine::protocol::{Aim, Catalogue, Goal, Walk};
use fencepost_engine::repeat::Repetition;
use fencepost_engine::world::{Action, Envelope, World, WorldState};
use fencepost_fencing::harness::configurations::fixed_rules;
use fencepost_fencing::harness::goals;
use fencepost_fencing::message::{Msg, Timer};
use fencepost_fencing::{Fencing, Setting, properties};
use fencepost_fixtures::fencing::{Commit, Expire, Fencing as Vocabulary, Operation, Timer as TimerName};
use fencepost_fixtures::names::Epoch;
use fencepost_fixtures::trace::{Behaviour, Body, Header, Protocol, Trace};
use fencepost_fixtures::variants::{Rules, Variant};
use fencepost_fixtures::{Document, KafkaError};
use fencepost_registry::traces::Exported;
use stateright::Model;

pub use self::replay::meets;
use self::steps::Rendering;
use crate::traces::exporter::{self, Design, Rendered};

type Behaved = Behaviour<Vocabulary>;

/// Returns the path to export. If the violation is a client that cannot rejoin (`group-converges`,
/// `fenced-client-rejoins`), the path gains one more heartbeat from that client, so that the trace shows the rejection.
/// If it is a commit that a static member's return revives, the path gains that leave and join.
fn prolonged(goal: &Goal, world: &World<Fencing>, walk: &Walk<Fencing>) -> States<Fencing> {
    let mut path = walk.to_vec();
    let last = walk.last().map(|(state, _)| state);
    let revived = if goal.aim == Aim::Violation("S7") { last } else { None };
    let revived = revived.and_then(|state| properties::revival(world, state, properties::culprit(world, state, "S7")?));
    for action in revived.into_iter().flatten().map(Action::Deliver) {
        let (state, _) = path.pop().expect("a path has a state");
        let after = world.next_state(&state, action).expect("the message is in flight");
        path.extend([(state, Some(action)), (after, None)]);
    }
    let outsider =
        if matches!(goal.aim, Aim::Violation("L1" | "L5")) { last.and_then(properties::outsider) } else { None };
    let Some(consumer) = outsider else { return path };
    let asks = Action::Timeout(consumer + 1, Timer::Heartbeat);
    let delivered = |state: &WorldState<Fencing>| {
        state.network.iter().find(|envelope| envelope.src == consumer + 1).map(|envelope| Action::Deliver(*envelope))
    };
    for next in [&|_: &WorldState<Fencing>| Some(asks), &delivered as &dyn Fn(&WorldState<Fencing>) -> _] {
        let Some((state, None)) = path.pop() else { return walk.to_vec() };
        let Some((action, after)) = next(&state).and_then(|action| Some((action, world.next_state(&state, action)?)))
        else {
            return walk.to_vec();
        };
        path.extend([(state, Some(action)), (after, None)]);
    }
    path
}

/// Ends a trace for `crashed-client-removed` (L6) with the session timeout of the crashed member. The model cannot take
/// this step, because the timer is missing there. Ends one for `outsider-commit-fenced` (S18) with the outsider's commit.
fn close(goal: &Goal, rendering: &mut Rendering<'_>, walk: &Walk<Fencing>) -> Result<(), String> {
    if goal.aim == Aim::Violation("S18")
        && let Some(Operation::Commit(commit)) = rendering.behaviour.steps.last().map(|step| step.operation.clone())
    {
        return rendering.step(Operation::Commit(Commit {
            member: "".parse()?,
            epoch: Epoch(-1),
            instance: None,
            ..commit
        }));
    }
    let last = if goal.aim == Aim::Violation("L6") { walk.last() } else { None };
    let Some(slot) = last.and_then(|(state, _)| properties::departed(state)) else { return Ok(()) };
    let member = Some(rendering.naming.member(slot)?);
    rendering.step(Operation::Expire(Expire { timer: TimerName::Session, member }))
}

/// Returns the commit in flight whose delivery shows the violation, if the property is about such commits.
fn harm(goal: &Goal, world: &World<Fencing>, walk: &Walk<Fencing>) -> Option<Envelope<Msg>> {
    let Aim::Violation(property) = goal.aim else { return None };
    let (state, _) = walk.last()?;
    let (commit, transactional) = properties::culprit(world, state, property)?;
    let msg = if transactional { Msg::TxnCommit(commit) } else { Msg::Commit(commit) };
    state.network.iter().find(|envelope| envelope.msg == msg).copied()
}

/// True if the variant, without a mutant, passes the trace.
fn passes(behaviour: &Behaved, variant: &Variant) -> bool {
    matches!(variant.rules, Rules::Fencing(rules) if meets(behaviour, rules, Bugs::default()) == Ok(true))
}

/// The exporter of this model.
pub(super) struct Traces;

impl Traces {
    /// Completes the header of a trace whose steps this design has produced.
    fn document(model: &Fencing, header: Header, behaviour: Behaved) -> Document {
        let has_rules_of = &|variant: &Variant| variant.rules == Rules::Fencing(model.setting.rules);
        let mutant = model.setting.bugs.first().map(Into::into);
        Document::Fencing(
            Rendered::replayed(behaviour, passes).trace(header, &Design { kip: "KIP-848", mutant, has_rules_of }),
        )
    }

    fn render(goal: Option<&Goal>, world: &World<Fencing>, walk: &Walk<Fencing>) -> Result<Behaved, String> {
        let setting = &world.protocol.setting;
        let is_coverage = goal.is_some_and(|goal| matches!(goal.aim, Aim::Label(_)));
        let mut rendering = Rendering::new(&world.protocol, is_coverage && setting.rules == fixed_rules())?;
        let Some(goal) = goal else {
            rendering.follow(walk)?;
            return Ok(rendering.behaviour);
        };
        rendering.asks &= goal.aim != Aim::Violation("S8");
        let path = prolonged(goal, world, walk);
        rendering.follow(&path)?;
        if let Some(envelope) = harm(goal, world, walk)
            && let Some(operation) = rendering.naming.message(&envelope.msg)?
        {
            rendering.step(operation)?;
            rendering.compare_decision(&path[path.len() - 1].0, envelope.msg)?;
        }
        close(goal, &mut rendering, walk)?;
        if !setting.bugs.is_empty() {
            // A planted bug may skip a state change, which the trace detects only by checking the whole state.
            let whole = rendering.seen();
            if let Some(last) = rendering.behaviour.steps.last_mut() {
                last.state = Some(whole);
            }
        }
        Ok(rendering.behaviour)
    }

    /// Repeats a counterexample's choices in `fixed`. Returns `None` if the outcome is the same.
    fn repeated(
        header: Header,
        goal: &Goal,
        world: &World<Fencing>,
        walk: &Walk<Fencing>,
        fixed: &World<Fencing>,
    ) -> Result<Option<Document>, String> {
        let mut repetition = Repetition::new(fixed);
        // Repeat each action with the first corresponding one in the fixed model, even if an identical one comes later.
        // The stored traces depend on this choice.
        let mut repeat = |action| repetition.take_first(&|other| Fencing::same_choice(&action, other));
        for action in prolonged(goal, world, walk).into_iter().filter_map(|(_, action)| action) {
            repeat(action);
        }
        if let Some(envelope) = harm(goal, world, walk) {
            repeat(Action::Deliver(envelope));
        }
        let mut rendering = Rendering::new(&fixed.protocol, false)?;
        rendering.follow(&repetition.walk)?;
        close(goal, &mut rendering, walk)?;
        if rendering.behaviour.steps.is_empty() {
            return Err("no request reaches the coordinator, so there is nothing to replay".to_owned());
        }
        let Setting { rules, bugs, .. } = world.protocol.setting;
        if bugs.iter().any(|mutant| !mutant.is_clients()) && meets(&rendering.behaviour, rules, bugs)? {
            // The bug changes a part of the state that the fix leaves alone, so the twin must list that part too.
            let whole = rendering.seen();
            rendering.behaviour.steps.last_mut().expect("there is a step").state = Some(whole);
        }
        let (broken, Setting { rules, bugs, .. }) = (Self::render(Some(goal), world, walk)?, fixed.protocol.setting);
        let of_coordinator: Vec<_> = bugs.iter().filter(|mutant| !mutant.is_clients()).collect();
        let same = meets(&broken, rules, Bugs::of(&of_coordinator))?;
        Ok((!same).then(|| Self::document(&fixed.protocol, header, rendering.behaviour)))
    }

    /// The inputs of a trace with the results in this configuration.
    fn answered(model: &Fencing, trace: Behaved) -> Result<Behaved, String> {
        let mut rendering = Rendering::new(model, false)?;
        trace.steps.into_iter().try_for_each(|step| rendering.step(step.operation))?;
        Ok(rendering.behaviour)
    }
}

impl Exported<Fencing> for Traces {
    const TRACES: Protocol = Protocol::Fencing;
    const ERRORS: &'static [KafkaError] = &[
        KafkaError::GroupIdNotFound,
        KafkaError::GroupMaxSizeReached,
        KafkaError::UnknownMemberId,
        KafkaError::FencedMemberEpoch,
        KafkaError::FencedInstanceId,
        KafkaError::UnreleasedInstanceId,
        KafkaError::StaleMemberEpoch,
        KafkaError::IllegalGeneration,
        KafkaError::NotCoordinator,
        KafkaError::InvalidRequest,
        KafkaError::UnsupportedVersion,
        KafkaError::UnsupportedAssignor,
        KafkaError::UnstableOffsetCommit,
        KafkaError::OffsetMetadataTooLarge,
        KafkaError::RebalanceInProgress,
    ];

    fn unreached(label: &str) -> Option<&'static str> {
        goals::unreached(label)
    }

    fn trace(
        header: Header,
        goal: Option<&Goal>,
        world: &World<Fencing>,
        walk: &Walk<Fencing>,
    ) -> Result<Document, String> {
        Ok(Self::document(&world.protocol, header, Self::render(goal, world, walk)?))
    }

    fn twin(header: Header, goal: &Goal, world: &World<Fencing>, walk: &Walk<Fencing>) -> Result<Document, String> {
        let repeat = |header, fixed: &_| Self::repeated(header, goal, world, walk, fixed);
        exporter::twin(header, goal, &world.protocol, |bounds| bounds, repeat)
    }

    fn twin_in(
        fixed: &World<Fencing>,
        header: Header,
        goal: &Goal,
        world: &World<Fencing>,
        walk: &Walk<Fencing>,
    ) -> Result<Option<Document>, String> {
        let twin = Self::repeated(header.clone(), goal, world, walk, fixed);
        exporter::failing_twin::<_, Self>(&world.protocol, twin, || {
            Ok(Self::document(
                &fixed.protocol,
                header,
                Self::answered(&fixed.protocol, Self::render(Some(goal), world, walk)?)?,
            ))
        })
    }

    fn passes_trace(model: &Fencing, document: &Document) -> Option<bool> {
        let Document::Fencing(Trace { body: Body::Behaviour(behaviour), .. }) = document else { return None };
        Some(meets(behaviour, model.setting.rules, model.setting.bugs) == Ok(true))
    }
}
