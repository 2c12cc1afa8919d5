//! What the timers and properties read, so that the search can cache their results.

use super::forget;
use crate::Compaction;
use crate::actors::ActorState;
use crate::bounds::MAX_KEYS;
use crate::labels::Labels;
use crate::message::Msg;
use crate::properties::{STEP_PROPERTIES, wrong_fetch};
use fencepost_engine::reads::{Hints, Reads, Scope};
use fencepost_engine::state_space::StateSpace;
use fencepost_engine::world::{Action, ActionOf, Envelope};

impl Compaction {
    pub(crate) fn state_space(&self) -> StateSpace {
        if self.actors.len() == 1 { StateSpace::encoded(self) } else { StateSpace::cached(self) }
    }
}

/// The sum of a broker's counters that its steps tend to raise.
fn progress(state: &ActorState) -> u32 {
    let ActorState::Broker(broker) = state else { return 0 };
    let log = &broker.log;
    let rising = [log.start, log.end, log.high, log.checkpoint, broker.clock, broker.replicated, broker.world.rolls];
    // A value that is not set yet is `NONE`, which wraps to 0.
    rising.into_iter().map(|value| u32::from(value.wrapping_add(1))).sum()
}

impl Reads for Compaction {
    /// For each key whose value the consumer has read, the consumer's position. It is needed to decide if a run
    /// exercised `consumer-sees-deletion`.
    type View = [Option<u8>; MAX_KEYS];

    fn declared_properties(&self) -> Option<&'static str> {
        Some(
            "S1 S2 S3 S3' S4 S5 S6 S7 S8 S9 S10 S11 S12 S13 S14 S15 S16 S16' S17 S18 L1 L2 L3 L4 L5 L6 \
             L7 S19 S20 S21 S22",
        )
    }

    fn timers_read(&self, _: u8) -> Option<u8> {
        None
    }

    fn step_reads(&self, action: &ActionOf<Self>) -> Scope {
        match action {
            // The property `consumer-sees-deletion` compares the broker's response with what the consumer has read, so
            // it needs both actors.
            Action::Deliver(fetch) if matches!(fetch.msg, Msg::Fetch { .. }) => Scope::Actor(fetch.src),
            _ => Scope::Own,
        }
    }

    fn may_violate(&self, state: &ActorState, action: &ActionOf<Self>) -> bool {
        let (ActorState::Broker(broker), Action::Deliver(fetch)) = (state, action) else { return false };
        let Msg::Fetch { from } = fetch.msg else { return false };
        let response = || broker.serve_consumer(&self.setting, from, &mut Labels::default());
        // The property `consumer-sees-deletion` can fail only when a fetch skips over a removed tombstone.
        (0..self.setting.bounds.keys).any(|key| broker.truth.deleted_at(&broker.log, key).is_some())
            || wrong_fetch(self, broker, from, response()).is_some()
    }

    fn actor_view(&self, state: &ActorState) -> Option<Self::View> {
        let ActorState::Reader(reader) = state else { return None };
        Some(reader.view.map(|read| (read.offset != 0).then_some(reader.at)))
    }

    fn network_view(&self, _: &[Envelope<Msg>]) -> Option<Self::View> {
        Some([None; MAX_KEYS])
    }

    fn hints(&self) -> Hints<Self> {
        Hints {
            network_views_combine: true,
            progress,
            step_properties: STEP_PROPERTIES,
            forgetting: forget::DECLARATION,
            ..Hints::default()
        }
    }
}
