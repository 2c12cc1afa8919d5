//! Converts the paths of a configuration into traces, with the model's type hidden.

use std::marker::PhantomData;

use fencepost_fixtures::trace::{Header, Origin, Protocol, Role};
use fencepost_fixtures::{Document, KafkaError};

use super::ModelInstance;
use super::names::{Name, trace_id_prefix};
use fencepost_engine::path::{Indices, PathError, States, walk};
use fencepost_engine::protocol::{Aim, Catalogue, Goal, Walk};
use fencepost_engine::world::World;

/// Converts paths of the model into traces.
///
/// A protocol without traces uses the defaults. Exporting a trace then fails, and all other commands work.
///
/// The caller passes a header with the trace's id, title, protocol, design, origin and citations. The model renames
/// the design's variant and mutant, and adds `holds_for` and the decisive step.
///
/// A protocol implements this for itself. The built-in ones have separate types for it in `fencepost-model`, which is quick to
/// compile because it is not optimised.
pub trait Exported<P: Catalogue = Self> {
    /// The protocol of the trace format that the traces belong to. Several models can share one.
    const TRACES: Protocol = Protocol::Replication;
    /// The errors that the protocol's responses can carry. `export` reports those that appear in no trace.
    const ERRORS: &'static [KafkaError] = &[];

    /// Returns the reason why a label or error deliberately appears in no trace, for the report of `export`.
    ///
    /// `None` means that the gap is not intended.
    #[must_use]
    fn unreached(_label: &str) -> Option<&'static str> {
        None
    }
    /// Converts the path to a goal, or a random path, into a trace.
    ///
    /// If a counterexample violates a property about messages that are still in flight, the trace ends with the harmful
    /// delivery. A step can also list requests that the target must reject, if the trace has not yet tested that kind
    /// of rejection.
    fn trace(_: Header, _: Option<&Goal>, _: &World<P>, _: &Walk<P>) -> Result<Document, String> {
        Err(no_traces(P::NAME))
    }
    /// Builds the twin of a goal's counterexample, which repeats its choices under the fixed variant.
    fn twin(header: Header, goal: &Goal, world: &World<P>, walk: &Walk<P>) -> Result<Document, String> {
        Self::trace(header, Some(goal), world, walk)
    }
    /// The trace of a counterexample's steps in `fixed`, which is any other design with the same bounds. `header` is that
    /// of a path in that design. `None` if no trace has those steps, or if the results are the same.
    fn twin_in(
        fixed: &World<P>,
        header: Header,
        goal: &Goal,
        _world: &World<P>,
        walk: &Walk<P>,
    ) -> Result<Option<Document>, String> {
        Ok(Self::trace(header, Some(goal), fixed, walk).ok())
    }
    /// The result of [`Self::twin_in`] with further steps, if it ends before a client could see the fix work.
    fn continued_twin(_fixed: &World<P>, _twin: &Document, _: &World<P>, _: &Walk<P>) -> Option<Document> {
        None
    }
    /// Runs a trace's inputs in a configuration, and compares the results. `None` if the model cannot do that.
    #[must_use]
    fn passes_trace(_: &P, _: &Document) -> Option<bool> {
        None
    }
}

/// The error for a model that cannot write a trace.
#[must_use]
pub fn no_traces(protocol: &str) -> String {
    format!("the protocol {protocol} does not export traces")
}

/// The methods of [`Exported`] for one configuration.
pub trait Exporter {
    /// Converts the path to a goal into a trace.
    fn trace(&self, goal: &Goal, path: &Indices) -> Result<Document, RenderError>;
    /// Builds the twin of a counterexample: the trace with the same inputs under the fixed variant.
    fn twin(&self, goal: &Goal, path: &Indices) -> Result<Document, RenderError>;
    /// Like [`Self::twin`], with the responses of `fixed` instead of the fixed variant's. `None` if no trace has those steps,
    /// or if the results are the same.
    fn twin_in(&self, fixed: &dyn ModelInstance, goal: &Goal, path: &Indices) -> Result<Option<Document>, RenderError>;
    /// See `Exported::continued_twin`.
    fn continued_twin(&self, fixed: &dyn ModelInstance, twin: &Document, path: &Indices) -> Option<Document>;
    /// Returns random path `number` of a seed as a trace, with at most `depth` steps.
    fn simulated(&self, seed: u64, number: u64, depth: usize) -> Result<Document, RenderError>;
    /// See `Exported::passes_trace`.
    fn passes_trace(&self, trace: &Document) -> Option<bool>;
    /// See `Exported::ERRORS`.
    fn errors(&self) -> &'static [KafkaError];
    /// See `Exported::unreached`.
    fn unreached(&self, label: &str) -> Option<&'static str>;
}

/// An error from converting a path into a trace.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RenderError {
    /// The path is not valid in the model.
    #[error(transparent)]
    Path(#[from] PathError),
    /// The protocol cannot express the path as a trace.
    #[error("{0}")]
    Trace(String),
}

impl From<String> for RenderError {
    fn from(reason: String) -> Self {
        Self::Trace(reason)
    }
}

/// An instance of [`exporter`].
pub type ExporterOf = fn(&dyn ModelInstance) -> Box<dyn Exporter + '_>;

/// Returns the exporter `E` for a configuration of the model `P`. It is compiled in the crate that names those types.
pub fn exporter<P: Catalogue, E: Exported<P> + 'static>(instance: &dyn ModelInstance) -> Box<dyn Exporter + '_> {
    let model = instance.protocol().downcast_ref().expect("the configuration has the exporter's model");
    Box::new(Bound::<P, E> { instance, model, exported: PhantomData })
}

struct Bound<'a, P, E> {
    instance: &'a dyn ModelInstance,
    model: &'a P,
    exported: PhantomData<E>,
}

impl<P: Catalogue, E> Bound<'_, P, E> {
    fn walked(&self, path: &Indices) -> Result<(World<P>, States<P>), PathError> {
        let world = World::new(self.model.clone());
        let states = walk(&world, path)?;
        Ok((world, states))
    }
}

impl<P: Catalogue, E: Exported<P>> Exporter for Bound<'_, P, E> {
    fn trace(&self, goal: &Goal, path: &Indices) -> Result<Document, RenderError> {
        let (world, states) = self.walked(path)?;
        Ok(with_role(E::trace(of_goal(E::TRACES, goal, path)?, Some(goal), &world, &states)?))
    }

    fn twin(&self, goal: &Goal, path: &Indices) -> Result<Document, RenderError> {
        let (world, states) = self.walked(path)?;
        Ok(E::twin(of_twin(E::TRACES, goal)?, goal, &world, &states)?)
    }

    fn twin_in(&self, fixed: &dyn ModelInstance, goal: &Goal, path: &Indices) -> Result<Option<Document>, RenderError> {
        let other =
            fixed.protocol().downcast_ref::<P>().ok_or_else(|| "the fix belongs to another model".to_owned())?;
        let (world, states) = self.walked(path)?;
        let header = of_twin_in(E::TRACES, fixed.name(), goal, path)?;
        let mut twin = E::twin_in(&World::new(other.clone()), header, goal, &world, &states)?;
        if let Some(twin) = &mut twin {
            let header = twin.header_mut();
            header.role = Role::Twin(goal.id.clone());
            header.origin = Origin::Twin { of: goal.id.clone(), configuration: fixed.name().to_owned() };
        }
        Ok(twin)
    }

    fn continued_twin(&self, fixed: &dyn ModelInstance, twin: &Document, path: &Indices) -> Option<Document> {
        let (world, states) = self.walked(path).ok()?;
        E::continued_twin(&World::new(fixed.protocol().downcast_ref::<P>()?.clone()), twin, &world, &states)
    }

    fn simulated(&self, seed: u64, number: u64, depth: usize) -> Result<Document, RenderError> {
        let path = self.instance.random_path(seed, number, depth);
        let (world, states) = self.walked(&path)?;
        let header = of_random_path(E::TRACES, self.instance.name(), seed, number, &path)?;
        Ok(with_role(E::trace(header, None, &world, &states)?))
    }

    fn passes_trace(&self, trace: &Document) -> Option<bool> {
        E::passes_trace(self.model, trace)
    }

    fn errors(&self) -> &'static [KafkaError] {
        E::ERRORS
    }

    fn unreached(&self, label: &str) -> Option<&'static str> {
        E::unreached(label)
    }
}

/// A path that the fixed variant would answer otherwise records a bug.
fn with_role(mut trace: Document) -> Document {
    let header = trace.header_mut();
    header.role = if header.holds_for_fixed_variant() { Role::Test } else { Role::Bug };
    trace
}

/// The header of a run of the `configuration`.
///
/// An id starts with the trace's protocol. An id that derives from a configuration's name gets that prefix if it lacks it.
fn header(protocol: Protocol, id: &str, title: String, configuration: &str, origin: Origin) -> Result<Header, String> {
    let id = format!("{protocol}/{}", id.trim_prefix(&format!("{protocol}/"))).parse()?;
    Ok(Header::new(id, title, protocol, configuration.parse()?, origin))
}

fn of_goal(protocol: Protocol, goal: &Goal, path: &Indices) -> Result<Header, String> {
    let (configuration, path) = (goal.configuration.clone(), path.to_string());
    let origin = match &goal.aim {
        Aim::Violation(property) => Origin::Counterexample { property: (*property).to_owned(), configuration, path },
        Aim::Label(labels) => Origin::Coverage { goal: labels.join(" + "), configuration, path },
    };
    let header = header(protocol, goal.id.as_str(), goal.title.clone(), &goal.configuration, origin)?;
    Ok(Header { twin: goal.twin.clone(), rests_on: goal.rests_on.clone(), ..header })
}

fn of_twin(protocol: Protocol, goal: &Goal) -> Result<Header, String> {
    let configuration = Name { mutant: None, ..Name::of(&goal.configuration) }.to_string();
    let origin = Origin::Twin { of: goal.id.clone(), configuration: configuration.clone() };
    let title = format!("{}: the correct responses", goal.title);
    let header = header(protocol, twin_id(goal)?, title, &configuration, origin)?;
    Ok(Header { role: Role::Twin(goal.id.clone()), rests_on: goal.rests_on.clone(), ..header })
}

/// This is the header of a path in the configuration `fixed`, because a model gives a twin the fixed variant's responses.
fn of_twin_in(protocol: Protocol, fixed: &str, goal: &Goal, path: &Indices) -> Result<Header, String> {
    let origin = Origin::Coverage { goal: String::new(), configuration: fixed.to_owned(), path: path.to_string() };
    let header = header(protocol, twin_id(goal)?, format!("With the fix: {}", goal.title), fixed, origin)?;
    Ok(Header { rests_on: goal.rests_on.clone(), ..header })
}

fn of_random_path(protocol: Protocol, name: &str, seed: u64, number: u64, path: &Indices) -> Result<Header, String> {
    let id = format!("{}/seed-{seed}/behaviour-{number}", trace_id_prefix(name));
    let origin = Origin::Simulation { configuration: name.to_owned(), seed, behaviour: number, path: path.to_string() };
    header(protocol, &id, format!("Behaviour {number} of seed {seed}"), name, origin)
}

fn twin_id(goal: &Goal) -> Result<&str, String> {
    Ok(goal.twin.as_ref().ok_or("the goal has no twin")?.as_str())
}
