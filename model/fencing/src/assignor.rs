//! The assignor, modelled as a source of arbitrary target assignments. Safety must hold for every target, so it may
//! choose any, up to the bound on target changes. Its messages can be delayed like all others.

use serde::{Deserialize, Serialize};

use super::Setting;
use super::message::Msg;

/// The state of the assignor actor.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Assignor {
    /// The latest target assignment, as a 4-bit partition set per consumer.
    pub target: u16,
    /// The number of target changes so far.
    pub moves: u8,
}

impl Assignor {
    /// Every assignment that gives each partition to exactly one consumer, in ascending order.
    pub(crate) fn targets(setting: &Setting) -> Vec<u16> {
        let members = u16::from(setting.bounds.members);
        let partitions = u16::from(setting.bounds.topics.count());
        let mut targets: Vec<u16> = vec![0];
        for partition in 0..partitions {
            targets = targets
                .iter()
                .flat_map(|target| (0..members).map(move |member| target | 1 << (4 * member + partition)))
                .collect();
        }
        targets.sort_unstable();
        targets
    }

    /// Switches to a new target, and returns the message that delivers it to the coordinator.
    pub(super) fn switch_to(&mut self, target: u16) -> Msg {
        self.target = target;
        self.moves += 1;
        Msg::Target(target)
    }
}
