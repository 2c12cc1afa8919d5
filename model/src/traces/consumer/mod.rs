//! Exports paths of the model as traces, with twins that show the fixed behaviour.
//!
//! To find the variants that pass a trace, the exporter repeats its choices under each variant. A variant passes if it
//! produces the same steps.

pub mod steps;

use fencepost_bugs::{Bug, Cost};
use fencepost_consumer::harness::configurations::{rules, under};
use fencepost_consumer::message::Timer;
use fencepost_consumer::{Consumer, Setting};
use fencepost_engine::protocol::{Goal, Walk};
use fencepost_engine::repeat::Repetition;
use fencepost_engine::world::{Action, World};
use fencepost_fixtures::consumer::{CONSUMER, Consumer as Vocabulary, State};
use fencepost_fixtures::trace::{Behaviour, Header, Protocol, Step};
use fencepost_fixtures::variants::{ConsumerRules, EpochMemory, Lookup, Variant};
use fencepost_fixtures::{Document, KafkaError};
use fencepost_registry::traces::Exported;

use self::steps::{Choice, Rendering};
use crate::traces::exporter::{self, Design, Rendered, differ_in_a_message, until_rest};

/// True for the counterexample of a finding that the fixed variant has too. Its twin shows no fix, but lists name its id.
fn has_only_a_harmful_fix(goal: &Goal) -> bool {
    let findings = Bug::findings().filter(|finding| finding.configuration == goal.configuration);
    findings.filter_map(|finding| finding.rule).any(|(key, value)| Cost::forbidding(key, value).is_some())
}

fn begin(world: &World<Consumer>) -> Result<(Rendering<'_>, Behaviour<Vocabulary>), String> {
    let mut rendering = Rendering::new(world)?;
    let configure = rendering.configure()?;
    let setup = rendering.setup()?;
    let start = rendering.observe();
    Ok((rendering, Behaviour { configure, setup, start, steps: Vec::new() }))
}

fn render(world: &World<Consumer>, walk: &Walk<Consumer>) -> Result<(Behaviour<Vocabulary>, Vec<Choice>), String> {
    let (mut rendering, behaviour) = begin(world)?;
    for action in walk.iter().filter_map(|(_, action)| action.as_ref()) {
        rendering.take(action)?;
    }
    Ok((Behaviour { steps: rendering.steps, ..behaviour }, rendering.choices))
}

/// Returns the state without the consumer's epoch history, so that variants without one can be compared.
fn plain(state: Option<&State>) -> Option<State> {
    let mut state = state?.clone();
    if let Some(consumer) = &mut state.consumer {
        consumer.history = None;
    }
    Some(state)
}

fn same(one: &Step<Vocabulary>, other: &Step<Vocabulary>, remembers: bool) -> bool {
    let memory = !remembers || one.state == other.state;
    let state = plain(one.state.as_ref()) == plain(other.state.as_ref());
    memory
        && state
        && (&one.at, &one.operation, &one.answer, &one.sends)
            == (&other.at, &other.operation, &other.answer, &other.sends)
}

/// True if `variant`, without a mutant, turns the same choices into the same steps.
fn meets(
    trace: &Behaviour<Vocabulary>,
    choices: &[Choice],
    own: &Consumer,
    variant: &'static str,
) -> Result<bool, String> {
    let theirs = with_application(under(&own.setting, variant), own.setting.rules);
    let world = World::new(Consumer::new(variant, theirs));
    let (mut rendering, behaviour) = begin(&world)?;
    let remembers = |state: &State| state.consumer.as_ref().is_some_and(|consumer| consumer.history.is_some());
    let told = remembers(&trace.start);
    if plain(Some(&behaviour.start)) != plain(Some(&trace.start)) || told && !remembers(&behaviour.start) {
        return Ok(false);
    }
    for choice in choices {
        let Some(action) = rendering.action(choice) else { return Ok(false) };
        let compared = rendering.steps.len();
        rendering.take(&action)?;
        let Some(said) = trace.steps.get(compared..rendering.steps.len()) else { return Ok(false) };
        if !said.iter().zip(&rendering.steps[compared..]).all(|(one, other)| same(one, other, told)) {
            return Ok(false);
        }
    }
    Ok(rendering.steps.len() == trace.steps.len())
}

/// Combines another variant's client with this trace's application, which may not use that client's optional API calls.
fn with_application(mut client: Setting, application: ConsumerRules) -> Setting {
    if client.rules.lookup == Lookup::SeekToNearest && application.lookup != Lookup::SeekToNearest {
        client.rules.lookup = Lookup::SeekWithEpoch;
    }
    if client.rules.memory == EpochMemory::Kept && application.memory != EpochMemory::Kept {
        client.rules.memory = EpochMemory::UntilRestart;
    }
    client
}

/// Adds the election of a follower that has caught up, of which the consumer learns last. The former leader must
/// then fence its fetch.
fn with_late_consumer(model: &Consumer, walk: &Walk<Consumer>) -> Option<Rendered<Vocabulary>> {
    let mut setting = model.setting;
    let bounds = &mut setting.bounds;
    for budget in [&mut bounds.clean, &mut bounds.unclean, &mut bounds.metadata, &mut bounds.elapses] {
        *budget += 1;
    }
    bounds.follows = bounds.follows.map(|follows| follows + 2);
    let world = World::new(Consumer::new(model.variant, setting));
    let mut run = Repetition::of(&world, walk);
    let mut fire = |wanted: &dyn Fn(&Timer) -> bool| {
        run.take_first(&|action| matches!(action, Action::Timeout(_, timer) if wanted(timer)))
    };
    fire(&|timer| matches!(timer, Timer::Follow(_)));
    fire(&|timer| matches!(timer, Timer::Elect(_)));
    fire(&|timer| matches!(timer, Timer::Lead(_)));
    fire(&|timer| matches!(timer, Timer::Follow(_)));
    run.settle(&|action| matches!(action, Action::Timeout(_, Timer::Elapse)));
    let epoch = run.state().actors.cluster.elected().epoch;
    run.take_first(&|action| matches!(action, Action::Timeout(_, Timer::Metadata(heard)) if heard.epoch == epoch));
    run.settle(&|_| false);
    rendered(&world, &run.walk).ok()
}

/// The steps of a path, with the variants that take the same ones.
fn rendered(world: &World<Consumer>, walk: &Walk<Consumer>) -> Result<Rendered<Vocabulary>, String> {
    let (behaviour, choices) = render(world, walk)?;
    Rendered::checked(behaviour, |trace, variant| meets(trace, &choices, &world.protocol, variant))
}

/// A client's driver runs no broker, so it compares only the consumer's steps.
fn last_compared(behaviour: &Behaviour<Vocabulary>) -> usize {
    let is_consumers = |step: &Step<Vocabulary>| step.at.as_ref().is_some_and(|at| at.as_str() == CONSUMER);
    behaviour.steps.iter().rposition(is_consumers).map_or(0, |index| index + 1)
}

/// The exporter of this model.
pub struct Traces;

impl Traces {
    /// Completes the header of a trace whose steps this design has produced.
    fn document(model: &Consumer, header: Header, rendered: Rendered<Vocabulary>) -> Document {
        let has_rules_of = &|variant: &Variant| rules(variant.name) == Some(model.setting.rules);
        let mutant = model.setting.bugs.first().map(Into::into);
        Document::Consumer(rendered.trace(header, &Design { kip: "KIP-320", mutant, has_rules_of }))
    }

    /// The twin's steps and further ones, if it ends before a client could see the fix work. An implementation that has only
    /// the fields of the fix fails these.
    fn run_on(world: &World<Consumer>, walk: &Walk<Consumer>, fixed: &World<Consumer>) -> Option<Rendered<Vocabulary>> {
        let rested = differ_in_a_message(rendered, world, walk, fixed).then(|| until_rest(fixed, walk).walk)?;
        if world.protocol.setting.rules.detection == fixed.protocol.setting.rules.detection {
            return rendered(fixed, &rested).ok();
        }
        with_late_consumer(&fixed.protocol, &rested)
    }
}

impl Exported<Consumer> for Traces {
    const TRACES: Protocol = Protocol::Consumer;
    const ERRORS: &'static [KafkaError] = &[
        KafkaError::FencedLeaderEpoch,
        KafkaError::UnknownLeaderEpoch,
        KafkaError::NotLeaderOrFollower,
        KafkaError::OffsetOutOfRange,
        KafkaError::UnknownTopicId,
        KafkaError::LogTruncation,
        KafkaError::OffsetNotAvailable,
    ];

    fn trace(
        header: Header,
        goal: Option<&Goal>,
        world: &World<Consumer>,
        walk: &Walk<Consumer>,
    ) -> Result<Document, String> {
        let rendered = rendered(world, walk)?;
        let last_compared = last_compared(&rendered.behaviour);
        let mut document = Self::document(&world.protocol, header, rendered);
        if goal.is_none() {
            document.header_mut().decisive = Some(last_compared);
        }
        Ok(document)
    }

    fn twin(header: Header, goal: &Goal, world: &World<Consumer>, walk: &Walk<Consumer>) -> Result<Document, String> {
        let repeat = |header, fixed: &World<Consumer>| {
            if has_only_a_harmful_fix(goal) {
                let same = rendered(fixed, &Repetition::of(fixed, walk).walk)?;
                return Ok(Some(Self::document(&fixed.protocol, header, same)));
            }
            Self::twin_in(fixed, header, goal, world, walk)
        };
        exporter::twin(header, goal, &world.protocol, |bounds| bounds, repeat)
    }

    fn twin_in(
        fixed: &World<Consumer>,
        header: Header,
        _: &Goal,
        world: &World<Consumer>,
        walk: &Walk<Consumer>,
    ) -> Result<Option<Document>, String> {
        let twin = rendered(fixed, &Repetition::of(fixed, walk).walk)?;
        let (broken, _) = render(world, walk)?;
        Ok((broken.steps != twin.behaviour.steps).then(|| Self::document(&fixed.protocol, header, twin)))
    }

    fn continued_twin(
        fixed: &World<Consumer>,
        twin: &Document,
        world: &World<Consumer>,
        walk: &Walk<Consumer>,
    ) -> Option<Document> {
        Some(Document::Consumer(Self::run_on(world, walk, fixed)?.continuing(twin)))
    }
}
