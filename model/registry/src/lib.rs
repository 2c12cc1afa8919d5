//! The registry of all protocols and configurations. It hides their types, so that the commands work with any protocol.

#![allow(missing_docs, clippy::missing_panics_doc, reason = "`pub` only gives fencepost's other crates access")]
#![allow(rustdoc::private_intra_doc_links, reason = "its readers work on it, and document the private items too")]

pub mod baseline;
mod changes;
pub mod config;
mod instance;
pub mod names;
mod origin;
mod own_question;
mod registration;
pub mod release;
mod rule_set;
pub mod rules;
pub mod shipped;
mod shorthand;
mod tables;
pub mod terms;
pub mod traces;

use std::sync::Arc;

use self::instance::Typed;
pub use self::instance::{
    Claims, ComparedInstance, Describe, Ending, Found, Lean, ModelInstance, Outage, Paths, Property, Query, Sampling,
    Search, Stories, Until,
};
pub use self::names::{UnknownName, matches};
use self::registration::Registration;
use self::shipped::Shipped;
pub use self::shorthand::variant_of_release;
pub use self::traces::RenderError;
use fencepost_engine::compiled::Compiled;
pub use fencepost_engine::harness::{GENERAL, STARTERS};
pub use fencepost_engine::protocol::PropertyKind;
use fencepost_engine::protocol::{Catalogue, Goal};
use fencepost_engine::reads::Reads;
use fencepost_engine::state_space::StateSpace;
use traces::Exported;

/// The model of every protocol that a user has registered. No built-in data has this name.
pub const OWN_MODEL: &str = "(own)";

/// A registered protocol.
#[derive(Clone)]
pub struct Entry {
    /// The protocol's name.
    pub name: &'static str,
    /// The protocol's configurations, in the order of the report.
    pub instances: Vec<Arc<dyn ModelInstance>>,
    /// The violations and labelled steps for which `export` writes traces.
    pub goals: Vec<Goal>,
    /// The variants, mutants and keys of a built-in protocol. A user's protocol has none, whatever its name.
    pub shipped: Option<&'static Shipped>,
}

impl Entry {
    /// See [`ModelInstance::model`].
    #[must_use]
    pub fn model(&self) -> &'static str {
        self.shipped.map_or(OWN_MODEL, |shipped| shipped.name)
    }

    /// Returns the configuration with this full name.
    #[must_use]
    pub fn instance(&self, name: &str) -> Option<&Arc<dyn ModelInstance>> {
        self.instances.iter().find(|instance| instance.name() == name)
    }
}

/// The protocols that the commands can run.
///
/// It turns a name or a [`config::Question`] into a [`ModelInstance`], and is the only way in which a command gets one.
/// The full name of an instance resolves to the same state space again, so a report or a trace needs to store only that
/// name.
#[derive(Default)]
pub struct Registry {
    /// The protocols, in the order of the report.
    pub protocols: Vec<Entry>,
    /// The program that runs every [unpatched](config::Question::is_unpatched) question.
    baseline: Option<Arc<baseline::Program>>,
}

impl Registry {
    /// Returns a registry with all of fencepost's built-in protocols.
    #[must_use]
    pub fn shipped() -> Self {
        Shipped::all().iter().fold(Self::default(), |registry, protocol| {
            let mut registry = (protocol.register)(registry);
            registry.protocols.last_mut().expect("it was just added").shipped = Some(protocol);
            registry
        })
    }

    /// The same protocols, for a review of this program as a patch to `baseline`.
    #[must_use]
    pub fn against(&self, baseline: baseline::Program) -> Self {
        Self { protocols: self.protocols.clone(), baseline: Some(Arc::new(baseline)) }
    }

    /// The argument of [`Self::against`].
    #[must_use]
    pub fn baseline(&self) -> Option<&baseline::Program> {
        self.baseline.as_deref()
    }

    /// Adds a protocol, which is searched without caching. It replaces any other protocol of the same name.
    #[must_use]
    pub fn with<P: Catalogue + Exported>(self) -> Self {
        self.with_registration(&Registration::<P>::own(const { &Compiled::new(StateSpace::uncached) }))
    }

    /// Adds a protocol whose handlers and properties can be cached; see [`StateSpace::cached`].
    #[must_use]
    pub fn with_cached<P: Catalogue + Exported + Reads>(self) -> Self {
        self.with_registration(&Registration::<P>::own(const { &Compiled::new(StateSpace::cached) }))
    }

    fn with_registration<P: Catalogue>(mut self, registration: &Registration<P>) -> Self {
        let instances = P::configurations().into_iter().map(|configuration| {
            let question = config::Question::unchanged(&configuration.name);
            let instance: Arc<dyn ModelInstance> = Arc::new(Typed(configuration, registration.clone(), question));
            instance
        });
        self.protocols.retain(|entry| entry.name != P::NAME);
        self.protocols.push(Entry { name: P::NAME, instances: instances.collect(), goals: P::goals(), shipped: None });
        self
    }

    /// The model of the protocol with this name; see [`ModelInstance::model`].
    #[must_use]
    pub fn model_of(&self, protocol: &str) -> &'static str {
        self.protocols.iter().find(|entry| entry.name == protocol).map_or(OWN_MODEL, Entry::model)
    }

    /// Iterates over the configurations of all protocols.
    pub fn instances(&self) -> impl Iterator<Item = &Arc<dyn ModelInstance>> {
        self.protocols.iter().flat_map(|entry| &entry.instances)
    }

    /// Returns the configuration with this full name, or an error that suggests similar names.
    pub fn find(&self, name: &str) -> Result<&Arc<dyn ModelInstance>, UnknownName> {
        self.instances().find(|instance| instance.name() == name).ok_or_else(|| {
            UnknownName::new("configuration", name, self.instances().map(|instance| instance.name().to_owned()))
        })
    }

    /// Returns the configurations that match any of the globs, or all if `globs` is empty. A glob without a match is an
    /// error.
    pub fn select(&self, globs: &[String]) -> Result<Vec<Arc<dyn ModelInstance>>, UnknownName> {
        for glob in globs {
            if !self.instances().any(|instance| matches(glob, instance.name())) {
                let names = self.instances().map(|instance| instance.name().to_owned());
                return Err(UnknownName::new("configuration", glob, names));
            }
        }
        let chosen = |name: &str| globs.is_empty() || globs.iter().any(|glob| matches(glob, name));
        Ok(self.instances().filter(|instance| chosen(instance.name())).cloned().collect())
    }
}
