//! Every step of the model, with its guard and its handler. Start reading here.
//!
//! An actor either starts a step by itself, which Stateright calls a timer, or receives a message. Any message in flight
//! can arrive next, so those steps have no guard.

use super::Setting;
use super::bounds::{Bounds, Metadata};
use super::broker::{Broker, Handler};
use super::controller::{Controller, Image, NOBODY, Registration, Ruling, bit};
use super::future_replica::Disk;
use super::log::Offset;
use super::message::{Damage, Election, Msg, Timer};
use super::replica_state::{Parked, Phase, Role};
use fencepost_engine::parts::steps::steps;

steps! {
    /// The steps that the controller can start.
    pub(crate) fn at_controller(setting: &Setting, controller: &Controller) {
        let (bounds, now) = (&setting.bounds, &controller.now);
        let [.., fences, unfences, shutdowns] = controller.spent;
        let has_epochs = now.epoch < bounds.epochs.cast_signed();
        // Removing the leader starts an election.
        let is_removable = |broker: u8| has_epochs || now.leader != broker;
    }
    pub(crate) fn controller_starts(controller: &mut Controller, setting: &Setting) -> Ruling {}

    steps {
        // An operator asks for an election. Its winner gets a new leader epoch.
        Elect(election) if has_epochs, for election in elections(bounds), if may_elect(bounds, controller, election)
            => controller.handle_election(setting, election);

        // A broker's session expires. It leaves the ISR, and loses any leadership.
        Fence(broker) if fences < bounds.fences,
            for broker in 0..bounds.brokers, if bounds.fenced & !now.fenced & bit(broker) != 0 && is_removable(broker)
            => controller.handle_fencing(setting, broker);

        // A fenced broker sends a heartbeat. A partition without a leader can then elect it.
        Unfence(broker) if unfences < bounds.unfences && (has_epochs || now.leader != NOBODY),
            for broker in 0..bounds.brokers, if now.fenced & bit(broker) != 0
            => controller.handle_unfencing(setting, broker);

        // A broker starts its controlled shutdown.
        ShutDown(broker) if shutdowns < bounds.shutdowns,
            for broker in 0..bounds.brokers, if now.shutting & bit(broker) == 0 && is_removable(broker)
            => controller.handle_shutdown(setting, broker);
    }
    others: Timer::Apply(_) | Timer::Produce | Timer::Poll | Timer::Fail { .. } | Timer::Resend | Timer::Expire { .. }
        | Timer::RecordFetch(_) | Timer::ShrinkIsr | Timer::Checkpoint | Timer::Crash | Timer::Start { .. } | Timer::Stop
        | Timer::StartDamaged(_) | Timer::ProducePair | Timer::AlterLogDirs | Timer::Copy | Timer::DiskOffline
        | Timer::DiskOnline,
}

steps! {
    /// The steps that the broker `me` can start. `log` holds the controller's records.
    pub(crate) fn at_broker(setting: &Setting, me: u8, broker: &Broker, log: &[Image]) {
        let (bounds, own, up, future) = (&setting.bounds, usize::from(me), broker.up, &broker.future);
        let is_among = |brokers: u8| brokers & bit(me) != 0;
        let may_crash = up && broker.crashes < bounds.crashes[own];
        // While the fetcher waits for a ListOffsets response, it holds a lock that is needed to apply metadata.
        let is_locked = matches!(broker.entry.phase, Phase::Latest | Phase::Earliest);
    }
    pub(super) fn broker_starts(it: &mut Handler<'_>) {}

    steps {
        // The broker applies the controller's records up to `image`, and so becomes the leader or a follower.
        Apply(image) if up && bounds.metadata == Metadata::Log && !is_locked,
            for &image in log.iter().filter(|image| can_apply(me, broker, image)).take(bounds.batch.into())
            => it.apply(&image);

        // A client produces a record with `acks=all`, or with `acks=1` if the ISR is too small for that.
        Produce if !is_among(bounds.pairs) && may_append(bounds, me, broker, 1) => it.produce(1);

        // The follower's back-off ends, and it sends its next request.
        Poll if up && may_fetch(broker) => it.poll();

        // The follower's request times out. `round` counts its timeouts and its crashes.
        Fail { peer } if up && broker.round - broker.crashes < bounds.fails[own],
            for peer in 0..bounds.brokers, if awaits(broker, peer)
            => it.fail(peer);

        // The leader's `AlterPartition` request times out, and it sends another copy.
        Resend if broker.request.is_some() => it.resend();

        // A delayed fetch reaches its maximum wait time.
        Expire { place } if up && bounds.expires, for (place, parked) in (0..).zip(&broker.parked), if *parked != Parked::NONE
            => it.expire(place);

        // The leader records the position of a fetch for which it has already read the log.
        RecordFetch(index), for (index, _) in (0..).zip(&*broker.fetches) => it.record_fetch(index);

        // `replica.lag.time.max.ms` elapses, and the leader proposes to remove its lagging followers.
        ShrinkIsr if broker.leads() && broker.lags < bounds.shrinks => it.lag_time_passes();

        // The broker writes its high watermark to disk.
        Checkpoint if up && bounds.checkpoints && (broker.checkpoint != broker.high || bounds.idle_checkpoints)
            => it.broker.checkpoint = it.broker.high;

        // The broker loses everything but its disk.
        Crash if may_crash => it.crash();

        // The broker starts with its log up to `keep`. A running follower does that without the controller noticing.
        Start { keep } if if up { may_crash && is_among(bounds.unnoticed) && broker.can_restart_unnoticed() } else { bounds.restarts },
            for keep in surviving_ends(bounds, me, broker)
            => if it.broker.up { it.restart_unnoticed() } else { it.start(keep, None) };

        // The broker stops cleanly.
        Stop if may_crash && is_among(bounds.stops) => it.stop();

        // The broker starts with a damaged leader epoch checkpoint.
        StartDamaged(damage) if !up && bounds.restarts && is_among(bounds.damages), for damage in Damage::ALL
            => it.start(it.broker.log.end, Some(damage));

        // A client produces a batch of two records.
        ProducePair if is_among(bounds.pairs) && may_append(bounds, me, broker, 2) => it.produce(2);

        // The replica starts to move to another disk, where its future replica copies it.
        AlterLogDirs if up && future.disk == Disk::None && broker.role != Role::None && is_among(bounds.moves) && future.moves == 0
            => it.alter_log_dirs();
        Copy if up && future.disk == Disk::Here => it.copy();
        DiskOffline if up && future.disk == Disk::Here && future.outages < bounds.outages => it.disk_offline();
        DiskOnline if up && future.disk == Disk::Away => it.disk_online();
    }
    others: Timer::Elect(_) | Timer::Fence(_) | Timer::Unfence(_) | Timer::ShutDown(_),
}

/// A broker receives a message from the actor `from`.
pub(super) fn broker_receives(it: &mut Handler<'_>, from: u8, msg: Msg) {
    match msg {
        // A message to a stopped broker is lost.
        _ if !it.broker.up => {}

        // The leader fences a fetch by its leader epoch, and responds with records or with the point of divergence.
        Msg::Fetch { sent, broker_epoch, .. } => it.fetch(from, sent, broker_epoch),
        // The follower appends the records, or truncates to that point (KIP-595).
        Msg::FetchReply { sent, answer } => it.fetch_reply(from, sent, answer),

        // Before KIP-595, the follower first asks where its latest epoch ends, and truncates by that (KIP-101, KIP-279).
        Msg::EpochEndRequest { sent } => it.epoch_end(from, sent),
        Msg::EpochEndReply { sent, answer } => it.epoch_end_reply(from, sent, answer),

        // After a fetch that is out of range, the follower looks up the bounds of the leader's log.
        Msg::ListOffsets { sent, earliest } => it.list_offsets(from, sent, earliest),
        Msg::ListOffsetsReply { sent, earliest, answer } => it.list_offsets_reply(from, sent, earliest, answer),

        // The leader learns the result of its proposal, unless it has closed that connection.
        Msg::AlterPartitionReply { connection, .. } if connection != it.broker.connection => {}
        Msg::AlterPartitionReply { broker_epoch, answer, .. } => it.alter_reply(broker_epoch, answer),

        // This replaces the step `Apply` if metadata travels in messages.
        Msg::Metadata { image } if can_apply(it.me, it.broker, &image) => it.apply(&image),
        Msg::Metadata { .. } => {}

        Msg::AlterPartition { .. } | Msg::Register { .. } => unreachable!("{msg:?} goes to the controller"),
    }
}

/// The controller receives a request from the broker `from`.
pub(super) fn controller_receives(controller: &mut Controller, setting: &Setting, from: u8, msg: Msg) -> Ruling {
    match msg {
        // The leader proposes a new ISR (KIP-497).
        Msg::AlterPartition { epoch, partition_epoch, isr, broker_epochs, broker_epoch, connection } => {
            let checked =
                controller.validate(setting, from, (epoch, partition_epoch), isr, broker_epochs, broker_epoch);
            controller.answer_alter(setting, from, isr, (broker_epoch, connection), checked)
        }
        // A restarted broker registers with its new broker epoch.
        Msg::Register { broker_epoch, claims_clean_start, .. } => {
            controller.handle_registration(setting, Registration { broker: from, broker_epoch, claims_clean_start })
        }
        Msg::Fetch { .. }
        | Msg::FetchReply { .. }
        | Msg::EpochEndRequest { .. }
        | Msg::EpochEndReply { .. }
        | Msg::ListOffsets { .. }
        | Msg::ListOffsetsReply { .. }
        | Msg::AlterPartitionReply { .. }
        | Msg::Metadata { .. } => unreachable!("{msg:?} goes to a broker"),
    }
}

fn elections(bounds: &Bounds) -> impl Iterator<Item = Election> {
    [Election::Preferred, Election::Unclean].into_iter().chain((0..bounds.brokers).map(Election::Chosen))
}

#[inline]
fn may_elect(bounds: &Bounds, controller: &Controller, election: Election) -> bool {
    let ([preferred, chosen, unclean, ..], now) = (controller.spent, &controller.now);
    let is_candidate = |broker: u8| now.isr & bit(broker) != 0 && now.is_active(broker) && now.leader != broker;
    match election {
        Election::Preferred => preferred < bounds.preferred && is_candidate(0),
        Election::Chosen(broker) => chosen < bounds.chosen && is_candidate(broker),
        Election::Unclean => {
            unclean < bounds.unclean && now.leader == NOBODY && (0..bounds.brokers).any(|broker| now.is_active(broker))
        }
    }
}

/// True if the broker is running, has not applied `image` yet, and is registered in it with its current epoch.
pub(crate) fn can_apply(me: u8, broker: &Broker, image: &Image) -> bool {
    broker.up && image.index > broker.index && image.broker_epochs[usize::from(me)] == broker.broker_epoch
}

/// True if the broker leads with a large enough ISR for its producers, and the bounds leave room for a batch of this size.
#[inline]
fn may_append(bounds: &Bounds, me: u8, broker: &Broker, records: u8) -> bool {
    let budget = bounds.writes[usize::from(me)] + if me == bounds.start.leader { bounds.start.records } else { 0 };
    broker.leads()
        && (bounds.acks_one || !broker.is_below_minimum(bounds))
        && broker.written + records <= budget
        && broker.log.end + records.cast_signed() <= bounds.offsets.cast_signed()
        && broker.log.has_room_for(records)
}

/// True if the broker follows a leader, and its fetcher has no request in flight.
fn may_fetch(broker: &Broker) -> bool {
    broker.role == Role::Follower
        && broker.leader != NOBODY
        && !matches!(broker.entry.phase, Phase::Idle | Phase::Failed)
        && !awaits(broker, broker.leader)
}

fn awaits(broker: &Broker, peer: u8) -> bool {
    broker.outstanding.get(usize::from(peer)).is_some_and(|round| *round != 0)
}

/// The offsets at which the broker's log can end after a restart. A crash can lose the records that were not flushed.
fn surviving_ends(bounds: &Bounds, me: u8, broker: &Broker) -> impl Iterator<Item = Offset> {
    let log = &broker.log;
    let is_lossy = !broker.up && bounds.lossy & bit(me) != 0;
    let flushed = if is_lossy { bounds.flushed.cast_signed().max(log.start) } else { log.end };
    // Recovery discards a partly written batch, so the log can only end at a batch boundary.
    (flushed..log.end).filter(|keep| log.base_of(*keep) == *keep).chain([log.end])
}
