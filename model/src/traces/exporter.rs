//! What the exports of Kafka's four main models share. Each model renders its steps, and these functions write the headers.

use fencepost_engine::harness::goal_list;
use fencepost_engine::protocol::{Catalogue, Goal, Walk};
use fencepost_engine::repeat::Repetition;
use fencepost_engine::world::World;
use fencepost_fixtures::design::Base;
use fencepost_fixtures::trace::{Behaviour, Body, Header, Origin, Trace, Vocabulary};
use fencepost_fixtures::variants::{self, Variant};
use fencepost_fixtures::{Document, TraceId};
use fencepost_registry::traces::Exported;

/// The body of a trace, with the variants that pass it.
pub(crate) struct Rendered<V: Vocabulary> {
    pub(crate) behaviour: Behaviour<V>,
    pub(crate) holds_for: Vec<String>,
}

/// How a header describes the design that has produced a trace's steps.
pub(crate) struct Design<'a> {
    /// The source that random behaviours cite.
    pub(crate) kip: &'static str,
    /// The mutant's name in traces.
    pub(crate) mutant: Option<&'static str>,
    /// True if the design has exactly the rules of this variant.
    pub(crate) has_rules_of: &'a dyn Fn(&Variant) -> bool,
}

impl<V: Vocabulary> Rendered<V> {
    /// Records the variants for which `meets` is true.
    pub(crate) fn checked(
        behaviour: Behaviour<V>,
        meets: impl Fn(&Behaviour<V>, &'static str) -> Result<bool, String>,
    ) -> Result<Self, String> {
        let mut holds_for = Vec::new();
        for variant in variants::of(V::PROTOCOL) {
            if meets(&behaviour, variant.name)? {
                holds_for.push(variant.name.to_owned());
            }
        }
        Ok(Self { behaviour, holds_for })
    }

    /// Records the variants that pass, for a model that can run any trace.
    pub(crate) fn replayed(behaviour: Behaviour<V>, passes: fn(&Behaviour<V>, &Variant) -> bool) -> Self {
        let passing = variants::of(V::PROTOCOL).filter(|variant| passes(&behaviour, variant));
        Self { holds_for: passing.map(|variant| variant.name.to_owned()).collect(), behaviour }
    }

    /// Completes the header. The last step is the decisive one.
    pub(crate) fn trace(self, mut header: Header, design: &Design<'_>) -> Trace<V> {
        if matches!(header.origin, Origin::Simulation { .. }) {
            header.rests_on = vec![design.kip.to_owned()];
        }
        let variant = variant_name::<V>(design, header.design.base.name()).to_owned();
        header.design.rename(&variant, design.mutant);
        header.decisive = Some(self.behaviour.steps.len());
        self.with_header(header)
    }

    /// The trace that continues `twin`. Its decisive step stays, so a target that cannot play the further steps still gets a
    /// result.
    pub(crate) fn continuing(self, twin: &Document) -> Trace<V> {
        self.with_header(twin.header().clone())
    }

    fn with_header(self, header: Header) -> Trace<V> {
        Trace { header: Header { holds_for: self.holds_for, ..header }, body: Body::Behaviour(self.behaviour) }
    }
}

/// The `named` variant, unless changed rules have turned it into another one.
fn variant_name<'a, V: Vocabulary>(design: &Design<'_>, named: &'a str) -> &'a str {
    let named = fencepost_bugs::resolve(V::PROTOCOL, named).map_or(named, |closest| closest.name);
    let matching = variants::of(V::PROTOCOL).filter(|variant| (design.has_rules_of)(variant));
    matching.map(|variant| variant.name).min_by_key(|name| *name != named).unwrap_or(named)
}

/// Implements [`Exported::twin`]. `repeat` takes the counterexample's choices in the fixed variant, and returns `None` if the
/// outcome is the same. `bounds` turns the name of the counterexample's bounds into that of the twin's.
pub(crate) fn twin<P: Catalogue>(
    header: Header,
    goal: &Goal,
    model: &P,
    bounds: fn(&str) -> &str,
    repeat: impl FnOnce(Header, &World<P>) -> Result<Option<Document>, String>,
) -> Result<Document, String> {
    let (variant, fixed) = model.fixed().expect("a model with twins has a fixed variant");
    let title = listed_title(&header.id).map_or_else(|| format!("With the fix: {}", goal.title), str::to_owned);
    let bounds = bounds(goal.configuration.rsplit('/').next().unwrap_or_default());
    let origin = Origin::Twin { of: goal.id.clone(), configuration: format!("{}/{variant}/{bounds}", P::NAME) };
    let mut twin = repeat(Header { title, origin, ..header }, &World::new(fixed))?
        .ok_or("the fixed variant behaves the same, so a twin would show nothing")?;
    // The header names the fixed variant and no mutant. A fencing trace may still have a faulty client, but the header
    // describes only the coordinator.
    let design = &mut twin.header_mut().design;
    design.base = Base::Variant(variant.to_owned());
    design.mutants.clear();
    Ok(twin)
}

/// Returns `twin` if the `broken` design fails it. Otherwise returns `answered`, which has the counterexample's inputs with
/// the results of the fix. Repeated actions lack any step that the fix disables, such as a round with nothing to clean.
pub(crate) fn failing_twin<P: Catalogue, E: Exported<P>>(
    broken: &P,
    twin: Result<Option<Document>, String>,
    answered: impl FnOnce() -> Result<Document, String>,
) -> Result<Option<Document>, String> {
    match twin {
        Ok(Some(twin)) if E::passes_trace(broken, &twin) != Some(true) => Ok(Some(twin)),
        _ => answered().map(Some),
    }
}

/// True if the first difference between the two, apart from their states, is in a message. No client has then seen the fix.
pub(crate) fn differ_in_a_message<P: Catalogue, V: Vocabulary>(
    render: impl Fn(&World<P>, &Walk<P>) -> Result<Rendered<V>, String>,
    world: &World<P>,
    walk: &Walk<P>,
    fixed: &World<P>,
) -> bool {
    let (Ok(broken), Ok(twin)) = (render(world, walk), render(fixed, &Repetition::of(fixed, walk).walk)) else {
        return false;
    };
    let mut differences = broken.behaviour.steps.iter().zip(&twin.behaviour.steps).filter_map(|(one, other)| {
        let is_seen = (&one.answer, one.error, &one.completes) != (&other.answer, other.error, &other.completes);
        (is_seen || one.sends != other.sends).then_some(is_seen)
    });
    differences.next() == Some(false)
}

/// The steps of `walk` in `fixed`, and then those that bring it to rest.
pub(crate) fn until_rest<'a, P: Catalogue>(fixed: &'a World<P>, walk: &Walk<P>) -> Repetition<'a, P> {
    let mut repetition = Repetition::of(fixed, walk);
    repetition.settle(&|_| false);
    repetition
}

/// The title that the protocol's `titles.txt` has for a trace.
fn listed_title(id: &TraceId) -> Option<&'static str> {
    let (protocol, id) = id.as_str().split_once('/')?;
    let file = match protocol {
        "fencing" => fencepost_fencing::harness::TITLES,
        "compaction" => fencepost_compaction::harness::TITLES,
        "replication" => fencepost_replication::harness::TITLES,
        "consumer" => fencepost_consumer::harness::TITLES,
        _ => return None,
    };
    goal_list::titles(file).find(|(listed, _)| *listed == id).map(|(_, title)| title)
}
