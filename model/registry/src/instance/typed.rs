//! Makes a [`ModelInstance`] of any protocol's configuration.

use std::any::Any;
use std::sync::Arc;

use fencepost_engine::path::{Indices, PathError, States};
use fencepost_engine::protocol::{Catalogue, Configuration, Tier, Walks};
use fencepost_engine::script::Script;
use fencepost_engine::state_space::StateSpace;
use fencepost_engine::world::World;
use stateright::Property as Always;

use super::{ComparedInstance, ModelInstance};
use crate::changes::{about, apply_bounds, apply_rules, changed_bounds};
use crate::config::{Question, QuestionError, ResolvedConfig};
use crate::registration::Registration;
use crate::traces::Exporter;

/// A configuration with the registration of its protocol, and the question that its name was printed from.
pub(crate) struct Typed<P: Catalogue>(pub(crate) Configuration<P>, pub(crate) Registration<P>, pub(crate) Question);

impl<P: Catalogue> Typed<P> {
    /// A changed copy, named after its question.
    fn changed(&self, configuration: Configuration<P>, question: Question) -> Arc<dyn ModelInstance> {
        Arc::new(Self(Configuration { name: question.to_string(), ..configuration }, self.1.clone(), question))
    }

    pub(super) fn world(&self) -> World<P> {
        World::new(self.0.protocol.clone())
    }

    pub(super) fn space(&self) -> StateSpace {
        (self.1.compiled.space)(&self.0.protocol)
    }

    pub(super) fn aligned(&self, world: &World<P>, script: &Script) -> States<P> {
        (self.1.compiled.aligned)(world, &script.actions(&self.0.protocol))
    }

    pub(super) fn walked(&self, path: &Indices) -> Result<(World<P>, States<P>), PathError> {
        let world = self.world();
        let states = (self.1.compiled.walk)(&world, path)?;
        Ok((world, states))
    }

    /// Has each property as `always`, and then each precondition and each condition as `sometimes`. Callers rely on this
    /// order.
    pub(super) fn observing_world(&self) -> World<P> {
        let claims = || self.0.protocol.properties().iter();
        let hold = claims().map(|claim| Always::always(claim.id, claim.holds));
        let apply = claims().map(|claim| Always::sometimes(claim.id, claim.applies));
        let leave = self.0.protocol.conditions().iter().map(|one| Always::sometimes(one.scope.outside, one.is_left));
        World { properties: hold.chain(apply).chain(leave).collect(), ..self.world() }
    }
}

impl<P: Catalogue> ComparedInstance for Typed<P> {
    fn name(&self) -> &str {
        &self.0.name
    }

    fn question(&self) -> &Question {
        &self.2
    }

    fn model(&self) -> &'static str {
        self.1.model
    }

    fn tier(&self) -> Tier {
        self.0.tier
    }

    fn reason(&self) -> &'static str {
        self.0.reason
    }

    fn walks(&self) -> Option<Walks> {
        self.0.walks
    }

    fn local(&self) -> Option<&dyn ModelInstance> {
        Some(self)
    }

    fn protocol(&self) -> &dyn Any {
        &self.0.protocol
    }
}

impl<P: Catalogue> ModelInstance for Typed<P> {
    fn own_exporter(&self) -> Option<Box<dyn Exporter + '_>> {
        self.1.exporter.map(|exporter| exporter(self))
    }

    fn with_walks(&self, walks: Walks) -> Arc<dyn ModelInstance> {
        let configuration = Configuration { walks: (walks.number > 0).then_some(walks), ..self.0.clone() };
        self.changed(configuration, Question { walks: Some(walks), ..self.2.clone() })
    }

    fn without_conditions(&self) -> Option<Arc<dyn ModelInstance>> {
        let protocol = self.0.protocol.without_conditions();
        if !protocol.conditions().is_empty() {
            return None;
        }
        let question = Question { unconditional: true, ..self.2.clone() };
        Some(self.changed(Configuration { protocol, ..self.0.clone() }, question))
    }

    fn adjusted(&self, question: &Question) -> Result<ResolvedConfig, QuestionError> {
        let mut protocol = self.0.protocol.clone();
        let before = about(protocol.adjustable());
        apply_bounds(&question.base, &question.bounds, &mut protocol.adjustable(), &[])?;
        apply_rules(&question.base, &question.rules, &mut [], &before)?;
        let bounds = about(protocol.adjustable());
        let changed = Question { bounds: changed_bounds(&before, &bounds), ..self.2.clone() };
        let protocol = protocol.adjusted().map_err(QuestionError::Invalid)?;
        let tier = if changed.bounds.is_empty() { self.0.tier } else { Tier::Full };
        let instance = self.changed(Configuration { tier, protocol, ..self.0.clone() }, changed);
        Ok(ResolvedConfig::without_rules(instance, P::NAME, bounds))
    }
}
