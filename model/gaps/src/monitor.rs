//! The observer of the cluster. It sees each step with its result, and alone writes the [`GhostState`].

use serde::{Deserialize, Serialize};

use super::cluster::{Broker, Cluster, Step};
use super::log::{Batch, Batches, Kind, Offset, TRANSACTIONAL};
use super::setting::Bounds;

/// What clients have observed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) struct GhostState {
    /// The batches that a leader's high watermark has passed, as they were then.
    pub(crate) committed: Batches,
    /// The offset of the latest `DeleteRecords` request that the current leader has yet to answer.
    deleting: Offset,
    /// The largest offset for which `DeleteRecords` has succeeded.
    pub(crate) deleted: Offset,
    pub(crate) had_unclean_election: bool,
    /// The first violation of `log-follows-requests`.
    pub(crate) breach: Option<Breach>,
}

impl GhostState {
    pub(crate) fn end(&self) -> Offset {
        self.committed.last().map_or(0, |batch| batch.next)
    }
}

/// A request whose effect or response was wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) enum Breach {
    /// The leader did not append exactly the producer's batch at this offset.
    NotAppended(Offset),
    /// The record at this offset was committed by fewer than `min.insync.replicas` replicas.
    UnderReplicated(Offset),
    /// The replica's log does not start at the offset that `DeleteRecords` or retention chose.
    NotDeleted(Broker, Offset),
    /// `DeleteRecords` succeeded for an offset that no waiting request has.
    NotRequested(Offset),
    /// `DeleteRecords` got no response, although every replica has deleted the records.
    NotAnswered(Offset),
}

/// The part of the state before a step that the monitor needs.
#[derive(Clone, Copy)]
pub(super) struct Before {
    leader: Broker,
    /// The leader's log end offset.
    end: Offset,
    /// True if the step elects a replica outside the ISR.
    is_unclean: bool,
}

impl Before {
    pub(crate) fn of(cluster: &Cluster, step: Step) -> Self {
        let is_unclean = matches!(step, Step::Elect(broker) if !cluster.replica(broker).in_isr);
        Self { leader: cluster.leader, end: cluster.leader_log().end, is_unclean }
    }
}

impl Cluster {
    /// Observes a step. `deleted` is the offset for which the leader has reported that `DeleteRecords` succeeded.
    pub(super) fn observe(&mut self, bounds: &Bounds, before: Before, step: Step, deleted: Option<Offset>) {
        self.history.had_unclean_election |= bounds.unclean && before.is_unclean;
        let (commit, deletion) = (self.observe_commits(bounds), self.observe_deletion(before, step, deleted));
        self.history.breach = self.history.breach.or(self.missing_effect(bounds, before, step)).or(commit).or(deletion);
    }

    #[deny(clippy::wildcard_enum_match_arm)]
    fn missing_effect(&self, bounds: &Bounds, before: Before, step: Step) -> Option<Breach> {
        let appended = |kind, keys, records: Offset| {
            let (log, base) = (self.leader_log(), before.end);
            let sent = Batch { base, next: base + records, epoch: self.epoch, kind, keys };
            (log.batches.last() != Some(&sent) || log.end != sent.next).then_some(Breach::NotAppended(base))
        };
        let deleted = |id, offset| (self.replica(id).log.start != offset).then_some(Breach::NotDeleted(id, offset));
        match step {
            Step::Write(key) => appended(Kind::Plain, [Some(key), None], 1),
            Step::WritePair => appended(Kind::Plain, [Some(0), Some(bounds.keys - 1)], 2),
            Step::WriteInTransaction => appended(Kind::Transactional, [Some(TRANSACTIONAL), None], 1),
            Step::Abort => appended(Kind::Abort, [None; 2], 1),
            Step::Delete(offset) => deleted(before.leader, offset),
            Step::Expire(broker, offset) => deleted(broker, offset),
            Step::Fetch(_)
            | Step::LostFetch(_)
            | Step::Elect(_)
            | Step::Shrink(_)
            | Step::Clean(..)
            | Step::Replace(_)
            | Step::Restart(_)
            | Step::Crash(_) => None,
        }
    }

    /// Records the batches that the leader's high watermark has passed, which acknowledges them.
    fn observe_commits(&mut self, bounds: &Bounds) -> Option<Breach> {
        let (log, history) = (&self.replicas[usize::from(self.leader)].log, &mut self.history);
        let end = history.end();
        if history.had_unclean_election || log.high_watermark <= end {
            return None;
        }
        let committed = log.batches.iter().filter(|batch| end <= batch.base && batch.next <= log.high_watermark);
        history.committed.extend(committed.copied());
        // `committed-value-kept` requires that each of these replicas has the records.
        let in_sync = self.replicas.iter().filter(|replica| replica.in_isr).count();
        (history.end() > end && in_sync < usize::from(bounds.min_isr)).then_some(Breach::UnderReplicated(end))
    }

    fn observe_deletion(&mut self, before: Before, step: Step, deleted: Option<Offset>) -> Option<Breach> {
        let history = &mut self.history;
        match step {
            Step::Delete(offset) => history.deleting = offset,
            // A waiting request fails when its leader resigns or stops.
            Step::Elect(_) => history.deleting = 0,
            Step::Restart(broker) | Step::Crash(broker) if broker == before.leader => history.deleting = 0,
            _ => {}
        }
        let requested = history.deleting;
        if let Some(offset) = deleted {
            (history.deleting, history.deleted) = (0, history.deleted.max(offset));
            return (offset != requested).then_some(Breach::NotRequested(offset));
        }
        let is_done = requested > 0 && self.replicas.iter().all(|replica| replica.log.start >= requested);
        is_done.then_some(Breach::NotAnswered(requested))
    }
}
