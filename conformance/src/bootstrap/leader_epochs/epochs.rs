//! Translates a trace's leader epochs to a real partition's and back.
//!
//! A broker may start at any epoch, and one leader change may raise it by more than 1, as a Raft term does.

use std::fmt;

#[derive(Clone, Debug)]
pub struct Epochs {
    /// The trace's epoch for the first entry of `on_broker`. The trace uses no lower one.
    pub first: i32,
    /// The partition's epoch at its creation and after each leader change.
    pub on_broker: Vec<i32>,
}

impl Epochs {
    fn pairs(&self) -> impl Iterator<Item = (i32, i32)> {
        (self.first..).zip(self.on_broker.iter().copied())
    }

    pub(super) fn is_identity(&self) -> bool {
        self.pairs().all(|(trace, broker)| trace == broker)
    }

    /// An epoch in the future keeps its distance to the current one. An undefined epoch stays undefined.
    pub fn to_broker(&self, epoch: i32) -> i32 {
        let below = self.pairs().take_while(|(trace, _)| *trace <= epoch).last();
        below.map_or(epoch, |(trace, broker)| broker.saturating_add(epoch - trace))
    }

    /// An epoch between two known ones had no leader that we wrote to, and counts as the earlier one.
    pub fn to_trace(&self, epoch: i32) -> i32 {
        match self.pairs().take_while(|(_, broker)| *broker <= epoch).last() {
            Some((trace, broker)) if self.on_broker.last() == Some(&broker) => trace.saturating_add(epoch - broker),
            Some((trace, _)) => trace,
            None if epoch < 0 => epoch,
            // The partition never had this epoch. The result must match nothing, not even an undefined epoch.
            None if self.first > 0 => self.first - 1,
            None => -2,
        }
    }
}

impl fmt::Display for Epochs {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let pairs: Vec<_> = self.pairs().map(|(trace, broker)| format!("{trace} is {broker}")).collect();
        write!(formatter, "on the broker, leader epoch {}", pairs.join(", "))
    }
}
