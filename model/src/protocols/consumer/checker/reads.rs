//! What the timers and properties read, so that the search can cache their results.

use crate::engine::survey::{Reads, Scope};
use crate::engine::world::{ActionOf, Envelope};
use crate::protocols::consumer::Consumer;
use crate::protocols::consumer::actors::ActorState;
use crate::protocols::consumer::message::{CLUSTER, CONSUMER, Msg, Timer};

impl Reads for Consumer {
    /// The properties read both actors, but not the network.
    type View = ();

    fn timers_read(&self, id: u8) -> Option<u8> {
        // The consumer can receive the metadata of any past election.
        (id == CONSUMER).then_some(CLUSTER)
    }

    fn timer_is_local(&self, timer: &Timer) -> bool {
        !matches!(timer, Timer::Metadata(_))
    }

    fn step_reads(&self, _: &ActionOf<Self>) -> Scope {
        Scope::Own
    }

    fn actor_view(&self, _: &ActorState) -> Option<()> {
        None
    }

    fn network_view(&self, _: &[Envelope<Msg>]) -> Option<()> {
        Some(())
    }
}
