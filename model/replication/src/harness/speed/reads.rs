//! What the timers and properties read, so that the search can cache their results.

use super::forget;
use crate::Replication;
use crate::actors::ActorState;
use crate::bounds::Bounds;
use crate::controller::Image;
use crate::log::{Epoch, Log, MAX_BROKERS, MAX_OFFSETS, Offset, Record};
use crate::message::{Msg, Timer};
use crate::next::can_apply;
use crate::properties::{STEP_PROPERTIES, is_owed, is_periodic, may_truncate};
use crate::replica_state::Role;
use fencepost_engine::reads::{Hints, Reads, Scope};
use fencepost_engine::world::{Action, ActionOf, Envelope};

/// What the properties read while a message is in flight.
#[derive(PartialEq, Eq, Hash)]
pub enum View {
    Broker {
        logs: [(Log, Offset); 2],
        process: (bool, u8),
        leadership: (Role, Epoch, Offset, u8),
        ghosts: ([Record; MAX_OFFSETS], u8, bool, u8),
    },
    Controller {
        now: Image,
        unclean: bool,
        beyond: bool,
    },
    Network {
        /// The leader epochs of the fetches to each broker, one bit each.
        fetch_epochs: [u16; MAX_BROKERS],
        may_truncate: bool,
    },
}

/// The properties that read no message and do not test for quiescence.
pub(in crate::harness) const BY_ACTORS: &str = "P1a P1b P1c P1d P2a P2b P3 P4b P4c P4d P4e P6a P6b P7b";

/// Only a crash or a timeout leaves messages of several connections in flight. Without one, levels for them cost more than
/// they save.
pub(in crate::harness) fn peers(bounds: &Bounds) -> u8 {
    if reconnecting(bounds) == 0 { 0 } else { bounds.brokers }
}

/// The brokers that can crash or time out, one bit each.
fn reconnecting(bounds: &Bounds) -> u8 {
    let can_reconnect = |id: &u8| bounds.crashes[usize::from(*id)] > 0 || bounds.fails[usize::from(*id)] > 0;
    (0..bounds.brokers).filter(can_reconnect).map(|id| 1 << id).sum()
}

/// Combines an actor's counters that only rise into one measure of progress, with the slowest counter first.
pub(in crate::harness) fn progress(state: &ActorState) -> u32 {
    match state {
        ActorState::Controller(one) => {
            one.spent.iter().chain([&one.now.index, &one.last_lost]).map(|n| u32::from(*n)).sum()
        }
        ActorState::Broker(one) => {
            let offsets = one.remotes.iter().map(|remote| remote.end + 1).chain([one.log.end, one.high]);
            let offsets = offsets.map(Offset::unsigned_abs).sum();
            // A lean search clears the index.
            let metadata = one.index.max((one.leader_epoch + 1).cast_unsigned());
            u32::from_be_bytes([one.crashes + one.broker_epoch, metadata, one.round + one.lags + one.written, offsets])
        }
    }
}

pub(in crate::harness) fn merge_entries(to: &mut ActorState, from: &ActorState) {
    let (ActorState::Controller(to), ActorState::Controller(from)) = (to, from) else {
        unreachable!("only the controller has entries")
    };
    to.log.extend_from_slice_copy(&from.log);
    to.log.sort_unstable();
    to.log.dedup();
}

impl Reads for Replication {
    type View = View;

    fn declared_properties(&self) -> Option<&'static str> {
        Some("P1a P1b P1c P1d P2a P2b P3 P3' P4a P4b P4c P4d P4e P6a P6b P6c P7a P7b P7c P8a P8b P8c P8d")
    }

    fn timers_read(&self, id: u8) -> Option<u8> {
        // A broker applies records from the controller's log.
        let controller = self.setting.bounds.brokers;
        (id != controller).then_some(controller)
    }

    fn timer_is_local(&self, timer: &Timer) -> bool {
        !matches!(timer, Timer::Apply(_))
    }

    fn step_reads(&self, action: &ActionOf<Self>) -> Scope {
        match action {
            // The property `truncation-is-minimal` compares the follower's truncated log with the leader's, so it reads
            // both brokers.
            Action::Deliver(response) if may_truncate(&response.msg) => Scope::Actor(response.src),
            _ => Scope::Own,
        }
    }

    fn actor_view(&self, state: &ActorState) -> Option<View> {
        Some(match state {
            ActorState::Broker(broker) => View::Broker {
                logs: [(broker.log, broker.high), (broker.future.log, broker.future.high)],
                process: (broker.up, broker.broker_epoch),
                leadership: (broker.role, broker.leader_epoch, broker.epoch_start, broker.isr | broker.pending),
                ghosts: (broker.committed, broker.acked, broker.lost, broker.wrong),
            },
            ActorState::Controller(controller) => {
                View::Controller { now: controller.now, unclean: controller.unclean, beyond: controller.beyond }
            }
        })
    }

    fn network_view(&self, network: &[Envelope<Msg>]) -> Option<View> {
        let mut fetch_epochs = [0; MAX_BROKERS];
        for envelope in network {
            if let Msg::Fetch { sent, .. } = envelope.msg {
                fetch_epochs[usize::from(envelope.dst)] |= 1 << (sent.epoch + 1);
            }
        }
        let may_truncate = network.iter().any(|envelope| may_truncate(&envelope.msg));
        // With an empty network, the test for quiescence reads every actor.
        (!network.is_empty()).then_some(View::Network { fetch_epochs, may_truncate })
    }

    fn hints(&self) -> Hints<Self> {
        Hints {
            network_views_combine: true,
            is_busy: if self.setting.bounds.settles { |timer| is_owed(*timer) } else { |timer| !is_periodic(*timer) },
            progress,
            merge_entries: Some(merge_entries),
            peers: peers(&self.setting.bounds),
            reconnecting: reconnecting(&self.setting.bounds),
            step_properties: STEP_PROPERTIES,
            by_actors: BY_ACTORS,
            one_by_one: "",
            forgetting: forget::declaration(self),
        }
    }

    const PRUNES: bool = true;

    fn unneeded(id: u8, state: &ActorState, last_actor: &ActorState) -> u32 {
        let (ActorState::Broker(broker), ActorState::Controller(controller)) = (state, last_actor) else {
            unreachable!("the controller follows the brokers")
        };
        assert!(controller.log.len() <= 32, "each unapplied record has a bit");
        controller.log.iter().rev().fold(0, |bits, image| bits << 1 | u32::from(!can_apply(id, broker, image)))
    }

    fn prune(last_actor: &mut ActorState, mut entries: u32) {
        let ActorState::Controller(controller) = last_actor else { unreachable!("the controller is last") };
        controller.log.retain(|_| {
            let needed = entries & 1 == 0;
            entries >>= 1;
            needed
        });
    }
}
