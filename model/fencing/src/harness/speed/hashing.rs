//! Hashes that pack many small fields into a few writes, because every generated state is hashed.
//!
//! A search by fingerprint would merge states that differ only in a field that is not hashed. So each function names all
//! fields of its type, and a new field does not compile until it is hashed.

#![deny(unused_variables)]

use std::hash::{Hash, Hasher};

use fencepost_terms::KafkaError;

use crate::actors::Actors;
use crate::assignor::Assignor;
use crate::consumer::{Consumer, Life};
use crate::coordinator::{Coordinator, Member, Run};
use crate::fail_over::MISSING;
use crate::message::{Commit, Fetch, Heartbeat, Msg};
use crate::producer::Producer;
use fencepost_engine::parts::partitions::Partitions;

impl Hash for Actors {
    /// Skips `topics`, which is the same in every state.
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let Self { broker, consumers, assignor, producer, topics: _ } = self;
        broker.hash(hasher);
        for consumer in consumers.iter().filter(|consumer| consumer.life != Life::Unused) {
            consumer.hash(hasher);
        }
        assignor.hash(hasher);
        producer.hash(hasher);
    }
}

impl Hash for Coordinator {
    /// Packs the state into seven 64-bit words, and adds the assignor's run if there is one.
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let Self {
            ref members,
            group_epoch,
            assignment_epoch,
            target,
            script,
            script_version,
            noted_version,
            interval_runs,
            run,
            other,
            forgotten,
            committed,
            staged,
            newer,
            fetched,
            acknowledged,
            sessions,
            rebalances,
            fail_overs,
        } = *self;
        assert!(group_epoch < MISSING && script_version < 8, "the epochs fit their bits");
        for member in members {
            hasher.write_u64(member.word());
        }
        let low = |value: i8| value.to_le_bytes()[0];
        let pair = |a: Partitions, b: Partitions| a.0 | b.0 << 4;
        let flags =
            u8::from(interval_runs) | u8::from(other) << 1 | u8::from(run.is_active()) << 2 | script_version << 3;
        hasher.write_u64(u64::from_le_bytes([
            low(group_epoch) | noted_version << 5,
            low(assignment_epoch),
            pair(target[0], target[1]),
            pair(target[2], target[3]),
            pair(script[0], script[1]),
            pair(script[2], script[3]),
            flags,
            pair(forgotten, newer),
        ]));
        let [a, b, c, d] = committed;
        let [e, f, g, h] = staged;
        hasher.write_u64(u64::from_le_bytes([a, b, c, d, e, f, g, h]));
        let [a, b, c, d] = acknowledged;
        hasher.write_u64(u64::from_le_bytes([a, b, c, d, fetched.0, sessions, rebalances, fail_overs]));
        if run.is_active() {
            let Run { epoch, target: [a, b, c, d] } = run;
            hasher.write_u32(u32::from_le_bytes([low(epoch), pair(a, b), pair(c, d), 0]));
        }
    }
}

impl Member {
    fn word(&self) -> u64 {
        let Self { epoch, previous, phase, assigned, pending, since, mark, topics, instance, armed, heard, timed } =
            *self;
        let low = |value: i8| value.to_le_bytes()[0];
        let [a, b, c, d] = since.map(low);
        let flags =
            phase as u8 | topics << 2 | u8::from(heard) << 4 | u8::from(timed) << 5 | u8::from(instance != 0) << 6;
        u64::from_le_bytes([
            low(epoch),
            low(previous),
            flags,
            assigned.0 | pending.0 << 4,
            a | b << 4,
            c | d << 4,
            low(mark),
            low(armed),
        ])
    }
}

impl Hash for Consumer {
    /// Writes one 64-bit word, and a second only if a rarely used field is set.
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let Self {
            slot,
            life,
            epoch,
            waiting,
            seq,
            owned,
            wanted,
            unreported,
            full,
            topics,
            resubscribed,
            positions,
            open,
            sent,
            refused,
            transaction,
            grip,
            commits,
            transactions,
            commit_give_ups,
            leaves,
            returns,
            restarts,
            subscriptions,
            fetches,
        } = *self;
        let flags = u8::from(waiting)
            | u8::from(unreported) << 1
            | u8::from(full) << 2
            | u8::from(resubscribed) << 3
            | u8::from(transaction) << 4
            | topics << 5;
        let rare = u64::from_le_bytes([
            commit_give_ups | transactions << 4,
            leaves | returns << 4,
            restarts | subscriptions << 4,
            fetches,
            positions.0,
            open,
            sent.0 | u8::from(refused) << 4,
            grip,
        ]);
        hasher.write_u64(u64::from_le_bytes([
            slot | u8::from(rare != 0) << 7,
            life as u8,
            epoch.to_le_bytes()[0],
            seq,
            owned.0,
            wanted.0,
            flags,
            commits,
        ]));
        if rare != 0 {
            hasher.write_u64(rare);
        }
    }
}

impl Hash for Producer {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let Self { stage, id } = *self;
        hasher.write_u16(u16::from(stage as u8) << 8 | u16::from(id));
    }
}

impl Hash for Assignor {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let Self { target, moves } = *self;
        hasher.write_u32(u32::from(target) << 8 | u32::from(moves));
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
        let Self { slot, epoch, partitions, id, grip } = self;
        u64::from(slot) | bits(epoch) << 8 | u64::from(partitions.0) << 16 | u64::from(id) << 24 | u64::from(grip) << 32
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
