//! Exports paths of the model as traces. Only the actions that affect a log become steps.
//!
//! The expected responses come from the [`Interpreter`]. After each step, its replica is compared with the path's
//! replica, so that a trace cannot contain anything that the model did not do.

pub mod interpreter;
pub mod plan;
pub mod replica;
mod retention;
pub mod steps;

use std::collections::BTreeSet;

use fencepost_compaction::Compaction;
use fencepost_compaction::harness::goals;
use fencepost_compaction::message::{Msg, Timer};
use fencepost_compaction::mutant::Mutant;
use fencepost_engine::parts::bugs::Bugs;
use fencepost_engine::path::States;
use fencepost_engine::protocol::{Aim, Goal, Walk};
use fencepost_engine::repeat::Repetition;
use fencepost_engine::world::{Action, ActionOf, World, WorldState};
use fencepost_fixtures::compaction::{Compaction as Vocabulary, Configure, State};
use fencepost_fixtures::trace::{Behaviour, Body, Header, Protocol, Step, Trace};
use fencepost_fixtures::variants::{CompactionRules, Rules, Variant, Worth};
use fencepost_fixtures::{Document, KafkaError};
use fencepost_registry::traces::Exported;

use self::interpreter::{Interpreter, Reply};
use self::plan::Planned;
use self::steps::{Rendering, configure, map_sizes};
use crate::traces::exporter::{self, Design, Rendered};

/// The configuration and steps of a compaction trace.
pub type Behaved = Behaviour<Vocabulary>;

/// Renders a path under the first configuration in which the trace's log does what the model's log does.
///
/// A trace has one offset map size, and weighs bytes where the model counts batches. Without a dirty ratio, every round of
/// the model is possible, so the last attempts leave the ratio out.
fn render(world: &World<Compaction>, walk: &Walk<Compaction>, harm: &[Planned]) -> Result<Behaved, String> {
    render_noting(world, walk, harm, &mut 0)
}

/// Like [`render`]. After an error, `followed` is the number of steps that the best attempt could follow.
fn render_noting(
    world: &World<Compaction>,
    walk: &Walk<Compaction>,
    harm: &[Planned],
    followed: &mut usize,
) -> Result<Behaved, String> {
    let planned = plan::plan(&world.protocol, walk)?;
    let first = configure(&world.protocol.setting, walk, None)?;
    let mut maps = BTreeSet::from([first.map_entries]);
    maps.extend(map_sizes(walk).into_iter().map(u32::from));
    let mut ratios = vec![first.min_cleanable_dirty_percent, None];
    ratios.dedup();
    let mut problem = None;
    for min_cleanable_dirty_percent in ratios {
        for &map_entries in &maps {
            for exact in [true, false] {
                let mut segment_bytes = None;
                for _ in 0..2 {
                    let configure =
                        Configure { map_entries, min_cleanable_dirty_percent, segment_bytes, ..first.clone() };
                    let mut rendering = Rendering::new(&world.protocol, configure, exact)?;
                    match rendering.follow(walk, &planned).and_then(|()| rendering.append(walk, harm)) {
                        Ok(()) => return Ok(rendering.behaviour),
                        Err(message) => problem = Some(message),
                    }
                    *followed = rendering.followed().max(*followed);
                    segment_bytes = Some(rendering.largest_segment());
                }
            }
        }
    }
    Err(format!("{}. {}", problem.expect("there was an attempt"), advice(&world.protocol, maps.len())))
}

/// Returns a hint for a failed export, naming the bound that allows behaviour which a trace cannot express.
fn advice(protocol: &Compaction, map_sizes: usize) -> &'static str {
    let bounds = &protocol.setting.bounds;
    if protocol.setting.bugs.has(Mutant::MarkersByKey) && bounds.producers > 0 {
        "No key in a trace has the bytes of a marker's key: add --rule KAFKA-14055=applied"
    } else if map_sizes > 1 {
        "A trace has one offset map size: set map_least to map_most"
    } else if bounds.replicas > 1 {
        "A trace's replicas share one clock, and its follower copies everything in one fetch: set replicas=1"
    } else if bounds.empty_transactions && bounds.protocol == 2 {
        "A trace's marker takes its epoch from the log: set empty_transactions=false"
    } else if bounds.truncations > 0 && bounds.producers > 0 && !protocol.setting.bounds.snapshots {
        "A trace restarts the broker after a truncation, to lose the producer snapshots: set snapshots=true"
    } else {
        "A trace merges segments by bytes, and the model by batches: set capacity=16"
    }
}

/// Renders a counterexample to `every-record-cleaned`. It shows a cleaning round that never starts, so the trace must
/// set `min.cleanable.dirty.ratio`.
fn render_uncleaned(world: &World<Compaction>, walk: &Walk<Compaction>) -> Result<Behaved, String> {
    let bounds = &world.protocol.setting.bounds;
    if bounds.other > 0 || bounds.max_lag.is_some() {
        return Err(
            "a trace has one log, and the model does not roll by the maximum lag: set other=0 and max_lag=none"
                .to_owned(),
        );
    }
    let behaviour = render(world, walk, &plan::try_round())?;
    match behaviour.steps.last() {
        Some(Step { answer: None, .. }) => Ok(behaviour),
        _ => Err("the log is dirty enough by bytes, although it is not by batches: raise dirty_percent".to_owned()),
    }
}

/// Renders the longest prefix of a path that a trace can express.
///
/// A trace cannot express a follower that fetches only some available batches, or a merge that no segment size
/// produces.
fn longest(world: &World<Compaction>, walk: &Walk<Compaction>) -> Result<Behaved, String> {
    let mut beginning = walk.to_vec();
    loop {
        let mut followed = 0;
        match render_noting(world, &beginning, &[], &mut followed) {
            Err(_) if beginning.len() > 1 => {
                beginning.truncate((beginning.len() - 1).min(followed + 1));
                if let Some((_, action)) = beginning.last_mut() {
                    *action = None;
                }
            }
            rendered => return rendered,
        }
    }
}

/// Returns extra steps that make a violation observable, if the path's last step does not.
fn harm(model: &Compaction, goal: &Goal, walk: &Walk<Compaction>) -> Vec<Planned> {
    let (Aim::Violation(property), Some((state, _))) = (&goal.aim, walk.last()) else { return Vec::new() };
    match *property {
        // The wrong checkpoint only has a visible effect in the next round.
        "S12" | "S13" if !cleaned_last(walk) => plan::clean_all(state),
        "S10" => plan::read_unlisted(model, state).unwrap_or_else(|| plan::read_all(state)),
        "S1" | "S2" | "S8" | "S9" | "S11" | "S13" => plan::read_all(state),
        "S16" | "S16'" => plan::replay(state),
        "L6" if model.setting.rules.worth == Worth::PassedHorizon => plan::try_round(),
        _ => Vec::new(),
    }
}

/// Returns true if the path ends with a step that rewrites segments or finishes a round.
fn cleaned_last(walk: &Walk<Compaction>) -> bool {
    let last = walk.iter().rev().find_map(|(_, action)| *action);
    matches!(last, Some(Action::Timeout(_, Timer::Clean { .. } | Timer::CleanGroup | Timer::FinishRound)))
}

/// Returns true if the second replica's log ends before the first one's.
fn is_behind(state: &WorldState<Compaction>) -> bool {
    state.actors.other.as_ref().is_some_and(|other| other.log.end < state.actors.broker.log.end)
}

/// True if the model with these rules and bugs gives the trace's results.
pub fn meets(behaviour: &Behaved, rules: CompactionRules, bugs: Bugs<Mutant>) -> Result<bool, String> {
    let mut interpreter = Interpreter::new(&behaviour.configure, rules, bugs)?;
    for operation in &behaviour.setup {
        if interpreter.apply(None, operation)?.error.is_some() {
            return Ok(false);
        }
    }
    if !shows(&interpreter.observe(None)?, &behaviour.start) {
        return Ok(false);
    }
    for step in &behaviour.steps {
        let Reply { answer, error } = interpreter.apply(step.at.as_ref(), &step.operation)?;
        if answer != step.answer || error != step.error {
            return Ok(false);
        }
        if let Some(expected) = &step.state
            && !shows(&interpreter.observe(step.at.as_ref())?, expected)
        {
            return Ok(false);
        }
        for refusal in &step.refuse {
            if interpreter.clone().apply(refusal.at.as_ref(), &refusal.operation)?.error != Some(refusal.error) {
                return Ok(false);
            }
        }
    }
    Ok(true)
}

/// Returns true if every field that is set in `expected` has exactly that value in `seen`.
fn shows(seen: &State, expected: &State) -> bool {
    fn part<T: PartialEq>(expected: Option<&T>, seen: Option<&T>) -> bool {
        expected.is_none() || expected == seen
    }
    part(expected.log.as_ref(), seen.log.as_ref())
        && part(expected.bytes.as_ref(), seen.bytes.as_ref())
        && part(expected.segments.as_ref(), seen.segments.as_ref())
        && part(expected.aborted.as_ref(), seen.aborted.as_ref())
        && part(expected.producers.as_ref(), seen.producers.as_ref())
        && part(expected.log_start.as_ref(), seen.log_start.as_ref())
        && part(expected.log_end.as_ref(), seen.log_end.as_ref())
        && part(expected.last_stable.as_ref(), seen.last_stable.as_ref())
        && part(expected.first_dirty.as_ref(), seen.first_dirty.as_ref())
}

/// Returns the parts of a step that show if the fixed variant's trace (the twin) differs from the counterexample.
fn outcome(step: &Step<Vocabulary>) -> impl PartialEq + use<> {
    (step.at.clone(), step.operation.clone(), step.answer.clone(), step.error, step.state.clone())
}

/// Repeats a path's actions in another variant's model. A follower that caught up on the path catches up here too, even
/// if that takes more fetches.
fn repeat(world: &World<Compaction>, walk: &Walk<Compaction>) -> States<Compaction> {
    let message =
        |action: &ActionOf<Compaction>| if let Action::Deliver(envelope) = action { Some(envelope.msg) } else { None };
    let replicates = |action: &_| matches!(message(action), Some(Msg::Replicate { .. } | Msg::Replicated { .. }));
    let mut repetition = Repetition::new(world);
    for pair in walk.windows(2) {
        let [(_, Some(action)), (after, _)] = pair else { continue };
        if repetition.repeat(action) && matches!(message(action), Some(Msg::Replicated { .. })) && !is_behind(after) {
            while is_behind(repetition.state()) && repetition.take_first(&replicates) {}
        }
    }
    repetition.walk
}

/// True if the variant, without a mutant, passes the trace.
fn passes(behaviour: &Behaved, variant: &Variant) -> bool {
    let Rules::Compaction(rules) = variant.rules else { return false };
    meets(behaviour, rules, Bugs::default()) == Ok(true)
}

/// The exporter of this model.
pub struct Traces;

impl Traces {
    /// Completes the header of a trace whose steps this design has produced.
    fn document(model: &Compaction, header: Header, behaviour: Behaved) -> Document {
        let has_rules_of = &|variant: &Variant| variant.rules == Rules::Compaction(model.setting.rules);
        let mutant = model.setting.bugs.first().map(Into::into);
        Document::Compaction(
            Rendered::replayed(behaviour, passes).trace(header, &Design { kip: "KIP-534", mutant, has_rules_of }),
        )
    }

    fn render(goal: Option<&Goal>, world: &World<Compaction>, walk: &Walk<Compaction>) -> Result<Behaved, String> {
        match goal {
            None => longest(world, walk),
            Some(Goal { aim: Aim::Violation("L7"), .. }) => render_uncleaned(world, walk),
            Some(goal) => render(world, walk, &harm(&world.protocol, goal, walk)),
        }
    }

    /// Repeats a counterexample's choices in `fixed`. Returns `None` if the outcome is the same.
    fn repeated(
        header: Header,
        goal: &Goal,
        world: &World<Compaction>,
        walk: &Walk<Compaction>,
        fixed: &World<Compaction>,
    ) -> Result<Option<Document>, String> {
        let harm = harm(&world.protocol, goal, walk);
        let twin = render(fixed, &repeat(fixed, walk), &harm)?;
        let differs = render(world, walk, &harm)?.steps.iter().map(outcome).ne(twin.steps.iter().map(outcome));
        Ok(differs.then(|| Self::document(&fixed.protocol, header, twin)))
    }

    /// The inputs of a trace with the results in this configuration.
    fn answered(model: &Compaction, trace: Behaved) -> Result<Behaved, String> {
        let Behaviour { configure, steps, .. } = trace;
        let mut rendering = Rendering::new(model, configure, false)?;
        steps.into_iter().try_for_each(|step| rendering.repeat(step))?;
        Ok(rendering.behaviour)
    }
}

impl Exported<Compaction> for Traces {
    const TRACES: Protocol = Protocol::Compaction;
    const ERRORS: &'static [KafkaError] = &[KafkaError::InvalidProducerEpoch, KafkaError::OutOfOrderSequenceNumber];

    fn unreached(label: &str) -> Option<&'static str> {
        goals::unreached(label)
    }

    fn trace(
        header: Header,
        goal: Option<&Goal>,
        world: &World<Compaction>,
        walk: &Walk<Compaction>,
    ) -> Result<Document, String> {
        Ok(Self::document(&world.protocol, header, Self::render(goal, world, walk)?))
    }

    fn twin(
        header: Header,
        goal: &Goal,
        world: &World<Compaction>,
        walk: &Walk<Compaction>,
    ) -> Result<Document, String> {
        let repeat = |header, fixed: &_| Self::repeated(header, goal, world, walk, fixed);
        exporter::twin(header, goal, &world.protocol, |bounds| bounds, repeat)
    }

    fn twin_in(
        fixed: &World<Compaction>,
        header: Header,
        goal: &Goal,
        world: &World<Compaction>,
        walk: &Walk<Compaction>,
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

    fn continued_twin(
        fixed: &World<Compaction>,
        twin: &Document,
        world: &World<Compaction>,
        _: &Walk<Compaction>,
    ) -> Option<Document> {
        let Document::Compaction(Trace { body: Body::Behaviour(steps), .. }) = twin else { return None };
        let horizons = |model: &Compaction| (model.setting.rules.tombstones, model.setting.rules.markers);
        let is_about_horizons = horizons(&world.protocol) != horizons(&fixed.protocol);
        let longer = is_about_horizons.then(|| retention::after(steps, &fixed.protocol))?.ok()?;
        Some(Document::Compaction(Rendered::replayed(longer, passes).continuing(twin)))
    }

    fn passes_trace(model: &Compaction, document: &Document) -> Option<bool> {
        let Document::Compaction(Trace { body: Body::Behaviour(behaviour), .. }) = document else { return None };
        Some(meets(behaviour, model.setting.rules, model.setting.bugs) == Ok(true))
    }
}
