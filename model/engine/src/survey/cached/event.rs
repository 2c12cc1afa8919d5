//! The number of an action, together with the actors whose states decide its result.

use super::{NONE, Parts};

/// Stored in an `Event` instead of the index of the second actor that it reads, if the step's result cannot be cached.
const UNCACHED: u8 = 7;
const DELIVERS: u32 = 1 << 6;

/// An action packed into 32 bits. From the lowest bits: its actor, the other actor that it reads, [`DELIVERS`], and the
/// action's number.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash)]
pub(super) struct Event(pub(super) u32);

impl Event {
    pub(super) fn new(number: u32, actor: u8, other: Option<u8>, delivers: bool) -> Self {
        let number = number.checked_mul(256).expect("there are fewer than 2^24 distinct events");
        Self(number | (DELIVERS * u32::from(delivers)) | u32::from(other.unwrap_or(UNCACHED) << 3 | actor))
    }

    #[inline]
    pub(super) fn number(self) -> u32 {
        self.0 / 256
    }

    #[inline]
    pub(super) fn actor(self) -> usize {
        self.0 as usize & 7
    }

    /// The event itself if it delivers a message, and otherwise 0.
    #[inline]
    pub(super) fn delivered(self) -> u32 {
        self.0 * u32::from(self.0 & DELIVERS != 0)
    }

    /// Returns the cache key for taking this event in a state: the event, its actor's state, and the state of the other
    /// actor that it reads.
    #[inline]
    pub(super) fn key(self, parts: &Parts) -> [u32; 3] {
        let other = self.0 as usize >> 3 & 7;
        [if other == usize::from(UNCACHED) { NONE } else { self.0 }, parts[self.actor()], parts[other]]
    }
}
