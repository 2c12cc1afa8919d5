//! The bounds and rules that were added after `Bounds` and `Rules` were released. Those structs cannot gain a field.

pub(in crate::protocols::consumer) use fencepost_fixtures::variants::added::ConsumerRules as AddedRules;

use super::bounds::{Bounds, Setting};
use crate::protocols::consumer::actors::ActorState;
use crate::protocols::consumer::client::Client;
use crate::protocols::consumer::enabled::Budget;
use crate::protocols::consumer::message::{Target, Timer};

/// The names of the bits of [`AddedBounds::uncounted`].
pub(in crate::protocols::consumer) const ROUTINE_BUDGETS: &[&str] = &["follows", "metadata", "elapses"];

/// With the default, the model behaves as it did before they were added.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[doc(hidden)]
pub struct AddedBounds {
    /// True if the application has called `seekToEnd` at the start. With `None`, it has if it can also seek there later.
    pub(crate) starts_at_end: Option<bool>,
    /// The [`ROUTINE_BUDGETS`] that no step uses up, one bit each. A retry then leads back to an earlier state.
    pub(crate) uncounted: u8,
}

impl AddedBounds {
    pub(in crate::protocols::consumer) fn first_client(self, setting: &Setting) -> Client {
        let targets = match self.starts_at_end {
            None => setting.bounds.targets,
            Some(true) => &[Target::End],
            Some(false) => &[],
        };
        Client::new(&Setting { bounds: Bounds { targets, ..setting.bounds }, ..*setting })
    }

    /// Gives back what `timer` has just spent of an uncounted budget.
    pub(in crate::protocols::consumer) fn refund(self, state: &mut ActorState, timer: Timer) {
        let [follows, metadata, elapses] = [0, 1, 2].map(|bit| self.uncounted >> bit & 1 == 1);
        match (state, timer) {
            (ActorState::Cluster(cluster), Timer::Follow(id)) if follows => cluster.followed[usize::from(id)] -= 1,
            (ActorState::Client(client), Timer::Metadata(_)) if metadata => {
                client.spent[Budget::Metadata as usize] -= 1;
            }
            (ActorState::Client(client), Timer::Elapse) if elapses => client.spent[Budget::Elapses as usize] -= 1,
            _ => {}
        }
    }
}
