//! Hashes that pack many small fields into a few writes, because every generated state is hashed.
//!
//! A search by fingerprint would merge states that differ only in a field that is not hashed. So each function names all
//! fields of its type, and a new field does not compile until it is hashed.

#![deny(unused_variables)]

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
        let Self { now, ref log, spent, unclean, beyond, last_lost } = *self;
        hasher.write(&now.image());
        for image in log {
            hasher.write(&image.image());
        }
        let ghosts = u8::from(unclean) | u8::from(beyond) << 1 | last_lost << 2;
        // Hashing the number of records separates them from the bytes that follow.
        let length = u8::try_from(log.len()).unwrap_or(u8::MAX);
        hasher.write(&spent);
        hasher.write_u16(u16::from_le_bytes([ghosts, length]));
    }
}

impl Hash for Actors {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let Self { ref all, count, ref controller } = *self;
        all[..usize::from(count)].iter().for_each(|broker| broker.hash(hasher));
        controller.hash(hasher);
    }
}

impl Hash for Broker {
    #[allow(clippy::too_many_lines, reason = "it names each field twice")]
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let Self {
            ref log,
            ref epochs,
            checkpoint,
            clean,
            unverified,
            ref future,
            up,
            high,
            broker_epoch,
            index,
            image_epoch,
            inactive,
            fenced,
            broker_epochs,
            role,
            leader,
            leader_epoch,
            partition_epoch,
            epoch_start,
            isr,
            pending,
            in_flight,
            ref remotes,
            ref parked,
            waiting,
            fetches,
            connection,
            request,
            entry,
            outstanding,
            round,
            written,
            crashes,
            lags,
            committed,
            acked,
            wrong,
            lost,
        } = *self;
        assert!(crashes | lags | round | future.outages < 16, "the counters fit four bits");
        let mut image = [0_u8; 128];
        let mut at = 0;
        let mut put = |bytes: &[u8]| {
            image[at..at + bytes.len()].copy_from_slice(bytes);
            at += bytes.len();
        };
        put(&log.image());
        put(&epochs.image());
        put(&[
            checkpoint.cast_unsigned(),
            u8::from(up) | u8::from(in_flight) << 1 | u8::from(lost) << 2 | (role as u8) << 3 | u8::from(clean) << 6,
            high.cast_unsigned(),
            broker_epoch,
            index,
            image_epoch.cast_unsigned(),
            inactive,
            fenced,
            leader,
            leader_epoch.cast_unsigned(),
            partition_epoch.cast_unsigned(),
            epoch_start.cast_unsigned(),
            isr | pending << 4,
            waiting,
            round,
            written,
            crashes | lags << 4,
            acked,
            wrong,
        ]);
        put(&broker_epochs);
        put(&outstanding);
        for remote in remotes {
            let Remote { end, caught_up, end_at_fetch, broker_epoch } = *remote;
            put(&[end.cast_unsigned(), u8::from(caught_up) << 7 | broker_epoch, end_at_fetch.cast_unsigned()]);
        }
        let Entry { phase, offset, last, epoch, delayed, rounds } = entry;
        put(&[
            phase as u8 | u8::from(delayed) << 4,
            offset.cast_unsigned(),
            last.cast_unsigned(),
            epoch.cast_unsigned(),
            rounds,
        ]);
        for Parked { from, sent } in parked {
            let Sent { round, epoch, offset, last } = *sent;
            put(&[*from | round << 4, epoch.cast_unsigned(), offset.cast_unsigned(), last.cast_unsigned()]);
        }
        put(&committed.map(Record::byte));
        let Future { disk, ref log, ref epochs, high, truncating, fallback, moves, outages, fetched } = *future;
        put(&log.image());
        put(&epochs.image());
        put(&[
            disk as u8 | u8::from(truncating) << 2 | u8::from(fetched.is_some()) << 3,
            high.cast_unsigned(),
            fallback.cast_unsigned(),
            moves | outages << 4,
        ]);
        put(&[connection, u8::from(request.is_some() || !fetches.is_empty()) | (unverified + 1).cast_unsigned() << 1]);
        hasher.write(&image);
        if request.is_some() || !fetches.is_empty() {
            (&request, &fetches).hash(hasher);
        }
        if let Some(fetch) = fetched {
            fetch.hash(hasher);
        }
    }
}

impl Image {
    /// Returns the fields as bytes, for hashing.
    #[must_use]
    pub fn image(&self) -> [u8; 16] {
        let Self {
            index,
            leader,
            epoch,
            partition_epoch,
            isr,
            elr,
            last_leader,
            recovering,
            fenced,
            shutting,
            broker_epochs,
        } = *self;
        let [a, b, c, d] = broker_epochs;
        [
            index,
            leader,
            epoch.cast_unsigned(),
            partition_epoch.cast_unsigned(),
            isr,
            elr,
            last_leader,
            u8::from(recovering),
            fenced,
            shutting,
            a,
            b,
            c,
            d,
            0,
            0,
        ]
    }
}
