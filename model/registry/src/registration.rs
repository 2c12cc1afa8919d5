//! How the registry runs a protocol.

use crate::traces::Exported;
use fencepost_engine::compiled::Compiled;
use fencepost_engine::protocol::Catalogue;

use super::OWN_MODEL;
use super::traces::{ExporterOf, exporter};

/// What the registry knows about a protocol beyond its traits.
#[derive(Clone)]
pub(super) struct Registration<P: Catalogue> {
    /// See [`ModelInstance::model`](super::ModelInstance::model).
    pub(super) model: &'static str,
    pub(super) compiled: &'static Compiled<P>,
    /// See [`ModelInstance::own_exporter`](super::ModelInstance::own_exporter).
    pub(super) exporter: Option<ExporterOf>,
}

impl<P: Catalogue> Registration<P> {
    pub(super) const fn own(compiled: &'static Compiled<P>) -> Self
    where
        P: Exported,
    {
        Self { model: OWN_MODEL, compiled, exporter: Some(exporter::<P, P>) }
    }

    pub(super) const fn built_in(compiled: &'static Compiled<P>) -> Self {
        Self { model: P::NAME, compiled, exporter: None }
    }
}
