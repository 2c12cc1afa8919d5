//! A follower skips the records that only the remote tier has (Kafka's `TierStateMachine`, and
//! `AbstractFetcherThread#handleOffsetsMovedToTieredStorage`).
//!
//! It asks the leader where to start, and finds the remote segment just below that. It then empties its log at the end of
//! that segment, and downloads the epochs and the producer state that the skipped records would have given it.

use super::{Download, RemoteTier};
use crate::replica::broker::{Broker, BrokerError};
use crate::replica::process::Process;
use crate::storage::epoch_cache::EpochCache;
use crate::storage::log::Log;
use crate::storage::log_error::LogError;
use crate::storage::names::{LeaderEpoch, Offset};

/// What the leader responds to the follower's `ListOffsets` and `OffsetsForLeaderEpoch` requests.
#[derive(Debug)]
pub struct LeaderOffsets {
    /// True if its response to the fetch is `OFFSET_MOVED_TO_TIERED_STORAGE` instead of `OFFSET_OUT_OF_RANGE`.
    has_moved: bool,
    start: Offset,
    local_start: Offset,
    /// The first offset that is not uploaded, if the leader knows it.
    pending: Option<Offset>,
    end: Offset,
    /// True if it answers as for `EARLIEST_TIMESTAMP`: with its first cached epoch, even if that ends below the log start.
    names_first_epoch: bool,
    epochs: EpochCache,
}

impl LeaderOffsets {
    /// The offsets of a leader whose local log has refused a fetch at `offset`.
    #[must_use]
    pub fn of(log: &Log, offset: Offset) -> Self {
        let (start, end) = (log.log_start(), log.end_offset());
        let is_known = log.is_tiered() && log.highest_remote().0 >= 0;
        Self {
            has_moved: log.has_moved(offset),
            start,
            local_start: if log.is_tiered() { log.local_start() } else { start },
            pending: is_known.then(|| log.highest_remote().next().max(start)),
            end,
            names_first_epoch: !log.is_tiered() || !is_known && log.local_start() == start && start < end,
            epochs: log.epochs().cache().clone(),
        }
    }

    /// The epoch of the record before `offset`, as the follower works it out from the epoch of `offset`.
    fn epoch_before(&self, offset: Offset) -> Option<LeaderEpoch> {
        let first = self.epochs.entries().first().filter(|first| first.start_offset <= offset);
        let epoch = if self.names_first_epoch { first?.epoch } else { self.epochs.epoch_for_offset(offset)? };
        let earlier = self.epochs.end_offset_for(LeaderEpoch(epoch.0 - 1), self.end);
        Some(if earlier.end_offset >= offset { earlier.epoch } else { epoch })
    }
}

impl RemoteTier {
    /// Handles a range error in the follower's fetch. Returns false if the remote tier plays no part in that. Otherwise the
    /// caller must end the request, and the follower has either bootstrapped or will fetch from its old offset again.
    pub fn bootstrap(
        &self,
        follower: &mut Broker,
        leader: &LeaderOffsets,
        fails: Option<Download>,
    ) -> Result<bool, BrokerError> {
        let process = follower.process()?;
        // KIP-1023: an empty follower also skips the uploaded records that the leader still has.
        let is_empty = process.log.end_offset().0 == 0 && leader.end.0 != 0;
        let target = if self.from_last_tiered_offset && process.log.is_tiered() && is_empty {
            // `ReplicaManager#fetchOffset` drops an offset that no record has, except for the earliest and the latest one.
            let is_sent =
                |pending: &Offset| *pending < leader.end || *pending == leader.end && self.fixes.reports_full_tier;
            leader.pending.filter(is_sent).or(Some(leader.start).filter(|start| *start == leader.local_start))
        } else if leader.has_moved {
            Some(leader.local_start)
        } else {
            return Ok(false);
        };
        // Kafka looks for a segment below the leader's log start offset even if there is none, and never gets further.
        // It also waits if the local log start offset has stayed behind while tiering was off.
        let skips_nothing = target.map_or(leader.local_start < leader.start, |target| target == leader.start);
        if skips_nothing && !leader.has_moved && self.fixes.skips_empty_tier {
            return Ok(false);
        }
        if let Some(target) = target
            && process.log.is_tiered()
        {
            self.build_state(process, leader, target, fails)?;
        }
        process.persist()?;
        Ok(true)
    }

    /// `TierStateMachine#buildRemoteLogAuxState`. An early return stands for an exception, after which the fetcher retries.
    fn build_state(
        &self,
        process: &mut Process,
        leader: &LeaderOffsets,
        target: Offset,
        fails: Option<Download>,
    ) -> Result<(), LogError> {
        let cache = &self.managers[&process.setup.broker].cache;
        let found = leader.epoch_before(target).and_then(|epoch| cache.find(&self.remote, epoch, Offset(target.0 - 1)));
        let Some(id) = found else { return Ok(()) };
        let (next, files) = (self.remote.segments[id].last.next(), self.remote.store.get(&id));
        if self.fixes.downloads_first && (files.is_none() || fails.is_some()) {
            return Ok(());
        }
        process.log.restart_at(next, leader.start, Process::clock())?;
        // From here on, a failure leaves a log that looks complete to the next leader epoch or start.
        if fails == Some(Download::Epochs) {
            return Ok(());
        }
        let Some(files) = files else { return Ok(()) };
        process.log.install_epochs(&files.epochs)?;
        if fails.is_none() {
            process.log.install_snapshot(&files.snapshot, self.fixes.restores_producers, Process::clock())?;
            process.fetch_from(process.entry.expect("the follower has fetched"), next);
        }
        Ok(())
    }
}
