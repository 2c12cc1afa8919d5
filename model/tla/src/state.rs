//! The variables of `KafkaReplication`, packed into 24 bytes. A state holds at most four replicas, four offsets per
//! log, four records and four leader epochs.
//!
//! The module's set of `LeaderAndIsr` requests is stored as an array indexed by epoch. This works because each epoch
//! has exactly one request, and requests are never removed.

use std::hash::{Hash, Hasher};

use serde::{Deserialize, Serialize};

/// The maximum number of replicas, offsets per log, records and leader epochs that a packed state can hold.
pub const ROOM: u8 = 4;

/// The index of a replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Id(pub u8);

/// A set of replicas, with one bit each.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Ids(pub(crate) u8);

impl Ids {
    /// The empty set.
    pub const EMPTY: Self = Self(0);

    /// Returns the set of the first `count` replicas.
    #[must_use]
    pub const fn first(count: u8) -> Self {
        Self((1 << count) - 1)
    }
    /// Returns true if the replica is in the set.
    #[must_use]
    pub const fn contains(self, id: Id) -> bool {
        self.0 & (1 << id.0) != 0
    }
    /// Returns the set with the replica added.
    #[must_use]
    pub const fn with(self, id: Id) -> Self {
        Self(self.0 | 1 << id.0)
    }
    /// Returns the set with the replica removed.
    #[must_use]
    pub const fn without(self, id: Id) -> Self {
        Self(self.0 & !(1 << id.0))
    }
    /// Returns the replicas that are in either set.
    #[must_use]
    pub const fn union(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }
    /// Returns the members that pass `test`, without a branch.
    #[inline]
    pub(crate) fn filter(self, test: impl Fn(Id) -> bool) -> Self {
        Self(self.0 & (0..ROOM).fold(0, |set, id| set | u8::from(test(Id(id))) << id))
    }
    /// Iterates over the replicas in ascending order.
    pub fn iter(self) -> impl Iterator<Item = Id> {
        let mut left = self.0;
        std::iter::from_fn(move || {
            let id = Id(left.trailing_zeros().to_le_bytes()[0]);
            left &= left.checked_sub(1)?;
            Some(id)
        })
    }
}

/// A record in a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Record {
    /// The record's unique id, assigned in write order.
    pub id: u8,
    /// The leader epoch in which the record was written.
    pub epoch: u8,
}

/// A bit field of a 32-bit word: its shift and its width.
type Field = (u32, u32);

const fn get(word: u32, (shift, width): Field) -> u8 {
    ((word >> shift) & ((1 << width) - 1)).to_le_bytes()[0]
}

const fn set(word: u32, (shift, width): Field, value: u8) -> u32 {
    let mask = (1 << width) - 1;
    word & !(mask << shift) | (value as u32 & mask) << shift
}

/// Decodes an optional value. 0 stands for `Nil`, and any other value is stored plus one.
const fn some(stored: u8) -> Option<u8> {
    stored.checked_sub(1)
}

const fn stored(value: Option<u8>) -> u8 {
    match value {
        Some(value) => value + 1,
        None => 0,
    }
}

/// A replica's log (`replicaLog`) and its high watermark and metadata (`replicaState`), packed into one word.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Replica(u32);

impl Replica {
    // The low 16 bits hold the log: four records of four bits each.
    const END: Field = (16, 3);
    const HIGH_WATERMARK: Field = (19, 3);
    const EPOCH: Field = (22, 3);
    const LEADER: Field = (25, 3);
    const ISR: Field = (28, 4);

    const fn slot(offset: u8) -> Field {
        (4 * (offset % ROOM) as u32, 4)
    }
    /// Returns the log end offset.
    #[must_use]
    pub const fn end(self) -> u8 {
        get(self.0, Self::END)
    }
    /// Returns the record at `offset`, or `None` at or beyond the log end offset.
    #[must_use]
    pub const fn record(self, offset: u8) -> Option<Record> {
        let slot = get(self.0, Self::slot(offset));
        if offset < self.end() { Some(Record { id: slot >> 2, epoch: slot & 3 }) } else { None }
    }
    /// Returns the last record, or `None` if the log is empty.
    #[must_use]
    pub const fn last(self) -> Option<Record> {
        match self.end().checked_sub(1) {
            Some(offset) => self.record(offset),
            None => None,
        }
    }
    /// Returns the replica with `record` appended to its log.
    #[must_use]
    pub const fn appended(self, record: Record) -> Self {
        let word = set(self.0, Self::slot(self.end()), record.id << 2 | record.epoch);
        Self(set(word, Self::END, self.end() + 1))
    }
    /// Returns the replica with its log truncated to `end`. The removed records are zeroed, so that equal logs have
    /// equal bits.
    #[must_use]
    pub const fn truncated(self, end: u8) -> Self {
        let kept = (1 << (4 * end as u32)) - 1;
        Self(set(self.0 & (kept | !0xffff), Self::END, end))
    }
    /// Returns the replica's high watermark.
    #[must_use]
    pub const fn high_watermark(self) -> u8 {
        get(self.0, Self::HIGH_WATERMARK)
    }
    /// Returns the replica with a new high watermark.
    #[must_use]
    pub const fn with_high_watermark(self, high_watermark: u8) -> Self {
        Self(set(self.0, Self::HIGH_WATERMARK, high_watermark))
    }
    /// Returns the leader epoch of the last request that the replica applied, if any.
    #[must_use]
    pub const fn epoch(self) -> Option<u8> {
        some(get(self.0, Self::EPOCH))
    }
    /// Returns true if the replica has applied no request of this epoch or a later one.
    pub(super) const fn is_before(self, epoch: u8) -> bool {
        get(self.0, Self::EPOCH) <= epoch
    }
    /// Returns true if the replica's metadata names this leader.
    pub(super) const fn follows(self, leader: Id) -> bool {
        get(self.0, Self::LEADER) as u16 == leader.0 as u16 + 1
    }
    /// Returns the leader according to the replica's metadata, which may be stale.
    #[must_use]
    pub fn leader(self) -> Option<Id> {
        some(get(self.0, Self::LEADER)).map(Id)
    }
    /// Returns the ISR according to the replica's metadata, which may be stale.
    #[must_use]
    pub const fn isr(self) -> Ids {
        Ids(get(self.0, Self::ISR))
    }
    /// Returns the replica with a new ISR in its metadata.
    #[must_use]
    pub const fn with_isr(self, isr: Ids) -> Self {
        Self(set(self.0, Self::ISR, isr.0))
    }
    /// Returns the replica with the epoch, leader and ISR of a `LeaderAndIsr` request.
    #[must_use]
    pub fn believing(self, request: Request) -> Self {
        let word = set(self.0, Self::EPOCH, stored(Some(request.epoch)));
        let word = set(word, Self::LEADER, stored(request.leader.map(|id| id.0)));
        Self(word).with_isr(request.isr)
    }
    /// Returns true if both logs have the same first `length` records.
    #[expect(clippy::needless_bitwise_bool, reason = "a branch on the state is slower")]
    pub(super) const fn shares_records(self, other: Self, length: u8) -> bool {
        let records = (1 << (4 * length as u32)) - 1;
        (self.end() >= length) & (other.end() >= length) & ((self.0 ^ other.0) & records == 0)
    }
    /// Returns true if all record ids are below `ids` and all epochs below `epochs`.
    pub(super) const fn has_records_below(self, ids: u8, epochs: u8) -> bool {
        // In each record's four bits, a sum reaches the third bit if the value is too large.
        let ids = (self.0 >> 2 & 0x3333) + 0x1111 * ROOM.saturating_sub(ids) as u32;
        let epochs = (self.0 & 0x3333) + 0x1111 * ROOM.saturating_sub(epochs) as u32;
        (ids | epochs) & 0x4444 & ((1 << (4 * self.end() as u32)) - 1) == 0
    }
    /// Returns true if the log fits its field and all bits beyond its end are zero.
    #[must_use]
    pub const fn is_clean(self) -> bool {
        self.end() <= ROOM && self.truncated(self.end()).0 == self.0
    }
}

/// A leader and an ISR in one byte, for the quorum or a request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
struct Packed(u8);

impl Packed {
    fn new(leader: Option<Id>, isr: Ids) -> Self {
        Self(stored(leader.map(|id| id.0)) << 4 | isr.0)
    }
    fn leader(self) -> Option<Id> {
        some(self.0 >> 4).map(Id)
    }
    const fn isr(self) -> Ids {
        Ids(self.0 & 0xf)
    }
}

/// A `LeaderAndIsr` request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Request {
    /// The leader epoch that the request starts.
    pub epoch: u8,
    /// The new leader, or `None` if the partition has no leader.
    pub leader: Option<Id>,
    /// The ISR at the start of the epoch.
    pub isr: Ids,
}

/// A state of `KafkaReplication`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct State {
    replicas: [Replica; ROOM as usize],
    requests: [Packed; ROOM as usize],
    quorum: Packed,
    /// The quorum's leader epoch plus one, or 0 before the first epoch.
    quorum_epoch: u8,
    /// The id of the next record to be written.
    pub next_record: u8,
    /// The leader epoch that the controller assigns next.
    pub next_epoch: u8,
}

#[deny(unused_variables)]
impl Hash for State {
    #[inline]
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let Self { replicas, requests, quorum, quorum_epoch, next_record, next_epoch } = *self;
        let [first, second, third, fourth] = replicas.map(|replica| u64::from(replica.0));
        hasher.write_u64(first | second << 32);
        hasher.write_u64(third | fourth << 32);
        let requests = u32::from_le_bytes(requests.map(|request| request.0));
        let rest = u32::from_le_bytes([quorum.0, quorum_epoch, next_record, next_epoch]);
        hasher.write_u64(u64::from(requests) | u64::from(rest) << 32);
    }
}

impl State {
    /// `Init`: all logs are empty, there is no leader, and all replicas are in the ISR.
    #[must_use]
    pub fn initial(replicas: u8) -> Self {
        Self {
            replicas: [Replica::default(); ROOM as usize],
            requests: [Packed::default(); ROOM as usize],
            quorum: Packed::new(None, Ids::first(replicas)),
            quorum_epoch: 0,
            next_record: 0,
            next_epoch: 0,
        }
    }
    /// Returns the state of one replica.
    #[must_use]
    pub const fn replica(&self, id: Id) -> Replica {
        self.replicas[(id.0 % ROOM) as usize]
    }
    /// Returns the state with one replica replaced.
    pub(crate) const fn with_replica(mut self, id: Id, replica: Replica) -> Self {
        // A store at a computed index would stall the copy that follows it.
        let mut at = 0;
        while at < ROOM {
            self.replicas[at as usize] = if at == id.0 % ROOM { replica } else { self.replicas[at as usize] };
            at += 1;
        }
        self
    }
    /// Returns the true leader, which the quorum stores.
    #[must_use]
    pub fn quorum_leader(&self) -> Option<Id> {
        self.quorum.leader()
    }
    /// Returns the true ISR, which the quorum stores.
    #[must_use]
    pub const fn quorum_isr(&self) -> Ids {
        self.quorum.isr()
    }
    /// Returns the true leader epoch, which the quorum stores. `None` before the first epoch.
    #[must_use]
    pub const fn quorum_epoch(&self) -> Option<u8> {
        some(self.quorum_epoch)
    }
    /// Returns the state with a new ISR in the quorum. The leader and epoch do not change.
    pub(crate) fn with_quorum_isr(mut self, isr: Ids) -> Self {
        self.quorum = Packed::new(self.quorum.leader(), isr);
        self
    }
    /// Returns the `LeaderAndIsr` request of `epoch`, or `None` if that epoch has not started.
    #[must_use]
    pub fn request(&self, epoch: u8) -> Option<Request> {
        if epoch >= self.next_epoch {
            return None;
        }
        let packed = self.requests.get(usize::from(epoch))?;
        Some(Request { epoch, leader: packed.leader(), isr: packed.isr() })
    }
    /// Iterates over all `LeaderAndIsr` requests so far, in epoch order.
    pub fn requests(&self) -> impl Iterator<Item = Request> + '_ {
        (0..self.next_epoch).filter_map(|epoch| self.request(epoch))
    }
    /// Starts a new leader epoch: stores the leader and ISR in the quorum, and adds the `LeaderAndIsr` request.
    #[must_use]
    pub fn decided(mut self, leader: Option<Id>, isr: Ids) -> Self {
        self.quorum = Packed::new(leader, isr);
        if let Some(request) = self.requests.get_mut(usize::from(self.next_epoch)) {
            *request = self.quorum;
        }
        self.next_epoch += 1;
        self.quorum_epoch = self.next_epoch;
        self
    }
}
