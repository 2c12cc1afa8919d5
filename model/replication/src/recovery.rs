//! Broker crashes and log recovery (`docs/protocols/replication.md` 1.9).
//!
//! See Kafka's `LogManager`, `LogLoader` and `LeaderEpochFileCache`.

use super::broker::{Broker, Handler};
use super::controller::{Image, NOBODY};
use super::labels::Label;
use super::log::{MAX_BROKERS, Offset, UNDEFINED};
use super::message::{Damage, Msg};
use super::replica_state::{Entry, Parked, Remote, Role};
use super::split_fetch::ReadFetches;

impl Broker {
    /// True for a follower that can restart within its session. It keeps its broker epoch, which is all that tells the
    /// response to an earlier process's proposal apart, so none may be in flight.
    pub(super) fn can_restart_unnoticed(&self) -> bool {
        self.role == Role::Follower && !self.in_flight
    }
}

impl Handler<'_> {
    /// A follower crashes, recovers and loads the same metadata again. The controller sees nothing, so the follower stays
    /// in the ISR. KIP-101's first scenario assumes this, whereas a broker today registers again.
    pub(crate) fn restart_unnoticed(&mut self) {
        let Broker { index, leader, leader_epoch, partition_epoch, fenced, inactive, broker_epochs, .. } = *self.broker;
        self.crash();
        self.recover(self.broker.log.end, None);
        // A follower does not read the ISR.
        self.apply(&Image {
            index,
            leader,
            epoch: leader_epoch,
            partition_epoch,
            isr: 0,
            elr: 0,
            last_leader: NOBODY,
            recovering: false,
            fenced,
            shutting: inactive & !fenced,
            broker_epochs,
        });
    }

    /// Stops the broker and clears its volatile state.
    pub(crate) fn crash(&mut self) {
        let broker = &mut *self.broker;
        *broker = Broker {
            up: false,
            unverified: UNDEFINED,
            high: 0,
            index: 0,
            image_epoch: UNDEFINED,
            inactive: 0,
            fenced: 0,
            broker_epochs: [0; MAX_BROKERS],
            role: Role::None,
            leader: NOBODY,
            leader_epoch: UNDEFINED,
            partition_epoch: UNDEFINED,
            epoch_start: UNDEFINED,
            isr: 0,
            pending: 0,
            in_flight: false,
            remotes: [Remote::UNKNOWN; MAX_BROKERS],
            parked: [Parked::NONE; MAX_BROKERS],
            waiting: 0,
            fetches: ReadFetches::default(),
            request: None,
            entry: Entry::IDLE,
            outstanding: [0; MAX_BROKERS],
            round: broker.round + 1,
            crashes: broker.crashes + 1,
            ..*broker
        };
    }

    /// Stops the broker cleanly, which checkpoints its high watermark.
    pub(crate) fn stop(&mut self) {
        let high = self.broker.high;
        self.crash();
        (self.broker.clean, self.broker.checkpoint) = (true, high);
    }

    /// Restarts the broker from its disk and registers it. Records at and after `keep` were lost in the crash.
    pub(crate) fn start(&mut self, keep: Offset, damage: Option<Damage>) {
        let is_clean =
            self.setting.bounds.clean_starts && self.broker.clean && keep >= self.broker.log.end && damage.is_none();
        self.recover(keep, damage);
        self.broker.broker_epoch += 1;
        self.send(self.controller(), Msg::register(self.broker.broker_epoch, is_clean));
    }

    fn recover(&mut self, keep: Offset, damage: Option<Damage>) {
        self.mark(Label::Restarted);
        let broker = &mut *self.broker;
        broker.up = true;
        let lost = broker.log.iter().any(|(offset, _)| offset >= keep);
        // A log that is shorter than it was when it was closed gets recovered as after a crash.
        broker.clean &= !broker.log.cut(keep);
        broker.log.close_hole_at_end();
        match damage {
            None => {}
            Some(Damage::Empty) => broker.epochs.clear(),
            Some(Damage::WithoutNewest) => broker.epochs.remove(broker.epochs.latest()),
            Some(Damage::WithoutOldest) => broker.epochs.remove(broker.epochs.oldest()),
        }
        let keeps_epochs = !self.setting.is_old_format(self.me);
        if !broker.clean && keeps_epochs {
            // Recovery after a crash rereads the segments, and restores any epochs above the latest cached one.
            let Broker { log, epochs, .. } = broker;
            for (offset, record) in log.iter().filter(|(_, record)| record.epoch() >= 0) {
                if record.epoch() > epochs.latest() {
                    epochs.assign(record.epoch(), offset, &mut self.effect.labels);
                    self.effect.labels.mark(Label::RestartRebuilds);
                }
            }
        }
        let broker = &mut *self.broker;
        // Kafka trims the cache after recovery, so an entry at the log end hides the older epochs of the records.
        let before = broker.epochs;
        broker.epochs.truncate_from_end(broker.log.end);
        let trimmed = before != broker.epochs;
        broker.high = broker.checkpoint.clamp(broker.log.start, broker.log.end);
        // Kafka starts at the recovery point or the high watermark, whichever is higher. The model flushes nothing.
        if self.setting.rules(self.me).refetches_tail && !broker.clean && broker.high < broker.log.end {
            broker.unverified = broker.high;
        }
        broker.clean = false;
        if lost {
            self.mark(Label::Lost);
        }
        if trimmed {
            self.mark(Label::RestartTrims);
        }
        if self.broker.high > 0 {
            self.mark(Label::HighLoaded);
        }
    }
}
