//! A path through a model, as a list of indices. The first index selects the initial state, and each later one selects
//! an action of the current state.
//!
//! The order of actions is stable, so `0/0/3` identifies one execution. Trace headers and explorer URLs use this form.
//! A path from a file may no longer be valid in the model. That is an error here, whereas Stateright panics.

use std::fmt;
use std::str::FromStr;

use stateright::Model;

use crate::protocol::Protocol;
use crate::world::{ActionOf, World, WorldState};

/// A path as the index of an initial state followed by action indices. Its text form is `0/0/3`.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, serde::Serialize, serde::Deserialize)]
pub struct Indices(pub Vec<usize>);

/// The maximum number of steps in a parsed path. A longer path indicates a corrupt file.
const LIMIT: usize = 100_000;

impl Indices {
    /// Returns the number of steps, which excludes the index of the initial state.
    #[must_use]
    pub fn steps(&self) -> usize {
        self.0.len().saturating_sub(1)
    }

    /// Returns true if `other` starts with this path or equals it.
    #[must_use]
    pub fn is_prefix_of(&self, other: &Self) -> bool {
        other.0.starts_with(&self.0)
    }
}

impl fmt::Display for Indices {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (number, index) in self.0.iter().enumerate() {
            if number > 0 {
                formatter.write_str("/")?;
            }
            write!(formatter, "{index}")?;
        }
        Ok(())
    }
}

impl FromStr for Indices {
    type Err = PathError;

    fn from_str(text: &str) -> Result<Self, PathError> {
        let unreadable = || PathError::Unreadable(text.chars().take(60).collect());
        let indices: Vec<usize> =
            text.split('/').take(LIMIT + 2).map(str::parse).collect::<Result<_, _>>().map_err(|_| unreadable())?;
        if indices.len() > LIMIT + 1 { Err(unreadable()) } else { Ok(Self(indices)) }
    }
}

/// An error from parsing a path or following it in a model.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error, serde::Serialize, serde::Deserialize)]
pub enum PathError {
    /// The text is not a list of numbers separated by `/`, or is too long.
    #[error("`{0}` is not a path; write indices, as in 0/0/3")]
    Unreadable(String),
    /// The model has no initial state with this index.
    #[error("the path begins in initial state {0}, and the model has only initial state 0")]
    Start(usize),
    /// A step selects an action that its state does not have.
    #[error("step {step} takes action {index}, but there are only {actions} (numbered from 0) in that state")]
    NoAction {
        /// The number of the step, starting at 1.
        step: usize,
        /// The action index that the path gives for this step.
        index: usize,
        /// The number of actions enabled in that state.
        actions: usize,
    },
}

/// The states of a path, each with the action taken from it. The last state has no action.
pub type States<P> = Vec<(WorldState<P>, Option<ActionOf<P>>)>;

/// Executes a path in the model and returns its states.
pub fn walk<P: Protocol>(world: &World<P>, path: &Indices) -> Result<States<P>, PathError> {
    let mut indices = path.0.iter().copied();
    let start = indices.next().ok_or_else(|| PathError::Unreadable(String::new()))?;
    let mut state = world.init_states().into_iter().nth(start).ok_or(PathError::Start(start))?;
    let mut walked = Vec::with_capacity(path.0.len());
    let mut actions = Vec::new();
    for (number, index) in indices.enumerate() {
        actions.clear();
        world.actions(&state, &mut actions);
        let next = actions.get(index).and_then(|action| Some((*action, world.next_state(&state, *action)?)));
        let Some((action, next)) = next else {
            return Err(PathError::NoAction { step: number + 1, index, actions: actions.len() });
        };
        walked.push((state, Some(action)));
        state = next;
    }
    walked.push((state, None));
    Ok(walked)
}
