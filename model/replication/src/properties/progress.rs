//! What replication must achieve once the faults stop (`work-ends`).

use super::State;
use crate::Replication;
use crate::actors::Actors;
use crate::controller::bit;
use crate::future_replica::Disk;
use crate::log::MAX_EPOCHS;
use crate::message::Timer;
use crate::replica_state::Parked;
use fencepost_engine::fairness::{Fairness, Timers, first_unmet};

pub(crate) const FAIRNESS: Fairness<Replication> = Fairness {
    rounds: 96,
    is_routine: |timer| {
        matches!(
            timer,
            Timer::Apply(_)
                | Timer::Poll
                | Timer::Copy
                | Timer::DiskOnline
                | Timer::Start { .. }
                | Timer::RecordFetch(_)
        )
    },
    timeouts,
    has_room: |actors| usize::from(actors.controller.now.epoch.unsigned_abs()) + 2 < MAX_EPOCHS,
    unmet,
};

fn timeouts(_: &Replication, State { actors, network, .. }: &State) -> Timers<Replication> {
    let (now, controller, mut due) = (&actors.controller.now, actors.count, Vec::new());
    for (id, broker) in actors.numbered() {
        // The controller sees the broker's heartbeats, or their absence.
        let is_registered = now.broker_epochs[usize::from(id)] == broker.broker_epoch;
        match (broker.up, now.fenced & bit(id) != 0) {
            (true, true) if is_registered => due.push((controller, Timer::Unfence(id))),
            (false, false) => due.push((controller, Timer::Fence(id))),
            _ => {}
        }
        // The last delayed fetch expires first, so that the others keep their places.
        let delayed = (0..u8::MAX).zip(&broker.parked).filter(|(_, fetch)| **fetch != Parked::NONE);
        due.extend(delayed.rev().map(|(place, _)| (id, Timer::Expire { place })));
        due.extend(broker.leads().then_some((id, Timer::ShrinkIsr)));
        for (peer, other) in actors.numbered().filter(|(peer, _)| broker.outstanding[usize::from(*peer)] != 0) {
            let is_in_flight = network.iter().any(|sent| [(id, peer), (peer, id)].contains(&(sent.src, sent.dst)));
            let is_lost = !is_in_flight && other.parked.iter().all(|fetch| fetch.from != id);
            due.extend(is_lost.then_some((id, Timer::Fail { peer })));
        }
    }
    due
}

fn unmet(model: &Replication, actors: &Actors) -> Option<&'static str> {
    let (now, brokers) = (&actors.controller.now, actors.brokers());
    let live = || actors.numbered().filter(|(id, one)| one.up && now.shutting & bit(*id) == 0);
    if live().any(|(id, one)| now.broker_epochs[usize::from(id)] != one.broker_epoch || !now.is_active(id)) {
        return Some("every running broker registers and is unfenced");
    }
    let Some(leader) = brokers.get(usize::from(now.lasting_leader())) else {
        // A broker that stays away may be the only one that can be elected.
        return (live().count() == brokers.len()).then_some("the partition has a leader if all brokers run");
    };
    let may_commit = live().count() >= model.setting.bounds.effective_min_isr() as usize;
    first_unmet(&[
        ("the elected broker leads", leader.leads() && leader.leader_epoch == now.epoch),
        ("every running follower reaches the leader's log end", live().all(|(_, one)| one.log.end == leader.log.end)),
        ("every change of the ISR completes", leader.pending == 0 && !leader.in_flight && leader.isr == now.isr),
        ("every running replica joins the ISR", live().all(|(id, _)| now.isr & bit(id) != 0)),
        ("the leader commits its whole log", !may_commit || leader.high == leader.log.end),
        ("every write gets a response", !may_commit || brokers.iter().all(|one| one.waiting == 0)),
        ("every running follower learns the high watermark", live().all(|(_, one)| one.high >= leader.high)),
        ("every move between disks ends", live().all(|(_, one)| one.future.disk == Disk::None)),
    ])
}
