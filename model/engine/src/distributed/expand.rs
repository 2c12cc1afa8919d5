//! Adapts a model to the dataflow, which handles only encoded states.

use serde::Serialize;
use serde::de::DeserializeOwned;
use stateright::{Expectation, Model, Property};

use super::fingerprint::{Encoder, decode};

/// The depth and fingerprint of the first violation of an `always` property, or the first example of a `sometimes`
/// property. Among states at the same depth, the smallest fingerprint wins.
pub type Find = Option<(u32, u128)>;

/// Receives an encoded state, with its index among the initial states or the index of the action that leads to it.
pub type Give<'a> = &'a mut dyn FnMut(usize, &[u8]);

/// A model as a trait object, so that everything else is compiled once for all models.
pub trait Expand {
    /// Returns the kind of each property.
    fn expectations(&self) -> Vec<Expectation>;
    /// Passes each initial state to `give`.
    fn start(&mut self, give: Give<'_>) -> Result<(), String>;
    /// Checks the properties of an encoded state and passes each successor to `give`.
    ///
    /// `here` is the state's depth and fingerprint. Only the properties that have an entry in `first` are checked.
    fn expand(&mut self, encoded: &[u8], here: (u32, u128), first: &mut [Find], give: Give<'_>) -> Result<(), String>;
}

/// Implements [`Expand`] for a Stateright model.
pub struct Expander<M: Model> {
    model: M,
    properties: Vec<Property<M>>,
    actions: Vec<M::Action>,
    encoder: Encoder,
}

impl<M: Model> Expander<M> {
    pub fn new(model: M) -> Self {
        Self { properties: model.properties(), model, actions: Vec::new(), encoder: Encoder::default() }
    }

    /// Checks a state against each property, unless that property already has an earlier [`Find`].
    fn look(&self, state: &M::State, here: (u32, u128), first: &mut [Find]) {
        for (property, first) in self.properties.iter().zip(first) {
            if first.is_some_and(|first| first <= here) {
                continue;
            }
            let found = match property.expectation {
                Expectation::Always => !(property.condition)(&self.model, state),
                Expectation::Sometimes => (property.condition)(&self.model, state),
                // A single state cannot decide an `eventually` property; see `docs/internals/architecture.md`.
                Expectation::Eventually => false,
            };
            if found {
                *first = Some(here);
            }
        }
    }
}

impl<M> Expand for Expander<M>
where
    M: Model,
    M::State: Serialize + DeserializeOwned,
{
    fn expectations(&self) -> Vec<Expectation> {
        self.properties.iter().map(|property| property.expectation.clone()).collect()
    }

    fn start(&mut self, give: Give<'_>) -> Result<(), String> {
        for (index, state) in self.model.init_states().iter().enumerate() {
            if self.model.within_boundary(state) {
                give(index, self.encoder.encode(state)?);
            }
        }
        Ok(())
    }

    fn expand(&mut self, encoded: &[u8], here: (u32, u128), first: &mut [Find], give: Give<'_>) -> Result<(), String> {
        let state: M::State = decode(encoded)?;
        self.look(&state, here, first);
        self.actions.clear();
        self.model.actions(&state, &mut self.actions);
        for (index, action) in self.actions.drain(..).enumerate() {
            if let Some(next) = self.model.next_state(&state, action)
                && self.model.within_boundary(&next)
            {
                give(index, self.encoder.encode(&next)?);
            }
        }
        Ok(())
    }
}
