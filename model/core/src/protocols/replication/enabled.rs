//! Decides which local events ([`Timer`]s) are enabled in a state. Events are reported in ascending order.

use super::added::Details;
use super::bounds::{Bounds, Metadata, Setting};
use super::broker::Broker;
use super::controller::{Controller, Image, NOBODY, bit};
use super::future_replica::Disk;
use super::message::{Damage, Election, Timer};
use super::replica_state::{Parked, Phase, Role};

/// Returns true if the broker is running, has not applied `image` yet, and is registered in it with its current epoch.
#[must_use]
pub fn can_apply(me: u8, broker: &Broker, image: &Image) -> bool {
    broker.up && image.index > broker.index && image.broker_epochs[usize::from(me)] == broker.broker_epoch
}

/// Calls `each` for every event that is enabled at a broker. `log` holds the metadata that the broker might apply.
pub fn at_broker(setting: &Setting, me: u8, broker: &Broker, log: &[Image], each: &mut dyn FnMut(Timer)) {
    at_broker_with(setting, Details::default(), me, broker, log, each);
}

pub(super) fn at_broker_with(
    setting: &Setting,
    details: Details,
    me: u8,
    broker: &Broker,
    log: &[Image],
    each: &mut dyn FnMut(Timer),
) {
    let bounds = &setting.bounds;
    let place = usize::from(me);
    if !broker.up {
        if bounds.restarts {
            let end = broker.log.end;
            if bounds.lossy & bit(me) != 0 {
                let flushed = bounds.flushed.cast_signed().max(broker.log.start);
                // Recovery discards a partly written batch, so the log can only end at a batch boundary.
                let whole = |keep: &i8| broker.log.base_of(*keep) == *keep;
                (flushed..end).filter(whole).for_each(|keep| each(Timer::Start { keep }));
            }
            each(Timer::Start { keep: end });
            if bounds.damages & bit(me) != 0 {
                for damage in Damage::ALL {
                    each(Timer::StartDamaged(damage));
                }
            }
        }
        return;
    }
    // While the fetcher waits for a ListOffsets response, it holds a lock that is needed to apply metadata.
    let locked = matches!(broker.entry.phase, Phase::Latest | Phase::Earliest);
    if bounds.metadata == Metadata::Log && !locked {
        let ready = log.iter().filter(|image| can_apply(me, broker, image));
        ready.take(usize::from(bounds.batch)).for_each(|image| each(Timer::Apply(*image)));
    }
    let written = bounds.writes[place] + if me == bounds.start.leader { bounds.start.records } else { 0 };
    let pair = bounds.pairs & bit(me) != 0;
    let ready = broker.role == Role::Leader && broker.isr.count_ones() >= bounds.effective_min_isr();
    let fits = |records: u8| {
        let end = broker.log.end + records.cast_signed();
        broker.written + records <= written && end <= bounds.offsets.cast_signed() && broker.log.has_room_for(records)
    };
    if ready && !pair && fits(1) {
        each(Timer::Produce);
    }
    let owed = |peer: u8| broker.outstanding.get(usize::from(peer)).is_some_and(|round| *round != 0);
    let fetches = broker.role == Role::Follower && broker.leader != NOBODY;
    if fetches && !matches!(broker.entry.phase, Phase::Idle | Phase::Failed) && !owed(broker.leader) {
        each(Timer::Poll);
    }
    if broker.round - broker.crashes < bounds.fails[place] {
        (0..bounds.brokers).filter(|peer| owed(*peer)).for_each(|peer| each(Timer::Fail { peer }));
    }
    if bounds.expires {
        for (place, parked) in (0..).zip(&broker.parked) {
            if *parked != Parked::NONE {
                each(Timer::Expire { place });
            }
        }
    }
    if broker.role == Role::Leader && broker.lags < bounds.shrinks {
        each(Timer::ShrinkIsr);
    }
    if bounds.checkpoints && (broker.checkpoint != broker.high || details.idle_checkpoints) {
        each(Timer::Checkpoint);
    }
    if broker.crashes < bounds.crashes[place] {
        each(Timer::Crash);
        if bounds.stops & bit(me) != 0 {
            each(Timer::Stop);
        }
    }
    if ready && pair && fits(2) {
        each(Timer::ProducePair);
    }
    at_future(bounds, me, broker, each);
}

/// Calls `each` for every enabled event of the broker's future replica.
fn at_future(bounds: &Bounds, me: u8, broker: &Broker, each: &mut dyn FnMut(Timer)) {
    let future = &broker.future;
    match future.disk {
        Disk::None if broker.role != Role::None && bounds.moves & bit(me) != 0 && future.moves == 0 => {
            each(Timer::AlterLogDirs);
        }
        Disk::None => {}
        Disk::Here => {
            each(Timer::Copy);
            if future.outages < bounds.outages {
                each(Timer::DiskOffline);
            }
        }
        Disk::Away => each(Timer::DiskOnline),
    }
}

/// The bounded events, in the order of [`Controller::spent`].
#[derive(Clone, Copy)]
pub(super) enum Budget {
    Preferred,
    Chosen,
    Unclean,
    Fences,
    Unfences,
    Shutdowns,
}

impl Controller {
    pub(super) fn spend(&mut self, budget: Budget) {
        self.spent[budget as usize] += 1;
    }
}

/// Calls `each` for every event that is enabled at the controller.
pub fn at_controller(setting: &Setting, controller: &Controller, each: &mut dyn FnMut(Timer)) {
    let (bounds, now) = (&setting.bounds, &controller.now);
    let [preferred, chosen, unclean, fences, unfences, shutdowns] = controller.spent;
    let more_epochs = now.epoch < bounds.epochs.cast_signed();
    let ready = |broker: u8| now.isr & bit(broker) != 0 && now.is_active(broker) && now.leader != broker;
    let brokers = 0..bounds.brokers;
    if more_epochs && preferred < bounds.preferred && ready(0) {
        each(Timer::Elect(Election::Preferred));
    }
    if more_epochs && unclean < bounds.unclean && now.leader == NOBODY && brokers.clone().any(|one| now.is_active(one))
    {
        each(Timer::Elect(Election::Unclean));
    }
    if more_epochs && chosen < bounds.chosen {
        brokers.clone().filter(|one| ready(*one)).for_each(|one| each(Timer::Elect(Election::Chosen(one))));
    }
    if fences < bounds.fences {
        let alive = |one: &u8| bounds.fenced & !now.fenced & bit(*one) != 0 && (more_epochs || now.leader != *one);
        brokers.clone().filter(alive).for_each(|one| each(Timer::Fence(one)));
    }
    if unfences < bounds.unfences && (more_epochs || now.leader != NOBODY) {
        brokers.clone().filter(|one| now.fenced & bit(*one) != 0).for_each(|one| each(Timer::Unfence(one)));
    }
    if shutdowns < bounds.shutdowns {
        let staying = |one: &u8| now.shutting & bit(*one) == 0 && (more_epochs || now.leader != *one);
        brokers.filter(staying).for_each(|one| each(Timer::ShutDown(one)));
    }
}
