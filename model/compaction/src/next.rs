//! Every step of the model, with its guard and its handler. Start reading here.
//!
//! A replica either starts a step by itself, which Stateright calls a timer, or receives a message. Any message in flight
//! can arrive next, so those steps have no guard. The consumer only reacts to each response, in `Reader::receive`.

use super::batch::{Batch, Kind, NONE, Record, UNKEYED};
use super::bounds::Grain;
use super::broker::{Broker, Role};
use super::history::Truth;
use super::labels::Labels;
use super::message::{Msg, Timer};
use super::recovery::Moment;
use super::round::Round;
use super::step::Step;
use super::{Setting, log_selection};
use fencepost_engine::parts::steps::steps;

steps! {
    /// The steps that the replica `id` can start.
    pub(crate) fn at_replica(setting: &Setting, id: u8, broker: &Broker) {
        let (bounds, log, world, round) = (&setting.bounds, &broker.log, &broker.world, broker.round.as_ref());
        let leads = broker.role == Role::Leader;
        let writes = leads && log.end < bounds.offsets;
        // The second replica has a clock and a cleaner only on request.
        let cleans = id == 0 || bounds.follower_cleans;
        let is_due = cleans && round.is_none() && log_selection::turn(setting, broker).this;
        let is_idle = leads && round.is_none();
        let may_change = leads && (round.is_none() || bounds.round_events);
        let map_sizes = || bounds.map_least..=bounds.map_most;
    }
    pub(super) fn replica_starts(step: &mut Step<'_>) {
        let (setting, broker, effect) = (step.setting, &mut *step.broker, &mut step.effect);
    }

    steps {
        // A client appends a value or a tombstone. Producer 0 has no id.
        Write { producer, key, tombstone } if writes,
            for producer in u8::from(!bounds.plain)..=bounds.producers, if lost_marker(broker, producer).is_none(),
            for key in 0..bounds.keys,
            for tombstone in [false, true], if if tombstone { key < bounds.deletable } else { bounds.values }
            => broker.write(setting, producer, &[Record { key, tombstone }], &mut effect.labels);

        // A client appends a batch with a record for each of the first two keys.
        WritePair { first, second } if writes && bounds.pairs && log.end + 1 < bounds.offsets,
            for first in [false, true], for second in [false, true], if !second || bounds.deletable > 1
            => broker.write(setting, 0, &pair(first, second), &mut effect.labels);

        // A client appends a record without a key.
        WriteUnkeyed if writes && bounds.unkeyed
            => broker.write(setting, 0, &[Record { key: UNKEYED, tombstone: false }], &mut effect.labels);

        // A client appends a tombstone whose delete horizon has already passed.
        WriteStamped { key } if writes && bounds.client_horizons, for key in 0..bounds.deletable
            => broker.write_stamped(setting, key, &mut effect.labels);

        // A marker commits or aborts a transaction.
        End { producer, commit } if writes && !bounds.idempotent,
            for producer in 1..=bounds.producers, for &commit in outcomes(setting, broker, producer)
            => broker.end_transaction(setting, producer, commit, &mut effect.labels);

        // The log starts a new active segment, so the cleaner can reach the previous one.
        Roll if cleans && world.rolls < bounds.rolls && log.can_roll() => broker.roll(setting);

        // The high watermark reaches the log end, and the clock advances.
        RaiseHigh if leads && bounds.lagging && log.high < log.end => broker.log.raise_high(broker.log.end);
        Tick if cleans && broker.clock < bounds.clock => broker.clock += 1;

        // The cleaner takes the next four steps at once.
        Clean { entries } if is_due && bounds.grain == Grain::Atomic, for entries in map_sizes() => step.whole_round(entries);

        // The cleaner reads the clock, and chooses the range to clean.
        StartRound if is_due && bounds.grain == Grain::Steps => broker.start_round(setting, effect);

        // It notes the latest offset of each key in that range, in a map with room for `entries` keys.
        BuildMap { entries } if cleans && round.is_some_and(|round| !round.is_mapped()), for entries in map_sizes()
            => broker.build_map(setting, entries, effect);

        // It rewrites a group of segments. `recopy.rs` decides which records stay, and when a tombstone goes.
        CleanGroup if cleans && round.is_some_and(|round| round.is_mapped() && round.has_group()) => step.next_group();

        // It saves the new first dirty offset, or it is aborted without saving that.
        FinishRound if cleans && round.is_some_and(|round| round.is_mapped() && !round.has_group())
            => broker.finish_round(setting, &mut effect.labels);
        AbortRound if cleans && bounds.aborts && round.is_some() => broker.abort_round(&mut effect.labels);

        // The broker crashes, perhaps during a swap of segments, and recovers. With `replays`, it loses its producer
        // snapshots. Outside a round, a crash changes only the producers' state or an uncleanable partition.
        Crash { moment, replays } if leads && bounds.crashes,
            for moment in moments(round), for replays in [false, true],
            if if replays { bounds.replays } else { round.is_some() || bounds.snapshots || broker.is_uncleanable() }
            => broker.crash(setting, moment, replays, &mut effect.labels);

        // The log is truncated. This stands for a period in which the replica was a follower and had diverged.
        Truncate { to } if may_change && world.cuts < bounds.truncations,
            for to in if bounds.above_watermark { log.high } else { log.start }..log.end
            => broker.truncate(setting, to, &mut effect.labels);

        // A crash loses the end of the log.
        Lose { to } if is_idle && world.cuts < bounds.losses, for to in log.start..log.end
            => broker.lose_end(setting, to, &mut effect.labels);

        // An operator changes `cleanup.policy` or `delete.retention.ms`.
        SwitchPolicy if may_change && world.policies < bounds.policies => broker.switch_policy();
        Alter if leads && bounds.altered.is_some_and(|retention| world.retention != retention)
            => broker.world.retention = setting.bounds.altered.unwrap_or(setting.bounds.retention);

        // The cleaner's checkpoint file is lost.
        Forget if is_idle && world.forgets < bounds.forgets && log.checkpoint != NONE => broker.lose_checkpoint();

        // Kafka's periodic check removes all expired producers at once, so the first one stands for the step.
        Expire { producer } if leads,
            for producer in (1..=bounds.producers).filter(|id| log.producer(*id).is_expired(bounds.expiry, broker.clock)).take(1)
            => broker.expire_producers(setting, &mut effect.labels);

        // Retention deletes the oldest segment.
        DeleteOldest if is_idle && bounds.deletes && !broker.is_uncleanable()
            && log.segments.get(1).is_some_and(|second| second.base <= deletable(setting, broker))
            => broker.delete_oldest(&mut effect.labels);

        // The leader hands over to a follower that has caught up.
        Resign if is_idle && bounds.elects && !world.elected && broker.replicated == log.end && log.high == log.end
            => effect.sends = Some(broker.resign());

        // `DeleteRecords` advances the log start offset.
        DeleteRecords { to } if may_change && bounds.deletes_records, for to in log.start + 1..=deletable(setting, broker)
            => broker.log.start = broker.log.start.max(to);

        // Another partition's log gets a write, or wins the only cleaner thread.
        WriteOther if leads && log_selection::other_is_written(setting, broker) => broker.write_other(setting);
        CleanOther if is_idle && world.other > 0 && log_selection::turn(setting, broker).other
            => broker.clean_other(setting, &mut effect.labels);
    }
}

/// A replica receives a message from the other one, and returns its response. `Broker::serve_consumer` answers a fetch.
#[deny(clippy::wildcard_enum_match_arm)]
pub(super) fn replica_receives(broker: &mut Broker, setting: &Setting, msg: Msg, labels: &mut Labels) -> Option<Msg> {
    match msg {
        // The leader responds to its follower's fetch with the next batch.
        Msg::Replicate { from } if broker.role == Role::Leader => {
            let batch = broker.serve_follower(from);
            Some(Msg::Replicated { batch, high: broker.log.high, truth: Truth::default() })
        }
        // The follower appends that batch with its delete horizon, and fetches again.
        Msg::Replicated { batch, high, .. } if broker.role == Role::Follower => {
            broker.follow(setting, batch, high, labels);
            Some(Msg::Replicate { from: broker.log.end })
        }
        // The follower becomes the leader.
        Msg::Elect { epochs } => {
            broker.lead(epochs, labels);
            None
        }
        Msg::Fetch { .. } | Msg::Fetched { .. } | Msg::Replicate { .. } | Msg::Replicated { .. } => None,
    }
}

fn pair(first: bool, second: bool) -> [Record; 2] {
    [Record { key: 0, tombstone: first }, Record { key: 1, tombstone: second }]
}

/// The producer's marker that a truncation has removed. The producer waits until its coordinator has written that again.
#[inline]
fn lost_marker(broker: &Broker, producer: u8) -> Option<Kind> {
    (broker.world.cuts > 0).then(|| broker.log.reopened(producer)).flatten().and_then(Batch::lost_marker)
}

/// The ways in which the producer's transaction can end now. `true` stands for a commit.
#[inline]
fn outcomes(setting: &Setting, broker: &Broker, producer: u8) -> &'static [bool] {
    match lost_marker(broker, producer) {
        Some(Kind::Commit) => &[true],
        Some(_) => &[false],
        None if setting.bounds.empty_transactions || has_transaction(setting, broker, producer) => &[false, true],
        None => &[],
    }
}

/// True if the producer has written to this log in its current transaction.
fn has_transaction(setting: &Setting, broker: &Broker, producer: u8) -> bool {
    let open = broker.log.producer(producer).open;
    if open == NONE || !setting.bounds.snapshots {
        return open != NONE;
    }
    let from = broker.truth.after_last_marker(&broker.log, producer);
    open >= from || broker.log.batches.iter().any(|batch| batch.producer() == producer && batch.base >= from)
}

/// The moments at which the broker can crash. Those within a swap need a round that still has segments to swap.
#[inline]
fn moments(round: Option<&Round>) -> impl Iterator<Item = Moment> {
    let swaps = round.is_some_and(Round::has_group);
    std::iter::once(Moment::Between).chain(Moment::WITHIN.into_iter().filter(move |_| swaps))
}

/// The offset below which the leader may delete. The model does not send the log start offset to the follower, so the
/// leader deletes only records that are stable and replicated.
fn deletable(setting: &Setting, broker: &Broker) -> u8 {
    if setting.bounds.replicas > 1 { broker.log.stable().min(broker.replicated) } else { broker.log.high }
}
