//! Ghost code that records what the properties cannot see in a state.
//!
//! An actor reports each event to a `note_` method here. These methods return nothing and change only ghost state, so no
//! decision of an actor depends on them.

use super::bounds::Setting;
use super::broker::{Broker, Handler};
use super::controller::{Controller, Image, bit};
use super::epochs::Epochs;
use super::log::{Log, Offset, Record};
use super::message::Sent;

/// The violations in `Broker::wrong`.
pub mod wrong {
    /// `one-commit-per-offset`: a different record was already committed at the offset.
    pub const P1A: u8 = 1;
    /// `follower-log-is-prefix`: a fetch in the leader's epoch returned records although the logs diverge.
    pub const P3: u8 = 2;
    /// `committed-not-truncated`: a replica truncated below its own high watermark.
    pub const P4E: u8 = 4;
    /// `truncation-ends`: a follower received more diverging responses in a row than it has epochs.
    pub const P7B: u8 = 8;
}

/// A further bit of `Broker::wrong`: the broker has lost records, and may not have registered since.
const UNREPORTED_LOSS: u8 = 16;

/// Returns the number of diverging responses in a row that `truncation-ends` allows a follower with this epoch cache.
pub(super) fn rounds(epochs: &Epochs) -> u8 {
    u8::try_from(epochs.len()).unwrap_or(u8::MAX) + 1
}

impl Broker {
    /// True if the broker has lost records since it last registered. Its next registration carries this as ghost state.
    pub(super) fn has_unreported_loss(&self) -> bool {
        self.wrong & UNREPORTED_LOSS != 0
    }
}

impl Handler<'_> {
    /// Records the records below a leader's high watermark as committed, and checks `one-commit-per-offset`.
    pub(super) fn note_committed(&mut self) {
        let broker = &mut *self.broker;
        for (offset, record) in broker.log.iter().take_while(|(offset, _)| *offset < broker.high) {
            let Some(place) = usize::try_from(offset).ok().and_then(|at| broker.committed.get_mut(at)) else { break };
            if *place == Record::NONE {
                *place = record;
            } else if *place != record {
                broker.wrong |= wrong::P1A;
            }
        }
    }

    /// Remembers if the restarting broker has lost records. If it crashes again before it registers, the next
    /// registration still reports the loss.
    pub(super) fn note_start(&mut self, lost: bool) {
        self.broker.lost |= lost;
        if lost {
            self.broker.wrong |= UNREPORTED_LOSS;
        }
    }

    /// Marks any loss of records as reported, because a broker receives metadata only after it has registered.
    pub(super) fn note_metadata(&mut self) {
        self.broker.wrong &= !UNREPORTED_LOSS;
    }

    /// Records acknowledged batches for `no-acked-record-lost`. `offsets` has one bit per batch, at the batch's last
    /// offset.
    pub(super) fn note_acknowledged(&mut self, offsets: u8) {
        let pairs = self.broker.log.iter().filter(|(at, record)| record.continues() && offsets >> at & 1 == 1);
        let first_records = pairs.fold(0, |bits, (at, _)| bits | 1 << (at - 1));
        self.broker.acked |= offsets | first_records;
    }

    /// Checks `follower-log-is-prefix` after the leader found no divergence. `follower` is the follower's log when it
    /// sent the fetch.
    pub(super) fn note_served_fetch(&mut self, sent: Sent, follower: &Log) {
        let leader = &self.broker.log;
        let is_prefix = follower.end <= leader.end && leader.common_end(follower) == follower.end.max(leader.start);
        if sent.epoch == self.broker.leader_epoch && !is_prefix {
            self.broker.wrong |= wrong::P3;
        }
    }

    /// Checks `committed-not-truncated` just before the replica truncates to `to`.
    pub(super) fn note_truncation(&mut self, to: Offset) {
        if to < self.broker.high {
            self.broker.wrong |= wrong::P4E;
        }
    }

    /// Counts a diverging or out-of-range fetch response at the follower, for `truncation-ends`.
    pub(super) fn note_round(&mut self) {
        match self.broker.entry.rounds.checked_sub(1) {
            Some(rounds) => self.broker.entry.rounds = rounds,
            None => self.broker.wrong |= wrong::P7B,
        }
    }
}

impl Controller {
    /// Counts an ISR or ELR member that registers after losing records. KIP-966 tolerates fewer than
    /// `min.insync.replicas` of these, and some properties apply only within that limit.
    pub(super) fn note_registration(&mut self, setting: &Setting, broker: u8, lost: bool) {
        if lost && (self.now.isr | self.now.elr) & bit(broker) != 0 {
            self.last_lost += 1;
            self.beyond |= !setting.bounds.elr || self.last_lost >= setting.bounds.min_isr;
        }
    }

    /// Remembers if the metadata record `next` is an unclean election, after which some properties no longer apply.
    pub(super) fn note_record(&mut self, next: &Image) {
        self.unclean |= next.recovering && next.epoch != self.now.epoch;
    }
}
