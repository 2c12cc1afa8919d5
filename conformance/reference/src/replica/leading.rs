//! The leader's tracking of its followers, which drives the high watermark and ISR changes
//! (docs/protocols/replication.md 4.3 to 4.6; Kafka's `Partition#updateFollowerFetchState`, `#maybeExpandIsr`,
//! `#maybeShrinkIsr` and `#submitAlterPartition`).

use std::collections::BTreeMap;

use super::error::ErrorCode;
use super::high_watermark::{Awaited, LeaderEnd, risen_high_watermark};
use super::isr::{
    AlterReaction, Candidate, IsrState, PendingIsr, SentProposal, is_eligible, may_expand, on_alter_partition_reply,
};
use super::message::{AlterPartitionRequest, Content, FetchRequest, Message};
use super::mutant::Mutant;
use super::names::{BrokerEpoch, BrokerId, Node, Offset};
use super::process::{Leading, Process, Role};
use super::produce::check_replicated;
use super::remote_replica::CountedFetch;

impl Process {
    /// Raises the high watermark if possible, and completes the produce requests that it passes.
    pub(super) fn raise_high_watermark(&mut self) {
        if self.leading().is_some_and(|leading| leading.isr.committed().len() >= self.min_isr()) {
            self.locate_high_watermark();
        }
        let Role::Leader(leading) = &self.role else { return };
        let (now, log_end) = (self.now, self.log.end_offset());
        let maximal = leading.isr.awaited(self.setup.rules.bugs);
        // Mutant: `CaughtUpNotAwaited` ignores caught-up followers outside the ISR.
        let awaited = leading.remotes.iter().map(|(broker, remote)| Awaited {
            end: remote.end,
            in_maximal_isr: maximal.contains(broker),
            about_to_join: !self.has_mutant(Mutant::CaughtUpNotAwaited)
                && remote.is_caught_up(log_end, now)
                // This also holds with `FencedReplicaJoins`. In the releases with that bug, fencing a follower raised the
                // leader epoch, so the leader forgot that it had caught up.
                && self.brokers.is_active(*broker)
                && is_eligible(self.brokers.get(*broker), remote.broker_epoch, self.setup.rules.bugs),
        });
        // Mutant: `RisesUnderMinIsr` ignores the minimum ISR (KAFKA-15583).
        let leader = LeaderEnd {
            high_watermark: self.log.high_watermark(),
            log_end,
            committed_isr: leading.isr.committed().len(),
            min_isr: if self.has_mutant(Mutant::RisesUnderMinIsr) { 0 } else { self.min_isr() },
        };
        let risen = risen_high_watermark(leader, awaited);
        if let Some(risen) = risen {
            self.log.set_high_watermark(risen);
            self.has_risen = true;
            self.complete_produces();
        }
    }

    /// A replica outside the ISR may have lost its proposal, become ineligible or started to lag, so that it no longer holds
    /// the high watermark back. Kafka notices that only at the next append, ISR change or fetch from a new offset.
    pub(super) fn recheck_high_watermark(&mut self) {
        if self.setup.rules.rechecks_watermark {
            self.raise_high_watermark();
        }
    }

    /// Responds to the produce requests that the high watermark has passed.
    fn complete_produces(&mut self) {
        let Role::Leader(leading) = &self.role else { return };
        let (maximal, min_isr) = (leading.isr.maximal().len(), self.min_isr());
        let high_watermark = self.log.high_watermark();
        let mut waiting = Vec::new();
        for pending in std::mem::take(&mut self.produces) {
            match check_replicated(pending.required, high_watermark, maximal, min_isr) {
                None => waiting.push(pending),
                Some(answer) => self.effects.completed_produces.push((pending.id, answer.map(|()| pending.base))),
            }
        }
        self.produces = waiting;
    }

    /// Records a follower's position from its fetch, then tries to expand the ISR and raise the high watermark. Rejects
    /// a fetch that the follower sent before its last restart.
    pub(super) fn count_fetch(
        &mut self,
        follower: BrokerId,
        request: &FetchRequest,
        leader_end: Offset,
        has_read: bool,
    ) -> Result<(), ErrorCode> {
        // A restarted follower may have lost the records that its old fetch claims (KAFKA-15221). Kafka skips this
        // check for a fenced broker (`MetadataCache#getAliveBrokerEpoch`), but `is_eligible` compares the epochs again.
        let stale = self.brokers.get(follower).is_some_and(|broker| {
            !broker.fenced && request.broker_epoch != BrokerEpoch::UNKNOWN && broker.broker_epoch > request.broker_epoch
        });
        // Mutant: `BrokerEpochIgnored` accepts the stale fetch.
        if stale && !self.has_mutant(Mutant::BrokerEpochIgnored) {
            return Err(ErrorCode::NotLeaderOrFollower);
        }
        // Kafka records the base offset of the batch that it read. Like the model of replication, we never lower the fetch offset
        // of a follower whose records have no epochs. A diverging fetch reads no batch, so Kafka 2.8.0 kept its offset too.
        let has_epochs = request.last_fetched_epoch.is_some() || request.offset == request.log_start;
        let located = (has_read && request.offset <= leader_end).then(|| self.position_of(request.offset));
        let offset = located.filter(|base| has_epochs || *base > request.offset).unwrap_or(request.offset);
        let now = self.now;
        let Role::Leader(leading) = &mut self.role else { return Ok(()) };
        let Some(remote) = leading.remotes.get_mut(&follower) else { return Ok(()) };
        let before = remote.end;
        *remote = remote.fetched(CountedFetch {
            offset,
            log_start: request.log_start,
            leader_end,
            now,
            broker_epoch: request.broker_epoch,
        });
        let moved = remote.end != before;
        self.expand_isr(follower);
        if moved {
            self.raise_high_watermark();
        }
        Ok(())
    }

    fn expand_isr(&mut self, follower: BrokerId) {
        let Role::Leader(leading) = &self.role else { return };
        let Some(remote) = leading.remotes.get(&follower) else { return };
        // Mutant: `JoinsBelowEpochStart` requires only the high watermark (KAFKA-7128).
        let epoch_start = if self.has_mutant(Mutant::JoinsBelowEpochStart) { Offset(0) } else { leading.epoch_start };
        let joins = may_expand(Candidate {
            proposal_pending: leading.isr.pending().is_some(),
            in_isr: leading.isr.committed().contains(&follower),
            eligible: is_eligible(self.brokers.get(follower), remote.broker_epoch, self.setup.rules.bugs),
            end: remote.end.unwrap_or(Offset(-1)),
            high_watermark: self.log.high_watermark(),
            epoch_start,
        });
        let lacks_start = remote.log_start < Some(self.log.log_start());
        if joins && !(lacks_start && self.setup.rules.gaps.isr_needs_log_start) {
            let mut isr = leading.isr.committed().to_vec();
            isr.push(follower);
            self.propose(&isr);
        }
    }

    /// Proposes to remove the followers that are no longer caught up.
    pub(super) fn shrink_isr(&mut self) {
        let Role::Leader(leading) = &self.role else { return };
        // Only one ISR change can be pending.
        if leading.isr.pending().is_some() {
            return;
        }
        let log_end = self.log.end_offset();
        let caught_up = |member: &BrokerId| {
            let remote = leading.remotes.get(member);
            remote.is_some_and(|remote| {
                if self.has_mutant(Mutant::EqualEndLags) {
                    // Mutant: a follower that has every record still lags if it has not fetched recently (KAFKA-7152).
                    remote.last_caught_up == Some(self.now)
                } else {
                    remote.is_caught_up(log_end, self.now)
                }
            })
        };
        let own = self.setup.broker;
        let committed = leading.isr.committed();
        let isr: Vec<_> = committed.iter().copied().filter(|member| *member == own || caught_up(member)).collect();
        if isr.len() < committed.len() {
            self.propose(&isr);
        }
    }

    /// Proposes a new ISR. The change becomes pending before the request is sent, so the high watermark already waits
    /// for a new member.
    fn propose(&mut self, isr: &[BrokerId]) {
        let Role::Leader(leading) = &self.role else { return };
        let epoch_of = |member: BrokerId| {
            if member == self.setup.broker {
                return self.broker_epoch;
            }
            let remote = leading.remotes.get(&member).and_then(|remote| remote.broker_epoch);
            remote.unwrap_or(BrokerEpoch::UNKNOWN)
        };
        let request = AlterPartitionRequest {
            leader_epoch: self.leader_epoch,
            partition_epoch: self.partition_epoch,
            isr: isr.iter().map(|member| (*member, epoch_of(*member))).collect::<BTreeMap<_, _>>(),
            broker_epoch: self.broker_epoch,
            recovered: true,
        };
        let committed = leading.isr.committed().to_vec();
        if self.proposal.is_some() && !self.has_mutant(Mutant::ProposalNotAwaited) {
            // An obsolete request is still in flight, so this change is not attempted and the confirmed ISR stays.
            // Mutant: `ProposalNotAwaited` sends a second request.
            return;
        }
        let correlation = self.next_correlation;
        if let Role::Leader(leading) = &mut self.role {
            leading.isr = IsrState::Pending(PendingIsr { committed, request: request.clone(), correlation });
        }
        self.send_proposal(request);
    }

    fn send_proposal(&mut self, request: AlterPartitionRequest) {
        let correlation = self.send(Node::Controller, Content::AlterPartition(request.clone()));
        self.proposal = Some(SentProposal { request, correlation });
    }

    /// Handles an `AlterPartition` response. Even an outdated one allows the next request to be sent.
    pub(super) fn on_alter_partition_reply(&mut self, message: Message) {
        let Content::AlterPartitionReply(reply) = message.content else { return };
        let sent = self.proposal.take_if(|sent| sent.correlation == message.correlation);
        let pending = self.leading().and_then(|leading| leading.isr.pending());
        let pending = pending.filter(|pending| pending.correlation == message.correlation).cloned();
        let reaction = match &pending {
            // This error concerns the whole request, so Kafka resends it without consulting the partition.
            _ if reply == Err(ErrorCode::StaleBrokerEpoch) => AlterReaction::SendAgain,
            Some(_) => on_alter_partition_reply(self.leader_epoch, self.partition_epoch, &reply),
            // Mutant: applies a response although metadata has already settled the change (KAFKA-12686).
            None if self.has_mutant(Mutant::LateIsrReplyUsed) && reply.is_ok() => AlterReaction::Commit,
            None => AlterReaction::Ignore,
        };
        match (reaction, reply, pending, sent) {
            (AlterReaction::Commit, Ok(altered), ..) => {
                self.partition_epoch = self.partition_epoch.max(altered.partition_epoch);
                self.set_committed(altered.isr);
                // A smaller ISR can let the high watermark rise without any further fetch.
                // Mutant: `IsrReplyRaisesNothing` does not recompute it (KAFKA-13091).
                if !self.has_mutant(Mutant::IsrReplyRaisesNothing) {
                    self.raise_high_watermark();
                }
            }
            (AlterReaction::RollBack, _, Some(pending), _) => {
                self.set_committed(pending.committed);
                self.recheck_high_watermark();
            }
            (AlterReaction::SendAgain, _, _, Some(sent)) => self.send_again(sent),
            _ => {}
        }
    }

    /// Resends an `AlterPartition` request unchanged, with a new correlation id.
    pub(super) fn send_again(&mut self, sent: SentProposal) {
        if self.has_mutant(Mutant::IsrChangeNotRetried) {
            // Mutant: never retries, so the change stays pending (KAFKA-14010).
            self.proposal = Some(sent);
            return;
        }
        let correlation = self.next_correlation;
        if let Role::Leader(Leading { isr: IsrState::Pending(pending), .. }) = &mut self.role
            && pending.correlation == sent.correlation
        {
            pending.correlation = correlation;
        }
        self.send_proposal(sent.request);
    }

    fn set_committed(&mut self, isr: Vec<BrokerId>) {
        if let Role::Leader(leading) = &mut self.role {
            leading.isr = IsrState::Committed(isr);
        }
    }

    pub(super) fn leading(&self) -> Option<&Leading> {
        match &self.role {
            Role::Leader(leading) => Some(leading),
            Role::None | Role::Follower(_) => None,
        }
    }
}
