//! Finds the shortest path to each violation or labelled step for which `export` writes a trace (a *goal*). One search
//! of a configuration's states serves all its goals.

use crate::limits::{Limits, Silent, StopReason};
use crate::path::{Indices, PathError, walk};
use crate::protocol::{Aim, Catalogue, Protocol};
use crate::state_space::StateSpace;
use crate::survey::{Request, SearchResult};
use crate::world::World;

/// The result of a search for goals.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sought {
    /// The shortest path to each goal, in the order of the goals. `None` if the search found no path.
    pub paths: Vec<Option<Indices>>,
    /// The limit that stopped the search early, if any. In that case a goal without a path may still be reachable.
    pub cut: Option<StopReason>,
}

/// An [`Aim`] names a property or label that the configuration does not have.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum AimError {
    /// The protocol has no property with this id.
    #[error("there is no property {0}")]
    Property(String),
    /// The protocol has no label with this name.
    #[error("there is no label `{0}`")]
    Label(String),
}

/// An [`Aim`] with its property or labels resolved to indices.
enum Resolved {
    Violation(usize),
    Labels(Vec<u16>),
}

fn resolve<P: Protocol>(protocol: &P, aim: &Aim) -> Result<Resolved, AimError> {
    match aim {
        Aim::Violation(id) => {
            let at = protocol.properties().iter().position(|claim| claim.id == *id);
            at.map(Resolved::Violation).ok_or_else(|| AimError::Property((*id).to_owned()))
        }
        Aim::Label(names) => {
            let labels = names.iter().map(|name| {
                let at = protocol.label_names().iter().position(|label| label == name);
                at.and_then(|at| u16::try_from(at).ok()).ok_or_else(|| AimError::Label((*name).to_owned()))
            });
            labels.collect::<Result<_, _>>().map(Resolved::Labels)
        }
    }
}

pub fn seek_in<P: Protocol>(
    space: StateSpace,
    protocol: &P,
    aims: &[&Aim],
    limits: &Limits,
) -> Result<Sought, AimError> {
    let aims: Vec<_> = aims.iter().map(|aim| resolve(protocol, aim)).collect::<Result<_, _>>()?;
    Ok(shortest_paths(space, &aims, limits))
}

fn shortest_paths(space: StateSpace, aims: &[Resolved], limits: &Limits) -> Sought {
    let path = |survey: &SearchResult, aim: &Resolved| match aim {
        Resolved::Violation(property) => survey.violation(*property),
        Resolved::Labels(labels) => survey.step_with(labels),
    };
    let enough = |survey: &SearchResult| aims.iter().all(|aim| path(survey, aim).is_some());
    let mut request = Request { properties: 0, enough: &enough, ..Request::new(limits, &Silent) };
    for aim in aims {
        match aim {
            Resolved::Violation(property) => request.properties |= 1 << property,
            Resolved::Labels(_) => request.label_states = usize::MAX,
        }
    }
    let survey = space.survey(&request);
    Sought { paths: aims.iter().map(|aim| path(&survey, aim)).collect(), cut: survey.cut }
}

/// An error from checking a stored path against its goal.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum MissError {
    /// The path is not valid in the model.
    #[error(transparent)]
    Path(#[from] PathError),
    /// The aim names an unknown property or label.
    #[error(transparent)]
    Aim(#[from] AimError),
}

/// Returns the number of steps after which `path` first reaches the violation or labelled step `aim`, or `None` if it
/// never does.
///
/// A stored trace must reach its aim at its last step and no earlier.
pub fn met_at<P: Catalogue>(protocol: &P, aim: &Aim, path: &Indices) -> Result<Option<usize>, MissError> {
    let world = World::new(protocol.clone());
    let resolved = resolve(protocol, aim)?;
    let states = walk(&world, path)?;
    let met = states.iter().enumerate().position(|(at, (state, _))| match &resolved {
        Resolved::Violation(property) => !(protocol.properties()[*property].holds)(&world, state),
        Resolved::Labels(wanted) => at.checked_sub(1).is_some_and(|before| {
            let (before, action) = &states[before];
            action.as_ref().is_some_and(|action| {
                let labels = protocol.labels(before, action, state);
                wanted.iter().all(|label| labels.contains(label))
            })
        }),
    });
    Ok(met)
}

/// Returns the labels of all steps of a path, as indices into [`Protocol::label_names`].
pub fn labels_on<P: Protocol>(protocol: &P, path: &Indices) -> Result<Vec<u16>, PathError> {
    let world = World::new(protocol.clone());
    let states = walk(&world, path)?;
    let steps = states.windows(2).flat_map(|pair| match &pair[0].1 {
        Some(action) => protocol.labels(&pair[0].0, action, &pair[1].0),
        None => Vec::new(),
    });
    Ok(steps.collect())
}
