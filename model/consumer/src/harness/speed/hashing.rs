//! Hashes that pack many small fields into a few writes, because every generated state is hashed.
//!
//! A search by fingerprint would merge states that differ only in a field that is not hashed. So each function names all
//! fields of its type, and a new field does not compile until it is hashed.

#![deny(unused_variables)]

use std::hash::{Hash, Hasher};

use crate::broker::Broker;
use crate::client::Client;
use crate::cluster::Cluster;
use crate::message::{Heard, Position, Spec};

impl Hash for Cluster {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let Self { ref all, ref leaders, alone, topic, unclean, ended, spent, followed, appended } = *self;
        for broker in all {
            broker.hash(hasher);
        }
        // Pack the leader of each epoch into three bits.
        for leaders in leaders {
            let packed = leaders.iter().fold(0_u32, |packed, leader| packed << 3 | u32::from(*leader & 7));
            hasher.write_u32(packed);
        }
        let flags = topic | u8::from(unclean) << 1 | ended << 2;
        let [clean_spent, unclean_spent, told] = spent;
        let [followed, of_b, of_c] = followed;
        let [appended, by_b, by_c] = appended;
        assert!(followed | of_b < 8 && appended | by_b < 16, "the counters fit their bits");
        hasher.write(&[
            flags,
            alone,
            clean_spent | unclean_spent << 4,
            told,
            followed | of_b << 3,
            of_c,
            appended | by_b << 4,
            by_c,
        ]);
    }
}

impl Hash for Broker {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let Self { log, epochs, high, leader_epoch, leads, alone, topic } = *self;
        hasher.write_u64(log.word());
        let mut image = [0; 10];
        image[..7].copy_from_slice(&epochs.image());
        image[7] = high.cast_unsigned();
        image[8] = leader_epoch.cast_unsigned();
        image[9] = u8::from(leads) | u8::from(alone) << 1 | topic << 2;
        hasher.write(&image);
    }
}

impl Hash for Client {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let Self {
            state,
            position,
            topic,
            strategy,
            known,
            last_seen,
            preferred,
            connections,
            fetching,
            asking,
            waits,
            thrown,
            idle,
            closest,
            history,
            found,
            committed,
            stored,
            spent,
            view,
            kept,
            seen,
            heard,
            counts,
            warned,
            base,
            faults,
        } = *self;
        let Position { offset, epoch, leader, leader_epoch } = position;
        let Heard { topic: known_topic, epoch: known_epoch, leader: known_leader } = known;
        let byte = i8::cast_unsigned;
        hasher.write_u64(view.word());
        hasher.write_u64(kept.word());
        hasher.write_u64(seen.word());
        hasher.write(&[byte(offset), byte(epoch), leader, byte(leader_epoch)]);
        let flags = state as u8
            | u8::from(waits) << 2
            | u8::from(idle) << 3
            | u8::from(closest) << 4
            | topic << 5
            | u8::from(warned) << 6;
        let strategy = match strategy {
            Spec::Earliest => 0x80,
            Spec::Latest => 0x81,
            Spec::At(time) => byte(time),
        };
        let [a, b, c] = connections;
        hasher.write(&[
            flags,
            strategy,
            known_topic,
            byte(known_epoch),
            known_leader,
            byte(last_seen),
            preferred,
            a | b << 4,
            c,
            fetching | asking << 4,
            byte(found),
            byte(committed.0),
            byte(committed.1),
            committed.2,
            heard.0,
            byte(heard.1),
            byte(base),
        ]);
        hasher.write(&spent);
        hasher.write(&counts);
        hasher.write(&history.image());
        hasher.write(&stored.image());
        hasher.write_u16(faults);
        thrown.hash(hasher);
    }
}
