//! The controller's metadata, as the brokers receive it (Kafka's `MetadataImage`).

use std::hash::{Hash, Hasher};
use std::ops::{BitAnd, BitOr, Sub};

use serde::{Deserialize, Serialize};

pub(crate) const MOST_BROKERS: usize = 5;

/// A set of brokers, of one broker's disks, or of records. Each is a number below 8.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Set(pub(crate) u8);

impl Set {
    pub const EMPTY: Self = Self(0);

    #[must_use]
    pub fn one(member: u8) -> Self {
        Self(1 << member)
    }

    #[must_use]
    pub fn first(count: u8) -> Self {
        Self((1 << count) - 1)
    }

    #[must_use]
    pub fn has(self, member: u8) -> bool {
        self.0 >> member & 1 == 1
    }

    #[must_use]
    pub fn covers(self, other: Self) -> bool {
        (other - self).is_empty()
    }

    #[must_use]
    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    #[must_use]
    pub fn len(self) -> u8 {
        self.0.count_ones().to_le_bytes()[0]
    }

    pub fn iter(self) -> impl Iterator<Item = u8> {
        let mut rest = self.0;
        std::iter::from_fn(move || {
            let lowest = rest.trailing_zeros().to_le_bytes()[0];
            rest &= rest.checked_sub(1)?;
            Some(lowest)
        })
    }

    pub(crate) fn filter(self, keep: impl Fn(u8) -> bool) -> Self {
        Self(self.iter().filter(|member| keep(*member)).map(|member| 1 << member).sum())
    }

    pub(super) fn subsets(self) -> impl Iterator<Item = Self> {
        (0..=self.0).map(Self).filter(move |subset| self.covers(*subset))
    }
}

impl BitOr for Set {
    type Output = Self;

    fn bitor(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }
}

impl BitAnd for Set {
    type Output = Self;

    fn bitand(self, other: Self) -> Self {
        Self(self.0 & other.0)
    }
}

impl Sub for Set {
    type Output = Self;

    fn sub(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }
}

/// The replica list. The order decides between candidates in an election.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Replicas([Option<u8>; MOST_BROKERS]);

impl Replicas {
    pub(crate) fn of(brokers: impl Iterator<Item = u8>) -> Self {
        let mut list = Self::default();
        brokers.enumerate().for_each(|(place, broker)| list.0[place] = Some(broker));
        list
    }

    pub fn iter(self) -> impl Iterator<Item = u8> {
        self.0.into_iter().flatten()
    }

    #[must_use]
    pub fn set(self) -> Set {
        Set(self.0.iter().fold(0, |set, place| set | place.map_or(0, |broker| 1 << broker)))
    }

    pub(crate) fn without(self, brokers: Set) -> Self {
        Self::of(self.iter().filter(|broker| !brokers.has(*broker)))
    }
}

/// The field `LastKnownElr`, in which Kafka stores the last leader of a partition that has none.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum LastLeader {
    #[default]
    Unset,
    /// Kafka stores -1 if it raises the leader epoch of a partition that already had no leader.
    Nobody,
    Broker(u8),
}

impl LastLeader {
    #[must_use]
    pub fn broker(self) -> Option<u8> {
        if let Self::Broker(broker) = self { Some(broker) } else { None }
    }
}

/// Kafka's `PartitionRegistration`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[allow(clippy::struct_field_names, reason = "these are Kafka's names")]
pub struct Partition {
    pub replicas: Replicas,
    pub adding: Set,
    pub removing: Set,
    /// Each replica's log directory, if the controller knows it.
    pub(crate) disks: [Option<u8>; MOST_BROKERS],
    pub isr: Set,
    pub elr: Set,
    pub last_leader: LastLeader,
    /// The replicas that have left the ELR after an unclean shutdown. It is empty without unclean recovery.
    pub(crate) last_known_elr: Set,
    pub leader: Option<u8>,
    pub recovering: bool,
    pub leader_epoch: u8,
    pub partition_epoch: u8,
}

/// A state has up to three of these, and whole words are much faster to hash than their fields.
#[deny(unused_variables)]
impl Hash for Partition {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let Self {
            replicas,
            adding,
            removing,
            disks,
            isr,
            elr,
            last_leader,
            last_known_elr,
            leader,
            recovering,
            leader_epoch,
            partition_epoch,
        } = *self;
        let byte = |number: Option<u8>| number.unwrap_or(u8::MAX);
        let word = |list: [Option<u8>; MOST_BROKERS], rest: [u8; 3]| {
            let append = |word: u64, byte: u8| word << 8 | u64::from(byte);
            list.iter().fold(rest.iter().copied().fold(0, append), |word, number| append(word, byte(*number)))
        };
        hasher.write_u64(word(replicas.0, [adding.0, removing.0, isr.0]));
        hasher.write_u64(word(disks, [elr.0, last_known_elr.0, byte(leader)]));
        (last_leader, recovering, leader_epoch, partition_epoch).hash(hasher);
    }
}

impl Partition {
    #[must_use]
    pub fn is_reassigning(&self) -> bool {
        !(self.adding | self.removing).is_empty()
    }

    #[must_use]
    pub fn disk(&self, broker: u8) -> Option<u8> {
        self.disks[usize::from(broker)]
    }

    /// True if the broker is a replica, and has not reported its directory.
    pub(super) fn lacks_disk(&self, broker: u8) -> bool {
        self.replicas.set().has(broker) && self.disk(broker).is_none()
    }
}

/// Kafka's `BrokerRegistration`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Registration {
    pub(crate) epoch: u8,
    pub fenced: bool,
    /// The log directories that are online.
    pub disks: Set,
}

impl Registration {
    /// A replica whose directory is unknown counts as online.
    pub(crate) fn is_online(self, disk: Option<u8>) -> bool {
        disk.is_none_or(|disk| self.disks.has(disk))
    }

    /// The directory of a new replica. A broker that has several must report which one it chose.
    pub(super) fn default_disk(self) -> Option<u8> {
        if self.disks.len() == 1 { self.disks.iter().next() } else { None }
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Image {
    /// `None` once the topic is deleted.
    pub partition: Option<Partition>,
    pub brokers: [Registration; MOST_BROKERS],
    /// The topic's `min.insync.replicas`.
    pub(crate) min_isr: u8,
    /// The feature `eligible.leader.replicas.version`.
    pub elr: bool,
    /// Flips with each step of the controller that changes nothing else, so that every update differs from the one before.
    pub(crate) turn: bool,
}

impl Image {
    #[must_use]
    pub fn broker(&self, broker: u8) -> Registration {
        self.brokers[usize::from(broker)]
    }

    /// True if the broker's replica is assigned to a directory that has failed, or that the broker no longer has.
    pub(crate) fn is_on_offline_disk(&self, broker: u8) -> bool {
        self.partition.as_ref().is_some_and(|partition| !self.broker(broker).is_online(partition.disk(broker)))
    }
}
