//! Hashes that pack many small fields into a few writes, because every generated state is hashed.
//!
//! A field that is missing here makes a search by fingerprint merge different states.

use std::hash::{Hash, Hasher};

use fencepost_fixtures::KafkaError;

use crate::actors::Actors;
use crate::assignor::Assignor;
use crate::consumer::{Consumer, Life};
use crate::coordinator::{Coordinator, Member};
use crate::fail_over::MISSING;
use crate::message::{Commit, Fetch, Heartbeat, Msg};
use crate::producer::Producer;
use fencepost_engine::parts::partitions::Partitions;

impl Hash for Actors {
    /// Skips `topics`, which is the same in every state.
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.broker.hash(hasher);
        for consumer in self.consumers.iter().filter(|consumer| consumer.life != Life::Unused) {
            consumer.hash(hasher);
        }
        self.assignor.hash(hasher);
        self.producer.hash(hasher);
    }
}

impl Hash for Coordinator {
    /// Packs the state into seven 64-bit words.
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        assert!(self.group_epoch < MISSING && self.script_version < 8, "the epochs fit their bits");
        for member in &self.members {
            hasher.write_u64(member.word());
        }
        let low = |value: i8| value.to_le_bytes()[0];
        let pair = |a: Partitions, b: Partitions| a.0 | b.0 << 4;
        let flags = u8::from(self.interval_runs) | u8::from(self.other) << 1 | self.script_version << 3;
        hasher.write_u64(u64::from_le_bytes([
            low(self.group_epoch) | self.noted_version << 5,
            low(self.assignment_epoch),
            pair(self.target[0], self.target[1]),
            pair(self.target[2], self.target[3]),
            pair(self.script[0], self.script[1]),
            pair(self.script[2], self.script[3]),
            flags,
            pair(self.forgotten, self.newer),
        ]));
        let [a, b, c, d] = self.committed;
        let [e, f, g, h] = self.staged;
        hasher.write_u64(u64::from_le_bytes([a, b, c, d, e, f, g, h]));
        let [a, b, c, d] = self.acknowledged;
        hasher.write_u64(u64::from_le_bytes([
            a,
            b,
            c,
            d,
            self.fetched.0,
            self.sessions,
            self.rebalances,
            self.fail_overs,
        ]));
    }
}

impl Member {
    fn word(&self) -> u64 {
        let low = |value: i8| value.to_le_bytes()[0];
        let [a, b, c, d] = self.since.map(low);
        let flags = self.phase as u8
            | self.topics << 2
            | u8::from(self.heard) << 4
            | u8::from(self.timed) << 5
            | u8::from(self.instance != 0) << 6;
        u64::from_le_bytes([
            low(self.epoch),
            low(self.previous),
            flags,
            self.assigned.0 | self.pending.0 << 4,
            a | b << 4,
            c | d << 4,
            low(self.mark),
            low(self.armed),
        ])
    }
}

impl Hash for Consumer {
    /// Writes one 64-bit word, and a second only if a rarely used field is set.
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let flags = u8::from(self.waiting)
            | u8::from(self.unreported) << 1
            | u8::from(self.full) << 2
            | u8::from(self.resubscribed) << 3
            | u8::from(self.transaction) << 4
            | self.topics << 5;
        let rare = u64::from_le_bytes([
            self.commit_give_ups | self.transactions << 4,
            self.leaves | self.returns << 4,
            self.restarts | self.subscriptions << 4,
            self.fetches,
            self.positions.0,
            self.open,
            self.sent.0 | u8::from(self.refused) << 4,
            self.grip,
        ]);
        hasher.write_u64(u64::from_le_bytes([
            self.slot | u8::from(rare != 0) << 7,
            self.life as u8,
            self.epoch.to_le_bytes()[0],
            self.seq,
            self.owned.0,
            self.wanted.0,
            flags,
            self.commits,
        ]));
        if rare != 0 {
            hasher.write_u64(rare);
        }
    }
}

impl Hash for Producer {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        hasher.write_u16(u16::from(self.stage as u8) << 8 | u16::from(self.id));
    }
}

impl Hash for Assignor {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        hasher.write_u32(u32::from(self.target) << 8 | u32::from(self.moves));
    }
}

impl Hash for Msg {
    /// Packs a message into one 64-bit word.
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let (kind, word) = match *self {
            Self::Heartbeat(Heartbeat { slot, seq, epoch, owned, topics, full }) => (
                0,
                u64::from(slot)
                    | u64::from(seq) << 8
                    | bits(epoch) << 16
                    | optional(owned) << 24
                    | u64::from(topics.unwrap_or(0xff)) << 32
                    | u64::from(full) << 40,
            ),
            Self::HeartbeatAnswer { seq, epoch, assigned } => {
                (1, u64::from(seq) | bits(epoch) << 8 | optional(assigned) << 16)
            }
            Self::HeartbeatRefusal { seq, error } => (2, u64::from(seq) | (error as u64) << 8),
            Self::Commit(commit) => (3, commit.word()),
            Self::CommitAnswer { id, error } => (4, u64::from(id) | reason(error) << 8),
            Self::Target(target) => (5, u64::from(target)),
            Self::Leave { slot, epoch } => (6, u64::from(slot) | bits(epoch) << 8),
            Self::Fetch(Fetch { slot, epoch, partition, stable }) => {
                (7, u64::from(slot) | bits(epoch) << 8 | u64::from(partition) << 16 | u64::from(stable) << 24)
            }
            Self::FetchAnswer { partition, id, error } => {
                (8, u64::from(partition) | u64::from(id) << 8 | reason(error) << 16)
            }
            Self::Hand(commit) => (9, commit.word()),
            Self::TxnCommit(commit) => (10, commit.word()),
            Self::TxnAnswer { id, error } => (11, u64::from(id) | reason(error) << 8),
            Self::EndTransaction { commit } => (12, u64::from(commit)),
            Self::TransactionEnded { commit } => (13, u64::from(commit)),
            Self::Handed { id, committed } => (14, u64::from(id) | u64::from(committed) << 8),
        };
        hasher.write_u64(word | kind << 56);
    }
}

impl Commit {
    fn word(self) -> u64 {
        u64::from(self.slot)
            | bits(self.epoch) << 8
            | u64::from(self.partitions.0) << 16
            | u64::from(self.id) << 24
            | u64::from(self.grip) << 32
    }
}

fn bits(value: i8) -> u64 {
    u64::from(value.to_le_bytes()[0])
}

fn optional(set: Option<Partitions>) -> u64 {
    set.map_or(0xff, |set| u64::from(set.0))
}

fn reason(error: Option<KafkaError>) -> u64 {
    error.map_or(0xff, |error| error as u64)
}
