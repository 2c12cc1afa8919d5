//! Hashes that pack many small fields into a few writes, because every generated state is hashed.
//!
//! A search by fingerprint would merge states that differ only in a field that is not hashed. So each function names all
//! fields of its type, and a new field does not compile until it is hashed.

#![deny(unused_variables)]

use std::hash::{Hash, Hasher};

use crate::actors::Actors;
use crate::batch::Batch;
use crate::broker::{Broker, World};
use crate::history::Truth;
use crate::log::{Entry, Log, Segment};
use crate::reader::{Reader, View};
use crate::round::Round;
use crate::snapshots::Snapshot;

impl Hash for Actors {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let Self { broker, other, reader } = self;
        broker.hash(hasher);
        if let Some(other) = other {
            other.hash(hasher);
        }
        let Reader { at, target, view } = *reader;
        let [a, b, c] = view.map(|View { offset, time }| [offset, time]);
        hasher.write_u64(u64::from_le_bytes([at, target, a[0], a[1], b[0], b[1], c[0], c[1]]));
    }
}

impl Hash for Broker {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let Self { log, round, clock, role, replicated, pairs, snapshots, has_failed, world, truth, wrong } = self;
        let World { epochs, rolls, cuts, policies, forgets, compacts, retention, elected, other, other_writes } =
            *world;
        let Truth { dead, ended, aborted, slack, raised } = *truth;
        log.hash(hasher);
        hasher.write_u64(word([rolls, cuts, policies, forgets, compacts.into(), retention, other, other_writes]));
        let shape = [pairs.len(), snapshots.len()].map(|length| length.to_le_bytes()[0]);
        let flags = u8::from(elected) | u8::from(round.is_some()) << 1 | u8::from(*has_failed) << 2;
        hasher.write_u64(word([*clock, *role as u8, *replicated, flags]) << 32 | word(epochs) << 16 | word(shape));
        hasher.write_u64(word(dead) << 40 | word(slack) << 16 | word(ended));
        hasher.write_u64(u64::from(raised) << 48 | u64::from(aborted) << 32 | u64::from(*wrong));
        Hash::hash_slice(pairs, hasher);
        for Snapshot { offset, producers } in snapshots {
            hasher.write_u8(*offset);
            for producer in producers {
                hasher.write_u64(word(producer.image()));
            }
        }
        if let Some(round) = round {
            let Round { now, from, bound, cleaned_to, map, next, first, tracker, clean_mtime } = *round;
            hasher.write_u64(word([now, from, bound, cleaned_to, next, first, clean_mtime]));
            hasher.write_u64(word(map));
            hasher.write_u64(word(tracker.image()));
        }
    }
}

impl Hash for Log {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let Self { batches, segments, aborted, producers, start, end, high, checkpoint, times } = self;
        let lengths = [batches.len(), segments.len(), aborted.len(), times.len()].map(|length| length.to_le_bytes()[0]);
        hasher.write_u64(word(lengths) << 32 | word([*start, *end, *high, *checkpoint]));
        Batch::hash_slice(batches, hasher);
        for Segment { base, mtime } in segments {
            hasher.write_u64(word([*base, *mtime]));
        }
        for Entry { last, first, producer } in aborted {
            hasher.write_u64(word([*last, *first, *producer]));
        }
        for producer in producers {
            hasher.write_u64(word(producer.image()));
        }
        for time in times {
            hasher.write_u8(*time);
        }
    }
}

/// Up to eight bytes as one word to hash.
#[inline]
fn word<const N: usize>(bytes: [u8; N]) -> u64 {
    const { assert!(N <= 8) };
    let mut padded = [0; 8];
    padded[..N].copy_from_slice(&bytes);
    u64::from_le_bytes(padded)
}

impl Hash for Batch {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        hasher.write_u64(u64::from_le_bytes(self.image()));
    }
}
