//! The in-memory state of a running broker, and the dispatch of its inputs (docs/protocols/replication.md 10.1
//! and 10.4).
//!
//! | Inputs | Module |
//! | --- | --- |
//! | metadata, and becoming leader or follower | `role_change` |
//! | as the leader: high watermark and ISR | `leading` |
//! | as the leader: requests from followers and clients | `serving` |
//! | as a follower: responses and truncation | `following` |
//! | the future replica | `future` |

use std::collections::BTreeMap;

use super::broker::BrokerSetup;
use super::effects::{Effects, Input};
use super::fetcher::{FetchEntry, Outstanding};
use super::future::Future;
use super::high_watermark::effective_min_isr;
use super::isr::{IsrState, SentProposal};
use super::message::{Content, Message};
use super::metadata::Registrations;
use super::mutant::Mutant;
use super::names::{
    BrokerEpoch, BrokerId, Correlation, LagPeriod, LeaderEpoch, Node, Offset, PartitionEpoch, ProduceId,
};
use super::observe::{self, BrokerState};
use super::remote_replica::RemoteReplica;
use super::tiering::DroppedHistory;
use crate::storage::log::Log;
use crate::storage::log_error::LogError;
use crate::storage::names::Millis;

/// The broker's role for the partition.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Role {
    /// No metadata for the partition has arrived since the start.
    None,
    Leader(Leading),
    /// A follower of this broker, or `None` while there is no leader.
    Follower(Option<BrokerId>),
}

/// The state that only a leader has.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Leading {
    /// The log end offset when this leader epoch began.
    pub(super) epoch_start: Offset,
    pub(super) isr: IsrState,
    pub(super) remotes: BTreeMap<BrokerId, RemoteReplica>,
}

/// An `acks=all` request that waits until the high watermark reaches `required`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct PendingProduce {
    pub(super) id: ProduceId,
    pub(super) base: Offset,
    pub(super) required: Offset,
}

/// A running broker. A crash loses everything here except the log's files.
#[derive(Debug)]
pub(super) struct Process {
    pub(super) setup: BrokerSetup,
    pub(super) broker_epoch: BrokerEpoch,
    pub(super) log: Log,
    pub(super) role: Role,
    pub(super) leader_epoch: LeaderEpoch,
    pub(super) partition_epoch: PartitionEpoch,
    pub(super) brokers: Registrations,
    pub(super) now: LagPeriod,
    /// The fetches that are waiting for new records.
    pub(super) parked: Vec<Message>,
    pub(super) produces: Vec<PendingProduce>,
    pub(super) entry: Option<FetchEntry>,
    /// True if the fetcher dropped the partition after an error.
    pub(super) failed: bool,
    pub(super) outstanding: BTreeMap<BrokerId, Outstanding>,
    /// The `AlterPartition` request in flight. It can outlive the leadership in which it was sent.
    pub(super) proposal: Option<SentProposal>,
    pub(super) next_correlation: Correlation,
    pub(super) future: Future,
    /// True if the high watermark has risen in this step.
    pub(super) has_risen: bool,
    /// True once the leader has accepted a fetch since the fetcher got the partition.
    pub(super) is_checked: bool,
    /// The replica list of the metadata that is about to be applied, if that has one.
    pub(super) next_replicas: Option<Vec<BrokerId>>,
    /// The partition epoch of the latest metadata, if that gives this broker no replica.
    pub(super) removed_at: Option<PartitionEpoch>,
    /// The log start offset that the next start would load.
    pub(super) checkpointed_start: Offset,
    /// Set by a truncation into the remote range, until the remote tier has seen it.
    pub(super) dropped_history: Option<DroppedHistory>,
    pub(super) effects: Effects,
}

impl Process {
    /// Handles one input. After a storage error, the caller must discard the process.
    pub(super) fn handle(&mut self, input: Input) -> Result<Effects, LogError> {
        self.effects = Effects::default();
        match input {
            Input::Metadata(records) => {
                self.apply_metadata(&records)?;
                self.recheck_high_watermark();
            }
            Input::Produce { id, records, acks } => self.produce(id, &records, acks)?,
            Input::Consume { offset, current_leader_epoch, isolation, from_follower } => {
                self.consume(offset, current_leader_epoch, isolation, from_follower)?;
            }
            Input::ListOffsets { spec, current_leader_epoch, isolation } => {
                self.answer_list_offsets(spec, current_leader_epoch, isolation)?;
            }
            Input::OffsetForLeaderEpoch { epoch, current_leader_epoch } => {
                self.answer_epoch_end(epoch, current_leader_epoch);
            }
            Input::Poll => self.poll(),
            Input::Deliver(message) => self.deliver(message)?,
            Input::Fail(correlation) => self.give_up(correlation),
            Input::ExpireFetch { from, correlation } => self.expire_fetch(from, correlation)?,
            Input::ExpireProduce(id) => self.expire_produce(id),
            Input::ShrinkIsr => {
                self.now.0 = self.now.0.saturating_add(1);
                self.shrink_isr();
                self.recheck_high_watermark();
            }
            Input::Checkpoint => self.setup.checkpoint_high_watermark(&self.log)?,
            Input::DeleteRecords(before) => self.delete_records(before)?,
            Input::AlterLogDirs => self.alter_log_dirs()?,
            Input::Copy => self.copy()?,
            Input::DiskOffline => self.disk_offline(),
            Input::DiskOnline => self.disk_online(),
        }
        if std::mem::take(&mut self.has_risen) {
            // Like Kafka, recheck the fetches that are waiting for records, although a higher high watermark alone does
            // not complete them.
            self.complete_parked()?;
        }
        self.run_fetcher()?;
        self.persist()?;
        Ok(std::mem::take(&mut self.effects))
    }

    /// Writes the files that must be current at the end of a step.
    pub(super) fn persist(&mut self) -> Result<(), LogError> {
        // With KAFKA-16146, the checkpoint also depends on the first segment.
        let may_differ =
            self.checkpointed_start != self.log.log_start() || self.log.tier.is_some_and(|tier| tier.omits_log_start);
        if self.setup.rules.gaps.checkpoints_log_start && may_differ {
            self.setup.checkpoint_log_start(&self.log)?;
            self.checkpointed_start = self.log.log_start();
        }
        if !self.setup.flushes_epochs_late {
            self.log.flush_epochs()?;
            self.future.flush_epochs()?;
        }
        Ok(())
    }

    fn deliver(&mut self, message: Message) -> Result<(), LogError> {
        match &message.content {
            Content::Fetch(_) => self.serve_fetch(message),
            Content::OffsetForLeaderEpoch(request) => {
                let answer = self.epoch_end_for(*request);
                self.effects.sends.push(message.reply(Content::OffsetForLeaderEpochReply(answer)));
                Ok(())
            }
            Content::ListOffsets(request) => {
                let answer = self.list_offset_for(*request)?;
                self.effects.sends.push(message.reply(Content::ListOffsetsReply(answer)));
                Ok(())
            }
            Content::FetchReply(_) | Content::OffsetForLeaderEpochReply(_) | Content::ListOffsetsReply(_) => {
                self.on_reply(message)
            }
            Content::AlterPartitionReply(_) => {
                self.on_alter_partition_reply(message);
                Ok(())
            }
            // Only the controller handles this request.
            Content::AlterPartition(_) => Ok(()),
        }
    }

    pub(super) fn has_mutant(&self, mutant: Mutant) -> bool {
        self.setup.rules.bugs.has(mutant)
    }

    pub(super) fn send(&mut self, to: Node, content: Content) -> Correlation {
        let correlation = self.next_correlation;
        self.next_correlation = Correlation(correlation.0.wrapping_add(1));
        let from = Node::Broker(self.setup.broker);
        self.effects.sends.push(Message { from, to, correlation, content });
        correlation
    }

    pub(super) fn min_isr(&self) -> usize {
        effective_min_isr(self.setup.min_isr, self.setup.replicas.len())
    }

    /// Returns the time for log operations. It is constant, because replication does not depend on it.
    pub(super) const fn clock() -> Millis {
        Millis(0)
    }

    pub(super) fn outstanding(&self) -> Vec<(Node, Correlation)> {
        let fetchers = self.outstanding.iter().map(|(leader, asked)| (Node::Broker(*leader), asked.correlation));
        let proposal = self.proposal.iter().map(|sent| (Node::Controller, sent.correlation));
        fetchers.chain(proposal).collect()
    }

    pub(super) fn observe(&self) -> Result<BrokerState, LogError> {
        observe::observe(self)
    }
}
