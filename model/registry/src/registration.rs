//! How a protocol is registered: as a built-in model or a user's, and with which searches.

use super::OWN_MODEL;
use super::traces::{ExporterOf, exporter};
use crate::engine::limits::Limits;
use crate::engine::plot::{Played, Plot};
use crate::engine::protocol::{Catalogue, Exported, Protocol};
use crate::engine::reads::Reads;
use crate::engine::state_space::StateSpace;
use crate::engine::survey;

/// What the registry knows about a protocol beyond its traits.
#[derive(Clone)]
pub(super) struct Registration<P> {
    /// See [`ModelInstance::model`](super::ModelInstance::model).
    pub(super) model: &'static str,
    /// Builds the representation of states that the protocol allows.
    pub(super) space: fn(&P) -> StateSpace,
    /// Searches for the runs that tell a story.
    pub(super) play: Option<fn(&P, &Plot<'_>, &Limits) -> Played>,
    /// See [`ModelInstance::own_exporter`](super::ModelInstance::own_exporter).
    pub(super) exporter: Option<ExporterOf>,
}

impl<P: Protocol> Registration<P> {
    pub(super) const fn own(space: fn(&P) -> StateSpace) -> Self
    where
        P: Catalogue + Exported,
    {
        Self { model: OWN_MODEL, space, play: None, exporter: Some(exporter::<P, P>) }
    }

    pub(super) const fn built_in(space: fn(&P) -> StateSpace) -> Self {
        Self { model: P::NAME, space, play: None, exporter: None }
    }

    /// For a built-in model that has [`Protocol::VERBS`].
    pub(super) const fn with_stories(space: fn(&P) -> StateSpace) -> Self
    where
        P: Reads,
    {
        Self { model: P::NAME, space, play: Some(survey::play), exporter: None }
    }
}
