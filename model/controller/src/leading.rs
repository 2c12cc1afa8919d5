//! The leader's rules: appends, fetches, ISR changes and `DeleteRecords` (`docs/protocols/controller.md` 4; Kafka's
//! `Partition`).

use super::brokers::{Broker, Brokers, Leader, Log, Output};
use super::fixes;
use super::labels::{note_acknowledgement, note_deletion};
use super::message::{Error, Proposal, Update};
use super::metadata::Set;
use super::setting::{Mutant, Setting};

impl Broker {
    /// Below the minimum ISR, a leader accepts no write with acks=all, and its high watermark stops (KIP-966).
    pub(super) fn can_commit(&self, setting: &Setting) -> bool {
        if setting.bugs.has(Mutant::WatermarkBelowMinimum) {
            return true;
        }
        !self.is_below_minimum()
    }
}

impl Brokers {
    fn leading(&mut self, id: u8) -> (&mut Log, &mut Leader) {
        let Broker { log: Some(log), leader: Some(leader), .. } = self.at(id) else { unreachable!("{id} leads") };
        (log, leader)
    }

    /// `Partition#appendRecordsToLeader`, with acks=all.
    pub(super) fn append(&mut self, setting: &Setting, id: u8, record: u8, out: &mut Output) {
        let leader_epoch = self.broker(id).leader_epoch;
        let (log, leader) = self.leading(id);
        assert!(!log.records.has(record), "each record is written once");
        log.records = log.records | Set::one(record);
        fixes::track_last_epoch(setting, log, leader_epoch);
        // The producer waits for the followers, and none of them has the record yet.
        (leader.waiting, leader.matched) = (leader.waiting | Set::one(record), Set::EMPTY);
        // A leader that is alone in the ISR commits at once.
        self.raise_high_watermark(setting, id, out);
    }

    /// The broker that leads in this follower's leader epoch, if it answers the follower's fetches.
    pub(crate) fn leader_of(&self, id: u8) -> Option<u8> {
        let follower = self.broker(id);
        if !follower.is_healthy() || follower.log.is_none() || follower.leader.is_some() {
            return None;
        }
        let leads = |other: &Broker| {
            other.leader_epoch == follower.leader_epoch && other.leader.is_some_and(|leader| leader.replicas.has(id))
        };
        (0..).zip(&self.all).find_map(|(other, broker)| leads(broker).then_some(other))
    }

    /// The follower replaces its log by the leader's, and its next request tells the leader so.
    pub(crate) fn fetch(&mut self, setting: &Setting, follower: u8, out: &mut Output) {
        let id = self.leader_of(follower).expect("a follower fetches only from a leader that answers");
        let (&mut theirs, leader) = self.leading(id);
        let end = theirs.records.len();
        assert!(theirs.start <= theirs.high_watermark && theirs.high_watermark <= end, "a log's offsets are in order");
        // The follower's position matters only while some records are not committed.
        if theirs.high_watermark < end {
            leader.matched = leader.matched | Set::one(follower);
        }
        // The response has the leader's log start offset.
        if let Some((_, fetched)) = &mut leader.deletion {
            *fetched = *fetched | Set::one(follower);
        }
        let log = self.at(follower).log.as_mut().expect("a follower has a log");
        // The follower's log start offset falls only if it truncates below that.
        let start = log.start.min(end).max(theirs.start);
        *log = Log { start, high_watermark: theirs.high_watermark.max(start), disk: log.disk, ..theirs };
        self.expand_isr(follower);
        self.raise_high_watermark(setting, id, out);
        self.answer_deletion(setting, id, out);
    }

    /// The follower's leader, if that would propose it for the ISR once it has caught up (`Partition#canAddReplicaToIsr`).
    pub(super) fn can_join(&self, follower: u8) -> Option<(u8, Leader)> {
        let id = self.leader_of(follower)?;
        let leader = self.broker(id).leader?;
        if leader.isr.has(follower) {
            return None;
        }
        // The next proposal needs the partition epoch that the pending one produces.
        if leader.proposal.is_some() {
            return None;
        }
        // The leader's metadata must show this process of the follower as unfenced (`Partition#isReplicaIsrEligible`).
        if leader.alive[usize::from(follower)] != Some(self.latest.broker(follower).epoch) {
            return None;
        }
        Some((id, leader))
    }

    /// `Partition#maybeExpandIsr`.
    pub(super) fn expand_isr(&mut self, follower: u8) {
        if let Some((id, leader)) = self.can_join(follower) {
            self.propose(id, leader.isr | Set::one(follower), Some((follower, self.latest.broker(follower).epoch)));
        }
    }

    /// `Partition#maybeShrinkIsr`. The followers outside `isr` lag.
    pub(super) fn shrink_isr(&mut self, id: u8, isr: Set) {
        assert!(isr.has(id), "a leader does not lag behind itself");
        self.propose(id, isr, None);
    }

    fn propose(&mut self, id: u8, isr: Set, joiner: Option<(u8, u8)>) {
        let leader_epoch = self.broker(id).leader_epoch;
        let (_, leader) = self.leading(id);
        assert!(leader.proposal.is_none(), "a leader has one proposal at a time");
        leader.proposal =
            Some(Proposal { leader: id, leader_epoch, partition_epoch: leader.partition_epoch, isr, joiner });
    }

    /// `Partition#submitAlterPartition`. The response has the new ISR and partition epoch, but none of the settings.
    pub(super) fn handle_response(&mut self, setting: &Setting, proposal: Proposal, update: &Update, out: &mut Output) {
        let Some(leader) = &mut self.at(proposal.leader).leader else { return };
        // Newer metadata has already settled the proposal.
        if leader.proposal != Some(proposal) {
            return;
        }
        match (update.error, update.image.partition) {
            (None, Some(partition)) if partition.leader_epoch == proposal.leader_epoch => {
                (leader.isr, leader.partition_epoch, leader.proposal) =
                    (partition.isr, partition.partition_epoch, None);
                self.raise_high_watermark(setting, proposal.leader, out);
            }
            (Some(Error::IneligibleReplica), _) => withdraw_proposal(setting, leader),
            // The controller has a newer state, which may include the proposal. Only its metadata can tell.
            _ => leader.is_rejected = true,
        }
    }

    /// `Partition#maybeIncrementLeaderHW`.
    pub(super) fn raise_high_watermark(&mut self, setting: &Setting, id: u8, out: &mut Output) {
        // The ELR stays complete only while nothing is committed.
        if !self.broker(id).can_commit(setting) {
            return;
        }
        let (log, leader) = self.leading(id);
        // A proposed member may be in the controller's ISR already.
        let followers = (leader.isr | leader.proposed()) - Set::one(id);
        if !leader.matched.covers(followers) {
            return;
        }
        let end = log.records.len();
        assert!(log.high_watermark <= end, "a leader's high watermark never falls");
        log.high_watermark = end;
        let (matched, acknowledged) = (std::mem::take(&mut leader.matched), std::mem::take(&mut leader.waiting));
        out.acks = out.acks | acknowledged;
        // The waiting fetches return with the new high watermark. A replica in another leader epoch ignores them.
        let epoch = self.broker(id).leader_epoch;
        for follower in matched.iter() {
            let follower = self.at(follower);
            if follower.leader_epoch == epoch
                && let Some(log) = &mut follower.log
            {
                log.high_watermark = end.min(log.records.len()).max(log.start);
            }
        }
        note_acknowledgement(&mut out.labels, acknowledged, self.broker(id).min_isr, &self.latest);
    }

    /// `Partition#deleteRecordsOnLeader`.
    pub(super) fn delete_records(&mut self, setting: &Setting, id: u8, offset: u8, out: &mut Output) {
        let (log, leader) = self.leading(id);
        assert!(offset <= log.high_watermark, "only committed records are deleted");
        assert!(leader.deletion.is_none(), "one request waits at a time");
        log.start = log.start.max(offset);
        leader.deletion = Some((offset, Set::one(id)));
        self.answer_deletion(setting, id, out);
    }

    /// Answers a waiting `DeleteRecords` request, once the followers have the new log start offset.
    pub(super) fn answer_deletion(&mut self, setting: &Setting, id: u8, out: &mut Output) {
        let broker = self.broker(id);
        let Some(leader) = &broker.leader else { return };
        let Some((offset, fetched)) = leader.deletion else { return };
        if !fetched.covers(awaited_by_deletion(setting, broker, leader)) {
            return;
        }
        note_deletion(&mut out.labels, leader, fetched);
        self.leading(id).1.deletion = None;
        out.low_watermarks[usize::from(id)] = Some(offset);
    }
}

/// The leader takes `INELIGIBLE_REPLICA` to mean that its ISR is still current, so it stops waiting for the new member.
fn withdraw_proposal(setting: &Setting, leader: &mut Leader) {
    if setting.bugs.has(Mutant::RejectedProposalKept) {
        leader.is_rejected = true;
        return;
    }
    leader.proposal = None;
}

/// `Partition#lowWatermarkIfLeader`: a fenced replica may be down, so the response waits only for the others.
fn awaited_by_deletion(setting: &Setting, broker: &Broker, leader: &Leader) -> Set {
    if setting.bugs.has(Mutant::DeletionAnsweredAtOnce) {
        return Set::EMPTY;
    }
    let unfenced = leader.replicas.filter(|replica| leader.alive[usize::from(replica)].is_some());
    unfenced | fixes::also_awaited_by_deletion(setting, broker, leader)
}
