//! State fingerprints: hashes of the encoded state that are the same on every machine.
//!
//! Each state is encoded once with postcard, whose integer and length formats do not depend on the machine. Equal
//! states therefore have equal bytes, and the fingerprint is their XXH3 hash. 64 bits are enough for a few hundred
//! million states, and `--exact` uses 128.

use std::fmt;
use std::hash::Hash;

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
}
