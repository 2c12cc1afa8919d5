//! Applies the controller's metadata to a broker (`docs/protocols/replication.md` 4.2).
//!
//! See Kafka's `TopicDelta`, `Partition#makeLeader` and `Partition#makeFollower`. A broker that applies several records
//! at once compares only the states before and after them, so it can miss a whole leader epoch.

use fencepost_terms::variants::{EpochMark, FollowerState, KnownRecord, RemoteState};

use super::broker::{Broker, Handler};
use super::controller::{Image, NOBODY, bit};
use super::labels::Label;
use super::log::{BROKERS, Epoch, MAX_BROKERS, UNDEFINED};
use super::mutant::Mutant;
use super::replica_state::{Entry, Phase, Remote, Role};

impl Handler<'_> {
    /// Applies all metadata records up to `image` in one step.
    pub(crate) fn apply(&mut self, image: &Image) {
        let broker = &mut *self.broker;
        broker.index = image.index;
        broker.inactive = image.fenced | image.shutting;
        broker.fenced = image.fenced;
        broker.broker_epochs = image.broker_epochs;
        let changed = broker.image_epoch != image.partition_epoch;
        broker.image_epoch = image.partition_epoch;
        if !changed {
            self.mark(Label::ApplyNothing);
        } else if image.partition_epoch < self.broker.partition_epoch
            && !self.setting.bugs.has(Mutant::OldMetadataApplied)
        {
            // An `AlterPartition` response has already given the broker a newer state.
            // Mutant: `OldMetadataApplied` returns to the older state.
            self.mark(Label::ApplyOld);
        } else if image.leader == self.me {
            self.make_leader(image);
        } else if self.broker.leads() && self.setting.bugs.has(Mutant::LeaderKeepsRole) {
            // Mutant: the broker goes on accepting writes, now in its successor's epoch.
            if image.epoch > self.broker.leader_epoch {
                self.renew_future();
            }
            (self.broker.leader_epoch, self.broker.partition_epoch) = (image.epoch, image.partition_epoch);
        } else {
            self.make_follower(image);
        }
        self.recheck_high();
    }

    /// Makes the broker the leader, or updates its leader state (`Partition#makeLeader`).
    fn make_leader(&mut self, image: &Image) {
        let led = self.broker.role == Role::Leader;
        let new_epoch = image.epoch > self.broker.leader_epoch;
        let known = led && image.partition_epoch == self.broker.partition_epoch && !new_epoch;
        if self.broker.pending != 0 && known && self.setting.rules(self.me).known_record == KnownRecord::KeepsProposal {
            // The broker already has this state from an `AlterPartition` response, and has made another proposal since.
            // The controller can still accept that proposal, so the high watermark must keep waiting for its members.
            self.mark(Label::LeadKeepsPending);
        } else {
            if self.broker.pending != 0 {
                self.mark(Label::LeadWithPending);
            }
            self.broker.pending = 0;
            self.broker.isr = image.isr;
        }
        self.broker.partition_epoch = image.partition_epoch;
        if new_epoch {
            let start = self.broker.log.end;
            self.broker.epoch_start = start;
            let rules = *self.setting.rules(self.me);
            // Caching the epoch before its first record lets the leader report where every earlier epoch ends.
            // Mutant: `EpochNotMarked` caches it only on the first append (KAFKA-7415).
            if rules.epoch_mark == EpochMark::Election && !self.setting.bugs.has(Mutant::EpochNotMarked) {
                self.cache_epoch(image.epoch, start);
            }
            // If the broker skipped an epoch, another broker may have led in it and made the followers truncate. Their
            // stored positions are then too high. Kafka 4.4 keeps them anyway (`docs/findings/lost-ack.md`).
            let keeps = led && self.keeps_positions(self.broker.leader_epoch, image.epoch);
            self.mark(if led { Label::LeadAgainSkipped } else { Label::LeadNewEpoch });
            for other in BROKERS {
                let in_sync = image.isr & bit(other) != 0 && other != self.me;
                let remote = &mut self.broker.remotes[usize::from(other)];
                if !keeps {
                    *remote = Remote::UNKNOWN;
                }
                remote.caught_up = in_sync;
                remote.end_at_fetch = UNDEFINED;
            }
            self.broker.leader_epoch = image.epoch;
            self.renew_future();
        } else {
            self.mark(Label::LeadSameEpoch);
        }
        self.broker.role = Role::Leader;
        self.broker.leader = self.me;
        self.broker.entry = Entry::IDLE;
        if self.maybe_raise_high() {
            self.complete_parked();
        }
    }

    /// True if a broker that leads in both epochs keeps its followers' positions.
    fn keeps_positions(&self, old: Epoch, new: Epoch) -> bool {
        match self.setting.rules(self.me).remote_state {
            RemoteState::NewLeader => true,
            RemoteState::SkippedEpoch => new == old + 1,
            RemoteState::NewEpoch => false,
        }
    }

    /// True if the broker has dropped the `Replica` objects that it had in the state `before`.
    pub(super) fn has_discarded_followers(&self, before: &Broker) -> bool {
        let (old, new) = (before.leader_epoch, self.broker.leader_epoch);
        let replaces = self.setting.rules(self.me).follower_state != FollowerState::Reset;
        !self.broker.leads() || new > old && replaces && !self.keeps_positions(old, new)
    }

    /// Makes the broker a follower, and restarts its fetcher if the leader epoch is new (`Partition#makeFollower`).
    fn make_follower(&mut self, image: &Image) {
        let led = self.broker.role == Role::Leader;
        let new_epoch = image.epoch > self.broker.leader_epoch;
        let new_leader = image.leader != self.broker.leader;
        self.broker.role = Role::Follower;
        self.broker.leader = image.leader;
        self.broker.leader_epoch = image.epoch;
        self.broker.partition_epoch = image.partition_epoch;
        self.broker.epoch_start = UNDEFINED;
        self.broker.remotes = [Remote::UNKNOWN; MAX_BROKERS];
        self.broker.isr = 0;
        self.broker.pending = 0;
        if led {
            self.complete_parked();
            if self.broker.waiting != 0 {
                self.mark(Label::ProduceLost);
                self.effect.disowned = self.broker.waiting;
                self.broker.waiting = 0;
            }
        }
        if new_epoch {
            self.renew_future();
        }
        if !new_epoch {
            self.mark(Label::FollowSameEpoch);
        } else if image.leader == NOBODY {
            self.mark(Label::FollowNobody);
            self.broker.entry = Entry { phase: Phase::Idle, ..Entry::IDLE };
        } else {
            self.begin_to_follow(new_leader);
        }
    }
}
