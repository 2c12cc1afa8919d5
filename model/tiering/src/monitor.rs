//! The observer. It records what clients have seen, and what the operator and the passage of time have allowed.
//!
//! The brokers read only the time. [`Cluster::take`] replaces the history after each handler, so a handler cannot write it.

use serde::{Deserialize, Serialize};

use super::cluster::Cluster;
use super::epochs::{Epoch, Offset};
use super::labels::Labels;
use super::log::{Log, Record, Records};
use super::remote::View;
use super::setting::{Context, Setting};
use super::steps::Step;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct GhostState {
    /// The records that a leader's high watermark has passed, except those that an unclean election has dropped.
    pub(crate) committed: Records,
    /// The records below this offset may be gone. All properties about records need it.
    pub(crate) removable: Offset,
    /// The records that were written before the offset `.1` of the epoch `.0` are older than `retention.ms`.
    horizon: (Epoch, Offset),
}

impl Cluster {
    /// Takes a step that [`Self::steps`] or [`Self::routine`] offers.
    pub fn take(&mut self, setting: &Setting, step: Step) -> Labels {
        #[cfg(test)]
        let before = self.clone();
        let (mut context, mut history) = (Context::new(setting), self.history);
        history.observe_input(self, step, setting);
        self.handle(step, &mut context);
        #[cfg(test)]
        fencepost_unit_tests::corruption::apply(&before, &step, &mut (), self);
        history.observe_output(self.leader_log(), setting.bounds.retention_size);
        self.history = history;
        context.labels
    }
}

impl GhostState {
    /// True if the last of `records`, and so each of them, is older than `retention.ms`.
    pub fn is_expired(&self, records: &[Record]) -> bool {
        records.last().is_none_or(|last| (last.epoch, records.len()) <= (self.horizon.0, self.horizon.1.into()))
    }

    /// Time passes, until the committed records below `offset` are older than `retention.ms`.
    fn age(&mut self, offset: Offset) {
        self.horizon = (self.committed[usize::from(offset - 1)].epoch, offset);
        // After an unclean election, a deleted record of a dropped history can precede older ones.
        let expired = (offset..=self.committed.length()).rfind(|end| self.is_expired(&self.committed[..(*end).into()]));
        self.allow(expired.expect("the horizon has passed the offset"));
    }

    fn allow(&mut self, offset: Offset) {
        self.removable = self.removable.max(offset);
    }

    /// Records what a step's request or fault permits. Its handler has not run yet, so it cannot excuse itself.
    fn observe_input(&mut self, before: &Cluster, step: Step, setting: &Setting) {
        match step {
            Step::Age(offset) => self.age(offset),
            Step::DeleteRecords(offset) => self.allow(offset),
            // The operator gives up the records that a replica has only in the remote tier.
            // Its local log start offset is only a belief, so the segments on its disk must agree.
            Step::DisableTiering(_) => {
                before.replicas.iter().for_each(|replica| self.allow(replica.log.local_start.min(replica.log.base())));
            }
            Step::Elect(broker) if setting.bounds.unclean && !before.replica(broker).in_isr => {
                let mut winner = before.replica(broker).log;
                // With this rule, the broker already has the files of a bootstrap that it has not finished.
                if let Some(id) = before.replica(broker).fetcher.download()
                    && setting.rules.tiering.downloads_first
                {
                    winner.epochs = before.remote.segment(id).checkpoint;
                }
                let lacked = last_unstored(&winner, &before.remote.latest(setting));
                self.elect_uncleanly(&winner, lacked.map_or(winner.start, |offset| offset + 1));
            }
            _ => {}
        }
    }

    /// Records what the leader acknowledges after a step: the records below its high watermark.
    fn observe_output(&mut self, leader: &Log, retention_size: Option<u8>) {
        for offset in self.committed.length()..leader.high_watermark {
            self.committed.push(leader.records[usize::from(offset)]);
            if self.is_expired(&self.committed) {
                self.allow(offset + 1);
            }
        }
        if let Some(size) = retention_size {
            self.allow(leader.end().saturating_sub(size));
        }
    }

    /// An unclean election makes the winner's log the truth. It excuses the records that the winner lacks: those after its log
    /// ends or diverges, and those below `readable`.
    fn elect_uncleanly(&mut self, winner: &Log, readable: Offset) {
        let shared = (0..).zip(self.committed.iter().zip(&*winner.records)).take_while(|(_, (old, own))| old == own);
        let shared = shared.last().map_or(0, |(offset, _)| offset + 1);
        self.committed.truncate(shared);
        self.removable = self.removable.min(shared).max(readable);
    }
}

/// The last offset of the log's remote range that no finished segment has in the log's epoch.
///
/// It looks at the segments themselves. A broker's lookup is under test, and would excuse each record that it fails to find.
fn last_unstored(log: &Log, view: &View<'_>) -> Option<Offset> {
    let is_stored = |offset: Offset, epoch: Epoch| {
        let mut segments = view.finished().map(|id| view.segment(id));
        segments.any(|segment| offset < segment.next() && segment.epochs.at(offset) == Some(epoch))
    };
    (log.start..log.base())
        .rfind(|offset| !(log.is_tiered && log.epochs.at(*offset).is_some_and(|epoch| is_stored(*offset, epoch))))
}
