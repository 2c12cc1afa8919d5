//! A configuration of any protocol, as the commands see it.

mod claims;
mod describe;
mod paths;
mod sampling;
mod search;
mod stories;
mod typed;
mod variation;

pub use self::claims::{Claims, Property};
pub use self::describe::{Describe, Ending, Outage, Views};
pub use self::paths::{Labelled, Paths};
pub use self::sampling::{Sampling, Simulation};
pub use self::search::{Found, Lean, Query, Search, Surveys, Until};
pub use self::stories::Stories;
pub(crate) use self::typed::Typed;

use std::any::Any;
use std::sync::Arc;

use fencepost_engine::protocol::{PropertyKind, Tier, Walks};

use crate::UnknownName;
use crate::config::{Question, QuestionError, ResolvedConfig};
use crate::traces::Exporter;

/// A configuration of any protocol, as far as a comparison needs it. The baseline of a patch has only this, because another
/// program runs it.
///
/// It has the configuration's identity, and each of its supertraits serves one kind of work. A path is the `Indices` of its
/// actions in one configuration. A `Script` holds the actions themselves, and so can be repeated in another configuration of
/// the same model. A property is given by its index in [`Claims::properties`].
pub trait ComparedInstance: Claims + Search + Sampling + Paths + Describe + Send + Sync {
    /// Returns the full name, in the form `PROTOCOL/VARIANT[+MUTANT]/BOUNDS`.
    fn name(&self) -> &str;
    /// The question that the name was printed from. It has only the bounds and the rules that differ from its base.
    fn question(&self) -> &Question;
    /// Returns the name that selects a built-in model's variants, matrix, findings and other data. For a user's protocol,
    /// that is [`OWN_MODEL`](crate::OWN_MODEL), even if it has a built-in one's name.
    fn model(&self) -> &'static str;
    /// Returns the size class, which decides if `check` runs it by default.
    fn tier(&self) -> Tier;
    /// Returns a one-line description of what the bounds are chosen to test.
    fn reason(&self) -> &'static str;
    /// Returns the random walks that replace an exhaustive search, if any.
    fn walks(&self) -> Option<Walks>;
    /// The same configuration with all its abilities, unless a baseline's program runs it.
    fn local(&self) -> Option<&dyn ModelInstance>;
    /// The model with its rules and bounds.
    fn protocol(&self) -> &dyn Any;

    /// The index of the property with this id or name. Letter case matters only between ids that differ in nothing else.
    fn find_property(&self, text: &str) -> Result<usize, UnknownName> {
        let known: Vec<_> =
            self.properties().iter().map(|property| [property.id, self.property_name(property.id)]).collect();
        let exact = known.iter().position(|names| names.contains(&text));
        exact
            .or_else(|| known.iter().position(|names| names.iter().any(|name| name.eq_ignore_ascii_case(text))))
            .ok_or_else(|| UnknownName::new("property", text, known.iter().flatten().map(ToString::to_string)))
    }

    /// The kind of the property with this id or name. Any other harm, such as a lost record, breaks a promise.
    fn property_kind(&self, id_or_name: &str) -> PropertyKind {
        let is_named = |one: &Property| one.id == id_or_name || self.property_name(one.id) == id_or_name;
        self.properties().into_iter().find(is_named).map_or(PropertyKind::Promise, |property| property.kind)
    }

    /// A property as people read it: `no-acked-record-lost (P1d)`.
    fn property_title(&self, id: &str) -> String {
        let property = self.properties().into_iter().find(|property| property.id == id);
        match property.map(|property| self.property_name(property.id)) {
            Some(name) if name != id => format!("{name} ({id})"),
            _ => id.to_owned(),
        }
    }
}

/// A configuration that this program runs, with the protocol's type hidden. The commands reach a model only through this trait.
pub trait ModelInstance: ComparedInstance + Surveys + Simulation + Labelled + Views + Stories {
    /// The exporter of a user's protocol. Those of the built-in models are in `fencepost-model`.
    fn own_exporter(&self) -> Option<Box<dyn Exporter + '_>>;
    /// Returns a copy of this configuration that is checked by these walks, or by a search if their number is 0.
    fn with_walks(&self, walks: Walks) -> Arc<dyn ModelInstance>;
    /// The same configuration with every property claimed in every state. `None` if the model keeps
    /// its conditions.
    fn without_conditions(&self) -> Option<Arc<dyn ModelInstance>>;
    /// Changes the bounds of a protocol from another crate.
    fn adjusted(&self, question: &Question) -> Result<ResolvedConfig, QuestionError>;
}
