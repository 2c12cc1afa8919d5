//! The faults of each protocol that its bounds can rule out. A result without a violation says nothing about them.

use super::{compaction, consumer, fencing, replication};

fn impossible(faults: &[(bool, &'static str)]) -> Vec<&'static str> {
    faults.iter().filter(|(possible, _)| !possible).map(|(_, fault)| *fault).collect()
}

pub(super) fn fencing(bounds: &fencing::bounds::Bounds) -> Vec<&'static str> {
    impossible(&[
        (bounds.give_ups > 0, "heartbeat timeouts"),
        (bounds.commit_give_ups > 0 && bounds.commits > 0, "commit timeouts"),
        (bounds.fail_overs > 0, "coordinator fail-overs"),
        (bounds.sessions > 0, "session timeouts of live members"),
        (bounds.rebalances > 0, "rebalance timeouts"),
        (bounds.leaves > 0, "members leaving"),
        (bounds.returns > 0 && bounds.leaves > 0, "rejoining after a leave"),
        (bounds.crashes > 0, "member crashes"),
        (bounds.restarts > 0 && bounds.statics != 0, "restarts of static members"),
        (bounds.subscriptions > 0, "subscription changes"),
        (bounds.stuck, "a member that never revokes"),
        (bounds.other.is_some() && bounds.fail_overs > 0, "a fail-over to another release"),
    ])
}

pub(super) fn compaction(
    bounds: &compaction::bounds::Bounds,
    added: compaction::added::AddedBounds,
) -> Vec<&'static str> {
    let reloads = bounds.producers > 0 && bounds.truncations + bounds.losses > 0;
    let changes = bounds.truncations + bounds.policies > 0 || bounds.deletes_records;
    impossible(&[
        (bounds.aborts, "aborted cleaning rounds"),
        (bounds.crashes, "broker crashes"),
        (bounds.crashes && bounds.replays, "lost producer snapshots"),
        (bounds.truncations > 0, "log truncations"),
        (bounds.losses > 0, "losing the end of the log"),
        // The next three narrow a fault, so they are listed only if that fault is possible.
        (!added.above_watermark || bounds.truncations == 0, "truncations below the high watermark"),
        (added.snapshots || !reloads, "reloading an older producer snapshot"),
        (added.round_events || !changes, "truncations, policy changes and DeleteRecords during a cleaning round"),
        (bounds.forgets > 0, "losing the cleaner's checkpoint"),
        (bounds.policies > 0, "changes of cleanup.policy"),
        (bounds.altered.is_some(), "changes of delete.retention.ms"),
        (bounds.expiry.is_some_and(|ticks| ticks < bounds.clock) && bounds.producers > 0, "producer expiry"),
        (bounds.lagging, "a lagging high watermark"),
        (bounds.client_horizons, "delete horizons set by clients"),
        (bounds.elects, "leader changes"),
    ])
}

pub(super) fn replication(bounds: &replication::bounds::Bounds) -> Vec<&'static str> {
    let brokers = |budgets: &[u8]| -> u8 {
        (0..bounds.brokers).filter(|id| budgets[usize::from(*id)] > 0).map(|id| 1 << id).sum()
    };
    let (crashing, elections) = (brokers(&bounds.crashes), bounds.epochs > 0 && bounds.brokers > 1);
    let restarting = if bounds.restarts { crashing } else { 0 };
    let fencing = bounds.fences > 0 && bounds.fenced != 0;
    // The controller also fences a broker that restarts, so restarts can make a broker inactive too.
    let inactive = fencing || restarting != 0 || bounds.shutdowns > 0;
    impossible(&[
        (elections && bounds.preferred > 0, "preferred leader elections"),
        (elections && bounds.chosen > 0, "elections of any ISR member"),
        (elections && bounds.unclean > 0 && inactive, "unclean elections"),
        (fencing, "fencing a live broker"),
        (bounds.unfences > 0 && inactive, "the return of a fenced broker"),
        (bounds.shutdowns > 0, "controlled shutdowns"),
        (crashing != 0, "broker crashes"),
        (restarting != 0, "broker restarts"),
        (restarting & bounds.lossy != 0, "losing unflushed records"),
        (restarting & bounds.damages != 0, "damaged epoch checkpoints"),
        (brokers(&bounds.fails) != 0, "request timeouts"),
        (bounds.shrinks > 0, "ISR shrinks for lag"),
        (bounds.moves != 0, "moves to another disk"),
        (bounds.moves != 0 && bounds.outages > 0, "disk outages"),
    ])
}

pub(super) fn consumer(bounds: &consumer::bounds::Bounds) -> Vec<&'static str> {
    impossible(&[
        (bounds.clean > 0, "clean elections"),
        (bounds.unclean > 0 && bounds.elected != 0, "unclean elections"),
        (bounds.late_hearing && bounds.clean + bounds.unclean > 0, "a leader that learns of its election late"),
        (bounds.stale > 0 && bounds.metadata > 0, "stale metadata"),
        (bounds.fails > 0, "lost connections"),
        (bounds.restarts > 0, "application restarts"),
        (bounds.seeks > 0, "seeks"),
        (bounds.recreations > 0, "recreating the topic"),
    ])
}
