//! Adapts a model to `fencepost-distributed`, whose dataflow handles only encoded states.
//!
//! This is the only part of that search that each model's crate compiles.

use postcard::ser_flavors::Flavor;
use postcard::{BufferFull, SerializerError};
use serde::Serialize;
use serde::de::DeserializeOwned;
use stateright::{Expectation, Model, Property};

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

/// The initial size of the encoder's buffer, in bytes.
const ROOM: usize = 1 << 10;

/// Encodes states into a reusable buffer.
///
/// Nearly every integer encodes to one byte, but postcard's own writers copy it as a variable-length slice, or grow
/// their buffer byte by byte. With them, encoding takes a third of all CPU time.
#[derive(Debug)]
pub struct Encoder(Vec<u8>);

impl Default for Encoder {
    fn default() -> Self {
        Self(vec![0; ROOM])
    }
}

impl Encoder {
    /// Encodes a state, and doubles the buffer until it fits.
    pub fn encode<S: Serialize>(&mut self, state: &S) -> Result<&[u8], String> {
        let length = loop {
            match postcard::serialize_with_flavor(state, Into { buffer: &mut self.0, at: 0 }) {
                Ok(length) => break length,
                Err(SerializerError::PushError(BufferFull)) => self.0.resize(2 * self.0.len(), 0),
                Err(error) => return Err(format!("a state can't be encoded: {error}")),
            }
        };
        Ok(&self.0[..length])
    }
}

/// A postcard output that writes into a fixed buffer at position `at`.
struct Into<'a> {
    buffer: &'a mut [u8],
    at: usize,
}

impl Flavor for Into<'_> {
    type Output = usize;
    type PushError = BufferFull;
    type FinalizeError = !;

    #[inline]
    fn try_extend(&mut self, data: &[u8]) -> Result<(), BufferFull> {
        if let [one] = data {
            return self.try_push(*one);
        }
        let room = self.buffer.get_mut(self.at..self.at + data.len());
        room.ok_or(BufferFull)?.copy_from_slice(data);
        self.at += data.len();
        Ok(())
    }

    #[inline]
    fn try_push(&mut self, data: u8) -> Result<(), BufferFull> {
        *self.buffer.get_mut(self.at).ok_or(BufferFull)? = data;
        self.at += 1;
        Ok(())
    }

    fn finalize(self) -> Result<usize, !> {
        Ok(self.at)
    }
}

/// Decodes a state that [`Encoder`] encoded.
fn decode<S: DeserializeOwned>(bytes: &[u8]) -> Result<S, String> {
    postcard::from_bytes(bytes).map_err(|error| format!("an encoded state can't be read back: {error}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_state_of_any_length_is_encoded() {
        let mut encoder = Encoder::default();
        for length in [0, 1, ROOM - 2, ROOM, 5 * ROOM] {
            let state: Vec<u16> = (0..length).map(|at| u16::try_from(at % 300).expect("small")).collect();
            let bytes = encoder.encode(&state).expect("encoded");
            assert_eq!(bytes, postcard::to_vec(&state).expect("encoded"));
            assert_eq!(decode::<Vec<u16>>(bytes), Ok(state));
        }
    }
}
