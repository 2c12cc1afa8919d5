//! The invariants of a running broker. They hold in every variant, whatever metadata and messages a trace supplies.

use super::broker::Broker;
use super::process::Process;
use crate::storage::names::Offset;

impl Process {
    pub(super) fn validate(&self) {
        let (start, high_watermark, end) = (self.log.log_start(), self.log.high_watermark(), self.log.end_offset());
        // Kafka's high watermark can fall to the base offset of the batch around the log start offset.
        let start = start.min(self.position_of(start));
        assert!(start <= high_watermark && high_watermark <= end, "the high watermark is outside the log");
        let epochs = self.log.epochs().entries();
        assert!(
            epochs.is_sorted_by(|a, b| a.epoch < b.epoch && a.start_offset <= b.start_offset),
            "the epoch cache is out of order"
        );
        assert!(!self.failed || self.entry.is_none(), "the fetcher has a partition that it marked as failed");
        assert!(
            self.outstanding().iter().all(|(_, id)| *id < self.next_correlation),
            "a correlation id will be reused"
        );

        let Some(leading) = self.leading() else {
            assert!(self.parked.is_empty(), "a fetch waits at a broker that does not lead");
            return;
        };
        assert!(self.entry.is_none(), "the leader fetches");
        assert!(leading.epoch_start <= end, "the leader has truncated its log");
        let mut followers = self.setup.replicas.iter().filter(|replica| **replica != self.setup.broker);
        assert!(followers.all(|id| leading.remotes.contains_key(id)), "the leader has forgotten a follower");
        if let Some(pending) = leading.isr.pending() {
            assert_eq!(pending.request.leader_epoch, self.leader_epoch, "an ISR change outlived its leader epoch");
        }
    }
}

/// Lets a test break an invariant of a running broker.
pub fn force_high_watermark(broker: &mut Broker, offset: Offset) {
    if let Ok(process) = broker.process() {
        process.log.force_high_watermark(offset);
    }
}
