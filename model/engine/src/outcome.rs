//! What a model declares about its steps and states, so that `comparison` can judge a fix.

use fencepost_terms::service::Service;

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
    /// What blocks a client's request for a service that the [outcome](Self::outcome) of a state at rest lacks, in sentences.
    fn obstacle(&self, _world: &World<P>, _state: &WorldState<P>, _service: Service) -> Option<String> {
        None
    }
    /// What the step shows to a client or an operator. The result is cached with that of the step's handler, so it may
    /// depend only on what that reads and sends.
    fn output(&self, _before: &WorldState<P>, _action: &ActionOf<P>, _after: &WorldState<P>) -> Option<Output> {
        None
    }
}

impl<P: Protocol> Compared<P> for () {}

/// How a comparison treats a timer. A delivery is always due.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum Role {
    /// The system takes the step sooner or later, as it delivers a message. Each side has its own timing.
    Due,
    /// Like [`Self::Due`], but the step may never happen, such as a round of the cleaner.
    Optional,
    /// A fault, a restart or a request, which happens on both sides.
    Event,
}

/// Something that a client or an operator sees. It has their terms, and so no internal epoch.
#[derive(Clone, Debug, PartialEq, Eq, Hash, serde::Serialize, serde::Deserialize)]
pub struct Output {
    /// What it is about, as in "a commit".
    pub noun: String,
    /// Completes "a commit is", as "accepted" does. With the noun, it is the output's *kind*.
    pub result: String,
    /// Equal for the different results of one request.
    pub subject: String,
    /// A whole clause with the values, as in "the coordinator accepts commit 1 of member a".
    pub text: String,
}

impl Output {
    /// An output whose subject is its noun.
    #[must_use]
    pub fn new(noun: &str, result: &str, text: String) -> Self {
        Self { noun: noun.to_owned(), result: result.to_owned(), subject: noun.to_owned(), text }
    }

    #[must_use]
    pub fn about(self, subject: String) -> Self {
        Self { subject, ..self }
    }

    /// For a model that declares no other output.
    #[must_use]
    pub fn rejection() -> Self {
        Self::new("a request", "rejected", "a request is rejected".to_owned())
    }
}

/// What a state means for users.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, serde::Serialize, serde::Deserialize)]
pub struct Impact {
    /// The acknowledged records that are lost, one bit each. A model may use one bit for all of them.
    pub lost: u16,
    /// The acknowledged records, whether lost or not.
    pub acknowledged: u16,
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

    /// The outcome for a log whose records below `end` are acknowledged. Offsets that are 16 apart share a bit.
    #[must_use]
    pub fn by_offsets(end: u8, lost: impl IntoIterator<Item = u8>) -> Self {
        let add = |bits: u16, offset: u8| bits | 1 << (offset % 16);
        Self { lost: lost.into_iter().fold(0, add), acknowledged: (0..end).fold(0, add), ..Self::default() }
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
