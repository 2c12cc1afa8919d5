//! A configuration of any protocol, as the commands see it.

use std::net::SocketAddr;
use std::sync::Arc;

use fencepost_fixtures::Document;
use timely::worker::Worker;

use super::UnknownName;
use crate::engine::condition::ConditionScope;
use crate::engine::distributed::fingerprint::Width;
use crate::engine::distributed::live::{Live, Stopped};
use crate::engine::distributed::settle::Explored;
use crate::engine::goals::{AimError, MissError, Sought};
use crate::engine::limits::{Limits, Observer};
use crate::engine::path::{Indices, PathError};
use crate::engine::protocol::{Aim, Claim, Goal, Protocol, Tier, Walks};
use crate::engine::runs::{Counted, Order, Shortest};
use crate::engine::search::Labels;
use crate::engine::story::{FixedStory, Story};
use crate::engine::survey::StateSpace;

/// A property, for a report.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Property {
    /// Its id in the specification.
    pub id: &'static str,
    /// The statement.
    pub statement: &'static str,
    /// The assumption under which it is claimed; empty where there is none.
    pub assumption: &'static str,
}

impl Property {
    pub(super) fn of<P: Protocol>(claim: &Claim<P>) -> Self {
        Self { id: claim.id, statement: claim.statement, assumption: claim.assumption }
    }
}

/// A configuration of whichever protocol.
pub trait Subject: Send + Sync {
    /// Its name.
    fn name(&self) -> &str;
    /// When it is run.
    fn tier(&self) -> Tier;
    /// Why its bounds are what they are.
    fn reason(&self) -> &'static str;
    /// The walks that are taken where the states can't be exhausted.
    fn walks(&self) -> Option<Walks>;
    /// Its properties; the bits of a [`Counted`] follow this order.
    fn properties(&self) -> Vec<Property>;
    /// The labels that steps can have.
    fn label_names(&self) -> &'static [&'static str];
    /// Exhausts its states, on so many threads; or takes its walks.
    fn count(&self, order: Order, threads: usize, limits: &Limits, observer: &dyn Observer) -> Counted;
    /// The shortest path to a violation of the property with this index.
    fn shortest(&self, property: usize, limits: &Limits, observer: &dyn Observer) -> Shortest;
    /// The labels of the steps among the first `bound` states.
    fn labels(&self, bound: usize, limits: &Limits) -> Labels;
    /// The steps of a path, a line or two each.
    fn narrate(&self, path: &Indices) -> Result<Vec<String>, PathError>;
    /// The properties that the last state of a path violates.
    fn violated(&self, path: &Indices) -> Result<Vec<Property>, PathError>;
    /// The sequence diagram of a path, as SVG; a path without a step has none.
    fn svg(&self, path: &Indices) -> Result<Option<String>, PathError>;
    /// The sequence diagram of a path, as Mermaid text.
    fn mermaid(&self, path: &Indices) -> Result<String, PathError>;
    /// The shortest path to each aim.
    fn seek(&self, aims: &[&Aim], limits: &Limits) -> Result<Sought, AimError>;
    /// After how many steps of a path an aim is met for the first time.
    fn met_at(&self, aim: &Aim, path: &Indices) -> Result<Option<usize>, MissError>;
    /// The labels of the steps of a path.
    fn labels_on(&self, path: &Indices) -> Result<Vec<&'static str>, PathError>;
    /// The trace of a path.
    fn trace(&self, goal: &Goal, path: &Indices) -> Result<Document, RenderError>;
    /// The twin of a counterexample.
    fn twin(&self, goal: &Goal, path: &Indices) -> Result<Document, RenderError>;
    /// A random behaviour of at most `depth` steps.
    fn simulated(&self, seed: u64, number: u64, depth: usize) -> Result<Document, RenderError>;
    /// A worker's part in the exploration on several workers.
    fn spread(&self, worker: &mut Worker, width: Width, live: &Live) -> Result<Explored, Stopped>;
    /// A hash of what it is: its bounds, rules and properties, and its first states as they are encoded. Programs that
    /// have the same one explore the same states.
    fn identity(&self) -> u64;
    /// Serves Stateright's explorer. Does not return while it serves.
    fn serve(&self, address: SocketAddr);

    /// The descriptive name of the property with this id.
    fn property_name(&self, id: &'static str) -> &'static str {
        id
    }
    /// A path with the picture of each state. Returns `None` if the path does not fit.
    fn story(&self, _path: &Indices) -> Option<Story> {
        None
    }
    /// The same choices under the fixed variant, if the protocol has one.
    fn fixed_story(&self, _path: &Indices) -> Option<FixedStory> {
        None
    }
    /// Its states for the one-pass search. With `None`, a check uses [`Self::count`] and [`Self::shortest`].
    fn state_space(&self) -> Option<StateSpace> {
        None
    }
    /// Like [`Self::shortest`], but with Stateright's checker.
    fn shortest_by_stateright(&self, property: usize, limits: &Limits, observer: &dyn Observer) -> Shortest {
        self.shortest(property, limits, observer)
    }
    /// The same configuration under another name, sampled by these walks or else exhausted.
    fn with_walks(&self, name: String, walks: Option<Walks>) -> Option<Arc<dyn Subject>> {
        let _ = (name, walks);
        None
    }
    /// The conditions of its properties, in the order of their bits in [`Counted::applied`].
    fn conditions(&self) -> Vec<ConditionScope> {
        Vec::new()
    }
    /// The same configuration under another name, with every property claimed in every state.
    fn without_conditions(&self, name: String) -> Option<Arc<dyn Subject>> {
        let _ = name;
        None
    }
    /// The faults that its bounds rule out, in words.
    fn impossible_faults(&self) -> Vec<&'static str> {
        Vec::new()
    }
}

impl dyn Subject + '_ {
    /// The index of the property with this id or name. Letter case matters only between ids that differ in nothing else.
    pub(crate) fn find_property(&self, text: &str) -> Result<usize, UnknownName> {
        let known: Vec<_> =
            self.properties().iter().map(|property| [property.id, self.property_name(property.id)]).collect();
        let exact = known.iter().position(|names| names.contains(&text));
        exact
            .or_else(|| known.iter().position(|names| names.iter().any(|name| name.eq_ignore_ascii_case(text))))
            .ok_or_else(|| UnknownName::new("property", text, known.iter().flatten().map(ToString::to_string)))
    }

    /// A property as people read it: `no-acked-record-lost (P1d)`.
    pub(crate) fn property_title(&self, id: &str) -> String {
        let property = self.properties().into_iter().find(|property| property.id == id);
        match property.map(|property| self.property_name(property.id)) {
            Some(name) if name != id => format!("{name} ({id})"),
            _ => id.to_owned(),
        }
    }
}

/// Why a path has no trace.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RenderError {
    /// The path is none of the model.
    #[error(transparent)]
    Path(#[from] PathError),
    /// The protocol can't say it in a trace.
    #[error("{0}")]
    Trace(String),
}
