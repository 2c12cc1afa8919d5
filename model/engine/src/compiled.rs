//! The work on a protocol that must be fast.
//!
//! Rust compiles a generic function in the crate that names its types. Each model's crate has a `static` of [`Compiled`], so
//! these functions are optimised there, once. The registry compiles all other generic code without optimisation.

use crate::assertion::FailedAssertion;
use crate::effect::Pair;
use crate::erased::ErasedWorld;
use crate::events::{self, Events};
use crate::expand::{Expand, Expander};
use crate::fair::{self, Runs};
use crate::flags::PropertyFlags;
use crate::limits::{Limits, Observer, StopReason};
use crate::path::{self, Indices, PathError, States};
use crate::plot::{Played, Plot};
use crate::predicate::{self, Wanted};
use crate::protocol::{Catalogue, Claim, Walk, Walks};
use crate::reads::Reads;
use crate::repeat::Repetition;
use crate::runs::{self, Counted, Order, Shortest};
use crate::script::{Script, Steering};
use crate::simulate::{self, Random};
use crate::state_space::StateSpace;
use crate::swarm::{self, Choice, Sample};
use crate::world::{ActionOf, World};
use crate::{panic_search, survey, walks};

/// A protocol's searches and walks. [`Self::new`] names the function behind each field.
#[derive(Clone)]
#[allow(clippy::type_complexity, reason = "each field has the signature of one function")]
pub struct Compiled<P: Catalogue> {
    /// Builds the representation of states that the protocol allows.
    pub space: fn(&P) -> StateSpace,
    pub with_walker: fn(StateSpace, &P) -> StateSpace,
    /// Searches for the runs that tell a story.
    pub play: Option<fn(&P, &Plot<'_>, &Limits) -> Played>,
    pub count: fn(&P, Order, usize, &Limits, &dyn Observer) -> Counted,
    pub shortest: fn(&P, &Claim<P>, &Limits, &dyn Observer) -> Shortest,
    pub shortest_wanted: fn(&World<P>, &Limits, Wanted<'_>) -> Shortest,
    pub erased: fn(World<P>) -> ErasedWorld,
    pub expander: fn(World<P>) -> Box<dyn Expand>,
    pub failed_assertion: fn(&World<P>, &str, &Limits) -> Option<FailedAssertion>,
    pub differs: fn(&P, &P, Option<Walks>, &Limits) -> Result<bool, StopReason>,

    pub count_on_walks: fn(&P, Walks, &Limits, &dyn Observer) -> Counted,
    pub shortest_on_walks: fn(&P, Walks, &Claim<P>, &Limits, &dyn Observer) -> Shortest,
    pub random_path: fn(&P, u64, u64, usize) -> Indices,
    pub sample: fn(&World<P>, (&Indices, Choice), &mut Random, usize, PropertyFlags, &Limits) -> Sample,
    pub fair_runs: fn(&World<P>, &[Indices], &mut Random) -> Runs,

    pub walk: fn(&World<P>, &Indices) -> Result<States<P>, PathError>,
    pub script: fn(&World<P>, &Indices) -> Result<Script, PathError>,
    pub aligned: fn(&World<P>, &[ActionOf<P>]) -> States<P>,
    pub follow: fn(&Script, &World<P>, usize) -> Option<Indices>,
    pub steer: fn(&Script, &World<P>, usize, &mut Steering<'_>) -> Option<Indices>,
    pub shortened: fn(&Script, &World<P>, usize) -> Script,
    pub look_ahead: fn(&Events<P>, &P, &Walk<P>, &str) -> events::Steps<P>,
}

impl<P: Catalogue> Compiled<P> {
    pub const fn new(space: fn(&P) -> StateSpace) -> Self {
        Self {
            space,
            with_walker: StateSpace::with_walker,
            play: None,
            count: runs::count,
            shortest: runs::shortest,
            shortest_wanted: predicate::shortest_path,
            erased: ErasedWorld::new,
            expander: |world| Box::new(Expander::new(world)),
            failed_assertion: panic_search::find,
            differs: |one, other, walks, limits| Pair::new(one, other).differs(walks, limits),
            count_on_walks: walks::count,
            shortest_on_walks: walks::shortest,
            random_path: simulate::random_path,
            sample: swarm::sample,
            fair_runs: fair::sample,
            walk: path::walk,
            script: Script::of,
            aligned: |world, actions| Repetition::aligned(world, actions),
            follow: Script::follow,
            steer: Script::steer,
            shortened: Script::shortened,
            look_ahead: Events::look_ahead,
        }
    }

    /// For a model that has [`Protocol::VERBS`](crate::protocol::Protocol::VERBS).
    pub const fn with_stories(space: fn(&P) -> StateSpace) -> Self
    where
        P: Reads,
    {
        Self { play: Some(survey::play), ..Self::new(space) }
    }
}
