//! The consumer actor. It follows the Java client, or one of the client rules that KIP-1251 rejected
//! (`docs/protocols/fencing.md` 5).

use fencepost_terms::KafkaError;
use fencepost_terms::variants::{ClientRule, HeartbeatFields};
use serde::{Deserialize, Serialize};

use super::actors::Input;
use super::message::{Commit, Fetch, Heartbeat, Msg};
use super::mutant::Mutant;
use super::partitions::Partitions;
use super::{Setting, monitor, next};

/// A consumer's lifecycle state.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[repr(u8)]
pub enum Life {
    /// The configuration has fewer consumers, so this entry is not used.
    #[default]
    Unused,
    /// The consumer has not yet tried to join the group.
    Outside,
    /// The consumer is sending heartbeats. Its epoch is 0 while it joins or rejoins.
    Active,
    /// The consumer has sent a leave request.
    Left,
    /// The consumer stopped without sending a leave request.
    Crashed,
    /// The consumer received a fatal error and has stopped.
    Failed,
}

/// The client-side state of a consumer. The counters at the end enforce the bounds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Consumer {
    /// The current member id.
    pub slot: u8,
    /// The lifecycle state.
    pub life: Life,
    /// The latest member epoch received from the coordinator, or 0 while joining.
    pub epoch: i8,
    /// True while the client waits for a heartbeat response.
    pub waiting: bool,
    /// The sequence number of its heartbeats. It rises at each heartbeat timeout and restart.
    pub seq: u8,
    /// The partitions that the client is consuming.
    pub owned: Partitions,
    /// The latest assignment received from the coordinator. The client may not have applied it yet.
    pub wanted: Partitions,
    /// True if `owned` has changed since the last heartbeat.
    pub unreported: bool,
    /// True if the next heartbeat must be a full request, because the last one failed.
    pub full: bool,
    /// The subscribed topics, as a bit set.
    pub topics: u8,
    /// True if the subscription has changed since the last heartbeat.
    pub resubscribed: bool,
    /// The owned partitions that have a position, from an offset fetch or from the initial state.
    pub positions: Partitions,
    /// The id of the unfinished commit, or 0 for none. Only client rules that allow one commit at a time use it.
    pub open: u8,
    /// The partitions of the commit in `open`.
    pub sent: Partitions,
    /// True if the commit in `open` was rejected or timed out, and waits for a retry.
    pub refused: bool,
    /// True while the application has an open transaction.
    pub transaction: bool,
    /// Ghost state for `held-partition-commit-accepted` (S4'): the number of times that the client has released each
    /// partition, in its [bits](crate::setting::Bounds::grip_bits).
    pub grip: u8,
    /// The number of non-transactional commits sent so far, without retries.
    pub commits: u8,
    /// The number of transactions started so far.
    pub transactions: u8,
    /// The number of commit timeouts so far.
    pub commit_give_ups: u8,
    /// The number of leave requests sent so far.
    pub leaves: u8,
    /// The number of rejoins after a leave so far.
    pub returns: u8,
    /// The number of restarts so far.
    pub restarts: u8,
    /// The number of subscription changes so far.
    pub subscriptions: u8,
    /// The number of offset fetches sent so far.
    pub fetches: u8,
}

impl Consumer {
    /// True if applying the latest assignment would revoke a partition.
    pub(crate) fn revokes(&self) -> bool {
        !self.owned.within(self.wanted)
    }

    /// In one client design, the rebalance listener finishes open commits and transactions before it revokes partitions.
    pub(super) fn may_revoke(&self, setting: &Setting, consumer: u8) -> bool {
        // Mutant: `RetryAnywhere` revokes without waiting.
        let waits = setting.rules.client == ClientRule::Listener && !setting.bugs.has(Mutant::RetryAnywhere);
        let is_stuck = setting.bounds.stuck && consumer == 0;
        !is_stuck && (!waits || self.open == 0 && !self.transaction)
    }

    /// A client retries a commit only for partitions that it still owns.
    pub(crate) fn may_retry(&self, setting: &Setting) -> bool {
        // Mutant: `RetryAnywhere` also retries it for partitions that it has lost.
        self.sent.within(self.owned) || setting.bugs.has(Mutant::RetryAnywhere)
    }

    /// Every set of partitions that the consumer can commit: each owned partition alone, or all
    /// together with `wide_commits`. If the bounds allow offset fetches, a partition also needs a position.
    pub(super) fn committable(&self, setting: &Setting) -> impl Iterator<Item = Partitions> {
        assert!(self.life == Life::Active && self.epoch > 0, "only a member commits");
        let mut held = if setting.bounds.fetches > 0 { self.owned & self.positions } else { self.owned };
        // Mutant: `CommitsUnowned` commits any partition, even one that the client does not own.
        if setting.bugs.has(Mutant::CommitsUnowned) {
            held = Partitions::first(setting.bounds.topics.count());
        }
        let (together, alone) =
            if setting.bounds.wide_commits { (held, Partitions::NONE) } else { (Partitions::NONE, held) };
        (!together.is_empty()).then_some(together).into_iter().chain(alone.iter().map(Partitions::one))
    }

    /// The consumer's entry point: runs the handler, and then the observer. Returns the message to send.
    pub(crate) fn step(&mut self, setting: &Setting, consumer: u8, input: Input) -> Option<Msg> {
        let before = *self;
        let mut sent = None;
        match input {
            Input::Message(_, msg) => self.on_message(setting, msg),
            Input::Timer(timer) => sent = next::consumer_starts(self, setting, consumer, timer),
        }
        #[cfg(test)]
        fencepost_unit_tests::corruption::apply(&before, &input, &mut sent, self);
        monitor::observe_consumer(setting, &before, &mut sent, self);
        sent
    }

    pub(crate) fn commit(&mut self, setting: &Setting, consumer: u8, partitions: Partitions) -> Msg {
        let commit = self.stamp(setting, consumer, partitions);
        if setting.rules.client != ClientRule::Free {
            self.open = commit.id;
            self.sent = partitions;
        }
        Msg::Commit(commit)
    }

    pub(super) fn begin_transaction(&mut self, setting: &Setting, consumer: u8, partitions: Partitions) -> Msg {
        let commit = self.stamp(setting, consumer, partitions);
        self.transaction = true;
        self.transactions += 1;
        self.commits -= 1;
        Msg::Hand(commit)
    }

    pub(super) fn abandon_heartbeat(&mut self) {
        self.waiting = false;
        self.seq += 1;
        self.full = true;
    }

    pub(crate) fn leave(&mut self, setting: &Setting, epoch: i8) -> Msg {
        self.drop_all(setting);
        self.life = Life::Left;
        self.leaves += 1;
        Msg::Leave { slot: self.slot, epoch }
    }

    pub(super) fn come_back(&mut self) {
        self.life = Life::Active;
        self.returns += 1;
    }

    pub(crate) fn crash(&mut self, setting: &Setting) {
        self.drop_all(setting);
        self.life = Life::Crashed;
        self.waiting = false;
    }

    pub(crate) fn restart(&mut self, setting: &Setting, consumer: u8) {
        self.life = Life::Active;
        self.restarts += 1;
        self.slot = setting.bounds.slot(consumer, self.restarts);
        self.waiting = false;
        self.seq += 1;
    }

    pub(crate) fn subscribe(&mut self, topics: u8) {
        self.topics = topics;
        self.resubscribed = true;
        self.subscriptions += 1;
    }

    pub(super) fn fetch_offset(&mut self, partition: u8) -> Msg {
        self.fetches += 1;
        Msg::Fetch(Fetch { slot: self.slot, epoch: self.epoch, partition, stable: true })
    }

    pub(super) fn abandon_commit(&mut self, setting: &Setting) {
        self.commit_give_ups += 1;
        if setting.rules.client == ClientRule::Listener {
            self.refused = true;
        } else {
            self.settle();
        }
    }

    pub(crate) fn retry(&mut self) -> Msg {
        self.refused = false;
        Msg::Commit(Commit { slot: self.slot, epoch: self.epoch, partitions: self.sent, id: self.open, grip: 0 })
    }

    pub(crate) fn heartbeat(&mut self, fields: HeartbeatFields) -> Msg {
        self.life = Life::Active;
        let joins = self.epoch == 0;
        let says_all = joins || self.full || fields == HeartbeatFields::All;
        let heartbeat = Heartbeat {
            slot: self.slot,
            seq: self.seq,
            epoch: self.epoch,
            owned: (says_all || self.unreported).then_some(self.owned),
            topics: (says_all || self.resubscribed).then_some(self.topics),
            full: says_all && !joins,
        };
        self.waiting = true;
        self.full = false;
        self.resubscribed = false;
        self.unreported = false;
        Msg::Heartbeat(heartbeat)
    }

    fn stamp(&mut self, setting: &Setting, consumer: u8, partitions: Partitions) -> Commit {
        let each = setting.bounds.commits + setting.bounds.transactions;
        let id = 1 + consumer * each + self.commits + self.transactions;
        self.commits += 1;
        Commit { slot: self.slot, epoch: self.epoch, partitions, id, grip: 0 }
    }

    /// Replaces the owned partitions. The next heartbeat reports the change.
    pub(super) fn hold(&mut self, partitions: Partitions) {
        self.owned = partitions;
        self.positions = self.positions & partitions;
        self.unreported = true;
    }

    /// Drops all partitions (`onPartitionsLost`) and resets the epoch to 0, so the next heartbeat is a join.
    fn drop_all(&mut self, setting: &Setting) {
        self.hold(Partitions::NONE);
        self.wanted = Partitions::NONE;
        self.epoch = 0;
        self.unreported = false;
        self.full = false;
        self.resubscribed = false;
        // Mutant: `RetryAnywhere` keeps the unfinished commit, and retries it after the rejoin.
        if !setting.bugs.has(Mutant::RetryAnywhere) {
            // The partitions are lost, so the client abandons its unfinished commit.
            self.settle();
        }
    }

    /// Clears the unfinished commit.
    fn settle(&mut self) {
        self.open = 0;
        self.sent = Partitions::NONE;
        self.refused = false;
    }

    #[deny(clippy::wildcard_enum_match_arm)]
    fn on_message(&mut self, setting: &Setting, msg: Msg) {
        match msg {
            Msg::HeartbeatAnswer { seq, epoch, assigned } => {
                if !self.waiting || seq != self.seq || self.life != Life::Active {
                    return;
                }
                self.waiting = false;
                self.epoch = epoch;
                if let Some(assigned) = assigned {
                    // The client acknowledges every new assignment, even one that only withdraws what it has not taken yet.
                    self.unreported |= !self.wanted.within(assigned) && self.owned == assigned;
                    self.wanted = assigned;
                    if !setting.bounds.assign_step && !self.revokes() && self.owned != assigned {
                        self.hold(assigned);
                    }
                }
            }
            Msg::HeartbeatRefusal { seq, error } => {
                if !self.waiting || seq != self.seq || self.life != Life::Active {
                    return;
                }
                self.waiting = false;
                #[expect(clippy::wildcard_enum_match_arm, reason = "any other error is fatal")]
                match error {
                    KafkaError::FencedMemberEpoch | KafkaError::UnknownMemberId => self.drop_all(setting),
                    KafkaError::NotCoordinator => self.full = true,
                    _ => {
                        self.drop_all(setting);
                        self.life = Life::Failed;
                    }
                }
            }
            Msg::CommitAnswer { id, error } if self.open != 0 && id == self.open => match error {
                Some(KafkaError::StaleMemberEpoch | KafkaError::IllegalGeneration)
                    if setting.rules.client == ClientRule::Listener =>
                {
                    self.refused = true;
                }
                _ => self.settle(),
            },
            Msg::FetchAnswer { partition, error: None, .. } => {
                self.positions = self.positions | (Partitions::one(partition) & self.owned);
            }
            Msg::Handed { .. } => self.transaction = false,
            Msg::Heartbeat(_)
            | Msg::Commit(_)
            | Msg::CommitAnswer { .. }
            | Msg::Target(_)
            | Msg::Leave { .. }
            | Msg::Fetch(_)
            | Msg::FetchAnswer { .. }
            | Msg::Hand(_)
            | Msg::TxnCommit(_)
            | Msg::TxnAnswer { .. }
            | Msg::EndTransaction { .. }
            | Msg::TransactionEnded { .. } => {}
        }
    }
}
