//! The one implementation of [`Exported`] for Kafka's protocols. It writes headers and twins; a protocol supplies the steps.

use fencepost_fixtures::trace::{Behaviour, Body, Header, Origin, Protocol, Trace, Vocabulary};
use fencepost_fixtures::variants::{self, Variant};
use fencepost_fixtures::{Document, KafkaError};

use super::goal_list;
use crate::engine::protocol::{Catalogue, Exported, Goal, Walk};
use crate::engine::repeat::{Repetition, same_kind};
use crate::engine::world::{ActionOf, World};

/// The part of the export that differs between protocols.
pub(crate) trait Exporter: Catalogue {
    type Vocabulary: Vocabulary;
    /// Wraps a trace of this protocol.
    const DOCUMENT: fn(Trace<Self::Vocabulary>) -> Document;
    /// The source that random behaviours cite.
    const KIP: &'static str;
    /// See [`Exported::ERRORS`].
    const ERRORS: &'static [KafkaError];

    /// True if this configuration has exactly the rules of `variant`.
    fn has_rules_of(&self, variant: &Variant) -> bool;
    /// The mutant's name in traces.
    fn mutant_name(&self) -> Option<&'static str>;
    /// See [`Exported::fixed`].
    fn with_fix(&self) -> (&'static str, Self);
    /// The steps of the path to a goal, or of a random path.
    fn render(goal: Option<&Goal>, world: &World<Self>, walk: &Walk<Self>) -> Result<Rendered<Self>, String>;
    /// Repeats a counterexample's actions in the `fixed` model, to get a trace with the correct responses (its twin).
    /// Returns `None` if the outcome is the same.
    fn render_twin(
        goal: &Goal,
        world: &World<Self>,
        walk: &Walk<Self>,
        fixed: &World<Self>,
    ) -> Result<Option<Rendered<Self>>, String>;

    /// The steps of `twin` and further ones, if it ends before a client could see the fix work. An implementation that has
    /// only the fields of the fix fails these.
    fn run_on(
        _twin: &Document,
        _world: &World<Self>,
        _walk: &Walk<Self>,
        _fixed: &World<Self>,
    ) -> Option<Rendered<Self>> {
        None
    }
    /// The number of the last step that every target compares, which is the decisive step of a random path.
    fn last_compared(behaviour: &Behaviour<Self::Vocabulary>) -> usize {
        behaviour.steps.len()
    }
    /// See [`Exported::same_choice`].
    fn corresponds(one: &ActionOf<Self>, other: &ActionOf<Self>) -> bool {
        same_kind(one, other)
    }
    /// True if `variant` passes the trace. The default relies on [`Rendered::holds_for`].
    fn passes(variant: &Variant, document: &Document) -> bool {
        document.header().holds_for.iter().any(|name| name == variant.name)
    }
    /// See [`Exported::passes_trace`].
    fn meets_trace(&self, _document: &Document) -> Option<bool> {
        None
    }
    /// The inputs of a trace with the results in this configuration. `None` if the model cannot run a trace's inputs.
    fn answered(&self, _trace: Behaviour<Self::Vocabulary>) -> Option<Result<Behaviour<Self::Vocabulary>, String>> {
        None
    }
    /// Given the name of a counterexample's bounds, returns the name to use for its trace under the fixed variant (its
    /// twin).
    fn twin_bounds(bounds: &str) -> &str {
        bounds
    }
    /// See [`Exported::unreached`].
    fn excuse(_label: &str) -> Option<&'static str> {
        None
    }
}

/// The body of a trace.
pub(crate) struct Rendered<P: Exporter> {
    pub(crate) behaviour: Behaviour<P::Vocabulary>,
    /// The variants that pass it. Empty if [`Exporter::passes`] decides that from the finished trace.
    pub(crate) holds_for: Vec<String>,
}

impl<P: Exporter> Rendered<P> {
    pub(crate) fn new(behaviour: Behaviour<P::Vocabulary>) -> Self {
        Self { behaviour, holds_for: Vec::new() }
    }

    /// Also records the variants for which `meets` is true.
    pub(crate) fn checked(
        behaviour: Behaviour<P::Vocabulary>,
        meets: impl Fn(&Behaviour<P::Vocabulary>, &'static str) -> Result<bool, String>,
    ) -> Result<Self, String> {
        let mut rendered = Self::new(behaviour);
        for variant in variants::of(P::Vocabulary::PROTOCOL) {
            if meets(&rendered.behaviour, variant.name)? {
                rendered.holds_for.push(variant.name.to_owned());
            }
        }
        Ok(rendered)
    }

    /// Completes the header. `configuration` is the name of the design that has produced the steps.
    fn document(self, protocol: &P, configuration: &str, header: Header) -> Document {
        let header = Header {
            variant: variant_name(protocol, configuration).to_owned(),
            mutant: protocol.mutant_name().map(str::to_owned),
            decisive: Some(self.behaviour.steps.len()),
            ..header
        };
        self.with_header(header)
    }

    /// The trace with this header, and with the variants that pass it.
    fn with_header(self, header: Header) -> Document {
        let header = Header { holds_for: self.holds_for, ..header };
        let mut document = P::DOCUMENT(Trace { header, body: Body::Behaviour(self.behaviour) });
        let passing = variants::of(P::Vocabulary::PROTOCOL).filter(|variant| P::passes(variant, &document));
        document.header_mut().holds_for = passing.map(|variant| variant.name.to_owned()).collect();
        document
    }
}

/// True if the first difference between the two, apart from their states, is in a message. No client has then seen the fix.
pub(crate) fn differ_in_a_message<P: Exporter>(world: &World<P>, walk: &Walk<P>, fixed: &World<P>) -> bool {
    let (Ok(broken), Ok(twin)) =
        (P::render(None, world, walk), P::render(None, fixed, &Repetition::of(fixed, walk).walk))
    else {
        return false;
    };
    let mut differences = broken.behaviour.steps.iter().zip(&twin.behaviour.steps).filter_map(|(one, other)| {
        let is_seen = (&one.answer, one.error, &one.completes) != (&other.answer, other.error, &other.completes);
        (is_seen || one.sends != other.sends).then_some(is_seen)
    });
    differences.next() == Some(false)
}

/// The steps of `walk` in `fixed`, and then those that bring it to rest.
pub(crate) fn until_rest<'a, P: Exporter>(fixed: &'a World<P>, walk: &Walk<P>) -> Repetition<'a, P> {
    let mut repetition = Repetition::of(fixed, walk);
    repetition.settle(&|_| false);
    repetition
}

/// The variant in the configuration's name, unless changed rules have turned it into another one. A release stands for its
/// closest variant.
fn variant_name<'a, P: Exporter>(protocol: &P, configuration: &'a str) -> &'a str {
    let named = configuration.split(['/', '+']).nth(1).unwrap_or(configuration);
    let named = variants::resolve(P::Vocabulary::PROTOCOL, named).map_or(named, |closest| closest.name);
    let matching = variants::of(P::Vocabulary::PROTOCOL).filter(|variant| protocol.has_rules_of(variant));
    matching.map(|variant| variant.name).min_by_key(|name| *name != named).unwrap_or(named)
}

impl<P: Exporter> Exported for P {
    const TRACES: Protocol = P::Vocabulary::PROTOCOL;
    const ERRORS: &'static [KafkaError] = <P as Exporter>::ERRORS;

    fn unreached(label: &str) -> Option<&'static str> {
        P::excuse(label)
    }

    fn fixed(&self) -> Option<(&'static str, Self)> {
        Some(self.with_fix())
    }

    fn same_choice(one: &ActionOf<Self>, other: &ActionOf<Self>) -> bool {
        P::corresponds(one, other)
    }

    fn trace(header: Header, goal: Option<&Goal>, world: &World<Self>, walk: &Walk<Self>) -> Result<Document, String> {
        let (rendered, configuration) = (P::render(goal, world, walk)?, configuration(&header.origin).to_owned());
        if goal.is_some() {
            return Ok(rendered.document(&world.protocol, &configuration, header));
        }
        let decisive = P::last_compared(&rendered.behaviour);
        let header = Header { rests_on: vec![P::KIP.to_owned()], ..header };
        let mut document = rendered.document(&world.protocol, &configuration, header);
        document.header_mut().decisive = Some(decisive);
        Ok(document)
    }

    fn twin(header: Header, goal: &Goal, world: &World<Self>, walk: &Walk<Self>) -> Result<Document, String> {
        let (variant, fixed) = world.protocol.with_fix();
        let twin = P::render_twin(goal, world, walk, &World::new(fixed))?
            .ok_or("the fixed variant behaves the same, so a twin would show nothing")?;
        let title = goal_list::title(&header.id).map_or_else(|| format!("With the fix: {}", goal.title), str::to_owned);
        let bounds = P::twin_bounds(goal.configuration.rsplit('/').next().unwrap_or_default());
        let origin = Origin::Twin { of: goal.id.clone(), configuration: format!("{}/{variant}/{bounds}", P::NAME) };
        // The header names the fixed variant and no mutant. A fencing trace may still have a faulty client, but the
        // header describes only the coordinator.
        let decisive = Some(twin.behaviour.steps.len());
        Ok(twin.with_header(Header { title, origin, variant: variant.to_owned(), decisive, ..header }))
    }

    fn twin_in(
        fixed: &World<Self>,
        header: Header,
        goal: &Goal,
        world: &World<Self>,
        walk: &Walk<Self>,
    ) -> Result<Option<Document>, String> {
        let document =
            |twin: Rendered<P>| twin.document(&fixed.protocol, configuration(&header.origin), header.clone());
        let mut twin = P::render_twin(goal, world, walk, fixed).map(|twin| twin.map(document));
        // The repeated actions lack any step that the fix disables, such as a round with nothing to clean.
        let is_test = matches!(&twin, Ok(Some(twin)) if world.protocol.meets_trace(twin) != Some(true));
        if !is_test && let Some(answered) = fixed.protocol.answered(P::render(Some(goal), world, walk)?.behaviour) {
            twin = answered.map(|behaviour| Some(document(Rendered::new(behaviour))));
        }
        twin
    }

    fn continued_twin(
        fixed: &World<Self>,
        twin: &Document,
        world: &World<Self>,
        walk: &Walk<Self>,
    ) -> Option<Document> {
        // The decisive step stays, so a target that cannot play the further steps still gets a result.
        Some(P::run_on(twin, world, walk, fixed)?.with_header(twin.header().clone()))
    }

    fn passes_trace(&self, document: &Document) -> Option<bool> {
        self.meets_trace(document)
    }
}

/// The configuration whose path a trace has.
pub(crate) fn configuration(origin: &Origin) -> &str {
    match origin {
        Origin::Counterexample { configuration, .. }
        | Origin::Coverage { configuration, .. }
        | Origin::Simulation { configuration, .. } => configuration,
        _ => unreachable!("a model exports no other trace"),
    }
}
