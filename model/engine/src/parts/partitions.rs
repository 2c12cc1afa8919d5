//! Bit sets of partitions, and the names that traces give to partitions.

use std::fmt;
use std::ops::{BitAnd, BitOr, Not};

use fencepost_terms::names::TopicPartition;
use serde::{Deserialize, Serialize};

/// The maximum number of partitions in a configuration, over both topics.
pub const MAX_PARTITIONS: usize = 4;

/// A set of partitions. Bit `i` stands for the partition with index `i`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Partitions(pub u8);

impl Partitions {
    /// The empty set.
    pub const NONE: Self = Self(0);

    /// Returns the set of partitions with indices `0..count`.
    #[must_use]
    #[inline]
    pub fn first(count: u8) -> Self {
        Self((1 << count) - 1)
    }

    /// Returns the set that contains only partition `index`.
    #[must_use]
    #[inline]
    pub fn one(index: u8) -> Self {
        Self(1 << index)
    }

    /// True if the set has no partitions.
    #[must_use]
    #[inline]
    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// True if the set contains partition `index`.
    #[must_use]
    #[inline]
    pub fn contains(self, index: u8) -> bool {
        self.0 >> index & 1 == 1
    }

    /// True if this set is a subset of `others`.
    #[must_use]
    #[inline]
    pub fn within(self, others: Self) -> bool {
        self.0 & !others.0 == 0
    }

    /// True if this set and `others` have a partition in common.
    #[must_use]
    #[inline]
    pub fn meets(self, others: Self) -> bool {
        self.0 & others.0 != 0
    }

    /// Returns the partitions of this set that are not in `others`.
    #[must_use]
    #[inline]
    pub fn minus(self, others: Self) -> Self {
        Self(self.0 & !others.0)
    }

    /// Returns the partition indices in ascending order.
    #[inline]
    pub fn iter(self) -> impl Iterator<Item = u8> {
        let mut bits = self.0;
        std::iter::from_fn(move || {
            if bits == 0 {
                return None;
            }
            let index = bits.trailing_zeros();
            bits &= bits - 1;
            u8::try_from(index).ok()
        })
    }
}

impl BitOr for Partitions {
    type Output = Self;
    #[inline]
    fn bitor(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }
}

impl BitAnd for Partitions {
    type Output = Self;
    #[inline]
    fn bitand(self, other: Self) -> Self {
        Self(self.0 & other.0)
    }
}

impl Not for Partitions {
    type Output = Self;
    #[inline]
    fn not(self) -> Self {
        Self(!self.0 & 0xf)
    }
}

/// The partition counts of the two topics. Partition indices cover topic `t` first, then topic `u`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Topics {
    /// The number of partitions in topic `t`.
    pub t: u8,
    /// The number of partitions in topic `u`. 0 means that the topic does not exist.
    pub u: u8,
}

/// The bit for topic `t` in a subscription bit set.
pub const TOPIC_T: u8 = 1;
/// The bit for topic `u` in a subscription bit set.
pub const TOPIC_U: u8 = 2;

impl Topics {
    /// Returns the total number of partitions.
    #[must_use]
    #[inline]
    pub fn count(self) -> u8 {
        self.t + self.u
    }

    /// Returns the subscription bit set that contains every existing topic.
    #[must_use]
    #[inline]
    pub fn all(self) -> u8 {
        if self.u > 0 { TOPIC_T | TOPIC_U } else { TOPIC_T }
    }

    /// Returns all partitions of the topics in the bit set `subscription`.
    #[must_use]
    #[inline]
    pub fn of(self, subscription: u8) -> Partitions {
        let mut partitions = Partitions::NONE;
        if subscription & TOPIC_T != 0 {
            partitions = partitions | Partitions::first(self.t);
        }
        if subscription & TOPIC_U != 0 {
            partitions = partitions | Partitions::first(self.count()).minus(Partitions::first(self.t));
        }
        partitions
    }

    /// Returns the topic and partition number that traces use for partition `index`.
    #[must_use]
    pub fn name(self, index: u8) -> TopicPartition {
        if index < self.t {
            TopicPartition::new("t", u16::from(index))
        } else {
            TopicPartition::new("u", u16::from(index - self.t))
        }
    }

    /// Returns the index of the partition `name`, or `None` if it does not exist.
    #[must_use]
    pub fn index(self, name: &TopicPartition) -> Option<u8> {
        (0..self.count()).find(|index| self.name(*index) == *name)
    }

    /// Formats a set of partitions as `t-0, t-1`, or as `nothing` if it is empty.
    #[must_use]
    pub fn words(self, partitions: Partitions) -> String {
        if partitions.is_empty() {
            return "nothing".to_owned();
        }
        let names: Vec<_> = partitions.iter().map(|index| self.name(index).to_string()).collect();
        names.join(", ")
    }
}

impl fmt::Display for Topics {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{} of t, {} of u", self.t, self.u)
    }
}
