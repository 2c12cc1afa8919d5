//! State fingerprints: hashes of the encoded state that are the same on every machine.
//!
//! Each state is encoded once with postcard, whose integer and length formats do not depend on the machine. Equal
//! states therefore have equal bytes, and the fingerprint is their XXH3 hash. 64 bits are enough for a few hundred
//! million states, and `--exact` uses 128.

use std::fmt;
use std::hash::Hash;

use postcard::ser_flavors::Flavor;
use postcard::{BufferFull, SerializerError};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use twox_hash::{XxHash3_64, XxHash3_128};

/// A hash that identifies a state.
pub trait Fingerprint:
    Copy + Ord + Hash + Default + fmt::Debug + Serialize + DeserializeOwned + Send + Sync + 'static
{
    /// The stored form: a byte array, which needs no alignment padding.
    type Bytes: Copy + Eq + AsRef<[u8]> + for<'a> TryFrom<&'a [u8]> + 'static;
    /// The size in bytes.
    const WIDTH: usize;
    /// Hashes an encoded state.
    fn of(encoded: &[u8]) -> Self;
    /// Converts the fingerprint to its stored form.
    fn to_bytes(self) -> Self::Bytes;
    /// Converts the stored form back to a fingerprint.
    fn from_bytes(bytes: Self::Bytes) -> Self;
    /// Returns the low 64 bits, which select the owning worker and the hash table slot.
    fn bits(self) -> u64;
}

impl Fingerprint for u64 {
    type Bytes = [u8; 8];
    const WIDTH: usize = 8;

    fn of(encoded: &[u8]) -> Self {
        XxHash3_64::oneshot(encoded)
    }

    fn to_bytes(self) -> [u8; 8] {
        self.to_le_bytes()
    }

    fn from_bytes(bytes: [u8; 8]) -> Self {
        Self::from_le_bytes(bytes)
    }

    fn bits(self) -> u64 {
        self
    }
}

impl Fingerprint for u128 {
    type Bytes = [u8; 16];
    const WIDTH: usize = 16;

    fn of(encoded: &[u8]) -> Self {
        XxHash3_128::oneshot(encoded)
    }

    fn to_bytes(self) -> [u8; 16] {
        self.to_le_bytes()
    }

    fn from_bytes(bytes: [u8; 16]) -> Self {
        Self::from_le_bytes(bytes)
    }

    fn bits(self) -> u64 {
        u64::try_from(self & u128::from(u64::MAX)).unwrap_or(0)
    }
}

/// The size of the fingerprints in a search.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Width {
    /// 64 bits.
    #[default]
    Short,
    /// 128 bits, selected by `--exact`.
    Exact,
}

impl Width {
    /// Returns the expected number of fingerprint collisions among `states` states.
    ///
    /// There are about n²/2 pairs, and each collides with probability 2⁻⁶⁴ or 2⁻¹²⁸.
    #[must_use]
    pub fn expected_collisions(self, states: u64) -> f64 {
        #[expect(clippy::cast_precision_loss, reason = "an estimate")]
        let states = states as f64;
        let bits = match self {
            Self::Short => 64,
            Self::Exact => 128,
        };
        states * states / 2_f64.powi(bits + 1)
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
pub(super) fn decode<S: DeserializeOwned>(bytes: &[u8]) -> Result<S, String> {
    postcard::from_bytes(bytes).map_err(|error| format!("an encoded state can't be read back: {error}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The expected values are XXH3's published test vectors for empty input and seed 0. Fingerprints must not vary
    /// between machines or releases.
    #[test]
    fn a_fingerprint_is_xxh3() {
        assert_eq!(<u64 as Fingerprint>::of(b""), 0x2d06_8005_38d3_94c2);
        assert_eq!(<u128 as Fingerprint>::of(b""), 0x99aa_06d3_0147_98d8_6001_c324_468d_497f);
    }

    #[test]
    fn expected_collisions_follow_the_birthday_bound() {
        // 2³² states form 2⁶³ pairs, and each pair collides with probability 2⁻⁶⁴.
        assert!((Width::Short.expected_collisions(1 << 32) - 0.5).abs() < 1e-9);
        assert!(Width::Exact.expected_collisions(1 << 32) < 1e-19);
    }

    #[test]
    fn a_fingerprint_round_trips_through_bytes() {
        assert_eq!(u64::from_bytes(Fingerprint::to_bytes(77_u64)), 77);
        assert_eq!(u128::from_bytes(Fingerprint::to_bytes(1_u128 << 100)), 1 << 100);
        assert_eq!(((1_u128 << 100) + 5).bits(), 5);
    }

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
