//! The explicit search of one configuration, in each representation of states.

use super::cached::Tables;
use super::encoded::{Encodable, Encoded};
use super::forgetting::{self, Forgetful};
use super::reduced::{Reducible, Reduction};
use super::replayed::Replayed;
use super::single::Single;
use super::space::Space;
use super::uncached::Uncached;
use super::{Request, SearchResult, audit, pass};
use crate::comparison::{Graph, Scope};
use crate::flags::PropertyFlags;
use crate::limits::StopReason;
use crate::path::Indices;
use crate::protocol::Protocol;
use crate::reads::{Reads, flags_for};
use crate::world::{World, WorldState};

/// A small state is always queued whole.
const fn is_small<P: Protocol>() -> bool {
    !std::mem::needs_drop::<P::Actors>() && size_of::<WorldState<P>>() <= 128
}

/// Larger states are queued whole until they fill this much, if a step is about as cheap as a copy.
const SHORT_QUEUE_BYTES: usize = 1 << 20;
/// The same for steps of a higher or unknown cost.
const LONG_QUEUE_BYTES: usize = 16 << 20;

/// A representation of states, with its type hidden.
pub(crate) trait Searchable {
    fn search(&self, request: &Request<'_>, survey: &mut SearchResult);
    fn audit(&self, states: usize, rest: bool) -> Result<usize, String>;
    /// Takes a counterexample's steps without any cache, and panics unless they violate the property with this index.
    fn verify(&self, property: usize, path: &Indices);
    fn graph(&self, scope: &Scope<'_>) -> Result<Graph, StopReason>;
}

impl<S: Space> Searchable for S {
    fn search(&self, request: &Request<'_>, survey: &mut SearchResult) {
        let open = match *request {
            Request { properties, forgets: true, .. } => flags_for(&self.world().protocol, properties),
            Request { properties, stops_at: 0, .. } => PropertyFlags { failed: properties, applied: properties },
            // A verdict also needs the conditions that the run has left.
            Request { properties, .. } => PropertyFlags { failed: properties, applied: u64::MAX },
        };
        let start = pass::Start {
            initial: self.initial(),
            model: self,
            has_budgets: self.has_budgets(),
            new_expander: &|| Box::new(self.expander()),
            open,
        };
        S::SEARCH(start, request, survey);
        survey.ignored = self.world().control.ignored.get().cloned();
    }

    fn audit(&self, states: usize, rest: bool) -> Result<usize, String> {
        audit::run(self, states, rest)
    }

    fn verify(&self, property: usize, path: &Indices) {
        audit::verify(self.world(), property, path);
    }

    fn graph(&self, scope: &Scope<'_>) -> Result<Graph, StopReason> {
        Space::graph(self, scope)
    }
}

pub(crate) fn uncached<P: Protocol>(protocol: &P) -> Box<dyn Searchable> {
    if const { is_small::<P>() } {
        Box::new(Uncached(World::new(protocol.clone())))
    } else {
        Box::new(Replayed::new(protocol, None, LONG_QUEUE_BYTES))
    }
}

pub(crate) fn replayed<P: Protocol>(protocol: &P) -> Box<dyn Searchable> {
    Box::new(Replayed::new(protocol, None, SHORT_QUEUE_BYTES))
}

/// `None` if the model has a property for which its declarations were not written.
pub(crate) fn reduced<P: Reads + Reducible>(protocol: &P) -> Option<Box<dyn Forgetful>> {
    forgetting::spaces(protocol, |world, forgetter| {
        Box::new(Replayed::new(&world.protocol, Some(Reduction::new(forgetter)), LONG_QUEUE_BYTES))
    })
}

pub(crate) fn single<P: Protocol<ActorState: Copy + Send>>(protocol: &P) -> Box<dyn Searchable> {
    Box::new(Single(World::new(protocol.clone())))
}

/// The full search, and those that forget data.
type WithForgetful = (Box<dyn Searchable>, Option<Box<dyn Forgetful>>);

pub(crate) fn encoded<P: Encodable + Reads>(protocol: &P) -> WithForgetful {
    let forgetful = forgetting::spaces(protocol, |world, forgetter| Box::new(Encoded(world, Some(forgetter))));
    (Box::new(Encoded(World::new(protocol.clone()), None)), forgetful)
}

pub(crate) fn cached<P: Reads>(protocol: &P) -> WithForgetful {
    let forgetful = forgetting::spaces(protocol, |world, forgetter| Box::new(Tables::new(world, Some(forgetter))));
    (Box::new(Tables::new(World::new(protocol.clone()), None)), forgetful)
}
