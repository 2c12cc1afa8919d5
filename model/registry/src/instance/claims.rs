//! What a configuration claims, and the labels and events that its steps can have.

use fencepost_engine::condition::ConditionScope;
use fencepost_engine::events::{Fault, Observed};
use fencepost_engine::protocol::{Catalogue, Claim, PropertyKind, Protocol};

use super::Typed;

/// The description of a property, for reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Property {
    /// The property's id in the specification, such as `S3`.
    pub id: &'static str,
    /// The property as a one-line statement.
    pub statement: &'static str,
    /// The condition under which the property is expected to hold. Empty if it is unconditional.
    pub assumption: &'static str,
    /// A promise to clients, or a check of today's mechanism.
    pub kind: PropertyKind,
}

impl Property {
    pub(super) fn of<P: Protocol>(claim: &Claim<P>) -> Self {
        Self { id: claim.id, statement: claim.statement, assumption: claim.assumption, kind: claim.kind() }
    }
}

pub trait Claims {
    /// Returns the properties, in the order of their bits in `Counted`.
    fn properties(&self) -> Vec<Property>;
    /// The descriptive name of the property with this id.
    fn property_name(&self, id: &'static str) -> &'static str;
    /// Returns the events after which some properties are not checked, in the order of their bits in
    /// `Counted::applied`.
    fn conditions(&self) -> Vec<ConditionScope>;
    /// Returns the names of the coverage labels that steps can have.
    fn label_names(&self) -> &'static [&'static str];
    /// The faults that its bounds rule out, in words.
    fn impossible_faults(&self) -> Vec<&'static str>;
    /// The faults and the work in all steps that were taken in this configuration. `None` if the model records none.
    fn observed(&self) -> Option<Observed>;
    /// Every name that a trigger can use.
    fn event_names(&self) -> Vec<String>;
    /// True if the model states goals for fair runs.
    fn has_goals(&self) -> bool;
}

impl<P: Catalogue> Claims for Typed<P> {
    fn properties(&self) -> Vec<Property> {
        self.0.protocol.properties().iter().map(Property::of).collect()
    }

    fn property_name(&self, id: &'static str) -> &'static str {
        self.0.protocol.properties().iter().find(|claim| claim.id == id).map_or(id, Claim::name)
    }

    fn conditions(&self) -> Vec<ConditionScope> {
        self.0.protocol.conditions().iter().map(|condition| condition.scope).collect()
    }

    fn label_names(&self) -> &'static [&'static str] {
        self.0.protocol.label_names()
    }

    fn impossible_faults(&self) -> Vec<&'static str> {
        self.observed().map_or_default(|observed| observed.words(&Fault::is_ruled_out))
    }

    fn observed(&self) -> Option<Observed> {
        self.0.protocol.events().map(|events| events.observed(&self.0.protocol))
    }

    fn event_names(&self) -> Vec<String> {
        self.0.protocol.events().map_or_default(|events| events.names(&self.0.protocol))
    }

    fn has_goals(&self) -> bool {
        P::FAIRNESS.is_some()
    }
}
