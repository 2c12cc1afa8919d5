//! Adapts a model to the dataflow, which handles only encoded states.

use serde::Serialize;
use serde::de::DeserializeOwned;
use stateright::{Expectation, Model, Property};

use super::fingerprint::{Encoder, Fingerprint, decode};
use super::records::Record;

/// The depth and fingerprint of the first violation of an `always` property, or the first example of a `sometimes`
/// property. Among states at the same depth, the smallest fingerprint wins.
pub(super) type Find<F> = Option<(u32, F)>;

/// A model as a trait object, so that the dataflow is compiled once for all models.
pub(super) trait Expand<F: Fingerprint> {
    /// Returns the number of properties.
    fn properties(&self) -> usize;
    /// Passes each initial state to `give`, with its fingerprint.
    fn start(&mut self, give: &mut dyn FnMut(F, &[u8])) -> Result<(), String>;
    /// Checks the properties of an encoded state and passes each successor to `give`. Returns the number of successors.
    ///
    /// `here` is the state's depth and fingerprint.
    fn expand(
        &mut self,
        encoded: &[u8],
        here: (u32, F),
        first: &mut [Find<F>],
        give: &mut dyn FnMut(Record<'_, F>),
    ) -> Result<u64, String>;
}

/// Implements [`Expand`] for a Stateright model.
pub(super) struct Expander<M: Model> {
    model: M,
    properties: Vec<Property<M>>,
    actions: Vec<M::Action>,
    encoder: Encoder,
}

impl<M: Model> Expander<M> {
    pub(super) fn new(model: M) -> Self {
        Self { properties: model.properties(), model, actions: Vec::new(), encoder: Encoder::default() }
    }

    /// Checks a state against each property, unless that property already has an earlier [`Find`].
    fn look<F: Fingerprint>(&self, state: &M::State, here: (u32, F), first: &mut [Find<F>]) {
        for (property, first) in self.properties.iter().zip(first) {
            if first.is_some_and(|first| first <= here) {
                continue;
            }
            let found = match property.expectation {
                Expectation::Always => !(property.condition)(&self.model, state),
                Expectation::Sometimes => (property.condition)(&self.model, state),
                // A single state cannot decide an `eventually` property; see `docs/architecture.md`.
                Expectation::Eventually => false,
            };
            if found {
                *first = Some(here);
            }
        }
    }
}

impl<M, F> Expand<F> for Expander<M>
where
    M: Model,
    M::State: Serialize + DeserializeOwned,
    F: Fingerprint,
{
    fn properties(&self) -> usize {
        self.properties.len()
    }

    fn start(&mut self, give: &mut dyn FnMut(F, &[u8])) -> Result<(), String> {
        for state in self.model.init_states() {
            if self.model.within_boundary(&state) {
                let encoded = self.encoder.encode(&state)?;
                give(F::of(encoded), encoded);
            }
        }
        Ok(())
    }

    fn expand(
        &mut self,
        encoded: &[u8],
        here: (u32, F),
        first: &mut [Find<F>],
        give: &mut dyn FnMut(Record<'_, F>),
    ) -> Result<u64, String> {
        let state: M::State = decode(encoded)?;
        self.look(&state, here, first);
        self.actions.clear();
        self.model.actions(&state, &mut self.actions);
        let mut generated = 0;
        for action in self.actions.drain(..) {
            let Some(next) = self.model.next_state(&state, action) else { continue };
            if !self.model.within_boundary(&next) {
                continue;
            }
            generated += 1;
            let encoded = self.encoder.encode(&next)?;
            give(Record { fingerprint: F::of(encoded), parent: here.1, encoded });
        }
        Ok(generated)
    }
}
