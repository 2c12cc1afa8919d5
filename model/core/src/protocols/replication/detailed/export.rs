//! The configurations and traces of the detailed model. The plain model's exporter writes the steps.

use fencepost_fixtures::replication::Replication as Vocabulary;
use fencepost_fixtures::trace::Trace;
use fencepost_fixtures::variants::Variant;
use fencepost_fixtures::{Document, KafkaError};

use super::resend::connection_of;
use super::{Detailed, plain};
use crate::engine::protocol::{Catalogue, Configuration, Goal, Walk};
use crate::engine::repeat::Repetition;
use crate::engine::world::{ActionOf, World};
use crate::protocols::replication::export::{self, goals};
use crate::protocols::replication::{Replication, configurations};
use crate::protocols::shared::exporter::{Exporter, Rendered, differ_in_a_message, until_rest};

impl Catalogue for Detailed {
    fn configurations() -> Vec<Configuration<Self>> {
        configurations::detailed().into_iter().map(|configuration| configuration.map(Self::around)).collect()
    }

    fn goals() -> Vec<Goal> {
        goals::with_resends()
    }
}

impl Exporter for Detailed {
    type Vocabulary = Vocabulary;
    const DOCUMENT: fn(Trace<Vocabulary>) -> Document = Document::Replication;
    const KIP: &'static str = Replication::KIP;
    const ERRORS: &'static [KafkaError] = <Replication as Exporter>::ERRORS;

    fn has_rules_of(&self, variant: &Variant) -> bool {
        self.model().has_rules_of(variant)
    }

    fn mutant_name(&self) -> Option<&'static str> {
        self.model().mutant_name()
    }

    fn with_fix(&self) -> (&'static str, Self) {
        let (name, fixed) = self.model().with_fix();
        (name, Self::around(fixed))
    }

    fn render(_: Option<&Goal>, world: &World<Self>, walk: &Walk<Self>) -> Result<Rendered<Self>, String> {
        if world.protocol.model().added.details.split_fetches {
            return Err("a trace delivers a fetch in one step, so split_fetches has no traces".to_owned());
        }
        let actions = walk.iter().filter_map(|(_, action)| action.as_ref());
        export::rendered(&world.protocol.whole, actions.map(|action| (plain(action), connection_of(action))))
    }

    fn render_twin(
        _: &Goal,
        world: &World<Self>,
        walk: &Walk<Self>,
        fixed: &World<Self>,
    ) -> Result<Option<Rendered<Self>>, String> {
        let twin = Self::render(None, fixed, &Repetition::of(fixed, walk).walk)?;
        let broken = Self::render(None, world, walk)?;
        Ok(export::differ(&broken.behaviour, &twin.behaviour).then_some(twin))
    }

    fn run_on(_: &Document, world: &World<Self>, walk: &Walk<Self>, fixed: &World<Self>) -> Option<Rendered<Self>> {
        differ_in_a_message(world, walk, fixed)
            .then(|| Self::render(None, fixed, &until_rest(fixed, walk).walk).ok())?
    }

    fn corresponds(one: &ActionOf<Self>, other: &ActionOf<Self>) -> bool {
        connection_of(one) == connection_of(other) && Replication::corresponds(&plain(one), &plain(other))
    }
}
