//! Hashes that pack many small fields into a few writes, because every generated state is hashed.
//!
//! A field that is missing here makes a search by fingerprint merge different states.

use std::hash::{Hash, Hasher};

use crate::actors::Actors;
use crate::broker::Broker;
use crate::controller::{Controller, Image};
use crate::future_replica::Future;
use crate::log::Record;
use crate::message::Sent;
use crate::replica_state::{Entry, Parked, Remote};

impl Hash for Controller {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        hasher.write(&self.now.image());
        for image in &self.log {
            hasher.write(&image.image());
        }
        let ghosts = u8::from(self.unclean) | u8::from(self.beyond) << 1 | self.last_lost << 2;
        // Hashing the number of records separates them from the bytes that follow.
        let length = u8::try_from(self.log.len()).unwrap_or(u8::MAX);
        hasher.write(&self.spent);
        hasher.write_u16(u16::from_le_bytes([ghosts, length]));
    }
}

impl Hash for Actors {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.brokers().iter().for_each(|broker| broker.hash(hasher));
        self.controller.hash(hasher);
    }
}

impl Hash for Broker {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        assert!(self.crashes | self.lags | self.round | self.future.outages < 16, "the counters fit four bits");
        let mut image = [0_u8; 128];
        let mut at = 0;
        let mut put = |bytes: &[u8]| {
            image[at..at + bytes.len()].copy_from_slice(bytes);
            at += bytes.len();
        };
        put(&self.log.image());
        put(&self.epochs.image());
        put(&[
            self.checkpoint.cast_unsigned(),
            u8::from(self.up)
                | u8::from(self.in_flight) << 1
                | u8::from(self.lost) << 2
                | (self.role as u8) << 3
                | u8::from(self.clean) << 6,
            self.high.cast_unsigned(),
            self.broker_epoch,
            self.index,
            self.image_epoch.cast_unsigned(),
            self.inactive,
            self.fenced,
            self.leader,
            self.leader_epoch.cast_unsigned(),
            self.partition_epoch.cast_unsigned(),
            self.epoch_start.cast_unsigned(),
            self.isr | self.pending << 4,
            self.waiting,
            self.round,
            self.written,
            self.crashes | self.lags << 4,
            self.acked,
            self.wrong,
        ]);
        put(&self.broker_epochs);
        put(&self.outstanding);
        for remote in &self.remotes {
            let Remote { end, caught_up, end_at_fetch, broker_epoch } = *remote;
            put(&[end.cast_unsigned(), u8::from(caught_up) << 7 | broker_epoch, end_at_fetch.cast_unsigned()]);
        }
        let Entry { phase, offset, last, epoch, delayed, rounds } = self.entry;
        put(&[
            phase as u8 | u8::from(delayed) << 4,
            offset.cast_unsigned(),
            last.cast_unsigned(),
            epoch.cast_unsigned(),
            rounds,
        ]);
        for Parked { from, sent } in &self.parked {
            let Sent { round, epoch, offset, last } = *sent;
            put(&[*from | round << 4, epoch.cast_unsigned(), offset.cast_unsigned(), last.cast_unsigned()]);
        }
        put(&self.committed.map(Record::byte));
        put(&self.future.log.image());
        put(&self.future.epochs.image());
        put(&self.future.image());
        put(&[self.connection, u8::from(self.request.is_some() || !self.fetches.is_empty())]);
        hasher.write(&image);
        if self.request.is_some() || !self.fetches.is_empty() {
            (&self.request, &self.fetches).hash(hasher);
        }
    }
}

impl Image {
    /// Returns the fields as bytes, for hashing.
    #[must_use]
    pub fn image(&self) -> [u8; 16] {
        let [a, b, c, d] = self.broker_epochs;
        [
            self.index,
            self.leader,
            self.epoch.cast_unsigned(),
            self.partition_epoch.cast_unsigned(),
            self.isr,
            self.elr,
            self.last_leader,
            u8::from(self.recovering),
            self.fenced,
            self.shutting,
            a,
            b,
            c,
            d,
            0,
            0,
        ]
    }
}

impl Future {
    /// Returns the fields other than `log` and `epochs` as bytes, for hashing.
    #[must_use]
    pub fn image(&self) -> [u8; 4] {
        [
            self.disk as u8 | u8::from(self.truncating) << 2,
            self.high.cast_unsigned(),
            self.fallback.cast_unsigned(),
            self.moves | self.outages << 4,
        ]
    }
}
