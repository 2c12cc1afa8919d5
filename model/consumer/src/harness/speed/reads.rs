//! What the timers and properties read, so that the search can cache their results.

use super::forget::forget;
use crate::Consumer;
use crate::actors::ActorState;
use crate::message::{CLUSTER, CONSUMER, Msg, Timer};
use crate::properties::out_of_range_from;
use fencepost_engine::reads::{Forgetting, Hints, Reads, Scope};
use fencepost_engine::world::{Action, ActionOf, Envelope};

impl Reads for Consumer {
    /// The properties read both actors, but not the network.
    type View = ();

    fn declared_properties(&self) -> Option<&'static str> {
        Some(
            "P5-java P5-told P5-CL P5-zombie P5-calm P5-range P5-ALO P5-exception P5-errors P5-state \
             P5-once P5-blocked P7d P5-broker P5-poll P5-position P7e P5-fenced P5-epochs",
        )
    }

    fn timers_read(&self, id: u8) -> Option<u8> {
        // The consumer can receive the metadata of any past election.
        (id == CONSUMER).then_some(CLUSTER)
    }

    fn timer_is_local(&self, timer: &Timer) -> bool {
        !matches!(timer, Timer::Metadata(_))
    }

    fn step_reads(&self, action: &ActionOf<Self>) -> Scope {
        // `no-false-out-of-range` compares what the consumer has read with the brokers' logs.
        if out_of_range_from(action).is_some() { Scope::Actor(CLUSTER) } else { Scope::Own }
    }

    fn may_violate(&self, _: &ActorState, action: &ActionOf<Self>) -> bool {
        !matches!(action, Action::Timeout(CLUSTER, _))
    }

    fn actor_view(&self, _: &ActorState) -> Option<()> {
        None
    }

    fn network_view(&self, _: &[Envelope<Msg>]) -> Option<()> {
        Some(())
    }

    fn hints(&self) -> Hints<Self> {
        let forgetting = Forgetting { forget: Some(forget), ..Forgetting::default() };
        Hints { network_views_combine: true, forgetting, ..Hints::default() }
    }
}
