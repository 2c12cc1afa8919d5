//! Exports paths of the model as traces, together with their twins under the fixed variant.
//!
//! To find the variants that pass a trace, the exporter repeats the trace's choices under each variant. A variant
//! passes if it produces the same steps.

mod cases;
pub mod convergence;
pub mod steps;

use fencepost_engine::parts::bugs::Bugs;
use fencepost_engine::protocol::{Aim, Goal, Walk};
use fencepost_engine::repeat::Repetition;
use fencepost_engine::world::{Action, World};
use fencepost_fixtures::replication::{Replication as Vocabulary, State};
use fencepost_fixtures::trace::{Behaviour, Header, Protocol, Step};
use fencepost_fixtures::variants::{FutureSwap, Variant};
use fencepost_fixtures::{Document, KafkaError};
use fencepost_registry::traces::Exported;
use fencepost_replication::harness::configurations::rules;
use fencepost_replication::message::{Election, Timer};
use fencepost_replication::mutant::Mutant;
use fencepost_replication::setting::splits_copy;
use fencepost_replication::{Replication, Setting};

use self::steps::{Choice, Rendering};
use crate::traces::exporter::{self, Design, Rendered, differ_in_a_message, until_rest};

/// Returns a mutant's name in traces and in the reference implementation. Some stored names differ from the model's.
/// A new mutant has one name and needs no entry.
fn name_in_traces(mutant: Mutant) -> &'static str {
    match mutant {
        Mutant::CacheNotCleaned => "empty-epoch-kept",
        Mutant::FollowsNewLeaderOnly => "follows-only-new-leader",
        Mutant::EpochStartIgnored => "joins-below-epoch-start",
        Mutant::DivergingHighWatermark => "diverging-high-watermark-used",
        Mutant::CommittedIsr => "committed-isr-only",
        Mutant::BrokerEpochUnchecked => "broker-epoch-ignored",
        Mutant::FencedMayJoin => "fenced-replica-joins",
        Mutant::PartitionEpochUnchecked => "partition-epoch-ignored",
        Mutant::HighWatermarkBelowMinIsr => "rises-under-min-isr",
        Mutant::FollowerAnswers => "non-leader-answers-epoch-end",
        Mutant::LatestAtOnce => "latest-before-epoch-start",
        Mutant::LastEpochLost => "empty-reply-forgets-epoch",
        Mutant::NoEpochToHighWatermark => "no-epoch-means-high-watermark",
        Mutant::UnknownEpochToHighWatermark => "no-own-epoch-means-high-watermark",
        Mutant::MinWithHighWatermark => "no-epoch-bounded-by-high-watermark",
        Mutant::StepUnbounded => "intermediate-unbounded",
        Mutant::AnswerOfAnyEpoch => "late-epoch-answer-used",
        other => other.into(),
    }
}

fn begin(world: &World<Replication>) -> Result<(Rendering<'_>, Behaviour<Vocabulary>), String> {
    let setting = &world.protocol.setting;
    let mut rendering = Rendering::new(world)?;
    let own = |id: u8| setting.others[usize::from(id)].map(ToOwned::to_owned);
    let configure = rendering.configure(own)?;
    let setup = rendering.setup()?;
    let start = rendering.observe();
    Ok((rendering, Behaviour { configure, setup, start, steps: Vec::new() }))
}

/// Writes the trace of a path.
fn rendered(world: &World<Replication>, walk: &Walk<Replication>) -> Result<Rendered<Vocabulary>, String> {
    if world.protocol.setting.bounds.split_fetches {
        return Err("a trace delivers a fetch in one step, so split_fetches has no traces".to_owned());
    }
    let own = world.protocol.setting.rules;
    if own.iter().any(|rules| rules.refetches_tail) {
        return Err("only the model fetches a recovered tail again, so this rule has no traces".to_owned());
    }
    if own.iter().any(splits_copy) {
        return Err("a trace copies a batch to a future replica in one step, so these rules have no traces".to_owned());
    }
    if own.iter().any(|rules| rules.future_swap != FutureSwap::EndOffset) {
        return Err("only the model has these rules for a move between disks, so they have no traces".to_owned());
    }
    let (mut rendering, behaviour) = begin(world)?;
    for action in walk.iter().filter_map(|(_, action)| action.as_ref()) {
        rendering.take(action)?;
    }
    let Rendering { steps, choices, .. } = rendering;
    Rendered::checked(Behaviour { steps, ..behaviour }, |trace, variant| {
        meets(trace, &choices, &world.protocol, variant)
    })
}

/// True if `variant`, without a mutant, turns the same choices into the same steps.
fn meets(
    trace: &Behaviour<Vocabulary>,
    choices: &[Choice],
    own: &Replication,
    variant: &'static str,
) -> Result<bool, String> {
    let theirs = own.setting.with_rules(rules(variant).expect("every variant has rules"));
    let world = World::new(Replication::new(Setting { bugs: Bugs::default(), ..theirs }));
    let (mut rendering, behaviour) = begin(&world)?;
    if behaviour.start != trace.start {
        return Ok(false);
    }
    for choice in choices {
        let Some(action) = rendering.action(choice) else { return Ok(false) };
        rendering.take(&action)?;
        if !trace.steps.starts_with(&rendering.steps) {
            return Ok(false);
        }
    }
    Ok(rendering.steps.len() == trace.steps.len())
}

/// The model has no step for a client's `ListOffsets`, and only its response shows the mutant `latest-at-once`.
fn early_latest_offset(goal: &Goal, world: &World<Replication>, walk: &Walk<Replication>) -> Option<Step<Vocabulary>> {
    let is_shown = world.protocol.setting.bugs.has(Mutant::LatestAtOnce) && goal.aim == Aim::Violation("P4d");
    steps::early_latest_offset(&walk.last().filter(|_| is_shown)?.0)
}

/// Returns the parts of a step that show if the fixed variant's trace (the twin) differs from the counterexample.
fn outcome(step: &Step<Vocabulary>) -> impl PartialEq + use<> {
    let state: Option<State> = step.state.clone();
    (step.at.clone(), step.operation.clone(), step.answer.clone(), step.error, step.completes.clone(), state)
}

fn differ(broken: &Behaviour<Vocabulary>, twin: &Behaviour<Vocabulary>) -> bool {
    broken.steps.iter().map(outcome).ne(twin.steps.iter().map(outcome))
}

/// Adds an election of which the new leader learns last, so that it must fence requests with a newer epoch.
fn with_late_leader(model: &Replication, walk: &Walk<Replication>) -> Option<Rendered<Vocabulary>> {
    let mut setting = model.setting;
    (setting.bounds.chosen, setting.bounds.epochs) = (setting.bounds.chosen + 1, setting.bounds.epochs + 1);
    let world = World::new(Replication::new(setting));
    let mut run = Repetition::of(&world, walk);
    run.take_first(&|action| matches!(action, Action::Timeout(_, Timer::Elect(Election::Chosen(_)))));
    let leader = run.state().actors.controller.now.leader;
    run.settle(&|action| matches!(action, Action::Timeout(id, Timer::Apply(_)) if *id == leader));
    run.settle(&|_| false);
    rendered(&world, &run.walk).ok()
}

/// Returns the name of the bounds without the mixed versions, because the trace under the fixed variant runs that
/// variant on all brokers.
fn twin_bounds(bounds: &str) -> &str {
    match bounds {
        "old-broker-lost-message" | "protocol-raised-at-a-lost-message" | "lost-message-in-an-old-format" => {
            "lost-message"
        }
        "old-broker-fast-fail-over" | "protocol-raised-at-a-fast-fail-over" => "fast-fail-over",
        name => name,
    }
}

/// The exporter of this model.
pub(super) struct Traces;

impl Traces {
    /// Completes the header of a trace whose steps this design has produced.
    fn document(model: &Replication, header: Header, rendered: Rendered<Vocabulary>) -> Document {
        let has_rules_of = &|variant: &Variant| {
            // In a cluster of mixed versions, the trace is named after the variant of the brokers without an entry in
            // `others`.
            let broker = model.setting.others.iter().position(Option::is_none);
            broker.is_some_and(|broker| Some(model.setting.rules[broker]) == rules(variant.name))
        };
        let mutant = model.setting.bugs.first().map(name_in_traces);
        Document::Replication(rendered.trace(header, &Design { kip: "KIP-320", mutant, has_rules_of }))
    }

    /// The twin's steps and further ones, if it ends before a client could see the fix work. An implementation that has only
    /// the fields of the fix fails these.
    fn run_on(
        world: &World<Replication>,
        walk: &Walk<Replication>,
        fixed: &World<Replication>,
    ) -> Option<Rendered<Vocabulary>> {
        let (old, new) = (world.protocol.setting.rules[0], fixed.protocol.setting.rules[0]);
        if old.request_epoch != new.request_epoch {
            return with_late_leader(&fixed.protocol, &until_rest(fixed, walk).walk);
        }
        let adds_a_message = old.truncation != new.truncation || differ_in_a_message(rendered, world, walk, fixed);
        adds_a_message.then(|| rendered(fixed, &until_rest(fixed, walk).walk).ok())?
    }
}

impl Exported<Replication> for Traces {
    const TRACES: Protocol = Protocol::Replication;
    const ERRORS: &'static [KafkaError] = &[
        KafkaError::FencedLeaderEpoch,
        KafkaError::UnknownLeaderEpoch,
        KafkaError::NotLeaderOrFollower,
        KafkaError::OffsetOutOfRange,
        KafkaError::InvalidUpdateVersion,
        KafkaError::IneligibleReplica,
        KafkaError::NotEnoughReplicasAfterAppend,
    ];

    fn trace(
        header: Header,
        goal: Option<&Goal>,
        world: &World<Replication>,
        walk: &Walk<Replication>,
    ) -> Result<Document, String> {
        let mut trace = rendered(world, walk)?;
        if let Some(step) = goal.and_then(|goal| early_latest_offset(goal, world, walk)) {
            trace.behaviour.steps.push(step);
            trace.holds_for.clear();
        }
        Ok(Self::document(&world.protocol, header, trace))
    }

    fn twin(
        header: Header,
        goal: &Goal,
        world: &World<Replication>,
        walk: &Walk<Replication>,
    ) -> Result<Document, String> {
        let repeat = |header, fixed: &_| Self::twin_in(fixed, header, goal, world, walk);
        exporter::twin(header, goal, &world.protocol, twin_bounds, repeat)
    }

    fn twin_in(
        fixed: &World<Replication>,
        header: Header,
        goal: &Goal,
        world: &World<Replication>,
        walk: &Walk<Replication>,
    ) -> Result<Option<Document>, String> {
        let mut twin = rendered(fixed, &Repetition::of(fixed, walk).walk)?;
        if let Some(step) = early_latest_offset(goal, world, walk) {
            // KIP-207: the leader refuses until its high watermark has reached the start of its epoch.
            twin.behaviour.steps.push(Step { answer: None, error: Some(KafkaError::OffsetNotAvailable), ..step });
            twin.holds_for.clear();
        }
        let broken = rendered(world, walk)?;
        Ok(differ(&broken.behaviour, &twin.behaviour).then(|| Self::document(&fixed.protocol, header, twin)))
    }

    fn continued_twin(
        fixed: &World<Replication>,
        twin: &Document,
        world: &World<Replication>,
        walk: &Walk<Replication>,
    ) -> Option<Document> {
        Some(Document::Replication(Self::run_on(world, walk, fixed)?.continuing(twin)))
    }
}
