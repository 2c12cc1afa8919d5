//! Hashes that pack many small fields into a few writes, because every generated state is hashed.
//!
//! A field that is missing here makes a search by fingerprint merge different states.

use std::hash::{Hash, Hasher};

use crate::broker::Broker;
use crate::client::Client;
use crate::cluster::Cluster;
use crate::message::{Position, Spec};

impl Hash for Cluster {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        for broker in &self.all {
            broker.hash(hasher);
        }
        // Pack the leader of each epoch into three bits.
        for leaders in &self.leaders {
            let packed = leaders.iter().fold(0_u32, |packed, leader| packed << 3 | u32::from(*leader & 7));
            hasher.write_u32(packed);
        }
        let flags = self.topic | u8::from(self.unclean) << 1 | self.ended << 2;
        let [clean, unclean, told] = self.spent;
        let [followed, of_b, of_c] = self.followed;
        let [appended, by_b, by_c] = self.appended;
        assert!(followed | of_b < 8 && appended | by_b < 16, "the counters fit their bits");
        hasher.write(&[
            flags,
            self.alone,
            clean | unclean << 4,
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
        hasher.write_u64(self.log.word());
        let mut image = [0; 10];
        image[..7].copy_from_slice(&self.epochs.image());
        image[7] = self.high.cast_unsigned();
        image[8] = self.leader_epoch.cast_unsigned();
        image[9] = u8::from(self.leads) | u8::from(self.alone) << 1 | self.topic << 2;
        hasher.write(&image);
    }
}

impl Hash for Client {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let byte = i8::cast_unsigned;
        let at = |position: &Position| {
            [byte(position.offset), byte(position.epoch), position.leader, byte(position.leader_epoch)]
        };
        hasher.write_u64(self.view.word());
        hasher.write_u64(self.kept.word());
        hasher.write_u64(self.seen.word());
        hasher.write(&at(&self.position));
        let flags = self.state as u8
            | u8::from(self.waits) << 2
            | u8::from(self.idle) << 3
            | u8::from(self.closest) << 4
            | self.topic << 5
            | u8::from(self.warned) << 6;
        let strategy = match self.strategy {
            Spec::Earliest => 0x80,
            Spec::Latest => 0x81,
            Spec::At(time) => byte(time),
        };
        let [a, b, c] = self.connections;
        hasher.write(&[
            flags,
            strategy,
            self.known.topic,
            byte(self.known.epoch),
            self.known.leader,
            byte(self.last_seen),
            self.preferred,
            a | b << 4,
            c,
            self.fetching | self.asking << 4,
            byte(self.found),
            byte(self.committed.0),
            byte(self.committed.1),
            self.committed.2,
            self.heard.0,
            byte(self.heard.1),
            byte(self.base),
        ]);
        hasher.write(&self.spent);
        hasher.write(&self.counts);
        hasher.write(&self.history.image());
        hasher.write(&self.stored.image());
        hasher.write_u16(self.faults);
        self.thrown.hash(hasher);
    }
}
