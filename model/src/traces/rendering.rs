//! Building blocks for turning a path of a model into the steps of a trace.

use std::collections::BTreeMap;
use std::fmt::Debug;

use fencepost_engine::harness::goal_list::parsed;
use fencepost_engine::world::Envelope;
use fencepost_fixtures::names::{BrokerName, MessageName};
use fencepost_fixtures::trace::{Step, Vocabulary};

/// A step that has no expectations yet.
pub(super) fn bare_step<V: Vocabulary>(at: Option<BrokerName>, operation: V::Operation) -> Step<V> {
    let (sends, completes) = (BTreeMap::new(), BTreeMap::new());
    Step { at, operation, answer: None, error: None, sends, completes, state: None, refuse: Vec::new(), note: None }
}

/// The names that a trace gives to the model's messages.
pub(super) struct MessageNames<M> {
    pub(super) in_flight: Vec<(Envelope<M>, MessageName)>,
    counts: BTreeMap<char, usize>,
}

impl<M: Copy + PartialEq + Debug> MessageNames<M> {
    pub(super) fn new() -> Self {
        Self { in_flight: Vec::new(), counts: BTreeMap::new() }
    }

    /// The next unused name with this letter: `f1`, `f2` and so on.
    pub(super) fn next(&mut self, letter: char) -> MessageName {
        let count = self.counts.entry(letter).or_default();
        *count += 1;
        parsed(&format!("{letter}{count}"))
    }

    pub(super) fn name_of(&self, envelope: &Envelope<M>) -> Result<MessageName, String> {
        let found = self.in_flight.iter().find(|(sent, _)| sent == envelope);
        found.map(|(_, name)| name.clone()).ok_or_else(|| format!("{envelope:?} was not sent"))
    }

    pub(super) fn find(&self, wanted: &MessageName, dst: u8) -> Option<Envelope<M>> {
        Some(self.in_flight.iter().find(|(envelope, name)| name == wanted && envelope.dst == dst)?.0)
    }

    /// Removes the oldest copy of a message.
    pub(super) fn remove(&mut self, envelope: &Envelope<M>) {
        if let Some(at) = self.in_flight.iter().position(|(sent, _)| sent == envelope) {
            self.in_flight.remove(at);
        }
    }
}
