//! The faults of the compaction model, and the events that triggers name.

use fencepost_terms::variants::HorizonRule;

use crate::actors::ActorState;
use crate::batch::{Batch, Kind, NONE};
use crate::broker::Broker;
use crate::labels::{Label, Labels};
use crate::message::Timer;
use crate::{Compaction, log_selection, properties, round};
use fencepost_engine::events::{Eventful, Fault, Marks};
use fencepost_engine::harness::tunable::faults_of;
use fencepost_engine::protocol::Walk;
use fencepost_engine::scene::last_step;
use fencepost_engine::world::{Action, ActionOf};

#[derive(Clone, Copy, PartialEq, Eq, strum::IntoStaticStr, strum::VariantArray)]
pub enum Event {
    Written,
    /// A cleaning round ends with its checkpoint.
    Cleaned,
    AbortedRound,
    Crash,
    LostSnapshots,
    Truncation,
    TruncationBelowWatermark,
    LostEnd,
    SnapshotReload,
    ChangeDuringRound,
    LostCheckpoint,
    PolicyChange,
    RetentionChange,
    ProducerExpiry,
    LaggingWatermark,
    ClientHorizon,
    LeaderChange,
    Retention,
    DeleteRecords,

    /// A cleaning round ends without its checkpoint.
    RoundInterrupted,
    /// The clock advances during a cleaning round.
    SlowRound,
    /// A batch above the offset map gets its delete horizon. Unlike the label, this includes a swap that recovery completes.
    StampedAboveMap,
    /// The cleaner empties a marker whose retention has passed.
    ExpiredMarkerEmptied,
    /// The cleaner removes a tombstone, and keeps an older record of its key. No delete horizon can cause that.
    OlderRecordKept,
    /// A log without producers is truncated, so Kafka does not replay it.
    ReplaySkipped,
    /// A truncation removes a COMMIT or ABORT marker.
    MarkerTruncated,
    /// The other replica has not fetched the whole log of the one that takes the step.
    Unreplicated,
    /// A log is not eligible for cleaning, and has a tombstone or marker whose retention is over.
    ExpiredInIdleLog,
    /// A log has dirty segments, but its dirty ratio is too low and it is not overdue.
    NotDirtyEnough,
    /// A log is eligible, but the cleaner takes the other partition's log first.
    Outranked,
    /// A log is past `max.compaction.lag.ms`.
    Overdue,
    /// The producer state reopens a transaction whose marker the cleaner has removed or emptied.
    CleanedTransactionReopened,
    /// After a truncation, the producer state has an open transaction whose marker is still in the log.
    TransactionReopened,
    /// A follower indexes an abort with a last stable offset above the offset after its marker.
    StableOffsetAhead,
    /// The cleaner removes the batch that ends at the last stable offset, while the high watermark is above it.
    LastStableBatchRemoved,
    /// The cleaner removes a tombstone at a delete horizon that was set before `delete.retention.ms` was raised, and the
    /// higher value would have kept it.
    HorizonOutdated,
}

impl Compaction {
    #[deny(clippy::wildcard_enum_match_arm)]
    pub(super) fn mark_timer(&self, old: &Broker, timer: Timer, marks: &mut Marks<Event>) {
        let reloads = |end: u8| self.setting.bounds.snapshots && old.snapshots.iter().any(|one| one.offset <= end);
        match timer {
            Timer::Write { .. } | Timer::WritePair { .. } | Timer::WriteUnkeyed => marks.add(Event::Written),
            Timer::WriteStamped { .. } => {
                marks.add(Event::Written);
                marks.add(Event::ClientHorizon);
            }
            Timer::Clean { .. } | Timer::FinishRound => marks.add(Event::Cleaned),
            Timer::AbortRound => marks.add(Event::AbortedRound),
            Timer::Crash { replays, .. } => {
                marks.add(Event::Crash);
                marks.add_if(replays, Event::LostSnapshots);
                marks.add_if(!replays && reloads(old.log.end), Event::SnapshotReload);
            }
            Timer::Truncate { to } => {
                marks.add(Event::Truncation);
                marks.add_if(to < old.log.high, Event::TruncationBelowWatermark);
                marks.add_if(reloads(to), Event::SnapshotReload);
                marks.add_if(old.round.is_some(), Event::ChangeDuringRound);
            }
            Timer::Lose { to } => {
                marks.add(Event::LostEnd);
                marks.add_if(reloads(to), Event::SnapshotReload);
            }
            Timer::SwitchPolicy => {
                marks.add(Event::PolicyChange);
                marks.add_if(old.round.is_some(), Event::ChangeDuringRound);
            }
            Timer::DeleteRecords { .. } => {
                marks.add(Event::DeleteRecords);
                marks.add_if(old.round.is_some(), Event::ChangeDuringRound);
            }
            Timer::Forget => marks.add(Event::LostCheckpoint),
            Timer::Alter => marks.add(Event::RetentionChange),
            Timer::Expire { .. } => marks.add(Event::ProducerExpiry),
            Timer::RaiseHigh => marks.add(Event::LaggingWatermark),
            Timer::Resign => marks.add(Event::LeaderChange),
            Timer::DeleteOldest => marks.add(Event::Retention),
            Timer::End { .. }
            | Timer::Roll
            | Timer::Tick
            | Timer::StartRound
            | Timer::BuildMap { .. }
            | Timer::CleanGroup
            | Timer::WriteOther
            | Timer::CleanOther => {}
        }
    }
}

impl Eventful for Compaction {
    type Event = Event;
    type Label = Label;

    const WORK: &'static [(Event, &'static str)] =
        &[(Event::Written, "No record was written"), (Event::Cleaned, "The cleaner never cleaned the log")];

    fn faults(&self) -> Vec<Fault> {
        faults_of(self)
    }

    fn in_step(&self, before: &ActorState, action: &ActionOf<Self>, _: &ActorState, marks: &mut Marks<Event>) {
        let (ActorState::Broker(old), Action::Timeout(_, timer)) = (before, action) else { return };
        self.mark_timer(old, *timer, marks);
    }

    fn on_path(&self, walk: &Walk<Self>, marks: &mut Marks<Event>) {
        for broker in walk[walk.len() - 1].0.actors.brokers() {
            self.in_log(broker, marks);
        }
        let Some((before, action, after)) = last_step(walk) else { return };
        let mut brokers = before.actors.brokers().zip(after.actors.brokers());
        let Some((old, new)) = brokers.nth(usize::from(action.actor())) else { return };
        let is_ahead = |batch: &Batch| batch.base >= old.log.end && batch.stable_ahead != 0;
        marks.add_if(new.log.batches.iter().any(is_ahead), Event::StableOffsetAhead);
        let Action::Timeout(_, timer) = action else { return };
        // Before KIP-534, a marker has no horizon, and expires with its segment.
        let may_expire = |marker: &Batch| marker.horizon != 0 || self.setting.rules.markers != HorizonRule::BatchHeader;
        let is_emptied = |was: &Batch| new.log.batches.iter().any(|is| is.base == was.base && is.is_empty());
        let mut markers = old.log.batches.iter().filter(|batch| batch.is_control() && !batch.is_empty());
        marks.add_if(markers.any(|was| may_expire(was) && is_emptied(was)), Event::ExpiredMarkerEmptied);
        let is_revived = |key| new.truth.is_resurrected(&new.log, key) && !old.truth.is_resurrected(&old.log, key);
        marks.add_if((0..self.setting.bounds.keys).any(is_revived), Event::OlderRecordKept);
        let stable = old.log.stable();
        let reaches_stable = |broker: &Broker| broker.log.batches.iter().any(|batch| batch.next() == stable);
        let is_rewritten = matches!(timer, Timer::Clean { .. } | Timer::CleanGroup | Timer::Crash { .. });
        let is_removed = is_rewritten && stable < old.log.high && reaches_stable(old) && !reaches_stable(new);
        marks.add_if(is_removed, Event::LastStableBatchRemoved);
        marks.add_if(self.obeys_outdated_horizon(walk, old, new), Event::HorizonOutdated);
        let has_ended = old.round.is_some() && new.round.is_none();
        marks.add_if(has_ended && *timer != Timer::FinishRound, Event::RoundInterrupted);
        marks.add_if(old.round.is_some() && *timer == Timer::Tick, Event::SlowRound);
        marks.add_if(old.replicated != NONE && old.replicated < old.log.end, Event::Unreplicated);
        let is_stamped =
            |batch: &Batch| old.log.batches.iter().any(|was| was.base == batch.base && was.horizon < batch.horizon);
        let mapped_end = old.round.as_ref().filter(|round| round.is_mapped()).map_or(NONE, |round| round.cleaned_to);
        let mut unmapped = new.log.batches.iter().filter(|batch| batch.last() >= mapped_end);
        marks.add_if(unmapped.any(is_stamped), Event::StampedAboveMap);
        let is_reload = self.setting.bounds.snapshots && matches!(timer, Timer::Truncate { .. });
        marks.add_if(is_reload && old.log.producers.iter().all(|producer| !producer.exists), Event::ReplaySkipped);
        let mut producers = old.log.producers.iter().zip(&new.log.producers).zip(new.truth.ended);
        let is_reopened = producers.any(|((was, is), ended)| is.open < ended.min(was.open));
        marks.add_if(is_reopened, Event::CleanedTransactionReopened);
        let is_ended = |batch: &Batch| {
            batch.is_control() && !batch.is_empty() && new.log.producer(batch.producer()).open < batch.base
        };
        marks.add_if(is_reload && new.log.batches.iter().any(is_ended), Event::TransactionReopened);
        let mut truncated = old.log.batches.iter().filter(|batch| batch.base >= new.log.end);
        marks.add_if(truncated.any(|batch| matches!(batch.kind(), Kind::Abort | Kind::Commit)), Event::MarkerTruncated);
    }
}

impl Compaction {
    fn obeys_outdated_horizon(&self, walk: &Walk<Self>, old: &Broker, new: &Broker) -> bool {
        let initial = self.setting.bounds.retention;
        let raise = old.world.retention.saturating_sub(initial);
        let mut leaders = walk.iter().map(|(state, _)| &state.actors.broker);
        let Some(before_raise) = leaders.rfind(|broker| broker.world.retention == initial) else { return false };
        let has_tombstone = |broker: &Broker, base: u8| {
            broker.log.batches.iter().any(|batch| batch.base == base && batch.has_tombstone())
        };
        before_raise.log.batches.iter().any(|batch| {
            let is_early =
                batch.horizon != 0 && (batch.horizon..batch.horizon.saturating_add(raise)).contains(&old.clock);
            is_early && has_tombstone(old, batch.base) && !has_tombstone(new, batch.base)
        })
    }

    fn in_log(&self, broker: &Broker, marks: &mut Marks<Event>) {
        let (setting, log, clock) = (&self.setting, &broker.log, broker.clock);
        let (from, bound) = round::bounds_of(setting, log, clock, &mut Labels::default());
        let is_eligible = round::choose(setting, log, clock, &mut Labels::default()).is_some();
        let turn = log_selection::turn(setting, broker);
        let is_expired = |batch: &Batch| (1..=clock).contains(&batch.due);
        marks.add_if(!is_eligible && log.batches.iter().any(is_expired), Event::ExpiredInIdleLog);
        // A cleaner that overlooks a log must not pass for this limit, so the settings have to permit the wait.
        let is_late = setting.bounds.max_lag.is_some_and(|lag| properties::has_waited(setting, broker, lag));
        let share = log_selection::Share::of(log, from, bound);
        let may_wait = !share.is_above(setting.bounds.dirty_percent) && !is_late;
        marks.add_if(!is_eligible && share.dirty > 0 && may_wait, Event::NotDirtyEnough);
        marks.add_if(is_eligible && turn.other && !turn.this, Event::Outranked);
        marks.add_if(log_selection::is_overdue(setting, log, from, clock), Event::Overdue);
    }
}
