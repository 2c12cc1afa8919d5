//! What the replicas and the consumer must achieve once the faults and the writes stop (`work-ends`).

use crate::Compaction;
use crate::actors::Actors;
use crate::batch::Batch;
use crate::message::Timer;
use fencepost_engine::fairness::{Fairness, first_unmet};
use fencepost_engine::protocol::Protocol;

pub(crate) const FAIRNESS: Fairness<Compaction> = Fairness {
    // With a full offset map, each offset can take a cleaning round, which has a step for each segment.
    rounds: 320,
    is_routine: |timer| timer == Timer::RaiseHigh || is_cleaning(timer),
    timeouts: |_, _| Vec::new(),
    has_room: |_| true,
    unmet,
};

fn is_cleaning(timer: Timer) -> bool {
    use Timer::{BuildMap, Clean, CleanGroup, CleanOther, FinishRound, StartRound};
    matches!(timer, Clean { .. } | StartRound | BuildMap { .. } | CleanGroup | FinishRound | CleanOther)
}

fn unmet(model: &Compaction, actors: &Actors) -> Option<&'static str> {
    let (bounds, first, reader) = (&model.setting.bounds, &actors.broker, &actors.reader);
    // The first leader need not fetch after it has resigned.
    let follower = actors.other.as_deref().filter(|_| !first.world.elected);
    let end = first.log.batches.last().map_or(0, Batch::next);
    // `fetch-returns-next-records` judges a gap after the last readable batch.
    let reachable = first.log.batches.iter().rfind(|batch| batch.base < first.log.stable()).map_or(0, Batch::next);
    let readable = reachable.min(first.log.stable()).max(first.log.start);
    let mut is_busy = actors.brokers().any(|one| one.round.is_some());
    (0..bounds.replicas).for_each(|id| model.timers(actors, id, &mut |timer| is_busy |= is_cleaning(timer)));
    first_unmet(&[
        ("a replica leads and commits its whole log", actors.leaders().any(|one| one.log.high == one.log.end)),
        ("the follower reaches the leader's log end", follower.is_none_or(|one| one.log.end >= end)),
        ("the follower learns the high watermark", follower.is_none_or(|one| one.log.high >= end)),
        ("the leader learns the follower's position", follower.is_none() || first.replicated >= end),
        ("the consumer reaches the end", bounds.reader.is_none() || reader.at >= reader.target.min(readable)),
        ("the cleaner comes to rest", !is_busy),
    ])
}
