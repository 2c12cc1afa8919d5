//! What a model declares about its steps and states, so that `comparison` can judge a fix.

use fencepost_fixtures::service::Service;

use super::protocol::Protocol;
use super::world::{ActionOf, World, WorldState};

/// What a comparison of two rule sets needs to know about a protocol. `()` has the defaults.
pub trait Compared<P: Protocol> {
    /// How the comparison treats this timer.
    fn role(&self, _timer: &P::Timer) -> Role {
        Role::Event
    }
    /// What a state means for users. The world has no conditions.
    fn outcome(&self, _world: &World<P>, _state: &WorldState<P>) -> Impact {
        Impact::default()
    }
    /// True if the step gives an error to an application or an operator. The result is cached with that of the step's
    /// handler, so it may depend only on what that reads and sends.
    fn refuses(&self, _before: &WorldState<P>, _action: &ActionOf<P>, _after: &WorldState<P>) -> bool {
        false
    }
}

impl<P: Protocol> Compared<P> for () {}

/// How a comparison treats a timer. A delivery is always due.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// The system takes the step sooner or later, as it delivers a message. Each side has its own timing.
    Due,
    /// Like [`Self::Due`], but the step may never happen, such as a round of the cleaner.
    Optional,
    /// A fault, a restart or a request, which happens on both sides.
    Event,
}

/// What a state means for users.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Impact {
    /// The acknowledged records that are lost, one bit each. A model may use one bit for all of them.
    pub lost: u8,
    /// The acknowledged records, whether lost or not.
    pub acknowledged: u8,
    /// One bit per [`Service`].
    pub services: u8,
    /// True if the model does not say how the system continues, as after an exception.
    pub is_undefined: bool,
}

impl Impact {
    /// The outcome in a model that does not tell its records apart.
    #[must_use]
    pub fn losing(has_lost: bool) -> Self {
        Self { lost: has_lost.into(), acknowledged: 1, ..Self::default() }
    }

    #[must_use]
    pub fn with(mut self, service: Service, is_provided: bool) -> Self {
        self.services |= u8::from(is_provided) << service as u8;
        self
    }
}

/// True if the state violates the property with this id.
pub fn violates<P: Protocol>(world: &World<P>, state: &WorldState<P>, id: &str) -> bool {
    let claim = world.protocol.properties().iter().find(|claim| claim.id == id).expect("the model has this property");
    !(claim.holds)(world, state)
}
